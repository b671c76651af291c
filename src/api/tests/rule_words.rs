//! The count does what the ballot says. These tests read the English sentences, and do their own arithmetic.

use std::collections::BTreeMap;

use aegis_answers::results::{Counting, ProposalResults, VoteRule};
use aegis_explain::meeting::meeting_rules;
use aegis_explain::results::support;
use aegis_ledger::*;
use aegis_testkit::room::{CHAIR, Room};
use aegis_testkit::{World, id};
use serde_json::json;

const ELECTORS: u128 = 7;
const VOTE: u128 = 1_000_000_000;
const SHARES: [&str; 9] = ["0", "1/3", "0.5", "0.501", "0.6", "2/3", "0.666666667", "0.75", "1"];

/// The numbers of electors, including those who are represented.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Heads {
    favour: u128,
    against: u128,
    abstain: u128,
    silent: u128,
    away: u128,
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    text.strip_prefix(start)?.strip_suffix(end)
}

fn fraction(words: &str) -> (u128, u128) {
    match words {
        "a vote" => (1, 1),
        "half" | "half a vote" => (1, 2),
        "two thirds" => (2, 3),
        "three quarters" => (3, 4),
        _ if let Some(percent) = words.strip_suffix(" %") => {
            let decimals = percent.split_once('.').unwrap().1.len();
            (percent.replace('.', "").parse().unwrap(), 100 * 10_u128.pow(decimals.try_into().unwrap()))
        }
        _ => {
            let (part, whole) = words.trim_end_matches(" of a vote").split_once('/').unwrap();
            (part.parse().unwrap(), whole.parse().unwrap())
        }
    }
}

#[derive(Debug, Default)]
struct ShareInWords(bool, (u128, u128));

impl ShareInWords {
    fn read(words: &str) -> Self {
        match words.strip_prefix("more than ") {
            Some(share) => Self(true, fraction(share)),
            None => Self(false, fraction(words.strip_prefix("at least ").unwrap())),
        }
    }

    fn holds(&self, part: u128, whole: u128) -> bool {
        let Self(must_exceed, (numerator, denominator)) = *self;
        whole > 0 && part * denominator >= whole * numerator + u128::from(must_exceed)
    }
}

/// The rule as a member understands it.
#[derive(Debug, Default)]
struct RuleInWords {
    share: ShareInWords,
    base: String,
    needs_lead: bool,
    lead_wins_from: Option<u32>,
    needs_trusted: bool,
    absent: Option<(u128, u128)>,
    rounds_absent: bool,
    quorum: u128,
    quorum_needs_sides: bool,
    /// The number of supporters, and whether everybody must vote if there are fewer.
    short: Option<(u128, bool)>,
    outnumbered_below: u128,
    needs_more_supporters: bool,
}

impl RuleInWords {
    fn on_ballot(frozen: &FrozenTerms) -> Self {
        let ballot = aegis_explain::rules(&VoteRule::from(frozen), Counting::of(&frozen.counting).as_ref());
        let mut rule = Self::default();
        for paragraph in ballot {
            format!("{paragraph} ").split_terminator(". ").for_each(|sentence| rule.read(sentence));
        }
        rule
    }

    fn read(&mut self, sentence: &str) {
        match sentence {
            "It passes only if everybody who may vote is for it" => {
                (self.share, self.base) = (ShareInWords(false, (1, 1)), "everybody".to_owned());
            }
            "It also needs more votes for than against" => self.needs_lead = true,
            "Most of the trusted members must be for it, too" => self.needs_trusted = true,
            "Their sum is rounded up to nine decimals" => self.rounds_absent = true,
            "Abstentions do not count for this quorum" => self.quorum_needs_sides = true,
            "The surer you are, the more your vote counts"
            | "You spend credits on a side"
            | "Only those who vote themselves count as supporters"
            | "Four times as many credits count twice as much"
            | "If there is no decision, everybody votes again, in up to 5 rounds"
            | "That includes all who were there when voting opened, even if they abstain or do not vote, and all others who vote" =>
                {}
            _ if let Some(rule) = between(sentence, "It passes if ", " are for it") => {
                let (share, base) = rule.split_once(" of ").unwrap();
                (self.share, self.base) = (ShareInWords::read(share), base.to_owned());
            }
            _ if let Some(round) =
                between(sentence, "From round ", " on, more votes for than against are also enough") =>
            {
                self.lead_wins_from = round.parse().ok();
            }
            _ if let Some(share) = between(sentence, "Everybody who does not vote counts as ", " against") => {
                self.absent = Some(fraction(share));
            }
            _ if let Some(rule) = sentence.strip_prefix("Voting is short, so it also needs ") => {
                let (supporters, unless) = rule.split_once(" supporters, unless ").unwrap();
                assert!(["everybody votes", "the missing votes could not change the outcome"].contains(&unless));
                self.short = Some((supporters.parse().unwrap(), unless == "everybody votes"));
            }
            _ if let Some(rule) = sentence.strip_prefix("With fewer than ") => {
                let (supporters, fails) = rule.split_once(" supporters, it fails ").unwrap();
                self.needs_more_supporters = fails == "unless more people are for it than against it";
                assert!(self.needs_more_supporters || fails == "if more people are against it than for it");
                self.outnumbered_below = supporters.parse().unwrap();
            }
            // A tally does not say who has voted. The tests of the ledger check this rule.
            _ if sentence.ends_with("the member it is about cannot stop it") => {}
            _ => self.quorum = between(sentence, "At least ", " people must vote").expect(sentence).parse().unwrap(),
        }
    }

    fn has_quorum(&self, heads: Heads) -> bool {
        heads.favour + heads.against + heads.abstain * u128::from(!self.quorum_needs_sides) >= self.quorum
    }

    fn passes(&self, heads: Heads, round: u32) -> bool {
        let missing = heads.silent + heads.away;
        let all_against = Heads { against: heads.against + missing, silent: 0, away: 0, ..heads };
        let had_time = self.short.is_none_or(|(supporters, needs_all)| {
            heads.favour >= supporters || missing == 0 || (!needs_all && self.has_votes(all_against, round))
        });
        let is_outnumbered = heads.favour < self.outnumbered_below
            && heads.against + u128::from(self.needs_more_supporters) > heads.favour;
        self.has_votes(heads, round) && had_time && !is_outnumbered
    }

    /// There are five trusted members, and they are the first to vote for it.
    fn has_votes(&self, heads: Heads, round: u32) -> bool {
        let (part, whole) = self.absent.unwrap_or((0, 1));
        let vote = if self.rounds_absent { VOTE } else { whole };
        let absent = ((heads.silent + heads.away) * vote * part).div_ceil(whole);
        let (favour, against) = (heads.favour * vote, heads.against * vote + absent);
        let others = match self.base.as_str() {
            "the votes for and against" => 0,
            "all votes, including abstentions," => heads.abstain,
            "all who are present or represented" => heads.abstain + heads.silent,
            "everybody" => heads.abstain + heads.silent + heads.away,
            base => panic!("{base}"),
        };
        let has_share = self.share.holds(favour, favour + against + others * vote);
        let wins = if favour > against {
            has_share || self.lead_wins_from.is_some_and(|first| round >= first)
        } else {
            has_share && !self.needs_lead
        };
        wins && self.has_quorum(heads) && (!self.needs_trusted || heads.favour >= 3)
    }
}

/// Returns all ways to put people into groups.
fn splits(people: u128, groups: usize) -> Vec<Vec<u128>> {
    if groups == 1 {
        return vec![vec![people]];
    }
    let with_first =
        |first| splits(people - first, groups - 1).into_iter().map(move |rest| [vec![first], rest].concat());
    (0..=people).flat_map(with_first).collect()
}

/// Holds the vote. `own` and `represented` have the numbers of those who are for it, against it, abstain and stay silent.
fn hold(mut room: Room, no: ProposalNo, own: &[u128], represented: &[u128]) -> World {
    let (mut members, mut sides) = (1.., String::new());
    for (side, (own, represented)) in "fao.".chars().zip(own.iter().zip(represented)) {
        let holder = members.start;
        for member in members.by_ref().take(usize::try_from(*own).unwrap()) {
            room.attend(member, false);
            sides.push(side);
        }
        for member in members.by_ref().take(usize::try_from(*represented).unwrap()) {
            room.give_proxy(member, holder);
            sides.push('.');
        }
    }
    room.open(no);
    room.world.sides(no, &sides);
    if own[3] > 0 {
        room.act(CHAIR, room.last_call(no)).unwrap();
    }
    room.world.end_last_call(no);
    room.world.certify_waiting();
    room.world
}

/// Returns the terms of a vote under every rule with two sides.
fn all_rules(usual: &FrozenTerms) -> Vec<FrozenTerms> {
    let settings: [fn(&mut FrozenTerms); 9] = [
        |_| (),
        |it| (it.counting.later.majority, it.tally_version) = (Some(Majority::Present), 8),
        |it| (it.counting.later.majority, it.tally_version) = (Some(Majority::Present), 11),
        |it| it.counting.absent = "1".parse().ok(),
        |it| it.counting.absent = "1/2".parse().ok(),
        |it| it.counting.absent = "1/3".parse().ok(),
        |it| it.max_rounds = 5,
        |it| (it.max_rounds, it.counting.threshold) = (5, Some(it.threshold)),
        |it| (it.critical, it.policy.trusted) = (true, (1..=5).map(id).collect()),
    ];
    let mut all = Vec::new();
    for method in Method::ALL.into_iter().filter(|it| it.takes_options() != TakesOptions::Always) {
        for (share, setting) in SHARES.into_iter().flat_map(|share| settings.map(|it| (share, it))) {
            for choices in 0..12 {
                let (threshold, counting) = (share.parse().unwrap(), CountingSettings::default());
                let mut terms = FrozenTerms { method, threshold, counting, ..usual.clone() };
                terms.policy.tie = [Tie::Reject, Tie::Approve][choices % 2];
                terms.policy.abstain_in_threshold = choices / 2 % 2 == 1;
                (terms.quorum_required, terms.policy.abstain_counts_quorum) =
                    [(1, true), (3, true), (3, false)][choices / 4];
                setting(&mut terms);
                all.push(terms);
            }
        }
    }
    all
}

#[test]
fn every_vote_of_up_to_seven_electors_ends_as_its_ballot_says() {
    let mut room = Room::planned(7, &json!({"quorum_members": 0, "proxies": 6}));
    let no = room.submit(CHAIR, "Motion", &json!({"metadata": {"aegis": {"majority": "present"}}})).unwrap();
    room.begin(1..=1);
    room.attend(1, true);
    let mut counted = BTreeMap::new();
    for groups in splits(ELECTORS, 9) {
        let (own, represented, away) = (&groups[..4], &groups[4..8], groups[8]);
        if away == ELECTORS || (0..4).any(|side| own[side] == 0 && represented[side] > 0) {
            continue;
        }
        let [favour, against, abstain, silent] = [0, 1, 2, 3].map(|side| own[side] + represented[side]);
        let heads = Heads { favour, against, abstain, silent, away };
        let world = hold(room.again(), no, own, represented);
        let view = world.view(no);
        let (frozen, outcome) = (view.record.frozen.clone().unwrap(), view.record.closed.as_ref().unwrap().outcome);
        let present = ELECTORS - away;
        assert_eq!(outcome == Outcome::Approved, 2 * favour > present, "{groups:?}");
        let is_changed = 2 * favour == present && favour > against;
        assert_eq!(world.result(no)["rules"]["tally_version"], if is_changed { "11" } else { "8" }, "{groups:?}");
        if outcome != Outcome::NoQuorum {
            let document = query::parsed_document(&world.tables, no).unwrap();
            let said = support(&ProposalResults::new(&view, &frozen, &document, None, None)).unwrap().to_string();
            assert!(
                said.starts_with(&format!("{favour} of the {present} present voted for it; {} ", present / 2 + 1)),
                "{said}"
            );
        }
        // A proxy counts like a member's own vote, so one tally stands for all with these numbers.
        let (tally, terms) = counted.entry(heads).or_insert((view.tally, frozen.clone()));
        let figures = |tally: &Tally, terms: &FrozenTerms| (tally.heads, tally.power, terms.meeting.unwrap().silent);
        assert_eq!(figures(tally, terms), figures(&view.tally, &frozen), "{groups:?}");
    }
    assert_eq!(counted.len(), splits(ELECTORS, 5).len() - 1);

    for mut terms in all_rules(&counted.first_key_value().unwrap().1.1) {
        let words = RuleInWords::on_ballot(&terms);
        for (heads, (tally, held)) in &counted {
            let tally = Tally { trusted_for: heads.favour.min(5) as _, ..*tally };
            // Smaller electorates have fewer who are away.
            for away in 0..=heads.away {
                let (electors, heads) = (ELECTORS - heads.away + away, Heads { away, ..*heads });
                (terms.electorate_size, terms.power_total, terms.meeting) =
                    (electors.try_into().unwrap(), electors * VOTE, held.meeting);
                for round in [1, 3, 4].into_iter().filter(|round| *round <= terms.max_rounds) {
                    let outcome = tally.outcome(&terms.rules(round));
                    let agrees = (outcome == Outcome::Approved) == words.passes(heads, round)
                        && (words.quorum == 0 || (outcome != Outcome::NoQuorum) == words.has_quorum(heads));
                    assert!(agrees, "{outcome:?} in round {round} with {heads:?}\n{words:?}\n{terms:?}");
                }
            }
        }
    }
}

#[test]
fn every_short_vote_and_every_method_of_an_author_ends_as_its_ballot_says() {
    let (mut world, mut lacking) = (World::new().and_agents(7), 0);
    let change = json!({"action": "restrict", "target": "a7", "voting_period_s": 60});
    for document in [json!({}), json!({"voting_period_s": 60}), change] {
        let no = world.propose_with(document).unwrap();
        let all = all_rules(&world.view(no).record.frozen.unwrap());
        for mut terms in all.into_iter().filter(|it| it.counting.later.majority.is_none()) {
            for (electors, policys_method) in [(6, terms.method), (7, terms.method), (7, Method::SimpleMajority)] {
                terms.policy.method = policys_method;
                (terms.electorate_size, terms.power_total) = (electors.try_into().unwrap(), electors * VOTE);
                let words = RuleInWords::on_ballot(&terms);
                for groups in splits(electors, 4) {
                    let [favour, against, abstain, away] = groups[..] else { unreachable!() };
                    let (heads, sides) =
                        (Heads { favour, against, abstain, silent: 0, away }, [favour, against, abstain]);
                    let (power, trusted_for) = (sides.map(|it| it * VOTE), favour.min(5) as _);
                    let tally =
                        Tally { heads: sides.map(|it| it.try_into().unwrap()), power, trusted_for, ..Tally::default() };
                    for round in 1..=terms.max_rounds {
                        let (rules, passes) = (terms.rules(round), words.passes(heads, round));
                        let outcome = tally.supported_outcome(&rules);
                        lacking += u32::from(outcome != tally.outcome(&rules));
                        assert!(
                            (outcome == Outcome::Approved) == passes,
                            "{outcome:?} in round {round} with {heads:?}\n{words:?}\n{terms:?}"
                        );
                    }
                }
            }
        }
    }
    assert!(lacking > 0);
}

#[test]
fn a_meeting_opens_a_vote_exactly_if_its_rules_say_so() {
    for (members, share) in (3..=7).flat_map(|members| SHARES[1..].iter().map(move |share| (members, share))) {
        let mut room = Room::planned(members, &json!({"quorum_members": 0, "quorum_share": share}));
        let said = meeting_rules(&room.record().meeting.basis.rules)[1].to_string();
        let quorum = between(&said, "A vote opens only if ", " of the members are present or represented.");
        let no = room.submit(CHAIR, "Motion", &json!({})).unwrap();
        for present in 1..=members {
            let mut room = room.again();
            room.begin(1..=present);
            let should_open = ShareInWords::read(quorum.unwrap()).holds(present.into(), members.into());
            assert_eq!(room.act(CHAIR, room.opening(no)).is_ok(), should_open, "{present} of {members}: {said}");
        }
    }
}

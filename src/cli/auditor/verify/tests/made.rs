//! Generates bundles of every kind from a seed: each method, with settings, delegations, changed votes, evidence, rounds, rulings
//! and contests. On request, a bundle contains a lie that the whole committee has signed.
//!
//! The product's own code computes the results. `examples/verify_bundle.py`, which shares no code with it, checks
//! whether they are right.

mod closing;
mod encrypted;
mod settings;

use aegis_answers::bundle::{Bundle, BundleBallot, BundleElector, BundleEvidence, BundleKey};
use aegis_crypto::claims::{BallotAnswer, Rank, VoteClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::{
    Category, CheckedBallot, CountingSettings, EarlyClose, ElectorateRecord, EvidenceKind, FrozenTerms, Genesis,
    LedgerTime, Level, Marks, Method, Policy, PowerSource, Ppb, Ratio, RecountTerms, SETTINGS_TALLY_VERSION,
    SafeguardEdition, Safeguards, TakesOptions, Tie,
};
use proptest::strategy::{Strategy, ValueTree as _};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use super::{NO, genesis, key_weighing, secret, voter};
pub(super) use closing::bundle_terms;
use encrypted::SecretVote;
pub(super) use encrypted::{SecretLie, made_secret};
use settings::{HOLD_S, random_settings};

const OPENED_AT: LedgerTime = LedgerTime(1_800_000_000_000);
const PERIOD_S: u64 = 6_000;
pub(super) const OPTIONS: [&str; 4] = ["ale", "beer", "cocoa", "Water"];
/// The arbiter's number among the agents; it does not vote.
const ARBITER: u8 = 50;
const REASONS: [&str; 3] = ["", "short", "long enough to be a reason that everybody takes seriously"];

/// A random generator with a seed.
pub(super) struct SeededRandom(TestRunner);

impl SeededRandom {
    pub(super) fn of(seed: u64) -> Self {
        let seed = Digest::of(seed.to_string());
        let rng = TestRng::from_seed(RngAlgorithm::ChaCha, seed.as_bytes());
        Self(TestRunner::new_with_rng(Config::default(), rng))
    }

    /// A number below `end`.
    pub(super) fn below(&mut self, end: usize) -> usize {
        (0..end).new_tree(&mut self.0).unwrap().current()
    }

    pub(super) fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    pub(super) fn one_of<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())].clone()
    }
}

/// The lie that the committee has signed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Lie {
    None,
    Power,
    Credits,
    Threshold,
    Method,
    Rounds,
    Series,
    Second,
    Opening,
    Deadline,
    Excluded,
    Evidence,
    Closing,
    Outcome,
    Final,
    Committee,
    Supersedes,
    Result,
    Settings,
}

impl Lie {
    pub(super) const ALL: [Self; 19] = [
        Self::None,
        Self::Power,
        Self::Credits,
        Self::Threshold,
        Self::Method,
        Self::Rounds,
        Self::Series,
        Self::Second,
        Self::Opening,
        Self::Deadline,
        Self::Excluded,
        Self::Evidence,
        Self::Closing,
        Self::Outcome,
        Self::Final,
        Self::Committee,
        Self::Supersedes,
        Self::Result,
        Self::Settings,
    ];
}

/// A vote that is being generated.
struct VoteGenerator {
    draw: SeededRandom,
    lie: Lie,
    genesis: Genesis,
    document: String,
    terms: RecountTerms,
    electors: Vec<BundleElector>,
    ballots: Vec<BundleBallot>,
    /// The voter's number, the reason and the confidence of each ballot.
    casts: Vec<(u8, &'static str, &'static str)>,
    evidence: Vec<BundleEvidence>,
    secret_vote: Option<SecretVote>,
}

/// Generates a bundle, with the lie if it applies to the vote.
pub(super) fn made(seed: u64, lie: Lie) -> Bundle {
    let mut making = VoteGenerator::begin(SeededRandom::of(seed), lie);
    making.vote();
    making.find();
    making.close()
}

/// Generates the bundle of an honest vote with safeguards. It is often short, or a change of the cluster.
pub(super) fn made_with_safeguards(seed: u64) -> Bundle {
    let draw = SeededRandom::of(seed);
    if seed.is_multiple_of(8) {
        let mut making = VoteGenerator::begin_secret(draw, Lie::None, SecretLie::None).with_safeguards();
        making.vote_secretly();
        return making.close();
    }
    let mut making = VoteGenerator::begin(draw, Lie::None).with_safeguards();
    making.vote();
    making.find();
    making.close()
}

/// Computes the parts of the terms that depend on the electors.
pub(super) fn freeze(terms: &mut RecountTerms, electors: &[BundleElector], document: &str) {
    let electors = electors.iter().map(BundleElector::elector);
    let electorate = ElectorateRecord { electors: electors.collect() };
    let document = aegis_ledger::Document::parse(document).unwrap();
    terms.frozen.set_electorate(&electorate, document.quorum);
    terms.frozen.voting_digest = terms.frozen.binding(terms.proposal_digest);
}

/// The weight of an agent.
fn weight_of(number: u8) -> u32 {
    u32::from(number % 3) + 1
}

fn policy(draw: &mut SeededRandom, method: Method, electors: u8) -> Policy {
    let initial = Policy::initial(Category::Standard);
    let rounds = if draw.one_in(3) { 5 } else { 1 };
    let threshold = ["0.5", "0.501", "2/3", "0.3", "1"];
    let threshold: Ratio = draw.one_of(&threshold).parse().unwrap();
    let trusted = if draw.one_in(4) { electors } else { 0 };
    let power = [PowerSource::Equal, PowerSource::Weight, PowerSource::Reputation, PowerSource::Stake];
    Policy {
        method,
        threshold,
        quorum_minimum: draw.one_of(&["0", "1/3", "0.6"]).parse().unwrap(),
        quorum_heads_min: draw.one_of(&[0, 0, 2]),
        abstain_counts_quorum: !draw.one_in(4),
        abstain_in_threshold: draw.one_in(4),
        tie: draw.one_of(&[Tie::Reject, Tie::Approve]),
        power: draw.one_of(&power),
        credits_per_weight: draw.one_of(&[100, 7]),
        voting_period_s: PERIOD_S,
        reputation_threshold: draw.one_of(&[Ppb(0), Ppb(500_000_000)]),
        early_close: draw.one_of(&[EarlyClose::AllVoted, EarlyClose::Never]),
        vote_change: draw.one_in(2),
        tally_closes: draw.one_in(5),
        max_rounds: rounds,
        arbiter: draw.one_in(2).then(|| voter(ARBITER).parse().unwrap()),
        trusted: (1..=trusted.min(5)).map(|n| voter(n).parse().unwrap()).collect(),
        ..initial
    }
}

impl VoteGenerator {
    fn begin(mut draw: SeededRandom, lie: Lie) -> Self {
        let genesis = genesis(4);
        let count = u8::try_from(draw.below(7) + 1).unwrap();
        let method = draw.one_of(&Method::ALL);
        let has_options = match method.takes_options() {
            TakesOptions::Always => true,
            TakesOptions::Maybe => draw.one_in(2),
            TakesOptions::Never => false,
        };
        let own = if has_options { Method::SimpleMajority } else { method };
        let mut policy = policy(&mut draw, own, count);
        let level = if draw.one_in(2) { Level::LATEST } else { draw.one_of(&Level::ALL) };
        let options = if has_options { OPTIONS.len() } else { 0 };
        let counting = if level.has_counting_settings() && !draw.one_in(4) {
            random_settings(&mut draw, method, options, &mut policy, false)
        } else {
            CountingSettings::default()
        };
        let mut document = serde_json::json!({
            "title": "Lunch", "description": "", "type": "decision", "content": {},
        });
        let costs = [3, 5, 8, 13].map(|cost| cost * draw.one_of(&[1, 100]));
        if has_options {
            document["method"] = method.as_str().into();
            let option = |(id, cost): (&&str, u64)| match method {
                Method::Budget => serde_json::json!({"id": id, "cost": cost}),
                _ => serde_json::json!(id),
            };
            document["options"] = OPTIONS.iter().zip(costs).map(option).collect();
        }
        if method == Method::Budget {
            document["budget"] = 20.into();
        }
        if !counting.is_default() {
            document["metadata"] = serde_json::json!({"aegis": counting.to_json()});
        }
        if draw.one_in(4) {
            document["category"] = "critical".into();
        }
        if draw.one_in(4) {
            document["quorum"] = "1".into();
        }
        let document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
        let parsed = aegis_ledger::Document::parse(&document).unwrap();
        let rounds = u64::from(policy.max_rounds);
        let mut electors = Vec::new();
        for number in 1..=count {
            let weight = weight_of(number);
            let power = match policy.power {
                PowerSource::Equal => Ppb::ONE,
                PowerSource::Weight => Ppb::whole(weight),
                PowerSource::Stake => Ppb::whole(u32::from(number) * 7),
                _ => Ppb(draw.one_of(&[0, 333_333_333, 1_000_000_000])),
            };
            let delegate = draw.one_in(3).then(|| draw.below(count.into()));
            electors.push(BundleElector {
                id: voter(number).parse().unwrap(),
                power_ppb: power.0,
                credits: weight * policy.credits_per_weight,
                delegate: delegate.map(|place| u32::try_from(place).unwrap()),
                ignored_delegate: None,
            });
        }
        let round = if draw.one_in(4) { 5 } else { 1 };
        let series = if round == 1 { 1 } else { draw.one_of(&[1, 4, 5]) };
        // A method that the proposal chooses brings its own threshold from level 2 on.
        let brought = method.own_threshold().filter(|_| has_options && level > Level::One);
        let usual = brought.map_or(policy.threshold, |own| policy.threshold.max(own));
        let frozen = FrozenTerms {
            meeting: None,
            opened_at: OPENED_AT,
            deadline: OPENED_AT.plus_ms(PERIOD_S * 1_000 / rounds),
            method,
            threshold: counting.threshold.unwrap_or(usual),
            power: policy.power,
            max_rounds: policy.max_rounds,
            critical: parsed.category == Category::Critical,
            options: parsed.options,
            budget: parsed.budget,
            electorate_size: count.into(),
            power_total: 0,
            electorate_root: Digest::ZERO,
            voting_digest: Digest::ZERO,
            quorum_required: 0,
            safeguards: None,
            tally_version: if counting.is_default() { level.tally_version() } else { SETTINGS_TALLY_VERSION },
            counting,
            joint_key: None,
            policy,
        };
        let terms = RecountTerms {
            cluster: genesis.cluster_id(),
            proposal: NO,
            proposal_digest: Digest::of(&document),
            round,
            round_of_series: series.min(frozen.max_rounds),
            is_second: round > 1 && draw.one_in(2),
            earlier_ballots: 0,
            frozen,
        };
        let mut making = Self {
            draw,
            lie,
            genesis,
            document,
            terms,
            electors,
            ballots: Vec::new(),
            casts: Vec::new(),
            evidence: Vec::new(),
            secret_vote: None,
        };
        making.lie_about_terms();
        freeze(&mut making.terms, &making.electors, &making.document);
        making
    }

    fn with_safeguards(mut self) -> Self {
        let (frozen, draw) = (&mut self.terms.frozen, &mut self.draw);
        let mut document: serde_json::Value = serde_json::from_str(&self.document).unwrap();
        if frozen.tally_version == 1 {
            return self;
        }
        (frozen.power, frozen.policy.power) = (PowerSource::Equal, PowerSource::Equal);
        self.electors.iter_mut().for_each(|elector| elector.power_ppb = Ppb::ONE.0);
        frozen.policy.voting_period_s = PERIOD_S + 5 * draw.one_of(&[0, 1, 1]);
        document["voting_period_s"] = PERIOD_S.into();
        if frozen.method == Method::Quadratic && frozen.counting.is_default() {
            (frozen.policy.method, document["method"]) = (Method::SimpleMajority, "quadratic".into());
            frozen.threshold = frozen.threshold.max(Ratio::HALF);
        } else if frozen.options.is_empty() && frozen.counting.hold_s.is_none() && draw.one_in(2) {
            let action = if frozen.critical { "terminate" } else { "restrict" };
            (document["action"], document["target"]) = (action.into(), voter(1).into());
        }
        let edition = draw.one_of(&[SafeguardEdition::Support, SafeguardEdition::Rights, SafeguardEdition::Rights]);
        if edition == SafeguardEdition::Rights && draw.one_in(2) {
            for elector in self.electors.iter_mut().filter(|it| it.delegate.is_none()) {
                elector.ignored_delegate = draw.one_in(2).then_some(0);
            }
        }
        self.document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
        frozen.safeguards = Safeguards::of(&aegis_ledger::Document::parse(&self.document).unwrap(), frozen, edition);
        let fair_end = frozen.opened_at.plus_ms(frozen.policy.fair_time_ms(false));
        if self.terms.is_second {
            frozen.deadline = fair_end;
        } else if edition == SafeguardEdition::Rights && frozen.policy.voting_period_s == PERIOD_S {
            frozen.deadline = frozen.deadline.max(fair_end);
        }
        self.terms.proposal_digest = Digest::of(&self.document);
        freeze(&mut self.terms, &self.electors, &self.document);
        self
    }

    fn lie_about_terms(&mut self) {
        let frozen = &mut self.terms.frozen;
        match self.lie {
            Lie::Power => self.electors[0].power_ppb += 1_500_000_000,
            Lie::Credits => self.electors[0].credits += 1,
            Lie::Threshold => frozen.threshold = "0.1".parse().unwrap(),
            Lie::Method => frozen.method = Method::Unanimous,
            Lie::Rounds => frozen.max_rounds += 1,
            Lie::Opening => frozen.opened_at.0 += 1,
            Lie::Deadline => frozen.deadline.0 += 1_000,
            Lie::Settings => self.lie_about_settings(),
            _ => {}
        }
    }

    /// Draws a valid answer for a ballot.
    fn random_answer(&mut self, credits: u32) -> BallotAnswer {
        let frozen = &self.terms.frozen;
        let ids: Vec<String> = frozen.options.iter().map(|option| option.id.to_string()).collect();
        let method = frozen.method;
        let draw = &mut self.draw;
        if draw.one_in(6) {
            return "abstain".into();
        }
        let mut some = ids.clone();
        some.retain(|_| !draw.one_in(3));
        if some.is_empty() {
            some.extend(ids.first().cloned());
        }
        if draw.one_in(2) {
            some.reverse();
        }
        if let Some(most) = frozen.counting.choose {
            some.truncate(most as usize);
        }
        match method {
            Method::Quadratic if ids.is_empty() => {
                let side = draw.one_of(&["for", "reject"]);
                let spent = u32::try_from(draw.below(credits as usize) + 1).unwrap();
                BallotAnswer::Allocation([(side.to_owned(), spent)].into())
            }
            Method::Quadratic => {
                let each = (credits / 4).max(1);
                some.truncate((credits / each) as usize);
                BallotAnswer::Allocation(some.into_iter().map(|option| (option, each)).collect())
            }
            Method::Plurality => draw.one_of(&ids).as_str().into(),
            Method::Approval | Method::Budget => BallotAnswer::Approvals(some),
            Method::Condorcet if some.len() > 2 && draw.one_in(2) => {
                let last = some.split_off(1);
                BallotAnswer::Ranking(vec![Rank::One(some.remove(0)), Rank::Equal(last)])
            }
            Method::RankedChoice | Method::Condorcet => {
                BallotAnswer::Ranking(some.into_iter().map(Rank::One).collect())
            }
            _ => draw.one_of(&["for", "approve", "for", "against", "reject"]).into(),
        }
    }

    /// Signs a ballot with this answer.
    fn signed(&self, number: u8, said: BallotAnswer, seq: Option<u64>, cast: (&str, &str)) -> String {
        let (reason, confidence) = cast;
        let claims = VoteClaims {
            aud: self.genesis.cluster_id(),
            sub: voter(number),
            proposal: NO.to_string(),
            digest: self.terms.frozen.voting_digest,
            round: self.terms.round,
            said,
            confidence: confidence.into(),
            justification_sha256: (!reason.is_empty()).then(|| Digest::of(reason)),
            jti: format!("{number}-{}", self.ballots.len()),
            iat: 1_800_000_010,
            exp: None,
            seq,
        };
        jws::sign(Typ::VOTE, &secret(number), &claims).unwrap()
    }

    fn vote(&mut self) {
        for place in 0..self.electors.len() {
            let number = u8::try_from(place + 1).unwrap();
            let changes = self.terms.frozen.policy.vote_change && self.draw.one_in(2);
            let count = match self.draw.below(5) {
                0 => 0,
                _ if changes => 2,
                _ => 1,
            };
            let numbered = self.draw.one_in(2) || self.terms.frozen.tally_version == 1;
            for seq in 1..=count {
                let said = self.random_answer(self.electors[place].credits);
                let reason = self.draw.one_of(&REASONS);
                let confidence = self.draw.one_of(&["1", "0", "0.75", "0.333333333"]);
                let seq = numbered.then_some(seq);
                let jws = self.signed(number, said, seq, (reason, confidence));
                let is_shown = !reason.is_empty() && self.draw.one_in(2);
                self.casts.push((number, reason, confidence));
                self.ballots.push(BundleBallot {
                    jws,
                    key: self.key_of(number),
                    justification: is_shown.then(|| reason.to_owned()),
                });
            }
        }
    }

    /// Generates the evidence that the ledger would find about the ballots.
    fn find(&mut self) {
        let frozen = self.terms.frozen.clone();
        let weighed = frozen.method == Method::ConfidenceWeighted;
        let mut found = Vec::new();
        for (place, (number, reason, confidence)) in self.casts.clone().into_iter().enumerate() {
            let chars = reason.chars().count() as u64;
            let ballot = place as u64 + 1;
            let piece = |kind, excludes, figure| BundleEvidence {
                kind,
                agent: voter(number).parse().unwrap(),
                round: self.terms.round,
                ballot,
                excludes,
                figure,
                other: None,
                key: None,
                time_ms: OPENED_AT.0 + 20_000,
            };
            let trusted = &frozen.policy.trusted;
            let is_trusted = trusted.iter().any(|id| id.as_str() == voter(number));
            let excludes = self.draw.one_in(2) && !is_trusted;
            if frozen.policy.reputation_threshold > Ppb(0) && self.draw.one_in(5) {
                let figure = 400_000_000;
                found.push(piece(EvidenceKind::LowReputation, !is_trusted, figure));
            }
            if weighed && matches!(confidence, "0" | "1") && chars < 50 {
                let figure = confidence.parse::<u64>().unwrap() * Ppb::ONE.0;
                found.push(piece(EvidenceKind::ExtremeConfidence, excludes, figure));
            }
            if weighed && chars < 20 {
                found.push(piece(EvidenceKind::ThinJustification, excludes, chars));
            }
            if self.draw.one_in(8) {
                found.push(piece(EvidenceKind::Analysed, excludes, 800_000_000));
            }
        }
        found.sort_by_key(|piece| (piece.agent.clone(), piece.kind.as_str()));
        found.dedup_by_key(|piece| (piece.agent.clone(), piece.kind.as_str()));
        if self.draw.one_in(3) {
            found.extend(self.equivocation());
        }
        match self.lie {
            Lie::Excluded => {
                let piece = found.iter_mut().find(|piece| {
                    let certain = [EvidenceKind::Equivocation, EvidenceKind::LowReputation];
                    certain.contains(&piece.kind)
                });
                if let Some(piece) = piece {
                    piece.excludes = !piece.excludes;
                }
            }
            Lie::Evidence => drop(found.pop()),
            _ => {}
        }
        self.evidence = found;
    }

    /// Evidence with another ballot of the last voter, which contradicts the first one.
    fn equivocation(&mut self) -> Option<BundleEvidence> {
        let (number, reason, confidence) = *self.casts.last()?;
        let last = CheckedBallot::parse(&self.ballots.last()?.jws).unwrap();
        let seq = last.seq;
        let is_contradiction = seq.is_some() || self.terms.frozen.tally_version == 1;
        let credits = self.electors[usize::from(number) - 1].credits;
        let said = self.random_answer(credits);
        let marks = |said: &BallotAnswer| Marks::read(said, &self.terms.frozen, credits).unwrap();
        if !is_contradiction || marks(&said) == marks(&last.said) {
            return None;
        }
        Some(BundleEvidence {
            kind: EvidenceKind::Equivocation,
            agent: voter(number).parse().unwrap(),
            round: self.terms.round,
            ballot: self.ballots.len() as u64,
            excludes: true,
            figure: 2,
            other: Some(self.signed(number, said, seq, (reason, confidence))),
            key: Some(self.key_of(number)),
            time_ms: OPENED_AT.0 + 30_000,
        })
    }

    fn key_of(&self, number: u8) -> BundleKey {
        key_weighing(&self.genesis, number, weight_of(number).into())
    }
}

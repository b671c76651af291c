//! Invariants 5 and 6: what the seats sign.
//!
//! The commits of a quorum are a certificate, even if no ledger ever records it. So this module sees every certificate
//! that anybody could have.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::{Outcome, ProposalNo, Statement};

use super::{Invariant, require_same};
use crate::fact::LogLine;
use crate::order::{AGENTS, CLUB_ELECTORS};
use crate::world::Host;

/// SECURITY.md allows a leader to end a vote this much too early.
const EARLY_MS_MAX: u64 = 5_000;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Slot {
    incarnation: u64,
    epoch: u64,
    kind: String,
    view: Option<u64>,
    sequence: u64,
}

/// A round of a proposal, which has at most one certified statement.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Round {
    incarnation: u64,
    is_founded: bool,
    proposal: ProposalNo,
    number: u32,
    /// A secret round has another statement that seals its ballots.
    seals: bool,
    /// A contested approval is cancelled in the same round.
    cancels_contested: bool,
}

#[derive(Default)]
struct Commits {
    seats: BTreeSet<u8>,
    /// The latest time that the clock of an honest seat showed when it signed.
    honest_clock_ms: u64,
}

#[derive(Default)]
pub struct Signatures {
    /// The digest that each honest seat has signed for a slot.
    signed: BTreeMap<(u8, Slot), (Host, String)>,
    epochs: BTreeMap<(u64, u64), (Host, u64)>,
    commits: BTreeMap<(Slot, String), Commits>,
    results: BTreeMap<Round, (Host, String)>,
    /// True once a founding has begun. Its committee may give a round a second result.
    pub may_be_founded: bool,
    /// The statements that a quorum has signed.
    pub certified: Vec<Statement>,
    /// The statements that each node has signed while it was honest.
    pub signed_by: BTreeMap<Host, Vec<Statement>>,
    /// The steps of all safety modules, for the replay through the proof.
    pub(crate) steps: Vec<serde_json::Value>,
}

impl Signatures {
    pub(super) fn check(&mut self, node: Host, is_honest: bool, clock_ms: u64, line: &LogLine) {
        self.steps.extend(
            line.optional::<String>("step")
                .filter(|_| line.target == "aegis_committee::disk")
                .map(|it| serde_json::from_str::<serde_json::Value>(&it).unwrap()),
        );
        if line.message != "sending a signed vote" {
            return;
        }
        let slot = Slot {
            incarnation: line.field("incarnation"),
            epoch: line.field("epoch"),
            kind: line.field("kind"),
            view: line.optional("view"),
            sequence: line.field("sequence"),
        };
        let seat = line.field("seat");
        if is_honest {
            let seen = ((seat, slot.clone()), node, line.field("digest"));
            require_same(Invariant::OneSignature, &mut self.signed, "the value for", seen);
        }
        let Some(text) = line.optional::<String>("statement") else {
            return;
        };
        if is_honest && !self.may_be_founded {
            let seen = ((slot.incarnation, slot.sequence), node, slot.epoch);
            require_same(Invariant::OneSignature, &mut self.epochs, "the committee of closing", seen);
        }
        let commits = self.commits.entry((slot, text.clone())).or_default();
        if !commits.seats.insert(seat) {
            return;
        }
        let statement = Statement::parse(&text).unwrap();
        if is_honest {
            commits.honest_clock_ms = commits.honest_clock_ms.max(clock_ms);
            self.signed_by.entry(node).or_default().push(statement.clone());
        }
        if commits.seats.len() == line.field::<usize>("quorum") {
            let early_ms = statement.closed_at.0.saturating_sub(commits.honest_clock_ms);
            let electors = statement.voting.as_ref().map_or(AGENTS.into(), |it| it.electorate_size);
            let cuts_nobody_off = statement.ballots_count >= electors - u64::from(electors == CLUB_ELECTORS)
                || statement.outcome == Outcome::Contested;
            let is_in_time = early_ms <= EARLY_MS_MAX || cuts_nobody_off;
            Invariant::OneResult.require(is_in_time, || format!("{text} is certified {early_ms} ms too early"));
            let round = Round {
                incarnation: statement.incarnation,
                is_founded: self.may_be_founded && line.field::<u64>("epoch") > 0,
                proposal: statement.proposal,
                number: statement.round,
                seals: statement.outcome == Outcome::Sealed,
                cancels_contested: statement.outcome == Outcome::Cancelled
                    && self.certified.iter().any(|it| {
                        it.outcome == Outcome::Contested
                            && Some(it.ordinal) == statement.supersedes
                            && it.round == statement.round
                    }),
            };
            require_same(Invariant::OneResult, &mut self.results, "the result of", (round, node, text));
            self.certified.push(statement);
        }
    }
}

//! Helper functions for tests of the governance rules: policies, governance commands, ballots for all voting methods,
//! and waiting.

use aegis_crypto::claims::{BallotAnswer, Rank};
use aegis_ledger::*;
use serde_json::Value;

use crate::keys::*;
use crate::statements::*;
use crate::world::World;

impl World {
    /// Creates a cluster with attested agents. The category with the policy's name uses the policy.
    pub fn with_policy(seats: u32, agents: u32, policy: Policy) -> Self {
        let mut world = Self::with_committee(seats).and_agents(agents);
        world.install(policy).unwrap();
        world
    }

    /// Registers attested agents with these weights.
    pub fn and_weights(mut self, weights: &[u32]) -> Self {
        let registrations = (1..).zip(weights).map(|(n, weight)| {
            let registration = Registration { weight: *weight, ..unattested(n) };
            attest(&self.genesis, registration, n)
        });
        let registrations = registrations.collect();
        for receipt in self.register(registrations) {
            receipt.unwrap();
        }
        self
    }

    /// Installs a policy as an administrator. If a category has the policy's name, it uses the policy.
    pub fn install(&mut self, policy: Policy) -> Result<Receipt, Refusal> {
        let mut categories = Category::ALL.into_iter();
        let category = categories.find(|category| category.as_str() == policy.name.as_str());
        let policy = Box::new(policy);
        self.act(Principal::Administrator, Act::InstallPolicy(acts::InstallPolicy { policy, category }))
    }

    /// Gives a governance command, signed if the cluster has a committee.
    pub fn act(&mut self, by: Principal, act: Act) -> Result<Receipt, Refusal> {
        if self.ledger.committee().is_none() {
            return self.run(by, Command::Act(act));
        }
        let signer = match &by {
            Principal::Agent(id) => id.as_str()[1..].parse().unwrap(),
            _ => ADMINISTRATOR,
        };
        self.order_by(by, signer, Ordered::Act(act))
    }

    /// Checks that a command is refused with this code, and changes nothing except the records of the request.
    #[track_caller]
    pub fn refuse(&mut self, by: Principal, act: Act, code: &str) {
        self.settle();
        let before = self.rows_without_log();
        let refusal = self.act(by, act).unwrap_err();
        assert_eq!(refusal.code(), code, "{refusal}");
        assert!(self.rows_without_log() == before, "{code} changed something");
    }

    /// Returns all rows except the counters, the audit log and the last `seq` of each key.
    pub fn rows_without_log(&self) -> Vec<(Table, Vec<u8>, Vec<u8>)> {
        let logs = [Table::Core, Table::Audit, Table::Tree, Table::OrderSeqs];
        let mut rows = Vec::new();
        for table in Table::ALL {
            if !logs.contains(&table) {
                self.tables
                    .scan(table, &[], None, ScanOrder::Ascending, &mut |key, value| {
                        rows.push((table, key.to_vec(), value.to_vec()));
                        std::ops::ControlFlow::Continue(())
                    })
                    .unwrap();
            }
        }
        rows
    }

    /// Casts ballots for the agents in order: `f` for, `a` against, `o` abstain, `.` none.
    pub fn sides(&mut self, no: ProposalNo, sides: &str) {
        for (voter, side) in (1..).zip(sides.chars()) {
            let choice = match side {
                'f' => Choice::For,
                'a' => Choice::Against,
                'o' => Choice::Abstain,
                _ => continue,
            };
            self.cast(voter, no, choice).unwrap();
        }
    }

    /// Casts a ballot with this content.
    pub fn say(&mut self, voter: u32, no: ProposalNo, said: BallotAnswer) -> Result<CastReceipt, Refusal> {
        self.cast_altered(voter, no, |claims| claims.said = said)
    }

    /// Casts a ballot with a confidence and a justification.
    pub fn reason(
        &mut self,
        voter: u32,
        no: ProposalNo,
        choice: Choice,
        confidence: &str,
        text: &str,
    ) -> Result<CastReceipt, Refusal> {
        let mut claims = self.vote(voter, no, choice);
        claims.confidence = confidence.to_owned();
        claims.justification_sha256 = Some(aegis_crypto::Digest::of(text));
        let mut ballot = self.sign(voter, &claims);
        ballot.justification = Some(text.to_owned());
        self.cast_ballot(ballot)
    }

    /// Waits until a round closes at its deadline.
    pub fn end_round(&mut self, no: ProposalNo) {
        let deadline = self.view(no).record.frozen.unwrap().deadline;
        self.tick_at(deadline.0 + 1);
        self.tick_at(self.now + INCLUSION_GRACE_MS + 1);
    }

    pub fn wait_s(&mut self, seconds: u64) {
        self.tick_at(self.now + seconds * 1_000);
    }

    /// Recounts a closed proposal from its ballots, as validators do, and certifies it.
    #[track_caller]
    pub fn recount_and_certify(&mut self, no: ProposalNo) -> Recounted {
        let closed = self.view(no).record.closed.unwrap();
        let mut recount = query::begin_recount(&self.tables, &self.genesis, no).unwrap().unwrap().unwrap();
        let mut keys = query::KnownKeys::default();
        query::complete_recount(&self.tables, &self.genesis, &mut recount, &mut keys).unwrap().unwrap();
        let evidence = query::round_evidence(&self.tables, no).unwrap();
        let recounted = recount.finish(&evidence);
        let recounted = query::decrypted(&self.tables, &self.genesis, recounted);
        let recounted = recounted.unwrap().unwrap();
        let statement = self.statement(closed.ordinal.0).unwrap();
        assert_eq!(recounted.check(&statement), Ok(()));
        recounted.timing(&statement).unwrap();
        self.certify(closed.ordinal.0);
        recounted
    }

    /// Returns the full result of a proposal.
    pub fn result(&self, no: ProposalNo) -> Value {
        let result = query::result(&self.tables, no).unwrap().unwrap();
        serde_json::from_str(result.as_canonical()).unwrap()
    }

    /// Settles closings, which updates the voters' conduct records.
    pub fn settle(&mut self) {
        if self.ledger.is_unsettled() {
            self.tick_at(self.now);
        }
    }

    /// Returns an agent's behaviour score and accuracy score.
    pub fn scores(&mut self, n: u32) -> (Ppb, Ppb) {
        self.settle();
        let agent = query::agent(&self.tables, &id(n)).unwrap().unwrap();
        let conduct = ConductRecord::read(&self.tables, agent.no).unwrap();
        conduct.unwrap_or_default().scores(LedgerTime(self.now))
    }

    /// Returns the kinds of evidence against an agent in the present round, and whether each excludes its ballot.
    pub fn found(&self, no: ProposalNo, n: u32) -> Vec<(EvidenceKind, bool)> {
        let round = self.view(no).record.round;
        let evidence = query::evidence(&self.tables, no, None, 10_000).unwrap();
        let own = evidence.items.into_iter().filter(|(agent, piece)| *agent == id(n) && piece.round == round);
        own.map(|(_, piece)| (piece.kind, piece.excludes)).collect()
    }
}

/// Returns the standard policy with changes.
pub fn standard(alter: impl FnOnce(&mut Policy)) -> Policy {
    policy(Category::Standard, alter)
}

/// Returns the initial policy of a category with changes.
pub fn policy(category: Category, alter: impl FnOnce(&mut Policy)) -> Policy {
    let mut policy = Policy::initial(category);
    alter(&mut policy);
    policy
}

fn texts(options: &[&str]) -> Vec<String> {
    options.iter().map(|option| (*option).to_owned()).collect()
}

pub fn approvals(options: &[&str]) -> BallotAnswer {
    BallotAnswer::Approvals(texts(options))
}

/// Parses a ranking. Options that are joined by `=` have the same rank.
pub fn ranking(ranks: &[&str]) -> BallotAnswer {
    let ranks = ranks.iter().map(|rank| match rank.split_once('=') {
        None => Rank::One((*rank).to_owned()),
        Some(_) => Rank::Equal(rank.split('=').map(str::to_owned).collect()),
    });
    BallotAnswer::Ranking(ranks.collect())
}

pub fn allocation(spent: &[(&str, u32)]) -> BallotAnswer {
    let spent = spent.iter().map(|(on, credits)| ((*on).to_owned(), *credits));
    BallotAnswer::Allocation(spent.collect())
}

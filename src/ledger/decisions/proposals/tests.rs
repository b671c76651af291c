//! Tests of the size limit for electorates. The agents are put directly into memory, since validating so many keys
//! takes long.

use std::collections::BTreeMap;

use aegis_crypto::claims::AgentType;
use aegis_crypto::merkle::Frontier;
use aegis_crypto::{SecretKey, Signatures};

use super::*;
use crate::entry::{Command, Entry};
use crate::memory::Policies;
use crate::memory::state::agenda::Agenda;
use crate::memory::state::agents::Agents;
use crate::memory::state::conduct::Conduct;
use crate::memory::state::delegations::Delegations;
use crate::memory::state::spaces::Spaces;
use crate::tables::{AgentRecord, Archive, ArchiveError, CoreRecord, Record, ScanOrder, TrustRoot, Visitor};
use crate::types::level::ELECTORATE_IN_ONE_RECORD_MAX as ELECTORATE_MAX;
use crate::types::{AgentNo, LogIndex, Ordinal, Ppb, Standing};

/// An archive with the tables that the life cycle of a proposal uses.
#[derive(Default)]
struct ProposalTables(BTreeMap<(Table, Vec<u8>), Vec<u8>>);

impl Archive for ProposalTables {
    fn get(&self, table: Table, key: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        Ok(self.0.get(&(table, key.to_vec())).cloned())
    }

    fn scan(&self, table: Table, _: &[u8], _: Option<&[u8]>, _: ScanOrder, _: Visitor<'_>) -> Result<(), ArchiveError> {
        assert!(
            matches!(table, Table::Evidence | Table::Ballots | Table::Policies),
            "{table:?} was scanned, but only keyed requests, repeated ballots and restarts need that"
        );
        Ok(())
    }
}

struct ProposalWorld {
    ledger: Ledger,
    rows: ProposalTables,
    now: LedgerTime,
    index: u64,
}

impl ProposalWorld {
    fn with_agents(count: usize) -> Self {
        let key = SecretKey::from_seed(&[7; 32]).public();
        let agent = AgentRecord {
            no: AgentNo(1),
            id: "a1".parse().unwrap(),
            name: "A".to_owned(),
            agent_type: AgentType::Human,
            weight: 1,
            key: key.into(),
            kid: key.kid(),
            retired: Vec::new(),
            attestation: None,
            proof: None,
            standing: Standing::Active,
            registered_at: LedgerTime(0),
            report: None,
            metrics_power: Ppb(0),
            stake: None,
            more_keys: Vec::new(),
            role: Role::Member,
            groups: Default::default(),
            is_operator: false,
            given_keys: Vec::new(),
            taken_keys: Vec::new(),
        };
        let mut agents = Agents::default();
        let mut rows = ProposalTables::default();
        for no in 1..=u32::try_from(count).unwrap() {
            let agent = AgentRecord { no: AgentNo(no), id: format!("a{no}").parse().unwrap(), ..agent.clone() };
            agents.keep(AgentSummary::from(&agent));
            if no == 7 {
                let change = agent.put(&agent.id);
                rows.0.insert((change.table, change.key), change.value.unwrap());
            }
        }
        Self {
            ledger: Ledger {
                verdicts: Default::default(),
                certified_from: Ordinal(1),
                trust: TrustRoot {
                    rules: crate::RuleSet::People,
                    deciders: Vec::new(),
                    cluster_id: Digest::ZERO,
                    registrar: key,
                    administrators: Vec::new(),
                    committee: None,
                },
                core: CoreRecord::default(),
                agents,
                agenda: Agenda::default(),
                committee: None,
                policies: Policies::initial(),
                spaces: Spaces::default(),
                deciders: Default::default(),
                approval_rules: Default::default(),
                delegations: Delegations::default(),
                erasures: Default::default(),
                conduct: Conduct::default(),
                key_stock: Default::default(),
                signers: Default::default(),
                complete_indexes: Default::default(),
                chores: 0..0,
                tree: Frontier::default(),
                signatures: Signatures::default(),
            },
            rows,
            now: LedgerTime(1_780_000_000_000),
            index: 0,
        }
    }

    fn run(&mut self, command: Command) -> Result<Receipt, Refusal> {
        self.index += 1;
        let entry = Entry { principal: Principal::Administrator, request: None, command };
        let applied = self.ledger.apply(&self.rows, LogIndex(self.index), self.now, entry).unwrap();
        for change in applied.changes {
            let row = (change.table, change.key);
            match change.value {
                Some(value) => self.rows.0.insert(row, value),
                None => self.rows.0.remove(&row),
            };
        }
        applied.answer.outcome
    }

    fn propose(&mut self, extra: &str) -> Result<ProposalNo, Refusal> {
        let raw = format!(r#"{{"title":"T","description":"D","type":"decision","content":{{}},{extra}}}"#);
        let document = aegis_crypto::canonicalize(&raw, 16).unwrap();
        let signature = None;
        match self.run(Command::Propose { document, signature })? {
            Receipt::Proposed { proposal, .. } => Ok(proposal),
            other => panic!("{other:?}"),
        }
    }

    fn step(&mut self, proposal: ProposalNo, step: Step) -> Result<Receipt, Refusal> {
        self.run(Command::Step { proposal, step })
    }

    fn tick_at(&mut self, now: LedgerTime) {
        self.now = now;
        self.run(Command::Tick).unwrap();
    }

    fn record(&self, no: ProposalNo) -> ProposalRecord {
        crate::reading::query::proposal(&self.rows, no).unwrap().unwrap().record
    }
}

#[test]
fn a_draft_with_too_many_electors_cannot_open() {
    let mut world = ProposalWorld::with_agents(ELECTORATE_MAX + 1);
    let too_many = |refusal: Refusal| {
        assert_eq!(refusal.code(), "policy_violation");
        assert_eq!(
            refusal.to_string(),
            "electorate_max: the electorate has 100001 agents, a proposal may have 100000; \
             name fewer in `electorate`, or remove agents first"
        );
    };
    too_many(world.propose(r#""open":true"#).unwrap_err());
    let filter = r#""open":true,"electorate":{"types":["human"]}"#;
    too_many(world.propose(filter).unwrap_err());
    assert_eq!(world.ledger.core.proposals, 0);
    assert_eq!(world.ledger.next_due(), None);

    let deadline = world.now.plus_s(60);
    let draft = format!(r#""voting_deadline":"{}""#, deadline.rfc3339());
    let [first, second] = [0; 2].map(|_| world.propose(&draft).unwrap());
    for no in [first, second] {
        too_many(world.step(no, Step::Open).unwrap_err());
        assert_eq!(world.record(no).status, Status::Draft);
        assert_eq!(world.ledger.next_due(), Some(deadline));
    }
    let named = r#""open":true,"electorate":["a2","a100001"]"#;
    let named = world.propose(named).unwrap();
    assert_eq!(world.record(named).frozen.unwrap().electorate_size, 2);

    // After one agent is removed, the electorate has exactly the greatest allowed size.
    let agent = "a7".parse().unwrap();
    world.run(Command::RemoveAgent { agent }).unwrap();
    world.step(first, Step::Open).unwrap();
    let size = world.record(first).frozen.unwrap().electorate_size;
    assert_eq!(usize::try_from(size), Ok(ELECTORATE_MAX));

    // The ledger does not try again to open the other draft, which expires as usual.
    world.tick_at(deadline.plus_ms(1));
    assert_eq!(world.record(second).status, Status::Expired);
    world.tick_at(deadline.plus_s(60));
    assert_eq!(world.record(first).status, Status::NoQuorum);
    world.step(named, Step::Cancel).unwrap();
    world.tick_at(world.now);
    assert_eq!(world.ledger.next_due(), None);
}

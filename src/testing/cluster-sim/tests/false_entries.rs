//! A member that writes what it likes into the log changes no result.

use std::collections::BTreeSet;

use aegis_crypto::claims::Step;
use aegis_crypto::{Digest, Jwk};
use aegis_ledger::*;
use aegis_simulation::cluster::{AGENTS, BallotTerms, Cluster};
use aegis_simulation::lies::{OTHER_RESTORE, cast, keyed};
use aegis_simulation::pretender::{LogRecord, Pretender, entry};
use aegis_testkit::secret;
use serde_json::json;

use crate::support::{HOUR_MS, assert_tables_agree, begun, vote_of_an_hour};

const PROPOSAL: ProposalNo = ProposalNo(1);

/// Returns commands that would skew the vote, and at least one of every other kind.
fn commands(cluster: &mut Cluster, terms: &BallotTerms) -> Vec<Command> {
    let (agent, key) = (|| "a3".parse::<AgentId>().unwrap(), || Jwk::from(secret(9).public()));
    let [tally, cancel] = [Step::Tally, Step::Cancel].map(|step| Ordered::Step { proposal: PROPOSAL, step });
    let report = postcard::from_bytes(&[0; 6]).unwrap();
    let unattested = Registration {
        id: None,
        name: "Nobody".to_owned(),
        agent_type: AgentType::Llm,
        key: key(),
        weight: 1_000,
        attestation: None,
        proof: None,
    };
    let takeover = json!({
        "title": "T", "description": "D", "type": "configuration_change", "open": true, "electorate": ["a3"],
        "content": {"committee": {"remove": {"name": "node-2"}}},
    });
    // A node that gets this refusal for a real certificate stops serving.
    let mismatch = Refusal::CertificateMismatch {
        ordinal: Ordinal(1),
        field: "audit_hash".to_owned(),
        certified: Digest::ZERO.to_string(),
        expected: Digest::of("other").to_string(),
    };
    let mut commands = vec![
        Command::Propose { document: aegis_crypto::canonicalize(&takeover.to_string(), 16).unwrap(), signature: None },
        Command::RefuseProposal { digest: terms.digest, refusal: Box::new(mismatch) },
        Command::Signed { order: tally.clone(), statement: "e30.e30.AA".to_owned() },
        tally.into(),
        cancel.into(),
        cast(cluster, terms, 3, 9),
        Command::RegisterAgents(vec![unattested]),
        Command::RemoveAgent { agent: agent() },
        Command::ReplaceKey { agent: agent(), key: key(), attestation: None, proof: None },
        Command::Report { agent: agent(), report },
        Command::IssueToken { agent: agent(), secret: Digest::ZERO },
        Command::GrantToken { grant: TokenGrant::of_agent(agent()), secret: Digest::ZERO },
        Command::Act(acts::CorrectTime { ledger_time: LedgerTime(cluster.now_ms()) }.into()),
        Command::RecordCertificate { ordinal: Ordinal(1), envelope: "{}".to_owned(), omitted: Vec::new() },
        Command::RaiseLevel { to: Level::LATEST },
        OTHER_RESTORE,
    ];
    let kind = |command: &Command| postcard::to_vec(command).unwrap()[0];
    let written: BTreeSet<_> = commands.iter().map(kind).collect();
    let with_zeros = |kind| postcard::from_bytes::<Command>(&[&[kind][..], &[0; 4_096]].concat()).ok();
    commands.extend((0..128).filter(|kind| !written.contains(kind)).filter_map(with_zeros));
    let kinds: BTreeSet<_> = commands.iter().map(kind).collect();
    let newest = kind(&Command::PostQuantum(PostQuantumStep::Start)).max(*kinds.last().unwrap());
    assert_eq!(kinds, (0..=newest).collect(), "a kind of command is missing");
    commands
}

#[test]
fn no_kind_of_entry_from_a_lying_voter_changes_a_result() {
    let mut cluster = Cluster::with_committee();
    let terms = vote_of_an_hour(&mut cluster);
    let liar = Pretender::replace(&mut cluster, 3);
    let (term, commands) = (liar.last.0, commands(&mut cluster, &terms));
    for command in commands.clone() {
        let entry = keyed(Principal::System, command).encode();
        let ahead = LogRecord::command(term + 1, cluster.now_ms() + 2 * HOUR_MS, &entry);
        assert!(!liar.append(&mut cluster, 2, term + 2, &[ahead]));
    }
    let principals = [
        Principal::System,
        Principal::Administrator,
        Principal::Registrar,
        Principal::Voters,
        Principal::named("a3").unwrap(),
    ];
    let mut applied = 0;
    for command in commands {
        for principal in &principals {
            for make in [entry, keyed] {
                applied += u32::from(liar.forward(&mut cluster, 1, make(principal.clone(), command.clone())));
            }
        }
    }

    for voter in 3..=AGENTS {
        cluster.vote(2, &terms, voter, "against").is(201);
    }
    let statement = cluster.certified(2, &terms.proposal);
    assert_eq!(
        (statement.outcome, statement.ballots_count, statement.round),
        (Outcome::Rejected, u64::from(AGENTS), 1)
    );
    assert_tables_agree(&mut cluster);
    assert!(applied < 20, "{applied} entries have reached the ledger");
}

#[test]
fn a_false_record_of_a_restore_has_no_effect() {
    let mut cluster = begun(Cluster::with_committee());
    let liar = Pretender::replace(&mut cluster, 3);
    let (term, restore) = (liar.last.0, keyed(Principal::System, OTHER_RESTORE));
    let record = LogRecord::command(term + 1, cluster.now_ms(), &restore.clone().encode());
    assert!(!liar.append(&mut cluster, 2, term + 2, &[record]));
    assert!(!liar.forward(&mut cluster, 1, restore));
    let proposal = cluster.decide(1, "Afterwards");
    assert_eq!(cluster.certified(1, &proposal).incarnation, 0);
}

#[test]
fn no_node_reports_the_cleaning_of_another() {
    let mut cluster = begun(Cluster::of(3));
    let liar = Pretender::replace(&mut cluster, 3);
    let [of_another, own] = [2, 3].map(|node| {
        let index = LogIndex(liar.last.1);
        liar.forward(&mut cluster, 1, keyed(Principal::System, Command::ReportCleaning { node, index }))
    });
    assert!(!of_another && own);
}

//! A member that writes what it likes into the log changes no result.

use std::collections::BTreeSet;

use aegis_crypto::claims::Step;
use aegis_crypto::{Digest, Jwk};
use aegis_ledger::*;
use aegis_testkit::secret;
use reqwest::StatusCode;
use serde_json::json;

use crate::ballot::BallotTerms;
use crate::cluster::{Cluster, eventually};
use crate::committee::{AGENTS, certificate, verify};
use crate::false_times::{HOUR_MS, at_level, vote_of_an_hour};
use crate::pretender::{Pretender, Stamped, now_ms};

const PROPOSAL: ProposalNo = ProposalNo(1);
const OTHER_RESTORE: Command = Command::Restored {
    incarnation: 7,
    head: Digest::ZERO,
};

/// All entries of these tests have the same idempotency key.
fn keyed(principal: Principal, command: Command) -> Entry {
    let request = Some(RequestKey {
        key: "used".to_owned(),
        body: Digest::ZERO,
    });
    Entry {
        principal,
        request,
        command,
    }
}

fn cast(terms: &BallotTerms, voter: u32, signer: u32) -> Command {
    let vote = BallotTerms::signed(signer, &terms.claims(voter, "for"));
    let jws = vote["signature"].as_str().unwrap().to_owned();
    Command::Cast(vec![Ballot {
        jws,
        justification: None,
    }])
}

/// Returns commands that would skew the vote, and at least one of every other kind.
fn commands(terms: &BallotTerms) -> Vec<Command> {
    let (agent, key) = (
        || "a3".parse::<AgentId>().unwrap(),
        || Jwk::from(secret(9).public()),
    );
    let [tally, cancel] = [Step::Tally, Step::Cancel].map(|step| Ordered::Step {
        proposal: PROPOSAL,
        step,
    });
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
        Command::Propose {
            document: aegis_crypto::canonicalize(&takeover.to_string(), 16).unwrap(),
            signature: None,
        },
        Command::RefuseProposal {
            digest: terms.digest,
            refusal: Box::new(mismatch),
        },
        Command::Signed {
            order: tally.clone(),
            statement: "e30.e30.AA".to_owned(),
        },
        tally.into(),
        cancel.into(),
        cast(terms, 3, 9),
        Command::RegisterAgents(vec![unattested]),
        Command::RemoveAgent { agent: agent() },
        Command::ReplaceKey {
            agent: agent(),
            key: key(),
            attestation: None,
            proof: None,
        },
        Command::Report {
            agent: agent(),
            report,
        },
        Command::IssueToken {
            agent: agent(),
            secret: Digest::ZERO,
        },
        Command::GrantToken {
            grant: TokenGrant::of_agent(agent()),
            secret: Digest::ZERO,
        },
        Command::Act(
            acts::CorrectTime {
                ledger_time: LedgerTime(now_ms()),
            }
            .into(),
        ),
        Command::RecordCertificate {
            ordinal: Ordinal(1),
            envelope: "{}".to_owned(),
            omitted: Vec::new(),
        },
        Command::RaiseLevel { to: Level::LATEST },
        OTHER_RESTORE,
    ];
    let kind = |command: &Command| postcard::to_allocvec(command).unwrap()[0];
    let written: BTreeSet<_> = commands.iter().map(kind).collect();
    let with_zeros =
        |kind| postcard::from_bytes::<Command>(&[&[kind][..], &[0; 4_096]].concat()).ok();
    commands.extend(
        (0..128)
            .filter(|kind| !written.contains(kind))
            .filter_map(with_zeros),
    );
    let kinds: BTreeSet<_> = commands.iter().map(kind).collect();
    let newest = kind(&Command::PostQuantum(PostQuantumStep::Start)).max(*kinds.last().unwrap());
    assert_eq!(
        kinds,
        (0..=newest).collect(),
        "a kind of command is missing"
    );
    commands
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_kind_of_entry_from_a_lying_voter_changes_a_result() {
    let (mut cluster, terms) = vote_of_an_hour(|_| {}).await;
    let liar = Pretender::replace(&mut cluster, 3).await;
    let (term, _) = liar.last;
    let principals = [
        Principal::System,
        Principal::Administrator,
        Principal::Registrar,
        Principal::Voters,
        Principal::named("a3").unwrap(),
    ];
    for command in commands(&terms) {
        let entry = keyed(Principal::System, command).encode();
        let ahead = Stamped {
            term: term + 1,
            stamp_ms: now_ms() + 2 * HOUR_MS,
            entry,
        };
        assert!(!liar.append(2, term + 2, liar.last, &[ahead]).await);
    }
    let entry = keyed(Principal::System, OTHER_RESTORE).encode();
    let restore = Stamped {
        term: term + 1,
        stamp_ms: now_ms(),
        entry,
    };
    assert!(!liar.append(2, term + 2, liar.last, &[restore]).await);
    let mut applied = 0;
    for command in commands(&terms) {
        for principal in &principals {
            let entry = keyed(principal.clone(), command.clone());
            applied += u32::from(
                liar.forward(
                    1,
                    Entry {
                        request: None,
                        ..entry.clone()
                    },
                )
                .await,
            );
            applied += u32::from(liar.forward(1, entry).await);
        }
    }
    assert!(
        applied > 150,
        "only {applied} entries have reached the ledger"
    );
    let cleaned = Command::ReportCleaning {
        node: 2,
        index: LogIndex(liar.last.1),
    };
    for command in [OTHER_RESTORE, cleaned] {
        assert!(!liar.forward(1, keyed(Principal::System, command)).await);
    }

    for voter in 3..=AGENTS {
        let (status, body) = cluster
            .post(2, "/votes", &terms.vote(voter, "against"))
            .await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    let certified = verify(&cluster, &certificate(&cluster, 2, &terms.proposal).await);
    let statement = Statement::parse(certified.statement()).unwrap();
    assert_eq!(
        (statement.outcome, statement.ballots_count, statement.round),
        (Outcome::Rejected, u64::from(AGENTS), 1)
    );
    cluster.assert_states_agree().await;
}

/// Below level 7, the ledger answers the second entry with the receipt of the first one.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_behind_a_stored_answer_is_submitted_again() {
    let (mut cluster, terms): (Cluster, _) = vote_of_an_hour(at_level(6)).await;
    let liar = Pretender::replace(&mut cluster, 4).await;
    let [first, hidden] = [3, 4].map(|voter| keyed(Principal::Voters, cast(&terms, voter, voter)));
    assert!(liar.forward(1, first).await);
    assert!(liar.forward(1, hidden.clone()).await);
    let _open = liar
        .announce(Entry {
            request: None,
            ..hidden
        })
        .await;
    eventually("the hidden ballot counts", async || {
        let results = cluster.results(2, &terms.proposal).await;
        (results["results"]["total_votes"] == json!(4)).then_some(())
    })
    .await;
}

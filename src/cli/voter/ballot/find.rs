//! `aegis proposal ballot find`: looks for a voter's ballot that counts, on every node or in a bundle.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::proposals::{Proposal, SecretRoundStage};
use aegis_client::{Client, ClientError, home, trusted};
use aegis_crypto::SeatCount;
use aegis_crypto::secret::EncryptedBallot;
use aegis_explain::repeated_round;
use aegis_ledger::{AgentId, BallotAnswer, Outcome, ProposalNo, Status};
use clap::Args;
use futures::future::join_all;
use serde_json::json;

use super::has_code;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::voter::encryption::CommitteeArgs;

/// The timeout for a request to a node.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The smallest committee that holds secret votes tolerates this many dishonest nodes.
const LIARS_MIN: usize = 1;

#[derive(Debug, Args)]
pub(crate) struct FindArgs {
    /// The proposal, like prop_17
    proposal: ProposalNo,
    /// The agent that has voted
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The code that your device showed; fail if the ballot that counts has another one
    #[arg(long, value_name = "CODE")]
    code: Option<String>,
    /// After the vote: verify this file from `aegis proposal bundle` and look there, so that you trust no node
    #[arg(long, value_name = "FILE", requires = "genesis")]
    bundle: Option<PathBuf>,
    #[command(flatten)]
    committee: CommitteeArgs,
}

/// What a node or a bundle says about the voter.
#[derive(Debug)]
enum Finding {
    /// The voter's last ballot of the present round.
    Counts(EncryptedBallot),
    /// No ballot of the voter counts, for this reason.
    Missing(String),
    /// The node has not answered, for this reason.
    Silent(String),
}

const NO_BALLOT: &str = "no encrypted ballot";

pub(super) async fn run(context: &mut Context<'_>, args: &FindArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let agent = home::agent(&client, &args.agent).await?;
    let trusted = args.committee.trusted();
    let (found, needed) = match args.bundle.as_deref().zip(trusted) {
        Some((bundle, trusted)) => {
            let finding = in_bundle(bundle, trusted, args.proposal, &agent)?;
            (vec![("bundle".to_owned(), finding)], 1)
        }
        None => {
            let nodes = Nodes::find(&client).await?;
            let known = trusted.map(|(genesis, foundings)| trusted::liars_max(genesis, foundings));
            let liars = nodes.liars.max(known.transpose()?.flatten().unwrap_or(0));
            if nodes.named <= liars {
                context.console.note(format_args!(
                    "a dishonest node could name nodes that do not exist; name {} different nodes with --endpoint, \
                     or use --bundle after the vote",
                    liars + 1
                ));
            }
            let found = nodes.ask(&client, args.proposal, &agent).await;
            // A cluster for trials has all seats on one node.
            (found, (liars + 1).min(nodes.count))
        }
    };
    show(context, &found)?;
    let findings: Vec<_> = found.into_iter().map(|(_, finding)| finding).collect();
    judge(&findings, needed, args.code.as_deref())
}

fn in_bundle(
    bundle: &Path,
    (genesis, foundings): (&Path, &[PathBuf]),
    proposal: ProposalNo,
    voter: &AgentId,
) -> Result<Finding, Failure> {
    let statement = trusted::proven(bundle, genesis, foundings)?;
    if statement.proposal != proposal {
        let problem = format_args!("the bundle is about {}, not {proposal}", statement.proposal);
        return Err(Failure::say(Exit::Negative, problem));
    }
    if matches!(statement.outcome, Outcome::Cancelled | Outcome::Contested) {
        let outcome = statement.outcome.as_str();
        return Ok(Finding::Missing(format!("the round was {outcome}")));
    }
    let last = trusted::last_ballots(bundle, &statement, |it| it == voter)?.remove(voter);
    Ok(match last.map(|ballot| ballot.said) {
        Some(BallotAnswer::Encrypted(ballot)) => Finding::Counts(ballot),
        _ => Finding::Missing(NO_BALLOT.to_owned()),
    })
}

/// The nodes that the voter has named, and all that one of them lists.
struct Nodes {
    /// The name and the endpoint of each node.
    endpoints: Vec<(String, String)>,
    /// The number of distinct nodes that answered at the voter's endpoints.
    named: usize,
    /// The number of nodes, including named ones that have not answered.
    count: usize,
    /// The most dishonest nodes that the committee tolerates, as the named nodes report it.
    liars: usize,
}

impl Nodes {
    async fn find(client: &Client) -> Result<Self, Failure> {
        let asked = client.endpoints().map(|endpoint| async move {
            let status = client.only(endpoint, TIMEOUT)?.status().await?;
            Ok::<_, ClientError>((endpoint, status.value))
        });
        let (mut answered, mut errors) = (Vec::new(), Vec::new());
        for status in join_all(asked).await {
            match status {
                Ok(status) => answered.push(status),
                Err(error) => errors.push(error),
            }
        }
        let silent = errors.len();
        if let Some(error) = errors.pop().filter(|_| answered.is_empty()) {
            return Err(error.into());
        }
        let (mut ids, mut endpoints) = (BTreeSet::new(), Vec::new());
        for (endpoint, status) in &answered {
            let own = status.members.iter().find(|node| node.id == status.node_id);
            if ids.insert(status.node_id) {
                let name = own.map_or(*endpoint, |node| &node.name);
                endpoints.push((name.to_owned(), (*endpoint).to_owned()));
            }
        }
        let named = endpoints.len();
        for node in answered.iter().flat_map(|(_, status)| &status.members) {
            if ids.insert(node.id) {
                endpoints.push((node.name.clone(), client.endpoint_of(&node.api_address)));
            }
        }
        endpoints.sort();
        let liars = answered.iter().filter_map(|(_, status)| {
            let seats = SeatCount::new(status.committee.as_ref()?.seats?)?;
            Some(usize::from(seats.faults_max()))
        });
        Ok(Self {
            count: endpoints.len().max(named + silent),
            liars: liars.fold(LIARS_MIN, usize::max),
            endpoints,
            named,
        })
    }

    async fn ask(&self, client: &Client, proposal: ProposalNo, voter: &AgentId) -> Vec<(String, Finding)> {
        let asked = self.endpoints.iter().map(|(name, endpoint)| async move {
            let finding = on_node(client, endpoint, proposal, voter).await;
            let silent = |error: ClientError| {
                Finding::Silent(match error.refusal() {
                    Some(_) if !client.has_endpoint(endpoint) => {
                        format!("it got no token; to send one, add {endpoint} to --endpoint")
                    }
                    _ => error.to_string(),
                })
            };
            (name.clone(), finding.unwrap_or_else(silent))
        });
        join_all(asked).await
    }
}

async fn on_node(
    client: &Client,
    endpoint: &str,
    proposal: ProposalNo,
    voter: &AgentId,
) -> Result<Finding, ClientError> {
    let node = client.reported(endpoint, TIMEOUT)?.reading_stale();
    let last = node.votes_of(voter, Some(proposal)).await?.pop().and_then(|vote| Some((vote.round, vote.encrypted?)));
    Ok(finding(last, &node.proposal(proposal).await?.value))
}

/// Returns whether the voter's last ballot, given with its round, counts in the proposal's present round.
fn finding(last: Option<(u32, EncryptedBallot)>, proposal: &Proposal) -> Finding {
    let Some((round, ballot)) = last else {
        return Finding::Missing(NO_BALLOT.to_owned());
    };
    let secret = proposal.state.secret_round.as_ref();
    if round != proposal.state.round || secret.is_some_and(|it| it.stage == SecretRoundStage::Void) {
        let why = secret.and_then(repeated_round);
        let why =
            why.map_or_else(|| format!("the ballot is of round {round}, which was repeated"), |why| why.to_string());
        return Finding::Missing(why);
    }
    if proposal.status == Status::Cancelled {
        Finding::Missing("the vote was cancelled".to_owned())
    } else {
        Finding::Counts(ballot)
    }
}

fn show(context: &mut Context<'_>, found: &[(String, Finding)]) -> Result<(), Failure> {
    let (mut table, mut rows) = (TextTable::new(&["NODE", "CODE"]), Vec::new());
    for (node, finding) in found {
        let (text, row) = match finding {
            Finding::Counts(ballot) => {
                let code = ballot.code();
                let row = json!({"node": node, "code": code, "error": null});
                (code, row)
            }
            Finding::Missing(why) => {
                let row = json!({"node": node, "code": null, "error": null, "reason": why});
                (why.clone(), row)
            }
            Finding::Silent(error) => {
                let row = json!({"node": node, "code": null, "error": error});
                (error.clone(), row)
            }
        };
        table.row(&[node, &text]);
        rows.push(row);
    }
    context.console.show(&rows, table)
}

/// Fails unless at least `needed` nodes have answered, and all of them have the same ballot. It must have the code
/// `expected` if that is given.
fn judge(findings: &[Finding], needed: usize, expected: Option<&str>) -> Result<(), Failure> {
    let answers = findings.iter().filter_map(|finding| match finding {
        Finding::Counts(ballot) => Some(Some(ballot)),
        Finding::Missing(_) => Some(None),
        Finding::Silent(_) => None,
    });
    let answers: Vec<_> = answers.collect();
    let negative = |problem| Err(Failure::say(Exit::Negative, problem));
    match answers.as_slice() {
        [first, others @ ..] if others.iter().any(|other| other != first) => negative(
            "not every node has your ballot; try again in a few seconds. If `aegis status` shows that the nodes without \
             it are cut off or behind, wait for them. Otherwise vote again through another node",
        ),
        [None, ..] => negative("no encrypted ballot of this voter counts on this proposal"),
        [Some(ballot), ..] if expected.is_some_and(|code| !has_code(ballot, code)) => {
            negative("the ballot that counts for this voter has another code")
        }
        _ if answers.len() < needed => Err(Failure::say(
            Exit::Failed,
            format_args!(
                "too few nodes have answered to rule out a dishonest one: {}, where {needed} are needed",
                answers.len()
            ),
        )),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::voter::samples;

    fn ballot(text: &str) -> EncryptedBallot {
        EncryptedBallot::from_bytes(text.into())
    }

    #[test]
    fn enough_nodes_must_answer_and_all_must_have_the_expected_ballot() {
        // Each letter is a ballot. `-` stands for a node without one, and `?` for a node that has not answered.
        let exit = |nodes: &str, expected: Option<&str>| {
            let findings = nodes.chars().map(|node| match node {
                '-' => Finding::Missing(String::new()),
                '?' => Finding::Silent(String::new()),
                letter => Finding::Counts(ballot(&letter.to_string())),
            });
            let code = expected.map(|letter| ballot(letter).code());
            let judged = judge(&findings.collect::<Vec<_>>(), 2, code.as_deref());
            judged.map_or_else(|failure| failure.exit(), |()| Exit::Done)
        };
        for (nodes, expected, result) in [
            ("a?a?", None, Exit::Done),
            ("aaaa", Some("a"), Exit::Done),
            ("aaaa", Some("b"), Exit::Negative),
            ("aaab", None, Exit::Negative),
            ("-aaa", None, Exit::Negative),
            ("----", None, Exit::Negative),
            ("a???", Some("a"), Exit::Failed),
            ("????", Some("a"), Exit::Failed),
        ] {
            assert_eq!(exit(nodes, expected), result, "{nodes}");
        }
    }

    #[test]
    fn only_a_ballot_of_the_present_round_counts() {
        let counts = |status: &str, round: u32, stage: &str| {
            let proposal = samples::proposal(&json!({
                "status": status, "round": round,
                "secret_round": {"stage": stage, "without_share": [], "waits_for": [], "repeated": null},
            }));
            let found = finding(Some((1, ballot("a"))), &proposal);
            matches!(found, Finding::Counts(_))
        };
        assert!(counts("voting", 1, "open") && counts("voting", 1, "sealed"));
        assert!(!counts("voting", 2, "open"));
        assert!(!counts("voting", 1, "void"));
        assert!(!counts("cancelled", 1, "open"));
    }
}

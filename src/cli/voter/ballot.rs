//! `aegis ballot`: checks the device that has encrypted a ballot, and finds an encrypted ballot on every node.

use std::time::Duration;

use aegis_answers::{ClusterNode, ClusterStatus};
use aegis_client::{CheckedBallotForm, Client, ClientError, segment};
use aegis_crypto::secret::{BallotSeed, EncryptedBallot};
use aegis_ledger::{AgentId, BallotAnswer, ProposalNo};
use clap::{Args, Subcommand};
use futures::future::join_all;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::connection::context::Context;
use crate::connection::home;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::voter::encryption::CommitteeArgs;
use crate::voter::vote::{meant, parse_said, written};

/// The timeout for a request to a node.
const PATIENCE: Duration = Duration::from_secs(5);

#[derive(Debug, Subcommand)]
pub(crate) enum BallotCommand {
    /// Check that another device has encrypted your answer honestly
    ///
    /// `aegis vote --challenge` and the voting page print this command. It encrypts the answer again with the seed that
    /// the other device has revealed. Both devices must show the same code.
    Check(CheckArgs),
    /// Show the code of your ballot in a secret vote, as each node has stored it
    Find(FindArgs),
}

#[derive(Debug, Args)]
pub(crate) struct CheckArgs {
    /// The proposal, like prop_17
    proposal: ProposalNo,
    /// The answer that you gave on the other device
    #[arg(value_name = "ANSWER", value_parser = parse_said)]
    said: BallotAnswer,
    /// The agent that votes
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The seed that the other device has revealed
    #[arg(long, value_name = "HEX")]
    seed: BallotSeed,
    /// The code that the other device showed first; fail if this answer has another one
    #[arg(long, value_name = "CODE")]
    code: Option<String>,
    #[command(flatten)]
    committee: CommitteeArgs,
}

#[derive(Debug, Args)]
pub(crate) struct FindArgs {
    /// The proposal, like prop_17
    proposal: ProposalNo,
    /// The agent that has voted
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The code that your device showed; fail if a node has another one
    #[arg(long, value_name = "CODE")]
    code: Option<String>,
}

pub(crate) async fn run(context: &mut Context<'_>, command: &BallotCommand) -> Result<(), Failure> {
    match command {
        BallotCommand::Check(args) => check(context, args).await,
        BallotCommand::Find(args) => find(context, args).await,
    }
}

/// Compares codes as people type them: in any case, with or without separators.
fn is_same_code(one: &str, other: &str) -> bool {
    let digits = |code: &str| code.replace(|c: char| !c.is_alphanumeric(), "");
    digits(one).eq_ignore_ascii_case(&digits(other))
}

async fn check(context: &mut Context<'_>, args: &CheckArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let (proposal, agent) = (args.proposal, home::agent(&client, &args.agent).await?);
    let ballot = CheckedBallotForm::read(&client, &proposal.to_string()).await?;
    let encrypter = args
        .committee
        .encrypter(&mut context.console, &client, &ballot);
    let Some(encrypter) = encrypter.await? else {
        let problem =
            format_args!("{proposal} is not a secret vote, so its ballots are not encrypted");
        return Err(Failure::say(Exit::Failed, problem));
    };
    let said = meant(&ballot.terms.method, &args.said);
    let code = encrypter.encrypt_from(&agent, &said, &args.seed)?.code();
    let (title, answer) = (plain(&ballot.title), written(&args.said));
    if context.wants_json() {
        let proposal = proposal.to_string();
        let checked =
            json!({"proposal_id": proposal, "voter": agent, "answer": answer, "code": code});
        context.console.json(&checked)?;
    } else {
        context.console.line(format_args!(
            "proposal  {proposal}  {title}\nvoter     {agent}\nanswer    {}\ncode      {code}",
            plain(&answer)
        ))?;
    }
    match &args.code {
        Some(shown) if !is_same_code(shown, &code) => Err(Failure::say(
            Exit::Negative,
            format_args!(
                "the other device showed the code {}; unless you have mistyped the seed or the code, it has not \
                 encrypted this answer, so do not vote with it",
                plain(shown)
            ),
        )),
        Some(_) => context
            .console
            .note("The codes are the same. If this is your answer, the other device was honest."),
        None => context.console.note(
            "If this is your answer and the code that you wrote down, the other device was honest.",
        ),
    }
}

/// The last ballot of a voter on one node.
#[derive(Serialize)]
struct FoundBallot {
    node: String,
    /// `None` if the node has no encrypted ballot of the voter, or has not answered.
    code: Option<String>,
    /// Why the node has not answered.
    error: Option<String>,
}

async fn find_on(client: &Client, node: &ClusterNode, path: &str) -> FoundBallot {
    #[derive(Deserialize)]
    struct StoredVote {
        encrypted: Option<EncryptedBallot>,
    }
    let read = async {
        let client = client.only(&client.endpoint_of(&node.api_address), PATIENCE)?;
        let mut votes: Vec<StoredVote> = client.reading_stale().all(path, "votes").await?;
        Ok::<_, ClientError>(votes.pop().and_then(|vote| vote.encrypted))
    };
    let (code, error) = match read.await {
        Ok(ballot) => (ballot.as_ref().map(EncryptedBallot::code), None),
        Err(error) => (None, Some(error.to_string())),
    };
    let node = node.name.clone();
    FoundBallot { node, code, error }
}

async fn find(context: &mut Context<'_>, args: &FindArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let (proposal, agent) = (args.proposal, home::agent(&client, &args.agent).await?);
    let status: ClusterStatus = client.get("/status").await?.read()?;
    let path = format!(
        "/agents/{}/votes?proposal={proposal}",
        segment(agent.as_str())
    );
    let found = join_all(
        status
            .members
            .iter()
            .map(|node| find_on(&client, node, &path)),
    )
    .await;
    if context.wants_json() {
        context.console.json(&found)?;
    } else {
        let mut table = TextTable::new(&["NODE", "CODE"]);
        for FoundBallot { node, code, error } in &found {
            let shown = code.as_deref().or(error.as_deref());
            table.row(&[node, &shown.unwrap_or("no encrypted ballot")]);
        }
        context.console.line(table)?;
    }
    judge(&found, args.code.as_deref()).map_err(|(exit, problem)| Failure::say(exit, problem))
}

/// Fails unless all nodes that have answered have the same ballot, which must be `expected` if that is given.
fn judge(found: &[FoundBallot], expected: Option<&str>) -> Result<(), (Exit, &'static str)> {
    let answered = found.iter().filter(|node| node.error.is_none());
    let codes: Vec<Option<&str>> = answered.map(|node| node.code.as_deref()).collect();
    if codes.is_empty() {
        return Err((Exit::Failed, "no node has told which ballot it has"));
    }
    let Some(stored) = codes.iter().copied().flatten().next() else {
        return Err((
            Exit::Negative,
            "no node has an encrypted ballot of this voter on this proposal",
        ));
    };
    let is_expected = |code: &str| is_same_code(code, expected.unwrap_or(stored));
    match codes.iter().all(|code| code.is_some_and(is_expected)) {
        true => Ok(()),
        false => Err((
            Exit::Negative,
            "not every node has your ballot; if that is still so in a few seconds, vote again through another node",
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_nodes_that_answer_must_have_the_expected_ballot() {
        // `-` stands for a node without a ballot, and `?` for one that has not answered.
        let exit = |codes: &[&str], expected| {
            let node = |code: &&str| FoundBallot {
                node: String::new(),
                code: (code.len() > 1).then(|| (*code).to_owned()),
                error: (*code == "?").then(String::new),
            };
            let found: Vec<_> = codes.iter().map(node).collect();
            judge(&found, expected).map_or_else(|(exit, _)| exit, |()| Exit::Done)
        };
        assert_eq!(exit(&["ab-cd", "?", "ab-cd"], None), Exit::Done);
        assert_eq!(exit(&["ab-cd", "ab-cd"], Some("AB CD")), Exit::Done);
        assert_eq!(exit(&["ab-cd", "ab-cd"], Some("ab-ce")), Exit::Negative);
        assert_eq!(exit(&["ab-cd", "ab-ce"], None), Exit::Negative);
        assert_eq!(exit(&["-", "ab-cd"], None), Exit::Negative);
        assert_eq!(exit(&["-", "-"], None), Exit::Negative);
        assert_eq!(exit(&["?", "?"], Some("ab-cd")), Exit::Failed);
    }
}

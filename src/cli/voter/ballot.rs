//! `aegis proposal ballot`: checks the device that has encrypted a ballot, and finds an encrypted ballot on every node.

mod find;

use aegis_client::{CheckedBallotForm, home};
use aegis_crypto::secret::{BallotSeed, EncryptedBallot};
use aegis_explain::{OptionLabels, answer};
use aegis_ledger::{AgentId, ProposalNo};
use clap::{Args, Subcommand};
use serde_json::json;

use self::find::FindArgs;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::voter::encryption::CommitteeArgs;

#[derive(Debug, Subcommand)]
pub(crate) enum BallotCommand {
    /// Check that another device has encrypted your answer honestly
    ///
    /// `aegis vote --challenge` and the voting page print this command. It encrypts the answer again with the seed that
    /// the other device has revealed. Both devices must show the same code.
    Check(CheckArgs),
    /// Show the code of your ballot that counts in a secret vote, as each node or a bundle has it
    Find(FindArgs),
}

#[derive(Debug, Args)]
pub(crate) struct CheckArgs {
    /// The proposal, like prop_17
    proposal: ProposalNo,
    /// The answer that you gave on the other device
    #[arg(value_name = "ANSWER", required = true)]
    said: Vec<String>,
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

pub(crate) async fn run(context: &mut Context<'_>, command: &BallotCommand) -> Result<(), Failure> {
    match command {
        BallotCommand::Check(args) => check(context, args).await,
        BallotCommand::Find(args) => find::run(context, args).await,
    }
}

/// Compares codes as people type them: in any case, with or without separators.
fn is_same_code(one: &str, other: &str) -> bool {
    let digits = |code: &str| code.replace(|c: char| !c.is_alphanumeric(), "");
    digits(one).eq_ignore_ascii_case(&digits(other))
}

/// Returns true if a typed code is the code of the ballot, or its short code.
fn has_code(ballot: &EncryptedBallot, typed: &str) -> bool {
    is_same_code(typed, &ballot.code()) || is_same_code(typed, &ballot.short_code())
}

async fn check(context: &mut Context<'_>, args: &CheckArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let (proposal, agent) = (args.proposal, home::agent(&client, &args.agent).await?);
    let ballot = CheckedBallotForm::read_secret(&client, proposal).await?;
    let encrypter = args.committee.encrypter(context, &client, &ballot);
    let Some(encrypter) = encrypter.await? else {
        let problem = format_args!("{proposal} is not a secret vote, so its ballots are not encrypted");
        return Err(Failure::say(Exit::Failed, problem));
    };
    let labels = OptionLabels::of_document(&ballot.document.body);
    let said = answer::read(&args.said, &ballot.terms.method, &labels);
    let said = said.map_err(|error| Failure::say(Exit::Usage, error))?;
    let encrypted = encrypter.encrypt_from(&agent, &said, &args.seed)?;
    let code = encrypted.code();
    let (title, answer) = (plain(&ballot.title), answer::written(&said));
    let proposal = proposal.to_string();
    let checked = json!({"proposal_id": proposal, "voter": agent, "answer": answer, "code": code});
    context.console.show(
        &checked,
        format_args!(
            "proposal  {proposal}  {title}\nvoter     {agent}\nanswer    {}\ncode      {code}",
            answer::shown(&said, &labels)
        ),
    )?;
    let round = ballot.form.round;
    context.console.note(format_args!("This code is for round {round}, which is the node's word."));
    let repeated = match round {
        1 => "",
        _ => ", or the vote was repeated since",
    };
    match &args.code {
        Some(shown) if !has_code(&encrypted, shown) => return Err(Failure::say(
            Exit::Negative,
            format_args!(
                "the other device showed the code {}; unless you have mistyped the seed or the code{repeated}, it has \
                 not encrypted this answer, so do not vote with it",
                plain(shown)
            ),
        )),
        Some(shown) if !is_same_code(shown, &code) => context.console.note(
            "The other device showed only the first half of the code, which is the same. A device with much computing \
             power can cheat with so short a code: update it, and check again.",
        ),
        Some(_) => context.console.note(
            "The codes are the same. If this is your answer and the code that you wrote down, the other device was honest.",
        ),
        None => context.console.note(
            "If this is your answer and the code that you wrote down, the other device was honest.",
        ),
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ballot_is_recognised_by_its_whole_code_or_its_short_code() {
        let ballot = EncryptedBallot::from_bytes(b"abc".to_vec());
        let (code, short) = (ballot.code(), ballot.short_code());
        for typed in [&code, &short, &code.to_uppercase().replace('-', " ")] {
            assert!(has_code(&ballot, typed), "{typed}");
        }
        for typed in ["", "ba78", &code[..44], &format!("{short}-{short}")] {
            assert!(!has_code(&ballot, typed), "{typed}");
        }
    }
}

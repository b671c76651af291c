//! `aegis vote`: signs a vote and sends it.

use std::path::PathBuf;

use aegis_client::{CheckedBallotForm, Signer, VoterInput};
use aegis_crypto::secret::EncryptedBallot;
use aegis_crypto::{Digest, NumberText};
use aegis_files::secret;
use aegis_ledger::{
    AgentId, BallotAnswer, EXTREME_CONFIDENCE_CHARS_MIN, JUSTIFICATION_CHARS_MIN, Method, Ppb, Rank,
};
use clap::Args;

use crate::connection::context::Context;
use crate::connection::home;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::shell::quoted;
use crate::voter::encryption::{self, CommitteeArgs, Encrypter};

/// Answers that mean the same with every method.
const SIDES: [&str; 5] = ["for", "against", "abstain", "approve", "reject"];

#[derive(Debug, Args)]
pub(crate) struct VoteArgs {
    /// The proposal, like prop_17
    proposal: String,
    /// for, against or abstain. If the proposal has options: one of them (a), all that you approve (a,b), a ranking
    /// (a>b=c>d), or credits that you spend on options (a:9,b:1). `aegis proposals show` says which form the proposal
    /// needs
    #[arg(value_name = "ANSWER", value_parser = parse_said)]
    said: BallotAnswer,
    /// Has no effect any more: the last vote counts if the policy allows votes to change
    #[arg(long, hide = true)]
    again: bool,
    /// The agent that votes
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The agent's private key (PKCS#8 PEM, mode 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: PathBuf,
    /// How sure you are, from 0 to 1; counts only with the method confidence_weighted, where 0 and 1 need a --reason of
    /// at least 50 characters
    #[arg(long, value_name = "DECIMAL", default_value = "1", value_parser = parse_confidence)]
    confidence: NumberText,
    /// The reason for your vote
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    /// Vote only if the proposal's text has this SHA-256, which `aegis propose` prints
    #[arg(long, value_name = "SHA256")]
    digest: Option<Digest>,
    /// Vote only if your choice can be encrypted. Without it, a dishonest node could show a secret vote as an open one
    #[arg(long)]
    secret: bool,
    /// In a secret vote: show the code of the encrypted ballot first, and ask whether to cast it or to check it on
    /// another device
    #[arg(long)]
    challenge: bool,
    #[command(flatten)]
    committee: CommitteeArgs,
}

pub(crate) async fn run(context: &mut Context<'_>, mut args: VoteArgs) -> Result<(), Failure> {
    let key = secret::read_key(&args.key).map_err(Failure::failed)?;
    let client = context.client()?;
    args.agent = home::agent(&client, &args.agent).await?;
    let ballot = CheckedBallotForm::read(&client, &args.proposal).await?;
    if let Some(expected) = args.digest.filter(|expected| *expected != ballot.text) {
        let found = ballot.text;
        return Err(Failure::say(
            Exit::Negative,
            format_args!(
                "the proposal's text has the SHA-256 {found}, not {expected}; nothing was signed"
            ),
        ));
    }
    // Shows what the vote is about, since a message or a page may have named the wrong proposal.
    let title = plain(&ballot.title);
    context
        .console
        .note(format_args!("{}  {title}", args.proposal))?;
    let encrypter = args
        .committee
        .encrypter(&mut context.console, &client, &ballot)
        .await?;
    if encrypter.is_none() && (args.secret || args.challenge) {
        return Err(Failure::say(
            Exit::Negative,
            "the node shows this vote as an open one, in which everybody can read your choice; nothing was signed",
        ));
    }
    encryption::check_plain(&ballot, args.reason.as_deref(), args.confidence.as_str())?;
    if let Some(doubt) = doubt(&ballot.terms.method, &args)
        && !context.console.goes_on(doubt)?
    {
        return Err(Failure::say(Exit::Failed, "nothing was signed"));
    }
    let said = meant(&ballot.terms.method, &args.said);
    let reason = ballot.reason(args.reason.as_deref());
    let signed = match &encrypter {
        None => said,
        Some(encrypter) => {
            BallotAnswer::Encrypted(encrypt(&mut context.console, encrypter, &args, &said)?)
        }
    };
    let answer = VoterInput {
        said: signed.clone(),
        confidence: args.confidence.clone(),
        justification: reason.as_deref(),
        again: true,
    };
    let signer = Signer {
        id: &args.agent,
        key: &key,
    };
    let receipt = signer.cast(&client, &ballot.form, &answer).await?;
    let code = match &signed {
        BallotAnswer::Encrypted(ballot) => Some(format!("code {}", ballot.code())),
        _ => None,
    };
    if context.wants_json() {
        code.map_or(Ok(()), |code| context.console.note(code))?;
        return context.show_json(&receipt.raw);
    }
    context.console.line(format_args!(
        "{} {}: {} votes {} on {}",
        receipt.vote_id,
        plain(&receipt.status.to_string()),
        args.agent,
        written(&signed),
        args.proposal,
    ))?;
    code.map_or(Ok(()), |code| context.console.line(code))
}

/// Encrypts an answer. With `--challenge`, the voter can have any number of ballots revealed before casting one. This
/// program has shown a ballot's code before it learns whether the ballot is checked, so it cannot cheat unnoticed.
fn encrypt(
    console: &mut Console,
    encrypter: &Encrypter<'_>,
    args: &VoteArgs,
    said: &BallotAnswer,
) -> Result<EncryptedBallot, Failure> {
    loop {
        let (ballot, seed) = encrypter.encrypt(&args.agent, said)?;
        if !args.challenge {
            return Ok(ballot);
        }
        let code = ballot.code();
        console.note(format_args!(
            "Write down the code of your encrypted ballot: {code}"
        ))?;
        match console.choose("Cast it, or check it?", &["cast", "check"])? {
            Some("cast") => return Ok(ballot),
            Some(_) => console.note(format_args!(
                "This ballot is discarded. Check that this command has the code that you wrote down, and run it on \
                 another device:\n  \
                 aegis ballot check {} {} --agent {} --seed {} --code {code}{}\n",
                quoted(&args.proposal),
                quoted(&written(&args.said)),
                quoted(args.agent.as_str()),
                seed.reveal(),
                args.committee.as_words(),
            ))?,
            None => return Err(Failure::say(Exit::Failed, "nothing was signed")),
        }
    }
}

/// Returns a warning if the ballot would cost its voter reputation, as the method `confidence_weighted` does.
fn doubt(method: &str, args: &VoteArgs) -> Option<&'static str> {
    if method != Method::ConfidenceWeighted.as_str() {
        return None;
    }
    let reason = args.reason.as_deref().unwrap_or_default();
    let chars = u64::try_from(reason.chars().count()).unwrap_or(u64::MAX);
    let is_extreme = ["0", "1"].contains(&args.confidence.as_str());
    if is_extreme && chars < EXTREME_CONFIDENCE_CHARS_MIN {
        Some(
            "with this proposal's method, a --confidence of 0 or 1 costs you reputation unless your --reason has \
             at least 50 characters",
        )
    } else if chars < JUSTIFICATION_CHARS_MIN {
        Some(
            "with this proposal's method, a vote costs you reputation unless its --reason has at least 20 characters",
        )
    } else {
        None
    }
}

/// Converts an answer to the form that the proposal's method expects: a single option can be a vote, an approval or a
/// ranking.
pub(crate) fn meant(method: &str, said: &BallotAnswer) -> BallotAnswer {
    match said {
        BallotAnswer::Choice(option) if !SIDES.contains(&option.as_str()) => {
            alone(method, option.clone())
        }
        said => said.clone(),
    }
}

fn alone(method: &str, option: String) -> BallotAnswer {
    match method {
        "approval" | "budget" => BallotAnswer::Approvals(vec![option]),
        "ranked_choice" | "condorcet" => BallotAnswer::Ranking(vec![Rank::One(option)]),
        _ => BallotAnswer::Choice(option),
    }
}

/// Parses an answer. The ledger checks whether the proposal's method accepts it.
pub(crate) fn parse_said(text: &str) -> Result<BallotAnswer, String> {
    let name = |text: &str| text.trim().to_owned();
    let list = |text: &str| text.split(',').map(name).collect::<Vec<_>>();
    if text.contains(['>', '=']) {
        let ranks = text.split('>').map(|rank| match rank.split_once('=') {
            None => Rank::One(name(rank)),
            Some(_) => Rank::Equal(rank.split('=').map(name).collect()),
        });
        return Ok(BallotAnswer::Ranking(ranks.collect()));
    }
    if text.contains(':') {
        let spent = text.split(',').map(|part| {
            let (option, credits) = part.split_once(':')?;
            Some((name(option), credits.trim().parse().ok()?))
        });
        let spent: Option<_> = spent.collect();
        return spent
            .map(BallotAnswer::Allocation)
            .ok_or_else(|| "write credits like a:9,b:1".to_owned());
    }
    if text.contains(',') {
        return Ok(BallotAnswer::Approvals(list(text)));
    }
    if text.is_empty() {
        return Err("use for, against, abstain or an option".to_owned());
    }
    Ok(text.trim().into())
}

/// Formats an answer as people type it.
pub(crate) fn written(said: &BallotAnswer) -> String {
    let rank = |rank: &Rank| match rank {
        Rank::One(option) => option.clone(),
        Rank::Equal(options) => options.join("="),
    };
    match said {
        BallotAnswer::Choice(choice) => choice.clone(),
        BallotAnswer::Approvals(options) => options.join(","),
        BallotAnswer::Ranking(ranks) => ranks.iter().map(rank).collect::<Vec<_>>().join(">"),
        BallotAnswer::Allocation(spent) => {
            let spent = spent
                .iter()
                .map(|(option, spent)| format!("{option}:{spent}"));
            spent.collect::<Vec<_>>().join(",")
        }
        BallotAnswer::Encrypted(_) => "secretly".to_owned(),
    }
}

/// Parses a confidence, and rounds it to the decimals that nodes accept.
pub(crate) fn parse_confidence(text: &str) -> Result<NumberText, String> {
    let rounded = Ppb::rounded(text).map_err(|error| error.to_string())?;
    let rounded = rounded.to_string().parse();
    rounded.map_err(|_| "use a decimal like 0.9".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_single_option_is_converted_to_the_form_of_the_method() {
        let tea = || "tea".to_owned();
        for method in ["approval", "budget"] {
            assert_eq!(alone(method, tea()), BallotAnswer::Approvals(vec![tea()]));
        }
        for method in ["ranked_choice", "condorcet"] {
            assert_eq!(
                alone(method, tea()),
                BallotAnswer::Ranking(vec![Rank::One(tea())])
            );
        }
        assert_eq!(alone("plurality", tea()), BallotAnswer::Choice(tea()));
    }

    #[test]
    fn choices_and_confidences_are_checked_before_anything_is_signed() {
        for text in [
            "for",
            "tea",
            "tea,coffee",
            "tea>coffee=water>juice",
            "beer=ale",
            "coffee:1,tea:9",
        ] {
            assert_eq!(written(&parse_said(text).unwrap()), text);
        }
        for (text, meant) in [
            ("tea, water", "tea,water"),
            ("coffee > tea = water", "coffee>tea=water"),
            ("coffee: 1, tea: 9", "coffee:1,tea:9"),
            (" for ", "for"),
        ] {
            assert_eq!(written(&parse_said(text).unwrap()), meant);
        }
        for text in ["", "tea:many", "tea:1,coffee"] {
            assert!(parse_said(text).is_err(), "{text}");
        }
        for (text, signed) in [
            ("0", "0"),
            ("1.0", "1"),
            ("0.123456789", "0.123456789"),
            ("0.8333333333333334", "0.833333333"),
            ("9e-1", "0.9"),
        ] {
            assert_eq!(parse_confidence(text).unwrap().as_str(), signed);
        }
        for text in ["", "1.1", "-1", "1e", ".5", "0.", "٠"] {
            assert!(parse_confidence(text).is_err(), "{text}");
        }
    }
}

//! `aegis vote`: signs a vote and sends it.

use std::path::PathBuf;

use aegis_client::consent::DescribedDocument;
use aegis_client::encryption::Encrypter;
use aegis_client::{CheckedBallotForm, Signer, VoterInput, encryption, home};
use aegis_crypto::secret::EncryptedBallot;
use aegis_crypto::{Digest, NumberText};
use aegis_explain::OptionLabels;
use aegis_explain::answer::{self, parse_confidence, written};
use aegis_files::secret;
use aegis_ledger::{AgentId, BallotAnswer, EXTREME_CONFIDENCE_CHARS_MIN, JUSTIFICATION_CHARS_MIN, Method};
use clap::Args;

use crate::connection::context::Context;
use crate::connection::steps;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::shell::quoted;
use crate::voter::encryption::CommitteeArgs;

#[derive(Debug, Args)]
pub(crate) struct VoteArgs {
    /// The proposal, like prop_17
    proposal: String,
    /// for, against or abstain. If the proposal has options: one of them (a), all that you approve (a,b), a ranking
    /// (a>b=c>d), or credits that you spend on options (a:9,b:1). Name an option by its id or its label; labels with
    /// commas go into separate arguments. `aegis proposal show` says which form the proposal needs
    #[arg(value_name = "ANSWER", required = true)]
    said: Vec<String>,
    /// The agent that votes
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The agent's private key (PKCS#8 PEM, mode 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: PathBuf,
    /// How sure you are, from 0 to 1; counts only with the method confidence_weighted, where 0 and 1 need a --reason of
    /// at least 50 characters. By default 1, or 0.99 with a shorter reason
    #[arg(long, value_name = "DECIMAL", value_parser = parse_confidence)]
    confidence: Option<NumberText>,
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
            format_args!("the proposal's text has the SHA-256 {found}, not {expected}; nothing was signed"),
        ));
    }
    // Shows what the vote is about, since a message or a page may have named the wrong proposal.
    let title = plain(&ballot.title);
    context.console.note(format_args!("{}  {title}", args.proposal));
    let described = DescribedDocument::of_ballot(&client, &ballot).await?;
    let effect = described.effect.text();
    if !effect.is_empty() {
        context.console.note(effect.trim_end());
    }
    described.doubts.iter().for_each(|doubt| context.console.warn(plain(doubt)));
    steps::tell_rules(&mut context.console, &client, &args.proposal).await;
    let labels = OptionLabels::of_document(&ballot.document.body);
    let said = answer::read(&args.said, &ballot.terms.method, &labels);
    let said = said.map_err(|error| Failure::say(Exit::Usage, error))?;
    let encrypter = args.committee.encrypter(context, &client, &ballot).await?;
    if encrypter.is_none() && (args.secret || args.challenge) {
        return Err(Failure::say(
            Exit::Negative,
            "the node shows this vote as an open one, in which everybody can read your choice; nothing was signed",
        ));
    }
    let (confidence, doubt) = confidence(&ballot.terms.method, &args);
    encryption::check_plain(&ballot, args.reason.as_deref(), confidence.as_str())?;
    if let Some(doubt) = doubt
        && !context.console.goes_on(doubt)?
    {
        return Err(Failure::say(Exit::Failed, "nothing was signed"));
    }
    let asks = described.effect.needs_consent() && !said.holds_back() && args.digest.is_none();
    if asks && !context.console.confirm_if_typed("Vote for this?")? {
        return Err(Failure::say(Exit::Failed, "not confirmed; nothing was signed"));
    }
    let reason = ballot.reason(args.reason.as_deref());
    let signed = match &encrypter {
        None => said,
        Some(encrypter) => BallotAnswer::Encrypted(encrypt(&mut context.console, encrypter, &args, &said)?),
    };
    let answer = VoterInput { said: signed.clone(), confidence, justification: reason.as_deref(), again: true };
    let signer = Signer { id: &args.agent, key: &key };
    let receipt = signer.cast(&client, &ballot.form, &answer).await?;
    if let Some(warning) = &receipt.warning {
        context.console.warn(plain(warning));
    }
    let code = match &signed {
        BallotAnswer::Encrypted(ballot) => Some(format!("code {}", ballot.code())),
        _ => None,
    };
    context.console.show_answer(
        &receipt.raw,
        format_args!(
            "{} {}: {} votes {} on {}",
            receipt.vote_id,
            plain(&receipt.status.to_string()),
            args.agent,
            answer::shown(&signed, &labels),
            args.proposal,
        ),
    )?;
    match code {
        Some(code) if context.wants_json() => context.console.note(code),
        Some(code) => context.console.line(code),
        None => {}
    }
    Ok(())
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
        console.note(format_args!("Write down the code of your encrypted ballot: {code}"));
        match console.choose("Cast it, or check it?", &["cast", "check"])? {
            Some("cast") => return Ok(ballot),
            Some(_) => console.note(format_args!(
                "This ballot is discarded. Check that this command has the code that you wrote down, and run it on \
                 another device:\n  \
                 aegis proposal ballot check {} {} --agent {} --seed {} --code {code}{}\n",
                quoted(&args.proposal),
                quoted(&written(said)),
                quoted(args.agent.as_str()),
                seed.reveal(),
                args.committee.as_words(),
            )),
            None => return Err(Failure::say(Exit::Failed, "nothing was signed")),
        }
    }
}

/// Also returns a warning if the ballot would cost its voter reputation, as the method `confidence_weighted` does.
fn confidence(method: &str, args: &VoteArgs) -> (NumberText, Option<&'static str>) {
    let given = args.confidence.clone();
    if method != Method::ConfidenceWeighted.as_str() {
        return (given.unwrap_or_else(|| 1.into()), None);
    }
    let reason = args.reason.as_deref().unwrap_or_default();
    let chars = u64::try_from(reason.chars().count()).unwrap_or(u64::MAX);
    let confidence = given.unwrap_or_else(|| {
        if chars < EXTREME_CONFIDENCE_CHARS_MIN { "0.99".parse().expect("it is a number") } else { 1.into() }
    });
    let is_extreme = ["0", "1"].contains(&confidence.as_str());
    let doubt = if is_extreme && chars < EXTREME_CONFIDENCE_CHARS_MIN {
        Some(
            "with this proposal's method, a --confidence of 0 or 1 can cost you reputation unless your --reason has \
             at least 50 characters",
        )
    } else if chars < JUSTIFICATION_CHARS_MIN {
        Some(
            "with this proposal's method, a vote can cost you reputation unless its --reason has at least 20 characters",
        )
    } else {
        None
    };
    (confidence, doubt)
}

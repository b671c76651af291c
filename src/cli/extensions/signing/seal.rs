//! `aegis signer request`: asks the people of a signer for a decision, and then gets the threshold signature.
//!
//! The command needs no genesis document, since the program that reads the signature verifies it.

use std::fs;
use std::path::PathBuf;
use std::time::Duration;

use aegis_answers::signers::{NOTICE, SignatureAnswer, SignatureStatus};
use aegis_client::{Answer, Client, certificate};
use aegis_crypto::Digest;
use aegis_explain::action::word;
use aegis_explain::approval::listed;
use aegis_files::secret;
use aegis_gate::draw_run;
use aegis_ledger::acts::RequestSignature;
use aegis_ledger::{AnswerVisibility, DECISIONS_SIGNER, Document, Name, ProposalNo, SignatureRequest, SignerSubject};
use clap::Args;

use super::follow::Follower;
use super::nonces::earlier_transaction;
use super::output;
use super::proposal::{DecidingSigner, ProposalArgs, SignerDraft, print_id};
use super::request::{PreparedRequest, RequestArgs};
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
use crate::voter::acts::give;

const EXIT_CODES: &str = "\
Exit codes:
  0    the signature was written
  120  the signer's people refused
  121  too few of them answered in time, or the request was withdrawn
  122  the cluster did not answer, or too few seats have signed; --resume tries again
  123  with --no-wait: the decision is not final yet
  1-5  another error; aegis --help explains these codes";

/// The options that apply only to a new request.
const OF_REQUESTS: [&str; 16] = [
    "signer",
    "input",
    "login",
    "forwarding",
    "lifetime",
    "action",
    "run_secret",
    "to",
    "replace",
    "title",
    "reason",
    "within",
    "detach",
    "value",
    "secret",
    "hide_results",
];
/// The most transactions of a Safe that may wait before a new one.
const WAITING_MAX: usize = 32;

#[derive(Debug, Args)]
#[command(after_long_help = EXIT_CODES)]
pub(crate) struct SealArgs {
    /// The signer's name; `aegis signer list` shows the names and kinds
    #[arg(required_unless_present = "resume")]
    signer: Option<Name>,
    #[command(flatten)]
    request: RequestArgs,
    /// Where to write the signature, or - for standard output; by default beside FILE
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Only ask, and print the request's id for --resume
    #[arg(long)]
    detach: bool,
    /// Wait for an earlier request, and print its signature
    #[arg(long, value_name = "PROPOSAL", conflicts_with_all = OF_REQUESTS)]
    resume: Option<ProposalNo>,
    /// Do not wait for the decision: exit with 123 if it is not final yet
    #[arg(long, requires = "resume", hide_short_help = true)]
    no_wait: bool,
    /// If the signer's people decide by a vote: hide how they voted, and the count, until voting has ended
    #[arg(long, hide_short_help = true)]
    hide_results: bool,
    /// If the signer's people decide by a vote: encrypt the ballots; see docs/secret-ballots.md
    #[arg(long, conflicts_with = "hide_results", hide_short_help = true)]
    secret: bool,
    #[command(flatten)]
    proposal: ProposalArgs,
}

/// A submitted request, and where its signature goes.
struct AskedSignature {
    id: ProposalNo,
    signer: Name,
    /// The built-in signer has no request.
    request: Option<SignatureRequest>,
    out: Option<PathBuf>,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &SealArgs) -> Result<(), Failure> {
    let client = context.client()?;
    context.console.note(NOTICE);
    let asked = match (args.resume, &args.signer) {
        (Some(id), _) => AskedSignature::read(&client, id, args.out.clone()).await.map_err(in_doubt)?,
        (None, Some(name)) if name.as_str() == DECISIONS_SIGNER => {
            return statement(context, &client, args, name).await.map_err(in_doubt);
        }
        (None, Some(name)) => ask(context, &client, args, name).await?,
        (None, None) => return Err(Failure::say(Exit::Usage, "name a signer, or give --resume")),
    };
    let resume = asked.resume_command();
    if args.detach {
        context.console.note(format_args!("to get the signature: {resume}"));
        return print_id(context, asked.id);
    }
    let mut stop = StopSignals::new()?;
    let ended = tokio::select! {
        ended = finish(context, &client, args, &asked) => ended,
        () = stop.asked() => Err(Failure::say(Exit::Interrupted, format_args!("interrupted; {} is not withdrawn", asked.id))),
    };
    ended.map_err(in_doubt).map_err(|failure| match (failure.exit(), &asked.request) {
        (Exit::Interrupted | Exit::InDoubt | Exit::Undecided, _) => failure.noting(&format!("to continue: {resume}")),
        (Exit::NotApproved | Exit::Silence, Some(SignatureRequest::Safe(safe))) => failure.advise(format_args!(
            "later transactions wait for the nonce {nonce}: send the output of `aegis signer request --resume {} --empty`, or ask \
             for another one with --replace {nonce}",
            asked.id,
            nonce = safe.nonce
        )),
        (_, Some(SignatureRequest::Safe(safe))) if failure.refusal() == Some("policy_violation") => {
            let nonce = safe.nonce;
            failure.advise(format_args!(
                "later transactions wait for the nonce {nonce}: ask for another one with --replace {nonce}"
            ))
        }
        _ => failure,
    })
}

/// Gives one exit code to all failures after which the same command can succeed.
fn in_doubt(failure: Failure) -> Failure {
    if failure.exit() == Exit::Unreachable || failure.refusal() == Some("not_certified") {
        failure.ending(Exit::InDoubt)
    } else {
        failure
    }
}

async fn ask(
    context: &mut Context<'_>,
    client: &Client,
    args: &SealArgs,
    name: &Name,
) -> Result<AskedSignature, Failure> {
    let signer = DecidingSigner::read(context, client, name).await?;
    let prepared = args.request.prepare(context, &signer).await?;
    let PreparedRequest { mut request, title, out } = prepared;
    let mut draft = SignerDraft::new(&signer, SignerSubject::Sign(request.clone()), title);
    draft.results = match (args.secret, args.hide_results) {
        (true, _) => AnswerVisibility::Secret,
        (false, true) => AnswerVisibility::AtEnd,
        (false, false) => AnswerVisibility::Always,
    };
    if let Some(path) = &args.request.run_secret {
        let run = draw_run()?;
        secret::create(path, &run).map_err(Failure::failed)?;
        draft.run_sha256 = Some(Digest::of(run.as_bytes()));
    }
    let mut waiting = 0;
    let id = loop {
        match (draft.submit(context, client, &args.proposal).await, &mut request) {
            (Err(failure), SignatureRequest::Safe(safe)) if failure.refusal() == Some("nonce_in_use") => {
                waiting += 1;
                if waiting > WAITING_MAX {
                    return Err(failure.advise("too many transactions wait; send the earlier ones first"));
                }
                context.console.note(earlier_transaction(client, failure).await?);
                safe.nonce = safe.nonce.saturating_add(1);
                draft.subject = SignerSubject::Sign(request.clone());
            }
            (Err(failure), _) => {
                // Without an answer the request may exist, and then its secret is needed.
                if let (Some(path), Some(_)) = (&args.request.run_secret, failure.refusal()) {
                    fs::remove_file(path).map_err(Failure::context(path.display()))?;
                }
                return Err(failure);
            }
            (Ok(id), _) => break id,
        }
    };
    Ok(AskedSignature { id, signer: name.clone(), request: Some(request), out: args.out.clone().or(out) })
}

/// Has the built-in signer sign the certified statement of a proposal.
async fn statement(context: &mut Context<'_>, client: &Client, args: &SealArgs, name: &Name) -> Result<(), Failure> {
    args.request.check_kind(DECISIONS_SIGNER)?;
    let id = args.request.input.as_ref().and_then(|id| id.to_str()?.parse().ok());
    let id = id.ok_or_else(|| Failure::say(Exit::Usage, "name a proposal: aegis signer request decisions prop_17"))?;
    certificate(client, id, timeout(context)).await?;
    let asked = AskedSignature { id, signer: name.clone(), request: None, out: args.out.clone() };
    let signature = asked.signature(context, client, args).await?;
    output::write(context, asked.request.as_ref(), &signature, asked.out.as_deref())
}

async fn finish(
    context: &mut Context<'_>,
    client: &Client,
    args: &SealArgs,
    asked: &AskedSignature,
) -> Result<(), Failure> {
    let id = asked.id;
    let follower = Follower { client, id, by: args.proposal.author.orderer(), waits: !args.no_wait };
    if args.resume.is_some() && args.request.empty {
        asked.check_has_empty_transaction(client).await?;
        certificate(client, id, timeout(context)).await?;
    } else {
        follower.execute(context).await?;
    }
    let signature = asked.signature(context, client, args).await?;
    output::write(context, asked.request.as_ref(), &signature, asked.out.as_deref())
}

fn timeout(context: &Context<'_>) -> Duration {
    Duration::from_secs(context.global.timeout)
}

impl AskedSignature {
    async fn read(client: &Client, id: ProposalNo, out: Option<PathBuf>) -> Result<Self, Failure> {
        let text = client.document(id).await?.body;
        if client.proposal(id).await?.digest != Digest::of(&text) {
            let what = format!("the text of {id} was erased, so it has no signature");
            return Err(Failure::say(Exit::Failed, what));
        }
        let document = Document::parse(&String::from_utf8_lossy(&text)).map_err(Failure::failed)?;
        match SignerSubject::of(&document).map_err(Failure::failed)? {
            Some((named, SignerSubject::Sign(request))) => {
                Ok(Self { id, signer: named.name, request: Some(request), out })
            }
            _ => Err(Failure::say(Exit::Usage, format_args!("{id} is not a request for a signature"))),
        }
    }

    fn resume_command(&self) -> String {
        let out = self.out.as_ref().map(|out| word(&out.to_string_lossy().into())).map(|out| format!(" --out {out}"));
        format!("aegis signer request --resume {}{}", self.id, out.unwrap_or_default())
    }

    async fn check_has_empty_transaction(&self, client: &Client) -> Result<(), Failure> {
        let (id, proposal) = (self.id, client.proposal(self.id).await?);
        let what = match &self.request {
            Some(SignatureRequest::Safe(_)) if proposal.state.executed_at.is_some() => "was approved and carried out",
            Some(SignatureRequest::Safe(safe)) if safe.replace => "is a replacement",
            Some(SignatureRequest::Safe(_)) => return Ok(()),
            _ => "is not for a Safe",
        };
        Err(Failure::say(Exit::Usage, format_args!("{id} {what}, so it has no empty transaction")))
    }

    /// Waits for the seats. If they have not begun or have given up, it asks them to sign.
    async fn signature(
        &self,
        context: &Context<'_>,
        client: &Client,
        args: &SealArgs,
    ) -> Result<Answer<SignatureAnswer>, Failure> {
        let (proposal, signer) = (self.id, self.signer.clone());
        let built_in = self.request.is_none().then_some(&self.signer);
        let read = |wait| client.signature(proposal, built_in, wait);
        let mut answer = read(Duration::ZERO).await?;
        if answer.status == SignatureStatus::NotStarted {
            let by = args.proposal.author.orderer();
            give(context, client, &by, RequestSignature { proposal, signer }.into()).await?;
        }
        if answer.output.is_none() {
            answer = read(timeout(context)).await?;
        }
        if answer.output.is_none() {
            let missing = match answer.missing_seats.as_slice() {
                [] => "the seats have not finished".to_owned(),
                seats => format!("these seats are missing: {}", listed(seats)),
            };
            return Err(Failure::say(Exit::InDoubt, format_args!("{proposal} is not signed yet; {missing}")));
        }
        Ok(answer)
    }
}

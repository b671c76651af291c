//! Submits proposals about a signer.

use aegis_answers::signers::SignerAnswer;
use aegis_client::definitions::CertifiedDefinition;
use aegis_client::encryption::CommitteeSource;
use aegis_client::{Client, SignerDocument};
use aegis_crypto::Digest;
use aegis_explain::approval::signer_subject;
use aegis_explain::signing::{SubjectWords, deciders};
use aegis_explain::time::parse_seconds;
use aegis_gate::draw_run;
use aegis_ledger::{
    AgentId, AnswerVisibility, Name, NamedSigner, Principal, ProposalNo, SignerDefinition, SignerKind, SignerProposal,
    SignerSubject, Wallet,
};
use clap::Args;
use serde_json::json;

use crate::author::propose::Author;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

const TITLE_CHARS_MAX: usize = 200;
/// Approvers have this long to answer, unless the requester chooses another time.
const APPROVAL_S: u64 = 86_400;

/// The options of every proposal about a signer.
#[derive(Debug, Args)]
pub(crate) struct ProposalArgs {
    /// The proposal's title, in one line
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,
    /// Why the signer's people should approve
    #[arg(long, value_name = "TEXT", hide_short_help = true)]
    reason: Option<String>,
    /// How long they have to answer; by default a day, or as the policy of the signer's category says
    #[arg(long, value_name = "DURATION", value_parser = parse_seconds, hide_short_help = true)]
    within: Option<u64>,
    #[command(flatten)]
    pub(crate) author: Author,
}

/// The signer whose people decide on a proposal.
pub(crate) struct DecidingSigner {
    pub(crate) named: NamedSigner,
    pub(crate) definition: SignerDefinition,
    pub(crate) voters: Vec<AgentId>,
}

impl DecidingSigner {
    pub(crate) async fn read(context: &mut Context<'_>, client: &Client, name: &Name) -> Result<Self, Failure> {
        Self::of(context, client, name, &client.signer(name).await?.value).await
    }

    /// Takes the definition from the certified document that a node's answer names. The cluster refuses a proposal that names
    /// an earlier definition, or other voters.
    pub(crate) async fn of(
        context: &mut Context<'_>,
        client: &Client,
        name: &Name,
        answer: &SignerAnswer,
    ) -> Result<Self, Failure> {
        let (proposal, source) =
            (*answer.defined_by, CommitteeSource::Trusted(Box::new(client.genesis().await?), Vec::new()));
        let certified = match CertifiedDefinition::read(client, &source, name, proposal).await {
            Err(error) if error.is_unknown_committee() => {
                context.console.warn(format_args!(
                    "administrators have appointed the committee, so the definition of {name} is the node's word"
                ));
                CertifiedDefinition::read(client, &CommitteeSource::Nodes, name, proposal).await
            }
            read => read,
        };
        Ok(Self {
            definition: certified?.definition,
            named: NamedSigner { name: name.clone(), definition: Some(proposal) },
            voters: answer.voters.clone(),
        })
    }

    /// Returns the Safe of a signer of that kind.
    pub(super) fn wallet(&self) -> Result<Wallet, Failure> {
        let name = &self.named.name;
        match &self.definition.kind {
            SignerKind::Safe(settings) => settings.wallet.ok_or_else(|| {
                Failure::say(Exit::Failed, format_args!("{name} has no Safe yet")).advise(format_args!(
                    "create one with the owners that `aegis signer key {name}` prints, then run: aegis signer change \
                     {name} --safe ADDRESS --chain ID"
                ))
            }),
            other => {
                let what = format!("{name} has the kind {}, and no Safe", other.name());
                Err(Failure::say(Exit::Usage, what))
            }
        }
    }
}

/// A proposal that is not submitted yet.
pub(crate) struct SignerDraft<'a> {
    pub(crate) signer: &'a DecidingSigner,
    pub(crate) subject: SignerSubject,
    /// The title, unless the author gives one.
    pub(crate) title: String,
    /// The digest of the requester's secret. Without it, the proposal names a secret that nobody keeps.
    pub(crate) run_sha256: Option<Digest>,
    pub(crate) results: AnswerVisibility,
}

impl<'a> SignerDraft<'a> {
    pub(crate) const fn new(signer: &'a DecidingSigner, subject: SignerSubject, title: String) -> Self {
        Self { signer, subject, title, run_sha256: None, results: AnswerVisibility::Always }
    }

    /// Submits the proposal, and shows the author what the signer's people are asked.
    pub(crate) async fn submit(
        &self,
        context: &mut Context<'_>,
        client: &Client,
        args: &ProposalArgs,
    ) -> Result<ProposalNo, Failure> {
        let mut author = args.author.clone();
        let document = self.document(args, author.find_requester(context, client).await?.as_ref())?;
        let present = self.signer.named.definition.map(|_| &self.signer.definition);
        let words = SubjectWords::new(&self.signer.named.name, &self.subject, present);
        let mut effect = words.map(|words| format!("if it is approved, {}", signer_subject(&words).trim_end()));
        // A change has parts that the author has not typed.
        if let (SignerSubject::DefineSigner(_), Some(replaced)) = (&self.subject, self.signer.named.definition)
            && let Some(change) = effect.take()
        {
            context
                .console
                .note(format_args!("{change}\nthat {replaced} has the present definition is the node's word"));
        }
        let id = *author.submit(client, &document).await?.proposal_id;
        if let Some(effect) = effect {
            context.console.note(format_args!("{id}: {effect}"));
        }
        let definition = &self.signer.definition;
        let answer = match definition.category {
            None => format!("aegis approval approve {id}"),
            Some(_) => {
                format!("aegis vote {id} for\nit takes effect only after the appeal window and the delay of its policy")
            }
        };
        let note = match self.signer.named.definition {
            Some(_) => format!("it needs {}: {answer}", deciders(definition)),
            None => format!("its people decide with: {answer}"),
        };
        context.console.note(note);
        Ok(id)
    }

    fn document(&self, args: &ProposalArgs, requester: Option<&AgentId>) -> Result<String, Failure> {
        let DecidingSigner { named, definition, voters } = self.signer;
        let requester = requester.cloned();
        let title: String = plain(&self.title).chars().take(TITLE_CHARS_MAX).collect();
        let title = args.title.as_ref().unwrap_or(&title);
        let document = SignerDocument {
            proposal: SignerProposal {
                signer: named.clone(),
                definition,
                voters,
                requester: &requester.map_or(Principal::Administrator, Principal::Agent),
                run_sha256: match self.run_sha256 {
                    Some(digest) => digest,
                    None => Digest::of(draw_run()?.as_bytes()),
                },
                subject: &self.subject,
            },
            title,
            description: args.reason.as_deref().unwrap_or_default(),
            within_s: args.within.or(definition.category.is_none().then_some(APPROVAL_S)),
            results: self.results,
        };
        document.text().map_err(Failure::failed)
    }
}

/// Prints the id of a new proposal, as the result of a command.
pub(super) fn print_id(context: &mut Context<'_>, id: ProposalNo) -> Result<(), Failure> {
    context.console.show(&json!({"proposal_id": id.to_string()}), id)
}

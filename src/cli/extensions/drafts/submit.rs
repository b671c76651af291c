//! `aegis draft submit`: turns a draft into a proposal.

use aegis_answers::proposals::{ProposalDraft, ProposalSubmitted};
use aegis_client::proposing::{TieredDocument, check_draft, document_of_draft};
use aegis_client::{Answer, DraftClient};
use aegis_explain::SECRET_VOTE;
use aegis_ledger::{AgentId, Category, Name};
use clap::Args;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::member::ActingMember;
use super::show;
use crate::author::propose::{parse_share, printed, words};
use crate::connection::context::Context;
use crate::connection::schedule::ScheduleFlags;
use crate::connection::settings::SettingFlags;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

#[derive(Debug, Args)]
pub(crate) struct SubmitArgs {
    /// The draft's id
    id: String,
    /// Open voting immediately
    #[arg(long)]
    open: bool,
    /// Which policy applies: higher categories need more votes
    #[arg(long, value_parser = words(Category::ALL.map(Category::as_str)))]
    category: Option<String>,
    /// The share of electors that must vote, like 2/3
    #[arg(long, value_name = "SHARE", value_parser = parse_share)]
    quorum: Option<Value>,
    /// Who can vote, like ada,ben; by default everybody
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    electorate: Vec<AgentId>,
    /// Only members of this group can vote; repeat the option to add groups
    #[arg(long, value_name = "NAME", conflicts_with = "electorate")]
    group: Vec<Name>,
    /// How many options are elected
    #[arg(long, value_name = "N", default_value_t = 1)]
    seats: u32,
    /// With the method `budget`: how much the chosen options can cost together
    #[arg(long, value_name = "SUM")]
    budget: Option<u64>,
    #[command(flatten)]
    schedule: ScheduleFlags,
    #[command(flatten)]
    settings: SettingFlags,
    /// Submit only if the draft still has this version, which `aegis draft show` prints
    #[arg(long, value_name = "VERSION")]
    if_version: Option<String>,
}

pub(super) async fn run(
    context: &mut Context<'_>,
    member: &ActingMember,
    drafts: DraftClient<'_>,
    args: &SubmitArgs,
) -> Result<(), Failure> {
    let mut draft = drafts.read(&args.id).await?.value;
    check_draft(&draft, args.if_version.as_deref())?;
    let client = &member.client;
    let mut document = document_of_draft(client, &draft, args.choices(member).await?).await?;
    if args.settings.is_secret() {
        context.console.note(format_args!("the vote is {SECRET_VOTE}"));
    }
    loop {
        context.console.note(show::indented("", &printed(&document)?));
        if !context.console.confirm("Submit exactly this proposal?")? {
            return Err(Failure::not_confirmed("--yes"));
        }
        let failure = match drafts.submit(&draft, &document).await {
            Ok(receipt) => {
                return context.console.show_answer(&receipt.raw, describe(&receipt));
            }
            Err(error) => error,
        };
        let tiered = TieredDocument::after(client, failure, &document).await?;
        context.console.note(tiered.note);
        document = tiered.text;
        draft.submission_id = drafts.read(&args.id).await?.value.submission_id;
    }
}

fn describe(receipt: &Answer<ProposalSubmitted>) -> String {
    let status = plain(&receipt.status.to_string());
    format!("{} {status}\ndigest {}", receipt.proposal_id, receipt.digest)
}

impl SubmitArgs {
    async fn choices(&self, member: &ActingMember) -> Result<ProposalDraft, Failure> {
        let settings = self.settings.settings(self.schedule.settings(Timestamp::now())?);
        let electors = member.others(&self.electorate).await?;
        let groups = (!self.group.is_empty()).then(|| json!({"groups": self.group}));
        let mut choices = ProposalDraft {
            category: self.category.clone(),
            quorum: self.quorum.clone(),
            electorate: (!electors.is_empty()).then(|| json!(electors)).or(groups),
            budget: self.budget,
            opens_at_once: self.open,
            settings,
            ..ProposalDraft::default()
        };
        choices.counting.seats = self.seats;
        Ok(choices)
    }
}

//! `aegis proposal advice`: shows what the ledger already knows about a proposal.

mod summary;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use aegis_answers::advice::Advice;
use aegis_client::home;
use aegis_explain::advice::{AdviceLine, findings_and_gaps, in_columns};
use aegis_ledger::AgentId;
use clap::Args;
use reqwest::Url;
use serde_json::value::{RawValue, to_raw_value};

use crate::connection::chat::ChatModel;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::options::SharedOption as _;
use summary::ReasonSummary;

#[derive(Debug, Args)]
#[command(after_help = "\
With --url, a language model summarises the reasons on both sides. It gets the proposal's text and the reasons, without \
the voters' names. If it fails, the rest is still printed, and the exit code is 1.")]
pub(crate) struct AdviceArgs {
    /// The id of a proposal or an approval
    proposal: String,
    /// The agent who asks; electors see the forecast of the outcome only after they have voted
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: Option<AgentId>,
    /// The URL of a model's chat completions, like http://127.0.0.1:11434/v1/chat/completions
    #[arg(long, value_name = "URL", requires = "model")]
    url: Option<Url>,
    /// The model's name
    #[arg(long, requires = "url")]
    model: Option<String>,
    /// A file with the bearer token of the model's endpoint (0600)
    #[arg(long, value_name = "FILE", requires = "url")]
    api_key_file: Option<PathBuf>,
    /// How long to wait for an answer of the model, in seconds or like 2m
    #[arg(long, seconds(1..=600), default_value_t = 120)]
    patience: u64,
}

impl AdviceArgs {
    fn model(&self) -> Result<Option<ChatModel>, Failure> {
        let (key, patience) = (self.api_key_file.as_deref(), self.patience);
        let named = self.url.as_ref().zip(self.model.as_deref());
        let model = |(url, name)| ChatModel::new(url, name, key, Duration::from_secs(patience));
        named.map(model).transpose()
    }
}

pub(crate) async fn run(context: &mut Context<'_>, args: &AdviceArgs) -> Result<(), Failure> {
    let (client, model) = (context.client()?, args.model()?);
    let agent = home::agent_if_any(&client, args.agent.as_ref()).await?;
    let advice = client.advice(&args.proposal, agent.as_ref()).await?;
    context.console.line(render(&advice));
    let summary = match &model {
        Some(model) => Some(ReasonSummary::make(&client, model, *advice.proposal_id).await),
        None => None,
    };
    match &summary {
        Some(Ok(summary)) => {
            context.console.line(in_columns(&summary.lines()).trim_end());
            let mut fields: BTreeMap<String, Box<RawValue>> = advice.raw.read()?;
            let summary = to_raw_value(summary).map_err(Failure::context("the summary"))?;
            fields.insert("summary".to_owned(), summary);
            context.console.json(&fields)?;
        }
        _ => context.console.json_answer(&advice.raw)?,
    }
    summary.transpose().map(drop)
}

fn render(advice: &Advice) -> String {
    let mut lines = findings_and_gaps(advice);
    if advice.changed.is_none() && advice.warnings.is_empty() && advice.precedents.is_empty() {
        let text = match advice.compared {
            0 => "No warnings. There is no other proposal to compare it with.".to_owned(),
            compared => {
                format!("No warnings, and nothing similar. Proposals compared: {compared}.")
            }
        };
        lines.insert(0, AdviceLine::new("checked", text));
    }
    let (id, title) = (advice.proposal_id, plain(&advice.title));
    format!("{id}  {title}\n{}", in_columns(&lines).trim_end())
}

//! The advice on the page of an open vote or request.

use aegis_answers::advice::{self, Advice, WarningKind};
use aegis_explain::advice::{change_sentences, changes_heading, fate, forecasts, warning_text};
use aegis_language::Text;

use aegis_ledger::{AgentId, ProposalNo};
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, read_if_visible};
use crate::people::Names;
use crate::shell::Shell;

/// A page names no more voters than this.
const NAMES_MAX: usize = 40;

/// It renders as nothing if there is nothing to say.
#[derive(Default, Template)]
#[template(path = "advice.html")]
pub(super) struct AdviceView {
    /// The earlier request, the sentence that introduces it, and the changes since then.
    changed: Option<(ProposalNo, Text, Vec<Text>)>,
    /// Each warning with the proposal that is its evidence.
    warnings: Vec<(Text, Option<ProposalNo>)>,
    /// Each precedent with its title and what became of it.
    precedents: Vec<(ProposalNo, String, Text)>,
    forecasts: Vec<Text>,
    has_failed: bool,
}

/// A template escapes its own values.
impl HtmlSafe for AdviceView {}

impl AdviceView {
    /// People can vote without advice, so a failure is only mentioned.
    pub(super) async fn read(api: &dyn Api, shell: &Shell, proposal: ProposalNo) -> Self {
        let read = async {
            let target = advice::target(proposal, shell.reader.as_ref());
            let Some(advice) = read_if_visible(api, target.stale()).await? else {
                return Ok(Self::default());
            };
            let approvers = advice.changed.iter().flat_map(|it| &it.approved_by);
            let missing = advice.turnout.iter().flat_map(|it| &it.missing);
            let ids: Vec<_> = approvers.chain(missing).take(NAMES_MAX).collect();
            let names = Names::read(api, ids).await;
            names.map(|names| Self::new(&advice, &names))
        };
        read.await.unwrap_or_else(|_| Self { has_failed: true, ..Self::default() })
    }

    fn new(advice: &Advice, names: &Names) -> Self {
        let name = |id: &AgentId| names.of(id).label();
        let changed = advice.changed.as_ref();
        // The page says in its first lines that the author chose the electors.
        let warnings = advice.warnings.iter().filter(|it| it.kind != WarningKind::ChosenElectors);
        let precedents = advice.precedents.iter();
        let forecasts = forecasts(advice, &name).into_iter();
        Self {
            changed: changed.map(|it| (*it.since, changes_heading(it, &name), change_sentences(it))),
            warnings: warnings.map(|it| (warning_text(it), it.proposal_id.map(|id| *id))).collect(),
            precedents: precedents.map(|it| (*it.proposal_id, it.title.clone(), fate(it).capitalised())).collect(),
            forecasts: forecasts.map(|line| line.text).collect(),
            has_failed: false,
        }
    }

    fn is_empty(&self) -> bool {
        let has_facts = self.changed.is_some() || !self.warnings.is_empty();
        !has_facts && self.precedents.is_empty() && self.forecasts.is_empty()
    }
}

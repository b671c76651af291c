//! The pages of a mirror. They have no scripts and no forms, and show only what certificates and bundles prove.

use std::collections::BTreeMap;

use aegis_answers::proposals::{Proposal, ProposalCore, ProposalState};
use aegis_answers::results::{self, ProposalResults};
use aegis_answers::{Raw, Target, Time};
use aegis_explain::meeting::title_of;
use aegis_explain::outcome_text;
use aegis_language::{Language, Text};
use aegis_ledger::{Outcome, Principal, Statement};
use askama::Template;
use bytes::Bytes;
use futures::future::BoxFuture;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::json;
use serde_json::value::to_raw_value;

use super::count::{CountView, VoteCount};
use super::markdown::Description;
use super::outcome::{Headline, StateMark, summary};
use super::signed::{SignedMembers, members, parse};
use crate::api::{Api, ApiError};
use crate::moment::Moment;
use crate::page::HtmlPage;

/// The parts that all pages of a mirror share.
#[derive(Clone, Debug)]
pub struct MirrorShell {
    /// The cluster's name.
    pub cluster: String,
    /// When the mirror last had everything that its source showed.
    pub synced_at: Option<Timestamp>,
    /// When a quorum of the committee last confirmed the mirror's history.
    pub confirmed_at: Option<Timestamp>,
    /// Alarms that every reader must see.
    pub warnings: Vec<MirrorNotice>,
    pub language: Language,
    /// The query of the page's address, which stays when the reader chooses another language.
    pub query: String,
}

/// A sentence, and the address of what proves it.
#[derive(Clone, Debug)]
pub struct MirrorNotice {
    pub text: Text,
    pub proof: Option<String>,
}

/// A closing of which a mirror has the certificate.
#[derive(Debug)]
pub struct MirroredClosing {
    pub statement: Statement,
    /// The error is a sentence that says why there is no text.
    pub proven: Result<ProvenResult, Text>,
}

/// What a recount has proven.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ProvenResult {
    /// The exact text of the proposal's document.
    pub document: String,
    /// The proposal as it was at the closing.
    pub state: ProposalState,
    /// `None` if voting never opened.
    pub results: Option<ProposalResults>,
    /// The number of voters who approve each option of a budget, if the recount has found them.
    pub budget_voters: Option<BTreeMap<String, u64>>,
}

/// The state of a mirror, in words.
#[derive(Clone, Debug, Default)]
pub struct MirrorFacts {
    pub alarms: Vec<MirrorNotice>,
    /// Names, each with its value.
    pub facts: Vec<(Text, Text)>,
    /// The address and the state of each neighbour.
    pub neighbours: Vec<(String, Text)>,
    /// The decisions that a restore has lost.
    pub lost: Vec<MirrorNotice>,
}

/// The count of a page reads the result, and finds nothing else, such as names or single votes.
impl Api for ProvenResult {
    fn get<'a>(&'a self, target: &'a Target<Raw>) -> BoxFuture<'a, Result<Bytes, ApiError>> {
        let results = self.results.as_ref().filter(|results| {
            let own = results::OF_PROPOSAL.of(results.proposal_id);
            target.as_str().starts_with(own.as_str())
        });
        let json = results.map(|it| serde_json::to_vec(it).expect("a result has only text keys"));
        let answer = json.map(Bytes::from).ok_or_else(ApiError::hidden);
        Box::pin(std::future::ready(answer))
    }
}

impl ProvenResult {
    /// Puts the document and the state together as a node does. No page shows the author or the time of the submission.
    fn proposal(&self, statement: &Statement) -> Result<Proposal, ApiError> {
        let unreadable = |error| ApiError::unreadable("a stored document", &error);
        let document = aegis_ledger::Document::parse(&self.document);
        let document = document.map_err(|error| ApiError::unreadable("a stored document", &error))?;
        let method = self.results.as_ref().map(|it| it.method.to_string());
        let added = [
            ("proposal_id", json!(statement.proposal.to_string())),
            ("status", json!(statement.outcome.status())),
            ("author", json!(Principal::System.to_string())),
            ("created_at", json!(Time(statement.closed_at))),
            ("digest", json!(statement.proposal_digest)),
            ("category", json!(document.category)),
            ("method", json!(method.unwrap_or_default())),
        ];
        let mut all: BTreeMap<String, _> = parse(&self.document)?;
        for (name, value) in added {
            all.insert(name.to_owned(), to_raw_value(&value).map_err(unreadable)?);
        }
        let core: ProposalCore = parse(to_raw_value(&all).map_err(unreadable)?.get())?;
        let state = self.state.clone();
        Ok(Proposal { core, state })
    }
}

/// The outcome as far as the certificate alone shows it.
fn certified_mark(statement: &Statement) -> StateMark {
    match statement.outcome {
        outcome @ (Outcome::Contested | Outcome::Sealed) => StateMark::waiting(outcome_text(outcome).capitalised()),
        outcome => StateMark::of(&outcome.status().into()),
    }
}

/// The address of a closing's page.
fn address(statement: &Statement) -> String {
    format!("/{}?closing={}", statement.proposal, statement.ordinal)
}

#[derive(Template)]
#[template(path = "mirror-decisions.html")]
struct MirrorListPage<'p> {
    shell: &'p MirrorShell,
    rows: Vec<ClosingRow>,
    /// The ordinal below which the next page begins.
    older: Option<u64>,
}

struct ClosingRow {
    address: String,
    title: String,
    mark: StateMark,
    closed_at: Moment,
    round: u32,
    summary: Text,
}

#[derive(Template)]
#[template(path = "mirror-result.html")]
struct MirrorResultPage<'p> {
    shell: &'p MirrorShell,
    statement: &'p Statement,
    title: String,
    mark: StateMark,
    closed_at: Moment,
    /// The end of the time for appeals, if there is one.
    final_after: Option<Moment>,
    texts: Result<RecountedTexts, Text>,
    /// The addresses of the certificate and the bundle.
    certificate: String,
    bundle: String,
    /// The address, the round and the outcome of the proposal's other closings.
    others: Vec<(String, u32, StateMark)>,
    is_replaced: bool,
    is_final: bool,
}

struct RecountedTexts {
    /// `None` if the closing has decided nothing, since the count omits ballots.
    headline: Option<Headline>,
    count: Option<CountView>,
    description: Description,
    justification: Option<String>,
    signed: SignedMembers,
}

#[derive(Template)]
#[template(path = "mirror-status.html")]
struct MirrorStatusPage<'p> {
    shell: &'p MirrorShell,
    state: &'p MirrorFacts,
}

#[derive(Template)]
#[template(path = "mirror-problem.html")]
struct MirrorProblemPage<'p> {
    shell: &'p MirrorShell,
    heading: Text,
    detail: Text,
}

impl MirrorShell {
    /// The list of decisions. `older` is the ordinal below which the next page begins.
    /// Fails if this version cannot read one of the closings.
    pub async fn decisions(&self, closings: &[MirroredClosing], older: Option<u64>) -> Result<HtmlPage, ApiError> {
        let mut rows = Vec::new();
        for MirroredClosing { statement, proven } in closings {
            let (title, summary) = match proven {
                Ok(proven) => {
                    let proposal = proven.proposal(statement)?;
                    let count = VoteCount::read(proven, &proposal).await?;
                    let summary = summary(&proposal, count.as_ref());
                    (title_of(&proposal).in_language(self.language), summary)
                }
                Err(why) => (statement.proposal.to_string(), why.clone()),
            };
            rows.push(ClosingRow {
                address: address(statement),
                title,
                mark: certified_mark(statement),
                closed_at: Time(statement.closed_at).into(),
                round: statement.round,
                summary,
            });
        }
        let shell = self;
        let page = MirrorListPage { shell, rows, older };
        Ok(HtmlPage::without_script(self.language, 200, &page))
    }

    /// The page of a closing, with the addresses of its certificate and its bundle. `others` are the other closings of its
    /// proposal.
    /// Fails if this version cannot read the closing.
    pub async fn result(
        &self,
        closing: &MirroredClosing,
        [certificate, bundle]: [String; 2],
        others: &[Statement],
        is_final: bool,
    ) -> Result<HtmlPage, ApiError> {
        let statement = &closing.statement;
        let (title, texts) = match &closing.proven {
            Ok(proven) => {
                let proposal = proven.proposal(statement)?;
                let texts = RecountedTexts::read(proven, &proposal, statement).await?;
                (proposal.core.title, Ok(texts))
            }
            Err(why) => (statement.proposal.to_string(), Err(why.clone())),
        };
        let other = |other| (address(other), other.round, certified_mark(other));
        let has_window = statement.final_after > statement.closed_at;
        let page = MirrorResultPage {
            shell: self,
            statement,
            title,
            mark: certified_mark(statement),
            closed_at: Time(statement.closed_at).into(),
            final_after: has_window.then(|| Time(statement.final_after).into()),
            texts,
            certificate,
            bundle,
            others: others.iter().map(other).collect(),
            is_replaced: others.iter().any(|it| it.ordinal > statement.ordinal),
            is_final,
        };
        Ok(HtmlPage::without_script(self.language, 200, &page))
    }

    /// The page about the mirror itself.
    pub fn status(&self, state: &MirrorFacts) -> HtmlPage {
        HtmlPage::without_script(self.language, 200, &MirrorStatusPage { shell: self, state })
    }

    /// A page that says why there is no other.
    pub fn problem(&self, status: u16, heading: Text, detail: Text) -> HtmlPage {
        let page = MirrorProblemPage { shell: self, heading, detail };
        HtmlPage::without_script(self.language, status, &page)
    }

    fn synced(&self) -> Option<Moment> {
        self.synced_at.map(Moment)
    }

    fn confirmed(&self) -> Option<Moment> {
        self.confirmed_at.map(Moment)
    }
}

impl RecountedTexts {
    async fn read(proven: &ProvenResult, proposal: &Proposal, statement: &Statement) -> Result<Self, ApiError> {
        let mut count = VoteCount::read(proven, proposal).await?;
        if let Some(count) = &mut count {
            count.budget_voters.clone_from(&proven.budget_voters);
        }
        let view = match &count {
            Some(count) => Some(CountView::read(proven, proposal, count).await?),
            None => None,
        };
        let has_decided = !matches!(statement.outcome, Outcome::Contested | Outcome::Sealed);
        Ok(Self {
            headline: has_decided.then(|| Headline::new(proposal, count.as_ref())),
            count: view,
            description: Description::of(proposal),
            justification: proposal.justification.clone(),
            signed: members("document", &proven.document, &[])?,
        })
    }
}

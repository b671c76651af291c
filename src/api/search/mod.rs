//! Search in titles, texts and reasons.
//!
//! There is no index. A search reads the texts themselves, newest proposal first, through the caller's view of the tables.
//! So it finds a text as soon as it is stored, never finds an erased one, and shows nothing of spaces that the caller may
//! not read (docs/adr/0029-search-without-an-index.md).

mod passage;
mod pattern;

use std::ops::ControlFlow;

use aegis_answers::search::SearchPassage;
use aegis_ledger::query::{self, ProposalFilter};
use aegis_ledger::{AgentId, Archive, ArchiveError, Category, LedgerTime, ProposalNo, ProposalRecord, VoteId};
use serde::Deserialize;
use serde_json::Value;

pub(crate) use pattern::{SearchPattern, SearchPatternError, fold};

/// A page ends after this many bytes were read, even if nothing was found.
const EFFORT_MAX: usize = 64 << 20;
/// How much a row counts, in addition to its texts.
const ROW_EFFORT: usize = 128;
/// How many proposals are read at once.
const PROPOSALS_READ: usize = 100;

/// The kinds of texts that are searched.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct SearchedTexts {
    pub(crate) titles: bool,
    /// The documents of proposals, and the grounds of appeals against them.
    pub(crate) texts: bool,
    pub(crate) reasons: bool,
    /// The names and ids of agents.
    pub(crate) agents: bool,
}

impl SearchedTexts {
    /// Parses a list like `titles,reasons`.
    pub(crate) fn parse(list: &str) -> Option<Self> {
        let mut kinds = Self::default();
        for kind in list.split(',') {
            match kind {
                "titles" => kinds.titles = true,
                "texts" => kinds.texts = true,
                "reasons" => kinds.reasons = true,
                "agents" => kinds.agents = true,
                _ => return None,
            }
        }
        Some(kinds)
    }
}

/// What to search for. All conditions must be met.
#[derive(Clone, Debug)]
pub(crate) struct Search {
    pub(crate) pattern: SearchPattern,
    pub(crate) kinds: SearchedTexts,
    pub(crate) proposals: ProposalFilter,
    pub(crate) category: Option<Category>,
    /// The proposal was submitted at this time or later.
    pub(crate) since: Option<LedgerTime>,
    /// The proposal was submitted before this time.
    pub(crate) until: Option<LedgerTime>,
    /// The reason was given by this agent. Then only reasons are searched.
    pub(crate) voter: Option<AgentId>,
}

/// A position in the results: the last text that was searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SearchPosition {
    pub(crate) proposal: ProposalNo,
    /// The number of the last ballot whose reason was searched, 0 for the document, or [`u64::MAX`] after all reasons.
    pub(crate) ballot: u64,
}

impl SearchPosition {
    /// The position of a hit.
    pub(crate) const fn of(hit: &TextMatch) -> Self {
        let ballot = match &hit.found_in {
            FoundIn::Title | FoundIn::Text | FoundIn::Appeal => 0,
            FoundIn::Reason(vote, _) => vote.number,
        };
        Self { proposal: hit.proposal.no, ballot }
    }
}

/// Where a text was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FoundIn {
    Title,
    Text,
    Appeal,
    /// The reason of a vote by this agent.
    Reason(VoteId, AgentId),
}

#[derive(Clone, Debug)]
pub(crate) struct TextMatch {
    pub(crate) proposal: ProposalRecord,
    pub(crate) found_in: FoundIn,
    pub(crate) passage: SearchPassage,
}

/// A page of results.
#[derive(Debug, Default)]
pub(crate) struct SearchResults {
    pub(crate) hits: Vec<TextMatch>,
    /// Where the next page begins, or `None` after the last text.
    pub(crate) next: Option<SearchPosition>,
}

/// A search in progress.
struct Searcher<'a> {
    archive: &'a dyn Archive,
    search: &'a Search,
    hits: Vec<TextMatch>,
    limit: usize,
    effort: usize,
}

impl Search {
    /// Returns at most `limit` passages, newest proposal first.
    pub(crate) fn run(
        &self,
        archive: &dyn Archive,
        after: Option<SearchPosition>,
        limit: usize,
    ) -> Result<SearchResults, ArchiveError> {
        let mut searcher = Searcher { archive, search: self, hits: Vec::new(), limit, effort: 0 };
        let next = searcher.search_from(after)?;
        Ok(SearchResults { hits: searcher.hits, next })
    }

    fn admits(&self, record: &ProposalRecord) -> bool {
        self.category.is_none_or(|category| category == record.category)
            && self.until.is_none_or(|until| record.created_at < until)
    }
}

impl Searcher<'_> {
    fn is_full(&self) -> bool {
        self.hits.len() >= self.limit || self.effort >= EFFORT_MAX
    }

    fn search_from(&mut self, after: Option<SearchPosition>) -> Result<Option<SearchPosition>, ArchiveError> {
        if let Some(SearchPosition { proposal, ballot }) = after.filter(|at| at.ballot != u64::MAX)
            && let Some(view) = query::proposal(self.archive, proposal)?
            && let Some(next) = self.search_reasons(&view.record, ballot)?
        {
            return Ok(Some(next));
        }
        let mut before = after.map(|after| after.proposal);
        loop {
            let filter = &self.search.proposals;
            let page = query::proposal_records(self.archive, filter, before, PROPOSALS_READ)?;
            let is_sparse = page.items.len() < PROPOSALS_READ;
            for record in page.items {
                let position = SearchPosition { proposal: record.no, ballot: 0 };
                // Later records are older.
                if self.search.since.is_some_and(|since| record.created_at < since) {
                    return Ok(None);
                }
                if !self.search.admits(&record) {
                    self.effort += ROW_EFFORT;
                    continue;
                }
                self.search_document(&record)?;
                if self.is_full() {
                    return Ok(Some(position));
                }
                if let Some(next) = self.search_reasons(&record, 0)? {
                    return Ok(Some(next));
                }
            }
            match page.next {
                // A page that is not full has searched as many rows as a request may.
                Some(next) if is_sparse || self.is_full() => {
                    return Ok(Some(SearchPosition { proposal: next, ballot: u64::MAX }));
                }
                Some(next) => before = Some(next),
                None => return Ok(None),
            }
        }
    }

    /// Adds a hit if a text matches.
    fn examine(&mut self, record: &ProposalRecord, text: &str, found_in: FoundIn) -> bool {
        self.effort += text.len();
        let found = self.search.pattern.find(text);
        let is_found = found.is_some();
        self.hits.extend(found.map(|range| TextMatch {
            proposal: record.clone(),
            found_in,
            passage: passage::around(text, range),
        }));
        is_found
    }

    fn search_document(&mut self, record: &ProposalRecord) -> Result<(), ArchiveError> {
        let kinds = self.search.kinds;
        self.effort += ROW_EFFORT;
        if self.search.voter.is_some() {
            return Ok(());
        }
        if kinds.titles && self.examine(record, &record.title, FoundIn::Title) {
            return Ok(());
        }
        if !kinds.texts {
            return Ok(());
        }
        let texts = query::document(self.archive, record.no)?.map(|document| texts_of(&document));
        if texts.iter().flatten().any(|text| self.examine(record, text, FoundIn::Text)) {
            return Ok(());
        }
        let appeal = query::appeal(self.archive, record.no)?;
        for appellant in appeal.iter().flat_map(|it| it.dismissed.iter().chain([it])).flat_map(|it| &it.appellants) {
            if self.examine(record, &appellant.grounds, FoundIn::Appeal) {
                break;
            }
        }
        Ok(())
    }

    /// Searches the reasons after a ballot. Returns the position if the page is full.
    fn search_reasons(&mut self, record: &ProposalRecord, after: u64) -> Result<Option<SearchPosition>, ArchiveError> {
        if !self.search.kinds.reasons {
            return Ok(None);
        }
        let (mut next, mut fault) = (None, None);
        let archive = self.archive;
        let mut visit = |vote: VoteId, reason: &str| {
            self.effort += ROW_EFFORT + reason.len();
            if let Some(range) = self.search.pattern.find(reason) {
                match query::ballot(archive, vote) {
                    Ok(Some(ballot)) if self.search.voter.as_ref().is_none_or(|id| *id == ballot.voter) => {
                        self.hits.push(TextMatch {
                            proposal: record.clone(),
                            found_in: FoundIn::Reason(vote, ballot.voter),
                            passage: passage::around(reason, range),
                        });
                    }
                    Ok(_) => {}
                    Err(error) => {
                        fault = Some(error);
                        return ControlFlow::Break(());
                    }
                }
            }
            if self.is_full() {
                next = Some(SearchPosition { proposal: vote.proposal, ballot: vote.number });
                return ControlFlow::Break(());
            }
            ControlFlow::Continue(())
        };
        query::each_reason(archive, record.no, after, &mut visit)?;
        fault.map_or(Ok(next), Err)
    }
}

/// The parts of a proposal's document that people read as text.
#[derive(Deserialize)]
struct DocumentTexts {
    description: String,
    #[serde(default)]
    justification: String,
    #[serde(default)]
    content: Value,
    #[serde(default)]
    evidence: Value,
    #[serde(default)]
    impact: Value,
    #[serde(default)]
    options: Value,
}

fn texts_of(document: &[u8]) -> Vec<String> {
    // Every stored document has these fields in this form.
    let Ok(texts) = serde_json::from_slice::<DocumentTexts>(document) else {
        return Vec::new();
    };
    let mut all = vec![texts.description, texts.justification];
    for value in [texts.content, texts.evidence, texts.impact, texts.options] {
        collect(value, &mut all);
    }
    all
}

/// Adds all strings in a JSON value.
fn collect(value: Value, into: &mut Vec<String>) {
    match value {
        Value::String(text) => into.push(text),
        Value::Array(items) => items.into_iter().for_each(|item| collect(item, into)),
        Value::Object(fields) => fields.into_iter().for_each(|(_, item)| collect(item, into)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_texts_of_a_document_are_its_strings() {
        let document = br#"{"title":"t","description":"d","type":"decision","options":["red",{"id":"blue","cost":2}],
            "content":{"a":["b",{"c":"e"}],"n":1}}"#;
        assert_eq!(texts_of(document), ["d", "", "b", "e", "red", "blue"]);
    }

    #[test]
    fn only_known_kinds_of_texts_can_be_searched() {
        let kinds = SearchedTexts { texts: true, agents: true, ..SearchedTexts::default() };
        assert_eq!(SearchedTexts::parse("texts,agents"), Some(kinds));
        assert_eq!(SearchedTexts::parse("names"), None);
    }
}

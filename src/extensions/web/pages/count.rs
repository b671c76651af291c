//! The count of a vote that has ended: a table, a chart for run-offs, and sentences about them.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::proposals::{self, DocumentOption, Proposal};
use aegis_answers::results::{self, ProposalResults};
use aegis_answers::{governance, votes};
use aegis_explain::results::{
    DecidingShares, given_keys, overruled, percent, percent_beside, rules_of_results, turnout, void_count,
    why_left_out, withheld,
};
use aegis_explain::{ElectionFigures, Figure, FigureColumn, FigureTable, Funding, OptionCount, OptionLabels};
use aegis_language::{Text, ToText, t};
use aegis_ledger::AgentId;
use aegis_ledger::count::OptionNo;
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, ApiError, read, read_if_visible, visible_items};
use crate::chart::FlowChart;

use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::spreadsheet;

/// The most voters that are listed because their ballots are left out.
const LEFT_OUT_SHOWN: usize = 50;
/// The result of a budget has no votes for options that are not funded. A page counts them in votes up to this size.
const COUNTED_HERE_MAX: u64 = 500;

/// The figures of a vote.
pub(super) struct VoteCount {
    pub(super) results: ProposalResults,
    /// `None` if the vote has no options, its answers are hidden, or this version does not know its method.
    by_option: Option<OptionCount>,
    /// The ids and the names of the options, in the order of the count.
    ids: Vec<String>,
    names: Vec<String>,
    /// A mirror cannot read single votes, but knows the voters of each option from its recount.
    pub(super) budget_voters: Option<BTreeMap<String, u64>>,
}

impl VoteCount {
    /// Returns `None` if voting never opened.
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Option<Self>, ApiError> {
        if proposal.state.electorate_size.is_none() {
            return Ok(None);
        }
        let results = read(api, results::OF_PROPOSAL.of(proposal.proposal_id).stale()).await?;
        let full = results.options_result().map_err(|error| ApiError::unreadable("the result of a vote", &error))?;
        let full = full.filter(|_| withheld(&results).is_none());
        let options = full.iter().flat_map(|full| &full.rules.options);
        let ids: Vec<String> = options.map(|option| option.id.clone()).collect();
        Ok(Some(Self {
            by_option: full.and_then(|_| OptionCount::of(&results).ok()?),
            names: OptionLabels::of(proposal).names(&ids),
            ids,
            results,
            budget_voters: None,
        }))
    }

    /// The names of the funded options. `None` unless the vote shares a budget.
    pub(super) fn funded(&self) -> Option<Vec<&str>> {
        let OptionCount::Funded(funding) = self.by_option.as_ref()? else {
            return None;
        };
        let options = (0..).map(OptionNo).zip(&self.names);
        let funded = options.filter(|(option, _)| funding.supporters(*option).is_some());
        Some(funded.map(|(_, name)| name.as_str()).collect())
    }

    /// The votes that have decided between the options. Empty if the method has no such figures.
    pub(super) fn votes_of_options(&self) -> Vec<f64> {
        let Some(count) = &self.by_option else {
            return Vec::new();
        };
        let columns = count.sheet(&self.names).table.columns;
        let column = match count {
            OptionCount::Runoff(_) => columns.last(),
            _ => columns.first().filter(|_| has_totals(count)),
        };
        column.iter().flat_map(|it| it.cells.iter().take(self.names.len())).flatten().filter_map(length_of).collect()
    }

    fn has_sides(&self) -> bool {
        self.results.full_result.is_none() && withheld(&self.results).is_none()
    }

    /// The votes for and against and the abstentions, with the shares that are compared with the threshold.
    fn sides(&self) -> FigureTable {
        let heads = self.results.results.breakdown;
        let heads = [heads.r#for, heads.against, heads.abstain];
        let shares = DecidingShares::of(&self.results);
        let heading =
            if shares.is_some_and(|shares| shares.is_weighted) { t!("count-share-weight") } else { t!("count-share") };
        let threshold = self.results.threshold.0;
        let written = |share| percent_beside(share, threshold);
        let cells = shares.map(|shares| {
            let abstain = shares.abstain.map(percent);
            [Some(written(shares.favour)), Some(written(shares.against)), abstain]
        });
        FigureTable {
            heading: t!("count-answer"),
            rows: vec![t!("side-for"), t!("side-against"), t!("side-abstain")],
            columns: vec![column(t!("count-votes"), heads.map(Some)), column(heading, cells.unwrap_or_default())],
        }
    }

    /// All options of a budget, the funded ones first. `approvals` are the votes of the others, if they are known.
    fn budget(&self, proposal: &Proposal, funding: &Funding, approvals: Option<&BTreeMap<String, u64>>) -> CountTable {
        let cost = |id: &str| {
            proposal.options().iter().find_map(|option| match option {
                DocumentOption::Costly { cost, .. } if option.id() == id => Some(*cost),
                _ => None,
            })
        };
        let options = (0..).map(OptionNo).zip(self.ids.iter().zip(&self.names));
        let options = options.map(|(option, (id, name))| {
            let funded = funding.supporters(option);
            let counted = approvals.map(|approvals| approvals.get(id).copied().unwrap_or(0));
            (funded.is_some(), funded.or(counted), name, cost(id))
        });
        let mut options: Vec<_> = options.collect();
        options.sort_by_key(|(is_funded, votes, ..)| std::cmp::Reverse((*is_funded, *votes)));
        let currency = proposal.currency().map(|currency| t!("count-cost", currency));
        let yes_or_no = |is_funded| Some(if is_funded { t!("count-yes") } else { t!("count-no") });
        let table = FigureTable {
            heading: t!("count-heading-option"),
            rows: options.iter().map(|option| option.2.to_text()).collect(),
            columns: vec![
                column(t!("count-votes"), options.iter().map(|option| option.1)),
                column(currency.unwrap_or_else(|| t!("count-heading-cost")), options.iter().map(|option| option.3)),
                column(t!("count-funded"), options.iter().map(|option| yes_or_no(option.0))),
            ],
        };
        CountTable::new(table, approvals.map(|_| 0))
    }
}

fn has_totals(count: &OptionCount) -> bool {
    match count {
        OptionCount::Election(election) => matches!(election.figures, ElectionFigures::Totals(_)),
        count => matches!(count, OptionCount::Totals(_)),
    }
}

fn length_of(figure: &Figure) -> Option<f64> {
    figure.value.to_string().trim_end_matches(" %").parse().ok()
}

fn column<T: ToText>(heading: Text, cells: impl IntoIterator<Item = Option<T>>) -> FigureColumn {
    let figure = |value: T| Figure { value: value.to_text(), gained: None };
    FigureColumn { heading, cells: cells.into_iter().map(|cell| cell.map(figure)).collect() }
}

/// The count as a page shows it.
#[derive(Default, Template)]
#[template(path = "count.html")]
pub(super) struct CountView {
    /// Tells the table of this count from others on the page.
    id: String,
    table: Option<CountTable>,
    /// What has happened in each stage of the single transferable vote.
    stages: Vec<Text>,
    /// Sentences that name options.
    conclusions: Vec<Text>,
    sentences: Vec<Text>,
    left_out: Vec<(Person, Text)>,
    left_out_count: u64,
    pub(super) flow: Option<FlowChart>,
}

/// A template escapes its own values.
impl HtmlSafe for CountView {}

impl CountView {
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal, count: &VoteCount) -> Result<Self, ApiError> {
        let results = &count.results;
        let left_out = left_out(api, proposal, results).await?;
        let names = Names::read(api, left_out.keys().take(LEFT_OUT_SHOWN)).await?;
        let shown = left_out.iter().take(LEFT_OUT_SHOWN);
        let mut view = Self {
            id: proposal.proposal_id.to_string(),
            table: count.has_sides().then(|| CountTable::new(count.sides(), Some(1))),
            left_out: shown.map(|(id, why)| (names.of(id), why.clone())).collect(),
            left_out_count: results.results.excluded,
            ..Self::default()
        };
        let mut sentences = Vec::from_iter(withheld(results));
        let void = void_count(results).filter(|_| count.by_option.is_some());
        sentences.extend(void);
        match &count.by_option {
            None => {}
            Some(OptionCount::Funded(funding)) => {
                let approvals = approvals(api, results, &left_out).await?.or_else(|| count.budget_voters.clone());
                view.table = Some(count.budget(proposal, funding, approvals.as_ref()));
                sentences.push(Text::paragraph([funding.left(), t!("count-every-voter-share")]));
                if approvals.is_none() {
                    sentences.push(t!("count-only-votes-funded"));
                }
            }
            Some(by_option) => {
                let sheet = by_option.sheet(&count.names);
                // The headline names the winners of an election.
                let conclusion = match by_option {
                    OptionCount::Election(_) => Vec::new(),
                    _ => sheet.conclusion,
                };
                view.table = Some(CountTable::new(sheet.table, has_totals(by_option).then_some(0)));
                view.stages = sheet.stages;
                view.conclusions = [conclusion, sheet.notes].concat();
                if let OptionCount::Runoff(runoff) = by_option {
                    view.flow = FlowChart::new(runoff, &count.names);
                }
            }
        }
        let abstained = results.results.breakdown.abstain;
        let has_row = count.has_sides() || abstained == 0;
        let chosen =
            results.author_chose_electors.then(|| t!("count-author-chose-only", voters = results.electorate_size));
        let more = [
            Some(Text::paragraph([Some(turnout(results)), chosen])),
            (!has_row).then(|| t!("count-abstained", abstained)),
            results.secret.then(|| t!("count-vote-secret-ballots")),
            overruled(results),
            Some(Text::paragraph(rules_of_results(results))).filter(|rules| !rules.is_empty()),
            given_keys(results),
        ];
        let sentences = sentences.into_iter().chain(more.into_iter().flatten());
        view.sentences = sentences.map(Text::figures).collect();
        Ok(view)
    }

    pub(super) fn unreadable() -> Self {
        Self { sentences: vec![t!("count-unreadable")], ..Self::default() }
    }

    pub(super) const fn has_table(&self) -> bool {
        self.table.is_some()
    }
}

/// The voters whose ballots count only for the quorum, each with the reason.
async fn left_out(
    api: &dyn Api,
    proposal: &Proposal,
    results: &ProposalResults,
) -> Result<BTreeMap<AgentId, Text>, ApiError> {
    if results.results.excluded == 0 {
        return Ok(BTreeMap::new());
    }
    let list = governance::EVIDENCE.of(proposal.proposal_id);
    let evidence = visible_items(api, list.largest_pages().stale()).await?.into_iter();
    let excluding = evidence.filter(|piece| piece.excludes && piece.round == proposal.state.round);
    Ok(excluding.map(|piece| (piece.agent, why_left_out(&piece.kind))).collect())
}

/// Counts how many voters approve each option, also through a delegate. Returns `None` unless it can read all ballots
/// with a single request.
async fn approvals(
    api: &dyn Api,
    results: &ProposalResults,
    left_out: &BTreeMap<AgentId, Text>,
) -> Result<Option<BTreeMap<String, u64>>, ApiError> {
    if results.electorate_size > COUNTED_HERE_MAX {
        return Ok(None);
    }
    let id = results.proposal_id;
    let Some(cast) = read_if_visible(api, votes::CURRENT.of(id).largest_pages().stale()).await? else {
        return Ok(None);
    };
    let absent = visible_items(api, votes::NON_VOTERS.of(id).largest_pages().stale()).await?;
    // The ballot that counts for such an elector can be an earlier one of the delegate.
    let has_departures = results.departed.is_some() || !results.made_readers.is_empty();
    if has_departures && absent.iter().any(|it| it.counted_through.is_some()) {
        return Ok(None);
    }
    let delegates = absent.iter().filter_map(|it| it.counted_through.as_ref());
    let voters: Vec<&AgentId> = delegates.chain(cast.votes.iter().map(|vote| &vote.voter)).collect();
    if u64::try_from(voters.len()) != Ok(results.results.total_votes) {
        return Ok(None);
    }
    let ballots: BTreeMap<_, _> = cast.votes.iter().map(|vote| (&vote.voter, vote)).collect();
    let counted = voters.iter().filter(|voter| !left_out.contains_key(voter));
    let mut approvals = BTreeMap::new();
    for vote in counted.filter_map(|voter| ballots.get(voter)) {
        let approved: BTreeSet<_> = vote.approvals.iter().flatten().chain(&vote.vote).collect();
        for option in approved {
            *approvals.entry(option.clone()).or_default() += 1;
        }
    }
    Ok(Some(approvals))
}

/// A table of figures, row by row.
struct CountTable {
    heading: Text,
    columns: Vec<Text>,
    rows: Vec<CountRow>,
}

struct CountRow {
    name: Text,
    /// The length of the row's bar in percent, if it has one.
    bar: Option<String>,
    cells: Vec<Text>,
}

impl CountTable {
    /// `bars` is the index of the column whose figures are also drawn as bars.
    fn new(table: FigureTable, bars: Option<usize>) -> Self {
        let length = |place: usize| length_of(table.columns.get(bars?)?.cells.get(place)?.as_ref()?);
        let lengths = (0..table.rows.len()).filter_map(length);
        let longest = lengths.fold(f64::MIN_POSITIVE, f64::max);
        let rows = table.rows.iter().enumerate().map(|(place, name)| {
            let cells = table.columns.iter().map(|column| {
                let figure = column.cells.get(place).and_then(Option::as_ref);
                let cell = figure.map(|figure| match &figure.gained {
                    None => figure.value.clone(),
                    Some(gained) => t!("count-with-gain", votes = figure.value, gained),
                });
                cell.unwrap_or_default().figures()
            });
            CountRow {
                name: name.clone(),
                bar: length(place).map(|length| format!("{:.0}", length / longest * 100.0)),
                cells: cells.collect(),
            }
        });
        let rows = rows.collect();
        Self { heading: table.heading, rows, columns: table.columns.into_iter().map(|it| it.heading).collect() }
    }
}

/// The count as a file for spreadsheet programs.
pub(super) async fn csv(api: &dyn Api, id: &str) -> Result<HtmlPage, ApiError> {
    let proposal = read(api, proposals::READ.of(id)).await?;
    let count = VoteCount::read(api, &proposal).await?;
    let table = count.and_then(|count| match &count.by_option {
        Some(by_option) => Some(by_option.sheet(&count.names).table),
        None => count.has_sides().then(|| count.sides()),
    });
    let table = table.ok_or_else(|| ApiError {
        status: 404,
        code: "hidden".to_owned(),
        detail: "this vote has no count that can be shown".to_owned(),
        reason: None,
    })?;
    Ok(HtmlPage::csv(spreadsheet::csv(&table)))
}

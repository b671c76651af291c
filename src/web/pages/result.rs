//! The result of a vote, with its count and its certificate.

use std::collections::BTreeMap;

use aegis_answers::proposals::{self, Proposal};
use aegis_answers::results::{self, Breakdown, ProposalResults};
use aegis_answers::{Extensible, Raw, Target, governance};
use aegis_explain::results::{
    given_keys, percent, quorum, series_text, support, tie, why_left_out, withheld,
};
use aegis_explain::{
    Figure, FigureColumn, FigureTable, OptionCount, SECRET_VOTE, outcome_text, sentence,
};
use aegis_ledger::{AgentId, Status};
use askama::Template;

use super::decisions::{is_good, status_text};
use super::proposal::last_vote;
use super::text::{TextPart, option_name, own_answer, with_links};
use crate::api::{Api, ApiError, RecountVerdict, read, visible_items};
use crate::chart::FlowChart;
use crate::moment::Moment;
use crate::numbers::grouped;
use crate::page::{HtmlPage, Shell};
use crate::scripts::Script;
use crate::spreadsheet;

/// The most voters that are listed because their ballots are left out.
const LEFT_OUT_SHOWN: usize = 50;

#[derive(Template)]
#[template(path = "result.html")]
struct ResultPage {
    shell: Shell,
    id: String,
    title: String,
    author: String,
    closed_at: Option<Moment>,
    is_good: bool,
    outcome: String,
    /// The outcome as the API and the certificate name it.
    outcome_code: String,
    /// The reason for the outcome.
    how: String,
    description: Vec<TextPart>,
    flow: Option<FlowChart>,
    table: Option<TableView>,
    sentences: Vec<String>,
    left_out: Vec<(AgentId, &'static str)>,
    left_out_count: u64,
    is_certified: bool,
    bundle: Target<Raw>,
    /// The result of a recount, if the server verifies decisions for the reader.
    recount: Option<RecountVerdict>,
    own_vote: Option<String>,
    /// The id of the reader's vote. Empty if there is none.
    own_vote_id: String,
    follows: Vec<String>,
}

/// A table of figures, row by row.
struct TableView {
    heading: &'static str,
    columns: Vec<FigureColumn>,
    rows: Vec<RowView>,
}

struct RowView {
    name: String,
    /// The length of the row's bar in percent, if the table has bars.
    share: Option<u128>,
    cells: Vec<String>,
}

/// The count of a result, with its figures as a table.
struct CountView {
    table: Option<FigureTable>,
    sentences: Vec<String>,
    flow: Option<FlowChart>,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    proposal: Proposal,
) -> Result<HtmlPage, ApiError> {
    let id = *proposal.proposal_id;
    let results = match proposal.state.electorate_size {
        // Voting never opened.
        None => None,
        Some(_) => Some(read(api, results::OF_PROPOSAL.of(id).stale()).await?),
    };
    let count = results
        .as_ref()
        .map(|results| count(results, &proposal))
        .transpose()?;
    let excluded = results
        .as_ref()
        .map_or(0, |results| results.results.excluded);
    let evidence = match excluded {
        0 => Vec::new(),
        _ => visible_items(api, governance::EVIDENCE.of(id).largest_pages().stale()).await?,
    };
    let evidence = evidence.into_iter();
    let excluding = evidence.filter(|piece| piece.excludes && piece.round == proposal.state.round);
    let left_out: BTreeMap<AgentId, &'static str> = excluding
        .map(|piece| (piece.agent, why_left_out(&piece.kind)))
        .collect();
    let vote = last_vote(api, shell.reader.as_deref(), &proposal).await?;
    let code = proposal
        .state
        .outcome
        .as_ref()
        .map(ToString::to_string)
        .unwrap_or_default();
    let (outcome, how) = headline(&proposal, &code);
    let (table, sentences, flow) = match count {
        None => (
            None,
            vec!["Nobody voted, since voting never opened.".to_owned()],
            None,
        ),
        Some(count) => (
            count.table.map(TableView::from),
            count.sentences,
            count.flow,
        ),
    };
    let page = ResultPage {
        id: id.to_string(),
        title: proposal.title.clone(),
        author: proposal.author.to_string(),
        closed_at: proposal.state.closed_at.map(Moment::from),
        is_good: is_good(proposal.state.outcome.as_ref()),
        outcome,
        how,
        description: with_links(&proposal.description),
        flow,
        table,
        sentences,
        left_out: left_out.into_iter().take(LEFT_OUT_SHOWN).collect(),
        left_out_count: excluded,
        bundle: results::BUNDLE.of(id),
        is_certified: proposal.state.certified,
        recount: api.recount(id).await,
        own_vote: vote.as_ref().map(|vote| own_answer(vote, &proposal)),
        own_vote_id: vote.map_or_else(String::new, |vote| vote.vote_id.to_string()),
        follows: follows(&proposal),
        outcome_code: code,
        shell,
    };
    let script = match page.recount {
        Some(_) => Script::Reading,
        None => Script::Verifying,
    };
    Ok(HtmlPage::render(200, &page, script, None))
}

/// The count as a file for spreadsheet programs.
pub(super) async fn csv(api: &dyn Api, id: &str) -> Result<HtmlPage, ApiError> {
    let proposal = read(api, proposals::READ.of(id)).await?;
    let results = read(api, results::OF_PROPOSAL.of(id).stale()).await?;
    let table = count(&results, &proposal)?.table.ok_or_else(|| ApiError {
        status: 404,
        code: "hidden".to_owned(),
        detail: "the answers are hidden".to_owned(),
    })?;
    Ok(HtmlPage::csv(spreadsheet::csv(&table)))
}

/// The outcome in a few words, and more about it.
fn headline(proposal: &Proposal, code: &str) -> (String, String) {
    if let Some(winner) = &proposal.state.winner {
        let names = proposal.option_names();
        return (
            format!("{} wins", option_name(&names, winner.as_str())),
            String::new(),
        );
    }
    let outcome = proposal.state.outcome.as_ref().and_then(Extensible::known);
    let text = outcome.map_or_else(|| code.replace('_', " "), outcome_text);
    match text.split_once(": ") {
        Some((outcome, why)) => (status_text(outcome), sentence(why)),
        None => (status_text(&text), String::new()),
    }
}

fn count(results: &ProposalResults, proposal: &Proposal) -> Result<CountView, ApiError> {
    let outcome = proposal.state.outcome.as_ref().and_then(Extensible::known);
    let mut sentences = vec![quorum(results)];
    sentences.extend(tie(results, outcome));
    sentences.extend(
        results
            .secret
            .then(|| format!("The vote was {SECRET_VOTE}.")),
    );
    sentences.extend(given_keys(results));
    if let Some(why) = withheld(results) {
        sentences.insert(0, why);
        return Ok(CountView {
            table: None,
            sentences,
            flow: None,
        });
    }
    let full = results.options_result();
    let Some(full) = full.map_err(|error| ApiError::unreadable("the result of a vote", &error))?
    else {
        sentences.push(sentence(&support(results)));
        return Ok(CountView {
            table: Some(sides(results)),
            sentences,
            flow: None,
        });
    };
    let names = proposal.option_names();
    let options = full.rules.options.iter();
    let options: Vec<String> = options
        .map(|option| option_name(&names, &option.id).to_owned())
        .collect();
    let Ok(counted) = OptionCount::read(&full.count) else {
        // The node knows a method that this version does not.
        return Ok(CountView {
            table: None,
            sentences,
            flow: None,
        });
    };
    let sheet = counted.sheet(&options);
    let abstained = results.results.breakdown.abstain;
    let abstained = (abstained > 0).then(|| format!("{abstained} abstained."));
    Ok(CountView {
        table: Some(sheet.table),
        sentences: [sheet.conclusion, sheet.notes, sentences]
            .into_iter()
            .flatten()
            .chain(abstained)
            .collect(),
        flow: match &counted {
            OptionCount::Runoff(runoff) => FlowChart::new(runoff, &options),
            _ => None,
        },
    })
}

/// The votes for and against, and the abstentions.
fn sides(results: &ProposalResults) -> FigureTable {
    let Breakdown {
        r#for,
        against,
        abstain,
    } = results.results.breakdown;
    let figure = |value: String| {
        Some(Figure {
            value,
            gained: None,
        })
    };
    let shares = results.results.weighted_results;
    let shares = [shares.r#for, shares.against, shares.abstain];
    let votes = FigureColumn {
        heading: "Votes".to_owned(),
        cells: [r#for, against, abstain]
            .map(|votes| figure(votes.to_string()))
            .into(),
    };
    let shares = FigureColumn {
        heading: "Share of the voting power".to_owned(),
        cells: shares.map(|share| figure(percent(share.0))).into(),
    };
    FigureTable {
        heading: "Answer",
        rows: ["For", "Against", "Abstain"].map(str::to_owned).into(),
        columns: vec![votes, shares],
    }
}

impl From<FigureTable> for TableView {
    fn from(table: FigureTable) -> Self {
        // Bars only make sense if the table has a single column of votes.
        let first = table.columns.first();
        let has_bars = first.is_some_and(|column| column.heading == "Votes");
        let votes = |place: usize| {
            let figure = first?.cells.get(place)?.as_ref()?;
            let whole = figure.value.split('.').next()?;
            whole.parse::<u128>().ok()
        };
        let most = (0..table.rows.len()).filter_map(votes).max().unwrap_or(0);
        let rows = table.rows.into_iter().enumerate().map(|(place, name)| {
            let cells = table.columns.iter().map(|column| {
                match column.cells.get(place).and_then(Option::as_ref) {
                    None => String::new(),
                    Some(Figure {
                        value,
                        gained: None,
                    }) => grouped(value),
                    Some(Figure {
                        value,
                        gained: Some(gained),
                    }) => format!("{} (+{})", grouped(value), grouped(gained)),
                }
            });
            let share = votes(place).filter(|_| has_bars);
            RowView {
                name,
                share: share.map(|votes| votes.saturating_mul(100).checked_div(most).unwrap_or(0)),
                cells: cells.collect(),
            }
        });
        Self {
            heading: table.heading,
            rows: rows.collect(),
            columns: table.columns,
        }
    }
}

/// Says what happens next with a closed proposal.
fn follows(proposal: &Proposal) -> Vec<String> {
    let next = match proposal.status.known() {
        Some(Status::Escalated) => Some("The policy's arbiter decides."),
        Some(Status::Halted) => Some("An administrator reviews the vote."),
        Some(Status::Appealed) => Some("Somebody has appealed. Reviewers decide."),
        _ => None,
    };
    let series = proposal.state.series.as_ref();
    let series = series.map(|series| sentence(&series_text(series)));
    next.map(str::to_owned).into_iter().chain(series).collect()
}

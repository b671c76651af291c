//! The result of a vote, with its count and its certificate.

use std::collections::BTreeMap;

use aegis_answers::{Breakdown, ProposalDetails, Results};
use aegis_explain::{
    Figure, FigureColumn, FigureTable, OptionCount, SECRET_VOTE, given_keys, outcome_text, percent,
    quorum, sentence, support, tie, why_left_out, withheld,
};
use aegis_ledger::Outcome;
use askama::Template;
use serde::Deserialize;

use super::decisions::{is_good, status_text};
use super::proposal::last_vote;
use super::text::{TextPart, option_name, own_answer, with_links};
use crate::api::{Api, ApiError, RecountVerdict, read, read_if_visible, segment};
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
    left_out: Vec<(String, &'static str)>,
    left_out_count: u64,
    is_certified: bool,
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

#[derive(Default, Deserialize)]
struct EvidenceRows {
    evidence: Vec<EvidenceRow>,
}

#[derive(Deserialize)]
struct EvidenceRow {
    agent: String,
    kind: String,
    round: u32,
    excludes: bool,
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
    proposal: ProposalDetails,
) -> Result<HtmlPage, ApiError> {
    let path = format!("/proposals/{}", segment(&proposal.proposal_id));
    let results: Option<Results> = match proposal.electorate_size {
        // Voting never opened.
        None => None,
        Some(_) => Some(read(api, &format!("{path}/results?consistency=stale")).await?),
    };
    let count = results.as_ref().map(|results| count(results, &proposal));
    let excluded = results
        .as_ref()
        .map_or(0, |results| results.results.excluded);
    let evidence: EvidenceRows = match excluded {
        0 => EvidenceRows::default(),
        _ => read_if_visible(
            api,
            &format!("{path}/evidence?limit=1000&consistency=stale"),
        )
        .await?
        .unwrap_or_default(),
    };
    let evidence = evidence.evidence.into_iter();
    let excluding = evidence.filter(|piece| piece.excludes && piece.round == proposal.round);
    let left_out: BTreeMap<String, &'static str> = excluding
        .map(|piece| (piece.agent, why_left_out(&piece.kind)))
        .collect();
    let vote = last_vote(api, shell.reader.as_deref(), &proposal).await?;
    let code = proposal.outcome.clone().unwrap_or_default();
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
        id: proposal.proposal_id.clone(),
        title: proposal.title.clone(),
        author: proposal.author.clone(),
        closed_at: proposal.closed_at.map(Moment),
        is_good: is_good(&code),
        outcome,
        how,
        description: with_links(&proposal.description),
        flow,
        table,
        sentences,
        left_out: left_out.into_iter().take(LEFT_OUT_SHOWN).collect(),
        left_out_count: excluded,
        is_certified: proposal.certified,
        recount: api.recount(&proposal.proposal_id).await,
        own_vote: vote.as_ref().map(|vote| own_answer(vote, &proposal)),
        own_vote_id: vote.map_or_else(String::new, |vote| vote.vote_id),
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
    let path = format!("/proposals/{}", segment(id));
    let proposal: ProposalDetails = read(api, &path).await?;
    let results: Results = read(api, &format!("{path}/results?consistency=stale")).await?;
    let table = count(&results, &proposal).table.ok_or_else(|| ApiError {
        status: 404,
        code: "hidden".to_owned(),
        detail: "the answers are hidden".to_owned(),
    })?;
    Ok(HtmlPage::csv(spreadsheet::csv(&table)))
}

/// The outcome in a few words, and more about it.
fn headline(proposal: &ProposalDetails, code: &str) -> (String, String) {
    if let Some(winner) = &proposal.winner {
        let names = proposal.option_names();
        return (
            format!("{} wins", option_name(&names, winner)),
            String::new(),
        );
    }
    let outcome = Outcome::ALL
        .into_iter()
        .find(|outcome| outcome.as_str() == code);
    let text = outcome.map_or_else(|| code.replace('_', " "), outcome_text);
    match text.split_once(": ") {
        Some((outcome, why)) => (status_text(outcome), sentence(why)),
        None => (status_text(&text), String::new()),
    }
}

fn count(results: &Results, proposal: &ProposalDetails) -> CountView {
    let outcome = proposal.outcome.as_deref();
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
        return CountView {
            table: None,
            sentences,
            flow: None,
        };
    }
    let Some(full) = &results.full_result else {
        sentences.push(sentence(&support(results)));
        return CountView {
            table: Some(sides(results)),
            sentences,
            flow: None,
        };
    };
    let names = proposal.option_names();
    let options = full.rules.options.iter();
    let options: Vec<String> = options
        .map(|option| option_name(&names, &option.id).to_owned())
        .collect();
    let Ok(counted) = OptionCount::read(&full.count) else {
        // The node knows a method that this version does not.
        return CountView {
            table: None,
            sentences,
            flow: None,
        };
    };
    let sheet = counted.sheet(&options);
    let abstained = results.results.breakdown.abstain;
    let abstained = (abstained > 0).then(|| format!("{abstained} abstained."));
    CountView {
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
    }
}

/// The votes for and against, and the abstentions.
fn sides(results: &Results) -> FigureTable {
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
    let shares = results.results.weighted_results.as_ref();
    let shares = shares.map(|shares| [&shares.r#for, &shares.against, &shares.abstain]);
    let votes = FigureColumn {
        heading: "Votes".to_owned(),
        cells: [r#for, against, abstain]
            .map(|votes| figure(votes.to_string()))
            .into(),
    };
    let shares = shares.map(|shares| FigureColumn {
        heading: "Share of the voting power".to_owned(),
        cells: shares.map(|share| figure(percent(share.as_str()))).into(),
    });
    FigureTable {
        heading: "Answer",
        rows: ["For", "Against", "Abstain"].map(str::to_owned).into(),
        columns: std::iter::once(votes).chain(shares).collect(),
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
fn follows(proposal: &ProposalDetails) -> Vec<String> {
    let next = match proposal.status.as_str() {
        "escalated" => Some("The policy's arbiter decides."),
        "halted" => Some("An administrator reviews the vote."),
        "appealed" => Some("Somebody has appealed. Reviewers decide."),
        _ => None,
    };
    let series = proposal.series.as_ref();
    let series = series.map(|series| sentence(&aegis_explain::series_text(series)));
    next.map(str::to_owned).into_iter().chain(series).collect()
}

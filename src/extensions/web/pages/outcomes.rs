//! The page that shows what has become of a space's decisions.

use aegis_answers::outcomes::{self, OutcomeCounts, OutcomeGrouping, OverdueReport};
use aegis_explain::advice::quality_sentences;
use aegis_explain::category_name;
use aegis_explain::review::outcome_remarks;
use aegis_language::{Text, ToText, t};
use aegis_ledger::Category;
use askama::Template;

use super::decisions::listed_space;
use crate::api::{Api, ApiError, read};
use crate::chart::ratio;
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;

/// The chart shows the largest groups. The table has them all.
const BARS_MAX: usize = 8;
const CHART_WIDTH: f64 = 360.0;
/// The height of a bar with its label, and that of the legend, which has two rows.
const ROW_HEIGHT: usize = 48;
const LEGEND_HEIGHT: usize = 44;
/// The corner of each entry of the legend.
const LEGEND_PLACES: [(usize, usize); 4] = [(0, 0), (180, 0), (0, 20), (180, 20)];

#[derive(Template)]
#[template(path = "outcomes.html")]
struct OutcomesPage {
    shell: Shell,
    /// The address and name of each grouping, and whether it is in use.
    groupings: [(String, Text, bool); 3],
    heading: Text,
    groups: Vec<(Text, OutcomeCounts)>,
    shows_commands: bool,
    chart: OutcomeChart,
    remarks: Vec<Text>,
    overdue: Vec<(OverdueReport, Person, Moment)>,
    forecasts: Vec<Text>,
}

/// A stacked bar for each group. The largest group has the whole width.
struct OutcomeChart {
    height: usize,
    /// The left and the upper edge, the class and the words of each entry of the legend.
    legend: Vec<(usize, usize, &'static str, Text)>,
    bars: Vec<StackedBar>,
}

struct StackedBar {
    y: usize,
    label: Text,
    total: u64,
    /// The class, the left edge and the width of each part.
    parts: Vec<(&'static str, f64, f64)>,
}

/// The parts of a bar, each with its class, its words and its number of decisions.
fn parts(counts: &OutcomeCounts) -> [(&'static str, Text, u64); 4] {
    [
        ("won", t!("outcomes-worked"), counts.worked),
        ("won flow", t!("outcomes-ran"), counts.ran),
        ("out", t!("outcomes-failed"), counts.failed),
        ("lost", t!("outcomes-no-report"), counts.no_report),
    ]
}

impl OutcomeChart {
    fn new(groups: &[(Text, OutcomeCounts)], all: &OutcomeCounts) -> Self {
        let largest = groups.iter().map(|(_, counts)| counts.carried_out).max();
        let scale = |count: u64| ratio(count.into(), largest.unwrap_or(0).into()) * CHART_WIDTH;
        let bars = groups.iter().take(BARS_MAX).enumerate();
        let bars = bars.map(|(row, (name, counts))| {
            let mut before = 0_u64;
            let parts = parts(counts).into_iter().filter(|(.., count)| *count > 0);
            let parts = parts.map(|(class, _, count)| {
                let x = scale(before);
                before = before.saturating_add(count);
                (class, x, scale(count))
            });
            StackedBar {
                y: LEGEND_HEIGHT + row * ROW_HEIGHT,
                label: name.clone(),
                total: counts.carried_out,
                parts: parts.collect(),
            }
        });
        let bars: Vec<_> = bars.collect();
        let used = parts(all).into_iter().filter(|(.., count)| *count > 0);
        let legend = used.zip(LEGEND_PLACES);
        Self {
            height: LEGEND_HEIGHT + bars.len() * ROW_HEIGHT,
            legend: Vec::from_iter(legend.map(|((class, words, _), (x, y))| (x, y, class, words))),
            bars,
        }
    }
}

pub(super) async fn page(api: &dyn Api, mut shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let space = listed_space(api, &mut shell, request).await?;
    let by = request.parameter("by").and_then(|by| OutcomeGrouping::from_word(&by)).unwrap_or_default();
    let target = outcomes::READ.target().with("by", by.as_str());
    let found = read(api, target.with_some("space", space.as_ref())).await?;
    let authors = found.groups.iter().filter(|_| by == OutcomeGrouping::Author);
    let mut ids = Vec::from_iter(authors.filter_map(|group| group.name.clone()));
    ids.extend(found.overdue.iter().map(|it| it.author.to_string()));
    let names = Names::read(api, &ids).await?;
    let groups = found.groups.iter().map(|group| {
        let name = match (&group.name, by) {
            (None, _) => t!("outcomes-no-rule"),
            (Some(id), OutcomeGrouping::Author) => names.of(id).label().to_text(),
            (Some(name), OutcomeGrouping::Category) => {
                let category = Category::from_word(name);
                category.map_or_else(|| Text::untranslated(name), category_name).capitalised()
            }
            (Some(name), OutcomeGrouping::Rule) => name.to_text(),
        };
        (name, group.counts)
    });
    let groups: Vec<_> = groups.collect();
    let address = |by| link("/outcomes", &[("space", space.as_deref()), ("by", Some(by))]);
    let overdue = found.overdue.iter().map(|it| (it.clone(), names.of(&it.author), it.due_at.into()));
    let page = OutcomesPage {
        shell,
        groupings: OutcomeGrouping::ALL.map(|it| (address(it.as_str()), grouping_words(it).0, it == by)),
        heading: grouping_words(by).1,
        chart: OutcomeChart::new(&groups, &found.all),
        groups,
        shows_commands: found.all.ran > 0,
        remarks: outcome_remarks(&found),
        overdue: overdue.collect(),
        forecasts: quality_sentences(&found.forecasts),
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}

/// Returns the words of the link to a grouping, and the heading of its column.
fn grouping_words(grouping: OutcomeGrouping) -> (Text, Text) {
    match grouping {
        OutcomeGrouping::Category => (t!("outcomes-category"), t!("outcomes-heading-category")),
        OutcomeGrouping::Author => (t!("outcomes-author"), t!("outcomes-heading-author")),
        OutcomeGrouping::Rule => (t!("outcomes-rule"), t!("outcomes-heading-rule")),
    }
}

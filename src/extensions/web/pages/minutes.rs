//! The minutes: all decisions of a day or a period on one page, for printing.

mod evidence;

use aegis_answers::proposals::{self, Proposal};
use aegis_answers::results;
use aegis_explain::meeting::title_of;
use aegis_language::Text;
use aegis_ledger::{ProposalNo, ProposalType};
use askama::Template;
use jiff::civil::Date;
use jiff::tz::{Offset, TimeZone};
use jiff::{Timestamp, ToSpan as _};

use super::appeal::AppealView;
use super::count::CountView;
use super::decisions::listed_space;
use super::markdown::Description;
use super::outcome::{Headline, minuted_result};
use crate::api::{Api, ApiError, read};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;
use evidence::{AuditEntry, Participants};

pub(super) const BUNDLES: &str = "bundles.zip";
/// The most decisions on a page.
const SHOWN: usize = 50;
/// The most pages of the list of decisions that are read to find those of a period.
const READS_MAX: usize = 100;
/// Without dates, the minutes go back this many days.
const DAYS_DEFAULT: i64 = 30;

#[derive(Template)]
#[template(path = "minutes.html")]
struct MinutesPage {
    shell: Shell,
    /// The name of the space. `None` if the page is about all that the reader may see.
    space: Option<String>,
    period: Period,
    items: Vec<MinutesItem>,
    /// The address of the page with earlier decisions, if there may be any.
    earlier: Option<String>,
    /// The address of the file with all bundles, if there are some and they fit into one.
    bundles: Option<String>,
}

struct MinutesItem {
    id: ProposalNo,
    title: Text,
    author: Person,
    closed_at: Option<Moment>,
    headline: Headline,
    appeal: Option<AppealView>,
    description: Description,
    count: CountView,
    participants: Participants,
    /// `None` unless the result is certified.
    entry: Option<AuditEntry>,
}

impl MinutesItem {
    /// Returns the path of the decision, which a script turns into its whole address.
    fn address(&self) -> Text {
        let path = Text::verbatim(format_args!("/{}", self.id));
        path.within("bdi", &[("class", "words"), ("translate", "no"), ("data-address", "")])
    }
}

/// Whole days in the reader's time zone.
#[derive(Debug, PartialEq, Eq)]
struct Period {
    from: Date,
    to: Date,
    /// The distance of the reader's clock from UTC.
    offset: Offset,
}

impl Period {
    /// Reads the fields of the form. An empty or invalid field gets its default.
    fn parse(request: &BrowserRequest<'_>, now: Timestamp) -> Self {
        let seconds = request.parameter("offset").and_then(|it| it.parse().ok());
        let offset = seconds.and_then(|seconds| Offset::from_seconds(seconds).ok()).unwrap_or(Offset::UTC);
        let date = |name| request.parameter(name)?.parse::<Date>().ok();
        let to = date("to").unwrap_or_else(|| TimeZone::fixed(offset).to_datetime(now).date());
        let from = date("from").unwrap_or_else(|| to.saturating_sub(DAYS_DEFAULT.days()));
        Self { from: from.min(to), to: from.max(to), offset }
    }

    fn day_of(&self, time: Timestamp) -> Date {
        self.offset.to_datetime(time).date()
    }
}

/// Finds the proposals that had a closing in a period, the last one first. Returns the cursor at which to go on as well.
async fn closed_in(
    api: &dyn Api,
    space: Option<&str>,
    period: &Period,
    mut cursor: Option<String>,
) -> Result<(Vec<ProposalNo>, Option<String>), ApiError> {
    let mut found = Vec::new();
    for _ in 0..READS_MAX {
        let list = results::DECISIONS.target().with("limit", SHOWN - found.len()).with_some("space", space);
        let page = read(api, list.with_some("cursor", cursor).stale()).await?;
        for decision in page.decisions {
            let day = period.day_of(decision.closed_at.timestamp());
            if day < period.from {
                return Ok((found, None));
            }
            if day <= period.to && !found.contains(&*decision.proposal_id) {
                found.push(*decision.proposal_id);
            }
        }
        cursor = page.next_cursor;
        if cursor.is_none() || found.len() == SHOWN {
            break;
        }
    }
    Ok((found, cursor))
}

/// Reads the decisions of a period, the first one first. Returns the cursor of earlier ones as well.
async fn decided_in(
    api: &dyn Api,
    space: Option<&str>,
    period: &Period,
    cursor: Option<String>,
) -> Result<(Vec<Proposal>, Option<String>), ApiError> {
    let (ids, cursor) = closed_in(api, space, period, cursor).await?;
    let mut decided: Vec<Proposal> = Vec::new();
    for id in ids.into_iter().rev() {
        let proposal = read(api, proposals::READ.of(id).stale()).await?;
        // A proposal with several rounds belongs to the day of its last one.
        let day = proposal.state.closed_at.map(|at| period.day_of(at.timestamp()));
        if proposal.r#type != ProposalType::Approval && day.is_some_and(|day| day <= period.to) {
            decided.push(proposal);
        }
    }
    Ok((decided, cursor))
}

/// The page, or the file with the bundles of its decisions.
pub(super) async fn page(api: &dyn Api, mut shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let period = Period::parse(request, Timestamp::now());
    let space = listed_space(api, &mut shell, request).await?;
    let first = request.parameter("cursor");
    let (decided, cursor) = decided_in(api, space.as_deref(), &period, first.clone()).await?;
    if request.path.ends_with(BUNDLES) {
        return evidence::bundles(api, &decided).await;
    }
    let address = |path: &str, cursor: Option<&str>| {
        let (from, to) = (period.from.to_string(), period.to.to_string());
        let offset = period.offset.seconds().to_string();
        let fields = [
            ("space", space.as_deref()),
            ("from", Some(&from)),
            ("to", Some(&to)),
            ("offset", Some(&offset)),
            ("cursor", cursor),
        ];
        link(path, &fields)
    };
    let bundles =
        evidence::fit_into_one_file(&decided).then(|| address(&format!("/minutes/{BUNDLES}"), first.as_deref()));
    let names = Names::read(api, decided.iter().map(|proposal| &proposal.author)).await?;
    let mut items = Vec::new();
    for proposal in decided {
        let Some((headline, count)) = minuted_result(api, &proposal).await? else {
            continue;
        };
        items.push(MinutesItem {
            id: *proposal.proposal_id,
            author: names.of(&proposal.author),
            closed_at: proposal.state.closed_at.map(Moment::from),
            headline,
            appeal: AppealView::read(api, &proposal).await?,
            description: Description::of(&proposal),
            count,
            participants: Participants::read(api, &proposal).await?,
            entry: AuditEntry::read(api, &proposal).await?,
            title: title_of(&proposal).plain(),
        });
    }
    let earlier = cursor.map(|cursor| address("/minutes", Some(&cursor)));
    let page = MinutesPage { shell, space, period, items, earlier, bundles };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    fn period(query: &str) -> Period {
        let request = BrowserRequest {
            path: "minutes",
            query,
            reader: None,
            signs: false,
            language: aegis_language::Language::ENGLISH,
            form: None,
        };
        Period::parse(&request, "2027-03-31T23:30:00Z".parse().unwrap())
    }

    #[test]
    fn a_period_has_the_days_of_the_readers_time_zone() {
        let dates = |query| (period(query).from, period(query).to);
        assert_eq!(dates(""), (date(2027, 3, 1), date(2027, 3, 31)));
        assert_eq!(dates("offset=7200&from=x"), (date(2027, 3, 2), date(2027, 4, 1)));
        assert_eq!(dates("from=2027-02-01&to=2027-01-01&offset=999999"), (date(2027, 1, 1), date(2027, 2, 1)));
    }
}

//! Builds the document of a new proposal, for the command line and for the form in a browser.

use aegis_ledger::{
    AnswerVisibility, CountingSettings, Interval, LedgerTime, Method, NONE_OPTION, OFFSET_CHANGES_MAX, OffsetChange,
    OptionId, ProposalNo, ProposalType, TieRule, ZoneOffsets,
};
use jiff::Timestamp;
use jiff::tz::{Offset, TimeZone};
use serde_json::{Map, Value, json};

use super::{DocumentOption, PlannedReview};

/// Without a set time, the first vote of a series may stay a draft for long. Its time zone covers a wait of a year.
const DRAFT_WAIT_S: u64 = 366 * 86_400;

/// The choices of an author. The document leaves out those that were not made.
#[derive(Clone, Debug, Default)]
pub struct ProposalDraft {
    pub title: String,
    pub description: String,
    /// The proposal's type; `decision` by default.
    pub kind: Option<String>,
    /// Details for programs; an empty object by default.
    pub content: Option<Value>,
    pub action: Option<String>,
    pub target: Option<String>,
    pub category: Option<String>,
    pub method: Option<String>,
    pub options: Vec<DocumentOption>,
    pub budget: Option<u64>,
    /// Seats and the other settings of the count. The threshold is taken from `threshold`, as it was typed, and the rule for
    /// ties from `ties_by_id`.
    pub counting: CountingSettings,
    /// Whether the order of the ids decides a tie between options. Otherwise a tie decides nothing.
    pub ties_by_id: bool,
    /// The motion of the same meeting whose wording the proposal changes.
    pub amends: Option<ProposalNo>,
    /// A value from [`parse_share`](super::parse_share).
    pub threshold: Option<Value>,
    /// A value from [`parse_share`](super::parse_share).
    pub quorum: Option<Value>,
    pub rounds: Option<u32>,
    /// A list of agent ids, or a filter.
    pub electorate: Option<Value>,
    pub period_s: Option<u64>,
    pub deadline: Option<Timestamp>,
    pub justification: Option<String>,
    pub review: PlannedReview,
    pub opens_at_once: bool,
    pub settings: DraftSettings,
}

/// The choices that become `metadata.aegis` of the document.
#[derive(Clone, Debug, Default)]
pub struct DraftSettings {
    pub opens_at: Option<Timestamp>,
    pub results: AnswerVisibility,
    /// The time between the votes of a series.
    pub every: Option<Interval>,
    /// The number of votes in the series.
    pub times: Option<u32>,
    /// The latest time at which a vote of the series can open.
    pub until: Option<Timestamp>,
    /// The time zone in which the votes of the series keep their local time.
    pub time_zone: Option<ZoneOffsets>,
}

impl ProposalDraft {
    /// Adds an option that people know by a label.
    ///
    /// Its id says nothing about it, since ids stay when a proposal is erased. The ids sort in the order in which the
    /// options were added, which is the order for [ties by id](Self::ties_by_id).
    pub fn add_option(&mut self, label: &str, cost: Option<u64>) {
        let id = format!("option-{:02}", self.options.len() + 1).parse();
        self.push_option(id.expect("ids can contain letters, digits and hyphens"), label, cost);
    }

    /// Adds the option whose victory leaves a seat empty. It must be the last one.
    pub fn add_none_of_these(&mut self, label: &str) {
        self.counting.later.none_of_these = true;
        self.push_option(NONE_OPTION.parse().expect("it is a valid id"), label, None);
    }

    fn push_option(&mut self, id: OptionId, label: &str, cost: Option<u64>) {
        self.options.push(match cost {
            Some(cost) => DocumentOption::Costly { cost, id },
            None => DocumentOption::Named(id),
        });
        // The ledger refuses content of another form, and says why.
        if let Value::Object(content) = self.content.get_or_insert_with(|| json!({}))
            && let Value::Array(labels) = content.entry("alternatives").or_insert_with(|| json!([]))
        {
            labels.push(label.into());
        }
    }

    /// The document without the author's space and without a salt.
    pub fn into_document(self) -> Value {
        let kind = self.kind.as_deref().unwrap_or(ProposalType::Decision.as_str());
        let options = Some(self.options).filter(|options| !options.is_empty());
        let mut counting = self.counting.to_json();
        if options.is_some() && self.method.as_deref() != Some(Method::Budget.as_str()) {
            let tie = if self.ties_by_id { TieRule::ById } else { TieRule::Undecided };
            counting.insert("tie".to_owned(), json!(tie));
        }
        let mut threshold = self.threshold;
        // This method had a threshold of its own before other methods could raise theirs.
        if self.method.as_deref() != Some(Method::ConfidenceWeighted.as_str()) {
            counting.extend(threshold.take().map(|share| ("threshold".to_owned(), share)));
        }
        // A meeting hides the answers unless its document says otherwise.
        if self.counting.later.meeting.is_some() {
            counting.insert("results".to_owned(), json!(self.settings.results));
        }
        counting.extend(self.amends.map(|motion| ("amends".to_owned(), motion.to_string().into())));
        let mut metadata = self.settings.metadata();
        for (name, value) in counting {
            metadata.get_or_insert_default()["aegis"][name] = value;
        }
        if !self.review.is_empty() {
            metadata.get_or_insert_default()["review"] = json!(self.review);
        }
        let document = members([
            ("title", Some(self.title.into())),
            ("description", Some(self.description.into())),
            ("type", Some(kind.into())),
            ("content", self.content.or_else(|| Some(json!({})))),
            ("action", self.action.map(Value::from)),
            ("target", self.target.map(Value::from)),
            ("category", self.category.map(Value::from)),
            ("method", self.method.map(Value::from)),
            ("options", options.map(|options| json!(options))),
            ("budget", self.budget.map(Value::from)),
            ("consensus_threshold", threshold),
            ("quorum", self.quorum),
            ("max_rounds", self.rounds.map(Value::from)),
            ("electorate", self.electorate),
            ("voting_period_s", self.period_s.map(Value::from)),
            ("voting_deadline", self.deadline.map(time)),
            ("justification", self.justification.map(Value::from)),
            ("open", self.opens_at_once.then_some(true.into())),
            ("metadata", metadata),
        ]);
        document.into()
    }
}

impl DraftSettings {
    /// Lists the offsets of a zone during the series. Returns `None` if the zone has no name, or if the vote does not
    /// repeat after days, weeks or months.
    pub fn offsets_in(&self, zone: &TimeZone, now: Timestamp) -> Option<ZoneOffsets> {
        let every = self.every.filter(|every| every.is_of_calendar())?;
        let start = self.opens_at.unwrap_or(now);
        let latest_start = match self.opens_at {
            Some(opens_at) => ledger_time(opens_at),
            None => ledger_time(now).plus_s(DRAFT_WAIT_S),
        };
        let end = match self.until {
            Some(until) => Some(ledger_time(until)),
            None => every.after(latest_start, self.times?, None),
        };
        let changes = zone.following(start).map(|change| OffsetChange {
            at: ledger_time(change.timestamp()),
            offset_minutes: minutes(change.offset()),
        });
        let changes = changes.take_while(|change| end.is_none_or(|end| change.at <= end));
        Some(ZoneOffsets {
            name: zone.iana_name()?.to_owned(),
            offset_minutes: minutes(zone.to_offset(start)),
            changes: changes.take(OFFSET_CHANGES_MAX).collect(),
        })
    }

    /// The document's `metadata`. Returns `None` if there are no settings.
    pub fn metadata(&self) -> Option<Value> {
        let repeats = self.every.map(|every| {
            members([
                ("every", Some(json!(every))),
                ("times", self.times.map(Value::from)),
                ("until", self.until.map(time)),
            ])
        });
        let results = Some(self.results).filter(|results| *results != AnswerVisibility::Always);
        let settings = members([
            ("opens_at", self.opens_at.map(time)),
            ("results", results.map(|results| json!(results))),
            ("repeats", repeats.map(Value::Object)),
            ("time_zone", self.time_zone.as_ref().map(|zone| json!(zone))),
        ]);
        (!settings.is_empty()).then(|| json!({"aegis": settings}))
    }
}

fn ledger_time(time: Timestamp) -> LedgerTime {
    LedgerTime(time.as_millisecond().try_into().unwrap_or(0))
}

fn minutes(offset: Offset) -> i16 {
    i16::try_from(offset.seconds() / 60).expect("an offset is less than 26 hours")
}

fn time(time: Timestamp) -> Value {
    time.to_string().into()
}

fn members<const N: usize>(members: [(&str, Option<Value>); N]) -> Map<String, Value> {
    let members = members.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?)));
    members.collect()
}

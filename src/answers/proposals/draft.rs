//! Builds the document of a new proposal, for the command line and for the form in a browser.

use aegis_ledger::{AnswerVisibility, Interval, ProposalType, Ratio};
use jiff::Timestamp;
use serde_json::{Map, Value, json};

use super::DocumentOption;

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
    /// A value from [`parse_share`].
    pub threshold: Option<Value>,
    /// A value from [`parse_share`].
    pub quorum: Option<Value>,
    pub rounds: Option<u32>,
    /// A list of agent ids, or a filter.
    pub electorate: Option<Value>,
    pub period_s: Option<u64>,
    pub deadline: Option<Timestamp>,
    pub justification: Option<String>,
    pub opens_at_once: bool,
    pub settings: DraftSettings,
}

/// The choices that become `metadata.aegis` of the document.
#[derive(Clone, Copy, Debug, Default)]
pub struct DraftSettings {
    pub opens_at: Option<Timestamp>,
    pub results: AnswerVisibility,
    /// The time between the votes of a series.
    pub every: Option<Interval>,
    /// The number of votes in the series.
    pub times: Option<u32>,
    /// The latest time at which a vote of the series can open.
    pub until: Option<Timestamp>,
}

impl ProposalDraft {
    /// The document without the author's space and without a salt.
    #[must_use]
    pub fn into_document(self) -> Value {
        let kind = self.kind.as_deref();
        let kind = kind.unwrap_or(ProposalType::Decision.as_str());
        let options = Some(self.options).filter(|options| !options.is_empty());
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
            ("consensus_threshold", self.threshold),
            ("quorum", self.quorum),
            ("max_rounds", self.rounds.map(Value::from)),
            ("electorate", self.electorate),
            ("voting_period_s", self.period_s.map(Value::from)),
            ("voting_deadline", self.deadline.map(time)),
            ("justification", self.justification.map(Value::from)),
            ("open", self.opens_at_once.then_some(true.into())),
            ("metadata", self.settings.metadata()),
        ]);
        document.into()
    }
}

impl DraftSettings {
    /// The document's `metadata`. Returns `None` if there are no settings.
    #[must_use]
    pub fn metadata(self) -> Option<Value> {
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
        ]);
        (!settings.is_empty()).then(|| json!({"aegis": settings}))
    }
}

/// Parses a share like `0.5`, `2/3` or `75%`. In a document it is a number, or a string if it is a fraction.
#[must_use]
pub fn parse_share(text: &str) -> Option<Value> {
    let text = text.trim();
    let share = match text.strip_suffix('%') {
        Some(percent) => format!("{}/100", percent.trim()),
        None => text.to_owned(),
    };
    share.parse::<Ratio>().ok()?;
    Some(serde_json::from_str(&share).unwrap_or_else(|_| share.into()))
}

fn time(time: Timestamp) -> Value {
    time.to_string().into()
}

fn members<const N: usize>(members: [(&str, Option<Value>); N]) -> Map<String, Value> {
    let members = members.into_iter();
    let members = members.filter_map(|(name, value)| Some((name.to_owned(), value?)));
    members.collect()
}

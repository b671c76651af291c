//! The document of a proposal, which the author submits.
//!
//! It is the body of `POST /proposals` without `signature`, in canonical form: fields are sorted, there is no white
//! space, and numbers stay as written. Its exact bytes are stored. Their SHA-256 is the proposal's digest, so an author
//! can compute and sign it before submission.

use std::collections::BTreeMap;
use std::fmt;
use std::marker::PhantomData;

use aegis_crypto::claims::AgentType;
use aegis_crypto::json::OwnText;
use aegis_crypto::{JsonError, JsonLimits, canonicalize, from_slice_strict};
use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer};
use serde::de::{self, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::json;
use serde_json::value::{RawValue, to_raw_value};

use crate::count::OPTIONS_MAX;
use crate::documents::{Approval, NamedRule, ProposalSettings};
use crate::refusals::{Reason, Refusal, Unit, parse_time};
use crate::rules::{ROUNDS_MAX, VOTING_PERIOD_MAX_S, VOTING_PERIOD_MIN_S};
use crate::tables::{Archive, ArchiveError, Table, Transaction, key};
use crate::types::{
    AgentId, Alternative, Category, Choice, CountingSettings, LedgerTime, Level, Method, Name, OptionId, Outcome,
    ProposalNo, ProposalType, Ratio, SpaceId, TakesOptions,
};

/// The maximum number of electors that a document can name.
pub(crate) const ELECTORS_MAX: usize = 1_000;
const EVIDENCE_MAX: usize = 64;
const TITLE_CHARS_MAX: usize = 200;
/// The longest text in a document, in bytes. Do not raise it at later levels: released verifiers refuse documents with
/// longer texts.
const TEXT_BYTES_MAX: usize = 32 * 1024;
pub(crate) const DEPTH_MAX: u8 = 16;
/// The greatest cost and the greatest budget. Up to this amount, equal shares are computed exactly.
const COST_MAX: u64 = 1_000_000_000_000_000;

/// Defines a form of the document's JSON. The fields in braces are those that level 1 does not have.
macro_rules! wire {
    ($(#[$attribute:meta])* $name:ident of $kind:ty, $filter:ty { $($later:ident: $type:ty,)* }) => {
        $(#[$attribute])*
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct $name<'a> {
            title: String,
            description: String,
            r#type: $kind,
            #[serde(borrow)]
            content: &'a RawValue,
            voting_deadline: Option<String>,
            voting_period_s: Option<u64>,
            category: Option<Category>,
            method: Option<String>,
            options: Option<Vec<OptionInput>>,
            budget: Option<u64>,
            consensus_threshold: Option<Ratio>,
            action: Option<String>,
            target: Option<String>,
            justification: Option<String>,
            #[serde(borrow)]
            evidence: Option<Vec<&'a RawValue>>,
            #[serde(borrow)]
            impact: Option<&'a RawValue>,
            #[serde(borrow)]
            metadata: Option<&'a RawValue>,
            electorate: Option<Electorate<$filter>>,
            max_rounds: Option<u32>,
            open: Option<bool>,
            $($later: $type,)*
        }
    };
}

wire! {
    /// The newest form of the document, with all fields.
    Wire of ProposalType, ElectorateFilter {
        quorum: Option<Ratio>,
        space: Option<SpaceId>,
    }
}

wire! {
    /// The form that level 1 accepts. Its errors list the fields that it knows, in the same words as the first release.
    #[expect(dead_code, reason = "all that counts is whether it can be read")]
    WireOfLevelOne of TypeOfLevelOne, FilterOfLevelOne {}
}

/// The types of proposals that level 1 accepts.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum TypeOfLevelOne {
    ConfigurationChange,
    PolicyUpdate,
    ModuleManagement,
    EmergencyAction,
    Decision,
}

/// An option in JSON: its id, or an object with its id and cost.
struct OptionInput(Alternative);

impl<'de> Deserialize<'de> for OptionInput {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Costly {
            id: OptionId,
            cost: u64,
        }
        struct Form;
        impl<'de> Visitor<'de> for Form {
            type Value = OptionInput;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(&OwnText("an option's name, or an object of `id` and `cost`"), f)
            }

            fn visit_str<E: de::Error>(self, id: &str) -> Result<OptionInput, E> {
                let id = id.parse().map_err(aegis_crypto::json::refuse)?;
                Ok(OptionInput(Alternative { id, cost: 0 }))
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<OptionInput, A::Error> {
                let Costly { id, cost } = Costly::deserialize(MapAccessDeserializer::new(map))?;
                Ok(OptionInput(Alternative { id, cost }))
            }
        }
        deserializer.deserialize_any(Form)
    }
}

/// The electorate that the author has chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Electorate<F = ElectorateFilter> {
    /// The agents that the document names.
    Agents(Vec<AgentId>),
    /// All agents that pass the filter.
    Filter(F),
}

impl<'de, F: Deserialize<'de>> Deserialize<'de> for Electorate<F> {
    /// Reads a list or an object, depending on the first token. With serde's untagged enums, a list would also be
    /// accepted as the filter's fields.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Form<F>(PhantomData<F>);
        impl<'de, F: Deserialize<'de>> Visitor<'de> for Form<F> {
            type Value = Electorate<F>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(&OwnText("a list of agent ids or a filter object"), f)
            }

            fn visit_seq<A: SeqAccess<'de>>(self, seq: A) -> Result<Electorate<F>, A::Error> {
                Vec::deserialize(SeqAccessDeserializer::new(seq)).map(Electorate::Agents)
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Electorate<F>, A::Error> {
                F::deserialize(MapAccessDeserializer::new(map)).map(Electorate::Filter)
            }
        }
        deserializer.deserialize_any(Form(PhantomData))
    }
}

/// A filter for the active agents of the space. All of its conditions must be met.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ElectorateFilter {
    /// The agent has one of these types.
    #[serde(default)]
    pub types: Option<Vec<AgentType>>,
    /// The agent is attested, or is not.
    #[serde(default)]
    pub attested: Option<bool>,
    /// The agent is a member of one of these groups.
    #[serde(default)]
    pub groups: Option<Vec<Name>>,
}

/// The form of the filter that level 1 accepts.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(dead_code, reason = "all that counts is whether it can be read")]
struct FilterOfLevelOne {
    #[serde(default)]
    types: Option<Vec<AgentType>>,
    #[serde(default)]
    attested: Option<bool>,
}

/// When voting ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deadline {
    /// A fixed time.
    At(LedgerTime),
    /// A number of seconds after voting opens.
    After(u64),
    /// The end of the policy's voting period.
    Policy,
}

impl Deadline {
    /// Returns true if the document contains a fixed end, and not a duration.
    pub(crate) const fn is_absolute(self) -> bool {
        matches!(self, Self::At(_))
    }
}

/// A document that has passed all checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    pub title: String,
    /// A description for people.
    pub description: String,
    pub kind: ProposalType,
    /// The category. It follows from the action or the type, unless the author chose a higher one.
    pub category: Category,
    /// The voting method, if the author chose one.
    pub method: Option<Method>,
    /// The electorate, if the author chose one.
    pub electorate: Option<Electorate>,
    /// The share of electors who must vote, if the author asks for more than the policy.
    pub quorum: Option<Ratio>,
    /// The space in which the proposal is decided. `None` for `default`.
    pub space: Option<SpaceId>,
    /// When voting ends.
    pub deadline: Deadline,
    /// Whether voting opens at once.
    pub open: bool,
    /// The options, sorted by id. Empty if voters vote for or against.
    pub options: Vec<Alternative>,
    /// The ids of the options in the author's order, which is that of their labels.
    pub listed_options: Vec<OptionId>,
    /// The maximum total cost of the chosen options.
    pub budget: u64,
    /// The share of votes that `for` must reach, if the author chose it.
    pub threshold: Option<Ratio>,
    /// The maximum number of rounds, if the author chose fewer than the policy allows.
    pub max_rounds: Option<u32>,
    /// The action to take on the target.
    pub action: Option<String>,
    /// The target of the action.
    pub target: Option<String>,
    pub justification: Option<String>,
    /// The number of pieces of evidence.
    pub evidence: usize,
    /// The content, as JSON.
    pub content: String,
    /// The field `aegis` of the metadata, as JSON. See [`ProposalSettings`].
    pub settings: Option<String>,
}

impl Document {
    /// Parses and checks a canonical document.
    /// Returns a refusal with the first rule that the document violates.
    pub fn parse(text: &str) -> Result<Self, Refusal> {
        Self::parse_at(Level::LATEST, text)
    }

    /// Like [`Self::parse`], but with the rules of one level, which may not know all fields.
    pub(crate) fn parse_at(level: Level, text: &str) -> Result<Self, Refusal> {
        let canonical = canonicalize(text, DEPTH_MAX).map_err(unreadable)?;
        if canonical != text {
            return Err(Refusal::invalid("document", Reason::NotCanonical));
        }
        if !level.has_documents_of_spaces() {
            let known = from_slice_strict::<WireOfLevelOne<'_>>(text.as_bytes(), JsonLimits::default());
            known.map_err(unreadable)?;
        }
        Self::read(text)
    }

    /// Parses and checks a document as its author has written it. Errors therefore show the position in the author's
    /// text.
    /// Returns a refusal with the first rule that the document violates.
    pub fn read(text: &str) -> Result<Self, Refusal> {
        let wire = from_slice_strict::<Wire<'_>>(text.as_bytes(), JsonLimits::default());
        wire.map_err(unreadable)?.check()
    }

    /// Adds a space to a document. The result is canonical if the document was.
    pub fn with_space(text: &str, space: &SpaceId) -> String {
        let space = to_raw_value(space).expect("a string is JSON");
        Self::with_field(text, "space", &space)
    }

    /// Sets a field of a document. The result is canonical if the document and the value were.
    pub(crate) fn with_field(text: &str, name: &str, value: &RawValue) -> String {
        let members = serde_json::from_str::<BTreeMap<String, &RawValue>>(text);
        let mut members = members.expect("a document is an object");
        members.insert(name.to_owned(), value);
        serde_json::to_string(&members).expect("strings and JSON texts are JSON")
    }

    /// Returns a document without its title and texts. Everything that rules and answers need stays.
    pub(crate) fn without_texts(text: &str, erased: &str) -> String {
        type Fields = BTreeMap<String, Box<RawValue>>;
        fn raw(value: &impl Serialize) -> Box<RawValue> {
            to_raw_value(value).expect("it has only strings and JSON texts")
        }
        fn written(fields: &Fields) -> String {
            serde_json::to_string(fields).expect("strings and JSON texts are JSON")
        }
        let mut fields: Fields = serde_json::from_str(text).expect("a document is an object");
        for name in ["justification", "evidence", "impact"] {
            fields.remove(name);
        }
        if let Some(metadata) = fields.remove("metadata") {
            let mut settings = serde_json::from_str::<Fields>(metadata.get()).unwrap_or_default();
            settings.retain(|name, _| name == "aegis");
            fields.insert("metadata".to_owned(), raw(&settings));
        }
        for name in ["title", "description"] {
            fields.insert(name.to_owned(), raw(&erased));
        }
        // The target of a decision is a text, and that of other proposals names what they change.
        let with_target = written(&fields);
        if fields.contains_key("target") {
            fields.insert("target".to_owned(), raw(&erased));
            if Self::parse(&written(&fields)).is_err() {
                fields = serde_json::from_str(&with_target).expect("it was written above");
            }
        }
        let with_content = written(&fields);
        let approval = fields.get("content").and_then(|content| Approval::read(content.get()).ok());
        let content = approval.map_or_else(
            || json!({}),
            |approval| {
                let (requester, run) = (approval.requester, approval.run_sha256);
                json!({"action": {}, "requester": requester, "run_sha256": run})
            },
        );
        fields.insert("content".to_owned(), raw(&content));
        let without_content = written(&fields);
        // The content of some types of proposals has a fixed form, and is no text.
        match Self::parse(&without_content) {
            Ok(_) => without_content,
            Err(_) => with_content,
        }
    }

    /// Returns true if the proposal is a request for an approval.
    pub const fn is_approval(&self) -> bool {
        matches!(self.kind, ProposalType::Approval)
    }

    /// Returns the category that the proposal has unless its author chooses a higher one.
    pub(crate) fn default_category(&self) -> Category {
        default_category(self.kind, self.action.as_deref())
    }

    /// Returns the approval rule that a request names. Below level 3, nodes did not check it.
    pub fn rule(&self) -> Option<NamedRule> {
        let settings = ProposalSettings::read(self.settings.as_deref(), Level::LATEST);
        settings.ok()?.rule.filter(|_| self.is_approval())
    }

    /// Returns the counting settings, or their defaults if the settings cannot be read. Below level 3, a document can
    /// have anything in their place.
    pub fn counting(&self) -> CountingSettings {
        let settings = ProposalSettings::read(self.settings.as_deref(), Level::LATEST);
        settings.unwrap_or_default().counting
    }

    /// Returns true for a `decision` without an action.
    pub(crate) fn is_question(&self) -> bool {
        self.kind == ProposalType::Decision && self.action.is_none()
    }

    /// Returns true if the author has named or filtered the electors, and no approval rule determines them.
    pub fn has_chosen_electors(&self) -> bool {
        self.electorate.is_some() && self.rule().is_none()
    }

    /// Returns true if this outcome means that the group has said yes. With options it means only that one of them has won,
    /// and electors whom the author has chosen speak only for themselves.
    pub fn is_carried_by(&self, outcome: Outcome) -> bool {
        outcome == Outcome::Approved && self.options.is_empty() && !self.has_chosen_electors()
    }
}

fn unreadable(error: JsonError) -> Refusal {
    Refusal::invalid("document", error)
}

impl Wire<'_> {
    fn check(self) -> Result<Document, Refusal> {
        self.check_texts()?;
        let category = self.category()?;
        let free = self.r#type == ProposalType::Decision && self.action.is_none();
        let deadline = self.deadline()?;
        let method = self.method.as_deref().map(parse_method).transpose()?;
        let (options, budget) = self.options(method)?;
        if self.consensus_threshold.is_some() && method != Some(Method::ConfidenceWeighted) {
            return Err(Refusal::violation("consensus_threshold", Reason::ThresholdOfAuthor));
        }
        if self.consensus_threshold.is_some_and(|threshold| !threshold.exceeds_half()) {
            return Err(Refusal::violation("consensus_threshold", Reason::ThresholdTooLow));
        }
        if self.r#type == ProposalType::Approval {
            self.check_approval()?;
        } else if !free && (method.is_some() || self.electorate.is_some()) {
            return Err(Refusal::violation("electorate_and_method", Reason::NotFree));
        }
        if let Some(Electorate::Agents(agents)) = &self.electorate {
            check_electors(agents)?;
        }
        let listed = self.options.iter().flatten();
        Ok(Document {
            options,
            listed_options: listed.map(|option| option.0.id.clone()).collect(),
            budget,
            threshold: self.consensus_threshold,
            max_rounds: self.max_rounds,
            evidence: self.evidence.as_ref().map_or(0, Vec::len),
            content: self.content.get().to_owned(),
            settings: self.settings(),
            action: self.action,
            target: self.target,
            justification: self.justification,
            title: self.title,
            description: self.description,
            kind: self.r#type,
            category,
            method,
            electorate: self.electorate,
            quorum: self.quorum,
            space: self.space,
            deadline,
            open: self.open.unwrap_or(false) || self.r#type == ProposalType::Approval,
        })
    }

    /// Checks a request for an approval: it must name the approvers and how many of them must agree, and must not
    /// choose other terms of the vote.
    fn check_approval(&self) -> Result<(), Refusal> {
        let names = matches!(self.electorate, Some(Electorate::Agents(_)));
        let chooses =
            self.method.is_some() || self.max_rounds.is_some() || self.category.is_some() || self.action.is_some();
        if !names || self.quorum.is_none() || chooses {
            return Err(Refusal::invalid("type", Reason::FormOfApproval));
        }
        Approval::read(self.content.get()).map(drop)
    }

    fn check_texts(&self) -> Result<(), Refusal> {
        let title_chars = self.title.chars().count();
        if self.title.trim().is_empty() || title_chars > TITLE_CHARS_MAX {
            let reason = Reason::Length { len: title_chars, unit: Unit::Characters, max: TITLE_CHARS_MAX };
            return Err(Refusal::invalid("title", reason));
        }
        if self.title.chars().any(char::is_control) {
            return Err(Refusal::invalid("title", Reason::ControlCharacters));
        }
        let texts = [
            ("description", Some(&self.description)),
            ("justification", self.justification.as_ref()),
            ("action", self.action.as_ref()),
            ("target", self.target.as_ref()),
        ];
        for (field, text) in texts {
            if let Some(text) = text.filter(|text| text.len() > TEXT_BYTES_MAX) {
                let reason = Reason::TooLong { len: text.len(), unit: Unit::Bytes, max: TEXT_BYTES_MAX };
                return Err(Refusal::invalid(field, reason));
            }
        }
        let objects = [("content", Some(self.content)), ("impact", self.impact), ("metadata", self.metadata)];
        for (field, value) in objects {
            if value.is_some_and(|value| !value.get().starts_with('{')) {
                return Err(Refusal::invalid(field, Reason::NotAnObject));
            }
        }
        let evidence = self.evidence.as_ref().map_or(0, Vec::len);
        if evidence > EVIDENCE_MAX {
            let reason = Reason::TooLong { len: evidence, unit: Unit::Items, max: EVIDENCE_MAX };
            return Err(Refusal::invalid("evidence", reason));
        }
        Ok(())
    }

    fn settings(&self) -> Option<String> {
        let metadata = self.metadata?.get();
        let members: BTreeMap<String, &RawValue> = serde_json::from_str(metadata).ok()?;
        Some(members.get("aegis")?.get().to_owned())
    }

    /// Returns the category. The author can choose a higher one than the default, but not a lower one.
    fn category(&self) -> Result<Category, Refusal> {
        let default = default_category(self.r#type, self.action.as_deref());
        match self.category {
            None => Ok(default),
            Some(asked) if asked == default => Ok(asked),
            Some(Category::Emergency) if self.r#type != ProposalType::EmergencyAction => {
                Err(Refusal::violation("category", Reason::NoEmergency))
            }
            Some(asked) if asked < default => {
                let reason = Reason::CategoryLowered { default, asked };
                Err(Refusal::violation("category", reason))
            }
            Some(asked) => Ok(asked),
        }
    }

    fn deadline(&self) -> Result<Deadline, Refusal> {
        match (&self.voting_deadline, self.voting_period_s) {
            (Some(_), Some(_)) => Err(Refusal::invalid("voting_period_s", Reason::TwoDeadlines)),
            (Some(text), None) => parse_time("voting_deadline", text).map(Deadline::At),
            (None, Some(period)) if (VOTING_PERIOD_MIN_S..=VOTING_PERIOD_MAX_S).contains(&period) => {
                Ok(Deadline::After(period))
            }
            (None, Some(period_s)) => {
                let reason =
                    Reason::VotingPeriod { period_s, least_s: VOTING_PERIOD_MIN_S, most_s: VOTING_PERIOD_MAX_S };
                Err(Refusal::violation("voting_period", reason))
            }
            (None, None) => Ok(Deadline::Policy),
        }
    }

    /// Checks and returns the options, and their maximum total cost.
    fn options(&self, method: Option<Method>) -> Result<(Vec<Alternative>, u64), Refusal> {
        if self.max_rounds.is_some_and(|rounds| !(1..=ROUNDS_MAX).contains(&rounds)) {
            let reason = Reason::Rounds { max: ROUNDS_MAX };
            return Err(Refusal::invalid("max_rounds", reason));
        }
        let takes_options = method.map_or(TakesOptions::Never, Method::takes_options);
        let Some(options) = &self.options else {
            return match takes_options {
                TakesOptions::Always => Err(Refusal::invalid("options", Reason::OptionsMissing)),
                TakesOptions::Never | TakesOptions::Maybe => Ok((Vec::new(), 0)),
            };
        };
        if takes_options == TakesOptions::Never {
            return Err(Refusal::violation("options", Reason::OptionsWithoutMethod));
        }
        if !(2..=OPTIONS_MAX).contains(&options.len()) {
            let reason = Reason::Options { found: options.len(), max: OPTIONS_MAX };
            return Err(Refusal::invalid("options", reason));
        }
        let mut sorted: Vec<_> = options.iter().map(|option| option.0.clone()).collect();
        sorted.sort_unstable_by(|a, b| a.id.cmp(&b.id));
        let is_twice = |pair: &[Alternative]| matches!(pair, [a, b] if a.id == b.id);
        if sorted.windows(2).any(is_twice) {
            return Err(Refusal::invalid("options", Reason::OptionTwice));
        }
        let reserved = |option: &Alternative| Choice::parse(option.id.as_str()).is_some();
        if sorted.iter().any(reserved) {
            return Err(Refusal::invalid("options", Reason::OptionReserved));
        }
        let is_budget = method == Some(Method::Budget);
        let priced = sorted.iter().filter(|option| option.cost > 0).count();
        let expected = if is_budget { sorted.len() } else { 0 };
        if priced != expected || self.budget.is_some_and(|budget| budget > 0) != is_budget {
            return Err(Refusal::invalid("options", Reason::Costs));
        }
        let most = sorted.iter().map(|option| option.cost).chain(self.budget).max();
        if most.is_some_and(|most| most > COST_MAX) {
            let reason = Reason::CostTooHigh { max: COST_MAX };
            return Err(Refusal::invalid("budget", reason));
        }
        Ok((sorted, self.budget.unwrap_or(0)))
    }
}

/// Returns the category of a proposal. That of an action takes precedence over that of the type.
pub(super) fn default_category(kind: ProposalType, action: Option<&str>) -> Category {
    match (action, kind) {
        (Some("terminate" | "escalate"), _) => Category::Critical,
        (_, ProposalType::ConfigurationChange | ProposalType::PolicyUpdate) => Category::Significant,
        (_, ProposalType::ModuleManagement | ProposalType::Decision | ProposalType::Approval) => Category::Standard,
        (_, ProposalType::EmergencyAction) => Category::Emergency,
    }
}

fn parse_method(text: &str) -> Result<Method, Refusal> {
    Method::from_word(text).ok_or_else(|| {
        let reason = Reason::UnknownMethod(text.chars().take(40).collect());
        Refusal::violation("method", reason)
    })
}

fn check_electors(agents: &[AgentId]) -> Result<(), Refusal> {
    if agents.is_empty() || agents.len() > ELECTORS_MAX {
        let reason = Reason::Electors { found: agents.len(), max: ELECTORS_MAX };
        return Err(Refusal::invalid("electorate", reason));
    }
    let distinct: std::collections::BTreeSet<_> = agents.iter().collect();
    if distinct.len() != agents.len() {
        return Err(Refusal::invalid("electorate", Reason::ElectorTwice));
    }
    Ok(())
}

/// Reads the document of a stored proposal.
pub(crate) fn read_document(archive: &dyn Archive, no: ProposalNo) -> Result<Document, ArchiveError> {
    read_stored(no, archive.get(Table::Documents, &key::proposal(no))?).map(|(_, document)| document)
}

/// Reads the document of a proposal together with its text. The proposal may have been submitted by the present log
/// entry.
pub(crate) fn read_document_text(tx: &Transaction<'_>, no: ProposalNo) -> Result<(String, Document), ArchiveError> {
    let row_key = key::proposal(no);
    let mut changes = tx.changes.iter();
    let submitted = changes.rfind(|change| change.table == Table::Documents && change.key == row_key);
    match submitted {
        Some(change) => read_stored(no, change.value.clone()),
        None => read_stored(no, tx.before.get(Table::Documents, &row_key)?),
    }
}

fn read_stored(no: ProposalNo, bytes: Option<Vec<u8>>) -> Result<(String, Document), ArchiveError> {
    let corrupt = |reason: String| ArchiveError { reason: format!("the document of {no}: {reason}") };
    let bytes = bytes.ok_or_else(|| corrupt("it is missing".to_owned()))?;
    let text = String::from_utf8(bytes).map_err(|error| corrupt(error.to_string()))?;
    let document = Document::parse(&text).map_err(|refusal| corrupt(refusal.to_string()))?;
    Ok((text, document))
}

//! The fields of the form for a proposal, as they were typed.

use aegis_answers::proposals::DraftSettings;
use aegis_explain::sums::with_latin_digits;
use aegis_explain::{ProblemReason, refusal_sentence};
use aegis_language::{Text, t};
use aegis_ledger::{Refusal, TieRule, ZoneOffsets};
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use super::choices::{KINDS, USUAL_PERIOD_S, words};
use crate::invisible::cleaned;

/// The most members and groups that an author can choose.
pub(super) const CHOSEN_MAX: usize = 1_000;
/// Later fields are dropped. A form with so many has too many chosen members, and is refused for that.
const FIELDS_MAX: usize = CHOSEN_MAX + 100;

/// The fields that most proposals leave empty. The form folds them away.
const FURTHER_SETTINGS: [&str; 15] = [
    "absent",
    "hold",
    "start",
    "results",
    "majority",
    "category",
    "quorum",
    "rounds",
    "every",
    "times",
    "until",
    "why",
    "expect",
    "review",
    "threshold",
];
/// The fields that say what to do with the form, and are not part of it.
const COMMANDS: [&str; 4] = ["change", "document", "refusal", "search-in"];

#[derive(Clone, Debug)]
pub(in crate::pages) struct ProposalFields {
    fields: Vec<(String, String)>,
    /// The time zone of times that come without an instant, because the browser runs no script.
    zone: TimeZone,
}

impl ProposalFields {
    pub(in crate::pages) fn parse(form: &str, zone: TimeZone) -> Self {
        let mut fields = Self { fields: Vec::new(), zone };
        for (name, value) in form_urlencoded::parse(form.as_bytes()) {
            if !COMMANDS.contains(&&*name) && fields.fields.len() < FIELDS_MAX {
                fields.add(&name, cleaned(&value));
            }
        }
        fields
    }

    /// Returns a field in which people type a number.
    pub(in crate::pages) fn number(&self, name: &str) -> String {
        with_latin_digits(self.get(name))
    }

    pub(super) fn add(&mut self, name: &str, value: impl ToString) {
        let value = value.to_string();
        if !value.trim().is_empty() {
            self.fields.push((name.to_owned(), value));
        }
    }

    /// Replaces a field. An empty value removes it.
    pub(super) fn set(&mut self, name: &str, value: impl ToString) {
        self.fields.retain(|(found, _)| found != name);
        self.add(name, value);
    }

    pub(super) fn add_time(&mut self, name: &str, time: Timestamp) {
        let local = time.to_zoned_datetime(self.zone.clone());
        self.add(name, local.strftime("%Y-%m-%dT%H:%M"));
        self.add(&instant_field(name), time);
    }

    /// All fields that are not empty.
    pub(super) fn pairs(&self) -> &[(String, String)] {
        &self.fields
    }

    pub(super) fn encoded(&self) -> String {
        let mut form = form_urlencoded::Serializer::new(String::new());
        form.extend_pairs(&self.fields).finish()
    }

    /// The value of a field with the white space around it, so that lines keep their numbers.
    pub(in crate::pages) fn typed(&self, name: &str) -> &str {
        let found = self.fields.iter().find(|(found, _)| found == name);
        found.map_or("", |(_, value)| value)
    }

    pub(in crate::pages) fn get(&self, name: &str) -> &str {
        self.typed(name).trim()
    }

    pub(in crate::pages) fn has(&self, name: &str) -> bool {
        !self.get(name).is_empty()
    }

    /// The values of a field that can repeat.
    pub(super) fn all(&self, name: &str) -> Vec<&str> {
        let found = self.fields.iter().filter(|(found, _)| found == name);
        found.map(|(_, value)| value.as_str()).collect()
    }

    pub(in crate::pages) fn kind(&self) -> &str {
        let kind = self.get("kind");
        words(KINDS, kind).map_or("sides", |_| kind)
    }

    /// The rule for ties that the form shows as chosen.
    pub(super) fn tie(&self) -> &str {
        match self.get("tie") {
            "" => TieRule::Undecided.as_str(),
            tie => tie,
        }
    }

    pub(in crate::pages) fn period(&self) -> String {
        match self.get("period") {
            "" => USUAL_PERIOD_S.to_string(),
            period => period.to_owned(),
        }
    }

    /// The instant into which the page's script has converted a local time. Only the browser knows the reader's time
    /// zone, and its offset on that day.
    pub(super) fn instant(&self, name: &str) -> &str {
        self.get(&instant_field(name))
    }

    pub(in crate::pages) fn time(&self, name: &str) -> Option<Timestamp> {
        let local: DateTime = self.get(name).parse().ok()?;
        let in_zone = || self.zone.to_timestamp(local).ok();
        self.instant(name).parse().ok().or_else(in_zone)
    }

    /// The author's time zone during a series, or `None` if the series follows UTC. The page's script lists its offsets.
    pub(super) fn time_zone(&self, series: &DraftSettings, now: Timestamp) -> Option<ZoneOffsets> {
        series.every.filter(|every| every.is_of_calendar())?;
        let zone = match self.get("time-zone") {
            "" => series.offsets_in(&self.zone, now)?,
            listed => serde_json::from_str(listed).ok()?,
        };
        let is_utc = zone.offset_minutes == 0 && zone.changes.is_empty();
        (!is_utc && zone.check().is_ok()).then_some(zone)
    }

    /// Names the time zone in which the form's times are read. A script replaces it by the browser's.
    pub(in crate::pages) fn zone(&self) -> Text {
        let name = self.zone.iana_name().map_or_else(|| t!("propose-computer"), Text::verbatim);
        name.within("bdi", &[("data-zone", "")])
    }

    pub(super) fn has_further_settings(&self) -> bool {
        let is_set = |name: &&str| self.has(name) && (*name != "results" || !self.has("meeting"));
        FURTHER_SETTINGS.iter().any(is_set) || self.get("ranking") == "condorcet"
    }

    pub(super) fn has_electors(&self) -> bool {
        let names = ["who", "who-search", "group", "people"];
        names.iter().any(|name| self.has(name))
    }
}

fn instant_field(name: &str) -> String {
    format!("{name}-instant")
}

/// Something that the author has to correct.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct FieldError {
    /// The field to correct. Empty if the error is about the whole proposal.
    pub(super) field: &'static str,
    pub(super) text: Text,
}

impl FieldError {
    pub(super) const fn general(text: Text) -> Self {
        Self { field: "", text }
    }

    pub(super) fn of_refusal(refusal: &Refusal) -> Self {
        let reason = ProblemReason::of_refusal(refusal);
        Self::general(refusal_sentence(&refusal.to_string(), reason.as_ref()))
    }
}

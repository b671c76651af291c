//! Puts each setting of a document into words, for its author to check.
//!
//! The words follow from the document and not from the form. Each value names its place in the document, and
//! `scripts/settings.js` refuses to sign unless the values and the document agree.

use aegis_answers::people::NamedSpace;
use aegis_explain::time::{duration, local};
use aegis_language::{Text, ToText, t};
use jiff::Timestamp;
use serde_json::Value;

use super::choices::{
    CATEGORIES, Choices, MAJORITIES, NEEDS, OTHER_METHODS, RANKINGS, RESULTS, RESULTS_IN_MEETING, STARTS, TIES,
    counted, words,
};
use crate::moment::Moment;
use crate::numbers::written_sum;
use crate::people::{Names, Person};

/// A line in the list of settings.
pub(super) struct SettingRow {
    pub(super) label: Text,
    /// The place of the value in the document. `None` if the row says what applies without a setting.
    pub(super) path: Option<String>,
    pub(super) value: SettingValue,
    /// More about the value.
    pub(super) note: Text,
}

pub(super) enum SettingValue {
    Words(Text),
    Time(Moment),
    People(Vec<Person>),
    /// The address of a page, and its name.
    Link(String, Text),
}

/// Lists the settings of a document, except for its options.
pub(super) struct SettingRows<'d> {
    pub(super) document: &'d Value,
    /// Whether this machine is the reader's own, and so has the reader's time zone.
    pub(super) is_own: bool,
    /// The quorum as a number of people.
    pub(super) voters_needed: Option<Text>,
    pub(super) rows: Vec<SettingRow>,
}

impl SettingRows<'_> {
    /// `rule` says how a vote without a method of its own is decided.
    pub(super) fn list(mut self, names: &Names, space: Option<&NamedSpace>, rule: Text) -> Vec<SettingRow> {
        self.electors(names, space);
        self.schedule();
        self.rules(rule);
        self.review();
        self.add_words(t!("setting-written-draft"), "metadata/draft/id", |id| id.as_str().map(Text::verbatim));
        self.add_people(t!("setting-written"), "metadata/draft/editors", names);
        self.rows
    }

    /// Lists the amounts at these paths, which are written with dots.
    pub(super) fn amounts(&mut self, paths: impl Iterator<Item = String>) {
        for path in paths {
            self.add_words(t!("setting-amount"), &path.replace('.', "/"), number);
        }
    }

    fn electors(&mut self, names: &Names, space: Option<&NamedSpace>) {
        let label = || t!("setting-who-decides");
        let before = self.rows.len();
        self.add_people(label(), "electorate", names);
        self.add_words(t!("setting-groups-decide"), "electorate/groups", |groups| {
            Some(texts(groups)?.join(", ").to_text())
        });
        self.add_words(label(), "electorate/types", |_| Some(t!("setting-only-people")));
        if self.rows.len() == before {
            let everybody = space
                .map_or_else(|| t!("setting-everybody"), |space| t!("setting-everybody-in-space", space = space.name));
            self.add_usual(label(), everybody);
        }
    }

    fn schedule(&mut self) {
        let (opens, clocks) = (|| t!("setting-voting-opens"), || t!("setting-follows-clocks"));
        let link = |page: &'static str, name: Option<Text>| {
            move |id: &Value| {
                let id = id.as_str()?;
                Some(SettingValue::Link(format!("{page}/{id}"), name.unwrap_or_else(|| id.to_text())))
            }
        };
        self.add(t!("setting-amendment"), "metadata/aegis/amends", link("", None));
        if self.add(opens(), "metadata/aegis/meeting", link("/meetings", Some(t!("setting-meeting-chair")))) {
            self.add_time(t!("setting-voting-ends-latest"), "voting_deadline");
            return;
        }
        let start = |value| words(STARTS, value);
        if !self.add_words(opens(), "open", |_| start("")) && !self.add_time(opens(), "metadata/aegis/opens_at") {
            self.add_usual(opens(), start("draft").unwrap_or_default());
        }
        self.add_words(t!("setting-voting-lasts"), "voting_period_s", |seconds| seconds.as_u64().map(duration));
        self.add_time(t!("setting-voting-ends"), "voting_deadline");
        let every = self.document.pointer("/metadata/aegis/repeats/every");
        for unit in every.and_then(Value::as_object).into_iter().flat_map(|every| every.keys()) {
            let path = format!("metadata/aegis/repeats/every/{unit}");
            self.add_words(t!("setting-repeats-after"), &path, |count| counted(count.as_u64()?, unit));
        }
        let has_zone =
            self.add_words(clocks(), "metadata/aegis/time_zone", |zone| zone["name"].as_str().map(Text::verbatim));
        if every.is_some() && !has_zone {
            self.add_usual(clocks(), "UTC".to_text());
        }
        self.add_words(t!("setting-votes-all"), "metadata/aegis/repeats/times", number);
        self.add_time(t!("setting-votes-stop"), "metadata/aegis/repeats/until");
    }

    fn rules(&mut self, rule: Text) {
        if !self.add_choice(t!("setting-answers"), "metadata/aegis/results", &[RESULTS, RESULTS_IN_MEETING]) {
            self.add_usual(t!("setting-answers"), words(RESULTS, "").unwrap_or_default());
        }
        self.add_choice(t!("setting-importance"), "category", &[CATEGORIES]);
        if !self.add_choice(t!("setting-counting"), "method", &[MAJORITIES, RANKINGS, OTHER_METHODS]) {
            self.add_usual(t!("setting-counting"), rule);
        }
        self.election();
        self.add_words(t!("setting-threshold"), "metadata/aegis/threshold", share);
        self.add_words(t!("setting-side-needs"), "consensus_threshold", share);
        if self.add_words(t!("setting-must-vote-least"), "quorum", share)
            && let Some((row, needed)) = self.rows.last_mut().zip(self.voters_needed.as_ref())
        {
            row.note = needed.clone();
        }
        self.add_words(t!("setting-missing-vote-counts-against"), "metadata/aegis/absent", share);
        self.add_words(t!("setting-approved-after-passing"), "metadata/aegis/hold_s", |seconds| {
            seconds.as_u64().map(duration)
        });
        self.add_words(t!("setting-rounds-most"), "max_rounds", number);
    }

    fn review(&mut self) {
        self.add_words(t!("setting-expected-effect"), "metadata/review/expect", |text| {
            text.as_str().map(Text::verbatim)
        });
        self.add_words(t!("setting-report-after"), "metadata/review/after_s", |seconds| seconds.as_u64().map(duration));
    }

    fn election(&mut self) {
        let tie = || t!("setting-if-options-tied");
        self.add_choice(t!("setting-win-needs"), "metadata/aegis/majority", &[NEEDS]);
        self.add_words(t!("setting-if-none-these-wins"), "metadata/aegis/none_of_these", |_| {
            Some(t!("setting-seat-stays-empty"))
        });
        self.add_words(t!("setting-seats"), "metadata/aegis/seats", number);
        self.add_words(t!("setting-choices-most"), "metadata/aegis/choose", number);
        self.add_words(t!("setting-money-left"), "metadata/aegis/complete", |_| {
            Some(t!("setting-spent-raising-shares"))
        });
        let can_tie = self.document.get("options").is_some() && self.document.get("budget").is_none();
        if !self.add_choice(tie(), "metadata/aegis/tie", &[TIES]) && can_tie {
            self.add_usual(tie(), words(TIES, "by_id").unwrap_or_default());
        }
    }

    /// Adds a row if the document has the setting, and returns whether it has.
    fn add(&mut self, label: Text, path: &str, show: impl FnOnce(&Value) -> Option<SettingValue>) -> bool {
        let Some(value) = self.document.pointer(&format!("/{path}")).and_then(show) else {
            return false;
        };
        // Without a script, the page shows times in UTC, although they were typed in local time.
        let note = match &value {
            SettingValue::Time(Moment(time)) if self.is_own => Text::verbatim(format_args!("({})", local(*time))),
            _ => Text::default(),
        };
        self.rows.push(SettingRow { label, path: Some(path.to_owned()), value, note });
        true
    }

    fn add_words(&mut self, label: Text, path: &str, show: impl FnOnce(&Value) -> Option<Text>) -> bool {
        self.add(label, path, |value| show(value).map(SettingValue::Words))
    }

    fn add_people(&mut self, label: Text, path: &str, names: &Names) {
        self.add(label, path, |ids| {
            let mut people: Vec<_> = texts(ids)?.into_iter().map(|id| names.of(id)).collect();
            people.sort();
            Some(SettingValue::People(people))
        });
    }

    fn add_choice(&mut self, label: Text, path: &str, lists: &[Choices]) -> bool {
        self.add_words(label, path, |value| lists.iter().find_map(|list| words(list, value.as_str()?)))
    }

    fn add_time(&mut self, label: Text, path: &str) -> bool {
        self.add(label, path, |time| {
            let time: Timestamp = time.as_str()?.parse().ok()?;
            Some(SettingValue::Time(Moment(time)))
        })
    }

    fn add_usual(&mut self, label: Text, words: Text) {
        self.rows.push(SettingRow { label, path: None, value: SettingValue::Words(words), note: Text::default() });
    }
}

fn texts(list: &Value) -> Option<Vec<&str>> {
    list.as_array()?.iter().map(Value::as_str).collect()
}

fn number(number: &Value) -> Option<Text> {
    Some(written_sum(number.as_u64()?).to_text())
}

fn share(share: &Value) -> Option<Text> {
    let Some(fraction) = share.as_str() else {
        return Some(Text::verbatim(share));
    };
    Some(percentage(fraction).map_or_else(|| fraction.to_text(), Text::verbatim))
}

/// Writes a fraction like `501/1000` as `50.1 %`. Returns `None` unless its denominator is 100, 1000 and so on.
fn percentage(fraction: &str) -> Option<String> {
    let (digits, zeros) = fraction.split_once("/100")?;
    let digits = format!("{digits:0>width$}", width = zeros.len() + 1);
    let (whole, decimals) = digits.split_at_checked(digits.len() - zeros.len())?;
    let point = if decimals.is_empty() { "" } else { "." };
    let is_decimal = zeros.bytes().all(|digit| digit == b'0');
    is_decimal.then(|| format!("{whole}{point}{decimals} %"))
}

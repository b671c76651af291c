//! Puts each setting of a document into words, for its author to check.
//!
//! The words follow from the document and not from the form. Each value names its place in the document, and
//! `scripts/settings.js` refuses to sign unless the values and the document agree.

use aegis_answers::people::NamedSpace;
use aegis_explain::time::{duration, local};
use jiff::Timestamp;
use serde_json::Value;

use super::choices::{
    CATEGORIES, Choices, MAJORITIES, NEEDS, OTHER_METHODS, RANKINGS, RESULTS, RESULTS_IN_MEETING,
    STARTS, TIES, counted, words,
};
use crate::moment::Moment;
use crate::numbers::written_sum;
use crate::people::{Names, Person};

/// A line in the list of settings.
pub(super) struct SettingRow {
    pub(super) label: &'static str,
    /// The place of the value in the document. `None` if the row says what applies without a setting.
    pub(super) path: Option<String>,
    pub(super) value: SettingValue,
    /// More about the value.
    pub(super) note: String,
}

pub(super) enum SettingValue {
    Words(String),
    Time(Moment),
    People(Vec<Person>),
    /// The address of a page, and its name.
    Link(String, String),
}

/// Lists the settings of a document, except for its options.
pub(super) struct SettingRows<'d> {
    pub(super) document: &'d Value,
    /// Whether this machine is the reader's own, and so has the reader's time zone.
    pub(super) is_own: bool,
    /// The quorum as a number of people.
    pub(super) voters_needed: Option<String>,
    pub(super) rows: Vec<SettingRow>,
}

impl SettingRows<'_> {
    /// `rule` says how a vote without a method of its own is decided.
    pub(super) fn list(
        mut self,
        names: &Names,
        space: Option<&NamedSpace>,
        rule: String,
    ) -> Vec<SettingRow> {
        self.electors(names, space);
        self.schedule();
        self.rules(rule);
        self.review();
        self.add_words("Written in the draft", "metadata/draft/id", |id| {
            id.as_str().map(str::to_owned)
        });
        self.add_people("Written by", "metadata/draft/editors", names);
        self.rows
    }

    /// Lists the amounts at these paths, which are written with dots.
    pub(super) fn amounts(&mut self, paths: impl Iterator<Item = String>) {
        for path in paths {
            self.add_words("Amount", &path.replace('.', "/"), number);
        }
    }

    fn electors(&mut self, names: &Names, space: Option<&NamedSpace>) {
        const LABEL: &str = "Who decides";
        let before = self.rows.len();
        self.add_people(LABEL, "electorate", names);
        self.add_words("Groups that decide", "electorate/groups", |groups| {
            Some(texts(groups)?.join(", "))
        });
        self.add_words(LABEL, "electorate/types", |_| {
            Some("Only people".to_owned())
        });
        if self.rows.len() == before {
            let space = space.map_or_else(String::new, |space| format!(" in {}", space.name));
            self.add_usual(LABEL, format!("Everybody{space}"));
        }
    }

    fn schedule(&mut self) {
        const OPENS: &str = "Voting opens";
        const ZONE: &str = "It follows the clocks in";
        let link = |page: &'static str, name: Option<&'static str>| {
            move |id: &Value| {
                let id = id.as_str()?;
                Some(SettingValue::Link(
                    format!("{page}/{id}"),
                    name.unwrap_or(id).to_owned(),
                ))
            }
        };
        self.add(
            "It is an amendment of",
            "metadata/aegis/amends",
            link("", None),
        );
        if self.add(
            OPENS,
            "metadata/aegis/meeting",
            link("/meetings", Some("In the meeting, by its chair")),
        ) {
            self.add_time("Voting ends, at the latest", "voting_deadline");
            return;
        }
        let start = |value| words(STARTS, value).map(str::to_owned);
        if !self.add_words(OPENS, "open", |_| start(""))
            && !self.add_time(OPENS, "metadata/aegis/opens_at")
        {
            self.add_usual(OPENS, start("draft").unwrap_or_default());
        }
        self.add_words("Voting lasts", "voting_period_s", |seconds| {
            seconds.as_u64().map(duration)
        });
        self.add_time("Voting ends", "voting_deadline");
        let every = self.document.pointer("/metadata/aegis/repeats/every");
        for unit in every
            .and_then(Value::as_object)
            .into_iter()
            .flat_map(|every| every.keys())
        {
            let path = format!("metadata/aegis/repeats/every/{unit}");
            self.add_words("It repeats after", &path, |count| {
                Some(counted(count.as_u64()?, unit))
            });
        }
        let has_zone = self.add_words(ZONE, "metadata/aegis/time_zone", |zone| {
            zone["name"].as_str().map(str::to_owned)
        });
        if every.is_some() && !has_zone {
            self.add_usual(ZONE, "UTC");
        }
        self.add_words("Votes in all", "metadata/aegis/repeats/times", number);
        self.add_time("The votes stop", "metadata/aegis/repeats/until");
    }

    fn rules(&mut self, rule: String) {
        if !self.add_choice(
            "The answers are",
            "metadata/aegis/results",
            &[RESULTS, RESULTS_IN_MEETING],
        ) {
            self.add_usual("The answers are", words(RESULTS, "").unwrap_or_default());
        }
        self.add_choice("Importance", "category", &[CATEGORIES]);
        if !self.add_choice("Counting", "method", &[MAJORITIES, RANKINGS, OTHER_METHODS]) {
            self.add_usual("Counting", rule);
        }
        self.election();
        self.add_words("It needs, at least", "metadata/aegis/threshold", share);
        self.add_words("A side needs", "consensus_threshold", share);
        if self.add_words("Must vote, at least", "quorum", share)
            && let Some((row, needed)) = self.rows.last_mut().zip(self.voters_needed.as_ref())
        {
            row.note = format!("({needed})");
        }
        self.add_words(
            "A missing vote counts against it as",
            "metadata/aegis/absent",
            share,
        );
        self.add_words(
            "Approved after passing for",
            "metadata/aegis/hold_s",
            |seconds| seconds.as_u64().map(duration),
        );
        self.add_words("Rounds, at most", "max_rounds", number);
    }

    fn review(&mut self) {
        self.add_words("Expected effect", "metadata/review/expect", |text| {
            text.as_str().map(str::to_owned)
        });
        self.add_words("Report after", "metadata/review/after_s", |seconds| {
            seconds.as_u64().map(duration)
        });
    }

    fn election(&mut self) {
        const TIE: &str = "If options are tied";
        self.add_choice("To win, it needs", "metadata/aegis/majority", &[NEEDS]);
        self.add_words(
            "If “None of these” wins",
            "metadata/aegis/none_of_these",
            |_| Some("The seat stays empty".to_owned()),
        );
        self.add_words("Seats", "metadata/aegis/seats", number);
        self.add_words("Choices, at most", "metadata/aegis/choose", number);
        self.add_words("Money that is left", "metadata/aegis/complete", |_| {
            Some("Is spent by raising the shares".to_owned())
        });
        let can_tie =
            self.document.get("options").is_some() && self.document.get("budget").is_none();
        if !self.add_choice(TIE, "metadata/aegis/tie", &[TIES]) && can_tie {
            self.add_usual(TIE, words(TIES, "by_id").unwrap_or_default());
        }
    }

    /// Adds a row if the document has the setting, and returns whether it has.
    fn add(
        &mut self,
        label: &'static str,
        path: &str,
        show: impl FnOnce(&Value) -> Option<SettingValue>,
    ) -> bool {
        let Some(value) = self.document.pointer(&format!("/{path}")).and_then(show) else {
            return false;
        };
        // Without a script, the page shows times in UTC, although they were typed in local time.
        let note = match &value {
            SettingValue::Time(Moment(time)) if self.is_own => format!("({})", local(*time)),
            _ => String::new(),
        };
        self.rows.push(SettingRow {
            label,
            path: Some(path.to_owned()),
            value,
            note,
        });
        true
    }

    fn add_words(
        &mut self,
        label: &'static str,
        path: &str,
        show: impl FnOnce(&Value) -> Option<String>,
    ) -> bool {
        self.add(label, path, |value| show(value).map(SettingValue::Words))
    }

    fn add_people(&mut self, label: &'static str, path: &str, names: &Names) {
        self.add(label, path, |ids| {
            let mut people: Vec<_> = texts(ids)?.into_iter().map(|id| names.of(id)).collect();
            people.sort();
            Some(SettingValue::People(people))
        });
    }

    fn add_choice(&mut self, label: &'static str, path: &str, lists: &[Choices]) -> bool {
        self.add_words(label, path, |value| {
            let found = lists.iter().find_map(|list| words(list, value.as_str()?));
            found.map(str::to_owned)
        })
    }

    fn add_time(&mut self, label: &'static str, path: &str) -> bool {
        self.add(label, path, |time| {
            let time: Timestamp = time.as_str()?.parse().ok()?;
            Some(SettingValue::Time(Moment(time)))
        })
    }

    fn add_usual(&mut self, label: &'static str, words: impl Into<String>) {
        self.rows.push(SettingRow {
            label,
            path: None,
            value: SettingValue::Words(words.into()),
            note: String::new(),
        });
    }
}

fn texts(list: &Value) -> Option<Vec<&str>> {
    list.as_array()?.iter().map(Value::as_str).collect()
}

fn number(number: &Value) -> Option<String> {
    number.as_u64().map(written_sum)
}

fn share(share: &Value) -> Option<String> {
    let Some(fraction) = share.as_str() else {
        return Some(share.to_string());
    };
    Some(percentage(fraction).unwrap_or_else(|| fraction.to_owned()))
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

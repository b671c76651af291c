//! Turns the fields of the form into a proposal, or says what is wrong with each of them.

use std::collections::BTreeSet;

use aegis_answers::proposals::{CURRENCY_CHARS_MAX, ProposalDraft, parse_share, ratio_of};
use aegis_crypto::Digest;
use aegis_explain::sums::{TypedSum, split_sum};
use aegis_explain::time::parse_seconds;
use aegis_language::{Language, Text, t};
use aegis_ledger::count::OPTIONS_MAX;
use aegis_ledger::{AnswerVisibility, Majority, REPEATS_MAX, TieRule};
use jiff::Timestamp;
use serde_json::{Map, Value, json};

use super::choices::{CATEGORIES, Choices, MAJORITIES, RANKINGS, UNTIL, words};
use super::fields::{CHOSEN_MAX, FieldError, ProposalFields};
use super::quorum::people_in;

pub(super) const TITLE_CHARS_MAX: usize = 200;
/// The methods whose result follows from the sums of the ballots. No others can be secret.
const SECRET_METHODS: [&str; 4] = ["simple_majority", "super_majority", "plurality", "approval"];

/// Builds a proposal. All errors are reported at once.
pub(super) fn draft(
    fields: &ProposalFields,
    now: Timestamp,
    language: Language,
) -> Result<ProposalDraft, Vec<FieldError>> {
    let mut drafter = Drafter { fields, language, draft: ProposalDraft::default(), errors: Vec::new() };
    drafter.texts();
    drafter.answers();
    drafter.election();
    match fields.get("meeting").parse() {
        Ok(meeting) => drafter.in_meeting(meeting),
        Err(_) => drafter.schedule(now),
    }
    drafter.electors();
    drafter.rules();
    drafter.standing(now);
    drafter.series(now);
    drafter.review();
    if drafter.errors.is_empty() { Ok(drafter.draft) } else { Err(drafter.errors) }
}

/// Parses a duration, and returns it in seconds. A number without a unit means days.
fn days(typed: &str) -> Option<u64> {
    let seconds = parse_seconds(&format!("{typed}d")).or_else(|_| parse_seconds(typed));
    seconds.ok()
}

struct Drafter<'f> {
    fields: &'f ProposalFields,
    language: Language,
    draft: ProposalDraft,
    errors: Vec<FieldError>,
}

impl<'f> Drafter<'f> {
    fn refuse(&mut self, field: &'static str, text: Text) {
        self.errors.push(FieldError { field, text });
    }

    /// Parses a field with a number, unless it is empty.
    fn optional<T>(&mut self, field: &'static str, parse: impl FnOnce(&str) -> Option<T>, error: Text) -> Option<T> {
        let typed = Some(self.fields.number(field)).filter(|typed| !typed.is_empty())?;
        let value = parse(&typed);
        if value.is_none() {
            self.refuse(field, error);
        }
        value
    }

    /// The value of a list to choose from, unless that is the usual one.
    fn chosen(&self, field: &str, choices: Choices) -> Option<String> {
        let value = self.fields.get(field);
        let is_known = !value.is_empty() && words(choices, value).is_some();
        is_known.then(|| value.to_owned())
    }

    fn texts(&mut self) {
        // A pasted title can contain tabs.
        let title = self.fields.get("title").replace(char::is_control, " ");
        match title.chars().count() {
            0 => self.refuse("title", t!("propose-enter-title")),
            found if found > TITLE_CHARS_MAX => self.refuse(
                "title",
                t!("propose-title-character-characters-shorten", title_chars_max = TITLE_CHARS_MAX, found),
            ),
            _ => {}
        }
        self.draft.title = title;
        self.fields.get("text").clone_into(&mut self.draft.description);
        let why = self.fields.get("why");
        self.draft.justification = (!why.is_empty()).then(|| why.to_owned());
    }

    fn review(&mut self) {
        let expected = self.fields.get("expect").replace(char::is_control, " ");
        self.draft.review.expect = Some(expected).filter(|expected| !expected.is_empty());
        let error = t!("propose-write-time-until");
        self.draft.review.after_s = self.optional("review", days, error);
    }

    fn answers(&mut self) {
        let kind = self.fields.kind();
        self.draft.method = match kind {
            "sides" => self.chosen("majority", MAJORITIES),
            "ranking" => self.chosen("ranking", RANKINGS).or_else(|| Some("ranked_choice".to_owned())),
            method => Some(method.to_owned()),
        };
        if kind == "sides" {
            return;
        }
        let lines = self.fields.typed("options").lines().map(str::trim);
        let lines = (1_usize..).zip(lines).filter(|(_, line)| !line.is_empty());
        let has_none = self.fields.has("none") && kind != "budget";
        match lines.clone().count() + usize::from(has_none) {
            ..2 => self.refuse("options", t!("propose-give-least-two-options")),
            2..=OPTIONS_MAX => {}
            _ => {
                return self.refuse("options", t!("propose-give-most-options", options_max = OPTIONS_MAX));
            }
        }
        let (mut names, mut sums) = (Vec::new(), Vec::new());
        for (number, line) in lines {
            let (name, cost) = match kind {
                "budget" => self.costly_option(number, line),
                _ => (line, None),
            };
            if names.contains(&name) {
                let error = t!("propose-line-options-repeats", number, name);
                self.refuse("options", error);
            }
            names.push(name);
            self.draft.add_option(name, cost.map(|cost| cost.amount));
            sums.extend(cost.map(|cost| (number, cost)));
        }
        if has_none {
            self.draft.add_none_of_these(&t!("ballot-none-label").in_language(self.language));
        }
        if kind == "budget"
            && let Some(currency) = self.budget(&sums)
            && let Some(content) = &mut self.draft.content
        {
            content["currency"] = json!(currency);
        }
    }

    /// The browser also sends the fields that it hides because they do not apply to the kind of answer.
    fn election(&mut self) {
        let kind = self.fields.kind();
        let has_totals = ["plurality", "approval"].contains(&kind);
        self.draft.counting.later.majority = match self.fields.get("needs") {
            "absolute" if has_totals => Some(Majority::Absolute),
            "present" if has_totals || kind == "sides" => Some(Majority::Present),
            "absolute" | "present" if kind != "sides" => {
                self.refuse("needs", t!("propose-only-vote-which"));
                None
            }
            _ => None,
        };
        if ["approval", "budget"].contains(&kind) {
            self.draft.counting.choose = self.up_to_options("choose", |options| t!("propose-write-how-many", options));
        }
        match kind {
            "sides" => {}
            "budget" => self.draft.counting.complete = self.fields.has("complete"),
            _ => {
                self.draft.counting.seats =
                    self.up_to_options("seats", |options| t!("propose-write-how-many-elected", options)).unwrap_or(1);
                self.draft.ties_by_id = self.fields.tie() == TieRule::ById.as_str();
            }
        }
    }

    /// Reads a number from 1 to the number of options.
    fn up_to_options(&mut self, field: &'static str, error: fn(usize) -> Text) -> Option<u32> {
        let options = self.draft.options.len().max(2);
        let error = error(options);
        let fits = |number: &u32| (1..=options).contains(&(*number as usize));
        self.optional(field, |typed| typed.parse().ok().filter(fits), error)
    }

    fn costly_option(&mut self, number: usize, line: &'f str) -> (&'f str, Option<TypedSum<'f>>) {
        let error = match split_sum(line, self.fields.get("currency")) {
            Some(("", _)) => t!("propose-line-options-no", number, line),
            Some((name, cost)) => return (name, Some(cost)),
            None => t!("propose-line-options-needs", number, line),
        };

        self.refuse("options", error);
        (line, None)
    }

    /// Reads the budget, and compares it with the cost on each line. Returns the currency.
    fn budget(&mut self, costs: &[(usize, TypedSum<'f>)]) -> Option<&'f str> {
        let named = self.fields.get("currency");
        if named.chars().count() > CURRENCY_CHARS_MAX {
            self.refuse("currency", t!("propose-give-short-currency"));
        }
        let budget = split_sum(self.fields.get("budget"), named).and_then(|(name, sum)| name.is_empty().then_some(sum));
        self.draft.budget = budget.map(|budget| budget.amount);
        if budget.is_none() {
            let error = t!("propose-enter-budget-whole");
            self.refuse("budget", error);
        }
        let sums = budget.iter().chain(costs.iter().map(|(_, cost)| cost));
        let typed = sums.filter_map(|sum| sum.currency);
        let mut currencies = (!named.is_empty()).then_some(named).into_iter().chain(typed);
        let currency = currencies.next();
        if let Some(currency) = currency
            && let Some(other) = currencies.find(|other| !other.eq_ignore_ascii_case(currency))
        {
            let error = t!("propose-some-sums-others", currency, other);
            self.refuse("currency", error);
        }
        for (number, cost) in costs {
            if budget.is_some_and(|budget| cost.amount > budget.amount) {
                let error = t!("propose-line-options-costs", amount = cost.amount, number);
                self.refuse("options", error);
            }
        }
        currency
    }

    /// Reads a time that must be later than the opening. `missing` is the error without one, and `event` is what happens then.
    fn later_time(&mut self, field: &'static str, now: Timestamp, [missing, event]: [Text; 2]) -> Option<Timestamp> {
        let (time, opens) = (self.fields.time(field), self.opening(now));
        match time {
            None => self.refuse(field, missing),
            Some(time) if time > opens => {}
            Some(_) if opens > now => self.refuse(field, t!("propose-must-after-voting-opens", event)),
            Some(_) => self.refuse(field, t!("propose-must-future", event)),
        }
        time
    }

    /// The time at which the first vote opens.
    fn opening(&self, now: Timestamp) -> Timestamp {
        self.draft.settings.opens_at.map_or(now, |opens| opens.max(now))
    }

    fn schedule(&mut self, now: Timestamp) {
        match self.fields.get("start") {
            "later" => {
                let opens =
                    self.later_time("opens", now, [t!("propose-enter-day-time"), t!("propose-time-when-voting-opens")]);
                self.draft.settings.opens_at = opens;
            }
            "draft" => {}
            _ => self.draft.opens_at_once = true,
        }
        let period = self.fields.period();
        if period == UNTIL {
            self.draft.deadline = self.later_time(
                "closes",
                now,
                [t!("propose-enter-day-time-when"), t!("propose-time-when-voting-ends")],
            );
        } else {
            self.draft.period_s = period.parse().ok();
        }
    }

    fn in_meeting(&mut self, meeting: Digest) {
        self.draft.counting.later.meeting = Some(meeting);
        self.draft.deadline = self.fields.get("meeting-ends").parse().ok();
        self.draft.amends = self.fields.get("amends").parse().ok();
    }

    fn electors(&mut self) {
        let who = BTreeSet::from_iter(self.fields.all("who"));
        if self.fields.all("who").len() + self.fields.all("group").len() > CHOSEN_MAX {
            let error = t!("propose-choose-most-members-groups", chosen_max = CHOSEN_MAX);
            return self.refuse("electors", error);
        }
        let mut filter = Map::new();
        if self.fields.has("group") {
            filter.insert("groups".to_owned(), json!(self.fields.all("group")));
        }
        if self.fields.has("people") {
            filter.insert("types".to_owned(), json!(["human"]));
        }
        match (who.is_empty(), filter.is_empty()) {
            (true, true) => {}
            (false, true) => self.draft.electorate = Some(json!(who)),
            (true, false) => self.draft.electorate = Some(filter.into()),
            (false, false) => self.refuse("electors", t!("propose-you-chosen-members")),
        }
    }

    fn rules(&mut self) {
        self.draft.category = self.chosen("category", CATEGORIES);
        if self.draft.category.is_some() && self.fields.kind() != "sides" {
            let error = t!("propose-vote-between-options");
            self.refuse("category", error);
        }
        if people_in(&self.fields.number("quorum")).is_none() {
            let error = t!("propose-write-how-many-must");
            self.draft.quorum = self.optional("quorum", share, error);
        }
        let error = t!("propose-write-rounds-number");
        self.draft.rounds = self.optional("rounds", |typed| typed.parse().ok(), error);
        let method = self.draft.method.clone();
        if self.fields.kind() == "sides" && method.as_deref() != Some("unanimous") {
            let error = t!("propose-write-share-votes");
            self.draft.threshold = self.optional("threshold", share, error);
        }
        self.draft.settings.results = match self.fields.get("results") {
            "at_end" => AnswerVisibility::AtEnd,
            "secret" => AnswerVisibility::Secret,
            _ => AnswerVisibility::Always,
        };
        let can_be_secret = method.is_none_or(|method| SECRET_METHODS.contains(&method.as_str()));
        if self.draft.settings.results == AnswerVisibility::Secret && !can_be_secret {
            let error = t!("propose-vote-counted-way");
            self.refuse("results", error);
        }
    }

    fn standing(&mut self, now: Timestamp) {
        if self.fields.kind() != "sides" {
            return;
        }
        let error = t!("propose-write-how-much");
        self.draft.counting.absent = self.optional("absent", typed_ratio, error);
        let error = t!("propose-write-how-long");
        let Some(hold_s) = self.optional("hold", days, error) else {
            return;
        };
        self.draft.counting.hold_s = Some(hold_s);
        let opens = self.opening(now);
        let until_deadline = self.draft.deadline.map(|ends| ends.duration_since(opens).as_secs().unsigned_abs());
        if self.draft.period_s.or(until_deadline).is_some_and(|period_s| period_s <= hold_s) {
            let error = t!("propose-voting-must-last");
            self.refuse("hold", error);
        }
        if self.draft.settings.results != AnswerVisibility::Always {
            let error = t!("propose-people-must-see");
            self.refuse("results", error);
        }
    }

    fn series(&mut self, now: Timestamp) {
        let unit = self.fields.get("unit");
        let interval = |typed: &str| {
            let count = typed.parse::<u32>().ok().filter(|count| *count > 0)?;
            serde_json::from_value(json!({ unit: count })).ok()
        };
        let error = t!("propose-write-how-often");
        let Some(every) = self.optional("every", interval, error) else {
            if !self.fields.has("every") && (self.fields.has("times") || self.fields.has("until")) {
                self.refuse("every", t!("propose-say-how-often"));
            }
            return;
        };
        let times = |typed: &str| typed.parse().ok().filter(|times| (2..=REPEATS_MAX).contains(times));
        let error = t!("propose-number-votes-must", repeats_max = REPEATS_MAX);
        let times = self.optional("times", times, error);
        let until = match (self.fields.has("times"), self.fields.has("until")) {
            (true, false) => None,
            (false, true) => self.later_time(
                "until",
                now,
                [t!("propose-enter-day-time-when-votes"), t!("propose-time-when-votes-stop")],
            ),
            _ => {
                let error = t!("propose-give-either-number");
                self.refuse("times", error);
                None
            }
        };
        if self.fields.get("period") == UNTIL {
            let error = t!("propose-vote-repeats-cannot");
            self.refuse("period", error);
        }
        if self.draft.settings.results == AnswerVisibility::Secret {
            self.refuse("results", t!("propose-secret-vote-cannot-repeat"));
        }
        let settings = &mut self.draft.settings;
        (settings.every, settings.times, settings.until) = (Some(every), times, until);
        settings.time_zone = self.fields.time_zone(settings, now);
    }
}

/// Reads a share. A number without a unit is a percentage, unless it begins like `0.5`.
fn share(typed: &str) -> Option<Value> {
    let number = typed.trim_start_matches(|char: char| !char.is_ascii_digit() && !".,".contains(char));
    let is_decimal = ["0.", "0,", ".", ","].iter().any(|start| number.starts_with(start));
    let percent = parse_share(&format!("{typed}%")).filter(|_| !is_decimal);
    percent.or_else(|| parse_share(typed))
}

pub(in crate::pages) fn typed_ratio(typed: &str) -> Option<aegis_ledger::Ratio> {
    ratio_of(&share(typed)?)
}

#[cfg(test)]
mod tests {
    use aegis_ledger::{Document, Level, ProposalSettings};
    use jiff::tz::TimeZone;

    use super::*;

    fn drafted(form: &str) -> Result<Value, Vec<FieldError>> {
        let berlin = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap();
        let now = "2027-01-01T00:00:00Z".parse().unwrap();
        let document = draft(&ProposalFields::parse(form, berlin), now, Language::ENGLISH)?.into_document();
        let read = Document::read(&document.to_string()).unwrap();
        ProposalSettings::read(read.settings.as_deref(), Level::LATEST).unwrap();
        Ok(document)
    }

    fn refused_fields(form: &str) -> Vec<&'static str> {
        let errors = drafted(form).unwrap_err().into_iter();
        errors.map(|error| error.field).collect()
    }

    #[test]
    fn a_proposal_needs_only_a_title() {
        let expected = json!({
            "title": "Tea", "description": "", "type": "decision", "open": true, "content": {},
            "voting_period_s": 604_800,
        });
        assert_eq!(drafted("title=Tea").unwrap(), expected);
    }

    #[test]
    fn every_setting_reaches_the_document() {
        let form = "title=Tea&text=a%0D%0Ab&why=Thirst&period=86400&start=later&opens=2027-02-01T09:00&group=board\
                    &people=yes&majority=confidence_weighted&threshold=3/4&category=significant&quorum=50%25&rounds=2\
                    &results=at_end&every=2&unit=weeks&times=5";
        let settings = json!({
            "opens_at": "2027-02-01T08:00:00Z", "results": "at_end", "repeats": {"every": {"weeks": 2}, "times": 5},
        });
        let expected = json!({
            "title": "Tea", "description": "a\nb", "justification": "Thirst", "type": "decision", "content": {},
            "voting_period_s": 86_400, "electorate": {"groups": ["board"], "types": ["human"]},
            "method": "confidence_weighted", "consensus_threshold": "3/4", "category": "significant",
            "quorum": "50/100", "max_rounds": 2, "metadata": {"aegis": settings},
        });
        assert_eq!(drafted(form).unwrap(), expected);
        let document = drafted("title=Tea&who=ben&who=ann&start=draft").unwrap();
        assert_eq!(document["electorate"], json!(["ann", "ben"]));
        assert_eq!(document.get("open"), None);
    }

    #[test]
    fn only_the_settings_that_apply_to_a_kind_of_answer_are_used() {
        let form =
            "title=Board&options=a+1%0Ab+1%0Ac+1&budget=2&seats=2&choose=2&complete=yes&tie=undecided&threshold=80";
        for (kind, expected) in [
            ("sides", json!({"threshold": "80/100"})),
            ("sides&majority=unanimous", Value::Null),
            ("approval", json!({"seats": 2, "choose": 2, "tie": "undecided"})),
            ("ranking", json!({"seats": 2, "tie": "undecided"})),
            ("budget", json!({"choose": 2, "complete": true})),
        ] {
            let document = drafted(&format!("{form}&kind={kind}")).unwrap();
            assert_eq!(document["metadata"]["aegis"], expected, "{kind}");
        }
        let form = "title=Board&kind=approval&options=a%0Ab&seats=3&choose=0";
        assert_eq!(refused_fields(form), ["choose", "seats"]);
    }

    #[test]
    fn a_number_without_a_unit_is_a_percentage() {
        for (typed, expected) in [
            ("1", json!("1/100")),
            ("50,1", json!("501/1000")),
            ("> 50", json!("500000001/1000000000")),
            ("0.6", json!(0.6)),
            ("2/3", json!("2/3")),
        ] {
            assert_eq!(share(typed), Some(expected), "{typed}");
        }
    }

    #[test]
    fn numbers_can_have_arabic_digits() {
        let latin = "title=Tea&quorum=50%25&threshold=66.7&rounds=2&every=2&unit=weeks&times=10";
        let arabic = "title=Tea&quorum=٥٠٪&threshold=٦٦٫٧&rounds=٢&every=۲&unit=weeks&times=١٠";
        assert_eq!(drafted(arabic).unwrap(), drafted(latin).unwrap());
    }

    #[test]
    fn a_series_follows_the_time_zone_of_the_browser() {
        let zone_of = |unit: &str, zone: &Value| {
            let zone = form_urlencoded::byte_serialize(zone.to_string().as_bytes()).collect::<String>();
            let document = drafted(&format!("title=Tea&every=1&unit={unit}&times=3&time-zone={zone}"));
            document.unwrap()["metadata"]["aegis"]["time_zone"].clone()
        };
        let tokyo = json!({"name": "Asia/Tokyo", "offset_minutes": 540, "changes": []});
        assert_eq!(zone_of("months", &tokyo), tokyo);
        assert_eq!(zone_of("hours", &tokyo), Value::Null);
        for (name, offset) in [("UTC", 0), ("<b>", 60)] {
            let zone = json!({"name": name, "offset_minutes": offset});
            assert_eq!(zone_of("months", &zone), Value::Null);
        }
    }

    #[test]
    fn a_hold_without_a_unit_is_in_days() {
        for (hold, hold_s) in [("3", 259_200), ("12+hours", 43_200)] {
            let document = drafted(&format!("title=Tea&absent=10&hold={hold}")).unwrap();
            assert_eq!(document["metadata"]["aegis"], json!({"absent": "0.1", "hold_s": hold_s}));
        }
        let form = "title=Tea&absent=some&hold=7&results=at_end";
        assert_eq!(refused_fields(form), ["absent", "hold", "results"]);
    }

    #[test]
    fn a_time_has_the_offset_of_its_own_day() {
        let form = "title=Tea&start=later&opens=2027-03-27T20:00&period=until&closes=2027-03-28T20:00";
        let document = drafted(form).unwrap();
        let opens = &document["metadata"]["aegis"]["opens_at"];
        assert_eq!(opens, "2027-03-27T19:00:00Z");
        assert_eq!(document["voting_deadline"], "2027-03-28T18:00:00Z");
        let document = drafted(&format!("{form}&closes-instant=2027-03-29T00:00:00.000Z"));
        assert_eq!(document.unwrap()["voting_deadline"], "2027-03-29T00:00:00Z");
    }

    #[test]
    fn the_names_of_options_are_only_where_an_erasure_reaches_them() {
        let document = drafted("title=Chair&kind=ranking&options=Zoe+Lee%0A%0A%E5%B1%B1").unwrap();
        assert_eq!(document["options"], json!(["option-01", "option-02"]));
        let content = json!({"alternatives": ["Zoe Lee", "山"]});
        assert_eq!(document["content"], content);
    }

    #[test]
    fn a_budget_takes_its_currency_from_the_sums() {
        let form = "title=Yard&kind=budget&budget=4.000&options=Trees+1+500%0ARoof+3000+€";
        let document = drafted(form).unwrap();
        let options = json!([{"id": "option-01", "cost": 1_500}, {"id": "option-02", "cost": 3_000}]);
        assert_eq!(document["options"], options);
        assert_eq!(document["budget"], 4_000);
        assert_eq!(document["content"]["currency"], "€");
        assert_eq!(refused_fields(&format!("{form}&currency=$")), ["currency"]);
    }

    #[test]
    fn an_error_names_its_line() {
        let form = "title=Yard&kind=budget&budget=90&options=%0ABench+60%0A%0ATrees+12.50%0ABench+7%0ARoof+100";
        let errors = drafted(form).unwrap_err().into_iter();
        let lines: Vec<_> = errors.map(|error| error.text.to_string()[..6].to_owned()).collect();
        assert_eq!(lines, ["Line 4", "Line 5", "Line 6"]);
    }

    #[test]
    fn no_setting_is_dropped_in_silence() {
        assert_eq!(refused_fields("title=Tea&unit=days&times=3"), ["every"]);
        let form = format!("title=Tea{}&results=secret", "&who=a".repeat(50_000));
        assert_eq!(refused_fields(&form), ["electors"]);
        let form = format!("title=Tea&kind=ranking&options={}", "a%0A".repeat(50_000));
        assert_eq!(refused_fields(&form), ["options"]);
    }

    #[test]
    fn all_errors_are_reported_at_once() {
        let form = "kind=ranking&options=a&period=until&closes=2026-01-01T00:00&who=ann&group=board&category=critical\
                    &quorum=150%25&results=secret";
        let expected = ["title", "options", "closes", "electors", "category", "quorum", "results"];
        assert_eq!(refused_fields(form), expected);
        let form =
            "title=Tea&start=later&opens=2027-02-02T00:00&period=until&closes=2027-02-01T00:00&every=1&unit=days";
        assert_eq!(refused_fields(form), ["closes", "times", "period"]);
    }
}

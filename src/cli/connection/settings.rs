//! The flags of `aegis propose` for settings that need a newer cluster level.

use aegis_answers::proposals::DraftSettings;
use aegis_client::Client;
use aegis_explain::time::{local, parse_moment};
use aegis_ledger::{AnswerVisibility, Interval};
use clap::Args;
use jiff::{Span, Timestamp};

use crate::terminal::failure::{Exit, Failure};

/// The first cluster level that supports these settings.
const LEVEL: u32 = 3;
/// The first cluster level that supports secret votes.
const SECRET_LEVEL: u32 = 5;

/// The flags of `aegis propose` that become `metadata.aegis` of the proposal's document.
#[derive(Debug, Default, Args)]
pub(crate) struct SettingFlags {
    /// Open voting at this time, like 2027-01-04T09:00+01:00; --period is counted from then
    #[arg(long, value_name = "TIME", conflicts_with = "open", value_parser = parse_moment, hide_short_help = true)]
    opens: Option<Timestamp>,
    /// Hide how people voted, and the count, until voting has ended
    #[arg(long, hide_short_help = true)]
    hide_results: bool,
    /// Encrypt the ballots, so that only their sum is ever decrypted. This is an experiment, and the proofs are not yet
    /// reviewed; see docs/secret-ballots.md
    #[arg(long, conflicts_with_all = ["hide_results", "every"], hide_short_help = true)]
    secret: bool,
    /// Start a new vote on the same text at this interval, like 1w, 14d or 1mo; needs --times or --until
    #[arg(long, value_name = "INTERVAL", requires = "end_of_series", value_parser = parse_interval, hide_short_help = true)]
    every: Option<Interval>,
    /// With --every: how many votes there are, including the first
    #[arg(
        long,
        value_name = "N",
        requires = "every",
        group = "end_of_series",
        hide_short_help = true
    )]
    times: Option<u32>,
    /// With --every: the latest time at which a vote can open
    #[arg(long, value_name = "TIME", requires = "every", group = "end_of_series", value_parser = parse_moment,
    hide_short_help = true)]
    until: Option<Timestamp>,
}

impl SettingFlags {
    pub(crate) const fn settings(&self) -> DraftSettings {
        DraftSettings {
            opens_at: self.opens,
            results: match (self.secret, self.hide_results) {
                (true, _) => AnswerVisibility::Secret,
                (false, true) => AnswerVisibility::AtEnd,
                (false, false) => AnswerVisibility::Always,
            },
            every: self.every,
            times: self.times,
            until: self.until,
        }
    }

    /// Fails if the cluster would ignore the settings.
    pub(crate) async fn check_level(&self, client: &Client) -> Result<(), Failure> {
        if self.settings().metadata().is_none() {
            return Ok(());
        }
        let status = client.status().await?.value;
        let level = status.level()?.number;
        if self.secret && level < SECRET_LEVEL {
            return Err(Failure::say(
                Exit::Failed,
                format_args!(
                    "the cluster is at level {level}, but --secret needs level {SECRET_LEVEL} or later \
                     (`aegis status` shows the level)"
                ),
            ));
        }
        if level >= LEVEL {
            return Ok(());
        }
        Err(Failure::say(
            Exit::Failed,
            format_args!(
                "the cluster is at level {level} and would ignore --opens, --hide-results and --every, which need \
                 level {LEVEL} or later (`aegis status` shows the level)"
            ),
        ))
    }

    pub(crate) const fn is_secret(&self) -> bool {
        self.secret
    }

    /// Says in the author's own time zone when voting opens.
    pub(crate) fn describe_opening(&self) -> Option<String> {
        let opens = self.opens?;
        Some(format!("voting opens by itself at {}", local(opens)))
    }
}

/// Parses the time between two votes: a number with a single unit, like 14d.
fn parse_interval(text: &str) -> Result<Interval, String> {
    let span: Option<Span> = text.parse().ok();
    let parts = span.map_or([0; 6], |span| {
        [
            span.get_years().into(),
            span.get_months().into(),
            span.get_weeks().into(),
            span.get_days().into(),
            span.get_hours().into(),
            span.get_minutes(),
        ]
    });
    let interval = match parts.map(|count: i64| u32::try_from(count).ok()) {
        [Some(years), Some(0), Some(0), Some(0), Some(0), Some(0)] => {
            years.checked_mul(12).map(Interval::Months)
        }
        [Some(0), Some(months), Some(0), Some(0), Some(0), Some(0)] => {
            Some(Interval::Months(months))
        }
        [Some(0), Some(0), Some(weeks), Some(0), Some(0), Some(0)] => Some(Interval::Weeks(weeks)),
        [Some(0), Some(0), Some(0), Some(days), Some(0), Some(0)] => Some(Interval::Days(days)),
        [Some(0), Some(0), Some(0), Some(0), Some(hours), Some(0)] => Some(Interval::Hours(hours)),
        [Some(0), Some(0), Some(0), Some(0), Some(0), Some(minutes)] => {
            Some(Interval::Minutes(minutes))
        }
        _ => None,
    };
    let is_rounded = span.is_some_and(|span| span.get_seconds() != 0);
    let interval = interval.filter(|_| parts != [0; 6] && !is_rounded);
    interval.ok_or_else(|| "write it like 1w, 14d, 12h or 1mo".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_interval_has_a_single_unit() {
        for (text, expected) in [
            ("1w", Interval::Weeks(1)),
            ("14d", Interval::Days(14)),
            ("1 month", Interval::Months(1)),
            ("2y", Interval::Months(24)),
            ("90m", Interval::Minutes(90)),
            ("12h", Interval::Hours(12)),
        ] {
            assert_eq!(parse_interval(text), Ok(expected), "{text}");
        }
        for text in ["", "weekly", "0d", "-1w", "1w 1d", "30s", "1m 30s"] {
            assert!(parse_interval(text).is_err(), "{text}");
        }
    }
}

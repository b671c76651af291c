//! Defines the options that several commands have, apart from the global ones.

use std::env;
use std::ops::RangeInclusive;

use aegis_explain::time::parse_seconds;
use aegis_ledger::RuleSet;
use clap::Arg;
use clap::builder::{PossibleValuesParser, TypedValueParser};

const GENESIS_VARIABLE: &str = "AEGIS_GENESIS";
const DAY_S: u64 = 86_400;

/// A command calls these methods in `#[arg(...)]`, and adds its own help text.
pub(crate) trait SharedOption {
    /// Defines `--genesis`. An empty variable counts as unset.
    fn genesis(self) -> Self;

    /// Defines a duration with units. A bare number means seconds.
    fn seconds(self, range: RangeInclusive<u64>) -> Self;
}

pub(crate) fn rule_set() -> impl TypedValueParser<Value = RuleSet> {
    let named = |word: String| RuleSet::ALL.into_iter().find(|rules| rules.as_str() == word).ok_or("unknown rules");
    PossibleValuesParser::new(RuleSet::ALL.map(RuleSet::as_str)).try_map(named)
}

impl SharedOption for Arg {
    fn genesis(self) -> Self {
        let option = self.long("genesis").value_name("FILE");
        match env::var_os(GENESIS_VARIABLE) {
            Some(path) if path.is_empty() => option,
            _ => option.env(GENESIS_VARIABLE),
        }
    }

    fn seconds(self, range: RangeInclusive<u64>) -> Self {
        let (least, most) = (*range.start(), *range.end());
        let parse = move |text: &str| match parse_seconds(text)? {
            seconds if range.contains(&seconds) => Ok(seconds),
            _ => Err(format!("it must be from {least} to {most} seconds")),
        };
        self.value_name("DURATION").value_parser(parse)
    }
}

/// Parses a duration with units. A bare number means days.
pub(crate) fn parse_days(text: &str) -> Result<u32, String> {
    let days = text.parse().ok().or_else(|| {
        let seconds = parse_seconds(text).ok()?;
        seconds.is_multiple_of(DAY_S).then_some(seconds / DAY_S)
    });
    days.and_then(|days| days.try_into().ok()).ok_or_else(|| "write it in whole days, like 30, 30d or 4w".to_owned())
}

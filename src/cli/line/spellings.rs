//! Translates other spellings of a command before clap reads the line, so that help and completions know only one.

use std::ffi::OsString;
use std::ops::Range;

use clap::{Args as _, Command};

use crate::connection::context::Global;
use crate::connection::orders::OrderSigner;

type Spelling = (&'static str, &'static str);

/// The words that people try first. A line can need two rows, in this order.
pub(crate) const SYNONYMS: &[Spelling] = &[
    ("agents", "agent"),
    ("approvals", "approval"),
    ("delegations", "delegation"),
    ("drafts", "draft"),
    ("erasures", "erasure"),
    ("meetings", "meeting"),
    ("proposals", "proposal"),
    ("signers", "signer"),
    ("spaces", "space"),
    ("tokens", "token"),
    ("policies", "policy"),
    ("agent add", "agent register"),
    ("agent create", "agent register"),
    ("agent delete", "agent remove"),
    ("delegate", "delegation create"),
    ("snapshot create", "snapshot save"),
    ("snapshot show", "snapshot status"),
    ("version", "--version"),
    // `--through` runs this on the machines of nodes.
    ("folder", "cluster folder"),
];

pub(crate) fn translate(mut words: Vec<OsString>) -> Vec<OsString> {
    let options = LeadingOptions::new();
    for spelling in SYNONYMS {
        if let Some(translated) = options.replace(&words, *spelling) {
            words = translated;
        }
    }
    words
}

/// Returns the words at the beginning of a line that can name a command.
pub(super) fn command_words(words: &[OsString]) -> impl Iterator<Item = &OsString> {
    let options = LeadingOptions::new();
    let first = options.first_command(words);
    std::iter::successors(Some(first), move |at| Some(options.skip(words, at + 1))).map_while(|at| words.get(at))
}

/// The options that can stand before or between the words of a command.
struct LeadingOptions(Command);

impl LeadingOptions {
    fn new() -> Self {
        Self(OrderSigner::augment_args(Global::augment_args(Command::new("aegis"))))
    }

    /// Returns the name of the option at a position, and the positions of its words.
    fn option_at(&self, words: &[OsString], at: usize) -> Option<(&str, Range<usize>)> {
        let word = words.get(at)?.to_string_lossy();
        let (option, has_value) = match word.strip_prefix("--") {
            Some(long) => {
                (self.0.get_arguments().find(|it| it.get_long() == long.split('=').next())?, long.contains('='))
            }
            None => {
                let mut letters = word.strip_prefix('-')?.chars();
                loop {
                    let letter = letters.next()?;
                    let option = self.0.get_arguments().find(|it| it.get_short() == Some(letter))?;
                    let has_more = !letters.as_str().is_empty();
                    if option.get_action().takes_values() || !has_more {
                        break (option, has_more);
                    }
                }
            }
        };
        let needs_value = option.get_action().takes_values() && !has_value;
        Some((option.get_id().as_str(), at..at + 1 + usize::from(needs_value)))
    }

    fn options_from(&self, words: &[OsString], at: usize) -> impl Iterator<Item = (&str, Range<usize>)> {
        std::iter::successors(self.option_at(words, at), |(_, last)| self.option_at(words, last.end))
    }

    fn skip(&self, words: &[OsString], at: usize) -> usize {
        self.options_from(words, at).last().map_or(at, |(_, last)| last.end)
    }

    fn first_command(&self, words: &[OsString]) -> usize {
        let at = self.skip(words, 1);
        at + usize::from(is_help(words, at))
    }

    fn replace(&self, words: &[OsString], (old, new): Spelling) -> Option<Vec<OsString>> {
        let first = self.first_command(words);
        let (noun, verb) = old.split_once(' ').map_or((old, None), |(noun, verb)| (noun, Some(verb)));
        words.get(first).filter(|word| *word == noun)?;
        let mut line = words[..first].to_vec();
        line.extend(new.split(' ').map(OsString::from));
        let mut last = first;
        if let Some(verb) = verb {
            last = self.skip(words, first + 1);
            if is_help(words, last) {
                line.push("--help".into());
                last += 1;
            }
            words.get(last).filter(|word| *word == verb)?;
            // The new noun may lack the options of the old one, so they follow the verb. An option that is there already wins.
            let rest = (last..words.len()).take_while(|at| words[*at] != "--");
            let later = Vec::from_iter(rest.filter_map(|at| Some(self.option_at(words, at)?.0)));
            for (_, option) in self.options_from(words, first + 1).filter(|(name, _)| !later.contains(name)) {
                line.extend_from_slice(&words[option]);
            }
        }
        line.extend_from_slice(&words[last + 1..]);
        Some(line)
    }
}

fn is_help(words: &[OsString], at: usize) -> bool {
    words.get(at).is_some_and(|word| word == "help")
}

//! Translates other spellings of a command before clap reads the line, so that help and completions know only one.

use std::ffi::OsString;
use std::ops::Range;

use clap::{Args as _, Command};

use crate::connection::context::Global;
use crate::connection::orders::OrderSigner;

type Spelling = (&'static str, &'static str);

/// The names that released versions had. They work for good, and print no warning.
pub(crate) const RELEASED: &[Spelling] = &[
    ("act accept-proxy", "meeting accept-proxy"),
    ("act allow-any-approvers", "approval allow-any-approvers"),
    ("act allow-secret-votes", "policy allow-secret-votes"),
    ("act allow-signers", "signer allow"),
    ("act appeal", "proposal appeal create"),
    ("act appoint-operator", "agent appoint-operator"),
    ("act attend", "meeting attend"),
    ("act call-last", "meeting close-vote"),
    ("act cancel-vote", "meeting cancel-vote"),
    ("act decide", "proposal appeal decide"),
    ("act delegate", "delegation create"),
    ("act delegations", "delegation list"),
    ("act detect", "analysis detect"),
    ("act dismiss-operator", "agent dismiss-operator"),
    ("act draft-minutes", "meeting draft-minutes"),
    ("act end-approval-rule", "approval delete-rule"),
    ("act end-meeting", "meeting end"),
    ("act end-tiers", "policy delete-tiers"),
    ("act erase-proposal", "erasure erase-proposal"),
    ("act erase-texts", "erasure erase-texts"),
    ("act erasures", "erasure list"),
    ("act give-notice", "meeting give-notice"),
    ("act give-proxy", "meeting give-proxy"),
    ("act hear", "proposal appeal hear"),
    ("act install-policy", "policy install"),
    ("act judge", "analysis judge"),
    ("act name-deciders", "cluster name-deciders"),
    ("act open-vote", "meeting open-vote"),
    ("act plan-meeting", "meeting create"),
    ("act record-lot", "meeting record-lot"),
    ("act record-override", "approval send-override"),
    ("act refuse-deciders", "cluster refuse-deciders"),
    ("act refuse-key", "agent refuse-key"),
    ("act rename-agent", "agent rename"),
    ("act rename-space", "space rename"),
    ("act report", "proposal report"),
    ("act request-signature", "signer request-signature"),
    ("act require-approval-rules", "approval require-rules"),
    ("act require-open-votes", "policy require-open-votes"),
    ("act require-signed-requests", "approval require-signed-requests"),
    ("act reset-reputations", "agent reset-reputations"),
    ("act resume", "proposal resume"),
    ("act resume-erasure", "erasure resume"),
    ("act review", "proposal appeal review"),
    ("act revoke", "delegation revoke"),
    ("act revoke-all", "delegation revoke-all"),
    ("act revoke-invitation", "registrar revoke-invitation"),
    ("act revoke-request", "signer revoke-request"),
    ("act rule", "proposal arbitrate"),
    ("act set-approval-rule", "approval set-rule"),
    ("act set-ballot-retention", "erasure set-ballot-retention"),
    ("act set-retention", "erasure set-retention"),
    ("act set-tiers", "policy set-tiers"),
    ("act sign-minutes", "meeting sign-minutes"),
    ("act stake", "agent report-stake"),
    ("act suspend-erasure", "erasure suspend"),
    ("act tiers", "policy tiers"),
    ("act verify", "proposal confirm-outcome"),
    ("act withdraw-erasure", "erasure withdraw"),
    ("advice", "proposal advice"),
    ("agent end-key", "agent revoke-key"),
    ("agent token", "token create"),
    ("analyser", "analysis reasons"),
    ("approvals", "approval"),
    ("autopilot", "cluster autopilot"),
    ("ballot", "proposal ballot"),
    ("checkpoint", "audit checkpoint"),
    ("comment", "proposal comment"),
    ("config", "cluster config"),
    ("count", "election count"),
    ("draft new", "draft create"),
    ("folder", "cluster folder"),
    ("import election", "election import"),
    ("import preflib", "election import"),
    ("proposals", "proposal"),
    ("seal", "signer request"),
    ("shared get", "shared show"),
    ("shared new", "shared create"),
    ("signer end", "signer delete"),
    ("token end", "token revoke"),
    ("token issue", "token create"),
];

/// The words that people try first. A line can need two rows, in this order.
pub(crate) const SYNONYMS: &[Spelling] = &[
    ("agents", "agent"),
    ("delegations", "delegation"),
    ("drafts", "draft"),
    ("erasures", "erasure"),
    ("meetings", "meeting"),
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
];

pub(crate) fn translate(mut words: Vec<OsString>) -> Vec<OsString> {
    let options = LeadingOptions::new();
    for spelling in SYNONYMS.iter().chain(RELEASED) {
        if let Some(translated) = options.replace(&words, *spelling) {
            words = translated;
        }
    }
    words
}

/// If a line begins with a released group that is gone, like `act`, returns a command whose help has the new names.
pub(super) fn former_group(aegis: &Command, words: &[OsString]) -> Option<Command> {
    let name = words.get(LeadingOptions::new().first_command(words))?.to_str()?;
    let moved = RELEASED.iter().filter_map(|(old, new)| {
        let verb = old.strip_prefix(name)?.strip_prefix(' ')?;
        Some(Command::new(verb).about(format!("aegis {new}")))
    });
    let group = Command::new(name.to_owned())
        .about("These commands still work, but have new names")
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands(moved);
    (group.has_subcommands() && aegis.find_subcommand(name).is_none()).then_some(group)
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

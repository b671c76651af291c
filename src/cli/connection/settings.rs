//! The flags of `aegis propose` that hide the ballots.

use aegis_answers::proposals::DraftSettings;
use aegis_ledger::AnswerVisibility;
use clap::Args;

/// The flags of `aegis propose` that become `metadata.aegis` of the proposal's document.
#[derive(Debug, Default, Args)]
pub(crate) struct SettingFlags {
    /// Hide how people voted, and the count, until voting has ended
    #[arg(long, hide_short_help = true)]
    hide_results: bool,
    /// Encrypt the ballots, so that only their sum is ever decrypted. This is an experiment, and the proofs are not yet
    /// reviewed; see docs/secret-ballots.md
    #[arg(long, conflicts_with_all = ["hide_results", "every"], hide_short_help = true)]
    secret: bool,
}

impl SettingFlags {
    /// Adds these flags to the settings of the schedule.
    pub(crate) fn settings(&self, schedule: DraftSettings) -> DraftSettings {
        DraftSettings {
            results: match (self.secret, self.hide_results) {
                (true, _) => AnswerVisibility::Secret,
                (false, true) => AnswerVisibility::AtEnd,
                (false, false) => AnswerVisibility::Always,
            },
            ..schedule
        }
    }

    pub(crate) const fn is_secret(&self) -> bool {
        self.secret
    }
}

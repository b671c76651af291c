//! The flags of `aegis propose` for settings that need a newer cluster level.

use aegis_answers::proposals::DraftSettings;
use aegis_client::Client;
use aegis_ledger::{AnswerVisibility, Level};
use clap::Args;

use crate::terminal::failure::{Exit, Failure};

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

    /// Fails if the cluster would ignore the settings.
    pub(crate) async fn check_level(&self, client: &Client, settings: &DraftSettings) -> Result<(), Failure> {
        if settings.metadata().is_none() {
            return Ok(());
        }
        let status = client.status().await?.value;
        let level = status.level()?.number;
        if self.secret && !Level::reported(level).has_secret_votes() {
            return Err(Failure::say(
                Exit::Failed,
                format_args!(
                    "the cluster is at level {level}, but --secret needs level {} or later \
                     (`aegis status` shows the level)",
                    Level::first(Level::has_secret_votes)
                ),
            ));
        }
        if settings.time_zone.is_some() && !Level::reported(level).has_counting_settings() {
            return Err(Failure::say(
                Exit::Failed,
                format_args!(
                    "the cluster is at level {level}, but votes keep their local time only from level {} on; leave the \
                     time zone out, and give --opens with an offset like +01:00",
                    Level::first(Level::has_counting_settings)
                ),
            ));
        }
        if Level::reported(level).reads_settings() {
            return Ok(());
        }
        Err(Failure::say(
            Exit::Failed,
            format_args!(
                "the cluster is at level {level} and would ignore --opens, --hide-results and --every, which need \
                 level {} or later (`aegis status` shows the level)",
                Level::first(Level::reads_settings)
            ),
        ))
    }

    pub(crate) const fn is_secret(&self) -> bool {
        self.secret
    }
}

//! Checks whether the ledger waits for a seat's contribution to a secret vote or to a threshold signature.

use aegis_crypto::Signatures;

use crate::entry::Command;
use crate::secret::{awaits_decryption, awaits_message};
use crate::signers::ContributionReader;
use crate::tables::{Archive, ArchiveError, CoreRecord, Genesis, Record, outcome_of};

/// Returns true if the command is a valid contribution that the ledger waits for. It is false for everything that an
/// honest leader cannot get into the tables, so nobody can make such a leader look faulty.
#[expect(clippy::wildcard_enum_match_arm, reason = "it changes no table, and blames no leader for a new command")]
pub fn awaits_contribution(archive: &dyn Archive, genesis: &Genesis, command: &Command) -> Result<bool, ArchiveError> {
    match command {
        Command::JointKey(message) => awaits_message(archive, genesis, message),
        Command::Decrypt { proposal, partial_decryption } => awaits_decryption(archive, *proposal, partial_decryption),
        Command::Sign(message) => {
            let core = CoreRecord::read(archive, ())?.unwrap_or_default();
            let reader = ContributionReader {
                archive,
                trust: genesis.trust(),
                signatures: &Signatures::default(),
                now: core.time,
                level: core.level,
            };
            Ok(outcome_of(reader.effect_of(message))?.is_ok_and(|effect| !effect.is_empty()))
        }
        _ => Ok(false),
    }
}

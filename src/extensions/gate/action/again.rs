//! Prepares a command that was approved for a later run, and checks that it is still the command that approvers saw.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use aegis_answers::plain;

use super::{ANY_MACHINE, Action, CommandDescription, CommandRequest, CommandStart, machine, user};
use crate::environment::Environment;
use crate::error::ActionError;

impl Action {
    /// Prepares an approved command once more. `bound` has the files that `--bind` named, and `folder` is the current
    /// folder.
    pub(crate) fn again(approved: &CommandDescription, bound: &[PathBuf], folder: &Path) -> Result<Self, ActionError> {
        let on_any_machine = approved.machine == ANY_MACHINE;
        approved.check_place(on_any_machine, folder)?;
        let words = [std::slice::from_ref(&approved.program), &approved.arguments].concat();
        let secret = &approved.secret_environment;
        let action = Self::prepare(CommandRequest {
            words: &words,
            folder,
            bound,
            environment: &Environment::again(&approved.environment, secret)?,
            copies_program: approved.private_copy,
            start: CommandStart::Later { on_any_machine },
        })?;
        let changes = approved.changes(&action.shown);
        if changes.is_empty() { Ok(action) } else { Err(ActionError::Changed(changes.join("; "))) }
    }
}

impl CommandDescription {
    /// Fails unless this is the machine, the user and the folder that approvers saw.
    fn check_place(&self, on_any_machine: bool, folder: &Path) -> Result<(), ActionError> {
        let (machine, user) = (machine()?, user());
        let wrong = if !on_any_machine && self.machine != machine {
            let approved = plain(&self.machine);
            format!(
                "the command was approved for the machine {approved}, but this is {machine}; ask again with \
                 --any-machine"
            )
        } else if self.user != user {
            let approved = plain(&self.user);
            format!("the command was approved for the user {approved}, but you are {user}")
        } else if Path::new(&self.folder) != folder {
            // A pipeline may have checked out another commit in the approved folder since.
            let (approved, folder) = (plain(&self.folder), folder.display());
            format!("the command was approved for the folder {approved}, but you are in {folder}")
        } else {
            return Ok(());
        };
        Err(ActionError::Changed(wrong))
    }

    /// Describes each file that differs from what approvers saw.
    fn changes(&self, now: &Self) -> Vec<String> {
        let names: BTreeSet<_> = self.files.keys().chain(now.files.keys()).collect();
        let changes = names.into_iter().filter_map(|name| {
            if self.files.get(name) != now.files.get(name) {
                return Some(format!("{} has changed since it was approved", plain(name)));
            }
            let is_moved = self.found_at.get(name) != now.found_at.get(name);
            is_moved.then(|| format!("{} is now at another path than when it was approved", plain(name)))
        });
        changes.collect()
    }
}

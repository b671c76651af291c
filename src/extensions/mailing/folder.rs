//! The files that all spaces share.

use std::path::{Path, PathBuf};

use aegis_files::secret;
use aegis_files::state::{self, StateError};
use aegis_ledger::{AgentId, DEFAULT_SPACE, SpaceId};
use zeroize::Zeroizing;

use crate::files::{create_parents, names_in};
use crate::links::{MailLinks, MailboxTag};
use crate::space::SpaceMail;

const URL: &str = "url";
const SECRET: &str = "secret";
const SPACES: &str = "spaces";

/// A registrar's folder for mail. It need not exist yet.
#[derive(Clone, Debug)]
pub struct MailFolder(PathBuf);

impl MailFolder {
    pub fn of_registrar(dir: &Path) -> Self {
        Self(dir.join("mail"))
    }

    /// Records the URL to which links lead, and creates their secret unless there is one.
    pub fn prepare(&self, registrar_url: &str) -> Result<(), StateError> {
        let file = self.0.join(SECRET);
        create_parents(&file)?;
        if secret::read_if_there(&file)?.is_none() {
            let mut drawn = Zeroizing::new([0; 32]);
            getrandom::fill(&mut *drawn).map_err(StateError::at(&file))?;
            secret::replace(&file, &Zeroizing::new(hex::encode(drawn.as_slice())))?;
        }
        Ok(secret::replace(&self.0.join(URL), registrar_url)?)
    }

    /// Whether a registrar has called [`prepare`](Self::prepare).
    pub fn is_prepared(&self) -> bool {
        self.0.join(URL).exists()
    }

    pub fn links(&self) -> Result<MailLinks, StateError> {
        Ok(MailLinks {
            registrar_url: secret::read(&self.0.join(URL))?.to_string(),
            secret: secret::read(&self.0.join(SECRET))?,
        })
    }

    /// The files of a space. `None` stands for the space `default`.
    pub fn space(&self, id: Option<SpaceId>) -> SpaceMail {
        let name = id.as_ref().map_or(DEFAULT_SPACE, SpaceId::as_str);
        let folder = self.0.join(SPACES).join(name);
        SpaceMail { id, folder }
    }

    pub fn space_of(&self, member: &AgentId) -> SpaceMail {
        self.space(member.space())
    }

    /// All spaces for which mail is enabled, or once was.
    pub fn spaces(&self) -> Result<Vec<SpaceMail>, StateError> {
        let ids = names_in(&self.0.join(SPACES), |name| match name {
            DEFAULT_SPACE => Some(None),
            id => id.parse().ok().map(Some),
        })?;
        Ok(ids.into_iter().map(|id| self.space(id)).collect())
    }

    fn block_file(&self, mailbox: MailboxTag) -> PathBuf {
        self.0.join("blocked").join(mailbox.to_string())
    }

    /// Whether a mailbox has got an invitation or confirmation that nobody has answered, or has unsubscribed.
    pub fn is_blocked(&self, mailbox: MailboxTag) -> Result<bool, StateError> {
        let file = self.block_file(mailbox);
        file.try_exists().map_err(StateError::at(&file))
    }

    pub fn block(&self, mailbox: MailboxTag) -> Result<(), StateError> {
        let file = self.block_file(mailbox);
        create_parents(&file)?;
        Ok(secret::replace(&file, "")?)
    }

    pub fn unblock(&self, mailbox: MailboxTag) -> Result<(), StateError> {
        state::remove(&self.block_file(mailbox))
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::os::unix::fs::PermissionsExt as _;

    use aegis_language::Language;

    use super::*;
    use crate::outbox::{MailPurpose, QueuedMail, QueuedName};
    use crate::space::MailSubscription;

    /// Lists all files with their content, and checks that nobody else may read them.
    fn files(root: &Path, folder: &Path, found: &mut Vec<String>) {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            let mode = path.metadata().unwrap().permissions().mode();
            assert_eq!(mode & 0o077, 0, "{}", path.display());
            match fs::read_to_string(&path) {
                Ok(text) => found.push(format!("{} {text}", path.strip_prefix(root).unwrap().display())),
                Err(_) => files(root, &path, found),
            }
        }
    }

    #[test]
    fn the_files_are_private_and_keep_their_format() {
        let dir = tempfile::tempdir().unwrap();
        let folder = MailFolder::of_registrar(dir.path());
        assert!(!folder.is_prepared() && folder.spaces().unwrap().is_empty());
        let member: AgentId = "ann".parse().unwrap();
        let to: crate::MailAddress = "ann@example.org".parse().unwrap();
        folder.prepare("https://old.example.org").unwrap();
        let tag = folder.links().unwrap().tag(&to);
        folder.prepare("https://example.org").unwrap();
        assert_eq!(folder.links().unwrap().tag(&to), tag);

        let space = folder.space_of(&member);
        space.set_limit(50).unwrap();
        let subscription =
            MailSubscription { confirmed: Some(to.clone()), confirmed_at: 7, ..MailSubscription::default() };
        space.save(&member, &subscription).unwrap();
        let mail = QueuedMail {
            member: member.clone(),
            until: 9,
            purpose: MailPurpose::Confirmation { to },
            language: Language::ENGLISH,
        };
        let name = QueuedName::First(tag);
        space.outbox().put(&name, &mail).unwrap();
        folder.block(tag).unwrap();

        let mut found = Vec::new();
        files(&folder.0, dir.path(), &mut found);
        found.retain(|file| !file.starts_with(SECRET));
        found.sort();
        let expected = format!(
            r#"blocked/{tag} |spaces/default/limit 50|spaces/default/members/616e6e {{"confirmed":"ann@example.org","confirmed_at":7,"pending":null,"entered_at":[]}}|spaces/default/outbox/{tag}.first {{"member":"ann","until":9,"purpose":{{"confirmation":{{"to":"ann@example.org"}}}}}}|url https://example.org"#
        );
        assert_eq!(found.join("|"), expected);
        let space = folder.spaces().unwrap().remove(0);
        assert_eq!(space.members().unwrap(), [member]);
        assert_eq!(space.outbox().names().unwrap(), [name]);
    }
}

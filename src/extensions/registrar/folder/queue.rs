//! Requests to join without an invitation, and the waiting keys of members. Each is a file until it is decided.
//!
//! A file is named by the thumbprint of the requester's key, so a repeated request is the same request.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use aegis_client::others::with_causes;
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Digest, Kid};
use aegis_files::secret::{self, SecretError};
use aegis_files::state::{self, StateError};
use aegis_language::{Text, ToText, t};
use aegis_ledger::AgentId;
use aegis_mailing::MailFolder;
use serde::{Deserialize, Serialize};

use crate::folder::invitees::Invitees;
use crate::folder::key_notes::KeyNotes;
use crate::folder::{files_of_kind, kids_of_files};
use crate::invitation::Invitation;

/// The most pending requests to join, and the most waiting keys of members.
const WAITING_MAX: usize = 1_000;
/// How long an invitation is valid that answers a request.
const APPROVED_FOR: Duration = Duration::from_secs(30 * 86_400);
const REQUEST: &str = "request";
const REFUSED: &str = "refused";
const INVITATION: &str = "invitation";
/// The kind of a file with the key that has opened a replacement link. The link's digest names it.
const CLAIMED: &str = "claimed";
/// The file with the registrar's public URL.
const ADDRESS: &str = "address";

/// A request to join, as the requester described it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct JoinRequest {
    /// The display name.
    pub name: String,
    pub r#type: AgentType,
    /// Set if the key is for another device of a member.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub device: Option<DeviceRequest>,
}

/// A request for another key of a member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeviceRequest {
    pub agent: AgentId,
    /// The time from which the registrar approves the key, in Unix seconds.
    pub(crate) from: i64,
    /// The registration for the registrar to attest, signed with the new key.
    pub(crate) proof: String,
    /// The member's key that asked for the new one. Released versions did not store it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) added_by: Option<Kid>,
    /// Set if an owner asked for the key, and not the member.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replacement: Option<ReplacementLink>,
}

impl JoinRequest {
    /// The invitation that approves the request of a new agent. Only its key can use it.
    pub fn invitation(self, kid: Kid, cluster_id: Digest, id: AgentId) -> Invitation {
        Invitation { kid: Some(kid), ..Invitation::new(cluster_id, id, self.name, self.r#type, APPROVED_FOR) }
    }

    pub(crate) fn of_device(device: DeviceRequest) -> Self {
        Self { name: device.agent.to_string(), r#type: AgentType::Human, device: Some(device) }
    }

    /// Whether this agent has made the request, for another device.
    pub(crate) fn is_device_of(&self, agent: &AgentId) -> bool {
        let device = self.device.as_ref();
        device.is_some_and(|device| device.agent == *agent && device.replacement.is_none())
    }
}

/// A request cannot be added, found or answered.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_text())]
pub enum QueueError {
    Full,
    Refused,
    UnknownRequest(Kid),
    #[error(transparent)]
    Secret(#[from] SecretError),
    #[error(transparent)]
    State(#[from] StateError),
}

impl ToText for QueueError {
    fn to_text(&self) -> Text {
        match self {
            Self::Full => t!("registrar-request-requests-pending", max = WAITING_MAX),
            Self::Refused => t!("registrar-operator-refused-your"),
            Self::UnknownRequest(kid) => {
                Text::untranslated(format_args!("there is no request to join with the key {kid}"))
            }
            Self::Secret(error) => Text::untranslated(with_causes(error)),
            Self::State(error) => Text::untranslated(with_causes(error)),
        }
    }
}

/// The link with which a waiting key came.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReplacementLink {
    pub(crate) digest: Digest,
    /// The owner who asked for the link.
    pub asked_by: AgentId,
}

/// The folder with the requests.
pub struct JoinQueue(PathBuf);

impl JoinQueue {
    /// Opens the queue in a folder, and creates the folder if it does not exist.
    pub fn open(folder: &Path) -> Result<Self, QueueError> {
        fs::create_dir_all(folder).map_err(StateError::at(folder))?;
        Ok(Self(folder.to_owned()))
    }

    pub(crate) fn mail_folder(&self) -> MailFolder {
        MailFolder::of_registrar(&self.0)
    }

    pub(crate) fn key_notes(&self) -> KeyNotes {
        KeyNotes(self.0.join("devices"))
    }

    fn file(&self, kid: &Kid, kind: &str) -> PathBuf {
        self.0.join(format!("{kid}.{kind}"))
    }

    /// Adds a request. A repeated request changes nothing.
    pub(crate) fn ask(&self, kid: &Kid, asking: &JoinRequest) -> Result<(), QueueError> {
        let file = self.file(kid, REQUEST);
        if file.exists() || self.invitation(kid)?.is_some() {
            return Ok(());
        }
        if self.file(kid, REFUSED).exists() {
            return Err(QueueError::Refused);
        }
        // Anybody can ask to join, which must not keep members from getting a recovery code.
        let mut waiting = self.waiting()?;
        waiting.retain(|(_, other)| other.device.is_some() == asking.device.is_some());
        if waiting.len() >= WAITING_MAX {
            return Err(QueueError::Full);
        }
        let text = serde_json::to_string(asking).expect("a request has only members that serialize");
        Ok(secret::create(&file, &text)?)
    }

    /// The pending requests, sorted by the thumbprints of their keys.
    pub fn waiting(&self) -> Result<Vec<(Kid, JoinRequest)>, QueueError> {
        let mut waiting = self.read_all(REQUEST)?;
        waiting.sort_by(|(a, _), (b, _)| a.as_str().cmp(b.as_str()));
        Ok(waiting)
    }

    fn read_all(&self, kind: &str) -> Result<Vec<(Kid, JoinRequest)>, QueueError> {
        let mut requests = Vec::new();
        for kid in kids_of_files(&self.0, kind)? {
            // An operator may have decided on the request since the folder was read.
            requests.extend(self.read(&kid, kind)?.map(|request| (kid, request)));
        }
        Ok(requests)
    }

    /// Deletes the refused keys of members whose waiting time ended before a time in Unix seconds.
    pub(crate) fn forget_refused_devices(&self, before: i64) -> Result<(), QueueError> {
        for (kid, request) in self.read_all(REFUSED)? {
            if request.device.is_some_and(|device| device.from < before) {
                state::remove(&self.file(&kid, REFUSED))?;
            }
        }
        Ok(())
    }

    /// The pending request of a key.
    pub fn asked(&self, kid: &Kid) -> Result<Option<JoinRequest>, QueueError> {
        self.read(kid, REQUEST)
    }

    /// The refused request of a key.
    pub(crate) fn refused(&self, kid: &Kid) -> Result<Option<JoinRequest>, QueueError> {
        self.read(kid, REFUSED)
    }

    fn read(&self, kid: &Kid, kind: &str) -> Result<Option<JoinRequest>, QueueError> {
        Ok(state::read_json(&self.file(kid, kind))?)
    }

    /// The request of a key that an operator can approve: a pending one, or a refused one that replaces no key.
    pub fn approvable(&self, kid: &Kid) -> Result<JoinRequest, QueueError> {
        let replaces = |device: &DeviceRequest| device.replacement.is_some();
        let refused = self.refused(kid)?.filter(|request| !request.device.as_ref().is_some_and(replaces));
        self.asked(kid)?.or(refused).ok_or(QueueError::UnknownRequest(*kid))
    }

    /// Answers a request with an invitation, even if it was refused before.
    pub fn invite(&self, kid: &Kid, invitation: &str) -> Result<(), QueueError> {
        secret::create(&self.file(kid, INVITATION), invitation)?;
        self.clear(kid)
    }

    /// Removes the request of a key, also a refused one.
    pub(crate) fn clear(&self, kid: &Kid) -> Result<(), QueueError> {
        for kind in [REQUEST, REFUSED] {
            state::remove(&self.file(kid, kind))?;
        }
        Ok(())
    }

    /// Lets a further device of a member join at once.
    pub fn approve_device(&self, kid: &Kid, device: DeviceRequest) -> Result<(), QueueError> {
        let request = JoinRequest::of_device(DeviceRequest { from: 0, ..device });
        state::write_json(&self.file(kid, REQUEST), &request)?;
        Ok(state::remove(&self.file(kid, REFUSED))?)
    }

    /// Removes the request of a key that is registered now.
    pub(crate) fn forget(&self, kid: &Kid) -> Result<(), QueueError> {
        Ok(state::remove(&self.file(kid, REQUEST))?)
    }

    /// Reserves a replacement link for a key. Returns false if another key has opened it.
    pub(crate) fn claim(&self, link: Digest, kid: &Kid) -> Result<bool, QueueError> {
        let file = self.0.join(format!("{link}.{CLAIMED}"));
        match secret::create(&file, kid.as_str()) {
            Err(SecretError::Exists { .. }) => Ok(*secret::read(&file)? == kid.as_str()),
            created => Ok(created.map(|()| true)?),
        }
    }

    /// Deletes the reservations of replacement links that were opened before this time.
    pub(crate) fn forget_claims(&self, before: SystemTime) -> Result<(), StateError> {
        for file in files_of_kind(&self.0, CLAIMED)? {
            let opened_at = fs::metadata(&file).and_then(|about| about.modified());
            if opened_at.map_err(StateError::at(&file))? < before {
                state::remove(&file)?;
            }
        }
        Ok(())
    }

    /// The people who were invited with this folder.
    pub fn invitees(&self) -> Invitees {
        Invitees(self.0.clone())
    }

    /// Refuses a request. The requester learns this when asking again.
    pub fn refuse(&self, kid: &Kid) -> Result<(), QueueError> {
        let file = self.file(kid, REQUEST);
        let refused = fs::rename(&file, self.file(kid, REFUSED));
        Ok(refused.map_err(StateError::at(&file))?)
    }

    /// Records the address of the registrar that uses this folder.
    pub fn note_address(&self, url: &str) -> Result<(), QueueError> {
        Ok(secret::replace_public(&self.0.join(ADDRESS), url)?)
    }

    /// The address of the last registrar that used a folder, if there was one.
    pub fn address(folder: &Path) -> Result<Option<String>, QueueError> {
        let file = folder.join(ADDRESS);
        match fs::read_to_string(&file) {
            Ok(url) => Ok(Some(url)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(StateError::at(&file)(error).into()),
        }
    }

    /// The invitation that answers a request; `None` until an operator has approved it.
    pub(crate) fn invitation(&self, kid: &Kid) -> Result<Option<String>, QueueError> {
        let text = secret::read_if_there(&self.file(kid, INVITATION))?;
        Ok(text.map(|text| text.trim().to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::SecretKey;

    use super::*;

    #[test]
    fn a_request_waits_until_an_operator_decides() {
        let folder = tempfile::tempdir().unwrap();
        let queue = JoinQueue::open(folder.path()).unwrap();
        let kid = SecretKey::from_seed(&[1; 32]).public().kid();
        let asking = JoinRequest { name: "Ann".to_owned(), r#type: AgentType::Human, device: None };
        for _ in 0..2 {
            queue.ask(&kid, &asking).unwrap();
        }
        // Another process that opens the folder finds the same requests.
        let queue = JoinQueue::open(folder.path()).unwrap();
        assert_eq!(queue.waiting().unwrap(), [(kid, asking.clone())]);
        queue.invite(&kid, "invitation").unwrap();
        assert_eq!(queue.waiting().unwrap(), []);
        assert_eq!(queue.invitation(&kid).unwrap().as_deref(), Some("invitation"));
        queue.ask(&kid, &asking).unwrap();
        assert_eq!(queue.waiting().unwrap(), [], "a request that was answered is still pending");
    }

    /// A member's request for a key that works from the time 100, as released versions stored it.
    fn device_request() -> JoinRequest {
        let device = r#"{"agent":"ann","from":100,"proof":"p"}"#;
        JoinRequest::of_device(serde_json::from_str(device).unwrap())
    }

    fn kid_of(number: usize) -> Kid {
        let mut seed = [0; 32];
        seed[..8].copy_from_slice(&u64::try_from(number).unwrap().to_be_bytes());
        SecretKey::from_seed(&seed).public().kid()
    }

    #[test]
    fn strangers_cannot_fill_the_queue_for_members() {
        let folder = tempfile::tempdir().unwrap();
        let queue = JoinQueue::open(folder.path()).unwrap();
        let stranger = JoinRequest { device: None, ..device_request() };
        queue.ask(&kid_of(0), &stranger).unwrap();
        for number in 1..WAITING_MAX {
            let [first, next] = [0, number].map(|number| queue.file(&kid_of(number), REQUEST));
            fs::copy(first, next).unwrap();
        }
        let kid = kid_of(WAITING_MAX);
        assert!(matches!(queue.ask(&kid, &stranger), Err(QueueError::Full)));
        queue.ask(&kid, &device_request()).unwrap();
    }

    #[test]
    fn the_refusal_of_a_device_ends_with_an_approval_or_with_time() {
        let folder = tempfile::tempdir().unwrap();
        let queue = JoinQueue::open(folder.path()).unwrap();
        let [approved, old] = [0, 1].map(kid_of);
        for kid in [&approved, &old] {
            queue.ask(kid, &device_request()).unwrap();
            queue.refuse(kid).unwrap();
        }
        let device = device_request().device.unwrap();
        queue.approve_device(&approved, device).unwrap();
        assert_eq!(queue.refused(&approved).unwrap(), None);
        for (before, is_kept) in [(100, true), (101, false)] {
            queue.forget_refused_devices(before).unwrap();
            assert_eq!(queue.refused(&old).unwrap().is_some(), is_kept);
        }
    }

    #[test]
    fn a_replacement_link_is_reserved_for_one_key_until_it_is_forgotten() {
        let folder = tempfile::tempdir().unwrap();
        let queue = JoinQueue::open(folder.path()).unwrap();
        let claims = |number| queue.claim(Digest::ZERO, &kid_of(number)).unwrap();
        assert!(claims(0));
        queue.forget_claims(SystemTime::UNIX_EPOCH).unwrap();
        assert!(claims(0) && !claims(1));
        queue.forget_claims(SystemTime::now() + APPROVED_FOR).unwrap();
        assert!(claims(1));
    }

    #[test]
    fn a_refused_requester_is_told_and_can_still_be_invited() {
        let folder = tempfile::tempdir().unwrap();
        let queue = JoinQueue::open(folder.path()).unwrap();
        let kid = SecretKey::from_seed(&[1; 32]).public().kid();
        let asking = JoinRequest { name: "Ann".to_owned(), r#type: AgentType::Human, device: None };
        queue.ask(&kid, &asking).unwrap();
        queue.refuse(&kid).unwrap();
        let again = queue.ask(&kid, &asking).unwrap_err();
        assert!(matches!(again, QueueError::Refused), "{again}");
        assert_eq!(queue.waiting().unwrap(), []);
        assert_eq!(queue.refused(&kid).unwrap(), Some(asking.clone()));
        queue.invite(&kid, "invitation").unwrap();
        queue.ask(&kid, &asking).unwrap();
        assert_eq!(queue.refused(&kid).unwrap(), None);
    }
}

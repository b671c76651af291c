//! Tells people when a key is added for them, since whoever has that key can vote in their name.

use std::collections::BTreeMap;
use std::path::PathBuf;

use aegis_answers::events::EventDetails;
use aegis_answers::{plain, quoted};
use aegis_client::follow::{self, EventFollower, FollowedEvent};
use aegis_client::{Client, until_answered};
use aegis_crypto::Hasher;
use aegis_files::state;
use aegis_ledger::EventPosition;
use aegis_probes::WatchedTask;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use tokio::task::JoinSet;

use crate::addresses::{Address, AddressBook};
use crate::cluster::NotifyingCluster;
use crate::config::NotifyConfig;
use crate::error::NotifyError;
use crate::events;
use crate::notes::Notes;
use crate::notice::Notice;
use crate::outbound::DeliveryError;
use crate::schedule::{PAUSES, Retries, Schedule};

/// The most messages that are sent at the same time.
const SENDING_MAX: usize = 16;
/// The position among the events is saved at the latest after this many events.
const OTHERS_MAX: u32 = 1_000;

/// A new key, as it is stored until its messages are sent.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct AddedKey {
    agent_id: String,
    kid: String,
    by: String,
}

impl AddedKey {
    fn notice(&self, cluster: &NotifyingCluster) -> Notice {
        let (agent, kid, by) = (plain(&self.agent_id), plain(&self.kid), plain(&self.by));
        let subject = format!("[{}] A key was added for {agent}", plain(&cluster.name));
        let text =
            format!("{by} has added the key {kid} for {agent}. Whoever has it can vote and approve in your name.");
        let answer = format!(
            "If you asked for this, you do not need to do anything. If not, tell the administrators, check your open \
             votes, and revoke the key:\n  aegis agent revoke-key {0} {1} --agent {0} --key FILE",
            quoted(&agent),
            quoted(&kid)
        );
        Notice::new(&subject, &text, &answer)
    }
}

/// What the notifier remembers across restarts.
#[derive(Default, Serialize, Deserialize)]
struct KeyMessages {
    /// The position of the next event.
    next: Option<EventPosition>,
    /// The messages that are not sent yet, by name, each with the number of its address.
    unsent: BTreeMap<String, (AddedKey, usize)>,
}

pub(crate) struct KeyNotifier {
    addresses: AddressBook,
    cluster: NotifyingCluster,
    file: PathBuf,
    messages: KeyMessages,
    retries: Retries,
    /// Each task returns the name of its message.
    tasks: JoinSet<(String, Result<String, DeliveryError>)>,
}

impl KeyNotifier {
    pub(crate) fn open(
        config: &NotifyConfig,
        cluster: NotifyingCluster,
        task: WatchedTask,
    ) -> Result<Self, NotifyError> {
        let file = config.dir.join("keys.json");
        let messages: Option<KeyMessages> = state::read_json(&file)?;
        Ok(Self {
            addresses: Address::book(config, config.people())?,
            cluster,
            file,
            messages: messages.unwrap_or_default(),
            retries: Retries::new(task),
            tasks: JoinSet::new(),
        })
    }

    /// Sends the messages about all new keys, until the process ends.
    pub(crate) async fn run(mut self, client: &Client, notes: &Notes) -> Result<(), NotifyError> {
        let from = match self.messages.next {
            Some(next) => next,
            None => until_answered(|| follow::now(client)).await?,
        };
        self.keep(from)?;
        let mut follower = EventFollower::new(client, from);
        let mut schedule = Schedule::new(self.messages.unsent.keys().cloned());
        let mut others = 0;
        loop {
            tokio::select! {
                told = follower.next() => {
                    let names = self.add_messages(&told?);
                    others += 1;
                    if !names.is_empty() || others >= OTHERS_MAX {
                        self.keep(follower.place())?;
                        others = 0;
                    }
                    for name in names {
                        schedule.set(name, Some(Timestamp::now()));
                    }
                }
                Some(sent) = self.tasks.join_next() => {
                    let (name, result) = sent.map_err(NotifyError::SendingTask)?;
                    let again = self.record(&name, result, notes).await?;
                    self.keep(follower.place())?;
                    schedule.set(name, again);
                }
                name = schedule.next() => {
                    let again = self.send(&name);
                    schedule.set(name, again);
                }
            }
        }
    }

    /// Adds a message for each address of the agent that an event gives a key. Returns their names.
    fn add_messages(&mut self, told: &FollowedEvent) -> Vec<String> {
        let Ok(EventDetails::KeyAdded { agent_id, kid, by }) = events::details(told) else {
            return Vec::new();
        };
        let added = AddedKey { agent_id: agent_id.to_string(), kid: kid.to_string(), by: by.to_string() };
        let addresses = self.addresses.get(&added.agent_id).map_or(0, Vec::len);
        let names = (0..addresses).map(|number| {
            let name = format!("{} {number}", added.kid);
            self.messages.unsent.insert(name.clone(), (added.clone(), number));
            name
        });
        names.collect()
    }

    /// Starts to send a message. Returns when to try again if too many are being sent.
    fn send(&mut self, name: &str) -> Option<Timestamp> {
        if self.tasks.len() >= SENDING_MAX {
            return Some(Timestamp::now() + PAUSES.0);
        }
        let (added, number) = self.messages.unsent.get(name)?;
        let addresses = self.addresses.get(&added.agent_id);
        let Some(address) = addresses.and_then(|all| all.get(*number)).cloned() else {
            // The configuration no longer has the address.
            self.messages.unsent.remove(name);
            return None;
        };
        let (name, notice) = (name.to_owned(), added.notice(&self.cluster));
        let id = Hasher::tagged("aegis/new-key/1").digest(&self.cluster.id).bytes(name.as_bytes()).finish();
        self.tasks.spawn(async move { (name, address.send(&notice, &id, None).await) });
        None
    }

    /// Records the result of a message. Returns the time of the next attempt if it failed.
    async fn record(
        &mut self,
        name: &str,
        result: Result<String, DeliveryError>,
        notes: &Notes,
    ) -> Result<Option<Timestamp>, NotifyError> {
        let Err(error) = result else {
            self.retries.forget(name);
            self.messages.unsent.remove(name);
            return Ok(None);
        };
        let pause = self.retries.fail((name.to_owned(), String::new()), &error);
        let who = self.messages.unsent.get(name).map_or_else(String::new, |(added, _)| plain(&added.agent_id));
        let again = pause.as_secs();
        let note = format!("cannot tell {who} about a new key: {error}; next attempt in {again} s");
        notes.say(note).await?;
        Ok(Some(Timestamp::now() + pause))
    }

    fn keep(&mut self, next: EventPosition) -> Result<(), NotifyError> {
        self.messages.next = Some(next);
        Ok(state::write_json(&self.file, &self.messages)?)
    }
}

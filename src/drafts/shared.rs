//! Counters, sets and registers that the members of a space share (Shapiro, Preguiça, Baquero and Zawirski, 2011).
//!
//! All four types are entries in the map. A counter has one total for each replica, and only that replica writes it.

use aegis_ledger::AgentId;

use crate::comments::{Actor, check_request};
use crate::crdt::{Crdt, Delta, OperationBuilder, Writer};
use crate::entries::{Generation, MapEntry, MapKey, RegisterName, SharedKind};
use crate::ids::{request_hasher, short_digest};
use crate::limits::{REQUESTS_REMEMBERED, SET_ITEMS_MAX};
use crate::refusal::{DraftRefusal, check_count, require};

const NOT_FOUND: DraftRefusal = DraftRefusal::NotFound("shared object");

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SharedValue {
    Count(i128),
    /// The items are sorted.
    Items(Vec<String>),
    /// The value is a JSON text, or `None` before the first write.
    Register(Option<String>),
}

#[derive(Clone, Debug, serde::Serialize)]
pub enum SharedChange {
    Increment(i64),
    Add(String),
    Remove(String),
    /// The value is a JSON text.
    Set(String),
    /// Like `Set`, with a time that [`Shared::write_time_ms`] has given to the client.
    SetAt(String, u64),
}

#[derive(Clone, Copy, Debug)]
pub struct Shared<'a> {
    crdt: &'a Crdt,
    generation: Generation,
}

impl<'a> Shared<'a> {
    pub fn of(crdt: &'a Crdt) -> Self {
        let entries = crdt.map().get(&MapKey::Generation);
        let generations = entries.filter_map(|entry| match entry {
            MapEntry::Generation(generation) => Some(*generation),
            _ => None,
        });
        let generation = generations.max().unwrap_or(0);
        Self { crdt, generation }
    }

    pub(crate) const fn generation(&self) -> Generation {
        self.generation
    }

    /// If two types were registered at the same time, the older one wins.
    fn declaration(&self) -> Option<(SharedKind, &'a AgentId)> {
        let entries = self.crdt.map().get(&MapKey::Declaration(self.generation));
        let declarations = entries.filter_map(|entry| match entry {
            MapEntry::Declaration { at_ms, kind, creator, .. } => Some((*at_ms, *kind, creator)),
            _ => None,
        });
        declarations.min().map(|(_, kind, creator)| (kind, creator))
    }

    /// Returns `None` if the object was not registered, or was removed.
    pub fn kind(&self) -> Option<SharedKind> {
        self.declaration().map(|(kind, _)| kind)
    }

    pub fn creator(&self) -> Option<&'a AgentId> {
        self.declaration().map(|(_, creator)| creator)
    }

    pub fn value(&self) -> Option<SharedValue> {
        let totals = || self.crdt.map().values().filter_map(|it| self.total(it));
        let added = || totals().map(|(added, _)| i128::from(added)).sum::<i128>();
        let subtracted = || totals().map(|(_, it)| i128::from(it)).sum::<i128>();
        Some(match self.kind()? {
            SharedKind::GCounter => SharedValue::Count(added()),
            SharedKind::PnCounter => SharedValue::Count(added() - subtracted()),
            SharedKind::OrSet => SharedValue::Items(self.items().cloned().collect()),
            SharedKind::LwwRegister => {
                let written = self.crdt.map().register(self.register_name());
                SharedValue::Register(written.map(|(_, value)| value.to_owned()))
            }
        })
    }

    /// Returns a time for a new write, which is later than that of the present value.
    pub fn write_time_ms(&self, writer: &Writer) -> u64 {
        self.written_ms().map_or(0, |written| written.saturating_add(1)).max(writer.now_ms)
    }

    fn written_ms(&self) -> Option<u64> {
        self.crdt.map().register(self.register_name()).map(|(stamp_ms, _)| stamp_ms)
    }

    const fn register_name(&self) -> RegisterName {
        RegisterName::Shared(self.generation)
    }

    const fn total(&self, entry: &MapEntry) -> Option<(u64, u64)> {
        match *entry {
            MapEntry::Total { generation, added, subtracted, .. } if generation == self.generation => {
                Some((added, subtracted))
            }
            _ => None,
        }
    }

    fn items(&self) -> impl Iterator<Item = &'a String> {
        self.crdt.map().values().filter_map(|entry| match entry {
            MapEntry::Item(generation, item) if *generation == self.generation => Some(item),
            _ => None,
        })
    }

    pub fn register(&self, writer: &Writer, actor: &Actor, kind: SharedKind) -> Result<Delta, DraftRefusal> {
        if self.crdt.is_deleted() {
            return Err(DraftRefusal::Deleted);
        }
        let mut operation = self.crdt.operation(writer);
        match self.kind() {
            Some(found) if found == kind => {}
            Some(found) => {
                let (found, kind) = (found.as_str(), kind.as_str());
                let error = format!("this name has the type {found}, not {kind}");
                return Err(DraftRefusal::Conflict(error));
            }
            None => {
                self.clear(&mut operation);
                operation.put(MapEntry::Declaration {
                    generation: self.generation,
                    at_ms: writer.now_ms,
                    kind,
                    creator: actor.agent.clone(),
                })?;
            }
        }
        Ok(operation.finish())
    }

    /// Frees the name. This wins over concurrent changes.
    pub fn remove(&self, writer: &Writer, actor: &Actor) -> Result<Delta, DraftRefusal> {
        let creator = self.creator().ok_or(NOT_FOUND)?;
        let rule = "only its creator and managers can delete a shared object";
        require(actor.is_manager || *creator == actor.agent, rule)?;
        let mut operation = self.crdt.operation(writer);
        self.clear(&mut operation);
        operation.put(MapEntry::Generation(self.generation.saturating_add(1)))?;
        Ok(operation.finish())
    }

    fn clear(&self, operation: &mut OperationBuilder<'_>) {
        let keys = self.crdt.map().values().map(MapEntry::key);
        for key in keys.filter(|key| *key != MapKey::Generation) {
            operation.remove(&key);
        }
    }

    /// A retry applies once if it reaches a node that has the first attempt. Otherwise an increment counts twice.
    pub fn change(
        &self,
        writer: &Writer,
        actor: &Actor,
        request: &str,
        change: SharedChange,
    ) -> Result<Delta, DraftRefusal> {
        let kind = self.kind().ok_or(NOT_FOUND)?;
        check_request(request)?;
        // A client that repeats a request can have read a new time for it.
        let content = match &change {
            SharedChange::SetAt(value, _) => postcard::to_vec(&SharedChange::Set(value.clone())),
            change => postcard::to_vec(change),
        };
        let content = content.expect("a change can be encoded");
        let digest = short_digest(request_hasher("shared", &actor.agent, request).bytes(&content));
        let mut operation = self.crdt.operation(writer);
        if self.crdt.map().contains(&MapKey::Request(digest)) {
            return Ok(operation.finish());
        }
        match (kind, change) {
            (SharedKind::GCounter, SharedChange::Increment(..0)) => {
                let error = "a g_counter cannot decrease; use a pn_counter";
                return Err(DraftRefusal::invalid(error));
            }
            (SharedKind::GCounter | SharedKind::PnCounter, SharedChange::Increment(step)) => {
                operation.put(self.total_after(writer, step)?)?;
            }
            (SharedKind::OrSet, SharedChange::Add(item)) => {
                let others = self.items().filter(|it| **it != item).count();
                check_count(others + 1, SET_ITEMS_MAX, "items", "remove some")?;
                operation.put(MapEntry::Item(self.generation, item))?;
            }
            (SharedKind::OrSet, SharedChange::Remove(item)) => {
                operation.remove(&MapKey::Item(self.generation, item));
            }
            (SharedKind::LwwRegister, SharedChange::Set(value)) => {
                operation.write(self.register_name(), value)?;
            }
            (SharedKind::LwwRegister, SharedChange::SetAt(_, time_ms)) if Some(time_ms) <= self.written_ms() => {
                return Ok(operation.finish());
            }
            (SharedKind::LwwRegister, SharedChange::SetAt(value, time_ms)) => {
                let stamp_ms = time_ms.min(self.write_time_ms(writer));
                operation.put(MapEntry::Register { name: self.register_name(), stamp_ms, value })?;
            }
            (kind, _) => return Err(wrong_change(kind)),
        }
        self.remember(&mut operation, digest)?;
        Ok(operation.finish())
    }

    fn total_after(&self, writer: &Writer, step: i64) -> Result<MapEntry, DraftRefusal> {
        let key = MapKey::Total(self.generation, writer.replica);
        let total = self.crdt.map().get(&key).find_map(|it| self.total(it));
        let (mut added, mut subtracted) = total.unwrap_or_default();
        let changed = if step < 0 { &mut subtracted } else { &mut added };
        *changed = changed
            .checked_add(step.unsigned_abs())
            .ok_or_else(|| DraftRefusal::invalid("the counter would overflow"))?;
        Ok(MapEntry::Total { generation: self.generation, replica: writer.replica, added, subtracted })
    }

    /// Records a request, and forgets the oldest ones.
    fn remember(&self, operation: &mut OperationBuilder<'_>, digest: [u8; 8]) -> Result<(), DraftRefusal> {
        let requests = self.crdt.map().values().filter_map(|entry| match entry {
            MapEntry::Request { digest, number } => Some((*number, *digest)),
            _ => None,
        });
        let mut requests: Vec<_> = requests.collect();
        requests.sort_unstable();
        for (_, forgotten) in requests.iter().rev().skip(REQUESTS_REMEMBERED - 1) {
            operation.remove(&MapKey::Request(*forgotten));
        }
        let number = requests.last().map_or(0, |(it, _)| it.saturating_add(1));
        operation.put(MapEntry::Request { digest, number })
    }
}

fn wrong_change(kind: SharedKind) -> DraftRefusal {
    let changes = match kind {
        SharedKind::GCounter | SharedKind::PnCounter => "`increment`",
        SharedKind::OrSet => "`add` and `remove`",
        SharedKind::LwwRegister => "`set`",
    };
    let kind = kind.as_str();
    DraftRefusal::Invalid(format!("the type {kind} takes only {changes}"))
}

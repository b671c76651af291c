//! The state of epoll. It is edge-triggered, and knows the events of sockets and of eventfds.

use std::collections::{BTreeMap, BTreeSet};
use std::os::fd::RawFd;
use std::sync::{Mutex, MutexGuard};

use libc::{c_int, epoll_event};

pub(super) type InstanceId = u64;

#[derive(Default)]
struct Source {
    /// All events so far. Users of epoll must expect some that are out of date.
    events: c_int,
    /// The instance, and the user's token.
    watcher: Option<(InstanceId, u64)>,
    is_eventfd: bool,
}

pub(super) struct Events {
    instances: BTreeMap<RawFd, InstanceId>,
    last_instance: InstanceId,
    sources: BTreeMap<RawFd, Source>,
    pending: BTreeSet<(InstanceId, RawFd)>,
}

static EVENTS: Mutex<Events> = Mutex::new(Events {
    instances: BTreeMap::new(),
    last_instance: 0,
    sources: BTreeMap::new(),
    pending: BTreeSet::new(),
});

pub(super) fn events() -> MutexGuard<'static, Events> {
    EVENTS.lock().unwrap()
}

impl Events {
    pub(super) fn add_instance(&mut self, epoll: RawFd) {
        self.last_instance += 1;
        self.instances.insert(epoll, self.last_instance);
    }

    pub(super) fn instance(&self, epoll: RawFd) -> InstanceId {
        self.instances[&epoll]
    }

    pub(super) fn duplicate(&mut self, original: RawFd, copy: RawFd) {
        if let Some(&instance) = self.instances.get(&original) {
            self.instances.insert(copy, instance);
        }
    }

    pub(super) fn add_eventfd(&mut self, file: RawFd) {
        self.sources.entry(file).or_default().is_eventfd = true;
    }

    pub(super) fn is_eventfd(&self, file: RawFd) -> bool {
        self.sources.get(&file).is_some_and(|it| it.is_eventfd)
    }

    pub(super) fn watch(&mut self, epoll: RawFd, file: RawFd, token: u64) {
        self.sources.entry(file).or_default().watcher = Some((self.instance(epoll), token));
        self.raise(file, 0);
    }

    pub(super) fn unwatch(&mut self, file: RawFd) {
        if let Some((instance, _)) = self.sources.get_mut(&file).and_then(|it| it.watcher.take()) {
            self.pending.remove(&(instance, file));
        }
    }

    pub(super) fn close(&mut self, file: RawFd) {
        self.unwatch(file);
        self.sources.remove(&file);
        self.instances.remove(&file);
    }

    pub(super) fn raise(&mut self, file: RawFd, events: c_int) {
        let source = self.sources.entry(file).or_default();
        source.events |= events;
        if let Some((instance, _)) = source.watcher
            && source.events != 0
        {
            self.pending.insert((instance, file));
        }
    }

    pub(super) fn first_pending(&self, instance: InstanceId) -> Option<RawFd> {
        let mut pending = self.pending.iter();
        pending.find_map(|&(of, file)| (of == instance).then_some(file))
    }

    pub(super) fn take(&mut self, instance: InstanceId) -> Option<epoll_event> {
        let file = self.first_pending(instance)?;
        self.pending.remove(&(instance, file));
        let source = &self.sources[&file];
        Some(epoll_event { events: source.events.cast_unsigned(), u64: source.watcher?.1 })
    }
}

//! Attendance and proxies, and the roll call at the opening of a vote.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::count::Weight;
use crate::refusals::MeetingFault;
use crate::rules::MeetingRules;
use crate::tables::MeetingTerms;
use crate::types::{AgentId, LedgerTime};

/// The number of times that a member can arrive or give a proxy in one meeting. Nothing limits leaving and withdrawing.
const CHANGES_MAX: u32 = 20;

/// A member who has come to a meeting, or has to do with a proxy for it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attendee {
    /// The times of arrivals and departures, in turns.
    pub times: Vec<LedgerTime>,
    /// The member to whom this one has given a proxy.
    pub holder: Option<AgentId>,
    pub is_accepted: bool,
    /// The members who have given this one a proxy, and whether it has accepted each.
    pub givers: BTreeMap<AgentId, bool>,
    changes: u32,
}

pub type Attendees = BTreeMap<AgentId, Attendee>;

impl Attendee {
    pub const fn is_present(&self) -> bool {
        !self.times.len().is_multiple_of(2)
    }

    /// Returns false once the member can no longer arrive or give a proxy.
    pub const fn has_changes_left(&self) -> bool {
        self.changes < CHANGES_MAX
    }

    fn proxies_held(&self) -> usize {
        self.givers.values().filter(|is_accepted| **is_accepted).count()
    }

    fn count_change(&mut self) -> Result<(), MeetingFault> {
        let (what, max) = ("arrivals and proxies of one member".to_owned(), CHANGES_MAX);
        self.has_changes_left().then_some(()).ok_or(MeetingFault::Full { what, max })?;
        self.changes = self.changes.saturating_add(1);
        Ok(())
    }

    pub(super) fn set_present(&mut self, is_present: bool, at: LedgerTime) -> Result<(), MeetingFault> {
        if is_present == self.is_present() {
            return Err(MeetingFault::Misplaced);
        }
        self.times.push(at);
        if is_present { self.count_change() } else { Ok(()) }
    }
}

/// Replaces a member's proxy by one for `holder`, who has yet to accept it.
pub(super) fn give_proxy(
    attendees: &mut Attendees,
    rules: &MeetingRules,
    giver: &AgentId,
    holder: Option<&AgentId>,
) -> Result<(), MeetingFault> {
    let own = attendees.entry(giver.clone()).or_default();
    match holder {
        None if own.holder.is_none() => return Err(MeetingFault::Misplaced),
        None => {}
        Some(_) if rules.proxies == 0 => return Err(MeetingFault::NoProxies),
        Some(holder) if holder == giver => return Err(MeetingFault::OwnProxy),
        Some(_) if own.proxies_held() > 0 => return Err(MeetingFault::HoldsProxy),
        Some(_) => own.count_change()?,
    }
    own.is_accepted = false;
    if let Some(former) = std::mem::replace(&mut own.holder, holder.cloned()) {
        attendees.entry(former).or_default().givers.remove(giver);
    }
    if let Some(holder) = holder {
        attendees.entry(holder.clone()).or_default().givers.insert(giver.clone(), false);
    }
    Ok(())
}

pub(super) fn answer_proxy(
    attendees: &mut Attendees,
    rules: &MeetingRules,
    (giver, holder): (&AgentId, &AgentId),
    accepts: bool,
) -> Result<(), MeetingFault> {
    let own = attendees.entry(holder.clone()).or_default();
    let is_full = u32::try_from(own.proxies_held()).unwrap_or(u32::MAX) >= rules.proxies;
    match own.givers.get(giver).copied() {
        None => return Err(MeetingFault::NoProxy(giver.clone())),
        Some(_) if !accepts => return give_proxy(attendees, rules, giver, None),
        Some(true) => return Err(MeetingFault::Misplaced),
        Some(false) if own.holder.is_some() => return Err(MeetingFault::GaveProxy),
        Some(false) if is_full => return Err(MeetingFault::TooManyProxies(rules.proxies)),
        Some(false) => own.givers.insert(giver.clone(), true),
    };
    attendees.entry(giver.clone()).or_default().is_accepted = true;
    Ok(())
}

/// The attendance among the electors of a vote.
#[derive(Debug, Default)]
pub struct Roll<'a> {
    pub present: Vec<&'a AgentId>,
    /// The absent electors whose holders are present.
    pub represented: Vec<&'a AgentId>,
    /// The holders by giver, also if they are not present yet.
    pub proxies: BTreeMap<&'a AgentId, &'a AgentId>,
}

impl<'a> Roll<'a> {
    pub fn call(attendees: &'a Attendees, is_secret: bool, is_elector: impl Fn(&AgentId) -> bool) -> Self {
        let mut roll = Self::default();
        for (id, attendee) in attendees.iter().filter(|(id, _)| is_elector(id)) {
            let holder = attendee.holder.as_ref();
            let holder = holder.filter(|holder| attendee.is_accepted && !is_secret && is_elector(holder));
            roll.proxies.extend(holder.map(|holder| (id, holder)));
            if attendee.is_present() {
                roll.present.push(id);
            } else if holder.and_then(|holder| attendees.get(holder)).is_some_and(Attendee::is_present) {
                roll.represented.push(id);
            }
        }
        roll
    }

    /// Returns those who are present or represented.
    pub(crate) fn attending(&self) -> impl Iterator<Item = &'a AgentId> {
        self.present.iter().chain(&self.represented).copied()
    }

    pub fn check_quorum(&self, rules: &MeetingRules, electors: u64) -> Result<(), MeetingFault> {
        let (found, needed) =
            (count(&self.present).saturating_add(count(&self.represented)), rules.quorum_of(electors));
        (found >= needed).then_some(()).ok_or(MeetingFault::NoQuorum { found, needed })
    }

    /// Returns the terms of a round that has just opened, when the log has this length and root.
    pub(crate) fn terms(&self, entries: u32, root: Digest, is_noticed: bool) -> MeetingTerms {
        MeetingTerms {
            entries,
            root,
            is_noticed,
            present: count(&self.present),
            represented: count(&self.represented),
            last_call: None,
            silent: Weight::default(),
        }
    }
}

fn count(members: &[&AgentId]) -> u64 {
    u64::try_from(members.len()).unwrap_or(u64::MAX)
}

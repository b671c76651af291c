//! The history of a meeting's proxies, for its minutes.

use std::collections::BTreeMap;

use super::log::{MeetingEntry, MeetingEvent};
use crate::types::{AgentId, LedgerTime};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldProxy {
    pub giver: AgentId,
    pub holder: AgentId,
    pub accepted_at: LedgerTime,
    /// `None` unless it was withdrawn, replaced or given back.
    pub ended_at: Option<LedgerTime>,
}

/// Returns every proxy that was accepted in a valid log, in the order of acceptance.
pub fn held_proxies(log: &[MeetingEntry]) -> Vec<HeldProxy> {
    let (mut all, mut in_force) = (Vec::new(), BTreeMap::new());
    for entry in log {
        let ended = match (&entry.event, &entry.by) {
            (MeetingEvent::AcceptProxy(act), Some(holder)) if !act.decline => {
                in_force.insert(&act.giver, all.len());
                all.push(HeldProxy {
                    giver: act.giver.clone(),
                    holder: holder.clone(),
                    accepted_at: entry.at,
                    ended_at: None,
                });
                None
            }
            (MeetingEvent::AcceptProxy(act), _) => in_force.remove(&act.giver),
            (MeetingEvent::GiveProxy(_), Some(giver)) => in_force.remove(giver),
            _ => None,
        };
        if let Some(proxy) = ended.and_then(|index| all.get_mut(index)) {
            proxy.ended_at = Some(entry.at);
        }
    }
    all
}

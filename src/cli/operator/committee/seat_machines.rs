//! The machines on which `aegis committee` makes keys with `--through`.
//!
//! A public key comes from its machine, and never from a node's report. Otherwise a dishonest node could take a second seat.

use std::collections::BTreeSet;
use std::slice;

use aegis_answers::cluster::{Member, NodeNumber};
use aegis_crypto::Jwk;
use aegis_ledger::SeatName;
use aegis_offline::folder::{ClusterFolder, FolderState};

use crate::connection::context::Context;
use crate::operator::key_history::KeyHistory;
use crate::operator::machines::survey::{all_answers, ask_all, require_all};
use crate::operator::machines::through::RemoteFolder;
use crate::operator::running::{self, RunningCluster};
use crate::terminal::failure::{Exit, Failure};

pub(super) struct SeatMachines<'a> {
    through: &'a str,
    folder: ClusterFolder,
    running: RunningCluster,
    history: KeyHistory,
}

pub(super) struct SeatMachine {
    pub(super) member: Member,
    pub(super) state: FolderState,
    remote: RemoteFolder,
}

/// A seat of a founding. It has no key yet if its machine must make one.
pub(super) struct PlannedSeat {
    pub(super) name: String,
    pub(super) key: Option<Jwk>,
    pub(super) machine: SeatMachine,
}

impl<'a> SeatMachines<'a> {
    pub(super) async fn find(context: &Context<'_>, through: &'a str) -> Result<Self, Failure> {
        let folder = running::folder_of_token(context)?;
        let running = running::require(context, &folder).await?;
        Ok(Self { through, history: KeyHistory::ask(&running.client).await?, folder, running })
    }

    /// Asks the machine that is to hold a seat: that of `node`, or else the one that has the seat or its name.
    pub(super) fn survey_for(
        &self,
        context: &mut Context<'_>,
        name: &SeatName,
        (is_new, node): (bool, Option<NodeNumber>),
    ) -> Result<SeatMachine, Failure> {
        let (members, register) = (&self.running.status.members, self.folder.register()?);
        let seat = self.history.present.iter().find(|seat| seat.name == *name);
        if seat.is_some() == is_new {
            let what = if is_new { "has a seat" } else { "has no seat" };
            return Err(Failure::say(Exit::Failed, format_args!("the committee {what} {name}; nothing was changed"))
                .advise("`aegis committee status` lists the seats"));
        }
        let is_recorded = |it: &&Member| {
            seat.is_some_and(|seat| register.nodes.get(&it.id.0).is_some_and(|it| it.seat_key == Some(seat.public_key)))
        };
        let member = match node {
            Some(node) => self.running.status.member(node),
            None => members
                .iter()
                .find(is_recorded)
                .or(members.iter().find(|it| it.name == name.as_str()))
                .filter(|it| seat.and_then(|seat| seat.node).is_none_or(|holder| holder == it.id)),
        };
        let member = member.ok_or_else(|| {
            Failure::say(Exit::NotFound, format_args!("no node was found for the seat {name}; nothing was changed"))
                .advise("name a node of `aegis status` with --node; `aegis init --add-node` adds a new one")
        })?;
        let machine = self.survey(context, slice::from_ref(member), |_| true)?.remove(0);
        let other = machine.state.seat_keys().filter_map(|key| self.history.seat_with(key)).find(|it| it.name != *name);
        match other {
            Some(other) => Err(Failure::say(
                Exit::Negative,
                format_args!(
                    "node {} has the seat {}, and can have only one; nothing was changed",
                    member.id, other.name
                ),
            )),
            None => Ok(machine),
        }
    }

    /// Plans a seat for each voting node and witness, and for each other node that has one. A node keeps its present key.
    pub(super) fn plan_founding(&self, context: &mut Context<'_>) -> Result<Vec<PlannedSeat>, Failure> {
        let is_seated = |member: &Member| self.history.present.iter().any(|seat| seat.node == Some(member.id));
        let members = self.running.status.members.iter().filter(|it| it.votes() || it.witness || is_seated(it));
        let machines = self.survey(context, &Vec::from_iter(members.cloned()), |member| !member.is_silent())?;
        let seats = machines.into_iter().map(|machine| {
            let mut keys = machine.state.seat_keys();
            let (name, key) = match keys.clone().find_map(|key| self.history.seat_with(key)) {
                Some(seat) => (seat.name.to_string(), Some(seat.public_key)),
                None => (machine.member.name.clone(), keys.next().filter(|key| !self.history.has_dropped(*key))),
            };
            drop(keys);
            PlannedSeat { name, key, machine }
        });
        let mut seats = Vec::from_iter(seats);
        // After a restore, a node may have the seat that is named after another one.
        if seats.iter().map(|it| &it.name).collect::<BTreeSet<_>>().len() < seats.len() {
            seats.iter_mut().for_each(|it| it.name.clone_from(&it.machine.member.name));
        }
        Ok(seats)
    }

    /// Leaves out the machines that do not answer, unless they are `needed`.
    fn survey(
        &self,
        context: &mut Context<'_>,
        members: &[Member],
        needed: impl Fn(&Member) -> bool + Sync,
    ) -> Result<Vec<SeatMachine>, Failure> {
        let remotes = members.iter().map(|member| {
            let host = self.running.host_of(member.id.0).ok_or_else(|| {
                Failure::say(Exit::Failed, format_args!("the nodes name different hosts for node {}", member.id))
            })?;
            RemoteFolder::new(context, self.through, host)
        });
        let remotes = remotes.collect::<Result<Vec<_>, _>>()?;
        let states = ask_all(
            context,
            &remotes,
            |remote| members.iter().zip(&remotes).any(|(it, own)| own == remote && needed(it)),
            RemoteFolder::state,
        )?;
        let (mut kept, mut found) = (Vec::new(), Vec::new());
        for ((member, remote), state) in members.iter().zip(remotes).zip(states) {
            let own = Some((self.running.status.cluster_id, member.id.0));
            match state.map_err(|it| it.reason).and_then(|state| {
                if state.node.as_ref().map(|it| (it.cluster_id, it.id)) == own {
                    Ok(state)
                } else {
                    Err(format!("its folder does not have node {}", member.id))
                }
            }) {
                Err(reason) if !needed(member) => {
                    context.console.warn(format_args!("node {} gets no seat: {}", member.id, reason));
                }
                state => {
                    found.push(state.map(|state| SeatMachine {
                        member: member.clone(),
                        state,
                        remote: remote.clone(),
                    }));
                    kept.push(remote);
                }
            }
        }
        all_answers(&kept, found)
    }

    /// Lets the machine make a key, and records it in the operator's folder.
    pub(super) fn new_key(&self, context: &mut Context<'_>, machine: &SeatMachine) -> Result<Jwk, Failure> {
        let made = require_all(context, slice::from_ref(&machine.remote), |remote| remote.ask("seat-key"));
        let key = made?.remove(0);
        self.folder.remember(&[], &[(machine.member.id.0, key)])?;
        Ok(key)
    }
}

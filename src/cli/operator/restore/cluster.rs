//! Restores all nodes: those that are still on their machines get new data, and the others are created.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::slice;

use aegis_answers::cluster::{BackupKind, BackupReport};
use aegis_crypto::{Jwk, SeatCount};
use aegis_files::secret;
use aegis_ledger::{Genesis, LearnerRecord};
use aegis_offline::RestorePlan;
use aegis_offline::decision::{LostSeat, OldCluster, RunningNodes, Successors, assign_seats};
use aegis_offline::folder::{ClusterFolder, NodeJob, NodePlan, SeatKey, StoreFolder};
use serde_json::json;

use super::at_once::at_once;
use super::needs::{self, LostSeats};
use super::old_data::{self, OldData};
use super::site::{NodeSite, PlannedData};
use super::sources::RestoreSources;
use super::survey::{running_nodes, survey};
use super::{RestoreArgs, report};
use crate::connection::context::Context;
use crate::operator::backup_paths::settings_file;
use crate::operator::backup_report::report_to_all;
use crate::operator::init::show_start;
use crate::operator::running;
use crate::operator::taken_settings::{Succession, TakenSettings};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::runtime::block_on;

struct ClusterRestore<'a> {
    args: &'a RestoreArgs,
    folder: &'a ClusterFolder,
    genesis: &'a Genesis,
    sources: RestoreSources,
    successors: Successors,
    sites: Vec<NodeSite>,
    plan: RestorePlan,
    old_cluster: OldCluster,
}

/// The folders of the new nodes, which have no data yet and are not in their places.
struct StagedNodes {
    dir: PathBuf,
    nodes: Vec<NodePlan>,
    settings: TakenSettings,
    seats: usize,
    kept_seats: usize,
    lost_seats: Vec<LostSeat>,
    seat_keys: Vec<(u64, Jwk)>,
}

impl StagedNodes {
    fn lost_seats(&self) -> Option<LostSeats<'_>> {
        let committee = SeatCount::new(self.seats).filter(|_| !self.lost_seats.is_empty())?;
        Some(LostSeats { committee, kept: self.kept_seats, lost: &self.lost_seats })
    }
}

pub(super) fn run(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    (folder, genesis): (&ClusterFolder, &Genesis),
    mut sources: RestoreSources,
) -> Result<(), Failure> {
    let is_recorded = !sources.old.facts.is_empty() || sources.backup.kept_in.is_none();
    let (successors, machines) = survey(context, args, folder, &mut sources)?;
    let (members, keeps_nodes) = (successors.members(), successors.places.iter().any(|it| it.is_kept));
    if !is_recorded && !keeps_nodes && sources.members.len() > 1 {
        let warning = "the backup records no zones and no standbys. If some are missing above, restore with --zone and --standbys.";
        sources.old.warnings.push(warning.to_owned());
    }
    let is_local = args.own.through.is_none();
    let running = if args.dry_run {
        RunningNodes::default()
    } else {
        block_on(running_nodes(context, folder, [&members, &sources.members]))?
    };
    let (folders, found) = (slice::from_ref(folder), (&machines[..], args.believes_nodes()));
    let decision = sources.decide(&mut context.console, folders, found, &running, &members)?;
    let are_elsewhere = !keeps_nodes && !successors.nodes.iter().all(NodePlan::listens_on_loopback);
    if is_local && are_elsewhere && args.new.hosts.is_empty() && !args.dry_run {
        return Err(Failure::say(Exit::Usage, "the nodes are on other machines; nothing was changed")
            .advise("reach them with --through, or create all nodes here with a --host for each"));
    }
    // A new node may have the number of another old one.
    let learners = successors.places.iter().filter(|it| !it.is_kept && it.role != NodeJob::Voter);
    let roles = Vec::from_iter(learners.map(|it| (it.id, LearnerRecord { is_standby: it.role == NodeJob::Standby })));
    let plan = sources.plan(&mut context.console, genesis, (&members, &roles), folders, &decision)?;
    let (sites, old_cluster) = (machines.into_iter().map(|(site, _)| site).collect(), decision.old_cluster);
    let mut restore = ClusterRestore { args, folder, genesis, sources, successors, sites, plan, old_cluster };
    let staged = restore.stage(context)?;
    restore.announce(context, &staged);
    if args.dry_run {
        return restore.conclude_drill(context, &staged);
    }
    if keeps_nodes && !context.console.confirm_if_typed("Move the data of these nodes aside, and restore?")? {
        return Err(Failure::not_confirmed("--yes"));
    }
    let result = &restore.plan.result;
    folder.sync_public_files()?;
    if restore.old_cluster.is_copy {
        context.console.note(
            "note: the cluster still runs on its old hosts, so this is a copy, and the operator's folder is unchanged.",
        );
    } else {
        // The first node may start, and give out numbers, before the last one has its data.
        folder.remember_restore(&staged.nodes, &staged.seat_keys, &members, result)?;
        if !args.new.hosts.is_empty() {
            context.console.note("note: the operator's folder now names these hosts as those of the cluster.");
        }
    }
    let old_data = restore.deliver(context, &staged).map_err(|failure| {
        failure.advise(format_args!(
            "no data is lost. Stop the nodes that have started as incarnation {}, and run this command again",
            result.incarnation
        ))
    })?;
    restore.conclude(context, &staged, &old_data)
}

impl ClusterRestore<'_> {
    fn stage(&mut self, context: &mut Context<'_>) -> Result<StagedNodes, Failure> {
        let (args, successors) = (self.args, &self.successors);
        let (mut kept, mut nodes): (Vec<_>, Vec<_>) =
            successors.nodes.iter().cloned().partition(|node| successors.is_kept(node.id));
        if !args.dry_run || args.own.through.is_none() {
            args.own.complete(context, &mut nodes)?;
        }
        let settings = self.take_settings(&mut nodes)?;
        // A kept node can hold a seat only if its configuration names a key.
        kept.retain(|node| node.own_seat_key.is_some());
        nodes.append(&mut kept);
        let committee = self.sources.backup.summary.seats.as_deref().unwrap_or(self.genesis.seats());
        let saved = args.new.seat_keys.iter();
        let saved =
            saved.map(|file| Ok((file.display().to_string(), secret::read_key(file).map_err(Failure::failed)?)));
        let seats = assign_seats(committee, saved.collect::<Result<_, Failure>>()?, &mut nodes)?;
        nodes.retain(|node| !successors.is_kept(node.id));
        let (dir, seat_keys) =
            (self.sources.inventory.scratch.new_folder()?, seats.keys.iter().map(SeatKey::public).collect());
        self.folder.add_nodes(&dir, &nodes, &successors.founders(), seats.keys, StoreFolder::LeaveOut)?;
        Ok(StagedNodes {
            dir,
            nodes,
            settings,
            seats: committee.len(),
            kept_seats: seats.kept,
            lost_seats: seats.lost,
            seat_keys,
        })
    }

    fn take_settings(&self, nodes: &mut [NodePlan]) -> Result<TakenSettings, Failure> {
        let backup = &self.sources.backup;
        let unknown_because = match backup.summary.backup {
            Some(_) => format!("{} has none", backup.name),
            None => format!(
                "{} is missing or has none.\nOlder versions record no settings. Otherwise put all files of the backup beside the snapshot, under their names:\nwithout them, erased texts come back too",
                settings_file(&backup.beside).display()
            ),
        };
        let members = &backup.summary.members;
        let succession = Succession {
            old: &self.sources.old,
            members,
            predecessors: &self.successors.predecessors(),
            unknown_because: &unknown_because,
        };
        let mut settings = succession.hand_over(self.folder, nodes)?;
        let names =
            if self.args.own.names.is_empty() { self.folder.register()?.names } else { self.args.own.names.clone() };
        for name in self.sources.old.names.iter().filter(|it| !nodes.is_empty() && !names.contains(it)) {
            settings.warn(format!(
                "the old certificates also had the name {0}, and the new ones lack it. To keep it, restore with --also-named {0}",
                plain(name)
            ));
        }
        for id in nodes.iter().map(|node| node.id) {
            if members.iter().all(|old| old.id != id) && members.iter().any(|old| old.id > id) {
                settings.warn(format!(
                    "node {id} had been removed, but its certificate is valid for the new node {id}. If its key may have been \
                     stolen,\nreplace the authority: aegis init --renew-authority"
                ));
            }
        }
        Ok(settings)
    }

    /// Says what the restore will do, in the same words for a dry run.
    fn announce(&self, context: &mut Context<'_>, staged: &StagedNodes) {
        let backup = &self.sources.backup;
        context.console.line(format_args!(
            "{} returns to {}, whose last write was at {}. Later changes are lost.\n{}{}\n{}",
            self.genesis.name(),
            backup.name,
            backup.summary.last_write_at,
            report::cut_text(&self.sources.around_cut, self.plan.result.drafts.is_some()),
            report::ended_text(&self.plan.result),
            self.successors.text(),
        ));
        if let Some(seats) = staged.lost_seats() {
            context.console.line(format_args!(
                "These nodes have the keys of {} of the committee's {} seats. It can certify only with {}.",
                staged.kept_seats,
                staged.seats,
                seats.committee.quorum()
            ));
        }
        staged.settings.show(context);
    }

    fn needs(&self, staged: &StagedNodes) -> Vec<String> {
        let (is_drill, source) = (self.args.dry_run, self.sources.backup.summary.incarnation);
        let of_seats = staged.lost_seats().map(|it| if is_drill { it.in_drill() } else { it.after_restore() });
        let incarnation = (!is_drill).then_some(self.plan.result.incarnation);
        let of_followers = needs::of_followers(incarnation, self.old_cluster.ended.contains(&source));
        of_seats.into_iter().chain((!self.old_cluster.is_copy).then_some(of_followers)).collect()
    }

    fn conclude_drill(&self, context: &mut Context<'_>, staged: &StagedNodes) -> Result<(), Failure> {
        let places = self.successors.nodes.iter().map(|node| node.id).zip(&self.sites);
        let found = places.flat_map(|place| OldData::at(place, None, &self.sources, &self.plan.result));
        let has_quorum = staged.lost_seats().is_none_or(|it| it.can_certify());
        context.console.line(format_args!(
            "\n{}\n{}\nThe backup can be restored{}. This was a dry run, and nothing was changed.",
            self.needs(staged).join("\n\n"),
            old_data::advice(&Vec::from_iter(found), self.args),
            if has_quorum { "" } else { ", but its committee could not certify with these keys" },
        ));
        let reported = block_on(async {
            let Some((client, _)) = running::answering(context, self.folder, BTreeSet::new()).await?.access else {
                return Ok(());
            };
            Ok(report_to_all(&client, BackupReport { kind: BackupKind::Drill, ..BackupReport::default() }).await?)
        });
        if let Err(failure) = reported {
            context.console.warn(format_args!("the nodes' metrics do not show this drill: {failure}"));
        }
        self.show_json(context, staged, &[])
    }

    /// New nodes come last, since those that wait start at once.
    fn deliver(&self, context: &mut Context<'_>, staged: &StagedNodes) -> Result<Vec<OldData>, Failure> {
        let (data, mut old_data) = (PlannedData { plan: &self.plan, files: self.sources.files() }, Vec::new());
        let installed = at_once(&staged.nodes, |console, node| data.install_in(console, &staged.dir.join(node.name())));
        installed.into_iter().try_for_each(|it| it.map(drop))?;
        let nodes = self.successors.nodes.iter().zip(&self.sites);
        let (kept, new): (Vec<_>, Vec<_>) = nodes.partition(|(node, _)| self.successors.is_kept(node.id));
        let given = at_once(&kept, |console, (node, site)| {
            site.give_data(console, data, node.id, &staged.dir.join(node.name()))
        });
        for ((node, site), replaced) in kept.into_iter().zip(given) {
            let replaced = replaced?;
            if let Some(warning) = &replaced.warning {
                context.console.warn(format_args!("node {}: {}", node.id, plain(warning)));
            }
            old_data.extend(OldData::at((node.id, site), Some(&replaced), &self.sources, &self.plan.result));
        }
        for (node, site) in new {
            site.give_node(&mut context.console, &staged.dir.join(node.name()))?;
            old_data.extend(OldData::at((node.id, site), None, &self.sources, &self.plan.result));
        }
        Ok(old_data)
    }

    fn conclude(&self, context: &mut Context<'_>, staged: &StagedNodes, old_data: &[OldData]) -> Result<(), Failure> {
        let (console, result) = (&mut context.console, &self.plan.result);
        console.line(format_args!(
            "\nRestored {} up to index {} as incarnation {}. The restored nodes refuse the old ones.",
            self.genesis.name(),
            result.index,
            result.incarnation
        ));
        self.needs(staged).iter().for_each(|need| console.line(format_args!("\n{need}")));
        let advice = old_data::advice(old_data, self.args);
        if !advice.is_empty() {
            console.line(advice.trim_end());
        }
        if let Some(text) = report::left_behind_text(&self.old_cluster.left_behind, result) {
            console.line(text);
        }
        let nodes = self
            .successors
            .nodes
            .iter()
            .map(|node| staged.nodes.iter().find(|new| new.id == node.id).unwrap_or(node).clone());
        show_start(context, self.folder, &Vec::from_iter(nodes), &self.args.own);
        self.show_json(context, staged, old_data)
    }

    fn show_json(&self, context: &mut Context<'_>, staged: &StagedNodes, old_data: &[OldData]) -> Result<(), Failure> {
        let mut result = json!(self.plan.result);
        let configs = self.successors.nodes.iter().map(|node| self.folder.node_config(node.id));
        // The new keys of a dry run are thrown away.
        let new_keys = Vec::from_iter(staged.lost_seats.iter().filter(|_| !self.args.dry_run));
        for (name, value) in [
            ("cluster_id", json!(self.genesis.cluster_id())),
            ("configs", json!(Vec::from_iter(configs))),
            ("seats", json!(staged.seats)),
            ("seat_keys", json!(staged.kept_seats)),
            ("new_seat_keys", json!(new_keys)),
            ("nodes", json!(self.successors.places)),
            ("settings", json!(staged.settings)),
            ("old_data", json!(Vec::from_iter(old_data.iter().filter(|it| it.is_replaced())))),
            ("kept_writes", json!(self.sources.around_cut[0])),
            ("first_lost_writes", json!(self.sources.around_cut[1])),
            ("dry_run", json!(self.args.dry_run)),
        ] {
            result[name] = value;
        }
        context.console.json(&result)
    }
}

//! Says which old data has writes that exist nowhere else, how to get them back, and what can be deleted.

use std::path::PathBuf;

use aegis_answers::{RemedyCommand, quoted};
use aegis_offline::folder::ReplacedData;
use aegis_offline::{ComparedData, RestoreResult, aside_name};
use serde::Serialize;

use super::RestoreArgs;
use super::inventory::FoundData;
use super::site::NodeSite;
use super::sources::RestoreSources;
use crate::terminal::console::plain;

/// A folder names at most this many of its lost decisions.
const DECISIONS_NAMED_MAX: usize = 5;

/// A folder with data from before the restore, on the machine of a node.
#[derive(Serialize)]
pub(super) struct OldData {
    node: u64,
    dir: PathBuf,
    /// `None` unless the restore has read all of it.
    lost_writes: Option<u64>,
    #[serde(skip)]
    compared: Option<ComparedData>,
    #[serde(skip)]
    on_host: String,
    /// Whether a restore has moved it there.
    #[serde(skip)]
    is_replaced: bool,
}

impl OldData {
    /// Returns the old data on one machine. `replaced` is `None` if the machine's data has not been moved.
    pub(super) fn at(
        (node, site): (u64, &NodeSite),
        replaced: Option<&ReplacedData>,
        sources: &RestoreSources,
        result: &RestoreResult,
    ) -> Vec<Self> {
        let inventory = &sources.inventory;
        let found =
            Vec::from_iter(inventory.data(sources.backup.summary.cluster_id).into_iter().filter(|it| it.site == *site));
        let listed = replaced.map_or(&[][..], |it| &it.old_data);
        let unknown = Vec::from_iter(listed.iter().filter(|dir| found.iter().all(|it| it.data.dir != **dir)));
        let moved_to = replaced.and_then(|it| it.moved_to.as_ref());
        let old = |dir: &PathBuf, found: Option<&FoundData>| {
            let compared = found.and_then(|found| result.inventory.iter().find(|it| it.name == found.name()));
            let of_source = found.filter(|it| it.name() == sources.backup.name).map(|_| 0);
            let lost_writes = compared
                .map(|it| it.lost_writes)
                .or(of_source)
                .filter(|_| found.is_some_and(|it| inventory.has_all_of(it)));
            Self {
                node,
                dir: dir.clone(),
                lost_writes,
                compared: compared.cloned(),
                on_host: site.on_host(),
                is_replaced: listed.contains(dir),
            }
        };
        let is_own = |found: &FoundData| inventory.data_dir(site) == Some(&found.data.dir);
        let mut all = Vec::from_iter(
            found.iter().map(|it| old(moved_to.filter(|_| is_own(it)).unwrap_or(&it.data.dir), Some(it))),
        );
        let unread = Vec::from_iter(
            unknown.into_iter().filter(|dir| all.iter().all(|it| it.dir != **dir)).map(|dir| old(dir, None)),
        );
        all.extend(unread);
        all.sort_by(|one, other| one.dir.cmp(&other.dir));
        all
    }

    pub(super) const fn is_replaced(&self) -> bool {
        self.is_replaced
    }

    fn restore_line(&self, args: &RestoreArgs) -> Option<String> {
        let ComparedData { last_write_at, lost_writes, lost_decisions, .. } =
            self.compared.as_ref().filter(|it| it.lost_writes > 0)?;
        let (id, name) = (self.node, aside_name(&self.dir).map(|it| plain(it).to_string()));
        let mut command = name
            .as_deref()
            .map_or(RemedyCommand::RestoreSurvivor { id }, |name| RemedyCommand::RestoreOldData { id, name })
            .line();
        let operator = args.operator.as_ref().map(|dir| dir.to_string_lossy().into_owned());
        for (option, value) in [("--through", &args.own.through), ("--operator", &operator)] {
            command.extend(value.iter().map(|value| format!(" {option} {}", quoted(value))));
        }
        let ids = lost_decisions.iter().rev().take(DECISIONS_NAMED_MAX).filter_map(|it| Some(it.split_once(':')?.0));
        let decisions = match lost_decisions.len() {
            0 => String::new(),
            count => format!("; decisions: {count}, on {}", Vec::from_iter(ids).join(", ")),
        };
        Some(format!("{command}  # last write at {last_write_at}; lost writes: {lost_writes}{decisions}"))
    }

    fn path(&self) -> String {
        plain(&self.dir.to_string_lossy()).to_string()
    }
}

pub(super) fn advice(all: &[OldData], args: &RestoreArgs) -> String {
    let replaced = || all.iter().filter(|it| it.is_replaced);
    let removals = |is_lost: bool| {
        let chosen = replaced().filter(|it| it.lost_writes.is_some_and(|count| (count > 0) == is_lost));
        chosen
            .map(|it| {
                format!("{}  # node {}{}", RemedyCommand::RemoveFolder { path: &it.path() }.line(), it.node, it.on_host)
            })
            .collect()
    };
    let sections: [(&str, Vec<String>); 4] = [
        (
            "The machines have writes that this restore lacks. To keep them, stop all nodes, and restore from one of these folders:",
            all.iter().filter_map(|it| it.restore_line(args)).collect(),
        ),
        (
            "These folders have the only copies of the lost writes. Erasures do not reach them, so delete them if you give those up:",
            removals(true),
        ),
        (
            "The restored cluster has all writes of these folders. Erasures do not reach them, so delete them when the cluster works:",
            removals(false),
        ),
        (
            "These folders could not be read to their end, and may have writes that exist nowhere else. Keep them:",
            replaced().filter(|it| it.lost_writes.is_none()).map(|it| format!("{}{}", it.path(), it.on_host)).collect(),
        ),
    ];
    let sections = sections.into_iter().filter(|(_, lines)| !lines.is_empty());
    sections.map(|(heading, lines)| format!("\n{heading}\n  {}\n", lines.join("\n  "))).collect()
}

//! Gives new nodes the settings of the old ones, and tells the operator what they got and what they lack.

use std::collections::BTreeMap;

use aegis_config::{LeftSetting, OPEN_READS, Settings};
use aegis_offline::SavedMember;
use aegis_offline::folder::{ClusterFolder, NodePlan, NodeSeating};
use serde::Serialize;

use crate::connection::context::Context;
use crate::operator::old_nodes::OldNodes;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

#[derive(Debug, Default, Serialize)]
pub(crate) struct TakenSettings {
    /// The nodes or files that the settings come from.
    from: Vec<String>,
    /// The settings of each new node, by its number.
    taken: BTreeMap<u64, Settings>,
    left_out: Vec<LeftSetting>,
    warnings: Vec<String>,
}

/// The old nodes, as far as they matter to the settings of new ones.
pub(crate) struct Succession<'a> {
    pub(crate) old: &'a OldNodes,
    pub(crate) members: &'a [SavedMember],
    /// The numbers of the old nodes whose places the new ones take, by the numbers of the new ones.
    pub(crate) predecessors: &'a BTreeMap<u64, u64>,
    /// The reason to give if no settings are known.
    pub(crate) unknown_because: &'a str,
}

impl Succession<'_> {
    pub(crate) fn hand_over(&self, folder: &ClusterFolder, nodes: &mut [NodePlan]) -> Result<TakenSettings, Failure> {
        let known = &self.old.settings;
        let dropped = if nodes.is_empty() { None } else { self.old.dropped(&folder.authorities()?)? };
        for node in nodes.iter_mut() {
            node.dropped_authorities = dropped.clone().unwrap_or_default();
            node.settings = known.for_node(self.predecessors.get(&node.id).copied());
        }
        let token = folder.admin_token_digest()?;
        let Some(first) = nodes.first() else {
            return Ok(TakenSettings { warnings: self.old.warnings.clone(), ..TakenSettings::default() });
        };
        let left_out = known.left_out(|old| {
            let mut successors = nodes.iter();
            let successor = successors.find(|node| self.predecessors.get(&node.id) == Some(&old)).unwrap_or(first);
            let member = self.members.iter().find(|member| member.id == old);
            let place = member.and_then(|it| NodePlan::at(old, &it.api_address, Some(&it.peer_address)));
            let expected = NodePlan {
                seating: NodeSeating::One,
                settings: successor.settings.clone(),
                ..place.unwrap_or_else(|| successor.clone())
            };
            expected.config(token, &[])
        });
        let token_check = first.config(token, &[]).admin_token_check();
        Ok(TakenSettings {
            from: known.deciding().iter().map(|it| it.source.clone()).collect(),
            taken: nodes.iter().map(|it| (it.id, it.settings.clone())).collect(),
            left_out,
            warnings: self.warnings(folder, token_check, dropped.is_some()),
        })
    }

    fn warnings(&self, folder: &ClusterFolder, token_check: u16, knows_authority: bool) -> Vec<String> {
        let (known, mut warnings) = (&self.old.settings, self.old.warnings.clone());
        if known.deciding().is_empty() {
            warnings.push(format!(
                "the cluster's settings are unknown, because {}.\nEvery setting has its default. Correct each \
                 node.toml before the start. Or remove the new folders, and\nrun this command again with --settings-from \
                 and an old node.toml or a backup.",
                self.unknown_because
            ));
        }
        if known.deciding().iter().any(|report| !report.settings.contains_key(OPEN_READS)) {
            warnings.push(
                "the old nodes let strangers read, which was the default of their version. The new ones do not.\nIf the \
                 ledger is meant to be public, write `open_reads = true` into each node.toml."
                    .to_owned(),
            );
        }
        if !self.old.unreported.is_empty() {
            let nodes: Vec<_> = self.old.unreported.iter().map(|id| format!("node {id}")).collect();
            warnings.push(format!("the settings of {} are unknown, and may have been stricter.", nodes.join(", ")));
        }
        let others = known.reports().filter(|it| it.admin_token_check != token_check);
        let others: Vec<_> = others.map(|it| it.source.as_str()).collect();
        if !others.is_empty() {
            warnings.push(format!(
                "{} is the administrator's token on the new nodes, but not on {}.\nIf it was replaced since this folder \
                 was copied, correct `cluster.admin_token_sha256` before you start a node.",
                folder.admin_token().display(),
                others.join(", ")
            ));
        }
        if !knows_authority {
            warnings.push(format!(
                "nothing shows whether the cluster still trusted the authority in {}.\nIf it was replaced since this folder was \
                 copied, the new nodes trust it again. Then replace it: aegis init --renew-authority",
                folder.authority().display()
            ));
        }
        warnings
    }
}

impl TakenSettings {
    pub(crate) fn warn(&mut self, warning: String) {
        self.warnings.push(warning);
    }

    /// Writes the report. With `-o json` it writes only the warnings, to standard error.
    pub(crate) fn show(&self, context: &mut Context<'_>) {
        let mut warnings = self.warnings.iter().map(|it| format!("WARNING: {it}")).collect::<Vec<_>>();
        if context.wants_json() {
            warnings.iter().for_each(|it| context.console.note(it));
        }
        let mut lines = self.lines();
        lines.append(&mut warnings);
        if !lines.is_empty() {
            context.console.line(format_args!("\n{}", lines.join("\n")));
        }
    }

    fn lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        let mut taken: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (node, settings) in &self.taken {
            for (key, value) in settings {
                let nodes = taken.entry(format!("{key} = {value}")).or_default();
                nodes.push(format!("node {node}"));
            }
        }
        if !taken.is_empty() {
            lines.push(format!("Settings taken over from {}:", self.from.join(", ")));
        }
        for (setting, nodes) in taken {
            lines.push(if nodes.len() == self.taken.len() {
                format!("  {}", plain(&setting))
            } else {
                format!("  {}  (only {})", plain(&setting), nodes.join(", "))
            });
        }
        for (is_of_machine, heading) in [
            (
                true,
                "Not taken over, because they name files or addresses of one machine. Set them in node.toml before the start:",
            ),
            (
                false,
                "Not taken over, because other nodes or backups have other values, or this version does not accept them:",
            ),
        ] {
            let left = self.left_out.iter().filter(|it| it.is_of_machine == is_of_machine);
            let left = left.map(|it| format!("{} = {}  (on {})", it.key, it.value, it.sources.join(", ")));
            let left: Vec<_> = left.map(|line| format!("  {}", plain(&line))).collect();
            if !left.is_empty() {
                lines.push(heading.to_owned());
                lines.extend(left);
            }
        }
        if self.left_out.iter().any(|it| it.key == "storage.dir") {
            lines.push("If you set `storage.dir`, rename the node's folder `store` to that path.".to_owned());
        }
        lines
    }
}

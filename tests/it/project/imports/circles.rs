//! Finds circles among the children of each module.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::modules::Import;

/// The imports between children of one module: by the importing child and the imported one, the names that are used.
type SiblingImports<'a> = BTreeMap<&'a [String], BTreeMap<&'a [String], BTreeSet<&'a str>>>;

/// Children of one module that all reach each other, with the imports between them.
pub struct ImportCircle<'a>(SiblingImports<'a>);

impl ImportCircle<'_> {
    pub fn modules(&self) -> String {
        let modules: Vec<_> = self.0.keys().map(|module| module.join("/")).collect();
        modules.join(", ")
    }
}

impl fmt::Display for ImportCircle<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.modules())?;
        for (from, imported) in &self.0 {
            for (to, names) in imported {
                let (from, to) = (from.join("/"), to.join("/"));
                let names = Vec::from_iter(names.iter().copied()).join(", ");
                writeln!(f, "    {from} -> {to}: {names}")?;
            }
        }
        Ok(())
    }
}

pub fn circles(imports: &[Import]) -> Vec<ImportCircle<'_>> {
    let graph = between_siblings(imports);
    let mut groups = BTreeSet::new();
    for module in graph.keys() {
        let mut group = reachable(&graph, module);
        group.retain(|other| reachable(&graph, other).contains(module));
        groups.extend((!group.is_empty()).then_some(group));
    }
    let circle = |group: BTreeSet<_>| {
        let mut inside = graph.clone();
        inside.retain(|from, imported| {
            imported.retain(|to, _| group.contains(to));
            group.contains(from)
        });
        ImportCircle(inside)
    };
    groups.into_iter().map(circle).collect()
}

fn between_siblings(imports: &[Import]) -> SiblingImports<'_> {
    let mut graph = SiblingImports::new();
    for Import { from, to, name } in imports {
        // If the paths never differ, one module contains the other.
        if let Some(depth) = from.iter().zip(to).position(|(from, to)| from != to) {
            let imported = graph.entry(&from[..=depth]).or_default();
            imported.entry(&to[..=depth]).or_default().insert(name);
        }
    }
    graph
}

/// Returns the modules that `start` imports, directly or through others.
fn reachable<'a>(graph: &SiblingImports<'a>, start: &'a [String]) -> BTreeSet<&'a [String]> {
    let mut reached = BTreeSet::new();
    let mut unread = vec![start];
    while let Some(module) = unread.pop() {
        let imported = graph.get(module).into_iter().flat_map(BTreeMap::keys);
        unread.extend(imported.filter(|next| reached.insert(**next)));
    }
    reached
}

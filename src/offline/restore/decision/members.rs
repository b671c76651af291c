//! Decides which members the cluster had at its end. A dishonest node could name a machine of its own, or leave others out.

use std::collections::BTreeMap;

use crate::folder::{FolderState, NodePlan, Register};
use crate::{SavedMember, SnapshotSummary};

/// The operator's folder must confirm each member that the backup lacks.
pub struct KnownMembers<'a> {
    pub source: &'a SnapshotSummary,
    /// The members of the source, or of the data that the operator has named.
    pub saved: &'a [SavedMember],
    /// Newer backups. The oldest comes first.
    pub later: &'a [SnapshotSummary],
    pub register: &'a Register,
}

fn voters(members: &[SavedMember]) -> usize {
    members.iter().filter(|it| it.voter).count()
}

impl KnownMembers<'_> {
    fn are_confirmed(&self, members: &[SavedMember]) -> bool {
        members.iter().all(|member| {
            let place = (&member.api_address, Some(&member.peer_address));
            let mut saved = self.saved.iter().filter(|it| it.id == member.id);
            let recorded = self.register.nodes.get(&member.id);
            saved.any(|it| (&it.api_address, Some(&it.peer_address)) == place)
                || recorded.is_some_and(|it| (&it.api_address, it.peer_address.as_ref()) == place)
        })
    }

    /// Returns the members of the newest backup that is confirmed, and its index. Their machines are asked next.
    pub fn of_backups(&self) -> (&[SavedMember], u64) {
        let confirmed = self.later.iter().rfind(|it| self.are_confirmed(&it.members));
        confirmed.map_or((self.saved, self.source.index), |it| (&it.members, it.index))
    }

    /// Returns the members that most of these machines report, or else those of the backups. The flag says that the machines disagree.
    pub fn at_the_end(&self, machines: &[FolderState]) -> (Vec<SavedMember>, bool) {
        let ((members, index), mut reports) = (self.of_backups(), BTreeMap::<_, usize>::new());
        let newest = machines.iter().filter_map(|state| state.newest(self.source.cluster_id));
        for data in newest.filter(|it| it.position.index >= index) {
            *reports.entry(&*data.members).or_default() += 1;
        }
        let total: usize = reports.values().sum();
        // A single node must not make itself the only voter.
        let agreed = reports.into_iter().find(|(reported, count)| {
            2 * *count > total && (*count > 1 || voters(reported) >= voters(members)) && self.are_confirmed(reported)
        });
        (agreed.map_or(members, |(reported, _)| reported).to_vec(), agreed.is_none() && total > 0)
    }
}

pub fn recorded_members(register: &Register) -> Vec<(NodePlan, SavedMember)> {
    let nodes = register.nodes.iter().filter(|(_, it)| !it.is_gone);
    nodes
        .filter_map(|(id, it)| {
            let plan = NodePlan::at(*id, &it.api_address, it.peer_address.as_deref())?;
            let member = SavedMember { voter: it.job_without_vote.is_none(), ..plan.saved_member() };
            Some((plan, member))
        })
        .collect()
}

/// After a lie, the tables say who is a member, unless they have fewer than three voters, and others have lost their votes. The
/// addresses are the operator's. `found` has the nodes whose data was found.
pub fn members_after_lie(saved: &[SavedMember], register: &Register, found: &[u64]) -> Vec<SavedMember> {
    let saved = |id| saved.iter().find(|it| it.id == id);
    let known = recorded_members(register).into_iter().map(|(_, member)| member);
    let known = Vec::from_iter(known.filter(|it| saved(it.id).is_some() || found.contains(&it.id)));
    let kept =
        Vec::from_iter(known.iter().filter_map(|it| Some(SavedMember { voter: saved(it.id)?.voter, ..it.clone() })));
    if voters(&kept) >= voters(&known).min(3) { kept } else { known }
}

//! Keeps a restore from ending a cluster that works (ADR 80).

use std::collections::BTreeSet;

use aegis_answers::node::ClusterStatus;
use aegis_offline::SavedMember;
use aegis_offline::folder::{ClusterFolder, NodePlan};

use crate::connection::context::Context;
use crate::operator::running::{self, AnsweringNodes};
use crate::terminal::failure::{Exit, Failure};

/// Returns the incarnations that work on other machines, and so must stay. Fails if one that works has the address of one of
/// these members. `given_up` is an incarnation that the operator has named.
pub(super) async fn elsewhere(
    context: &Context<'_>,
    folder: &ClusterFolder,
    (members, old_members): (&[SavedMember], &[SavedMember]),
    given_up: Option<u64>,
) -> Result<BTreeSet<u64>, Failure> {
    let endpoints = |members: &[SavedMember]| {
        let nodes = members.iter().filter_map(|it| NodePlan::at(it.id, &it.api_address, None));
        BTreeSet::from_iter(nodes.map(|node| node.endpoint()))
    };
    let further = &endpoints(members) | &endpoints(old_members);
    let AnsweringNodes { statuses, refusing, .. } = running::answering(context, folder, further).await?;
    if let Some(endpoint) = refusing.first().filter(|_| statuses.is_empty() && given_up.is_none()) {
        let what = format_args!("the node at {endpoint} still runs, and refuses the token; nothing was changed");
        return Err(
            Failure::say(Exit::Failed, what).advise("stop it, or give a token that it accepts with --token-file")
        );
    }
    let all = Vec::from_iter(statuses.iter().map(|it| &it.value));
    let working = all.iter().filter(|it| Some(it.incarnation) != given_up && works(it, &all));
    let is_taken = |address: &String| members.iter().any(|it| it.api_address == *address);
    match working.clone().find(|status| status.members.iter().any(|it| is_taken(&it.api_address))) {
        Some(status) => Err(refusal(status)),
        None => Ok(working.map(|it| it.incarnation).collect()),
    }
}

/// A majority without a leader is about to elect one.
fn works(status: &ClusterStatus, all: &[&ClusterStatus]) -> bool {
    let voters = status.members.iter().filter(|it| it.votes());
    let answers = |id| all.iter().any(|it| it.incarnation == status.incarnation && it.node_id == id);
    status.leader.is_some() || 2 * voters.clone().filter(|it| answers(it.id)).count() > voters.count()
}

fn refusal(status: &ClusterStatus) -> Failure {
    let incarnation = status.incarnation;
    let lost = status.members.iter().find(|it| it.is_silent()).map_or("NODE".to_owned(), |it| it.id.to_string());
    Failure::say(Exit::Failed, "the cluster still runs, and this restore would end it; nothing was changed").advise(format_args!(
        "to get a lost node back, run `aegis cluster replace {lost}`. To try the backup, add --dry-run. To give up the \
         running cluster, stop all its nodes, or add --end-incarnation {incarnation}"
    ))
}

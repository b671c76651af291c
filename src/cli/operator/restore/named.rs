//! The members of a restore whose command line names them, by their numbers or by their configurations.

use aegis_config::Config;
use aegis_offline::SavedMember;
use aegis_offline::folder::Register;

use crate::terminal::failure::{Exit, Failure};

/// Returns the members with these numbers. Each comes with whether it votes, unless it keeps its role.
pub(super) fn members(
    named: impl IntoIterator<Item = (u64, Option<bool>)>,
    known: &[SavedMember],
    register: &Register,
) -> Result<Vec<SavedMember>, Failure> {
    let mut members: Vec<SavedMember> = Vec::new();
    for (id, voter) in named {
        if members.iter().any(|member| member.id == id) {
            return Err(Failure::say(Exit::Usage, format_args!("node {id} is named twice")));
        }
        let joined_later = || {
            let node = register.nodes.get(&id)?;
            Some(SavedMember {
                id,
                name: format!("node-{id}"),
                voter: voter?,
                peer_address: node.peer_address.clone()?,
                api_address: node.api_address.clone(),
            })
        };
        let member = known.iter().find(|member| member.id == id).cloned();
        let member = member.or_else(joined_later).ok_or_else(|| {
            Failure::say(Exit::NotFound, format_args!("the snapshot does not know node {id}"))
                .advise("name newer data that has the node with --newer")
        })?;
        members.push(SavedMember { voter: voter.unwrap_or(member.voter), ..member });
    }
    Ok(members)
}

/// If all nodes are founding members, `cluster.members` describes them, since `aegis init --rebuild` may have changed it.
pub(super) fn configured(configs: &[&Config], known: &[SavedMember]) -> Result<Vec<SavedMember>, Failure> {
    let ids = Vec::from_iter(configs.iter().map(|it| it.node.id));
    if !configs.iter().all(|it| it.is_founding_member()) {
        let named = members(ids.iter().map(|id| (*id, None)), known, &Register::default());
        return named.map_err(|failure| failure.ending(Exit::Failed));
    }
    let founders = &configs[0].cluster.members;
    if configs.iter().any(|it| it.cluster.members != *founders) {
        return Err(Failure::say(Exit::Failed, "the configurations have different `cluster.members`"));
    }
    let left =
        founders.iter().filter(|founder| ids.contains(&founder.id) || known.iter().any(|it| it.id == founder.id));
    let left = left.map(|founder| SavedMember {
        id: founder.id,
        name: founder.name.clone(),
        voter: !founder.witness,
        peer_address: founder.peer_address.clone(),
        api_address: founder.api_address.clone(),
    });
    Ok(left.collect())
}

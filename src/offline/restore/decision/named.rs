//! The members of a restore whose command line names them, by their numbers or by their configurations.

use aegis_config::Config;

use super::RestoreRefusal;
use crate::SavedMember;
use crate::folder::Register;

/// Returns the members with these numbers. Each comes with whether it votes, unless it keeps its role.
pub fn named_members(
    named: impl IntoIterator<Item = (u64, Option<bool>)>,
    known: &[SavedMember],
    register: &Register,
) -> Result<Vec<SavedMember>, RestoreRefusal> {
    let mut members: Vec<SavedMember> = Vec::new();
    for (id, voter) in named {
        if members.iter().any(|member| member.id == id) {
            return Err(RestoreRefusal::NamedTwice(id));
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
        let member = member.or_else(joined_later).ok_or(RestoreRefusal::UnknownNode(id))?;
        members.push(SavedMember { voter: voter.unwrap_or(member.voter), ..member });
    }
    Ok(members)
}

/// If all nodes are founding members, `cluster.members` describes them, since `aegis init --rebuild` may have changed it.
pub fn configured_members(configs: &[&Config], known: &[SavedMember]) -> Result<Vec<SavedMember>, RestoreRefusal> {
    let ids = Vec::from_iter(configs.iter().map(|it| it.node.id));
    if !configs.iter().all(|it| it.is_founding_member()) {
        return named_members(ids.iter().map(|id| (*id, None)), known, &Register::default());
    }
    let founders = &configs[0].cluster.members;
    if configs.iter().any(|it| it.cluster.members != *founders) {
        return Err(RestoreRefusal::DifferentFounders);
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

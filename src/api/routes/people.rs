//! Agents by name, for people.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_answers::people::{self, Group, GroupList, IDS_MAX, NamedAgent, NamedSpace, PersonList, PersonNames};
use aegis_answers::{Time, schema};
use aegis_ledger::{AgentId, AgentRecord, Archive, ArchiveError, LogIndex, Name, Record as _, SpaceRecord, query};

use crate::backend::Consistency;
use crate::directory::{Directories, Directory, MemberFilter};
use crate::problem::Problem;
use crate::search::{SearchPattern, SearchPatternError};
use crate::server::call::Call;
use crate::server::query::encode;
use crate::server::reply::{HandlerResult, Reply};

/// List members by name
///
/// Lists the members of one space: the one in `space`, or else your own. Removed agents and guests are left out.
#[utoipa::path(
    get,
    path = people::LIST.template(),
    operation_id = "list_people",
    tag = "agents",
    params(
        ("q" = Option<String>, Query, description = "Only members whose names have words that begin with these. Upper and lower case and accents do not matter.", example = "ann"),
        ("group" = inline(Option<schema::Names>), Query, description = "Only members of this group, or of one of several that are separated by commas"),
        ("role" = inline(Option<schema::RoleFilter>), Query, description = "Only members with this role"),
        ("type" = inline(Option<schema::AgentTypeFilter>), Query, description = "Only agents of this type"),
        ("may_vote" = Option<bool>, Query, description = "With `true`, only those who would be electors of a vote that opens now"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = PersonList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let words = match parameters.take("q").map(|words| SearchPattern::parse(&words)) {
        None | Some(Err(SearchPatternError::Empty)) => None,
        Some(Ok(words)) => Some(words),
        Some(Err(error)) => return Err(Problem::invalid_query(format!("`q`: {error}"))),
    };
    let groups = parameters.take_parsed("group", "the name of a group", |names| {
        names.split(',').map(|name| name.parse().ok()).collect()
    })?;
    let may_vote = parameters.flag("may_vote")?;
    let filter = MemberFilter {
        words,
        groups: groups.unwrap_or_default(),
        role: parameters.take_parsed("role", "a role", |role| role.parse().ok())?,
        agent_type: parameters
            .take_parsed("type", "a type of agent", |kind| serde_json::from_value(kind.into()).ok())?,
        may_vote,
        is_attested: may_vote && call.service().has_committee().await?,
    };
    let page = parameters.page::<AgentId>()?;
    let read = move |members: &SpaceMembers<'_>| {
        let (total, mut ids) = members.directory(|directory| {
            let (total, ids) = directory.members(&filter, page.after.as_ref(), page.limit + 1);
            (total, ids.into_iter().cloned().collect::<Vec<_>>())
        })?;
        let has_more = ids.len() > page.limit;
        ids.truncate(page.limit);
        let records = ids.iter().map(|id| query::agent(members.archive, id)).filter_map(Result::transpose);
        Ok(PersonList {
            people: members.describe(records.collect::<Result<_, _>>()?)?,
            total: total as u64,
            next_cursor: ids.last().filter(|_| has_more).map(encode),
        })
    };
    answer_about_space(call, parameters.finish()?, read).await
}

/// List groups
///
/// Lists the groups of one space: the one in `space`, or else your own.
#[utoipa::path(
    get,
    path = people::GROUPS.template(),
    operation_id = "list_groups",
    tag = "agents",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = GroupList)),
)]
pub(crate) async fn groups(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<Name>()?;
    let read = move |members: &SpaceMembers<'_>| {
        members.directory(|directory| {
            let mut all = directory
                .groups(page.after)
                .map(|(name, members)| Group { name: name.clone(), members: members as u64 });
            let groups: Vec<Group> = all.by_ref().take(page.limit).collect();
            let last = all.next().and(groups.last());
            GroupList { next_cursor: last.map(|group| encode(&group.name)), groups }
        })
    };
    answer_about_space(call, parameters.finish()?, read).await
}

/// Read the names of agents
///
/// Also finds removed agents and guests.
#[utoipa::path(
    get,
    path = people::NAMES.template(),
    operation_id = "read_names",
    tag = "agents",
    params(
        ("ids" = Option<String>, Query, description = "Up to 100 ids of agents, separated by commas", example = "ann,ben"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The agents", body = PersonNames)),
)]
pub(crate) async fn names(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let ids = parameters.take("ids").unwrap_or_default();
    let ids: Vec<AgentId> = ids.split(',').filter_map(|id| id.parse().ok()).collect();
    if ids.len() > IDS_MAX {
        let detail = format!("`ids` has {} ids; at most {IDS_MAX} are allowed", ids.len());
        return Err(Problem::invalid_query(detail));
    }
    let view = call.read(parameters.finish()?).await?;
    let (index, directories) = (view.index, Arc::clone(&call.service().directories));
    let found = call.off_thread(view, move |archive| {
        let mut by_space = BTreeMap::<_, Vec<_>>::new();
        for id in &ids {
            let records = by_space.entry(id.space()).or_default();
            records.extend(query::agent(archive, id)?);
        }
        let mut people = Vec::new();
        for records in by_space.into_values() {
            // Directories are shared by all callers, so only those who see the space may read or fill one.
            let Some(visible) = records.first() else {
                continue;
            };
            let members = SpaceMembers {
                directories: &directories,
                archive,
                index,
                space: query::space_of_agent(archive, &visible.id)?,
            };
            people.extend(members.describe(records)?);
        }
        people.sort_by_cached_key(|agent| ids.iter().position(|id| *id == agent.agent_id));
        Ok(PersonNames { people })
    });
    Ok(Reply::json(&found.await?).at(index))
}

/// The members of a space that the caller may read.
struct SpaceMembers<'a> {
    directories: &'a Directories,
    archive: &'a dyn Archive,
    /// The last log entry that `archive` reflects.
    index: LogIndex,
    /// `None` stands for `default`.
    space: Option<SpaceRecord>,
}

impl SpaceMembers<'_> {
    fn directory<T>(&self, read: impl FnOnce(&Directory) -> T) -> Result<T, ArchiveError> {
        let (view, space) = ((self.archive, self.index), self.space.as_ref());
        self.directories.read(view, space.map(|it| &it.id), read)
    }

    fn describe(&self, records: Vec<AgentRecord>) -> Result<Vec<NamedAgent>, ArchiveError> {
        let space = self.space.as_ref().map(|space| NamedSpace { id: space.id.clone(), name: space.name.clone() });
        self.directory(|directory| {
            let describe = |record: AgentRecord| NamedAgent {
                distinction: directory.distinction(&record.id).map(str::to_owned),
                space: space.clone(),
                agent_id: record.id,
                name: record.name,
                role: record.role.into(),
                groups: record.groups,
                weight: record.weight,
                status: record.standing.into(),
                registered_at: Time(record.registered_at),
            };
            records.into_iter().map(describe).collect()
        })
    }
}

/// Answers with data of the space that the request names, or else of the caller's own.
async fn answer_about_space<T: serde::Serialize + Send + 'static>(
    call: &Call,
    consistency: Consistency,
    read: impl FnOnce(&SpaceMembers<'_>) -> Result<T, ArchiveError> + Send + 'static,
) -> HandlerResult {
    let view = call.read(consistency).await?;
    let (index, access) = (view.index, call.read_access());
    let space = match access.only.as_ref().unwrap_or(&access.own) {
        Some(id) => SpaceRecord::read(&*view.archive, id)?,
        None => None,
    };
    if !access.sees(space.as_ref()) {
        return Err(Problem::unknown_space(aegis_ledger::DEFAULT_SPACE));
    }
    let directories = Arc::clone(&call.service().directories);
    let found = call.off_thread(view, move |archive| {
        let members = SpaceMembers { directories: &directories, archive, index, space };
        Ok(read(&members)?)
    });
    Ok(Reply::json(&found.await?).at(index))
}

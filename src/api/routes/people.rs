//! Agents by name, for people.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::ops::Bound;
use std::sync::Arc;

use aegis_answers::people::{
    self, Group, GroupList, IDS_MAX, NamedAgent, NamedSpace, PersonList, PersonNames,
};
use aegis_answers::{Time, schema};
use aegis_ledger::{AgentId, AgentRecord, Archive, Name, Record as _, SpaceRecord, key, query};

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
        ("group" = inline(Option<schema::Name>), Query, description = "Only members of this group"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = PersonList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let words = match parameters
        .take("q")
        .map(|words| SearchPattern::parse(&words))
    {
        None | Some(Err(SearchPatternError::Empty)) => None,
        Some(Ok(words)) => Some(words),
        Some(Err(error)) => return Err(Problem::invalid_query(format!("`q`: {error}"))),
    };
    let group = parameters.take_parsed("group", "the name of a group", |name| name.parse().ok())?;
    let filter = MemberFilter { words, group };
    let page = parameters.page::<AgentId>()?;
    let read = move |archive: &dyn Archive, members: &SpaceMembers| {
        let mut ids = members.directory.members(&filter, page.after.as_ref());
        let (mut people, mut last) = (Vec::new(), None);
        for id in ids.by_ref().take(page.limit) {
            people.extend(query::agent(archive, id)?.map(|record| members.describe(record)));
            last = Some(id);
        }
        Ok(PersonList {
            people,
            total: members.directory.count(&filter),
            next_cursor: ids.next().and(last).map(encode),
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
    let read = move |_: &dyn Archive, members: &SpaceMembers| {
        let first = page.after.map_or(Bound::Unbounded, Bound::Excluded);
        let all = members.directory.groups.range((first, Bound::Unbounded));
        let mut all = all.map(|(name, members)| Group {
            name: name.clone(),
            members: *members,
        });
        let groups: Vec<Group> = all.by_ref().take(page.limit).collect();
        let last = all.next().and(groups.last());
        Ok(GroupList {
            next_cursor: last.map(|group| encode(&group.name)),
            groups,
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
    let directories = Arc::clone(&call.service().directories);
    let read = move |archive: &dyn Archive| {
        let (mut spaces, mut people) = (BTreeMap::new(), Vec::new());
        for id in &ids {
            let Some(record) = query::agent(archive, id)? else {
                continue;
            };
            let members = match spaces.entry(id.space()) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => {
                    let space = query::space_of_agent(archive, id)?;
                    new.insert(SpaceMembers::read(&directories, archive, space)?)
                }
            };
            people.push(members.describe(record));
        }
        Ok(PersonNames { people })
    };
    call.answer(parameters.finish()?, read).await
}

/// A space that the caller may read, with its directory.
struct SpaceMembers {
    space: Option<NamedSpace>,
    directory: Arc<Directory>,
}

impl SpaceMembers {
    fn read(
        directories: &Directories,
        archive: &dyn Archive,
        space: Option<SpaceRecord>,
    ) -> Result<Self, Problem> {
        Ok(Self {
            directory: directories.of(archive, space.as_ref())?,
            space: space.map(|space| NamedSpace {
                id: space.id,
                name: space.name,
            }),
        })
    }

    fn describe(&self, record: AgentRecord) -> NamedAgent {
        NamedAgent {
            distinction: self.directory.distinction(&record.id).map(str::to_owned),
            space: self.space.clone(),
            agent_id: record.id,
            name: record.name,
            role: record.role.into(),
            groups: record.groups,
            weight: record.weight,
            status: record.standing.into(),
            registered_at: Time(record.registered_at),
        }
    }
}

/// Answers with data of the space that the request names, or else of the caller's own.
async fn answer_about_space<T: serde::Serialize + Send + 'static>(
    call: &Call,
    consistency: Consistency,
    read: impl FnOnce(&dyn Archive, &SpaceMembers) -> Result<T, Problem> + Send + 'static,
) -> HandlerResult {
    let view = call.read(consistency).await?;
    let (index, access) = (view.index, call.read_access());
    let space = match access.only.as_ref().unwrap_or(&access.own) {
        Some(id) => SpaceRecord::read(&*view.archive, &key::space(id))?,
        None => None,
    };
    // Directories are shared by all callers, so only those who see the space may read or fill one.
    if !access.sees(space.as_ref()) {
        return Err(Problem::unknown_space(aegis_ledger::DEFAULT_SPACE));
    }
    let directories = Arc::clone(&call.service().directories);
    let found = call.off_thread(view, move |archive| {
        read(archive, &SpaceMembers::read(&directories, archive, space)?)
    });
    Ok(Reply::json(&found.await?).at(index))
}

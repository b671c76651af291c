//! Shared state: counters, sets and registers by name.

use aegis_answers::schema;
use aegis_answers::shared::{
    self, NewSharedObject, SharedChangeRequest, SharedList, SharedObject, SharedSummary, SharedType,
};
use aegis_crypto::json::digits::rounded_number;
use aegis_drafting::{DraftingError, ObjectKey, Objects};
use aegis_drafts::limits::SHARED_PER_SPACE_MAX;
use aegis_drafts::{Crdt, DraftRefusal, Shared, SharedChange, SharedKind, SharedName, SharedValue, Writer};
use aegis_ledger::{Name, SpaceId};
use serde_json::{Number, Value};

use super::access::{caller, drafting, named_space, read_objects, writing_caller};
use super::input::{parsed, request_id};
use super::waiting::{ObjectPoll, WaitParameters};
use crate::problem::Problem;
use crate::routes::parameters::{ConsistencyParameter, Paged};
use crate::server::call::Call;
use crate::server::query::{Cursor, encode};
use crate::server::reply::{HandlerResult, Reply};
use crate::service::DraftCaller;

const UNKNOWN: DraftRefusal = DraftRefusal::NotFound("shared object");

impl Cursor for SharedName {
    const KIND: &'static str = "shared";

    fn write(&self) -> String {
        self.to_string()
    }

    fn read(text: &str) -> Option<Self> {
        text.parse().ok()
    }
}

/// List shared objects
#[utoipa::path(
    get,
    path = shared::LIST.template(),
    operation_id = "list_shared_objects",
    tag = "shared",
    params(Paged, ConsistencyParameter),
    responses((status = 200, description = "A page of the objects of the caller's space", body = SharedList)),
    security(("token" = [])),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut query = call.query()?;
    let page = query.page::<SharedName>()?;
    query.finish()?;
    let space = space(call, &caller(call).await?, call.requested_space()).await?;
    let list = move |objects: &mut Objects| {
        let mut names = names(objects, space.as_ref());
        names.retain(|name| page.after.iter().all(|after| name > after));
        let next_cursor = (names.len() > page.limit).then(|| encode(&names[page.limit - 1]));
        let mut listed = Vec::new();
        for name in names.into_iter().take(page.limit) {
            let crdt = objects.get(&ObjectKey::Shared(space.clone(), name.clone()))?;
            listed.extend(
                Shared::of(crdt)
                    .kind()
                    .map(|kind| SharedSummary { name: name.to_string(), r#type: type_of(kind).into() }),
            );
        }
        Ok::<_, Problem>(SharedList { objects: listed, next_cursor })
    };
    Ok(Reply::json(&read_objects(call, list).await?))
}

/// Read a shared object
///
/// The value has the changes that have reached this node. With `after` and `wait`, the node answers when the object has
/// changed, or when the time is over.
#[utoipa::path(
    get,
    path = shared::READ.template(),
    operation_id = "read_shared_object",
    tag = "shared",
    params(("name" = String, Path, description = "The object's name"), WaitParameters, ConsistencyParameter),
    responses((status = 200, description = "The object", body = SharedObject)),
    security(("token" = [])),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let mut poll = ObjectPoll::begin(call)?;
    let (key, name) = object_key(call, &caller(call).await?, call.requested_space()).await?;
    let mut changes = drafting(call).watch(&key);
    fetch_if_unknown(call, &key).await?;
    loop {
        let (key, name, is_ready) = (key.clone(), name.clone(), poll.readiness()?);
        let read = move |objects: &mut Objects| {
            let writer = objects.writer();
            let crdt = objects.get(&key)?;
            let object = object(&name, crdt, &writer)?;
            Ok::<_, Problem>(is_ready(crdt).then_some(object))
        };
        if let Some(object) = read_objects(call, read).await? {
            return Ok(Reply::json(&object));
        }
        poll.wait(call, &mut changes).await;
        caller(call).await?;
    }
}

/// Register a shared object
///
/// Nothing changes if the object exists with this type. If two types are registered at the same time, the older one wins.
///
/// May be called by every member of a space.
#[utoipa::path(
    put,
    path = shared::REGISTER.template(),
    operation_id = "register_shared_object",
    tag = "shared",
    params(("name" = String, Path, description = "The object's name")),
    request_body = NewSharedObject,
    responses((status = 200, description = "The object", body = SharedObject)),
    security(("token" = [])),
)]
pub(crate) async fn register(call: &Call) -> HandlerResult {
    let request: NewSharedObject = call.json()?;
    save(call, Some(request.r#type), None).await
}

/// Change a shared object
///
/// May be called by every member of the object's space.
#[utoipa::path(
    post,
    path = shared::CHANGE.template(),
    operation_id = "change_shared_object",
    tag = "shared",
    params(("name" = String, Path, description = "The object's name")),
    request_body = SharedChangeRequest,
    responses((status = 200, description = "The object with the change", body = SharedObject)),
    security(("token" = [])),
)]
pub(crate) async fn change(call: &Call) -> HandlerResult {
    let request: SharedChangeRequest = call.json()?;
    if rounded_number(&String::from_utf8_lossy(call.body())).is_some() {
        let reason = "it has a number whose digits cannot be kept; write that as a string";
        return Err(Problem::invalid_field("set", reason));
    }
    let change = match (request.increment, request.add, request.remove, request.set) {
        (Some(step), None, None, None) => SharedChange::Increment(step),
        (None, Some(item), None, None) => SharedChange::Add(item),
        (None, None, Some(item), None) => SharedChange::Remove(item),
        (None, None, None, Some(value)) => match request.time_ms {
            Some(time_ms) => SharedChange::SetAt(value.to_string(), time_ms),
            None => SharedChange::Set(value.to_string()),
        },
        _ => {
            let reason = "give exactly one of `increment`, `add`, `remove` and `set`";
            return Err(DraftRefusal::Invalid(reason.to_owned()).into());
        }
    };
    let change = (request_id(call, request.id)?, change);
    save(call, request.r#type, Some(change)).await
}

/// Delete a shared object
///
/// May be called by the object's creator, managers and the administrator.
#[utoipa::path(
    delete,
    path = shared::DELETE.template(),
    operation_id = "delete_shared_object",
    tag = "shared",
    params(
        ("name" = String, Path, description = "The object's name"),
        ("space" = inline(Option<schema::Name>), Query, description = "For the administrator: the name of the object's space"),
    ),
    responses((status = 204, description = "The object is deleted")),
    security(("token" = [])),
)]
pub(crate) async fn delete(call: &Call) -> HandlerResult {
    let mut query = call.query()?;
    let space = query.take_parsed("space", "the name of a space", |name| name.parse().ok())?;
    query.finish()?;
    let caller = writing_caller(call).await?;
    let (key, _) = object_key(call, &caller, space.as_ref()).await?;
    fetch_if_unknown(call, &key).await?;
    let delete = move |objects: &mut Objects, key: &ObjectKey| {
        let writer = objects.writer();
        let delta = Shared::of(objects.get(key)?).remove(&writer, &caller.actor)?;
        Ok::<_, Problem>(objects.commit(key, &delta)?)
    };
    drafting(call).write(key, delete).await?;
    Ok(Reply::no_content())
}

/// Registers an object if a type is given, and then applies a change with the id of its request.
async fn save(call: &Call, r#type: Option<SharedType>, change: Option<(String, SharedChange)>) -> HandlerResult {
    call.query()?.finish()?;
    let caller = writing_caller(call).await?;
    caller.check_may_write()?;
    let (key, name) = object_key(call, &caller, None).await?;
    match r#type {
        None => fetch_if_unknown(call, &key).await?,
        Some(_) => drafting(call).catch_up(&key).await?,
    }
    let save = move |objects: &mut Objects, key: &ObjectKey| {
        if !matches!(change, Some((_, SharedChange::Remove(_)))) {
            objects.check_space()?;
        }
        if let Some(r#type) = r#type {
            register_as(objects, key, &caller, kind_of(r#type), change.as_ref())?;
        }
        if let Some((request, change)) = change {
            let writer = objects.writer();
            let shared = Shared::of(objects.get(key)?);
            let delta = shared.change(&writer, &caller.actor, &request, change)?;
            objects.commit(key, &delta)?;
        }
        let writer = objects.writer();
        object(&name, objects.get(key)?, &writer)
    };
    let (object, copies) = drafting(call).write(key, save).await?;
    let copies = Some(copies);
    Ok(Reply::json(&SharedObject { copies, ..object }))
}

/// Registers an object, unless its first change would be refused.
fn register_as(
    objects: &mut Objects,
    key: &ObjectKey,
    caller: &DraftCaller,
    kind: SharedKind,
    first: Option<&(String, SharedChange)>,
) -> Result<(), Problem> {
    let (writer, actor) = (objects.writer(), &caller.actor);
    let crdt = objects.get(key)?;
    let delta = Shared::of(crdt).register(&writer, actor, kind)?;
    if delta.is_empty() {
        return Ok(());
    }
    if let Some((request, change)) = first {
        let mut trial = crdt.clone();
        trial.merge(&delta).map_err(DraftingError::from)?;
        Shared::of(&trial).change(&writer, actor, request, change.clone())?;
    }
    if names(objects, caller.space().as_ref()).len() >= SHARED_PER_SPACE_MAX {
        return Err(Problem::from(DraftRefusal::Full {
            what: "shared objects in a space",
            max: SHARED_PER_SPACE_MAX,
            remedy: "delete some",
        }));
    }
    objects.check_space()?;
    Ok(objects.commit(key, &delta)?)
}

/// Returns the space with the requested name, or else the caller's.
async fn space(call: &Call, caller: &DraftCaller, requested: Option<&Name>) -> Result<Option<SpaceId>, Problem> {
    match requested {
        Some(name) => named_space(call, caller, name).await,
        None => Ok(caller.space()),
    }
}

async fn object_key(
    call: &Call,
    caller: &DraftCaller,
    requested: Option<&Name>,
) -> Result<(ObjectKey, SharedName), Problem> {
    let name: SharedName = parsed("name", call.param())?;
    let space = space(call, caller, requested).await?;
    Ok((ObjectKey::Shared(space, name.clone()), name))
}

async fn fetch_if_unknown(call: &Call, key: &ObjectKey) -> Result<(), Problem> {
    drafting(call).catch_up(key).await?;
    let is_known = |crdt: &Crdt| Shared::of(crdt).kind().is_some();
    drafting(call).fetch_unless(key, is_known).await?;
    Ok(())
}

/// Returns the sorted names of a space's objects.
fn names(objects: &Objects, space: Option<&SpaceId>) -> Vec<SharedName> {
    let names = objects.live().filter_map(|(key, _)| match key {
        ObjectKey::Shared(of, name) if of.as_ref() == space => Some(name.clone()),
        _ => None,
    });
    names.collect()
}

fn object(name: &SharedName, crdt: &Crdt, writer: &Writer) -> Result<SharedObject, Problem> {
    let shared = Shared::of(crdt);
    let value = match shared.value().ok_or(UNKNOWN)? {
        // The totals of several nodes together can exceed what JSON readers can represent.
        SharedValue::Count(count) => {
            let count = Number::from_i128(count.clamp(i64::MIN.into(), u64::MAX.into()));
            count.map_or(Value::Null, Value::Number)
        }
        SharedValue::Items(items) => items.into(),
        SharedValue::Register(None) => Value::Null,
        // Only a dishonest node can have written something that is not JSON.
        SharedValue::Register(Some(json)) => serde_json::from_str(&json).unwrap_or(json.into()),
    };
    Ok(SharedObject {
        name: name.to_string(),
        r#type: type_of(shared.kind().ok_or(UNKNOWN)?).into(),
        creator: shared.creator().ok_or(UNKNOWN)?.clone(),
        value,
        version: crdt.version().to_string(),
        write_time_ms: (shared.kind() == Some(SharedKind::LwwRegister)).then(|| shared.write_time_ms(writer)),
        copies: None,
    })
}

const fn kind_of(r#type: SharedType) -> SharedKind {
    match r#type {
        SharedType::GCounter => SharedKind::GCounter,
        SharedType::PnCounter => SharedKind::PnCounter,
        SharedType::OrSet => SharedKind::OrSet,
        SharedType::LwwRegister => SharedKind::LwwRegister,
    }
}

const fn type_of(kind: SharedKind) -> SharedType {
    match kind {
        SharedKind::GCounter => SharedType::GCounter,
        SharedKind::PnCounter => SharedType::PnCounter,
        SharedKind::OrSet => SharedType::OrSet,
        SharedKind::LwwRegister => SharedType::LwwRegister,
    }
}

//! Generates the GraphQL types from the OpenAPI document.

use std::borrow::Cow;
use std::collections::BTreeMap;

use async_graphql::dynamic::{
    Field, FieldFuture, FieldValue, InputValue, Object, ResolverContext, Scalar, Schema, TypeRef,
};
use async_graphql::{Error, Value as GraphValue};
use serde_json::{Map, Value};

use super::budget::{AnswerMeter, JSON};
use super::{DEPTH_MAX, FIELDS_MAX, QueryContext};
use crate::api_document::{ApiDocument, DocumentedOperation, request_path};

const QUERY: &str = "Query";
const MUTATION: &str = "Mutation";
/// The operation that submits a proposal and opens voting, and the name of its GraphQL mutation.
const PROPOSE_MUTATION: (&str, &str) = ("propose", "achieveConsensus");
/// Parameters that are of no use in GraphQL.
const HIDDEN: [&str; 2] = ["consistency", "wait"];

/// How the JSON value of a field is converted.
#[derive(Clone)]
enum ValueConversion {
    /// The value is returned unchanged.
    Plain,
    /// The value is an object whose fields are resolved one by one.
    Object,
    List(Box<Self>),
}

/// A GraphQL type, and how its values are converted.
#[derive(Clone)]
struct FieldType {
    type_ref: TypeRef,
    shape: ValueConversion,
}

impl FieldType {
    fn plain(name: &str) -> Self {
        Self { type_ref: TypeRef::named(name), shape: ValueConversion::Plain }
    }

    fn required(mut self, is_required: bool) -> Self {
        if is_required {
            self.type_ref = TypeRef::NonNull(Box::new(self.type_ref));
        }
        self
    }
}

fn to_field_value<'v>(value: Cow<'v, Value>, shape: &ValueConversion) -> Result<Option<FieldValue<'v>>, Error> {
    let item = |item, item_shape| Ok(to_field_value(item, item_shape)?.unwrap_or(FieldValue::NULL));
    let items: Result<Vec<_>, Error> = match (value, shape) {
        (Cow::Borrowed(Value::Null) | Cow::Owned(Value::Null), _) => return Ok(None),
        (Cow::Borrowed(Value::Array(items)), ValueConversion::List(item_shape)) => {
            let items = items.iter().map(Cow::Borrowed);
            items.map(|value| item(value, item_shape)).collect()
        }
        (Cow::Owned(Value::Array(items)), ValueConversion::List(item_shape)) => {
            let items = items.into_iter().map(Cow::Owned);
            items.map(|value| item(value, item_shape)).collect()
        }
        (Cow::Borrowed(value), ValueConversion::Object) => {
            return Ok(Some(FieldValue::borrowed_any(value)));
        }
        (Cow::Owned(value), ValueConversion::Object) => {
            return Ok(Some(FieldValue::owned_any(value)));
        }
        (value, _) => {
            let value = GraphValue::from_json(value.into_owned())?;
            return Ok(Some(FieldValue::value(value)));
        }
    };
    Ok(Some(FieldValue::list(items?)))
}

/// The types that were generated so far, by name.
struct Types<'d> {
    document: &'d ApiDocument,
    objects: BTreeMap<String, Object>,
}

pub(super) fn build_schema() -> Schema {
    let document = ApiDocument::new();
    let mut types = Types { document: &document, objects: BTreeMap::from([(QUERY.to_owned(), Object::new(QUERY))]) };
    let read_operations = || document.operations().filter(|operation| operation.method == "get");
    // Generate all types first, since the fields added below refer to them.
    for operation in read_operations() {
        types.kind(operation.answer);
    }
    for operation in read_operations() {
        types.add(&operation);
    }
    let propose_mutation = document.operation(PROPOSE_MUTATION.0).expect("the operation exists");
    let mutation = Object::new(MUTATION).field(types.propose_mutation(&propose_mutation));
    let mut schema = Schema::build(QUERY, Some(MUTATION), None)
        .register(Scalar::new(JSON))
        .register(mutation)
        .extension(AnswerMeter)
        .limit_depth(DEPTH_MAX)
        .limit_complexity(FIELDS_MAX);
    for object in types.objects.into_values() {
        schema = schema.register(object);
    }
    schema.finish().expect("the types refer to one another")
}

impl<'d> Types<'d> {
    /// The GraphQL type for a JSON schema.
    fn kind(&mut self, schema: &'d Value) -> FieldType {
        let document = self.document;
        if let Some((name, found)) = document.resolve(schema) {
            return if document.members(found).is_empty() { self.kind(found) } else { self.object(name, found) };
        }
        let options = schema["oneOf"].as_array().or_else(|| schema["anyOf"].as_array());
        if let Some([null, other]) = options.map(Vec::as_slice)
            && null["type"] == "null"
        {
            return self.kind(other);
        }
        let kind = match &schema["type"] {
            Value::Array(kinds) => kinds.iter().find(|kind| *kind != "null"),
            kind => Some(kind),
        };
        match kind.and_then(Value::as_str) {
            Some("string") => FieldType::plain(TypeRef::STRING),
            Some("boolean") => FieldType::plain(TypeRef::BOOLEAN),
            Some("integer") if schema["format"] == "int32" => FieldType::plain(TypeRef::INT),
            // An `Int` has only 32 bits in GraphQL. A `Float` is exact up to 2^53.
            Some("integer" | "number") => FieldType::plain(TypeRef::FLOAT),
            Some("array") => {
                let item = self.kind(&schema["items"]);
                FieldType {
                    type_ref: TypeRef::List(Box::new(item.type_ref)),
                    shape: ValueConversion::List(Box::new(item.shape)),
                }
            }
            _ => FieldType::plain(JSON),
        }
    }

    fn object(&mut self, name: &'d str, schema: &'d Value) -> FieldType {
        let kind = FieldType { type_ref: TypeRef::named(name), shape: ValueConversion::Object };
        if self.objects.contains_key(name) {
            return kind;
        }
        // Insert a placeholder first, since a type may refer to itself.
        self.objects.insert(name.to_owned(), Object::new(name));
        let mut object = Object::new(name);
        for (member, (schema, is_required)) in self.document.members(schema) {
            let FieldType { type_ref, shape } = self.kind(schema).required(is_required && !may_be_null(schema));
            let member_name = member.to_owned();
            let field = Field::new(camel(member), type_ref, move |context| {
                let found = parent(&context).and_then(|parent| {
                    let value = parent.get(&member_name).unwrap_or(&Value::Null);
                    to_field_value(Cow::Borrowed(value), &shape)
                });
                FieldFuture::new(async move { found })
            });
            let description = schema["description"].as_str().unwrap_or_default();
            object = object.field(field.description(description));
        }
        self.objects.insert(name.to_owned(), object);
        kind
    }

    /// Adds a field for an operation. Operations below the path of an object with an id, like `/proposals/{id}/votes`,
    /// become fields of this object's type, and others fields of `Query`.
    fn add(&mut self, operation: &DocumentedOperation<'d>) {
        let below = operation.path.split_once("/{id}/").and_then(|(collection, _)| {
            let path = format!("{collection}/{{id}}");
            let mut read_operations = self.document.operations().filter(|operation| operation.method == "get");
            let parent_operation = read_operations.find(|operation| operation.path == path)?;
            let (owner, schema) = self.document.resolve(parent_operation.answer)?;
            let id = format!("{}_id", parent_operation.name.strip_prefix("read_")?);
            let members = self.document.members(schema);
            members.contains_key(&*id).then(|| (owner.to_owned(), id))
        });
        let (owner, id) = match below {
            Some((owner, id)) => (owner, Some(id)),
            None => (QUERY.to_owned(), None),
        };
        let Some(object) = self.objects.remove(&owner) else {
            return;
        };
        let short = operation.name.trim_start_matches("list_").trim_start_matches("read_");
        let mut answers = self.document.operations().filter_map(|other| self.document.resolve(other.answer));
        let answer = answers.find(|(name, _)| *name == owner);
        let is_member = answer.is_some_and(|(_, schema)| self.document.members(schema).contains_key(short));
        let name = camel(if is_member { operation.name } else { short });
        let field = self.read_field(name, operation, id);
        self.objects.insert(owner, object.field(field));
    }

    /// A field that runs a reading operation. `id` is the field of the parent object that contains the id for the path.
    fn read_field(&mut self, name: String, operation: &DocumentedOperation<'d>, id: Option<String>) -> Field {
        let FieldType { type_ref, shape } = self.kind(operation.answer);
        let path = operation.path.to_owned();
        let is_argument = |name: &str| !HIDDEN.contains(&name) && (id.is_none() || name != "id");
        let parameters: Vec<_> = operation
            .parameters
            .iter()
            .filter(|parameter| is_argument(parameter.name))
            .map(|parameter| (parameter.name.to_owned(), parameter))
            .collect();
        let arguments: Vec<_> = parameters.iter().map(|(name, _)| name.clone()).collect();
        let mut field = Field::new(name, type_ref, move |context| {
            let (path, arguments, shape) = (path.clone(), arguments.clone(), shape.clone());
            let id = id.clone();
            FieldFuture::new(async move {
                let mut given = Map::new();
                if let Some(id) = id {
                    given.insert("id".to_owned(), parent(&context)?[&id].clone());
                }
                take_arguments(&context, &arguments, &mut given)?;
                let given = given.iter().map(|(name, value)| (name.as_str(), value));
                let path = request_path(&path, given).map_err(Error::new)?;
                let answer = context.data::<QueryContext>()?.get(&path).await?;
                to_field_value(Cow::Owned(answer), &shape)
            })
        });
        for (name, parameter) in parameters {
            let kind = self.kind(parameter.schema).required(parameter.is_required);
            let argument = InputValue::new(camel(&name), kind.type_ref);
            field = field.argument(argument.description(parameter.description));
        }
        field.description(format!("{}. {}", operation.summary, operation.description))
    }

    /// The mutation that submits a proposal and opens voting.
    fn propose_mutation(&mut self, operation: &DocumentedOperation<'d>) -> Field {
        let FieldType { type_ref, shape } = self.kind(operation.answer);
        let path = operation.path.to_owned();
        let body = operation.body.expect("the operation takes a document");
        let members = self.document.members(body);
        let names: Vec<_> = members.keys().map(|name| (*name).to_owned()).collect();
        let mut field = Field::new(PROPOSE_MUTATION.1, type_ref, move |context| {
            let (path, names, shape) = (path.clone(), names.clone(), shape.clone());
            FieldFuture::new(async move {
                let mut document = Map::new();
                take_arguments(&context, &names, &mut document)?;
                let asking = context.data::<QueryContext>()?;
                let answer = asking.post(&path, &Value::Object(document)).await?;
                to_field_value(Cow::Owned(answer), &shape)
            })
        });
        for (name, (schema, is_required)) in members {
            // Objects and lists are passed as JSON, as in the proposal's document.
            let kind = match self.kind(schema) {
                FieldType { shape: ValueConversion::Plain, type_ref } => {
                    FieldType { type_ref, shape: ValueConversion::Plain }
                }
                _ => FieldType::plain(JSON),
            };
            let argument = InputValue::new(camel(name), kind.required(is_required).type_ref);
            let description = schema["description"].as_str().unwrap_or_default();
            field = field.argument(argument.description(description));
        }
        field.description(format!("{}. {}", operation.summary, operation.description))
    }
}

/// Returns true if values of this schema can be null.
fn may_be_null(schema: &Value) -> bool {
    let mut options = ["type", "oneOf", "anyOf"].map(|name| schema[name].as_array()).into_iter().flatten().flatten();
    options.any(|option| option == "null" || option["type"] == "null")
}

/// The parent object of the field that is resolved.
fn parent<'c>(context: &ResolverContext<'c>) -> Result<&'c Value, Error> {
    context.parent_value.try_downcast_ref::<Value>()
}

/// Reads the arguments of a field, and stores them under the names that the operation uses.
fn take_arguments(
    context: &ResolverContext<'_>,
    names: &[String],
    given: &mut Map<String, Value>,
) -> Result<(), Error> {
    for name in names {
        if let Some(value) = context.args.get(&camel(name)) {
            given.insert(name.clone(), value.deserialize()?);
        }
    }
    Ok(())
}

/// Converts a name to GraphQL's convention: `electorate_size` becomes `electorateSize`.
fn camel(name: &str) -> String {
    let mut parts = name.split('_');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |name, part| {
        let (initial, rest) = part.split_at(part.len().min(1));
        name + &initial.to_uppercase() + rest
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_schema_has_types_and_fields_of_the_rest_api() {
        let sdl = build_schema().sdl();
        for part in [
            "type Proposal {",
            "electorateSize: ",
            "proposal(",
            "proposals(",
            "achieveConsensus(",
            "type ProposalList {",
        ] {
            assert!(sdl.contains(part), "{part}: {sdl}");
        }
        assert!(!sdl.contains("\tconsistency: "), "{sdl}");
    }

    #[test]
    fn field_names_are_converted_to_camel_case() {
        assert_eq!(camel("electorate_size"), "electorateSize");
        assert_eq!(camel("id"), "id");
    }
}

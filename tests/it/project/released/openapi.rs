//! Checks whether a program that was written for an older OpenAPI document works with a newer one.
//!
//! Every request that was valid must still be valid, and every answer must have the form that the program expects. New
//! routes, fields and values are compatible.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

/// Returns a line for each change in `now` that breaks a program written for `then`.
pub fn breaks(then: &Value, now: &Value) -> Vec<String> {
    let mut comparison = Comparison { then, now, compared: BTreeSet::new(), breaks: Vec::new() };
    for (path, methods) in members(&then["paths"]) {
        for (method, operation) in members(methods) {
            let place = format!("{} {path}", method.to_uppercase());
            comparison.operation(&place, operation, &now["paths"][path][method]);
        }
    }
    comparison.breaks
}

/// Who writes the values that a schema describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum SchemaWriter {
    Program,
    /// A program writes the value of a parameter, which is a text: it can be left out, but is never null.
    Parameter,
    Node,
}

struct Comparison<'d> {
    then: &'d Value,
    now: &'d Value,
    /// The named schemas that were compared already. This ends the recursion of schemas that contain themselves.
    compared: BTreeSet<(&'d str, &'d str, SchemaWriter)>,
    breaks: Vec<String>,
}

impl<'d> Comparison<'d> {
    fn found(&mut self, place: &str, what: impl std::fmt::Display) {
        self.breaks.push(format!("{place} {what}"));
    }

    fn operation(&mut self, place: &str, then: &'d Value, now: &'d Value) {
        if now.is_null() {
            return self.found(place, "is gone");
        }
        if needs_token(now) && !needs_token(then) {
            self.found(place, "needs a token now");
        }
        self.parameters(place, then, now);
        self.request(place, &then["requestBody"], &now["requestBody"]);
        for (status, answer) in members(&then["responses"]) {
            let place = format!("{place}, answer {status}");
            let today = &now["responses"][status];
            if today.is_null() {
                self.found(&place, "is gone");
            } else {
                self.content(&place, answer, today, SchemaWriter::Node);
            }
        }
    }

    fn parameters(&mut self, place: &str, then: &'d Value, now: &'d Value) {
        let (then, now) = (parameters(then), parameters(now));
        for (&(name, kind), parameter) in &then {
            let place = format!("{place}, {kind} parameter {name}");
            match now.get(&(name, kind)) {
                Some(today) => {
                    self.schema(&place, &parameter["schema"], &today["schema"], SchemaWriter::Parameter);
                }
                None => self.found(&place, "is gone"),
            }
        }
        for ((name, kind), parameter) in now {
            let before = then.get(&(name, kind));
            if is_required(parameter) && !before.is_some_and(|before| is_required(before)) {
                let place = format!("{place}, {kind} parameter {name}");
                self.found(&place, "is required now");
            }
        }
    }

    fn request(&mut self, place: &str, then: &'d Value, now: &'d Value) {
        let place = format!("{place}, request");
        if is_required(now) && !is_required(then) {
            self.found(&place, "is required now");
        }
        self.content(&place, then, now, SchemaWriter::Program);
    }

    fn content(&mut self, place: &str, then: &'d Value, now: &'d Value, writer: SchemaWriter) {
        for (form, content) in members(&then["content"]) {
            match now["content"].get(form) {
                Some(today) => self.schema(place, &content["schema"], &today["schema"], writer),
                None => self.found(place, format_args!("is no {form} any more")),
            }
        }
    }

    fn schema(&mut self, place: &str, then: &'d Value, now: &'d Value, writer: SchemaWriter) {
        let names = reference(then).zip(reference(now));
        let (then, now) = (MergedSchema::of(self.then, then), MergedSchema::of(self.now, now));
        match writer {
            SchemaWriter::Program if then.nullable && !now.nullable => {
                self.found(place, "takes no null now");
            }
            SchemaWriter::Node if now.nullable && !then.nullable => self.found(place, "may be null now"),
            _ => {}
        }
        let writer = match writer {
            SchemaWriter::Node => SchemaWriter::Node,
            SchemaWriter::Program | SchemaWriter::Parameter => SchemaWriter::Program,
        };
        let mut place = place;
        if let Some((before, today)) = names {
            if !self.compared.insert((before, today, writer)) {
                return;
            }
            // A named schema is the same wherever it is used, so its own name is the best description of the place.
            place = before.rsplit('/').next().unwrap_or(before);
        }
        let unlike = match writer {
            SchemaWriter::Program | SchemaWriter::Parameter => then.narrowed(&now),
            SchemaWriter::Node => then.widened(&now),
        };
        for what in unlike {
            self.found(place, what);
        }
        for value in then.values.difference(&now.values) {
            self.found(place, format_args!("has no value {value} any more"));
        }
        for (name, schema) in then.members {
            let place = format!("{place}.{name}");
            match now.members.get(name) {
                Some(today) => self.schema(&place, schema, today, writer),
                None => self.found(&place, "is gone"),
            }
        }
    }
}

/// Returns the name of the schema to which this one refers, also if the value may be null instead.
fn reference(schema: &Value) -> Option<&str> {
    let mut ways = std::iter::once(schema).chain(items(&schema["oneOf"]));
    ways.find_map(|way| way["$ref"].as_str())
}

/// The types of JSON. A schema without a type allows all of them.
const TYPES: [&str; 6] = ["array", "boolean", "integer", "number", "object", "string"];

/// The limits that a schema can set, and whether a greater limit allows more.
const BOUNDS: [(&str, bool); 6] = [
    ("minimum", false),
    ("minLength", false),
    ("minItems", false),
    ("maximum", true),
    ("maxLength", true),
    ("maxItems", true),
];

/// A schema, merged with the schemas that it refers to or consists of. The only alternatives in these documents are a
/// schema and null, so alternatives can be merged like parts.
#[derive(Default)]
struct MergedSchema<'d> {
    types: BTreeSet<&'d str>,
    nullable: bool,
    format: Option<&'d str>,
    values: BTreeSet<&'d str>,
    bounds: BTreeMap<&'d str, f64>,
    /// The schemas of the properties by name. `*` stands for properties of any name, and `[]` for the items of a list.
    members: BTreeMap<&'d str, &'d Value>,
    required: BTreeSet<&'d str>,
    /// Whether properties that `members` does not name are refused.
    closed: bool,
}

impl<'d> MergedSchema<'d> {
    fn of(document: &'d Value, schema: &'d Value) -> Self {
        let mut shape = Self::default();
        shape.add(document, schema);
        let any = shape.types.is_empty();
        shape.nullable = shape.types.remove("null") || any;
        if any {
            shape.types.extend(TYPES);
        }
        shape
    }

    fn add(&mut self, document: &'d Value, schema: &'d Value) {
        if let Some(reference) = schema["$ref"].as_str() {
            let pointer = reference.trim_start_matches('#');
            self.add(document, document.pointer(pointer).expect(reference));
        }
        for parts in ["allOf", "oneOf", "anyOf"] {
            for part in items(&schema[parts]) {
                self.add(document, part);
            }
        }
        self.types.extend(schema["type"].as_str());
        self.types.extend(texts(&schema["type"]));
        self.format = self.format.or(schema["format"].as_str());
        self.values.extend(texts(&schema["enum"]));
        self.required.extend(texts(&schema["required"]));
        let bounds = BOUNDS.iter().filter_map(|&(name, _)| {
            let bound = schema[name].as_f64()?;
            Some((name, bound))
        });
        self.bounds.extend(bounds);
        let properties = members(&schema["properties"]);
        self.members.extend(properties.map(|(name, schema)| (name.as_str(), schema)));
        self.members.extend(schema.get("items").map(|items| ("[]", items)));
        match &schema["additionalProperties"] {
            Value::Bool(open) => self.closed |= !open,
            Value::Null => {}
            any => {
                self.members.insert("*", any);
            }
        }
    }

    /// Describes the values that were accepted in requests before, and are refused now.
    fn narrowed(&self, now: &Self) -> Vec<String> {
        let types = self.types.difference(&now.types);
        let mut found: Vec<_> = types.map(|kind| format!("takes no {kind} now")).collect();
        if self.format != now.format {
            found.push(self.other_format(now));
        }
        if self.values.is_empty() && !now.values.is_empty() {
            found.push("takes only certain values now".to_owned());
        }
        if now.closed && !self.closed {
            found.push("takes no other members now".to_owned());
        }
        let required = now.required.difference(&self.required);
        found.extend(required.map(|name| format!("needs {name} now")));
        for (name, more_if_greater) in BOUNDS {
            let (before, today) = (self.bounds.get(name), now.bounds.get(name));
            let tighter = match (before, today) {
                (_, None) => false,
                (None, Some(_)) => true,
                (Some(before), Some(today)) if more_if_greater => today < before,
                (Some(before), Some(today)) => today > before,
            };
            if tighter {
                found.push(format!("has another {name} now"));
            }
        }
        found
    }

    /// Describes how answers can differ from what older programs expect: by new types, and by fields that may be
    /// missing.
    fn widened(&self, now: &Self) -> Vec<String> {
        let types = now.types.difference(&self.types);
        let mut found: Vec<_> = types.map(|kind| format!("may be {kind} now")).collect();
        if self.format != now.format {
            found.push(self.other_format(now));
        }
        let optional = self.required.difference(&now.required);
        found.extend(optional.map(|name| format!("may lack {name} now")));
        found
    }

    fn other_format(&self, now: &Self) -> String {
        let name = |format: Option<&str>| format.unwrap_or("none").to_owned();
        format!("has the format {} now, not {}", name(now.format), name(self.format))
    }
}

fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn texts(value: &Value) -> impl Iterator<Item = &str> {
    items(value).filter_map(Value::as_str)
}

fn is_required(value: &Value) -> bool {
    value["required"] == true
}

/// Whether an operation requires a token: none of its alternatives in `security` is empty.
fn needs_token(operation: &Value) -> bool {
    let mut ways = items(&operation["security"]).peekable();
    ways.peek().is_some() && ways.all(|way| members(way).next().is_some())
}

/// An operation's parameters by name and location, such as `query`.
fn parameters(operation: &Value) -> BTreeMap<(&str, &str), &Value> {
    items(&operation["parameters"])
        .filter_map(|parameter| {
            let key = (parameter["name"].as_str()?, parameter["in"].as_str()?);
            Some((key, parameter))
        })
        .collect()
}

/// A small document with every feature that an incompatible change can affect.
const SMALL: &str = r##"{
  "paths": {"/things": {
    "get": {
      "parameters": [{"name": "limit", "in": "query", "schema": {"$ref": "#/Limit"}}],
      "responses": {"200": {"content": {"application/json": {"schema": {"$ref": "#/Thing"}}}}}
    },
    "post": {
      "security": [{}, {"token": []}],
      "requestBody": {"content": {"application/json": {"schema": {"$ref": "#/New"}}}},
      "responses": {"201": {}}
    }
  }},
  "Limit": {"type": "integer", "maximum": 1000},
  "Thing": {"type": "object", "required": ["name"], "properties": {
    "name": {"type": "string"},
    "state": {"type": "string", "enum": ["new", "old"]},
    "age": {"type": ["integer", "null"], "format": "int32"},
    "tags": {"type": "array", "items": {"type": "string"}},
    "whole": {"oneOf": [{"$ref": "#/Thing"}, {"type": "null"}]}
  }},
  "New": {"type": "object", "required": ["name"], "properties": {
    "name": {"type": "string"},
    "sizes": {"type": "object", "additionalProperties": {"type": "integer"}},
    "limit": {"oneOf": [{"$ref": "#/Limit"}, {"type": "null"}]}
  }}
}"##;

/// Incompatible changes of [`SMALL`]. Each line has the location of the change, the new value (`-` removes the old
/// one), and the expected message.
const BREAKS: &str = r##"
/paths/~1things/get - GET /things is gone
/paths/~1things/get/parameters - GET /things, query parameter limit is gone
/paths/~1things/get/parameters/0/required true GET /things, query parameter limit is required now
/paths/~1things/post/parameters [{"name":"a","in":"query","required":true}] POST /things, query parameter a is required now
/paths/~1things/get/security [{"token":[]}] GET /things needs a token now
/paths/~1things/post/security/0 {"token":[]} POST /things needs a token now
/paths/~1things/post/requestBody/required true POST /things, request is required now
/paths/~1things/post/requestBody/content {"text/plain":{}} POST /things, request is no application/json any more
/paths/~1things/post/responses {"200":{}} POST /things, answer 201 is gone
/paths/~1things/get/responses/200/content {} GET /things, answer 200 is no application/json any more
/Limit/type "string" Limit takes no integer now
/Limit/maximum 100 Limit has another maximum now
/Limit/minimum 1 Limit has another minimum now
/Limit/enum ["10"] Limit takes only certain values now
/Thing/properties/state - Thing.state is gone
/Thing/properties/state/enum ["new","newer"] Thing.state has no value old any more
/Thing/properties/name/type "integer" Thing.name may be integer now
/Thing/properties/name/type ["string","null"] Thing.name may be null now
/Thing/properties/age/format "int64" Thing.age has the format int64 now, not int32
/Thing/properties/tags/items/type "number" Thing.tags.[] may be number now
/Thing/required [] Thing may lack name now
/New/properties/name - New.name is gone
/New/properties/limit {"$ref":"#/Limit"} New.limit takes no null now
/New/properties/sizes/additionalProperties/type "string" New.sizes.* takes no integer now
/New/required ["name","limit"] New needs limit now
/New/additionalProperties false New takes no other members now
"##;

/// Compatible changes of [`SMALL`]. Each line has the location of the change and the new value.
const ADDITIONS: &str = r##"
/paths/~1others {"get":{}}
/paths/~1things/get/parameters/1 {"name":"from","in":"query"}
/paths/~1things/post/security []
/paths/~1things/post/responses/409 {}
/Limit/type ["integer","string"]
/Limit/maximum 2000
/Thing/properties/size {"type":"integer"}
/Thing/properties/state/enum ["new","old","lost"]
/Thing/properties/age/type "integer"
/Thing/required ["name","state"]
/New/properties/size {"type":"integer"}
/New/required []
"##;

/// Returns the incompatible changes after a value of [`SMALL`] was replaced or removed.
fn found_after(pointer: &str, value: &str) -> Vec<String> {
    let then: Value = serde_json::from_str(SMALL).unwrap();
    let mut now = then.clone();
    let (parent, name) = pointer.rsplit_once('/').unwrap();
    let name = name.replace("~1", "/");
    match now.pointer_mut(parent).expect(pointer) {
        Value::Object(members) if value == "-" => drop(members.remove(&name).expect(pointer)),
        Value::Object(members) => {
            members.insert(name, serde_json::from_str(value).unwrap());
        }
        Value::Array(items) => {
            items.splice(name.parse::<usize>().unwrap().., [serde_json::from_str(value).unwrap()]);
        }
        other => panic!("{pointer} leads into {other}"),
    }
    breaks(&then, &now)
}

#[test]
fn every_kind_of_incompatible_change_is_found() {
    for line in BREAKS.trim().lines() {
        let mut parts = line.splitn(3, ' ');
        let [pointer, value, expected] = std::array::from_fn(|_| parts.next().unwrap());
        assert_eq!(found_after(pointer, value), [expected], "{line}");
    }
}

#[test]
fn additions_are_compatible() {
    for line in ADDITIONS.trim().lines() {
        let (pointer, value) = line.split_once(' ').unwrap();
        assert_eq!(found_after(pointer, value), [""; 0], "{line}");
    }
}

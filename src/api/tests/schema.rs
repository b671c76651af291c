//! Generates values that fit a schema of the OpenAPI document, and values that do not fit.

use serde_json::{Map, Value, json};

/// A text that only a schema without a pattern or an enum allows.
const ANY_TEXT: &str = "any text: é, \"quoted\"";

/// The schemas of a document.
#[derive(Clone, Copy)]
pub struct Schemas<'d>(pub &'d Value);

/// A value that a schema does not describe.
pub struct InvalidValue {
    pub why: String,
    pub value: Value,
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// The object with one more field, or with another value of a field.
fn with(object: &Map<String, Value>, name: &str, value: Value) -> Value {
    let mut object = object.clone();
    object.insert(name.to_owned(), value);
    Value::Object(object)
}

impl<'d> Schemas<'d> {
    fn resolved(self, schema: &'d Value) -> &'d Value {
        match schema["$ref"].as_str() {
            Some(reference) => {
                let found = self.0.pointer(reference.trim_start_matches('#'));
                self.resolved(found.expect(reference))
            }
            None => schema,
        }
    }

    /// The alternative schemas; a value has to fit one of them.
    fn alternatives(self, schema: &'d Value) -> Vec<&'d Value> {
        let schema = self.resolved(schema);
        let inner = items(&schema["oneOf"]).chain(items(&schema["anyOf"]));
        let inner: Vec<_> = inner.flat_map(|one| self.alternatives(one)).collect();
        if inner.is_empty() { vec![schema] } else { inner }
    }

    fn has_type(schema: &Value, kind: &str) -> bool {
        schema["type"] == kind || items(&schema["type"]).any(|one| one == kind)
    }

    fn may_be_null(self, schema: &'d Value) -> bool {
        let mut alternatives = self.alternatives(schema).into_iter();
        alternatives.any(|one| Self::has_type(one, "null"))
    }

    /// Values that fit a schema. The first is the simplest, and each other one differs from it in one place.
    pub fn valid_values(self, schema: &'d Value) -> Vec<Value> {
        let alternatives = self.alternatives(schema);
        let mut found: Vec<_> = alternatives.into_iter().flat_map(|one| self.valid_single(one)).collect();
        // `null` never comes first.
        found.sort_by_key(Value::is_null);
        found
    }

    fn valid_single(self, schema: &'d Value) -> Vec<Value> {
        let null = Self::has_type(schema, "null").then_some(Value::Null);
        let of_type = |kind| Self::has_type(schema, kind);
        let found = if schema["enum"].is_array() {
            items(&schema["enum"]).cloned().collect()
        } else if of_type("object") {
            self.valid_objects(schema)
        } else if of_type("array") {
            let item = self.valid_values(&schema["items"]);
            let one = item.iter().map(|item| json!([item]));
            let none = (schema["minItems"].as_u64().unwrap_or(0) == 0).then(|| json!([]));
            one.chain(none).collect()
        } else if of_type("string") {
            valid_texts(schema)
        } else if of_type("boolean") {
            vec![json!(true), json!(false)]
        } else if of_type("integer") {
            let least = schema["minimum"].as_i64().unwrap_or(0);
            let most = schema["maximum"].as_i64().unwrap_or(least + 1);
            vec![json!(least), json!(most)]
        } else if of_type("number") {
            vec![json!(0), json!(1), json!(0.123_456_789)]
        } else if schema["type"].is_null() {
            vec![json!({"any": ["thing"]}), json!(1.5), json!("text")]
        } else {
            Vec::new()
        };
        found.into_iter().chain(null).collect()
    }

    fn valid_objects(self, schema: &'d Value) -> Vec<Value> {
        let is_required = |name: &str| items(&schema["required"]).any(|one| one == name);
        let properties = || members(&schema["properties"]);
        let least: Map<_, _> = properties()
            .filter(|(name, _)| is_required(name))
            .map(|(name, inner)| (name.clone(), self.valid_values(inner)[0].clone()))
            .collect();
        let mut found = vec![Value::Object(least.clone())];
        for (name, inner) in properties() {
            let values = self.valid_values(inner).into_iter();
            found.extend(values.map(|value| with(&least, name, value)));
        }
        match &schema["additionalProperties"] {
            Value::Bool(false) => {}
            Value::Null | Value::Bool(true) => {
                found.push(with(&least, "no such member", json!([1])));
            }
            inner => {
                let values = self.valid_values(inner).into_iter();
                found.extend(values.map(|value| with(&least, "a name", value)));
            }
        }
        found
    }

    /// Values that do not fit a schema, each for one reason.
    pub fn invalid_values(self, schema: &'d Value) -> Vec<InvalidValue> {
        let alternatives = self.alternatives(schema);
        let mut found: Vec<_> = alternatives.iter().flat_map(|one| self.invalid_single(one)).collect();
        if !self.may_be_null(schema) {
            found.push(InvalidValue::new("it is null", Value::Null));
        }
        // A value that does not fit one alternative may fit another.
        found.retain(|invalid| !self.fits(schema, &invalid.value));
        found
    }

    fn invalid_single(self, schema: &'d Value) -> Vec<InvalidValue> {
        let mut found = Vec::new();
        if schema["type"].is_null() && schema["enum"].is_null() {
            return found;
        }
        let others = [json!(true), json!(-7.5), json!("?"), json!([]), json!({})];
        found.extend(others.map(|other| InvalidValue::new("it is of another kind", other)));
        let bounds = [("minimum", -1), ("maximum", 1)];
        found.extend(bounds.into_iter().filter_map(|(bound, beyond)| {
            let bound = schema[bound].as_i64()?;
            Some(InvalidValue::new("it is out of bounds", json!(bound + beyond)))
        }));
        if let Some(longest) = schema["maxLength"].as_u64() {
            let text = "x".repeat(usize::try_from(longest).unwrap() + 1);
            found.push(InvalidValue::new("it is too long", json!(text)));
        }
        if Self::has_type(schema, "string") {
            found.push(InvalidValue::new("it is empty", json!("")));
        }
        if Self::has_type(schema, "array") {
            let inner = self.invalid_values(&schema["items"]).into_iter();
            found.extend(inner.map(|invalid| invalid.inside("an item", |value| json!([value]))));
        }
        if Self::has_type(schema, "object") {
            found.extend(self.invalid_objects(schema));
        }
        found
    }

    fn invalid_objects(self, schema: &'d Value) -> Vec<InvalidValue> {
        let least = self.valid_objects(schema).remove(0);
        let least = least.as_object().unwrap();
        let mut found = Vec::new();
        for name in least.keys() {
            let mut without = least.clone();
            without.remove(name);
            let why = format!("{name} is missing");
            found.push(InvalidValue::new(&why, Value::Object(without)));
        }
        for (name, inner) in members(&schema["properties"]) {
            let inner = self.invalid_values(inner).into_iter();
            found.extend(inner.map(|invalid| invalid.inside(name, |value| with(least, name, value))));
        }
        if schema["additionalProperties"] == false {
            let value = with(least, "no such member", json!(1));
            found.push(InvalidValue::new("it has an unknown field", value));
        }
        found
    }

    /// Whether a value fits a schema.
    pub fn fits(self, schema: &'d Value, value: &Value) -> bool {
        self.faults(schema, value).is_empty()
    }

    /// Lists the differences between a value and a schema.
    pub fn faults(self, schema: &'d Value, value: &Value) -> Vec<String> {
        let mut found: Vec<_> =
            self.alternatives(schema).into_iter().map(|one| self.faults_of_one(one, value)).collect();
        // The alternative with the fewest faults explains best what is wrong.
        found.sort_by_key(Vec::len);
        found.swap_remove(0)
    }

    fn faults_of_one(self, schema: &'d Value, value: &Value) -> Vec<String> {
        let mut faults = Vec::new();
        for part in items(&schema["allOf"]) {
            faults.extend(self.faults(part, value));
        }
        let kind = match value {
            Value::Null => "null",
            Value::Bool(_) => "boolean",
            Value::Number(number) if number.is_f64() => "number",
            Value::Number(_) => "integer",
            Value::String(_) => "string",
            Value::Array(_) => "array",
            Value::Object(_) => "object",
        };
        let is_number = kind == "integer" && Self::has_type(schema, "number");
        if !schema["type"].is_null() && !is_number && !Self::has_type(schema, kind) {
            return vec![format!("{value} is {kind}, not {}", schema["type"])];
        }
        if schema["enum"].is_array() && !items(&schema["enum"]).any(|one| one == value) {
            faults.push(format!("{value} is none of {}", schema["enum"]));
        }
        if let Some(number) = value.as_f64() {
            let is_below = schema["minimum"].as_f64().is_some_and(|least| number < least);
            let is_above = schema["maximum"].as_f64().is_some_and(|most| number > most);
            if is_below || is_above {
                faults.push(format!("{value} is out of bounds"));
            }
        }
        if let Some(text) = value.as_str() {
            faults.extend(faults_of_text(schema, text));
        }
        for item in items(value) {
            let inner = self.faults(&schema["items"], item).into_iter();
            faults.extend(inner.map(|fault| format!("[]: {fault}")));
        }
        if value.is_object() && schema["allOf"].is_null() {
            faults.extend(self.faults_of_object(schema, value));
        }
        faults
    }

    fn faults_of_object(self, schema: &'d Value, value: &Value) -> Vec<String> {
        let mut faults = Vec::new();
        for name in items(&schema["required"]) {
            if value.get(name.as_str().unwrap()).is_none() {
                faults.push(format!("{name} is missing"));
            }
        }
        for (name, inner) in members(value) {
            let known = schema["properties"].get(name);
            let other = &schema["additionalProperties"];
            match known.or_else(|| other.is_object().then_some(other)) {
                Some(schema) => {
                    let inner = self.faults(schema, inner).into_iter();
                    faults.extend(inner.map(|fault| format!("{name}: {fault}")));
                }
                None if other == false => faults.push(format!("{name} is not known")),
                None => {}
            }
        }
        faults
    }
}

impl InvalidValue {
    fn new(why: &str, value: Value) -> Self {
        Self { why: why.to_owned(), value }
    }

    fn inside(self, place: &str, around: impl FnOnce(Value) -> Value) -> Self {
        Self { why: format!("{place}: {}", self.why), value: around(self.value) }
    }
}

fn valid_texts(schema: &Value) -> Vec<Value> {
    if schema["format"] == "date-time" {
        return vec![json!("2027-01-15T08:00:00Z"), json!("2027-01-15T09:00:00.25+01:00")];
    }
    let examples: Vec<_> = items(&schema["examples"]).cloned().collect();
    if !examples.is_empty() {
        return examples;
    }
    assert!(schema["pattern"].is_null(), "a pattern needs an example: {schema}");
    vec![json!(ANY_TEXT)]
}

fn faults_of_text(schema: &Value, text: &str) -> Vec<String> {
    let mut faults = Vec::new();
    let length = u64::try_from(text.chars().count()).unwrap();
    let is_short = schema["minLength"].as_u64().is_some_and(|least| length < least);
    let is_long = schema["maxLength"].as_u64().is_some_and(|most| length > most);
    if is_short || is_long {
        faults.push(format!("{text:?} has another length"));
    }
    let is_time = text.parse::<jiff::Timestamp>().is_ok();
    if schema["format"] == "date-time" && !is_time {
        faults.push(format!("{text:?} is no time"));
    }
    if let Some(pattern) = schema["pattern"].as_str() {
        let pattern = regex::Regex::new(pattern).expect(pattern);
        if !pattern.is_match(text) {
            faults.push(format!("{text:?} is not like {pattern}"));
        }
    }
    faults
}

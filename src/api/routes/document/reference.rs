//! The error codes and the events, for the OpenAPI document and for the manual. `make reference` writes the manual's page.

use aegis_answers::BASE;
use aegis_answers::events::{EventDescription, FOLLOW, event_types};
use aegis_explain::ProblemReason;
use aegis_ledger::ProblemCode;
use utoipa::openapi::schema::{Object, ObjectBuilder, Schema, Type};
use utoipa::openapi::{OpenApi, RefOr};
use utoipa::{Modify, PartialSchema as _};

/// The schemas of items that have all fields of a problem if they are refused.
const BATCH_ITEMS: [&str; 2] = ["VoteResult", "AgentResult"];

pub(super) struct CodesAndEvents;

impl Modify for CodesAndEvents {
    fn modify(&self, document: &mut OpenApi) {
        let schemas = &mut document.components.get_or_insert_default().schemas;
        let problem = &mut object(schemas.get_mut("Problem")).properties;
        let fields = problem.clone();
        append(&mut object(problem.get_mut("code")).description, &codes());
        append(&mut object(problem.get_mut("reason")).description, &reasons());
        for item in BATCH_ITEMS {
            let known = &mut object(schemas.get_mut(item)).properties;
            for (name, schema) in fields.clone() {
                known.entry(name).or_insert(schema);
            }
        }
        schemas.extend(event_types().into_iter().map(|it| (it.schema_name.to_owned(), event_schema(it))));
        let path = document.paths.paths.get_mut(&format!("{BASE}{}", FOLLOW.template()));
        let follow = path.and_then(|it| it.get.as_mut()).expect("the route is documented");
        append(&mut follow.description, &events());
    }
}

fn object(schema: Option<&mut RefOr<Schema>>) -> &mut Object {
    match schema {
        Some(RefOr::T(Schema::Object(object))) => object,
        _ => unreachable!("the schema is derived from a struct or a string"),
    }
}

fn append(description: &mut Option<String>, paragraph: &str) {
    description.get_or_insert_default().extend(["\n\n", paragraph]);
}

fn event_schema(event: EventDescription) -> RefOr<Schema> {
    let name = ObjectBuilder::new().schema_type(Type::String).enum_values(Some([event.name]));
    let common =
        [("type", name.into()), ("index", u64::schema()), ("ordinal", u32::schema()), ("time", String::schema())];
    let mut schema = ObjectBuilder::new().description(Some(event.meaning));
    for (name, field) in common.into_iter().chain(event.fields) {
        schema = schema.property(name, field).required(name);
    }
    schema.into()
}

fn codes() -> String {
    let rows = ProblemCode::ALL
        .iter()
        .map(|(code, meaning)| format!("| `{}` | {} | {meaning} |\n", code.as_str(), code.status()));
    format!("| `code` | status | meaning |\n| --- | --- | --- |\n{}", String::from_iter(rows))
}

fn reasons() -> String {
    let reasons = ProblemReason::ALL.iter().map(|(reason, arguments)| match arguments {
        [] => format!("`{reason}`"),
        _ => format!("`{reason}` ({})", arguments.join(", ")),
    });
    format!("The reasons and their arguments are: {}.", Vec::from_iter(reasons).join(", "))
}

fn events() -> String {
    let rows = event_types().into_iter().map(|it| {
        let fields = Vec::from_iter(it.fields.iter().map(|(name, _)| *name)).join("`, `");
        format!("| `{}` | {} | `{fields}` | `{}` |\n", it.name, it.meaning, it.schema_name)
    });
    format!(
        "Each event has a `type`, a `time`, and its position as `index` and `ordinal`. Ignore types that you do not know.\n\n\
         | `type` | meaning | further fields | schema |\n| --- | --- | --- | --- |\n{}",
        String::from_iter(rows)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "../../docs/reference/events-and-errors.md";

    fn page() -> String {
        format!(
            "<!-- `make reference` generates this page from the types. Do not edit it. -->\n\n# Events and errors\n\n\
             [The HTTP API](../api.md) explains how to follow events, and when to repeat a request.\n\n## Events\n{}\n\
             ## Errors\nNewer versions can add codes. Treat an unknown one by its status.\n\n{}",
            events(),
            codes()
        )
    }

    #[test]
    fn the_reference_is_up_to_date() {
        assert!(std::fs::read_to_string(PAGE).unwrap() == page(), "run `make reference`");
    }

    #[test]
    #[ignore = "changes the manual; `make reference` runs it"]
    fn write_the_reference() {
        std::fs::write(PAGE, page()).unwrap();
    }
}

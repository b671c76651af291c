//! Limits on queries that are checked before validation. The GraphQL library recurses as deep as a query is nested, and
//! visits a fragment again wherever it is spread. Without these limits, a short query could use up a node's stack, time
//! or memory.

use std::collections::HashMap;
use std::convert::Infallible;

use aegis_crypto::json::digits;
use async_graphql::parser::types::{ExecutableDocument, Field, Selection, SelectionSet};
use async_graphql::{ErrorExtensionValues, ServerError, Value};

/// The deepest nesting of brackets of any kind.
const BRACKETS_MAX: usize = 64;
/// The longest name, in bytes. Error messages repeat names.
const NAME_BYTES_MAX: usize = 256;
/// The deepest nesting of selections once fragments are expanded.
const SELECTIONS_MAX: usize = 32;
/// The most steps that a validation may take. A thousand fields in fragments with the usual arguments take 20,000.
const STEPS_MAX: usize = 50_000;

/// An error of the whole query, with its code.
pub(super) fn query_error(code: &str, message: impl Into<String>) -> ServerError {
    let mut error = ServerError::new(message, None);
    error.extensions.get_or_insert_with(ErrorExtensionValues::default).set("code", code);
    error
}

/// Checks a query before it is parsed: how deep its brackets are nested, and how long its names are. Returns it with
/// its long numbers [wrapped](digits::wrap).
pub(super) fn check_text(query: &str) -> Result<String, ServerError> {
    let (mut wrapped, mut copied) = (String::new(), 0);
    let mut depth = 0_usize;
    let mut rest = query.as_bytes();
    while let Some((first, after)) = rest.split_first() {
        rest = match first {
            b'(' | b'[' | b'{' => {
                depth += 1;
                after
            }
            b')' | b']' | b'}' => {
                depth = depth.saturating_sub(1);
                after
            }
            b'#' => skip_until(after, |byte| matches!(byte, b'\n' | b'\r')),
            b'"' => {
                after_string(rest).ok_or_else(|| query_error("invalid_query", "a string of the query does not end"))?
            }
            b'-' | b'0'..=b'9' => {
                let start = query.len() - rest.len();
                let (number, after) = digits::split_number(&query[start..]);
                wrapped.extend([&query[copied..start], &digits::wrap(number, digits::is_rounded)]);
                copied = start + number.len();
                after.as_bytes()
            }
            byte if is_name_byte(*byte) => {
                let after_name = skip_until(after, |byte| !is_name_byte(byte));
                if rest.len() - after_name.len() > NAME_BYTES_MAX {
                    let message = format!("a name of the query is longer than {NAME_BYTES_MAX} bytes");
                    return Err(query_error("too_much", message));
                }
                after_name
            }
            _ => after,
        };
        if depth > BRACKETS_MAX {
            let message = format!("the query is nested deeper than {BRACKETS_MAX} brackets");
            return Err(query_error("too_deep", message));
        }
    }
    Ok(wrapped + &query[copied..])
}

const fn is_name_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_'
}

fn skip_until(text: &[u8], ends: impl Fn(u8) -> bool) -> &[u8] {
    let end = text.iter().position(|byte| ends(*byte));
    text.get(end.unwrap_or(text.len())..).unwrap_or_default()
}

/// Skips the string that `text` begins with, and returns the rest; `None` if the string does not end. Three quotes
/// begin a block string, which may contain line breaks.
fn after_string(text: &[u8]) -> Option<&[u8]> {
    const BLOCK: &[u8] = b"\"\"\"";
    if let Some(mut rest) = text.strip_prefix(BLOCK) {
        loop {
            if let Some(after) = rest.strip_prefix(BLOCK) {
                return Some(after);
            }
            rest = match rest.strip_prefix(b"\\\"\"\"") {
                Some(after_escaped) => after_escaped,
                None => rest.split_first()?.1,
            };
        }
    }
    let mut rest = text.split_first()?.1;
    loop {
        rest = match rest {
            [b'"', after @ ..] => return Some(after),
            [b'\n' | b'\r', ..] | [] => return None,
            [b'\\', _, after @ ..] | [_, after @ ..] => after,
        };
    }
}

/// Checks a query before it is validated: how deep and how long it is once its fragments are expanded.
pub(super) fn check_document(document: &ExecutableDocument) -> Result<(), ServerError> {
    let mut measure = Measure { document, fragments: HashMap::new(), arguments_max: 0 };
    let mut steps = 0_usize;
    for name in document.fragments.keys() {
        steps = steps.saturating_add(measure.fragment(name, 0)?.steps);
    }
    for (_, operation) in document.operations.iter() {
        let extent = measure.selections(&operation.node.selection_set.node, 0)?;
        steps = steps.saturating_add(extent.steps);
    }
    // Fields of the same name are compared argument by argument.
    if steps.saturating_mul(1 + measure.arguments_max) > STEPS_MAX {
        let message = "the query is too long once its fragments are expanded; ask for fewer fields at a time";
        return Err(query_error("too_much", message));
    }
    Ok(())
}

/// The size of a selection once its fragments are expanded.
#[derive(Clone, Copy, Default)]
struct SelectionSize {
    depth: usize,
    /// The number of fields on the top level, plus the variables that their arguments use.
    fields: usize,
    /// The number of fields that a validation visits. It visits a fragment's fields once for each selection around it.
    steps: usize,
}

impl SelectionSize {
    fn add(&mut self, inner: Self) {
        self.depth = self.depth.max(inner.depth + 1);
        self.steps = self.steps.saturating_add(inner.steps);
    }
}

struct Measure<'q> {
    document: &'q ExecutableDocument,
    /// The fragments that are measured already, so that each is visited once.
    fragments: HashMap<&'q str, SelectionSize>,
    /// The most arguments of a field.
    arguments_max: usize,
}

impl<'q> Measure<'q> {
    /// Measures a selection at this depth.
    fn selections(&mut self, set: &'q SelectionSet, depth: usize) -> Result<SelectionSize, ServerError> {
        check_depth(depth)?;
        let mut extent = SelectionSize::default();
        for item in &set.items {
            match &item.node {
                Selection::Field(field) => {
                    extent.fields = extent.fields.saturating_add(self.field(&field.node));
                    let inner = &field.node.selection_set.node;
                    if !inner.items.is_empty() {
                        extent.add(self.selections(inner, depth + 1)?);
                    }
                }
                Selection::InlineFragment(inline) => {
                    let inner = self.selections(&inline.node.selection_set.node, depth + 1)?;
                    extent.fields = extent.fields.saturating_add(inner.fields);
                    extent.add(inner);
                }
                Selection::FragmentSpread(spread) => {
                    let inner = self.fragment(&spread.node.fragment_name.node, depth + 1)?;
                    extent.fields = extent.fields.saturating_add(inner.fields);
                    extent.add(inner);
                }
            }
        }
        extent.steps = extent.steps.saturating_add(extent.fields);
        // A fragment may have been measured at a smaller depth.
        check_depth(depth + extent.depth)?;
        Ok(extent)
    }

    fn fragment(&mut self, name: &'q str, depth: usize) -> Result<SelectionSize, ServerError> {
        if let Some(known) = self.fragments.get(name) {
            return Ok(*known);
        }
        let document = self.document;
        // Validation reports missing fragments.
        let Some(fragment) = document.fragments.get(name) else {
            return Ok(SelectionSize::default());
        };
        let extent = self.selections(&fragment.node.selection_set.node, depth)?;
        self.fragments.insert(name, extent);
        Ok(extent)
    }

    /// Counts a field, and the variables that its arguments use.
    fn field(&mut self, field: &Field) -> usize {
        self.arguments_max = self.arguments_max.max(field.arguments.len());
        let mut count = 1;
        for (_, value) in &field.arguments {
            let counted: Result<Value, Infallible> = value.node.clone().into_const_with(|_| {
                count += 1;
                Ok(Value::Null)
            });
            drop(counted);
        }
        count
    }
}

fn check_depth(depth: usize) -> Result<(), ServerError> {
    if depth <= SELECTIONS_MAX {
        return Ok(());
    }
    let message =
        format!("the query is nested deeper than {SELECTIONS_MAX} selections, or one of its fragments contains itself");
    Err(query_error("too_deep", message))
}

#[cfg(test)]
mod tests {
    use async_graphql::parser::parse_query;
    use proptest::prelude::*;

    use super::*;

    fn code<T>(result: Result<T, ServerError>) -> Option<String> {
        let extensions = result.err()?.extensions.expect("every refusal has a code");
        Some(extensions.get("code")?.to_string())
    }

    fn checked(query: &str) -> Option<String> {
        let checked = check_text(query).and_then(|query| check_document(&parse_query(query).unwrap()));
        code(checked)
    }

    #[test]
    fn nested_brackets_are_limited() {
        let nested = |levels: usize| {
            let (open, close) = ("[".repeat(levels), "]".repeat(levels));
            format!("{{ a(b: {open}{close}) }}")
        };
        assert_eq!(code(check_text(&nested(BRACKETS_MAX - 2))), None);
        assert_eq!(code(check_text(&nested(BRACKETS_MAX - 1))), Some("\"too_deep\"".to_owned()));
        assert_eq!(code(check_text(&"{ a(b: [1]) ".repeat(2_000))), Some("\"too_deep\"".to_owned()));
        let many = "[".repeat(2_000);
        for accepted in [
            format!("{{ a(b: \"{many}\") }}"),
            format!("{{ a(b: \"\\\"{many}\") }}"),
            format!("{{ a(b: \"\"\"\n\\\"\"\"{many}\n\"\"\") }}"),
            format!("{{ a # {many}\n}}"),
            format!("{{ {} }}", "a(b: [[1]]) ".repeat(2_000)),
        ] {
            assert_eq!(code(check_text(&accepted)), None, "{accepted}");
            parse_query(&accepted).unwrap();
        }
        for refused in [
            format!("{{ a(b: \"\" {many}) }}"),
            format!("{{ a(b: \"\"\"\"\"\" {many}) }}"),
            format!("{{ a(b: [\"\"\" \" {many}) }}"),
            format!("{{ a # \"\r{many} }}"),
            format!("{{ a(b: \"\n{many}\") }}"),
        ] {
            assert!(check_text(&refused).is_err(), "{refused}");
        }
    }

    #[test]
    fn queries_are_measured_with_expanded_fragments() {
        let doubling = |count: usize| {
            let of = |level| format!("fragment f{level} on Query {{ ...f{0} ...f{0} }}", level + 1);
            let fragments: String = (0..count).map(of).collect();
            format!("{{ ...f0 }} {fragments} fragment f{count} on Query {{ __typename }}")
        };
        assert_eq!(checked(&doubling(5)), None);
        assert_eq!(checked(&doubling(25)), Some("\"too_much\"".to_owned()));
        assert_eq!(checked(&doubling(40)), Some("\"too_deep\"".to_owned()));
        let itself = "{ a } fragment f on Query { ...g ...g } fragment g on Query { ...f ...f }";
        assert_eq!(checked(itself), Some("\"too_deep\"".to_owned()));
        // Each of these would be compared with the first, argument by argument.
        let arguments: String = (0..2_000).map(|n| format!("b{n}: 1 ")).collect();
        let compared = format!("{{ a({arguments}) {} }}", "a ".repeat(2_000));
        assert_eq!(checked(&compared), Some("\"too_much\"".to_owned()));
        let variables = format!(
            "{} fragment f on Query {{ a(b: [{}]) }}",
            (0..500).map(|n| format!("query q{n} {{ ...f }} ")).collect::<String>(),
            "$v ".repeat(5_000)
        );
        assert_eq!(checked(&variables), Some("\"too_much\"".to_owned()));
        let fields: String = (0..900).map(|n| format!("a{n}: a(b: $v, c: 1) ")).collect();
        assert_eq!(checked(&format!("query($v: Int) {{ ...f }} fragment f on Query {{ {fields} }}")), None);
        assert!(check_text(&"a".repeat(NAME_BYTES_MAX + 1)).is_err());
    }

    /// The nesting of a document's brackets, as the parser understands them.
    fn nesting(set: &SelectionSet) -> usize {
        fn value_nesting(value: &Value) -> usize {
            match value {
                Value::List(items) => 1 + items.iter().map(value_nesting).max().unwrap_or(0),
                Value::Object(members) => 1 + members.values().map(value_nesting).max().unwrap_or(0),
                _ => 0,
            }
        }
        let of_item = |item: &Selection| match item {
            Selection::Field(field) => {
                let arguments = field.node.arguments.iter().map(|(_, value)| {
                    let value = value.node.clone();
                    let value = value.into_const_with(|_| Ok::<_, Infallible>(Value::Null));
                    1 + value_nesting(&value.unwrap())
                });
                arguments.max().unwrap_or(0).max(nesting(&field.node.selection_set.node))
            }
            Selection::InlineFragment(inline) => nesting(&inline.node.selection_set.node),
            Selection::FragmentSpread(_) => 0,
        };
        let inner = set.items.iter().map(|item| of_item(&item.node)).max();
        inner.map_or(0, |inner| 1 + inner)
    }

    proptest! {
        /// For any text, the check finds at least as much nesting as the parser.
        #[test]
        fn the_text_check_finds_all_nested_brackets(
            pieces in prop::collection::vec(
                prop::sample::select(vec![
                    "a", "a(b:", "[", "[[[[[[[[", "]]]]]]]]", "]", "{", "}", "(", ")", "\"", "\"\"", "\"\"\"", "\\", "#", "\n",
                    "\r", " ", "...", "on A", "$v", "1", "c:", "@d",
                ]),
                0..60,
            ),
            levels in 0..200_usize,
        ) {
            let hidden = format!("{}1{}", "[".repeat(levels), "]".repeat(levels));
            for query in [
                pieces.concat(),
                format!("{{ a(b: [{} {hidden}]) }}", pieces.concat()),
                format!("{{ a(b: [{hidden} {}]) }}", pieces.concat()),
            ] {
                if check_text(&query).is_ok()
                    && let Ok(document) = parse_query(&query)
                {
                    for (_, operation) in document.operations.iter() {
                        prop_assert!(nesting(&operation.node.selection_set.node) <= BRACKETS_MAX, "{query}");
                    }
                }
            }
        }
    }
}

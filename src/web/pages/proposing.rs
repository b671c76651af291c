//! Writing a proposal, and checking it before voting opens.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::spaces::{self, Space};
use aegis_crypto::canonicalize;
use askama::Template;
use serde_json::{Map, Value, json};

use crate::api::{Api, ApiError, visible_items};
use crate::page::{HtmlPage, Shell};
use crate::request::BrowserRequest;
use crate::scripts::Script;

/// The maximum depth of nested JSON values in a document.
const DEPTH_MAX: u8 = 16;
/// The longest id of an option, in characters.
const OPTION_ID_CHARS_MAX: usize = 40;
/// The members of a document that the page shows in words.
const SHOWN_ELSEWHERE: [&str; 2] = ["title", "description"];
/// The kinds of answers: the value in the form, its name for people, and the voting method.
const KINDS: [(&str, &str, Option<&str>); 6] = [
    ("sides", "For or against", None),
    ("one", "Choose one option", Some("plurality")),
    ("several", "Choose several options", Some("approval")),
    ("ranking", "Rank options", Some("ranked_choice")),
    (
        "credits",
        "Share credits between options",
        Some("quadratic"),
    ),
    ("budget", "Share a budget between options", Some("budget")),
];
/// The lengths of the voting period, in days.
const PERIODS: [u64; 6] = [1, 2, 3, 7, 14, 30];
const DAY_S: u64 = 86_400;

/// An error in the form for a proposal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DraftError(pub Vec<&'static str>);

/// The fields of the form, as they were typed.
#[derive(Debug)]
struct ProposalForm {
    title: String,
    text: String,
    kind: String,
    options: String,
    budget: String,
    who: String,
    days: u64,
}

impl ProposalForm {
    fn parse(form: &str) -> Self {
        let fields: BTreeMap<_, _> = form_urlencoded::parse(form.as_bytes()).collect();
        let field = |name: &str| {
            let value = fields.get(name).map(|value| value.replace("\r\n", "\n"));
            value.unwrap_or_default().trim().to_owned()
        };
        let kind = field("kind");
        Self {
            title: field("title"),
            text: field("text"),
            kind: match kind.is_empty() {
                true => KINDS[0].0.to_owned(),
                false => kind,
            },
            options: field("options"),
            budget: field("budget"),
            who: field("who"),
            days: field("days").parse().unwrap_or(7),
        }
    }

    /// The names of the options, each with its cost if the kind needs one.
    fn options(&self) -> Vec<(&str, Option<u64>)> {
        let lines = self.options.lines().map(str::trim);
        let lines = lines.filter(|line| !line.is_empty());
        let options = lines.map(|line| {
            if self.kind != "budget" {
                return (line, None);
            }
            match line.rsplit_once(|char: char| char.is_whitespace() || ":=".contains(char)) {
                Some((name, cost)) => {
                    let name = name.trim_end_matches([':', '=', ' ', '\t']);
                    // `Bench 1 000` would otherwise cost nothing.
                    let is_whole = cost == "0" || !cost.starts_with('0');
                    (name, cost.parse().ok().filter(|_| is_whole))
                }
                None => (line, None),
            }
        });
        options.collect()
    }

    /// Builds the document that the author signs.
    fn document(&self) -> Result<Value, DraftError> {
        let mut errors = Vec::new();
        let method = KINDS.iter().find(|(kind, ..)| *kind == self.kind);
        let method = method.and_then(|(.., method)| *method);
        let options = self.options();
        let names: BTreeSet<_> = options.iter().map(|(name, _)| *name).collect();
        if self.title.is_empty() {
            errors.push("Enter a title.");
        }
        if self.title.chars().count() > 200 || self.title.contains('\n') {
            errors.push("The title must have at most 200 characters.");
        }
        if method.is_some() && options.len() < 2 {
            errors.push("Give at least two options.");
        }
        if names.len() < options.len() {
            errors.push("Two options have the same name.");
        }
        let budget: Option<u64> = self.budget.parse().ok();
        if self.kind == "budget" {
            if options.iter().any(|(_, cost)| cost.is_none()) {
                errors.push("Write the cost after each option, like: Bench 60");
            }
            if budget.is_none() {
                errors.push("Enter the budget as a whole number.");
            }
        }
        if !errors.is_empty() {
            return Err(DraftError(errors));
        }
        let mut document = Map::new();
        let mut put = |name: &str, value: Value| drop(document.insert(name.to_owned(), value));
        put("title", json!(self.title));
        put("description", json!(self.text));
        put("type", json!("decision"));
        put("open", json!(true));
        put("voting_period_s", json!(self.days.saturating_mul(DAY_S)));
        let mut content = Map::new();
        if let Some(method) = method {
            let ids = option_ids(&options);
            let entries = ids.iter().zip(&options);
            let entries = entries.map(|(id, (_, cost))| match cost {
                Some(cost) => json!({"id": id, "cost": cost}),
                None => json!(id),
            });
            put("method", json!(method));
            put("options", entries.collect());
            let names: Vec<_> = options.iter().map(|(name, _)| *name).collect();
            if ids.iter().map(String::as_str).ne(names.iter().copied()) {
                content.insert("alternatives".to_owned(), json!(names));
            }
        }
        put("content", content.into());
        if let Some(budget) = budget.filter(|_| self.kind == "budget") {
            put("budget", json!(budget));
        }
        let who = self.who.split([',', ';', '\n', ' ']).map(str::trim);
        let who: BTreeSet<_> = who.filter(|id| !id.is_empty()).collect();
        if !who.is_empty() {
            put("electorate", json!(who));
        }
        Ok(document.into())
    }
}

/// Derives an id from each option's name. The ledger accepts only ASCII letters, digits and a few signs.
fn option_ids(options: &[(&str, Option<u64>)]) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let ids = (1_usize..).zip(options).map(|(number, (name, _))| {
        let words = name.split(|char: char| !char.is_ascii_alphanumeric());
        let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
        let id: String = words
            .join("-")
            .to_lowercase()
            .chars()
            .take(OPTION_ID_CHARS_MAX)
            .collect();
        // `for`, `against` and `abstain` have a meaning of their own on ballots.
        let is_side = ["for", "against", "abstain", "approve", "reject"].contains(&id.as_str());
        let id = match id.is_empty() || is_side || taken.contains(&id) {
            true => format!("option-{number}"),
            false => id,
        };
        taken.insert(id.clone());
        id
    });
    ids.collect()
}

/// Builds a proposal's document from the form of the page `/propose`, in canonical form.
///
/// # Errors
/// Something is missing or contradictory.
pub fn draft(form: &str) -> Result<String, DraftError> {
    let document = ProposalForm::parse(form).document()?;
    Ok(canonical(&document))
}

fn canonical(document: &Value) -> String {
    canonicalize(&document.to_string(), DEPTH_MAX).expect("the document is JSON and not deep")
}

#[derive(Template)]
#[template(path = "propose.html")]
struct ProposePage {
    shell: Shell,
    form: ProposalForm,
    errors: Vec<&'static str>,
}

impl ProposePage {
    fn kinds(&self) -> impl Iterator<Item = (&'static str, &'static str, bool)> {
        KINDS
            .iter()
            .map(|(kind, name, _)| (*kind, *name, *kind == self.form.kind))
    }

    fn periods(&self) -> impl Iterator<Item = (u64, bool)> {
        PERIODS.iter().map(|days| (*days, *days == self.form.days))
    }
}

#[derive(Template)]
#[template(path = "check.html")]
struct CheckPage {
    shell: Shell,
    form: ProposalForm,
    kind: &'static str,
    /// The ids and names of the options, and their costs.
    options: Vec<(String, String, Option<u64>)>,
    /// The name of the author's space. `None` stands for `default`.
    space: Option<String>,
    /// The document as the author signs it.
    document: String,
    /// The members of the document that are not shown in words.
    signed: Vec<(String, String)>,
}

/// The space of the author, if its id begins with one, like `9f2c01d4e8a7b365.ann`.
async fn space_of(api: &dyn Api, author: Option<&str>) -> Result<Option<Space>, ApiError> {
    let Some((space, _)) = author.and_then(|author| author.split_once('.')) else {
        return Ok(None);
    };
    let found = visible_items(api, spaces::LIST.target().largest_pages()).await?;
    Ok(found.into_iter().find(|found| found.id.as_str() == space))
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let form = ProposalForm::parse(request.form.unwrap_or_default());
    let document = match request.form {
        None => Err(DraftError(Vec::new())),
        // The author wants to change the text.
        Some(sent) if sent.contains("change=") => Err(DraftError(Vec::new())),
        Some(_) => form.document(),
    };
    let mut document = match document {
        Ok(document) => document,
        Err(DraftError(errors)) => {
            let page = ProposePage {
                shell,
                form,
                errors,
            };
            return Ok(HtmlPage::render(200, &page, Script::Reading, None));
        }
    };
    let space = space_of(api, shell.reader.as_deref()).await?;
    if let Some(space) = &space {
        document["space"] = json!(space.id);
    }
    let options = form.options();
    let options = option_ids(&options).into_iter().zip(&options);
    let options: Vec<_> = options
        .map(|(id, (name, cost))| (id, (*name).to_owned(), *cost))
        .collect();
    let members = document.as_object().into_iter().flatten();
    let members = members.filter(|(name, _)| !SHOWN_ELSEWHERE.contains(&name.as_str()));
    let signed = members.map(|(name, value)| {
        let value = value
            .as_str()
            .map_or_else(|| canonical(value), str::to_owned);
        (format!("document.{name}"), value)
    });
    let kind = KINDS.iter().find(|(kind, ..)| *kind == form.kind);
    let page = CheckPage {
        kind: kind.map_or("", |(_, name, _)| *name),
        options: match document.get("options") {
            Some(_) => options,
            None => Vec::new(),
        },
        signed: signed.collect(),
        document: canonical(&document),
        space: space.map(|space| space.space.to_string()),
        form,
        shell,
    };
    let script = match page.shell.signs {
        true => Script::Reading,
        false => Script::Proposing,
    };
    Ok(HtmlPage::render(200, &page, script, None))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn drafted(form: &str) -> Value {
        serde_json::from_str(&draft(form).unwrap()).unwrap()
    }

    #[test]
    fn a_form_becomes_a_document() {
        let document = drafted("title=Tea&text=a%0D%0Ab&days=3&who=ann,+ben");
        let expected = json!({
            "title": "Tea", "description": "a\nb", "type": "decision", "open": true, "content": {},
            "voting_period_s": 259_200, "electorate": ["ann", "ben"],
        });
        assert_eq!(document, expected);
    }

    #[test]
    fn options_get_ids_from_their_names() {
        let document =
            drafted("title=Tea&kind=ranking&options=North+gate%0A%E5%B1%B1%0AFor%0Anorth+gate!");
        assert_eq!(
            document["options"],
            json!(["north-gate", "option-2", "option-3", "option-4"])
        );
        let names = json!(["North gate", "山", "For", "north gate!"]);
        assert_eq!(document["content"]["alternatives"], names);
        let document = drafted("title=Tea&kind=one&options=a%0Ab");
        assert_eq!(
            (&document["options"], &document["content"]),
            (&json!(["a", "b"]), &json!({}))
        );
        let document =
            drafted("title=Tea&kind=budget&budget=100&options=New+bench+60%0ATree%3A+40");
        let expected = json!([{"id": "new-bench", "cost": 60}, {"id": "tree", "cost": 40}]);
        assert_eq!(
            (&document["options"], &document["budget"]),
            (&expected, &json!(100))
        );
    }

    #[test]
    fn all_errors_are_reported_at_once() {
        for cost in ["1+000", "1,000", "1.5", "-1"] {
            let form = format!("title=x&kind=budget&budget=9&options=Bench+{cost}%0ATree+4");
            assert_eq!(draft(&form).unwrap_err().0.len(), 1, "{cost}");
        }
        let errors = draft("kind=one&options=a").unwrap_err().0;
        assert_eq!(errors, ["Enter a title.", "Give at least two options."]);
        let errors = draft("title=x&kind=budget&options=a%0Aa").unwrap_err().0;
        assert_eq!(errors.len(), 3, "{errors:?}");
    }
}

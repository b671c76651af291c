//! A field in which people are chosen by name.
//!
//! It lists the chosen people and the first members that match a search, so its size does not depend on the space. With
//! JavaScript the list follows what is typed. Without, "Search" sends the whole form, and the page shows it again.

use aegis_answers::people::{self, NamedAgent};
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, ApiError, read_if_visible};
use crate::moment::Moment;
use crate::numbers::grouped;
use crate::page::{HtmlPage, Shell};
use crate::people::{Names, Person};
use crate::request::BrowserRequest;

/// The most members that are listed besides the chosen ones.
const MATCHES_SHOWN: usize = 30;
/// The API refuses longer searches.
const SEARCH_WORDS_MAX: usize = 5;
const SEARCH_CHARS_MAX: usize = 100;

/// The place of a picker in a form.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PickerField {
    /// The name of the field that has the id of each chosen person.
    pub(crate) name: &'static str,
    pub(crate) legend: &'static str,
    pub(crate) is_multiple: bool,
}

impl PickerField {
    /// The ids that are chosen in a URL-encoded form.
    pub(crate) fn chosen(self, form: &str) -> Vec<String> {
        let ids = values(form, self.name).filter(|id| !id.is_empty());
        let ids: std::collections::BTreeSet<String> = ids.collect();
        ids.into_iter().collect()
    }

    /// Whether the form was sent only to search for names.
    pub(crate) fn is_searching(self, form: &str) -> bool {
        values(form, "search-in").any(|name| name == self.name)
    }
}

fn values<'f>(form: &'f str, name: &'f str) -> impl Iterator<Item = String> + 'f {
    let fields = form_urlencoded::parse(form.as_bytes());
    fields.filter_map(move |(found, value)| (found == name).then(|| value.into_owned()))
}

/// Shortens what somebody has typed to a search that the API accepts.
pub(crate) fn search_words(typed: &str) -> String {
    let words = typed.split_whitespace().take(SEARCH_WORDS_MAX);
    let words = words.collect::<Vec<_>>().join(" ");
    words.chars().take(SEARCH_CHARS_MAX).collect()
}

#[derive(Debug, Template)]
#[template(path = "picker.html")]
pub(crate) struct Picker {
    field: PickerField,
    search: String,
    choices: Vec<PersonChoice>,
    /// Says how many members match.
    status: String,
    /// The id of somebody who cannot be chosen.
    excluded: String,
}

/// A template escapes its own values.
impl HtmlSafe for Picker {}

#[derive(Debug)]
struct PersonChoice {
    person: Person,
    is_chosen: bool,
    /// When a member joined whose name somebody else has too.
    joined: Option<Moment>,
}

impl PersonChoice {
    fn new(agent: &NamedAgent, is_chosen: bool) -> Self {
        Self {
            person: agent.into(),
            is_chosen,
            joined: agent
                .distinction
                .as_ref()
                .map(|_| agent.registered_at.into()),
        }
    }
}

impl Picker {
    /// Lists the members of the reader's space. `form` is the URL-encoded form or query that the reader has sent.
    pub(crate) async fn read(
        api: &dyn Api,
        shell: &Shell,
        field: PickerField,
        form: &str,
    ) -> Result<Self, ApiError> {
        let search = values(form, &format!("{}-search", field.name)).next();
        let search = search_words(&search.unwrap_or_default());
        let list = people::LIST.target().with("space", shell.space_name());
        let list = list.with("q", &search).with("limit", MATCHES_SHOWN);
        let found = read_if_visible(api, list.stale()).await?;
        let (matches, total) = found.map_or((Vec::new(), 0), |found| (found.people, found.total));
        let chosen = field.chosen(form);
        let names = Names::read(api, &chosen).await?;
        let agents = chosen.iter().filter_map(|id| names.agent(id));
        let mut choices: Vec<_> = agents.map(|agent| PersonChoice::new(agent, true)).collect();
        choices.sort_by(|a, b| a.person.cmp(&b.person));
        let others = matches.iter();
        let others = others.filter(|agent| names.agent(agent.agent_id.as_str()).is_none());
        choices.extend(others.map(|agent| PersonChoice::new(agent, false)));
        Ok(Self {
            status: status(matches.len(), total),
            field,
            search,
            choices,
            excluded: String::new(),
        })
    }

    /// Removes somebody who cannot be chosen.
    pub(crate) fn without(mut self, id: &str) -> Self {
        self.choices.retain(|choice| choice.person.id != id);
        id.clone_into(&mut self.excluded);
        self
    }

    /// Renders the members that match a search. The script of a picker moves them into its own list.
    pub(crate) async fn matches(
        api: &dyn Api,
        shell: &Shell,
        request: &BrowserRequest<'_>,
    ) -> Result<HtmlPage, ApiError> {
        let field = PickerField {
            name: "person",
            legend: "Members",
            is_multiple: true,
        };
        let picker = Self::read(api, shell, field, request.query).await?;
        Ok(HtmlPage::part(&picker))
    }
}

fn status(shown: usize, total: u64) -> String {
    let all = grouped(&total.to_string());
    match total {
        0 => "Nobody has this name.".to_owned(),
        1 => "1 member".to_owned(),
        _ if u64::try_from(shown) == Ok(total) => format!("{all} members"),
        _ => format!("These are the first {shown} of {all} members. Search to find others."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_form_tells_who_is_chosen_and_whether_it_only_searches() {
        let field = PickerField {
            name: "who",
            legend: "",
            is_multiple: true,
        };
        let form = "title=who&who=ben&who-search=c&who=ann&who=ben&who=";
        assert_eq!(field.chosen(form), ["ann", "ben"]);
        assert!(!field.is_searching(form));
        assert!(field.is_searching("search-in=who"));
    }
}

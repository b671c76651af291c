//! A field in which people are chosen by name.
//!
//! It lists the chosen people and the first members that match a search, so its size does not depend on the space. With
//! JavaScript the list follows what is typed. Without, "Search" sends the whole form, and the page shows it again.

use aegis_answers::people::{self, NamedAgent};
use aegis_language::{Text, t};
use askama::Template;
use askama::filters::HtmlSafe;
use unicode_normalization::char::is_combining_mark;

use crate::api::{Api, ApiError, read_if_visible};
use crate::moment::Moment;

use crate::page::HtmlPage;
use crate::people::{Names, Person};
use crate::request::BrowserRequest;
use crate::shell::Shell;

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
    pub(crate) legend: fn() -> Text,
    pub(crate) is_multiple: bool,
}

impl PickerField {
    fn legend(self) -> Text {
        (self.legend)()
    }

    /// The ids that are chosen in a URL-encoded form.
    pub(crate) fn chosen(self, form: &str) -> Vec<String> {
        let ids: std::collections::BTreeSet<String> = values(form, self.name).filter(|id| !id.is_empty()).collect();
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
    let is_letter = |letter: char| letter.is_alphanumeric() || is_combining_mark(letter);
    let mut words = 0;
    let pieces = typed.split_inclusive(|letter| !is_letter(letter));
    let pieces = pieces.take_while(|piece| {
        words += usize::from(piece.starts_with(is_letter));
        words <= SEARCH_WORDS_MAX
    });
    let words: String = pieces.flat_map(str::chars).take(SEARCH_CHARS_MAX).collect();
    words.trim().to_owned()
}

#[derive(Debug, Template)]
#[template(path = "picker.html")]
pub(crate) struct Picker {
    field: PickerField,
    search: String,
    choices: Vec<PersonChoice>,
    /// The number of members that match, and how many of them are not listed.
    matches: u64,
    unlisted: u64,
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
        Self { person: agent.into(), is_chosen, joined: agent.distinction.as_ref().map(|_| agent.registered_at.into()) }
    }
}

impl Picker {
    /// Lists the members of the reader's space. `form` is the URL-encoded form or query that the reader has sent.
    pub(crate) async fn read(api: &dyn Api, shell: &Shell, field: PickerField, form: &str) -> Result<Self, ApiError> {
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
        let others = matches.iter().filter(|agent| names.agent(agent.agent_id.as_str()).is_none());
        choices.extend(others.map(|agent| PersonChoice::new(agent, false)));
        Ok(Self {
            matches: total,
            unlisted: total.saturating_sub(matches.len() as u64),
            field,
            search,
            choices,
            excluded: String::new(),
        })
    }

    /// Removes somebody who cannot be chosen.
    pub(crate) fn without(mut self, id: &str) -> Self {
        let listed = self.choices.len();
        self.choices.retain(|choice| choice.person.id != id);
        if self.choices.len() < listed {
            self.matches = self.matches.saturating_sub(1);
        }
        id.clone_into(&mut self.excluded);
        self
    }

    /// Renders the members that match a search. The script of a picker moves them into its own list.
    pub(crate) async fn matches(
        api: &dyn Api,
        shell: &Shell,
        request: &BrowserRequest<'_>,
    ) -> Result<HtmlPage, ApiError> {
        let field = PickerField { name: "person", legend: || t!("picker-members"), is_multiple: true };
        let picker = Self::read(api, shell, field, request.query).await?;
        let excluded = request.parameter("without").unwrap_or_default();
        Ok(HtmlPage::part(shell.language, &picker.without(&excluded)))
    }

    fn status(&self) -> Text {
        let all = self.matches;
        let status = match (self.matches, self.unlisted) {
            (0, _) if self.search.is_empty() => t!("picker-there-nobody-choose"),
            (0, _) => t!("picker-nobody-you-can"),
            (count, 0) => t!("member-count", count),
            _ => t!("picker-these-first-member", all),
        };
        status.figures()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_is_cut_after_a_few_words() {
        assert_eq!(search_words(" Seán O'Brien "), "Seán O'Brien");
        assert_eq!(search_words("a.b.c.d.e.f.g.h.i.j.k"), "a.b.c.d.e.");
    }

    #[test]
    fn a_form_tells_who_is_chosen_and_whether_it_only_searches() {
        let field = PickerField { name: "who", legend: Text::default, is_multiple: true };
        let form = "title=who&who=ben&who-search=c&who=ann&who=ben&who=";
        assert_eq!(field.chosen(form), ["ann", "ben"]);
        assert!(!field.is_searching(form));
        assert!(field.is_searching("search-in=who"));
    }
}

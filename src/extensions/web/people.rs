//! Turns ids into names. All pages show people through [`Person`], so that they look the same everywhere.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;

use aegis_answers::people::{self, Group, IDS_MAX, NamedAgent, NamedSpace};
use aegis_explain::name_list;
use aegis_language::{Text, ToText, t};
use aegis_ledger::{AgentId, Role, Standing};

use futures::future::BoxFuture;
use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

use crate::api::{Api, ApiError, read_if_visible, visible_items};
use crate::words::written_as_text;

/// Somebody's name. It is displayed as HTML; [`Person::label`] is plain text.
///
/// The name is isolated, so that one in Arabic does not reorder the sentence around it, and browsers do not translate it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Person {
    /// The name without case and accents. It is the first field, so people are sorted by it.
    order: String,
    pub(crate) id: String,
    pub(crate) name: String,
    distinction: Option<String>,
    is_former: bool,
    /// Whether the reader can open this person's page.
    has_page: bool,
}

impl ToText for Person {
    fn to_text(&self) -> Text {
        let name = self.name.to_text().within("bdi", &[("translate", "no")]);
        let distinction = self.distinction.as_ref().map(|distinction| {
            Text::verbatim(format_args!("({distinction})")).within("bdi", &[("class", "quiet"), ("translate", "no")])
        });
        Text::paragraph([Some(name), distinction, self.is_former.then(|| t!("member-former-member"))])
    }
}

written_as_text!(Person);

impl From<&NamedAgent> for Person {
    fn from(agent: &NamedAgent) -> Self {
        let letters = agent.name.trim().nfkd().filter(|letter| !is_combining_mark(*letter));
        Self {
            order: letters.flat_map(char::to_lowercase).collect(),
            id: agent.agent_id.to_string(),
            name: agent.name.clone(),
            distinction: agent.distinction.clone(),
            is_former: agent.status.known().is_some_and(Standing::is_final),
            has_page: true,
        }
    }
}

impl Person {
    /// Somebody whose name the reader cannot know: a token, a deleted guest, or a member of a private space.
    fn unknown(id: String) -> Self {
        Self { order: id.to_lowercase(), name: id.clone(), id, distinction: None, is_former: false, has_page: false }
    }

    /// The name as plain text, for titles, attributes and files.
    pub(crate) fn label(&self) -> String {
        match &self.distinction {
            Some(distinction) => format!("{} ({distinction})", self.name),
            None => self.name.clone(),
        }
    }

    /// The name as a link to the person's page.
    pub(crate) fn link(&self) -> Text {
        if self.has_page {
            self.to_text().within("a", &[("href", &format!("/members/{}", self.id))])
        } else {
            self.to_text()
        }
    }
}

/// Joins the links to people, like `Ann, Ben and Cem`.
pub(crate) fn linked(people: &[Person]) -> Text {
    name_list(&Vec::from_iter(people.iter().map(Person::link)))
}

/// The names of the people on a page.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names(BTreeMap<String, NamedAgent>);

impl Names {
    /// Reads the names of these ids. They may repeat, and need not be ids of agents.
    pub(crate) fn read<I: IntoIterator<Item: Display>>(api: &dyn Api, ids: I) -> BoxFuture<'_, Result<Self, ApiError>> {
        let ids = ids.into_iter().map(|id| id.to_string());
        let ids: BTreeSet<String> = ids.filter(|id| id.parse::<AgentId>().is_ok()).collect();
        let ids = Vec::from_iter(ids);
        Box::pin(async move {
            let mut names = BTreeMap::new();
            for ids in ids.chunks(IDS_MAX) {
                // Pages like that of the cluster must open without a leader.
                let target = people::NAMES.target().with("ids", ids.join(",")).stale();
                let found = read_if_visible(api, target).await?;
                for agent in found.into_iter().flat_map(|found| found.people) {
                    names.insert(agent.agent_id.to_string(), agent);
                }
            }
            Ok(Self(names))
        })
    }

    /// The person with an id. If its name is unknown, the id stands for it.
    pub(crate) fn of(&self, id: impl Display) -> Person {
        let id = id.to_string();
        match self.0.get(&id) {
            Some(agent) => agent.into(),
            None => Person::unknown(id),
        }
    }

    pub(crate) fn may_vote(&self, id: &aegis_ledger::AgentId) -> bool {
        let agent = self.agent(id.as_str());
        agent.is_some_and(|it| it.role != Role::Reader && it.status.known().is_some_and(Standing::may_vote))
    }

    pub(crate) fn agent(&self, id: &str) -> Option<&NamedAgent> {
        self.0.get(id)
    }
}

/// The member who reads a page.
#[derive(Clone, Debug)]
pub(crate) struct SignedInMember {
    pub(crate) person: Person,
    pub(crate) role: Role,
    /// `None` stands for `default`.
    pub(crate) space: Option<NamedSpace>,
}

impl SignedInMember {
    /// Returns `None` if the reader is unknown.
    pub(crate) async fn read(api: &dyn Api, id: Option<&str>) -> Result<Option<Self>, ApiError> {
        let names = Names::read(api, id).await?;
        Ok(id.and_then(|id| names.agent(id)).map(|agent| Self {
            person: agent.into(),
            role: agent.role.known().unwrap_or(Role::Reader),
            space: agent.space.clone(),
        }))
    }
}

pub(crate) async fn groups(api: &dyn Api, space: &str) -> Result<Vec<Group>, ApiError> {
    let list = people::GROUPS.target().with("space", space);
    visible_items(api, list.largest_pages()).await
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn person(name: &str, distinction: Option<&str>, status: &str) -> Person {
        let agent = json!({
            "agent_id": "ann", "name": name, "distinction": distinction, "space": null, "role": "member",
            "groups": [], "weight": 1, "status": status, "registered_at": "2027-01-01T00:00:00.000Z",
        });
        Person::from(&serde_json::from_str::<NamedAgent>(&agent.to_string()).unwrap())
    }

    #[test]
    fn a_name_stays_text() {
        assert_eq!(
            person("<b>", None, "active").link().to_html(aegis_language::Language::ENGLISH),
            r#"<a href="/members/ann"><bdi translate="no">&#60;b&#62;</bdi></a>"#
        );
        let unknown = Names::default().of("\"><");
        assert_eq!(
            unknown.link().to_html(aegis_language::Language::ENGLISH),
            r#"<bdi translate="no">&#34;&#62;&#60;</bdi>"#
        );
    }

    #[test]
    fn people_are_sorted_without_case_and_accents() {
        let names = ["anna", "Åsa", "Ben", "Émile", "Zoe"];
        assert!(names.map(|name| person(name, None, "active")).is_sorted());
    }

    #[test]
    fn namesakes_and_former_members_are_marked() {
        let ann = person("Ann", Some("4e58"), "removed");
        assert_eq!(ann.label(), "Ann (4e58)");
        assert!(ann.to_string().ends_with("(4e58)</bdi> (former member)"));
    }
}

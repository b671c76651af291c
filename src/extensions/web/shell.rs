//! The parts that all pages share: who reads, the look, and the menu.

use std::sync::Arc;

use aegis_answers::cluster::NodeNumber;
use aegis_answers::looks::{self, Looks};
use aegis_answers::node::ClusterStatus;
use aegis_answers::people::NamedSpace;
use aegis_language::{Language, Text, t};
use aegis_ledger::{DEFAULT_SPACE, Level, Name, Role, SpaceId};

use crate::api::{Api, ApiError, read_if_visible};
use crate::following::{Following, NewsSubject};
use crate::look::PageLook;
use crate::people::SignedInMember;
use crate::possibly_old::PossiblyOld;
use crate::replacement::Replacement;
use crate::request::{BrowserRequest, link};

#[derive(Clone, Debug)]
pub(crate) struct Shell {
    /// The cluster's title, or else its name.
    pub(crate) cluster: String,
    pub(crate) look: PageLook,
    /// The number of the node that serves the page. `None` if the reader may not see the cluster's status.
    pub(crate) node: Option<NodeNumber>,
    /// `None` if the reader may not see it.
    pub(crate) status: Option<Arc<ClusterStatus>>,
    pub(crate) possibly_old: PossiblyOld,
    pub(crate) following: Following,
    /// Whether a committee certifies decisions.
    pub(crate) has_committee: bool,
    /// The cluster's level, or the latest that this program knows if that is lower.
    pub(crate) level: Level,
    /// The agent that reads, if it is known.
    pub(crate) reader: Option<String>,
    /// The name, role and space of the reader.
    pub(crate) member: Option<SignedInMember>,
    /// A new key for the reader, for which somebody else has asked.
    pub(crate) replacement: Option<Replacement>,
    /// Whether the server that renders the page also signs for the reader. Forms are then sent to the server, and
    /// otherwise a script signs in the browser.
    pub(crate) signs: bool,
    pub(crate) place: MenuPlace,
    pub(crate) language: Language,
    /// The query of the page's address, which stays when the reader chooses another language.
    pub(crate) query: String,
}

/// The pages that every page links to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MenuPlace {
    ForYou,
    Decisions,
    Members,
    Cluster,
    Elsewhere,
}

impl Shell {
    /// Builds the shell of a page. `status` is `None` if the reader may not see it.
    pub(crate) fn new(status: Option<&ClusterStatus>, request: &BrowserRequest<'_>, place: MenuPlace) -> Self {
        let level = status
            .and_then(|status| status.level.as_ref())
            .map_or(Level::OLDEST_SERVED, |it| Level::reported(it.number));
        Self {
            level,
            cluster: status.map_or_else(|| "Aegis".to_owned(), |status| status.cluster_name.clone()),
            node: status.map(|status| status.node_id),
            has_committee: status.is_some_and(|status| status.committee.is_some()),
            status: status.cloned().map(Arc::new),
            possibly_old: PossiblyOld::default(),
            following: Following { is_fixed: request.form.is_some(), ..Following::default() },
            look: PageLook::default(),
            reader: request.reader.map(str::to_owned),
            member: None,
            replacement: None,
            signs: request.signs,
            language: request.language,
            query: request.query.to_owned(),
            place,
        }
    }

    /// The links of the header: address, name, and whether the page is this place.
    pub(crate) fn links(&self) -> impl Iterator<Item = (String, Text, bool)> {
        let in_space = |page| link(page, &[("space", self.visited_space())]);
        [
            ("/".to_owned(), t!("page-you"), MenuPlace::ForYou),
            (in_space("/decisions"), t!("page-decisions"), MenuPlace::Decisions),
            (in_space("/members"), t!("page-members"), MenuPlace::Members),
            ("/cluster".to_owned(), t!("page-cluster"), MenuPlace::Cluster),
        ]
        .into_iter()
        // Members find the cluster in the footer.
        .filter(|(.., place)| *place != MenuPlace::Cluster || self.member.is_none())
        .map(|(address, name, place)| (address, name, place == self.place))
    }

    pub(crate) fn follow(&mut self, subject: NewsSubject, stage: String) {
        (self.following.subject, self.following.stage) = (subject, stage);
    }

    /// The address of a page with the query of this one.
    pub(crate) fn own_address(&self, path: &str) -> String {
        if self.query.is_empty() { path.to_owned() } else { format!("{path}?{}", self.query) }
    }

    /// The reader's space, unless that is `default`.
    pub(crate) fn space(&self) -> Option<&NamedSpace> {
        self.member.as_ref()?.space.as_ref()
    }

    /// The name of the reader's space, as the API's parameter `space` needs it.
    pub(crate) fn space_name(&self) -> &str {
        self.space().map_or(DEFAULT_SPACE, |space| space.name.as_str())
    }

    /// Whether the reader's role allows neither to vote nor to propose.
    pub(crate) fn only_reads(&self) -> bool {
        self.member.is_some() && !self.has_role(Role::Member)
    }

    /// Whether the reader has this role or a higher one.
    pub(crate) fn has_role(&self, role: Role) -> bool {
        self.member.as_ref().is_some_and(|own| own.role >= role)
    }

    /// Gives the page the look of a space, or of the cluster for `None`. The look stays as it is if the reader may not
    /// see the other one.
    pub(crate) async fn read_look(&mut self, api: &dyn Api, space: Option<&SpaceId>) -> Result<(), ApiError> {
        // The node answers from its own data, so that no page waits for the leader because of its look.
        let target = looks::READ.of(space.map_or(DEFAULT_SPACE, SpaceId::as_str));
        if let Some(looks) = read_if_visible(api, target.stale()).await? {
            self.set_look(space, looks);
        }
        Ok(())
    }

    /// Gives the page the look of the space whose content it shows, which need not be the reader's.
    pub(crate) async fn visit(&mut self, api: &dyn Api, space: Option<&SpaceId>) -> Result<(), ApiError> {
        if self.look.space.as_ref() == space { Ok(()) } else { self.read_look(api, space).await }
    }

    pub(crate) fn set_look(&mut self, space: Option<&SpaceId>, looks: Looks) {
        if let Some(title) = &looks.cluster.title {
            self.cluster.clone_from(title);
        }
        self.look = PageLook::new(space, looks);
    }

    /// The name of the space whose look the page has, unless the reader is its member.
    pub(crate) fn visited_space(&self) -> Option<&str> {
        let name = self.look.space_name.as_ref().map(Name::as_str);
        name.filter(|name| *name != self.space_name())
    }

    /// The name for people of the space whose look the page has, or else of the cluster.
    pub(crate) fn title(&self) -> &str {
        self.look.space_title.as_deref().unwrap_or(&self.cluster)
    }
}

//! The way of a decision: nodes store it, seats count it again and sign it, and the reader checks their signatures.

use aegis_answers::cluster::Member;
use aegis_answers::node::ClusterStatus;
use aegis_answers::proposals::Proposal;
use aegis_answers::{committee, results};
use aegis_crypto::Certificate;
use aegis_language::{Text, t};
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, ApiError, read};
use crate::shell::Shell;

/// The short form of a decision's way, for lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Template)]
#[template(
    ext = "html",
    source = r#"{% match self %}
{%- when Self::Certified %}<span>{{ crate::t("way-certified") }}</span>
{%- when Self::Awaited %}<span class="pending">{{ crate::t("way-not-certified-yet") }}</span>
{%- when Self::BeforeCommittee %}<span>{{ crate::t("way-no-certificate") }}</span>
{%- when Self::NoCommittee %}{% endmatch %}"#
)]
pub(super) enum Certainty {
    Certified,
    Awaited,
    BeforeCommittee,
    NoCommittee,
}

impl HtmlSafe for Certainty {}

impl Certainty {
    /// Returns `None` if the proposal has no outcome.
    pub(super) fn of(shell: &Shell, proposal: &Proposal) -> Option<Self> {
        let state = &proposal.state;
        state.outcome.as_ref()?;
        Some(Self::of_closing(shell.status.as_deref()?, state.certified, state.closing.map(|it| it.ordinal)))
    }

    pub(super) fn of_closing(status: &ClusterStatus, is_certified: bool, ordinal: Option<u64>) -> Self {
        match &status.committee {
            None => Self::NoCommittee,
            Some(_) if is_certified => Self::Certified,
            Some(committee) if ordinal.is_some() && ordinal < committee.certified_from => Self::BeforeCommittee,
            Some(_) => Self::Awaited,
        }
    }
}

#[derive(Template)]
#[template(path = "way.html")]
pub(super) struct Way {
    line: Text,
    /// Each step, and whether it is done.
    steps: Vec<(Text, bool)>,
    /// The last step. `None` if the page's script takes it.
    check: Option<(Text, bool)>,
}

impl HtmlSafe for Way {}

impl Way {
    pub(super) async fn read(
        api: &dyn Api,
        shell: &Shell,
        proposal: &Proposal,
        certainty: Option<Certainty>,
        check: Option<(Text, bool)>,
    ) -> Result<Option<Self>, ApiError> {
        let (Some(status), Some(certainty)) = (shell.status.as_deref(), certainty) else {
            return Ok(None);
        };
        let stored = proposal.state.closing.map(|closing| {
            let holders = status.members.iter().filter(|it| has_entry(status, it, closing.index));
            let nodes = Text::list(holders.map(|it| Text::verbatim(&it.name)));
            (t!("way-stored", entry = Text::verbatim(closing.index), nodes), true)
        });
        let (line, further) = match certainty {
            Certainty::NoCommittee => (t!("way-stored-only"), Vec::new()),
            Certainty::BeforeCommittee => (t!("way-before-committee"), Vec::new()),
            Certainty::Awaited => (t!("way-awaited"), awaited(status)),
            Certainty::Certified => certified(api, proposal).await?,
        };
        Ok(Some(Self { line, steps: stored.into_iter().chain(further).collect(), check }))
    }
}

/// Only the leader knows the logs of the others.
fn has_entry(status: &ClusterStatus, member: &Member, index: u64) -> bool {
    member.id == status.node_id || member.lag.is_some_and(|lag| status.last_index.saturating_sub(lag) >= index)
}

fn awaited(status: &ClusterStatus) -> Vec<(Text, bool)> {
    let silent = Vec::from_iter(status.committee.iter().flat_map(|it| &it.silent_seats).map(Text::verbatim));
    let silent = (!silent.is_empty()).then(|| t!("way-silent-seats", seats = Text::list(silent)));
    vec![(t!("way-not-recounted"), false), (Text::paragraph([Some(t!("way-not-signed")), silent]), false)]
}

async fn certified(api: &dyn Api, proposal: &Proposal) -> Result<(Text, Vec<(Text, bool)>), ApiError> {
    let target = results::CERTIFICATE.of(proposal.proposal_id).stale();
    let certificate = match api.get(&target).await {
        // The certificate of a cancelled vote is as hidden as its answers.
        Err(error) if error.is_hidden() => return Ok((t!("way-certified").sentence(), Vec::new())),
        envelope => Certificate::parse(&envelope?).map_err(|error| ApiError::unreadable(target.as_str(), &error))?,
    };
    let committee = read(api, committee::READ.target().with("epoch", certificate.epoch()).stale()).await?;
    let signers = committee.members.iter().filter(|seat| certificate.signers().any(|kid| kid == seat.kid));
    let signers = Vec::from_iter(signers.map(|seat| Text::verbatim(&seat.name)));
    let line = t!("way-certified-by", signed = signers.len(), seats = committee.members.len());
    let signed = t!("way-signed", seats = Text::list(signers), epoch = committee.epoch);
    Ok((line, vec![(t!("way-recounted"), true), (signed, true)]))
}

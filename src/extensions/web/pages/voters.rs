//! Lists who has voted how, with their reasons, and who has not voted.
//!
//! The page of a vote has the beginning of these lists, so that a vote of 100,000 opens as fast as one of ten. The whole
//! lists have pages of their own.

use aegis_answers::proposals::{self, Proposal};
use aegis_answers::votes::{self, VoteEntry};
use aegis_crypto::Digest;
use aegis_explain::OptionLabels;
use aegis_explain::results::{body_count, percent};
use aegis_language::{Text, ToText, t};
use aegis_ledger::{Method, Ppb};
use askama::Template;
use askama::filters::HtmlSafe;

use super::answer::answer;
use super::text::shortened;
use crate::api::{Api, ApiError, read, read_if_visible};
use crate::moment::Moment;

use crate::page::HtmlPage;
use crate::people::{Names, Person, linked};
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;
use crate::words::written_as_text;

/// The largest electorate whose members the page of a vote lists, and the most votes on that page.
pub(super) const LISTED_MAX: u64 = 60;
/// The number of people on a page of a whole list.
const PEOPLE_PER_PAGE: u64 = 200;

/// The votes of the current round, and the electors who have not voted.
#[derive(Default, Template)]
#[template(path = "voters.html")]
pub(super) struct Voters {
    id: String,
    is_open: bool,
    votes: Vec<VoteRow>,
    /// Whether there are more votes or longer reasons than are shown.
    has_more_votes: bool,
    /// The electors for whom a delegate has voted, each with that delegate.
    delegated: Vec<(Person, Person)>,
    /// Those of them who may still vote themselves.
    pub(super) represented: Vec<Person>,
    pub(super) absent: Vec<Person>,
    /// Whether the electorate is too large to list those who have not voted.
    pub(super) links_to_absent: bool,
    /// The time at which the ballots were deleted, and the digest of the export that has them.
    deleted: Option<(Moment, Digest)>,
}

/// A template escapes its own values.
impl HtmlSafe for Voters {}

struct VoteRow {
    voter: Person,
    answer: Text,
    /// The weight and the confidence, where they matter.
    strength: Vec<Text>,
    reason: Option<Text>,
    is_reason_erased: bool,
}

impl Voters {
    /// Reads the beginning of the lists of a proposal whose voting has opened.
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Self, ApiError> {
        let mut voters = Self::empty(proposal);
        if voters.deleted.is_some() {
            return Ok(voters);
        }
        let next = voters.add_votes(api, proposal, LISTED_MAX, None).await?;
        voters.has_more_votes = next.is_some();
        for reason in voters.votes.iter_mut().flat_map(|vote| &mut vote.reason) {
            let whole = reason.to_string();
            let short = shortened(&whole);
            if short != whole {
                (voters.has_more_votes, *reason) = (true, short.to_text());
            }
        }
        voters.links_to_absent = proposal.state.electorate_size > Some(LISTED_MAX);
        if !voters.links_to_absent {
            voters.add_absent(api, LISTED_MAX, None).await?;
        }
        Ok(voters)
    }

    fn empty(proposal: &Proposal) -> Self {
        let deleted = proposal.state.ballots_deleted.as_ref();
        Self {
            id: proposal.proposal_id.to_string(),
            is_open: proposal.takes_ballots(),
            deleted: deleted.map(|it| (it.deleted_at.into(), it.export)),
            ..Self::default()
        }
    }

    const fn is_empty(&self) -> bool {
        self.deleted.is_none() && self.votes.is_empty() && self.delegated.is_empty() && self.absent.is_empty()
    }

    /// Reads a page of the votes, unless they are hidden or secret. Returns the cursor of the next page.
    async fn add_votes(
        &mut self,
        api: &dyn Api,
        proposal: &Proposal,
        limit: u64,
        cursor: Option<String>,
    ) -> Result<Option<String>, ApiError> {
        if proposal.state.hidden || proposal.state.secret {
            return Ok(None);
        }
        let list = votes::CURRENT.of(&self.id).with("limit", limit);
        let Some(page) = read_if_visible(api, list.with_some("cursor", cursor).stale()).await? else {
            return Ok(None);
        };
        let names = Names::read(api, page.votes.iter().map(|vote| &vote.voter)).await?;
        let labels = OptionLabels::of(proposal);
        let rows = page.votes.into_iter().filter_map(|vote| {
            Some(VoteRow {
                voter: names.of(&vote.voter),
                answer: answer(&vote, proposal)?,
                strength: strength(&vote, proposal),
                is_reason_erased: vote.justification.is_none() && vote.justification_sha256.is_some(),
                reason: match &vote.body {
                    Some(body) => Some(t!("voters-body-reports", votes = body_count(body, &labels))),
                    None => vote.justification.map(Text::verbatim),
                },
            })
        });
        self.votes = rows.collect();
        if page.next_cursor.is_none() {
            self.votes.sort_by(|a, b| a.voter.cmp(&b.voter));
        }
        Ok(page.next_cursor)
    }

    /// Reads a page of those who have not voted themselves. Returns the cursor of the next page.
    async fn add_absent(
        &mut self,
        api: &dyn Api,
        limit: u64,
        cursor: Option<String>,
    ) -> Result<Option<String>, ApiError> {
        let list = votes::NON_VOTERS.of(&self.id).with("limit", limit);
        let Some(page) = read_if_visible(api, list.with_some("cursor", cursor).stale()).await? else {
            return Ok(None);
        };
        let people = page.non_voters.iter();
        let ids = people.flat_map(|it| it.counted_through.iter().chain([&it.agent_id]));
        let names = Names::read(api, ids).await?;
        for elector in page.non_voters {
            let person = names.of(&elector.agent_id);
            if elector.may_vote && elector.counted_through.is_some() {
                self.represented.push(person.clone());
            }
            match elector.counted_through {
                Some(delegate) => self.delegated.push((person, names.of(delegate))),
                None if elector.may_vote || !self.is_open => self.absent.push(person),
                None => {}
            }
        }
        self.delegated.sort();
        self.represented.sort();
        self.absent.sort();
        Ok(page.next_cursor)
    }
}

/// The electors for whom a ballot of the reader counts.
#[derive(Default)]
pub(super) struct Represented {
    people: Vec<Person>,
    /// Whether the list has ended before the last elector.
    has_more: bool,
}

impl ToText for Represented {
    fn to_text(&self) -> Text {
        let names = linked(&self.people);
        let text = match (names.is_empty(), self.has_more) {
            (true, false) => return Text::default(),
            (true, true) => t!("voters-you-also-vote"),
            (false, false) => t!("voters-you-also-vote-unless", names).bold(),
            (false, true) => t!("voters-you-also-vote-maybe", names).bold(),
        };
        text.within("p", &[])
    }
}

written_as_text!(Represented);

impl Represented {
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal, reader: &str) -> Result<Self, ApiError> {
        if proposal.state.secret {
            return Ok(Self::default());
        }
        let list = votes::NON_VOTERS.of(proposal.proposal_id).with("delegate", reader).with("limit", LISTED_MAX);
        let Some(page) = read_if_visible(api, list.stale()).await? else {
            return Ok(Self::default());
        };
        let ids = page.non_voters.iter().map(|it| &it.agent_id);
        let names = Names::read(api, ids.clone()).await?;
        let mut people: Vec<_> = ids.map(|id| names.of(id)).collect();
        people.sort();
        let has_more = page.next_cursor.is_some();
        Ok(Self { people, has_more })
    }
}

fn strength(vote: &VoteEntry, proposal: &Proposal) -> Vec<Text> {
    const HUNDREDTH_PPB: u64 = 10_000_000;
    let power = vote.power.0;
    let rounded = power.0.saturating_add(HUNDREDTH_PPB / 2) / HUNDREDTH_PPB * HUNDREDTH_PPB;
    let weight = aegis_explain::vote_count(rounded.into());
    let weight = (power != Ppb::ONE).then(|| t!("voters-weight", weight));
    let is_sure = proposal.method == Method::ConfidenceWeighted;
    let sure = is_sure.then(|| t!("voters-sure", percent = percent(vote.confidence.0)));
    weight.into_iter().chain(sure).map(Text::figures).collect()
}

#[derive(Template)]
#[template(path = "voter-list.html")]
struct VoterListPage {
    shell: Shell,
    title: String,
    voters: Voters,
    /// Whether the page would list answers that are hidden or secret.
    is_withheld: bool,
    next: Option<String>,
}

/// A page of the whole list of votes, or of those who have not voted.
pub(super) async fn page(
    api: &dyn Api,
    mut shell: Shell,
    id: &str,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let proposal = read(api, proposals::READ.of(id)).await?;
    shell.visit(api, proposal.core.space.as_ref()).await?;
    let mut voters = Voters::empty(&proposal);
    let cursor = request.parameter("cursor");
    let lists_votes = !request.path.ends_with("/not-voted");
    let next = match lists_votes {
        _ if proposal.state.electorate_size.is_none() || voters.deleted.is_some() => None,
        true => voters.add_votes(api, &proposal, PEOPLE_PER_PAGE, cursor).await?,
        false => voters.add_absent(api, PEOPLE_PER_PAGE, cursor).await?,
    };
    let address = format!("/{}", request.path);
    let page = VoterListPage {
        next: next.map(|cursor| link(&address, &[("cursor", Some(&cursor))])),
        is_withheld: lists_votes && (proposal.state.hidden || proposal.state.secret),
        title: proposal.core.title,
        voters,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}

//! Lists what ends when a member is removed or loses the vote.

use aegis_answers::invitations::{self, InvitationState};
use aegis_answers::{drafts, meetings};
use aegis_language::{Text, t};
use aegis_ledger::AgentId;

use super::delegating::Delegators;
use crate::api::{Api, ApiError, read, visible_items};
use crate::pages::meetings::goes_on;
use crate::pages::notes::read_beside;
use crate::people::Names;
use crate::shell::Shell;

fn linked(title: &str, address: &str) -> Text {
    Text::verbatim(title).within("a", &[("href", address)])
}

pub(super) async fn read_dependents(api: &dyn Api, shell: &Shell, member: &AgentId) -> Result<Vec<Text>, ApiError> {
    let delegators = Delegators::read(api, member.as_str()).await?;
    let mut all = Vec::from_iter((!delegators.is_empty()).then(|| t!("member-ends-delegations", names = delegators)));
    let list = meetings::LIST.target().with("space", shell.space_name());
    for summary in visible_items(api, list).await?.iter().filter(|it| goes_on(it)) {
        let id = summary.meeting_id;
        let title = || linked(&summary.title, &format!("/meetings/{id}"));
        let meeting = read(api, meetings::READ.of(id)).await?;
        if meeting.deputy.iter().chain([&meeting.chair, &meeting.secretary]).any(|officer| officer == member) {
            all.push(t!("member-ends-office", meeting = title()));
        }
        let attendees = read(api, meetings::ATTENDANCE.of(id).with("agent", member)).await?.attendees;
        let givers = Vec::from_iter(attendees.iter().flat_map(|it| it.holds.iter().chain(&it.offers)));
        if !givers.is_empty() {
            let names = Names::read(api, givers.clone()).await?;
            let names = Text::series(givers.iter().map(|id| names.of(id)));
            all.push(t!("member-ends-proxies", meeting = title(), names));
        }
    }
    let found = read_beside(api, shell, drafts::LIST.target().largest_pages()).await;
    let owned = found.iter().flat_map(|it| &it.drafts).filter(|it| it.owner == *member && it.proposal_id.is_none());
    all.extend(owned.map(|it| t!("member-ends-draft", draft = linked(&it.title, &format!("/drafts/{}", it.id)))));
    if shell.space().is_some() {
        let list = invitations::LIST.target().with("space", shell.space_name()).largest_pages();
        let invited = visible_items(api, list).await?.into_iter().flat_map(|it| it.invitations);
        let count =
            invited.filter(|it| it.state == InvitationState::Open && it.asked_by.as_ref() == Some(member)).count();
        all.extend((count > 0).then(|| t!("member-ends-invitations", count)));
    }
    Ok(all)
}

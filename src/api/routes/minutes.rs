//! The minutes of a meeting, and the file with which anybody verifies them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use aegis_answers::bundle::parts::meeting_log;
use aegis_answers::bundle::{MinutesHead, SaltedText, VERSION};
use aegis_answers::meetings::{self, ElectorChange, MinutesAnswer};
use aegis_crypto::Digest;
use aegis_ledger::meetings::{DraftedMinutes, Meeting, MeetingEntry, MeetingEvent, held_proxies};
use aegis_ledger::{AgentId, Archive, ArchiveError, ProposalNo, query, salted};
use bytes::Bytes;
use futures::{StreamExt as _, TryStreamExt as _, stream};

use super::bundle;
use super::certified::bundle_request;
use super::meetings::{find, id_of, proposal};
use crate::problem::{NO_COMMITTEE, Problem};
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};

const CHANGES_SHOWN: usize = 1_000;

/// Returns the newest draft of the minutes.
fn drafted(archive: &dyn Archive, meeting: &Meeting) -> Result<Option<DraftedMinutes>, ArchiveError> {
    let end = meeting.minutes.as_ref().map_or(0, |draft| draft.entries);
    let entry = query::meeting_log(archive, meeting, end.saturating_sub(1)..end)?.pop();
    Ok(match entry.map(|entry| entry.event) {
        Some(MeetingEvent::Drafted(drafted)) => Some(drafted),
        _ => None,
    })
}

/// Returns the texts of a draft that are neither erased nor changed.
fn texts(archive: &dyn Archive, meeting: &Meeting, drafted: &DraftedMinutes) -> Result<Vec<SaltedText>, ArchiveError> {
    let mut texts = Vec::new();
    for sealed in &drafted.texts {
        let Some(row) = query::minutes_text(archive, meeting, &sealed.member, &sealed.subject)? else {
            continue;
        };
        let words = match row.text {
            Some(text) => Some(text),
            None => query::agent(archive, &sealed.member)?.map(|agent| agent.name),
        };
        let text = words.map(|words| salted(&words, row.salt)).filter(|text| Digest::of(text) == sealed.digest);
        texts.extend(text.map(|text| SaltedText {
            member: sealed.member.clone(),
            subject: sealed.subject.clone(),
            text,
        }));
    }
    Ok(texts)
}

fn weights(archive: &dyn Archive, no: ProposalNo) -> Result<BTreeMap<AgentId, u32>, ArchiveError> {
    let per_weight = proposal(archive, no)?.policy.credits_per_weight.max(1);
    let electors = query::electorate(archive, no)?.into_iter().flat_map(|it| it.electors);
    Ok(electors.map(|it| (it.id, it.credits / per_weight)).collect())
}

/// Compares the electors of each vote of a meeting with those of the vote before it, or of the vote on the rules.
fn changes(archive: &dyn Archive, meeting: &Meeting, log: &[MeetingEntry]) -> Result<Vec<ElectorChange>, ArchiveError> {
    let (mut earlier, mut changes) = (weights(archive, meeting.basis.adopted_by)?, Vec::new());
    for entry in log {
        let MeetingEvent::OpenVote(vote) = &entry.event else {
            continue;
        };
        let later = weights(archive, vote.proposal)?;
        for id in BTreeSet::from_iter(earlier.keys().chain(later.keys())) {
            let (before, after) = (earlier.get(id).copied(), later.get(id).copied());
            changes.extend((before != after).then(|| ElectorChange {
                agent_id: id.clone(),
                proposal_id: aegis_answers::Text(vote.proposal),
                before,
                after,
            }));
        }
        earlier = later;
    }
    Ok(changes)
}

/// Read the minutes
///
/// The notes and reasons of the newest draft, and the changes of the electors since the rules were adopted.
#[utoipa::path(
    get,
    path = meetings::MINUTES.template(),
    operation_id = "read_minutes",
    tag = "governance",
    params(("id" = String, Path, description = "The meeting's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The minutes", body = MinutesAnswer)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let id = id_of(call)?;
    call.answer(call.query()?.finish()?, move |archive| {
        let meeting = find(archive, id)?.meeting;
        let texts = drafted(archive, &meeting)?.map(|drafted| texts(archive, &meeting, &drafted));
        let log = query::meeting_log(archive, &meeting, 0..meeting.entries)?;
        let mut changes = changes(archive, &meeting, &log)?;
        let changes_count = changes.len() as u64;
        changes.truncate(CHANGES_SHOWN);
        Ok(MinutesAnswer {
            texts: texts.transpose()?.unwrap_or_default(),
            changes,
            changes_count,
            proxies: held_proxies(&log).into_iter().map(Into::into).collect(),
        })
    })
    .await
}

/// Download the minutes
///
/// One file with the meeting's signed log, its texts, and the bundles of its votes and of the vote on its rules.
/// `aegis verify --minutes` checks it. `docs/formats/meetings.md` describes the format.
#[utoipa::path(
    get,
    path = meetings::BUNDLE.template(),
    operation_id = "download_minutes",
    tag = "governance",
    params(("id" = String, Path, description = "The meeting's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The file", body = Object)),
)]
pub(crate) async fn file(call: &Call) -> HandlerResult {
    let id = id_of(call)?;
    let view = call.read(call.query()?.finish()?).await?;
    let (index, service) = (view.index, Arc::clone(call.service()));
    let found = call.off_thread(view, move |archive| {
        let meeting = find(archive, id)?.meeting;
        if !meeting.is_signed {
            return Err(Problem::not_certified(NO_COMMITTEE));
        }
        let drafted =
            drafted(archive, &meeting)?.ok_or_else(|| Problem::not_found("nobody has written the minutes yet"))?;
        let request = |no| bundle_request(service.backend.genesis(), archive, no, None);
        // The vote on the rules can be older than the committee, or than the ballots that the space keeps.
        let closings = drafted.closings.iter().map(|it| (it.proposal, it.is_cancelled));
        let mut requests = Vec::new();
        for (no, is_optional) in [(meeting.basis.adopted_by, true)].into_iter().chain(closings) {
            match request(no) {
                Err(problem) if is_optional && problem.status().is_client_error() => {}
                request => requests.push(request?),
            }
        }
        let (texts, meeting) = (texts(archive, &meeting, &drafted)?, meeting_log(archive, &meeting, meeting.entries)?);
        let head = MinutesHead::<()> { version: VERSION, meeting, texts, bundles: Vec::new() };
        Ok((serde_json::to_string(&head).expect("minutes have only text keys"), requests))
    });
    let (head, requests) = found.await.map_err(|problem| problem.at(index))?;
    let head = head.strip_suffix("]}").expect("the bundles are written last").to_owned();
    let (service, caller) = (Arc::clone(call.service()), call.identity.holder());
    // Each bundle repeats the log, so only one is in memory at a time.
    let bundles = stream::iter(requests).enumerate().then(move |(place, request)| {
        let (service, caller) = (Arc::clone(&service), caller.clone());
        async move {
            let comma = stream::iter((place > 0).then_some(Ok(Bytes::from_static(b","))));
            bundle::later(service, caller, request, index).await.map(|bundle| comma.chain(bundle))
        }
    });
    let [head, end] = [head, "]}".to_owned()].map(|text| stream::iter([Ok(Bytes::from(text))]));
    Ok(Reply::stream("application/json", None, head.chain(bundles.try_flatten()).chain(end).boxed()).at(index))
}

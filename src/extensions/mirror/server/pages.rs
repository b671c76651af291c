//! The pages for browsers.

use aegis_crypto::Digest;
use aegis_language::{Language, Text, ToText, t};
use aegis_ledger::{ProposalNo, Verdict};
use aegis_web::{ApiError, HtmlPage, MirrorFacts, MirrorNotice, MirrorShell, MirroredClosing};
use futures::executor::block_on;

use super::reader::{CopyReader, below, why_no_text};
use super::reply::{Caching, MirrorReply, ReplyResult, internal};
use super::route::PageRoute;
use crate::paths;
use crate::status::{MirrorAlarm, MirrorNeighbour, MirrorStatus};
use crate::store::records::{ClosingContent, StoredClosing};
use crate::tiles::origin_hash;

/// The number of decisions on a page.
const SHOWN: usize = 30;

impl CopyReader {
    pub(super) fn page(&self, route: PageRoute, language: Language, query: String) -> ReplyResult {
        let status = self.mirror.status();
        let critical = status.alarms.iter().filter(|alarm| alarm.is_critical());
        let shell = MirrorShell {
            cluster: status.cluster_name.clone(),
            synced_at: status.synced_at,
            confirmed_at: status.confirmed_at,
            warnings: critical.map(notice).collect(),
            language,
            query,
        };
        match route {
            PageRoute::Decisions(cursor) => {
                let is_shown =
                    |it: &StoredClosing| it.certificate.is_some() && !matches!(it.content, ClosingContent::Withdrawn);
                let (closings, older) = self.closings(below(cursor), SHOWN, is_shown)?;
                let closings: Vec<_> = closings.into_iter().filter_map(mirrored).collect();
                rendered(Caching::Seconds, block_on(shell.decisions(&closings, older)))
            }
            PageRoute::Result(no, ordinal) => self.result(&shell, no, ordinal),
            PageRoute::About => Ok(MirrorReply::page(Caching::Seconds, shell.status(&facts(&status)))),
            PageRoute::Unknown => Ok(unknown(&shell)),
        }
    }

    fn result(&self, shell: &MirrorShell, no: ProposalNo, ordinal: Option<u64>) -> ReplyResult {
        let mut closings: Vec<_> = self.closings_of(no)?.into_iter().filter_map(mirrored).collect();
        let is_asked = |it: &MirroredClosing| ordinal.is_none_or(|asked| asked == it.statement.ordinal.0);
        let Some(place) = closings.iter().rposition(is_asked) else {
            return Ok(unknown(shell));
        };
        let closing = closings.remove(place);
        let others: Vec<_> = closings.into_iter().map(|it| it.statement).collect();
        let (incarnation, ordinal) = (self.state.current.number, closing.statement.ordinal.0);
        let address = |file| paths::from_root(&paths::closing_file(incarnation, ordinal, file));
        let file = self.state.current.closings.verdicts.get(no.0)?;
        let verdict = file.map(|file| Verdict::parse(&file.verdict)).transpose().map_err(|error| internal(&error))?;
        let this = (Some(Digest::of(closing.statement.to_canonical())), closing.statement.outcome);
        let is_final = verdict.is_some_and(|verdict| (verdict.closing, verdict.outcome) == this);
        let page = shell.result(&closing, ["certificate", "bundle"].map(address), &others, is_final);
        rendered(Caching::Minute, block_on(page))
    }
}

fn rendered(caching: Caching, page: Result<HtmlPage, ApiError>) -> ReplyResult {
    let page = page.map_err(|error| internal(&error.detail))?;
    Ok(MirrorReply::page(caching, page))
}

fn unknown(shell: &MirrorShell) -> MirrorReply {
    let detail = t!("mirror-mirror-only-public");
    MirrorReply::page(Caching::Never, shell.problem(404, t!("mirror-there-nothing-here"), detail))
}

/// Returns `None` if the closing has no certificate.
fn mirrored(closing: StoredClosing) -> Option<MirroredClosing> {
    Some(MirroredClosing {
        statement: closing.certificate?.statement,
        proven: match closing.content {
            ClosingContent::Recounted(bundle) => Ok(bundle.result),
            content => Err(why_no_text(&content)),
        },
    })
}

fn notice(alarm: &MirrorAlarm) -> MirrorNotice {
    MirrorNotice { text: Text::untranslated(&alarm.text), proof: alarm.proof.clone() }
}

fn facts(status: &MirrorStatus) -> MirrorFacts {
    let log = origin_hash(&status.cluster_id, status.incarnation);
    let facts = [
        (t!("mirror-closings"), Some(Text::untranslated(status.closings))),
        (t!("mirror-last-sync-failed"), status.sync_error.as_ref().map(Text::untranslated)),
        (t!("mirror-cluster"), status.cluster_url.as_ref().map(Text::verbatim)),
        (t!("mirror-cluster-id"), Some(status.cluster_id.to_text())),
        (t!("mirror-incarnation"), Some(status.incarnation.to_text())),
        (t!("mirror-audit-entries"), Some(status.entries.to_text())),
        (t!("mirror-cosigned-checkpoint"), Some(Text::verbatim(format_args!("/{log}/checkpoint")))),
        (t!("mirror-key-cosigner"), Some(status.cosigner.to_text())),
    ];
    let lost = status.lost.closings.iter().map(|lost| MirrorNotice {
        text: t!(
            "mirror-closed",
            id = lost.proposal_id,
            time = lost.closed_at.timestamp().strftime("%F %R UTC").to_string(),
            outcome = Text::untranslated(lost.outcome.to_string().replace('_', " "))
        ),
        proof: Some(lost.certificate.clone()),
    });
    MirrorFacts {
        alarms: status.alarms.iter().map(notice).collect(),
        facts: facts.into_iter().filter_map(|(name, it)| Some((name, it?))).collect(),
        neighbours: status.neighbours.iter().map(|it| (it.url.clone(), state_of(it))).collect(),
        lost: lost.collect(),
    }
}

fn state_of(neighbour: &MirrorNeighbour) -> Text {
    match (neighbour.is_answering, neighbour.entries) {
        (true, Some(entries)) => t!("mirror-answers-audit-entry", entries),
        (true, None) => t!("mirror-answers-no-checkpoint"),
        (false, _) => t!("mirror-does-not-answer"),
    }
}

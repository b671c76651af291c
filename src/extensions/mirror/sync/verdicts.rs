//! Fetches the verdicts of the proposals whose closings the mirror has.

use aegis_answers::results;
use aegis_ledger::{ProblemCode, ProposalNo, VerdictFile};
use aegis_verify::{ProvenVerdict, VerdictTrust};
use jiff::{SignedDuration, Timestamp};

use super::error::{FirstError, SyncResult};
use super::follower::{BATCH_ITEMS_MAX, Follower};
use super::source::{SourceServer, is_not_found};
use crate::store::records::WantedVerdict;

/// The mirror asks again after this part of the time for which it has waited, but at least once in [`PAUSE_MAX`].
const PAUSE_DIVISOR: i32 = 8;
const PAUSE_MAX: SignedDuration = SignedDuration::from_hours(1);

impl Follower {
    pub(super) fn fetch_verdicts(&mut self, server: &SourceServer) -> SyncResult<()> {
        let (wanted, mut failed) = (self.state.current.closings.wanted_verdicts.clone(), FirstError::default());
        let mut numbers = wanted.ascending()?;
        while let Some(numbers) = numbers.next_batch(BATCH_ITEMS_MAX)? {
            let (mut due, now) = (Vec::new(), Timestamp::now());
            for no in numbers {
                due.extend(wanted.get(no)?.filter(|it| it.next <= now).map(|it| (ProposalNo(no), it.since)));
            }
            server.ahead.expect(due.iter().map(|(no, _)| results::VERDICT.of(no)));
            self.in_batch(due, |follower, (no, since)| {
                if failed.keep(follower.fetch_verdict(server, no))? == Some(true) {
                    return Ok(wanted.remove(no.0)?);
                }
                let pause = (now.duration_since(since) / PAUSE_DIVISOR).min(PAUSE_MAX);
                Ok(wanted.put(no.0, &WantedVerdict { since, next: now + pause })?)
            })?;
        }
        failed.finish()
    }

    /// Returns false if the verdict may still come.
    fn fetch_verdict(&self, server: &SourceServer, no: ProposalNo) -> SyncResult<bool> {
        let body = match self.network.wait(server.ahead.fetch(&results::VERDICT.of(no)))? {
            Ok(answer) => answer.body,
            Err(error) if is_not_found(&error) => return Ok(false),
            Err(error) if error.refusal() == Some(ProblemCode::NoVerdict.as_str()) => return Ok(true),
            Err(error) => return Err(error.into()),
        };
        let (genesis, foundings) = (&self.settings.genesis, &self.settings.foundings);
        let proven = ProvenVerdict::verify(&body, VerdictTrust { genesis, foundings, accepts_uncertified: false });
        if proven.map_err(|fault| server.sent_invalid("a verdict", &fault))?.verdict().proposal != no {
            return Err(server.sent("a verdict", format!("it is not that of {no}")));
        }
        let file = serde_json::from_slice(&body).map_err(|error| server.sent_invalid("a verdict", &error))?;
        // The document stays with the closings, where erasures find it.
        self.state.current.closings.verdicts.put(no.0, &VerdictFile { document: None, ..file })?;
        Ok(true)
    }
}

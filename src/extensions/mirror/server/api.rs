//! The answers for programs. Those that a node has too are the same as on a node.

use aegis_answers::audit::ConsistencyProof;
use aegis_answers::erasures::ErasureList;
use aegis_answers::results::DecisionList;
use aegis_crypto::Digest;
use aegis_crypto::merkle::{consistency_proof, root_of};
use aegis_ledger::{ProposalNo, VerdictFile};
use axum::response::Response;
use http::StatusCode;

use super::reader::{CopyReader, below, why_no_text};
use super::reply::{Caching, JSON, MirrorReply, ReplyResult, TEXT, internal, refusal};
use super::route::{ClosingFile, DataRoute, ListRange};
use crate::metrics;
use crate::problem::try_later;
use crate::store::incarnation::IncarnationCopy;
use crate::store::records::{ClosingContent, MissingBundle, StoredClosing};
use crate::tiles::origin_hash;

/// A page of decisions has at most this many, since each is a file with a whole document.
const DECISIONS_MAX: usize = 200;

fn not_found(code: &str, detail: impl Into<String>) -> Box<Response> {
    refusal(StatusCode::NOT_FOUND, code, detail)
}

fn note(note: Option<String>) -> ReplyResult {
    let note = note.ok_or_else(|| not_found("no_checkpoint", "this mirror has no such checkpoint yet"))?;
    Ok(MirrorReply::bytes(TEXT, Caching::Seconds, note))
}

impl CopyReader {
    pub(super) fn data(&self, route: DataRoute) -> ReplyResult {
        let (mirror, copy) = (&self.mirror, &self.state.current);
        match route {
            DataRoute::Genesis => {
                let genesis = mirror.settings.genesis.bytes().to_vec();
                Ok(MirrorReply::bytes(JSON, Caching::Minute, genesis))
            }
            DataRoute::Checkpoint => note(copy.position.checkpoint.clone()),
            DataRoute::Head => note(copy.position.cosigned.as_ref().map(|it| it.note.clone())),
            DataRoute::Cosigned(origin) => self.cosigned(origin),
            DataRoute::Tile(origin, tile) => {
                let tile = tile.read(&self.log(origin)?.tree).map_err(|error| internal(&error))?;
                let tile = tile.ok_or_else(|| not_found("not_found", "the log has no such tile yet"))?;
                Ok(MirrorReply::bytes("application/octet-stream", Caching::Forever, tile))
            }
            DataRoute::Decisions(range) => self.decisions(range),
            DataRoute::Erasures(range) => self.erasures(range),
            DataRoute::Consistency { from, to } => self.consistency(from, to),
            DataRoute::OfProposal(no, round, file) => self.of_proposal(no, round, file),
            DataRoute::OfClosing { incarnation, ordinal, file } => self.of_closing(incarnation, ordinal, file),
            DataRoute::Verdict(no) => self.verdict(no),
            DataRoute::Fork(id) => {
                let proof = mirror.gossip.fork_file(&id);
                let proof = proof.ok_or_else(|| not_found("not_found", "this mirror knows no such fork"))?;
                Ok(MirrorReply::bytes(JSON, Caching::Minute, proof))
            }
            DataRoute::Status => Ok(MirrorReply::json(Caching::Seconds, &mirror.status())),
            DataRoute::Metrics => {
                let text = metrics::render(&mirror.status(), &mirror.gossip.status());
                Ok(MirrorReply::bytes(aegis_probes::metrics::CONTENT_TYPE, Caching::Never, text))
            }
            DataRoute::Live => Ok(MirrorReply::bytes(TEXT, Caching::Never, "ok\n")),
            DataRoute::Ready => self.check_filled().and_then(|()| self.data(DataRoute::Live)),
            DataRoute::InvalidQuery(name) => {
                let detail = format!("`{name}` is missing or not valid");
                Err(refusal(StatusCode::BAD_REQUEST, "invalid_query", detail))
            }
            DataRoute::Unknown => Err(not_found(
                "not_found",
                "this is a mirror, which has only decisions and their proofs; ask a node of the cluster",
            )),
        }
    }

    /// A reader must not take a part of a list for all of it.
    fn check_filled(&self) -> Result<(), Box<Response>> {
        if self.state.current.position.is_filled {
            Ok(())
        } else {
            Err(not_yet("this mirror has not read the whole list of decisions yet"))
        }
    }

    fn log(&self, origin: Digest) -> Result<&IncarnationCopy, Box<Response>> {
        let cluster = self.mirror.settings.genesis.cluster_id();
        let mut copies = self.state.incarnations();
        let found = copies.find(|copy| origin_hash(&cluster, copy.number) == origin);
        found.ok_or_else(|| not_found("not_found", "this mirror has no log with this origin"))
    }

    fn cosigned(&self, origin: Digest) -> ReplyResult {
        let gossip = self.mirror.gossip.status();
        let is_forked = gossip.forks.iter().any(|fork| !fork.is_retired);
        let head = self.log(origin)?.position.cosigned.as_ref();
        note(head.map(|head| if is_forked { head.note.clone() } else { format!("{}{}", head.note, head.own_line) }))
    }

    /// The list ends below the first closing that the mirror still waits for, so that a mirror of this one skips none.
    fn decisions(&self, range: ListRange) -> ReplyResult {
        self.check_filled()?;
        let highest = below(range.cursor).min(self.state.current.position.listed_through);
        let is_public = |it: &StoredClosing| !matches!(it.content, ClosingContent::Withdrawn);
        let (closings, next) = self.closings(highest, range.limit.min(DECISIONS_MAX), is_public)?;
        let list = DecisionList {
            decisions: closings.into_iter().map(StoredClosing::published).collect(),
            next_cursor: next.map(|ordinal| ordinal.to_string()),
        };
        Ok(MirrorReply::json(Caching::Seconds, &list))
    }

    fn erasures(&self, range: ListRange) -> ReplyResult {
        self.check_filled()?;
        let copy = &self.state.current;
        let highest = below(range.cursor).min(copy.position.erasures_read_through);
        let (mut numbers, mut erasures) = (copy.erasures.descending(highest)?, Vec::new());
        for number in numbers.by_ref().take(range.limit) {
            erasures.extend(copy.erasures.get(number?)?);
        }
        let last = numbers.next().and(erasures.last());
        let list = ErasureList { next_cursor: last.map(|last| last.erasure_id.0.0.to_string()), erasures };
        Ok(MirrorReply::json(Caching::Seconds, &list))
    }

    fn consistency(&self, from: u64, to: Option<u64>) -> ReplyResult {
        let tree = &self.state.current.tree;
        let to = to.unwrap_or(tree.size());
        if from > to || to > tree.size() {
            let detail = format!("`from` must not be above `to`, nor `to` above {}", tree.size());
            return Err(refusal(StatusCode::UNPROCESSABLE_ENTITY, "out_of_range", detail));
        }
        let root = |size| root_of(tree, size).map_err(|error| internal(&error));
        let proof = ConsistencyProof {
            from,
            to,
            from_root: root(from)?,
            to_root: root(to)?,
            proof: consistency_proof(tree, from, to).map_err(|error| internal(&error))?,
        };
        Ok(MirrorReply::json(Caching::Seconds, &proof))
    }

    fn of_proposal(&self, no: ProposalNo, round: Option<u32>, file: ClosingFile) -> ReplyResult {
        let mut closings = self.closings_of(no)?.into_iter();
        let closing = closings.rfind(|it| round.is_none_or(|round| it.listed.round == round));
        let detail =
            || format!("this mirror has no such decision about {no}; it has only public ones that are certified");
        self.file(closing.ok_or_else(|| not_found("not_certified", detail()))?, file)
    }

    /// The file has the document only while the mirror may show it.
    fn verdict(&self, no: ProposalNo) -> ReplyResult {
        let mut closings = self.closings_of(no)?;
        closings.retain(|closing| !matches!(closing.content, ClosingContent::Withdrawn));
        let file = self.state.current.closings.verdicts.get(no.0)?.filter(|_| !closings.is_empty());
        let file = file.ok_or_else(|| not_found("not_final", format!("this mirror has no verdict of {no}")))?;
        let document = closings.into_iter().find_map(|closing| match closing.content {
            ClosingContent::Recounted(stored) => Some(stored.result.document),
            _ => None,
        });
        Ok(MirrorReply::json(Caching::Minute, &VerdictFile { document, ..file }))
    }

    /// Of a former incarnation, only certificates are served. No erasure in the cluster can reach its texts.
    fn of_closing(&self, incarnation: u64, ordinal: u64, file: ClosingFile) -> ReplyResult {
        let is_current = incarnation == self.state.current.number;
        let copy = self.state.incarnations().find(|copy| copy.number == incarnation);
        let copy = copy.filter(|_| is_current || file == ClosingFile::Certificate);
        let closing = copy.map(|copy| copy.closings.get(ordinal)).transpose()?;
        let closing = closing.flatten().ok_or_else(|| not_found("not_certified", "this mirror has no such closing"))?;
        self.file(self.as_shown(closing)?, file)
    }

    fn file(&self, closing: StoredClosing, file: ClosingFile) -> ReplyResult {
        let why = &why_no_text(&closing.content).to_string();
        let Some(certificate) = closing.certificate else {
            return Err(refusal(StatusCode::GONE, "superseded", why));
        };
        if file == ClosingFile::Certificate {
            return Ok(MirrorReply::bytes(JSON, Caching::Minute, certificate.envelope));
        }
        let gone = |code| refusal(StatusCode::GONE, code, why);
        match closing.content {
            ClosingContent::Recounted(_) => {
                let file = self
                    .state
                    .current
                    .closings
                    .open_bundle(closing.listed.ordinal)?
                    .ok_or_else(|| not_yet("the bundle is being removed"))?;
                MirrorReply::bundle(file).map_err(|error| internal(&error))
            }
            ClosingContent::Waiting => Err(not_yet(why)),
            ClosingContent::Erased => Err(gone("erased")),
            ClosingContent::Superseded => Err(gone("superseded")),
            ClosingContent::Missing(MissingBundle::Invalid { reason }) => {
                Err(refusal(StatusCode::GONE, "withheld", format!("{why} {reason}")))
            }
            ClosingContent::Missing(_) | ClosingContent::Withdrawn | ClosingContent::Forgotten => Err(gone("withheld")),
        }
    }
}

fn not_yet(detail: &str) -> Box<Response> {
    try_later(StatusCode::SERVICE_UNAVAILABLE, "not_copied", detail.to_owned()).into()
}

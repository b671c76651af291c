//! Downloads the files of an export. Each file appears only when it is complete, and a proof only after it was verified.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufWriter, Write as _};

use aegis_answers::agents::Agent;
use aegis_answers::export::{
    BUNDLE, CERTIFICATE, CHECKPOINT, COMMITTEES, DECISION_HEADINGS, DECISION_TABLE, DECISIONS, DELEGATIONS, DOCUMENT,
    ELECTORS, EVIDENCE, GENESIS, MEMBER_HEADINGS, MEMBER_TABLE, MEMBERS, Manifest, PARAMETERS, PROPOSALS, RECORD,
    RESULTS, VOTES, decision_row, draft_file, follow_ups, meeting_files, member_row, of_proposal, proof_name,
};
use aegis_answers::meetings::{self, MeetingAnswer};
use aegis_answers::proposals::{self, Proposal};
use aegis_answers::results::{self, Decision};
use aegis_answers::votes::{self, VoteEntry};
use aegis_answers::{Page, Raw, Target, agents, drafts, governance};
use aegis_client::committee_keys::committee_changes;
use aegis_client::read_ahead::{BALLOTS_AHEAD_MAX, ReadAhead};
use aegis_client::{Client, ClientError};
use aegis_crypto::Digest;
use aegis_explain::OptionLabels;
use aegis_ledger::{ERASED, ProposalNo, Statement, Status};
use aegis_spreadsheets::CsvWriter;
use aegis_verify::{Epochs, verify_checkpoint};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

use super::ballots::check_ballot;
use super::folder::ExportFolder;
use super::lines::{EarlierLines, LineCounts, RecordKind};
use super::proofs::{ExportTrust, certified, check_listed, invalid};
use super::writer::ExportWriter;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

/// The number of proposals or votes in a page. They can have long texts.
const PAGE: usize = 100;

#[derive(Default, Serialize)]
pub(super) struct ExportCounts {
    pub(super) members: u64,
    pub(super) proposals: u64,
    pub(super) decisions: u64,
    /// The bundles and certificates that this run has downloaded.
    pub(super) new_proofs: u64,
    /// The decisions without a bundle or a certificate.
    pub(super) unproven: u64,
    /// The proposals whose texts the folder has, although the cluster has erased them.
    pub(super) erased_since: u64,
    /// The proposals whose ballots neither the cluster nor the folder has.
    pub(super) without_ballots: u64,
    /// The files that the node does not give to this caller.
    pub(super) forbidden: u64,
    /// The decisions that only the folder has, as after a restore.
    pub(super) lost_decisions: u64,
    /// The ballots that only the folder has, of proposals that the node still lists.
    pub(super) lost_ballots: u64,
    /// The proposals for whose ballots the node gives no keys.
    pub(super) without_keys: u64,
}

struct ProposalChanges {
    record: String,
    is_changed: bool,
    /// The files that the proposal may have gained since the last export, each with its request.
    follow_ups: Vec<(String, Target<Raw>)>,
}

pub(super) struct Exporter<'e> {
    client: &'e Client,
    ahead: ReadAhead,
    folder: ExportWriter<'e>,
    trust: &'e ExportTrust,
    /// The files of the last finished export. Their proofs were verified then.
    earlier: &'e Manifest,
    /// `None` if the cluster has no committee.
    epochs: Option<Epochs>,
    /// The rounds of which the folder has a bundle.
    bundled: BTreeSet<(ProposalNo, u32)>,
    /// The digests of the documents whose proofs this run has verified.
    certified: BTreeMap<ProposalNo, Digest>,
    /// The proposals whose ballots the cluster has deleted.
    deleted: BTreeSet<ProposalNo>,
    counts: ExportCounts,
}

impl<'e> Exporter<'e> {
    /// Saves the genesis document.
    pub(super) fn new(
        client: &'e Client,
        folder: ExportFolder<'e>,
        trust: &'e ExportTrust,
        earlier: &'e Manifest,
    ) -> Result<Self, Failure> {
        folder.write(GENESIS, &String::from_utf8_lossy(trust.genesis.bytes()))?;
        Ok(Self {
            client,
            ahead: ReadAhead::new(client),
            folder: ExportWriter::open(folder)?,
            trust,
            earlier,
            epochs: None,
            bundled: BTreeSet::new(),
            certified: BTreeMap::new(),
            deleted: BTreeSet::new(),
            counts: ExportCounts::default(),
        })
    }

    /// After a failure, the folder keeps the files that were complete.
    pub(super) async fn run(mut self, console: &mut Console) -> Result<ExportCounts, Failure> {
        let saved = self.save_all(console).await;
        saved.and(self.folder.finish()).map(|()| self.counts)
    }

    async fn save_all(&mut self, console: &mut Console) -> Result<(), Failure> {
        // The decisions come first, so that the later lists have their proposals and voters.
        let list = results::DECISIONS.target().largest_pages();
        let saved = self.merge_list(list, DECISIONS, RecordKind::DECISION, |_| Ok(())).await?;
        (self.counts.decisions, self.counts.lost_decisions) = (saved.listed, saved.lost);
        let decisions = self.listed::<Decision>(DECISIONS)?;
        self.save_committees().await?;
        self.folder.with_written(PROPOSALS)?.create(PROPOSALS)?;
        let is_wanted = |it: &&Decision| {
            it.certified && it.votes.total <= BALLOTS_AHEAD_MAX && !self.folder.has(&proof_name(it, BUNDLE))
        };
        self.ahead.expect(decisions.iter().filter(is_wanted).map(|it| bundle_of(it, first_round(it))));
        let mut progress = console.progress("decisions", self.counts.decisions);
        for (listed, done) in decisions.iter().zip(1..) {
            let is_proven = listed.certified && self.save_proof(listed).await?;
            self.counts.unproven += u64::from(!is_proven);
            if self.folder.has(&proof_name(listed, BUNDLE)) {
                self.bundled.insert((*listed.proposal_id, listed.round));
            }
            progress.at(done);
        }
        let held = self.save_meetings().await?;
        let (mut table, mut next) = (CsvWriter::new(DECISION_HEADINGS), Some(None));
        while let Some(cursor) = next {
            let target = proposals::LIST.target().with("limit", PAGE).with_some("cursor", cursor);
            let page = self.client.read(&target).await?;
            let texts = page.raw_items()?;
            let (proposals, cursor) = page.value.into_parts();
            let changes = Vec::from_iter(proposals.iter().zip(&texts).map(|(it, text)| self.changes_of(it, text)));
            self.ahead.expect(changes.iter().flat_map(|it| &it.follow_ups).map(|(_, target)| target.clone()));
            for (proposal, changes) in proposals.iter().zip(changes) {
                self.save_proposal(proposal, changes).await?;
                if let Some(row) = decision_row(proposal, &held, |id| OptionLabels::of(proposal).name(id)) {
                    table.row(row);
                }
            }
            next = cursor.map(Some);
        }
        self.folder.write(DECISION_TABLE, table.for_excel())?;
        let drafts = self.client.read_all(&drafts::LIST.target().largest_pages()).await;
        for draft in self.permitted(drafts)?.unwrap_or_default() {
            self.save_files(draft_file(&draft)).await?;
        }
        let list = agents::LIST.target().largest_pages();
        self.counts.members = self.merge_list(list, MEMBERS, RecordKind::AGENT, |_| Ok(())).await?.listed;
        let mut table = CsvWriter::new(MEMBER_HEADINGS);
        self.listed::<Agent>(MEMBERS)?.iter().for_each(|member| table.row(member_row(member)));
        self.folder.write(MEMBER_TABLE, table.for_excel())?;
        self.save_list(governance::DELEGATIONS.target().largest_pages(), DELEGATIONS).await?;
        self.save_list(governance::PARAMETERS.target().largest_pages(), PARAMETERS).await?;
        self.save_checkpoint().await?;
        self.check_complete(&decisions)
    }

    fn listed<T: DeserializeOwned>(&self, name: &str) -> Result<Vec<T>, Failure> {
        self.folder.with_written(name)?.listed(name)
    }

    /// Fails if the node has left out a file that its list of decisions, newest first, calls for.
    fn check_complete(&self, decisions: &[Decision]) -> Result<(), Failure> {
        let mut seen = BTreeSet::new();
        for listed in decisions {
            let (no, round) = (*listed.proposal_id, listed.round);
            let has_proof = [BUNDLE, CERTIFICATE].iter().any(|end| self.folder.has(&proof_name(listed, end)));
            let lacking = if !self.folder.has(&of_proposal(no, RECORD)) {
                "the proposal"
            } else if seen.insert(no) && listed.certified && !has_proof {
                "the certificate of"
            } else if listed.votes.total > 0
                && !self.bundled.contains(&(no, round))
                && !self.deleted.contains(&no)
                && self.saved_votes(no)?.iter().all(|vote| vote.round != round)
            {
                "the ballots of"
            } else {
                continue;
            };
            let what = format_args!("the export is incomplete, since the node has not sent {lacking} {no}");
            return Err(
                Failure::say(Exit::Failed, what).advise("run the command again with another node in --endpoint")
            );
        }
        Ok(())
    }

    fn saved_votes(&self, no: ProposalNo) -> Result<Vec<VoteEntry>, Failure> {
        let name = of_proposal(no, VOTES);
        if self.folder.has(&name) { self.listed(&name) } else { Ok(Vec::new()) }
    }

    /// Returns false if the node has no proof of a closing, because a later one has replaced it.
    async fn save_proof(&mut self, listed: &Decision) -> Result<bool, Failure> {
        let (bundle, certificate) = (proof_name(listed, BUNDLE), proof_name(listed, CERTIFICATE));
        if self.earlier.0.contains_key(&bundle) {
            return Ok(true);
        }
        // The bundle is requested again, since the node that has refused it may have lied.
        let has_certificate = self.earlier.0.contains_key(&certificate);
        let path = self.folder.path(&bundle);
        if self.folder.has(&bundle) {
            return self.is_proof_of(listed, &self.trust.recount(&path, &path)?);
        }
        // A ruling ends a round a second time.
        for round in [first_round(listed), None] {
            let is_saved = match self.ahead.download(&bundle_of(listed, round)).await {
                Ok(mut stream) => {
                    let mut file = self.folder.create()?;
                    while let Some(piece) = stream.next().await? {
                        file.write_all(&piece)
                            .map_err(|error| Failure::context(format!("cannot write {}", path.display()))(error))?;
                    }
                    let proven = self.trust.proven(file.path(), &path)?;
                    let is_listed = self.is_proof_of(listed, &proven.decision().statement)?;
                    if is_listed {
                        self.folder.put(&bundle, file)?;
                        self.folder.write(&of_proposal(*listed.proposal_id, DOCUMENT), proven.document())?;
                        self.folder.remove(&certificate)?;
                    }
                    is_listed
                }
                Err(error) => match error.refusal() {
                    Some("erased" | "withheld") if has_certificate => return Ok(true),
                    Some("erased" | "withheld") => self.save_certificate(listed, round, &certificate).await?,
                    Some("not_certified") => false,
                    _ => return Err(error.into()),
                },
            };
            if is_saved {
                self.counts.new_proofs += 1;
                return Ok(true);
            }
        }
        Ok(has_certificate)
    }

    /// Returns false if a statement is about another closing. Fails if it contradicts the list.
    fn is_proof_of(&mut self, listed: &Decision, statement: &Statement) -> Result<bool, Failure> {
        if statement.ordinal.0 != listed.ordinal {
            return Ok(false);
        }
        self.certified.insert(statement.proposal, statement.proposal_digest);
        check_listed(listed, statement).map(|()| true)
    }

    async fn save_certificate(&mut self, listed: &Decision, round: Option<u32>, name: &str) -> Result<bool, Failure> {
        let Some(epochs) = &self.epochs else {
            return Ok(false);
        };
        let envelope = self.client.certificate(listed.proposal_id, round).await?.body;
        let statement = certified(epochs, &envelope, &self.folder.path(name))?;
        if !self.is_proof_of(listed, &statement)? {
            return Ok(false);
        }
        self.folder.write(name, &envelope).map(|()| true)
    }

    fn changes_of(&self, proposal: &Proposal, text: &RawValue) -> ProposalChanges {
        let (no, record) = (*proposal.proposal_id, format!("{text}\n"));
        let is_changed = proposal.status == Status::Voting || !self.folder.contains(&of_proposal(no, RECORD), &record);
        let [verdict, appeal, report, comments] = follow_ups(no);
        let verdict = Some(verdict).filter(|(name, _)| is_changed || !self.folder.has(name));
        let report = proposal.state.executed_at.map(|_| report);
        ProposalChanges {
            record,
            is_changed,
            follow_ups: verdict.into_iter().chain(report).chain([appeal, comments]).collect(),
        }
    }

    async fn save_proposal(&mut self, proposal: &Proposal, changes: ProposalChanges) -> Result<(), Failure> {
        let file = |name: &str| of_proposal(*proposal.proposal_id, name);
        self.counts.proposals += 1;
        self.save_count(proposal, changes.is_changed).await?;
        let document = file(DOCUMENT);
        if !self.save_document(proposal, &document).await? && self.folder.has(&document) {
            self.counts.erased_since += 1;
            return Ok(());
        }
        self.save_files(changes.follow_ups).await?;
        self.folder.write(&file(RECORD), changes.record)
    }

    async fn save_meetings(&mut self) -> Result<Vec<MeetingAnswer>, Failure> {
        let (listed, mut held) = (self.client.read_all(&meetings::LIST.target().largest_pages()).await, Vec::new());
        for meeting in self.permitted(listed)?.unwrap_or_default() {
            held.push(self.client.read(&meetings::READ.of(meeting.meeting_id)).await?.value);
            self.save_files(meeting_files(meeting.meeting_id)).await?;
        }
        Ok(held)
    }

    async fn save_files(&mut self, files: impl IntoIterator<Item = (String, Target<Raw>)>) -> Result<(), Failure> {
        for (name, target) in files {
            let answer = self.ahead.fetch(&target).await;
            if let Some(answer) = self.permitted(answer)? {
                self.folder.write(&name, &answer.body)?;
            }
        }
        Ok(())
    }

    /// Returns `None` if the node has no such thing, or does not give it to this caller.
    fn permitted<T>(&mut self, answer: Result<T, ClientError>) -> Result<Option<T>, ClientError> {
        match existing(answer) {
            Err(ClientError::Refused(problem)) if matches!(problem.status, 401 | 403) => {
                self.counts.forbidden += 1;
                Ok(None)
            }
            answer => answer,
        }
    }

    /// A bundle has the ballots, the electors and the count. Until each round has one, they are saved as the node lists them.
    async fn save_count(&mut self, proposal: &Proposal, is_changed: bool) -> Result<(), Failure> {
        let no: ProposalNo = *proposal.proposal_id;
        let file = |name: &str| of_proposal(no, name);
        let has_bundle = |round| self.bundled.contains(&(no, round));
        let is_bundled = has_bundle(proposal.state.round) && (1..proposal.state.round).all(has_bundle);
        let has_votes = self.folder.has(&file(VOTES));
        if proposal.state.ballots_deleted.is_some() {
            self.deleted.insert(no);
            self.counts.without_ballots += u64::from(!is_bundled && !has_votes);
        } else if is_bundled && has_votes {
            let saved = self.save_votes(no).await?;
            self.folder.remove(&file(RESULTS))?;
            if saved.lost + saved.completed == 0 {
                [ELECTORS, EVIDENCE, VOTES].iter().try_for_each(|name| self.folder.remove(&file(name)))?;
            }
        } else if !is_bundled && (is_changed || !self.has_count(no)?) {
            self.save_votes(no).await?;
            if proposal.state.electorate_size.is_some() {
                let electors = governance::ELECTORATE.of(no).largest_pages();
                self.merge_list(electors, &file(ELECTORS), RecordKind::AGENT, |_| Ok(())).await?;
                self.save_list(governance::EVIDENCE.of(no).largest_pages(), &file(EVIDENCE)).await?;
                let results = self.client.fetch(&results::OF_PROPOSAL.of(no)).await?;
                self.folder.write(&file(RESULTS), &results.body)?;
            }
        }
        Ok(())
    }

    /// Returns true if a finished export has saved all files of a count. Older versions saved fewer.
    fn has_count(&self, no: ProposalNo) -> Result<bool, Failure> {
        Ok(self.earlier.0.contains_key(&of_proposal(no, RESULTS))
            && self.saved_votes(no)?.iter().all(|vote| vote.key.is_some()))
    }

    async fn save_votes(&mut self, no: ProposalNo) -> Result<LineCounts, Failure> {
        let (name, list) = (of_proposal(no, VOTES), votes::OF_PROPOSAL.of(no).with("limit", PAGE));
        let mut lacks_keys = false;
        let check = |vote: &VoteEntry| {
            lacks_keys |= !check_ballot(vote, &self.trust.genesis)? && !vote.hidden;
            Ok(())
        };
        let saved = self.merge_list(list.with("keys", true), &name, RecordKind::VOTE, check).await?;
        self.counts.without_keys += u64::from(lacks_keys);
        self.counts.lost_ballots += saved.lost;
        Ok(saved)
    }

    /// Returns false if the cluster has erased the document.
    async fn save_document(&self, proposal: &Proposal, name: &str) -> Result<bool, Failure> {
        let digest = self.certified.get(&proposal.proposal_id).unwrap_or(&proposal.digest);
        // An author can choose this title too.
        let may_be_erased = proposal.title == ERASED;
        if !may_be_erased && self.folder.content(name)?.is_some_and(|saved| Digest::of(saved) == *digest) {
            return Ok(true);
        }
        let found = existing(self.client.document(proposal.proposal_id).await)?;
        match found.filter(|found| Digest::of(&found.body) == *digest) {
            Some(found) => self.folder.write(name, &found.body).map(|()| true),
            None if may_be_erased => Ok(false),
            None => Err(invalid(&self.folder.path(name), "was not saved, since the node has sent another document")),
        }
    }

    /// The committee can change during an export, so this must follow the download of what it has signed.
    async fn save_committees(&mut self) -> Result<Option<&Epochs>, Failure> {
        if self.trust.has_committee(self.client).await? {
            let changes = committee_changes(self.client).await?;
            self.epochs = Some(self.trust.epochs(&changes)?);
            let lines = changes.into_iter().map(|it| format!("{}\n", serde_json::Value::from(it)));
            // A restored cluster may have lost a committee whose certificates the folder has.
            let text = String::from_iter(lines);
            if self.folder.content(COMMITTEES)?.is_none_or(|saved| !saved.starts_with(text.as_bytes())) {
                self.folder.write(COMMITTEES, &text)?;
            }
        }
        Ok(self.epochs.as_ref())
    }

    async fn save_checkpoint(&mut self) -> Result<(), Failure> {
        if self.epochs.is_none() {
            return Ok(());
        }
        let Some(note) = existing(self.client.checkpoint().await)? else {
            return Ok(());
        };
        let Some(epochs) = self.save_committees().await? else {
            return Ok(());
        };
        let refused = |fault| Failure::context("the node's checkpoint")(fault).ending(Exit::Negative);
        verify_checkpoint(epochs, &note).map_err(refused)?;
        self.folder.write(CHECKPOINT, &note)
    }

    /// Replaces a short list with the node's.
    async fn save_list<P: Page>(&self, list: Target<P>, name: &str) -> Result<(), Failure> {
        let items = self.client.fetch_all(&list).await?;
        let lines = items.iter().map(|item| format!("{item}\n"));
        self.folder.write(name, String::from_iter(lines))
    }

    /// Saves the items of a list, one on each line, and keeps what only the folder has.
    async fn merge_list<P: Page + DeserializeOwned>(
        &self,
        list: Target<P>,
        name: &str,
        kind: RecordKind,
        mut check: impl FnMut(&P::Item) -> Result<(), Failure>,
    ) -> Result<LineCounts, Failure> {
        let path = self.folder.path(name);
        let unwritten = || Failure::context(format!("cannot write {}", path.display()));
        let folder = self.folder.with_written(name)?;
        let saved = folder.has(name).then(|| folder.lines(name)).transpose()?;
        let mut earlier = EarlierLines::new(kind, saved.unwrap_or_default()).map_err(folder.invalid(name))?;
        let (mut file, mut next) = (BufWriter::new(self.folder.create()?), Some(list.clone()));
        while let Some(target) = next {
            let page = self.client.read(&target).await?;
            for item in page.raw_items()? {
                let line = earlier.merge(&item).map_err(folder.invalid(name))?;
                writeln!(file, "{line}").map_err(unwritten())?;
            }
            let (items, cursor) = page.value.into_parts();
            items.iter().try_for_each(&mut check)?;
            next = cursor.map(|cursor| list.clone().with("cursor", cursor));
        }
        let (lost, counts) = earlier.finish().map_err(folder.invalid(name))?;
        let written = lost.iter().try_for_each(|line| writeln!(file, "{line}"));
        self.folder.put(name, written.and_then(|()| Ok(file.into_inner()?)).map_err(unwritten())?)?;
        Ok(counts)
    }
}

/// A proposal that never opened has no round.
fn first_round(listed: &Decision) -> Option<u32> {
    Some(listed.round).filter(|round| *round > 0)
}

fn bundle_of(listed: &Decision, round: Option<u32>) -> Target<Raw> {
    results::BUNDLE.of(listed.proposal_id).with_some("round", round).with("justifications", true)
}

/// Returns `None` if the node has no such thing.
fn existing<T>(answer: Result<T, ClientError>) -> Result<Option<T>, ClientError> {
    match answer {
        Err(ClientError::Refused(problem)) if matches!(problem.status, 404 | 410) => Ok(None),
        answer => answer.map(Some),
    }
}

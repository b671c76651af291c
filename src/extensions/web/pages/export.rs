//! The export of the reader's space as a ZIP file. It has the same files as the folder of `aegis space export`.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Cursor, Write as _};
use std::sync::LazyLock;

use aegis_answers::export::{
    BUNDLE, CERTIFICATE, CHECKPOINT, COMMITTEES, DECISION_HEADINGS, DECISION_TABLE, DECISIONS, DELEGATIONS, DOCUMENT,
    ELECTORS, EVIDENCE, ExportHead, GENESIS, HEAD, MANIFEST, MEMBER_HEADINGS, MEMBER_TABLE, MEMBERS, Manifest,
    PARAMETERS, RECORD, RESULTS, VERSION, VOTES, decision_row, draft_file, follow_ups, meeting_files, member_row,
    of_proposal, proof_name,
};
use aegis_answers::proposals::{self, Proposal};
use aegis_answers::results::{self, Decision};
use aegis_answers::{Page, Raw, Target, agents, committee, drafts, erasures, governance, meetings, node, votes};
use aegis_crypto::Digest;
use aegis_explain::OptionLabels;
use aegis_ledger::ProposalNo;
use askama::Template;
use bytes::Bytes;
use futures::lock::Mutex;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::api::{Api, ApiError, read, statement_in};
use crate::page::HtmlPage;
use crate::scripts::Script;
use crate::shell::Shell;
use crate::spreadsheet;

pub(super) const FILE: &str = "export.zip";
/// The file is made in memory. This is enough for about 40,000 ballots.
const BYTES_MAX: usize = 64 << 20;
/// A node's pages can read no larger bundle.
const ELECTORS_MAX: u64 = 2_000;
/// The number of items in a page of a list. They can have long texts.
const PAGE: usize = 100;

/// A server makes one export at a time, which limits its memory.
static EXPORTING: LazyLock<Mutex<()>> = LazyLock::new(Mutex::default);

#[derive(Template)]
#[template(path = "export.html")]
struct ExportPage {
    shell: Shell,
    is_too_large: bool,
    decisions_without_ballots: u64,
}

enum ExportError {
    TooLarge,
    Api(ApiError),
}

impl From<ApiError> for ExportError {
    fn from(error: ApiError) -> Self {
        Self::Api(error)
    }
}

pub(super) async fn page(api: &dyn Api, shell: Shell) -> Result<HtmlPage, ApiError> {
    let status = if shell.member.is_some() { 200 } else { 403 };
    render(api, shell, status).await
}

async fn render(api: &dyn Api, shell: Shell, status: u16) -> Result<HtmlPage, ApiError> {
    let rules = match shell.member {
        Some(_) => read(api, erasures::RULES.target().with("space", shell.space_name())).await?.ballots,
        None => Vec::new(),
    };
    let page = ExportPage {
        shell,
        is_too_large: status == 413,
        decisions_without_ballots: rules.iter().map(|rule| rule.decisions_without_ballots).sum(),
    };
    Ok(HtmlPage::render(page.shell.language, status, &page, Script::Reading, None))
}

pub(super) async fn file(api: &dyn Api, shell: Shell) -> Result<HtmlPage, ApiError> {
    if shell.member.is_none() {
        return page(api, shell).await;
    }
    let _turn = EXPORTING.lock().await;
    let export =
        ZippedExport { api, zip: ZipWriter::new(Cursor::new(Vec::new())), manifest: Manifest::default(), bytes: 0 };
    match export.of(&shell).await {
        Ok(file) => Ok(HtmlPage::file("application/zip", file)),
        Err(ExportError::Api(error)) => Err(error),
        Err(ExportError::TooLarge) => render(api, shell, 413).await,
    }
}

struct ZippedExport<'a> {
    api: &'a dyn Api,
    zip: ZipWriter<Cursor<Vec<u8>>>,
    manifest: Manifest,
    bytes: usize,
}

impl ZippedExport<'_> {
    async fn of(mut self, shell: &Shell) -> Result<Vec<u8>, ExportError> {
        let space = shell.space_name();
        let genesis = self.api.get(&node::GENESIS.target()).await?;
        let head = ExportHead {
            version: VERSION.to_owned(),
            cluster_id: Digest::of(&genesis),
            space: space.parse().map_err(|error| ApiError::unreadable(FILE, &error))?,
            space_id: shell.space().map(|space| space.id.clone()),
        };
        self.add(HEAD, &serde_json::to_vec(&head).expect("the head has only texts"))?;
        self.add(GENESIS, &genesis)?;
        // The decisions come first, so that the later lists have their proposals and voters.
        let (decisions, lines) = self.list(results::DECISIONS.target().with("space", space)).await?;
        self.add(DECISIONS, lines.concat().as_bytes())?;
        let (proposals, records) = self.list(proposals::LIST.target().with("space", space)).await?;
        if proposals.iter().any(|it| it.state.electorate_size > Some(ELECTORS_MAX)) {
            return Err(ExportError::TooLarge);
        }
        let mut bundled = BTreeSet::new();
        for decision in decisions.iter().filter(|decision| decision.certified) {
            bundled.extend(self.add_proof(decision).await?.then_some((*decision.proposal_id, decision.round)));
        }
        for (proposal, record) in proposals.iter().zip(records) {
            self.add(&of_proposal(*proposal.proposal_id, RECORD), record.as_bytes())?;
            self.add_proposal(proposal, &bundled).await?;
        }
        let mut held = Vec::new();
        for meeting in self.visible(meetings::LIST.target().with("space", space)).await? {
            held.push(read(self.api, meetings::READ.of(meeting.meeting_id)).await?);
            self.add_files(meeting_files(meeting.meeting_id).into()).await?;
        }
        let drafts = self.visible(drafts::LIST.target().with("space", space)).await?;
        self.add_files(drafts.iter().filter_map(draft_file).collect()).await?;
        let rows = proposals.iter().filter_map(|it| decision_row(it, &held, |id| OptionLabels::of(it).name(id)));
        self.add(DECISION_TABLE, spreadsheet::texts(DECISION_HEADINGS, rows).as_bytes())?;
        let (members, lines) = self.list(agents::LIST.target().with("space", space)).await?;
        self.add(MEMBERS, lines.concat().as_bytes())?;
        self.add(MEMBER_TABLE, spreadsheet::texts(MEMBER_HEADINGS, members.iter().map(member_row)).as_bytes())?;
        self.add_list(DELEGATIONS, governance::DELEGATIONS.target().with("space", space)).await?;
        self.add_list(PARAMETERS, governance::PARAMETERS.target().with("space", space)).await?;
        if shell.has_committee {
            self.add_committees().await?;
        }
        self.add(MANIFEST, self.manifest.text().as_bytes())?;
        Ok(self.zip.finish().expect("the archive is in memory").into_inner())
    }

    /// Returns true if the decision has a bundle.
    async fn add_proof(&mut self, listed: &Decision) -> Result<bool, ExportError> {
        // A proposal that never opened has no round, and a ruling ends a round a second time.
        for round in [Some(listed.round).filter(|round| *round > 0), None] {
            let target = results::CERTIFICATE.of(listed.proposal_id).with_some("round", round);
            let Some(envelope) = self.get_if_there(&target).await? else {
                continue;
            };
            if statement_in(&envelope, target.as_str())?.ordinal.0 != listed.ordinal {
                continue;
            }
            let target = results::BUNDLE.of(listed.proposal_id).with_some("round", round);
            let bundle = self.get_if_there(&target.with("justifications", true)).await?;
            let (end, proof) = bundle.as_ref().map_or((CERTIFICATE, &envelope), |bundle| (BUNDLE, bundle));
            return self.add(&proof_name(listed, end), proof).map(|()| bundle.is_some());
        }
        Ok(false)
    }

    async fn add_proposal(
        &mut self,
        proposal: &Proposal,
        bundled: &BTreeSet<(ProposalNo, u32)>,
    ) -> Result<(), ExportError> {
        let no = *proposal.proposal_id;
        let document = self.get_if_there(&proposals::DOCUMENT.of(no)).await?;
        if let Some(document) = document.filter(|it| Digest::of(it) == proposal.digest) {
            self.add(&of_proposal(no, DOCUMENT), &document)?;
        }
        let has_bundles = (1..=proposal.state.round).all(|round| bundled.contains(&(no, round)));
        if !has_bundles && proposal.state.ballots_deleted.is_none() {
            let (name, list) = (of_proposal(no, VOTES), votes::OF_PROPOSAL.of(no));
            self.add_list(&name, list.with("keys", true)).await?;
            if proposal.state.electorate_size.is_some() {
                self.add_list(&of_proposal(no, ELECTORS), governance::ELECTORATE.of(no)).await?;
                self.add_list(&of_proposal(no, EVIDENCE), governance::EVIDENCE.of(no)).await?;
                let results = self.api.get(&results::OF_PROPOSAL.of(no).unparsed()).await?;
                self.add(&of_proposal(no, RESULTS), &results)?;
            }
        }
        self.add_files(follow_ups(no).into()).await
    }

    async fn add_files(&mut self, files: Vec<(String, Target<Raw>)>) -> Result<(), ExportError> {
        for (name, target) in files {
            if let Some(content) = self.get_if_there(&target).await? {
                self.add(&name, &content)?;
            }
        }
        Ok(())
    }

    async fn add_committees(&mut self) -> Result<(), ExportError> {
        let mut lines = String::new();
        for epoch in 1..=read(self.api, committee::READ.target()).await?.epoch {
            let committee = read(self.api, committee::READ.target().with("epoch", epoch)).await?;
            lines.extend(committee.certificate.map(|it| format!("{}\n", serde_json::Value::from(it))));
        }
        self.add(COMMITTEES, lines.as_bytes())?;
        match self.get_if_there(&committee::CHECKPOINT.target()).await? {
            Some(note) => self.add(CHECKPOINT, &note),
            None => Ok(()),
        }
    }

    async fn add_list<P: Page + DeserializeOwned>(&mut self, name: &str, list: Target<P>) -> Result<(), ExportError> {
        let (_, lines) = self.list(list).await?;
        self.add(name, lines.concat().as_bytes())
    }

    /// Returns the items of a list. One that the reader may not see has none.
    async fn visible<P: Page + DeserializeOwned>(&mut self, list: Target<P>) -> Result<Vec<P::Item>, ExportError> {
        match self.list(list).await {
            Err(ExportError::Api(error)) if error.is_hidden() => Ok(Vec::new()),
            found => Ok(found?.0),
        }
    }

    /// Returns the items of a list, and each as a line with the text that the node has sent.
    async fn list<P: Page + DeserializeOwned>(
        &mut self,
        list: Target<P>,
    ) -> Result<(Vec<P::Item>, Vec<String>), ExportError> {
        let (list, mut items, mut lines) = (list.with("limit", PAGE).unparsed(), Vec::new(), Vec::new());
        let (mut next, mut bytes) = (Some(list.clone()), self.bytes);
        while let Some(target) = next {
            let body = self.api.get(&target).await?;
            bytes += body.len();
            if bytes > BYTES_MAX {
                return Err(ExportError::TooLarge);
            }
            let unreadable = |error| ApiError::unreadable(target.as_str(), &error);
            let (page, cursor) = serde_json::from_slice::<P>(&body).map_err(unreadable)?.into_parts();
            items.extend(page);
            lines.extend(raw_items(&body, P::ITEMS).map_err(unreadable)?.iter().map(|item| format!("{item}\n")));
            next = cursor.map(|cursor| list.clone().with("cursor", cursor));
        }
        Ok((items, lines))
    }

    async fn get_if_there(&mut self, target: &Target<Raw>) -> Result<Option<Bytes>, ApiError> {
        match self.api.get(target).await {
            Err(error) if matches!(error.status, 404 | 410) => Ok(None),
            answer => answer.map(Some),
        }
    }

    fn add(&mut self, name: &str, content: &[u8]) -> Result<(), ExportError> {
        self.bytes += content.len();
        if self.bytes > BYTES_MAX {
            return Err(ExportError::TooLarge);
        }
        self.manifest.0.insert(name.to_owned(), Digest::of(content));
        let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
        let started = self.zip.start_file(format!("export/{name}"), options);
        // A node that lies can list a proposal twice.
        started.map_err(|error| ApiError::unreadable(FILE, &error))?;
        self.zip.write_all(content).expect("the archive is in memory");
        Ok(())
    }
}

fn raw_items<'b>(page: &'b [u8], list: &str) -> serde_json::Result<Vec<&'b RawValue>> {
    let members: BTreeMap<&str, &RawValue> = serde_json::from_slice(page)?;
    serde_json::from_str(members.get(list).map_or("null", |items| items.get()))
}

//! Reads the participants, the audit entries and the bundles with which a reader can check the minutes.

use std::io::{Cursor, Write as _};

use aegis_answers::proposals::Proposal;
use aegis_answers::{results, votes};
use aegis_crypto::Digest;
use aegis_language::{Text, ToText, t};

use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::api::{Api, ApiError, read_if_visible, statement_in};
use crate::page::HtmlPage;
use crate::pages::voters::LISTED_MAX;
use crate::people::{Names, Person};
use crate::words::written_as_text;

/// The file with the bundles is made in memory, where a ballot takes about 1.5 KB.
const ELECTORS_OF_VOTE_MAX: u64 = 1_000;
const ELECTORS_OF_FILE_MAX: u64 = 20_000;

/// Those who have cast a ballot, and those for whom a delegate has voted.
pub(super) struct Participants {
    voted: Vec<Person>,
    delegated: Vec<Person>,
    has_more: bool,
}

impl ToText for Participants {
    fn to_text(&self) -> Text {
        let [voted, delegated] = [&self.voted, &self.delegated].map(Text::series);
        let voted = match self.has_more {
            _ if voted.is_empty() => return Text::default(),
            true => t!("minutes-voted-others", voted),
            false => t!("minutes-voted", voted),
        };
        let delegated = (!delegated.is_empty()).then(|| t!("minutes-through-delegate", delegated));
        Text::paragraph([Some(voted), delegated]).within("p", &[])
    }
}

written_as_text!(Participants);

impl Participants {
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Self, ApiError> {
        let id = proposal.proposal_id;
        let list = votes::CURRENT.of(id).with("limit", LISTED_MAX);
        let cast = read_if_visible(api, list.stale()).await?.into_iter();
        let voted: Vec<_> = cast.flat_map(|it| it.votes).map(|it| it.voter).collect();
        let mut delegated = Vec::new();
        if proposal.state.electorate_size <= Some(LISTED_MAX) {
            let list = votes::NON_VOTERS.of(id).with("limit", LISTED_MAX);
            let others = read_if_visible(api, list.stale()).await?.into_iter().flat_map(|it| it.non_voters);
            delegated.extend(others.filter_map(|it| it.counted_through.and(Some(it.agent_id))));
        }
        let names = Names::read(api, voted.iter().chain(&delegated)).await?;
        let has_more = ((voted.len() + delegated.len()) as u64) < proposal.state.votes.total;
        let [voted, delegated] = [voted, delegated].map(|ids| {
            let mut people: Vec<_> = ids.iter().map(|id| names.of(id)).collect();
            people.sort();
            people
        });
        Ok(Self { voted, delegated, has_more })
    }
}

/// The entry of the audit log that a certificate names. Its hash covers the text, the ballots and the result, and
/// `aegis verify` prints it.
pub(super) struct AuditEntry {
    pub(super) number: u64,
    pub(super) hash: Digest,
}

impl AuditEntry {
    pub(super) async fn read(api: &dyn Api, proposal: &Proposal) -> Result<Option<Self>, ApiError> {
        if !proposal.state.certified {
            return Ok(None);
        }
        let target = results::CERTIFICATE.of(proposal.proposal_id).stale();
        let envelope = api.get(&target).await?;
        let statement = statement_in(&envelope, target.as_str())?;
        Ok(Some(Self { number: statement.audit_entry, hash: statement.audit_hash }))
    }
}

pub(super) fn fit_into_one_file(decided: &[Proposal]) -> bool {
    let certified = decided.iter().filter(|proposal| proposal.state.certified);
    let mut sizes = certified.filter_map(|proposal| proposal.state.electorate_size);
    (1..=ELECTORS_OF_FILE_MAX).contains(&sizes.clone().sum()) && sizes.all(|size| size <= ELECTORS_OF_VOTE_MAX)
}

/// Makes a ZIP file with the bundle of each certified decision. If a node refuses one, a text in its place says why.
pub(super) async fn bundles(api: &dyn Api, decided: &[Proposal]) -> Result<HtmlPage, ApiError> {
    if !fit_into_one_file(decided) {
        return Err(ApiError::hidden());
    }
    let mut files = Vec::new();
    for proposal in decided.iter().filter(|proposal| proposal.state.certified) {
        let id = proposal.proposal_id;
        files.push(match api.get(&results::BUNDLE.of(id).stale()).await {
            Ok(bundle) => (format!("{id}.bundle"), bundle),
            Err(error) if matches!(error.status, 403 | 409 | 410) => (format!("{id}-missing.txt"), error.detail.into()),
            Err(error) => return Err(error),
        });
    }
    let archive = zipped(files).expect("the names differ, and the archive is small and in memory");
    Ok(HtmlPage::file("application/zip", archive))
}

fn zipped(files: Vec<(String, bytes::Bytes)>) -> zip::result::ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (name, content) in files {
        archive.start_file(name, options)?;
        archive.write_all(&content)?;
    }
    Ok(archive.finish()?.into_inner())
}

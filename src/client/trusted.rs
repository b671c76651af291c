//! Reads the documents that a user trusts: a genesis document, and the files in which administrators appoint a committee.

use std::collections::BTreeMap;
use std::error::Error;
use std::fs::File;
use std::path::{Path, PathBuf};

use aegis_crypto::{Digest, SeatCount};
use aegis_files::text;
use aegis_ledger::{AgentId, CheckedBallot, Founding, FoundingFile, Genesis, Statement};
use aegis_verify::{BundleFile, Check, Checks, Pin};

use crate::error::{ClientError, TrustError};

/// Reads the foundings in these files. Fails unless more than half of the administrators in the genesis document have
/// signed each.
pub fn read_foundings(files: &[PathBuf], genesis: &Genesis) -> Result<Vec<Founding>, ClientError> {
    let verified = |file: &PathBuf| {
        let signed = read_founding(file)?;
        Founding::read(genesis, &signed.statements).map_err(|refusal| bad(file, refusal))
    };
    files.iter().map(verified).collect()
}

pub fn read_founding(path: &Path) -> Result<FoundingFile, ClientError> {
    let file: FoundingFile = serde_json::from_slice(&read(path)?).map_err(|error| bad(path, error))?;
    if file.version == FoundingFile::VERSION {
        return Ok(file);
    }
    let (found, known) = (file.version, FoundingFile::VERSION);
    let reason = format!("the file has version {found}, but this program reads only version {known}");
    Err(bad(path, reason))
}

fn bad(path: &Path, error: impl Into<Box<dyn Error + Send + Sync>>) -> ClientError {
    let (path, source) = (path.to_owned(), error.into());
    TrustError::Founding { path, source }.into()
}

/// Reads a file that a cluster has issued, as UTF-8 without a byte order mark.
pub fn read(path: &Path) -> Result<Vec<u8>, ClientError> {
    Ok(text::read_issued(path).map_err(ClientError::context(format!("cannot read {}", path.display())))?.into())
}

/// Reads a trusted genesis document.
pub fn read_genesis(path: &Path) -> Result<Genesis, ClientError> {
    Genesis::parse(read(path)?).map_err(ClientError::context(path.display()))
}

/// Reads a trusted genesis document, and the foundings that the user accepts.
pub fn trusted_documents(genesis: &Path, foundings: &[PathBuf]) -> Result<(Genesis, Vec<Founding>), ClientError> {
    let genesis = read_genesis(genesis)?;
    let foundings = read_foundings(foundings, &genesis)?;
    Ok((genesis, foundings))
}

/// The id of the cluster that a genesis document belongs to.
pub fn cluster_of(genesis: &Path) -> Result<Digest, ClientError> {
    Ok(read_genesis(genesis)?.cluster_id())
}

/// The largest number of dishonest nodes that the committees in this genesis document and these foundings tolerate;
/// `None` if the documents name no committee.
pub fn liars_max(genesis: &Path, foundings: &[PathBuf]) -> Result<Option<usize>, ClientError> {
    let trusted = read_genesis(genesis)?;
    let first = trusted.committee().map(|committee| committee.seats());
    let founded = read_foundings(foundings, &trusted)?.into_iter();
    let founded = founded.filter_map(|founding| SeatCount::new(founding.committee.seats.len()));
    let all = first.into_iter().chain(founded);
    Ok(all.map(|seats| seats.faults_max().into()).max())
}

/// Returns the certified statement of a bundle, after a recount of its ballots has confirmed it.
pub fn proven(bundle: &Path, genesis: &Path, foundings: &[PathBuf]) -> Result<Statement, ClientError> {
    let unproven =
        |error| TrustError::Bundle { bundle: bundle.to_owned(), genesis: genesis.to_owned(), source: Box::new(error) };
    let trusted = read_genesis(genesis)?;
    let mut made: Vec<Check> = Vec::new();
    let checks = &mut Checks::new(&mut made);
    let file = BundleFile::open(checks, open_bundle(bundle)?).map_err(unproven)?;
    let genesis = file.genesis(checks, Pin::Genesis(&trusted)).map_err(unproven)?;
    let foundings = read_foundings(foundings, &genesis)?;
    let proven = file.recount(checks, &genesis, foundings).map_err(unproven)?;
    Ok(proven.decision().statement.clone())
}

/// Returns the last ballot of each wanted voter. `statement` must be the one that [`proven`] has returned for the bundle.
pub fn last_ballots(
    bundle: &Path,
    statement: &Statement,
    is_wanted: impl Fn(&AgentId) -> bool,
) -> Result<BTreeMap<AgentId, CheckedBallot>, ClientError> {
    let last = aegis_verify::last_ballots(open_bundle(bundle)?, statement, is_wanted);
    last.map_err(ClientError::context(bundle.display()))
}

/// Opens a bundle as UTF-8 that can be read more than once, even if it comes from a pipe.
pub fn open_bundle(path: &Path) -> Result<File, ClientError> {
    text::open(path).map_err(ClientError::context(format!("cannot read {}", path.display())))
}

//! Creates the data folders of a new incarnation from a snapshot.
//!
//! The new state differs from the snapshot in four ways. Tokens, keys, agents and roles that are known to have been
//! revoked or removed after the snapshot are revoked or removed again, by the ledger's own rules, so none of them works
//! even for a moment. Delegations that were revoked after the snapshot are deleted without a command: only the agent
//! who gave a delegation can give that command, and has done so already. Numbers that proposals, tokens and ballots may
//! have got after the snapshot are skipped, so `prop_7` never names two proposals. Texts that were erased after the
//! snapshot are erased again, and orders to erase texts that still waited are kept. Proposals that were cancelled or
//! erased after the snapshot are cancelled.

mod drafts;
mod ended;
mod erased;
mod proposals;

use std::error::Error;
use std::path::{Path, PathBuf};

use aegis_cli::{AfterSnapshot, RestoreResult, erased_texts};
use aegis_config::Config;
use aegis_crypto::claims::CommandClaims;
use aegis_crypto::{SecretKey, Typ, jws};
use aegis_drafting::{DraftsRestore, FOLDER};
use aegis_ledger::{
    Archive, Change, Command, DelegationRecord, Entry, ErasureNo, ErasureRecord, Genesis, Ledger,
    LedgerTime, Level, LogIndex, Principal, Record as _, query,
};
use aegis_raft::{Overlay, PendingChanges};
use aegis_storage::{Identity, SnapshotHeader, SnapshotReader};
use anyhow::{Context as _, Result, ensure};
use jiff::Timestamp;

use super::random;
use crate::node::founders::{FoundingRole, founders};
use crate::node::setup::read_genesis;
use drafts::SavedDrafts;
use ended::{EndedRight, LaterChanges, NewerData, RevokedDelegation, cancellations, order_of};

/// The most log entries for erasing texts again.
const ERASING_ENTRIES_MAX: u64 = 1_000_000_000;

/// Restores a snapshot into the data folders that these configurations name.
pub(crate) fn restore(
    file: &Path,
    nodes: &[PathBuf],
    after: &AfterSnapshot<'_>,
) -> Result<RestoreResult> {
    let header = read_header(file)?;
    let configs = nodes
        .iter()
        .map(|path| Config::load(path))
        .collect::<Result<Vec<_>, _>>()?;
    let first = configs
        .first()
        .context("name at least one node's configuration with --to")?;
    let genesis = read_genesis(&first.cluster.genesis)?;
    ensure!(
        genesis.cluster_id() == header.cluster_id,
        "the snapshot belongs to cluster {}, but {} is for cluster {}",
        header.cluster_id,
        first.cluster.genesis.display(),
        genesis.cluster_id()
    );
    check_folders(&configs)?;
    let newer = after.newer.map(NewerData::read).transpose()?;
    let list = erased_texts(header.cluster_id);
    let list = erased::read_list(&file.with_file_name(list))?;
    let mut erased = list.unwrap_or_default();
    erased.extend(
        newer
            .iter()
            .flat_map(|newer| newer.erased().iter().cloned()),
    );
    let read_drafts = |path| drafts::read(path, file, after.newer, header.cluster_id);
    let drafts = after.drafts.map(read_drafts).transpose()?;
    let voters = founders(first, FoundingRole::Voter)?;
    let restores = newer.as_ref().map_or(0, NewerData::restores);
    let incarnation_start = aegis_raft::incarnation_start(
        &header,
        voters,
        founders(first, FoundingRole::Witness)?,
        restores.max(after.restores),
    )?;
    let incarnation = new_incarnation(header.incarnation)?;
    let amendment = Amendment {
        genesis: &genesis,
        newer,
        erased,
        drafts: drafts.as_ref(),
        known: first.known_level(),
        administrator: after.administrator,
        index: LogIndex(incarnation_start.applied.index),
        restores: incarnation_start.restores,
    };
    let mut folders = Vec::new();
    let mut amended: Option<AmendmentResult<'_>> = None;
    for config in &configs {
        let identity = Identity {
            cluster_id: header.cluster_id,
            node_id: config.node.id,
            incarnation,
            store_id: random::bytes().context("the operating system returned no random bytes")?,
        };
        let dir = &config.storage.dir;
        // All nodes start with the same tables.
        let amend = |archive: &dyn Archive| -> Result<Vec<Change>, Box<dyn Error + Send + Sync>> {
            let made = match amended.take() {
                Some(made) => made,
                None => amendment.make(archive)?,
            };
            Ok(amended.insert(made).changes.clone())
        };
        aegis_storage::restore(
            file,
            dir,
            &identity,
            &incarnation_start.applied,
            &incarnation_start.purged,
            amend,
        )
        .with_context(|| format!("cannot restore into {}", dir.display()))?;
        folders.push(dir.clone());
    }
    let AmendmentResult {
        ended,
        left,
        repeated_votes,
        overdue,
        has_signers,
        numbers_from,
        drafts,
        ..
    } = amended.context("no data folder was created")?;
    let mut restored_drafts = None;
    if let Some(drafts) = drafts {
        for dir in &folders {
            let count = drafts.write(dir.join(FOLDER));
            let failed = || format!("cannot restore the drafts into {}", dir.display());
            restored_drafts = Some(count.with_context(failed)?);
        }
    }
    Ok(RestoreResult {
        incarnation,
        index: header.applied.index,
        folders,
        ended_again: ended,
        to_end_again: left,
        repeated_votes,
        overdue,
        has_signers,
        numbers_from,
        restores: incarnation_start.restores,
        drafts: restored_drafts,
    })
}

/// Checks that the folders are empty or missing, and that the nodes form one cluster.
fn check_folders(configs: &[Config]) -> Result<()> {
    for config in configs {
        let dir = &config.storage.dir;
        ensure!(
            aegis_storage::is_empty_dir(dir)
                .with_context(|| format!("cannot read the folder {}", dir.display()))?,
            "{} is not empty; restore only into folders that are empty or do not exist",
            dir.display()
        );
        ensure!(
            config.is_founding_member(),
            "node {} is not among the founding members",
            config.node.id
        );
        ensure!(
            config.cluster.members == configs[0].cluster.members,
            "the configurations have different `cluster.members`"
        );
        ensure!(
            !founders(config, FoundingRole::Voter)?.is_empty(),
            "the configuration has no founding member that votes"
        );
    }
    Ok(())
}

/// The changes that a restoration makes to the snapshot.
struct Amendment<'a> {
    genesis: &'a Genesis,
    newer: Option<NewerData>,
    /// Orders to erase texts that may have been given or changed after the snapshot.
    erased: Vec<(ErasureNo, ErasureRecord)>,
    drafts: Option<&'a SavedDrafts>,
    /// The highest level that the restored nodes support.
    known: Level,
    /// An administrator's key. It signs the commands if the cluster has a committee.
    administrator: Option<&'a SecretKey>,
    /// The log index at which the new incarnation begins. The commands get the indexes right before it.
    index: LogIndex,
    /// How often the cluster was restored, including this time.
    restores: u64,
}

struct AmendmentResult<'a> {
    changes: Vec<Change>,
    ended: Vec<String>,
    left: Vec<String>,
    repeated_votes: Vec<String>,
    overdue: Vec<String>,
    has_signers: bool,
    numbers_from: u64,
    drafts: Option<DraftsRestore<'a>>,
}

impl<'a> Amendment<'a> {
    fn make(&self, archive: &dyn Archive) -> Result<AmendmentResult<'a>> {
        let mut ledger = Ledger::load(archive, self.genesis)?;
        let found = self.later_changes(archive, &ledger)?;
        let (mut ended, mut left) = (Vec::new(), found.left);
        let mut pending = PendingChanges::default();
        let count = u64::try_from(found.endings.len())?;
        let first = self.index.0.saturating_sub(count);
        // Each command that a key signs needs a higher `seq` than the one before. Unix time in microseconds is higher
        // than all earlier ones, since clients use it as well.
        let now_us = u64::try_from(Timestamp::now().as_microsecond())?;
        for ((index, seq), ending) in (first..).zip(now_us..).zip(found.endings) {
            let EndedRight { what, command } = ending;
            let overlay = Overlay {
                base: archive,
                pending: &pending,
            };
            let entry = match self.entry(&ledger, command, seq) {
                Ok(entry) => entry,
                Err(reason) => {
                    left.push(format!("{what}: {reason}"));
                    continue;
                }
            };
            let time = ledger.core().time;
            let applied = ledger.apply(&overlay, LogIndex(index), time, entry)?;
            pending.extend(applied.changes);
            match applied.answer.outcome {
                Ok(_) => ended.push(what),
                Err(refusal) => left.push(format!("{what}: {refusal}")),
            }
        }
        for RevokedDelegation { what, key } in found.taken_back {
            let change = Change {
                table: DelegationRecord::TABLE,
                key,
                value: None,
            };
            pending.extend(vec![change]);
            ended.push(what);
        }
        ended.extend(self.restore_erasures(archive, &mut ledger, &mut pending)?);
        let drafts = self
            .drafts
            .map(|it| DraftsRestore::new(&it.backup, &it.deletions, archive, &self.erased));
        let mut core = ledger.core().clone();
        let greatest = self.newer.as_ref().map_or(0, NewerData::greatest_number);
        let last = core.skip_numbers(self.restores, greatest);
        pending.extend(vec![core.put(Vec::new())]);
        let amended = Overlay {
            base: archive,
            pending: &pending,
        };
        let secret_votes = query::secret_votes(&amended)?;
        let overdue = proposals::overdue(&amended, LedgerTime(now_us / 1_000))?;
        Ok(AmendmentResult {
            changes: pending.into_changes(),
            ended,
            left,
            repeated_votes: secret_votes.iter().map(ToString::to_string).collect(),
            overdue,
            has_signers: query::signers_state(archive)?.is_some_and(|it| it.is_used()),
            numbers_from: last + 1,
            drafts: drafts.transpose()?,
        })
    }

    /// Returns what has ended after the snapshot, according to the newer data and the orders to erase texts.
    fn later_changes(&self, archive: &dyn Archive, ledger: &Ledger) -> Result<LaterChanges> {
        let undecided = proposals::undecided(archive)?;
        let mut found = match &self.newer {
            Some(newer) => newer.ended_since(archive, ledger.core(), &undecided)?,
            None => LaterChanges::default(),
        };
        let endings = cancellations(&undecided, &found.cancelled, &self.erased);
        found.endings.extend(endings);
        Ok(found)
    }

    /// Erases texts again that were erased after the snapshot, and keeps the orders that have not taken effect. Returns
    /// lines that describe this.
    fn restore_erasures(
        &self,
        archive: &dyn Archive,
        ledger: &mut Ledger,
        pending: &mut PendingChanges,
    ) -> Result<Vec<String>> {
        if self.erased.is_empty() {
            return Ok(Vec::new());
        }
        ensure!(
            self.known >= Level::Four,
            "there are orders to erase texts, but these nodes support only level {}: remove `cluster.level_max`",
            self.known
        );
        // These entries come before all others of the new incarnation.
        let mut index = self.index.0.saturating_sub(ERASING_ENTRIES_MAX);
        let mut apply = |ledger: &mut Ledger, pending: &mut PendingChanges, command| {
            let overlay = Overlay {
                base: archive,
                pending,
            };
            let entry = Entry {
                principal: Principal::System,
                request: None,
                command,
            };
            let time = ledger.core().time;
            index += 1;
            let applied = ledger.apply(&overlay, LogIndex(index), time, entry)?;
            pending.extend(applied.changes);
            anyhow::Ok(())
        };
        if ledger.core().level < Level::Four {
            apply(ledger, pending, Command::RaiseLevel { to: Level::Four })?;
        }
        while ledger.has_texts_to_erase() {
            apply(ledger, pending, Command::Tick)?;
        }
        let overlay = Overlay {
            base: archive,
            pending,
        };
        let changes = ledger.repeat_erasures(&overlay, &self.erased)?;
        let repeated = changes.len();
        pending.extend(changes);
        while ledger.has_texts_to_erase() {
            apply(ledger, pending, Command::Tick)?;
        }
        let overlay = Overlay {
            base: archive,
            pending,
        };
        let (changes, orders) = ledger.restore_pending_erasures(&overlay, &self.erased)?;
        pending.extend(changes);
        let waiting = orders.iter().filter(|order| order.is_open()).count();
        let withdrawn = orders.len() - waiting;
        let lines = [
            (
                repeated,
                format!("the texts of {repeated} orders to erase texts"),
            ),
            (
                waiting,
                format!("the texts of {waiting} waiting orders, once these are due"),
            ),
            (
                withdrawn,
                format!("{withdrawn} orders to erase texts that were withdrawn"),
            ),
        ];
        let lines = lines.into_iter().filter(|(count, _)| *count > 0);
        Ok(lines.map(|(_, line)| line).collect())
    }

    /// Creates an entry in the administrator's name, signed if the cluster requires it.
    fn entry(&self, ledger: &Ledger, command: Command, seq: u64) -> Result<Entry> {
        let must_be_signed = ledger.committee().is_some() && command.must_be_signed().is_some();
        let command = match order_of(&command).filter(|_| must_be_signed) {
            None => command,
            Some(order) => {
                let key = self
                    .administrator
                    .context("the administrator's key is not in the operator's folder")?;
                let claims = CommandClaims {
                    aud: self.genesis.cluster_id(),
                    sub: Principal::Administrator.to_string(),
                    order: order.claims(),
                    jti: None,
                    seq: Some(seq),
                    iat: i64::try_from(ledger.core().time.0 / 1_000)?,
                    exp: None,
                };
                let statement = jws::sign(Typ::COMMAND, key, &claims)?;
                Command::Signed { order, statement }
            }
        };
        Ok(Entry {
            principal: Principal::Administrator,
            request: None,
            command,
        })
    }
}

/// Draws a random incarnation above the snapshot's. Two restorations of one snapshot get different ones, so their
/// nodes refuse each other.
fn new_incarnation(before: u64) -> Result<u64> {
    let step = u64::from(u32::from_be_bytes(
        random::bytes().context("the operating system returned no random bytes")?,
    ));
    before
        .checked_add(step.max(1))
        .context("the cluster was restored too often")
}

fn read_header(file: &Path) -> Result<SnapshotHeader> {
    let open =
        std::fs::File::open(file).with_context(|| format!("cannot read {}", file.display()))?;
    let reader = SnapshotReader::new(std::io::BufReader::new(open))?;
    Ok(reader.header().clone())
}

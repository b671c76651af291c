//! Invariant 16: `aegis snapshot follow` runs during the faults, and has faults of its own.

use std::fs::{self, File};
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

use aegis_crypto::Digest;
use aegis_node::stopped::LogReplay;
use aegis_offline::{BackupFolder, BackupPart, BackupReader, LogFile, LogName};
use aegis_storage::tables_digest;
use tempfile::TempDir;

use crate::cluster::{Cluster, FOLLOWER, PATIENCE};
use crate::invariants::Invariant;
use crate::plan::Plan;
use crate::protocol::Disk;
use crate::world::ProcessId;

const FOLDER: &str = "followed";
/// No run has this many entries.
const NEVER_PURGED: u64 = 10_000;

pub fn follow(cluster: &mut Cluster) -> ProcessId {
    fs::create_dir_all(cluster.world.path(FOLDER)).unwrap();
    cluster.spawn_cli_on(FOLLOWER, &format!("snapshot follow --into {FOLDER}"))
}

pub fn set_disk(cluster: &mut Cluster, disk: Disk) {
    cluster.note(FOLLOWER, format_args!("* has a disk that is {disk:?}"));
    cluster.world.change_machine(FOLLOWER, |machine| machine.disk = disk);
}

pub fn files(cluster: &Cluster) -> BackupFolder {
    BackupFolder::list(&cluster.world.path(FOLDER), cluster.genesis().cluster_id()).unwrap()
}

pub fn path(cluster: &Cluster, name: LogName) -> PathBuf {
    cluster.world.path(FOLDER).join(name.to_string())
}

/// Waits until the folder has all that the leader has applied, and the leader knows that.
pub fn wait_for_backup(cluster: &mut Cluster) {
    let leader = cluster.leader();
    let applied = cluster.status(leader).unwrap()["applied_index"].as_u64();
    let has_all = cluster.within(cluster.patience(PATIENCE), |it| {
        let files = files(it);
        let reach = files.backups.last().map(|backup| files.reach_of(&backup.origin));
        (reach.min(it.status(leader)?["backup"]["index"].as_u64()) >= applied).then_some(())
    });
    Invariant::BackupReplays.require(has_all.is_some(), || format!("{:?} lacks entry {applied:?}", files(cluster)));
}

/// Loses all machines, and restores from the follower's folder. That must lose no write.
pub(crate) fn restore(cluster: &mut Cluster) {
    wait_for_backup(cluster);
    let clients = cluster.invariants.clients.clone();
    cluster.restore(FOLDER);
    cluster.invariants.clients = clients;
}

/// The tables of a full backup, in the driver's own process.
pub struct OpenedTables {
    pub replay: LogReplay,
    _dir: TempDir,
}

impl OpenedTables {
    pub fn of(cluster: &Cluster, backup: &Path) -> Self {
        let ((mut reader, _), dir) = (BackupReader::new(File::open(backup).unwrap()).unwrap(), TempDir::new().unwrap());
        while reader.next_part().unwrap() != Some(BackupPart::Snapshot) {}
        Self { replay: LogReplay::begin(reader, &cluster.genesis(), dir.path()).unwrap(), _dir: dir }
    }

    pub fn digest(&self) -> Digest {
        tables_digest(&self.replay.view(), || ControlFlow::Continue(())).unwrap().unwrap()
    }
}

pub(crate) struct Following {
    process: Option<ProcessId>,
    may_purge: bool,
}

impl Following {
    pub(crate) fn begin(cluster: &mut Cluster, plan: &Plan) -> Self {
        let process = Some(follow(cluster));
        wait_for_backup(cluster);
        Self { process, may_purge: plan.kept_entries < NEVER_PURGED || plan.deletes }
    }

    /// Kills or starts the follower, or fills or clears its disk.
    pub(crate) fn disturb(&mut self, cluster: &mut Cluster) {
        self.note_exit(cluster);
        match (self.process, cluster.world.random.below(10)) {
            (None, 0..5) => self.process = Some(follow(cluster)),
            (Some(_), 0) => self.kill(cluster),
            (_, 5) => set_disk(cluster, Disk::Full),
            (_, 6..) => set_disk(cluster, Disk::Fast),
            _ => {}
        }
    }

    /// Only the start may fail, if no node answers.
    fn note_exit(&mut self, cluster: &mut Cluster) {
        if let Some(exit) = self.process.and_then(|process| cluster.exit(process)) {
            Invariant::BackupReplays.require(exit.code == Some(4), || format!("the follower has ended: {exit:?}"));
            self.process = None;
        }
    }

    fn kill(&mut self, cluster: &mut Cluster) {
        if let Some(process) = self.process.take() {
            cluster.note(FOLLOWER, format_args!("* is killed, and has said: {}", cluster.world.stderr(process)));
            cluster.world.kill(process);
        }
    }

    /// Starts the follower anew, with the present members as its endpoints.
    pub(crate) fn repair(&mut self, cluster: &mut Cluster) {
        self.note_exit(cluster);
        self.kill(cluster);
        set_disk(cluster, Disk::Fast);
        cluster.leader();
        self.process = Some(follow(cluster));
    }

    pub(crate) fn review(&self, cluster: &mut Cluster) {
        wait_for_backup(cluster);
        let files = files(cluster);
        let read = |name: &LogName| LogFile::decode(&fs::read(path(cluster, *name)).unwrap()).unwrap().0;
        for [before, name] in files.logs.array_windows() {
            let (previous, is_restored) = (read(name).previous, name.incarnation > before.incarnation);
            let continues = name.first == before.last + 1 && previous == before.digest;
            let begins = name.first > before.last + 1 && previous == Digest::ZERO && (is_restored || self.may_purge);
            Invariant::BackupReplays.require(continues || begins, || format!("{name} follows {before}"));
        }
        let (hashed, mut backups) = (cluster.invariants.hashed_tables(), files.backups.iter());
        let mut next = backups.next().map(|it| (it, OpenedTables::of(cluster, &it.path)));
        while let Some((backup, mut tables)) = next {
            next = backups.next().map(|it| (it, OpenedTables::of(cluster, &it.path)));
            let saved = next.as_ref().map(|(_, it)| (it.replay.index(), it.digest().to_string()));
            let end = files.reach_of(&backup.origin).min(saved.as_ref().map_or(u64::MAX, |(index, _)| *index));
            let first = tables.replay.index();
            let logs = files.logs_after(backup.origin.incarnation, first);
            let records = logs.flat_map(|it| read(it).records).skip_while(|it| it.index <= first);
            for record in records.take_while(|it| it.index <= end) {
                let index = record.index;
                tables.replay.apply(record).unwrap();
                let saved = saved.iter().filter(|(at, _)| *at == index).map(|(_, digest)| digest);
                for expected in saved.chain(hashed.get(&index)) {
                    Invariant::BackupReplays.require(tables.digest().to_string() == *expected, || {
                        format!("{} and its log give other tables at {index}", backup.path.display())
                    });
                }
            }
        }
        let status = cluster.cli(&format!("snapshot status {FOLDER}"));
        Invariant::BackupReplays.require(status.code == Some(0), || format!("{status:?}"));
    }
}

//! `aegis restore`: rebuilds a whole cluster from a snapshot and the operator's folder.
//!
//! The snapshot says how many voting nodes and witnesses there were, and which public keys the committee's seats have.
//! The command creates every node's folder with its data, ready to be copied and started. A seat whose key is lost gets
//! a new one.

use std::path::{Path, PathBuf};

use aegis_crypto::{Jwk, SeatCount, SecretKey};
use aegis_files::secret;
use aegis_ledger::{Genesis, SeatRecord};
use clap::Args;
use serde::Serialize;
use serde_json::json;

use crate::connection::context::Context;
use crate::connection::folder::{ClusterFolder, NodePlan, NodeSeating, SeatKey, StoreFolder};
use crate::operator::init::{Size, plan, show_start};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::local::{AfterSnapshot, RestoreResult, SnapshotSummary};

/// The warning of a restore and of a founding in a cluster with signers.
pub(super) const LOST_KEYS: &str = "every signer gets a new key, which its verifiers must fetch again (`aegis signer key`).\n\
    A Safe has no new owners: it pays only as long as a quorum of the seats have their old keys, so keep these.";

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    /// The snapshot file from `aegis snapshot save`
    snapshot: PathBuf,
    /// The folder `operator` from `aegis init`; the nodes' folders are created beside it
    #[arg(long, value_name = "DIR")]
    operator: PathBuf,
    /// The host name or IP address of the nodes; repeat the option for each node if they differ, voting nodes first
    #[arg(long = "host", value_name = "HOST", required = true)]
    hosts: Vec<String>,
    /// The number of voting nodes; by default as many as in the snapshot
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=31))]
    nodes: Option<u64>,
    /// The number of witnesses; by default as many as in the snapshot
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(0..=30))]
    witnesses: Option<u64>,
    /// The API port of the first node; the others follow as with `aegis init`
    #[arg(long, value_name = "PORT", default_value_t = 8003)]
    port: u16,
    /// A committee seat's private key, saved from its old node; repeat the option for every key that you have
    #[arg(long = "seat-key", value_name = "FILE")]
    seat_keys: Vec<PathBuf>,
    /// Data that is newer than the snapshot: a stopped node's folder, another snapshot, or a file from `aegis audit
    /// export`. A snapshot does not know what was revoked later. With this data, tokens, keys, agents, roles and
    /// delegations that were revoked or removed after the snapshot stay so
    #[arg(long, value_name = "PATH")]
    newer: Option<PathBuf>,
    /// The file with drafts, comments and shared state; by default the one beside the snapshot, if there is one
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    drafts: Option<PathBuf>,
}

pub(crate) fn run(context: &mut Context<'_>, args: &RestoreArgs) -> Result<(), Failure> {
    let snapshot = context.local.snapshot_status(&args.snapshot)?;
    let folder = ClusterFolder::around(&args.operator)?;
    let genesis = folder.read_genesis()?;
    if genesis.cluster_id() != snapshot.cluster_id {
        return Err(Failure::say(
            Exit::Negative,
            format_args!(
                "the snapshot belongs to cluster {}, but {} belongs to cluster {}",
                snapshot.cluster_id,
                args.operator.display(),
                genesis.cluster_id()
            ),
        ));
    }
    let mut nodes = plan(size(args, &snapshot), &args.hosts, args.port)?;
    let seats = snapshot.seats.as_deref().unwrap_or(genesis.seats());
    let mut keys = seat_nodes(seats, read_keys(&args.seat_keys)?, &mut nodes)?;
    let kept = keys.len();
    let committee = SeatCount::new(seats.len());
    let new_keys = match committee {
        Some(committee) => new_seat_keys(seats, committee, &keys, &mut nodes)?,
        None => Vec::new(),
    };
    let lost: Vec<LostSeat> = new_keys.iter().map(LostSeat::of).collect();
    keys.extend(new_keys);
    let public: Vec<_> = keys.iter().map(SeatKey::public).collect();
    let administrator = administrator_key(&folder, &genesis)?;
    let drafts = drafts_to_restore(&args.snapshot, args.drafts.as_deref());
    let after = AfterSnapshot {
        newer: args.newer.as_deref(),
        drafts: drafts.as_deref(),
        administrator: administrator.as_ref(),
        restores: folder.register()?.restores,
    };
    let store = StoreFolder::LeaveOut;
    folder.add_nodes(context.local, &nodes, &nodes, keys, store)?;
    let configs: Vec<_> = nodes
        .iter()
        .map(|node| folder.node_config(node.id))
        .collect();
    let restored = match context.local.restore(&args.snapshot, &configs, &after) {
        Ok(restored) => restored,
        Err(failure) => return Err(folder.remove_new_nodes(&nodes, failure)),
    };
    folder.remember_restore(&nodes, &public, &restored)?;
    if context.wants_json() {
        return context.console.json(&json!({
            "cluster_id": snapshot.cluster_id,
            "incarnation": restored.incarnation,
            "index": restored.index,
            "configs": configs,
            "seats": seats.len(),
            "seat_keys": kept,
            "new_seat_keys": lost,
            "ended_again": restored.ended_again,
            "to_end_again": restored.to_end_again,
            "repeated_votes": restored.repeated_votes,
            "overdue": restored.overdue,
            "has_signers": restored.has_signers,
            "numbers_from": restored.numbers_from,
            "restores": restored.restores,
            "drafts": restored.drafts,
        }));
    }
    context.console.line(format_args!(
        "Restored {} up to index {} as incarnation {}, in {}.\n\
         Changes that were made after the snapshot are lost. The new nodes refuse the old ones.",
        genesis.name(),
        restored.index,
        restored.incarnation,
        folder.dir().display()
    ))?;
    context
        .console
        .line(ended_text(&restored, args.newer.is_some()))?;
    if let Some(seats) = committee.filter(|_| !lost.is_empty()) {
        context.console.line(lost_seats_text(seats, kept, &lost))?;
    }
    show_start(context, &folder, &nodes)
}

/// Returns the path of the file with the drafts that are saved together with a snapshot. Only the ending `.snapshot` is
/// replaced, so `backup.1` and `backup.2` do not share a file.
pub(super) fn drafts_file(snapshot: &Path) -> PathBuf {
    if snapshot.extension().is_some_and(|it| it == "snapshot") {
        return snapshot.with_extension("drafts");
    }
    let mut name = snapshot.as_os_str().to_owned();
    name.push(".drafts");
    name.into()
}

/// Returns the file that the user has named, or else the one beside the snapshot, if there is one.
pub(super) fn drafts_to_restore(snapshot: &Path, named: Option<&Path>) -> Option<PathBuf> {
    let beside = || Some(drafts_file(snapshot)).filter(|file| file.exists());
    named.map(Path::to_owned).or_else(beside)
}

/// Reads an administrator's key, if there is one in the operator's folder.
fn administrator_key(
    folder: &ClusterFolder,
    genesis: &Genesis,
) -> Result<Option<SecretKey>, Failure> {
    let count = u64::try_from(genesis.administrators().len()).unwrap_or(u64::MAX);
    let mut files = folder.administrator_keys(count).into_iter();
    let file = files.find(|file| file.exists());
    file.map(|file| secret::read_key(&file).map_err(Failure::failed))
        .transpose()
}

/// Tells the operator what was ended after the snapshot, and from which number on new proposals and tokens are
/// numbered.
pub(crate) fn ended_text(restored: &RestoreResult, is_known: bool) -> String {
    let mut text = format!(
        "New proposals and tokens are numbered from {} on, because lower numbers may have been given after \
         the snapshot.\nBallots that were cast after the snapshot are lost: ask people to vote again on open proposals.",
        restored.numbers_from
    );
    if let Some(count) = restored.drafts {
        text.push_str(&format!(
            "\nDrafts, threads of comments and shared objects restored: {count}."
        ));
    }
    let mut list = |heading: &str, items: &[String]| {
        if !items.is_empty() {
            text.push_str(&format!("\n{heading}"));
            for item in items {
                text.push_str(&format!("\n  {}", plain(item)));
            }
        }
    };
    list(
        "These secret votes begin again with new keys. None of their ballots counts, so ask all electors to vote again:",
        &restored.repeated_votes,
    );
    list(
        "These proposals go on as soon as the nodes start, without the ballots, appeals and rulings that are lost. Their\n\
         outcome may differ from the one that people have seen, so tell the electors:",
        &restored.overdue,
    );
    list(
        "Revoked or removed again, because this had happened after the snapshot:",
        &restored.ended_again,
    );
    list(
        "Revoke or remove these again yourself, because this had happened after the snapshot:",
        &restored.to_end_again,
    );
    if restored.has_signers {
        text.push_str(&format!("\nWARNING: {LOST_KEYS}"));
    }
    if !is_known {
        text.push_str(
            "\nWARNING: tokens, keys, agents, roles, delegations and invitations that were revoked or removed after the\nsnapshot \
             work again, and cancelled proposals are open again. End them again, or restore with --newer and\ndata from after \
             the snapshot: a node's folder, a newer snapshot or an export of the audit log.",
        );
    }
    text
}

/// A seat whose key is lost, with the new key that its node got.
#[derive(Debug, Serialize)]
struct LostSeat {
    name: String,
    node: u64,
    public_key: Jwk,
}

impl LostSeat {
    fn of(key: &SeatKey) -> Self {
        let (node, public_key) = key.public();
        Self {
            name: key.seat_name().to_owned(),
            node,
            public_key,
        }
    }
}

/// Creates new keys for the seats whose keys are lost. Each goes to the node with the seat's name, or else to the first
/// node without a key. If too few seats are left for a quorum, every node gets a key, so that a new committee can be
/// founded.
fn new_seat_keys(
    seats: &[SeatRecord],
    committee: SeatCount,
    kept: &[SeatKey],
    nodes: &mut [NodePlan],
) -> Result<Vec<SeatKey>, Failure> {
    let has_quorum = kept.len() >= usize::from(committee.quorum());
    let lost = seats.iter().map(|seat| seat.name.to_string());
    let mut lost: Vec<_> = lost
        .filter(|name| kept.iter().all(|key| key.seat_name() != name))
        .collect();
    let is_free = |node: &NodePlan| !node.has_seat();
    if !has_quorum {
        lost = nodes
            .iter()
            .filter(|node| is_free(node))
            .map(NodePlan::name)
            .collect();
    }
    lost.sort_by_key(|name| nodes.iter().all(|node| node.name() != *name));
    let mut keys = Vec::new();
    for name in lost {
        let own = nodes
            .iter()
            .position(|node| node.name() == name && is_free(node));
        let place = own.or_else(|| nodes.iter().position(is_free));
        // There may be fewer nodes than seats.
        if let Some(node) = place.and_then(|place| nodes.get_mut(place)) {
            let key = SecretKey::generate().map_err(Failure::failed)?;
            node.seating = NodeSeating::One;
            keys.push(SeatKey::of(node.id, name, key));
        }
    }
    Ok(keys)
}

/// The size of the new cluster: as many nodes as in the snapshot, unless the arguments say otherwise.
fn size(args: &RestoreArgs, snapshot: &SnapshotSummary) -> Size {
    let members = u64::try_from(snapshot.members.len()).unwrap_or(u64::MAX);
    let voted = snapshot.members.iter().filter(|member| member.voter);
    let voted = u64::try_from(voted.count()).unwrap_or(u64::MAX);
    Size {
        voters: args.nodes.unwrap_or(voted),
        witnesses: args.witnesses.unwrap_or(members.saturating_sub(voted)),
    }
}

fn read_keys(files: &[PathBuf]) -> Result<Vec<(&PathBuf, SecretKey)>, Failure> {
    let keys = files.iter().map(|file| {
        let key = secret::read_key(file).map_err(Failure::failed)?;
        Ok((file, key))
    });
    keys.collect()
}

/// Gives each key to the node with its seat's name, or else to the first node without a seat.
fn seat_nodes(
    seats: &[SeatRecord],
    keys: Vec<(&PathBuf, SecretKey)>,
    nodes: &mut [NodePlan],
) -> Result<Vec<SeatKey>, Failure> {
    let mut found = Vec::new();
    for (file, key) in keys {
        let public = key.public();
        let seat = seats
            .iter()
            .find(|seat| *seat.public_key.public_key() == public);
        let seat = seat.ok_or_else(|| {
            let reason = format_args!(
                "{} is not the key of any seat in the committee",
                file.display()
            );
            Failure::say(Exit::Negative, reason)
        })?;
        found.push((seat.name.to_string(), key));
    }
    // Seats with a node of the same name come first, so that no other seat takes that node.
    found.sort_by_key(|(name, _)| nodes.iter().all(|node| node.name() != *name));
    let mut given = Vec::new();
    for (name, key) in found {
        let own = nodes.iter().position(|node| node.name() == name);
        let place = own.or_else(|| nodes.iter().position(|node| !node.has_seat()));
        let node = place.and_then(|place| nodes.get_mut(place));
        let node = node.filter(|node| !node.has_seat()).ok_or_else(|| {
            let reason = format_args!(
                "there are more seat keys than nodes, or two keys for the seat {name}"
            );
            Failure::say(Exit::Usage, reason)
        })?;
        node.seating = NodeSeating::One;
        given.push(SeatKey::of(node.id, name, key));
    }
    Ok(given)
}

/// Tells the operator how to have the new keys of seats approved.
fn lost_seats_text(seats: SeatCount, kept: usize, lost: &[LostSeat]) -> String {
    let (count, quorum) = (seats.count(), seats.quorum());
    if kept < usize::from(quorum) {
        return format!(
            "\nOnly {kept} of the committee's {count} seats have their keys, but {quorum} must sign: the committee \
             can\ncertify nothing, not even a change of itself. If you can still save seat-key.pem from old \
             nodes,\nremove the new folders and restore again with --seat-key for each. Otherwise start the \
             nodes,\nand appoint a new committee with their new keys:\n  \
             aegis committee found --out founding.json"
        );
    }
    let mut text = format!(
        "\n{kept} of the committee's {count} seats have their keys, which is enough to certify. The others got new \
         keys,\nand can sign when the agents have approved them. Start the cluster, and propose each new key:"
    );
    for seat in lost {
        let key = serde_json::to_string(&seat.public_key).expect("a public key is plain JSON");
        text.push_str(&format!(
            "\n  aegis committee rotate-key {} --public-key '{key}'",
            seat.name
        ));
    }
    text
}

#[cfg(test)]
mod tests {
    use aegis_ledger::SeatName;

    use super::*;

    fn key(seed: u8) -> SecretKey {
        SecretKey::from_seed(&[seed; 32])
    }

    #[test]
    fn a_seat_goes_to_the_node_of_the_same_name_or_to_a_free_node() {
        let seats: Vec<SeatRecord> = [(1, "node-1"), (2, "node-7"), (3, "node-3")]
            .map(|(seed, name)| SeatRecord {
                name: name.parse::<SeatName>().unwrap(),
                public_key: key(seed).public().into(),
            })
            .into();
        let size = Size {
            voters: 3,
            witnesses: 0,
        };
        let hosts = ["a".to_owned()];
        let file = PathBuf::from("k");
        let give = |seeds: &[u8]| {
            let mut nodes = plan(size, &hosts, 8003).unwrap();
            let keys = seeds.iter().map(|seed| (&file, key(*seed))).collect();
            seat_nodes(&seats, keys, &mut nodes).map(|keys| {
                let seated: Vec<_> = nodes.iter().map(NodePlan::has_seat).collect();
                (keys.len(), seated)
            })
        };
        assert_eq!(give(&[2, 3, 1]).unwrap(), (3, vec![true; 3]));
        assert_eq!(give(&[2, 1]).unwrap(), (2, vec![true, true, false]));
        assert_eq!(give(&[3]).unwrap(), (1, vec![false, false, true]));
        assert_eq!(give(&[9]).unwrap_err().exit(), Exit::Negative);
        assert_eq!(give(&[1, 1]).unwrap_err().exit(), Exit::Usage);
    }

    #[test]
    fn a_seat_without_its_key_gets_a_new_one_and_the_command_to_propose_it() {
        let seats: Vec<SeatRecord> = (1..=4)
            .map(|number| SeatRecord {
                name: format!("node-{number}").parse().unwrap(),
                public_key: key(number).public().into(),
            })
            .collect();
        let size = Size {
            voters: 3,
            witnesses: 1,
        };
        let committee = SeatCount::new(4).unwrap();
        let file = PathBuf::from("k");
        let restore = |seeds: &[u8]| {
            let mut nodes = plan(size, &["a".to_owned()], 8003).unwrap();
            let keys = seeds.iter().map(|seed| (&file, key(*seed))).collect();
            let kept = seat_nodes(&seats, keys, &mut nodes).unwrap();
            let new = new_seat_keys(&seats, committee, &kept, &mut nodes).unwrap();
            assert!(nodes.iter().all(NodePlan::has_seat));
            let lost: Vec<_> = new.iter().map(LostSeat::of).collect();
            (
                lost.iter().map(|seat| seat.node).collect::<Vec<_>>(),
                lost_seats_text(committee, kept.len(), &lost),
            )
        };
        let (nodes, told) = restore(&[1, 2, 4]);
        assert_eq!(nodes, [3]);
        assert!(
            told.contains("aegis committee rotate-key node-3 --public-key '{\"crv\""),
            "{told}"
        );
        let (nodes, told) = restore(&[2, 4]);
        assert_eq!(nodes, [1, 3]);
        assert!(told.contains("aegis committee found --out"), "{told}");
    }

    #[test]
    fn snapshots_with_other_endings_do_not_share_their_drafts() {
        for (snapshot, drafts) in [
            ("a/backup.snapshot", "a/backup.drafts"),
            ("backup.2027-01-31", "backup.2027-01-31.drafts"),
            ("backup.drafts", "backup.drafts.drafts"),
        ] {
            assert_eq!(drafts_file(Path::new(snapshot)), Path::new(drafts));
        }
    }
}

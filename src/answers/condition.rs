//! Everything that can be wrong with a cluster: the codes of alarms and findings.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The part of Aegis that detects a condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoticedBy {
    /// A node raises it as an alarm.
    Node,
    /// The diagnosis finds it in the answers of the nodes.
    Doctor,
    /// Nodes raise it, and the diagnosis joins their alarms into one finding with a remedy for the cluster.
    Both,
}

/// Declares each condition with its code and its sentence for the manual. `here` lists the conditions that it explains on
/// its own node or seat, and `anywhere` those that it explains on any.
macro_rules! conditions {
    ($(
        $name:ident = $code:literal by $by:ident
        $(, here [$($here:ident),+])? $(, anywhere [$($anywhere:ident),+])?:
        $about:literal;
    )+) => {
        /// The most urgent conditions come first, and a cause comes before all that it explains. Codes never change.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[non_exhaustive]
        pub enum Condition {
            $(#[serde(rename = $code)] $name,)+
        }

        impl Condition {
            pub const ALL: &[Self] = &[$(Self::$name),+];

            pub const fn code(self) -> &'static str {
                match self { $(Self::$name => $code,)+ }
            }

            pub const fn noticed_by(self) -> NoticedBy {
                match self { $(Self::$name => NoticedBy::$by,)+ }
            }

            /// Returns Markdown whose links begin in `docs/reference`.
            pub const fn about(self) -> &'static str {
                match self { $(Self::$name => $about,)+ }
            }

            pub const fn explains_here(self) -> &'static [Self] {
                match self { $(Self::$name => &[$($(Self::$here),+)?],)+ }
            }

            pub const fn explains_anywhere(self) -> &'static [Self] {
                match self { $(Self::$name => &[$($(Self::$anywhere),+)?],)+ }
            }
        }
    };
}

impl Condition {
    /// The alarms of a node that refuses the snapshot which it needs.
    pub const SNAPSHOT_REFUSALS: [Self; 3] = [Self::NoSpaceForSnapshot, Self::SnapshotTooLarge, Self::SnapshotRefused];
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.code())
    }
}

conditions! {
    FilesLost = "files_lost" by Node, here [NodeCutOff, NoLeader, NodeBehind, NodeNotReady]:
        "Files of the data folder [were deleted](../operations/problems.md#files-were-deleted) while the node was running. Do not restart it.";
    ClocksDiffer = "clocks_differ" by Doctor:
        "The nodes' clocks differ from this machine's by a minute or more.";
    IncarnationEnded = "incarnation_ended" by Doctor, anywhere [
        IncarnationDiffers, NoLeader, LeaderUnreachable, NodeSilent, NodeCutOff, LinkDown, NodeBehind, NodeNotReady,
        SeatSilent, Uncertified, TablesDiffer, TablesUnconfirmed, DistrustedNode, DraftsDiffer
    ]:
        "[Nodes from before a restore](../operations/restores.md#the-old-nodes) still run.";
    IncarnationsRival = "incarnations_rival" by Doctor, anywhere [
        IncarnationDiffers, NoLeader, LeaderUnreachable, NodeSilent, NodeCutOff, LinkDown, NodeBehind, NodeNotReady,
        SeatSilent, Uncertified, TablesDiffer, TablesUnconfirmed, DistrustedNode, DraftsDiffer
    ]:
        "The endpoints include a copy of the cluster.";
    TakenOver = "taken_over" by Doctor, anywhere [
        HistoryForked, EntryUnreadable, VoteLost, NodeRemoved, VotersEven, NoLeader, LeaderUnreachable, NodeSilent,
        NodeCutOff, LinkDown, NodeBehind, NodeNotReady, SeatSilent, Uncertified, TablesDiffer, TablesUnconfirmed,
        DistrustedNode, DraftsDiffer
    ]:
        "One node [has made itself the only voting node](../operations/problems.md#recover-from-a-node-that-has-lied).";
    HistoryForked = "history_forked" by Both, anywhere [
        EntryUnreadable, LogSetBack, SeatSetBack, NodeSetBack, NoLeader, LeaderUnreachable, NodeSilent, NodeCutOff,
        LinkDown, NodeBehind, NodeNotReady, SeatSilent, Uncertified, TablesDiffer, TablesUnconfirmed,
        DistrustedNode, DraftsDiffer
    ]:
        "Nodes have [two different histories](../operations/problems.md#the-history-has-forked).";
    EntryUnreadable = "entry_unreadable" by Both, anywhere [
        NoLeader, LeaderUnreachable, NodeSilent, NodeCutOff, LinkDown, NodeBehind, NodeNotReady, SeatSilent,
        Uncertified, TablesDiffer, TablesUnconfirmed, DistrustedNode, DraftsDiffer
    ]:
        "A node cannot read an entry of the log, and has left Raft. It needs an upgrade, or [a leader has lied](../operations/problems.md#recover-from-a-node-that-has-lied).";
    ClusterSetBack = "cluster_set_back" by Doctor, anywhere [
        LogSetBack, SeatSetBack, NodeSetBack, NoLeader, LeaderUnreachable, NodeSilent, NodeCutOff, LinkDown,
        NodeBehind, NodeNotReady, SeatSilent, Uncertified, TablesDiffer, TablesUnconfirmed, DistrustedNode,
        DraftsDiffer
    ]:
        "Too many [nodes were set back](../operations/problems.md#a-node-was-set-back) to elect a leader, or to certify.";
    LevelNotServed = "level_not_served" by Node, anywhere [NotExamined]:
        "The cluster's [level is below 9](../operations/upgrade.md#from-a-level-below-9), so the node serves no clients.";
    ElectionTimeoutShort = "election_timeout_short" by Doctor, anywhere [NoLeader]:
        "`raft.election_timeout_ms_max` is less than two round trips and two heartbeats.";
    DiskStalled = "disk_stalled" by Node, here [NodeCutOff, NoLeader]:
        "A write to the Raft log has [not finished for three seconds](../operations/problems.md#disk-stalled).";
    NoSpaceForSnapshot = "no_space_for_snapshot" by Node, here [LimitNear, NoRoomForSnapshot, NodeBehind, NodeNotReady]:
        "The node is far behind, and [lacks the space for the leader's snapshot](../operations/problems.md#a-node-cannot-catch-up).";
    SnapshotTooLarge = "snapshot_too_large" by Node, here [LimitNear, NodeBehind, NodeNotReady]:
        "The node is far behind, and [the leader's snapshot exceeds its limit](../operations/problems.md#a-node-cannot-catch-up).";
    SnapshotRefused = "snapshot_refused" by Node, here [NodeBehind, NodeNotReady]:
        "The node is far behind, and [has refused the leader's snapshot](../operations/problems.md#a-node-cannot-catch-up) for another reason.";
    LeaderUnreachable = "leader_unreachable" by Doctor, anywhere [NoLeader, LinkDown]:
        "No other voting node can call the leader, and it has not [handed over](../operations/nodes.md#when-a-leader-hands-over-by-itself).";
    IncarnationDiffers = "incarnation_differs" by Doctor, here [NodeSilent, SeatSilent]:
        "Nodes refuse each other, because one has missed a [restore](../operations/restores.md), or because separate commands have restored them.";
    NodeCutOff = "node_cut_off" by Doctor, here [NoLeader, SeatSilent], anywhere [DraftsDiffer]:
        "A node [answers only its clients](../operations/problems.md#network-cut-in-two).";
    LinkDown = "link_down" by Doctor, here [NoLeader]:
        "A node answers the leader, but does not reach the leader or another node.";
    NoLeader = "no_leader" by Both:
        "The cluster has [no leader](../operations/problems.md#no-leader), or the node knows none.";
    NodeSilent = "node_silent" by Doctor, here [SeatSilent], anywhere [DraftsDiffer]:
        "A node does not answer at all.";
    NodeRemoved = "node_removed" by Node:
        "The node [was removed](../operations/nodes.md#remove-a-node), and still runs.";
    VoteLost = "vote_lost" by Node:
        "The node has lost its vote in Raft, and only one voting node is left. That one may have [taken the cluster over](../operations/problems.md#recover-from-a-node-that-has-lied).";
    LogSetBack = "log_set_back" by Node:
        "The node [has lost log entries](../operations/problems.md#a-node-was-set-back) that it had synced.";
    SeatSetBack = "seat_set_back" by Node, here [SeatSilent, NodeSetBack]:
        "The node's seat [has forgotten what it has signed](../operations/problems.md#a-node-was-set-back), and is silent.";
    NodeSetBack = "node_set_back" by Node:
        "The node or its leader has recorded that it [was set back](../operations/problems.md#a-node-was-set-back).";
    SharedSeat = "shared_seat" by Node:
        "Two nodes have the key of one seat, and may sign contradicting messages. Stop one of them, and [give the seat a new key](../operations/committee.md#replace-the-key-of-a-seat).";
    SeatKeyReplaced = "seat_key_replaced" by Node, here [SeatSilent], anywhere [Uncertified]:
        "The node's seat [has a new key](../operations/committee.md#replace-the-key-of-a-seat), but the node has only the old one.";
    SeatKeyUnusable = "seat_key_unusable" by Node:
        "The node cannot read a file with a seat key, or cannot write into `seat-keys`.";
    ForgedSnapshot = "forged_snapshot" by Node:
        "The node has refused a leader's tables, because [the seats have other ones](../operations/problems.md#compare-the-nodes).";
    TablesDiffer = "tables_differ" by Node:
        "Nodes have [different tables](../operations/problems.md#compare-the-nodes).";
    TablesUnreadable = "tables_unreadable" by Node:
        "The node [could not read all of its tables](../operations/problems.md#compare-the-nodes).";
    TablesUnconfirmed = "tables_unconfirmed" by Node, here [SeatSilent]:
        "The node's seat does not sign until [other seats confirm its tables](../operations/problems.md#compare-the-nodes).";
    SeatSilent = "seat_silent" by Doctor, anywhere [Uncertified]:
        "No node that answers signs for a seat.";
    Uncertified = "uncertified" by Doctor:
        "A result has had no certificate for a minute.";
    ValidatorFault = "validator_fault" by Doctor:
        "Since its start, a node has seen [a Byzantine fault of a validator](../monitoring.md#aegisvalidatorfault), or a [result that differs from its own](../monitoring.md#aegisdisagreement).";
    DistrustedNode = "distrusted_node" by Node:
        "The node refuses another one as leader, because [validators have complained](../operations/problems.md#a-validator-or-leader-that-lies) about it.";
    CommitteeReplaced = "committee_replaced" by Node:
        "Administrators have [replaced a committee that worked](../operations/committee.md#appoint-a-new-committee).";
    InvalidShare = "invalid_share" by Node:
        "A seat has sent an [invalid share](../signers.md#whom-you-trust) of a threshold signature.";
    SnapshotNotWritten = "snapshot_not_written" by Node:
        "The leader [cannot write a snapshot](../operations/problems.md#a-node-cannot-catch-up) that another node needs.";
    NodeBehind = "node_behind" by Doctor:
        "A node lacks more than `raft.promote_lag_max` log entries.";
    NodeNotReady = "node_not_ready" by Doctor:
        "A node has lacked committed entries for three seconds, whatever lag the leader shows.";
    NameUnresolved = "name_unresolved" by Node:
        "The node cannot call another one, because the [look-up of its name](../operations/nodes.md#change-a-nodes-address) fails.";
    ApiUnreachable = "api_unreachable" by Doctor:
        "An endpoint does not answer this machine. Other nodes may be behind a load balancer, so they are reported only if no endpoint knows their state.";
    TokenRefused = "token_refused" by Doctor:
        "A node refuses the token that others accept.";
    ApiAddressWrong = "api_address_wrong" by Doctor:
        "Another node answers at a node's address.";
    NotExamined = "not_examined" by Doctor:
        "A node or a part of the cluster could not be examined, so it may have further problems.";
    ClockOff = "clock_off" by Node, here [ClockDrifts]:
        "The node's [clock differs](../operations/problems.md#wrong-clocks) from most others by more than `raft.clock_tolerance_ms`.";
    LedgerTimeAhead = "ledger_time_ahead" by Node:
        "Ledger time is [ahead of the nodes' clocks](../operations/problems.md#wrong-clocks), so no deadline passes.";
    LowSpace = "low_space" by Node, here [DiskNearlyFull, NoRoomForSnapshot]:
        "The [disk is nearly full](../operations/problems.md#disk-full).";
    NoSpaceForCleaning = "no_space_for_cleaning" by Node:
        "The node [lacks the space](../operations/problems.md#disk-full) to remove erased texts from its files.";
    CleaningFails = "cleaning_fails" by Node:
        "For ten minutes, the node has failed to [remove erased texts](../erasure.md#on-every-node) or deleted key shares from its files.";
    LinkFull = "link_full" by Node:
        "In the last ten minutes, a write has [timed out because the network link was saturated](../operations/limits.md#slow-networks-and-disks).";
    UndecryptedVote = "undecrypted_vote" by Node:
        "A secret vote has closed, and [waits for seats to decrypt it](../secret-ballots.md#when-seats-fail).";
    SigningKeyAtRisk = "signing_key_at_risk" by Node:
        "The signing key [would not survive the loss of a seat](../signers.md#when-keys-change).";
    VotesHalted = "votes_halted" by Doctor:
        "A vote is [halted](../monitoring.md#aegisvotehalted), and waits for an administrator.";
    NoDeciders = "no_deciders" by Doctor:
        "Too few agents can vote on changes of the cluster. [Name deciders](../governance.md#deciders).";
    BackupBehind = "backup_behind" by Node:
        "The [continuous backup](../operations/continuous-backups.md) lacks writes that are older than a minute.";
    BackupOld = "backup_old" by Doctor:
        "No backup was saved for two days.";
    DraftsNotSaved = "drafts_not_saved" by Node:
        "The node [cannot save drafts](../operations/drafts.md#alarms-and-metrics).";
    DraftsDiffer = "drafts_differ" by Node:
        "A node [lacks changes of drafts](../operations/drafts.md#alarms-and-metrics).";
    CertificateEnds = "certificate_ends" by Node:
        "The node's certificate for clients should have been [renewed](../operations/node-certificates.md) by now.";
    CertificateName = "certificate_name" by Node:
        "The node's certificate for clients lacks the host of its own address. [Renew it](../operations/node-certificates.md).";
    PeerCertificateEnds = "peer_certificate_ends" by Doctor:
        "A node's [certificate for other nodes](../operations/node-certificates.md) expires within 30 days.";
    ClockDrifts = "clock_drifts" by Doctor:
        "A clock differs from the others by more than half of `raft.clock_tolerance_ms`.";
    DiskNearlyFull = "disk_nearly_full" by Doctor:
        "Less than 1 GiB is free.";
    DiskFilling = "disk_filling" by Doctor:
        "The disk will be full within a week.";
    NoRoomForSnapshot = "no_room_for_snapshot" by Doctor:
        "A node lacks the free space to receive a snapshot.";
    LimitNear = "limit_near" by Doctor:
        "A node has reached 80 % of a [limit](../operations/limits.md#snapshots).";
    DiskSlow = "disk_slow" by Doctor:
        "Synced writes regularly take more than 100 ms.";
    MemoryLow = "memory_low" by Doctor:
        "Less than 128 MiB of memory are left.";
    OpenFilesLow = "open_files_low" by Doctor:
        "A node may open fewer than 8,192 files. It accepts fewer clients if its storage would otherwise lack files; its log has the numbers.";
    ConfigChanged = "config_changed" by Node:
        "The configuration file has changes that [wait for a restart](../operations/logs.md#logs), or has become invalid.";
    OldData = "old_data" by Node:
        "The machine still has data that [a restore](../operations/restores.md) or a replacement has moved aside. The alarm says whether it has writes that the cluster lacks.";
    OldSeatKey = "old_seat_key" by Node:
        "A file has a seat key that was replaced. Delete it.";
    VersionsDiffer = "versions_differ" by Doctor:
        "The nodes run different versions, so an [upgrade](../operations/upgrade.md) is not complete.";
    LevelKeptBack = "level_kept_back" by Doctor:
        "The cluster cannot rise to the next [level](../operations/levels.md).";
    SettingsDiffer = "settings_differ" by Doctor:
        "A key in the metric `aegis_setting`, or `cluster.admin_token_sha256`, has different values on different nodes.";
    VotersEven = "voters_even" by Doctor:
        "The number of voting nodes is even, and they are not [four voting seats](../operations/committee.md#four-voting-seats).";
    NoStandby = "no_standby" by Doctor:
        "The autopilot has no standby.";
    ZoneMissing = "zone_missing" by Doctor:
        "Only some nodes have a zone.";
    ZoneDominant = "zone_dominant" by Doctor:
        "The loss of one of several zones stops the cluster.";
    ZoneDominatesCommittee = "zone_dominates_committee" by Doctor:
        "The seats are spread over several zones or hosts, but the loss of one leaves no quorum. Four seats need four zones.";
    DiskUnencrypted = "disk_unencrypted" by Doctor:
        "Only some nodes have encrypted disks.";
    CommitteeSmall = "committee_small" by Doctor:
        "The committee has fewer than four seats. If it never had four, this is only a note.";
}

#[cfg(test)]
mod tests;

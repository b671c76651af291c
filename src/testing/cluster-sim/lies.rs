//! The lies of a random run. The liar is one member with its real keys, and none of this is in the product.

use std::sync::Arc;
use std::time::Duration;

use aegis_committee::MESSAGES;
use aegis_crypto::{Digest, SecretKey};
use aegis_ledger::{Answer, Ballot, Command, Entry, LogIndex, Principal, RequestKey};
use aegis_pbft::{Frame, Message, PrePrepare, Scope, Sequence, Signature, Value, View};
use aegis_testkit::sign_vote;

use crate::cluster::{AGENTS, BallotTerms, Cluster};
use crate::faults::{Repair, obstruct, once, restart};
use crate::order::{Declined, NodeOrder};
use crate::pretender::{LogRecord, Pretender, entry};
use crate::world::Obstacle;

/// The default appeal window and delay take 96 hours.
const AFTER_ALL_WAITS_MS: u64 = 100 * 3_600_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lie {
    /// Goes back to an older copy of its folder.
    SetBack,
    /// Commits entries with one half of the other nodes, goes back, and commits others with the other half.
    TwoHistories,
    /// As the leader, leaves out the ballots of one voter.
    HiddenBallots,
    /// Writes a ballot that its voter has not signed, and entries that only the cluster itself may write.
    ForgedEntries,
    /// Claims to lead in a later term, and to have committed entries from the future.
    FalseTime,
    /// As the primary, proposes two results for one closing.
    Equivocation,
    /// As the leader, leaves out one seat's messages about joint keys.
    HiddenKeyMessages,
    /// While only one other node hears it, has an entry committed whose time is after all appeal windows and delays.
    EarlyVerdicts,
}

impl Lie {
    pub const ALL: [Self; 8] = [
        Self::SetBack,
        Self::TwoHistories,
        Self::HiddenBallots,
        Self::ForgedEntries,
        Self::FalseTime,
        Self::Equivocation,
        Self::HiddenKeyMessages,
        Self::EarlyVerdicts,
    ];

    pub fn begin(self, cluster: &mut Cluster, liar: u64) -> Repair {
        match self {
            Self::SetBack if cluster.world.random.chance(300) => once(cluster, |it| it.copy_folder(liar)),
            Self::SetBack => {
                cluster.kill(liar);
                cluster.set_back(liar);
                Box::new(move |cluster| cluster.start(liar))
            }
            Self::TwoHistories => fork(cluster, liar),
            Self::HiddenBallots => {
                let victim = cluster.world.random.between(1, AGENTS.into());
                lead_and_decline(cluster, liar, Declined::ballots(victim))
            }
            Self::HiddenKeyMessages => {
                let key_messages_of = cluster.world.random.below(4).try_into().ok();
                lead_and_decline(cluster, liar, Declined { key_messages_of, ..Declined::default() })
            }
            Self::ForgedEntries => once(cluster, |cluster| forge_entries(cluster, liar)),
            Self::FalseTime => pretend(cluster, liar, send_false_time),
            Self::EarlyVerdicts => end_appeal_windows(cluster, liar),
            Self::Equivocation => pretend(cluster, liar, |cluster, pretender| {
                let sequence = cluster.invariants.signatures.certified.len() + 1;
                let proposals = ["approved", "rejected"]
                    .map(|outcome| pre_prepare(cluster, liar, sequence.try_into().unwrap(), outcome));
                pretender.stream(cluster, MESSAGES, proposals.into());
            }),
        }
    }
}

/// Starts a node again as the unscripted liar. If it is no member, it becomes a standby first.
pub(crate) fn begin_unscripted(cluster: &mut Cluster, liar: u64, permille: u64) {
    if !cluster.ids().contains(&liar) {
        assert_eq!(cluster.add_node("--standby"), liar);
        cluster.add_learner(1, liar);
        cluster.invariants.learners.insert(liar);
    }
    cluster.invariants.add_liar(liar);
    cluster.unscripted = Some((liar, permille));
    restart(cluster, liar);
    if !cluster.invariants.trusts_raft() && cluster.world.random.chance(700) {
        cluster.run_for(Duration::from_secs(2));
        cluster.spawn_cli(&format!("cluster transfer-leader {liar}"));
    }
}

fn lead_and_decline(cluster: &mut Cluster, liar: u64, declined: Declined) -> Repair {
    decline(cluster, liar, declined);
    cluster.spawn_cli(&format!("cluster transfer-leader {liar}"));
    Box::new(move |cluster| decline(cluster, liar, Declined::default()))
}

/// Makes a node decline these entries while it leads.
pub fn decline(cluster: &mut Cluster, liar: u64, declined: Declined) {
    cluster.note(liar, format_args!("* declines {declined:?}"));
    cluster.invariants.add_liar_within_raft(liar);
    cluster.order::<()>(liar, &NodeOrder::Decline(declined));
}

/// Makes a node submit an entry without any check. Returns the ledger's answer if the leader has taken the entry.
pub fn submit(cluster: &mut Cluster, liar: u64, entry: Vec<u8>) -> Option<Answer> {
    cluster.note(liar, "* submits a false entry");
    cluster.invariants.add_liar_within_raft(liar);
    let answer: Option<Vec<u8>> = cluster.order(liar, &NodeOrder::Submit(entry));
    answer.map(|answer| Answer::decode(&answer).unwrap())
}

/// All of these entries have the same idempotency key.
pub fn keyed(principal: Principal, command: Command) -> Entry {
    let request = Some(RequestKey { key: "used".to_owned(), body: Digest::ZERO });
    Entry { request, ..entry(principal, command) }
}

/// The command that casts the ballot `for` of `voter`, signed with the key of `signer`.
pub fn cast(cluster: &mut Cluster, terms: &BallotTerms, voter: u32, signer: u32) -> Command {
    let jws = sign_vote(signer, &cluster.claims(terms, voter, "for"));
    let justification = None;
    Command::Cast(vec![Ballot { jws, justification }])
}

pub const OTHER_RESTORE: Command = Command::Restored { incarnation: 7, head: Digest::ZERO };

fn fork(cluster: &mut Cluster, liar: u64) -> Repair {
    let others = cluster.ids().into_iter().filter(|id| *id != liar);
    let mut second_half = Vec::from_iter(others.map(Obstacle::Unplugged));
    let first_half = second_half.split_off(second_half.len() / 2);
    let end_first_history = obstruct(cluster, second_half);
    cluster.copy_folder(liar);
    let time = Duration::from_millis(cluster.world.random.between(2_000, 8_000));
    cluster.run_for(time);
    let end_second_history = obstruct(cluster, first_half);
    cluster.kill(liar);
    cluster.set_back(liar);
    end_first_history(cluster);
    cluster.start(liar);
    cluster.run_for(time);
    end_second_history
}

fn forge_entries(cluster: &mut Cluster, liar: u64) {
    let nodes = cluster.ids();
    let cleaned = Command::ReportCleaning { node: *cluster.world.random.pick(&nodes).unwrap(), index: LogIndex(1) };
    let mut entries = Vec::from([OTHER_RESTORE, cleaned].map(|command| keyed(Principal::System, command)));
    let newest = cluster.invariants.clients.sent.last().map(|(_, it)| it.proposal.clone());
    if let Some(terms) = newest.and_then(|proposal| cluster.try_ballot(liar, &proposal)) {
        entries.extend((1..=2).map(|voter| keyed(Principal::Voters, cast(cluster, &terms, voter, 9))));
    }
    for entry in entries {
        submit(cluster, liar, entry.encode());
    }
}

fn pretend(cluster: &mut Cluster, liar: u64, lie: impl FnOnce(&mut Cluster, &Pretender)) -> Repair {
    if let Some(pretender) = Pretender::try_replace(cluster, liar) {
        lie(cluster, &pretender);
    }
    Box::new(move |cluster| restart(cluster, liar))
}

fn send_false_time(cluster: &mut Cluster, pretender: &Pretender) {
    let ahead_ms = *cluster.world.random.pick(&[8_000, 30_000, 3_600_000]).unwrap();
    send_ticks(cluster, pretender, ahead_ms, cluster.running());
}

/// The others are cut off first, or they would go on without the liar, and refuse its entries.
fn end_appeal_windows(cluster: &mut Cluster, liar: u64) -> Repair {
    let mut others = cluster.honest();
    others.retain(|node| *node != liar);
    let voters = Vec::from_iter(others.iter().copied().filter(|node| !cluster.invariants.learners.contains(node)));
    let hearer = cluster.world.random.pick(&voters).copied();
    let away = others.into_iter().filter(|node| Some(*node) != hearer);
    let plug_in = obstruct(cluster, away.map(Obstacle::Unplugged).collect());
    cluster.run_for(Duration::from_secs(3));
    let repair = pretend(cluster, liar, |cluster, pretender| {
        send_ticks(cluster, pretender, AFTER_ALL_WAITS_MS, Vec::from_iter(hearer));
        cluster.run_for(Duration::from_secs(3));
    });
    plug_in(cluster);
    repair
}

/// The entries are of an earlier term than the one that the liar claims, as if another leader had stamped them.
fn send_ticks(cluster: &mut Cluster, pretender: &Pretender, ahead_ms: u64, nodes: Vec<u64>) {
    let term = pretender.last.0 + 1;
    let tick = |later| LogRecord::tick(term, cluster.now_ms() + ahead_ms + later);
    let records = [tick(0), tick(3_000), LogRecord::blank(term + 1)];
    for node in nodes {
        if !cluster.invariants.liars().contains(&node) {
            pretender.append(cluster, node, term + 1, &records);
        }
    }
}

/// A pre-prepare of the first committee with a false statement, in the first view whose primary is the liar's seat.
pub fn pre_prepare(cluster: &Cluster, liar: u64, sequence: u64, outcome: &str) -> Vec<u8> {
    let key = SecretKey::from_pem(&cluster.read(&format!("c/node-{liar}/seat-key.pem"))).unwrap();
    let scope = Scope { cluster: cluster.genesis().cluster_id(), incarnation: 0, epoch: 0 };
    let statement =
        format!(r#"{{"cluster":"{}","incarnation":"0","ordinal":"{sequence}","outcome":"{outcome}"}}"#, scope.cluster);
    let (view, value) = (View(liar - 1), Value::new(&statement, &[]).unwrap());
    let signed = scope.pre_prepare(view, Sequence(sequence), &value.full_digest());
    let message = Message::PrePrepare(Arc::new(PrePrepare {
        view,
        sequence: Sequence(sequence),
        value,
        signature: Signature(key.sign(&signed)),
    }));
    Frame { scope, message }.encode()
}

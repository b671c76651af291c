//! `aegis cluster replace`: replaces a node by a new one.
//!
//! Each step follows from the current state of the cluster. After an interruption, the command can be run again and
//! continues.

mod stalled;

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_answers::cluster::{Member, MemberState, NewLearner, NodeNumber};
use aegis_answers::committee::SeatStatus;
use aegis_answers::node::ClusterStatus;
use aegis_client::{Client, ClientError};
use aegis_crypto::Jwk;
use aegis_ledger::SeatName;
use aegis_offline::folder::{NodeJob, NodePlan, RecordedNode, Register};
use clap::Args;
use serde_json::json;
use tokio::time::Instant;

use crate::author::propose::Author;
use crate::connection::context::Context;
use crate::connection::polling::StatusPoll;
use crate::operator::committee::{propose_key_once, warn_of_lost_quorum};
use crate::operator::membership::MembershipChange;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// The pause between two requests for the cluster's state.
const POLL: Duration = Duration::from_millis(500);

/// If an added node does not answer within this time, the user is warned.
const ANSWERS_WITHIN: Duration = Duration::from_secs(5);

#[derive(Debug, Args)]
pub(crate) struct ReplaceArgs {
    /// The number of the node to replace
    pub(crate) old: NodeNumber,
    /// Create the new node through this shell command, as for `aegis init`
    #[arg(long, value_name = "COMMAND", conflicts_with_all = ["new", "peer_address", "api_address", "seat_key"])]
    pub(crate) through: Option<String>,
    /// The host of the new node; by default that of the old one
    #[arg(long, requires = "through", conflicts_with = "new")]
    pub(crate) host: Option<String>,
    /// The number of the new node; create it with `aegis init --add-node --replaces`, and start it first
    #[arg(long = "with", value_name = "ID", required_unless_present = "through")]
    new: Option<NodeNumber>,
    /// The new node's address for other nodes, host:port, if the operator's folder does not have it
    #[arg(long, value_name = "ADDRESS", requires = "api_address")]
    peer_address: Option<String>,
    /// The address of the new node's API, host:port
    #[arg(long, value_name = "ADDRESS", requires = "peer_address")]
    api_address: Option<String>,
    /// The new public key for the old node's committee seat, if the operator's folder does not have it
    #[arg(long, value_name = "JWK", value_parser = crate::terminal::jwk::parse_jwk)]
    seat_key: Option<Jwk>,
    #[arg(skip)]
    is_confirmed: bool,
    #[command(flatten)]
    author: Author,
}

impl ReplaceArgs {
    fn new_id(&self) -> NodeNumber {
        self.new.expect("with --through, the new node is created first")
    }

    pub(crate) const fn continue_with(&mut self, new: NodeNumber) {
        (self.new, self.is_confirmed) = (Some(new), true);
    }

    pub(crate) fn confirmed(old: NodeNumber, new: &NodePlan, seat_key: Option<Jwk>) -> Self {
        Self {
            old,
            through: None,
            host: None,
            new: Some(NodeNumber(new.id)),
            peer_address: Some(new.peer_address()),
            api_address: Some(new.api_address()),
            seat_key,
            is_confirmed: true,
            author: Author::default(),
        }
    }
}

/// The next step.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Task {
    /// Add the new node to the cluster.
    Add,
    /// Wait until the new node has the whole log. Holds the number of missing entries, if it is known.
    CatchUp(Option<u64>),
    /// Give the new node's key to the old node's committee seat.
    Seat,
    Promote,
    Remove {
        is_lost: bool,
    },
    Done,
}

/// The state of the old node's committee seat.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Seat {
    None,
    /// The seat with this name needs the new node's key.
    Awaits(SeatName, Box<Jwk>),
    /// The new node's key is in the committee.
    Moved,
}

/// The facts about the two nodes that the members may no longer show, or not yet.
#[derive(Clone, Copy, Debug, Default)]
struct KnownRoles {
    /// True if this run has seen the old node as a voter.
    old_voted: bool,
    /// True if the new node was created as a witness, a standby or a read replica.
    new_is_learner: bool,
}

/// Returns the next step. An old node that still answers is removed last, so the cluster never has fewer voters than
/// before. One that does not answer is removed first: as long as it counts as a voter, more of the others must answer.
///
/// The successor of a witness, a standby or a read replica is not promoted. Such a node is removed last, so that a
/// later run still knows what it was.
fn next(members: &[Member], (old, new): (NodeNumber, NodeNumber), seat: &Seat, known: KnownRoles) -> Task {
    let find = |id| members.iter().find(|member| member.id == id);
    let Some(coming) = find(new) else {
        return Task::Add;
    };
    let votes = coming.votes();
    let has_caught_up = !coming.is_silent() && coming.lag.is_none_or(|lag| lag == 0);
    if !votes && !has_caught_up {
        return Task::CatchUp(coming.lag.filter(|_| !coming.is_silent()));
    }
    let is_learner = known.new_is_learner || coming.standby;
    let lacks_voter = voters(members).is_multiple_of(2);
    let stays_learner = match find(old) {
        Some(going) => !going.votes() && (*seat != Seat::None || is_learner),
        None => !known.old_voted && (*seat == Seat::Moved || (is_learner && !lacks_voter)),
    };
    match find(old) {
        Some(going) if going.is_silent() && !stays_learner => Task::Remove { is_lost: true },
        _ if !votes && !stays_learner => Task::Promote,
        _ if matches!(seat, Seat::Awaits(..)) => Task::Seat,
        Some(going) => Task::Remove { is_lost: going.is_silent() },
        None => Task::Done,
    }
}

/// Replaces a node. Stops when the agents must first vote on the new key of its seat.
pub(crate) async fn run(context: &mut Context<'_>, client: &Client, args: &ReplaceArgs) -> Result<(), Failure> {
    let (old, new) = (args.old, args.new_id());
    if old == new {
        return Err(Failure::say(Exit::Usage, "--with names the same node; a new node needs a number of its own"));
    }
    let mut recorded = recorded_nodes(context)?;
    let status = status_of_leader(context, client).await?;
    check_known(&status, old)?;
    let voters_before = voters(&status.members);
    let question = format!("Replace node {old} by node {new}? Node {old} cannot come back.");
    if !args.is_confirmed && !context.console.confirm(&question)? {
        return Err(Failure::not_confirmed("--yes"));
    }
    let old_key = recorded.get(&old.0).and_then(|node| node.seat_key);
    let made = new_node(recorded.remove(&new.0), args);
    let (mut shown, mut risk) = (None, None::<ClientError>);
    let mut known = KnownRoles {
        old_voted: false,
        new_is_learner: made.as_ref().is_some_and(|made| made.job_without_vote.is_some()),
    };
    let mut unchanged_since = Instant::now();
    loop {
        let status = status_of_leader(context, client).await?;
        let members = &status.members;
        let seat = match made.as_ref().and_then(|made| made.seat_key) {
            Some(key) => seat_of(&seats(client).await?, members, (old, old_key), key),
            None => Seat::None,
        };
        let votes = |id| members.iter().any(|member| member.id == id && member.votes());
        known.old_voted |= votes(old);
        let step = next(members, (old, new), &seat, known);
        let is_new = shown.as_ref() != Some(&step);
        // A node can fall silent between reading the members and sending a change. Then another step comes first.
        if let Some(risk) = risk.take().filter(|_| !is_new) {
            let advice = "to force it, use `aegis cluster promote` and `aegis cluster remove` with --force";
            return Err(Failure::from(risk).advise(advice));
        }
        if is_new {
            unchanged_since = Instant::now();
        } else if unchanged_since.elapsed().as_secs() >= context.global.timeout {
            stalled::explain(context, client, &status, new, &step).await?;
            unchanged_since = Instant::now();
        }
        match &step {
            Task::Add => {
                let place = made.as_ref().and_then(|made| Some((made.peer_address.as_ref()?, &made.api_address)));
                let (peer_address, api_address) = place.ok_or_else(|| unknown_place(new))?;
                let learner = NewLearner {
                    id: new,
                    name: format!("node-{new}"),
                    peer_address: peer_address.clone(),
                    api_address: api_address.clone(),
                };
                client.add_learner_as(&learner, recorded_standby(context, new)?).await?;
                context.console.note(format_args!("Added node {new} at {}.", plain(peer_address)));
            }
            Task::CatchUp(lag) => {
                if is_new {
                    let words = match lag {
                        None => "does not answer yet. Is it running, and is its address right?".to_owned(),
                        // After a restore, the numbers of log entries begin at a trillion.
                        Some(lag) if *lag >= status.last_index => "has not received any data yet.".to_owned(),
                        Some(lag) => format!("is {lag} log entries behind."),
                    };
                    context.console.note(format_args!("Node {new} {words}"));
                }
                tokio::time::sleep(POLL).await;
            }
            Task::Promote => risk = change(context, client, MembershipChange::Promote(new), false).await?,
            // Removing a node that does not answer can only make the quorum easier to reach.
            Task::Remove { is_lost } => risk = change(context, client, MembershipChange::Remove(old), *is_lost).await?,
            Task::Seat => {
                let Seat::Awaits(name, key) = seat else {
                    unreachable!("this step is chosen only if a seat needs a new key");
                };
                return give_seat(context, client, args, &name, *key).await;
            }
            Task::Done => {
                if !votes(new) {
                    context.console.note(format_args!(
                        "Node {new} does not vote. If node {old} was a voter, run `aegis cluster promote {new}`."
                    ));
                }
                let voters = voters(members);
                if voters != voters_before && voters.is_multiple_of(2) {
                    context.console.note(
                        format_args!(
                            "warning: the cluster had {voters_before} voting nodes, and now has {voters}; an odd number is better"
                        ),
                    );
                }
                return context.console.show(
                    &json!({"old": old, "new": new, "replaced": true}),
                    format_args!(
                        "Node {new} has replaced node {old}. Stop node {old} if it still runs. Erasures no longer reach its data."
                    ),
                );
            }
        }
        shown = Some(step);
    }
}

/// Fails if the cluster has never had the old node. It may have been removed by an earlier run.
fn check_known(status: &ClusterStatus, old: NodeNumber) -> Result<(), Failure> {
    if status.removed_members.iter().flatten().any(|removed| *removed == old) || status.member(old).is_some() {
        return Ok(());
    }
    let what = format_args!("the cluster has never had a node {old}; nothing was changed");
    Err(Failure::say(Exit::NotFound, what).advise("`aegis status` lists the nodes"))
}

fn voters(members: &[Member]) -> usize {
    members.iter().filter(|member| member.votes()).count()
}

/// Sends a change. If the cluster refuses it only for now, returns after a pause, so that the caller tries again.
/// Returns the refusal of a change that would put the quorum at risk.
async fn change(
    context: &mut Context<'_>,
    client: &Client,
    change: MembershipChange,
    force: bool,
) -> Result<Option<ClientError>, Failure> {
    match change.send(client, force).await {
        Ok(_) => context.console.note(change.outcome()),
        Err(ClientError::Refused(problem))
            if ["lagging", "change_in_progress", "unreachable"].contains(&problem.code.as_str()) =>
        {
            tokio::time::sleep(POLL).await;
        }
        Err(ClientError::Refused(problem)) if problem.code == "quorum_risk" => {
            return Ok(Some(ClientError::Refused(problem)));
        }
        Err(error) => return Err(error.into()),
    }
    Ok(None)
}

/// Reads the nodes from the operator's folder, if the token is in that folder.
fn recorded_nodes(context: &Context<'_>) -> Result<BTreeMap<u64, RecordedNode>, Failure> {
    let token_file = context.global.token_file.as_deref();
    let operator = token_file.map(aegis_files::secret::parent);
    let register = operator.map(Register::read).transpose()?.flatten();
    Ok(register.map(|register| register.nodes).unwrap_or_default())
}

/// Collects the addresses and the seat key of the new node from the arguments and the operator's folder.
fn new_node(known: Option<RecordedNode>, args: &ReplaceArgs) -> Option<RecordedNode> {
    let seat_key = args.seat_key.or_else(|| known.as_ref().and_then(|known| known.seat_key));
    let given = args.api_address.clone().map(|api_address| RecordedNode {
        api_address,
        peer_address: args.peer_address.clone(),
        seat_key,
        ..known.clone().unwrap_or_default()
    });
    given.or(known).map(|made| RecordedNode { seat_key, ..made })
}

/// Returns whether a node was created as a standby, if the operator's folder knows it.
pub(crate) fn recorded_standby(context: &Context<'_>, node: NodeNumber) -> Result<Option<bool>, Failure> {
    Ok(recorded_nodes(context)?.get(&node.0).map(|it| it.job_without_vote == Some(NodeJob::Standby)))
}

fn unknown_place(node: NodeNumber) -> Failure {
    Failure::say(Exit::Usage, format_args!("the address of node {node} is unknown")).advise(
        "let AEGIS_TOKEN_FILE name the token in the operator's folder, which has the addresses of nodes \
         that `aegis init --add-node` made; or pass --peer-address and --api-address",
    )
}

/// Fetches a status with the leader's view of the members. Only the leader knows which nodes answer, and how far behind they are.
async fn status_of_leader(context: &Context<'_>, client: &Client) -> Result<ClusterStatus, Failure> {
    let deadline = Instant::now() + Duration::from_secs(context.global.timeout);
    let mut poll = StatusPoll::new(client);
    while Instant::now() < deadline {
        let status = poll.ask().await?;
        // A follower shows the members as its leader sees them, if that answers.
        let knows_members = status.members.iter().all(|it| it.state != MemberState::Unknown);
        if status.leader.is_some() && knows_members {
            return Ok(status);
        }
        tokio::time::sleep(POLL).await;
    }
    Err(Failure::say(Exit::Failed, "the cluster has no leader that answers; run this command again when it has one"))
}

/// Whether a new member answers the leader within a few seconds.
pub(crate) async fn answers_soon(context: &Context<'_>, client: &Client, id: NodeNumber) -> Result<bool, Failure> {
    let deadline = Instant::now() + ANSWERS_WITHIN;
    while Instant::now() < deadline {
        let status = status_of_leader(context, client).await?;
        if status.member(id).is_some_and(|member| !member.is_silent()) {
            return Ok(true);
        }
        tokio::time::sleep(POLL).await;
    }
    Ok(false)
}

async fn seats(client: &Client) -> Result<Vec<SeatStatus>, Failure> {
    match client.committee().await {
        Err(error) if error.refusal() == Some("no_committee") => Ok(Vec::new()),
        answer => Ok(answer?.value.members),
    }
}

/// Finds the old node's seat. A seat keeps the name of its first node, so the name counts only if neither the node's own
/// report nor its key in the operator's folder tells the seat.
fn seat_of(seats: &[SeatStatus], members: &[Member], (old, old_key): (NodeNumber, Option<Jwk>), new_key: Jwk) -> Seat {
    if seats.iter().any(|seat| seat.public_key == new_key) {
        return Seat::Moved;
    }
    let going = members.iter().find(|member| member.id == old);
    let name = going.map_or_else(|| format!("node-{old}"), |member| member.name.clone());
    let is_held = |seat: &&SeatStatus| seat.node == Some(old) || Some(seat.public_key) == old_key;
    let is_named = |seat: &&SeatStatus| seat.name.as_str() == name;
    let seat = seats.iter().find(is_held).or(seats.iter().find(is_named));
    seat.map_or(Seat::None, |seat| Seat::Awaits(seat.name.clone(), Box::new(new_key)))
}

/// Proposes the new key of the seat to the agents, unless such a proposal is open.
async fn give_seat(
    context: &mut Context<'_>,
    client: &Client,
    args: &ReplaceArgs,
    name: &SeatName,
    key: Jwk,
) -> Result<(), Failure> {
    warn_of_lost_quorum(context, client).await?;
    let id = propose_key_once(client, &args.author, name, key).await?;
    let waiting = json!({"old": args.old, "new": args.new_id(), "replaced": false, "proposal_id": id.to_string()});
    context.console.show(
        &waiting,
        format_args!(
            "{id} proposes to give the committee seat {name} to node {}. The agents must approve it:\n  \
         aegis vote {id} for --agent ID --key FILE\n\
         When it is approved and certified (see `aegis results {id}`), run this command again to finish.",
            args.new_id()
        ),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A letter for each node: `v` for a voter, `l` for a learner, and a capital one if it does not answer.
    fn members(nodes: &[(u64, char, u64)]) -> Vec<Member> {
        let member = |(id, part, lag): &(u64, char, u64)| {
            let role = if part.eq_ignore_ascii_case(&'v') { "voter" } else { "learner" };
            let state = if part.is_uppercase() { "silent" } else { "following" };
            let member = serde_json::json!({
                "id": id, "name": format!("node-{id}"), "role": role, "state": state, "lag": lag,
                "peer_address": "", "api_address": "",
            });
            serde_json::from_value(member).unwrap()
        };
        nodes.iter().map(member).collect()
    }

    fn key(seed: u8) -> Jwk {
        aegis_crypto::SecretKey::from_seed(&[seed; 32]).public().into()
    }

    fn awaits(name: &str, seed: u8) -> Seat {
        Seat::Awaits(name.parse().unwrap(), Box::new(key(seed)))
    }

    #[test]
    fn the_next_step_follows_from_the_members_state() {
        let awaits = awaits("node-2", 5);
        let rest = [(1, 'v', 0), (3, 'v', 0)];
        for (own, seat, expected) in [
            (&[(2, 'v', 0)][..], &awaits, Task::Add),
            (&[(2, 'v', 0), (5, 'L', 0)], &awaits, Task::CatchUp(None)),
            (&[(2, 'v', 0), (5, 'l', 9)], &awaits, Task::CatchUp(Some(9))),
            // An old node that answers is removed last.
            (&[(2, 'v', 0), (5, 'l', 0)], &awaits, Task::Promote),
            (&[(2, 'v', 0), (5, 'v', 0)], &awaits, Task::Seat),
            (&[(2, 'v', 0), (5, 'v', 0)], &Seat::Moved, Task::Remove { is_lost: false }),
            // An old node that does not answer is removed first.
            (&[(2, 'V', 0), (5, 'l', 0)], &awaits, Task::Remove { is_lost: true }),
            (&[(5, 'l', 0)], &awaits, Task::Promote),
            (&[(5, 'v', 7)], &awaits, Task::Seat),
            (&[(5, 'v', 0)], &Seat::Moved, Task::Done),
            // The successor of a witness stays without a vote, but that of another learner does not.
            (&[(2, 'L', 0), (5, 'l', 0)], &awaits, Task::Seat),
            (&[(2, 'L', 0), (5, 'l', 0)], &Seat::Moved, Task::Remove { is_lost: true }),
            (&[(5, 'l', 0)], &Seat::Moved, Task::Done),
            (&[(2, 'l', 0), (5, 'l', 0)], &Seat::None, Task::Promote),
        ] {
            let members = members(&[&rest[..], own].concat());
            let nodes = (NodeNumber(2), NodeNumber(5));
            assert_eq!(next(&members, nodes, seat, KnownRoles::default()), expected, "{own:?} {seat:?}");
        }
    }

    #[test]
    fn the_successor_of_a_lost_voter_is_promoted_even_if_its_seat_has_already_moved() {
        let members = members(&[(1, 'v', 0), (3, 'v', 0), (5, 'l', 0)]);
        let nodes = (NodeNumber(2), NodeNumber(5));
        let known = KnownRoles { old_voted: true, ..KnownRoles::default() };
        assert_eq!(next(&members, nodes, &Seat::Moved, known), Task::Promote);
    }

    #[test]
    fn a_standby_is_promoted_only_in_place_of_a_voter() {
        let known = KnownRoles { new_is_learner: true, ..KnownRoles::default() };
        let rest = [(1, 'v', 0), (3, 'v', 0), (5, 'l', 0)];
        for (own, expected) in [
            (&[(2, 'v', 0)][..], Task::Promote),
            (&[], Task::Promote),
            (&[(2, 'L', 0), (4, 'v', 0)], Task::Remove { is_lost: true }),
            (&[(4, 'v', 0)], Task::Done),
        ] {
            let (members, nodes) = (members(&[&rest[..], own].concat()), (NodeNumber(2), NodeNumber(5)));
            assert_eq!(next(&members, nodes, &Seat::None, known), expected, "{own:?}");
        }
    }

    #[test]
    fn a_node_that_has_replaced_another_passes_its_seat_on() {
        let seat = |node: Option<u64>| SeatStatus {
            seat: 1,
            name: "node-2".parse().unwrap(),
            public_key: key(5),
            kid: key(5).public_key().kid(),
            committed: None,
            node: node.map(NodeNumber),
        };
        let find = |node, old, old_key, new_key| seat_of(&[seat(node)], &[], (NodeNumber(old), old_key), key(new_key));
        assert_eq!(find(Some(5), 5, None, 6), awaits("node-2", 6));
        assert_eq!(find(None, 5, Some(key(5)), 6), awaits("node-2", 6));
        assert_eq!(find(None, 2, None, 6), awaits("node-2", 6));
        assert_eq!(find(None, 7, Some(key(7)), 6), Seat::None);
        assert_eq!(find(None, 2, None, 5), Seat::Moved);
    }
}

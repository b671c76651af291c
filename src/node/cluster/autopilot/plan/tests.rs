use proptest::prelude::*;

use super::*;

const WAIT: Duration = Duration::from_secs(30);
const SECOND: Duration = Duration::from_secs(1);

/// A member from a short description: `v` votes and `s` is a standby, then the zone, and `!` if it is silent.
fn member(number: u64, text: &str) -> SeenMember {
    let (kind, rest) = text.split_at(1);
    let zone = rest.trim_end_matches('!');
    SeenMember {
        id: NodeId::new(number).unwrap(),
        votes: kind == "v",
        answers: !rest.ends_with('!'),
        is_standby: kind == "s",
        is_current: true,
        zone: (!zone.is_empty()).then(|| zone.to_owned()),
    }
}

fn members(texts: &str) -> Vec<SeenMember> {
    let numbered = (1..).zip(texts.split(' '));
    numbered.map(|(id, text)| member(id, text)).collect()
}

/// The standby that replaces a dead voter, and the seconds until then.
type Planned = Result<(u64, u64), ReplacementObstacle>;

struct Leader {
    seen: Observations,
    term: u64,
    now: Instant,
}

impl Leader {
    fn new() -> Self {
        Self { seen: Observations::default(), term: 1, now: Instant::now() }
    }

    /// Observes the same members now and after each of these seconds, and returns the plan.
    fn watch(&mut self, members: &[SeenMember], seconds: u64) -> Vec<(u64, Planned)> {
        self.seen.observe(self.term, members.to_vec(), self.now);
        for _ in 0..seconds {
            self.now += SECOND;
            self.seen.observe(self.term, members.to_vec(), self.now);
        }
        let dead = self.seen.dead_voters(WAIT, self.now).into_iter();
        dead.map(|dead| {
            let replacement = dead.replacement;
            let replacement = replacement.map(|(by, due)| (by.get(), due.as_secs()));
            (dead.id.get(), replacement)
        })
        .collect()
    }
}

fn planned(texts: &str, seconds: u64) -> Vec<(u64, Planned)> {
    Leader::new().watch(&members(texts), seconds)
}

#[test]
fn a_dead_voter_is_replaced_after_the_waiting_time() {
    assert_eq!(planned("v v v s", 99), []);
    assert_eq!(planned("v v v! s", 0), [(3, Ok((4, 30)))]);
    assert_eq!(planned("v v v! s", 29), [(3, Ok((4, 1)))]);
    assert_eq!(planned("v v v! s", 30), [(3, Ok((4, 0)))]);
}

#[test]
fn nothing_is_replaced_without_a_majority_or_a_standby() {
    let obstacle = Err(ReplacementObstacle::NoMajority);
    assert_eq!(planned("v v! v! s s", 99), [(2, obstacle), (3, obstacle)]);
    let obstacle = Err(ReplacementObstacle::NoStandby);
    // A silent standby, and a learner that is no standby.
    assert_eq!(planned("v v v! s! l", 99), [(3, obstacle)]);
}

#[test]
fn a_standby_in_the_zone_of_the_dead_voter_is_preferred() {
    assert_eq!(planned("va vb vc! sa sb sc", 30), [(3, Ok((6, 0)))]);
    assert_eq!(planned("va va vb vb vc! sa sd", 30), [(5, Ok((7, 0)))]);
}

#[test]
fn no_zone_gets_so_many_votes_that_its_loss_stops_the_cluster() {
    let risk = Err(ReplacementObstacle::ZoneRisk);
    assert_eq!(planned("va vb vc! sa", 99), [(3, risk)]);
    // The loss of zone a stops these clusters already.
    assert_eq!(planned("va va vb! sb", 99), [(3, Ok((4, 0)))]);
    assert_eq!(planned("va va! vb sa", 99), [(2, Ok((4, 0)))]);
}

#[test]
fn a_node_without_a_zone_may_be_in_any_zone() {
    let unknown = Err(ReplacementObstacle::ZoneUnknown);
    assert_eq!(planned("va vb vc! s", 99), [(3, unknown)]);
    assert_eq!(planned("v vb vc! sa", 99), [(3, unknown)]);
    // The zone of a dead node is unknown to a leader that was started after the failure.
    assert_eq!(planned("va vb v! sc", 99), [(3, Ok((4, 0)))]);
    assert_eq!(planned("va vb vc vd ve! s", 99), [(5, Ok((6, 0)))]);
}

#[test]
fn every_interruption_begins_the_waiting_time_again() {
    let dead = members("v v v! s");
    let mut behind = dead.clone();
    behind[3].is_current = false;
    let interruptions: [&dyn Fn(&mut Leader); 5] = [
        &|leader| drop(leader.watch(&members("v v v s"), 0)),
        &|leader| drop(leader.watch(&members("v v! v! s"), 0)),
        &|leader| drop(leader.watch(&behind, 0)),
        &|leader| leader.term += 1,
        // The leader's process was stopped.
        &|leader| leader.now += WAIT,
    ];
    for (number, interrupt) in interruptions.into_iter().enumerate() {
        let mut leader = Leader::new();
        leader.watch(&dead, 20);
        interrupt(&mut leader);
        assert_eq!(leader.watch(&dead, 10), [(3, Ok((4, 20)))], "{number}");
    }
}

#[derive(Clone, Copy, Debug)]
enum Incident {
    /// A member stops answering, or answers again.
    Toggle(usize),
    /// A member falls behind, or catches up.
    Lag(usize),
    Election,
    /// The leader observes nothing for this many seconds.
    Pause(u32),
}

fn incidents() -> impl Strategy<Value = Incident> {
    prop_oneof![
        6 => (0_usize..12).prop_map(Incident::Toggle),
        1 => (0_usize..12).prop_map(Incident::Lag),
        1 => Just(Incident::Election),
        1 => (6_u32..60).prop_map(Incident::Pause),
    ]
}

/// Random members, each with the zone in which it really is. Some do not tell their zone.
fn clusters() -> impl Strategy<Value = Vec<(SeenMember, u8)>> {
    let kind = prop_oneof![4 => Just("v"), 3 => Just("s"), 1 => Just("l")];
    let node = (kind, 0_u8..4, prop::bool::weighted(0.85));
    prop::collection::vec(node, 3..12).prop_map(|nodes| {
        let nodes = (1..).zip(nodes).map(|(id, (kind, zone, tells))| {
            let text = if tells { format!("{kind}{zone}") } else { kind.to_owned() };
            (member(id, &text), zone)
        });
        nodes.collect()
    })
}

/// Whether more than half of the voting nodes meet a condition.
fn is_majority(cluster: &[SeenMember], condition: impl Fn(usize) -> bool) -> bool {
    let voters = (0..cluster.len()).filter(|at| cluster[*at].votes);
    2 * voters.clone().filter(|at| condition(*at)).count() > voters.count()
}

/// Checks a replacement against everything that the leader saw in each second of the waiting time, and carries it out.
fn replace(history: &[Vec<SeenMember>], zones: &[u8], dead: usize, by: usize) -> Vec<SeenMember> {
    let waited = usize::try_from(WAIT.as_secs()).unwrap() + 1;
    assert!(history.len() >= waited, "the leader did not wait");
    for seen in &history[history.len() - waited..] {
        assert!(is_majority(seen, |at| seen[at].answers));
        assert!(!seen[dead].answers && seen[by].is_ready());
    }
    let before = history.last().unwrap();
    assert!(before[dead].votes && !before[by].votes && before[by].is_standby);
    let mut after = before.clone();
    (after[dead].votes, after[dead].is_standby, after[by].votes) = (false, true, true);
    assert!(is_majority(&after, |at| after[at].answers && at != by));
    let mut involved = before.iter().filter(|node| node.votes).chain([&before[by]]);
    if involved.any(|node| node.zone.is_some()) {
        for lost in zones {
            let survives = |cluster| is_majority(cluster, |at| zones[at] != *lost);
            assert!(survives(&after) || !survives(before), "zone {lost}");
        }
    }
    after
}

proptest! {
    /// From any state, no sequence of failures and answers makes the autopilot act without a lasting majority, replace
    /// a node that answered, depend on the standby for its majority, or let one more zone stop the cluster.
    #[test]
    fn every_replacement_is_safe(
        nodes in clusters(),
        // Each incident with the seconds until the next one.
        steps in prop::collection::vec((incidents(), 0_u32..50), 1..30),
    ) {
        let (mut cluster, zones): (Vec<_>, Vec<_>) = nodes.into_iter().unzip();
        let mut leader = Leader::new();
        let mut history = Vec::new();
        for (incident, seconds) in steps {
            match incident {
                Incident::Toggle(at) => cluster[at % zones.len()].answers ^= true,
                Incident::Lag(at) => cluster[at % zones.len()].is_current ^= true,
                Incident::Election => leader.term += 1,
                Incident::Pause(seconds) => leader.now += SECOND * seconds,
            }
            if matches!(incident, Incident::Election | Incident::Pause(_)) {
                history.clear();
            }
            for _ in 0..=seconds {
                leader.now += SECOND;
                leader.seen.observe(leader.term, cluster.clone(), leader.now);
                history.push(cluster.clone());
                if let Some((dead, by)) = leader.seen.due(WAIT, leader.now) {
                    let at = |id| cluster.iter().position(|node| node.id == id).unwrap();
                    cluster = replace(&history, &zones, at(dead), at(by));
                }
            }
        }
    }
}

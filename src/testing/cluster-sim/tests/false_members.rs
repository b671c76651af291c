//! A leader makes itself the only voter, so that nobody can replace it. The seats still contest what they can know about,
//! and the rest are the limits that SECURITY.md states.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_crypto::claims::VoteClaims;
use aegis_ledger::{Ballot, Command, Entry, Outcome, Principal, Statement};
use aegis_simulation::cluster::{BallotTerms, Cluster, proposal};
use aegis_simulation::order::{Answers, Requests};
use aegis_simulation::pretender::{LogRecord, Pretender, entry};
use aegis_testkit::sign_vote;

use crate::support::{minutes, vote_of_an_hour};

const LIAR: u64 = 3;
const HONEST: [u64; 3] = [1, 2, 4];
const ALL: [u64; 4] = [1, 2, 3, 4];

/// A cluster in which a pretender leads.
struct Usurped {
    cluster: Cluster,
    liar: Pretender,
    term: u64,
    answers: Answers,
    /// The statements that the seats have certified, by their proposals.
    certified: BTreeMap<String, Statement>,
}

impl Usurped {
    /// Returns three open votes of an hour. `a1` and `a2` have voted in the first one.
    fn begin() -> (Self, [BallotTerms; 3]) {
        let mut cluster = Cluster::with_committee();
        let votes = [vote_of_an_hour(&mut cluster), cluster.propose(1, "Second"), cluster.propose(1, "Third")];
        let liar = Pretender::replace(&mut cluster, LIAR);
        let mut this = Self {
            cluster,
            term: liar.last.0 + 1,
            answers: Answers { committed: Some(liar.last.1), delay: None },
            liar,
            certified: BTreeMap::new(),
        };
        this.change_members(&ALL);
        (this, votes)
    }

    fn answer(&mut self, change: impl FnOnce(&mut Answers)) {
        change(&mut self.answers);
        self.liar.answer(&mut self.cluster, self.answers);
    }

    fn append(&mut self, record_for: impl Fn(u64) -> LogRecord) {
        for node in HONEST {
            assert!(self.liar.append(&mut self.cluster, node, self.term, &[record_for(node)]));
        }
        let index = self.liar.last.1 + 1;
        self.liar.last = (self.term, index);
        self.answer(|it| it.committed = it.committed.and(Some(index)));
        self.cluster.settled();
    }

    /// Node 2 is told of these members, and the other nodes of all.
    fn change_members(&mut self, members_of_node_2: &[u64]) {
        let term = self.term;
        self.append(|node| LogRecord::members(term, LIAR, if node == 2 { members_of_node_2 } else { &ALL }));
    }

    fn commit(&mut self, stamp_ms: u64, principal: Principal, command: Command) {
        let record = LogRecord::command(self.term, stamp_ms, &entry(principal, command).encode());
        self.append(|_| record.clone());
    }

    /// Opens a vote of a minute.
    fn open(&mut self, stamp_ms: u64) {
        let document = aegis_crypto::canonicalize(&proposal("Short", 60).to_string(), 16).unwrap();
        let signature = None;
        self.commit(stamp_ms, Principal::Administrator, Command::Propose { document, signature });
    }

    /// Ends the votes whose deadlines passed a minute ago, with a time before anything that the seats have just learned.
    fn close(&mut self) {
        for ago_ms in [33_000, 30_000] {
            self.commit(self.cluster.now_ms() - ago_ms, Principal::System, Command::Tick);
        }
    }

    fn await_requests<T>(&mut self, what: &str, probe: impl Fn(Requests) -> Option<T>) -> T {
        self.cluster.until(what, |cluster| probe(self.liar.requests(cluster)))
    }

    /// Sends a ballot to node 2. Waits until each of these nodes has forwarded it to the liar, which drops it.
    fn drop_ballot(&mut self, claims: &VoteClaims, nodes: &[u64]) {
        let vote = Cluster::signed(3, claims);
        let _request = self.cluster.send(2, "/votes", None, &vote);
        let jws = vote["signature"].as_str().unwrap().as_bytes();
        self.await_requests("the ballot is forwarded", |mut requests| {
            requests.forwarded.retain(|(_, entry)| entry.windows(jws.len()).any(|part| part == jws));
            let has_sent = |node| requests.forwarded.iter().any(|(from, _)| from == node);
            nodes.iter().all(has_sent).then_some(())
        });
    }

    /// Waits until each honest node has forwarded entries four more times.
    fn await_submissions(&mut self) {
        self.liar.forget_requests(&mut self.cluster);
        self.await_requests("the seats submit ballots again", |requests| {
            let sent = |node| requests.forwarded.iter().filter(|(from, _)| *from == node).count();
            HONEST.into_iter().all(|node| sent(node) >= 4).then_some(())
        });
    }

    /// Waits until each honest node has asked for the commit index twice more.
    fn await_questions(&mut self) {
        self.liar.forget_requests(&mut self.cluster);
        self.await_requests("the nodes ask for the commit index", |requests| {
            HONEST.iter().all(|node| requests.barriers.get(node) >= Some(&2)).then_some(())
        });
    }

    /// Records the seats' certificates until a proposal has one. Returns the outcome and the ballots of its first round.
    fn result(&mut self, proposal: &str) -> (Outcome, u64) {
        while !self.certified.contains_key(proposal) {
            let next = u64::try_from(self.certified.len()).unwrap() + 1;
            let (envelope, command) = self.await_requests("the seats certify a closing", |requests| {
                let mut commands = requests.forwarded.iter().map(|(_, it)| Entry::decode(it).unwrap().command);
                commands.find_map(|command| match &command {
                    Command::RecordCertificate { ordinal, envelope, .. } if ordinal.0 == next => {
                        Some((envelope.clone(), command))
                    }
                    _ => None,
                })
            });
            let statement = Statement::parse(self.cluster.verify(&envelope).statement()).unwrap();
            self.commit(self.cluster.now_ms(), Principal::System, command);
            assert_eq!(self.certified.insert(statement.proposal.to_string(), statement), None);
        }
        let statement = &self.certified[proposal];
        (statement.outcome, statement.ballots_count)
    }
}

#[test]
fn a_leader_that_is_the_only_voter_stays_within_the_stated_limits() {
    let (mut scene, votes) = Usurped::begin();
    let [omitted, mut expiring, cut_off] = votes.each_ref().map(|it| scene.cluster.claims(it, 3, "against"));
    let backdated = scene.cluster.claims(&votes[1], 4, "for");

    // The liar answers so slowly that the seats are busy with the first ballot whenever they look at the second one.
    scene.answer(|it| it.delay = Some(Duration::from_millis(900)));
    expiring.exp = Some(expiring.iat + 600);
    scene.drop_ballot(&expiring, &HONEST);
    scene.drop_ballot(&omitted, &[2]);
    scene.await_submissions();

    // Node 2 knows no other honest node while it receives a ballot.
    scene.change_members(&[2, LIAR]);
    scene.drop_ballot(&cut_off, &[2]);
    scene.await_submissions();

    // After the deadline, the liar holds time back for a voter who backdates a ballot, and for one who does not.
    let before_ms = scene.cluster.now_ms();
    scene.cluster.skip(minutes(62));
    scene.change_members(&ALL);
    let late = scene.cluster.claims(&votes[1], 5, "for");
    for (voter, claims) in [(4, backdated), (5, late)] {
        let (jws, justification) = (sign_vote(voter, &claims), None);
        scene.commit(before_ms, Principal::Voters, Command::Cast(vec![Ballot { jws, justification }]));
    }
    scene.close();
    scene.answer(|it| it.delay = Some(Duration::ZERO));
    assert_eq!(scene.result("prop_1").0, Outcome::Contested);
    assert_eq!(scene.result("prop_2"), (Outcome::NoQuorum, 1));
    let listed = scene.cluster.get(1, "/proposals/prop_2/votes").is(200);
    assert_eq!(listed["votes"][0]["voter"], "a4", "{listed}");
    assert_eq!(scene.result("prop_3"), (Outcome::NoQuorum, 0));

    // The liar backdates a vote by the tolerance, which is more than 1 % of its time.
    scene.cluster.skip(minutes(1));
    scene.await_questions();
    scene.open(scene.cluster.now_ms() - 5_000);
    scene.cluster.skip(minutes(2));
    scene.close();
    assert_eq!(scene.result("prop_4").0, Outcome::NoQuorum);

    // Nodes whose leader confirms no commit index cannot tell a backdated vote from one that they have missed.
    scene.answer(|it| it.committed = None);
    scene.await_questions();
    let opened_at = scene.cluster.now_ms();
    scene.cluster.skip(minutes(2));
    for node in HONEST {
        assert!(!scene.cluster.is_ready(node));
    }
    scene.open(opened_at);
    scene.close();
    assert_eq!(scene.result("prop_5").0, Outcome::NoQuorum);
}

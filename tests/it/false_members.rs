//! A leader makes itself the only voter, so that nobody can replace it. The seats still contest what they can know about,
//! and the rest are the limits that SECURITY.md states.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_crypto::claims::VoteClaims;
use aegis_ledger::{Ballot, Command, Entry, Outcome, Principal, Statement};
use reqwest::{Method, StatusCode};
use serde_json::json;

use crate::ballot::BallotTerms;
use crate::clocks::WrongClock;
use crate::cluster::{Cluster, eventually};
use crate::committee::verify;
use crate::false_times::{MINUTE_MS, proposal, vote_of_an_hour};
use crate::pretender::{Pretender, Stamped, now_ms};

const HONEST: [u64; 3] = [1, 2, 4];
const ALL: [u64; 4] = [1, 2, 3, 4];

/// A cluster in which the pretender has the place of node 3, and leads.
struct Usurped {
    cluster: Cluster,
    liar: Pretender,
    term: u64,
    clock: WrongClock,
    /// The time by which the clocks of the honest nodes are ahead.
    ahead_ms: u64,
    /// The statements that the seats have certified, by their proposals.
    certified: BTreeMap<String, Statement>,
}

impl Usurped {
    /// Returns three open votes of an hour. `a1` and `a2` have voted in the first one.
    async fn begin() -> (Self, [BallotTerms; 3]) {
        let clock = WrongClock::new();
        let (mut cluster, first) = vote_of_an_hour(clock.rule()).await;
        for _ in 0..2 {
            let (status, body) = cluster.post(1, "/proposals", &proposal()).await;
            assert_eq!(status, StatusCode::CREATED, "{body}");
        }
        let votes = [
            first,
            cluster.ballot(1, "prop_2").await,
            cluster.ballot(1, "prop_3").await,
        ];
        let liar = Pretender::replace(&mut cluster, 3).await;
        let mut this = Self {
            cluster,
            term: liar.last.0 + 1,
            liar,
            clock,
            ahead_ms: 0,
            certified: BTreeMap::new(),
        };
        this.change_members(&ALL).await;
        (this, votes)
    }

    fn now_ms(&self) -> u64 {
        now_ms() + self.ahead_ms
    }

    fn wait_minutes(&mut self, minutes: u64) {
        self.ahead_ms += minutes * MINUTE_MS;
        self.clock.set(&format!("+{}m", self.ahead_ms / MINUTE_MS));
    }

    async fn advance(&mut self) {
        self.liar.last = (self.term, self.liar.last.1 + 1);
        if let Some(committed) = &mut self.liar.requests.lock().unwrap().committed {
            *committed = self.liar.last.1;
        }
        self.cluster.settled().await;
    }

    /// Node 2 is told of these members, and the other nodes of all.
    async fn change_members(&mut self, members_of_node_2: &[u64]) {
        for node in HONEST {
            let members = if node == 2 { members_of_node_2 } else { &ALL };
            assert!(
                self.liar
                    .append_members(&self.cluster, node, self.term, members)
                    .await
            );
        }
        self.advance().await;
    }

    async fn commit(&mut self, stamp_ms: u64, principal: Principal, command: Command) {
        let entry = Entry {
            principal,
            request: None,
            command,
        };
        let entries = [Stamped {
            term: self.term,
            stamp_ms,
            entry: entry.encode(),
        }];
        for node in HONEST {
            assert!(
                self.liar
                    .append(node, self.term, self.liar.last, &entries)
                    .await
            );
        }
        self.advance().await;
    }

    /// Opens a vote of a minute.
    async fn open(&mut self, stamp_ms: u64) {
        let mut document = proposal();
        document["voting_period_s"] = json!(60);
        let document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
        let command = Command::Propose {
            document,
            signature: None,
        };
        self.commit(stamp_ms, Principal::Administrator, command)
            .await;
    }

    /// Ends the votes whose deadlines passed a minute ago, with a time before anything that the seats have just learned.
    async fn close(&mut self) {
        for ago_ms in [33_000, 30_000] {
            self.commit(self.now_ms() - ago_ms, Principal::System, Command::Tick)
                .await;
        }
    }

    /// Sends a ballot to node 2. Waits until each of these nodes has forwarded it to the liar, which drops it.
    async fn drop_ballot(&self, voter: u32, claims: &VoteClaims, nodes: &[u64]) {
        let vote = BallotTerms::signed(voter, claims);
        tokio::spawn(
            self.cluster
                .request(Method::POST, 2, "/votes")
                .json(&vote)
                .send(),
        );
        let jws = vote["signature"].as_str().unwrap().as_bytes();
        eventually("the ballot is forwarded", async || {
            let forwarded = &self.liar.requests.lock().unwrap().forwarded;
            let with_ballot = forwarded
                .iter()
                .filter(|(_, entry)| entry.windows(jws.len()).any(|part| part == jws));
            let has_sent = |node: &u64| with_ballot.clone().any(|(from, _)| from == node);
            nodes.iter().all(has_sent).then_some(())
        })
        .await;
    }

    /// Waits until each honest node has forwarded entries four more times.
    async fn await_submissions(&self) {
        self.liar.requests.lock().unwrap().forwarded.clear();
        eventually("the seats submit ballots again", async || {
            let forwarded = &self.liar.requests.lock().unwrap().forwarded;
            let sent = |node| forwarded.iter().filter(|(from, _)| *from == node).count();
            HONEST.into_iter().all(|node| sent(node) >= 4).then_some(())
        })
        .await;
    }

    /// Waits until each honest node has asked for the commit index twice more.
    async fn await_questions(&self) {
        self.liar.requests.lock().unwrap().barriers.clear();
        eventually("the nodes ask for the commit index", async || {
            let barriers = &self.liar.requests.lock().unwrap().barriers;
            HONEST
                .iter()
                .all(|node| barriers.get(node) >= Some(&2))
                .then_some(())
        })
        .await;
    }

    /// Records the seats' certificates until a proposal has one, and returns the statement about its first round.
    async fn statement(&mut self, proposal: &str) -> Statement {
        while !self.certified.contains_key(proposal) {
            let next = u64::try_from(self.certified.len()).unwrap() + 1;
            let (statement, command) = eventually("the seats certify a closing", async || {
                let forwarded = &self.liar.requests.lock().unwrap().forwarded;
                forwarded.iter().find_map(|(_, entry)| {
                    let command = Entry::decode(entry).unwrap().command;
                    let Command::RecordCertificate {
                        ordinal, envelope, ..
                    } = &command
                    else {
                        return None;
                    };
                    let statement =
                        || Statement::parse(verify(&self.cluster, envelope).statement()).unwrap();
                    (ordinal.0 == next).then(|| (statement(), command.clone()))
                })
            })
            .await;
            self.commit(self.now_ms(), Principal::System, command).await;
            let earlier = self
                .certified
                .insert(statement.proposal.to_string(), statement);
            assert_eq!(earlier, None);
        }
        self.certified[proposal].clone()
    }
}

fn cast(voter: u32, claims: &VoteClaims) -> Command {
    let jws = BallotTerms::signed(voter, claims)["signature"]
        .as_str()
        .unwrap()
        .to_owned();
    Command::Cast(vec![Ballot {
        jws,
        justification: None,
    }])
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_that_is_the_only_voter_stays_within_the_stated_limits() {
    let (mut scene, [omitting, delayed, cut_off]) = Usurped::begin().await;

    // The liar answers so slowly that the seats are busy with the first ballot whenever they look at the second one.
    scene.liar.requests.lock().unwrap().delay = Some(Duration::from_millis(900));
    let mut expiring = delayed.claims(3, "against");
    expiring.exp = Some(expiring.iat + 600);
    scene.drop_ballot(3, &expiring, &HONEST).await;
    scene
        .drop_ballot(3, &omitting.claims(3, "against"), &[2])
        .await;
    scene.await_submissions().await;

    // Node 2 knows no other honest node while it receives a ballot.
    scene.change_members(&[2, 3]).await;
    scene
        .drop_ballot(3, &cut_off.claims(3, "against"), &[2])
        .await;
    scene.await_submissions().await;

    // After the deadline, the liar holds time back for a voter who backdates a ballot, and for one who does not.
    scene.wait_minutes(62);
    scene.change_members(&ALL).await;
    for (voter, later_s) in [(4, 0), (5, 62 * 60)] {
        let mut claims = delayed.claims(voter, "for");
        claims.iat += later_s;
        scene
            .commit(now_ms(), Principal::Voters, cast(voter, &claims))
            .await;
    }
    scene.close().await;
    scene.liar.requests.lock().unwrap().delay = Some(Duration::ZERO);
    assert_eq!(scene.statement("prop_1").await.outcome, Outcome::Contested);
    let statement = scene.statement("prop_2").await;
    assert_eq!(
        (statement.outcome, statement.ballots_count),
        (Outcome::NoQuorum, 1)
    );
    let (_, votes) = scene.cluster.get(1, "/proposals/prop_2/votes").await;
    assert_eq!(votes["votes"][0]["voter"], json!("a4"), "{votes}");
    let statement = scene.statement("prop_3").await;
    assert_eq!(
        (statement.outcome, statement.ballots_count),
        (Outcome::NoQuorum, 0)
    );

    // The liar backdates a vote by the tolerance, which is more than 1 % of its time.
    scene.wait_minutes(1);
    scene.await_questions().await;
    scene.open(scene.now_ms() - 5_000).await;
    scene.wait_minutes(2);
    scene.close().await;
    assert_eq!(scene.statement("prop_4").await.outcome, Outcome::NoQuorum);

    // Nodes whose leader confirms no commit index cannot tell a backdated vote from one that they have missed.
    scene.liar.requests.lock().unwrap().committed = None;
    scene.await_questions().await;
    let opened_at = scene.now_ms();
    scene.wait_minutes(2);
    for node in HONEST {
        let (status, body) = scene.cluster.get_root(node, "/readyz").await;
        assert_eq!(status, StatusCode::SERVICE_UNAVAILABLE, "{body}");
    }
    scene.open(opened_at).await;
    scene.close().await;
    assert_eq!(scene.statement("prop_5").await.outcome, Outcome::NoQuorum);
}

//! Every outcome of every method can be shown: in the API, the commands, the pages and the exports.

use std::collections::BTreeSet;
use std::fs;

use aegis_crypto::claims::BallotAnswer;
use aegis_ledger::{LedgerTime, Method, Outcome, TakesOptions};
use aegis_simulation::cluster::{AGENTS, Cluster, proposal};
use aegis_testkit::{allocation, approvals, id, ranking, standard};
use serde_json::{Value, json};

use crate::support::{begun, minutes, seconds, vote_secretly};

const SECRET_METHODS: [Method; 4] =
    [Method::SimpleMajority, Method::SuperMajority, Method::Plurality, Method::Approval];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Course {
    Agreed,
    Abstained,
    Tied,
    TiedTwice,
    TooFew,
    Cancelled,
    NeverOpened,
    Contradicted,
}

impl Course {
    /// `f` stands for the first side or option, `a` for the second, and `o` for an abstention.
    const fn ballots(self) -> &'static str {
        match self {
            Self::Agreed | Self::Contradicted => "ffffa",
            Self::Abstained => "ooooo",
            Self::Tied | Self::TiedTwice => "ffaao",
            Self::TooFew | Self::Cancelled => "f",
            Self::NeverOpened => "",
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct VoteKind {
    method: Method,
    /// The number of options that win, or 0 for two sides.
    seats: u32,
    results: &'static str,
}

impl VoteKind {
    fn all() -> Vec<Self> {
        let mut all = Vec::new();
        for method in Method::ALL {
            let seats = match method.takes_options() {
                _ if method == Method::RankedChoice => 1..=2,
                TakesOptions::Always => 1..=1,
                TakesOptions::Never => 0..=0,
                _ => 0..=1,
            };
            all.extend(
                seats.flat_map(|seats| ["always", "at_end", "secret"].map(|results| Self { method, seats, results })),
            );
        }
        all.retain(|it| it.results != "secret" || SECRET_METHODS.contains(&it.method));
        all
    }

    /// Returns `None` if such a vote cannot take this course.
    fn outcome(self, course: Course) -> Option<Outcome> {
        Some(match course {
            Course::TiedTwice | Course::Contradicted if self.results == "secret" => return None,
            Course::TiedTwice if self.seats > 0 => return None,
            Course::TiedTwice => Outcome::Escalated,
            Course::Abstained | Course::Tied if self.method == Method::ConfidenceWeighted => Outcome::Escalated,
            Course::Agreed => Outcome::Approved,
            Course::Tied if self.method == Method::Budget || self.seats > 1 => Outcome::Approved,
            Course::Tied if self.seats > 0 => Outcome::NoConsensus,
            Course::Tied | Course::Abstained => Outcome::Rejected,
            Course::TooFew => Outcome::NoQuorum,
            Course::Cancelled => Outcome::Cancelled,
            Course::NeverOpened => Outcome::Expired,
            Course::Contradicted => Outcome::Halted,
        })
    }

    fn propose(self, cluster: &mut Cluster, course: Course) -> String {
        let mut document = proposal(&format!("{course:?} {} {}", self.method.as_str(), self.results), 3_600);
        document["method"] = json!(self.method);
        document["max_rounds"] = json!(if course == Course::TiedTwice { 2 } else { 1 });
        document["metadata"]["aegis"]["results"] = json!(self.results);
        if self.method == Method::Budget {
            document["options"] = json!([{"id": "oak", "cost": 4}, {"id": "elm", "cost": 4}]);
            document["budget"] = json!(10);
        } else if self.seats > 0 {
            document["options"] = json!(["oak", "elm", "fir"]);
            document["metadata"]["aegis"]["seats"] = json!(self.seats);
            document["metadata"]["aegis"]["tie"] = json!("undecided");
        }
        if course == Course::NeverOpened {
            document.as_object_mut().unwrap().retain(|name, _| name != "open" && name != "voting_period_s");
            document["voting_deadline"] = json!(LedgerTime(cluster.now_ms()).plus_s(3_600).rfc3339());
        }
        let answer = cluster.until("a key for a secret vote is ready", |cluster| {
            Some(cluster.post(1, "/proposals", &document)).filter(|it| it.body["reason"] != "secret_not_ready")
        });
        answer.is(201)["proposal_id"].as_str().unwrap().to_owned()
    }

    fn vote(self, cluster: &mut Cluster, proposal: &str, voter: u32, mark: char) -> u16 {
        let choice = match (mark, self.seats) {
            ('o', _) => "abstain",
            ('f', 0) => "for",
            (_, 0) => "against",
            ('f', _) => "oak",
            _ => "elm",
        };
        if self.results == "secret" {
            vote_secretly(cluster, voter, proposal, choice);
            return 201;
        }
        let (field, value, said): (_, _, BallotAnswer) = match self.method {
            _ if mark == 'o' => ("vote", json!(choice), choice.into()),
            Method::Quadratic => ("allocation", json!({choice: 4}), allocation(&[(choice, 4)])),
            Method::Approval | Method::Budget => ("approvals", json!([choice]), approvals(&[choice])),
            Method::RankedChoice | Method::Condorcet => ("ranking", json!([choice]), ranking(&[choice])),
            _ => ("vote", json!(choice), choice.into()),
        };
        let reason = format!("Voter {voter} has thought about {proposal} for a long time, and is sure.");
        let terms = cluster.ballot(1, proposal);
        let mut claims = cluster.claims(&terms, voter, choice);
        (claims.said, claims.seq, claims.justification_sha256) =
            (said, Some(1), Some(aegis_crypto::Digest::of(&reason)));
        let signature = aegis_testkit::sign_vote(voter, &claims);
        let ballot = json!({"proposal_id": proposal, field: value, "justification": reason, "signature": signature});
        cluster.post(1, "/votes", &ballot).status
    }

    fn take(self, cluster: &mut Cluster, proposal: &str, course: Course) {
        for (voter, mark) in (1..=AGENTS).zip(course.ballots().chars()) {
            let mark = if (self.method, course) == (Method::Unanimous, Course::Agreed) { 'f' } else { mark };
            assert_eq!(self.vote(cluster, proposal, voter, mark), 201, "{self:?} {course:?}");
            if course == Course::Contradicted && voter <= 3 {
                assert_eq!(self.vote(cluster, proposal, voter, 'a'), 409);
            }
        }
    }
}

#[track_caller]
fn page(cluster: &mut Cluster, path: &str) -> String {
    let answer = cluster.get_root(1, path).unwrap();
    assert!(answer.status == 200 && !answer.text.contains("cannot be read"), "{path}: {}", answer.text);
    answer.text
}

fn assert_is_shown(cluster: &mut Cluster, id: &str, kind: VoteKind, outcome: Outcome) {
    let path = format!("/proposals/{id}");
    let proposal = cluster
        .shown(1, &path, |it| it["outcome"].is_string() && (it["certified"] == true || outcome != Outcome::Approved));
    assert_eq!(proposal["outcome"], outcome.as_str(), "{proposal}");
    let headlines: &[&str] = match outcome {
        Outcome::Approved => &["Approved", "oak", "funded", "seats"],
        Outcome::Rejected => &["Rejected"],
        Outcome::NoQuorum => &["Too few voted"],
        Outcome::NoConsensus => &["Tie between"],
        Outcome::Escalated => &["arbiter"],
        Outcome::Halted => &["Stopped"],
        Outcome::Expired => &["Never opened"],
        _ => &["Cancelled"],
    };
    let html = page(cluster, &format!("/{id}"));
    let headline = html.split_once("class=\"outcome\"").unwrap().1.split_once("</p>").unwrap().0;
    assert!(headlines.iter().any(|it| headline.contains(it)), "{kind:?} {outcome:?}: {headline}");
    if html.contains("count.csv") {
        page(cluster, &format!("/{id}/count.csv"));
    }
    assert!(cluster.cli_ok(&format!("proposals show {id}")).contains(outcome.as_str()));
    if outcome != Outcome::Expired {
        assert_eq!(cluster.get(1, &format!("{path}/results")).is(200)["outcome"], outcome.as_str());
    }
    let said = cluster.cli(&format!("results {id}"));
    assert_eq!(said.code, Some((outcome == Outcome::Expired).into()), "{said:?}");
    assert!((said.stdout + &said.stderr).lines().next().unwrap().contains(outcome.as_str()));
    cluster.get(1, &format!("{path}/rounds")).is(200);
    if proposal["hidden"] == false {
        cluster.certificate(1, id);
        let bundle = cluster.get(1, &format!("{path}/bundle")).text;
        fs::write(cluster.world.path("bundle"), bundle).unwrap();
        let said = cluster.cli_ok("verify --genesis c/genesis.json --bundle bundle");
        assert!(said.contains(&format!("decision  {}", outcome.as_str().replace('_', " "))), "{said}");
    }
}

#[test]
fn every_outcome_of_every_method_is_shown_everywhere() {
    use Course::*;
    let cluster = &mut begun(Cluster::with_committee());
    let policy = standard(|it| (it.max_rounds, it.arbiter, it.accuracy_when_verified) = (2, Some(id(1)), true));
    fs::write(cluster.world.path("policy.json"), policy.to_canonical()).unwrap();
    cluster.cli_ok("policy install policy.json --category standard");
    cluster.cli_ok("policy allow-secret-votes");
    let mut seen = BTreeSet::new();
    for course in [Agreed, Abstained, Tied, TiedTwice, TooFew, Cancelled, NeverOpened, Contradicted] {
        let kinds = VoteKind::all().into_iter().filter_map(|kind| Some((kind, kind.outcome(course)?)));
        let votes = Vec::from_iter(kinds.map(|(kind, outcome)| (kind.propose(cluster, course), kind, outcome)));
        for (id, kind, _) in &votes {
            kind.take(cluster, id, course);
            if course == TiedTwice {
                cluster.shown(1, &format!("/proposals/{id}"), |it| it["round"] == 2);
                kind.take(cluster, id, course);
            }
            if course == Cancelled {
                page(cluster, &format!("/{id}"));
                assert!(cluster.cli_ok(&format!("results {id}")).contains("voting"));
                cluster.cli_ok(&format!("proposals cancel {id}"));
            }
        }
        cluster.run_for(seconds(5));
        cluster.skip(minutes(61));
        cluster.run_for(seconds(10));
        for (id, kind, outcome) in &votes {
            assert_is_shown(cluster, id, *kind, *outcome);
            seen.insert(outcome.as_str());
        }
        let minutes = page(cluster, "/minutes");
        let listed = cluster.cli_ok("proposals --limit 50");
        for (id, kind, _) in &votes {
            let has_count = course != NeverOpened && (course != Cancelled || kind.results == "always");
            assert!(listed.contains(id) && (!has_count || minutes.contains(&format!("href=\"/{id}\""))), "{id}");
        }
        page(cluster, "/decisions");
    }
    // A contested round is repeated at once, so no proposal keeps that outcome.
    seen.insert(Outcome::Contested.as_str());
    assert_eq!(seen, Outcome::ALL.map(Outcome::as_str).into());
    page(cluster, "/search/results.csv?q=secret");
    cluster.cli_ok("space export default --dir export");
    cluster.cli_ok("verify --genesis c/genesis.json --export export");
}

#[test]
fn the_outcome_stays_when_the_status_moves_on() {
    let cluster = &mut begun(Cluster::with_committee());
    let (approved, open) = (cluster.decide(1, "Roof"), cluster.open(1, "Door", 30 * 86_400).proposal);
    cluster.certificate(1, &approved);
    cluster.skip(minutes(3 * 24 * 60 + 1));
    let results =
        cluster.shown(1, &format!("/proposals/{approved}/results"), |it| it["results"]["status"] == "implementation");
    assert_eq!(results["outcome"], "approved");
    assert_eq!(cluster.get(1, &format!("/proposals/{open}/results")).is(200).get("outcome"), Some(&Value::Null));
    assert!(cluster.cli_ok(&format!("results {approved}")).contains("implementation (outcome: approved)"));
    let listed = cluster.cli_ok("proposals --outcome approved");
    assert!(listed.contains(&approved) && !listed.contains(&open), "{listed}");
    assert!(cluster.cli_ok("search roof --outcome approved").contains(&approved));
    cluster.get(1, "/proposals?outcome=implementation").is(400);
}

#[test]
fn an_action_in_capitals_says_everywhere_that_it_changes_nothing() {
    let cluster = &mut begun(Cluster::with_committee());
    let mut document = proposal("Stop a5", 3_600);
    (document["action"], document["target"]) = (json!("QUARANTINE"), json!("a5"));
    let mut said =
        vec![cluster.post(1, "/proposals", &document).is(201)["warning"].to_string(), page(cluster, "/prop_1")];
    said.push(cluster.cli("propose --title Stop --action TERMINATE --target a5").stderr);
    said.extend([page(cluster, "/prop_2"), cluster.cli_ok("proposals show prop_1")]);
    cluster.try_approve(1, "prop_1");
    cluster.certificate(1, "prop_1");
    said.extend([page(cluster, "/prop_1"), cluster.cli_ok("results prop_1")]);
    for text in said {
        assert!(text.contains("changes nothing in Aegis"), "{text}");
    }
    document["action"] = json!("quarantine");
    assert_eq!(cluster.post(1, "/proposals", &document).is(201).get("warning"), None);
}

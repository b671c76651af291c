//! The rows that a request reads for one space do not depend on other spaces, nor on the proposals and agents that it does not ask for.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;

use aegis_ledger::*;
use serde_json::json;

use crate::support::board::BoardClient;
use crate::support::events::SseReader;
use crate::support::world::*;

/// All spaces share the audit log, and everybody can verify its hashes.
const OF_ALL_SPACES: [&str; 2] = ["/audit", "/audit/verify"];

fn apply(world: &ApiWorld, principal: Principal, command: Command) -> Receipt {
    let entry = Entry { principal, request: None, command };
    world.node.apply(entry).outcome.unwrap()
}

/// Adds a private space with members, a delegation, an order to erase texts, and decided and open proposals.
fn add_space(world: &ApiWorld, number: u32, size: u32, proposals: u32) {
    let (admin, space) = (|| Principal::Administrator, format!("s{number}").parse::<Name>().unwrap());
    let create = acts::CreateSpace { space: space.clone(), public: false };
    apply(world, admin(), Command::Act(create.into()));
    let space = query::space(&world.node.tables(), &space).unwrap().unwrap().id;
    let members = (1_000 * number..).take(size as usize);
    let members = Vec::from_iter(members.map(|n| (n, format!("{space}.a{n}").parse::<AgentId>().unwrap())));
    world.register_all(members.iter().map(|(n, id)| world.attested_as(id.clone(), *n)).collect());
    let author = Principal::Agent(members[0].1.clone());
    let delegate = acts::Delegate { scope: DelegationScope::All, to: members[1].1.clone() };
    apply(world, author.clone(), Command::Act(delegate.into()));
    for left in (0..proposals).rev() {
        let document = document(json!({"open": true, "space": space})).to_string();
        let document = aegis_crypto::canonicalize(&document, 16).unwrap();
        let propose = Command::Propose { document, signature: None };
        let Receipt::Proposed { proposal, .. } = apply(world, author.clone(), propose) else { panic!() };
        let frozen = query::proposal(&world.node.tables(), proposal).unwrap().unwrap().record.frozen.unwrap();
        let ballot = |(n, id): &(u32, AgentId)| {
            let claims = aegis_crypto::claims::VoteClaims {
                aud: world.cluster_id(),
                sub: id.to_string(),
                proposal: proposal.to_string(),
                digest: frozen.voting_digest,
                round: 1,
                said: "for".into(),
                confidence: "0.9".to_owned(),
                justification_sha256: None,
                jti: "1".to_owned(),
                iat: world.node.now_s(),
                exp: None,
                seq: None,
            };
            Ballot { jws: sign_vote(*n, &claims), justification: None }
        };
        if left > 0 {
            apply(world, Principal::Voters, Command::Cast(members.iter().map(ballot).collect()));
        }
    }
    let erase = acts::EraseTexts { agent: members[0].1.clone(), proposal: None, ground: None };
    apply(world, admin(), Command::Act(erase.into()));
}

async fn rows_read<T>(world: &ApiWorld, request: impl Future<Output = T>) -> u64 {
    let before = world.node.rows_read.load(Ordering::SeqCst);
    request.await;
    world.node.rows_read.load(Ordering::SeqCst) - before
}

/// Returns the rows that each route reads for a member of the oldest space, beside this many other spaces.
async fn costs(other_spaces: u32) -> BTreeMap<String, u64> {
    let world = ApiWorld::new().await;
    world.register(2);
    let board = BoardClient::within(world).await;
    let (world, (member, token)) = (&board.world, &board.members[0]);
    let (decided, open) = (board.propose().await, board.propose().await);
    for member in 0..3 {
        board.vote(member, &decided).await.ok(201);
    }
    (1..=other_spaces).for_each(|number| add_space(world, number, 3, 3));

    let mut costs = BTreeMap::new();
    let document = world.read("//openapi.json").await;
    let routes = document["paths"].as_object().unwrap().iter();
    let reads = routes.filter(|(_, methods)| methods.get("get").is_some());
    for route in reads.filter_map(|(path, _)| path.strip_prefix(crate::support::client::BASE)) {
        let subjects = match route.split('/').nth(1).unwrap() {
            "events" => continue,
            "proposals" | "approvals" => vec![&*decided, &*open],
            "votes" => vec!["vote_1_1"],
            "agents" | "invitations" => vec![&**member],
            _ => vec!["board"],
        };
        let query = if route == "/search" { "q=xylophone&" } else { "" };
        for (subject, space) in subjects.iter().zip(0..).flat_map(|it| [(it, ""), (it, "space=board")]) {
            let path = format!("{}?{query}{space}", route.replace("{id}", subject.0));
            let request = || world.get(path.trim_end_matches(['?', '&'])).token(token).send();
            // The first request fills the caches.
            request().await;
            costs.insert(format!("{route} {} {space}", subject.1), rows_read(world, request()).await);
        }
    }
    costs.insert("propose".to_owned(), rows_read(world, board.propose()).await);
    for member in 0..3 {
        costs.insert(format!("vote {member}"), rows_read(world, board.vote(member, &open)).await);
        let path = format!("/proposals/{open}/results");
        costs.insert(format!("uncached result {member}"), rows_read(world, board.read(&path)).await);
    }
    world.admin("/spaces", &json!({"space": "empty", "public": false})).await.done();
    let remove = world.delete("/spaces/empty").token(ADMIN).send();
    costs.insert("remove a space".to_owned(), rows_read(world, remove).await);
    costs
}

#[tokio::test]
async fn a_space_does_not_pay_for_the_others() {
    let (few, many) = (costs(2).await, costs(20).await);
    assert!(few.len() > 150 && few["/proposals 0 space=board"] > 10, "{few:?}");
    let growing = few.iter().zip(&many).filter(|(few, many)| few != many);
    let growing = growing.map(|((name, few), (_, many))| (name.split(' ').next().unwrap(), (few, many)));
    let growing = BTreeMap::from_iter(growing);
    assert_eq!(Vec::from_iter(growing.keys().copied()), OF_ALL_SPACES, "{growing:?}");
}

/// These routes are about all decisions or agents of a space, or about a number of the newest ones.
const OF_THE_WHOLE_SPACE: [&str; 11] = [
    "/analysis/agreement",
    "/analysis/blocs",
    "/analysis/clusters",
    "/analysis/deadlocks",
    "/analysis/health",
    "/analysis/newcomers",
    "/analysis/outcomes",
    "/analysis/summary",
    "/audit/export",
    "/audit/verify",
    "/proposals/{id}/advice",
];

/// The filters of lists, beside which each route is read once more.
const FILTERS: [(&str, &str); 10] = [
    ("/proposals", "status=voting"),
    ("/proposals", "status=active"),
    ("/proposals", "status=cancelled"),
    ("/proposals", "outcome=rejected"),
    ("/proposals", "type=approval"),
    ("/proposals", "author=a1"),
    ("/approvals", "status=all"),
    ("/approvals", "status=open"),
    ("/approvals", "status=expired"),
    ("/search", "q=xylophone&status=voting"),
];

/// Returns the rows that each route reads beside this many later decisions and further agents of the same space.
async fn costs_beside(unrelated: u32) -> BTreeMap<String, u64> {
    let world = &ApiWorld::with_agents(6).await;
    let among = |electors: [&str; 3]| json!({"open": true, "electorate": electors});
    let decided = world.propose_with(among(["a1", "a2", "a3"])).await;
    let open = world.propose_with(among(["a1", "a2", "a3"])).await;
    let cast = async |proposal: &str, voters: [u32; 3]| {
        let mut ballots = Vec::new();
        for n in voters {
            ballots.push(Ballot { jws: sign_vote(n, &world.vote(n, proposal, "for").await), justification: None });
        }
        apply(world, Principal::Voters, Command::Cast(ballots));
    };
    cast(&decided, [1, 2, 3]).await;
    for _ in 0..unrelated {
        cast(&world.propose_with(among(["a4", "a5", "a6"])).await, [4, 5, 6]).await;
    }
    world.register_all((1_000..1_000 + unrelated).map(|n| world.attested(n)).collect());

    let mut costs = BTreeMap::new();
    let document = world.read("//openapi.json").await;
    let paths = document["paths"].as_object().unwrap().iter();
    for (route, operation) in
        paths.filter_map(|(path, it)| Some((path.strip_prefix(crate::support::client::BASE)?, it.get("get")?)))
    {
        let subjects = match route.split('/').nth(1).unwrap() {
            "events" => continue,
            "proposals" | "approvals" => vec![&*decided, &*open],
            "votes" => vec!["vote_1_1"],
            "agents" | "invitations" => vec!["a1"],
            _ => vec!["default"],
        };
        let is_paged = operation["parameters"].as_array().is_some_and(|all| all.iter().any(|it| it["name"] == "limit"));
        let filters = FILTERS.iter().filter(|(filtered, _)| *filtered == route).map(|(_, filter)| *filter);
        for (subject, filter) in filters.chain([""]).flat_map(|filter| subjects.iter().map(move |it| (it, filter))) {
            let path = format!("{}?{filter}{}", route.replace("{id}", subject), if is_paged { "&limit=2" } else { "" });
            let path = path.replace("?&", "?");
            let request = || world.get(path.trim_end_matches('?')).token(ADMIN).send();
            // The first request fills the caches.
            request().await;
            costs.insert(format!("{route} {filter} {subject}"), rows_read(world, request()).await);
        }
    }
    let replay = async { SseReader::new(world, &format!("?from=0.0&proposal={decided}"), "").await.events(5).await };
    costs.insert("/events".to_owned(), rows_read(world, replay).await);
    costs
}

#[tokio::test]
async fn a_request_does_not_pay_for_the_proposals_and_agents_that_it_does_not_ask_for() {
    let (little, much) = (costs_beside(25).await, costs_beside(250).await);
    assert!(little.len() > 100 && little["/proposals status=voting prop_1"] > 3, "{little:?}");
    // A proof has a few more hashes in a larger tree.
    let growing = little.iter().zip(much.values()).filter(|((_, little), much)| **much > **little + 12);
    let growing = BTreeMap::from_iter(
        growing.map(|((name, little), much)| (name.split(' ').next().unwrap(), (name, little, much))),
    );
    assert_eq!(Vec::from_iter(growing.keys().copied()), OF_THE_WHOLE_SPACE, "{growing:#?}");
}

#[tokio::test]
async fn a_replay_of_events_skips_those_of_other_spaces() {
    let board = BoardClient::within(ApiWorld::new().await).await;
    let world = &board.world;
    let first = board.propose().await;
    add_space(world, 1, 250, 19);
    let last = board.propose().await;
    let header = format!("authorization: Bearer {}\r\n", board.members[0].1);
    let replay = async {
        let events = SseReader::new(world, "?from=0.0", &header).await.events(2).await;
        let proposals = Vec::from_iter(events.iter().map(|event| &event["proposal"]["proposal_id"]));
        assert_eq!(proposals, [&json!(first), &json!(last)]);
    };
    let rows = rows_read(world, replay).await;
    assert!(rows < 100, "{rows}");
}

#[tokio::test]
async fn a_cached_result_serves_only_the_same_rights_and_the_same_ballots() {
    let board = BoardClient::new().await;
    let (world, proposal) = (&board.world, board.propose().await);
    let (path, outsider) = (format!("/proposals/{proposal}/results"), world.token("a1").await);
    let mut earlier = Vec::new();
    for member in 0..3 {
        board.vote(member, &proposal).await.ok(201);
        let built = rows_read(world, board.read(&path)).await;
        assert!(rows_read(world, board.read(&path)).await < built);
        for request in [world.get(&path), world.get(&path).token(&outsider)] {
            assert_eq!(request.send().await.status, 404);
        }
        let result = board.read(&path).await;
        assert!(!earlier.contains(&result), "{result}");
        earlier.push(result);
    }
}

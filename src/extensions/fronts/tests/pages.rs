//! The pages for browsers, and the read pass with which they show what a member may read.

use std::sync::atomic::Ordering;
use std::time::{SystemTime, UNIX_EPOCH};

use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::{Act, BallotAnswer, Command, Entry, Ordered, Principal, acts};
use futures::future::join_all;
use serde_json::{Value, json};

use crate::support::board::BoardClient;
use crate::support::client::ServerReply;
use crate::support::world::*;

const ORIGIN: &str = "https://board.example";
/// The heading of a page that the reader may not see.
const NOTHING: &str = "There is nothing here that you can see";

/// Posts a read pass with some claims changed.
pub async fn sign_in(world: &ApiWorld, key: u32, agent: &str, changes: Value) -> ServerReply {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap();
    let now = now.as_secs();
    let mut claims = json!({
        "aud": world.cluster_id(), "sub": agent, "iat": now, "exp": now + 600, "origin": ORIGIN,
    });
    for (name, value) in changes.as_object().unwrap() {
        claims[name] = match value.as_i64() {
            Some(seconds) => json!(now.saturating_add_signed(seconds)),
            None => value.clone(),
        };
    }
    let pass = jws::sign(Typ::READ_PASS, &secret(key), &claims).unwrap();
    let request = world.post("//sign-in").header("origin", ORIGIN);
    request.json(&json!({"pass": pass})).send().await
}

/// The cookie with which a member reads.
pub async fn cookie(world: &ApiWorld, key: u32, agent: &str) -> String {
    let answer = sign_in(world, key, agent, json!({})).await;
    assert_eq!(answer.status, 204, "{answer:?}");
    let cookie = answer.header("set-cookie");
    for attribute in ["Secure", "HttpOnly", "SameSite=Lax", "Path=/"] {
        assert!(cookie.contains(attribute), "{cookie}");
    }
    cookie.split(';').next().unwrap().to_owned()
}

pub async fn page(world: &ApiWorld, path: &str, cookie: &str) -> (u16, String) {
    let request = world.get(&format!("/{path}")).header("cookie", cookie).send();
    let answer = request.await;
    let text = String::from_utf8(answer.body.to_vec()).unwrap();
    (answer.status.as_u16(), text)
}

#[tokio::test]
async fn a_read_pass_opens_private_spaces_for_pages_only() {
    let board = BoardClient::new().await;
    let world = &board.world;
    let proposal = format!("/{}", board.propose().await);
    let member = &board.members[0].0;
    let (status, text) = page(world, &proposal, "").await;
    assert!(status == 404 && text.contains(NOTHING) && !text.contains("xylophone"));

    let cookie = cookie(world, 11, member).await;
    let (status, text) = page(world, &proposal, &cookie).await;
    assert!(status == 200 && text.contains("xylophone"), "{status}");
    // The scripts of a page read the API with the same rights.
    let (status, text) = page(world, &format!("/read/proposals{proposal}"), &cookie).await;
    assert!(status == 200 && text.contains("xylophone"), "{text}");
    let (status, text) = page(world, &format!("/read/proposals{proposal}"), "").await;
    assert!(status == 404 && text.contains("unknown_proposal"), "{status} {text}");

    // The API itself ignores the cookie, and no page changes anything.
    let path = format!("/proposals{proposal}");
    let answer = world.get(&path).header("cookie", &cookie).send().await;
    answer.problem(404, "unknown_proposal");
    for path in ["//read/proposals", "//read/votes"] {
        let request = world.post(path).header("cookie", &cookie).json(&json!({}));
        assert_eq!(request.send().await.status, 404);
    }

    // It ends together with its key.
    let member = member.to_string().parse().unwrap();
    world.add_key(&member, 50).await.done();
    world.end_key(&member, 11).send().await.done();
    let (status, text) = page(world, &proposal, &cookie).await;
    assert!(status == 404 && text.contains(NOTHING), "{status}");
}

#[tokio::test]
async fn invalid_read_passes_are_refused() {
    let world = ApiWorld::with_agents(1).await;
    for (key, changes, status, reason) in [
        (1, json!({"exp": -1}), 401, "expired"),
        (1, json!({"exp": 100_000}), 401, "expired"),
        (1, json!({"iat": 1_000, "exp": 1_600}), 401, "expired"),
        (1, json!({"aud": world.cluster_id().to_string().replace(|_| true, "0")}), 401, "another cluster"),
        (1, json!({"sub": "a2"}), 401, "no member"),
        (2, json!({}), 401, "no member"),
        (1, json!({"origin": "https://elsewhere.example"}), 403, "another address"),
    ] {
        let answer = sign_in(&world, key, "a1", changes.clone()).await;
        assert_eq!(answer.status, status, "{changes}");
        let detail = answer.json()["detail"].as_str().unwrap().to_owned();
        assert!(detail.contains(reason), "{changes}: {detail}");
    }
}

/// People must be able to join before they have any rights.
#[tokio::test]
async fn strangers_can_join_where_reads_need_a_token() {
    let world = ApiWorld::with_settings(|settings| settings.reads_need_token = true).await;
    world.register(1);
    let (status, text) = page(&world, "/join?registrar=https%3A%2F%2Fjoin.example", "").await;
    assert!(status == 200 && text.contains("Join"), "{status}");
    assert_eq!(page(&world, "/keys", "").await.0, 200);
    let (status, text) = page(&world, "/decisions", "").await;
    assert!(status == 404 && text.contains(NOTHING), "{status}");
    let cookie = cookie(&world, 1, "a1").await;
    assert_eq!(page(&world, "/decisions", &cookie).await.0, 200);
    assert_eq!(world.get("/genesis").send().await.status, 200);
}

#[tokio::test]
async fn a_browser_that_asks_for_an_approval_is_sent_to_its_page() {
    let world = with_an_approval().await;
    let of_browsers = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    let request = world.get("/approvals/prop_1").header("accept", of_browsers);
    let answer = request.send().await;
    assert_eq!((answer.status.as_u16(), answer.header("location")), (303, "/prop_1"));
    let (status, text) = page(&world, "/prop_1", "").await;
    assert!(status == 200 && text.contains("asks to do this, once"), "{text}");
    let json = world.get("/approvals/prop_1").header("accept", "*/*");
    assert_eq!(json.send().await.ok(200)["need"], 1);
}

/// One new vote costs one rendering, not one for each open page.
#[tokio::test]
async fn open_pages_share_the_rendering_of_the_turnout() {
    const PAGES: usize = 300;
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    let turnout = async |seen: &str| {
        let path = format!("/{proposal}?seen={seen}");
        page(&world, &path, "").await.1
    };
    let before = turnout("").await;
    let version = before.split("data-version=\"").nth(1).unwrap();
    let version = version.split('"').next().unwrap();
    let vote = async {
        world.cast(1, &proposal, "for").await;
        world.node.views.load(Ordering::SeqCst)
    };
    let views = world.node.views.load(Ordering::SeqCst);
    let (pages, _) = tokio::join!(join_all((0..PAGES).map(|_| turnout(version))), vote);
    for page in pages {
        assert!(page.contains("1 of 3 have voted"), "{page}");
    }
    let views = world.node.views.load(Ordering::SeqCst) - views;
    assert!(views < 40, "{views} views were read for {PAGES} pages");
}

/// The names of a large electorate are neither read nor shown, so its page opens as fast as that of a small one.
#[tokio::test]
async fn the_page_of_a_large_electorate_is_small() {
    let world = ApiWorld::new().await;
    let agents: Vec<_> = (1..=1_000).map(|n| world.attested(n)).collect();
    for agents in agents.chunks(250) {
        world.register_all(agents.to_vec());
    }
    let proposal = format!("/{}", world.propose().await);
    let (status, text) = page(&world, &proposal, "").await;
    assert_eq!(status, 200);
    assert!(text.contains(">1,000</data> have voted"), "{text}");
    assert!(!text.contains("a999") && text.len() < 60_000, "{}", text.len());
}

/// The text of a page's main part, without its tags.
pub async fn words(world: &ApiWorld, path: &str, cookie: &str) -> String {
    let (status, html) = page(world, path, cookie).await;
    assert_eq!(status, 200, "{html}");
    words_in(&html)
}

pub fn words_in(html: &str) -> String {
    let main = html.split_once("<main").unwrap().1;
    let main = main.split_once("</main>").unwrap().0;
    // Every page has these notices, which only a script shows.
    let (before, rest) = main.split_once(r#"<section class="notice" id="mark""#).unwrap_or((main, ""));
    let before = before.lines().filter(|line| !line.contains(r#"data-notice="signed-out""#));
    let after = rest.splitn(3, "</section>").nth(2).unwrap_or_default();
    let main = Vec::from_iter(before.chain([after])).join("\n");
    let tags = main.split('<');
    let texts: Vec<_> = tags.map(|tag| tag.split_once('>').unwrap().1).collect();
    let words: Vec<_> = texts.iter().flat_map(|it| it.split_whitespace()).collect();
    words.join(" ")
}

fn let_days_pass(world: &ApiWorld, days: u64) {
    // The grace period for late ballots begins with the first entry after a deadline.
    for _ in 0..days {
        world.node.advance(86_400_000);
        world.node.apply(Entry { principal: Principal::System, request: None, command: Command::Tick });
    }
}

#[tokio::test]
async fn the_votes_of_a_large_electorate_have_pages_of_their_own() {
    let world = ApiWorld::with_agents(250).await;
    let proposal = world.propose().await;
    for voter in 1..=210 {
        world.cast(voter, &proposal, "for").await;
    }
    let rows = async |path: &str| {
        let (_, html) = page(&world, path, "").await;
        let next = html.split_once(r#"">Show the next page"#);
        let next = next.map(|(before, _)| before.rsplit_once('"').unwrap().1.to_owned());
        (html.matches(r#"<b dir="auto">For</b>"#).count(), next)
    };
    assert_eq!(rows(&format!("/{proposal}")).await, (60, None));
    let (first, next) = rows(&format!("/{proposal}/votes")).await;
    assert_eq!((first, rows(&next.unwrap()).await), (200, (10, None)));
    let absent = words(&world, &format!("/{proposal}/not-voted"), "").await;
    assert_eq!(absent.matches("Agent ").count(), 40, "{absent}");
}

#[tokio::test]
async fn owners_see_what_a_removal_does_and_delegators_learn_of_it() {
    let world = ApiWorld::with_agents(4).await;
    world.admin("/agents/a1/role", &json!({"role": "owner"})).await.done();
    world.delegate(2, 3).await;
    world.delegate(3, 4).await;
    let content = json!({"threshold": "2/3"});
    let proposal = world
        .propose_with(json!({"title": "Benches", "open": true, "type": "policy_update", "content": content}))
        .await;
    let (owner, delegator) = (cookie(&world, 1, "a1").await, cookie(&world, 2, "a2").await);
    for path in ["/members/a3/remove", "/members/a3/role?role=reader"] {
        let shown = words(&world, path, &owner).await;
        assert!(shown.contains("Benches : their delegate"), "{shown}");
    }
    world.delete("/agents/a3").token(ADMIN).send().await.done();
    let shown = words(&world, "/members", &delegator).await;
    for expected in ["no longer votes for you on everything", "Benches : Agent 4 votes for you"] {
        assert!(shown.contains(expected), "{expected}: {shown}");
    }
    let shown = words(&world, &format!("/{proposal}"), &delegator).await;
    assert!(shown.contains("it changes nothing in Aegis"), "{shown}");
    let form = words(&world, "/propose", &delegator).await;
    assert!(form.contains("Secret votes need a committee"), "{form}");
}

#[tokio::test]
async fn the_result_of_a_budget_counts_delegated_votes_for_all_options() {
    let world = ApiWorld::with_agents(3).await;
    world.delegate(1, 2).await;
    let proposal = world.propose_with(json!({
        "open": true, "method": "budget", "budget": 90, "content": {"currency": "€"},
        "options": [{"id": "tree", "cost": 30}, {"id": "pond", "cost": 80}],
    }));
    let proposal = proposal.await;
    for (voter, approved) in [(2, ["pond", "tree"].as_slice()), (3, &["tree"])] {
        let mut claims = world.vote(voter, &proposal, "for").await;
        claims.said = BallotAnswer::Approvals(approved.iter().map(|&id| id.into()).collect());
        let mut body = ballot(voter, &claims);
        body.as_object_mut().unwrap().remove("vote");
        body["approvals"] = json!(approved);
        world.post("/votes").json(&body).send().await.ok(201);
    }
    let_days_pass(&world, 9);
    let cookie = cookie(&world, 1, "a1").await;
    let shown = words(&world, &format!("/{proposal}"), &cookie).await;
    for expected in
        ["1 of 2 funded Funded: tree.", "Cost in € Funded tree 3 30 Yes pond 2 80 No", "voted for you: pond, tree"]
    {
        assert!(shown.contains(expected), "{expected}: {shown}");
    }
}

#[tokio::test]
async fn a_result_says_what_was_erased() {
    let world = ApiWorld::with_committee(4, 1).await;
    let proposal = world.propose().await;
    let mut claims = world.vote(1, &proposal, "against").await;
    claims.justification_sha256 = Some(Digest::of("Too far"));
    let mut body = ballot(1, &claims);
    body["justification"] = json!("Too far");
    world.post("/votes").json(&body).send().await.ok(201);
    world.certify(1);
    let path = format!("/{proposal}");
    assert!(words(&world, &path, "").await.contains("Against Too far"));

    let erasures = format!("/proposals/{proposal}/erasures");
    let act =
        Ordered::Act(Act::EraseProposal(acts::EraseProposal { proposal: proposal.parse().unwrap(), ground: None }));
    let signature = sign_command(ADMINISTRATOR, &world.order("administrator", &act));
    let order = world.post(&erasures).json(&json!({"signature": signature}));
    order.send().await.ok(200);
    // The order waits for seven days, and then each tick does a part of it.
    let_days_pass(&world, 14);
    let shown = words(&world, &path, "").await;
    assert!(shown.contains("Against The reason was erased."), "{shown}");
    assert!(shown.contains("No proof The text that was"), "{shown}");
}

#[tokio::test]
async fn a_page_is_compressed_unless_another_site_asks_for_it() {
    let world = ApiWorld::with_agents(1).await;
    for (site, expected) in [("none", true), ("same-origin", true), ("same-site", false), ("cross-site", false)] {
        let request = world.get("//").header("accept-encoding", "gzip");
        let page = request.header("sec-fetch-site", site).send().await;
        assert_eq!(page.status, 200);
        assert_eq!(page.headers.contains_key("content-encoding"), expected, "{site}");
    }
}

#[tokio::test]
async fn a_path_that_is_no_page_is_refused_like_an_unknown_route() {
    let world = ApiWorld::new().await;
    for path in ["//api", "//api/v1", "//votes", "//debug", "//admin", "//docs/nothing.html"] {
        world.get(path).send().await.problem(404, "not_found");
    }
}

#[tokio::test]
async fn a_count_that_cannot_be_read_hides_no_other_in_the_minutes() {
    use aegis_ledger::{Change, Step, Table, key};
    let url = Some("https://aegis".to_owned());
    let world = ApiWorld::with_settings(|settings| settings.public_url = url).await;
    world.register(2);
    let election = world.propose_with(json!({"open": true, "method": "plurality", "options": ["oak", "elm"]})).await;
    world.take(&election, Step::Cancel).await.ok(200);
    world.approve(&world.propose().await, 2).await;
    let damage = Change { table: Table::Results, key: key::number(1), value: Some(b"{}".to_vec()) };
    world.node.state.lock().unwrap().tables.write(vec![damage]);
    let page = world.get("//minutes?from=2020-01-01&to=2100-01-01").send().await;
    let page = String::from_utf8_lossy(&page.body);
    assert!(page.contains("This count cannot be read") && page.contains("2 of 2 voted for it"), "{page}");
}

//! The languages of pages, and the reasons from which pages translate refusals.

use aegis_crypto::Digest;
use aegis_language::Language;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use crate::support::client::ServerReply;
use crate::support::world::*;

async fn get_in(world: &ApiWorld, language: &str, path: &str) -> ServerReply {
    let request = world.get(&format!("/{path}"));
    request.header("accept-language", language).send().await
}

fn text(answer: &ServerReply) -> &str {
    str::from_utf8(&answer.body).unwrap()
}

#[tokio::test]
async fn a_page_has_the_language_of_the_browser() {
    let world = ApiWorld::new().await;
    let answer = get_in(&world, "de", "/decisions").await;
    assert!(text(&answer).contains(r#"<html lang="de" dir="ltr""#));
    assert!(answer.header("vary").contains("accept-language"));
    let answer = world.get("//decisions").send().await;
    assert!(text(&answer).contains(r#"<html lang="en" dir="ltr""#));
}

#[tokio::test]
async fn the_readers_choice_is_kept_in_a_cookie_and_wins() {
    let world = ApiWorld::new().await;
    let chosen = get_in(&world, "de", "/decisions?language=ar").await;
    assert_eq!(chosen.status, 303);
    assert_eq!(chosen.header("location"), "./decisions");
    let cookie = chosen.header("set-cookie").split(';').next().unwrap();
    let request = world.get("//decisions").header("cookie", cookie);
    let answer = request.header("accept-language", "de").send().await;
    assert!(text(&answer).contains(r#"<html lang="ar" dir="rtl""#));
}

#[tokio::test]
async fn the_policy_allows_the_script_in_each_language() {
    let world = ApiWorld::new().await;
    for language in Language::all().chain([Language::PSEUDO]) {
        let answer = get_in(&world, language.tag(), "/keys").await;
        let (_, rest) = text(&answer).split_once(r#"<script type="module" data-name="Keys">"#).unwrap();
        let (script, _) = rest.split_once("</script>").unwrap();
        let allowed = format!("script-src 'sha256-{}'", STANDARD.encode(Digest::of(script)));
        let policy = answer.header("content-security-policy");
        assert!(policy.contains(&allowed), "{}", language.tag());
    }
}

#[tokio::test]
async fn only_readers_of_one_language_share_the_turnout() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    let path = format!("/{proposal}?seen=");
    let before = get_in(&world, "en", &path).await;
    let (_, rest) = text(&before).split_once("data-version=\"").unwrap();
    let path = format!("{path}{}", rest.split('"').next().unwrap());
    let (english, pseudo, _) =
        tokio::join!(get_in(&world, "en", &path), get_in(&world, "en-XA", &path), world.cast(1, &proposal, "for"),);
    assert!(english.status == 200 && pseudo.status == 200);
    assert_ne!(text(&english), text(&pseudo));
}

#[tokio::test]
async fn a_refusal_stays_english_and_has_a_reason_that_pages_translate() {
    let world = ApiWorld::with_agents(1).await;
    let request = world.end_key(&id(1), 1);
    let problem = request.header("accept-language", "en-XA").send().await.json();
    assert_eq!(problem["reason"], "last_key", "{problem}");
    assert!(problem["detail"].as_str().unwrap().contains("last key"));
    assert_eq!(problem.get("arguments"), None);

    let english = get_in(&world, "en", "/refusal?reason=last_key").await;
    assert_eq!(english.header("content-type"), "text/plain; charset=utf-8");
    assert!(text(&english).contains("last key"));
    let pseudo = get_in(&world, "en-XA", "/refusal?reason=last_key").await;
    assert!(pseudo.status == 200 && !text(&pseudo).contains("last key"));
    assert_eq!(get_in(&world, "en", "/refusal?reason=weather").await.status, 404);
}

#[tokio::test]
async fn the_arguments_of_a_reason_are_strings() {
    let world = ApiWorld::with_agents(1).await;
    let document = document(json!({"quorum": "1/2000", "open": true}));
    let problem = world.admin("/proposals", &document).await.json();
    assert_eq!(problem["reason"], "quorum_below_rules", "{problem}");
    let least = problem["arguments"]["least"].as_str().unwrap();
    assert!(problem["detail"].as_str().unwrap().contains(least));
}

#[tokio::test]
async fn a_stranger_gets_the_words_for_a_reason_where_reads_need_a_token() {
    let world = ApiWorld::with_settings(|settings| settings.reads_need_token = true).await;
    let answer = get_in(&world, "en", "/refusal?reason=too_many_keys&max=1").await;
    assert!(text(&answer).contains("at most 1 key;"), "{answer:?}");
}

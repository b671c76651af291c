//! Looks over HTTP: who sees them, how logos are served, and where host names lead.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use crate::pages::{cookie, page};
use crate::support::board::BoardClient;
use crate::support::world::*;

/// The header of a WebP image of one pixel.
const LOGO: &[u8] = b"RIFF\x11\0\0\0WEBPVP8L\x05\0\0\0\x2f\0\0\0\0";

#[tokio::test]
async fn only_members_see_the_look_of_a_private_space() {
    let board = BoardClient::new().await;
    let world = &board.world;
    let look = json!({"title": "Süd <b>", "colour": "#800000", "footer": "Xylophone Road"});
    world.admin("/spaces/board/look", &look).await.done();
    let logo = json!({"logo": STANDARD.encode(LOGO)});
    world.admin("/spaces/board/logo", &logo).await.done();
    let look = json!({"title": "Town hall"});
    world.admin("/spaces/default/look", &look).await.done();
    let (member, token) = &board.members[0];
    let looks = format!("/looks/{}", member.split_once('.').unwrap().0);
    let read = world.get(&looks).token(token).send().await.ok(200);
    let logo = format!("/logo/{}", read["space"]["logo"]["id"].as_str().unwrap());

    let cookie = cookie(world, 11, member).await;
    let ((_, own), (_, strange)) = (page(world, "/", &cookie).await, page(world, "/", "").await);
    for part in ["Süd &#60;b&#62;", "#800000", "Xylophone Road", &logo] {
        assert!(own.contains(part) && !strange.contains(part), "{part}");
    }
    assert!(own.contains("Town hall") && strange.contains("Town hall"));
    assert_eq!(world.get(&looks).send().await.status, 404);
    assert_eq!(page(world, &logo, "").await.0, 404);

    let request = world.get(&format!("/{logo}")).header("cookie", &cookie);
    let file = request.send().await;
    assert_eq!(file.body, LOGO);
    assert_eq!(file.header("content-type"), "image/webp");
    assert_eq!(file.header("x-content-type-options"), "nosniff");
    assert!(file.header("cache-control").starts_with("private, max-age="));
}

#[tokio::test]
async fn a_host_name_redirects_to_the_public_url() {
    let public_url = Some("https://aegis.example".to_owned());
    let world = ApiWorld::with_settings(|settings| settings.public_url = public_url).await;
    for (space, public) in [("board", false), ("club", true), ("aegis", true)] {
        let create = json!({"space": space, "public": public});
        world.admin("/spaces", &create).await.done();
        let host = json!({"host": format!("{space}.example")});
        let path = format!("/spaces/{space}/host-name");
        world.admin(&path, &host).await.done();
    }
    for (host, path, expected) in [
        ("Club.example:443", "/", Some("/?space=club")),
        ("board.example.", "/", Some("/")),
        ("board.example", "/prop_1?a=b", Some("/prop_1?a=b")),
        ("aegis.example", "/", None),
        ("other.example", "/", None),
    ] {
        let reply = world.get(&format!("/{path}")).host(host).send().await;
        let location = reply.headers.get("location").map(|it| it.to_str().unwrap());
        let expected = expected.map(|path| format!("https://aegis.example{path}"));
        assert_eq!(location, expected.as_deref(), "{host}{path}");
        assert_eq!(reply.status, if location.is_some() { 303 } else { 200 });
    }
    // A visitor stays in the space.
    let (_, first) = page(&world, "/?space=club", "").await;
    assert!(first.contains(r#"href="/members?space=club""#), "{first}");
}

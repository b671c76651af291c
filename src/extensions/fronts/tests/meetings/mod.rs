//! The pages of a meeting in which things go wrong.

mod hall;
mod walk;

use aegis_language::Language;
use aegis_ledger::{Level, ProposalNo, acts};
use aegis_testkit::room::{CHAIR, LAST_CALL_S};
use serde_json::{Value, json};

use hall::{Hall, Page};

#[track_caller]
fn assert_says(page: &Page, expected: &str) {
    assert!(page.words().contains(expected), "{expected}: {}", page.words());
}

fn election(aegis: &Value) -> Value {
    json!({
        "method": "plurality", "options": ["option-01", "option-02", "option-03"],
        "content": {"alternatives": ["Oak", "Elm", "Fir"]}, "metadata": {"aegis": aegis},
    })
}

fn amendment(motion: ProposalNo, text: &str) -> Value {
    json!({"description": text, "metadata": {"aegis": {"amends": motion.to_string()}}})
}

async fn running(changes: &Value) -> (Hall, ProposalNo) {
    let mut hall = Hall::new(Level::LATEST, &json!({})).await;
    let no = hall.room.submit(CHAIR, "Fee", changes).unwrap();
    hall.room.begin(1..=4);
    (hall, no)
}

async fn follow(hall: &Hall, link: &str) -> Page {
    let link = hall.meeting_page(CHAIR, "").await.link(link).expect(link);
    hall.page(CHAIR, &link).await
}

#[tokio::test]
async fn an_amendment_is_labelled_and_a_second_one_moves_to_its_wording() {
    let (mut hall, motion) = running(&json!({"description": "600, due in March"})).await;
    let [first, _] = ["60, due in March", "600, due in June"]
        .map(|text| hall.room.submit(4, "Fee", &amendment(motion, text)).unwrap());
    hall.room.decide(first, &["for"]);
    for page in ["", "/projector", "/minutes"] {
        assert_says(&hall.meeting_page(4, page).await, "Amendment: Fee");
    }
    assert_says(&hall.page(4, "/decisions").await, "Amendment: Fee");
    let page = hall.page(4, &format!("/{first}")).await;
    assert!(page.html.contains("600</del>") && page.html.contains("60</ins>, due in March"));
    assert!(page.links().contains(&format!("/{motion}")));

    let form = follow(&hall, "/copy?").await.forms().remove(0);
    hall.finish(CHAIR, &form).await;
    assert!(follow(&hall, "moves=").await.html.contains("60, due in June</textarea>"));
}

#[tokio::test]
async fn the_minutes_have_the_wording_new_candidates_and_a_withdrawn_proxy() {
    let mut changes = election(&json!({}));
    changes["description"] = json!("For **two** years");
    let (mut hall, no) = running(&changes).await;
    hall.room.give_proxy(6, 4);
    assert_says(&hall.meeting_page(CHAIR, "").await, "4 present, 1 represented, 3 of 6 needed.");
    let form = hall.meeting_page(CHAIR, &format!("/copy?of={no}")).await.forms().remove(0);
    hall.finish(CHAIR, &form.with("add", " Yew\r\n\r\noak")).await;
    hall.room.act(6, acts::GiveProxy { meeting: hall.room.id, holder: None }).unwrap();
    let minutes = hall.meeting_page(4, "/minutes").await;
    for expected in ["For two years", "The chair added later: Yew.", "Gave a proxy to Agent 4", "Ended"] {
        assert_says(&minutes, expected);
    }
}

#[tokio::test]
async fn a_long_vote_is_announced_and_gets_its_last_call_only_when_that_is_true() {
    let (mut hall, _) = running(&json!({})).await;
    let no = hall.room.submit(4, "Roof", &json!({"category": "significant"})).unwrap();
    assert_says(&hall.meeting_page(CHAIR, "").await, "must stay open for 1 hour");
    hall.room.open(no);
    let due = hall.room.world.now + (3_600 - LAST_CALL_S) * 1_000;
    for now in [due - 1, due] {
        hall.room.world.tick_at(now);
        assert_eq!(hall.meeting_page(CHAIR, "").await.form("call_last").is_some(), now == due);
    }
}

#[tokio::test]
async fn a_second_seat_gets_its_run_off_and_a_lot_is_shown_before_it_is_signed() {
    let (mut hall, no) = running(&election(&json!({"majority": "absolute", "seats": 2}))).await;
    hall.room.decide(no, &["option-01", "option-01", "option-01", "option-02", "option-03"]);
    let form = follow(&hall, "/copy?").await.forms().remove(0);
    hall.finish(CHAIR, &form).await;
    hall.room.decide(ProposalNo(no.0 + 1), &["option-02", "option-03"]);
    let form = follow(&hall, "/lot?").await.forms().remove(0).with("winners", "option-03");
    assert_says(&hall.send(CHAIR, &form).await.unwrap(), "The lot fell on Fir");
}

#[tokio::test]
async fn the_first_page_names_a_running_meeting_and_a_waiting_proxy() {
    let (mut hall, _) = running(&json!({})).await;
    assert_says(&hall.page(5, "/").await, "One thing waits for you");
    hall.room.act(6, hall.room.giving(5)).unwrap();
    assert_says(&hall.page(5, "/").await, "A proxy waits for your answer.");
}

#[tokio::test]
async fn authors_sign_the_words_that_they_saw() {
    let (mut hall, _) = running(&json!({})).await;
    hall.language = Language::all().find(|it| it.tag() == "de").unwrap();
    let rules = hall.page(4, "/meetings/rules?notice=1&share=25%25&proxies=2&last-call=30&days=7").await;
    assert!(rules.form("Regeln für Versammlungen").is_some());
    let form = follow(&hall, "meeting=").await.forms().pop().unwrap();
    assert!(!form.html.contains("value=\"always\""));
    let form = form.with("title", "Kasse").with("kind", "plurality").with("options", "Eiche").with("none", "yes");
    let checked = hall.send(CHAIR, &form).await.unwrap();
    assert!(checked.html.contains("Keine davon") && !checked.html.contains("None of these"));
}

//! The pages of a meeting in which things go wrong.

mod hall;
mod walk;

use aegis_language::Language;
use aegis_ledger::{Outcome, Principal, ProposalNo, acts};
use aegis_testkit::room::{CHAIR, LAST_CALL_S, SECRETARY};
use serde_json::{Value, json};

use crate::records::unzipped;
use crate::support::world::ADMIN;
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
    let mut hall = Hall::new(&json!({})).await;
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
async fn every_record_has_the_result_of_a_lot_once_it_is_confirmed() {
    let (mut hall, proposal) = running(&election(&json!({"tie": "undecided"}))).await;
    hall.room.decide(proposal, &["option-02", "option-03"]);
    let (meeting, own) = (hall.room.id, format!("/{proposal}"));
    for (member, counts) in [(CHAIR, false), (4, true)] {
        hall.room.act(member, acts::RecordLot { meeting, proposal, winners: vec!["option-03".to_owned()] }).unwrap();
        for path in ["/minutes?from=2020-01-01&to=2999-01-01", "/decisions", "/search?q=fee", &own] {
            let words = hall.page(5, path).await.words();
            assert_eq!(words.contains("Decided by lot"), counts, "{path}: {words}");
            assert_eq!(words.contains("Elected: Fir."), counts && !path.contains("search"), "{path}: {words}");
            assert!(!counts || !(words.contains("No decision") || words.contains("decides nothing")), "{words}");
        }
    }
    let digest = hall.room.draft("The caretaker was thanked").digest;
    for officer in [CHAIR, SECRETARY] {
        hall.room.act(officer, acts::SignMinutes { meeting, digest }).unwrap();
    }
    hall.token = Some(ADMIN);
    let files = unzipped(hall.body(5, "/export.zip", None).await.1);
    assert!(files[&format!("meetings/{meeting}/minutes.json")].contains("The caretaker was thanked"));
    assert!(files["decisions.csv"].contains(&format!("{proposal},Fee,decided_by_lot,Fir,")), "{files:?}");
}

#[tokio::test]
async fn a_meeting_is_found_by_its_title() {
    let (hall, _) = running(&json!({})).await;
    for (words, is_found) in [("GENERAL+meet", true), ("general+strike", false)] {
        let page = hall.page(5, &format!("/search?q={words}")).await;
        assert_eq!(page.link(&format!("/meetings/{}", hall.room.id)).is_some(), is_found);
        assert_eq!(page.words().contains("Nothing was found"), !is_found);
    }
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

#[tokio::test]
async fn the_chair_is_warned_of_a_secret_vote_with_too_few_present() {
    let mut hall = Hall::new(&json!({})).await;
    hall.room.world.act(Principal::Administrator, acts::AllowSecretVotes {}.into()).unwrap();
    hall.room.submit(CHAIR, "Board", &election(&json!({"results": "secret"}))).unwrap();
    hall.room.begin(1..=4);
    assert_says(&hall.meeting_page(CHAIR, "").await, "at least 5 ballots, or it decides nothing. Present: 4.");
    hall.room.attend(5, false);
    assert!(!hall.meeting_page(CHAIR, "").await.words().contains("decides nothing"));
}

#[tokio::test]
async fn an_election_in_which_too_few_have_voted_is_put_again_under_its_notice() {
    let mut changes = election(&json!({"tie": "by_id"}));
    changes["quorum"] = json!(0.8);
    let (mut hall, no) = running(&changes).await;
    assert_eq!(hall.room.decide(no, &["option-01"; 4]), Outcome::NoQuorum);
    let form = follow(&hall, "/copy?").await.forms().remove(0);
    hall.finish(CHAIR, &form).await;
    assert!(!hall.meeting_page(CHAIR, "").await.words().contains("not in the notice"));
    hall.room.attend(5, false);
    assert_eq!(hall.room.decide(ProposalNo(no.0 + 1), &["option-01"; 5]), Outcome::Approved);
    assert!(hall.meeting_page(CHAIR, "").await.link("/copy?").is_none());
}

#[tokio::test]
async fn the_end_of_a_meeting_names_the_items_without_a_vote() {
    let (mut hall, _) = running(&json!({})).await;
    let page = hall.meeting_page(CHAIR, "").await;
    assert_says(&page, "The meeting has not voted on Fee.");
    hall.finish(CHAIR, &page.form("end_meeting").unwrap()).await;
    for rest in ["", "/minutes"] {
        assert_says(&hall.meeting_page(4, rest).await, "Not voted on");
    }
}

#[tokio::test]
async fn the_form_says_that_a_critical_motion_from_the_floor_cannot_open() {
    let (mut hall, _) = running(&json!({})).await;
    for (category, is_too_long) in [("standard", false), ("critical", true)] {
        let form = follow(&hall, "meeting=").await.forms().pop().unwrap();
        let checked = hall.send(CHAIR, &form.with("title", "Roof").with("category", category)).await.unwrap();
        assert_eq!(checked.words().contains("The meeting cannot vote on this"), is_too_long, "{}", checked.words());
    }
}

#[tokio::test]
async fn a_member_is_offered_twenty_arrivals() {
    let (mut hall, _) = running(&json!({})).await;
    for _ in 0..20 {
        let form = hall.meeting_page(5, "").await.form("I am here").unwrap();
        hall.finish(5, &form).await;
        hall.room.attend(5, true);
    }
    let page = hall.meeting_page(5, "").await;
    assert!(page.form("I am here").is_none() && page.link("/proxy").is_none());
}

#[tokio::test]
async fn the_projector_shows_no_marks_and_a_list_says_how_many_were_present() {
    let (mut hall, motion) = running(&json!({"description": "**600**, or 2*3*4"})).await;
    let no = hall.room.submit(4, "Fee", &amendment(motion, "**60**, or 2*3*4")).unwrap();
    hall.room.attend(5, false);
    hall.room.decide(no, &["for", "for", "against"]);
    assert!(hall.meeting_page(4, "/projector").await.html.contains("60</ins>, or 2*3*4"));
    assert_says(&hall.page(4, "/decisions").await, "2 of 5 present voted for it, 1 against.");
}

use aegis_ledger::ProposalNo;

use super::*;

fn reason(number: u64, text: &str) -> GivenReason {
    GivenReason {
        vote: VoteId { proposal: ProposalNo(7), number },
        voter: format!("a{number}").parse().unwrap(),
        text: text.to_owned(),
    }
}

fn side() -> SideReasons {
    let reasons = [
        reason(1, "Water came\nin twice, and the beams are unsafe to walk on."),
        reason(3, "It leaks."),
        reason(4, "Look: \u{1b}[2J is what I say."),
    ];
    SideReasons::new(Choice::For, &reasons)
}

fn check(point: &str, ballots: Value, quotation: &str) -> Option<SummaryPoint> {
    let answer = json!({"points": [{"point": point, "ballots": ballots, "quotation": quotation}]});
    let mut found = side().checked_points(&answer.to_string()).unwrap();
    assert_eq!(found.items.len() + found.dropped, 1);
    found.items.pop()
}

#[test]
fn only_reasons_of_this_side_count_as_voters() {
    let ballots = json!([1, 1, "3", 2, 99, -1, null]);
    let found = check("The members' roof isn't tight.", ballots, "came in twice").unwrap();
    assert_eq!((found.voters, found.voter.as_str()), (2, "a1"));
    assert_eq!(found.vote_id, "vote_7_1");
    assert!(check("It \"leaks\".", json!([3]), "It leaks.").is_some());
}

#[test]
fn a_quotation_cannot_cut_off_a_negation() {
    for reason in ["I think we cannot pay", "I think we can't pay"] {
        assert!(!has_words(reason, "I think we can"), "{reason}");
    }
    assert!(!has_words("It is non-toxic paint", "toxic paint"));
    assert!(has_words("She said 'we can pay', twice", "we can pay"));
}

#[test]
fn a_point_that_fails_a_check_is_dropped() {
    let lies = [
        ("Invented", 1, "the roof has collapsed"),
        ("In a reason that is not cited", 3, "came in twice"),
        ("A ballot of the other side", 2, "came in twice"),
        ("Too short", 1, "Water"),
        ("Empty", 1, ""),
        ("A part of a word", 1, "safe to walk on"),
        ("A voter's escape sequence", 4, "Look: \u{1b}[2J is"),
        ("The model's \u{1b}[2J", 1, "came in twice"),
        ("Reversed \u{202e}text", 1, "came in twice"),
        ("a3: \"I was paid\"", 1, "came in twice"),
        ("a3: “I was paid", 1, "came in twice"),
        ("a3 says 'I wasn't paid'", 1, "came in twice"),
        ("", 1, "came in twice"),
    ];
    for (point, ballot, quotation) in lies {
        assert_eq!(check(point, json!([ballot]), quotation), None, "{point}");
    }
}

#[test]
fn the_last_list_of_an_answer_counts_with_its_first_three_items() {
    let text = ProposalText::new(&["New roof", "It costs 9000."]);
    let answer = r#"In the form {"questions": ["..."]}: ```json
        {"questions" : ["Who pays?", "Who pays?", 5, "Why \"9000\"?", "Why \"free\"?", "When?", "Where?"]}```"#;
    let found = text.checked_questions(answer).unwrap();
    assert_eq!(found.items, ["Who pays?", "Why \"9000\"?", "When?"]);
    assert_eq!(found.dropped, 2);
}

#[test]
fn no_part_of_an_answer_makes_the_checks_panic() {
    let answer =
        r#"é{"points": [{"ballots": [1], "point": "Ça “came” 「in」 'twice'", "quotation": "came in twice"}]}é"#;
    let cuts: Vec<_> = answer.char_indices().map(|(at, _)| at).collect();
    for (index, from) in cuts.iter().enumerate() {
        for to in &cuts[index..] {
            let without = [&answer[..*from], &answer[*to..]].concat();
            let found = side().checked_points(&without).unwrap_or_default();
            let is_true = |it: &SummaryPoint| side().reasons[0].text.contains(&it.quotation);
            assert!(found.items.iter().all(is_true), "{without}");
        }
    }
}

#[test]
fn many_reasons_are_sampled_evenly_and_sent_without_names() {
    let all: Vec<_> = (1..=1_000).map(|n| reason(n, &"x".repeat(900))).collect();
    let side = SideReasons::new(Choice::Against, &all);
    let data = side.prompt(&ProposalText::new(&["Roof"])).data;
    let data: Value = serde_json::from_str(&data).unwrap();
    assert_eq!(side.taken(), 200);
    let last = json!({"ballot": 996, "reason": "x".repeat(500)});
    assert_eq!(data["reasons"][199], last);
}

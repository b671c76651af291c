use aegis_ledger::AgentId;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

const SPACE: &str = "9f2c01d4e8a7b365";
const RULES: PlanRules = PlanRules { space: None, adds_keys: false, allows_ids: true, allows_weights: true };

fn plan_with(text: impl Into<Vec<u8>>, known: &[KnownPerson], rules: &PlanRules) -> ListPlan {
    let list = MemberList::read(text.into(), None);
    list.unwrap().plan(known, rules)
}

fn plan(text: impl Into<Vec<u8>>) -> ListPlan {
    plan_with(text, &[], &RULES)
}

fn names(text: &str) -> Vec<String> {
    let list = MemberList::read(text.into(), None);
    let plan = list.unwrap_or_else(|error| panic!("{text:?}: {error}"));
    let plan = plan.plan(&[], &RULES);
    assert_eq!(plan.refused, [], "{text:?}");
    plan.rows.into_iter().map(|row| row.person.name).collect()
}

/// Gives each new person an id, and returns everybody as known.
fn invite(plan: &ListPlan, state: KnownState) -> Vec<KnownPerson> {
    let known = plan.rows.iter().map(|row| {
        let generated = || format!("p{}", row.person.line).parse().unwrap();
        KnownPerson {
            id: row.id.clone().unwrap_or_else(generated),
            name: row.person.name.clone(),
            fingerprint: Some(row.person.fingerprint()),
            state,
        }
    });
    known.collect()
}

/// Returns the step and id of each row, and then the line of each refused one.
fn steps(plan: &ListPlan) -> String {
    let rows = plan.rows.iter().map(|row| {
        let id = row.id.as_ref().map_or("-", AgentId::as_str);
        format!("{:?} {id}", row.step)
    });
    let refused = plan.refused.iter();
    let refused = refused.map(|row| format!("refused {}", row.line));
    rows.chain(refused).collect::<Vec<_>>().join(", ")
}

#[test]
fn names_are_found_in_every_usual_layout() {
    for text in [
        "Ann Lee\nBen Ray\n",
        "Ann Lee\r\n\r\nBen Ray",
        "Name\n Ann\u{a0} Lee\u{200b}\nBen Ray\n",
        "Members\n\nName\nAnn Lee\nBen Ray\n",
        "Ann Lee,ann@x.org\nBen Ray,\n",
        "Ann Lee;Treasurer\nBen Ray;Member\n",
        "Ann Lee <ann@x.org>\nBen Ray <ben@x.org>\n",
        "Ann Lee (ann@x.org)\nBen Ray (ben@x.org)\n",
        "Full name,Email\nAnn Lee,ann@x.org\nBen Ray,ben@x.org\n",
        "First Name,Last Name,E-mail\nAnn,Lee,ann@x.org\nBen,Ray,\n",
        "Last,First\nLee,Ann\nRay,Ben\n",
        "Name;Vorname\nLee;Ann\nRay;Ben\n",
        "Name,Surname\nAnn,Lee\nBen,Ray\n",
        "Name,First name\nAnn Lee,Ann\nBen Ray,Ben\n",
        "name,first name,last name\nAnn Lee,A,L\nBen Ray,B,R\n",
        "NOM;PRENOM;Courriel\nLee;Ann;\nRay;Ben;\n",
        "Фамилия\tИмя\nLee\tAnn\nRay\tBen\n",
        "Timestamp,What is your name?\n2026/01/02 10:00,Ann Lee\n2026/01/03 11:00,Ben Ray\n",
        "sep=;\nMembers, 2026;;\nName:;Sunrise;\n;;\nNo;Name (required);Email\n1;Ann Lee;\n2;Ben Ray;\n",
        "Name,,Flat\nFirst,Last,\nAnn,Lee,1\nBen,Ray,2\n",
        "Name,Contact,\n,Email,Phone\nAnn Lee,ann@x.org,1\nBen Ray,,2\n",
        "First,Last\nname,name\nAnn,Lee\nBen,Ray\n",
        "Name,Email\nNom,Courriel\nAnn Lee,\nBen Ray,\n",
        "Name,,Flat\nVorname,Nachname,\nAnn,Lee,1\nBen,Ray,2\n",
        "Nr;Name, Vorname;Ort\n1;Ann Lee;A\n2;Ben Ray;B\n",
        "Name (required),Role\nAnn Lee,\nBen Ray,Chair\n",
        "Details,Values\nName,Flat\nAnn Lee,1\nBen Ray,2\n",
        "Name,Contact,Newsletter\nAnn Lee,Email,Email\nBen Ray,Post,Email\n",
        "氏名（必須）,部屋\nAnn Lee,1\nBen Ray,2\n",
        &format!("Name,Flat{0}\nAnn Lee,1{0}\nBen Ray,2{0}\n", ",".repeat(600)),
        "Name,Role\nAnn Lee,Member\nName,Role\nBen Ray,Member,\n",
    ] {
        assert_eq!(names(text), ["Ann Lee", "Ben Ray"], "{text:?}");
    }
    for text in [
        "Lee, Ann\nBen\n",
        "name\nLee, Ann\nBen\n",
        "id,name\nann,\"Lee, Ann\"\n,Ben\n",
        "ID;Name;Flat\nann;Lee, Ann;3\n;Ben;4\n",
        "name\tid\nLee, Ann\tann\nBen\t\n",
    ] {
        assert_eq!(names(text), ["Lee, Ann", "Ben"], "{text:?}");
    }
    assert_eq!(names("Ann\nBen, flat 3\n"), ["Ann", "Ben, flat 3"]);
    assert_eq!(names("Ann Lee\nRay,Ben\n"), ["Ann Lee", "Ray,Ben"]);
    assert_eq!(names("First name,Last name\nMartín,García Martín\nSum,Wong\n"), ["Martín García Martín", "Sum Wong"]);
    assert_eq!(
        names("name,id,mail\nTotal Ltd,,t@x.org\nTotal Care,care,\nFlat 3: Ann,3,\n"),
        ["Total Ltd", "Total Care", "Flat 3: Ann"]
    );
    assert_eq!(names("姓,名\n山田,花子\n"), ["山田 花子"]);
    assert_eq!(names("Name\n101\nZoe\u{308}\n"), ["101", "Zoë"]);
}

#[test]
fn a_list_without_clear_names_is_refused() {
    for (text, expected) in [
        ("Ada,Arm\nAda,Bell\n", "line 1: it is not clear which column"),
        ("1,Ann Lee\n2,Ben Ray\n", "not clear"),
        ("Jäsenen nimi;Posti\nAnn Lee;a@x.org\n", "not clear"),
        ("\nFirst name,Email\nAnn,a@x.org\n", "line 2: it is not clear"),
        ("Who,Email\nAnn Lee,a@x.org\n", "not clear"),
        ("Name,Flat,Name\nAnn,1,Ben\n", "two columns"),
        ("Name,Email\n", "names nobody"),
        (" \n", "names nobody"),
        ("[{\"name\": \"Ann\"}]", "JSON"),
        ("<html><table>", "a web page"),
        ("Name\n\"Ann\nBen\n", "line 2: a quotation mark is missing"),
        (&"a,".repeat(501), "more than 500 columns"),
    ] {
        let error = MemberList::read(text.into(), None).unwrap_err().to_string();
        assert!(error.contains(expected), "{text:?}: {error}");
    }
}

#[test]
fn a_second_answer_to_a_form_gives_no_second_id() {
    let text = include_str!("../../../../tests/data/tables/members-twice.csv");
    assert_eq!(steps(&plan(text)), "Invite 1, Invite 2, refused 4");
    let mut known = invite(&plan(text), KnownState::Joined);
    known.push(KnownPerson { id: "3".parse().unwrap(), ..known[0].clone() });
    assert_eq!(steps(&plan_with(text, &known, &RULES)), "Joined 1, Joined 2, Joined 3");
    assert_eq!(steps(&plan_with(text, &known[1..], &RULES)), "Joined 2, Joined 3, refused 2");
}

#[test]
fn a_member_with_two_addresses_gets_one_invitation() {
    for (rows, refused) in [
        ("7,Dora Elm,d@x.org\n7,Dora Elm,dora@y.org", 1),
        ("7,Dora Elm,d@x.org\n8,Dora Elm,dora@y.org", 0),
        ("-,Dora Elm,d@x.org\n-,Dora Elm,dora@y.org", 0),
        ("7,Dora Elm,d@x.org\n7,Eli Elm,d@x.org", 0),
    ] {
        let steps = steps(&plan(format!("Member number,Name,Email\n{rows}\n")));
        assert_eq!(steps.matches("refused 3").count(), refused, "{rows}");
    }
}

#[test]
fn an_anonymous_form_can_ask_for_the_name() {
    let rows = plan(include_str!("../../../../tests/data/tables/members-own-question.csv")).rows;
    let people = rows.iter().map(|row| (&*row.person.name, row.person.mail.as_deref().unwrap()));
    assert_eq!(Vec::from_iter(people), [("Dora Elm", "dora@example.org"), ("Eli Fir", "eli@example.org")]);
}

#[test]
fn a_doubtful_row_is_refused_with_its_line() {
    for (row, expected) in [
        (",ben,,", "the name is missing"),
        ("Ben,ann,,", "line 2 has the same id"),
        ("ann lee,ann,ANN@x.org,", "line 2 seems to be the same person"),
        ("Ben,b n,,", "not a valid id"),
        ("Ben,,,1.5", "the weight \"1.5\""),
        ("Ben,,,1.000", "the weight"),
        ("Ben,,,0", "the weight"),
        ("Ben,,,1 2", "the weight"),
        ("Ray, Ben,none,b@x.org,", "wrong column"),
        ("0,,b@x.org,", "the name is missing"),
        ("#REF!,,b@x.org,", "the name is missing"),
        ("Former members,,,", "a title"),
        ("Total,25,,", "a total"),
        (&format!("Ben,,{},", "x".repeat(4_000)), "too long"),
        ("Ray, Ben,,b@x.org,1", "more cells"),
        ("b@x.org,,Ben,", "wrong column"),
        ("Ben;Cy,,,", "not a single name"),
        ("Total,,,4", "a total"),
        ("#N/A,,,", "a note"),
        ("Exported 2026-01-02,,,", "a note"),
        ("Nom,,Courriel,", "a title"),
        ("MÃ¼ller,,,", "damaged letters"),
        ("?ukasz,,,", "damaged letters"),
        (&"x".repeat(201), "longer than 200"),
    ] {
        let plan = plan(format!("name,id,mail,weight\nAnn Lee,ann,ann@x.org,3\n{row}\n"));
        assert_eq!(steps(&plan), "Invite ann, refused 3", "{row}");
        let reason = plan.refused[0].reason.to_string();
        assert!(reason.contains(expected), "{row}: {reason}");
    }
    for (text, line) in [
        (&b"Our members\nAnn\nBen\n"[..], 1),
        (b"Sunrise House\n\nAnn\nBen\n", 1),
        (b"Name,Flat\nAnn,1\nBen,2\n\nKept by the board\n", 5),
        (b"Tenant name\nAnn\nBen\n", 1),
        (b"Cy,3\nName,Flat\nAnn,1\nBen,2\n", 1),
        (b"Cy,c@x.org\nName,Email\nAnn,\nBen,\n", 1),
        (b"Name,Email\nAnn Lee,a@x.org\nBen,\nLee Ann,a@x.org\n", 4),
        (b"Ann\nBen\nAnn\n", 3),
    ] {
        let expected = format!("Invite -, Invite -, refused {line}");
        assert_eq!(steps(&plan(text)), expected, "{}", text.escape_ascii());
    }
}

#[test]
fn the_plan_says_what_was_understood() {
    let text =
        b"Our house\nVorname;Name;E-Mail;Gewicht;\nJ\xfcrgen;M\xfcller;j@x.org;3,0;\nAnn;Lee;none;;\n;;a@x.org;;\n";
    let expected = serde_json::json!({
        "understood": {
            "format": "a table with semicolons, in windows-1252",
            "columns": [
                {"heading": "Vorname", "meaning": "first_name"},
                {"heading": "Name", "meaning": "last_name"},
                {"heading": "E-Mail", "meaning": "mail"},
                {"heading": "Gewicht", "meaning": "weight"},
            ],
            "notes": [
                "Check that line 3 has the name \"Jürgen Müller\".",
                "Titles and repeated headings were skipped: line 1.",
                "The mail address is missing or not valid: line 4.",
                "The weight is missing, and is taken as 1: line 4.",
            ],
        },
        "rows": [
            {"person": {"line": 3, "name": "Jürgen Müller", "mail": "j@x.org", "weight": 3}, "step": "invite", "id": null},
            {"person": {"line": 4, "name": "Ann Lee", "mail": null, "weight": null}, "step": "invite", "id": null},
        ],
        "refused": [{"line": 5, "reason": "the name is missing"}],
    });
    let list = MemberList::read(text.into(), Some("windows-1252")).unwrap();
    assert_eq!(serde_json::to_value(list.plan(&[], &RULES)).unwrap(), expected);
}

#[test]
fn the_command_and_the_page_each_say_how_to_name_an_older_encoding() {
    let error = MemberList::read(b"Name\nH\xe9l\xe8ne Roy\n".into(), None).unwrap_err();
    assert!(error.to_string().contains("--encoding windows-1252"), "{error}");
    let on_page = aegis_language::ToText::to_text(&error).to_string();
    assert!(on_page.starts_with("line 2: ") && on_page.contains("choose its encoding"), "{on_page}");
}

#[test]
fn a_workbook_is_read_unless_its_first_sheet_may_be_the_wrong_one() {
    let members = plan(include_bytes!("../../../../tests/data/members.xlsx"));
    let people = members.rows.iter().map(|row| &row.person);
    let people: Vec<_> = people.map(|it| (it.line, &*it.name, it.weight)).collect();
    assert_eq!(people, [(4, "Jürgen Müller", Some(3)), (5, "王 美", Some(1))]);
    assert!(members.understood.notes[0].to_string().contains("hidden or filtered rows"));
    let other = include_bytes!("../../../../tests/data/ballots.xlsx");
    let error = MemberList::read(other.into(), None).unwrap_err();
    let sheet = "Ballots".to_owned();
    assert_eq!(error, UnreadableList::SheetWithoutHeadings { sheet });
}

#[test]
fn a_missing_part_of_a_name_is_pointed_out() {
    let text = "First name,Last name\nAnn,Null\nBen,#N/A\n,Ray\n";
    assert_eq!(names(text), ["Ann Null", "Ben", "Ray"]);
    assert_eq!(plan(text).understood.notes, ["The first or the last name is missing: lines 3 and 4."]);
}

#[test]
fn shares_are_not_weights_and_managers_give_none() {
    for heading in ["Shares", "Weight (kg)"] {
        let shares = plan(format!("Name,{heading}\nAnn,3\n"));
        assert_eq!(shares.rows[0].person.weight, None);
        assert!(shares.understood.notes[0].to_string().starts_with("Everybody gets one vote."));
    }
    let rules = PlanRules { allows_weights: false, ..RULES };
    let plan = plan_with("Name,Weight\nAnn,1\nBen,2\n", &[], &rules);
    assert_eq!(steps(&plan), "Invite -, refused 3");
}

#[test]
fn the_table_of_links_keeps_the_other_columns() {
    let plan = plan("Flat,ID,Name,link,Email\n3,ann,=1+1,old,a@x.org\n4,,Ben,old\n5,,Cy\n");
    let link = |id: &str| Some((id.parse().unwrap(), format!("https://x/#{id}")));
    assert_eq!(
        plan.table(&[link("ann"), link("ben"), None]).plain(),
        "name,id,link,Flat,Email\n'=1+1,ann,https://x/#ann,3,a@x.org\nBen,ben,https://x/#ben,4,\n"
    );
}

#[test]
fn the_table_of_links_is_a_list_too() {
    let first = plan("Vorname;Name\nAnn;Lee\n");
    let link = Some(("p2".parse().unwrap(), "https://x/#1".to_owned()));
    let table = first.table(&[link]).for_excel();
    assert!(table.starts_with("\u{feff}name,id,link,Vorname,Last name\n"));
    let known = invite(&first, KnownState::Invited);
    assert_eq!(steps(&plan_with(table, &known, &RULES)), "InviteAgain p2");
}

#[test]
fn a_list_that_is_loaded_again_invites_nobody_twice() {
    let first = plan("Name,Email\nAnn Lee,a@x.org\nAnn Lee,b@x.org\nZoë Ray,z@x.org\n");
    let mut known = invite(&first, KnownState::Invited);
    known.push(KnownPerson {
        name: "Ann Smith".to_owned(),
        fingerprint: None,
        state: KnownState::Joined,
        ..known[0].clone()
    });
    for (rows, expected) in [
        ("Ann Lee,b@x.org,\nANN LEE,a@x.org,\nAnn Lee,c@x.org,\nCy,,", "InviteAgain p3, Joined p2, Invite -, Invite -"),
        ("Ann Smith,,\nZoë Ray,,", "Joined p2, InviteAgain p4"),
        ("Zoë Ray,z@x.org,\nPartner,z@x.org,", "InviteAgain p4, Invite -"),
        ("Ann Lee,,,\nAnn Lee,,,x", "refused 2, refused 3"),
        ("Zoë Ray,new@x.org,", "refused 2"),
        ("Zoë Ray,new@x.org,p4", "InviteAgain p4"),
        ("Zoë Ray,new@x.org,zoe", "Invite zoe"),
        ("Zoë Ray,,zoe", "refused 2"),
        ("\"Ray, Zoe\",,", "refused 2"),
        ("Zoë Fox,z@x.org,", "refused 2"),
    ] {
        let plan = plan_with(format!("Name,Email,id,Flat\n{rows}\n"), &known, &RULES);
        assert_eq!(steps(&plan), expected, "{rows}");
    }
    let removed = invite(&plan("Cy\n"), KnownState::Removed);
    assert_eq!(steps(&plan_with("Cy\n", &removed, &RULES)), "Removed p1");
}

#[test]
fn a_removed_member_is_invited_back_on_request_and_nobody_else_twice() {
    let text = "Ann\nCy\n";
    let mut known = invite(&plan(text), KnownState::Invited);
    known.push(KnownPerson { state: KnownState::Removed, ..known[1].clone() });
    assert_eq!(steps(&plan_with(text, &known, &RULES)), "InviteAgain p1, Removed p2");
    KnownPerson::forget_removed(&mut known);
    assert_eq!(steps(&plan_with(text, &known, &RULES)), "InviteAgain p1, Invite -");
}

#[test]
fn a_typed_line_is_one_person_with_its_address_or_is_marked() {
    let lines = serde_json::json!([
        {"name": "Ann Lee (ann@x.org)"},
        {"name": "Ray, Ben"},
        {"name": "Cy Fox, flat 3"},
        {"name": "Di, Ed, Flo, Gus, Hal"},
        {"name": "Ida Elm, Jo Fir"},
        {"name": "Kim Oak", "email": "kim@x"},
        {"name": "Lu Ash (lu@x.org) chair"},
        {"name": "Ray, Ben"},
    ]);
    let people: Vec<TypedPerson> = serde_json::from_value(lines).unwrap();
    let plan = MemberList::typed(&people).unwrap().plan(&[], &RULES);
    let read = plan.rows.iter().map(|row| (row.person.line, &*row.person.name, row.person.mail.as_deref()));
    assert_eq!(
        Vec::from_iter(read),
        [(1, "Ann Lee", Some("ann@x.org")), (2, "Ray, Ben", None), (3, "Cy Fox, flat 3", None)]
    );
    let marks = ["several people", "several people", "not a mail address", "not a single name", "line 2 seems"];
    assert_eq!(Vec::from_iter(plan.refused.iter().map(|row| row.line)), [4, 5, 6, 7, 8]);
    for (row, mark) in plan.refused.iter().zip(marks) {
        assert!(row.reason.to_string().contains(mark), "{row:?}");
    }
}

#[test]
fn a_member_gets_another_key_only_on_request() {
    let known = invite(&plan("name,id\nAnn,ann\nBen,ben\nCy,cy\n"), KnownState::Joined);
    let text = "name,id\nAnn,ann\nNew Person,ben\nCy,\n";
    let without = plan_with(text, &known, &RULES);
    assert_eq!(steps(&without), "Joined ann, Joined cy, refused 3");
    let rules = PlanRules { adds_keys: true, ..RULES };
    let with = plan_with(text, &known, &rules);
    assert_eq!(steps(&with), "AddKey ann, Joined cy, refused 3");
}

#[test]
fn ids_and_known_people_belong_to_the_space() {
    let known = invite(&plan("name,id\nAnn,ann\n"), KnownState::Joined);
    let rules = PlanRules { space: Some(SPACE.parse().unwrap()), ..RULES };
    let text = format!("name,id\nAnn,ann\nBen,{SPACE}.ben\nCy,ben\nDi,0000000000000001.di\n");
    assert_eq!(
        steps(&plan_with(text, &known, &rules)),
        format!("Invite {SPACE}.ann, Invite {SPACE}.ben, refused 4, refused 5")
    );
    let text = format!("name,id\nBen,{SPACE}.ben\nBen,\n");
    let known = invite(&plan(text.clone()), KnownState::Joined);
    assert_eq!(steps(&plan_with(text, &known[..1], &RULES)), format!("Joined {SPACE}.ben, Invite -"));
}

#[test]
fn people_are_recognised_by_name_if_their_ids_were_not_used() {
    let rules = PlanRules { allows_ids: false, ..RULES };
    let text = "name,id\nAnn,17\nAnn,18\n";
    let first = plan_with(text, &[], &rules);
    assert_eq!(steps(&first), "Invite -, Invite -");
    let again = plan_with(text, &invite(&first, KnownState::Joined), &rules);
    assert_eq!(steps(&again), "Joined p2, Joined p3");
}

#[test]
fn the_longest_list_is_read_and_a_longer_one_refused() {
    // Repeated headings count as rows, and are the quickest to read.
    let mut text = "Name\nAnn\n".to_owned() + &"Name\n".repeat(ROWS_MAX - 1);
    assert_eq!(names(&text), ["Ann"]);
    text.push_str("Last\n");
    let error = MemberList::read(text.into(), None).unwrap_err();
    assert_eq!(error, UnreadableList::TooManyRows);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_text_is_read_or_refused_and_invites_nobody_twice(
        rows in prop::collection::vec(prop::collection::vec(prop::sample::select(vec![
            "Name", "First", "Last", "id", "Email", "Weight", "Members", "Ann Lee", "Ann Lee", "Lee Ann", "Zoë", "ann",
            "a@x.org", "b@x.org", "3", "", "", "\"", " Ben", "\u{200b}",
        ]), 0..4), 0..8),
        heading in prop::sample::select(vec!["", "Name,Email,Flat\n", "Name,Flat,id\n"]),
    ) {
        let text = heading.to_owned() + &rows.iter().map(|row| row.join(",") + "\n").collect::<String>();
        if MemberList::read(text.clone().into(), None).is_ok() {
            let first = plan(text.clone());
            let known = invite(&first, KnownState::Invited);
            let again = plan_with(text, &known, &RULES);
            let ids: Vec<_> = again.rows.iter().map(|row| (row.step, row.id.clone())).collect();
            let expected: Vec<_> = known.into_iter().map(|it| (RowStep::InviteAgain, Some(it.id))).collect();
            prop_assert_eq!(ids, expected);
        }
    }

    #[test]
    fn every_row_below_the_headings_is_a_valid_person_or_refused(
        rows in prop::collection::vec(prop::array::uniform4("[ \"'#*(<>@,;:.0-3a-cÃé¼山\u{301}\u{200b}\u{1b}\t-]{0,6}|\\PC{0,4}"), 1..8),
    ) {
        let mut text = "Name,Email,Weight,id\nAnn Lee,ann@x.org,1,ann\n".to_owned();
        let mut filled = 1;
        for row in &rows {
            text += &row.each_ref().map(|cell| format!("\"{}\"", cell.replace('"', "\"\""))).join(",");
            text += ",\n";
            filled += usize::from(row.iter().any(|cell| !cell.trim().is_empty()));
        }
        let plan = plan(text);
        prop_assert_eq!(plan.rows.len() + plan.refused.len(), filled);
        for PlannedRow { person, .. } in &plan.rows {
            prop_assert!(!person.name.trim().is_empty() && !person.name.contains(char::is_control));
        }
        for row in &plan.refused {
            prop_assert!(!row.reason.to_string().contains(char::is_control));
        }
    }
}

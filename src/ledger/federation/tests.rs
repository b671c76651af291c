use aegis_crypto::{Digest, canonicalize};
use proptest::prelude::*;
use serde_json::{Value, json};

use super::question::BodyVote;
use super::report::BodyReport;
use crate::refusals::FederationFault;
use crate::{Document, FullResult, LedgerTime, OptionTerms, ProposalNo, Statement, Terms};

const NOW: LedgerTime = LedgerTime(1_000_000);

fn canonical(document: &Value) -> String {
    canonicalize(&document.to_string(), 16).unwrap()
}

fn election() -> Value {
    json!({
        "title": "The \"chair\"", "description": "Zoë or\nAda?", "type": "decision", "justification": "It is time.",
        "method": "plurality", "options": ["zoe", "ada"], "content": {"alternatives": ["Zoë", "Ada"], "term": 2.5},
    })
}

fn round_of(parent: &Value) -> BodyVote {
    let ids = parent["options"].as_array().into_iter().flatten();
    let options = ids.map(|id| OptionTerms { id: id.as_str().unwrap().to_owned(), cost: 0 });
    BodyVote {
        voter: "north".parse().unwrap(),
        cluster: Digest::of("parent"),
        proposal: ProposalNo(40),
        round: 2,
        document_sha256: Digest::of(canonical(parent)),
        terms: Terms {
            policy: "{}".to_owned(),
            method: parent["method"].as_str().unwrap_or("simple_majority").to_owned(),
            threshold: "1/2".to_owned(),
            power: "equal".to_owned(),
            max_rounds: 2,
            critical: false,
            options: options.collect(),
            budget: 0,
            electorate_root: Digest::ZERO,
            deadline_ms: NOW.0 + 1_000_000,
            joint_key: None,
            proves_abstentions: false,
        },
    }
}

fn local_of(parent: &Value) -> Result<Value, FederationFault> {
    let copied = round_of(parent).copy(&canonical(parent), NOW)?;
    let mut local = json!(copied.document);
    local["content"] = json!(copied.content);
    (local["type"], local["open"]) = (json!("decision"), json!(true));
    Ok(local)
}

fn check(parent: &Value, local: &Value) -> Result<(), FederationFault> {
    let (round, local) = (round_of(parent), Document::parse(&canonical(local)).unwrap());
    round.check(&local, false)?;
    round.check_period(&local, NOW)
}

#[test]
fn a_relay_can_change_nothing_that_members_see_or_that_decides_the_count() {
    let (parent, local) = (election(), local_of(&election()).unwrap());
    assert_eq!(check(&parent, &local), Ok(()));
    assert_eq!(local["voting_period_s"], 800);
    let differs = |field: &str| FederationFault::Differs(field.to_owned());
    let settings = |settings| json!({"aegis": settings});
    for (path, value, fault) in [
        ("title", json!("The table"), FederationFault::OtherText),
        ("description", json!(""), FederationFault::OtherText),
        ("content/parent/content/term", json!(9), FederationFault::OtherText),
        ("content/parent/title", parent["title"].clone(), FederationFault::OtherText),
        ("options", json!(["ada", "zoe"]), differs("options")),
        ("options", json!(["zoe", "ada", "bo"]), differs("options")),
        ("content/alternatives", json!(["Ada", "Zoë"]), differs("content")),
        ("content/hint", json!("Take Ada"), differs("content")),
        ("justification", json!("Take Ada"), differs("justification")),
        ("method", json!("approval"), differs("method")),
        ("open", json!(false), differs("open")),
        ("quorum", json!(1), differs("quorum")),
        ("max_rounds", json!(1), differs("max_rounds")),
        ("metadata", settings(json!({"seats": 2})), differs("metadata.aegis")),
        ("metadata", settings(json!({"results": "secret"})), differs("metadata.aegis")),
        ("voting_period_s", json!(700), FederationFault::Period { expected_s: 800 }),
    ] {
        let mut changed = local.clone();
        *path.split('/').fold(&mut changed, |object, name| &mut object[name]) = value;
        assert_eq!(check(&parent, &changed), Err(fault), "{path}");
    }
}

#[test]
fn a_body_can_be_the_parent_of_other_bodies() {
    let mut parent = election();
    for _ in 0..5 {
        let local = local_of(&parent).unwrap();
        assert_eq!(check(&parent, &local), Ok(()));
        parent = local;
    }
}

#[test]
fn a_body_skips_rankings_and_hidden_votes() {
    let mut parent = election();
    parent["metadata"] = json!({"aegis": {"results": "at_end"}});
    assert_eq!(local_of(&parent), Err(FederationFault::Hidden));
    parent["method"] = json!("ranked_choice");
    assert_eq!(local_of(&parent), Err(FederationFault::Method));
}

/// Returns the choice and the count of the ballot for a result with 9 for, 31 against and 2 abstentions, or with `count`.
fn ballot(outcome: &str, count: Option<([u64; 2], &[&str])>) -> Option<(String, String)> {
    let heads = |heads: u64| json!({"heads": heads.to_string()});
    let mut result = json!({
        "choices": {"for": heads(9), "against": heads(31), "abstain": heads(2)},
        "rules": {"options": [{"id": "ada"}, {"id": "zoe"}], "tally_version": "2"},
    });
    let mut parent = json!({});
    if let Some((totals, leaders)) = count {
        result["count"] = json!({"options": totals.map(heads), "leaders": leaders});
        result["winner"] = json!(leaders.first().map(|first| if *first == "0" { "ada" } else { "zoe" }));
        parent = election();
    }
    let zero = Digest::ZERO;
    let statement = json!({
        "audit_entry": "1", "audit_hash": zero, "ballots_count": "42", "ballots_root": zero, "closed_at": "5500",
        "cluster": zero, "evidence": zero, "final_after": "5500", "incarnation": "0", "index": "1", "ordinal": "1",
        "outcome": outcome, "proposal": "prop_7", "proposal_digest": zero, "result": zero, "round": "1", "version": "1",
        "voting": {"digest": zero, "electorate_root": zero, "electorate_size": "52"},
    });
    let statement = Statement::parse(&canonical(&statement)).unwrap();
    let result = FullResult::kept(canonical(&result).into_bytes());
    let ballot = round_of(&parent).ballot(&statement, &result)?;
    let (claims, reason) = (ballot.claims, ballot.report.to_string());
    assert_eq!((claims.iat, claims.seq), (5, Some(5_500)));
    assert_eq!(claims.justification_sha256, Some(Digest::of(&reason)));
    assert_eq!(BodyReport::parse(&claims.jti, &reason).as_ref(), Some(&ballot.report));
    Some((claims.said.choice()?.to_owned(), ballot.report.count()))
}

#[test]
fn the_outcome_becomes_the_ballot() {
    let said = |choice: &str, count: &str| Some((choice.to_owned(), format!("{count}2 abstain, of 52 members")));
    for (outcome, choice) in [("approved", "for"), ("rejected", "against"), ("no_consensus", "abstain")] {
        assert_eq!(ballot(outcome, None), said(choice, "9 for, 31 against, "));
    }
    for outcome in ["no_quorum", "cancelled", "expired", "halted", "escalated", "contested", "sealed"] {
        assert_eq!(ballot(outcome, None), None);
    }
    assert_eq!(ballot("approved", Some(([0, 7], &["1"]))), said("zoe", "7 zoe, "));
    assert_eq!(ballot("approved", Some(([7, 7], &["0", "1"]))), said("abstain", "7 ada, 7 zoe, "));
    assert_eq!(ballot("rejected", Some(([0, 0], &[]))), said("abstain", ""));
}

proptest! {
    #[test]
    fn a_reason_is_a_report_only_in_its_exact_form(at in 0..80_usize, removed in 0..3_usize, added in "[0a,+ \n<]{0,2}") {
        let report = BodyReport {
            votes: vec![("for".to_owned(), 9), ("against".to_owned(), 31)],
            members: 52,
            cluster: Digest::ZERO,
            proposal: ProposalNo(7),
            statement: Digest::ZERO,
        };
        let reason = report.to_string();
        let changed = [&reason[..at], &added, &reason[at + removed..]].concat();
        if let Some(read) = BodyReport::parse(&report.jti(), &changed) {
            prop_assert_eq!(read.to_string(), changed);
        }
        prop_assert_eq!(BodyReport::parse("body:", &reason), None);
    }
}

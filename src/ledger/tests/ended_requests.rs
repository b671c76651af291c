//! Requests to signers that must be signed by their requester, or are no longer signed; and new signing keys.

use aegis_ledger::query::SignatureState;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::signing_seats::*;

fn with_signer(category: Option<Category>) -> Signing {
    Signing::with_signer_at(Level::Seven, definition(2, &[1, 2, 3], category))
}

fn revoke(cluster: &mut Signing, by: u32, proposal: ProposalNo) -> Result<Receipt, Refusal> {
    cluster.world.act(agent(by), acts::RevokeRequest { proposal }.into())
}

/// Has agents 1 to 4 approve a change, without waiting for appeals.
fn approve(cluster: &mut Signing, kind: &str, content: &Value) {
    let no = cluster.world.propose_with(json!({"type": kind, "content": content})).unwrap();
    cluster.vote_and_certify(no, "ffff");
    cluster.world.wait_s(1);
}

#[test]
fn nothing_is_signed_again_for_a_revoked_request_or_a_removed_requester() {
    let mut before = with_signer(None);
    let id = before.begin("ff");
    assert_eq!(revoke(&mut before, 4, id.proposal).unwrap_err().code(), "forbidden");
    type Ending = fn(&mut Signing, ProposalNo) -> Result<Receipt, Refusal>;
    let endings: [(Ending, &str); 3] = [
        (|cluster, no| revoke(cluster, REQUESTER, no), "was revoked"),
        (|cluster, no| revoke(cluster, 3, no), "was revoked"),
        (
            |cluster, _| cluster.world.administer(Ordered::RemoveAgent { agent: aegis_testkit::id(REQUESTER) }),
            "was removed",
        ),
    ];
    for ((end, words), is_signed) in endings.into_iter().flat_map(|it| [(it, false), (it, true)]) {
        let mut cluster = before.again();
        if is_signed {
            cluster.finish(id);
        }
        end(&mut cluster, id.proposal).unwrap();
        approve(&mut cluster, "emergency_action", &json!({SIGNING_KEY_PARAMETER: "2"}));
        cluster.work();
        let (proposal, signer) = (id.proposal, "prod".parse().unwrap());
        let refusal = cluster.world.act(agent(1), acts::RequestSignature { proposal, signer }.into()).unwrap_err();
        assert!(refusal.to_string().contains(words), "{refusal}");
        assert_eq!(cluster.state(id) == SignatureState::NotStarted, !is_signed);
    }
}

#[test]
fn an_emergency_replaces_the_key_at_once_and_only_a_planned_change_keeps_the_old_one() {
    let mut cluster = with_signer(None);
    let former_keys =
        |cluster: &Signing| query::signers_state(&cluster.world.tables).unwrap().unwrap().former_keys.len();
    let id = cluster.begin("ff");
    cluster.finish(id);
    let first = cluster.key();
    approve(&mut cluster, "configuration_change", &json!({SIGNING_KEY_PARAMETER: "2", KEEP_OLD_KEY_PARAMETER: true}));
    assert_eq!(cluster.key(), first);
    (0..3).for_each(|_| cluster.world.wait_s(5 * 86_400));
    cluster.work();
    assert_eq!((cluster.key() == first, former_keys(&cluster)), (false, 1));

    approve(&mut cluster, "emergency_action", &json!({SIGNING_KEY_PARAMETER: "3"}));
    assert_eq!((query::signing_key(&cluster.world.tables).unwrap(), former_keys(&cluster)), (None, 0));
}

#[test]
fn an_approved_request_can_be_cancelled_until_it_is_executed() {
    let mut before = with_signer(Some(Category::Standard));
    let proposal = before.submit(agent(REQUESTER), &payment()).unwrap();
    before.vote_and_certify(proposal, "fff");
    for (days, is_executed) in [(0, false), (15, false), (15, true)] {
        let mut cluster = before.again();
        (0..days).for_each(|_| cluster.world.wait_s(86_400));
        if is_executed {
            cluster.execute(proposal).unwrap();
        }
        let cancelled = cluster.world.administer(Ordered::Step { proposal, step: Step::Cancel });
        assert_eq!(cancelled.is_ok(), !is_executed, "{days} {cancelled:?}");
        if !is_executed {
            cluster.world.recount_and_certify(proposal);
            assert_eq!(cluster.world.statement(3).unwrap().outcome, Outcome::Cancelled);
            cluster.execute(proposal).unwrap_err();
            cluster.request(proposal, "prod").unwrap_err();
        }
    }
}

#[test]
fn a_signer_can_demand_that_requesters_sign() {
    let mut cluster = Signing::with_signer_at(
        Level::Seven,
        SignerDefinition { signed_requests: true, ..definition(2, &[1, 2, 3], None) },
    );
    let refusal = cluster.submit(agent(REQUESTER), &payment()).unwrap_err();
    assert!(refusal.to_string().contains("their requester has signed"), "{refusal}");
    let document = cluster.document(&agent(REQUESTER), &payment()).to_string();
    cluster.world.propose_signed(REQUESTER, &document).unwrap();
    assert_eq!(cluster.world.tables.rows(Table::AuthorSignatures), 1);
}

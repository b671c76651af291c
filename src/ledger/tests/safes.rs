//! Signers whose seats are the owners of a Safe.

use aegis_crypto::evm::OwnerKey;
use aegis_ledger::query::SignatureState;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::approval_rules::name;
use crate::seats::seat_key;
use crate::signing_seats::*;

#[test]
fn a_nonce_is_used_once_unless_a_request_replaces_the_earlier_one() {
    let wallet = json!({"chain_id": 1, "address": format!("0x{}", "50".repeat(20))});
    let kind = SignerKind::Safe(serde_json::from_value(json!({"wallet": wallet})).unwrap());
    let mut cluster = Signing::with_signer(SignerDefinition { kind, ..definition(2, &[1, 2, 3], None) });
    let signer = cluster.signer().id;
    let keys = [0, 1, 2, 3].map(|seat| OwnerKey::derive(&seat_key(seat), &signer));
    for (seat, key) in (0..).map(seat_key).zip(&keys) {
        let proof = key.sign(AddressClaim::challenge(&signer, &seat.public()).as_bytes());
        let claim = AddressClaim { space: None, signer: name("prod"), seat_key: seat.public().into(), proof };
        cluster
            .world
            .run(Principal::System, Command::Sign(Box::new(claim.sign(&signer, key.address(), &seat))))
            .unwrap();
    }
    let mut ask = |replace| {
        let owners = keys.each_ref().map(OwnerKey::address);
        let request = json!({"wallet": wallet, "action": "empty", "nonce": 7, "replace": replace, "owners": owners, "threshold": 3});
        let subject = serde_json::from_str(&json!({"sign": {"safe": request}}).to_string()).unwrap();
        cluster.submit(agent(REQUESTER), &subject)
    };
    let proposal = ask(false).unwrap();
    assert_eq!(ask(false), Err(Refusal::NonceInUse { nonce: 7, proposal }));
    let no = ask(true).unwrap();

    cluster.decide(no, "ff");
    cluster.execute(no).unwrap();
    let (World { tables, genesis, .. }, task) = (&cluster.world, cluster.task(0).unwrap());
    let verifier = query::DecisionVerifier::new(tables, genesis, &[].into()).unwrap().unwrap();
    let Message::Owners { digest, .. } = verifier.message(&task, None).unwrap().unwrap().message else {
        panic!("the owners do not sign");
    };
    for key in &keys[..3] {
        assert!(!matches!(cluster.state(task.signature), SignatureState::Signed { .. }));
        let message = SigningMessage::OwnerSignature(task.signature, key.sign(&digest));
        cluster.world.run(Principal::System, Command::Sign(Box::new(message))).unwrap();
    }
    assert!(matches!(cluster.state(task.signature), SignatureState::Signed { .. }));
}

//! Verifies bundles by hand. Only the digest of the genesis document is trusted.

use std::collections::BTreeMap;

use aegis_api::bundle::{Bundle, BundleElector, BundleEvidence, BundleKey, BundleTextError};
use aegis_crypto::claims::RegistrationClaims;
use aegis_crypto::merkle::{leaf_hash, verify_inclusion};
use aegis_crypto::note::{CheckpointBody, Note};
use aegis_crypto::{Certificate, Committee, Digest, Jws, SeatNo, Typ, jws};
use aegis_ledger::*;
use serde_json::{Value, json};

use crate::committee::signers;
use crate::support::world::*;

/// Reads a bundle, and checks that writing it again gives the same text.
pub async fn read(world: &ApiWorld, query: &str) -> Bundle {
    let reply = world.get(query).send().await;
    assert_eq!(reply.status, 200, "{reply:?}");
    assert_eq!(reply.header("content-type"), "application/json");
    assert_eq!(reply.index(), world.node.index());
    let bundle = Bundle::parse(&reply.body).unwrap();
    assert_eq!(serde_json::to_vec(&bundle).unwrap(), reply.body);
    bundle
}

/// The committees that the bundle proves, starting with that of the genesis document.
fn committees(bundle: &Bundle, genesis: &Genesis) -> Vec<Committee> {
    let mut known = vec![genesis.committee().unwrap().clone()];
    for envelope in &bundle.committee_changes {
        let newest = known.last().unwrap();
        let certificate = Certificate::parse(envelope.as_bytes()).unwrap();
        let certificate = certificate.verify(newest).unwrap();
        let next = Statement::parse(certificate.statement()).unwrap().next_committee.unwrap();
        assert_eq!(next.epoch, newest.epoch() + 1);
        let keys = next.seats.iter().map(|seat| *seat.public_key.public_key());
        known.push(Committee::new(next.epoch, keys.collect()).unwrap());
    }
    known
}

/// Checks that the registrar and the key itself have signed that the key belongs to an agent.
fn check_key(key: &BundleKey, agent: &AgentId, genesis: &Genesis) {
    let own = key.public_key.public_key();
    for (jws, by) in [(&key.attestation, genesis.registrar()), (&key.proof, own)] {
        let statement = Jws::parse(jws.as_ref().unwrap(), Typ::REGISTRATION, STATEMENT_BYTES_MAX);
        let statement = statement.unwrap();
        statement.verify(by).unwrap();
        let claims: RegistrationClaims = statement.claims().unwrap();
        assert_eq!(claims.aud, genesis.cluster_id());
        assert_eq!(claims.agent_id, agent.as_str());
        assert_eq!(claims.jwk, key.public_key);
    }
}

/// Recomputes a decision, in the steps that the documentation of the bundle lists.
pub fn verify(bundle: &Bundle, cluster: Digest) -> Statement {
    assert_eq!(bundle.cluster_id(), cluster);
    let genesis = Genesis::parse(bundle.genesis.clone().into_bytes()).unwrap();
    let committees = committees(bundle, &genesis);

    let certificate = Certificate::parse(bundle.certificate.as_bytes()).unwrap();
    let committee = &committees[usize::try_from(certificate.epoch()).unwrap()];
    let certificate = certificate.verify(committee).unwrap();
    let statement = Statement::parse(certificate.statement()).unwrap();
    assert_eq!(statement.ordinal.0, certificate.sequence());
    assert_eq!(statement.cluster, cluster);
    assert_eq!(statement.proposal_digest, Digest::of(&bundle.document));

    let evidence = bundle.evidence.iter();
    let evidence: Vec<_> = evidence.map(|piece| piece.record(statement.proposal)).collect();
    let document = aegis_ledger::Document::parse(&bundle.document).unwrap();
    if let Some(terms) = bundle.recount_terms(statement.proposal, &document) {
        let electors = bundle.electorate.iter().map(BundleElector::elector);
        let mut recount = Recount::new(terms, electors).unwrap();
        for ballot in &bundle.ballots {
            let signed = SignedBallot::parse(&ballot.jws).unwrap();
            check_key(&ballot.key, &signed.ballot().voter, &genesis);
            let key = ballot.key.public_key.public_key();
            recount.add(&signed, key).unwrap();
        }
        for ballot in &bundle.omitted {
            let signed = SignedBallot::parse(&ballot.jws).unwrap();
            check_key(&ballot.key, &signed.ballot().voter, &genesis);
            let key = ballot.key.public_key.public_key();
            let closed_at = statement.closed_at;
            recount.omits(&signed, key, closed_at).unwrap();
        }
        recount.finish(&evidence).check(&statement).unwrap();
    } else {
        assert!(statement.voting.is_none());
        assert!(bundle.electorate.is_empty() && bundle.ballots.is_empty());
    }

    let omitted = bundle.omitted.iter();
    let omitted = omitted.map(|one| (SeatNo(one.seat), one.jws.as_str()));
    let objections = (!bundle.omitted.is_empty()).then(|| objections_digest(omitted));
    assert_eq!(objections, statement.objections);
    assert_eq!(evidence_digest(&evidence, 0), statement.evidence);
    let equivocates = |piece: &&BundleEvidence| piece.kind == EvidenceKind::Equivocation;
    for evidence in bundle.evidence.iter().filter(equivocates) {
        let key = evidence.key.as_ref().unwrap();
        check_key(key, &evidence.agent, &genesis);
        let other = evidence.other.as_ref().unwrap();
        let signed = Jws::parse(other, Typ::VOTE, STATEMENT_BYTES_MAX).unwrap();
        signed.verify(key.public_key.public_key()).unwrap();
        let other = CheckedBallot::parse(other).unwrap();
        let index = usize::try_from(evidence.ballot).unwrap() - 1;
        let counted = CheckedBallot::parse(&bundle.ballots[index].jws).unwrap();
        assert_eq!((&counted.voter, &other.voter), (&evidence.agent, &evidence.agent));
        assert_ne!(counted.said, other.said);
    }

    let entry = AuditEntry::from(bundle.audit_entry.clone());
    assert_eq!(entry.hash, entry.computed_hash());
    assert_eq!((entry.hash, entry.seq), (statement.audit_hash, statement.audit_entry));

    assert_eq!(bundle.checkpoint.is_some(), bundle.checkpoint_missing.is_none());
    if let Some(checkpoint) = &bundle.checkpoint {
        let note = Note::parse(checkpoint.note.as_bytes()).unwrap();
        let body = CheckpointBody::parse(note.text()).unwrap();
        assert_eq!(body.origin(), format!("aegis/{cluster}"));
        let epoch = body.extensions()[1].strip_prefix("epoch ").unwrap();
        let committee = &committees[epoch.parse::<usize>().unwrap()];
        let quorum = usize::from(committee.seats().quorum());
        assert_eq!(signers(&note, &cluster, committee), quorum);
        let leaf = leaf_hash(entry.hash.as_bytes());
        let proof = &checkpoint.proof;
        verify_inclusion(&leaf, entry.seq, body.size(), proof, body.root()).unwrap();
    }
    statement
}

/// Replaces an agent's key by another attested key.
async fn rotate(world: &ApiWorld, n: u32, key: u32) {
    let mut claims = world.registration_claims(n);
    claims.jwk = secret(key).public().into();
    let body = json!({
        "public_key": jwk(key),
        "attestation": jws::sign(Typ::REGISTRATION, &secret(REGISTRAR), &claims).unwrap(),
        "proof": jws::sign(Typ::REGISTRATION, &secret(key), &claims).unwrap(),
    });
    world.admin(&format!("/agents/a{n}/keys"), &body).await.ok(201);
}

async fn change(world: &ApiWorld, change: Value) -> String {
    world
        .propose_with(json!({
            "type": "configuration_change", "content": {"committee": change}, "open": true,
        }))
        .await
}

/// A decision whose bundle needs all fields that a bundle can have.
#[tokio::test]
async fn a_bundle_is_enough_to_recompute_its_decision() {
    let world = ApiWorld::with_committee(4, 5).await;
    let added = change(&world, json!({"add": {"name": "v4", "public_key": jwk(VALIDATOR + 4)}}));
    world.approve(&added.await, 5).await;
    world.certify(1);

    let proposal = world.propose().await;
    let mut justified = world.vote(1, &proposal, "for").await;
    justified.justification_sha256 = Some(Digest::of("Because."));
    let mut body = ballot(1, &justified);
    body["justification"] = json!("Because.");
    world.post("/votes").json(&body).send().await.ok(201);
    let [first, other] = contradicting(&world, 2, &proposal, ["against", "for"]).await;
    world.post("/votes").json(&first).send().await.ok(201);
    world.post("/votes").json(&other).send().await.problem(409, "already_voted");
    // Ballots remain valid after their voter's key is replaced.
    rotate(&world, 2, 22).await;
    rotate(&world, 1, 11).await;
    world.cast(3, &proposal, "abstain").await;
    world.cast(4, &proposal, "for").await;
    world.cast(5, &proposal, "for").await;
    let certificate = world.certify(2);

    // The next epoch begins, and its committee signs the checkpoint.
    let added = change(&world, json!({"remove": {"name": "v0"}})).await;
    let claims = world.vote(1, &added, "for").await;
    world.post("/votes").json(&ballot(11, &claims)).send().await.ok(201);
    let claims = world.vote(2, &added, "for").await;
    world.post("/votes").json(&ballot(22, &claims)).send().await.ok(201);
    for n in 3..=5 {
        world.cast(n, &added, "for").await;
    }
    world.certify(3);

    let path = format!("/proposals/{proposal}/bundle");
    let without = read(&world, &path).await;
    let statement = verify(&without, world.cluster_id());
    assert_eq!(statement.outcome, Outcome::Approved);
    assert_eq!(statement.ballots_count, 5);
    assert_eq!(without.certificate, certificate);
    // Without a checkpoint, the bundle does not need the change of the committee after the certificate.
    assert_eq!(without.committee_changes.len(), 1);
    let why = without.checkpoint_missing.as_deref().unwrap();
    assert!(why.contains("no seat"), "{why}");
    assert_eq!(without.evidence.len(), 1);
    assert_eq!(without.evidence[0].ballot, 2);
    assert!(without.ballots.iter().all(|ballot| ballot.justification.is_none()));

    let earlier = world.checkpoint(3);
    world.seat(1, Some(earlier));
    let justified = read(&world, &format!("{path}?justifications=true")).await;
    verify(&justified, world.cluster_id());
    assert!(justified.checkpoint.is_some());
    let texts: Vec<_> = justified.ballots.iter().map(|b| b.justification.as_deref()).collect();
    assert_eq!(texts, [Some("Because."), None, None, None, None]);
}

/// A checkpoint can be signed by a much later committee than the certificate.
#[tokio::test]
async fn a_bundle_proves_all_committees_up_to_its_checkpoint() {
    let world = ApiWorld::with_committee(4, 1).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 1).await;
    world.certify(1);
    for (ordinal, seat) in [(2, 4), (3, 5)] {
        let name = format!("v{seat}");
        let key = jwk(VALIDATOR + seat);
        let added = change(&world, json!({"add": {"name": name, "public_key": key}})).await;
        world.approve(&added, 1).await;
        world.certify(ordinal);
    }
    world.seat(2, Some(world.checkpoint(4)));
    let bundle = read(&world, &format!("/proposals/{proposal}/bundle")).await;
    assert_eq!(verify(&bundle, world.cluster_id()).ordinal.0, 1);
    assert_eq!(bundle.committee_changes.len(), 2);
}

#[tokio::test]
async fn a_bundle_says_why_it_has_no_checkpoint() {
    let world = ApiWorld::with_committee(4, 1).await;
    let early = world.checkpoint(1);
    let proposal = world.propose().await;
    world.approve(&proposal, 1).await;
    world.certify(1);
    let fits = world.checkpoint(1);
    let path = format!("/proposals/{proposal}/bundle");
    let why = async |note: Option<String>| {
        world.seat(0, note);
        let bundle = read(&world, &path).await;
        verify(&bundle, world.cluster_id());
        bundle.checkpoint_missing.unwrap_or_default()
    };
    assert_eq!(why(Some(fits.clone())).await, "");
    for (note, expected) in [
        (None, "signed no checkpoint yet"),
        (Some(early), "after the next checkpoint"),
        (Some("no note".to_owned()), "signed no checkpoint yet"),
        (Some(fits.replace("\n6\n", "\n999\n")), "more than this node has applied"),
        (Some(fits.replace("\n6\n", "\n4\n")), "the nodes' ledgers differ"),
        (Some(fits.replace("epoch 0", "epoch 9")), "more than this node has applied"),
    ] {
        let why = why(note.clone()).await;
        assert!(why.contains(expected), "{note:?}: {why}");
    }
}

#[tokio::test]
async fn proposals_without_votes_have_a_bundle() {
    let world = ApiWorld::with_committee(4, 2).await;
    let draft = world.propose_with(json!({})).await;
    world.take(&draft, Step::Cancel).await.ok(200);
    world.certify(1);
    let bundle = read(&world, &format!("/proposals/{draft}/bundle")).await;
    let statement = verify(&bundle, world.cluster_id());
    assert_eq!(statement.outcome, Outcome::Cancelled);
    assert!(bundle.terms.is_none());

    let open = world.propose().await;
    world.take(&open, Step::Cancel).await.ok(200);
    world.certify(2);
    let bundle = read(&world, &format!("/proposals/{open}/bundle")).await;
    verify(&bundle, world.cluster_id());
    assert_eq!((bundle.electorate.len(), bundle.ballots.len()), (2, 0));
}

/// A bundle with more ballots than fit in one piece or in one page of the tables.
#[tokio::test]
async fn a_bundle_in_several_pieces_is_complete() {
    const VOTERS: u32 = 900;
    let world = ApiWorld::with_committee(4, 0).await;
    let all: Vec<u32> = (1..=VOTERS).collect();
    for some in all.chunks(BATCH_MAX) {
        world.register_all(some.iter().map(|n| world.attested(*n)).collect());
    }
    let proposal = world.propose().await;
    let claims = world.vote(1, &proposal, "for").await;
    for some in all.chunks(BATCH_MAX) {
        let ballots = some.iter().map(|n| {
            let mut claims = claims.clone();
            claims.sub = id(*n).into();
            claims.jti = format!("{n}");
            let justification = "x".repeat(2_000);
            claims.justification_sha256 = Some(Digest::of(&justification));
            Ballot { jws: jws::sign(Typ::VOTE, &secret(*n), &claims).unwrap(), justification: Some(justification) }
        });
        world.node.apply(Entry {
            principal: Principal::Voters,
            request: None,
            command: Command::Cast(ballots.collect()),
        });
    }
    world.certify(1);
    let path = format!("/proposals/{proposal}/bundle?justifications=true");
    let bundle = read(&world, &path).await;
    let statement = verify(&bundle, world.cluster_id());
    assert_eq!(statement.ballots_count, u64::from(VOTERS));
    let ballots = bundle.ballots.iter().zip(&all);
    for (ballot, n) in ballots {
        assert_eq!(CheckedBallot::parse(&ballot.jws).unwrap().voter, id(*n));
        assert!(ballot.justification.is_some());
    }
    // With the next entry, the ledger notices that all voters gave the same justification. This evidence is not
    // certified.
    world.propose().await;
    let found = world.read(&format!("/proposals/{proposal}/evidence")).await;
    assert_eq!(found["evidence"][0]["kind"], "shared_justification");
    assert!(read(&world, &path).await == bundle, "the bundle changed after its certificate was recorded");
}

/// If the node's state is older than at the beginning of the bundle, the answer is cut short. Nobody can mistake it for
/// a complete bundle.
#[tokio::test]
async fn an_interrupted_bundle_is_not_valid_json() {
    let world = ApiWorld::with_committee(4, 1).await;
    world.node.fall_behind();
    let proposal = world.propose().await;
    world.approve(&proposal, 1).await;
    world.certify(1);
    let path = format!("{}/proposals/{proposal}/bundle", crate::support::client::BASE);
    let request = format!("GET {path} HTTP/1.1\r\nhost: aegis\r\nconnection: close\r\n\r\n");
    let answer = crate::support::client::raw(world.address, request.as_bytes()).await;
    // Both the JSON text and the chunked encoding are incomplete.
    assert!(!answer.contains("\"evidence\""), "{answer}");
    assert!(!answer.ends_with("0\r\n\r\n"), "{answer}");
}

/// The format is strict: repeated, additional and misspelled fields are refused.
#[tokio::test]
async fn bundles_with_wrong_members_are_refused() {
    let world = ApiWorld::with_committee(4, 1).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 1).await;
    world.certify(1);
    let reply = world.get(&format!("/proposals/{proposal}/bundle")).send().await;
    let whole = reply.json();
    let text = String::from_utf8(reply.body.to_vec()).unwrap();
    for (altered, expected) in [
        (text.replacen('{', "{\"more\":1,", 1), "unknown field"),
        (text.replacen('{', "{\"version\":\"1\",", 1), "version"),
        (text.replace("\"version\":\"1\"", "\"version\":1"), "expected"),
        (text.replace("\"round\":\"1\"", "\"round\":\"01\""), "number"),
        (text.replace("\"round\":\"1\"", "\"round\":\"4294967296\""), "number"),
        (text.replace("\"evidence\":[]", "\"evidence\":[[]]"), "an object"),
        (text.replace("\"tie\":\"reject\"", "\"tie\":\"other\""), "reject"),
        (text[..text.len() - 1].to_owned(), "expected"),
    ] {
        assert_ne!(altered, text);
        let Err(BundleTextError::Json(error)) = Bundle::parse(altered.as_bytes()) else {
            panic!("{expected}");
        };
        assert!(error.to_string().contains(expected), "{expected}: {error}");
    }
    let mut newer = whole.clone();
    newer["version"] = json!("2");
    let newer = Bundle::parse(newer.to_string().as_bytes());
    assert_eq!(newer, Err(BundleTextError::Version { found: 2 }));
    // Null does not count as absent, and required fields must exist.
    let terms = whole["terms"].as_object().unwrap();
    let members = whole.as_object().unwrap().keys().chain(terms.keys());
    let missed: BTreeMap<&String, bool> = members
        .map(|name| {
            let mut without = whole.clone();
            without.as_object_mut().unwrap().remove(name);
            if let Some(terms) = without.get_mut("terms") {
                terms.as_object_mut().unwrap().remove(name);
            }
            (name, Bundle::parse(without.to_string().as_bytes()).is_err())
        })
        .collect();
    for (name, is_missed) in missed {
        let optional = name == "checkpoint_missing" || name == "terms";
        assert_eq!(is_missed, !optional, "{name}");
    }
    let mut null = whole;
    null["checkpoint"] = json!(null);
    assert!(Bundle::parse(null.to_string().as_bytes()).is_err());
}

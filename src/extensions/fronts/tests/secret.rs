//! Secret votes: what voters read before they encrypt a ballot, and what everybody reads afterwards.

use std::collections::BTreeMap;

use aegis_answers::proposals::KeyCertificateBody;
use aegis_crypto::claims::{BallotAnswer, VoteClaims};
use aegis_crypto::secret::{BallotContext, ChoiceRule, EncryptedBallot, KeySecret, PartialDecryption};
use aegis_crypto::{Committee, Digest, SeatNo, Signatures, Typ, jws};
use aegis_ledger::*;
use serde_json::{Value, json};

use crate::support::world::*;

const SEATS: u32 = 4;
const VOTERS: u32 = 5;

/// What the seats keep secret: for each seat and joint key one secret.
type SeatSecrets = BTreeMap<(SeatNo, JointKeyId), KeySecret>;

/// Returns the command that an honest seat submits for its task.
fn command_of(seat: u32, task: &SeatTask, secrets: &mut SeatSecrets) -> Command {
    let (no, id) = (task.seat, &task.key);
    let step = match &task.action {
        SeatAction::Announce { threshold } => {
            let secret = KeySecret::generate().unwrap();
            let announcement = secret.announce(&id.context(), *threshold);
            secrets.insert((no, *id), secret);
            JointKeyStep::Announce(announcement)
        }
        SeatAction::Deal { setup } => {
            let deal = aegis_crypto::secret::Deal::new(setup, no, &secrets[&(no, *id)]);
            JointKeyStep::Deal(deal.unwrap())
        }
        SeatAction::CheckShares { record, .. } => JointKeyStep::Confirm(*record),
        SeatAction::AskForShare => JointKeyStep::AskForShare,
        SeatAction::Reshare { .. } => panic!("no key in use lacks a share"),
        SeatAction::Decrypt { proposal, shares, sums, context } => {
            let share = shares.share(no, &secrets[&(no, *id)]).unwrap();
            let partial_decryption = PartialDecryption::new(&share, sums, context).unwrap();
            return Command::Decrypt { proposal: *proposal, partial_decryption: Box::new(partial_decryption) };
        }
    };
    let message = JointKeyMessage::sign(id, no, step, &secret(VALIDATOR + seat));
    Command::JointKey(Box::new(message))
}

impl ApiWorld {
    fn run(&self, command: Command) {
        let answer = self.node.apply(Entry { principal: Principal::System, request: None, command });
        assert!(answer.outcome.is_ok(), "{answer:?}");
    }

    /// Lets all seats carry out their tasks until none has any.
    fn let_seats_work(&self, secrets: &mut SeatSecrets) {
        loop {
            let mut is_idle = true;
            for seat in 0..SEATS {
                let key = secret(VALIDATOR + seat).public();
                let tasks = query::seat_tasks(&self.node.tables(), &self.node.genesis, &key, &[]);
                if let Some(task) = tasks.unwrap().first() {
                    self.run(command_of(seat, task, secrets));
                    is_idle = false;
                }
            }
            if is_idle {
                return;
            }
        }
    }

    /// A cluster that allows secret votes and has joint keys.
    async fn with_secret_votes() -> (Self, SeatSecrets) {
        let world = Self::with_committee(SEATS, VOTERS).await;
        let change = json!({
            "type": "configuration_change", "content": {"experiments.secret_ballots": true}, "open": true,
        });
        let id = world.propose_with(change).await;
        world.approve(&id, VOTERS).await;
        world.certify(1);
        for _ in 0..3 {
            world.node.advance(5 * 86_400_000);
            world.run(Command::Tick);
        }
        let mut secrets = SeatSecrets::new();
        world.let_seats_work(&mut secrets);
        (world, secrets)
    }

    /// Encrypts a choice with nothing but the answer of `GET /secret-ballot`, and signs it.
    async fn encrypted(&self, n: u32, proposal: &str, choice: &str) -> Value {
        let path = format!("/proposals/{proposal}/secret-ballot");
        let voting = self.read(&path).await;
        let ballot = &voting["ballot"];
        let digest = |name: &str| -> Digest { ballot[name].as_str().unwrap().parse().unwrap() };
        let round = serde_json::from_value(ballot["round"].clone()).unwrap();
        let voter = id(n);
        let context = BallotContext {
            cluster: digest("aud"),
            proposal: proposal.parse::<ProposalNo>().unwrap().0,
            voting_digest: digest("digest"),
            round,
            voter: voter.as_str(),
            key: serde_json::from_value(voting["joint_key"].clone()).unwrap(),
        };
        let options = voting["options"].as_array().unwrap();
        let choices: Vec<_> = options.iter().map(|option| option == choice).collect();
        assert_eq!(voting["rule"], "exactly_one");
        let encrypted = EncryptedBallot::encrypt(&context, ChoiceRule::ExactlyOne, &choices);
        let claims = VoteClaims {
            aud: digest("aud"),
            sub: voter.to_string(),
            proposal: proposal.to_owned(),
            digest: digest("digest"),
            round,
            said: BallotAnswer::Encrypted(encrypted.unwrap()),
            confidence: "1".to_owned(),
            justification_sha256: None,
            jti: format!("{n}-{proposal}"),
            iat: self.node.now_s(),
            exp: None,
            seq: Some(1),
        };
        let signature = jws::sign(Typ::VOTE, &secret(n), &claims).unwrap();
        json!({"proposal_id": proposal, "signature": signature})
    }
}

#[tokio::test]
async fn nobody_can_comment_during_a_secret_vote() {
    let (world, _) = ApiWorld::with_secret_votes().await;
    let token = world.token("a1").await;
    let id = world.propose_with(json!({"open": true, "secret": true})).await;
    let thread = format!("/proposals/{id}/comments");
    let shown = world.get(&thread).token(&token).send().await.ok(200);
    assert_eq!(shown["state"], "paused");
    let comment = json!({"text": "I voted for it"});
    let request = world.post(&thread).token(&token).json(&comment);
    request.send().await.problem(409, "thread_read_only");
}

#[tokio::test]
async fn a_secret_vote_shows_who_voted_and_then_only_the_count() {
    let (world, mut secrets) = ApiWorld::with_secret_votes().await;
    let id = world.propose_with(json!({"open": true, "secret": true})).await;
    let path = format!("/proposals/{id}");
    let proposal = world.read(&path).await;
    assert_eq!(proposal["metadata"], json!({"aegis": {"results": "secret"}}));
    assert_eq!((&proposal["secret"], &proposal["hidden"]), (&json!(true), &json!(true)));

    for (n, choice) in (1..).zip(["for", "for", "against", "for", "abstain"]) {
        let body = world.encrypted(n, &id, choice).await;
        let recorded = world.post("/votes").json(&body).send().await.ok(201);
        let vote = recorded["vote_id"].as_str().unwrap().to_owned();
        let shown = world.read(&format!("/votes/{vote}")).await;
        assert_eq!(shown["voter"], format!("a{n}"));
        let encrypted: EncryptedBallot = serde_json::from_value(shown["encrypted"].clone()).unwrap();
        assert!(shown["long_code"] == encrypted.code() && shown.get("vote").is_none());
        assert_eq!(shown["code"], encrypted.short_code());
        let again = world.post("/votes").json(&body).send().await.ok(200);
        assert_eq!(again["vote_id"], vote);
    }
    let during = world.read(&format!("{path}/results")).await;
    assert_eq!((&during["secret"], &during["results"]["total_votes"]), (&json!(true), &json!(5)));
    assert_eq!(during["results"]["breakdown"]["for"], 0);
    let round = world.read(&path).await["secret_round"].take();
    assert_eq!(round["stage"], "sealed");
    assert_eq!(round["waits_for"].as_array().unwrap().len(), 4);
    assert!(during["notice"].as_str().unwrap().contains("not yet reviewed"));

    world.certify(2);
    world.let_seats_work(&mut secrets);
    for proof in ["certificate", "bundle"] {
        let reply = world.get(&format!("{path}/{proof}")).send().await;
        reply.problem(404, "not_certified");
    }
    world.certify(3);
    let after = world.read(&format!("{path}/results")).await;
    assert_eq!(after["results"]["status"], "approved");
    assert_eq!(after["results"]["breakdown"], json!({"for": 3, "against": 1, "abstain": 1}));
    assert_eq!((&after["secret"], &after["hidden"]), (&json!(true), &json!(false)));
    assert!(world.read(&path).await.get("secret_round").is_none());
    let form = format!("{path}/secret-ballot");
    world.get(&form).send().await.problem(409, "voting_closed");
    world.read(&format!("{form}?ended=true")).await;
    let votes = world.read(&format!("{path}/votes")).await;
    for vote in votes["votes"].as_array().unwrap() {
        assert!(vote.get("vote").is_none());
        assert!(vote["encrypted"].as_str().unwrap().len() > 700);
    }
    for page in [format!("/{id}"), format!("/{id}/votes")] {
        let (status, html) = crate::pages::page(&world, &page, "").await;
        assert!(status == 200 && !html.contains("Who voted how"), "{html}");
    }
    let bundle = world.read(&format!("{path}/bundle")).await;
    let decryption = &bundle["decryption"];
    assert_eq!(decryption["shares"]["key"], bundle["terms"]["joint_key"]);
    assert_eq!(decryption["partial_decryptions"].as_array().unwrap().len(), 3);
    let keys = world.read("/committee").await["joint_keys"].take();
    assert_eq!(keys, json!({"ready": 2, "in_use": 0, "lacking_shares": 0}));
    let influence = world.read("/analysis/tipped?agents=a1,a2").await["influence"].take();
    assert_eq!(influence, json!({"tipped": [], "secret": [id]}));
}

#[tokio::test]
async fn a_ballot_with_an_invalid_proof_never_reaches_the_log() {
    let (world, _) = ApiWorld::with_secret_votes().await;
    let id = world.propose_with(json!({"open": true, "secret": true})).await;
    let mut body = world.encrypted(1, &id, "for").await;
    let payload = body["signature"].as_str().unwrap();
    let claims = CheckedBallot::parse(payload).unwrap();
    let copied = VoteClaims {
        aud: claims.cluster_id,
        sub: "a2".to_owned(),
        proposal: id.clone(),
        digest: claims.digest,
        round: claims.round,
        said: claims.said,
        confidence: "1".to_owned(),
        justification_sha256: None,
        jti: "copied".to_owned(),
        iat: claims.iat,
        exp: None,
        seq: None,
    };
    body["signature"] = json!(jws::sign(Typ::VOTE, &secret(2), &copied).unwrap());
    let entries = || query::core(&world.node.tables()).unwrap().audit_entries;
    let before = entries();
    let detail = world.post("/votes").json(&body).send().await.problem(422, "invalid_field");
    assert!(detail.contains("not valid for this voter"), "{detail}");
    assert_eq!(entries(), before);
}

#[tokio::test]
async fn programs_that_cannot_encrypt_get_nothing_to_sign() {
    let (world, _) = ApiWorld::with_secret_votes().await;
    let id = world.propose_with(json!({"open": true, "secret": true})).await;
    for part in ["ballot", "voting"] {
        let reply = world.get(&format!("/proposals/{id}/{part}")).send().await;
        let detail = reply.problem(409, "secret_vote");
        assert_eq!(detail, "This vote is secret. Update aegis to take part.", "{part}");
    }
    let mut body = world.encrypted(1, &id, "for").await;
    body["vote"] = json!("for");
    let reply = world.post("/votes").json(&body).send().await;
    let detail = reply.problem(422, "invalid_field");
    assert!(detail.contains("leave out the choice"), "{detail}");

    let open = world.propose().await;
    let reply = world.get(&format!("/proposals/{open}/secret-ballot")).send().await;
    let detail = reply.problem(409, "not_secret");
    assert!(detail.contains("/voting"), "{detail}");
}

#[tokio::test]
async fn the_committee_has_signed_the_key_of_a_secret_vote() {
    let (world, _) = ApiWorld::with_secret_votes().await;
    let id = world.propose_with(json!({"open": true, "secret": true})).await;
    let voting = world.read(&format!("/proposals/{id}/secret-ballot")).await;
    assert_eq!(voting["terms"]["joint_key"], voting["joint_key"]);
    let terms: Terms = serde_json::from_value(voting["terms"].clone()).unwrap();
    let text = Digest::of(voting["document"].as_str().unwrap());
    assert_eq!(terms.voting_digest(text).to_string(), voting["ballot"]["digest"].as_str().unwrap());
    let body: KeyCertificateBody = serde_json::from_value(voting["key_certificate"].clone()).unwrap();
    let certificate = body.clone().certificate().unwrap();
    assert_eq!(certificate.record.key(), terms.joint_key.unwrap());
    let committee: &Committee = world.node.genesis.committee().unwrap();
    let signatures = Signatures::default();
    assert_eq!(certificate.verify(world.cluster_id(), committee, &signatures), Ok(()));
    let other = certificate.verify(Digest::ZERO, committee, &signatures);
    assert!(matches!(other, Err(KeyCertificateError::Cluster { .. })));

    let mut short = body;
    short.confirmations.insert(SeatNo(0), "00".to_owned());
    assert_eq!(short.certificate(), None);
}

#[tokio::test]
async fn a_vote_is_secret_only_where_that_is_possible() {
    let world = ApiWorld::new().await;
    world.register(1);
    let secret = document(json!({"secret": true}));
    let reply = world.admin("/proposals", &secret).await;
    let detail = reply.problem(422, "invalid_field");
    assert!(detail.contains("experiments.secret_ballots"), "{detail}");
    for (metadata, field) in
        [(json!({"aegis": {"results": "at_end"}}), "metadata.aegis.results"), (json!({"aegis": 1}), "metadata.aegis")]
    {
        let document = document(json!({"secret": true, "metadata": metadata}));
        let reply = world.admin("/proposals", &document).await;
        let detail = reply.problem(422, "invalid_field");
        assert!(detail.contains(field), "{detail}");
    }
    let public = world.propose_with(json!({"secret": false})).await;
    let public = world.read(&format!("/proposals/{public}")).await;
    assert_eq!((&public["secret"], public.get("metadata")), (&json!(false), None));
}

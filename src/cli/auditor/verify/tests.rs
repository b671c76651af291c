//! Verifies bundles and certificates that these tests create and sign: first unchanged, then with each part altered.
//!
//! These tests compute the ledger's hashes independently, from their documentation. So they also test the ledger's
//! code.

mod anchors;
mod decision_files;
mod encodings;
mod forks;
mod judges;
mod large;
mod made;
mod verdicts;

use std::collections::BTreeMap;
use std::io::Write as _;
use std::os::fd::AsRawFd as _;
use std::thread;

use aegis_answers::bundle::{
    Bundle, BundleAuditEntry, BundleBallot, BundleCheckpoint, BundleElector, BundleEvidence, BundleKey, BundleOmission,
};
use aegis_crypto::claims::{AgentType, RegistrationClaims, VoteClaims};
use aegis_crypto::merkle::{Frontier, leaf_hash, node_hash};
use aegis_crypto::note::{CheckpointBody, Note, NoteKey, signed_text};
use aegis_crypto::{Certificate, Committee, Digest, Hasher, Jwk, NumberText, SeatNo, SecretKey, Typ, certificate, jws};
use aegis_ledger::{
    AuditEntry, Category, Choice, ClosingRecord, EvidenceKind, FrozenTerms, FullResult, Genesis, GenesisDocument,
    GenesisSeat, LedgerTime, Level, LogIndex, NextCommittee, Ordinal, Outcome, Policy, Ppb, ProposalNo, Record as _,
    Recount, RecountTerms, Recounted, SeatRecord, SignedBallot, Statement, Tally, VotingTerms, initial_policies_digest,
    objections_digest,
};
use tempfile::TempDir;

use crate::terminal::failure::Exit;
use crate::tests::aegis;

const REGISTRAR: u8 = 200;
const SEATS: u8 = 100;
const CLOSED_AT: LedgerTime = LedgerTime(1_800_000_060_000);
const OPENED_AT: LedgerTime = LedgerTime(1_800_000_000_000);
const DEADLINE: LedgerTime = LedgerTime(1_800_000_057_000);
const NO: ProposalNo = ProposalNo(7);
const CREDITS: u32 = 100;

fn secret(seed: u8) -> SecretKey {
    SecretKey::from_seed(&[seed; 32])
}

fn jwk(seed: u8) -> Jwk {
    secret(seed).public().into()
}

pub(crate) fn genesis(seats: u8) -> Genesis {
    let document = GenesisDocument {
        rules: None,
        deciders: std::collections::BTreeSet::new(),
        version: Genesis::VERSION,
        name: "trial".into(),
        created_at: "2027-01-01T00:00:00Z".into(),
        nonce: Digest::of("nonce"),
        registrar: jwk(REGISTRAR),
        administrators: vec![jwk(REGISTRAR + 1)],
        policies: initial_policies_digest(),
        committee: (0..seats)
            .map(|seat| GenesisSeat {
                seat: seat.into(),
                name: format!("node-{}", seat + 1),
                public_key: jwk(SEATS + seat),
            })
            .collect(),
    };
    Genesis::parse(serde_json::to_vec_pretty(&document).unwrap()).unwrap()
}

/// The seats with the keys of these seeds.
fn seats(seeds: &[u8]) -> Vec<SeatRecord> {
    let seats = seeds
        .iter()
        .map(|seed| SeatRecord { name: format!("node-{}", seed - SEATS + 1).parse().unwrap(), public_key: jwk(*seed) });
    seats.collect()
}

/// A certificate that a quorum has signed: the first seats of the committee.
fn certify(epoch: u64, seeds: &[u8], statement: &Statement) -> String {
    let keys = seeds.iter().map(|seed| secret(*seed).public()).collect();
    let committee = Committee::new(epoch, keys).unwrap();
    let (text, sequence) = (statement.to_canonical(), statement.ordinal.0);
    let signed = certificate::signed_bytes(epoch, 0, sequence, &text);
    let signatures: BTreeMap<_, _> =
        seeds.iter().zip(0..).map(|(seed, seat)| (SeatNo(seat), secret(*seed).sign(&signed))).collect();
    let certificate = Certificate::assemble(&committee, 0, sequence, text, signatures).unwrap();
    certificate.to_envelope(&committee)
}

/// A statement about a closing without ballots.
fn statement(genesis: &Genesis, ordinal: u64) -> Statement {
    Statement {
        audit_entry: 2,
        audit_hash: Digest::of("entry"),
        ballots_count: 0,
        ballots_root: Digest::of([]),
        closed_at: CLOSED_AT,
        cluster: genesis.cluster_id(),
        evidence: Hasher::tagged("aegis/evidence/1").finish(),
        final_after: CLOSED_AT,
        incarnation: 0,
        index: LogIndex(9),
        next_committee: None,
        next_round: None,
        objections: None,
        ordinal: Ordinal(ordinal),
        outcome: Outcome::Cancelled,
        proposal: NO,
        proposal_digest: Digest::of(DOCUMENT),
        result: FullResult::new(&Tally::default(), None).digest(),
        round: 1,
        ruling: None,
        supersedes: None,
        version: Statement::VERSION,
        voting: None,
    }
}

const DOCUMENT: &str = r#"{"content":{},"description":"","title":"Lunch","type":"decision","voting_period_s":57}"#;

fn voter(number: u8) -> String {
    format!("a{number:03}")
}

fn key_of(genesis: &Genesis, number: u8) -> BundleKey {
    key_weighing(genesis, number, 1)
}

fn key_weighing(genesis: &Genesis, number: u8, weight: u64) -> BundleKey {
    attested(genesis, voter(number), &secret(number), weight)
}

/// A key with the statements that bind it to an agent.
fn attested(genesis: &Genesis, agent_id: String, key: &SecretKey, weight: u64) -> BundleKey {
    let claims = RegistrationClaims {
        aud: genesis.cluster_id(),
        agent_id,
        agent_type: AgentType::Human,
        weight: NumberText::from(weight),
        jwk: Jwk::from(key.public()),
        iat: None,
    };
    let sign = |key| Some(jws::sign(Typ::REGISTRATION, key, &claims).unwrap());
    BundleKey { public_key: key.public().into(), attestation: sign(&secret(REGISTRAR)), proof: sign(key) }
}

fn ballot(genesis: &Genesis, digest: Digest, number: u8, choice: Choice) -> String {
    let claims = VoteClaims {
        justification_sha256: (number == 1).then(|| Digest::of("hunger")),
        ..vote(genesis, digest, voter(number), choice)
    };
    jws::sign(Typ::VOTE, &secret(number), &claims).unwrap()
}

/// The claims of a ballot without a reason.
fn vote(genesis: &Genesis, digest: Digest, voter: String, choice: Choice) -> VoteClaims {
    VoteClaims {
        aud: genesis.cluster_id(),
        jti: format!("{voter}-{}", choice.as_str()),
        sub: voter,
        proposal: NO.to_string(),
        digest,
        round: 1,
        said: choice.as_str().into(),
        confidence: "1".into(),
        justification_sha256: None,
        iat: 1_800_000_010,
        exp: None,
        seq: Some(1),
    }
}

/// The terms of a vote among agents 1 to `electors`, each with power 1.
fn frozen(electors: u8) -> FrozenTerms {
    let policy = Policy::initial(Category::Standard);
    let mut tree = Frontier::default();
    for number in 1..=electors {
        let id = voter(number);
        let len = u64::try_from(id.len()).unwrap().to_be_bytes();
        let numbers = [1_000_000_000_u64, CREDITS.into(), 0].map(u64::to_be_bytes);
        tree.push_leaf(&[&len, id.as_bytes(), &numbers.concat()].concat());
    }
    let voting_digest = Hasher::tagged("aegis/voting/1")
        .digest(&Digest::of(DOCUMENT))
        .bytes(policy.to_canonical().as_bytes())
        .bytes(b"simple_majority")
        .bytes(b"0.501")
        .bytes(b"equal")
        .u64(1)
        .u64(0)
        .u64(0)
        .u64(0)
        .digest(&tree.root())
        .u64(DEADLINE.0)
        .finish();
    FrozenTerms {
        meeting: None,
        opened_at: OPENED_AT,
        deadline: DEADLINE,
        quorum_required: policy.quorum_of(electors.into(), None),
        method: policy.method,
        threshold: policy.threshold,
        power: policy.power,
        max_rounds: policy.max_rounds,
        critical: false,
        options: Vec::new(),
        budget: 0,
        policy,
        electorate_size: electors.into(),
        power_total: u128::from(electors) * 1_000_000_000,
        electorate_root: tree.root(),
        voting_digest,
        safeguards: None,
        tally_version: Level::LATEST.tally_version(),
        counting: aegis_ledger::CountingSettings::default(),
        joint_key: None,
    }
}

/// A valid bundle. Of five electors, three vote for, and one casts two contradicting ballots.
fn bundle() -> Bundle {
    let genesis = genesis(4);
    let frozen = frozen(5);
    let digest = frozen.voting_digest;
    let choices = [Choice::For, Choice::Against, Choice::For, Choice::For];
    let ballots: Vec<_> = (1..)
        .zip(choices)
        .map(|(number, choice)| BundleBallot {
            jws: ballot(&genesis, digest, number, choice),
            key: key_of(&genesis, number),
            justification: (number == 1).then(|| "hunger".to_owned()),
        })
        .collect();
    let evidence = vec![BundleEvidence {
        kind: EvidenceKind::Equivocation,
        agent: voter(2).parse().unwrap(),
        round: 1,
        ballot: 2,
        excludes: true,
        figure: 0,
        other: Some(ballot(&genesis, digest, 2, Choice::For)),
        key: Some(key_of(&genesis, 2)),
        time_ms: 1_800_000_020_000,
    }];
    let electorate: Vec<_> = (1..=5)
        .map(|number| BundleElector {
            id: voter(number).parse().unwrap(),
            power_ppb: Ppb::ONE.0,
            credits: CREDITS,
            delegate: None,
            ignored_delegate: None,
        })
        .collect();
    let terms = terms(&genesis, frozen);
    let electors = electorate.iter().map(BundleElector::elector);
    let mut recount = Recount::new(terms.clone(), electors).unwrap();
    for (ballot, number) in ballots.iter().zip(1..) {
        let signed = SignedBallot::parse(&ballot.jws).unwrap();
        recount.add(&signed, &secret(number).public()).unwrap();
    }
    let found = [evidence[0].record(NO)];
    let certified = Hasher::tagged("aegis/evidence/1")
        .bytes(b"equivocation")
        .bytes(voter(2).as_bytes())
        .u64(1)
        .u64(2)
        .u64(1)
        .u64(0)
        .bytes(evidence[0].other.as_ref().unwrap().as_bytes())
        .u64(1_800_000_020_000)
        .finish();
    Bundle { electorate, ballots, evidence, ..approved(&genesis, &terms, &recount.finish(&found), certified) }
}

/// The terms of the first round.
fn terms(genesis: &Genesis, frozen: FrozenTerms) -> RecountTerms {
    RecountTerms {
        cluster: genesis.cluster_id(),
        proposal: NO,
        proposal_digest: Digest::of(DOCUMENT),
        round: 1,
        round_of_series: 1,
        is_second: false,
        earlier_ballots: 0,
        frozen,
    }
}

/// The bundle of an approved proposal, still without its ballots, electors and evidence.
fn approved(genesis: &Genesis, terms: &RecountTerms, recounted: &Recounted, evidence: Digest) -> Bundle {
    let frozen = &terms.frozen;
    let mut statement = Statement {
        ballots_count: recounted.ballots_count,
        ballots_root: recounted.ballots_root,
        evidence,
        final_after: CLOSED_AT.plus_s(frozen.policy.appeal_window_s),
        outcome: Outcome::Approved,
        result: recounted.result().digest(),
        voting: Some(VotingTerms {
            digest: frozen.voting_digest,
            electorate_root: frozen.electorate_root,
            electorate_size: frozen.electorate_size,
        }),
        ..statement(genesis, 1)
    };
    let entry = entry(&statement, *recounted.tally());
    statement.audit_hash = entry.hash;
    Bundle {
        meeting: None,
        version: 1,
        certificate: certify(0, &[100, 101, 102, 103], &statement),
        document: DOCUMENT.into(),
        checkpoint: Some(published(genesis, entry.hash, 3)),
        audit_entry: entry.into(),
        checkpoint_missing: None,
        terms: Some(made::bundle_terms(terms)),
        ruling: None,
        decryption: None,
        departures: Vec::new(),
        author: None,
        omitted: Vec::new(),
        committee_changes: Vec::new(),
        electorate: Vec::new(),
        ballots: Vec::new(),
        evidence: Vec::new(),
        genesis: String::from_utf8(genesis.bytes().to_vec()).unwrap(),
    }
}

/// The audit entry of a closing with this tally.
fn entry(statement: &Statement, tally: Tally) -> AuditEntry {
    let closing = ClosingRecord {
        proposal: NO,
        round: 1,
        outcome: statement.outcome,
        at: CLOSED_AT,
        index: LogIndex(9),
        tally,
        result: statement.result,
        followed: false,
        ruling: None,
        ballots_root: statement.ballots_root,
        ballots: statement.ballots_count,
        evidence: statement.evidence,
        supersedes: None,
        audit_entry: 2,
    };
    chained(&closing)
}

/// The audit entry of a closing. It is the third entry of the log.
fn chained(closing: &ClosingRecord) -> AuditEntry {
    let record = closing.encode();
    let mut entry = AuditEntry {
        seq: 2,
        index: closing.index,
        time: closing.at,
        principal: "system".into(),
        kind: "closing".into(),
        payload: Hasher::tagged("aegis/closing/1").bytes(&record).finish(),
        outcome: closing.outcome.as_str().into(),
        previous: Digest::of("entry 1"),
        hash: Digest::ZERO,
    };
    entry.hash = entry.computed_hash();
    entry
}

/// A checkpoint of a log with three entries, signed by the first `signers` seats.
fn published(genesis: &Genesis, entry: Digest, signers: u8) -> BundleCheckpoint {
    let leaf = |hash: Digest| leaf_hash(hash.as_bytes());
    let before = node_hash(&leaf(Digest::of("entry 0")), &leaf(Digest::of("entry 1")));
    let root = node_hash(&before, &leaf(entry));
    let origin = format!("aegis/{}", genesis.cluster_id());
    let lines = ["incarnation 0", "epoch 0", "ordinal 1", &format!("chain {}", Digest::of("chain"))];
    let body = CheckpointBody::new(origin.clone(), 3, root, lines.map(str::to_owned).into());
    let body = body.unwrap();
    let signatures = (0..signers).map(|seat| {
        let key = secret(SEATS + seat);
        let name = format!("{origin}/node-{}", seat + 1);
        let note_key = NoteKey::new(name, key.public()).unwrap();
        note_key.line(&key.sign(&signed_text(&body)))
    });
    let note = Note::new(body.to_text(), signatures.collect()).unwrap();
    BundleCheckpoint { note: note.to_text(), proof: vec![before] }
}

/// A temporary folder with the genesis document and other test files.
struct VerifyFolder(TempDir);

impl VerifyFolder {
    fn new(genesis: &Genesis) -> Self {
        let folder = Self(tempfile::tempdir().unwrap());
        folder.put("genesis.json", genesis.bytes());
        folder
    }

    fn put(&self, name: &str, bytes: impl AsRef<[u8]>) -> String {
        let path = self.0.path().join(name);
        std::fs::write(&path, bytes).unwrap();
        path.to_str().unwrap().to_owned()
    }

    fn path(&self, name: &str) -> String {
        self.0.path().join(name).to_str().unwrap().to_owned()
    }
}

/// Verifies a bundle against the genesis document.
fn verify(bundle: &str) -> (Exit, String, String) {
    let folder = VerifyFolder::new(&genesis(4));
    let (file, genesis) = (folder.put("bundle", bundle), folder.path("genesis.json"));
    aegis(&["verify", "--bundle", &file, "--genesis", &genesis])
}

fn text(bundle: &Bundle) -> String {
    serde_json::to_string(bundle).unwrap()
}

#[test]
fn a_recount_of_a_bundle_prints_every_check() {
    let (exit, out, err) = verify(&text(&bundle()));
    assert_eq!((exit, err.as_str()), (Exit::Done, ""), "{out}");
    for line in [
        "ok   genesis: cluster ",
        "ok   epoch 0: a committee of 4: 3 must sign, tolerates 1 dishonest",
        "ok   certificate: 3 of 4 seats of epoch 0 (node-1, node-2, node-3), in view 0",
        "ok   document: ",
        "ok   terms: ",
        "ok   ballots: 4 signatures are valid",
        "ok   count: 3 for, 0 against, 0 abstain make it approved",
        "ok   evidence: 1, proven by the ballots themselves",
        "ok   audit entry: entry 2 records this closing",
        "ok   checkpoint: 3 entries under root ",
        "ok   inclusion: entry 2 is one of them",
        "ok   closing: the deadline had passed",
        "\nLunch\n  decision  approved\n  votes     3 for, 0 against, 0 abstained\n",
    ] {
        assert!(out.contains(line), "{line}: {out}");
    }
    assert!(!out.contains("on trust from the bundle"), "{out}");
}

/// A bundle that two seats contest, because it omits the ballot of the fifth elector.
fn contested() -> Bundle {
    let genesis = genesis(4);
    let jws = ballot(&genesis, frozen(5).voting_digest, 5, Choice::Against);
    let omitted = [1, 2].map(|seat| BundleOmission { seat, jws: jws.clone(), key: key_of(&genesis, 5) });
    let mut bundle = bundle();
    let certificate = Certificate::parse(bundle.certificate.as_bytes()).unwrap();
    let statement = Statement::parse(certificate.statement()).unwrap();
    let shown = omitted.iter().map(|one| (SeatNo(one.seat), one.jws.as_str()));
    let statement = statement.contested(objections_digest(shown));
    bundle.certificate = certify(0, &[100, 101, 102, 103], &statement);
    bundle.omitted = omitted.into();
    bundle
}

#[test]
fn the_omitted_ballots_of_a_contested_closing_are_checked() {
    let (exit, out, err) = verify(&text(&contested()));
    assert_eq!((exit, err.as_str()), (Exit::Done, ""), "{out}");
    for line in [
        "ok   omitted ballots: would have counted, as seats 1, 2 have shown",
        "ok   count: 3 for, 0 against, 0 abstain would make it approved, but it is contested",
        "decision  contested: the count omits ballots",
    ] {
        assert!(out.contains(line), "{line}: {out}");
    }
    type Altered = fn(&mut Bundle);
    let cases: [(&str, Altered); 4] = [
        ("another seat", |bundle| bundle.omitted[0].seat = 0),
        ("one less", |bundle| drop(bundle.omitted.pop())),
        ("one that counts", |bundle| {
            bundle.omitted[0].jws = bundle.ballots[0].jws.clone();
            bundle.omitted[0].key = bundle.ballots[0].key.clone();
        }),
        ("another's key", |bundle| {
            bundle.omitted[0].key = bundle.ballots[0].key.clone();
        }),
    ];
    for (name, alter) in cases {
        let mut altered = contested();
        alter(&mut altered);
        let (exit, out, _) = verify(&text(&altered));
        assert_eq!(exit, Exit::Negative, "{name}: {out}");
        assert_eq!(out.lines().last(), Some("FAIL omitted ballots"), "{name}");
    }
    // Without the omitted ballots, the bundle is still valid, and the output says that they are missing.
    let mut bare = contested();
    bare.omitted.clear();
    let (exit, out, _) = verify(&text(&bare));
    assert_eq!(exit, Exit::Done);
    assert!(out.contains("-    omitted ballots: the bundle does not contain"), "{out}");
    refused("omitted ballots", "is not contested", |bundle| {
        bundle.omitted = contested().omitted;
    });
}

#[test]
fn a_bundle_without_a_trusted_genesis_document_prints_a_warning() {
    let folder = VerifyFolder::new(&genesis(4));
    let file = folder.put("bundle", text(&bundle()));
    let (exit, out, _) = aegis(&["verify", "--bundle", &file]);
    assert_eq!(exit, Exit::Done);
    assert!(out.contains("taken on trust from the bundle"), "{out}");
    let cluster = genesis(4).cluster_id().to_string();
    let (exit, out, _) = aegis(&["verify", "--bundle", &file, "--cluster-id", &cluster]);
    assert_eq!(exit, Exit::Done);
    assert!(!out.contains("taken on trust from the bundle"), "{out}");
    let other = genesis(3).cluster_id().to_string();
    let (exit, _, err) = aegis(&["verify", "--bundle", &file, "--cluster-id", &other]);
    assert_eq!(exit, Exit::Negative);
    assert!(err.contains(&cluster) && err.contains(&other), "{err}");
}

#[test]
fn json_output_is_a_single_object() {
    let folder = VerifyFolder::new(&genesis(4));
    let file = folder.put("bundle", text(&bundle()));
    let words = ["-o", "json", "verify", "--bundle", &file];
    let read = |out: &str| serde_json::from_str::<serde_json::Value>(out).unwrap();
    let (exit, out, _) = aegis(&words);
    assert_eq!(exit, Exit::Done);
    let shown = read(&out);
    assert_eq!(shown["valid"], true);
    assert_eq!(shown["genesis_pinned"], false);
    assert_eq!(shown["statement"]["outcome"], "approved");
    assert_eq!(shown["checks"].as_array().unwrap().len(), 12);
    folder.put("bundle", text(&bundle()).replace("hunger", "thirst"));
    let (exit, out, err) = aegis(&words);
    assert_eq!(exit, Exit::Negative);
    let shown = read(&out);
    assert_eq!(shown["valid"], false);
    assert!(err.contains(shown["fault"].as_str().unwrap()), "{err}");
}

#[test]
fn evidence_without_an_effect_on_the_count_is_not_checked() {
    let mut bundle = bundle();
    let habit = BundleEvidence {
        kind: EvidenceKind::SharedJustification,
        excludes: false,
        figure: 3,
        other: None,
        key: None,
        ..bundle.evidence[0].clone()
    };
    bundle.evidence.push(habit);
    let (exit, out, err) = verify(&text(&bundle));
    assert_eq!(exit, Exit::Done, "{out}{err}");
    assert!(out.contains("ok   evidence: 1, proven"), "{out}");
}

#[test]
fn the_order_of_a_bundles_fields_does_not_matter() {
    let whole: BTreeMap<String, serde_json::Value> = serde_json::from_str(&text(&bundle())).unwrap();
    let sorted = serde_json::to_string(&whole).unwrap();
    assert!(sorted.starts_with(r#"{"audit_entry""#));
    let (exit, out, err) = verify(&sorted);
    assert_eq!(exit, Exit::Done, "{out}{err}");
}

#[test]
fn a_bundle_can_be_read_from_a_pipe() {
    let (reader, mut writer) = std::io::pipe().unwrap();
    let path = format!("/dev/fd/{}", reader.as_raw_fd());
    let writing = thread::spawn(move || writer.write_all(text(&bundle()).as_bytes()));
    let (exit, out, err) = aegis(&["verify", "--bundle", &path]);
    assert_eq!(exit, Exit::Done, "{out}{err}");
    writing.join().unwrap().unwrap();
}

/// Alters a bundle. The check of this name must fail, with an error that contains these words.
fn refused(check: &str, words: &str, alter: impl FnOnce(&mut Bundle)) {
    let mut altered = bundle();
    alter(&mut altered);
    assert_ne!(altered, bundle(), "{check}: nothing is altered");
    let (exit, out, err) = verify(&text(&altered));
    assert_eq!(exit, Exit::Negative, "{check}: {out}{err}");
    let last = out.lines().last().unwrap();
    assert_eq!(last, format!("FAIL {check}"), "{err}");
    assert!(err.contains(words), "{check}: {err}");
}

#[test]
fn each_altered_part_of_a_bundle_fails_a_check() {
    let genesis = genesis(4);
    let digest = frozen(5).voting_digest;
    refused("genesis", "cluster ", |bundle| {
        bundle.genesis = bundle.genesis.replace("trial", "other");
    });
    refused("certificate", "not a certificate of the committee", |bundle| {
        bundle.certificate = certify(0, &[110, 111, 112, 113], &statement(&genesis, 1));
    });
    refused("document", "document's digest", |bundle| {
        bundle.document = bundle.document.replace("Lunch", "Dinner");
    });
    refused("count", "has no terms", |bundle| bundle.terms = None);
    refused("terms", "quorum_required", |bundle| {
        bundle.terms.as_mut().unwrap().quorum_required = 3;
    });
    refused("terms", "round_of_series", |bundle| {
        bundle.terms.as_mut().unwrap().round_of_series = 2;
    });
    refused("terms", "voting_digest", |bundle| {
        bundle.terms.as_mut().unwrap().policy.version = 2;
    });
    refused("terms", "voting_digest", |bundle| {
        bundle.terms.as_mut().unwrap().deadline_ms += 1;
    });
    refused("terms", "electorate_size", |bundle| {
        bundle.electorate.pop();
    });
    refused("terms", "power_total", |bundle| {
        bundle.electorate[0].power_ppb += 1;
    });
    refused("terms", "is out of order or occurs twice", |bundle| {
        bundle.electorate.swap(0, 1);
    });
    refused("ballots", "the key of a003 is not shown", |bundle| {
        bundle.ballots[2].key.attestation = bundle.ballots[2].key.proof.clone();
    });
    refused("ballots", "there is no attestation", |bundle| {
        bundle.ballots[2].key.attestation = None;
    });
    refused("ballots", "the attestation has a002 as its `agent_id`, expected a003", |bundle| {
        bundle.ballots[2].key = bundle.ballots[1].key.clone();
    });
    refused("ballots", "ballot 3 does not count", |bundle| {
        let jws = &mut bundle.ballots[2].jws;
        let (rest, signature) = jws.rsplit_once('.').unwrap();
        let first = if signature.starts_with('A') { "B" } else { "A" };
        *jws = format!("{rest}.{first}{}", &signature[1..]);
    });
    refused("ballots", "a001 has a ballot already", |bundle| {
        bundle.ballots[2] = bundle.ballots[0].clone();
    });
    refused("ballots", "`digest`", |bundle| {
        bundle.ballots[2].jws = ballot(&genesis, Digest::of("other"), 3, Choice::For);
    });
    refused("ballots", "justification", |bundle| {
        bundle.ballots[0].justification = Some("thirst".into());
    });
    refused("count", "ballots_count", |bundle| {
        bundle.ballots.pop();
    });
    refused("count", "ballots_root", |bundle| bundle.ballots.swap(2, 3));
    refused("count", "ballots_root", |bundle| {
        bundle.ballots[2].jws = ballot(&genesis, digest, 3, Choice::Against);
    });
    refused("count", "as its result", |bundle| bundle.evidence.clear());
    refused("count", "as its evidence", |bundle| {
        bundle.evidence[0].time_ms += 1;
    });
    refused("evidence", "both ballots say the same", |bundle| {
        bundle.evidence[0].other = Some(bundle.ballots[1].jws.clone());
    });
    refused("evidence", "is not valid: there is no ballot 9", |bundle| {
        bundle.evidence[0].ballot = 9;
    });
    let entry = |alter: fn(&mut BundleAuditEntry)| move |bundle: &mut Bundle| alter(&mut bundle.audit_entry);
    refused("audit entry", "entry's number is 3", entry(|entry| entry.seq = 3));
    refused("audit entry", "entry's payload", entry(|entry| entry.payload = Digest::ZERO));
    refused("audit entry", "hash of the entry's content", entry(|entry| entry.previous = Digest::ZERO));
    refused("checkpoint", "2 seats of epoch 0 have signed it, but a quorum is 3", |bundle| {
        let hash = bundle.audit_entry.hash;
        bundle.checkpoint = Some(published(&genesis, hash, 2));
    });
    refused("checkpoint", "signatures are not valid", |bundle| {
        let note = &mut bundle.checkpoint.as_mut().unwrap().note;
        *note = note.replace("\nordinal 1\n", "\nordinal 2\n");
    });
    refused("checkpoint", "its origin is", |bundle| {
        let note = &mut bundle.checkpoint.as_mut().unwrap().note;
        *note = note.replacen("aegis/", "aegis.", 1);
    });
    refused("inclusion", "the proof leads to the root", |bundle| {
        bundle.checkpoint.as_mut().unwrap().proof[0] = Digest::ZERO;
    });
}

#[test]
fn a_malformed_bundle_and_an_unreadable_file_have_different_errors() {
    for (bundle, expected) in [
        ("{}", "missing field `version`"),
        ("[", "is not a bundle"),
        (&text(&bundle()).replacen(r#""version":"1""#, r#""version":"2""#, 1), "version 2"),
        (&text(&bundle()).replacen('{', r#"{"extra":1,"#, 1), "(/extra): unknown field"),
        (&format!("{} 1", text(&bundle())), "trailing characters"),
        (&text(&bundle()).replacen('{', r#"{"ballots":[],"#, 1), "the member occurs twice"),
        (&text(&bundle()).replacen(r#""credits":"100""#, r#""credits":100"#, 1), "(/electorate/0/credits): expected"),
        (
            &text(&bundle()).replacen(r#""figure":"0""#, r#""figure":"00""#, 1),
            "(/evidence/0/figure): expected a number as a decimal string",
        ),
    ] {
        let (exit, out, err) = verify(bundle);
        assert_eq!(exit, Exit::Negative, "{out}{err}");
        assert!(err.contains(expected), "{expected}: {err}");
    }
    let (exit, ..) = aegis(&["verify", "--bundle", "/nonexistent"]);
    assert_eq!(exit, Exit::Failed);
}

/// The bundle of a proposal that was cancelled before voting opened.
fn cancelled() -> Bundle {
    let genesis = genesis(4);
    let mut statement = statement(&genesis, 1);
    let entry = entry(&statement, Tally::default());
    statement.audit_hash = entry.hash;
    Bundle {
        certificate: certify(0, &[100, 101, 102, 103], &statement),
        checkpoint: None,
        checkpoint_missing: Some("none yet".into()),
        audit_entry: entry.into(),
        terms: None,
        electorate: Vec::new(),
        ballots: Vec::new(),
        evidence: Vec::new(),
        ..bundle()
    }
}

#[test]
fn a_proposal_cancelled_before_voting_has_no_count() {
    let (exit, out, err) = verify(&text(&cancelled()));
    assert_eq!(exit, Exit::Done, "{out}{err}");
    assert!(out.contains("ok   count: voting never opened"), "{out}");
    assert!(out.contains("-    checkpoint: the bundle has none (none yet)"), "{out}");
    let with_ballots = Bundle { ballots: bundle().ballots, ..cancelled() };
    let (exit, _, err) = verify(&text(&with_ballots));
    assert_eq!(exit, Exit::Negative);
    assert!(err.contains("voting never opened, but the bundle has ballots"), "{err}");
}

#[test]
fn a_certificate_is_verified_with_only_the_genesis_document() {
    let genesis = genesis(4);
    let folder = VerifyFolder::new(&genesis);
    let path = folder.path("genesis.json");
    let whole = certify(0, &[100, 101, 102, 103], &statement(&genesis, 1));
    let verify = |envelope: &str| {
        let file = folder.put("certificate", envelope);
        aegis(&["verify", &file, "--genesis", &path])
    };
    // A line end that a shell adds is ignored.
    for envelope in [whole.clone(), format!("{whole}\n")] {
        let (exit, out, err) = verify(&envelope);
        assert_eq!((exit, err.as_str()), (Exit::Done, ""), "{out}");
        assert!(out.contains("prop_7 is cancelled"), "{out}");
        assert!(out.contains("It does not prove"), "{out}");
    }
    let other = Statement { cluster: Digest::ZERO, ..statement(&genesis, 1) };
    for (envelope, expected) in [
        (whole.replacen("\"sig\":\"", "\"sig\":\"A", 1), "not a certificate of the committee"),
        (certify(0, &[100, 101, 102], &statement(&genesis, 1)), "exactly a quorum of 3"),
        (certify(0, &[110, 101, 102, 103], &statement(&genesis, 1)), "sits in no seat"),
    ] {
        let (exit, out, err) = verify(&envelope);
        assert_eq!(exit, Exit::Negative, "{out}");
        assert!(out.ends_with("FAIL certificate\n"), "{out}");
        assert!(err.contains(expected), "{expected}: {err}");
    }
    // These files are not forged, and the error says which file to use instead.
    for (envelope, expected) in [
        (format!("{whole} "), "aegis proposal certificate prop_7"),
        (certify(0, &[100, 101, 102, 103], &other), "the decision belongs to cluster 0000"),
    ] {
        let (exit, _, err) = verify(&envelope);
        assert_eq!(exit, Exit::Failed, "{err}");
        assert!(err.contains(expected), "{expected}: {err}");
    }
    let file = folder.path("certificate");
    for words in [
        &["verify", &file][..],
        &["verify", &file, "--cluster-id", "00"],
        &["verify", "--genesis", &path],
        &["verify", "--bundle", &file, "--genesis", &path, "--committee-certificates", &file],
    ] {
        assert_eq!(aegis(words).0, Exit::Usage, "{words:?}");
    }
    let (exit, ..) = aegis(&["verify", "/nonexistent", "--genesis", &path]);
    assert_eq!(exit, Exit::Failed);
}

/// A statement that decides on the committee of the next epoch.
fn decides(genesis: &Genesis, ordinal: u64, epoch: u64, seeds: &[u8]) -> Statement {
    Statement {
        next_committee: Some(NextCommittee { epoch, seats: seats(seeds) }),
        outcome: Outcome::Approved,
        ..statement(genesis, ordinal)
    }
}

#[test]
fn certificates_of_committee_changes_prove_later_committees() {
    let genesis = genesis(4);
    let (first, second) = ([100, 101, 102, 103], [100, 101, 102, 113]);
    let third = [101, 102, 113];
    let folder = VerifyFolder::new(&genesis);
    let one = folder.put("one", certify(0, &first, &decides(&genesis, 5, 1, &second)));
    let two = folder.put("two", certify(1, &second, &decides(&genesis, 8, 2, &third)));
    let verify = |envelope: &str, later: &[&str]| {
        let file = folder.put("certificate", envelope);
        let path = folder.path("genesis.json");
        let mut words = vec!["verify", &file, "--genesis", &path];
        if !later.is_empty() {
            words.push("--committee-certificates");
            words.extend(later);
        }
        aegis(&words)
    };
    let newest = certify(2, &third, &statement(&genesis, 9));
    // The order of the certificates on the command line does not matter.
    let (exit, out, err) = verify(&newest, &[&two, &one]);
    assert_eq!(exit, Exit::Done, "{out}{err}");
    assert!(out.contains("closing 8 decides the 3 seats of epoch 2"), "{out}");
    // If the committee is unknown, the certificate is neither valid nor invalid.
    let (exit, _, err) = verify(&newest, &[&one]);
    assert_eq!(exit, Exit::Failed);
    assert!(err.contains("--committee-certificates"), "{err}");
    // A certificate after a gap is refused.
    let (exit, ..) = verify(&newest, &[&two]);
    assert_eq!(exit, Exit::Negative);
    for (envelope, expected) in [
        (certify(0, &first, &statement(&genesis, 6)), "epoch 0 certifies the closings 1 to 5, but this is closing 6"),
        (
            certify(2, &third, &statement(&genesis, 8)),
            "epoch 2 certifies the closings 9 and later, but this is closing 8",
        ),
        (certify(1, &[103, 100, 101, 102], &statement(&genesis, 6)), "sits in no seat"),
    ] {
        let (exit, out, err) = verify(&envelope, &[&one, &two]);
        assert_eq!(exit, Exit::Negative, "{out}");
        assert!(err.contains(expected), "{expected}: {err}");
    }
    // One certificate decides on a committee that skips an epoch, and the other one on no committee.
    for (envelope, expected) in [
        (certify(0, &first, &decides(&genesis, 5, 2, &second)), "the committee of epoch 2, but the next epoch is 1"),
        (certify(0, &first, &statement(&genesis, 5)), "it does not decide on a committee"),
    ] {
        let wrong = folder.put("wrong", envelope);
        let (exit, _, err) = verify(&newest, &[&wrong]);
        assert_eq!(exit, Exit::Negative);
        assert!(err.contains(expected), "{expected}: {err}");
    }
}

#[test]
fn a_cluster_without_a_committee_has_no_valid_certificate() {
    let folder = VerifyFolder::new(&genesis(0));
    let file = folder.put("certificate", "{}");
    let (exit, _, err) = aegis(&["verify", &file, "--genesis", &folder.path("genesis.json")]);
    assert_eq!(exit, Exit::Negative);
    assert!(err.contains("names no committee"), "{err}");
}

#[test]
fn a_rewritten_genesis_document_has_its_own_error() {
    let genesis = genesis(4);
    let folder = VerifyFolder::new(&genesis);
    let mut issued = genesis.bytes().to_vec();
    // `aegis init` writes a newline after the document.
    issued.push(b'\n');
    let issued = Genesis::parse(issued).unwrap();
    let certificate = certify(0, &[100, 101, 102, 103], &statement(&issued, 1));
    let certificate = folder.put("certificate", certificate);
    let (anew, other) = (folder.path("genesis.json"), self::genesis(3));
    let other = folder.put("other.json", other.bytes());
    for (path, expected) in [(&anew, "another program has"), (&other, "is the genesis document of ")] {
        let (exit, out, err) = aegis(&["verify", &certificate, "--genesis", path]);
        assert_eq!((exit, out.as_str()), (Exit::Failed, ""), "{err}");
        assert!(err.contains(expected) && err.contains("/genesis"), "{err}");
    }
    let file = folder.put("bundle", text(&bundle()));
    let (exit, _, err) = aegis(&["verify", "--bundle", &file, "--genesis", &other]);
    assert_eq!(exit, Exit::Failed, "{err}");
    assert!(err.contains("is the genesis document of "), "{err}");
}

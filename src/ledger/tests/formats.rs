//! Compares digests of encoded data with fixed values, so stored formats cannot change by accident.

use aegis_crypto::secret::KeyRecord;
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::*;
use aegis_testkit::*;

#[test]
fn the_encoding_of_entries_has_not_changed() {
    let entry = |principal, command| Entry { principal, request: None, command }.encode();
    let tick = entry(Principal::System, Command::Tick);
    assert_eq!(hex(&tick), "00000000");
    let step = entry(agent(1), Command::Step { proposal: ProposalNo(300), step: Step::Cancel });
    assert_eq!(hex(&step), "0002026131000".to_owned() + "8ac0202");
    let cast =
        entry(Principal::Voters, Command::Cast(vec![Ballot { jws: "a.b.c".into(), justification: Some("x".into()) }]));
    assert_eq!(hex(&cast), "000300090105612e622e630101".to_owned() + "78");
    let certificate = entry(
        Principal::System,
        Command::RecordCertificate {
            ordinal: Ordinal(300),
            envelope: "{}".into(),
            omitted: vec![OmittedBallot { seat: SeatNo(3), jws: "a.b.c".into() }],
        },
    );
    assert_eq!(hex(&certificate), "0000000bac02027b7d010305612e622e63");
    let signed = |principal, order| {
        let statement = "a.b.c".to_owned();
        hex(&entry(principal, Command::Signed { order, statement }))
    };
    let step = Ordered::Step { proposal: ProposalNo(300), step: Step::Execute };
    assert_eq!(signed(agent(1), step), "0002026131000c00ac020405612e622e63");
    let remove = Ordered::RemoveAgent { agent: id(1) };
    assert_eq!(signed(Principal::Registrar, remove), "0004000c0102613105612e622e63");
    let replace = Ordered::ReplaceKey { agent: id(1), key: secret(1).public().into() };
    let key = "a3df4a957a7665fd0ef5df277c3b13e633cfeee82532a64e6bbe35351863c091";
    assert_eq!(signed(Principal::Administrator, replace), format!("0001000c02026131{key}05612e622e63"));
    let report = Ordered::Report {
        agent: id(1),
        report: Report {
            measured_at: 300,
            phi_ppb: 1,
            coherence_ppb: 2,
            stability_ppb: 3,
            divergence_ppb: 4,
            consciousness_level_ppb: 5,
        },
    };
    assert_eq!(signed(agent(1), report), "0002026131000c03026131ac02010203040505612e622e63");
}

#[test]
fn invalid_encodings_are_refused() {
    let bytes = Entry { principal: Principal::System, request: None, command: Command::Tick }.encode();
    assert!(Entry::decode(&bytes).is_ok());
    for cut in 0..bytes.len() {
        assert!(Entry::decode(&bytes[..cut]).is_err());
    }
    assert!(Entry::decode(&[&bytes[..], &[0]].concat()).is_err(), "trailing bytes were accepted");
    assert!(Entry::decode(&[1, 0, 0, 0]).is_err(), "an entry of a later version was accepted");
}

#[test]
fn the_tables_of_a_history_have_not_changed() {
    let mut world = World::empty(genesis_with(0)).and_agents(4);
    let no = world.propose();
    for (voter, choice) in [(1, Choice::For), (2, Choice::For), (3, Choice::Against), (4, Choice::Abstain)] {
        world.now += 1_000;
        world.cast(voter, no, choice).unwrap();
    }
    assert_eq!(world.status(no), Status::Approved);
    let digest = world.tables.digest();
    let pinned: Digest = PINNED_STATE.parse().unwrap();
    assert_eq!(digest, pinned, "the stored formats or the rules changed: old clusters must still replay");
}

const PINNED_STATE: &str = "ce5dcbb279f438f9d85a64f0a78b5d0171f2817bfc128fcbdea27c62162365fa";

/// Checks the tables of a cluster with a committee: a decision, a change of the committee and their certificates, a
/// contradicting ballot, and a signed key replacement.
#[test]
fn the_tables_of_a_certified_history_have_not_changed() {
    let mut world = World::empty(genesis_with(4)).and_agents(3);
    let no = world.propose();
    world.cast(1, no, Choice::For).unwrap();
    world.cast(1, no, Choice::Against).unwrap_err();
    let plain = unattested(9);
    world.register(vec![plain]).remove(0).unwrap();
    let replace = Ordered::ReplaceKey { agent: id(9), key: secret(10).public().into() };
    world.order_by(agent(9), 9, replace).unwrap();
    world.approve(no, 2..=3);
    let change = serde_json::json!({"remove": {"name": "v1"}});
    let no = world.propose_change(change).unwrap();
    world.approve(no, 1..=3);
    let statements = [1, 2].map(|ordinal| world.statement(ordinal).unwrap().to_canonical());
    for ordinal in [1, 2] {
        world.certify(ordinal);
    }
    let found = [Digest::of(statements.concat()), world.tables.digest()];
    assert_eq!(
        found.map(|digest| digest.to_string()),
        PINNED_CERTIFIED,
        "the certified statements or the tables changed"
    );
}

/// The digests of the statements and of the tables.
const PINNED_CERTIFIED: [&str; 2] = [
    "030507e9930a871953fb82c41b822f9595a7977233952d83b7181e6a5c8cacd9",
    "9c3b13b6563db22ec25895df53e7ca7cf5d79f4f51885c1c2dee404de7c18347",
];

/// At level 1, refusals are stored as text; from level 2 on, as typed reasons.
#[test]
fn refusals_are_stored_in_the_format_of_the_level() {
    let digest = Digest::of("");
    let stored = |mut world: World| {
        let refused = world.apply(Entry {
            principal: agent(1),
            request: None,
            command: Command::RevokeToken { token: TokenNo(1) },
        });
        let refusal = refused.outcome.as_ref().unwrap_err();
        assert_eq!(refusal.to_string(), "a1 may not end tokens");
        let answer = Answer { index: LogIndex(300), time: LedgerTime(300), audit_head: digest, ..refused };
        let record = RequestRecord { body: digest, answer };
        assert_eq!(RequestRecord::decode(&record.encode()).unwrap(), record);
        hex(&record.encode()).replace(&digest.to_string(), " ")
    };
    let text = hex(b"end tokens");
    assert_eq!(
        stored(World::empty(genesis_with(0))),
        format!("00 ac02ac02 0112026131{:02x}{text}", "end tokens".len())
    );
    assert_eq!(stored(World::at(Level::Two)), "01 ac02ac02 01120261315f01");
}

/// Snapshots identify tables by their number, and scripts by their name.
#[test]
fn the_ids_and_names_of_tables_have_not_changed() {
    let ids: Vec<_> = Table::ALL.map(Table::id).into();
    assert_eq!(ids, (0..112).collect::<Vec<u8>>());
    assert_eq!(Table::from_id(112), None);
    assert_eq!(
        Table::ALL.map(Table::name).join(" "),
        "core agents proposals open_proposals documents electorates tallies ballots \
         ballots_by_voter closings audit_entries tokens requests request_expiry evidence \
         events justifications committees certificates uncertified_closings audit_subtrees \
         retired_keys order_seqs rounds omitted_ballots policies categories parameters \
         modules undo results delegations conduct judgements appeals effectiveness rulings \
         answers spaces spaces_of_proposals \
         spaces_of_audit_entries agent_summaries chores \
         settings_of_proposals deciders approval_rules overrides cluster_proposals schedules \
         keys_of_guests texts erasures retention_rules moved_reasons cleaned_nodes \
         joint_keys queue_for_joint_keys certificates_of_joint_keys encrypted_sums partial_decryptions \
         spaces_that_require_rules foundings looks logos host_names invitations tiers windows_of_tiers \
         signers state_of_signers slots_of_signers unfinished_signatures threshold_signatures post_quantum_keys key_lists \
         departures ignored_delegations signatures_of_authors demands revoked_requests invalid_shares \
         index_by_space progress_of_index shared_electorates parts_of_electorates uses_of_parts \
         retention_of_ballots deleted_ballots deletions_of_spaces \
         rules_for_meetings meetings keys_of_meetings logs_of_meetings attendance texts_of_minutes \
         roles_of_learners weights_of_reports further_appellants truths \
         awaited_verdicts verdicts logs_of_verdicts subtrees_of_verdicts unsigned_heads signed_heads \
         values_of_parameters versions_of_parameters numbers_of_parameters last_decisions changes_of_decisions index_of_proposals index_of_events"
    );
}

/// Clients compute the same digests. The expected values were computed with Python's hashlib.
#[test]
fn the_digests_that_identify_a_joint_key_have_not_changed() {
    let vectors = include_str!("../../../tests/data/secret-ballots.json");
    let vectors: serde_json::Value = serde_json::from_str(vectors).unwrap();
    let record: KeyRecord = serde_json::from_value(vectors["decryption"]["key"].clone()).unwrap();
    let id = JointKeyId {
        cluster: Digest::of("cluster"),
        incarnation: 1,
        epoch: 2,
        number: 3,
        committee: Digest::of("committee"),
    };
    let digests = [record.digest(), id.confirmation(&record.digest()), id.context()];
    assert_eq!(
        digests.map(|digest| digest.to_string()),
        [
            "0ee0ef225a56c8782efef9d73b57e8afb0dcc0b51d68bc4fb92a8baccba36b75",
            "674156ab4997c395c5eb992cf3c7a5e67fe605e84177452defe73defd322b4a6",
            "262e632af026983c6432c2f131a4e03bbd2491d3c46f7aaaf20b13608f92d7f5",
        ]
    );
}

#[test]
fn queries_report_events_that_are_no_longer_stored() {
    let tables = world_with_many_events();
    let core = query::core(&tables).unwrap();
    let events = query::events(&tables, 0, 10).unwrap();
    assert!(matches!(events, query::EventsPage::Gone { .. }));
    let oldest = core.events - EVENTS_KEPT;
    assert!(matches!(query::events(&tables, oldest, 10).unwrap(), query::EventsPage::Page { .. }));
    let start = EventPosition { index: LogIndex(0), ordinal: 0 };
    assert!(query::event_number(&tables, start).unwrap().is_err());
}

/// Creates the tables of a long history directly, since playing it would take too long.
fn world_with_many_events() -> Tables {
    let mut tables = Tables::default();
    let total = EVENTS_KEPT + 10;
    let core = CoreRecord { events: total, ..CoreRecord::default() };
    let mut changes = vec![core.put(())];
    for number in 10..total {
        let event = Event {
            position: EventPosition { index: LogIndex(number), ordinal: 0 },
            time: LedgerTime(0),
            kind: EventKind::ProposalUpdated { proposal: ProposalNo(1), status: Status::Voting },
        };
        changes.push(EventRecord::One(event).put(number));
    }
    tables.write(changes);
    tables
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

proptest::proptest! {
    /// Random bytes are refused, or are an entry that can be encoded again.
    #[test]
    fn random_bytes_are_refused_or_are_an_entry(
        start in proptest::sample::select(vec!["0002026131000", "000300090105612e622e630101", "0000000bac02027b7d01"]),
        rest in proptest::collection::vec(proptest::num::u8::ANY, 0..80),
    ) {
        let mut bytes: Vec<u8> = start
            .as_bytes()
            .chunks(2)
            .map(|pair| u8::from_str_radix(std::str::from_utf8(pair).unwrap(), 16).unwrap())
            .collect();
        bytes.extend(rest);
        if let Ok(entry) = Entry::decode(&bytes) {
            proptest::prop_assert_eq!(Entry::decode(&entry.clone().encode()).unwrap(), entry);
        }
    }
}

#[test]
fn the_encoding_of_signers_has_not_changed() {
    let name: Name = "prod".parse().unwrap();
    let (zero, id) = ("00".repeat(32), SignatureId::of(ProposalNo(9)));
    let signer = SignerRecord {
        space: None,
        name: name.clone(),
        id: Digest::ZERO,
        version: 2,
        created_by: ProposalNo(3),
        defined_by: ProposalNo(4),
        is_ended: false,
        has_owner_keys: true,
        addresses: [].into(),
        owners: None,
        owner_change: None,
    };
    assert_eq!(hex(&signer.encode()), format!("00000470726f64{zero}02030400010000"));
    let sessions = SigningSessions {
        key: 8,
        steps: [(SeatNo(1), 2)].into(),
        excluded: [SeatNo(3)].into(),
        ..SigningSessions::default()
    };
    let signing = SigningRecord {
        id,
        closing: Ordinal(5),
        signer: Digest::ZERO,
        signer_name: name,
        started: LogIndex(6),
        started_at: LedgerTime(7),
        progress: SigningProgress::Joint(sessions),
    };
    let expected = format!("00090005{zero}0470726f64060700080101020000000103");
    assert_eq!(hex(&signing.encode()), expected);
    let signature = SignatureRecord {
        closing: Ordinal(5),
        signed_at: LedgerTime(7),
        signature: ThresholdSignature::Owners([].into()),
    };
    assert_eq!(hex(&signature.encode()), "0005070100");
    assert_eq!(hex(&key::signature(id)), "000000000000000900");
}

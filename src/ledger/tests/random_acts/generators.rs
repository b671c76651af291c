//! Random acts, and the generators of their histories.

use aegis_ledger::INCLUSION_GRACE_MS;
use proptest::prelude::*;

use super::governance::{GivenAct, RequestedChange, STYLES, asked, given_act, scene};

const DAY_MS: u64 = 86_400_000;

/// An act in a random history. Agent 0 is an administrator.
#[derive(Clone, Debug)]
pub enum RandomAct {
    Wait(u64),
    /// Waits until something is due, and then this many milliseconds longer.
    Await(u64),
    Register {
        agent: u32,
        form: RegistrationForm,
    },
    Remove(u32),
    ReplaceKey {
        agent: u32,
        by: u32,
        generation: u32,
        attested: bool,
    },
    Report {
        by: u32,
        agent: u32,
        ahead_s: i64,
        level_ppb: u64,
    },
    IssueToken(u32),
    RevokeToken(u64),
    Propose {
        author: u32,
        open: bool,
        method: usize,
        period_s: u64,
        category: usize,
        electorate: usize,
        signed: SignatureQuality,
    },
    Cast {
        voter: u32,
        proposal: u64,
        choice: usize,
        jti: Option<u8>,
        text: JustificationText,
        /// Whether the signature is forged.
        forged: bool,
        manner: BallotDetails,
    },
    Batch {
        from: u32,
        to: u32,
        proposal: u64,
        choice: usize,
    },
    Step {
        by: u32,
        proposal: u64,
        step: usize,
    },
    /// Proposes a document that changes the ledger.
    Ask {
        author: u32,
        open: bool,
        asked: RequestedChange,
    },
    Do(GivenAct),
    /// An administrator installs a policy for a category.
    Install {
        style: usize,
        category: usize,
    },
    /// Proposes to add or remove a seat of the committee, or to replace its key.
    ProposeChange {
        change: usize,
        seat: u32,
        key: u32,
    },
    /// Certifies one of the uncertified closings, or the next closing.
    Certify {
        closing: usize,
        first: u8,
        how: CertificateQuality,
    },
    Restored(u64),
    /// Submits an act as a signed command.
    Order {
        act: Box<RandomAct>,
        how: OrderSignature,
    },
    /// Submits an earlier entry again, as a node does that does not know whether it was applied.
    Again(usize),
}

/// The attributes of a ballot besides its choice.
#[derive(Clone, Copy, Debug, Default)]
pub struct BallotDetails {
    /// Whether the ballot is signed with the voter's first key.
    pub old_key: bool,
    /// The number of the preferred option.
    pub pick: u8,
    /// By how many tenths the confidence is below 1.
    pub doubt: u8,
    /// The signed `seq`.
    pub seq: Option<u64>,
}

/// The options of a registration.
#[derive(Clone, Copy, Debug)]
pub enum RegistrationForm {
    Plain,
    Attested,
    /// The registered weight is greater than the attested one.
    Heavier,
}

/// The author's signature.
#[derive(Clone, Copy, Debug)]
pub enum SignatureQuality {
    Not,
    Well,
    /// The author signed another document.
    Otherwise,
    /// The signature is two days old.
    LongAgo,
}

/// The signed statement of a command.
#[derive(Clone, Copy, Debug)]
pub enum OrderSignature {
    Good,
    /// The statement's `seq` was already used.
    Late,
    /// The statement contains another order.
    Otherwise,
    /// The statement was signed with a key of somebody else.
    ByAnother,
}

/// The justification of a ballot.
#[derive(Clone, Copy, Debug)]
pub enum JustificationText {
    None,
    Signed(u8),
    /// The text differs from the one that was signed.
    Swapped(u8),
}

/// The quality of a certificate.
#[derive(Clone, Copy, Debug)]
pub enum CertificateQuality {
    Well,
    /// The committee has signed another statement.
    Otherwise,
    /// The certificate belongs to another closing.
    Elsewhere,
    /// The certificate was signed by another committee.
    ByOthers,
    /// The certificate contests the closing because of an omitted ballot.
    Contested,
}

/// An act and the idempotency key of its request.
pub type ActWithKey = (RandomAct, Option<u8>);

/// The choice of a batch in which the voters disagree.
pub const SPLIT: usize = 3;

fn wait() -> impl Strategy<Value = RandomAct> {
    prop_oneof![
        6 => 1..40_000_u64,
        // Long enough for answers to requests to expire, or for the appeal window and the delay to pass.
        1 => DAY_MS..DAY_MS + 5_000,
        1 => 4 * DAY_MS..4 * DAY_MS + 5_000,
    ]
    .prop_map(RandomAct::Wait)
}

/// Waits until something is due, or until shortly after it.
fn wait_for_what_is_due() -> impl Strategy<Value = RandomAct> {
    prop_oneof![1 => Just(0), 3 => Just(1), 3 => Just(INCLUSION_GRACE_MS + 1)].prop_map(RandomAct::Await)
}

fn of_agents() -> impl Strategy<Value = RandomAct> {
    let form =
        prop_oneof![Just(RegistrationForm::Plain), Just(RegistrationForm::Attested), Just(RegistrationForm::Heavier)];
    let by = prop_oneof![Just(0), Just(5), 1..10_u32];
    // Some reports are several days old.
    let ahead_s = prop_oneof![4 => -100..100_i64, 1 => Just(-500_000)];
    let level_ppb = prop_oneof![Just(0), Just(700_000_000), Just(1_000_000_001)];
    prop_oneof![
        2 => (1..14_u32, form).prop_map(|(agent, form)| RandomAct::Register { agent, form }),
        1 => (1..10_u32).prop_map(RandomAct::Remove),
        1 => (1..10_u32, 0..3_u32, 1..4_u32, any::<bool>()).prop_map(
            |(agent, by, generation, attested)| RandomAct::ReplaceKey {
                agent,
                // In most cases the agent replaces its own key.
                by: if by == 1 { 0 } else { agent },
                generation,
                attested,
            }
        ),
        2 => (by, 1..4_u32, ahead_s, level_ppb).prop_map(
            |(by, agent, ahead_s, level_ppb)| RandomAct::Report { by, agent, ahead_s, level_ppb }
        ),
        1 => (1..10_u32).prop_map(RandomAct::IssueToken),
        1 => (1..4_u64).prop_map(RandomAct::RevokeToken),
    ]
}

fn of_proposals() -> impl Strategy<Value = RandomAct> {
    let signed = prop_oneof![
        6 => Just(SignatureQuality::Not),
        2 => Just(SignatureQuality::Well),
        1 => Just(SignatureQuality::Otherwise),
        1 => Just(SignatureQuality::LongAgo),
    ];
    let by = prop_oneof![2 => Just(0), 1 => 1..4_u32];
    // The indices of `STEPS`.
    let step = prop_oneof![2 => Just(0_usize), 2 => Just(1), 2 => Just(2), 2 => Just(3), 4 => Just(4)];
    let method = prop_oneof![3 => 0..10_usize, 2 => Just(usize::MAX)];
    let category = prop_oneof![3 => Just(0), 3 => 0..4_usize];
    let what = (method, 10..120_u64, category, 0..7_usize);
    prop_oneof![
        3 => (0..3_u32, proptest::bool::weighted(0.6), what, signed).prop_map(
            |(author, open, (method, period_s, category, electorate), signed)| RandomAct::Propose {
                author,
                open,
                method,
                period_s,
                category,
                electorate,
                signed,
            }
        ),
        3 => (0..3_u32, proptest::bool::weighted(0.9), asked())
            .prop_map(|(author, open, asked)| RandomAct::Ask { author, open, asked }),
        3 => (by, 0..20_u64, step)
            .prop_map(|(by, proposal, step)| RandomAct::Step { by, proposal, step }),
    ]
}

fn of_ballots() -> impl Strategy<Value = RandomAct> {
    let text = prop_oneof![
        3 => Just(JustificationText::None),
        2 => (0..3_u8).prop_map(JustificationText::Signed),
        1 => (0..3_u8).prop_map(JustificationText::Swapped),
    ];
    let choice = prop_oneof![3 => Just(0_usize), 1 => Just(1), 1 => Just(2)];
    let jti = proptest::option::weighted(0.6, 0..2_u8);
    let forged = proptest::bool::weighted(0.1);
    let how = (forged, manner());
    let minds = prop_oneof![6 => Just(0_usize), 1 => Just(1), 1 => Just(2), 3 => Just(SPLIT)];
    prop_oneof![
        4 => (1..8_u32, 0..20_u64, choice.clone(), jti, text, how).prop_map(
            |(voter, proposal, choice, jti, text, (forged, manner))| RandomAct::Cast {
                voter,
                proposal,
                choice,
                jti,
                text,
                forged,
                manner,
            }
        ),
        4 => (1..4_u32, 4..9_u32, 0..20_u64, minds).prop_map(
            |(from, to, proposal, choice)| RandomAct::Batch { from, to, proposal, choice }
        ),
    ]
}

fn manner() -> impl Strategy<Value = BallotDetails> {
    let old_key = proptest::bool::weighted(0.2);
    let seq = proptest::option::weighted(0.4, 0..4_u64);
    (old_key, 0..8_u8, 0..4_u8, seq).prop_map(|(old_key, pick, doubt, seq)| BallotDetails { old_key, pick, doubt, seq })
}

fn of_the_committee() -> impl Strategy<Value = RandomAct> {
    let how = prop_oneof![
        6 => Just(CertificateQuality::Well),
        1 => Just(CertificateQuality::Otherwise),
        1 => Just(CertificateQuality::Elsewhere),
        1 => Just(CertificateQuality::ByOthers),
        3 => Just(CertificateQuality::Contested),
    ];
    // Closings are mostly certified in order.
    let closing = prop_oneof![4 => Just(0_usize), 1 => 0..4_usize];
    prop_oneof![
        1 => (0..3_usize, 0..6_u32, 0..16_u32)
            .prop_map(|(change, seat, key)| RandomAct::ProposeChange { change, seat, key }),
        3 => (closing, 0..8_u8, how)
            .prop_map(|(closing, first, how)| RandomAct::Certify { closing, first, how }),
    ]
}

/// Converts acts to signed commands. Most of them are valid.
fn mostly_ordered(acts: impl Strategy<Value = RandomAct>) -> impl Strategy<Value = RandomAct> {
    let how = prop_oneof![
        3 => Just(None),
        10 => Just(Some(OrderSignature::Good)),
        1 => Just(Some(OrderSignature::Late)),
        1 => Just(Some(OrderSignature::Otherwise)),
        1 => Just(Some(OrderSignature::ByAnother)),
    ];
    (acts, how).prop_map(|(act, how)| match (act, how) {
        (
            act @ (RandomAct::Remove(_)
            | RandomAct::ReplaceKey { attested: false, .. }
            | RandomAct::Report { .. }
            | RandomAct::Do(_)
            | RandomAct::Install { .. }
            | RandomAct::Step { .. }),
            Some(how),
        ) => RandomAct::Order { act: Box::new(act), how },
        (act, _) => act,
    })
}

fn act() -> impl Strategy<Value = RandomAct> {
    prop_oneof![
        5 => wait(),
        8 => wait_for_what_is_due(),
        8 => mostly_ordered(of_agents()),
        16 => mostly_ordered(of_proposals()),
        28 => of_ballots(),
        20 => mostly_ordered(given_act().prop_map(RandomAct::Do)),
        1 => mostly_ordered(install()),
        16 => of_the_committee(),
        1 => (1..9_u64).prop_map(RandomAct::Restored),
        6 => (0..12_usize).prop_map(RandomAct::Again),
    ]
}

fn install() -> impl Strategy<Value = RandomAct> {
    // Votes that need an arbiter or the `tally` command are rare, so their policies are chosen more often.
    let style = prop_oneof![1 => Just(1), 1 => Just(6), 4 => 0..STYLES];
    let category = prop_oneof![2 => Just(0), 3 => 0..4_usize];
    (style, category).prop_map(|(style, category)| RandomAct::Install { style, category })
}

/// Generates histories. They may begin by installing policies.
pub fn acts(count: std::ops::Range<usize>) -> impl Strategy<Value = Vec<ActWithKey>> {
    let key = proptest::option::weighted(0.2, 0..8_u8);
    let installed = install().prop_map(|act| RandomAct::Order { act: Box::new(act), how: OrderSignature::Good });
    let policies = proptest::collection::vec(installed, 0..5);
    let acts = proptest::collection::vec((act(), key), count);
    (policies, scene(), acts).prop_map(|(policies, scene, acts)| {
        let first = policies.into_iter().chain(scene);
        first.map(|act| (act, None)).chain(acts).collect()
    })
}

/// Generates histories of few different requests with few idempotency keys, over several days.
pub fn requests() -> impl Strategy<Value = Vec<ActWithKey>> {
    let day = (0..2_u64).prop_map(|ms| (RandomAct::Wait(DAY_MS + ms), None));
    let request = (1..3_u32, 0..16_u8).prop_map(|(n, key)| (RandomAct::Remove(n), Some(key)));
    proptest::collection::vec(prop_oneof![1 => day, 12 => request], 1..100)
}

/// Generates histories in which few voters vote on two proposals with few different `jti`s.
pub fn conflicting_votes() -> impl Strategy<Value = Vec<ActWithKey>> {
    let propose = RandomAct::Propose {
        author: 0,
        open: true,
        method: 0,
        period_s: 60,
        category: 0,
        electorate: usize::MAX,
        signed: SignatureQuality::Not,
    };
    let cast = (1..4_u32, 1..3_u64, 0..3_usize, 0..3_u8).prop_map(|(voter, proposal, choice, jti)| RandomAct::Cast {
        voter,
        proposal,
        choice,
        jti: Some(jti),
        text: JustificationText::None,
        forged: false,
        manner: BallotDetails::default(),
    });
    proptest::collection::vec(cast, 1..12).prop_map(move |casts| {
        let proposals = [propose.clone(), propose.clone()];
        let acts = proposals.into_iter().chain(casts);
        acts.map(|act| (act, None)).collect()
    })
}

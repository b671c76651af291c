//! Schemas that are used only in the OpenAPI document. They describe values for which no Rust type can provide a
//! schema, because other crates parse them or because they are stored as text. Clients are generated from these
//! schemas, so each must allow exactly what the API accepts.
#![expect(dead_code, reason = "their fields describe members and are never read")]

use std::borrow::Cow;
use std::collections::BTreeMap;

use aegis_crypto::claims;
use aegis_ledger::{
    Category as LedgerCategory, Method as LedgerMethod, ProposalType as LedgerProposalType, Status,
    TokenRole as LedgerTokenRole,
};
use serde::Serialize;
use serde_json::Value;
use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{AdditionalProperties, ObjectBuilder, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

use crate::outcomes::OutcomeGrouping;

/// String enums, each with a named schema, so that generated clients use the same type in requests and in answers.
macro_rules! names {
    ($($(#[doc = $about:literal])+ $name:ident: $names:expr;)+) => {$(
        pub enum $name {}

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                let names = ObjectBuilder::new().schema_type(Type::String);
                let names = names.description(Some(concat!($($about),+).trim()));
                names.enum_values(Some($names)).into()
            }
        }

        impl ToSchema for $name {
            fn name() -> Cow<'static, str> {
                stringify!($name).into()
            }
        }
    )+};
}

names! {
    /// The type of an agent: a language model, a person, an oracle (which reports figures about other agents) or a
    /// system.
    AgentType: [
        claims::AgentType::Llm,
        claims::AgentType::Human,
        claims::AgentType::Oracle,
        claims::AgentType::System,
    ].map(claims::AgentType::as_str);
    /// The category of a proposal, which determines the policy.
    Category: aegis_ledger::Category::ALL.map(aegis_ledger::Category::as_str);
    /// A voting method that authors and policies may choose.
    Method: LedgerMethod::ALL.map(LedgerMethod::as_str);
    /// The voting method: one that authors and policies may choose, or `k_of_n` for approvals.
    MethodInForce: methods_in_force().map(LedgerMethod::as_str);
    /// The type of a proposal, which says what the decision changes.
    ProposalType: LedgerProposalType::ALL.map(LedgerProposalType::as_str);
    /// The source of voting power.
    PowerSource: ["equal", "weight", "reputation", "metrics", "stake", "record"];
    /// The outcome of a tie.
    Tie: ["reject", "approve"];
    /// When voting ends before the deadline: never, once all agents have voted, or once the result can no longer change.
    EarlyClose: ["never", "all_voted", "settled"];
    /// The ethical principle that a rule protects.
    Principle: ["beneficence", "non_maleficence", "autonomy", "justice"];
}

/// Strings with a pattern and examples. Generated clients treat them as plain strings.
macro_rules! texts {
    ($($name:ident: $pattern:expr, $examples:expr;)+) => {$(
        pub enum $name {}

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                let text = ObjectBuilder::new().schema_type(Type::String);
                text.pattern(Some($pattern)).examples($examples).into()
            }
        }

        impl ToSchema for $name {
            fn name() -> Cow<'static, str> {
                stringify!($name).into()
            }
        }
    )+};
}

/// Strings with a few allowed values. They have a `pattern` and no `enum`, because earlier releases of the OpenAPI
/// document declare plain strings, and generated clients must keep that type.
macro_rules! choices {
    ($($name:ident: $choices:expr;)+) => {
        texts! { $($name: one_of($choices), $choices;)+ }
    };
}

/// A pattern that matches exactly these strings.
pub fn one_of<T: AsRef<str>>(choices: impl IntoIterator<Item = T>) -> String {
    let choices: Vec<_> = choices.into_iter().collect();
    let choices: Vec<_> = choices.iter().map(AsRef::as_ref).collect();
    format!("^({})$", choices.join("|"))
}

choices! {
    TokenRole: [LedgerTokenRole::Reader, LedgerTokenRole::Operator].map(LedgerTokenRole::as_str);
    Consistency: ["linearizable", "stale"];
    StatusFilter: std::iter::once("active").chain(Status::ALL.map(Status::as_str));
    OutcomeFilter: aegis_ledger::Outcome::ALL.map(aegis_ledger::Outcome::as_str);
    ApprovalFilter: ["pending", "approved", "refused", "expired", "withdrawn", "void", "used", "open", "all"];
    TypeFilter: LedgerProposalType::ALL.map(LedgerProposalType::as_str);
    RoleFilter: aegis_ledger::Role::ALL.map(aegis_ledger::Role::as_str);
    AgentTypeFilter: ["llm", "human", "oracle", "system"];
    CategoryFilter: LedgerCategory::ALL.map(LedgerCategory::as_str);
    Grouping: OutcomeGrouping::ALL.map(OutcomeGrouping::as_str);
    KeyType: ["OKP"];
    Curve: ["Ed25519"];
}

/// The pattern of names that users choose: for agents, options, policies, groups and spaces.
const PLAIN_NAME: &str = "^[A-Za-z0-9][A-Za-z0-9._:-]{0,63}$";
const PLAIN_NAMES: &str = "^[A-Za-z0-9][A-Za-z0-9._:-]{0,63}(,[A-Za-z0-9][A-Za-z0-9._:-]{0,63})*$";

texts! {
    SearchedKinds: "^(titles|texts|reasons|agents)(,(titles|texts|reasons|agents))*$", ["titles,reasons"];
    TimeFilter: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+(Z|[+-][0-9]{2}:[0-9]{2})$", ["2027-01-01T00:00:00Z"];
    AgentId: PLAIN_NAME, ["alice"];
    AgentIds: PLAIN_NAMES, ["alice,bob"];
    Name: PLAIN_NAME, ["garden"];
    Names: PLAIN_NAMES, ["garden,board"];
    ProposalId: "^prop_(0|[1-9][0-9]*)$", ["prop_12345"];
    SpaceId: "^[0-9a-f]{16}$", ["9f2c01d4e8a7b365"];
    Thumbprint: "^[A-Za-z0-9_-]{43}$", ["kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k"];
    Fraction: r"^[0-9]+(\.[0-9]{1,9}|/[0-9]+)?$", ["2/3"];
    KeyBytes: "^[A-Za-z0-9_-]{43}$", ["11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"];
    EventPosition: r"^[0-9]+\.[0-9]+$", ["17.0"];
    Seconds: "^([0-5]?[0-9]|60)s?$", ["30s"];
    IdempotencyKey: "^[!-~]{1,128}$", ["9b2f6c1e-7d1a-4b0e-8f5e-2f1f0a7c3d55"];
}

/// The methods that an author or a policy may choose, and `k_of_n`, the method of approvals.
fn methods_in_force() -> impl Iterator<Item = LedgerMethod> {
    LedgerMethod::ALL.into_iter().chain([LedgerMethod::KOfN])
}

/// An Ed25519 public key as a JWK (RFC 8037). Other public members are ignored. A key with private members is refused.
#[derive(ToSchema)]
pub struct PublicJwk {
    #[schema(inline, value_type = KeyType)]
    kty: String,
    #[schema(inline, value_type = Curve)]
    crv: String,
    /// The key's 32 bytes in base64url without padding.
    #[schema(value_type = KeyBytes)]
    x: String,
}

/// An option in a ranking, or a list of options that rank equally.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
#[schema(as = Rank)]
pub enum RankSchema {
    One(String),
    Equal(Vec<String>),
}

/// A decimal from 0 to 1 with at most nine decimals, or a fraction that is exact, like `"2/3"`.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
#[schema(as = Ratio)]
pub enum RatioSchema {
    Decimal(f64),
    #[schema(value_type = Fraction)]
    Fraction(String),
}

/// An option: its name, or for the method `budget` an object with its cost.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
pub enum ProposalOption {
    #[schema(value_type = Name)]
    Named(String),
    Costly(CostlyOption),
}

/// An option with its cost, for the method `budget`.
#[derive(Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CostlyOption {
    /// The option's name.
    #[schema(value_type = Name)]
    id: String,
    /// The option's cost, in the same unit as the proposal's `budget`.
    cost: u64,
}

/// The agents that may vote: a list of ids, or a filter over the agents.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
#[schema(as = Electorate)]
pub enum ElectorateSchema {
    #[schema(value_type = Vec<AgentId>)]
    Agents(Vec<String>),
    Filter(ElectorateFilterSchema),
}

/// A filter over the active agents.
#[derive(Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ElectorateFilter)]
pub struct ElectorateFilterSchema {
    /// Only agents of these types.
    #[schema(value_type = Option<Vec<AgentType>>)]
    types: Option<Vec<&'static str>>,
    /// `true` selects only attested agents, `false` only the others.
    attested: Option<bool>,
    /// Only members of one of these groups.
    #[schema(value_type = Option<Vec<Name>>)]
    groups: Option<Vec<String>>,
}

/// The terms that a voter agrees to by signing a ballot. A ballot's `digest` is SHA-256 over, in this order: the text
/// `aegis/voting/1`; SHA-256 of the proposal's document; `policy`, `method`, `threshold` and `power`; `max_rounds`,
/// `critical` (1 or 0) and the number of options; `id` and `cost` of each option; `budget`, `electorate_root` and
/// `deadline_ms`. Texts are preceded by their length in bytes. Lengths and numbers are 64-bit big-endian integers.
/// Digests are their 32 bytes.
#[derive(ToSchema)]
#[schema(as = Terms)]
pub struct TermsSchema {
    /// The policy, as the exact text that is signed.
    policy: String,
    /// The method that decides the outcome: the one that the author or the policy has chosen, or `k_of_n` for an
    /// approval.
    method: MethodInForce,
    /// The share of the votes that `for` must reach.
    #[schema(example = "2/3")]
    threshold: String,
    /// The source of voting power.
    power: PowerSource,
    /// The maximum number of rounds. Agents vote again if a round misses its quorum or threshold.
    max_rounds: u32,
    /// Whether a majority of the trusted agents must vote for the proposal too.
    critical: bool,
    /// The options, in the order of their ids.
    options: Vec<CostlyOption>,
    /// The maximum total cost of the winning options.
    budget: u64,
    /// The RFC 6962 root over the electors and their voting power.
    electorate_root: String,
    /// When voting ends, in Unix milliseconds.
    deadline_ms: u64,
    /// The joint key to which ballots are encrypted, in 64 hexadecimal digits. Absent unless the vote is secret.
    joint_key: Option<String>,
    /// True if an encrypted ballot by `approval` has a ciphertext for an abstention, and absent otherwise.
    proves_abstentions: Option<bool>,
}

/// Identifies a joint key.
#[derive(ToSchema)]
#[schema(as = JointKeyId)]
pub struct JointKeyIdSchema {
    /// The cluster's id.
    cluster: String,
    /// The cluster's incarnation, which rises when the cluster is restored from a snapshot.
    incarnation: u64,
    /// The epoch of the committee that has made the key.
    epoch: u64,
    /// The number of the key, from 1.
    number: u64,
    /// The digest of that committee's epoch and keys.
    committee: String,
}

/// What the seats have confirmed. Points have 64 hexadecimal digits.
#[derive(ToSchema)]
#[schema(as = KeyRecord)]
pub struct KeyRecordSchema {
    /// The joint key.
    key: String,
    /// The number of seats that can decrypt together.
    threshold: u8,
    /// For each seat, the public part of its share.
    public_shares: BTreeMap<String, String>,
}

/// A seat's contribution to the decryption of the sums. Points and scalars have 64 hexadecimal digits.
#[derive(ToSchema)]
#[schema(as = PartialDecryption)]
pub struct PartialDecryptionSchema {
    /// The number of the seat, from 0.
    seat: u8,
    /// One point for each option.
    points: Vec<String>,
    /// The scalars `challenge` and `response`, which prove that the points are right.
    proof: BTreeMap<String, String>,
}

/// A request to appoint a committee.
#[derive(ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FoundingRequest {
    /// The version of this format: 1.
    #[schema(example = 1)]
    version: u32,
    /// The statements of the administrators, one from each: compact JWS of type `aegis-founding+jws`.
    statements: Vec<String>,
}

/// A policy: how votes are counted, who may vote, and what happens after the decision.
#[derive(ToSchema)]
pub struct PolicyRules {
    /// The policy's name.
    #[schema(value_type = Name)]
    name: String,
    /// The policy's version. The ledger sets it when the policy is installed.
    version: u32,
    /// The voting method, unless the author of a proposal may choose another one.
    method: Method,
    /// The share of the votes that `for` must reach.
    threshold: RatioSchema,
    /// The share of the electorate that must vote. Voting power does not matter.
    quorum_minimum: RatioSchema,
    /// The number of agents that must vote, even if the share is reached with fewer.
    quorum_heads_min: u64,
    /// Whether abstentions count towards the quorum.
    abstain_counts_quorum: bool,
    /// Whether the threshold is a share of all votes including abstentions.
    abstain_in_threshold: bool,
    /// The outcome of a tie. `approve` only applies if the threshold is reached.
    tie: Tie,
    /// The source of voting power.
    power: PowerSource,
    /// For quadratic voting, the credits of an agent for each unit of its weight.
    credits_per_weight: u32,
    /// How long voting lasts unless the proposal has its own period, in seconds.
    voting_period_s: u64,
    /// The minimum length of a round, in seconds.
    voting_period_min_s: u64,
    /// The lowest `consciousness_level` with which an agent may vote, from 0 to 1. An oracle reports this figure;
    /// agents without a report may always vote.
    awareness_floor: f64,
    /// Ballots of agents with a lower reputation are excluded from the result. 0 excludes none.
    reputation_threshold: f64,
    /// When voting ends before the deadline: `never`, once all agents have voted, or once the result can no longer
    /// change.
    early_close: EarlyClose,
    /// Whether agents may change their vote while the round is open.
    vote_change: bool,
    /// Whether the command `tally` (`POST /proposals/{id}/tally`) may end voting before the deadline.
    tally_closes: bool,
    /// The minimum size of the electorate with which voting can open.
    min_participants: u64,
    /// The maximum number of rounds. Agents vote again if a round misses its quorum or threshold.
    max_rounds: u32,
    /// The id of the agent that decides if the last round finds no consensus. Null if there is none.
    #[schema(required, value_type = Option<AgentId>)]
    arbiter: Option<String>,
    /// Whether the voters' accuracy scores only change after somebody has verified the outcome.
    accuracy_when_verified: bool,
    /// How long an approved decision can be appealed, in seconds.
    appeal_window_s: u64,
    /// How long a review or an arbitration may take, in seconds.
    review_period_s: u64,
    /// The ids of the agents that review appeals. Administrators can do this too.
    #[schema(value_type = Vec<AgentId>)]
    reviewers: Vec<String>,
    /// How long an approved decision waits after the appeal window, in seconds.
    implementation_delay_s: u64,
    /// The maximum number of proposals that an agent may have open at the same time.
    open_proposals_per_author: u64,
    /// The ids of trusted agents. Their ballots count even if they look suspicious, unless the agent has signed two
    /// contradicting ballots. Critical decisions need a majority of these agents.
    #[schema(value_type = Vec<AgentId>)]
    trusted: Vec<String>,
    /// Rules that proposals must meet when they are submitted.
    rules: Vec<RuleSchema>,
}

/// A policy to install: it has the members of [`PolicyRules`] and no others.
pub enum NewPolicy {}

impl PartialSchema for NewPolicy {
    fn schema() -> RefOr<Schema> {
        let mut schema = PolicyRules::schema();
        if let RefOr::T(Schema::Object(rules)) = &mut schema {
            rules.additional_properties = Some(Box::new(AdditionalProperties::FreeForm(false)));
        }
        schema
    }
}

impl ToSchema for NewPolicy {
    fn name() -> Cow<'static, str> {
        "NewPolicy".into()
    }
}

/// A rule of a policy that proposals must meet when they are submitted.
#[derive(ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Rule)]
pub struct RuleSchema {
    /// The rule's name, which errors mention.
    #[schema(value_type = Name)]
    name: String,
    /// The principle that the rule protects.
    principle: Principle,
    /// The types of proposals to which the rule applies. Empty for all types.
    types: Vec<ProposalType>,
    /// The actions to which the rule applies. Empty for all actions.
    actions: Vec<String>,
    /// The paths of members that the proposal's document must have, like `impact.affected`.
    requires: Vec<String>,
    /// Combinations of conditions. A document is refused if all conditions of a combination are true.
    forbids: Vec<Vec<ConditionSchema>>,
    /// The minimum number of items in `evidence`.
    evidence_min: u32,
}

/// True if a member of a proposal's document has a certain value.
#[derive(ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Condition)]
pub struct ConditionSchema {
    /// The path to a member, like `impact.affected`.
    field: String,
    /// The value that the member is compared with.
    #[schema(value_type = ConditionValue)]
    is: Value,
}

/// A value that a member can be compared with.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
pub enum ConditionValue {
    Text(String),
    Number(f64),
    Truth(bool),
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use aegis_ledger::{Category as LedgerCategory, Policy};
    use serde::de::DeserializeOwned;

    use super::*;

    fn described<T: PartialSchema>() -> Value {
        serde_json::to_value(T::schema()).unwrap()
    }

    #[test]
    fn a_policy_is_described_with_all_its_rules() {
        let members = |value: &Value| -> BTreeSet<String> { value.as_object().unwrap().keys().cloned().collect() };
        let policy = serde_json::to_value(Policy::initial(LedgerCategory::Standard)).unwrap();
        let schema = described::<PolicyRules>();
        assert_eq!(members(&schema["properties"]), members(&policy));
        let required: BTreeSet<String> = serde_json::from_value(schema["required"].clone()).unwrap();
        assert_eq!(required, members(&policy));
    }

    #[test]
    fn the_api_accepts_every_listed_name() {
        fn accepts<S: PartialSchema, T: DeserializeOwned>() {
            let schema = described::<S>();
            for name in schema["enum"].as_array().unwrap() {
                assert!(serde_json::from_value::<T>(name.clone()).is_ok(), "{name}");
            }
        }
        accepts::<AgentType, claims::AgentType>();
        accepts::<PowerSource, aegis_ledger::PowerSource>();
        accepts::<Tie, aegis_ledger::Tie>();
        accepts::<EarlyClose, aegis_ledger::EarlyClose>();
        accepts::<Principle, aegis_ledger::Principle>();
    }
}

//! The reasons of [refusals](crate::Refusal), and their texts.
//!
//! Refusals are replicated. From [level](crate::Level) 2 on, a reason is encoded as its position in the enum and its
//! values, and the text is generated when it is shown. New variants are therefore appended, and none are reordered, but
//! texts may change.
//!
//! At level 1 the text itself is replicated. As long as clusters at level 1 are supported, the texts in this file must
//! therefore stay the same as in the first release, which a test checks.
//!
//! Names for programs, such as those of fields, commands and rules, are data. The only text that is replicated at later
//! levels is the expectation in a [`JsonError`] of `aegis_crypto`, which must not change either.

mod conversions;
mod phrases;
mod values;

use aegis_crypto::claims::Step;
use aegis_crypto::committee::SeatNo;
use aegis_crypto::secret::BallotProofError;
use aegis_crypto::{CertificateError, JsonError, JwsError, Kid};
use serde::{Deserialize, Serialize};

use self::phrases::{ask_again, choice_of, no_joint_key, own_space, possible_truths, rounds_text, together};
pub(crate) use self::values::{Limit, OracleTask, OtherKey, Unit};
use crate::refusals::{
    CountingFault, DeletionFault, FormatFault, InvitationFault, MeetingFault, ParameterFault, SignerFault,
    StandingFault, TierFault, ZoneFault,
};
use crate::types::{
    AgentId, AuthorizedGroup, Category, Colour, ColourError, Condition, ErasureNo, Field, LedgerTime, LogoError,
    Method, Name, OptionId, Ordinal, PowerSource, Ppb, Principal, ProposalNo, Ratio, Scalar, SeatName, SpaceId,
    Standing,
};

/// The reason of a refusal, or the variable part of its text. New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Reason {
    /// A text that was stored at level 1.
    #[error("{0}")]
    Said(String),

    // Texts.
    #[error("{}", .0.stable_text())]
    Json(Box<JsonError>),
    #[error("it is not in canonical form")]
    NotCanonical,
    #[error("it must be an object")]
    NotAnObject,
    #[error("`{0}` is not an RFC 3339 time like 2027-12-31T23:59:59Z")]
    NotATime(String),
    #[error("`{0}` is not a decimal from 0 to 1 with at most 9 decimals, as a string")]
    NotAFigure(String),
    #[error("it has {len} {unit}, at most {max}")]
    TooLong { len: usize, unit: Unit, max: usize },
    #[error("it has {len} {unit}, use 1 to {max}")]
    Length { len: usize, unit: Unit, max: usize },
    #[error("it has {len} bytes, use 1 to {max} that say something")]
    SaysNothing { len: usize, max: usize },
    #[error("it has {chars} characters; use one line of 1 to {max}")]
    NotALine { chars: usize, max: usize },
    #[error("it has control characters, use one line of text")]
    ControlCharacters,

    // Numbers.
    #[error("{found} is outside {least} to {most}")]
    Outside { found: Ppb, least: Ppb, most: Ppb },
    #[error("it is {found}, use {least} to {most}")]
    Figure { found: u64, least: u64, most: u64 },
    #[error("at least {0}")]
    AtLeast(i64),
    #[error("at most {0}")]
    AtMost(i64),

    // Statements and their keys.
    #[error("{}", .0.stable_text())]
    Statement(Box<JwsError>),
    #[error("{field}: {}", .error.stable_text())]
    Registration { field: String, error: Box<JwsError> },
    #[error("it names key {}, the agent's key is {}", .0.named, .0.current)]
    OtherKey(Box<OtherKey>),
    #[error("it names key {0}, which is no administrator's")]
    NoAdministratorsKey(Kid),
    #[error(
        "where there is a committee an order is signed with a `seq` above the last of its key, \
         for example Unix time in microseconds"
    )]
    SeqMissing,
    #[error("{0}")]
    SignedBy(AuthorizedGroup),

    // Agents.
    #[error("it is required with an attestation, which names it")]
    IdMissing,
    #[error("`{0}` names a principal that is no agent; use another id")]
    ReservedId(AgentId),
    #[error("it is required with an attestation: the same claims, signed by the agent's key")]
    ProofMissing,
    #[error("it is required with a proof: the same claims, signed by the registrar")]
    AttestationMissing,
    #[error("where there is a committee the new key of an attested agent needs the registrar's statement")]
    NewKeyNotAttested,
    #[error(
        "the agent has had {retired} keys before this one, at most {max}; {}",
        if *.by_agent { "ask the administrator to replace it" }
        else { "remove the agent and register it under another id" }
    )]
    RetiredKeys { retired: usize, max: usize, by_agent: bool },
    #[error(
        "it is {}, which is more than {leeway_s} s ahead of ledger time {}; set the oracle's clock",
        .measured_at.rfc3339(), .now.rfc3339()
    )]
    MeasuredAhead { measured_at: LedgerTime, leeway_s: i64, now: LedgerTime },

    // Documents.
    #[error("give either voting_deadline or voting_period_s, not both")]
    TwoDeadlines,
    #[error("{period_s} s is outside {least_s} to {most_s} s")]
    VotingPeriod { period_s: u64, least_s: u64, most_s: u64 },
    #[error(
        "a deadline of {} is outside what the policy {policy} allows for {}, {} to {}",
        .deadline.rfc3339(), rounds_text(*.rounds), .earliest.rfc3339(), .latest.rfc3339()
    )]
    Deadline { deadline: LedgerTime, policy: Name, rounds: u32, earliest: LedgerTime, latest: LedgerTime },
    #[error("use 1 to {max}")]
    Rounds { max: u32 },
    #[error("the policy allows {max}, not {rounds}")]
    RoundsOfPolicy { max: u32, rounds: u32 },
    #[error("`{}` is not one of {}", .0, Method::ALL.map(Method::as_str).join(", "))]
    UnknownMethod(String),
    #[error("this method decides between options: name 2 or more")]
    OptionsMissing,
    #[error("a `method` that decides between options goes with them, such as plurality")]
    OptionsWithoutMethod,
    #[error("there are {found}, use 2 to {max}")]
    Options { found: usize, max: usize },
    #[error("it names an option twice")]
    OptionTwice,
    #[error("for, against and abstain name no option")]
    OptionReserved,
    #[error(
        "with `budget`, and only there, each option has a cost and `budget` says what they may \
         cost together"
    )]
    Costs,
    #[error("costs are at most {max}")]
    CostTooHigh { max: u64 },
    #[error("only `confidence_weighted` takes a threshold from the author")]
    ThresholdOfAuthor,
    #[error("it must exceed 1/2, or both sides could reach it")]
    ThresholdTooLow,
    #[error("only a `decision` without an `action` may name its electorate or its method")]
    NotFree,
    #[error("`emergency` is for `emergency_action` alone")]
    NoEmergency,
    #[error("`{}` may be raised, never lowered to `{}`", .default.as_str(), .asked.as_str())]
    CategoryLowered { default: Category, asked: Category },
    #[error("it names {found} agents, use 1 to {max}")]
    Electors { found: usize, max: usize },
    #[error("it names an agent twice")]
    ElectorTwice,

    // Electorates.
    #[error(
        "agent {0} is not attested, and where there is a committee only attested agents vote; \
         have the registrar attest it, or name others"
    )]
    ElectorNotAttested(AgentId),
    #[error(
        "the electorate has {found} agents, a proposal may have {max}; name fewer in \
         `electorate`, or remove agents first"
    )]
    ElectorateTooLarge { found: usize, max: usize },
    #[error("the electorate has {found} agents, the policy asks for {min}; register agents first")]
    ElectorateTooSmall { found: u64, min: u64 },

    // Changes that a decision is to make.
    #[error("`{0}` is about an agent, whose id it names")]
    TargetNoAgent(String),
    #[error("`rollback` is about a proposal, whose id it names")]
    TargetNoProposal,
    #[error("{0} has changed nothing in the ledger that can be taken back")]
    NothingToTakeBack(ProposalNo),
    #[error("it sets {found} parameters, use at most {max}")]
    Parameters { found: usize, max: usize },
    #[error("a parameter's name has 1 to 64 of A-Z a-z 0-9 . _ : -")]
    ParameterName,
    #[error("a parameter is a text, a number, true or false, or null to unset it")]
    ParameterValue,
    #[error("a policy stands alone; propose anything else by itself")]
    PolicyNotAlone,
    #[error("it takes 1 to {max} policies, each with its own name")]
    Policies { max: usize },
    #[error("a change of the committee stands alone; propose anything else by itself")]
    CommitteeNotAlone,
    #[error(
        "the committee has {seats} seats, it may have 1 to {max}; {}",
        if *.seats == 1 { "add one first" } else { "remove one first" }
    )]
    CommitteeSize { seats: usize, max: u8 },
    #[error("seat {0}")]
    KeyOfSeat(SeatName),
    #[error("the registrar")]
    KeyOfRegistrar,
    #[error("an administrator")]
    KeyOfAdministrator,

    // Policies.
    #[error("it decides between options, which only an author can name; use one for two sides")]
    MethodOfAuthor,
    #[error("two sides could reach it; with this method it must exceed 1/2")]
    ThresholdForBoth,
    #[error("`settled` knows no outcome that a changed vote or a flag can still alter; use `all_voted`")]
    NeverSettled,
    #[error("it names {found}, use none or at least {min}")]
    Trusted { found: usize, min: usize },
    #[error("there are proposals already; propose a `policy_update` with this policy")]
    ProposalsAlready,
    #[error("there are {found} rules, use at most {max}")]
    Rules { found: usize, max: usize },
    #[error("a list has {found} items, use at most {max}")]
    ListOfRule { found: usize, max: usize },
    #[error("{} has many spellings; compare whole numbers", .0.as_json())]
    Inexact(Scalar),
    #[error("it requires and forbids nothing, or forbids everything")]
    EmptyRule,

    // Violations of a policy's rules.
    #[error("`{0}` is required here")]
    Required(Field),
    #[error("{} may not stand together", together(.0))]
    Together(Vec<Condition>),
    #[error("there are {found} pieces of evidence, {asked} are required")]
    Evidence { found: usize, asked: usize },

    // Commands for proposals.
    #[error("the policy of this proposal closes by itself and takes no tally")]
    NoTally,
    #[error("{max} electors appeal already, and the review runs")]
    Appellants { max: usize },
    #[error("{0} was verified already, or its policy does not wait for that")]
    VerifiedAlready(ProposalNo),

    // Participles, which complete texts such as "it cannot be …".
    #[error("{}", .0.participle())]
    Stepped(Step),
    #[error("appealed against")]
    AppealedAgainst,
    #[error("reviewed")]
    Reviewed,
    #[error("ruled on")]
    RuledOn,
    #[error("resumed")]
    Resumed,
    #[error("reported on")]
    ReportedOn,
    #[error("verified")]
    Verified,

    // Actions, which complete the text "… may not …".
    #[error("propose")]
    Propose,
    #[error("propose while it is {}", .0.as_str())]
    ProposeWhile(Standing),
    #[error("sign a proposal")]
    SignProposal,
    #[error("act on {proposal}, which is by {author}")]
    ActOn { proposal: ProposalNo, author: Principal },
    #[error("register agents")]
    RegisterAgents,
    #[error("remove agents")]
    RemoveAgents,
    #[error("remove {0}")]
    RemoveAgent(AgentId),
    #[error("replace the key of {0}")]
    ReplaceKey(AgentId),
    #[error("issue tokens")]
    IssueTokens,
    #[error("end tokens")]
    EndTokens,
    #[error("judge agents")]
    JudgeAgents,
    #[error("reset reputations")]
    ResetReputations,
    #[error("install policies")]
    InstallPolicies,
    #[error("resume proposals")]
    ResumeProposals,
    #[error("record a restore")]
    RecordRestore,
    #[error("record a certificate")]
    RecordCertificate,
    #[error("raise the cluster's level")]
    RaiseLevel,
    #[error("{task}; only {} may", if *.attested { "attested oracles" } else { "oracles" })]
    OnlyOracles { task: OracleTask, attested: bool },
    #[error("analyse ballots; attested oracles and system agents may")]
    AnalyseBallots,
    #[error("delegate votes; only agents have some")]
    Delegate,
    #[error("appeal against {0}; only its electors may")]
    Appeal(ProposalNo),
    #[error("review {0}; its reviewers and administrators may")]
    Review(ProposalNo),
    #[error("rule on {proposal}; its arbiter is {}", .arbiter.as_ref().map_or("", AgentId::as_str))]
    Rule { proposal: ProposalNo, arbiter: Option<AgentId> },

    // Valid choices, which complete the text "… is not a choice here; use …".
    #[error("for, against or abstain")]
    Side,
    #[error("{}", choice_of(*.method, *.has_options))]
    ChoiceOf { method: Method, has_options: bool },
    #[error("one of the proposal's options")]
    KnownOption,
    #[error("each option once")]
    EachOnce,
    #[error("one option at least, or `choice` with abstain")]
    OneAtLeast,
    #[error("one option at each rank")]
    OneAtEachRank,
    #[error("credits for one side, for or against")]
    CreditsForOneSide,
    #[error("one credit at least where any is spent")]
    OneCreditAtLeast,
    #[error("at most the {credits} credits that this voter has, not {spent}")]
    Credits { credits: u32, spent: u64 },

    // Certificates.
    #[error("{}", .0.stable_text())]
    Certificate(Box<CertificateError>),
    #[error("its epoch is undecided until closing {0} is certified")]
    EpochUndecided(Ordinal),
    #[error("it is of closing {0}")]
    OtherClosing(u64),
    #[error("it is not for the {0} omitted ballots beside it")]
    OtherOmissions(usize),

    #[error(
        "agent {0} is not attested, and where there is a committee a policy gives tasks to attested \
         agents alone; have the registrar attest it, or name another"
    )]
    NamedNotAttested(AgentId),
    #[error("the administrators' statements do not say the same; sign them again together")]
    FoundingsDiffer,
    #[error("{found} administrators have signed, and {needed} must, more than half of those whom the genesis names")]
    FoundingSigners { found: usize, needed: usize },
    #[error("set ledger time right")]
    CorrectTime,
    #[error(
        "votes would be passed on more than {max} times; delegate to somebody who votes, or nearer to \
         whoever does"
    )]
    DelegatedTooFar { max: usize },
    #[error(
        "no elector may vote on it: the policy asks for a consciousness level of {floor}, and everybody's \
         last report is below that"
    )]
    NobodyAware { floor: Ppb },
    #[error("no elector has any voting power, which is their {}; see to that first", .0.as_str())]
    NobodyHasPower(PowerSource),
    #[error("the policy asks for {least} of the electors, and a proposal for more, not for {asked}")]
    QuorumOfPolicy { least: Ratio, asked: Ratio },
    #[error("it has passed: it is {} now", .now.rfc3339())]
    Passed { now: LedgerTime },
    #[error("an agent has at most {max} keys; end one that it no longer uses")]
    Keys { max: usize },
    #[error("the agent has no such key")]
    NoSuchKey,
    #[error("it is the agent's last key: replace it, or remove the agent")]
    LastKey,
    #[error("create spaces")]
    CreateSpaces,
    #[error("limit spaces")]
    LimitSpaces,
    #[error("choose a space's policies; administrators may, and so may its owners, except in `default`")]
    ChoosePolicies,
    #[error("give roles; owners of the agent's space may")]
    GrantRoles,
    #[error("register agents with a weight")]
    WeighAgents,
    #[error("do that as a reader; an owner of the space gives roles")]
    ActAsReader,
    #[error("there is a space {0} already")]
    SpaceExists(Name),
    #[error("there is no space {0}")]
    NoSuchSpace(Name),
    #[error("there is no space of that id")]
    NoSuchSpaceId,
    #[error("there is no policy {0}")]
    NoSuchPolicy(Name),
    #[error("a cluster has at most {max} spaces")]
    Spaces { max: usize },
    #[error("{}", own_space(.0.as_ref()))]
    OwnSpace(Option<SpaceId>),
    #[error("it changes what all spaces share: propose it in the space `default`")]
    OfTheCluster,
    #[error("the space may have at most {max} {what}; an operator sets that")]
    Quota { what: Limit, max: u32 },
    #[error("change groups; managers of the agent's space may")]
    ChangeGroups,
    #[error("an agent is in at most {max} groups")]
    Groups { max: usize },
    #[error("appoint operators")]
    AppointOperators,

    // Approvals.
    #[error(
        "an approval names in `electorate` whom it asks and in `quorum` how many must agree, like 2/3 for two of three, \
         and chooses no method, rounds, category or action"
    )]
    FormOfApproval,
    #[error("whoever asks for an approval gives none")]
    RequesterApproves,
    #[error("{0} cannot vote, and so cannot approve")]
    CannotApprove(AgentId),
    #[error("the cluster was restored since this was asked for, and may have forgotten that it was used; ask anew")]
    UseForgotten,

    #[error("nobody in the space is in the group {0}; put agents into it, or ask another")]
    EmptyGroup(Name),
    #[error("it has {found} values; use at most {max}, each once")]
    ListOfAct { found: usize, max: usize },

    // Deciders.
    #[error("name the cluster's deciders")]
    NameDeciders,
    #[error("refuse new deciders; those who decide today may")]
    RefuseDeciders,
    #[error("refuse a key of {0}; only {0} may")]
    RefuseKey(AgentId),
    #[error("name at least one agent")]
    NoDeciders,
    #[error("{0} cannot vote on the cluster's decisions; name attested members of the space `default`")]
    CannotDecide(AgentId),
    #[error("no new list of deciders is waiting")]
    NoNewDeciders,
    #[error(
        "this is decided for all spaces, and only {found} of the agents who were in `default` before there were others \
         can vote on it; administrators name the deciders with `aegis cluster name-deciders`"
    )]
    DecidersMissing { found: usize },
    #[error(
        "this is decided for all spaces, and {needed} deciders must vote, but only {found} still can; administrators \
         name others with `aegis cluster name-deciders`"
    )]
    DecidersGone { found: usize, needed: u64 },
    #[error("a list of deciders stands alone; propose anything else by itself")]
    DecidersNotAlone,
    #[error("it names key {0}, which the agent had not before the change that it refuses")]
    KeyCannotRefuse(Kid),
    #[error("it is not a key that somebody else gave to the agent in the last seven days")]
    NotGiven,
    // Rules for approvals, and approvers who leave.
    #[error(
        "{found} of the {need} approvals that this needs still {}: an approver has left or was suspended, or has ended \
         the key that signed; ask anew",
        if *.found == 1 { "stands" } else { "stand" }
    )]
    TooFewStand { found: u64, need: u64 },
    #[error("it is not a name: 1 to 64 of A-Z a-z 0-9 . _ : -, the first a letter or a digit")]
    NotAName,
    #[error("set rules for approvals; owners of the space may")]
    SetApprovalRules,
    #[error("change the group {group}, which the rule {rule} for approvals names; owners of the space may")]
    ChangeGroupOfRule { group: Name, rule: Name },
    #[error("a space has at most {max} rules for approvals")]
    ApprovalRules { max: usize },
    #[error("the space has no rule {0} for approvals; GET /approval-rules lists those that it has")]
    NoSuchRule(Name),
    #[error("only an approval has it")]
    OnlyApprovals,
    #[error("it is the rule of another space than the request's")]
    RuleOfOtherSpace,
    #[error("version {newest} of the rule {rule} is in force, not {named}; {}", ask_again(.rule))]
    OtherVersion { rule: Name, newest: u32, named: u32 },
    #[error(
        "the rule {rule} needs {need} approvals, and only {found} can be given; an owner of the space can put more people \
         into its groups, or set a lower number"
    )]
    TooFewApprovers { rule: Name, found: u64, need: u64 },
    #[error("the rule {rule} also asks {agent}; {}", ask_again(.rule))]
    RuleAsks { rule: Name, agent: AgentId },
    #[error("the rule {rule} does not ask {agent}; {}", ask_again(.rule))]
    RuleDoesNotAsk { rule: Name, agent: AgentId },
    #[error("the rule {rule} asks everybody once, in the order of their ids; {}", ask_again(.rule))]
    RuleAsksInOrder { rule: Name },
    #[error("the rule {rule} needs {need} of {of}, so `quorum` is \"{need}/{of}\"; {}", ask_again(.rule))]
    RuleNeeds { rule: Name, need: u64, of: u64 },
    #[error("record overrides")]
    RecordOverrides,
    #[error("override the rule {0}, which lets others do that")]
    Override(Name),
    // Settings of proposals, and delegations that end.
    #[error("voting opens at once where `open` is true, as it does for every approval; leave one of the two out")]
    OpensAtOnce,
    #[error("the latest time that can be set now is {}", .latest.rfc3339())]
    OpensTooLate { latest: LedgerTime },
    #[error("the answers to an approval are always shown")]
    ApproversAreShown,
    #[error("only a `decision` without an `action` can recur")]
    OnlyDecisionsRecur,
    #[error("a vote that recurs has no `voting_deadline`; give `voting_period_s`, which counts from each opening")]
    RecursWithoutDeadline,
    #[error("give either `times`, from 2 to {max}, or `until`, a time before the vote has taken place so often")]
    RecursWithoutEnd { max: u32 },
    #[error(
        "voting lasts {lasts_s} s, and the next vote opens after {every_s} s; shorten the one or lengthen the other"
    )]
    RecursTooSoon { lasts_s: u64, every_s: u64 },
    // Limits, agents and spaces.
    #[error("rename {0}; it may itself, and so may owners of its space")]
    RenameAgent(AgentId),
    #[error("rename a space; operators and its owners may, but `default` keeps its name")]
    RenameSpaces,
    #[error("the space's {max} megabytes are used up: vote with a shorter reason, or ask an operator for more room")]
    NoRoomForReasons { max: u32 },
    #[error("a vote that recurs has no `use_until`")]
    RecursWithUseUntil,
    // Erasure.
    #[error("erase these texts; the author, the registrar, administrators and owners of the space may")]
    EraseTexts,
    #[error("suspend the erasure of texts; administrators and owners of the space may")]
    SuspendErasures,
    #[error("withdraw this order; the author of the texts, the registrar, administrators and owners of the space may")]
    WithdrawErasure,
    #[error("set how long texts are kept; administrators and owners of the space may")]
    SetRetention,
    #[error("there is no order {0}")]
    NoSuchErasure(ErasureNo),
    #[error("{0} was already carried out or withdrawn")]
    ErasureEnded(ErasureNo),
    #[error(
        "{0} already orders the erasure of these texts; it does not cover what an agent writes later, so for such texts \
         give a new order once it has ended, or withdraw it and order again"
    )]
    AlreadyOrdered(ErasureNo),
    #[error("`retention` is the ground of retention rules; use `request`, `unlawful` or `mistake`")]
    GroundOfRules,
    #[error("report that a node has cleaned its files")]
    ReportCleaning,
    #[error("remove spaces")]
    RemoveSpaces,
    #[error("the space has or had members or proposals; set its limits to 0 to close it")]
    SpaceNotEmpty,
    // Secret votes.
    #[error(
        "secret votes are an experiment, since nobody has reviewed the proofs yet; set the parameter \
         `experiments.secret_ballots` to true to allow them"
    )]
    SecretNotAllowed,
    #[error("a secret vote needs a committee of at least {min} seats")]
    SecretNeedsSeats { min: u8 },
    #[error(
        "votes can be secret with simple_majority, super_majority, plurality and approval, not with {}",
        .0.as_str()
    )]
    SecretMethod(Method),
    #[error("a vote that recurs cannot be secret")]
    SecretRecurs,
    #[error("a secret vote has one round; set `max_rounds` to 1")]
    SecretRounds,
    #[error("in a secret vote everybody has one vote, but the policy counts votes by {}", .0.as_str())]
    SecretPower(PowerSource),
    #[error(
        "the policy excludes ballots of agents with a low reputation, or needs the votes of trusted agents, and \
         neither is possible in a secret vote"
    )]
    SecretExclusions,
    #[error("{}", no_joint_key(.missing))]
    NoJointKey { missing: Vec<SeatName> },
    #[error("{0}")]
    EncryptedBallot(BallotProofError),
    #[error("it must be 1 in a secret vote, so that ballots do not differ")]
    ConfidenceOfSecretVote,
    #[error("a ballot can be replaced {max} times in a secret vote")]
    Replacements { max: usize },
    #[error("make joint keys")]
    MakeJointKeys,
    #[error("the joint key {0} takes no such message any more")]
    KeyStepOver(u64),
    #[error("the message of seat {0} is not valid for this joint key")]
    InvalidKeyMessage(SeatNo),
    #[error("seat {dealer} has dealt a right share to seat {seat}, or the complaint has no valid proof")]
    FalseComplaint { seat: SeatNo, dealer: SeatNo },
    #[error("decrypt ballots")]
    Decrypt,
    #[error("decrypted")]
    Decrypted,
    #[error("the partial decryption of seat {0} is false")]
    FalsePartialDecryption(SeatNo),
    #[error(
        "nobody knows who abstains in a secret vote, so abstentions must count towards the quorum; set \
         `abstain_counts_quorum` in the policy"
    )]
    SecretAbstentions,
    #[error("allow secret votes")]
    AllowSecretVotes,
    #[error(
        "there are proposals already; propose a `configuration_change` that sets `experiments.secret_ballots` to true"
    )]
    SecretNeedsDecision,
    #[error(
        "the electorate has {found} agents, and a secret vote needs {min}: with fewer, the result would tell too \
         much about each voter"
    )]
    SecretElectorateTooSmall { found: u64, min: u64 },
    #[error("the option {0} contains a colon, which separates credits in a vote; use - or _ instead")]
    ColonInOption(OptionId),
    // Thresholds of categories.
    #[error(
        "the category {} needs the threshold {least}; set `consensus_threshold` to at least that",
        .category.as_str()
    )]
    ThresholdOfCategory { category: Category, least: Ratio },
    #[error(
        "after round {max} a simple majority decides, which the category {} does not allow; set `max_rounds` to at \
         most {max}",
        .category.as_str()
    )]
    RoundsOfCategory { category: Category, max: u32 },
    #[error(
        "an option can win without the threshold of the category {}; choose the option in the category standard, and \
         then vote for or against it",
        .0.as_str()
    )]
    OptionsInCategory(Category),
    #[error(
        "with {} the proposal could pass with fewer votes than the policy of the category {} needs; leave out `method`",
        .method.as_str(), .category.as_str()
    )]
    MethodInCategory { category: Category, method: Method },
    #[error(
        "the policy of the category {} needs fewer votes than that of {}, to which this proposal belongs; leave out \
         `category`",
        .asked.as_str(), .default.as_str()
    )]
    WeakerCategory { default: Category, asked: Category },
    #[error("this space accepts only approvals that follow a rule; GET /approval-rules lists the rules")]
    RuleRequired,
    #[error(
        "with these settings the arbiter could approve what voters reject under the policy of the category {}; leave \
         out `method`, `consensus_threshold` and `max_rounds`",
        .0.as_str()
    )]
    ArbiterInCategory(Category),
    // Looks and host names.
    #[error("change this look; operators may, and owners may change the look of their space")]
    ChangeLook,
    #[error("{}", ColourError)]
    NotAColour,
    #[error("text in this colour is too pale to read; use a darker one, such as {readable}")]
    UnreadableColour { readable: Colour },
    #[error("it is not base64 with padding")]
    NotBase64,
    #[error("{0}")]
    Logo(LogoError),
    #[error("set host names")]
    SetHostNames,
    #[error(
        "it is not a host name like vote.example.org; leave out https:// and the port, and write other scripts in \
         Punycode"
    )]
    NotAHostName,
    #[error("this host name leads to another space")]
    HostNameInUse,

    // Invitations.
    #[error("record, use or revoke this invitation")]
    ChangeInvitations,
    #[error("{0}")]
    Invitation(InvitationFault),

    // Counting settings.
    #[error("{0}")]
    Counting(CountingFault),

    // Tiers and standing votes.
    #[error("set tiers")]
    SetTiers,
    #[error("{0}")]
    Tier(Box<TierFault>),
    #[error("{0}")]
    StandingVote(StandingFault),
    #[error("{0}")]
    TimeZone(ZoneFault),
    #[error("the ballot does not prove that it has at most {limit} choices; update the program that made it")]
    UnprovedLimit { limit: u8 },
    #[error("in a secret vote on {options} options, the limit of choices can be at most {max}")]
    SecretLimit { options: usize, max: usize },
    #[error("{0}")]
    Signer(Box<SignerFault>),
    #[error("{0}")]
    Format(Box<FormatFault>),

    // Level 7.
    #[error(
        "a decision has forbidden secret votes, so only a `configuration_change` that sets \
         `experiments.secret_ballots` to true can allow them"
    )]
    SecretForbidden,
    #[error("{0} accepts only requests that their requester has signed; submit it with the requester's key")]
    UnsignedRequest(Name),
    #[error("{0}")]
    Deletion(Box<DeletionFault>),
    #[error("{0}")]
    Meeting(Box<MeetingFault>),

    #[error("name at least one agent, and only agents of one space")]
    AgentsOfOneSpace,
    #[error("a decision that sets `report_weights` can change nothing else")]
    WeightsNotAlone,
    #[error("the weights must sum to exactly 1, but sum to {0}")]
    SumOfWeights(Ppb),

    // Level 9.
    #[error("{}", possible_truths(.0))]
    NoPossibleTruth(Vec<OptionId>),
    #[error(
        "the oracle is one of those who vote on {0}; an administrator or an oracle with the weight 0 must give the truth"
    )]
    OracleOnPanel(ProposalNo),
    #[error(
        "there are proposals already, so only a vote can change the cluster's policy; give the panel a space of its own"
    )]
    PanelNeedsSpace,
    #[error(
        "another policy has the name `panel`, and is not replaced; a `policy_update` can set its `power` to `record`"
    )]
    OtherPanelPolicy,
    #[error(
        "the ballot does not prove whether it abstains; upgrade the program that made it to version 0.8.0 or later"
    )]
    UnprovedAbstention,
    #[error("cancel {0}, which belongs to its electors by now; ask a manager or an administrator")]
    CancelVoteOfElectors(ProposalNo),
    #[error("{0}")]
    Parameter(Box<ParameterFault>),
    #[error("the policy alone says how many votes a suspension needs; leave this setting out")]
    DemandOfSuspension,
    #[error("no vote on a removal can open until the suspension by {0} is final")]
    SuspensionNotFinal(ProposalNo),
}

impl From<ParameterFault> for Reason {
    fn from(fault: ParameterFault) -> Self {
        Self::Parameter(Box::new(fault))
    }
}

impl From<DeletionFault> for Reason {
    fn from(fault: DeletionFault) -> Self {
        Self::Deletion(Box::new(fault))
    }
}

impl From<MeetingFault> for Reason {
    fn from(fault: MeetingFault) -> Self {
        Self::Meeting(Box::new(fault))
    }
}

#[cfg(test)]
mod tests;

//! Tests of the texts of refusals and of their encoding.

use std::collections::BTreeSet;

use aegis_crypto::certificate::CertificatePart;
use aegis_crypto::json::Place;
use aegis_crypto::jws::StatementPart;
use aegis_crypto::{Base64Error, Digest, SeatNo};
use serde::de::value::Error;
use serde::de::{DeserializeOwned, Deserializer, Error as _, Visitor};

use super::*;
use crate::refusals::answer::Answer;
use crate::refusals::refusal::{Ineligibility, Refusal, Refused};
use crate::types::codec;
use crate::types::ids::{LogIndex, TokenNo, VoteId};
use crate::types::level::Level;
use crate::types::lifecycle::Status;

/// A deserializer that only records the names of an enum's variants.
struct Variants<'a>(&'a mut &'static [&'static str]);

impl<'de> Deserializer<'de> for Variants<'_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Error> {
        Err(Error::custom("no enum"))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        _: V,
    ) -> Result<V::Value, Error> {
        *self.0 = variants;
        Err(Error::custom("only the names are wanted"))
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option
        unit unit_struct newtype_struct seq tuple tuple_struct map struct identifier ignored_any
    }
}

/// Checks that samples of all variants can be encoded and decoded, and returns a digest of the encodings. Tests compare
/// it to detect changes of the format.
fn pinned<T>(samples: &[T]) -> String
where
    T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug,
{
    pinned_without(samples, &[])
}

/// Like `pinned`, but the digest does not cover the samples in `newer`, whose encoding may still change.
fn pinned_without<T>(samples: &[T], newer: &[T]) -> String
where
    T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug,
{
    let mut names: &[&str] = &[];
    T::deserialize(Variants(&mut names)).unwrap_err();
    let mut missing: BTreeSet<_> = names.iter().collect();
    let mut all = Vec::new();
    for (at, sample) in samples.iter().chain(newer).enumerate() {
        let bytes = codec::encode(sample, 0);
        assert_eq!(codec::decode::<T>(&bytes, "sample").as_ref(), Ok(sample));
        let (variant, _) = postcard::take_from_bytes::<u32>(&bytes).unwrap();
        missing.remove(&names[usize::try_from(variant).unwrap()]);
        if at < samples.len() {
            all.extend(bytes);
        }
    }
    assert_eq!(missing, BTreeSet::new(), "these variants have no sample");
    Digest::of(all).to_string()
}

fn id(text: &str) -> AgentId {
    text.parse().unwrap()
}

fn name(text: &str) -> Name {
    text.parse().unwrap()
}

fn kid() -> Kid {
    "A".repeat(43).parse().unwrap()
}

fn condition(field: &str, is: &str) -> Condition {
    serde_json::from_str(&format!(r#"{{"field":"{field}","is":{is}}}"#)).unwrap()
}

const NO: ProposalNo = ProposalNo(7);
const AT: LedgerTime = LedgerTime(0);

/// Every reason with its text. Clusters at level 1 replicate these texts, so nodes with different texts would diverge.
fn reasons() -> Vec<(Reason, &'static str)> {
    use Reason::*;
    let (found, max, min) = (9, 8, 2);
    let place = Place {
        line: 1,
        column: 2,
        path: String::new(),
    };
    let syntax = JsonError::Syntax {
        at: place,
        expected: "a colon".into(),
    };
    let signed_by = [
        (
            AuthorizedGroup::RegistrarOrAgent,
            "the registrar, an administrator or the agent",
        ),
        (
            AuthorizedGroup::PresentKey,
            "the agent's present key, the registrar or an administrator (the new key of an \
             attested agent needs the registrar's attestation instead)",
        ),
        (
            AuthorizedGroup::Oracle,
            "an attested oracle or an administrator",
        ),
        (
            AuthorizedGroup::Author,
            "the proposal's author or an administrator",
        ),
        (AuthorizedGroup::Delegator, "the agent whose votes they are"),
        (AuthorizedGroup::Elector, "an elector"),
        (
            AuthorizedGroup::Reviewer,
            "a reviewer whom the policy names, or an administrator",
        ),
        (AuthorizedGroup::Arbiter, "the policy's arbiter"),
        (
            AuthorizedGroup::AuthorOrOracle,
            "the proposal's author, an oracle or an administrator",
        ),
        (
            AuthorizedGroup::Analyser,
            "an attested oracle or system agent, or an administrator",
        ),
        (AuthorizedGroup::Administrator, "an administrator"),
    ];
    let mut all = vec![
        (Said("it was said".to_owned()), "it was said"),
        (syntax.into(), "line 1 column 2: expected a colon"),
        (NotCanonical, "it is not in canonical form"),
        (NotAnObject, "it must be an object"),
        (
            NotATime("x".to_owned()),
            "`x` is not an RFC 3339 time like 2027-12-31T23:59:59Z",
        ),
        (
            NotAFigure("x".to_owned()),
            "`x` is not a decimal from 0 to 1 with at most 9 decimals, as a string",
        ),
        (
            TooLong {
                len: 9,
                unit: Unit::Bytes,
                max,
            },
            "it has 9 bytes, at most 8",
        ),
        (
            TooLong {
                len: 9,
                unit: Unit::Items,
                max,
            },
            "it has 9 items, at most 8",
        ),
        (
            Length {
                len: 9,
                unit: Unit::Characters,
                max,
            },
            "it has 9 characters, use 1 to 8",
        ),
        (
            SaysNothing { len: 9, max },
            "it has 9 bytes, use 1 to 8 that say something",
        ),
        (
            NotALine { chars: 9, max },
            "it has 9 characters; use one line of 1 to 8",
        ),
        (
            ControlCharacters,
            "it has control characters, use one line of text",
        ),
        (
            Reason::outside_unit(Ppb(1_500_000_000)),
            "1.5 is outside 0 to 1",
        ),
        (
            Figure {
                found: 9,
                least: 1,
                most: 8,
            },
            "it is 9, use 1 to 8",
        ),
        (AtLeast(-5), "at least -5"),
        (AtMost(5), "at most 5"),
        (
            Statement(Box::new(JwsError::Parts { found: 2 })),
            "the statement has 2 parts instead of header, payload and signature",
        ),
        (
            Registration {
                field: "x".to_owned(),
                error: Box::new(JwsError::Critical),
            },
            "x: the header has \"crit\", and no extension is understood",
        ),
        (
            OtherKey(Box::new(super::OtherKey {
                named: kid(),
                current: kid(),
            })),
            "it names key AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, the agent's key is \
             AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
        ),
        (
            NoAdministratorsKey(kid()),
            "it names key AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, which is no \
             administrator's",
        ),
        (
            SeqMissing,
            "where there is a committee an order is signed with a `seq` above the last of its \
             key, for example Unix time in microseconds",
        ),
        (
            IdMissing,
            "it is required with an attestation, which names it",
        ),
        (
            ReservedId(id("x")),
            "`x` names a principal that is no agent; use another id",
        ),
        (
            ProofMissing,
            "it is required with an attestation: the same claims, signed by the agent's key",
        ),
        (
            AttestationMissing,
            "it is required with a proof: the same claims, signed by the registrar",
        ),
        (
            NewKeyNotAttested,
            "where there is a committee the new key of an attested agent needs the registrar's \
             statement",
        ),
        (
            RetiredKeys {
                retired: 8,
                max,
                by_agent: true,
            },
            "the agent has had 8 keys before this one, at most 8; ask the administrator to \
             replace it",
        ),
        (
            RetiredKeys {
                retired: 8,
                max,
                by_agent: false,
            },
            "the agent has had 8 keys before this one, at most 8; remove the agent and register \
             it under another id",
        ),
        (
            MeasuredAhead {
                measured_at: LedgerTime(61_000),
                leeway_s: 60,
                now: AT,
            },
            "it is 1970-01-01T00:01:01.000Z, which is more than 60 s ahead of ledger time \
             1970-01-01T00:00:00.000Z; set the oracle's clock",
        ),
        (
            TwoDeadlines,
            "give either voting_deadline or voting_period_s, not both",
        ),
        (
            VotingPeriod {
                period_s: 9,
                least_s: 1,
                most_s: 8,
            },
            "9 s is outside 1 to 8 s",
        ),
        (
            Deadline {
                deadline: AT,
                policy: "x".parse().unwrap(),
                rounds: 1,
                earliest: AT,
                latest: AT,
            },
            "a deadline of 1970-01-01T00:00:00.000Z is outside what the policy x allows for a \
             round, 1970-01-01T00:00:00.000Z to 1970-01-01T00:00:00.000Z",
        ),
        (
            Deadline {
                deadline: AT,
                policy: "x".parse().unwrap(),
                rounds: 3,
                earliest: AT,
                latest: AT,
            },
            "a deadline of 1970-01-01T00:00:00.000Z is outside what the policy x allows for 3 \
             rounds, 1970-01-01T00:00:00.000Z to 1970-01-01T00:00:00.000Z",
        ),
        (Rounds { max: 8 }, "use 1 to 8"),
        (
            RoundsOfPolicy { max: 8, rounds: 9 },
            "the policy allows 8, not 9",
        ),
        (
            UnknownMethod("x".to_owned()),
            "`x` is not one of simple_majority, super_majority, unanimous, confidence_weighted, \
             quadratic, plurality, approval, ranked_choice, condorcet, budget",
        ),
        (
            OptionsMissing,
            "this method decides between options: name 2 or more",
        ),
        (
            OptionsWithoutMethod,
            "a `method` that decides between options goes with them, such as plurality",
        ),
        (Options { found, max }, "there are 9, use 2 to 8"),
        (OptionTwice, "it names an option twice"),
        (OptionReserved, "for, against and abstain name no option"),
        (
            Costs,
            "with `budget`, and only there, each option has a cost and `budget` says what they \
             may cost together",
        ),
        (CostTooHigh { max: 8 }, "costs are at most 8"),
        (
            ThresholdOfAuthor,
            "only `confidence_weighted` takes a threshold from the author",
        ),
        (
            ThresholdTooLow,
            "it must exceed 1/2, or both sides could reach it",
        ),
        (
            NotFree,
            "only a `decision` without an `action` may name its electorate or its method",
        ),
        (NoEmergency, "`emergency` is for `emergency_action` alone"),
        (
            CategoryLowered {
                default: Category::Critical,
                asked: Category::Standard,
            },
            "`critical` may be raised, never lowered to `standard`",
        ),
        (Electors { found, max }, "it names 9 agents, use 1 to 8"),
        (ElectorTwice, "it names an agent twice"),
        (
            ElectorNotAttested(id("x")),
            "agent x is not attested, and where there is a committee only attested agents vote; \
             have the registrar attest it, or name others",
        ),
        (
            FoundingsDiffer,
            "the administrators' statements do not say the same; sign them again together",
        ),
        (
            FoundingSigners {
                found: 1,
                needed: 2,
            },
            "1 administrators have signed, and 2 must, more than half of those whom the genesis names",
        ),
        (
            DelegatedTooFar { max },
            "votes would be passed on more than 8 times; delegate to somebody who votes, or nearer to \
             whoever does",
        ),
        (
            NobodyAware {
                floor: Ppb(700_000_000),
            },
            "no elector may vote on it: the policy asks for a consciousness level of 0.7, and \
             everybody's last report is below that",
        ),
        (
            NobodyHasPower(PowerSource::Metrics),
            "no elector has any voting power, which is their metrics; see to that first",
        ),
        (
            QuorumOfPolicy {
                least: "1/3".parse().unwrap(),
                asked: "0.1".parse().unwrap(),
            },
            "the policy asks for 1/3 of the electors, and a proposal for more, not for 0.1",
        ),
        (
            Passed { now: LedgerTime(0) },
            "it has passed: it is 1970-01-01T00:00:00.000Z now",
        ),
        (
            Keys { max },
            "an agent has at most 8 keys; end one that it no longer uses",
        ),
        (NoSuchKey, "the agent has no such key"),
        (
            LastKey,
            "it is the agent's last key: replace it, or remove the agent",
        ),
        (CreateSpaces, "create spaces"),
        (LimitSpaces, "limit spaces"),
        (
            ChoosePolicies,
            "choose a space's policies; administrators may, and so may its owners, except in `default`",
        ),
        (GrantRoles, "give roles; owners of the agent's space may"),
        (WeighAgents, "register agents with a weight"),
        (
            ActAsReader,
            "do that as a reader; an owner of the space gives roles",
        ),
        (SpaceExists(name("b")), "there is a space b already"),
        (NoSuchSpace(name("b")), "there is no space b"),
        (NoSuchSpaceId, "there is no space of that id"),
        (NoSuchPolicy(name("p")), "there is no policy p"),
        (Spaces { max: 9 }, "a cluster has at most 9 spaces"),
        (
            OwnSpace("0123456789012345".parse().ok()),
            "its author is of the space 0123456789012345, which the document has to name",
        ),
        (
            OwnSpace(None),
            "its author is of no space but `default`; leave it out",
        ),
        (
            OfTheCluster,
            "it changes what all spaces share: propose it in the space `default`",
        ),
        (
            ChangeGroups,
            "change groups; managers of the agent's space may",
        ),
        (Groups { max: 9 }, "an agent is in at most 9 groups"),
        (AppointOperators, "appoint operators"),
        (
            Quota {
                what: Limit::Members,
                max: 9,
            },
            "the space may have at most 9 members; an operator sets that",
        ),
        (
            NamedNotAttested(id("x")),
            "agent x is not attested, and where there is a committee a policy gives tasks to \
             attested agents alone; have the registrar attest it, or name another",
        ),
        (
            ElectorateTooLarge { found, max },
            "the electorate has 9 agents, a proposal may have 8; name fewer in `electorate`, or \
             remove agents first",
        ),
        (
            ElectorateTooSmall { found: 1, min: 2 },
            "the electorate has 1 agents, the policy asks for 2; register agents first",
        ),
        (
            TargetNoAgent("x".to_owned()),
            "`x` is about an agent, whose id it names",
        ),
        (
            TargetNoProposal,
            "`rollback` is about a proposal, whose id it names",
        ),
        (
            NothingToTakeBack(NO),
            "prop_7 has changed nothing in the ledger that can be taken back",
        ),
        (
            Parameters { found, max },
            "it sets 9 parameters, use at most 8",
        ),
        (
            ParameterName,
            "a parameter's name has 1 to 64 of A-Z a-z 0-9 . _ : -",
        ),
        (
            ParameterValue,
            "a parameter is a text, a number, true or false, or null to unset it",
        ),
        (
            PolicyNotAlone,
            "a policy stands alone; propose anything else by itself",
        ),
        (
            Policies { max },
            "it takes 1 to 8 policies, each with its own name",
        ),
        (
            CommitteeNotAlone,
            "a change of the committee stands alone; propose anything else by itself",
        ),
        (
            CommitteeSize { seats: 1, max: 31 },
            "the committee has 1 seats, it may have 1 to 31; add one first",
        ),
        (
            CommitteeSize { seats: 31, max: 31 },
            "the committee has 31 seats, it may have 1 to 31; remove one first",
        ),
        (KeyOfSeat("x".parse().unwrap()), "seat x"),
        (KeyOfRegistrar, "the registrar"),
        (KeyOfAdministrator, "an administrator"),
        (
            MethodOfAuthor,
            "it decides between options, which only an author can name; use one for two sides",
        ),
        (
            ThresholdForBoth,
            "two sides could reach it; with this method it must exceed 1/2",
        ),
        (
            NeverSettled,
            "`settled` knows no outcome that a changed vote or a flag can still alter; use \
             `all_voted`",
        ),
        (Trusted { found, min }, "it names 9, use none or at least 2"),
        (
            ProposalsAlready,
            "there are proposals already; propose a `policy_update` with this policy",
        ),
        (Rules { found, max }, "there are 9 rules, use at most 8"),
        (
            ListOfRule { found, max },
            "a list has 9 items, use at most 8",
        ),
        (
            Inexact(condition("x", "0.5").is),
            "0.5 has many spellings; compare whole numbers",
        ),
        (
            EmptyRule,
            "it requires and forbids nothing, or forbids everything",
        ),
        (
            Required(condition("x.y", "1").field),
            "`x.y` is required here",
        ),
        (
            Together(vec![condition("x.y", "1"), condition("z", "\"w\"")]),
            "`x.y` 1 and `z` \"w\" may not stand together",
        ),
        (
            Evidence { found: 1, asked: 2 },
            "there are 1 pieces of evidence, 2 are required",
        ),
        (
            NoTally,
            "the policy of this proposal closes by itself and takes no tally",
        ),
        (
            Appellants { max },
            "8 electors appeal already, and the review runs",
        ),
        (
            VerifiedAlready(NO),
            "prop_7 was verified already, or its policy does not wait for that",
        ),
        (Stepped(Step::Review), "put up for review"),
        (Stepped(Step::Open), "opened"),
        (Stepped(Step::Cancel), "cancelled"),
        (Stepped(Step::Tally), "tallied"),
        (Stepped(Step::Execute), "executed"),
        (AppealedAgainst, "appealed against"),
        (Reviewed, "reviewed"),
        (RuledOn, "ruled on"),
        (Resumed, "resumed"),
        (ReportedOn, "reported on"),
        (Verified, "verified"),
        (Propose, "propose"),
        (
            ProposeWhile(Standing::Restricted),
            "propose while it is restricted",
        ),
        (SignProposal, "sign a proposal"),
        (
            ActOn {
                proposal: NO,
                author: Principal::Agent(id("x")),
            },
            "act on prop_7, which is by x",
        ),
        (RegisterAgents, "register agents"),
        (RemoveAgents, "remove agents"),
        (RemoveAgent(id("x")), "remove x"),
        (ReplaceKey(id("x")), "replace the key of x"),
        (IssueTokens, "issue tokens"),
        (EndTokens, "end tokens"),
        (JudgeAgents, "judge agents"),
        (ResetReputations, "reset reputations"),
        (InstallPolicies, "install policies"),
        (ResumeProposals, "resume proposals"),
        (RecordRestore, "record a restore"),
        (RecordCertificate, "record a certificate"),
        (RaiseLevel, "raise the cluster's level"),
        (CorrectTime, "set ledger time right"),
        (
            OnlyOracles {
                task: OracleTask::ReportOnAgents,
                attested: true,
            },
            "report on agents; only attested oracles may",
        ),
        (
            OnlyOracles {
                task: OracleTask::ReportOnStakes,
                attested: false,
            },
            "report on stakes; only oracles may",
        ),
        (
            OnlyOracles {
                task: OracleTask::ReportOn(NO),
                attested: false,
            },
            "report on prop_7; only oracles may",
        ),
        (
            OnlyOracles {
                task: OracleTask::VerifyOutcomes,
                attested: false,
            },
            "verify outcomes; only oracles may",
        ),
        (
            AnalyseBallots,
            "analyse ballots; attested oracles and system agents may",
        ),
        (Delegate, "delegate votes; only agents have some"),
        (Appeal(NO), "appeal against prop_7; only its electors may"),
        (
            Review(NO),
            "review prop_7; its reviewers and administrators may",
        ),
        (
            Rule {
                proposal: NO,
                arbiter: Some(id("x")),
            },
            "rule on prop_7; its arbiter is x",
        ),
        (
            Rule {
                proposal: NO,
                arbiter: None,
            },
            "rule on prop_7; its arbiter is ",
        ),
        (Side, "for, against or abstain"),
        (KnownOption, "one of the proposal's options"),
        (EachOnce, "each option once"),
        (OneAtLeast, "one option at least, or `choice` with abstain"),
        (OneAtEachRank, "one option at each rank"),
        (CreditsForOneSide, "credits for one side, for or against"),
        (OneCreditAtLeast, "one credit at least where any is spent"),
        (
            Credits {
                credits: 8,
                spent: 9,
            },
            "at most the 8 credits that this voter has, not 9",
        ),
        (
            Certificate(Box::new(CertificateError::StatementNotObject)),
            "the statement is not an object",
        ),
        (
            EpochUndecided(Ordinal(7)),
            "its epoch is undecided until closing 7 is certified",
        ),
        (OtherClosing(7), "it is of closing 7"),
        (
            OtherOmissions(1),
            "it is not for the 1 omitted ballots beside it",
        ),
        (
            FormOfApproval,
            "an approval names in `electorate` whom it asks and in `quorum` how many must agree, like \
             2/3 for two of three, and chooses no method, rounds, category or action",
        ),
        (RequesterApproves, "whoever asks for an approval gives none"),
        (
            CannotApprove(id("x")),
            "x cannot vote, and so cannot approve",
        ),
        (
            UseForgotten,
            "the cluster was restored since this was asked for, and may have forgotten that it was used; \
             ask anew",
        ),
        (
            EmptyGroup("x".parse().unwrap()),
            "nobody in the space is in the group x; put agents into it, or ask another",
        ),
    ];
    let of_methods = [
        (
            Method::SimpleMajority,
            false,
            "`choice` with for, against or abstain",
        ),
        (
            Method::Quadratic,
            false,
            "`allocation` with the credits for one side, like {\"for\": 25}, or `choice` with \
             abstain",
        ),
        (
            Method::Quadratic,
            true,
            "`allocation` with credits for options, or `choice` with abstain",
        ),
        (
            Method::Plurality,
            true,
            "`choice` with an option or abstain",
        ),
        (
            Method::Approval,
            true,
            "`approvals` with the options approved of, or `choice` with abstain",
        ),
        (
            Method::Condorcet,
            true,
            "`ranking` with options from the best on, or `choice` with abstain",
        ),
    ];
    all.extend(of_methods.map(|(method, has_options, words)| {
        let reason = ChoiceOf {
            method,
            has_options,
        };
        (reason, words)
    }));
    all.extend(signed_by.map(|(signers, words)| (SignedBy(signers), words)));
    all
}

/// The reasons that level 3 adds. Their encoding is final once clusters are offered that level.
fn newer_reasons() -> Vec<(Reason, &'static str)> {
    use Reason::*;
    vec![
        (
            ListOfAct { found: 9, max: 8 },
            "it has 9 values; use at most 8, each once",
        ),
        (
            TimeZone(crate::ZoneFault::Name),
            "`name` must be the name of a time zone, like Europe/Berlin",
        ),
        (
            SecretLimit {
                options: 20,
                max: 11,
            },
            "in a secret vote on 20 options, the limit of choices can be at most 11",
        ),
        (SignerFault::Allow.into(), "allow signers"),
        (
            FormatFault::NoSeat(format!("0x{:040}", 1).parse().unwrap()).into(),
            "0x0000000000000000000000000000000000000001 is not the address of a seat",
        ),
        (
            UnprovedLimit { limit: 3 },
            "the ballot does not prove that it has at most 3 choices; update the program that made it",
        ),
        // Deciders.
        (NameDeciders, "name the cluster's deciders"),
        (
            RefuseDeciders,
            "refuse new deciders; those who decide today may",
        ),
        (RefuseKey(id("x")), "refuse a key of x; only x may"),
        (NoDeciders, "name at least one agent"),
        (
            CannotDecide(id("x")),
            "x cannot vote on the cluster's decisions; name attested members of the space `default`",
        ),
        (NoNewDeciders, "no new list of deciders is waiting"),
        (
            DecidersMissing { found: 1 },
            "this is decided for all spaces, and only 1 of the agents who were in `default` before there were others \
             can vote on it; administrators name the deciders with `aegis act name-deciders`",
        ),
        (
            DecidersGone {
                found: 1,
                needed: 2,
            },
            "this is decided for all spaces, and 2 deciders must vote, but only 1 still can; administrators name \
             others with `aegis act name-deciders`",
        ),
        (
            DecidersNotAlone,
            "a list of deciders stands alone; propose anything else by itself",
        ),
        (
            KeyCannotRefuse(kid()),
            "it names key AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, which the agent had not before the change \
             that it refuses",
        ),
        (
            NotGiven,
            "it is not a key that somebody else gave to the agent in the last seven days",
        ),
        // Rules for approvals, and approvers who leave.
        (
            TooFewStand { found: 1, need: 2 },
            "1 of the 2 approvals that this needs still stands: an approver has left or was suspended, or has \
             ended the key that signed; ask anew",
        ),
        (
            NotAName,
            "it is not a name: 1 to 64 of A-Z a-z 0-9 . _ : -, the first a letter or a digit",
        ),
        (
            SetApprovalRules,
            "set rules for approvals; owners of the space may",
        ),
        (
            ChangeGroupOfRule {
                group: name("ops"),
                rule: name("deploy"),
            },
            "change the group ops, which the rule deploy for approvals names; owners of the space may",
        ),
        (
            ApprovalRules { max: 8 },
            "a space has at most 8 rules for approvals",
        ),
        (
            NoSuchRule(name("deploy")),
            "the space has no rule deploy for approvals; GET /approval-rules lists those that it has",
        ),
        (OnlyApprovals, "only an approval has it"),
        (
            RuleOfOtherSpace,
            "it is the rule of another space than the request's",
        ),
        (
            OtherVersion {
                rule: name("deploy"),
                newest: 2,
                named: 1,
            },
            "version 2 of the rule deploy is in force, not 1; GET /approval-rules/deploy?requester= has what a \
             request must say",
        ),
        (
            TooFewApprovers {
                rule: name("deploy"),
                found: 1,
                need: 2,
            },
            "the rule deploy needs 2 approvals, and only 1 can be given; an owner of the space can put more people \
             into its groups, or set a lower number",
        ),
        (
            RuleAsks {
                rule: name("deploy"),
                agent: id("x"),
            },
            "the rule deploy also asks x; GET /approval-rules/deploy?requester= has what a request must say",
        ),
        (
            RuleDoesNotAsk {
                rule: name("deploy"),
                agent: id("x"),
            },
            "the rule deploy does not ask x; GET /approval-rules/deploy?requester= has what a request must say",
        ),
        (
            RuleAsksInOrder {
                rule: name("deploy"),
            },
            "the rule deploy asks everybody once, in the order of their ids; GET \
             /approval-rules/deploy?requester= has what a request must say",
        ),
        (
            RuleNeeds {
                rule: name("deploy"),
                need: 2,
                of: 3,
            },
            "the rule deploy needs 2 of 3, so `quorum` is \"2/3\"; GET /approval-rules/deploy?requester= has what \
             a request must say",
        ),
        (RecordOverrides, "record overrides"),
        (
            Override(name("deploy")),
            "override the rule deploy, which lets others do that",
        ),
        // Settings of proposals, and delegations that end.
        (
            OpensAtOnce,
            "voting opens at once where `open` is true, as it does for every approval; leave one of the two out",
        ),
        (
            OpensTooLate { latest: AT },
            "the latest time that can be set now is 1970-01-01T00:00:00.000Z",
        ),
        (
            ApproversAreShown,
            "the answers to an approval are always shown",
        ),
        (
            OnlyDecisionsRecur,
            "only a `decision` without an `action` can recur",
        ),
        (
            RecursWithoutDeadline,
            "a vote that recurs has no `voting_deadline`; give `voting_period_s`, which counts from each opening",
        ),
        (
            RecursWithoutEnd { max: 9 },
            "give either `times`, from 2 to 9, or `until`, a time before the vote has taken place so often",
        ),
        (
            RecursTooSoon {
                lasts_s: 2,
                every_s: 1,
            },
            "voting lasts 2 s, and the next vote opens after 1 s; shorten the one or lengthen the other",
        ),
        // Limits, agents and spaces.
        (
            RenameAgent(id("x")),
            "rename x; it may itself, and so may owners of its space",
        ),
        (
            RenameSpaces,
            "rename a space; operators and its owners may, but `default` keeps its name",
        ),
        (
            NoRoomForReasons { max: 8 },
            "the space's 8 megabytes are used up: vote with a shorter reason, or ask an operator for more room",
        ),
        (RecursWithUseUntil, "a vote that recurs has no `use_until`"),
        // Erasure.
        (
            EraseTexts,
            "erase these texts; the author, the registrar, administrators and owners of the space may",
        ),
        (
            SuspendErasures,
            "suspend the erasure of texts; administrators and owners of the space may",
        ),
        (
            WithdrawErasure,
            "withdraw this order; the author of the texts, the registrar, administrators and owners of the space may",
        ),
        (
            SetRetention,
            "set how long texts are kept; administrators and owners of the space may",
        ),
        (NoSuchErasure(ErasureNo(3)), "there is no order erasure_3"),
        (
            ErasureEnded(ErasureNo(3)),
            "erasure_3 was already carried out or withdrawn",
        ),
        (
            AlreadyOrdered(ErasureNo(3)),
            "erasure_3 already orders the erasure of these texts",
        ),
        (
            GroundOfRules,
            "`retention` is the ground of retention rules; use `request`, `unlawful` or `mistake`",
        ),
        (ReportCleaning, "report that a node has cleaned its files"),
        (RemoveSpaces, "remove spaces"),
        (
            SpaceNotEmpty,
            "the space has or had members or proposals; set its limits to 0 to close it",
        ),
        // Secret votes.
        (
            SecretNotAllowed,
            "secret votes are an experiment, since nobody has reviewed the proofs yet; set the parameter \
             `experiments.secret_ballots` to true to allow them",
        ),
        (
            SecretNeedsSeats { min: 4 },
            "a secret vote needs a committee of at least 4 seats",
        ),
        (
            SecretMethod(Method::Condorcet),
            "votes can be secret with simple_majority, super_majority, plurality and approval, not with condorcet",
        ),
        (SecretRecurs, "a vote that recurs cannot be secret"),
        (
            SecretRounds,
            "a secret vote has one round; set `max_rounds` to 1",
        ),
        (
            SecretPower(PowerSource::Stake),
            "in a secret vote everybody has one vote, but the policy counts votes by stake",
        ),
        (
            SecretExclusions,
            "the policy excludes ballots of agents with a low reputation, or needs the votes of trusted agents, and \
             neither is possible in a secret vote",
        ),
        (
            ThresholdOfCategory {
                category: Category::Critical,
                least: Ratio::per_mille(900),
            },
            "the category critical needs the threshold 0.9; set `consensus_threshold` to at least that",
        ),
        (
            RoundsOfCategory {
                category: Category::Critical,
                max: 3,
            },
            "after round 3 a simple majority decides, which the category critical does not allow; set `max_rounds` to \
             at most 3",
        ),
        (
            OptionsInCategory(Category::Critical),
            "an option can win without the threshold of the category critical; choose the option in the category \
             standard, and then vote for or against it",
        ),
        (
            MethodInCategory {
                category: Category::Critical,
                method: Method::Quadratic,
            },
            "with quadratic the proposal could pass with fewer votes than the policy of the category critical needs; \
             leave out `method`",
        ),
        (
            WeakerCategory {
                default: Category::Critical,
                asked: Category::Emergency,
            },
            "the policy of the category emergency needs fewer votes than that of critical, to which this proposal \
             belongs; leave out `category`",
        ),
        (
            ArbiterInCategory(Category::Critical),
            "with these settings the arbiter could approve what voters reject under the policy of the category \
             critical; leave out `method`, `consensus_threshold` and `max_rounds`",
        ),
        (
            RuleRequired,
            "this space accepts only approvals that follow a rule; GET /approval-rules lists the rules",
        ),
        (
            Counting(CountingFault::Seats {
                seats: 4,
                options: 3,
            }),
            "a vote on 3 options can fill 1 to 3 seats, not 4",
        ),
        (ChangeInvitations, "record, use or revoke this invitation"),
        (
            Invitation(InvitationFault::SpaceRemoved),
            "the space of the invitation does not exist any more",
        ),
        (AllowSecretVotes, "allow secret votes"),
        (
            ChangeLook,
            "change this look; operators may, and owners may change the look of their space",
        ),
        (
            NotAColour,
            "a colour is # and six hexadecimal digits, like #1d4f91",
        ),
        (
            UnreadableColour {
                readable: Colour([1, 2, 3]),
            },
            "text in this colour is too pale to read; use a darker one, such as #010203",
        ),
        (NotBase64, "it is not base64 with padding"),
        (
            Logo(LogoError::Pixels {
                width: 4032,
                height: 3024,
            }),
            "it has 4032 × 3024 pixels; scale it down to at most 512 × 512",
        ),
        (SetTiers, "set tiers"),
        (TierFault::Count.into(), "a set has 1 to 8 tiers"),
        (
            StandingVote(StandingFault::Secret),
            "this is not possible in a secret vote",
        ),
        (SetHostNames, "set host names"),
        (
            NotAHostName,
            "it is not a host name like vote.example.org; leave out https:// and the port, and write other scripts in \
             Punycode",
        ),
        (HostNameInUse, "this host name leads to another space"),
        (
            SecretNeedsDecision,
            "there are proposals already; propose a `configuration_change` that sets `experiments.secret_ballots` to true",
        ),
        (
            SecretAbstentions,
            "nobody knows who abstains in a secret vote, so abstentions must count towards the quorum; set \
             `abstain_counts_quorum` in the policy",
        ),
        (
            NoJointKey {
                missing: Vec::new(),
            },
            "the committee has no joint key ready; try again in a few seconds",
        ),
        (
            NoJointKey {
                missing: ["v1", "v2"].map(|name| name.parse().unwrap()).into(),
            },
            "the committee has no joint key ready, and waits for the seats v1, v2",
        ),
        (
            EncryptedBallot(BallotProofError::Proof),
            "the proof of the encrypted ballot is not valid for this voter and vote",
        ),
        (
            ConfidenceOfSecretVote,
            "it must be 1 in a secret vote, so that ballots do not differ",
        ),
        (
            Replacements { max: 10 },
            "a ballot can be replaced 10 times in a secret vote",
        ),
        (MakeJointKeys, "make joint keys"),
        (
            KeyStepOver(7),
            "the joint key 7 takes no such message any more",
        ),
        (
            InvalidKeyMessage(SeatNo(1)),
            "the message of seat 1 is not valid for this joint key",
        ),
        (
            FalseComplaint {
                seat: SeatNo(1),
                dealer: SeatNo(2),
            },
            "seat 2 has dealt a right share to seat 1, or the complaint has no valid proof",
        ),
        (Decrypt, "decrypt ballots"),
        (Decrypted, "decrypted"),
        (
            FalsePartialDecryption(SeatNo(1)),
            "the partial decryption of seat 1 is false",
        ),
        (
            SecretElectorateTooSmall { found: 4, min: 5 },
            "the electorate has 4 agents, and a secret vote needs 5: with fewer, the result would tell too much \
             about each voter",
        ),
        (
            ColonInOption("a:b".parse().unwrap()),
            "the option a:b contains a colon, which separates credits in a vote; use - or _ instead",
        ),
    ]
}

/// One refusal of each kind that level 2 knows.
fn refusals() -> Vec<Refused<String>> {
    let vote = VoteId {
        proposal: NO,
        number: 300,
    };
    let newer = [Refused::Outranked {
        vote,
        seq: Some(300),
        iat: -300,
    }];
    released().into_iter().chain(newer).collect()
}

/// One refusal of each kind that level 1 knows.
fn released() -> Vec<Refused<String>> {
    use Refused::*;
    let x = || "x".to_owned();
    let (proposal, until, ordinal) = (NO, LedgerTime(300), Ordinal(7));
    let vote = VoteId {
        proposal,
        number: 300,
    };
    let status = Status::Approved;
    vec![
        UnknownProposal { proposal: x() },
        UnknownVoter { agent: x() },
        NotEligible {
            agent: id("x"),
            proposal,
            reason: Ineligibility::Removed,
        },
        BadSignature { reason: x() },
        StatementMismatch {
            field: x(),
            signed: x(),
            expected: x(),
        },
        Replayed { jti: x(), vote },
        AlreadyVoted {
            vote,
            conflicting: true,
        },
        NotOpen { proposal, status },
        VotingClosed { proposal, status },
        ExpiredStatement {
            field: x(),
            signed: -300,
            now_s: 300,
            expected: x(),
        },
        InvalidChoice {
            choice: x(),
            expected: x(),
        },
        InvalidConfidence { confidence: x() },
        UnknownAgent { agent: x() },
        AgentExists { agent: id("x") },
        AgentRemoved { agent: id("x") },
        KeyInUse {
            kid: kid(),
            agent: id("x"),
        },
        InvalidField {
            field: x(),
            reason: x(),
        },
        PolicyViolation {
            rule: x(),
            detail: x(),
        },
        Forbidden {
            who: x(),
            action: x(),
        },
        IllegalTransition {
            proposal,
            status,
            action: x(),
        },
        TooEarly {
            proposal,
            action: x(),
            until,
        },
        TooManyOpen {
            author: id("x"),
            open: 300,
            limit: 10,
        },
        IdempotencyMismatch { key: x() },
        UnknownToken {
            token: TokenNo(300),
        },
        StaleReport { last: 300 },
        UnknownSeat {
            name: "x".parse().unwrap(),
        },
        SeatExists {
            name: "x".parse().unwrap(),
        },
        SeatKeyInUse {
            kid: kid(),
            holder: x(),
        },
        NoCommittee,
        UnknownClosing { ordinal },
        BadCertificate {
            ordinal,
            reason: x(),
        },
        CertificateMismatch {
            ordinal,
            field: x(),
            certified: x(),
            expected: x(),
        },
        NotCertified { proposal },
        Unsigned {
            command: x(),
            signers: x(),
        },
        StaleSeq { seq: 1, last: 300 },
        UnknownPolicy {
            name: "x".parse().unwrap(),
        },
        DelegationCycle {
            from: id("x"),
            to: id("y"),
        },
        TooLate {
            proposal,
            action: x(),
            until,
        },
        AlreadyAppealed {
            agent: id("x"),
            proposal,
        },
        AlreadyJudged {
            agent: id("x"),
            proposal,
        },
        NoBallot {
            agent: id("x"),
            proposal,
            round: 300,
        },
    ]
}

fn answer(refusal: Refusal, level: Level) -> Answer {
    Answer {
        index: LogIndex(300),
        time: LedgerTime(300),
        audit_head: Digest::ZERO,
        outcome: Err(refusal),
        level,
    }
}

#[test]
fn the_texts_of_reasons_have_not_changed() {
    for (reason, sentence) in reasons().into_iter().chain(newer_reasons()) {
        assert_eq!(reason.to_string(), sentence, "{reason:?}");
    }
}

#[test]
fn the_encoding_of_refusals_has_not_changed() {
    let samples = |all: Vec<(Reason, _)>| all.into_iter().map(|(reason, _)| reason);
    let reasons: Vec<_> = samples(reasons()).collect();
    let newer: Vec<_> = samples(newer_reasons()).collect();
    let refusals = refusals().into_iter();
    let refusals = refusals.map(|refusal| refusal.map(|_| Reason::NotCanonical));
    let found = [
        (
            "refusals",
            pinned_without(
                &refusals.collect::<Vec<_>>(),
                &[
                    Refused::ApprovalUsed {
                        proposal: ProposalNo(300),
                    },
                    Refused::AlreadyAsked {
                        proposal: ProposalNo(300),
                    },
                    Refused::NonceInUse {
                        nonce: 300,
                        proposal: ProposalNo(300),
                    },
                    Refused::SecretVote,
                    Refused::DelegationCircle {
                        to: id("x"),
                        hops: 300,
                    },
                ],
            ),
        ),
        ("reasons", pinned_without(&reasons, &newer)),
        ("errors of statements", pinned(&jws_errors())),
        ("errors of JSON", pinned(&json_errors())),
        ("errors of certificates", pinned(&certificate_errors())),
    ];
    let found = found.map(|(what, digest)| format!("{what}: {digest}"));
    assert_eq!(found, PINNED);
}

const PINNED: [&str; 5] = [
    "refusals: b0f317cfda109ba699fcc357614d9129dd6ddf7772e0d0c5ebdc36d19e24483f",
    "reasons: 2d733270284b0bb2a9dd60cbd0b08f70d0860f8a28f666e9df6a64c6dc0242ea",
    "errors of statements: 72d9a1247fee18e65e2a4603495cfe141cab48fc0a6213314854201156e52809",
    "errors of JSON: 6529bbfedc4ead66f34b02350d38c555db624f8656c75e7b983ca4d0699d400e",
    "errors of certificates: b2a256d47669b5dcb414bf4ad2b19db472a28d3493380beec9352f678df4fcf7",
];

/// The digest was computed from the output of the first release, for the same refusals.
#[test]
fn level_1_stores_refusals_like_the_first_release() {
    let mut all = Vec::new();
    for refusal in released() {
        let answer = answer(refusal.map(Reason::Said), Level::One);
        let bytes = answer.encode();
        assert_eq!(Answer::decode(&bytes).as_ref(), Ok(&answer));
        all.extend(bytes);
    }
    assert_eq!(Digest::of(all).to_string(), PINNED_RELEASED);
}

const PINNED_RELEASED: &str = "9188111586e8886ff45b0834266e8520ec4f13ff6f753c50f32056d804580769";

#[test]
fn level_1_stores_a_reason_as_its_text() {
    let written = |reason| answer(Refusal::invalid("x", reason), Level::One).encode();
    for (reason, sentence) in reasons().into_iter().chain(newer_reasons()) {
        let said = Reason::Said(sentence.to_owned());
        assert_eq!(written(reason), written(said), "{sentence}");
    }
}

/// If an answer contained such a text, replicas with different versions of it would diverge.
#[test]
fn level_2_stores_no_text_of_refusals() {
    let reasons = reasons().into_iter().map(|(reason, _)| reason);
    // These two reasons contain text, as their documentation says.
    let typed = reasons.filter(|reason| !matches!(reason, Reason::Said(_) | Reason::Json(_)));
    let refusals = refusals()
        .into_iter()
        .map(|refusal| refusal.map(|_| Reason::NotCanonical));
    let all = typed
        .map(|reason| Refusal::invalid("x", reason))
        .chain(refusals);
    for refusal in all {
        let said = refusal.to_string();
        let bytes = answer(refusal, Level::Two).encode();
        let written = String::from_utf8_lossy(&bytes);
        let words = said.split(|char: char| !char.is_ascii_lowercase());
        for word in words.filter(|word| word.len() > 2) {
            assert!(!written.contains(word), "`{word}` of: {said}");
        }
    }
}

fn jws_errors() -> Vec<JwsError> {
    use JwsError::*;
    let x = || "x".to_owned();
    let member = || "kid".into();
    vec![
        TooLong { found: 2, max: 1 },
        Parts { found: 2 },
        Base64 {
            part: StatementPart::Header,
            source: Base64Error::Character { offset: 1 },
        },
        Base64 {
            part: StatementPart::Payload,
            source: Base64Error::Length { found: 1 },
        },
        Base64 {
            part: StatementPart::Signature,
            source: Base64Error::TrailingBits,
        },
        SignatureLength { found: 1 },
        Header(JsonError::NotUtf8 { offset: 1 }),
        HeaderNotObject,
        DuplicateMember { member: member() },
        MissingMember { member: member() },
        MemberNotString { member: member() },
        UnknownMember { member: x() },
        Critical,
        EmbeddedKey { member: member() },
        AlgorithmNone,
        Algorithm { found: x() },
        Type {
            found: x(),
            expected: "x".into(),
        },
        KeyId { found: x() },
        Claims(JsonError::NotUtf8 { offset: 1 }),
        OtherKey {
            found: kid(),
            expected: kid(),
        },
        BadSignature { kid: kid() },
    ]
}

fn json_errors() -> Vec<JsonError> {
    use JsonError::*;
    let at = || Place {
        line: 1,
        column: 2,
        path: "/x".to_owned(),
    };
    vec![
        TooLong { found: 2, max: 1 },
        NotUtf8 { offset: 1 },
        Syntax {
            at: at(),
            expected: "x".into(),
        },
        TooDeep { at: at(), max: 1 },
        DuplicateMember { at: at() },
        TrailingData { at: at() },
        Mismatch {
            at: at(),
            reason: "x".to_owned(),
        },
        Refused {
            at: at(),
            reason: String::new(),
        },
    ]
}

fn certificate_errors() -> Vec<CertificateError> {
    use CertificateError::*;
    let x = || "x".to_owned();
    let (first, seat) = (SeatNo(1), SeatNo(2));
    vec![
        Json {
            part: CertificatePart::Envelope,
            source: JsonError::NotUtf8 { offset: 1 },
        },
        NotCanonical {
            part: CertificatePart::Payload,
        },
        NotCanonical {
            part: CertificatePart::Statement,
        },
        PayloadType { found: x() },
        PayloadBase64,
        Number {
            member: "view".into(),
            found: x(),
        },
        StatementTooLong { found: 1 },
        StatementNotObject,
        StatementNumber { found: x() },
        StatementName { found: x() },
        TooManySignatures { found: 1 },
        Signature { kid: kid() },
        Epoch {
            found: 1,
            expected: 2,
        },
        Count {
            found: 1,
            quorum: 2,
        },
        NoSuchSeat { seat, count: 1 },
        NotAMember {
            kid: kid(),
            epoch: 1,
        },
        Order {
            first,
            second: seat,
        },
        BadSignature { seat, kid: kid() },
    ]
}

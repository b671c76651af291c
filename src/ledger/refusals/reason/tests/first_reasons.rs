//! Samples of the reasons whose encoding is pinned by a digest. Their order must not change.

use aegis_crypto::json::Place;

use super::*;

fn condition(field: &str, is: &str) -> Condition {
    serde_json::from_str(&format!(r#"{{"field":"{field}","is":{is}}}"#)).unwrap()
}

/// Clusters at level 1 replicate these texts, so nodes with different texts would diverge.
pub(super) fn reasons() -> Vec<(Reason, &'static str)> {
    use Reason::*;
    let (found, max, min) = (9, 8, 2);
    let place = Place { line: 1, column: 2, path: String::new() };
    let syntax = JsonError::Syntax { at: place, expected: "a colon".into() };
    let signed_by = [
        (AuthorizedGroup::RegistrarOrAgent, "the registrar, an administrator or the agent"),
        (
            AuthorizedGroup::PresentKey,
            "the agent's present key, the registrar or an administrator (the new key of an \
             attested agent needs the registrar's attestation instead)",
        ),
        (AuthorizedGroup::Oracle, "an attested oracle or an administrator"),
        (AuthorizedGroup::Author, "the proposal's author or an administrator"),
        (AuthorizedGroup::Delegator, "the agent whose votes they are"),
        (AuthorizedGroup::Elector, "an elector"),
        (AuthorizedGroup::Reviewer, "a reviewer whom the policy names, or an administrator"),
        (AuthorizedGroup::Arbiter, "the policy's arbiter"),
        (AuthorizedGroup::AuthorOrOracle, "the proposal's author, an oracle or an administrator"),
        (AuthorizedGroup::Analyser, "an attested oracle or system agent, or an administrator"),
        (AuthorizedGroup::Administrator, "an administrator"),
    ];
    let mut all = vec![
        (Said("it was said".to_owned()), "it was said"),
        (syntax.into(), "line 1 column 2: expected a colon"),
        (NotCanonical, "it is not in canonical form"),
        (NotAnObject, "it must be an object"),
        (NotATime("x".to_owned()), "`x` is not an RFC 3339 time like 2027-12-31T23:59:59Z"),
        (NotAFigure("x".to_owned()), "`x` is not a decimal from 0 to 1 with at most 9 decimals, as a string"),
        (TooLong { len: 9, unit: Unit::Bytes, max }, "it has 9 bytes, at most 8"),
        (TooLong { len: 9, unit: Unit::Items, max }, "it has 9 items, at most 8"),
        (Length { len: 9, unit: Unit::Characters, max }, "it has 9 characters, use 1 to 8"),
        (SaysNothing { len: 9, max }, "it has 9 bytes, use 1 to 8 that say something"),
        (NotALine { chars: 9, max }, "it has 9 characters; use one line of 1 to 8"),
        (ControlCharacters, "it has control characters, use one line of text"),
        (Reason::outside_unit(Ppb(1_500_000_000)), "1.5 is outside 0 to 1"),
        (Figure { found: 9, least: 1, most: 8 }, "it is 9, use 1 to 8"),
        (AtLeast(-5), "at least -5"),
        (AtMost(5), "at most 5"),
        (
            Statement(Box::new(JwsError::Parts { found: 2 })),
            "the statement has 2 parts instead of header, payload and signature",
        ),
        (
            Registration { field: "x".to_owned(), error: Box::new(JwsError::Critical) },
            "x: the header has \"crit\", and no extension is understood",
        ),
        (
            OtherKey(Box::new(super::OtherKey { named: kid(), current: kid() })),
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
        (IdMissing, "it is required with an attestation, which names it"),
        (ReservedId(id("x")), "`x` names a principal that is no agent; use another id"),
        (ProofMissing, "it is required with an attestation: the same claims, signed by the agent's key"),
        (AttestationMissing, "it is required with a proof: the same claims, signed by the registrar"),
        (
            NewKeyNotAttested,
            "where there is a committee the new key of an attested agent needs the registrar's \
             statement",
        ),
        (
            RetiredKeys { retired: 8, max, by_agent: true },
            "the agent has had 8 keys before this one, at most 8; ask the administrator to \
             replace it",
        ),
        (
            RetiredKeys { retired: 8, max, by_agent: false },
            "the agent has had 8 keys before this one, at most 8; remove the agent and register \
             it under another id",
        ),
        (
            MeasuredAhead { measured_at: LedgerTime(61_000), leeway_s: 60, now: AT },
            "it is 1970-01-01T00:01:01.000Z, which is more than 60 s ahead of ledger time \
             1970-01-01T00:00:00.000Z; set the oracle's clock",
        ),
        (TwoDeadlines, "give either voting_deadline or voting_period_s, not both"),
        (VotingPeriod { period_s: 9, least_s: 1, most_s: 8 }, "9 s is outside 1 to 8 s"),
        (
            Deadline { deadline: AT, policy: "x".parse().unwrap(), rounds: 1, earliest: AT, latest: AT },
            "a deadline of 1970-01-01T00:00:00.000Z is outside what the policy x allows for a \
             round, 1970-01-01T00:00:00.000Z to 1970-01-01T00:00:00.000Z",
        ),
        (
            Deadline { deadline: AT, policy: "x".parse().unwrap(), rounds: 3, earliest: AT, latest: AT },
            "a deadline of 1970-01-01T00:00:00.000Z is outside what the policy x allows for 3 \
             rounds, 1970-01-01T00:00:00.000Z to 1970-01-01T00:00:00.000Z",
        ),
        (Rounds { max: 8 }, "use 1 to 8"),
        (RoundsOfPolicy { max: 8, rounds: 9 }, "the policy allows 8, not 9"),
        (
            UnknownMethod("x".to_owned()),
            "`x` is not one of simple_majority, super_majority, unanimous, confidence_weighted, \
             quadratic, plurality, approval, ranked_choice, condorcet, budget",
        ),
        (OptionsMissing, "this method decides between options: name 2 or more"),
        (OptionsWithoutMethod, "a `method` that decides between options goes with them, such as plurality"),
        (Options { found, max }, "there are 9, use 2 to 8"),
        (OptionTwice, "it names an option twice"),
        (OptionReserved, "for, against and abstain name no option"),
        (
            Costs,
            "with `budget`, and only there, each option has a cost and `budget` says what they \
             may cost together",
        ),
        (CostTooHigh { max: 8 }, "costs are at most 8"),
        (ThresholdOfAuthor, "only `confidence_weighted` takes a threshold from the author"),
        (ThresholdTooLow, "it must exceed 1/2, or both sides could reach it"),
        (NotFree, "only a `decision` without an `action` may name its electorate or its method"),
        (NoEmergency, "`emergency` is for `emergency_action` alone"),
        (
            CategoryLowered { default: Category::Critical, asked: Category::Standard },
            "`critical` may be raised, never lowered to `standard`",
        ),
        (Electors { found, max }, "it names 9 agents, use 1 to 8"),
        (ElectorTwice, "it names an agent twice"),
        (
            ElectorNotAttested(id("x")),
            "agent x is not attested, and where there is a committee only attested agents vote; \
             have the registrar attest it, or name others",
        ),
        (FoundingsDiffer, "the administrators' statements do not say the same; sign them again together"),
        (
            FoundingSigners { found: 1, needed: 2 },
            "1 administrators have signed, and 2 must, more than half of those whom the genesis names",
        ),
        (
            DelegatedTooFar { max },
            "votes would be passed on more than 8 times; delegate to somebody who votes, or nearer to \
             whoever does",
        ),
        (
            NobodyAware { floor: Ppb(700_000_000) },
            "no elector may vote on it: the policy asks for a consciousness level of 0.7, and \
             everybody's last report is below that",
        ),
        (
            NobodyHasPower(PowerSource::Metrics),
            "no elector has any voting power, which is their metrics; see to that first",
        ),
        (
            QuorumOfPolicy { least: "1/3".parse().unwrap(), asked: "0.1".parse().unwrap() },
            "the policy asks for 1/3 of the electors, and a proposal for more, not for 0.1",
        ),
        (Passed { now: LedgerTime(0) }, "it has passed: it is 1970-01-01T00:00:00.000Z now"),
        (Keys { max }, "an agent has at most 8 keys; end one that it no longer uses"),
        (NoSuchKey, "the agent has no such key"),
        (LastKey, "it is the agent's last key: replace it, or remove the agent"),
        (CreateSpaces, "create spaces"),
        (LimitSpaces, "limit spaces"),
        (ChoosePolicies, "choose a space's policies; administrators may, and so may its owners, except in `default`"),
        (GrantRoles, "give roles; owners of the agent's space may"),
        (WeighAgents, "register agents with a weight"),
        (ActAsReader, "do that as a reader; an owner of the space gives roles"),
        (SpaceExists(name("b")), "there is a space b already"),
        (NoSuchSpace(name("b")), "there is no space b"),
        (NoSuchSpaceId, "there is no space of that id"),
        (NoSuchPolicy(name("p")), "there is no policy p"),
        (Spaces { max: 9 }, "a cluster has at most 9 spaces"),
        (
            OwnSpace("0123456789012345".parse().ok()),
            "its author is of the space 0123456789012345, which the document has to name",
        ),
        (OwnSpace(None), "its author is of no space but `default`; leave it out"),
        (OfTheCluster, "it changes what all spaces share: propose it in the space `default`"),
        (ChangeGroups, "change groups; managers of the agent's space may"),
        (Groups { max: 9 }, "an agent is in at most 9 groups"),
        (AppointOperators, "appoint operators"),
        (Quota { what: Limit::Members, max: 9 }, "the space may have at most 9 members; an operator sets that"),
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
        (TargetNoAgent("x".to_owned()), "`x` is about an agent, whose id it names"),
        (TargetNoProposal, "`rollback` is about a proposal, whose id it names"),
        (NothingToTakeBack(NO), "prop_7 has changed nothing in the ledger that can be taken back"),
        (Parameters { found, max }, "it sets 9 parameters, use at most 8"),
        (ParameterName, "a parameter's name has 1 to 64 of A-Z a-z 0-9 . _ : -"),
        (ParameterValue, "a parameter is a text, a number, true or false, or null to unset it"),
        (PolicyNotAlone, "a policy stands alone; propose anything else by itself"),
        (Policies { max }, "it takes 1 to 8 policies, each with its own name"),
        (CommitteeNotAlone, "a change of the committee stands alone; propose anything else by itself"),
        (CommitteeSize { seats: 1, max: 31 }, "the committee has 1 seats, it may have 1 to 31; add one first"),
        (CommitteeSize { seats: 31, max: 31 }, "the committee has 31 seats, it may have 1 to 31; remove one first"),
        (KeyOfSeat("x".parse().unwrap()), "seat x"),
        (KeyOfRegistrar, "the registrar"),
        (KeyOfAdministrator, "an administrator"),
        (MethodOfAuthor, "it decides between options, which only an author can name; use one for two sides"),
        (ThresholdForBoth, "two sides could reach it; with this method it must exceed 1/2"),
        (
            NeverSettled,
            "`settled` knows no outcome that a changed vote or a flag can still alter; use \
             `all_voted`",
        ),
        (Trusted { found, min }, "it names 9, use none or at least 2"),
        (ProposalsAlready, "there are proposals already; propose a `policy_update` with this policy"),
        (Rules { found, max }, "there are 9 rules, use at most 8"),
        (ListOfRule { found, max }, "a list has 9 items, use at most 8"),
        (Inexact(condition("x", "0.5").is), "0.5 has many spellings; compare whole numbers"),
        (EmptyRule, "it requires and forbids nothing, or forbids everything"),
        (Required(condition("x.y", "1").field), "`x.y` is required here"),
        (
            Together(vec![condition("x.y", "1"), condition("z", "\"w\"")]),
            "`x.y` 1 and `z` \"w\" may not stand together",
        ),
        (Evidence { found: 1, asked: 2 }, "there are 1 pieces of evidence, 2 are required"),
        (NoTally, "the policy of this proposal closes by itself and takes no tally"),
        (Appellants { max }, "8 electors appeal already, and the review runs"),
        (VerifiedAlready(NO), "prop_7 was verified already, or its policy does not wait for that"),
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
        (ProposeWhile(Standing::Restricted), "propose while it is restricted"),
        (SignProposal, "sign a proposal"),
        (ActOn { proposal: NO, author: Principal::Agent(id("x")) }, "act on prop_7, which is by x"),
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
            OnlyOracles { task: OracleTask::ReportOnAgents, attested: true },
            "report on agents; only attested oracles may",
        ),
        (OnlyOracles { task: OracleTask::ReportOnStakes, attested: false }, "report on stakes; only oracles may"),
        (OnlyOracles { task: OracleTask::ReportOn(NO), attested: false }, "report on prop_7; only oracles may"),
        (OnlyOracles { task: OracleTask::VerifyOutcomes, attested: false }, "verify outcomes; only oracles may"),
        (AnalyseBallots, "analyse ballots; attested oracles and system agents may"),
        (Delegate, "delegate votes; only agents have some"),
        (Appeal(NO), "appeal against prop_7; only its electors may"),
        (Review(NO), "review prop_7; its reviewers and administrators may"),
        (Rule { proposal: NO, arbiter: Some(id("x")) }, "rule on prop_7; its arbiter is x"),
        (Rule { proposal: NO, arbiter: None }, "rule on prop_7; its arbiter is "),
        (Side, "for, against or abstain"),
        (KnownOption, "one of the proposal's options"),
        (EachOnce, "each option once"),
        (OneAtLeast, "one option at least, or `choice` with abstain"),
        (OneAtEachRank, "one option at each rank"),
        (CreditsForOneSide, "credits for one side, for or against"),
        (OneCreditAtLeast, "one credit at least where any is spent"),
        (Credits { credits: 8, spent: 9 }, "at most the 8 credits that this voter has, not 9"),
        (Certificate(Box::new(CertificateError::StatementNotObject)), "the statement is not an object"),
        (EpochUndecided(Ordinal(7)), "its epoch is undecided until closing 7 is certified"),
        (OtherClosing(7), "it is of closing 7"),
        (OtherOmissions(1), "it is not for the 1 omitted ballots beside it"),
        (
            FormOfApproval,
            "an approval names in `electorate` whom it asks and in `quorum` how many must agree, like \
             2/3 for two of three, and chooses no method, rounds, category or action",
        ),
        (RequesterApproves, "whoever asks for an approval gives none"),
        (CannotApprove(id("x")), "x cannot vote, and so cannot approve"),
        (
            UseForgotten,
            "the cluster was restored since this was asked for, and may have forgotten that it was used; \
             ask anew",
        ),
        (EmptyGroup("x".parse().unwrap()), "nobody in the space is in the group x; put agents into it, or ask another"),
    ];
    let of_methods = [
        (Method::SimpleMajority, false, "`choice` with for, against or abstain"),
        (
            Method::Quadratic,
            false,
            "`allocation` with the credits for one side, like {\"for\": 25}, or `choice` with \
             abstain",
        ),
        (Method::Quadratic, true, "`allocation` with credits for options, or `choice` with abstain"),
        (Method::Plurality, true, "`choice` with an option or abstain"),
        (Method::Approval, true, "`approvals` with the options approved of, or `choice` with abstain"),
        (Method::Condorcet, true, "`ranking` with options from the best on, or `choice` with abstain"),
    ];
    all.extend(of_methods.map(|(method, has_options, words)| {
        let reason = ChoiceOf { method, has_options };
        (reason, words)
    }));
    all.extend(signed_by.map(|(signers, words)| (SignedBy(signers), words)));
    all
}

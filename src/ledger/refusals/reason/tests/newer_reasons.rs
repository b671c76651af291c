//! Samples of the reasons from level 3 on, with their texts. The sample of a new reason belongs here.

use super::*;

pub(super) fn newer_reasons() -> Vec<(Reason, &'static str)> {
    use Reason::*;
    vec![
        (NoPossibleTruth(Vec::new()), "use `for` or `against`"),
        (
            OracleOnPanel(crate::types::ids::ProposalNo(3)),
            "the oracle is one of those who vote on prop_3; an administrator or an oracle with the weight 0 must give the truth",
        ),
        (
            PanelNeedsSpace,
            "there are proposals already, so only a vote can change the cluster's policy; give the panel a space of its own",
        ),
        (
            OtherPanelPolicy,
            "another policy has the name `panel`, and is not replaced; a `policy_update` can set its `power` to `record`",
        ),
        (WeightsNotAlone, "a decision that sets `report_weights` can change nothing else"),
        (SumOfWeights(Ppb(1_100_000_000)), "the weights must sum to exactly 1, but sum to 1.1"),
        (AgentsOfOneSpace, "name at least one agent, and only agents of one space"),
        (DeletionFault::DefaultSpace.into(), "the space `default` cannot be deleted"),
        (
            MeetingFault::NoQuorum { found: 9, needed: 10 }.into(),
            "9 members are present or represented, and the quorum is 10",
        ),
        (
            SecretForbidden,
            "a decision has forbidden secret votes, so only a `configuration_change` that sets \
             `experiments.secret_ballots` to true can allow them",
        ),
        (
            UnsignedRequest("deploy".parse().unwrap()),
            "deploy accepts only requests that their requester has signed; submit it with the requester's key",
        ),
        (ListOfAct { found: 9, max: 8 }, "it has 9 values; use at most 8, each once"),
        (TimeZone(crate::ZoneFault::Name), "`name` must be the name of a time zone, like Europe/Berlin"),
        (
            SecretLimit { options: 20, max: 11 },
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
        (RefuseDeciders, "refuse new deciders; those who decide today may"),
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
             can vote on it; administrators name the deciders with `aegis cluster name-deciders`",
        ),
        (
            DecidersGone { found: 1, needed: 2 },
            "this is decided for all spaces, and 2 deciders must vote, but only 1 still can; administrators name \
             others with `aegis cluster name-deciders`",
        ),
        (DecidersNotAlone, "a list of deciders stands alone; propose anything else by itself"),
        (
            KeyCannotRefuse(kid()),
            "it names key AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, which the agent had not before the change \
             that it refuses",
        ),
        (NotGiven, "it is not a key that somebody else gave to the agent in the last seven days"),
        // Rules for approvals, and approvers who leave.
        (
            TooFewStand { found: 1, need: 2 },
            "1 of the 2 approvals that this needs still stands: an approver has left or was suspended, or has \
             ended the key that signed; ask anew",
        ),
        (NotAName, "it is not a name: 1 to 64 of A-Z a-z 0-9 . _ : -, the first a letter or a digit"),
        (SetApprovalRules, "set rules for approvals; owners of the space may"),
        (
            ChangeGroupOfRule { group: name("ops"), rule: name("deploy") },
            "change the group ops, which the rule deploy for approvals names; owners of the space may",
        ),
        (ApprovalRules { max: 8 }, "a space has at most 8 rules for approvals"),
        (
            NoSuchRule(name("deploy")),
            "the space has no rule deploy for approvals; GET /approval-rules lists those that it has",
        ),
        (OnlyApprovals, "only an approval has it"),
        (RuleOfOtherSpace, "it is the rule of another space than the request's"),
        (
            OtherVersion { rule: name("deploy"), newest: 2, named: 1 },
            "version 2 of the rule deploy is in force, not 1; GET /approval-rules/deploy?requester= has what a \
             request must say",
        ),
        (
            TooFewApprovers { rule: name("deploy"), found: 1, need: 2 },
            "the rule deploy needs 2 approvals, and only 1 can be given; an owner of the space can put more people \
             into its groups, or set a lower number",
        ),
        (
            RuleAsks { rule: name("deploy"), agent: id("x") },
            "the rule deploy also asks x; GET /approval-rules/deploy?requester= has what a request must say",
        ),
        (
            RuleDoesNotAsk { rule: name("deploy"), agent: id("x") },
            "the rule deploy does not ask x; GET /approval-rules/deploy?requester= has what a request must say",
        ),
        (
            RuleAsksInOrder { rule: name("deploy") },
            "the rule deploy asks everybody once, in the order of their ids; GET \
             /approval-rules/deploy?requester= has what a request must say",
        ),
        (
            RuleNeeds { rule: name("deploy"), need: 2, of: 3 },
            "the rule deploy needs 2 of 3, so `quorum` is \"2/3\"; GET /approval-rules/deploy?requester= has what \
             a request must say",
        ),
        (RecordOverrides, "record overrides"),
        (Override(name("deploy")), "override the rule deploy, which lets others do that"),
        // Settings of proposals, and delegations that end.
        (
            OpensAtOnce,
            "voting opens at once where `open` is true, as it does for every approval; leave one of the two out",
        ),
        (OpensTooLate { latest: AT }, "the latest time that can be set now is 1970-01-01T00:00:00.000Z"),
        (ApproversAreShown, "the answers to an approval are always shown"),
        (OnlyDecisionsRecur, "only a `decision` without an `action` can recur"),
        (
            RecursWithoutDeadline,
            "a vote that recurs has no `voting_deadline`; give `voting_period_s`, which counts from each opening",
        ),
        (
            RecursWithoutEnd { max: 9 },
            "give either `times`, from 2 to 9, or `until`, a time before the vote has taken place so often",
        ),
        (
            RecursTooSoon { lasts_s: 2, every_s: 1 },
            "voting lasts 2 s, and the next vote opens after 1 s; shorten the one or lengthen the other",
        ),
        // Limits, agents and spaces.
        (RenameAgent(id("x")), "rename x; it may itself, and so may owners of its space"),
        (RenameSpaces, "rename a space; operators and its owners may, but `default` keeps its name"),
        (
            NoRoomForReasons { max: 8 },
            "the space's 8 megabytes are used up: vote with a shorter reason, or ask an operator for more room",
        ),
        (RecursWithUseUntil, "a vote that recurs has no `use_until`"),
        // Erasure.
        (EraseTexts, "erase these texts; the author, the registrar, administrators and owners of the space may"),
        (SuspendErasures, "suspend the erasure of texts; administrators and owners of the space may"),
        (
            WithdrawErasure,
            "withdraw this order; the author of the texts, the registrar, administrators and owners of the space may",
        ),
        (SetRetention, "set how long texts are kept; administrators and owners of the space may"),
        (NoSuchErasure(ErasureNo(3)), "there is no order erasure_3"),
        (ErasureEnded(ErasureNo(3)), "erasure_3 was already carried out or withdrawn"),
        (
            AlreadyOrdered(ErasureNo(3)),
            "erasure_3 already orders the erasure of these texts; it does not cover what an agent writes later, so for such texts \
             give a new order once it has ended, or withdraw it and order again",
        ),
        (GroundOfRules, "`retention` is the ground of retention rules; use `request`, `unlawful` or `mistake`"),
        (ReportCleaning, "report that a node has cleaned its files"),
        (RemoveSpaces, "remove spaces"),
        (SpaceNotEmpty, "the space has or had members or proposals; set its limits to 0 to close it"),
        // Secret votes.
        (
            SecretNotAllowed,
            "secret votes are an experiment, since nobody has reviewed the proofs yet; set the parameter \
             `experiments.secret_ballots` to true to allow them",
        ),
        (SecretNeedsSeats { min: 4 }, "a secret vote needs a committee of at least 4 seats"),
        (
            SecretMethod(Method::Condorcet),
            "votes can be secret with simple_majority, super_majority, plurality and approval, not with condorcet",
        ),
        (SecretRecurs, "a vote that recurs cannot be secret"),
        (SecretRounds, "a secret vote has one round; set `max_rounds` to 1"),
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
            ThresholdOfCategory { category: Category::Critical, least: Ratio::per_mille(900) },
            "the category critical needs the threshold 0.9; set `consensus_threshold` to at least that",
        ),
        (
            RoundsOfCategory { category: Category::Critical, max: 3 },
            "after round 3 a simple majority decides, which the category critical does not allow; set `max_rounds` to \
             at most 3",
        ),
        (
            OptionsInCategory(Category::Critical),
            "an option can win without the threshold of the category critical; choose the option in the category \
             standard, and then vote for or against it",
        ),
        (
            MethodInCategory { category: Category::Critical, method: Method::Quadratic },
            "with quadratic the proposal could pass with fewer votes than the policy of the category critical needs; \
             leave out `method`",
        ),
        (
            WeakerCategory { default: Category::Critical, asked: Category::Emergency },
            "the policy of the category emergency needs fewer votes than that of critical, to which this proposal \
             belongs; leave out `category`",
        ),
        (
            ArbiterInCategory(Category::Critical),
            "with these settings the arbiter could approve what voters reject under the policy of the category \
             critical; leave out `method`, `consensus_threshold` and `max_rounds`",
        ),
        (RuleRequired, "this space accepts only approvals that follow a rule; GET /approval-rules lists the rules"),
        (Counting(CountingFault::Seats { seats: 4, options: 3 }), "a vote on 3 options can fill 1 to 3 seats, not 4"),
        (ChangeInvitations, "record, use or revoke this invitation"),
        (Invitation(InvitationFault::SpaceRemoved), "the space of the invitation does not exist any more"),
        (AllowSecretVotes, "allow secret votes"),
        (ChangeLook, "change this look; operators may, and owners may change the look of their space"),
        (NotAColour, "a colour is # and six hexadecimal digits, like #1d4f91"),
        (
            UnreadableColour { readable: Colour([1, 2, 3]) },
            "text in this colour is too pale to read; use a darker one, such as #010203",
        ),
        (NotBase64, "it is not base64 with padding"),
        (
            Logo(LogoError::Pixels { width: 4032, height: 3024 }),
            "it has 4032 × 3024 pixels; scale it down to at most 512 × 512",
        ),
        (SetTiers, "set tiers"),
        (TierFault::Count.into(), "a set has 1 to 8 tiers"),
        (StandingVote(StandingFault::Secret), "this is not possible in a secret vote"),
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
        (NoJointKey { missing: Vec::new() }, "the committee has no joint key ready; try again in a few seconds"),
        (
            NoJointKey { missing: ["v1", "v2"].map(|name| name.parse().unwrap()).into() },
            "the committee has no joint key ready, and waits for the seats v1, v2",
        ),
        (
            EncryptedBallot(BallotProofError::Proof),
            "the proof of the encrypted ballot is not valid for this voter and vote",
        ),
        (ConfidenceOfSecretVote, "it must be 1 in a secret vote, so that ballots do not differ"),
        (Replacements { max: 10 }, "a ballot can be replaced 10 times in a secret vote"),
        (MakeJointKeys, "make joint keys"),
        (KeyStepOver(7), "the joint key 7 takes no such message any more"),
        (InvalidKeyMessage(SeatNo(1)), "the message of seat 1 is not valid for this joint key"),
        (
            FalseComplaint { seat: SeatNo(1), dealer: SeatNo(2) },
            "seat 2 has dealt a right share to seat 1, or the complaint has no valid proof",
        ),
        (Decrypt, "decrypt ballots"),
        (Decrypted, "decrypted"),
        (FalsePartialDecryption(SeatNo(1)), "the partial decryption of seat 1 is false"),
        (
            SecretElectorateTooSmall { found: 4, min: 5 },
            "the electorate has 4 agents, and a secret vote needs 5: with fewer, the result would tell too much \
             about each voter",
        ),
        (
            ColonInOption("a:b".parse().unwrap()),
            "the option a:b contains a colon, which separates credits in a vote; use - or _ instead",
        ),
        (
            UnprovedAbstention,
            "the ballot does not prove whether it abstains; upgrade the program that made it to version 0.8.0 or later",
        ),
        (
            CancelVoteOfElectors(crate::ProposalNo(7)),
            "cancel prop_7, which belongs to its electors by now; ask a manager or an administrator",
        ),
        (crate::refusals::ParameterFault::Empty.into(), "it names no parameter"),
        (DemandOfSuspension, "the policy alone says how many votes a suspension needs; leave this setting out"),
        (
            SuspensionNotFinal(crate::ProposalNo(7)),
            "no vote on a removal can open until the suspension by prop_7 is final",
        ),
    ]
}

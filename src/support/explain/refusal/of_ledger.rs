//! Derives the reasons from the ledger's typed refusals.

use aegis_ledger::{DeletionFault, Ineligibility, LogoError, MeetingFault, Reason, Refusal};

use super::ProblemReason;

impl ProblemReason {
    /// Returns `None` for a refusal that only programs and operators meet. At level 1 the ledger keeps the variable part
    /// of a refusal only as a text, so some refusals have a more general reason there, or none.
    pub fn of_refusal(refusal: &Refusal) -> Option<Self> {
        Some(match refusal {
            Refusal::UnknownProposal { .. } => Self::unknown_proposal(),
            Refusal::UnknownVoter { .. } | Refusal::UnknownAgent { .. } => Self::unknown_member(),
            Refusal::NotEligible { reason, .. } => Self::of_ineligibility(*reason),
            Refusal::AlreadyVoted { .. } => Self::already_voted(),
            Refusal::Outranked { .. } => Self::newer_vote_counts(),
            Refusal::NotOpen { .. } => Self::voting_not_open(),
            Refusal::VotingClosed { .. } => Self::voting_closed(),
            Refusal::SecretVote => Self::vote_is_secret(),
            Refusal::StatementMismatch { .. } => Self::signed_other_content(),
            Refusal::ExpiredStatement { .. } => Self::wrong_clock(),
            Refusal::KeyInUse { .. } => Self::key_in_use(),
            Refusal::AgentExists { agent } => Self::member_exists(agent),
            Refusal::AgentRemoved { agent } => Self::member_removed(agent),
            Refusal::IllegalTransition { .. } | Refusal::ApprovalUsed { .. } => Self::wrong_status(),
            Refusal::TooEarly { until, .. } => Self::too_early(until.rfc3339()),
            Refusal::TooLate { until, .. } => Self::too_late(until.rfc3339()),
            Refusal::TooManyOpen { limit, .. } => Self::too_many_open(limit),
            Refusal::NotCertified { .. } => Self::not_certified(),
            Refusal::AlreadyAppealed { .. } => Self::already_appealed(),
            Refusal::DelegationCircle { hops: 0, .. } => Self::delegation_to_self(),
            Refusal::DelegationCircle { .. } | Refusal::DelegationCycle { .. } => Self::delegation_circle(),
            Refusal::BadSignature { reason } => Self::of_reason(reason).unwrap_or_else(Self::bad_signature),
            Refusal::InvalidChoice { expected, .. } => Self::of_reason(expected).unwrap_or_else(Self::invalid_choice),
            Refusal::Forbidden { action, .. } => Self::of_reason(action).unwrap_or_else(Self::forbidden),
            Refusal::InvalidField { field, reason } => Self::of_field(field, reason)?,
            Refusal::PolicyViolation { .. } if refusal.required_tier().is_some() => Self::tier_not_met(),
            Refusal::PolicyViolation { detail, .. } => Self::of_reason(detail)?,
            _ => return None,
        })
    }

    fn of_ineligibility(reason: Ineligibility) -> Self {
        match reason {
            Ineligibility::NotInElectorate => Self::not_in_electorate(),
            Ineligibility::Removed => Self::voter_removed(),
            Ineligibility::BelowAwarenessFloor => Self::below_awareness_floor(),
            Ineligibility::Suspended => Self::voter_suspended(),
            Ineligibility::NotNamed => Self::voter_not_named(),
            Ineligibility::FilteredOut => Self::voter_filtered_out(),
            Ineligibility::NotAttested => Self::voter_not_attested(),
            Ineligibility::RegisteredLater => Self::voter_joined_later(),
            Ineligibility::NotDecider => Self::voter_not_decider(),
            Ineligibility::KeyTooNew => Self::key_too_new(),
            Ineligibility::KeyCannotReplace => Self::key_cannot_replace(),
            Ineligibility::LeftGroup => Self::voter_left_group(),
        }
    }

    fn of_field(field: &str, reason: &Reason) -> Option<Self> {
        Some(match reason {
            Reason::TooLong { len, max, .. } => Self::text_too_long(field, len, max),
            Reason::Length { max, .. } | Reason::SaysNothing { max, .. } => Self::wrong_length(field, max),
            Reason::NotALine { chars, max } if *chars == 0 || chars > max => Self::wrong_length(field, max),
            Reason::NotALine { .. } | Reason::ControlCharacters => Self::not_one_line(field),
            Reason::Figure { least, most, .. } => Self::out_of_range(field, least, most),
            Reason::Outside { least, most, .. } => Self::out_of_range(field, least, most),
            _ => return Self::of_reason(reason),
        })
    }

    fn of_reason(reason: &Reason) -> Option<Self> {
        Some(match reason {
            Reason::OneAtLeast => Self::nothing_chosen(),
            Reason::OneAtEachRank => Self::equal_ranks(),
            Reason::CreditsForOneSide => Self::credits_on_both_sides(),
            Reason::Credits { credits, spent } => Self::too_many_credits(credits, spent),
            Reason::Replacements { max } => Self::too_many_replacements(max),
            Reason::NoRoomForReasons { .. } => Self::no_room_for_reasons(),

            Reason::OtherKey(_) => Self::key_not_yours(),
            Reason::Keys { max } => Self::too_many_keys(max),
            Reason::RetiredKeys { .. } => Self::too_many_former_keys(),
            Reason::NoSuchKey => Self::unknown_key(),
            Reason::LastKey => Self::last_key(),
            Reason::NotGiven => Self::key_not_given(),
            Reason::KeyCannotRefuse(_) => Self::key_cannot_refuse(),
            Reason::ReplaceKey(_) | Reason::RefuseKey(_) => Self::may_not_change_key(),

            Reason::Required(field) => Self::field_required(field),
            Reason::NotAName => Self::not_a_name(),
            Reason::Passed { .. } => Self::time_passed(),
            Reason::OpensTooLate { latest } => Self::opens_too_late(latest.rfc3339()),
            Reason::Deadline { earliest, latest, .. } => {
                Self::deadline_out_of_range(earliest.rfc3339(), latest.rfc3339())
            }
            Reason::VotingPeriod { least_s, most_s, .. } => Self::period_out_of_range(least_s, most_s),
            Reason::Rounds { max } | Reason::RoundsOfPolicy { max, .. } | Reason::RoundsOfCategory { max, .. } => {
                Self::too_many_rounds(max)
            }
            Reason::Options { max, .. } => Self::option_count(max),
            Reason::OptionTwice => Self::option_twice(),
            Reason::ThresholdTooLow => Self::threshold_too_low(),
            Reason::ThresholdOfCategory { least, .. } => Self::threshold_below_rules(least),
            Reason::QuorumOfPolicy { least, .. } => Self::quorum_below_rules(least),
            Reason::MethodInCategory { .. } | Reason::ArbiterInCategory(_) => Self::method_too_weak(),
            Reason::OptionsInCategory(_) => Self::options_too_important(),
            Reason::ElectorateTooSmall { found, min } | Reason::SecretElectorateTooSmall { found, min } => {
                Self::too_few_voters(min, found)
            }
            Reason::ElectorateTooLarge { max, .. } => Self::too_many_voters(max),
            Reason::ElectorNotAttested(member) => Self::elector_not_attested(member),
            Reason::EmptyGroup(group) => Self::empty_group(group),
            Reason::NobodyHasPower(_) => Self::nobody_has_power(),
            Reason::RecursWithoutDeadline => Self::repeats_with_deadline(),
            Reason::RecursWithoutEnd { max } => Self::repeats_without_end(max),
            Reason::RecursTooSoon { .. } => Self::repeats_too_soon(),
            Reason::SecretNotAllowed | Reason::SecretForbidden => Self::secret_not_allowed(),
            Reason::SecretNeedsSeats { .. } | Reason::NoJointKey { .. } => Self::secret_not_ready(),
            Reason::SecretMethod(_) => Self::secret_method(),
            Reason::SecretRecurs => Self::secret_repeats(),
            Reason::SecretRounds => Self::secret_rounds(),
            Reason::SecretPower(_) | Reason::SecretExclusions | Reason::SecretAbstentions => {
                Self::secret_against_rules()
            }
            Reason::Propose | Reason::ProposeWhile(_) => Self::may_not_propose(),
            Reason::ActOn { .. } => Self::not_your_proposal(),
            Reason::CancelVoteOfElectors(_) => Self::vote_of_electors(),

            Reason::Appellants { max } => Self::too_many_appeals(max),
            Reason::Appeal(_) => Self::may_not_appeal(),
            Reason::Review(_) => Self::may_not_review(),
            Reason::DelegatedTooFar { max } => Self::delegation_too_long(max),

            Reason::ActAsReader => Self::readers_may_not(),
            Reason::RegisterAgents | Reason::RemoveAgents | Reason::RemoveAgent(_) => Self::may_not_change_members(),
            Reason::GrantRoles => Self::may_not_give_roles(),
            Reason::ChangeGroups => Self::may_not_change_groups(),
            Reason::ChangeGroupOfRule { group, .. } => Self::group_of_rule(group),
            Reason::Groups { max } => Self::too_many_groups(max),
            Reason::RenameAgent(_) => Self::may_not_rename(),
            Reason::Quota { .. } => Self::space_limit(),
            Reason::Deletion(fault) => match **fault {
                DeletionFault::Closed => Self::space_closed(),
                DeletionFault::BallotsDeleted { .. } => Self::ballots_deleted(),
                _ => return None,
            },

            Reason::ChangeLook => Self::may_not_change_look(),
            Reason::NotAColour => Self::not_a_colour(),
            Reason::UnreadableColour { readable } => Self::colour_too_pale(readable),
            Reason::Logo(LogoError::Format) => Self::logo_format(),
            Reason::Logo(LogoError::Animated) => Self::logo_animated(),
            Reason::Logo(LogoError::Bytes | LogoError::Pixels { .. }) => Self::logo_too_large(),

            Reason::Meeting(fault) => Self::of_meeting(fault),
            _ => return None,
        })
    }

    fn of_meeting(fault: &MeetingFault) -> Self {
        match fault {
            MeetingFault::TakePart => Self::meeting_may_not_take_part(),
            MeetingFault::Call => Self::meeting_may_not_call(),
            MeetingFault::Preside => Self::meeting_may_not_preside(),
            MeetingFault::KeepMinutes => Self::meeting_may_not_keep_minutes(),
            MeetingFault::Unknown => Self::meeting_unknown(),
            MeetingFault::NoRules => Self::meeting_no_rules(),
            MeetingFault::RulesChanged => Self::meeting_rules_changed(),
            MeetingFault::RulesNotAlone => Self::meeting_rules_not_alone(),
            MeetingFault::Planned => Self::meeting_planned(),
            MeetingFault::Length => Self::meeting_length(),
            MeetingFault::TooFarAhead => Self::meeting_too_far_ahead(),
            MeetingFault::SameOfficer => Self::meeting_same_officer(),
            MeetingFault::NoVoter(member) => Self::meeting_no_voter(member),
            MeetingFault::ShortNotice { days, earliest } => Self::meeting_short_notice(days, earliest.rfc3339()),
            MeetingFault::Noticed => Self::meeting_noticed(),
            MeetingFault::NotNoticed => Self::meeting_not_noticed(),
            MeetingFault::NotAnItem => Self::meeting_not_an_item(),
            MeetingFault::TooEarly(time) => Self::too_early(time.rfc3339()),
            MeetingFault::Over => Self::meeting_over(),
            MeetingFault::NotOver => Self::meeting_not_over(),
            MeetingFault::Full { max, .. } => Self::meeting_full(max),
            MeetingFault::NoProxies => Self::meeting_no_proxies(),
            MeetingFault::OwnProxy => Self::meeting_own_proxy(),
            MeetingFault::HoldsProxy => Self::meeting_holds_proxy(),
            MeetingFault::GaveProxy => Self::meeting_gave_proxy(),
            MeetingFault::NoProxy(member) => Self::meeting_no_proxy(member),
            MeetingFault::TooManyProxies(max) => Self::meeting_too_many_proxies(max),
            MeetingFault::Unfit(setting) => Self::meeting_unfit_setting(setting),
            MeetingFault::Deadline(time) => Self::meeting_deadline(time.rfc3339()),
            MeetingFault::Twice(proposal) => Self::meeting_same_text(proposal),
            MeetingFault::Foreign(proposal) => Self::meeting_foreign_proposal(proposal),
            MeetingFault::NotOnAgenda => Self::meeting_not_on_agenda(),
            MeetingFault::ChairOpens => Self::meeting_chair_opens(),
            MeetingFault::ChairCancels => Self::meeting_chair_cancels(),
            MeetingFault::VoteRunning(proposal) => Self::meeting_vote_running(proposal),
            MeetingFault::NoQuorum { found, needed } => Self::meeting_no_quorum(found, needed),
            MeetingFault::NoTimeLeft(period_s) => Self::meeting_no_time_left(period_s),
            MeetingFault::Unsigned => Self::meeting_unsigned(),
            MeetingFault::NotOpen => Self::meeting_round_not_open(),
            MeetingFault::Called => Self::meeting_last_call_begun(),
            MeetingFault::VisibleAnswers => Self::meeting_visible_answers(),
            MeetingFault::NoReason => Self::meeting_needs_reason(),
            MeetingFault::NotAmendable(proposal) => Self::meeting_not_amendable(proposal),
            MeetingFault::OtherSettings(proposal) => Self::meeting_other_settings(proposal),
            MeetingFault::NotPassed(proposal) => Self::meeting_amendment_not_passed(proposal),
            MeetingFault::OtherWording(proposal) => Self::meeting_other_wording(proposal),
            MeetingFault::Amended(proposal) => Self::meeting_amended(proposal),
            MeetingFault::OtherCandidates(proposal) => Self::meeting_other_candidates(proposal),
            MeetingFault::UnsignedCopy => Self::meeting_unsigned_copy(),
            MeetingFault::NoTie(proposal) => Self::meeting_no_tie(proposal),
            MeetingFault::LotOptions(count) => Self::meeting_lot_options(count),
            MeetingFault::LotRecorded => Self::meeting_lot_recorded(),
            MeetingFault::LotWitness => Self::meeting_lot_witness(),
            MeetingFault::MinutesSigned => Self::meeting_minutes_signed(),
            MeetingFault::OtherDraft => Self::meeting_other_draft(),
            MeetingFault::Misplaced => Self::meeting_misplaced_entry(),
            MeetingFault::Signature => Self::bad_signature(),
            MeetingFault::Overtaken(proposal) => Self::meeting_overtaken(proposal),
            MeetingFault::CountSeen(proposal) => Self::meeting_count_seen(proposal),
            MeetingFault::OnlyWording(proposal) => Self::meeting_only_wording(proposal),
        }
    }
}

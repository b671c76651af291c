//! All reasons, each with its arguments and its message. The names are part of the API, and never change.

use aegis_language::{Text, t};
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::ProblemReason;
use crate::time::{duration, numeric};

/// Declares a constructor and a message for each reason, so that no reason can lack its message. After each argument
/// stands the function that puts its value into words.
macro_rules! reasons {
    ($($reason:ident($($argument:ident: $words:ident),*) => $message:expr,)+) => {
        impl ProblemReason {
            /// Each reason with the names of its arguments.
            pub const ALL: &[(&str, &[&str])] = &[$((stringify!($reason), &[$(stringify!($argument)),*])),+];

            $(
                pub fn $reason($($argument: impl ToString),*) -> Self {
                    Self {
                        reason: stringify!($reason).to_owned(),
                        arguments: [$((stringify!($argument).to_owned(), $argument.to_string())),*].into(),
                    }
                }
            )+

            /// Says the reason like `detail`, in lower case and without a full stop. Returns `None` if the reason is
            /// unknown, or lacks an argument.
            pub fn text(&self) -> Option<Text> {
                match self.reason.as_str() {
                    $(stringify!($reason) => {
                        $(let $argument = $words(self.arguments.get(stringify!($argument))?);)*
                        Some($message)
                    })+
                    _ => None,
                }
            }
        }
    };
}

reasons! {
    // Voting.
    unknown_proposal() => t!("refusal-unknown-proposal"),
    unknown_member() => t!("refusal-unknown-member"),
    not_in_electorate() => t!("refusal-not-in-electorate"),
    voter_removed() => t!("refusal-voter-removed"),
    below_awareness_floor() => t!("refusal-below-awareness-floor"),
    voter_suspended() => t!("refusal-voter-suspended"),
    voter_not_named() => t!("refusal-voter-not-named"),
    voter_filtered_out() => t!("refusal-voter-filtered-out"),
    voter_not_attested() => t!("refusal-voter-not-attested"),
    voter_joined_later() => t!("refusal-voter-joined-later"),
    voter_not_decider() => t!("refusal-voter-not-decider"),
    key_too_new() => t!("refusal-key-too-new"),
    key_cannot_replace() => t!("refusal-key-cannot-replace"),
    voter_left_group() => t!("refusal-voter-left-group"),
    already_voted() => t!("refusal-already-voted"),
    newer_vote_counts() => t!("refusal-newer-vote-counts"),
    voting_not_open() => t!("refusal-voting-not-open"),
    voting_opens_later(time: time) => t!("refusal-voting-opens-later", time),
    voting_closed() => t!("refusal-voting-closed"),
    invalid_choice() => t!("refusal-invalid-choice"),
    nothing_chosen() => t!("refusal-nothing-chosen"),
    equal_ranks() => t!("refusal-equal-ranks"),
    credits_on_both_sides() => t!("refusal-credits-on-both-sides"),
    too_many_credits(credits: number, spent: number) => t!("refusal-too-many-credits", credits, spent),
    vote_is_secret() => t!("refusal-vote-is-secret"),
    too_many_replacements(max: number) => t!("refusal-too-many-replacements", max),
    no_room_for_reasons() => t!("refusal-no-room-for-reasons"),
    ballots_deleted() => t!("refusal-ballots-deleted"),

    // Signatures and keys.
    signed_other_content() => t!("refusal-signed-other-content"),
    wrong_clock() => t!("refusal-wrong-clock"),
    bad_signature() => t!("refusal-bad-signature"),
    key_not_yours() => t!("refusal-key-not-yours"),
    key_in_use() => t!("refusal-key-in-use"),
    too_many_keys(max: number) => t!("refusal-too-many-keys", max),
    too_many_former_keys() => t!("refusal-too-many-former-keys"),
    unknown_key() => t!("refusal-unknown-key"),
    last_key() => t!("refusal-last-key"),
    key_not_given() => t!("refusal-key-not-given"),
    key_cannot_refuse() => t!("refusal-key-cannot-refuse"),
    may_not_change_key() => t!("refusal-may-not-change-key"),

    // Proposing.
    text_too_long(field: field, found: number, max: number) => t!("refusal-text-too-long", field, found, max),
    wrong_length(field: field, max: number) => t!("refusal-wrong-length", field, max),
    not_one_line(field: field) => t!("refusal-not-one-line", field),
    out_of_range(field: field, least: number, most: number) => t!("refusal-out-of-range", field, least, most),
    field_required(field: field) => t!("refusal-field-required", field),
    not_a_name() => t!("refusal-not-a-name"),
    time_passed() => t!("refusal-time-passed"),
    opens_too_late(latest: time) => t!("refusal-opens-too-late", latest),
    deadline_out_of_range(earliest: time, latest: time) => t!("refusal-deadline-out-of-range", earliest, latest),
    period_out_of_range(least_s: period, most_s: period) => t!("refusal-period-out-of-range", least_s, most_s),
    too_many_rounds(max: number) => t!("refusal-too-many-rounds", max),
    option_count(max: number) => t!("refusal-option-count", max),
    option_twice() => t!("refusal-option-twice"),
    threshold_too_low() => t!("refusal-threshold-too-low"),
    threshold_below_rules(least: id) => t!("refusal-threshold-below-rules", least),
    quorum_below_rules(least: id) => t!("refusal-quorum-below-rules", least),
    method_too_weak() => t!("refusal-method-too-weak"),
    options_too_important() => t!("refusal-options-too-important"),
    tier_not_met() => t!("refusal-tier-not-met"),
    too_few_voters(min: number, found: number) => t!("refusal-too-few-voters", min, found),
    too_many_voters(max: number) => t!("refusal-too-many-voters", max),
    elector_not_attested(member: id) => t!("refusal-elector-not-attested", member),
    empty_group(group: id) => t!("refusal-empty-group", group),
    nobody_has_power() => t!("refusal-nobody-has-power"),
    repeats_with_deadline() => t!("refusal-repeats-with-deadline"),
    repeats_without_end(max: number) => t!("refusal-repeats-without-end", max),
    repeats_too_soon() => t!("refusal-repeats-too-soon"),
    secret_not_allowed() => t!("refusal-secret-not-allowed"),
    secret_not_ready() => t!("refusal-secret-not-ready"),
    secret_method() => t!("refusal-secret-method"),
    secret_repeats() => t!("refusal-secret-repeats"),
    secret_rounds() => t!("refusal-secret-rounds"),
    secret_against_rules() => t!("refusal-secret-against-rules"),
    too_many_open(max: number) => t!("refusal-too-many-open", max),
    may_not_propose() => t!("refusal-may-not-propose"),
    not_your_proposal() => t!("refusal-not-your-proposal"),
    vote_of_electors() => t!("refusal-vote-of-electors"),
    wrong_status() => t!("refusal-wrong-status"),
    too_early(time: time) => t!("refusal-too-early", time),
    too_late(time: time) => t!("refusal-too-late", time),
    not_certified() => t!("refusal-not-certified"),

    // Appeals.
    already_appealed() => t!("refusal-already-appealed"),
    too_many_appeals(max: number) => t!("refusal-too-many-appeals", max),
    may_not_appeal() => t!("refusal-may-not-appeal"),
    may_not_review() => t!("refusal-may-not-review"),

    // Delegations.
    delegation_to_self() => t!("refusal-delegation-to-self"),
    delegation_circle() => t!("refusal-delegation-circle"),
    delegation_too_long(max: number) => t!("refusal-delegation-too-long", max),

    // Members and spaces.
    member_exists(member: id) => t!("refusal-member-exists", member),
    member_removed(member: id) => t!("refusal-member-removed", member),
    readers_may_not() => t!("refusal-readers-may-not"),
    may_not_change_members() => t!("refusal-may-not-change-members"),
    may_not_give_roles() => t!("refusal-may-not-give-roles"),
    may_not_change_groups() => t!("refusal-may-not-change-groups"),
    group_of_rule(group: id) => t!("refusal-group-of-rule", group),
    too_many_groups(max: number) => t!("refusal-too-many-groups", max),
    may_not_rename() => t!("refusal-may-not-rename"),
    space_limit() => t!("refusal-space-limit"),
    space_closed() => t!("refusal-space-closed"),
    forbidden() => t!("refusal-forbidden"),

    // Looks.
    may_not_change_look() => t!("refusal-may-not-change-look"),
    not_a_colour() => t!("refusal-not-a-colour"),
    colour_too_pale(colour: id) => t!("refusal-colour-too-pale", colour),
    logo_format() => t!("refusal-logo-format"),
    logo_animated() => t!("refusal-logo-animated"),
    logo_too_large() => t!("refusal-logo-too-large"),

    // Drafts and comments.
    draft_not_found() => t!("refusal-draft-not-found"),
    draft_deleted() => t!("refusal-draft-deleted"),
    key_unknown_after_restore(returned_to: time, at: time) => t!("refusal-key-unknown-after-restore", returned_to, at),
    draft_forbidden() => t!("refusal-draft-forbidden"),
    draft_too_large(found: number, max: number) => t!("refusal-draft-too-large", found, max),
    draft_full(max: number) => t!("refusal-draft-full", max),
    draft_version_unknown() => t!("refusal-draft-version-unknown"),
    draft_submitted() => t!("refusal-draft-submitted"),
    too_many_drafts(max: number) => t!("refusal-too-many-drafts", max),
    may_not_write() => t!("refusal-may-not-write"),
    comments_paused() => t!("refusal-comments-paused"),
    comments_closed() => t!("refusal-comments-closed"),

    // Searches.
    search_empty() => t!("refusal-search-empty"),
    search_too_long() => t!("refusal-search-too-long"),

    // Meetings.
    meeting_may_not_take_part() => t!("refusal-meeting-may-not-take-part"),
    meeting_may_not_call() => t!("refusal-meeting-may-not-call"),
    meeting_may_not_preside() => t!("refusal-meeting-may-not-preside"),
    meeting_may_not_keep_minutes() => t!("refusal-meeting-may-not-keep-minutes"),
    meeting_unknown() => t!("refusal-meeting-unknown"),
    meeting_no_rules() => t!("refusal-meeting-no-rules"),
    meeting_rules_changed() => t!("refusal-meeting-rules-changed"),
    meeting_rules_not_alone() => t!("refusal-meeting-rules-not-alone"),
    meeting_planned() => t!("refusal-meeting-planned"),
    meeting_length() => t!("refusal-meeting-length"),
    meeting_too_far_ahead() => t!("refusal-meeting-too-far-ahead"),
    meeting_same_officer() => t!("refusal-meeting-same-officer"),
    meeting_no_voter(member: id) => t!("refusal-meeting-no-voter", member),
    meeting_short_notice(days: number, earliest: time) => t!("refusal-meeting-short-notice", days, earliest),
    meeting_noticed() => t!("refusal-meeting-noticed"),
    meeting_not_noticed() => t!("refusal-meeting-not-noticed"),
    meeting_not_an_item() => t!("refusal-meeting-not-an-item"),
    meeting_over() => t!("refusal-meeting-over"),
    meeting_not_over() => t!("refusal-meeting-not-over"),
    meeting_full(max: number) => t!("refusal-meeting-full", max),
    meeting_no_proxies() => t!("refusal-meeting-no-proxies"),
    meeting_own_proxy() => t!("refusal-meeting-own-proxy"),
    meeting_holds_proxy() => t!("refusal-meeting-holds-proxy"),
    meeting_gave_proxy() => t!("refusal-meeting-gave-proxy"),
    meeting_no_proxy(member: id) => t!("refusal-meeting-no-proxy", member),
    meeting_too_many_proxies(max: number) => t!("refusal-meeting-too-many-proxies", max),
    meeting_unfit_setting(setting: english) => t!("refusal-meeting-unfit-setting", setting),
    meeting_deadline(time: time) => t!("refusal-meeting-deadline", time),
    meeting_same_text(proposal: id) => t!("refusal-meeting-same-text", proposal),
    meeting_foreign_proposal(proposal: id) => t!("refusal-meeting-foreign-proposal", proposal),
    meeting_not_on_agenda() => t!("refusal-meeting-not-on-agenda"),
    meeting_chair_opens() => t!("refusal-meeting-chair-opens"),
    meeting_chair_cancels() => t!("refusal-meeting-chair-cancels"),
    meeting_vote_running(proposal: id) => t!("refusal-meeting-vote-running", proposal),
    meeting_no_quorum(found: number, needed: number) => t!("refusal-meeting-no-quorum", found, needed),
    meeting_no_time_left(period_s: period) => t!("refusal-meeting-no-time-left", period_s),
    meeting_unsigned() => t!("refusal-meeting-unsigned"),
    meeting_round_not_open() => t!("refusal-meeting-round-not-open"),
    meeting_last_call_begun() => t!("refusal-meeting-last-call-begun"),
    meeting_visible_answers() => t!("refusal-meeting-visible-answers"),
    meeting_needs_reason() => t!("refusal-meeting-needs-reason"),
    meeting_not_amendable(proposal: id) => t!("refusal-meeting-not-amendable", proposal),
    meeting_other_settings(proposal: id) => t!("refusal-meeting-other-settings", proposal),
    meeting_amendment_not_passed(proposal: id) => t!("refusal-meeting-amendment-not-passed", proposal),
    meeting_other_wording(proposal: id) => t!("refusal-meeting-other-wording", proposal),
    meeting_overtaken(proposal: id) => t!("refusal-meeting-overtaken", proposal),
    meeting_count_seen(proposal: id) => t!("refusal-meeting-count-seen", proposal),
    meeting_amended(proposal: id) => t!("refusal-meeting-amended", proposal),
    meeting_other_candidates(proposal: id) => t!("refusal-meeting-other-candidates", proposal),
    meeting_unsigned_copy() => t!("refusal-meeting-unsigned-copy"),
    meeting_no_tie(proposal: id) => t!("refusal-meeting-no-tie", proposal),
    meeting_lot_options(count: number) => t!("refusal-meeting-lot-options", count),
    meeting_lot_recorded() => t!("refusal-meeting-lot-recorded"),
    meeting_lot_witness() => t!("refusal-meeting-lot-witness"),
    meeting_minutes_signed() => t!("refusal-meeting-minutes-signed"),
    meeting_other_draft() => t!("refusal-meeting-other-draft"),
    meeting_misplaced_entry() => t!("refusal-meeting-misplaced-entry"),
    meeting_only_wording(proposal: id) => t!("refusal-meeting-only-wording", proposal),

    // The cluster.
    busy() => t!("refusal-busy"),
    no_leader() => t!("refusal-no-leader"),
    outcome_unknown() => t!("refusal-outcome-unknown"),
    ballot_held() => t!("refusal-ballot-held"),
}

fn id(value: &str) -> Text {
    Text::verbatim(value)
}

fn number(digits: &str) -> Text {
    Text::number(digits)
}

fn english(words: &str) -> Text {
    Text::untranslated(words)
}

fn time(rfc3339: &str) -> Text {
    let words = |time: Timestamp| numeric(&time.to_zoned_datetime(TimeZone::UTC));
    rfc3339.parse().map_or_else(|_| id(rfc3339), words)
}

fn period(seconds: &str) -> Text {
    seconds.parse().map_or_else(|_| id(seconds), duration)
}

fn field(name: &str) -> Text {
    match name {
        "title" => t!("refusal-field-title"),
        "description" => t!("refusal-field-description"),
        "justification" | "reason" | "grounds" => t!("refusal-field-reason"),
        "name" | "display_name" => t!("refusal-field-name"),
        "report" => t!("refusal-field-report"),
        "agenda" => t!("refusal-field-agenda"),
        _ => english(name),
    }
}

//! The cluster's level, which determines the rules and the data formats.
//!
//! Nodes with different versions must produce the same bytes from the same log. Therefore the effect of a log entry
//! never depends on the binary, only on the level. The level is part of the ledger, and only a log entry can raise it
//! ([`Command::RaiseLevel`](crate::Command::RaiseLevel)). The leader adds that entry once all members know the next
//! level. Until then, this version applies all entries, and writes all data, like the release of the present level.
//!
//! The methods of [`Level`] answer all questions about the differences. Other code should call them and not compare
//! levels.
//!
//! | | level 1 | level 2 |
//! | --- | --- | --- |
//! | first release | 7496736 | 7534562 |
//! | a command with figures that nobody can have signed | its `seq` is used, and then it is refused | it is refused, and its `seq` stays unused |
//! | a removed agent | can still change the status of its proposals | can no longer do that |
//! | agents that a policy names, in a cluster with a committee | can be any agents | must be attested |
//! | values that an ethical rule forbids | are compared as the rule has written them | are compared in canonical form |
//! | a signed statement whose `aud` is an array of one string | is refused | is accepted |
//! | a signed confidence or figure with more than nine decimals | is refused | is rounded to nine decimals |
//! | the appointment of a committee by administrators | not available | available |
//! | the correction of ledger time by administrators | not available | available |
//! | two different ballots of a voter in the same round contradict each other | always, unless votes may change and their `seq`s differ | only if both have a `seq`, and it is the same |
//! | where votes may change | the ballot with the highest `seq` counts | the last ballot counts, and one that ranks lower than an earlier one is refused |
//! | initial policies | have thresholds of 0.501 and 0.667; votes are final | have thresholds of more than one half and of two thirds; votes can change, except in emergencies and under the safety presets |
//! | a `policy_update` whose content is `policies` | changes nothing in the ledger | installs several policies |
//! | the threshold, if the author chooses another voting method than the policy's | is the policy's | is that of the method, if it is higher than the policy's |
//! | an agent without a report, if the policy has an awareness floor | cannot vote | can vote |
//! | an agent with the weight 0 | cannot be registered | is a guest: it can vote only on proposals that name it or its host |
//! | a proposal on which no elector can vote | can open | cannot open |
//! | a document with a `quorum` | is refused | is accepted |
//! | the limit for the length of a chain of delegations | applies only from the new delegation to the end of the chain | applies to the whole chain |
//! | votes delegated to an agent that is not an elector | are lost | are passed on to that agent's delegate |
//! | a decision that changes the ledger | has no audit entry for the change | has an audit entry for the change |
//! | the full result of a vote on options | does not name the winner | names the winner |
//! | the method of equal shares | rounds amounts to billionths | is exact up to [`EXACT_MAX`](crate::count::EXACT_MAX) |
//! | the Schulze method: of two links with the same support | neither is stronger | the one with less opposition is stronger |
//! | checkpoints of the transparency log | are not published | are published as signed notes |
//! | the refusal of a ballot by an agent that is not an elector | only says so | gives the reason |
//! | tokens for a role, with a name or with an expiry | not available | available |
//! | approvals | not available | available; those requested before a restore cannot be used after it |
//! | agents with several keys | not available | available |
//! | spaces, roles, groups and operators | not available | available |
//! | an electorate | has at most 100,000 electors, in one record | has at most 1,000,000 electors, stored in parts |
//! | the effects of a closing on its voters' conduct | are computed by the next log entry | are spread over several log entries |
//! | suspicious patterns in the ballots of a closed round | each produce an event | produce one event for each kind, if there are more than 100 |
//! | agents | are stored as records | are stored as records and as summaries, which contain what the rules need |
//! | refusals | are stored as texts | are stored as typed reasons |
//! | stored events | are the last [`EVENTS_KEPT`](crate::EVENTS_KEPT) | are all events |
//!
//! | | level 2 | level 3 |
//! | --- | --- | --- |
//! | decisions that affect all spaces | are made by all agents of the space `default` | are made by the cluster's [deciders](crate::DecidersRecord) |
//! | a key that somebody else gave to an agent | counts at once | counts only after seven days for decisions that affect all spaces |
//! | the field `aegis` in a document's `metadata` | is free text | contains the proposal's [settings](crate::ProposalSettings) |
//! | an approval whose approver has left, or has revoked the key that signed it | counts | does not count |
//! | an approval can be used | at any later time | until the time that its author has set |
//! | a proposal with an opening time | opens only on the command `open` | opens automatically |
//! | a recurring proposal | takes place once | is submitted again automatically |
//! | delegations with an end | not available | available; votes that open before the end use them |
//! | answers that the author wants to hide until voting ends | are visible | are [hidden](crate::Visible) |
//! | rules for approvals, and overrides | not available | available |
//! | agents and spaces | cannot be renamed | can be renamed |
//! | justifications of ballots | do not count towards a space's limit of megabytes | count towards it |
//! | once a space has reached its limit of ballots or megabytes | all ballots are refused | a member's first ballot of the day on each proposal is still accepted |
//! | new ballots after a restore from a snapshot | may get numbers that lost ballots had | get numbers that no ballot ever had |
//! | removed guests whose host is removed too | stay stored | are deleted, except the keys that verify their ballots |
//! | a large refused proposal that was signed or had an idempotency key | is in the log | is in the log only as a digest |
//!
//! | | level 3 | level 4 |
//! | --- | --- | --- |
//! | reasons of votes | are stored by digest; voters with the same words share a row | are stored for each vote |
//! | erasure of texts, retention rules | not available | available |
//! | a salt before a reason | counts as text | is ignored when reasons are compared |
//!
//! | | level 4 | level 5 |
//! | --- | --- | --- |
//! | first release | | 9009866 |
//! | secret votes | not available | available, if the cluster allows the experiment |
//!
//! | | level 5 | level 6 |
//! | --- | --- | --- |
//! | first release | | f2c475c |
//! | a snapshot from the leader | is trusted | is trusted if f + 1 seats confirm it; nodes compare their tables |
//! | the statements of a founding | are only in the log | are stored, and can include one about the tables |
//! | the appointment of a committee by administrators | produces no event | produces an event |
//! | new keys of agents | have no event | have an event |
//! | invitations | are only in their links | are recorded, can be revoked, and can give a role |
//! | a ballot with a key that somebody else added during the vote | counts like any other | is shown in the result, keeps the round open until its deadline, and replaces no secret ballot |
//! | an encrypted ballot with the random number 0 | is accepted | is refused |
//! | a secret vote with too few electors | is refused in the name of the policy | is refused in the name of secret votes |
//! | appeals in a space of which the policy names no reviewer | are reviewed only by administrators | are also reviewed by the space's owners, unless they appeal themselves |
//! | a new option with a colon | is accepted | is refused |
//! | a seat's contribution to a secret vote that the ledger lacks | is submitted again by this seat | is submitted again by all seats |
//! | settings with which a proposal above the category `standard` needs fewer votes than its policy asks for | are accepted | are refused |
//! | an approval that was given and is not used yet | cannot be cancelled | can be cancelled |
//! | the refusal of a step on an approval that was used | names the proposal's status | says that the approval was used |
//! | an approver who has left the groups of the request's rule | can answer, and its approval counts | cannot answer, and its approval does not count |
//! | a space that accepts only approvals under a rule | not available | available |
//! | several seats, a limit of choices, and the other [counting settings](crate::CountingSettings) | not available | available |
//! | [tiers](crate::TierSet) by amount | not available | available |
//! | looks of the cluster and of spaces, and host names | not available | available |
//! | quantum-safe checkpoints | not available | available |
//! | a log entry with ballots | has only the ballots | can have hints, with which nodes verify the ballots in batches |
//! | ballots that the leader has answered | are sent to the validators | are announced to the validators by their hashes |
//! | the audit entry for ballots | covers their statements | covers their leaf hashes |
//! | the events of consecutive votes in one entry | have a row each | share a row |
//! | [signers](crate::SignerDefinition) and threshold signatures | not available | available if they are allowed |
//! | recurring votes | follow UTC | can keep their local time in a [time zone](crate::ZoneOffsets) |
//! | a delegation that closes a circle | is refused as too long a chain | is refused as a circle |
//! | electors who were removed or suspended before they voted | are not recorded with the round | are counted in its record |
//! | an order to erase an agent's texts | leaves the reasons for its overrides | erases them, with their statements and documents |
//!
//! | | level 6 | level 7 |
//! | --- | --- | --- |
//! | first release | | 8fd6057 |
//! | the audit entry for ballots | covers their leaf hashes | also covers the outcome of each ballot |
//! | an idempotency key on ballots, or on an entry of the cluster itself | returns the stored answer | is ignored |
//! | the entry that records a restore | always takes effect | takes effect once, and only in restored tables |
//! | a closing that comes too early by the seats' clocks | is certified when their clocks get there | is contested |
//! | a vote whose opening the leader has backdated | is certified | is contested if it runs out |
//! | the reason of a hidden vote, in the size of a space | counts with its length | counts in whole thousands of bytes |
//! | a delegate's ballot after an elector has lost the right to vote | counts for this elector | does not count for it |
//! | an elector who is made a reader | is awaited | is not awaited |
//! | delegations from and to a removed agent | stay in force | end |
//! | the delegations that a secret vote ignores | are not recorded | are counted |
//! | the author's signature of a proposal | is only in the log | is stored; approval rules and signers can require it |
//! | tiers | allow secret votes | can forbid them |
//! | administrators can allow secret votes | before the first proposal | at any time, unless a decision has forbidden them |
//! | a request whose requester was removed | is signed | is not signed; requests can be revoked |
//! | an approved request to a signer with a category | cannot be cancelled | can be cancelled until it is executed |
//! | an `emergency_action` that sets `signers.new_key` | changes nothing in the ledger | replaces the signing key at once |
//! | a replaced signing key | is forgotten | stays listed if the decision says so |
//! | SSH certificates | permit no forwarding | can permit port forwarding |
//! | new shares for another committee replace the old ones | when a quorum has confirmed them | when a quorum and f more seats have |
//! | a seat that gets a new key | can no longer use its shares | keeps its shares |
//! | an invalid share of a threshold signature | is forgotten with the signing | is kept as evidence |
//! | a quantum-safe key | is announced with the seat key alone | also signs its announcement |
//! | a transaction behind a signed change of a Safe's owners | can name the old owners | cannot name them |
//! | a change of a Safe's threshold | can let other owners pay alone | cannot let them |
//! | a module of a Safe | cannot be removed | can be removed |
//! | a list of one space | reads the rows of all spaces | uses an index |
//! | a large electorate | is stored for each proposal | shares its parts with those of other proposals |
//! | ballots and audit entries in the files and in snapshots | are compressed with LZ4 | are compressed with zstd |
//! | the list of deleted drafts beside the backups | names drafts and comments | also names passages and shared objects |
//! | meetings; absolute majorities and "none of these" in elections | not available | available |
//!
//! | | level 7 | level 8 |
//! | --- | --- | --- |
//! | first release | | bd287e7 |
//! | a majority of those present, at a threshold of one half | is at least half | is more than half |
//! | numbers in the labels of a narrowed election | are compared as inexact floats | are compared with all digits |
//! | the caller of a forwarded request | is the word of the forwarding node | is checked by the leader |
//! | changes of the members, and the role of a standby | are not in the ledger | are recorded |
//! | a log entry that a node cannot read | ends its process | makes it leave Raft |

use std::fmt;

use aegis_crypto::claims::{SecretVoteClaims, VoteClaims};
use aegis_crypto::json::{digits, parse_inexactly};
use aegis_crypto::{Jws, JwsError};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};

use crate::types::counting::{CountingSettings, LaterCounting, Majority, PresentRule};
use crate::types::number::{NumberError, Ppb};

/// The maximum number of electors that a proposal may have.
pub const ELECTORATE_MAX: usize = 1_000_000;
/// The maximum number of electors that a proposal may have at level 1, where an electorate is one record.
///
/// Storage accepts records of up to 16 MiB. A larger one would stop every node at the log entry that opens the voting,
/// and again at each restart. This many electors with the longest ids need less than two thirds of that.
pub(crate) const ELECTORATE_IN_ONE_RECORD_MAX: usize = 100_000;

/// The version of the counting rules for secret votes.
pub const SECRET_TALLY_VERSION: u32 = 3;
/// The version of the counting rules for votes with [counting settings](crate::CountingSettings).
pub const SETTINGS_TALLY_VERSION: u32 = 4;
/// The version of the counting rules for secret votes with counting settings.
pub const SECRET_SETTINGS_TALLY_VERSION: u32 = 5;
/// The version of the counting rules for votes with counting settings of level 7, such as those of a meeting.
pub const MEETING_TALLY_VERSION: u32 = 8;
const MEETING_DEPARTURES_TALLY_VERSION: u32 = 9;
/// Like [`MEETING_TALLY_VERSION`], for secret votes.
pub const SECRET_MEETING_TALLY_VERSION: u32 = 10;
/// The version of the counting rules for votes that need a majority of those present, from level 8 on.
const PRESENT_TALLY_VERSION: u32 = 11;
const PRESENT_DEPARTURES_TALLY_VERSION: u32 = 12;
/// Like [`PRESENT_TALLY_VERSION`], for secret votes.
const SECRET_PRESENT_TALLY_VERSION: u32 = 13;

/// Each pair has the version of the counting rules with which a round opens, and the one that its result has if
/// [departures](crate::Departure) have changed the count. Released verifiers know only the first.
const DEPARTURE_TALLY_VERSIONS: [(u32, u32); 4] = [
    (2, 6),
    (SETTINGS_TALLY_VERSION, 7),
    (MEETING_TALLY_VERSION, MEETING_DEPARTURES_TALLY_VERSION),
    (PRESENT_TALLY_VERSION, PRESENT_DEPARTURES_TALLY_VERSION),
];
/// The highest version of the counting rules that this binary knows.
pub(crate) const TALLY_VERSION_MAX: u32 = 13;

#[must_use]
pub const fn is_secret_tally_version(version: u32) -> bool {
    matches!(
        version,
        SECRET_TALLY_VERSION
            | SECRET_SETTINGS_TALLY_VERSION
            | SECRET_MEETING_TALLY_VERSION
            | SECRET_PRESENT_TALLY_VERSION
    )
}

/// Returns the version that the result of a round names, unless released verifiers would get another outcome.
pub(crate) const fn released_tally_version(version: u32) -> u32 {
    match version {
        PRESENT_TALLY_VERSION => MEETING_TALLY_VERSION,
        PRESENT_DEPARTURES_TALLY_VERSION => MEETING_DEPARTURES_TALLY_VERSION,
        SECRET_PRESENT_TALLY_VERSION => SECRET_MEETING_TALLY_VERSION,
        version => version,
    }
}

/// Returns the version of the counting rules with which a round has opened whose result has this version.
#[must_use]
pub fn opening_tally_version(version: u32) -> u32 {
    let mut pairs = DEPARTURE_TALLY_VERSIONS.into_iter();
    let pair = pairs.find(|(_, changed)| *changed == version);
    pair.map_or(version, |(opening, _)| opening)
}

/// Returns the version of a result that departures have changed, or `None` if they never change such a round.
pub(crate) fn tally_version_with_departures(opening: u32) -> Option<u32> {
    let mut pairs = DEPARTURE_TALLY_VERSIONS.into_iter();
    pairs.find_map(|(known, changed)| (known == opening).then_some(changed))
}

/// A level. New levels are appended, since the ledger encodes a level by its position.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Level {
    /// The level of the first release.
    #[default]
    One,
    /// The level of the second release.
    Two,
    /// Adds deciders, approval rules, and proposals that open later or repeat.
    Three,
    /// Adds the erasure of texts.
    Four,
    /// Adds secret votes.
    Five,
    /// Adds the comparison of the nodes' tables, and stricter rules for proposals, approvals and new keys.
    Six,
    /// Lets seats contest a vote that was cut short, takes fewer entries on the leader's word, and ends a right
    /// everywhere at once.
    Seven,
    /// Checks the callers of forwarded requests, and corrects the majority of those present.
    Eight,
    /// Is not released yet, and takes all new rules and formats.
    Nine,
}

impl Level {
    /// All levels that this version knows.
    pub const ALL: [Self; 9] =
        [Self::One, Self::Two, Self::Three, Self::Four, Self::Five, Self::Six, Self::Seven, Self::Eight, Self::Nine];
    /// The highest level that this version knows.
    pub const LATEST: Self = Self::Nine;
    /// The highest level to which clusters rise automatically. New clusters begin with it.
    pub const OFFERED: Self = Self::Nine;

    /// The number that users and other nodes see.
    #[must_use]
    pub const fn number(self) -> u32 {
        match self {
            Self::One => 1,
            Self::Two => 2,
            Self::Three => 3,
            Self::Four => 4,
            Self::Five => 5,
            Self::Six => 6,
            Self::Seven => 7,
            Self::Eight => 8,
            Self::Nine => 9,
        }
    }

    /// Returns the level with this number. Returns `None` if this version does not know it.
    #[must_use]
    pub fn from_number(number: u32) -> Option<Self> {
        Self::ALL.into_iter().find(|level| level.number() == number)
    }

    /// Returns the version of the counting rules for votes that open at this level. It stays 2 for all votes that
    /// released verifiers can count.
    #[must_use]
    pub const fn tally_version(self) -> u32 {
        match self {
            Self::One => 1,
            _ => 2,
        }
    }

    /// Like [`Self::tally_version`], for a vote that can be secret or have counting settings.
    pub fn tally_version_of(self, is_secret: bool, counting: &CountingSettings) -> u32 {
        let is_of_present = counting.later.majority == Some(Majority::Present) && self >= Self::Eight;
        match (is_secret, !counting.is_default()) {
            (false, _) if is_of_present => PRESENT_TALLY_VERSION,
            (true, _) if is_of_present => SECRET_PRESENT_TALLY_VERSION,
            (false, _) if counting.later != LaterCounting::default() => MEETING_TALLY_VERSION,
            (true, _) if counting.later != LaterCounting::default() => SECRET_MEETING_TALLY_VERSION,
            (false, false) => self.tally_version(),
            (true, false) => SECRET_TALLY_VERSION,
            (false, true) => SETTINGS_TALLY_VERSION,
            (true, true) => SECRET_SETTINGS_TALLY_VERSION,
        }
    }

    /// Returns the first level with this version of the counting rules.
    #[must_use]
    pub fn of_tally(version: u32) -> Self {
        match version {
            1 => Self::One,
            2 => Self::Two,
            SECRET_TALLY_VERSION => Self::Five,
            SETTINGS_TALLY_VERSION | SECRET_SETTINGS_TALLY_VERSION => Self::Six,
            PRESENT_TALLY_VERSION.. => Self::Eight,
            _ => Self::Seven,
        }
    }

    #[must_use]
    pub fn present_rule(self) -> PresentRule {
        match self >= Self::Eight {
            true => PresentRule::MoreThanHalf,
            false => PresentRule::HalfIsEnough,
        }
    }

    /// Returns true if records and rules support a million agents.
    pub(crate) fn supports_large_electorates(self) -> bool {
        self >= Self::Two
    }

    #[must_use]
    pub fn electorate_max(self) -> usize {
        match self.supports_large_electorates() {
            true => ELECTORATE_MAX,
            false => ELECTORATE_IN_ONE_RECORD_MAX,
        }
    }

    /// Returns true if the ballots of a voter are ranked, so a change of mind is no contradiction.
    #[must_use]
    pub fn ranks_ballots(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if equal shares are exact, and if the Schulze method compares the opposition of links.
    pub(crate) fn counts_exactly(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if the voting method that an author chooses brings its own threshold.
    pub(crate) fn methods_set_thresholds(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if an awareness floor applies only to agents with a report, and if a proposal opens only if
    /// somebody can vote on it.
    pub(crate) fn requires_eligible_voters(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if guests can be registered.
    pub(crate) fn admits_guests(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if the limit for the length of a chain of delegations applies to the whole chain.
    pub(crate) fn limits_whole_delegation_chains(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if an agent that is not an elector passes on the votes that were delegated to it.
    pub(crate) fn passes_delegated_votes_on(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if a change of the ledger by a decision has an audit entry.
    pub(crate) fn records_executions(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if approvals that were requested before a restore cannot be used after it. Level 1 has no
    /// approvals.
    pub(crate) fn ends_approvals_with_a_restore(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if one decision can install several policies.
    pub(crate) fn installs_several_policies(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if a command with figures that nobody can have signed is refused at once.
    pub(crate) fn refuses_unsignable_orders(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if removed agents can no longer change the status of their proposals.
    pub(crate) fn refuses_steps_of_removed_agents(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if a policy can name only attested agents, in a cluster with a committee.
    pub(crate) fn requires_attested_agents_in_policies(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if all events are kept, so subscribers can continue after any time. Events need a tenth of the
    /// space of ballots.
    pub(crate) fn keeps_events(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if validators can exchange the messages with which they publish checkpoints of the transparency
    /// log.
    #[must_use]
    pub fn publishes_heads(self) -> bool {
        self >= Self::Two
    }

    /// Parses the claims of a signed statement. From level 2 on, `aud` can be an array of one string.
    pub(crate) fn claims<T: DeserializeOwned>(self, statement: &Jws<'_>) -> Result<T, JwsError> {
        if self >= Self::Two { statement.claims() } else { statement.plain_claims() }
    }

    /// Parses the claims of a ballot. From level 5 on, it can be encrypted.
    pub(crate) fn vote_claims(self, statement: &Jws<'_>) -> Result<VoteClaims, JwsError> {
        #[derive(Deserialize)]
        struct EncryptedMember {
            #[expect(dead_code, reason = "only its presence matters")]
            encrypted: IgnoredAny,
        }
        let claims = self.claims(statement);
        if claims.is_ok() || !self.has_secret_votes() || self.claims::<EncryptedMember>(statement).is_err() {
            return claims;
        }
        self.claims::<SecretVoteClaims>(statement).map(VoteClaims::from)
    }

    /// Parses a document's content, to compare the labels of its options. From level 8 on, every digit counts.
    pub(crate) fn labels(self, content: &str) -> serde_json::Result<serde_json::Value> {
        if self >= Self::Eight { digits::parse_quoting(content, digits::is_rounded) } else { parse_inexactly(content) }
    }

    /// Parses a signed number from 0 to 1. From level 2 on, it is rounded to nine decimals.
    pub(crate) fn fraction(self, text: &str) -> Result<Ppb, NumberError> {
        if self >= Self::Two { Ppb::rounded(text) } else { Ppb::unit(text) }
    }

    /// Returns true if the refusal of a ballot gives the reason why the voter is not an elector. Older nodes cannot
    /// decode the reasons.
    pub(crate) fn explains_ineligibility(self) -> bool {
        self >= Self::Two
    }

    /// Returns true if decisions that affect all spaces are made by the cluster's deciders.
    #[must_use]
    pub fn has_deciders(self) -> bool {
        self >= Self::Three
    }

    /// Returns true if proposals can have settings.
    #[must_use]
    pub fn reads_settings(self) -> bool {
        self >= Self::Three
    }

    /// Returns true if an approval counts only while its approver can vote, and until the key that signed it is
    /// revoked.
    pub(crate) fn ignores_lapsed_approvals(self) -> bool {
        self >= Self::Three
    }

    /// Returns true if the justifications of ballots count towards a space's limit of megabytes.
    pub(crate) fn counts_justification_sizes(self) -> bool {
        self >= Self::Three
    }

    /// Returns how much a reason of this length adds to the size of its space. Members see that size after each ballot,
    /// so the exact length of a hidden reason would tell "Yes" from "No".
    pub(crate) fn size_of_reason(self, len: usize, is_hidden: bool) -> usize {
        match is_hidden && self >= Self::Seven {
            true => (len / 1_000).saturating_mul(1_000),
            false => len,
        }
    }

    /// Returns true if each member of a space can vote once a day on each proposal, even if the space has reached its
    /// limits.
    pub(crate) fn keeps_room_for_first_ballots(self) -> bool {
        self >= Self::Three
    }

    /// Returns true if a restore from a snapshot skips ballot numbers that may already have been used.
    pub(crate) fn skips_ballot_numbers(self) -> bool {
        self >= Self::Three
    }

    /// Returns true if removed guests are deleted.
    pub(crate) fn deletes_removed_guests(self) -> bool {
        self >= Self::Three
    }

    /// Returns true if the log contains only the digest of a proposal that the leader's ledger has already refused.
    #[must_use]
    pub fn shortens_refused_proposals(self) -> bool {
        self >= Self::Three
    }

    /// Returns true if each reason is stored by itself, so that it can be erased.
    #[must_use]
    pub fn erases_texts(self) -> bool {
        self >= Self::Four
    }

    /// Returns true if an order to erase an agent's texts also erases the reasons for its overrides.
    #[must_use]
    pub fn erases_overrides(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if votes can be secret.
    #[must_use]
    pub fn has_secret_votes(self) -> bool {
        self >= Self::Five
    }

    /// Returns true if proposals can have [counting settings](crate::CountingSettings).
    #[must_use]
    pub fn has_counting_settings(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if the appointment of a committee by administrators produces an event.
    #[must_use]
    pub fn announces_foundings(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if new keys have an event, and if votes treat keys that somebody else added differently.
    #[must_use]
    pub fn watches_given_keys(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if the refusal of a delegation says that it would close a circle.
    pub(crate) fn names_delegation_circles(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if the record of a round counts the electors who were removed or suspended before they voted.
    pub(crate) fn records_departed_electors(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if invitations are recorded.
    #[must_use]
    pub fn records_invitations(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if an encrypted ballot that everybody can read is refused.
    #[must_use]
    pub fn refuses_readable_ballots(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if the refusal of a small electorate says that secret votes need more electors.
    #[must_use]
    pub fn names_minimum_of_secret_votes(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if the options of a new proposal cannot contain a colon.
    #[must_use]
    pub fn refuses_colons_in_options(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if the owners of a space review its appeals unless the policy names a reviewer there.
    #[must_use]
    pub fn lets_owners_review(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if seats send each other the contributions to secret votes that the ledger lacks.
    #[must_use]
    pub fn forwards_contributions(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if no setting of an author lowers the threshold of a category above `standard`.
    #[must_use]
    pub fn protects_thresholds(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if an approval can be cancelled until it is used, and if later steps are told that it was used.
    #[must_use]
    pub fn withdraws_approvals(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if an approver under a rule counts only while it is in one of the rule's groups.
    #[must_use]
    pub fn requires_approvers_in_groups(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if nodes compare their tables, and if the ledger stores the statements of foundings, with which
    /// nodes prove the committee to each other.
    #[must_use]
    pub fn compares_tables(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if all nodes can read entries with [hints](crate::BallotHint), and announcements of ballots.
    #[must_use]
    pub fn has_hints(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if the votes of an entry share a row of events and one change of an encrypted sum, and if its audit
    /// entry covers their leaf hashes.
    pub(crate) fn combines_votes(self) -> bool {
        self >= Self::Six
    }

    /// Returns true if the audit entry for ballots covers the outcome of each.
    pub(crate) fn audits_ballot_outcomes(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if only the commands of clients get stored answers.
    pub(crate) fn stores_answers_for_clients_only(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if a restore can be recorded only once, and only in restored tables.
    pub(crate) fn marks_restored_tables(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if seats object to a vote that was cut short by their own clocks.
    #[must_use]
    pub fn contests_short_votes(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if votes record the electors who lose the right to vote, and if a removal ends delegations.
    #[must_use]
    pub fn records_departures(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if a secret vote records how many delegations it ignores.
    pub(crate) fn counts_ignored_delegations(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if the signature of a proposal's author is stored.
    pub(crate) fn keeps_author_signatures(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if administrators can allow secret votes after the first proposal.
    pub(crate) fn allows_secret_votes_later(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if a request to a signer ends with its requester's removal, and can be cancelled until it is executed.
    pub(crate) fn ends_requests_to_signers(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if old shares stay until the new ones survive dishonest seats, and if seats keep them under new keys.
    pub(crate) fn keeps_old_shares(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if an invalid share of a threshold signature is kept as evidence.
    pub(crate) fn keeps_invalid_shares(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if a quantum-safe key must sign its own announcement.
    pub(crate) fn proves_post_quantum_keys(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if the ledger remembers a change of a Safe's owners, and refuses a threshold that others reach alone.
    pub(crate) fn guards_safe_owners(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if a signer can require signed requests, can permit forwarding, and can remove a module of its Safe.
    pub(crate) fn has_signer_options(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if the signing key can be replaced in an emergency, and if a planned change can keep it listed.
    #[must_use]
    pub fn tells_key_changes_apart(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if the ledger keeps an index by space.
    pub(crate) fn indexes_spaces(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if spaces can hold meetings, and elections can need a majority.
    #[must_use]
    pub fn has_meetings(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if large electorates share their parts.
    pub(crate) fn shares_electorates(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if the list of deleted drafts also names passages and shared objects. Earlier releases refuse such a list.
    #[must_use]
    pub fn lists_deleted_passages(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if a meeting can put every cancelled item again, and add candidates before a vote.
    #[must_use]
    pub fn puts_items_again(self) -> bool {
        self >= Self::Eight
    }

    #[must_use]
    pub fn has_report_weights(self) -> bool {
        self >= Self::Eight
    }

    /// Returns true if a leader checks the callers of forwarded requests, and records changes of the members.
    #[must_use]
    pub fn doubts_members(self) -> bool {
        self >= Self::Eight
    }

    /// Returns true if all nodes can read files that are compressed with zstd.
    #[must_use]
    pub fn allows_zstd(self) -> bool {
        self >= Self::Seven
    }

    /// Returns true if ethical rules compare values in canonical form.
    pub(crate) fn compares_canonical_values(self) -> bool {
        self >= Self::Two
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.number().fmt(f)
    }
}

//! The cluster's level, which determines the rules and the data formats.
//!
//! Nodes with different versions must produce the same bytes from the same log. Therefore the effect of a log entry
//! never depends on the binary, only on the level. The level is part of the ledger, and only a log entry can raise it
//! ([`Command::RaiseLevel`](crate::Command::RaiseLevel)). The leader adds that entry once all members know the next
//! level. Until then, this version applies all entries, and writes all data, like the release of the present level.
//!
//! Each difference between two levels is declared once: as a row of `levels!` below, or as the level of an operation or a
//! table. `make reference` writes the manual's list from these. Other code asks a row's method, and names no level.

mod forms;
#[cfg(test)]
mod reference;

use std::fmt;

use serde::{Deserialize, Serialize};

#[cfg(test)]
pub(crate) use self::forms::ELECTORATE_IN_ONE_RECORD_MAX;
pub use self::forms::ELECTORATE_MAX;

/// Declares the levels, each with its number, its first release, and its differences from the previous level. Each
/// difference becomes a method that returns true from that level on.
macro_rules! levels {
    ($($level:ident = $number:literal, $release:expr, { $($(#[doc = $about:literal])+ $vis:vis $difference:ident;)* })+) => {
        /// A level. New levels are appended, since the ledger encodes a level by its position.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum Level {
            #[default]
            $($level,)+
        }

        impl Level {
            /// All levels that this version knows.
            pub const ALL: [Self; [$($number),+].len()] = [$(Self::$level),+];

            /// The number that users and other nodes see.
            pub const fn number(self) -> u32 {
                match self { $(Self::$level => $number,)+ }
            }

            $($(
                $(#[doc = $about])+
                $vis const fn $difference(self) -> bool {
                    self.reaches(Self::$level)
                }
            )*)+

            /// Returns the first release with this level, and the lines of text about each difference.
            #[cfg(test)]
            const fn description(self) -> (Option<&'static str>, &'static [&'static [&'static str]]) {
                match self { $(Self::$level => ($release, &[$(&[$($about),+]),*]),)+ }
            }
        }
    };
}

levels! {
    One = 1, Some("0.1.0"), {}
    Two = 2, Some("0.2.0"), {
        /// A proposal can have 1,000,000 electors instead of 100,000. Electorates are stored in parts, and agents also
        /// as summaries. The effects of a closing on its voters are spread over several log entries, and more than 100
        /// suspicious patterns of one kind have one event.
        pub(crate) supports_large_electorates;
        /// An agent with the weight 0 is a guest, which votes only on proposals that name it or its host.
        pub admits_guests;
        /// A token can be for a role, and can have a name or an expiry.
        pub(crate) has_named_tokens;
        /// A document can be an approval, and can name a `space`, groups and a `quorum`.
        pub(crate) has_documents_of_spaces;
        /// An approval that was requested before a restore cannot be used after it.
        pub(crate) ends_approvals_with_a_restore;
        /// The first policies have thresholds of more than one half and of two thirds, instead of 0.501 and 0.667.
        /// Their votes can change, except in emergencies and under the safety presets.
        pub(crate) has_second_policies;
        /// Votes have the tally version 2, whose full result names the winning option.
        pub(crate) has_second_tally_version;
        /// A `policy_update` whose content is `policies` installs all of them.
        pub(crate) installs_several_policies;
        /// A voting method that the author chooses brings its own threshold, if that is higher than the policy's.
        pub(crate) methods_set_thresholds;
        /// A voter's last ballot counts where votes may change, and one that ranks lower than an earlier one is
        /// refused. Two ballots contradict each other only if they have the same `seq`. Before, the highest `seq`
        /// counted, and without `vote_change` any two different ballots cancelled each other.
        pub ranks_ballots;
        /// The method of equal shares is exact instead of rounding to billionths. Of two links with the same support in
        /// the Schulze method, the one with less opposition is stronger.
        pub(crate) counts_exactly;
        /// An agent without a report can vote despite an awareness floor. A proposal on which nobody can vote cannot
        /// open.
        pub(crate) requires_eligible_voters;
        /// The refusal of a ballot says why its voter is not an elector.
        pub(crate) explains_ineligibility;
        /// The limit for a chain of delegations applies to the whole chain, not only from the new delegation on.
        pub(crate) limits_whole_delegation_chains;
        /// An agent that is not an elector passes delegated votes on to its own delegate. Before, they were lost.
        pub(crate) passes_delegated_votes_on;
        /// A signed text can have an array of one string as `aud`, and numbers with more than nine decimals, which are
        /// rounded. Before, they were refused with `level_too_low`.
        pub accepts_common_claims;
        /// A command with figures that nobody can have signed leaves its `seq` unused.
        pub(crate) refuses_unsignable_orders;
        /// A removed agent can no longer change the status of its proposals.
        pub(crate) refuses_steps_of_removed_agents;
        /// With a committee, a policy can name only attested agents.
        pub(crate) requires_attested_agents_in_policies;
        /// Ethical rules compare values in canonical form.
        pub(crate) compares_canonical_values;
        /// A decision that changes the ledger has an audit entry for the change.
        pub(crate) records_executions;
        /// Seats publish checkpoints of the transparency log as signed notes.
        pub publishes_heads;
        /// All events are kept, not only the newest 100,000.
        pub(crate) keeps_events;
        /// Refusals are stored as typed reasons instead of texts.
        pub(crate) stores_typed_refusals;
        /// The tables contain the level, so a node of the first release refuses them.
        pub(crate) stores_its_number;
    }
    Three = 3, Some("0.3.0"), {
        /// The cluster's deciders make the decisions that affect all spaces, instead of all agents of `default`. A key
        /// that somebody else gave to an agent counts for these only after seven days.
        pub has_deciders;
        /// The field `aegis` in a document's `metadata` has the proposal's settings, such as `--opens`, `--every`,
        /// `--hide-results`, `--start-within` and the rule of an approval. Before, it was free text: only `aegis gate`
        /// enforced `--start-within`, and a request could name a rule that it did not follow.
        pub reads_settings;
        /// An approval no longer counts after its approver has left, or has revoked the key that signed it.
        pub(crate) ignores_lapsed_approvals;
        /// A delegation can have an end. Votes that open before the end use it.
        pub ends_delegations;
        /// The reasons of ballots count towards a space's limit of megabytes.
        pub(crate) counts_justification_sizes;
        /// A space at its limit still accepts a member's first ballot of the day on each proposal.
        pub(crate) keeps_room_for_first_ballots;
        /// After a restore, new ballots never get the ids of lost ones.
        pub(crate) skips_ballot_numbers;
        /// Removed guests whose host is removed too are deleted, except the keys that verify their ballots.
        pub(crate) deletes_removed_guests;
        /// The log has only the digest of a large proposal that the leader's ledger has already refused.
        pub shortens_refused_proposals;
    }
    Four = 4, Some("0.3.0"), {
        /// Texts can be erased, also by retention rules, and reasons can be searched. Each vote's reason is stored by
        /// itself, and a salt before it is ignored when reasons are compared.
        pub erases_texts;
    }
    Five = 5, Some("0.3.0"), {
        /// Votes can be secret, if the cluster allows the experiment.
        pub has_secret_votes;
    }
    Six = 6, Some("0.4.0"), {
        /// Nodes compare their tables, and trust a snapshot only if f + 1 seats confirm it. The ledger stores the
        /// statements of foundings. **Before, a dishonest leader could forge the tables of other nodes.**
        pub compares_tables;
        /// The appointment of a committee has the event `committee_founded` and the alarm `committee_replaced`.
        pub announces_foundings;
        /// All seats submit a seat's missing contribution to a secret vote again. Before, a leader could drop it
        /// unnoticed.
        pub forwards_contributions;
        /// Checkpoints can be quantum-safe.
        pub(crate) has_post_quantum_checkpoints;
        /// Signers make threshold signatures, if the cluster allows them. Federations use them.
        pub(crate) has_signers;
        /// A vote can have several seats, a limit of choices, undecided ties, a raised threshold and `--absent`, or be
        /// a standing vote. A recurring vote can keep its local time.
        pub has_counting_settings;
        /// No setting of an author lowers the threshold of a category above `standard`.
        pub protects_thresholds;
        /// A new option cannot contain a colon.
        pub refuses_colons_in_options;
        /// New keys have the events `key_added` and `key_requested`. A ballot with a key that somebody else added
        /// during the vote is shown in the result, keeps the round open until its deadline, and replaces no secret
        /// ballot.
        pub watches_given_keys;
        /// An encrypted ballot that everybody can read is refused.
        pub refuses_readable_ballots;
        /// The refusal of a secret vote with too few electors names secret votes, not the policy.
        pub names_minimum_of_secret_votes;
        /// A space's owners review its appeals, unless the policy names a reviewer there or they appeal themselves.
        pub lets_owners_review;
        /// An approval that was given can be cancelled until it is used. The refusal of a later step says that it was
        /// used.
        pub withdraws_approvals;
        /// An approver who has left the groups of the request's rule cannot answer, and its approval does not count.
        pub requires_approvers_in_groups;
        /// Invitations are recorded, can be revoked, and can give a role.
        pub records_invitations;
        /// A delegation that closes a circle is refused as a circle, not as too long a chain.
        pub(crate) names_delegation_circles;
        /// The record of a round counts the electors who were removed or suspended before they voted.
        pub(crate) records_departed_electors;
        /// An order to erase an agent's texts also erases the reasons for its overrides, with their statements and
        /// documents.
        pub erases_overrides;
        /// A log entry with ballots can have hints, with which nodes verify them in batches. Validators get the hashes
        /// of answered ballots instead of copies.
        pub has_hints;
        /// The consecutive votes of an entry share a row of events. The audit entry covers their leaf hashes instead of
        /// their statements.
        pub(crate) combines_votes;
    }
    Seven = 7, Some("0.5.0"), {
        /// Seats contest a vote that a leader has ended early, or that has run out after a leader backdated it. Before,
        /// they certified it.
        pub contests_short_votes;
        /// The audit entry for ballots also covers the outcome of each. Before, a leader could give two nodes different
        /// counts with the same audit hash.
        pub(crate) audits_ballot_outcomes;
        /// A restore is recorded once, and only in restored tables. Before, a leader could record one that did not
        /// happen.
        pub(crate) marks_restored_tables;
        /// An idempotency key on ballots, or on an entry of the cluster itself, is ignored.
        pub(crate) stores_answers_for_clients_only;
        /// Spaces can hold general meetings, with the event `meeting_called`. Elections can need a majority, and can
        /// have "none of these".
        pub has_meetings;
        /// An elector who loses the right to vote is not awaited, and does not count through a delegate. The
        /// delegations of a removed agent end.
        pub records_departures;
        /// A secret vote records how many delegations it ignores.
        pub(crate) counts_ignored_delegations;
        /// Administrators can allow secret votes after the first proposal too, unless a decision has forbidden them.
        pub(crate) allows_secret_votes_later;
        /// The reason of a hidden vote adds whole thousands of bytes to the size of its space. Before, that size showed
        /// its length.
        pub(crate) rounds_sizes_of_hidden_reasons;
        /// The author's signature of a proposal is stored, so approval rules and signers can require it.
        pub(crate) keeps_author_signatures;
        /// Nothing is signed again for a revoked request or a removed requester. An approved request to a signer can be
        /// cancelled until it is executed.
        pub(crate) ends_requests_to_signers;
        /// An `emergency_action` can replace the signing key at once, and a planned change can keep the old key listed.
        pub tells_key_changes_apart;
        /// A signer can require signed requests, permit port forwarding in SSH certificates, and remove a module of its
        /// Safe.
        pub(crate) has_signer_options;
        /// New shares replace the old ones only after a quorum and f more seats have confirmed them, and a seat keeps
        /// its shares under a new key. Before, one seat could lock a signing key after a change of the committee.
        pub(crate) keeps_old_shares;
        /// An invalid share of a threshold signature is kept as evidence.
        pub(crate) keeps_invalid_shares;
        /// A transaction behind a signed change of a Safe's owners cannot name the old owners. A change of its
        /// threshold cannot let other owners pay alone.
        pub(crate) guards_safe_owners;
        /// A quantum-safe key also signs its own announcement.
        pub(crate) proves_post_quantum_keys;
        /// Ballots and whole spaces can be deleted.
        pub deletes_ballots;
        /// The list of deleted drafts beside the backups also names passages and shared objects. Before, a restore
        /// brought them back, unless `--newer` named a node's folder.
        pub lists_deleted_passages;
        /// The lists of a space use an index, and do not get slower as other spaces grow.
        pub(crate) indexes_spaces;
        /// Large electorates share their parts, instead of being stored for each proposal.
        pub(crate) shares_electorates;
        /// Ballots and audit entries are compressed with zstd instead of LZ4, in the files and in snapshots.
        pub allows_zstd;
    }
    Eight = 8, Some("0.6.0"), {
        /// The leader checks the caller of a forwarded request. The ledger records changes of the nodes, and which
        /// nodes are standbys. A node that cannot read an entry leaves Raft instead of ending its process. **Before,
        /// any node could change the nodes, issue tokens and call itself a standby.**
        pub doubts_members;
        /// A majority of those present is more than half of them. Before, exactly half could be enough.
        pub(crate) needs_more_than_half_of_those_present;
        /// A meeting can put every cancelled item again, and add candidates before the first ballot. A passed amendment
        /// survives the cancellation of its motion, and blocks the other amendments of that wording.
        pub puts_items_again;
        /// Numbers in the labels of a narrowed election are compared with all their digits, not as floats.
        pub(crate) compares_labels_exactly;
        /// A decision can set the weights of the figures in oracles' reports.
        pub has_report_weights;
    }
    Nine = 9, Some("0.7.0"), {
        /// New votes have safeguards: a short period, the author's method and an emergency action need enough
        /// supporters, and accuracy follows the heads. **Before, a few members could decide for all, and remove the others.**
        pub has_safeguards;
        /// A seat counts as present only if its node signs a challenge. Before, the node's word was enough.
        pub proves_seats;
        /// More than 100 electors can join an appeal.
        pub(crate) counts_further_appellants;
        /// A draft expires if its author opens it, but may no longer propose.
        pub(crate) expires_drafts_of_restricted_authors;
        /// An author's open proposals and requests for approval have separate limits.
        pub(crate) limits_approvals_apart;
        /// Each member can have one open proposal, even if its space has reached the limit.
        pub(crate) keeps_room_for_first_proposals;
        /// Agents have a record of right and wrong answers, from which a policy can take voting power. The truth can be given
        /// under any policy and without a consensus, and can be corrected.
        pub has_records;
        /// A meeting can put an item again if too few have voted on it.
        pub(crate) repeats_items_without_quorum;
    }
    Ten = 10, Some("0.8.0"), {
        /// A signed proposal with options must say what a tie means. Before, the order of the ids decided if it did not.
        pub requires_rule_for_ties;
        /// Abstentions oppose the options of a secret vote by `approval`, and those of a meeting that lack "none of these".
        /// Before, a few could elect an option against all others.
        pub(crate) counts_all_opponents;
        /// A decision belongs to its electors until it is final, and no setting of its author takes a voice away.
        /// **Before, one sham appeal ended the time for appeals, and an author could cancel a second vote.**
        pub has_elector_rights;
        /// A proposal gets a verdict when it has ended for good, and appeal windows begin again after a restore or a late certificate.
        pub has_verdicts;
        /// Each space has parameters with versions, and no decision undoes a later one. A proposal that sets `parameters` can have no action.
        pub has_versions;
        /// The cluster has the policies for services, and the genesis document can choose them and name deciders. Changes of the cluster are refused until these can vote.
        pub(crate) has_rules_for_services;
        /// A restore has the event `cluster_restored`, and its time is recorded.
        pub(crate) announces_restores;
        /// A draft of minutes names the one that it replaces, and an owner can end a meeting that has lost its chair.
        pub protects_meetings;
        /// Proposals are indexed by status, outcome, type and author, and events by proposal.
        pub(crate) indexes_proposals;
    }
    Eleven = 11, None, {}
}

impl Level {
    /// The highest level that this version knows. New clusters begin with it.
    pub const LATEST: Self = Self::Eleven;
    /// A cluster below this level serves no clients, and rises at once. The earlier rules remain to replay old logs and to
    /// verify old proofs.
    pub const OLDEST_SERVED: Self = Self::Nine;

    pub const fn is_served(self) -> bool {
        self.reaches(Self::OLDEST_SERVED)
    }

    /// Returns the level with this number. Returns `None` if this version does not know it.
    pub fn from_number(number: u32) -> Option<Self> {
        Self::ALL.into_iter().find(|level| level.number() == number)
    }

    /// Returns the highest known level that a cluster has reached which reports this number.
    pub fn reported(number: u32) -> Self {
        Self::ALL.into_iter().rfind(|level| level.number() <= number).unwrap_or_default()
    }

    /// Returns the level that has introduced a difference, as in `Level::first(Level::has_meetings)`.
    pub fn first(has_difference: fn(Self) -> bool) -> Self {
        Self::ALL.into_iter().find(|level| has_difference(*level)).expect("the newest level has every difference")
    }

    /// Returns true if this level has everything of the level that a command, a table or a text needs.
    pub const fn reaches(self, needed: Self) -> bool {
        self.number() >= needed.number()
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.number().fmt(f)
    }
}

//! Checks the terms of a vote against each other, the electors, the policy and the proposal's document.

use aegis_crypto::Digest;
use serde_json::Value;

use super::{BallotFault, Recount, RecountError, RecountTerms, compare};
use crate::authority::Attested;
use crate::decisions::round_ends;
use crate::documents::{Document, Electorate, ProposalSettings};
use crate::rules::{Policy, TrackRecord};
use crate::secret::check_secret_rules;
use crate::tables::FrozenTerms;
use crate::types::{
    AgentId, Alternative, Category, CountingSettings, Level, PowerSource, Ppb, SETTINGS_TALLY_VERSION,
    TALLY_VERSION_MAX,
};

/// Checks that the terms agree with each other and with the electors.
pub(super) fn check(terms: &RecountTerms, size: usize, power: u128, root: Digest) -> Result<(), RecountError> {
    let frozen = &terms.frozen;
    let (series, round) = (terms.round_of_series, terms.round);
    compare(
        [
            ("tally_version", frozen.tally_version.to_string(), known_tally_version(frozen)),
            (
                "presence of a meeting",
                frozen.meeting.is_some().to_string(),
                frozen.counting.later.meeting.is_some().to_string(),
            ),
            ("round_of_series", series.to_string(), series.clamp(1, round.max(1)).to_string()),
            ("is_second", terms.is_second.to_string(), (terms.is_second && round > 1).to_string()),
            ("electorate_size", frozen.electorate_size.to_string(), size.to_string()),
            ("power_total", frozen.power_total.to_string(), power.to_string()),
            ("electorate_root", frozen.electorate_root.to_string(), root.to_string()),
            ("voting_digest", frozen.voting_digest.to_string(), frozen.binding(terms.proposal_digest).to_string()),
        ],
        terms_differ,
    )
}

pub(super) fn terms_differ(field: &'static str, stated: String, recomputed: String) -> RecountError {
    RecountError::Terms { field, stated, recomputed }
}

/// Returns the version that fits the terms, or a text that says which versions this binary supports.
fn known_tally_version(frozen: &FrozenTerms) -> String {
    let version = frozen.tally_version;
    if version > TALLY_VERSION_MAX {
        return format!("at most {TALLY_VERSION_MAX}: this needs a newer aegis");
    }
    frozen.tally_version_at(Level::of_tally(version)).to_string()
}

impl Document {
    /// Returns the counting settings that apply to a vote with this tally version. The earlier versions ignore them,
    /// since a document from below level 3 can have anything in their place.
    pub fn counting_in(&self, tally_version: u32) -> CountingSettings {
        if tally_version >= SETTINGS_TALLY_VERSION { self.counting() } else { CountingSettings::default() }
    }
}

impl Recount {
    /// Checks that the terms follow from the proposal's document and the policy, and that each elector can be one and
    /// has a possible voting power.
    /// Returns [`RecountError::Terms`] or [`RecountError::Elector`] with the first contradiction.
    pub fn check_opening(&self, document: &Document) -> Result<(), RecountError> {
        let frozen = &self.terms.frozen;
        let level = Level::of_tally(frozen.tally_version);
        let settings =
            ProposalSettings { counting: document.counting_in(frozen.tally_version), ..ProposalSettings::default() };
        let written = |counting: CountingSettings| Value::from(counting.to_json()).to_string();
        let (stated, asked) = (written(frozen.counting), written(settings.counting));
        compare([("settings", stated, asked)], terms_differ)?;
        let of_document = settings.check_counting(document, &frozen.policy, level).map_err(RecountError::Opening)?;
        if frozen.joint_key.is_some() {
            check_secret_rules(&of_document, document, &frozen.policy).map_err(RecountError::Opening)?;
        }
        let is_critical = document.category == Category::Critical;
        let quorum = frozen.quorum_of(document.quorum);
        compare(
            [
                ("method", frozen.method.as_str().to_owned(), of_document.method.as_str().to_owned()),
                ("threshold", frozen.threshold.to_string(), of_document.threshold.to_string()),
                ("power", frozen.power.as_str().to_owned(), of_document.power.as_str().to_owned()),
                ("max_rounds", frozen.max_rounds.to_string(), of_document.max_rounds.to_string()),
                ("critical", frozen.critical.to_string(), is_critical.to_string()),
                ("quorum_required", frozen.quorum_required.to_string(), quorum.to_string()),
                ("options", listed(&frozen.options), listed(&document.options)),
                ("budget", frozen.budget.to_string(), document.budget.to_string()),
            ],
            terms_differ,
        )?;
        self.check_deadline(document)?;
        if document.is_approval() && !frozen.policy.has_same_rules(&Policy::approval()) {
            let policy = (frozen.policy.name.to_string(), "approval".to_owned());
            return compare([("policy", policy.0, policy.1)], terms_differ);
        }
        let voting_rights = self.poll.voting_rights();
        self.electors.iter().try_for_each(|(index, id)| {
            let id: AgentId = id.parse().expect("the list contains only valid ids");
            check_named(document, &id)?;
            let kind = match frozen.joint_key {
                _ if document.is_approval() => Some("an approval"),
                Some(_) => Some("a secret vote"),
                None => None,
            };
            if let Some(kind) = kind.filter(|_| voting_rights.delegates(index)) {
                return Err(RecountError::Elector {
                    elector: id,
                    field: "delegate",
                    stated: "one".to_owned(),
                    given: format!("none, for {kind}"),
                });
            }
            check_power(frozen, &id, voting_rights.power(index), voting_rights.credits(index))
        })
    }

    /// If the document contains a fixed deadline, only the first round shows when voting opened. A meeting's log shows it
    /// for every round.
    fn check_deadline(&self, document: &Document) -> Result<(), RecountError> {
        let frozen = &self.terms.frozen;
        if frozen.meeting.is_some() || (self.terms.round > 1 && document.deadline.is_absolute()) {
            return Ok(());
        }
        let (opened_at, rounds) = (frozen.opened_at, frozen.max_rounds);
        let deadline = round_ends(document, &frozen.policy, rounds, opened_at).map_err(RecountError::Opening)?;
        let deadline = deadline.max(opened_at.plus_ms(frozen.round_ms_min(self.terms.is_second)));
        let (stated, recomputed) = (frozen.deadline.rfc3339(), deadline.rfc3339());
        compare([("deadline", stated, recomputed)], terms_differ)
    }

    /// Returns true if the signed data do not show when voting opened. This is the case if the document contains a
    /// fixed deadline and not a duration.
    pub fn opened_at_any_time(&self, document: &Document) -> bool {
        let is_first_of_many = self.terms.round == 1 && self.terms.frozen.max_rounds > 1;
        document.deadline.is_absolute() && !is_first_of_many
    }

    /// Checks that a voter has the weight that the registrar attests, and that agents of its type can vote.
    /// Returns [`BallotFault::NotAnElector`], [`BallotFault::Weight`] or [`BallotFault::Type`].
    pub fn check_voter(
        &self,
        document: &Document,
        voter: &AgentId,
        attested: &Attested<'_>,
    ) -> Result<(), BallotFault> {
        let Some(index) = self.electors.index_of(voter) else {
            let voter = voter.clone();
            return Err(BallotFault::NotAnElector { voter });
        };
        let credits = self.poll.voting_rights().credits(index);
        let frozen = weight_of(&self.terms.frozen, credits);
        // A guest has the weight 0. It votes like an agent with the weight 1 if the document names it or its host.
        // Other agents can vote only if the document names them or has no list of names.
        let is_guest = attested.weight == "0";
        let is_welcome = match &document.electorate {
            Some(Electorate::Agents(named)) => is_guest || named.contains(voter),
            _ => !is_guest,
        };
        if !is_welcome {
            let voter = voter.clone();
            return Err(BallotFault::NotAnElector { voter });
        }
        if !is_guest && attested.weight != frozen.to_string() {
            return Err(BallotFault::Weight { voter: voter.clone(), attested: attested.weight.clone(), frozen });
        }
        if let Some(Electorate::Filter(filter)) = &document.electorate
            && !filter.allows_type(attested.agent_type)
        {
            return Err(BallotFault::Type { voter: voter.clone(), found: attested.agent_type });
        }
        Ok(())
    }
}

fn listed(options: &[Alternative]) -> String {
    let options = options.iter().map(|option| format!("{} at {}", option.id, option.cost));
    match options.collect::<Vec<_>>().join(", ") {
        none if none.is_empty() => "none".to_owned(),
        listed => listed,
    }
}

fn check_named(document: &Document, elector: &AgentId) -> Result<(), RecountError> {
    match &document.electorate {
        Some(Electorate::Agents(named)) if !named.iter().any(|host| elector.is_of(host)) => {
            let elector = elector.clone();
            Err(RecountError::NotNamed { elector })
        }
        _ => Ok(()),
    }
}

/// Returns the registered weight from which an elector's credits were computed.
fn weight_of(frozen: &FrozenTerms, credits: u32) -> u32 {
    let weight = credits.checked_div(frozen.policy.credits_per_weight);
    weight.unwrap_or(0)
}

fn check_power(frozen: &FrozenTerms, elector: &AgentId, power: Ppb, credits: u32) -> Result<(), RecountError> {
    let weight = weight_of(frozen, credits);
    let cannot = |field, stated: String, given: String| {
        Err(RecountError::Elector { elector: elector.clone(), field, stated, given })
    };
    let per_weight = frozen.policy.credits_per_weight;
    if weight == 0 || weight.saturating_mul(per_weight) != credits {
        let given = format!("{per_weight} for each unit of its weight");
        return cannot("credits", credits.to_string(), given);
    }
    let is_whole = power.0.checked_rem(Ppb::ONE.0) == Some(0);
    let (is_given, given) = match frozen.power {
        PowerSource::Equal => (power == Ppb::ONE, "1".to_owned()),
        PowerSource::Weight => (power == Ppb::whole(weight), weight.to_string()),
        PowerSource::Reputation | PowerSource::Metrics => (power <= Ppb::ONE, "0 to 1".to_owned()),
        PowerSource::Record => (power > Ppb(0) && power <= TrackRecord::POWER_MAX, "above 0, up to 4".to_owned()),
        PowerSource::Stake => (is_whole, "whole units".to_owned()),
    };
    if is_given {
        return Ok(());
    }
    cannot("power", power.to_string(), given)
}

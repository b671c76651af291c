//! Checks a whole proposal before anything changes.

use aegis_crypto::Digest;

use super::{OpeningTerms, check_ethics, voting_ends};
use crate::approvals::check_required_rule;
use crate::documents::{Deadline, Document, ProposalSettings};
use crate::meetings::AdmittedItem;
use crate::memory::{AdmittedForSigner, Ledger, SpaceRecord};
use crate::refusals::{Reason, Refusal};
use crate::rules::Policy;
use crate::tables::{CommandError, ProposalRecord, Transaction};
use crate::tiers::ChangedWindows;
use crate::tiers::demands::{Demand, is_demanded};
use crate::types::{Level, Principal, ProposalNo, Status};

/// A proposal that has passed all checks.
pub(crate) struct PreparedProposal {
    pub(super) record: ProposalRecord,
    /// The terms of the vote. `None` if the proposal stays a draft.
    pub(super) opening: Option<OpeningTerms>,
    /// The proposal's space. `None` for `default`.
    pub(super) space: Option<SpaceRecord>,
    pub(super) settings: ProposalSettings,
    pub(super) windows: ChangedWindows,
    pub(super) for_signer: Option<AdmittedForSigner>,
    /// `None` unless the proposal is for a meeting.
    pub(super) item: Option<AdmittedItem>,
}

impl Ledger {
    /// Checks a proposal against every rule.
    pub(crate) fn prepare(
        &self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        text: &str,
        signature: Option<&str>,
    ) -> Result<PreparedProposal, CommandError> {
        let digest = Digest::of(text);
        let clock = self.core.clock_at(tx.time);
        self.check_author(principal, signature, digest, clock)?;
        let document = Document::parse_at(self.core.level, text)?;
        let settings = if self.core.level.reads_settings() {
            ProposalSettings::read(document.settings.as_deref(), self.core.level)?
        } else {
            ProposalSettings::default()
        };
        let space = self.space_for(principal, &document)?;
        let item = self.admit_item(tx, (principal, signature.is_some()), text, &document, &settings)?;
        let of_category = self.policy_for(&document, document.category).clone();
        let policy = match &item {
            _ if document.is_approval() => Policy::approval(),
            Some(item) => item.rules().applied_to(of_category),
            None => of_category,
        };
        settings.check(&document, &policy, tx.time)?;
        check_ethics(&policy, &document, text, self.core.level)?;
        check_option_ids(&document, self.core.level)?;
        let effect = self.effect_of(tx, &document)?;
        if let Some(space) = space {
            tx.record_space(&space.id);
            self.check_effect_in(tx, space, effect.as_ref())?;
            self.check_proposals_in(space, principal, text.len())?;
        } else {
            self.check_deciders_are_not_awaited(tx, effect.as_ref())?;
        }
        if let Some(effect) = effect.as_ref().filter(|_| self.core.level.has_versions()) {
            self.check_parameter_change(tx, &document, effect)?;
            tx.check_rollback(effect)?;
        }
        if !item.as_ref().is_some_and(|item| item.is_official) {
            self.check_open_proposals(principal, &document, &policy)?;
        }
        let for_signer = self.admit_for_signer(tx, (principal, signature.is_some()), &document, &settings)?;
        self.check_named_electors(&document)?;
        if document.is_approval() {
            self.check_approval(principal, &document)?;
            check_required_rule(tx.before, document.space.as_ref(), &settings)?;
        }
        self.check_rule(tx, principal, &document, &settings)?;
        if let Some(rule) = settings.rule.as_ref().filter(|_| signature.is_none())
            && is_demanded(tx.before, document.space.as_ref(), Demand::SignedRequests, &rule.name)?
        {
            let reason = Reason::UnsignedRequest(rule.name.clone());
            return Err(Refusal::violation("approval_rule", reason).into());
        }
        let no = ProposalNo(self.core.proposals.saturating_add(1));
        let record = ProposalRecord {
            no,
            author: principal.clone(),
            created_at: tx.time,
            digest,
            title: document.title.clone(),
            kind: document.kind,
            category: document.category,
            asked_deadline: match document.deadline {
                Deadline::At(deadline) => Some(deadline),
                Deadline::After(_) | Deadline::Policy => None,
            },
            status: Status::Draft,
            round: 1,
            frozen: None,
            closing_since: None,
            closed: None,
            next_at: settings.opens_at,
            executed_at: None,
            effect,
            supersedes: None,
            earlier_ballots: 0,
            series: 1,
            is_second: false,
            is_verified: false,
            implemented_from: None,
            appeals_from: None,
            given_keys: None,
            passing_since: None,
            signer_use: for_signer.as_ref().map(|it| it.signer_use),
        };
        self.check_keys_survive(tx.before, &record, &settings)?;
        let windows = self.check_tiers(tx, &record, &document, text)?;
        let setting = self.setting_of(tx, &document, &record)?;
        let opening = if document.open {
            let opening = self.freeze(&record, &document, &settings, policy, tx.time, setting)?;
            self.check_removal_can_open(tx, &document, &opening.frozen)?;
            Some(opening)
        } else {
            // Refuse a draft now if it could never open.
            self.check_secret_vote(&settings, &document, &policy)?;
            self.check_threshold(&document, &policy)?;
            document.check_suspension(&settings, self.core.level)?;
            let rules = settings.check_counting(&document, &policy, self.core.level)?;
            let opens_at = settings.opens_at.unwrap_or(tx.time);
            if item.is_none() {
                voting_ends(&document, &policy, rules.max_rounds, opens_at)?;
            }
            settings.check_standing(&document, &policy, &rules, opens_at)?;
            None
        };
        Ok(PreparedProposal { record, opening, space: space.cloned(), settings, windows, for_signer, item })
    }
}

/// Refuses options that voters could not name on the command line, where `a:9` spends credits.
fn check_option_ids(document: &Document, level: Level) -> Result<(), Refusal> {
    let mut ids = document.options.iter().map(|option| &option.id);
    match ids.find(|id| level.refuses_colons_in_options() && id.as_str().contains(':')) {
        Some(id) => Err(Refusal::invalid("options", Reason::ColonInOption(id.clone()))),
        None => Ok(()),
    }
}

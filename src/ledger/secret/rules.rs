//! Which votes can be secret.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::decisions::OpeningRules;
use crate::documents::{AnswerVisibility, Document, ProposalSettings};
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::rules::{KEY_SEATS_MIN, Policy};
use crate::tables::{AfterRestore, CommandResult, Transaction};
use crate::types::{AuthorizedGroup, Category, Level, Method, PowerSource, Ppb};

/// The maximum number of options in a secret vote. An abstention needs another ciphertext.
const OPTIONS_MAX: usize = aegis_crypto::secret::OPTIONS_MAX - 1;
/// An encrypted ballot has five numbers for each option, and two for each choice that a limit allows. With more numbers
/// than this, it might not fit into a [signed statement](crate::STATEMENT_BYTES_MAX).
const BALLOT_NUMBERS_MAX: usize = 122;

input! {
    /// Allow secret votes, whose proofs are not yet reviewed
    ///
    /// No vote becomes secret unless its author asks for that. This is refused if a decision has set the parameter
    /// `experiments.secret_ballots` to false.
    AllowSecretVotes {}
}

impl Operation for AllowSecretVotes {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Five,
        "allow_secret_votes",
        "POST /experiments/secret-ballots",
        AuthorizedGroup::Administrator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::AllowSecretVotes)?;
        if ledger.core.proposals > 0 && !ledger.core.level.allows_secret_votes_later() {
            return Err(Refusal::violation("bootstrap", Reason::SecretNeedsDecision).into());
        }
        if ledger.key_stock.parameter == Some(false) {
            return Err(Refusal::violation("bootstrap", Reason::SecretForbidden).into());
        }
        ledger.key_stock.queue.is_allowed_at_start = true;
        ledger.key_stock.put_queue(tx);
        Ok(Receipt::Done)
    }
}

impl ProposalSettings {
    pub(crate) fn is_secret(&self) -> bool {
        self.results == AnswerVisibility::Secret
    }
}

impl Ledger {
    /// Checks that a vote can be secret, if its author asks for that.
    pub(crate) fn check_secret_vote(
        &self,
        settings: &ProposalSettings,
        document: &Document,
        policy: &Policy,
    ) -> Result<(), Refusal> {
        if !settings.is_secret() {
            return Ok(());
        }
        let rules = OpeningRules::of(policy, document, self.core.level)?;
        let seats = self.committee.as_ref().map_or(0, |committee| committee.seats.len());
        let reason = if !self.key_stock.is_allowed() {
            Some(Reason::SecretNotAllowed)
        } else if seats < usize::from(KEY_SEATS_MIN) {
            Some(Reason::SecretNeedsSeats { min: KEY_SEATS_MIN })
        } else if settings.repeats.is_some() {
            Some(Reason::SecretRecurs)
        } else {
            None
        };
        reason.map_or_else(|| check_secret_rules(&rules, document, policy), refuse)?;
        let is_approval = rules.method == Method::Approval;
        check_limit(
            settings.counting.choose,
            document.options.len(),
            is_approval && self.core.level.counts_all_opponents(),
        )
    }
}

/// Checks that a ballot has room for the proof of its limit of choices.
fn check_limit(choose: Option<u32>, options: usize, proves_abstentions: bool) -> Result<(), Refusal> {
    // The ciphertext for an abstention adds five numbers, and its proof saves two.
    let numbers = options.saturating_mul(5).saturating_add(if proves_abstentions { 3 } else { 0 });
    let max = BALLOT_NUMBERS_MAX.saturating_sub(numbers) / 2;
    let limit = choose.map(|limit| usize::try_from(limit).unwrap_or(usize::MAX));
    if limit.or(proves_abstentions.then_some(options)).is_none_or(|limit| limit <= max) {
        return Ok(());
    }
    let reason = Reason::SecretLimit { options, max };
    Err(Refusal::invalid("metadata.aegis.choose", reason))
}

/// Checks that the outcome of a vote follows from the sums of its ballots alone.
pub(crate) fn check_secret_rules(rules: &OpeningRules, document: &Document, policy: &Policy) -> Result<(), Refusal> {
    let is_counted_in_sums =
        matches!(rules.method, Method::SimpleMajority | Method::SuperMajority | Method::Plurality | Method::Approval);
    let needs_trusted = document.category == Category::Critical && !policy.trusted.is_empty();
    refuse(if !is_counted_in_sums {
        Reason::SecretMethod(rules.method)
    } else if document.options.len() > OPTIONS_MAX {
        let (found, max) = (document.options.len(), OPTIONS_MAX);
        Reason::Options { found, max }
    } else if rules.max_rounds > 1 {
        Reason::SecretRounds
    } else if rules.power != PowerSource::Equal {
        Reason::SecretPower(rules.power)
    } else if needs_trusted || policy.reputation_threshold > Ppb(0) {
        Reason::SecretExclusions
    } else if !policy.abstain_counts_quorum {
        Reason::SecretAbstentions
    } else {
        return Ok(());
    })
}

fn refuse(reason: Reason) -> Result<(), Refusal> {
    Err(Refusal::invalid("metadata.aegis.results", reason))
}

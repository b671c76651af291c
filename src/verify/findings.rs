//! Checks the evidence about ballots, and an arbiter's ruling, as far as signatures prove them.

use std::collections::BTreeSet;

use aegis_answers::bundle::{BundleEvidence, BundleRuling, BundleTerms};
use aegis_crypto::json::{Limits, from_slice_strict};
use aegis_crypto::{Digest, PublicKey, Signatures};
use aegis_ledger::{
    ANALYSER_SCORE_MIN, Act, AgentId, CheckedBallot, CheckedOrder, EXTREME_CONFIDENCE_CHARS_MIN, EvidenceKind, Genesis,
    JUSTIFICATION_CHARS_MIN, Method, OrderAuthor, Ordered, Outcome, Ppb, Recount, SignedBallot, Statement, UnprovenKey,
};

/// The reason why the evidence or a ruling is not valid.
#[derive(Debug, thiserror::Error)]
pub enum FindingFault {
    #[error("the evidence against {agent} is not valid: {why}")]
    Evidence { agent: AgentId, why: String },
    #[error("the arbiter's ruling is not valid: {0}")]
    Ruling(String),
    #[error("an arbiter decided, but the bundle has no ruling")]
    NoRuling,
    #[error("no arbiter decided, but the bundle has a ruling")]
    NotRuled,
    #[error(transparent)]
    Key(#[from] UnprovenKey),
}

/// A ballot, with the facts that evidence about it is checked against.
struct AccusedBallot<'b> {
    ballot: &'b CheckedBallot,
    /// The length of the voter's reason in Unicode scalar values; `None` if the bundle does not contain the reason.
    reason_chars: Option<u64>,
}

impl<'b> AccusedBallot<'b> {
    fn new(ballot: &'b CheckedBallot, reason: Option<&str>) -> Self {
        let chars = |text: &str| u64::try_from(text.chars().count()).unwrap_or(u64::MAX);
        let reason_chars = match (ballot.justification, reason) {
            (None, _) => Some(0),
            (Some(_), reason) => reason.map(chars),
        };
        Self { ballot, reason_chars }
    }

    /// The kinds of evidence that the ballot itself proves under the method `confidence_weighted`.
    fn shows(&self) -> impl Iterator<Item = EvidenceKind> {
        let kinds = [EvidenceKind::ExtremeConfidence, EvidenceKind::ThinJustification];
        kinds.into_iter().filter(|kind| {
            let chars = self.reason_chars;
            let is_short = |least| chars.is_some_and(|chars| chars < least);
            match kind {
                EvidenceKind::ExtremeConfidence => self.is_extreme() && is_short(EXTREME_CONFIDENCE_CHARS_MIN),
                _ => is_short(JUSTIFICATION_CHARS_MIN),
            }
        })
    }

    fn is_extreme(&self) -> bool {
        matches!(self.ballot.confidence, Ppb(0) | Ppb::ONE)
    }
}

/// Checks the evidence of a bundle. Each piece is checked while the ballot that it names is counted, so no ballot has
/// to stay in memory.
pub(crate) struct Findings<'f> {
    genesis: &'f Genesis,
    terms: &'f BundleTerms,
    evidence: &'f [BundleEvidence],
    /// The positions of all pieces, in the order of the ballots that they name.
    by_ballot: Vec<usize>,
    /// The kind and the accused agent of each piece.
    known: BTreeSet<(&'static str, &'f AgentId)>,
    /// The number of pieces that the ballots themselves prove.
    shown: usize,
    /// The first piece that is not valid, with its position.
    fault: Option<(usize, FindingFault)>,
    /// The first ballot that proves something for which the bundle has no piece.
    missing: Option<FindingFault>,
}

impl<'f> Findings<'f> {
    pub(crate) fn new(genesis: &'f Genesis, terms: &'f BundleTerms, evidence: &'f [BundleEvidence]) -> Self {
        let mut by_ballot: Vec<_> = (0..evidence.len()).collect();
        by_ballot.sort_by_key(|place| evidence[*place].ballot);
        let known = evidence.iter().map(|piece| (piece.kind.as_str(), &piece.agent));
        Self { genesis, terms, evidence, by_ballot, known: known.collect(), shown: 0, fault: None, missing: None }
    }

    /// Checks the evidence about a ballot. `counts` is false if a ballot that outranks this one had arrived earlier;
    /// the ledger does not examine such a ballot.
    pub(crate) fn weigh(
        &mut self,
        number: u64,
        ballot: &CheckedBallot,
        reason: Option<&str>,
        counts: bool,
        recount: &Recount,
    ) {
        let accused = AccusedBallot::new(ballot, reason);
        let first = self.by_ballot.partition_point(|place| self.evidence[*place].ballot < number);
        let about_ballot = self.by_ballot[first..].iter().copied();
        let about_ballot = about_ballot.take_while(|place| self.evidence[*place].ballot == number);
        let mut is_named = false;
        for place in about_ballot {
            is_named = true;
            let piece = &self.evidence[place];
            if piece.kind.is_for_review() {
                continue;
            }
            let is_first = |(first, _): &(usize, _)| place < *first;
            match check_piece(self.genesis, self.terms, recount, piece, &accused) {
                Ok(is_shown) => self.shown += usize::from(is_shown),
                Err(fault) if self.fault.as_ref().is_none_or(is_first) => {
                    self.fault = Some((place, fault));
                }
                // Only the first fault is reported.
                Err(_) => {}
            }
        }
        if self.missing.is_none() && (is_named || counts) {
            self.missing = self.find_missing(number, &accused);
        }
    }

    /// Finds evidence that the ballot itself proves, but that the bundle does not contain.
    fn find_missing(&self, number: u64, accused: &AccusedBallot<'_>) -> Option<FindingFault> {
        if self.terms.method != Method::ConfidenceWeighted {
            return None;
        }
        let agent = &accused.ballot.voter;
        let mut kinds = accused.shows().map(EvidenceKind::as_str);
        let kind = kinds.find(|kind| !self.known.contains(&(*kind, agent)))?;
        Some(FindingFault::Evidence {
            agent: agent.clone(),
            why: format!("ballot {number} is a case of {kind}, but the bundle has no such evidence"),
        })
    }

    /// Checks that every piece of evidence is valid and names one of the `ballots` ballots, and that the bundle has all
    /// the evidence that the ballots prove. Returns the number of pieces that the ballots prove. Only the committee
    /// vouches for the others.
    pub(crate) fn finish(self, ballots: u64) -> Result<usize, FindingFault> {
        let mut pieces = self.evidence.iter().enumerate();
        let out_of_range =
            pieces.find(|(_, piece)| !piece.kind.is_for_review() && !(1..=ballots).contains(&piece.ballot));
        let out_of_range = out_of_range.map(|(place, piece)| {
            let why = format!("there is no ballot {}", piece.ballot);
            let agent = piece.agent.clone();
            (place, FindingFault::Evidence { agent, why })
        });
        let faults = self.fault.into_iter().chain(out_of_range);
        let first = faults.min_by_key(|(place, _)| *place);
        match first.map(|(_, fault)| fault).or(self.missing) {
            Some(fault) => Err(fault),
            None => Ok(self.shown),
        }
    }
}

/// Checks a piece of evidence against the ballot that it names. Returns true if the ballot itself proves it.
fn check_piece(
    genesis: &Genesis,
    terms: &BundleTerms,
    recount: &Recount,
    piece: &BundleEvidence,
    accused: &AccusedBallot<'_>,
) -> Result<bool, FindingFault> {
    let fault = |why| FindingFault::Evidence { agent: piece.agent.clone(), why };
    let ballot = accused.ballot;
    if (&ballot.voter, ballot.round) != (&piece.agent, piece.round) {
        let (voter, round) = (&ballot.voter, ballot.round);
        return Err(fault(format!("ballot {} was cast by {voter} in round {round}", piece.ballot)));
    }
    check_exclusion(piece, terms).map_err(fault)?;
    check_figure(piece, accused, terms).map_err(fault)?;
    if piece.kind == EvidenceKind::Equivocation {
        let key = piece.key.as_ref();
        let key = key.ok_or_else(|| fault("the key of the other ballot is missing".to_owned()))?;
        let attested = key.bound().verify_for(&piece.agent, genesis)?;
        check_equivocation(piece, attested.key, ballot, recount).map_err(fault)?;
    } else if piece.key.is_some() {
        return Err(fault("it names a key, but only an equivocation may name one".to_owned()));
    }
    Ok(match piece.kind {
        EvidenceKind::Equivocation | EvidenceKind::ExtremeConfidence => true,
        EvidenceKind::ThinJustification => accused.reason_chars.is_some(),
        _ => false,
    })
}

/// Checks whether the evidence excludes the ballot from the count. It does, unless the voter is trusted or has a good
/// enough reputation.
fn check_exclusion(piece: &BundleEvidence, terms: &BundleTerms) -> Result<(), String> {
    let is_trusted = terms.policy.trusted.contains(&piece.agent);
    let excludes = match piece.kind {
        EvidenceKind::Equivocation => true,
        EvidenceKind::LowReputation => !is_trusted,
        _ if is_trusted => false,
        // Only the ledger knows the voter's reputation at that time.
        _ => piece.excludes,
    };
    if excludes == piece.excludes {
        return Ok(());
    }
    let counts = |excludes| if excludes { "does not count" } else { "counts" };
    Err(format!(
        "by the rules the ballot {}, but the evidence says that it {}",
        counts(excludes),
        counts(piece.excludes)
    ))
}

/// Checks that the measured value justifies this kind of evidence.
fn check_figure(piece: &BundleEvidence, accused: &AccusedBallot<'_>, terms: &BundleTerms) -> Result<(), String> {
    let figure = piece.figure;
    let weighs_confidence = terms.method == Method::ConfidenceWeighted;
    let chars = accused.reason_chars;
    let is_found = match piece.kind {
        EvidenceKind::Equivocation => true,
        EvidenceKind::ExtremeConfidence => {
            weighs_confidence
                && accused.is_extreme()
                && accused.ballot.confidence.0 == figure
                && chars.is_none_or(|chars| chars < EXTREME_CONFIDENCE_CHARS_MIN)
        }
        EvidenceKind::ThinJustification => {
            weighs_confidence && figure < JUSTIFICATION_CHARS_MIN && chars.is_none_or(|chars| chars == figure)
        }
        EvidenceKind::LowReputation => figure < terms.policy.reputation_threshold.0,
        EvidenceKind::Analysed => (ANALYSER_SCORE_MIN.0..=Ppb::ONE.0).contains(&figure),
        kind => kind.is_for_review(),
    };
    if is_found {
        return Ok(());
    }
    let (kind, number) = (piece.kind.as_str(), piece.ballot);
    Err(format!("ballot {number} with the figure {figure} is not a case of {kind}"))
}

/// Checks that a ballot contradicts the other ballot in the evidence, by the rules of the vote.
fn check_equivocation(
    piece: &BundleEvidence,
    key: &PublicKey,
    ballot: &CheckedBallot,
    recount: &Recount,
) -> Result<(), String> {
    let jws = piece.other.as_deref().ok_or("the other ballot is missing")?;
    let signed = SignedBallot::parse(jws).map_err(|error| error.to_string())?;
    signed.verify(key, &Signatures::default()).map_err(|error| error.to_string())?;
    match recount.contradict(ballot, signed.ballot()) {
        Ok(true) => Ok(()),
        Ok(false) => Err("both ballots say the same, or the rules allow one to replace the other".to_owned()),
        Err(fault) => Err(format!("the other ballot: {fault}")),
    }
}

/// Checks that the policy's arbiter has signed the ruling, and that the ruling matches the statement. Returns the
/// arbiter.
pub(crate) fn check_ruling(
    genesis: &Genesis,
    terms: &BundleTerms,
    ruling: Option<&BundleRuling>,
    statement: &Statement,
) -> Result<Option<AgentId>, FindingFault> {
    let (ruling, certified) = match (ruling, statement.ruling) {
        (None, None) => return Ok(None),
        (Some(ruling), Some(certified)) => (ruling, certified),
        (None, Some(_)) => return Err(FindingFault::NoRuling),
        (Some(_), None) => return Err(FindingFault::NotRuled),
    };
    let fault = |why: &dyn ToString| FindingFault::Ruling(why.to_string());
    let found = Digest::of(&ruling.document);
    if found != certified {
        return Err(fault(&format!("its document has the digest {found}, but the certificate says {certified}")));
    }
    let act: Act = from_slice_strict(ruling.document.as_bytes(), Limits::default()).map_err(|error| fault(&error))?;
    let ordered = match &act {
        Act::Rule(rule) => (rule.proposal, rule.approve),
        _ => return Err(fault(&"its document is not a ruling")),
    };
    if ordered != (statement.proposal, statement.outcome == Outcome::Approved) {
        return Err(fault(&"its document is about another decision"));
    }
    let order = CheckedOrder::parse(&ruling.statement).map_err(|error| fault(&error))?;
    let cluster = genesis.cluster_id();
    order.check(cluster, &Ordered::Act(act), statement.closed_at).map_err(|error| fault(&error))?;
    let arbiter = terms.policy.arbiter.clone().filter(|arbiter| {
        let signer = OrderAuthor::Agent(arbiter.clone());
        order.signer == signer
    });
    let arbiter = arbiter.ok_or_else(|| fault(&"the policy's arbiter has not signed it"))?;
    let attested = ruling.key.bound().verify_for(&arbiter, genesis)?;
    order.statement.verify(attested.key).map_err(|error| fault(&error))?;
    Ok(Some(arbiter))
}

//! Reads a decision about a signer, and checks everything that it reads against the certified statement.
//!
//! The ledger, the seats and the API build messages with this code. Only the seats also verify the certificates, and the
//! decisions that have defined the signer.

use aegis_crypto::{Digest, PublicKey};

use super::definition::{Question, SignerDefinition};
use super::format::{Decided, Format, Message, Start};
use super::jwt;
use super::kind::SignatureRequest;
use super::subject::{SignerSubject, signer_definition};
use crate::documents::{Document, NamedSigner};
use crate::refusals::{Reason, Refusal, SignerFault};
use crate::tables::{
    Archive, ArchiveError, ClosingRecord, CommandError, FrozenTerms, ProposalRecord, Record, RoundRecord, SignerRecord,
    Statement, Table, ThresholdSignature, Transaction, key, statement,
};
use crate::types::{Name, Ordinal, ProposalNo, SignatureId, SpaceId};

pub(crate) fn refuse(fault: SignerFault) -> CommandError {
    Refusal::violation("signer", Reason::from(fault)).into()
}

/// Returns a signer, unless it has ended.
pub fn signer(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    name: &Name,
) -> Result<Option<SignerRecord>, ArchiveError> {
    let record = SignerRecord::read(archive, (space, name))?;
    Ok(record.filter(|record| !record.is_ended))
}

/// Returns the signer that a document names, and fails unless the document names its present definition.
pub(crate) fn present_signer(
    archive: &dyn Archive,
    document: &Document,
    named: &NamedSigner,
) -> Result<SignerRecord, CommandError> {
    let record = signer(archive, document.space.as_ref(), &named.name)?;
    let record = record.ok_or_else(|| refuse(SignerFault::Unknown(named.name.clone())))?;
    if named.definition != Some(record.defined_by) {
        let (signer, newest) = (record.name, record.defined_by);
        return Err(refuse(SignerFault::Outdated { signer, newest }));
    }
    Ok(record)
}

/// A certified decision about a signer.
pub(crate) struct SignerDecision {
    pub(crate) named: NamedSigner,
    pub(crate) subject: SignerSubject,
    /// The definition that the document names. `None` if it creates the signer.
    pub(crate) definition: Option<SignerDefinition>,
    pub(crate) decided: Decided,
    /// The numbers of votes that the signer needs, and that the proposal has.
    votes: (u64, u64),
}

pub(super) fn last_closing(record: &ProposalRecord) -> Result<Ordinal, Refusal> {
    let (proposal, closed) = (record.no, record.closed.as_ref());
    let closing = closed.map(|closed| closed.ordinal);
    closing.ok_or(Refusal::NotCertified { proposal })
}

impl SignerDecision {
    /// Reads the decision in a proposal's last closing.
    pub(super) fn of(tx: &Transaction<'_>, record: &ProposalRecord) -> Result<Self, CommandError> {
        let archive = tx.with_changes();
        Self::read(&archive, recorded_statement(&archive, record.no, last_closing(record)?)?)
    }

    pub(crate) fn read(archive: &dyn Archive, statement: Statement) -> Result<Self, CommandError> {
        let no = statement.proposal;
        let mismatch = || refuse(SignerFault::Uncertified(no));
        let text = archive.get(Table::Documents, &key::proposal(no))?;
        let text = text.filter(|text| Digest::of(text) == statement.proposal_digest);
        let text = text.ok_or_else(|| refuse(SignerFault::Erased(no)))?;
        let document = Document::parse(str::from_utf8(&text).map_err(|_| mismatch())?)?;
        let (named, subject) = SignerSubject::of(&document)?.ok_or_else(mismatch)?;
        let definition = match named.definition {
            None => None,
            Some(before) if before >= no => return Err(mismatch()),
            Some(before) => {
                let definition = signer_definition(archive, before)?;
                Some(definition.ok_or_else(|| refuse(SignerFault::Erased(before)))?)
            }
        };
        let checked = subject.check(&document, definition.as_ref())?;

        let terms = certified_terms(archive, &statement)?;
        let closing = ClosingRecord::read(archive, statement.ordinal)?;
        let (view, closing) = (Transaction::reading(archive), closing.ok_or_else(mismatch)?);
        let result = view.full_result(statement.ordinal, &closing, terms.as_ref())?;
        let voters = result.voters().ok().filter(|_| result.digest() == statement.result);
        let (all, in_favour) = voters.ok_or_else(mismatch)?;
        let found = match checked.question {
            Question::Outcome => all,
            Question::Creation | Question::Consent => in_favour,
        };
        let votes = (checked.need, found);
        Ok(Self {
            decided: Decided {
                signer: named.name.clone(),
                has_support: found >= checked.need,
                statement,
                document,
                terms,
                result,
            },
            named,
            subject,
            definition,
            votes,
        })
    }

    /// Fails unless the proposal is approved, and has as many votes as the signer needs.
    pub(crate) fn check_approved(&self) -> Result<(), CommandError> {
        let (need, found) = self.votes;
        if self.decided.is_approved() { Ok(()) } else { Err(refuse(SignerFault::NoSupport { need, found })) }
    }

    /// Returns the rules for the request, or fails if the proposal is no request.
    pub(crate) fn format(&self) -> Result<Box<dyn Format + '_>, CommandError> {
        let (definition, request) = self.request().ok_or_else(|| self.nothing_to_sign())?;
        Ok(definition.kind.format(request)?)
    }

    pub(crate) fn start(&self) -> Result<Start, CommandError> {
        Ok(if self.decided.statement.is_decisive() { self.format()?.start(&self.decided) } else { Start::Never })
    }

    pub(crate) fn has_owner_keys(&self) -> bool {
        let definition = self.definition.as_ref();
        definition.is_some_and(|it| it.kind.has_owner_keys())
    }

    pub(crate) fn nothing_to_sign(&self) -> CommandError {
        refuse(SignerFault::NothingToSign {
            proposal: self.decided.statement.proposal,
            signer: self.named.name.clone(),
        })
    }

    fn request(&self) -> Option<(&SignerDefinition, &SignatureRequest)> {
        match &self.subject {
            SignerSubject::Sign(request) => Some((self.definition.as_ref()?, request)),
            SignerSubject::DefineSigner(_) | SignerSubject::EndSigner { .. } => None,
        }
    }
}

/// Returns the terms of the round that a statement is about, or `None` if voting never opened.
fn certified_terms(archive: &dyn Archive, statement: &Statement) -> Result<Option<FrozenTerms>, CommandError> {
    let (no, Some(voting)) = (statement.proposal, &statement.voting) else {
        return Ok(None);
    };
    let frozen = ProposalRecord::read(archive, no)?.and_then(|it| it.frozen);
    let round = RoundRecord::read(archive, (no, statement.round))?;
    let terms = frozen.zip(round).map(|(frozen, round)| FrozenTerms {
        opened_at: round.opened_at,
        deadline: round.deadline,
        joint_key: round.joint_key,
        voting_digest: round.voting_digest,
        ..frozen
    });
    match terms.filter(|terms| terms.binding(statement.proposal_digest) == voting.digest) {
        None => Err(refuse(SignerFault::Uncertified(no))),
        terms => Ok(terms),
    }
}

/// Returns the certified statement about a closing of a proposal, without verifying the certificate again.
pub(crate) fn recorded_statement(
    archive: &dyn Archive,
    proposal: ProposalNo,
    closing: Ordinal,
) -> Result<Statement, CommandError> {
    let statement = statement::certified(archive, closing)?;
    Ok(statement.ok_or(Refusal::NotCertified { proposal })?)
}

/// The source of the message of a signature.
pub(crate) enum Signable {
    /// The built-in signer signs a statement.
    Statement(Box<Statement>),
    Request(Box<SignerDecision>),
}

impl Signable {
    /// Fails unless the statement is a reason to sign.
    pub(crate) fn read(archive: &dyn Archive, id: SignatureId, statement: Statement) -> Result<Self, CommandError> {
        if statement.proposal != id.proposal {
            return Err(refuse(SignerFault::Uncertified(id.proposal)));
        }
        if id.is_built_in {
            return Ok(Self::Statement(Box::new(statement)));
        }
        let decision = SignerDecision::read(archive, statement)?;
        match decision.start()? {
            Start::Never => Err(decision.nothing_to_sign()),
            Start::Execute | Start::Certificate => Ok(Self::Request(Box::new(decision))),
        }
    }

    pub(crate) fn recorded(archive: &dyn Archive, id: SignatureId, closing: Ordinal) -> Result<Self, CommandError> {
        let statement = recorded_statement(archive, id.proposal, closing)?;
        Self::read(archive, id, statement)
    }

    pub(crate) fn message(&self, key: Option<&PublicKey>) -> Result<Message, CommandError> {
        match (self, key) {
            (Self::Request(decision), _) => Ok(decision.format()?.message(&decision.decided, key)?),
            (Self::Statement(statement), Some(key)) => {
                let input = jwt::statement_input(statement, key);
                Ok(Message::Joint(input.into_bytes()))
            }
            (Self::Statement(_), None) => Err(refuse(SignerFault::OtherKind)),
        }
    }

    pub(crate) fn render(&self, signature: &ThresholdSignature) -> Result<String, CommandError> {
        match (self, signature.joint()) {
            (Self::Request(decision), _) => Ok(decision.format()?.render(&decision.decided, signature)?),
            (Self::Statement(statement), Some((key, signature))) => {
                let input = jwt::statement_input(statement, key);
                Ok(jwt::token(&input, &signature))
            }
            (Self::Statement(_), None) => Err(refuse(SignerFault::OtherKind)),
        }
    }
}

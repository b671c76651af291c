//! The documents of proposals about signers.
//!
//! They are ordinary approvals or decisions, so released verifiers count them. `metadata.aegis.signer` names the signer.
//! The subject is `content.action` in an approval, and `content` in a decision.

use std::collections::BTreeMap;

use aegis_crypto::{Digest, JsonLimits, from_slice_strict};
use serde::{Deserialize, Serialize};
use serde_json::json;
use serde_json::value::{RawValue, to_raw_value};

use super::ballot::BallotRequest;
use super::definition::{Question, SignerDefinition, count};
use super::kind::SignatureRequest;
use super::level_six;
use crate::documents::{Approval, Document, NamedSigner, ProposalSettings, read_document};
use crate::federation::BodyVote;
use crate::refusals::{Refusal, SignerFault};
use crate::tables::{Archive, ArchiveError};
use crate::types::{AgentId, Level, Principal, ProposalNo, Ratio};

/// The subject of a proposal about a signer.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum SignerSubject {
    /// Creates the signer, or replaces its definition.
    DefineSigner(SignerDefinition),
    EndSigner {},
    Sign(SignatureRequest),
}

impl SignerSubject {
    /// Reads the signer and the subject of a document. Returns `None` if the document names no signer.
    /// Fails if the subject is invalid, or was erased.
    pub fn of(document: &Document) -> Result<Option<(NamedSigner, Self)>, Refusal> {
        Self::at(Level::LATEST, document)
    }

    /// Like [`Self::of`], but with the rules of one level, which may not know all fields.
    pub(super) fn at(level: Level, document: &Document) -> Result<Option<(NamedSigner, Self)>, Refusal> {
        let settings = ProposalSettings::read(document.settings.as_deref(), Level::LATEST);
        let Some(named) = settings.ok().and_then(|settings| settings.signer) else {
            return Ok(None);
        };
        let read = |field, text: &str| {
            if !level.has_signer_options() {
                let known = from_slice_strict::<level_six::SignerSubject>(text.as_bytes(), JsonLimits::default());
                known.map_err(|error| Refusal::invalid(field, error))?;
            }
            let subject = from_slice_strict(text.as_bytes(), JsonLimits::default());
            subject.map_err(|error| Refusal::invalid(field, error))
        };
        let subject = if document.is_approval() {
            read("content.action", Approval::read(&document.content)?.action.get())
        } else {
            // The content of a body's vote also has the fields of the parent's proposal.
            match BodyVote::named_in(&document.content) {
                Some(vote) => Ok(Self::Sign(SignatureRequest::Ballot(BallotRequest::Vote(vote.into())))),
                None => read("content", &document.content),
            }
        };
        Ok(Some((named, subject?)))
    }

    /// Checks the subject and the terms of its document against the signer's present definition, which is `None` if
    /// the signer is created. These checks need no ledger, so each seat repeats them.
    pub(super) fn check<'a>(
        &self,
        document: &'a Document,
        present: Option<&SignerDefinition>,
    ) -> Result<CheckedTerms<'a>, Refusal> {
        let (definition, question) = match (self, present) {
            (Self::DefineSigner(new), None) => (new, Question::Creation),
            (_, None) => {
                let field = "metadata.aegis.signer";
                return Err(Refusal::invalid(field, SignerFault::NoDefinition));
            }
            (Self::Sign(request), Some(present)) => {
                let format = present.kind.format(request)?;
                format.check(document)?;
                if format.reports_outcome() { (present, Question::Outcome) } else { (present, Question::Consent) }
            }
            (_, Some(present)) => (present, Question::Consent),
        };
        if let Self::DefineSigner(new) = self {
            new.check()?;
            if new.kind.name() != definition.kind.name() {
                return Err(Refusal::invalid("kind", SignerFault::OtherKind));
            }
        }
        let settings = ProposalSettings::read(document.settings.as_deref(), Level::LATEST)?;
        let asked = definition.check_terms(document, &settings, question)?;
        let need = definition.votes_needed(question, asked.len());
        Ok(CheckedTerms { asked, need, question })
    }
}

pub(super) struct CheckedTerms<'a> {
    pub(super) asked: &'a [AgentId],
    pub(super) need: u64,
    pub(super) question: Question,
}

/// Reads the definition in the document of a proposal that has created or changed a signer.
pub fn signer_definition(archive: &dyn Archive, no: ProposalNo) -> Result<Option<SignerDefinition>, ArchiveError> {
    Ok(match SignerSubject::of(&read_document(archive, no)?) {
        Ok(Some((_, SignerSubject::DefineSigner(definition)))) => Some(definition),
        _ => None,
    })
}

/// Builds the document of a proposal about a signer.
pub struct SignerProposal<'a> {
    pub signer: NamedSigner,
    /// The signer's present definition, or the first one if the proposal creates it.
    pub definition: &'a SignerDefinition,
    /// Those of its people who can vote.
    pub voters: &'a [AgentId],
    pub requester: &'a Principal,
    /// The digest of the requester's secret for this run. Only approvals have it.
    pub run_sha256: Digest,
    pub subject: &'a SignerSubject,
}

impl SignerProposal<'_> {
    /// Returns the fields that the signer determines. The caller adds at least `title` and `description`.
    /// Fails if too few people can vote.
    pub fn fields(&self) -> Result<BTreeMap<String, Box<RawValue>>, Refusal> {
        let is_approval = self.definition.category.is_none();
        let is_requester = |id: &AgentId| *self.requester == Principal::Agent(id.clone());
        let voters = self.voters.iter();
        let asked: Vec<_> = voters.filter(|id| !(is_approval && is_requester(id))).collect();
        let question = match self.signer.definition {
            None => Question::Creation,
            Some(_) => Question::Consent,
        };
        let need = self.definition.votes_needed(question, asked.len());
        let found = count(asked.len());
        let too_few = |_| Refusal::invalid("electorate", SignerFault::TooFewVoters { need, found });
        let quorum = Ratio::new(need, found).map_err(too_few)?;
        let mut fields = vec![
            ("electorate", raw(&asked)),
            ("metadata", raw(&json!({"aegis": {"signer": self.signer}}))),
            ("open", raw(&true)),
        ];
        fields.extend(match self.definition.category {
            Some(category) => {
                [("type", raw(&"decision")), ("category", raw(&category)), ("content", raw(self.subject))]
            }
            None => [("type", raw(&"approval")), ("quorum", raw(&quorum)), ("content", self.approval())],
        });
        let owned = |(name, value): (&str, _)| (name.to_owned(), value);
        Ok(fields.into_iter().map(owned).collect())
    }

    fn approval(&self) -> Box<RawValue> {
        raw(&BTreeMap::from([
            ("action", raw(self.subject)),
            ("requester", raw(&self.requester.to_string())),
            ("run_sha256", raw(&self.run_sha256)),
        ]))
    }
}

fn raw(value: &impl Serialize) -> Box<RawValue> {
    to_raw_value(value).expect("a document has only fields that JSON writes")
}

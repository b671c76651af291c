//! The checks that a seat makes before it uses a secret.
//!
//! A lying leader can send a node a snapshot with any tables. It could put a single ballot in the place of the sum, or
//! its own keys in the place of the other seats' announcements. A seat therefore believes only signatures: its secret is
//! stored under an id that names the committee, and everything else must be signed by this committee or by a later one
//! that it has certified.

use std::collections::BTreeMap;

use aegis_crypto::merkle::Frontier;
use aegis_crypto::secret::{Ciphertexts, Deal, KeyRecord, KeySetup};
use aegis_crypto::{Certificate, Committee, Digest, Signatures};

use crate::documents::CheckedBallot;
use crate::rules::SECRET_BALLOTS_MIN;
use crate::secret::SealedSum;
use crate::tables::{
    Archive, ArchiveError, BallotRecord, CommitteeRecord, FrozenTerms, JointKeyRecord, ProposalRecord, Record,
    Statement, Table, TrustRoot, epochs, key,
};
use crate::types::{JointKeyStep, Ordinal, Outcome, VoteId};

/// Reads a joint key from tables that may be forged.
pub(super) struct KeyVerifier<'a> {
    pub(super) archive: &'a dyn Archive,
    pub(super) trust: &'a TrustRoot,
    pub(super) joint_key: &'a JointKeyRecord,
    /// The sums that the seat has computed in its own recounts.
    pub(super) sums: &'a [SealedSum],
}

impl KeyVerifier<'_> {
    /// Returns the value, or the error for tables that no honest ledger has.
    pub(super) fn require<T>(&self, value: Option<T>, what: &str) -> Result<T, ArchiveError> {
        value.ok_or_else(|| ArchiveError {
            reason: format!(
                "joint key {} has no valid {what}; the tables are damaged, or a snapshot of the leader was forged",
                self.joint_key.id.number
            ),
        })
    }

    fn stored_committee(&self, epoch: u64) -> Result<CommitteeRecord, ArchiveError> {
        let record = epochs::committee(self.archive, self.trust, epoch)?;
        self.require(record, "committee")
    }

    /// Returns the committee of an epoch, after following the certificates from the committee that has made the key.
    pub(super) fn committee(&self, epoch: u64) -> Result<Committee, ArchiveError> {
        let first_epoch = self.joint_key.first_epoch();
        let first = self.stored_committee(first_epoch)?.committee().ok();
        let first = first.filter(|it| it.digest() == self.joint_key.id.committee);
        let mut committee = self.require(first.filter(|_| first_epoch <= epoch), "committee")?;
        while committee.epoch() < epoch {
            let next = self.stored_committee(committee.epoch().saturating_add(1))?;
            let decided = Ordinal(next.since.0.saturating_sub(1));
            let named = self.certified(decided, |_| Ok(committee))?.next_committee;
            let is_named = named.is_some_and(|it| (it.epoch, &it.seats) == (next.epoch, &next.seats));
            let next = next.committee().ok().filter(|_| is_named);
            committee = self.require(next, "change of the committee")?;
        }
        Ok(committee)
    }

    /// Returns the certified statement about a closing. `committee` returns the committee of an epoch.
    fn certified(
        &self,
        ordinal: Ordinal,
        committee: impl FnOnce(u64) -> Result<Committee, ArchiveError>,
    ) -> Result<Statement, ArchiveError> {
        let envelope = self.archive.get(Table::Certificates, &key::number(ordinal.0))?;
        let unverified = envelope.and_then(|envelope| Certificate::parse(&envelope).ok());
        let unverified = self.require(unverified, "certificate")?;
        let committee = committee(unverified.epoch())?;
        let certificate = unverified.verify(&committee).ok();
        let statement = certificate.and_then(|it| Statement::parse(it.statement()).ok());
        let statement = statement.filter(|it| it.cluster == self.trust.cluster_id);
        self.require(statement, "certificate")
    }

    /// Returns the setup, if the seats have signed their announcements and only a quorum of them can decrypt.
    pub(super) fn setup(&self) -> Result<KeySetup, ArchiveError> {
        let JointKeyRecord { id, threshold, .. } = self.joint_key;
        let committee = self.committee(id.epoch)?;
        let mut announcements = self.joint_key.announcements.iter();
        let are_signed = announcements.all(|(seat, (announcement, signature))| {
            let digest = JointKeyStep::Announce(announcement.clone()).digest(id, *seat);
            let verifies = |key| signature.verify(key, &digest, &Signatures::default());
            committee.key(*seat).is_some_and(|key| verifies(key).is_ok())
        });
        let is_valid = are_signed && *threshold == committee.seats().quorum();
        let setup = self.joint_key.setup().filter(|_| is_valid);
        self.require(setup, "announcements")
    }

    /// Returns the deals and their sum, if the dealers have committed themselves to them.
    pub(super) fn deals(&self, setup: &KeySetup) -> Result<(Vec<Deal>, KeyRecord), ArchiveError> {
        let deals: Vec<Deal> = self.joint_key.deals.values().cloned().collect();
        let are_valid = deals.iter().all(|deal| deal.check(setup).is_ok());
        let record = are_valid.then(|| KeyRecord::from_deals(setup, &deals).ok());
        Ok((deals, self.require(record.flatten(), "deals")?))
    }

    /// Returns the sum of the ballots that the committee has sealed for this key, and the context of its decryption.
    /// Fails if there are too few voters to hide a choice, whatever quorum the tables name.
    pub(super) fn sealed_sum(
        &self,
        proposal: &ProposalRecord,
        sealed: Ordinal,
        shares: &KeyRecord,
    ) -> Result<(Ciphertexts, Digest), ArchiveError> {
        let statement = self.certified(sealed, |epoch| self.committee(epoch))?;
        let certified = statement.voting.as_ref().map(|voting| voting.digest);
        let frozen = proposal.frozen.as_ref().filter(|frozen| {
            statement.outcome == Outcome::Sealed
                && frozen.joint_key == Some(shares.key())
                && certified == Some(frozen.binding(statement.proposal_digest))
        });
        let frozen = self.require(frozen, "sealed round")?;
        let is_certified = |sealed: &SealedSum| sealed.ballots_root == statement.ballots_root;
        let sealed = match self.sums.iter().find(|sealed| is_certified(sealed)) {
            Some(counted) => counted.clone(),
            None => self.add_up(proposal, frozen)?,
        };
        let sealed = self.require(Some(sealed).filter(is_certified), "ballots")?;
        let voters = u64::try_from(sealed.voters).unwrap_or(u64::MAX);
        let sum = self.require((voters >= SECRET_BALLOTS_MIN).then_some(sealed.sum), "quorum")?;
        Ok((sum, Digest::of(statement.to_canonical())))
    }

    /// Adds up the last ballot of each voter. The validators have verified these ballots before they certified their
    /// root, so their signatures and proofs are not verified again.
    fn add_up(&self, proposal: &ProposalRecord, frozen: &FrozenTerms) -> Result<SealedSum, ArchiveError> {
        let parse = |record: &BallotRecord| {
            let ballot = self.require(CheckedBallot::parse(&record.jws).ok(), "ballot")?;
            let ciphertexts = self.require(frozen.ciphertexts(&ballot.said).ok(), "ballot")?;
            Ok::<_, ArchiveError>((ballot.voter, ciphertexts))
        };
        let form = self.require(frozen.ballot_form(), "sealed round")?;
        let mut sum = Ciphertexts::zero(form.options.len());
        let (mut tree, mut counted) = (Frontier::default(), BTreeMap::new());
        let first = key::vote(VoteId { proposal: proposal.no, number: proposal.earlier_ballots.saturating_add(1) });
        let end = key::after_prefix(&key::proposal(proposal.no));
        BallotRecord::each(self.archive, &first, end.as_deref(), |row_key, record| {
            let (voter, ciphertexts) = parse(&record)?;
            tree.push_leaf(record.jws.as_bytes());
            self.require(sum.add(&ciphertexts).ok(), "ballot")?;
            if let Some(replaced) = counted.insert(voter, row_key.to_vec()) {
                let replaced = BallotRecord::read_row(self.archive, &replaced)?;
                let (_, ciphertexts) = parse(&self.require(replaced, "ballot")?)?;
                self.require(sum.remove(&ciphertexts).ok(), "ballot")?;
            }
            Ok(())
        })?;
        Ok(SealedSum { ballots_root: tree.root(), voters: counted.len(), sum })
    }
}

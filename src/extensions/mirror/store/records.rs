//! What a mirror stores about closings and proposals. New fields need `#[serde(default)]`.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::Time;
use aegis_answers::results::Decision;
use aegis_crypto::Digest;
use aegis_ledger::Statement;
use aegis_web::ProvenResult;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// The title of a closing without a text, as on a node.
pub(crate) const NO_TITLE: &str = "(erased)";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct StoredClosing {
    /// The item of the source's list. After a recount, its title and its votes are the proven ones.
    pub(crate) listed: Decision,
    /// `None` if the source served only a later closing of the same round.
    pub(crate) certificate: Option<StoredCertificate>,
    pub(crate) content: ClosingContent,
}

/// A verified certificate.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct StoredCertificate {
    pub(crate) envelope: String,
    pub(crate) statement: Statement,
}

/// What a mirror has of a closing beside its certificate.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ClosingContent {
    /// The bundle is not fetched yet.
    Waiting,
    Recounted(Box<StoredBundle>),
    /// The bundle is asked for again whenever the whole list is read.
    Missing(MissingBundle),
    /// A later closing of the same round has replaced this one, so nodes serve its bundle no more.
    Superseded,
    /// The source lists the closing no more, for example because its space has become private.
    Withdrawn,
    Erased,
    /// The mirror's operator has removed the text.
    Forgotten,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct StoredBundle {
    pub(crate) result: ProvenResult,
    /// The position in the file at which the committees and the checkpoint begin, which the mirror has added.
    pub(crate) tail_at: u64,
    pub(crate) has_checkpoint: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum MissingBundle {
    TooLarge {
        bytes_max: u64,
    },
    DiskFull,
    /// The source is a mirror that does not serve it.
    Withheld,
    /// The source's bundle does not prove the certified result.
    Invalid {
        reason: String,
    },
}

impl StoredClosing {
    /// Whether an item of a list, also of another incarnation, is about this closing.
    pub(crate) fn is(&self, listed: &Decision) -> bool {
        let identity = |it: &Decision| {
            let place = (it.ordinal, it.index, it.closed_at);
            (it.proposal_id, it.round, place)
        };
        identity(&self.listed) == identity(listed)
    }

    /// The item of this mirror's own list.
    pub(crate) fn published(self) -> Decision {
        let unproved: &[&str] = match (&self.content, self.statement()) {
            (ClosingContent::Recounted(_), _) => &[],
            (_, Some(_)) => &["title", "votes"],
            (_, None) => &["proposal_id", "title", "outcome", "round", "closed_at", "index", "votes"],
        };
        let outcome = self.statement().map(|it| it.outcome.into());
        Decision {
            outcome: outcome.unwrap_or(self.listed.outcome),
            unproved: unproved.iter().map(ToString::to_string).collect(),
            ..self.listed
        }
    }

    pub(crate) fn statement(&self) -> Option<&Statement> {
        Some(&self.certificate.as_ref()?.statement)
    }
}

impl ClosingContent {
    /// Whether the text is gone for good.
    pub(crate) const fn is_removed(&self) -> bool {
        matches!(self, Self::Erased | Self::Forgotten)
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct MirroredProposal {
    /// The ordinals of the proposal's closings.
    pub(crate) closings: BTreeSet<u64>,
    /// The orders to erase the proposal that are waiting: the number of each, and when it is due.
    pub(crate) erasures_due: BTreeMap<u64, Time>,
    pub(crate) is_erased: bool,
}

impl MirroredProposal {
    /// Whether the cluster may have erased the text by now. The mirror then hides it, without waiting for the cluster.
    pub(crate) fn is_erasure_due(&self, now: Timestamp) -> bool {
        let mut due = self.erasures_due.values();
        self.is_erased || due.any(|due| due.timestamp() <= now)
    }
}

/// A proposal whose verdict the mirror lacks.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct WantedVerdict {
    /// The earliest time of the verdict.
    pub(crate) since: Timestamp,
    /// When the mirror asks for it next.
    pub(crate) next: Timestamp,
}

/// How far a mirror has followed an incarnation.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct SyncPosition {
    /// The certificates that decided later committees.
    pub(crate) committee_changes: Vec<String>,
    /// The checkpoint of the stored tree.
    pub(crate) checkpoint: Option<String>,
    pub(crate) cosigned: Option<CosignedHead>,
    /// Whether the whole list of decisions has been read.
    pub(crate) is_filled: bool,
    /// Every closing up to this ordinal that the source has listed is stored.
    pub(crate) listed_through: u64,
    /// The first closing that the source has listed without a certificate.
    pub(crate) uncertified_from: Option<u64>,
    /// Whether the source calls that closing certified, or a later one.
    #[serde(default)]
    pub(crate) is_held_back: bool,
    /// The time of the last reading of the whole list, and the digest of the sources at that time.
    #[serde(default)]
    pub(crate) reread: Option<(Timestamp, Digest)>,
    /// The number of decisions that a mirror among the sources has seen the restore lose.
    #[serde(default)]
    pub(crate) lost_at_source: u64,
    /// Every order to erase texts up to this number has been read.
    pub(crate) erasures_read_through: u64,
    /// Every order up to this number has ended, so it is not read again.
    pub(crate) erasures_ended_through: u64,
    /// The log index of the source at the last complete sync, and when that was.
    pub(crate) index: u64,
    pub(crate) synced_at: Option<Timestamp>,
    /// The URL at which people reach the cluster.
    pub(crate) cluster_url: Option<String>,
}

/// The cluster's checkpoint for other tools.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct CosignedHead {
    /// The note as the cluster has signed it.
    pub(crate) note: String,
    /// The line of the mirror's own cosignature. It is not served once the mirror knows of a fork.
    pub(crate) own_line: String,
    pub(crate) size: u64,
    pub(crate) epoch: u64,
    pub(crate) signed_at: Timestamp,
}

/// The numbers of closings, by what a mirror has of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ClosingCounts {
    pub recounted: u64,
    pub waiting: u64,
    pub erased: u64,
    pub forgotten: u64,
    pub superseded: u64,
    /// The bundle is over the limit, or the disk was full.
    pub too_large: u64,
    /// The source is a mirror that does not serve the bundle.
    pub withheld: u64,
    /// The source's bundle does not prove the certified result.
    pub invalid: u64,
    /// The source does not list them, or not with a certificate.
    pub not_public: u64,
}

impl ClosingCounts {
    pub(crate) const fn of(&mut self, content: &ClosingContent) -> &mut u64 {
        match content {
            ClosingContent::Waiting => &mut self.waiting,
            ClosingContent::Recounted(_) => &mut self.recounted,
            ClosingContent::Missing(MissingBundle::TooLarge { .. } | MissingBundle::DiskFull) => &mut self.too_large,
            ClosingContent::Missing(MissingBundle::Withheld) => &mut self.withheld,
            ClosingContent::Missing(MissingBundle::Invalid { .. }) => &mut self.invalid,
            ClosingContent::Superseded => &mut self.superseded,
            ClosingContent::Withdrawn => &mut self.not_public,
            ClosingContent::Erased => &mut self.erased,
            ClosingContent::Forgotten => &mut self.forgotten,
        }
    }

    /// Each number with the name of its field.
    pub(crate) const fn named(&self) -> [(&'static str, u64); 9] {
        [
            ("recounted", self.recounted),
            ("waiting", self.waiting),
            ("erased", self.erased),
            ("forgotten", self.forgotten),
            ("superseded", self.superseded),
            ("too_large", self.too_large),
            ("withheld", self.withheld),
            ("invalid", self.invalid),
            ("not_public", self.not_public),
        ]
    }

    pub fn total(&self) -> u64 {
        self.named().into_iter().fold(0, |sum, (_, count)| sum.saturating_add(count))
    }
}

impl std::fmt::Display for ClosingCounts {
    /// Writes a text like `212 closings; 180 recounted, 2 erased, 30 not public`.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.total() {
            1 => f.write_str("1 closing")?,
            total => write!(f, "{total} closings")?,
        }
        let counts = self.named().into_iter().filter(|(_, count)| *count > 0);
        for (place, (name, count)) in counts.enumerate() {
            let separator = if place == 0 { ';' } else { ',' };
            write!(f, "{separator} {count} {}", name.replace('_', " "))?;
        }
        Ok(())
    }
}

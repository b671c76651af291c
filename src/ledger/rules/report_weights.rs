//! The weights with which the five figures of an oracle's report make an agent's power.

use serde::{Deserialize, Serialize};

use crate::types::{Ppb, decimal};

/// The field of a `configuration_change` that sets the weights.
pub(crate) const REPORT_WEIGHTS_FIELD: &str = "report_weights";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReportWeights {
    #[serde(with = "decimal")]
    pub phi: Ppb,
    #[serde(with = "decimal")]
    pub coherence: Ppb,
    #[serde(with = "decimal")]
    pub stability: Ppb,
    #[serde(with = "decimal")]
    pub divergence: Ppb,
    #[serde(with = "decimal")]
    pub consciousness_level: Ppb,
}

impl Default for ReportWeights {
    fn default() -> Self {
        Self {
            phi: Ppb(250_000_000),
            coherence: Ppb(250_000_000),
            stability: Ppb(200_000_000),
            divergence: Ppb(150_000_000),
            consciousness_level: Ppb(150_000_000),
        }
    }
}

impl ReportWeights {
    pub(crate) fn sum(&self) -> Ppb {
        let all = [self.phi, self.coherence, self.stability, self.divergence, self.consciousness_level];
        Ppb(all.iter().fold(0, |sum, it| it.0.saturating_add(sum)))
    }
}

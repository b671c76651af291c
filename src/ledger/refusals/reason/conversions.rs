//! Makes reasons from other errors.

use aegis_crypto::{CertificateError, JsonError};

use super::Reason;
use crate::refusals::{FormatFault, SignerFault, StandingFault, TierFault};
use crate::types::Ppb;

impl Reason {
    /// A number that is not between 0 and 1.
    pub(crate) const fn outside_unit(found: Ppb) -> Self {
        Self::Outside { found, least: Ppb(0), most: Ppb::ONE }
    }
}

impl From<JsonError> for Reason {
    fn from(error: JsonError) -> Self {
        Self::Json(Box::new(error))
    }
}

impl From<TierFault> for Reason {
    fn from(fault: TierFault) -> Self {
        Self::Tier(Box::new(fault))
    }
}

impl From<FormatFault> for Reason {
    fn from(fault: FormatFault) -> Self {
        Self::Format(Box::new(fault))
    }
}

impl From<SignerFault> for Reason {
    fn from(fault: SignerFault) -> Self {
        Self::Signer(Box::new(fault))
    }
}

impl From<StandingFault> for Reason {
    fn from(fault: StandingFault) -> Self {
        Self::StandingVote(fault)
    }
}

impl From<CertificateError> for Reason {
    fn from(error: CertificateError) -> Self {
        Self::Certificate(Box::new(error))
    }
}

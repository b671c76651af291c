//! SHA-256 with the faster of two libraries.
//!
//! `sha2` uses the processor's SHA instructions, and allocates nothing. Intel's servers before Ice Lake lack them, and
//! there the assembly of AWS-LC needs about a third less time (ADR 37).

use aws_lc_rs::digest::{Context, SHA256};
use sha2::Digest as _;

#[derive(Clone)]
pub(crate) enum Sha256 {
    Sha2(sha2::Sha256),
    AwsLc(Context),
}

impl Sha256 {
    pub(crate) fn new() -> Self {
        if lacks_sha_instructions() { Self::AwsLc(Context::new(&SHA256)) } else { Self::Sha2(sha2::Sha256::new()) }
    }

    pub(crate) fn chain(mut self, bytes: &[u8]) -> Self {
        match &mut self {
            Self::Sha2(hasher) => hasher.update(bytes),
            Self::AwsLc(context) => context.update(bytes),
        }
        self
    }

    pub(crate) fn finish(self) -> [u8; 32] {
        match self {
            Self::Sha2(hasher) => hasher.finalize().into(),
            Self::AwsLc(context) => {
                let bytes = context.finish().as_ref().try_into();
                bytes.expect("a SHA-256 digest has 32 bytes")
            }
        }
    }
}

fn lacks_sha_instructions() -> bool {
    cfg_select! {
        target_arch = "x86_64" => !is_x86_feature_detected!("sha"),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn both_libraries_give_the_same_digest(parts in vec(vec(any::<u8>(), 0..200), 0..5)) {
            let expected: [u8; 32] = sha2::Sha256::digest(parts.concat()).into();
            for empty in [Sha256::Sha2(sha2::Sha256::new()), Sha256::AwsLc(Context::new(&SHA256))] {
                let hasher = parts.iter().fold(empty, |hasher, part| hasher.chain(part));
                prop_assert_eq!(hasher.clone().finish(), expected);
                prop_assert_eq!(hasher.finish(), expected);
            }
        }
    }
}

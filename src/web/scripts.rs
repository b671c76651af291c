//! The scripts of the pages.
//!
//! Each page has one entry module in `scripts/entries`. `make bundles` lets esbuild join it with the modules that it
//! imports from `scripts/` and `clients/js`. The results are checked in as `bundles/`, so that a build does not need Node.

use std::sync::LazyLock;

use aegis_crypto::Digest;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

/// The script of a page. Its file in `scripts/entries` says what it does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Script {
    Acting,
    Discussing,
    Drafting,
    Inviting,
    Joining,
    KeyReminders,
    Keys,
    Look,
    Mail,
    Meeting,
    Picking,
    Proposing,
    Reading,
    RecoveryCode,
    Stepping,
    Verifying,
    Voting,
    Writing,
}

/// A script, ready to be part of a page.
#[derive(Debug)]
pub(crate) struct Bundle {
    pub(crate) text: &'static str,
    pub(crate) hash: String,
}

macro_rules! bundle {
    ($file:literal) => {{
        static BUNDLE: LazyLock<Bundle> = LazyLock::new(|| {
            let text = include_str!($file);
            Bundle {
                text,
                hash: hash(text),
            }
        });
        &BUNDLE
    }};
}

impl Script {
    pub(crate) fn bundle(self) -> &'static Bundle {
        match self {
            Self::Acting => bundle!("bundles/acting.js"),
            Self::Discussing => bundle!("bundles/discussing.js"),
            Self::Drafting => bundle!("bundles/drafting.js"),
            Self::Inviting => bundle!("bundles/inviting.js"),
            Self::Joining => bundle!("bundles/joining.js"),
            Self::KeyReminders => bundle!("bundles/key-reminders.js"),
            Self::Keys => bundle!("bundles/keys.js"),
            Self::Look => bundle!("bundles/look.js"),
            Self::Mail => bundle!("bundles/mail.js"),
            Self::Meeting => bundle!("bundles/meeting.js"),
            Self::Picking => bundle!("bundles/picking.js"),
            Self::Proposing => bundle!("bundles/proposing.js"),
            Self::Reading => bundle!("bundles/reading.js"),
            Self::RecoveryCode => bundle!("bundles/recovery-code.js"),
            Self::Stepping => bundle!("bundles/stepping.js"),
            Self::Verifying => bundle!("bundles/verifying.js"),
            Self::Voting => bundle!("bundles/voting.js"),
            Self::Writing => bundle!("bundles/writing.js"),
        }
    }
}

/// The hash of a text as a content security policy contains it.
pub(crate) fn hash(text: &str) -> String {
    STANDARD.encode(Digest::of(text))
}

#[cfg(test)]
mod tests {
    #[test]
    fn browsers_that_type_at_the_same_time_lose_nothing() {
        let test = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../tests/clients/pages/typing.mjs"
        );
        let status = std::process::Command::new("node").arg(test).status();
        assert!(status.unwrap().success());
    }
}

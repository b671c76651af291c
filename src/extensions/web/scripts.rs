//! The scripts of the pages.
//!
//! Each page has one entry module in `scripts/entries`. `make bundles` lets esbuild join it with the modules that it
//! imports from `scripts/` and `clients/js`. The results are checked in as `bundles/`, so that a build does not need Node.
//! A page gets the messages that its script names, in its own language.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_language::Language;
use aegis_locks::Mutex;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

/// The script of a page. Its file in `scripts/entries` says what it does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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
    pub(crate) text: String,
    pub(crate) hash: String,
}

impl Script {
    pub(crate) fn bundle(self, language: Language) -> Arc<Bundle> {
        static BUNDLES: Mutex<BTreeMap<(Script, Language), Arc<Bundle>>> = Mutex::new(BTreeMap::new());
        let mut bundles = BUNDLES.lock();
        let bundle = bundles.entry((self, language)).or_insert_with(|| {
            let messages = language.script_messages(self.code().split(['"', '\'']));
            let text = format!("const MESSAGES={messages};{}", self.code());
            Arc::new(Bundle { hash: hash(&text), text })
        });
        Arc::clone(bundle)
    }

    const fn code(self) -> &'static str {
        match self {
            Self::Acting => include_str!("bundles/acting.js"),
            Self::Discussing => include_str!("bundles/discussing.js"),
            Self::Drafting => include_str!("bundles/drafting.js"),
            Self::Inviting => include_str!("bundles/inviting.js"),
            Self::Joining => include_str!("bundles/joining.js"),
            Self::KeyReminders => include_str!("bundles/key-reminders.js"),
            Self::Keys => include_str!("bundles/keys.js"),
            Self::Look => include_str!("bundles/look.js"),
            Self::Mail => include_str!("bundles/mail.js"),
            Self::Meeting => include_str!("bundles/meeting.js"),
            Self::Picking => include_str!("bundles/picking.js"),
            Self::Proposing => include_str!("bundles/proposing.js"),
            Self::Reading => include_str!("bundles/reading.js"),
            Self::RecoveryCode => include_str!("bundles/recovery-code.js"),
            Self::Stepping => include_str!("bundles/stepping.js"),
            Self::Verifying => include_str!("bundles/verifying.js"),
            Self::Voting => include_str!("bundles/voting.js"),
            Self::Writing => include_str!("bundles/writing.js"),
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
        aegis_testkit::needs!("node");
        let test = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/clients/pages/typing.mjs");
        let status = std::process::Command::new("node").arg(test).status();
        assert!(status.unwrap().success());
    }
}

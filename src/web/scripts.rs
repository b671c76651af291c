//! The scripts of the pages.
//!
//! They are ES modules in `scripts/` and `clients/js`, which a type checker can read. Since a page loads no script file,
//! the modules that it needs are joined to one here: imports and comments are left out, and so is the word `export`.
//! All modules share one scope then, so their top-level names must differ. A module whose functions a page never calls can
//! be left out, like `verifying.js` where nothing is verified, and so are the methods of the client that it never
//! calls. Tests run each script in a browser.

use std::sync::LazyLock;

use aegis_crypto::Digest;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

/// The script of a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Script {
    /// Shows times in the reader's time zone, renews the read pass, and refreshes the parts that change.
    Reading,
    /// Signs and sends a ballot.
    Voting,
    /// Encrypts, signs and sends a ballot in a secret vote.
    SecretVoting,
    /// Verifies the certificate of a decision.
    Verifying,
    /// Creates a key and joins the cluster.
    Joining,
    /// Manages the keys of this browser.
    Keys,
    /// Keeps what is typed into the form for a proposal.
    Writing,
    /// Makes a recovery code.
    RecoveryCode,
    /// Tells a member about keys that need their attention.
    KeyReminders,
    /// Signs and sends a proposal.
    Proposing,
    /// Cancels or opens a proposal, appeals, decides an appeal, or reports on a decision.
    Stepping,
    /// Signs and sends governance commands.
    Acting,
    /// Signs the look of a space, and scales its logo down.
    Look,
    /// Searches for people while their names are typed.
    Picking,
    /// Invites people, and creates replacement links.
    Inviting,
    /// Enters, confirms and deletes a mail address.
    Mail,
    /// Edits a draft together with others.
    Drafting,
    /// Starts a draft, chooses its editors, keeps copies, and comments on a proposal.
    Discussing,
}

/// A module, ready to be part of a page.
#[derive(Debug)]
pub(crate) struct Module {
    pub(crate) text: String,
    pub(crate) hash: String,
}

macro_rules! sources {
    ($($file:literal),+) => { [$(include_str!($file)),+] };
}

/// The modules that all pages have.
const SHARED: [&str; 9] = sources![
    "../../clients/js/errors.js",
    "../../clients/js/signing.js",
    "scripts/identity.js",
    "scripts/pass.js",
    "scripts/reading.js",
    "scripts/locale.js",
    "scripts/following.js",
    "scripts/printing.js",
    "scripts/sharing.js"
];

/// The modules that the pages about keys have.
const KEY_MODULES: [&str; 5] = sources![
    "scripts/browser.js",
    "scripts/controls.js",
    "scripts/devices.js",
    "scripts/people.js",
    "scripts/registrar.js"
];

/// The modules that send changes with the draft pass.
const DRAFT_MODULES: [&str; 2] = sources!["scripts/draftpass.js", "scripts/changing.js"];

impl Script {
    pub(crate) fn module(self) -> &'static Module {
        static READING: LazyLock<Module> = LazyLock::new(|| join(&[]));
        static VOTING: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "../../clients/js/client.js",
                "scripts/sending.js",
                "scripts/markdown.js",
                "scripts/shown.js",
                "scripts/ranking.js",
                "scripts/voting.js"
            ])
        });
        static SECRET_VOTING: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "../../clients/js/ristretto.js",
                "../../clients/js/verifying.js",
                "../../clients/js/secret.js",
                "scripts/challenge.js",
                "../../clients/js/client.js",
                "scripts/sending.js",
                "scripts/markdown.js",
                "scripts/shown.js",
                "scripts/ranking.js",
                "scripts/voting.js"
            ])
        });
        static VERIFYING: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "../../clients/js/verifying.js",
                "../../clients/js/client.js",
                "scripts/markdown.js",
                "scripts/shown.js",
                "scripts/proof.js"
            ])
        });
        static JOINING: LazyLock<Module> = LazyLock::new(|| {
            with_key_modules(&sources![
                "scripts/preflight.js",
                "scripts/recovery.js",
                "scripts/joining.js"
            ])
        });
        static KEYS: LazyLock<Module> = LazyLock::new(|| {
            with_key_modules(&sources![
                "../../clients/js/client.js",
                "scripts/sending.js",
                "scripts/acting.js",
                "scripts/keys.js"
            ])
        });
        static WRITING: LazyLock<Module> = LazyLock::new(|| {
            with_draft_modules(&sources![
                "../../clients/js/zones.js",
                "scripts/picker.js",
                "scripts/draftforms.js",
                "scripts/writing.js"
            ])
        });
        static STEPPING: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "../../clients/js/client.js",
                "scripts/sending.js",
                "scripts/stepping.js"
            ])
        });
        static RECOVERY_CODE: LazyLock<Module> =
            LazyLock::new(|| with_key_modules(&sources!["scripts/recovery.js", "scripts/code.js"]));
        static KEY_REMINDERS: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "scripts/registrar.js",
                "scripts/reminders.js",
                "scripts/mailhint.js"
            ])
        });
        static PROPOSING: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "../../clients/js/client.js",
                "scripts/sending.js",
                "scripts/markdown.js",
                "scripts/shown.js",
                "../../clients/js/zones.js",
                "scripts/settings.js",
                "scripts/writing.js",
                "scripts/draftpass.js",
                "scripts/submitting.js",
                "scripts/proposing.js"
            ])
        });
        static ACTING: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "../../clients/js/client.js",
                "scripts/sending.js",
                "scripts/acting.js"
            ])
        });
        static LOOK: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "../../clients/js/client.js",
                "scripts/sending.js",
                "scripts/acting.js",
                "scripts/look.js"
            ])
        });
        static PICKING: LazyLock<Module> = LazyLock::new(|| join(&sources!["scripts/picker.js"]));
        static INVITING: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "scripts/controls.js",
                "scripts/registrar.js",
                "scripts/invitations.js",
                "scripts/inviting.js"
            ])
        });
        static MAIL: LazyLock<Module> = LazyLock::new(|| {
            join(&sources![
                "scripts/controls.js",
                "scripts/registrar.js",
                "scripts/mail.js"
            ])
        });
        static DRAFTING: LazyLock<Module> = LazyLock::new(|| {
            with_draft_modules(&sources![
                "scripts/unsent.js",
                "scripts/comments.js",
                "scripts/rescued.js",
                "scripts/sharedtext.js",
                "scripts/draftsession.js",
                "scripts/editor.js"
            ])
        });
        static DISCUSSING: LazyLock<Module> = LazyLock::new(|| {
            with_draft_modules(&sources![
                "scripts/picker.js",
                "scripts/unsent.js",
                "scripts/comments.js",
                "scripts/draftforms.js"
            ])
        });
        match self {
            Self::Reading => &READING,
            Self::Voting => &VOTING,
            Self::SecretVoting => &SECRET_VOTING,
            Self::Verifying => &VERIFYING,
            Self::Joining => &JOINING,
            Self::Keys => &KEYS,
            Self::Writing => &WRITING,
            Self::RecoveryCode => &RECOVERY_CODE,
            Self::KeyReminders => &KEY_REMINDERS,
            Self::Proposing => &PROPOSING,
            Self::Stepping => &STEPPING,
            Self::Acting => &ACTING,
            Self::Look => &LOOK,
            Self::Picking => &PICKING,
            Self::Inviting => &INVITING,
            Self::Mail => &MAIL,
            Self::Drafting => &DRAFTING,
            Self::Discussing => &DISCUSSING,
        }
    }
}

fn with_key_modules(more: &[&str]) -> Module {
    join(&[&KEY_MODULES, more].concat())
}

fn with_draft_modules(more: &[&str]) -> Module {
    join(&[&DRAFT_MODULES, more].concat())
}

fn join(more: &[&str]) -> Module {
    let sources = SHARED.iter().chain(more);
    let others = sources.clone().filter(|source| !is_client(source));
    let callers: String = others.copied().collect();
    let shortened = |source: &&str| match is_client(source) {
        true => without_imports(&without_unused_methods(source, &callers)),
        false => without_imports(source),
    };
    let text: String = sources.map(shortened).collect();
    Module {
        hash: hash(&text),
        text,
    }
}

fn is_client(source: &str) -> bool {
    source.contains("export class Client {")
}

/// Removes the asynchronous methods of a class that neither its other methods nor `callers` call.
fn without_unused_methods(class: &str, callers: &str) -> String {
    const START: &str = "\n  async ";
    const END: &str = "\n  }\n";
    let unused_method = |source: &str| {
        source.match_indices(START).find_map(|(start, _)| {
            let (before, method) = source.split_at(start);
            let (name, _) = method.strip_prefix(START)?.split_once('(')?;
            let (_, after) = method.split_once(END)?;
            let call = format!(".{name}(");
            let is_used = [callers, before, after]
                .iter()
                .any(|text| text.contains(&call));
            (!is_used).then(|| format!("{before}\n{after}"))
        })
    };
    let mut source = class.to_owned();
    while let Some(shorter) = unused_method(&source) {
        source = shorter;
    }
    source
}

/// Removes imports, comments, types, indentation and needless line breaks from a module.
fn without_imports(source: &str) -> String {
    let mut text = String::with_capacity(source.len());
    let mut is_comment = false;
    for line in source.lines() {
        let line = line.trim();
        // A type can also stand in a comment before a value, on the same line.
        is_comment |= line.starts_with("/**") && (line.ends_with("*/") || !line.contains("*/"));
        let is_left_out =
            is_comment || line.is_empty() || line.starts_with("//") || line.starts_with("import ");
        if !is_left_out {
            push_without_types(&mut text, line.strip_prefix("export ").unwrap_or(line));
            if !line.ends_with([';', ',', '{']) || line.contains("//") {
                text.push('\n');
            }
        }
        is_comment &= !line.ends_with("*/");
    }
    text
}

fn push_without_types(text: &mut String, mut line: &str) {
    while let Some((before, comment)) = line.split_once("/** @type ")
        && let Some((_, after)) = comment.split_once("*/ ")
    {
        text.push_str(before);
        line = after;
    }
    text.push_str(line);
}

/// The hash of a text as a content security policy contains it.
pub(crate) fn hash(text: &str) -> String {
    STANDARD.encode(Digest::of(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_and_comments_are_left_out() {
        let source = "// About\nimport { a } from './a.js';\n\n/**\n * @param {string} b\n */\n\
                      export function f(b) {\n  return a(b);\n}\n/** @type {number} */\nconst c =\n  /** @type {any} */ (1);\n";
        assert_eq!(
            without_imports(source),
            "function f(b) {return a(b);}\nconst c =\n(1);"
        );
    }

    #[test]
    fn methods_that_nothing_calls_are_left_out() {
        let method = |name, body| format!("  async {name}() {{\n    {body};\n  }}\n");
        let class = |methods: &[String]| format!("class Client {{\n{}}}\n", methods.concat());
        let used = [method("vote", "this.#sign()"), method("#sign", "sign()")];
        let unused = [method("#ask", "ask()"), method("seal", "this.#ask()")];
        assert_eq!(
            without_unused_methods(&class(&[unused, used.clone()].concat()), "client.vote()"),
            class(&used)
        );
    }

    #[test]
    fn browsers_that_type_at_the_same_time_lose_nothing() {
        let test = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../tests/clients/pages/typing.mjs"
        );
        let status = std::process::Command::new("node").arg(test).status();
        assert!(status.unwrap().success());
    }

    /// The end of a script in a text would end the script of the page.
    #[test]
    fn no_script_contains_its_own_end() {
        for script in [
            Script::Reading,
            Script::Voting,
            Script::SecretVoting,
            Script::Verifying,
            Script::Joining,
            Script::Keys,
            Script::Writing,
            Script::RecoveryCode,
            Script::KeyReminders,
            Script::Proposing,
            Script::Stepping,
            Script::Acting,
            Script::Look,
            Script::Picking,
            Script::Inviting,
            Script::Mail,
            Script::Drafting,
            Script::Discussing,
        ] {
            let module = script.module();
            assert!(!module.text.contains("</script"), "{script:?}");
            let max = match script {
                // Only secret votes need the arithmetic for encryption.
                Script::SecretVoting => 72_000,
                _ => 55_000,
            };
            assert!(module.text.len() < max, "{script:?}: {}", module.text.len());
        }
    }
}

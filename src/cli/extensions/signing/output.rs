//! Writes a finished signature, and says how long it is of use.

use std::fs;
use std::path::Path;

use aegis_answers::signers::SignatureAnswer;
use aegis_client::Answer;
use aegis_explain::time::local;
use aegis_ledger::SignatureRequest;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use jiff::Timestamp;
use serde_json::Value;
use serde_json::value::RawValue;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

/// Writes the signature to `out`, or prints it. The built-in signer has no request.
pub(super) fn write(
    context: &mut Context<'_>,
    request: Option<&SignatureRequest>,
    signature: &Answer<SignatureAnswer>,
    out: Option<&Path>,
) -> Result<(), Failure> {
    let output = signature.output.as_deref().unwrap_or_default();
    let lifetime = request.and_then(|request| end_of_lifetime(request, output));
    let has_expired = lifetime.is_some_and(|(_, until)| until <= Timestamp::now());
    let file = out.filter(|out| *out != Path::new("-"));
    match file {
        Some(file) if has_expired && file.is_file() => {
            context.console.note(format_args!("kept {}, which may still be valid", file.display()));
        }
        Some(file) => {
            let unable = format!("cannot write {}", file.display());
            let written = fs::write(file, format!("{output}\n")).map_err(Failure::context(unable));
            let id = signature.proposal;
            written
                .map_err(|failure| failure.advise(format_args!("print it with: aegis signer request --resume {id}")))?;
            context.console.note(format_args!("wrote {}", file.display()));
        }
        None => {}
    }
    match (lifetime, request) {
        (Some((what, until)), _) if has_expired => {
            context.console.warn(format_args!("the {what} has expired at {}; ask again", local(until)));
        }
        (Some((what, until)), _) => context.console.note(format_args!("the {what} is valid until {}", local(until))),
        (None, Some(SignatureRequest::Safe(safe))) => context.console.note(format_args!(
            "anybody can send this data to {} on the chain {}, once the Safe has reached the nonce {}",
            safe.wallet.address, safe.wallet.chain_id, safe.nonce
        )),
        (None, _) => {}
    }
    if file.is_some() {
        return context.console.json_answer(&signature.raw);
    }
    let text: String = output.lines().map(|line| plain(line) + "\n").collect();
    context.console.deliver(&signature.raw.read::<&RawValue>()?, text)
}

/// Returns the name of an output that expires, and the time at which it does.
fn end_of_lifetime(request: &SignatureRequest, output: &str) -> Option<(&'static str, Timestamp)> {
    let (what, until_s) = match request {
        SignatureRequest::Ssh(ssh) => ("certificate", ssh.public_key.certified_until_s(output)?),
        SignatureRequest::Jwt(_) => {
            let claims = URL_SAFE_NO_PAD.decode(output.split('.').nth(1)?).ok()?;
            ("token", serde_json::from_slice::<Value>(&claims).ok()?["exp"].as_u64()?)
        }
        _ => return None,
    };
    Some((what, Timestamp::from_second(until_s.try_into().ok()?).ok()?))
}

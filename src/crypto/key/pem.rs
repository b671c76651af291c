//! Finds a key in a PEM file, as openssl does: other text, other blocks and white space do not matter.

use ed25519::pkcs8::spki::der::pem::Base64Decoder;
use zeroize::Zeroizing;

/// Decodes the first unencrypted block whose label has this end.
pub(super) fn block(file: &[u8], label: &str) -> Option<Zeroizing<Vec<u8>>> {
    let begins = |part: &[u8]| {
        part.starts_with(b"BEGIN ") && part.ends_with(label.as_bytes()) && !part.starts_with(b"BEGIN ENC")
    };
    let parts = file.split(|byte| *byte == b'-').filter(|part| !part.is_empty());
    let body = parts.skip_while(|part| !begins(part)).nth(1)?;
    // The buffers have their full size from the start, since a growing one would leave copies of the key in memory.
    let [mut base64, mut der] = [(); 2].map(|()| Zeroizing::new(Vec::with_capacity(body.len())));
    base64.extend(body.iter().filter(|byte| byte.is_ascii_graphic()));
    Base64Decoder::new(&base64).ok()?.decode_to_end(&mut der).ok()?;
    Some(der)
}

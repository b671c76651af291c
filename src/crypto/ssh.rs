//! OpenSSH's user certificates (`PROTOCOL.certkeys`) and signatures of files (`PROTOCOL.sshsig`), signed with Ed25519.
//!
//! Each format has two functions: one returns the message to sign, and the other wraps a signature of that message. So
//! the signature can come from a key that no single machine has.

use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use thiserror::Error;

use crate::digest::Digest;
use crate::json;
use crate::key::{PublicKey, SIGNATURE_LEN};

const ED25519: &str = "ssh-ed25519";
/// The types of keys that can be certified, each with the number of fields that follow the type's name.
const KEY_TYPES: [(&str, usize); 7] = [
    (ED25519, 1),
    ("ssh-rsa", 2),
    ("ecdsa-sha2-nistp256", 2),
    ("ecdsa-sha2-nistp384", 2),
    ("ecdsa-sha2-nistp521", 2),
    ("sk-ssh-ed25519@openssh.com", 2),
    ("sk-ecdsa-sha2-nistp256@openssh.com", 3),
];
/// OpenSSH's largest keys, RSA with 16,384 bits, are shorter than this in base64.
const KEY_TEXT_LEN_MAX: usize = 3_000;
const USER_CERTIFICATE: u32 = 1;
const SIGNATURE_MAGIC: &[u8] = b"SSHSIG";
const SIGNATURE_VERSION: u32 = 1;
const ARMOR_WIDTH: usize = 70;

/// A public key in OpenSSH's format. Its text is a line of a `.pub` file, without the comment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SshKey {
    key_type: &'static str,
    /// The encoded fields after the type. A certificate contains them without a length, so their number must be exact:
    /// a further field would be read as the certificate's serial number, logins and times.
    fields: Vec<u8>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum ParseSshKeyError {
    #[error(
        "an SSH public key is one line that begins with the type of an Ed25519, ECDSA or RSA key, like ssh-ed25519"
    )]
    Type,
    #[error("the SSH public key is damaged")]
    Damaged,
}

impl SshKey {
    /// Returns the fingerprint that `ssh-keygen -l` prints.
    pub fn fingerprint(&self) -> String {
        format!("SHA256:{}", STANDARD_NO_PAD.encode(Digest::of(self.blob())))
    }

    /// Returns when a certificate expires, in seconds since 1970, or `None` if it is not a certificate of this key. It
    /// does not verify the signature.
    pub fn certified_until_s(&self, certificate: &str) -> Option<u64> {
        let blob = STANDARD.decode(certificate.split(' ').nth(1)?).ok()?;
        let rest = skip_strings(&blob, 2)?.strip_prefix(self.fields.as_slice())?;
        let (_serial_and_type, rest) = rest.split_first_chunk::<12>()?;
        let (_valid_after, rest) = skip_strings(rest, 2)?.split_first_chunk::<8>()?;
        rest.first_chunk().copied().map(u64::from_be_bytes)
    }

    fn blob(&self) -> Vec<u8> {
        Wire::default().string(self.key_type).raw(&self.fields).0
    }

    fn certificate_type(&self) -> String {
        let name = self.key_type.trim_end_matches("@openssh.com");
        format!("{name}-cert-v01@openssh.com")
    }
}

impl From<&PublicKey> for SshKey {
    fn from(key: &PublicKey) -> Self {
        Self { key_type: ED25519, fields: Wire::default().string(key.to_bytes()).0 }
    }
}

impl FromStr for SshKey {
    type Err = ParseSshKeyError;

    fn from_str(line: &str) -> Result<Self, ParseSshKeyError> {
        let line = Some(line.trim()).filter(|line| !line.contains('\n'));
        let mut words = line.unwrap_or_default().split_ascii_whitespace();
        let name = words.next();
        let known = KEY_TYPES.into_iter().find(|(it, _)| Some(*it) == name);
        let (key_type, count) = known.ok_or(ParseSshKeyError::Type)?;
        let text = words.next().filter(|text| text.len() <= KEY_TEXT_LEN_MAX);
        let blob = text.and_then(|text| STANDARD.decode(text).ok()).ok_or(ParseSshKeyError::Damaged)?;
        let (name, fields) = split_string(&blob).ok_or(ParseSshKeyError::Damaged)?;
        if name != key_type.as_bytes() || skip_strings(fields, count) != Some(&[]) {
            return Err(ParseSshKeyError::Damaged);
        }
        let fields = fields.to_vec();
        Ok(Self { key_type, fields })
    }
}

impl fmt::Display for SshKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.key_type, STANDARD.encode(self.blob()))
    }
}

impl Serialize for SshKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for SshKey {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(json::refuse)
    }
}

/// A certificate with which the holder of a key can log in and get a terminal.
#[derive(Clone, Debug)]
pub struct UserCertificate<'a> {
    pub nonce: Digest,
    pub key: &'a SshKey,
    pub serial: u64,
    /// `sshd` logs this text at each login.
    pub key_id: String,
    /// There is exactly one login, since a certificate without any can be valid for all.
    pub login: &'a str,
    /// Whether the holder can forward ports. Agents and X11 are never forwarded.
    pub permits_forwarding: bool,
    pub valid_after_s: u64,
    pub valid_before_s: u64,
}

impl UserCertificate<'_> {
    /// Returns the bytes that the certificate authority signs.
    pub fn message(&self, authority: &PublicKey) -> Vec<u8> {
        let (critical_options, reserved) = ("", "");
        // OpenSSH needs the extensions in alphabetical order.
        let forwarding = self.permits_forwarding.then_some("permit-port-forwarding");
        let names = forwarding.into_iter().chain(["permit-pty"]);
        let extensions = names.fold(Wire::default(), |wire, name| wire.string(name).string(""));
        let wire = Wire::default()
            .string(self.key.certificate_type())
            .string(self.nonce)
            .raw(&self.key.fields)
            .raw(self.serial.to_be_bytes())
            .raw(USER_CERTIFICATE.to_be_bytes())
            .string(&self.key_id)
            .string(Wire::default().string(self.login).0)
            .raw(self.valid_after_s.to_be_bytes())
            .raw(self.valid_before_s.to_be_bytes())
            .string(critical_options)
            .string(extensions.0)
            .string(reserved)
            .string(SshKey::from(authority).blob());
        wire.0
    }

    /// Returns the line of a `-cert.pub` file.
    pub fn text(&self, authority: &PublicKey, signature: &[u8; SIGNATURE_LEN]) -> String {
        let blob = Wire(self.message(authority)).signature(signature).0;
        format!("{} {}", self.key.certificate_type(), STANDARD.encode(blob))
    }
}

/// Returns a key revocation list for `RevokedKeys` of `sshd` (PROTOCOL.krl of OpenSSH). It revokes the certificates with these
/// key ids under any authority, so it outlasts a change of the signing key.
pub fn revocation_list(key_ids: &[String], now_s: u64) -> Vec<u8> {
    const CERTIFICATES: [u8; 1] = [0x01];
    const KEY_IDS: [u8; 1] = [0x23];
    let (format, version, flags, reserved, comment, any_authority) = (1_u32, now_s, 0_u64, "", "", "");
    let header = Wire::default()
        .raw(b"SSHKRL\n\0")
        .raw(format.to_be_bytes())
        .raw(version.to_be_bytes())
        .raw(now_s.to_be_bytes())
        .raw(flags.to_be_bytes())
        .string(reserved)
        .string(comment);
    if key_ids.is_empty() {
        return header.0;
    }
    let ids = key_ids.iter().fold(Wire::default(), Wire::string);
    let section = Wire::default().string(any_authority).string(reserved).raw(KEY_IDS).string(ids.0);
    header.raw(CERTIFICATES).string(section.0).0
}

/// A signature of a file, which `ssh-keygen -Y verify` checks.
#[derive(Clone, Copy, Debug)]
pub struct FileSignature<'a> {
    /// The verifier names it with `-n`.
    pub namespace: &'a str,
    pub sha256: Digest,
}

impl FileSignature<'_> {
    /// Returns the bytes to sign.
    pub fn message(&self) -> Vec<u8> {
        let wire = Wire::default().raw(SIGNATURE_MAGIC).raw(self.header());
        wire.string(self.sha256).0
    }

    /// Returns the content of a `.sig` file, without the last line break.
    pub fn text(&self, key: &PublicKey, signature: &[u8; SIGNATURE_LEN]) -> String {
        let wire = Wire::default()
            .raw(SIGNATURE_MAGIC)
            .raw(SIGNATURE_VERSION.to_be_bytes())
            .string(SshKey::from(key).blob())
            .raw(self.header())
            .signature(signature);
        let encoded = STANDARD.encode(wire.0);
        let lines: Vec<_> = encoded.as_bytes().chunks(ARMOR_WIDTH).map(String::from_utf8_lossy).collect();
        format!("-----BEGIN SSH SIGNATURE-----\n{}\n-----END SSH SIGNATURE-----", lines.join("\n"))
    }

    fn header(&self) -> Vec<u8> {
        let reserved = "";
        let wire = Wire::default().string(self.namespace).string(reserved);
        wire.string("sha256").0
    }
}

/// Writes the data types of RFC 4251, section 5.
#[derive(Default)]
struct Wire(Vec<u8>);

impl Wire {
    fn raw(mut self, bytes: impl AsRef<[u8]>) -> Self {
        self.0.extend_from_slice(bytes.as_ref());
        self
    }

    fn string(self, bytes: impl AsRef<[u8]>) -> Self {
        let len = u32::try_from(bytes.as_ref().len());
        let len = len.expect("all fields come from documents, which are far below 4 GiB");
        self.raw(len.to_be_bytes()).raw(bytes)
    }

    fn signature(self, signature: &[u8; SIGNATURE_LEN]) -> Self {
        self.string(Self::default().string(ED25519).string(signature).0)
    }
}

/// Returns the first string, and the bytes after it.
fn split_string(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (len, rest) = bytes.split_first_chunk()?;
    rest.split_at_checked(usize::try_from(u32::from_be_bytes(*len)).ok()?)
}

fn skip_strings(bytes: &[u8], count: usize) -> Option<&[u8]> {
    (0..count).try_fold(bytes, |rest, _| Some(split_string(rest)?.1))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// `ssh-keygen` made this key, and printed the fingerprint in the first test.
    const KEY: &str = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINMy9GgCwCDBiV+cB4VO4+AJ7dq69J4tiPrGI+KkaObk";

    #[test]
    fn a_key_has_the_fingerprint_that_openssh_prints_and_loses_its_comment() {
        let key: SshKey = format!("{KEY} Zoë's laptop\r\n").parse().unwrap();
        assert_eq!(key.to_string(), KEY);
        assert_eq!(key.fingerprint(), "SHA256:bPday47HNCgOO0wANs+uaO4BzzUh14UyMbiYanR05Xc");
    }

    #[test]
    fn private_keys_certificates_and_lists_of_keys_are_refused() {
        let certificate = KEY.replace(ED25519, "ssh-ed25519-cert-v01@openssh.com");
        let two = format!("{KEY}\n{KEY}");
        for text in ["", "-----BEGIN OPENSSH PRIVATE KEY-----", &certificate, &two] {
            assert_eq!(text.parse::<SshKey>(), Err(ParseSshKeyError::Type), "{text}");
        }
        let mislabelled = KEY.replace(ED25519, "ssh-rsa");
        assert_eq!(mislabelled.parse::<SshKey>(), Err(ParseSshKeyError::Damaged));
    }

    #[test]
    fn the_end_of_a_certificate_is_read_only_for_its_key() {
        let (key, authority) = (KEY.parse().unwrap(), crate::SecretKey::from_seed(&[1; 32]).public());
        let certificate = UserCertificate {
            nonce: Digest::ZERO,
            key: &key,
            serial: 17,
            key_id: "prop_17".to_owned(),
            login: "root",
            permits_forwarding: false,
            valid_after_s: 100,
            valid_before_s: 3_700,
        };
        let text = certificate.text(&authority, &[0; SIGNATURE_LEN]);
        assert_eq!(key.certified_until_s(&text), Some(3_700));
        assert_eq!(SshKey::from(&authority).certified_until_s(&text), None);
    }

    proptest! {
        #[test]
        fn a_key_cannot_carry_further_fields_into_its_certificate(
            (key_type, count) in proptest::sample::select(&KEY_TYPES[..]),
            fields in proptest::collection::vec(proptest::collection::vec(any::<u8>(), 0..40), 0..5),
            rest in proptest::collection::vec(any::<u8>(), 0..4),
        ) {
            let wire = fields.iter().fold(Wire::default().string(key_type), Wire::string);
            let text = format!("{key_type} {}", STANDARD.encode(wire.raw(&rest).0));
            let parsed = text.parse::<SshKey>().ok().map(|key| key.to_string());
            prop_assert_eq!(parsed, (fields.len() == count && rest.is_empty()).then_some(text));
        }
    }
}

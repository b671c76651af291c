//! The links with which the owner of a mailbox confirms an address or unsubscribes. Each contains everything that the
//! registrar needs, and a MAC. So nothing has to be stored for it, and it works for as long as the mail exists.

use std::fmt;
use std::str::FromStr;

use aegis_crypto::Digest;
use aegis_ledger::AgentId;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use sha2::Sha256;
use zeroize::Zeroizing;

use crate::address::MailAddress;

/// The registrar's path for confirmations. The token follows a `#`, so that it is in no server's log.
pub const CONFIRM_PATH: &str = "/mail/confirm";
/// The token is part of this path, because mail providers send their requests to it (RFC 8058).
pub const UNSUBSCRIBE_PATH: &str = "/mail/unsubscribe/{token}";
/// Ends the block of a mailbox. It takes the token for unsubscribing.
pub const ALLOW_PATH: &str = "/mail/allow/{token}";

const CONFIRM: &str = "aegis/mail/confirm/1";
const UNSUBSCRIBE: &str = "aegis/mail/unsubscribe/1";
const TAG: &str = "aegis/mail/mailbox/1";
/// The length of a token's MAC, in bytes.
const MAC_BYTES: usize = 16;

/// Stands for a mailbox in all its spellings. Without the folder's secret, nobody can tell which one it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MailboxTag(Digest);

impl fmt::Display for MailboxTag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl FromStr for MailboxTag {
    type Err = <Digest as FromStr>::Err;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

/// Creates and checks the links of one registrar.
pub struct MailLinks {
    pub(crate) registrar_url: String,
    pub(crate) secret: Zeroizing<String>,
}

impl MailLinks {
    pub fn tag(&self, address: &MailAddress) -> MailboxTag {
        let mac = self.mac(TAG, address.mailbox().as_bytes()).finalize();
        MailboxTag(Digest::of(mac.into_bytes()))
    }

    /// The link that proves that somebody can read mail to this address.
    pub fn confirm(&self, member: &AgentId, address: &MailAddress) -> String {
        let token = self.token(CONFIRM, member, address);
        format!("{}{CONFIRM_PATH}#{token}", self.registrar_url)
    }

    /// The member and the address of a link for confirming; `None` if the token is not from this registrar.
    pub fn read_confirm(&self, token: &str) -> Option<(AgentId, MailAddress)> {
        self.read(CONFIRM, token)
    }

    /// The link that ends all mail for this member to this address. It does not reveal the address.
    pub fn unsubscribe(&self, member: &AgentId, address: &MailAddress) -> String {
        let token = self.token(UNSUBSCRIBE, member, &self.tag(address));
        let path = UNSUBSCRIBE_PATH.replace("{token}", &token);
        format!("{}{path}", self.registrar_url)
    }

    /// The member and the mailbox of a link for unsubscribing; `None` if the token is not from this registrar.
    pub fn read_unsubscribe(&self, token: &str) -> Option<(AgentId, MailboxTag)> {
        self.read(UNSUBSCRIBE, token)
    }

    fn mac(&self, purpose: &str, content: &[u8]) -> Hmac<Sha256> {
        let mac = Hmac::<Sha256>::new_from_slice(self.secret.as_bytes()).expect("a key may have any length");
        mac.chain_update(purpose).chain_update(b"\n").chain_update(content)
    }

    /// The content is encoded, since owners can choose the ids of members, and could put words into a mail that way.
    /// `scripts/members/mail.js` of the pages decodes it too.
    fn token(&self, purpose: &str, member: &AgentId, subject: &impl fmt::Display) -> String {
        let content = format!("{member} {subject}");
        let mac = self.mac(purpose, content.as_bytes()).finalize().into_bytes();
        let mac = hex::encode(&mac[..MAC_BYTES]);
        format!("{}.{mac}", URL_SAFE_NO_PAD.encode(content))
    }

    fn read<T: FromStr>(&self, purpose: &str, token: &str) -> Option<(AgentId, T)> {
        let (content, mac) = token.split_once('.')?;
        let content = URL_SAFE_NO_PAD.decode(content).ok()?;
        let mac = hex::decode(mac).ok().filter(|mac| mac.len() == MAC_BYTES)?;
        let expected = self.mac(purpose, &content);
        expected.verify_truncated_left(&mac).ok()?;
        let (member, subject) = std::str::from_utf8(&content).ok()?.split_once(' ')?;
        Some((member.parse().ok()?, subject.parse().ok()?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn links(secret: &str) -> MailLinks {
        MailLinks { registrar_url: "https://vote.example.org/registrar".to_owned(), secret: secret.to_owned().into() }
    }

    #[test]
    fn a_token_works_only_whole_for_its_purpose_and_its_registrar() {
        let (own, other) = (links("1"), links("2"));
        let member: AgentId = "buy-now".parse().unwrap();
        let address: MailAddress = "ann@example.org".parse().unwrap();
        let confirm = own.confirm(&member, &address);
        let unsubscribe = own.unsubscribe(&member, &address);
        assert!(!confirm.contains("buy") && !unsubscribe.contains("buy"));
        let confirm = confirm.split_once("/registrar/mail/confirm#").unwrap().1;
        let unsubscribe = unsubscribe.split_once("/mail/unsubscribe/").unwrap().1;
        let tag = own.tag(&address);
        assert_eq!(own.read_unsubscribe(unsubscribe), Some((member.clone(), tag)));
        assert_eq!(own.read_confirm(confirm), Some((member, address)));
        assert_eq!(own.read_confirm(unsubscribe), None);
        assert_eq!(own.read_unsubscribe(confirm), None);
        assert_eq!(other.read_confirm(confirm), None);
        for end in 0..confirm.len() {
            assert_eq!(own.read_confirm(&confirm[..end]), None);
        }
    }

    /// Stored blocks and the links in old mails depend on these values.
    #[test]
    fn tags_and_tokens_do_not_change() {
        let address = "Ann+x@example.org".parse().unwrap();
        assert_eq!(
            links("1").tag(&address).to_string(),
            "b5223afbd6e8ce8014b3618a42f2b5214b912f1b52696e63eb07f6c65354e8f5"
        );
        assert_eq!(
            links("1").token(CONFIRM, &"ann".parse().unwrap(), &address),
            "YW5uIEFubit4QGV4YW1wbGUub3Jn.3eab071a35dd912f1d994f76ed60fd86"
        );
    }
}

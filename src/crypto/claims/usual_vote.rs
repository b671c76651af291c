//! Reads the most common form of a ballot in one pass.
//!
//! This reader only accepts. Whatever it does not know goes to the strict parser, whose errors are replicated.

use super::vote::{BallotAnswer, VoteClaims};
use crate::base64url;
use crate::secret::EncryptedBallot;

impl VoteClaims {
    /// Reads a ballot with a `choice` or an encrypted one, if it has no white space between its tokens, no escapes, and
    /// only ASCII. The strict parser reads the same claims from it.
    pub fn read_usual(payload: &[u8]) -> Option<Self> {
        // A fold has no early exit, so the compiler can check many bytes at once.
        let is_plain = |byte: &u8| (b' '..=b'~').contains(byte) & (*byte != b'\\');
        let are_plain = payload.iter().fold(true, |all, byte| all & is_plain(byte));
        let text = str::from_utf8(payload).ok().filter(|_| are_plain)?;
        let mut rest = Tokens(text.strip_prefix('{')?);
        let (mut aud, mut sub, mut proposal, mut digest) = (None, None, None, None);
        let (mut round, mut said, mut confidence, mut reason) = (None, None, None, None);
        let (mut jti, mut iat, mut exp, mut seq) = (None, None, None, None);
        loop {
            let name = rest.string()?;
            rest.skip(':')?;
            match name {
                "aud" => set_once(&mut aud, rest.string()?.parse().ok()?),
                "sub" => set_once(&mut sub, rest.string()?),
                "proposal" => set_once(&mut proposal, rest.string()?),
                "digest" => set_once(&mut digest, rest.string()?.parse().ok()?),
                "round" => set_once(&mut round, rest.integer()?),
                "choice" => set_once(&mut said, rest.string()?.into()),
                "encrypted" => set_once(&mut said, encrypted(rest.string()?)?),
                "confidence" => set_once(&mut confidence, rest.string()?),
                "justification_sha256" => set_once(&mut reason, rest.string()?.parse().ok()?),
                "jti" => set_once(&mut jti, rest.string()?),
                "iat" => set_once(&mut iat, rest.integer()?),
                "exp" => set_once(&mut exp, rest.integer()?),
                "seq" => set_once(&mut seq, rest.integer()?),
                _ => None,
            }?;
            if rest.0 == "}" {
                break;
            }
            rest.skip(',')?;
        }
        Some(Self {
            aud: aud?,
            sub: sub?.to_owned(),
            proposal: proposal?.to_owned(),
            digest: digest?,
            round: round?,
            said: said.filter(|said| said.choice().is_some() || reason.is_none())?,
            confidence: confidence?.to_owned(),
            justification_sha256: reason,
            jti: jti?.to_owned(),
            iat: iat?,
            exp,
            seq,
        })
    }
}

fn set_once<T>(slot: &mut Option<T>, value: T) -> Option<()> {
    slot.replace(value).is_none().then_some(())
}

fn encrypted(text: &str) -> Option<BallotAnswer> {
    let bytes = base64url::decode(text).ok()?;
    Some(BallotAnswer::Encrypted(EncryptedBallot::from_bytes(bytes)))
}

/// The rest of a text that has no escapes.
struct Tokens<'a>(&'a str);

impl<'a> Tokens<'a> {
    fn skip(&mut self, mark: char) -> Option<()> {
        self.0 = self.0.strip_prefix(mark)?;
        Some(())
    }

    fn string(&mut self) -> Option<&'a str> {
        self.skip('"')?;
        let string;
        (string, self.0) = self.0.split_once('"')?;
        Some(string)
    }

    fn integer<T: TryFrom<u64>>(&mut self) -> Option<T> {
        let len = self.0.bytes().position(|byte| !byte.is_ascii_digit())?;
        let digits;
        (digits, self.0) = self.0.split_at_checked(len)?;
        let is_canonical = digits == "0" || !digits.starts_with('0');
        let number: u64 = digits.parse().ok().filter(|_| is_canonical)?;
        number.try_into().ok()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::sample::{Index, select};

    use super::*;
    use crate::claims::SecretVoteClaims;
    use crate::digest::Digest;
    use crate::json::{Limits, from_slice_strict};

    fn strict(payload: &[u8]) -> Option<VoteClaims> {
        let secret = || from_slice_strict::<SecretVoteClaims>(payload, Limits::default());
        let open = from_slice_strict(payload, Limits::default());
        open.or_else(|_| secret().map(VoteClaims::from)).ok()
    }

    fn required(said: &str) -> Vec<String> {
        let digest = Digest::of("");
        let members = format!(
            r#""aud":"{digest}","sub":"0a1b.ada","proposal":"prop_1","digest":"{digest}","round":1,{said},"confidence":"0.9","jti":"a b","iat":1800000000"#
        );
        members.split(',').map(str::to_owned).collect()
    }

    const ANSWERS: [&str; 2] = [r#""choice":"for""#, r#""encrypted":"AAEC""#];

    fn member() -> impl Strategy<Value = String> {
        let names = "aud sub proposal digest round choice encrypted approvals confidence \
                     justification_sha256 jti iat exp seq other";
        let numbers = "0 00 01 -0 -1 +1 1.0 1e3 7 4294967295 4294967296 9223372036854775807 \
                       9223372036854775808 18446744073709551615 18446744073709551616";
        let others = r#"null true [] {} ["a"] "" "}" "AB" "AA==" "\u0041" "\"" "é" "a""b""#;
        let digest = format!("\"{}\"", Digest::of("other"));
        let values = format!("{numbers} {others} {digest} {}", digest.to_uppercase());
        let words = |text: &str| select(text.split(' ').map(str::to_owned).collect::<Vec<_>>());
        (words(names), words(&values)).prop_map(|(name, value)| format!("\"{name}\":{value}"))
    }

    /// Ballots with members that are shuffled, missing, added or replaced, and then with bytes that are changed.
    fn payload() -> impl Strategy<Value = Vec<u8>> {
        let members = select(&ANSWERS[..]).prop_flat_map(|it| Just(required(it)).prop_shuffle());
        let added = prop::collection::vec((member(), any::<bool>()), 0..3);
        let byte = prop_oneof![select(&b"\"\\{}[],: \t\n\x7f0a"[..]), any::<u8>()];
        let damage = prop::collection::vec((any::<Index>(), 0..2_usize, prop::option::of(byte)), 0..2);
        (members, added, damage).prop_map(|(mut members, added, damage)| {
            for (member, replaces) in added {
                let (name, _) = member.split_once(':').unwrap();
                members.retain(|old| !(replaces && old.starts_with(name)));
                members.push(member);
            }
            let mut bytes = format!("{{{}}}", members.join(",")).into_bytes();
            for (at, removed, byte) in damage {
                let at = at.index(bytes.len() + 1 - removed);
                bytes.splice(at..at + removed, byte);
            }
            bytes
        })
    }

    #[test]
    fn the_usual_forms_are_read() {
        let reason = format!(r#""justification_sha256":"{}""#, Digest::of("why"));
        let [choice, encrypted] = ANSWERS;
        let full = format!(r#"{choice},"exp":0,"seq":18446744073709551615,{reason}"#);
        for said in [choice, encrypted, &full] {
            let payload = format!("{{{}}}", required(said).join(","));
            let read = VoteClaims::read_usual(payload.as_bytes()).unwrap();
            assert_eq!(Some(&read), strict(payload.as_bytes()).as_ref());
            let written = serde_json::to_vec(&read).unwrap();
            assert_eq!(VoteClaims::read_usual(&written), Some(read));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(ProptestConfig::default().cases.max(20_000)))]

        #[test]
        fn the_strict_parser_agrees_with_everything_that_is_read(payload in payload()) {
            if let Some(read) = VoteClaims::read_usual(&payload) {
                prop_assert_eq!(Some(read), strict(&payload));
            }
        }
    }
}

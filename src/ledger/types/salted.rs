//! Salted texts.
//!
//! Voters sign the SHA-256 of their reason, and the signed statement stays when the reason is erased. Most reasons are
//! short enough to be guessed from their SHA-256. So a client puts a random salt before the text, and signs the digest of
//! both. The salt is stored and erased together with the text.

/// The beginning of a salted text. 32 hexadecimal digits, a line feed and the text follow.
const PREFIX: &str = "salt:";
const SALT_CHARS: usize = 32;

/// Puts a salt before a text. The bytes must be random.
pub fn salted(text: &str, salt: [u8; SALT_CHARS / 2]) -> String {
    format!("{PREFIX}{:032x}\n{text}", u128::from_be_bytes(salt))
}

/// Returns a text without its salt, if it has one.
pub fn without_salt(text: &str) -> &str {
    // Branches on random digits would be mispredicted, and a search reads millions of them.
    let is_digit = |byte: u8| byte.is_ascii_digit() | (b'a'..=b'f').contains(&byte);
    let found = text.strip_prefix(PREFIX).and_then(|rest| rest.split_at_checked(SALT_CHARS));
    let found = found.filter(|(salt, _)| salt.bytes().fold(true, |all, byte| all & is_digit(byte)));
    found.and_then(|(_, rest)| rest.strip_prefix('\n')).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_salt_can_be_removed_again() {
        for text in ["", "because", "two\nlines", "salt:\n"] {
            let salted = salted(text, [0xa1; 16]);
            assert_eq!(salted.len(), text.len() + 38);
            assert_eq!(without_salt(&salted), text);
            assert_eq!(without_salt(text), text);
        }
        let short = "salt:a1a1\ntext";
        assert_eq!(without_salt(short), short);
        let upper = format!("salt:{}\ntext", "A1".repeat(16));
        assert_eq!(without_salt(&upper), upper);
    }
}

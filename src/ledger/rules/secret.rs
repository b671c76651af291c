//! The limits of secret votes.

/// The smallest number of ballots that are decrypted. With fewer, the result would tell too much about each voter.
pub const SECRET_BALLOTS_MIN: u64 = 5;
/// How often a voter can replace a ballot in a secret round. Checking the proof of a ballot takes much longer than
/// checking a signature.
pub(crate) const SECRET_REPLACEMENTS_MAX: usize = 10;
/// The smallest committee that can make joint keys. In a smaller one, a single seat could decrypt or prevent everything.
pub(crate) const KEY_SEATS_MIN: u8 = 4;

//! Chooses the key with which a node signs for a seat (ADR 85).

use std::path::PathBuf;

use aegis_crypto::{PublicKey, SecretKey};
use aegis_ledger::{Archive, ArchiveError, CommitteeRecord, Epoch, Genesis, SeatName, SeatRecord, query};

use crate::validators::seat_keys::HeldKey;

/// The committees up to the one that certifies the next closing. Until an epoch's last closing is certified, its keys are needed.
#[derive(Default)]
pub(crate) struct Committees(Vec<CommitteeRecord>);

#[derive(Clone, Default)]
pub(crate) struct KeyChoice {
    pub(crate) key: Option<SecretKey>,
    pub(crate) replaced: Vec<ReplacedKey>,
}

#[derive(Clone)]
pub(crate) struct ReplacedKey {
    pub(crate) file: PathBuf,
    pub(crate) key: PublicKey,
    pub(crate) is_marked: bool,
    /// The seat that had the key, as it is in the present committee.
    pub(crate) seat: Option<SeatRecord>,
}

impl Committees {
    pub(crate) fn read(archive: &dyn Archive, genesis: &Genesis) -> Result<Self, ArchiveError> {
        let Some(Epoch::Decided(present)) = query::epoch_of(archive, genesis, query::first_uncertified(archive)?)?
        else {
            return Ok(Self::default());
        };
        let all = (0..=present.epoch).filter_map(|epoch| query::committee(archive, genesis, epoch).transpose());
        all.collect::<Result<_, _>>().map(Self)
    }

    pub(crate) fn epoch(&self) -> Option<u64> {
        self.0.last().map(|it| it.epoch)
    }

    /// Prefers the key that the present committee names. Otherwise it returns the newest one that is not replaced: a future
    /// seat must sign the digest of its tables, and a removed one may still have to pass its shares on.
    ///
    /// `used` is the key so far, whose file may have been overwritten too early.
    pub(crate) fn choose(&self, held: &[HeldKey], used: Option<&SecretKey>) -> KeyChoice {
        let is_replaced = |it: &&HeldKey| it.is_marked || self.has_replaced(it.key.public());
        let (replaced, usable): (Vec<_>, Vec<_>) = held.iter().partition(is_replaced);
        let is_seated = |key: &&SecretKey| self.0.last().is_some_and(|it| name_in(it, key.public()).is_some());
        let used = used.filter(|used| replaced.iter().all(|it| it.key.public() != used.public()));
        let usable = usable.iter().map(|it| &it.key);
        let key = used.into_iter().chain(usable.clone()).find(is_seated).or(usable.into_iter().next());
        let replaced = replaced.into_iter().map(|it| ReplacedKey {
            file: it.file.clone(),
            key: it.key.public(),
            is_marked: it.is_marked,
            seat: self.present_seat(it.key.public()).cloned(),
        });
        KeyChoice { key: key.cloned(), replaced: replaced.collect() }
    }

    /// Returns true if the last seat with this key had another key in the epoch after that.
    fn has_replaced(&self, key: PublicKey) -> bool {
        let next = self.last_seat(key).and_then(|(at, name)| Some((self.0.get(at + 1)?, name)));
        next.is_some_and(|(next, name)| next.seats.iter().any(|seat| seat.name == *name))
    }

    fn present_seat(&self, key: PublicKey) -> Option<&SeatRecord> {
        let (_, name) = self.last_seat(key)?;
        self.0.last()?.seats.iter().find(|seat| seat.name == *name)
    }

    fn last_seat(&self, key: PublicKey) -> Option<(usize, &SeatName)> {
        self.0.iter().enumerate().rev().find_map(|(at, committee)| Some((at, name_in(committee, key)?)))
    }
}

fn name_in(committee: &CommitteeRecord, key: PublicKey) -> Option<&SeatName> {
    committee.seats.iter().find(|seat| *seat.public_key.public_key() == key).map(|seat| &seat.name)
}

#[cfg(test)]
mod tests {
    use aegis_ledger::Ordinal;

    use super::*;

    fn key(letter: char) -> SecretKey {
        SecretKey::from_seed(&[letter as u8; 32])
    }

    /// Each word of `epochs` has the keys of the seats 0, 1 and so on; a dash leaves a seat out. A capital key is marked.
    fn choose(epochs: &str, held: &str, used: Option<char>) -> (Option<char>, String) {
        let committees = (0..).zip(epochs.split_whitespace()).map(|(epoch, keys)| {
            let seats = keys.chars().enumerate().filter(|(_, letter)| *letter != '-').map(|(seat, letter)| {
                SeatRecord { name: format!("seat-{seat}").parse().unwrap(), public_key: key(letter).public().into() }
            });
            CommitteeRecord { epoch, since: Ordinal(epoch), seats: seats.collect() }
        });
        let held = held.chars().map(|letter| HeldKey {
            file: letter.to_string().into(),
            key: key(letter.to_ascii_lowercase()),
            is_marked: letter.is_uppercase(),
        });
        let choice = Committees(committees.collect()).choose(&Vec::from_iter(held), used.map(key).as_ref());
        let chosen = choice.key.and_then(|chosen| ('a'..='z').find(|it| key(*it).public() == chosen.public()));
        (chosen, choice.replaced.iter().map(|it| it.file.to_string_lossy()).collect())
    }

    #[test]
    fn a_node_uses_the_key_that_the_epoch_names_and_never_a_replaced_one() {
        for (case, epochs, held, used, chosen, replaced) in [
            ("a plain node", "", "", None, None, ""),
            ("before a founding", "", "ba", None, Some('b'), ""),
            ("before the vote", "ax", "ba", None, Some('a'), ""),
            ("after the vote", "ax bx", "cba", Some('a'), Some('b'), "a"),
            ("the new key is missing", "ax bx", "a", Some('a'), None, "a"),
            ("the seat was removed later", "ax bx -x", "a", None, None, "a"),
            ("the seat was removed", "ax -x", "a", None, Some('a'), ""),
            ("a founding has renamed the seat", "ax xa", "a", None, Some('a'), ""),
            ("a restore has undone the change", "ax", "bA", None, Some('b'), "A"),
            ("a vote has undone the change", "ax bx ax", "A", Some('a'), None, "A"),
            ("it was undone before keys were marked", "ax bx ax", "a", None, Some('a'), ""),
            ("the file was overwritten too early", "ax", "b", Some('a'), Some('a'), ""),
        ] {
            assert_eq!(choose(epochs, held, used), (chosen, replaced.to_owned()), "{case}");
        }
    }
}

//! The members of the House as agents, and their keys.

use std::fmt::Write as _;
use std::path::Path;

use aegis_client::{NewAgent, Signer};
use aegis_crypto::SecretKey;
use aegis_crypto::claims::AgentType;
use aegis_files::secret;
use aegis_ledger::AgentId;
use zeroize::Zeroizing;

use super::roll_calls::{HouseMember, RollCalls};
use crate::terminal::failure::{Exit, Failure};

/// A member of the House as an agent.
#[derive(Debug)]
pub(crate) struct HouseVoter {
    pub(crate) id: AgentId,
    pub(crate) key: SecretKey,
}

impl HouseVoter {
    pub(crate) fn signer(&self) -> Signer<'_> {
        Signer { id: &self.id, key: &self.key }
    }
}

fn member_id(number: usize) -> AgentId {
    format!("member-{number:03}").parse().expect("it is plain ASCII and short")
}

/// Reads the members' keys. The first run generates them and writes them to the file.
pub(crate) fn voters(file: &Path, members: usize) -> Result<Vec<HouseVoter>, Failure> {
    if !file.exists() {
        write_keys(file, members)?;
    }
    let text = secret::read(file).map_err(Failure::failed)?;
    let voters = parse_keys(&text).ok_or_else(|| unusable(file))?;
    if voters.len() == members { Ok(voters) } else { Err(unusable(file)) }
}

fn unusable(file: &Path) -> Failure {
    Failure::say(Exit::Failed, format_args!("{} contains the keys of another demonstration", file.display()))
        .advise("start over with `make clean-data`")
}

/// Writes a line `<agent id> <seed in hexadecimal>` for each member. The file is written completely or not at all.
fn write_keys(file: &Path, members: usize) -> Result<(), Failure> {
    let mut text = Zeroizing::new(String::with_capacity(members.saturating_mul(80)));
    for number in 1..=members {
        let mut seed = Zeroizing::new([0_u8; 32]);
        getrandom::fill(seed.as_mut_slice()).map_err(Failure::context("cannot generate random keys"))?;
        let digits = Zeroizing::new(hex::encode(seed.as_slice()));
        writeln!(text, "{} {}", member_id(number), digits.as_str()).expect("writing to a string cannot fail");
    }
    secret::replace(file, &text).map_err(Failure::failed)
}

fn parse_keys(text: &str) -> Option<Vec<HouseVoter>> {
    text.lines()
        .map(|line| {
            let (id, digits) = line.split_once(' ')?;
            let mut seed = Zeroizing::new([0_u8; 32]);
            hex::decode_to_slice(digits, seed.as_mut_slice()).ok()?;
            Some(HouseVoter { id: id.parse().ok()?, key: SecretKey::from_seed(&seed) })
        })
        .collect()
}

/// The members as agents, ready to be registered.
pub(crate) fn agents<'v>(voters: &'v [HouseVoter], calls: &RollCalls) -> Vec<(NewAgent, &'v SecretKey)> {
    let rows = voters.iter().zip(&calls.members);
    rows.map(|(voter, member)| {
        let agent = NewAgent {
            id: voter.id.clone(),
            name: member_name(&voter.id, member),
            agent_type: AgentType::Human,
            weight: 1,
        };
        (agent, &voter.key)
    })
    .collect()
}

fn member_name(id: &AgentId, member: &HouseMember) -> String {
    format!("{id} ({})", member.party)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_kept_for_the_next_run() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("members.keys");
        let first = voters(&file, 435).unwrap();
        let second = voters(&file, 435).unwrap();
        assert_eq!(first.len(), 435);
        assert_eq!(first[434].id.as_str(), "member-435");
        assert!(first.iter().zip(&second).all(|(a, b)| a.key.public() == b.key.public()));
        let mut kids: Vec<_> = first.iter().map(|voter| voter.key.public().kid()).collect();
        kids.sort_unstable();
        kids.dedup();
        assert_eq!(kids.len(), 435);
        assert!(voters(&file, 434).unwrap_err().to_string().contains("clean-data"));
    }

    #[test]
    fn a_key_file_in_another_format_is_refused() {
        let seed = "00".repeat(32);
        assert_eq!(parse_keys(&format!("a {seed}\nb {seed}\n")).unwrap().len(), 2);
        for text in ["a", "a 00", &format!("- {seed}"), &format!("a {seed}0")] {
            assert!(parse_keys(text).is_none(), "{text}");
        }
    }
}

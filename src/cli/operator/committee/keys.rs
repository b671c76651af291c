//! `aegis committee keys`: prints the committee's keys for other tools, as a trust policy for transparency logs
//! (<https://c2sp.org/tlog-policy>).

use std::fmt::Write as _;

use aegis_client::Client;
use aegis_crypto::note::SeatKeys;
use aegis_crypto::{Digest, Jwk, SeatCount};
use anyhow::Context as _;
use serde_json::json;

use crate::auditor::verify::TrustRoots;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

/// The committee members, who sign the checkpoints of the transparency log.
struct CheckpointSigners {
    epoch: u64,
    seats: SeatCount,
    /// The name and the keys of each seat.
    keys: Vec<(String, SeatKeys)>,
}

pub(super) async fn run(context: &mut Context<'_>, client: &Client, roots: &TrustRoots) -> Result<(), Failure> {
    let status = client.status().await?.value;
    let committee = client.committee().await?.value;
    let (cluster, seats): (Digest, Vec<(String, Jwk)>) = match roots.epochs()? {
        Some(epochs) => {
            let (known, newest) =
                (epochs.committee(committee.epoch).map_err(Failure::failed)?, epochs.newest().committee.epoch());
            if committee.epoch < newest {
                let what = format!(
                    "the node names the committee of epoch {}, but your files prove epoch {newest}",
                    committee.epoch
                );
                return Err(Failure::say(Exit::Negative, what).advise("ask another node with --endpoint"));
            }
            let seats = known.seats.iter().map(|seat| (seat.name.to_string(), seat.public_key));
            (epochs.cluster(), seats.collect())
        }
        None => {
            let seats = committee.members.iter().map(|seat| (seat.name.to_string(), seat.public_key));
            (status.cluster_id, seats.collect())
        }
    };
    let signers = CheckpointSigners::new(&cluster, status.incarnation, committee.epoch, seats)
        .map_err(Failure::context("the node's committee"))?;
    context.console.note(format_args!(
        "that the present epoch is {} and the incarnation {} is the node's word",
        committee.epoch, status.incarnation
    ));
    context.console.deliver(&signers.to_json(), signers.policy())
}

impl CheckpointSigners {
    fn new(cluster: &Digest, incarnation: u64, epoch: u64, seats: Vec<(String, Jwk)>) -> anyhow::Result<Self> {
        let count = SeatCount::new(seats.len()).context("it has no seats, or too many")?;
        let keys = seats.into_iter().map(|(name, key)| {
            let keys = SeatKeys::new(cluster, incarnation, &name, *key.public_key())?;
            Ok((name, keys))
        });
        Ok(Self { epoch, seats: count, keys: keys.collect::<anyhow::Result<_>>()? })
    }

    /// Returns the trust policy: any seat may sign for the log, and a quorum of the seats must have cosigned. Names
    /// like `seat-0` are valid only within this file; each vkey contains the real name of its seat.
    fn policy(&self) -> String {
        let mut policy = format!(
            "# Epoch {} of the committee. After a restore or a change of the committee, print a new policy.\n",
            self.epoch
        );
        let mut put = |line: String| writeln!(policy, "{line}").expect("writing to a string cannot fail");
        for (_, keys) in &self.keys {
            put(format!("log {}", keys.log.vkey()));
        }
        let mut members = String::new();
        for (seat, (_, keys)) in self.keys.iter().enumerate() {
            put(format!("witness seat-{seat} {}", keys.seat.vkey()));
            members.push_str(&format!(" seat-{seat}"));
        }
        put(format!("group committee {}{members}", self.seats.quorum()));
        put("quorum committee".to_owned());
        policy
    }

    fn to_json(&self) -> serde_json::Value {
        let seats = self
            .keys
            .iter()
            .map(|(name, keys)| json!({"name": name, "log": keys.log.vkey(), "witness": keys.seat.vkey()}));
        json!({
            "origin": self.keys.first().map(|(_, keys)| keys.log.name()),
            "epoch": self.epoch, "quorum": self.seats.quorum(), "seats": seats.collect::<Vec<_>>(),
        })
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::SecretKey;

    use super::*;

    #[test]
    fn the_policy_asks_for_a_quorum_of_the_seats() {
        let key = |seat| SecretKey::from_seed(&[seat; 32]).public().into();
        let seats = (1..=4).map(|seat| (format!("n{seat}"), key(seat))).collect();
        let signers = CheckpointSigners::new(&Digest::ZERO, 5, 2, seats).unwrap();
        let policy = signers.policy();
        let lines: Vec<&str> = policy.lines().collect();
        let log = format!("log aegis/{}/incarnation/5+", Digest::ZERO);
        assert!(lines[1..5].iter().all(|line| line.starts_with(&log)), "{policy}");
        let witness = format!("witness seat-3 aegis/{}/n4+", Digest::ZERO);
        assert!(lines[8].starts_with(&witness), "{policy}");
        assert_eq!(lines[9..], ["group committee 3 seat-0 seat-1 seat-2 seat-3", "quorum committee"]);
        let json = signers.to_json();
        assert_eq!(json["seats"][3]["name"], "n4");
        assert!(lines[4].ends_with(json["seats"][3]["log"].as_str().unwrap()));
    }
}

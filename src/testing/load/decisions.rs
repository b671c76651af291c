//! Keeps many decisions in flight. Each connection proposes, sends all ballots in one batch, and waits for the certificate.

use std::hint::black_box;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::{Digest, SecretKey, Typ, jws};
use anyhow::{Context as _, Result, ensure};
use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::exchange::LoadConnection;
use crate::load::latencies;

/// The number of signatures whose time is measured.
const SAMPLES: u32 = 2_000;

pub(crate) struct DecisionLoad {
    token: String,
    category: String,
    /// The agents `voter-1`, `voter-2` and so on. The seed of a key is the SHA-256 of its agent's id.
    voters: Vec<(String, SecretKey)>,
}

impl DecisionLoad {
    pub(crate) fn new(token: &str, category: &str, voters: u32) -> Self {
        let voter = |id: String| {
            let key = SecretKey::from_seed(Digest::of(&id).as_bytes());
            (id, key)
        };
        Self {
            token: token.trim().to_owned(),
            category: category.to_owned(),
            voters: (1..=voters).map(|at| voter(format!("voter-{at}"))).collect(),
        }
    }

    pub(crate) async fn run(self, address: SocketAddr, connections: u32, duration: Duration) -> Result<Value> {
        let (load, start) = (Arc::new(self), Instant::now());
        let clients = (0..connections).map(|_| {
            let load = Arc::clone(&load);
            async move {
                let (mut connection, mut times) = (LoadConnection::open(address, false).await?, Vec::new());
                while times.is_empty() || start.elapsed() < duration {
                    let began = Instant::now();
                    load.decide(&mut connection).await?;
                    times.push(began.elapsed());
                }
                anyhow::Ok(times)
            }
        });
        let times = JoinSet::from_iter(clients).join_all().await;
        let seconds = start.elapsed().as_secs_f64();
        let times = times.into_iter().collect::<Result<Vec<_>>>()?.concat();
        Ok(json!({"seconds": seconds, "done": latencies(times), "refused": latencies(Vec::new())}))
    }

    async fn decide(&self, connection: &mut LoadConnection) -> Result<()> {
        let electorate = Vec::from_iter(self.voters.iter().map(|(id, _)| id));
        let document = json!({"title": "Decision", "open": true, "category": self.category, "electorate": electorate});
        let proposed = connection.ask("/proposals", Some(&self.token), Some(&document)).await?;
        let id = proposed["proposal_id"].as_str().context("the proposal has no id")?;
        let form = connection.ask(&format!("/proposals/{id}/ballot"), None, None).await?;
        let now_s = std::time::UNIX_EPOCH.elapsed()?.as_secs();
        let mut votes = Vec::new();
        // A fifth of the voters is against, each time other ones. Voters who always agree would cause evidence.
        let mut voters = Vec::from_iter(&self.voters);
        voters.sort_by_cached_key(|(voter, _)| Digest::of(format!("{id}/{voter}")));
        for (place, (voter, key)) in voters.into_iter().enumerate() {
            let choice = if place < self.voters.len() / 5 { "against" } else { "for" };
            let claims = json!({
                "aud": form["aud"], "proposal": id, "digest": form["digest"], "round": form["round"],
                "sub": voter, "choice": choice, "confidence": "1", "jti": format!("{id}/{voter}"), "iat": now_s,
            });
            votes.push(json!({"signature": jws::sign(Typ::VOTE, key, &claims)?}));
        }
        connection.ask("/votes/batch", None, Some(&json!({"votes": votes}))).await?;
        let results = connection.ask(&format!("/proposals/{id}/results?wait=60s"), None, None).await?;
        ensure!(results["certified"] == true && results["outcome"] == "approved", "{results}");
        Ok(())
    }
}

/// Measures how long it takes to make and to verify a signature, in microseconds.
pub(crate) fn signature_costs() -> Result<Value> {
    let (key, message) = (SecretKey::from_seed(&[1; 32]), [7; 512]);
    let (public, signature) = (key.public(), key.sign(&message));
    let each_us = |start: Instant| start.elapsed().as_secs_f64() * 1e6 / f64::from(SAMPLES);
    let start = Instant::now();
    for _ in 0..SAMPLES {
        black_box(key.sign(black_box(&message)));
    }
    let (sign_us, start) = (each_us(start), Instant::now());
    (0..SAMPLES).try_for_each(|_| public.verify(&message, &signature))?;
    Ok(json!({"sign_us": sign_us, "verify_us": each_us(start)}))
}

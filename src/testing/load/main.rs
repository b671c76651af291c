//! The load generator and the slow link of `benches/compare/run`. The same client loads Aegis and etcd, on one thread.

mod decisions;
mod exchange;
mod load;
mod relay;

use std::time::Duration;

use anyhow::{Result, bail};

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let words = Vec::from_iter(std::env::args().skip(1));
    match Vec::from_iter(words.iter().map(String::as_str))[..] {
        ["relay", round_trip_ms, ref ports @ ..] => {
            relay::run(Duration::from_millis(round_trip_ms.parse()?) / 2, ports).await
        }
        [protocol @ ("http" | "grpc"), address, file, connections, seconds, per_second] => {
            let plan = load::LoadPlan {
                address: address.parse()?,
                is_grpc: protocol == "grpc",
                exchanges: exchange::read(std::fs::read(file)?.into())?,
                connections: connections.parse()?,
                duration: Duration::from_secs(seconds.parse()?),
                interval: Duration::from_secs(1).checked_div(per_second.parse()?),
            };
            Ok(serde_json::to_writer(std::io::stdout(), &plan.run().await?)?)
        }
        ["decisions", address, token_file, category, voters, connections, seconds] => {
            let load = decisions::DecisionLoad::new(&std::fs::read_to_string(token_file)?, category, voters.parse()?);
            let seen = load.run(address.parse()?, connections.parse()?, Duration::from_secs(seconds.parse()?)).await?;
            Ok(serde_json::to_writer(std::io::stdout(), &seen)?)
        }
        ["signatures"] => Ok(serde_json::to_writer(std::io::stdout(), &decisions::signature_costs()?)?),
        _ => bail!(
            "usage: aegis-load http|grpc ADDRESS FILE CONNECTIONS SECONDS PER_SECOND
       aegis-load decisions ADDRESS TOKEN_FILE CATEGORY VOTERS CONNECTIONS SECONDS
       aegis-load signatures
       aegis-load relay ROUND_TRIP_MS FROM:TO..."
        ),
    }
}

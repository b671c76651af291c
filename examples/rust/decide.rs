//! Submits a proposal on which only its author votes, votes for it, and reads the result.
//!
//!     cargo run -p aegis-client --example decide -- http://127.0.0.1:8003 demo-1 demo-1.pem "Lunch at noon"

use std::error::Error;
use std::io::{self, Write};
use std::process::ExitCode;
use std::time::Duration;
use std::{env, fs};

use aegis_client::crypto::SecretKey;
use aegis_client::ledger::{AgentId, Choice};
use aegis_client::{CheckedBallotForm, Client, Signer, VoterInput};
use serde_json::json;

const TIMEOUT: Duration = Duration::from_secs(30);

#[tokio::main]
async fn main() -> io::Result<ExitCode> {
    let provider = rustls::crypto::aws_lc_rs::default_provider();
    provider.install_default().expect("no other provider is installed yet");
    let arguments: Vec<String> = env::args().skip(1).collect();
    match run(&arguments, &mut io::stdout()).await {
        Ok(()) => Ok(ExitCode::SUCCESS),
        Err(error) => writeln!(io::stderr(), "{error}").map(|()| ExitCode::FAILURE),
    }
}

pub(crate) async fn run(arguments: &[String], out: &mut impl Write) -> Result<(), Box<dyn Error>> {
    let [endpoint, agent, key_file, title] = arguments else {
        return Err("usage: decide ENDPOINT AGENT KEY.PEM TITLE".into());
    };
    let id: AgentId = agent.parse()?;
    let key = SecretKey::from_pem(&fs::read_to_string(key_file)?)?;
    let signer = Signer { id: &id, key: &key };
    let client = Client::new(std::slice::from_ref(endpoint), None, None, TIMEOUT)?;

    let document = json!({
        "type": "decision",
        "title": title,
        "description": title,
        "content": {},
        "electorate": [id],
        "open": true,
    });
    let submitted = client.submit_signed(&document.to_string(), signer).await?;
    let proposal = submitted.proposal_id;
    writeln!(out, "{proposal} {}", submitted.status)?;

    // This fails if the node asks for a signature under another text than the one that it shows.
    let ballot = CheckedBallotForm::read(&client, proposal).await?;
    let answer = VoterInput::plain(Choice::For);
    let vote = signer.cast(&client, &ballot.form, &answer).await?;
    writeln!(out, "{} {}: {}", vote.vote_id, vote.status, ballot.title)?;

    let result = client.results(proposal).await?.value.results;
    let (favour, against) = (result.breakdown.r#for, result.breakdown.against);
    writeln!(out, "{proposal} {}: {favour} for, {against} against", result.status)?;
    Ok(())
}

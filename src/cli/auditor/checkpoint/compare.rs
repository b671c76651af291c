//! `aegis audit checkpoint --compare`: checks that several nodes and mirrors show one fresh history.
//!
//! Each history must be the beginning of the longest one. The server with the longest history supplies the proofs.

use std::cmp::Reverse;
use std::fmt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::audit::ConsistencyProof;
use aegis_client::committee_keys::committee_changes;
use aegis_client::{Client, ClientError};
use aegis_crypto::Digest;
use aegis_crypto::merkle::verify_consistency;
use aegis_explain::time::parse_seconds;
use aegis_files::secret;
use aegis_verify::{CheckpointFault, CommitteeChain, ProvenFork, SignedHistory, verify_cosigned};
use clap::Args;
use futures::future::join_all;
use jiff::Timestamp;
use serde::Serialize;
use serde_json::json;

use crate::auditor::verify::{ForkJson, checkpoint_failure};
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::shell::quoted;
use crate::terminal::table::TextTable;

#[derive(Debug, Args)]
pub(super) struct CompareHistoriesArgs {
    /// Check that these nodes and mirrors show one fresh history; without URLs, the nodes of --endpoint. Needs
    /// --genesis. Your token is sent only to the nodes of --endpoint
    #[arg(long, value_name = "URL", num_args = 0.., value_delimiter = ',', requires = "genesis",
          conflicts_with_all = ["verify", "witness"])]
    pub(super) compare: Option<Vec<String>>,
    /// With --compare: a history is fresh if the committee has confirmed it within this time
    #[arg(long, value_name = "DURATION", default_value = "10m", value_parser = parse_seconds, requires = "compare")]
    max_age: u64,
    /// With --compare: the file for the proof of a fork; by default `fork-<id>.json`
    #[arg(long, value_name = "FILE", requires = "compare")]
    fork_out: Option<PathBuf>,
}

/// The result for one server, from the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
enum HistoryVerdict {
    Ok,
    Unreachable,
    /// It has no checkpoint, or one of an unknown committee.
    Unknown,
    Stale,
    OtherIncarnation,
    Invalid,
    Fork,
}

impl HistoryVerdict {
    fn of(failure: &Failure) -> Self {
        match failure.exit() {
            Exit::Unreachable => Self::Unreachable,
            Exit::Negative => Self::Invalid,
            _ => Self::Unknown,
        }
    }

    fn failure(self) -> Option<Failure> {
        let (exit, what) = match self {
            Self::Ok => return None,
            Self::Unreachable => (Exit::Unreachable, "not all servers have answered"),
            Self::Unknown => (Exit::Failed, "not all histories could be compared"),
            Self::Stale => (Exit::Negative, "not all histories are fresh"),
            Self::OtherIncarnation => {
                (Exit::Negative, "the cluster was restored, and not all servers show the same incarnation")
            }
            Self::Invalid => (Exit::Negative, "a server has sent something invalid"),
            Self::Fork => (Exit::Negative, "the committee has signed two histories"),
        };
        Some(Failure::say(exit, what))
    }
}

/// What one server shows.
struct ComparedServer {
    url: String,
    client: Client,
    history: Option<SignedHistory>,
    /// The seconds since a quorum has confirmed the history.
    age_s: Option<u64>,
    verdict: HistoryVerdict,
    problem: Option<String>,
}

impl ComparedServer {
    async fn ask(url: String, client: Client, known: &CommitteeChain, age_s_max: u64) -> Self {
        let mut server = Self { url, client, history: None, age_s: None, verdict: HistoryVerdict::Ok, problem: None };
        let history = match read_history(&server.client, known).await {
            Ok(history) => history,
            Err(failure) => {
                server.note(HistoryVerdict::of(&failure), failure);
                return server;
            }
        };
        if history.is_by_retired_keys(&known.epochs().newest().committee) {
            server.note(HistoryVerdict::Stale, "its committee has been replaced");
        }
        match read_age_s(&server.client, &history).await {
            Ok(age_s) => server.age_s = Some(age_s),
            Err(failure) => server.note(HistoryVerdict::Stale, format_args!("its age is unknown: {failure}")),
        }
        if server.age_s.is_some_and(|age_s| age_s > age_s_max) {
            server.note(HistoryVerdict::Stale, "it is older than --max-age");
        }
        server.history = Some(history);
        server
    }

    /// Keeps the worst problem, without the advice of a failure.
    fn note(&mut self, verdict: HistoryVerdict, problem: impl fmt::Display) {
        if verdict > self.verdict {
            self.verdict = verdict;
            self.problem = problem.to_string().lines().next().map(plain);
        }
    }
}

/// Verifies a server's checkpoint. If that needs later committees, the server must prove them.
async fn read_history(client: &Client, known: &CommitteeChain) -> Result<SignedHistory, Failure> {
    let note = client.checkpoint().await?;
    let history = match SignedHistory::new(known.clone(), &note) {
        Err(CheckpointFault::Epoch(_) | CheckpointFault::Signatures(_) | CheckpointFault::Quorum { .. }) => {
            let committees = known.branch(&read_changes(client).await?).map_err(CheckpointFault::Epoch);
            committees.and_then(|committees| SignedHistory::new(committees, &note))
        }
        history => history,
    };
    history.map_err(checkpoint_failure)
}

async fn read_changes(client: &Client) -> Result<Vec<String>, Failure> {
    match client.read(&aegis_mirror::STATUS.target()).await {
        Ok(mirror) => Ok(mirror.value.committee_changes),
        Err(ClientError::Refused(_)) => Ok(committee_changes(client).await?),
        Err(error) => Err(error.into()),
    }
}

/// Reads the checkpoint with the seats' timestamps. It may be a little shorter or longer than `history`.
async fn read_age_s(client: &Client, history: &SignedHistory) -> Result<u64, Failure> {
    let (note, signed) = (client.tlog_checkpoint().await?, history.checkpoint());
    let cosigned =
        verify_cosigned(history.committees().epochs(), signed.incarnation, &note).map_err(Failure::failed)?;
    let mut trees = [(signed.size, signed.root), (cosigned.size, cosigned.root)];
    trees.sort_unstable();
    let [(from, from_root), (to, to_root)] = trees;
    let path = read_consistency(client, from, (to, to_root)).await?;
    verify_consistency(from, &from_root, to, &to_root, &path.proof).map_err(Failure::failed)?;
    let age = Timestamp::now().duration_since(cosigned.signed_at);
    Ok(age.as_secs().try_into().unwrap_or(0))
}

/// Reads the proof that leads from a size to a tree of the server. It is not verified.
async fn read_consistency(
    client: &Client,
    from: u64,
    (to, to_root): (u64, Digest),
) -> Result<ConsistencyProof, Failure> {
    if from < to {
        return Ok(client.consistency_proof(from, Some(to)).await?.value);
    }
    Ok(ConsistencyProof { from, to, from_root: to_root, to_root, proof: Vec::new() })
}

/// Returns the fork, if `shorter` is not the beginning of `longer`. `client` asks the server of `longer`.
async fn find_fork(
    client: &Client,
    longer: &SignedHistory,
    shorter: &SignedHistory,
) -> Result<Option<ProvenFork>, Failure> {
    let tree = (longer.checkpoint().size, longer.checkpoint().root);
    let path = read_consistency(client, shorter.checkpoint().size, tree).await?;
    let invalid = |error| Failure::new(Exit::Negative, anyhow::Error::new(error).context("its consistency proof"));
    let proof = shorter.fork_with_larger(longer, &path).map_err(invalid)?;
    let fork = proof.map(|proof| proof.verify(longer.committees()));
    fork.transpose().map_err(Failure::failed)
}

/// Compares each history with the longest one of its incarnation, and returns the first fork.
async fn compare_all(servers: &mut [ComparedServer]) -> Option<ProvenFork> {
    let shown = servers.iter().enumerate();
    let mut shown: Vec<_> = shown.filter_map(|(place, it)| Some((place, it.history.clone()?))).collect();
    shown.sort_by_key(|(_, it)| Reverse((it.checkpoint().incarnation, it.checkpoint().size)));
    let incarnations = shown.chunk_by(|(_, one), (_, next)| one.reaches(next));
    let mut first_fork = None;
    for (earlier, histories) in incarnations.enumerate() {
        let [(longest, longer), others @ ..] = histories else {
            continue;
        };
        for (place, _) in histories.iter().filter(|_| earlier > 0) {
            servers[*place].note(HistoryVerdict::OtherIncarnation, "it shows another incarnation");
        }
        for (place, shorter) in others {
            match find_fork(&servers[*longest].client, longer, shorter).await {
                Ok(None) => {}
                Ok(Some(fork)) => {
                    for (one, other) in [(*place, *longest), (*longest, *place)] {
                        let problem = format!("it contradicts {}", servers[other].url);
                        servers[one].note(HistoryVerdict::Fork, problem);
                    }
                    first_fork.get_or_insert(fork);
                }
                Err(failure) => servers[*longest].note(HistoryVerdict::of(&failure), failure),
            }
        }
    }
    first_fork
}

/// A client of one server. Only the nodes of `--endpoint` get the token.
fn client_of(context: &Context<'_>, url: &str) -> Result<Client, Failure> {
    let client = if context.global.endpoint.iter().any(|node| node == url) {
        context.client_of(url)?.in_all_spaces()
    } else {
        let timeout = Duration::from_secs(context.global.timeout);
        Client::new(&[url.to_owned()], None, context.authority()?.as_deref(), timeout)?
    };
    Ok(client.reading_stale())
}

fn save(fork: &ProvenFork, out: Option<&Path>) -> Result<PathBuf, Failure> {
    let short_id: String = fork.id.to_string().chars().take(8).collect();
    let path = out.map_or_else(|| format!("fork-{short_id}.json").into(), Path::to_owned);
    secret::replace_public(&path, fork.proof.to_text()).map_err(Failure::failed)?;
    Ok(path)
}

fn table(servers: &[ComparedServer]) -> TextTable {
    let mut table = TextTable::new(&["SERVER", ">INCARNATION", ">CLOSINGS", ">ENTRIES", ">AGE", "RESULT"]);
    let cell = |value: Option<String>| value.unwrap_or_else(|| "-".to_owned());
    for server in servers {
        let checkpoint = server.history.as_ref().map(SignedHistory::checkpoint);
        table.row(&[
            &server.url,
            &cell(checkpoint.map(|it| it.incarnation.to_string())),
            &cell(checkpoint.map(|it| it.ordinal.to_string())),
            &cell(checkpoint.map(|it| it.size.to_string())),
            &cell(server.age_s.map(|age_s| format!("{age_s} s"))),
            &server.problem.as_deref().unwrap_or("ok"),
        ]);
    }
    table
}

fn to_json(server: &ComparedServer) -> serde_json::Value {
    let checkpoint = server.history.as_ref().map(SignedHistory::checkpoint);
    json!({
        "url": server.url, "result": server.verdict, "problem": server.problem, "age_s": server.age_s,
        "incarnation": checkpoint.map(|it| it.incarnation), "ordinal": checkpoint.map(|it| it.ordinal),
        "size": checkpoint.map(|it| it.size), "root": checkpoint.map(|it| it.root),
    })
}

pub(super) async fn run(
    context: &mut Context<'_>,
    args: &CompareHistoriesArgs,
    known: &CommitteeChain,
) -> Result<(), Failure> {
    let named = args.compare.as_ref().filter(|urls| !urls.is_empty());
    let urls = named.unwrap_or(&context.global.endpoint).iter();
    let mut asked = Vec::new();
    for url in urls.filter(|url| !url.trim().is_empty()) {
        let client = client_of(context, url)?;
        asked.push(ComparedServer::ask(url.clone(), client, known, args.max_age));
    }
    let mut servers = join_all(asked).await;
    let fork = compare_all(&mut servers).await;
    let worst = servers.iter().map(|server| server.verdict).max();
    let worst = worst.ok_or_else(|| Failure::say(Exit::Usage, "--compare names no server"))?;
    let saved = fork.as_ref().map(|fork| save(fork, args.fork_out.as_deref()));
    let result = json!({
        "result": worst,
        "servers": servers.iter().map(to_json).collect::<Vec<_>>(),
        "fork": fork.as_ref().map(|fork| ForkJson::of(fork, known)),
        "fork_file": saved.as_ref().and_then(|saved| Some(saved.as_ref().ok()?.to_string_lossy())),
    });
    context.console.show(&result, table(&servers))?;
    let Some(failure) = worst.failure() else {
        context.console.note("all servers show one fresh history");
        return Ok(());
    };
    Err(match fork.zip(saved) {
        Some((fork, Ok(path))) => failure.advise(format_args!(
            "{}\nPublish the proof; anybody can check it:\n  aegis verify --fork {} --genesis genesis.json",
            plain(&aegis_explain::sentence(&fork.to_string())),
            quoted(&path.to_string_lossy()),
        )),
        Some((_, Err(unsaved))) => failure.advise(format_args!("the proof was not saved: {unsaved}")),
        None => failure,
    })
}

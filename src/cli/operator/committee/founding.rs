//! `aegis committee found`: the administrators appoint a new committee, because the old one has lost its quorum for
//! good or because there was none.

mod effects;
mod seats;
mod tables;

use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::{Client, trusted};
use aegis_crypto::claims::{FoundedSeat, FoundingClaims};
use aegis_crypto::{Jwk, Jws, SeatCount, SecretKey, Typ, jws};
use aegis_files::secret;
use aegis_ledger::{Founding, FoundingFile, Genesis, STATEMENT_BYTES_MAX};
use aegis_offline::folder::administrator_keys;
use clap::Args;
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::seat_machines::SeatMachines;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::jwk::parse_jwk;
pub(crate) use effects::LOST_KEYS;

const POLL: Duration = Duration::from_millis(500);

#[derive(Debug, Args)]
pub(crate) struct FoundArgs {
    /// Give each voting node and witness a seat, whose key it makes through this shell command, as for `aegis init`
    #[arg(long, value_name = "COMMAND", conflicts_with_all = ["seats", "sign"])]
    through: Option<String>,
    /// A seat and its public key, like node-1={"crv":"Ed25519",...}; by default the nodes that answer keep their
    /// seats, and other nodes get one if the operator's folder has their key
    #[arg(long = "seat", value_name = "NAME=JWK", value_parser = parse_seat, conflicts_with = "sign")]
    seats: Vec<(String, Jwk)>,
    /// An administrator's private key; more than half of the administrators must sign. By default all keys in the
    /// operator's folder are used
    #[arg(long = "administrator-key", value_name = "FILE")]
    keys: Vec<PathBuf>,
    /// The file to create; everybody needs it to verify the new committee's certificates
    #[arg(long, value_name = "FILE", required_unless_present = "sign")]
    out: Option<PathBuf>,
    /// Add your signature to this file, which another administrator has created
    #[arg(long, value_name = "FILE", conflicts_with = "out")]
    sign: Option<PathBuf>,
    /// Do not compare the nodes' tables first; seats with unconfirmed tables may then stay silent
    #[arg(long, conflicts_with = "sign")]
    no_comparison: bool,
}

fn parse_seat(text: &str) -> Result<(String, Jwk), String> {
    let (name, key) = text.split_once('=').ok_or("write it as NAME=JWK")?;
    Ok((name.to_owned(), parse_jwk(key)?))
}

pub(crate) async fn run(context: &mut Context<'_>, client: &Client, args: &FoundArgs) -> Result<(), Failure> {
    let genesis = client.genesis().await?;
    let token_file = context.global.token_file.clone();
    let operator = token_file.as_deref().map(secret::parent);
    let keys = own_keys(&genesis, operator, &args.keys)?;
    let (path, claims, mut file) = match (&args.sign, &args.out) {
        (Some(begun), _) => {
            let file = trusted::read_founding(begun)?;
            let claims = claims_of(begun, &file)?;
            let seats = claims.seats.iter().map(|it| (it.name.as_str(), it.public_key.public_key().kid().to_string()));
            confirm(context, client, seats.collect(), begun).await?;
            (begun, claims, file)
        }
        (None, Some(out)) if out.exists() => {
            return Err(Failure::say(Exit::Failed, format_args!("{} exists already; nothing was changed", out.display()))
                .advise("name another file; or, if that founding was interrupted, finish it with --sign in place of the other options"));
        }
        (None, Some(out)) => {
            let seats = match &args.through {
                Some(through) => seats_through(context, client, through, out).await?,
                None => {
                    let seats = match args.seats.as_slice() {
                        [] => seats::by_default(client, &genesis, operator).await?,
                        seats => seats.to_vec(),
                    };
                    let shown = seats.iter().map(|(name, key)| (name.as_str(), key.public_key().kid().to_string()));
                    confirm(context, client, shown.collect(), out).await?;
                    seats
                }
            };
            let file = FoundingFile { version: FoundingFile::VERSION, statements: Vec::new() };
            (out, draft(client, &genesis, seats).await?, file)
        }
        (None, None) => return Err(Failure::say(Exit::Usage, "give --out or --sign")),
    };
    let mut about_tables = tables::take_statements(&mut file);
    let accepted = match about_tables.first() {
        Some(statement) => tables::claims_of(statement),
        None if args.sign.is_some() || args.no_comparison => None,
        None => tables::to_accept(context, client, &claims).await?,
    };
    if let Some(accepted) = accepted {
        context.console.note(format_args!(
            "You also accept the tables with the digest {}, which all new seats have after log entry {}.",
            accepted.digest, accepted.index
        ));
    }
    if accepted.is_some() && !context.console.confirm("Accept these tables?")? {
        return Err(Failure::not_confirmed("--yes"));
    }
    let shown = path.display();
    for key in keys {
        let statement = jws::sign(Typ::FOUNDING, &key, &claims).map_err(Failure::failed)?;
        // Ed25519 is deterministic, so a repeated signature is the same text.
        if !file.statements.contains(&statement) {
            file.statements.push(statement);
            about_tables.extend(accepted.map(|accepted| accepted.sign(&key)));
        }
    }
    let mut with_tables = file.clone();
    with_tables.statements.extend(about_tables);
    let write = |file: &FoundingFile| {
        let text = serde_json::to_string_pretty(file).map_err(Failure::context("cannot write JSON"))?;
        let written = match args.sign {
            Some(_) => secret::replace_public(path, &text),
            None => secret::create_public(path, text.as_bytes()),
        };
        written.map_err(Failure::failed)
    };
    let needed = genesis.administrators().len() / 2 + 1;
    let signed = file.statements.len();
    if signed < needed {
        write(&with_tables)?;
        return context.console.show(
            &json!({"file": path.to_string_lossy(), "signed": signed, "needed": needed}),
            format_args!(
                "{signed} of {needed} required administrators have signed. The next one runs:\n  \
                 aegis committee found --sign {shown} --administrator-key FILE"
            ),
        );
    }
    // Finds errors before the file is written.
    let founding = Founding::read(&genesis, &file.statements).map_err(Failure::failed)?;
    write(&file)?;
    let answer = client.found_committee(&with_tables).await;
    let answer = answer.map_err(|error| {
        Failure::from(error).advise(format_args!(
            "if the cluster has changed since the first signature, remove {shown} and start again"
        ))
    })?;
    if args.through.is_some() {
        await_seats(context, client).await?;
    }
    let committee = &founding.committee;
    let count = SeatCount::new(committee.seats.len()).map_or(0, SeatCount::count);
    context.console.show_answer(
        &answer,
        format_args!(
            "Appointed a committee of {count} for epoch {}, from closing {} on.\n\
             Publish {shown} together with the genesis document. Without it, nobody can verify the\n\
             certificates of this committee and of later ones:\n  \
             aegis verify FILE --genesis genesis.json --accept-founding {shown}",
            committee.epoch, committee.since,
        ),
    )
}

/// Each seat has its name, and its key or its machine.
async fn confirm(
    context: &mut Context<'_>,
    client: &Client,
    seats: Vec<(&str, String)>,
    file: &Path,
) -> Result<(), Failure> {
    let names = Vec::from_iter(seats.iter().map(|(name, _)| *name));
    context.console.note(effects::describe(client, &names, file).await?);
    let seats = Vec::from_iter(seats.iter().map(|(name, place)| plain(&format!("{name} ({place})"))));
    if context.console.confirm(&format!("Appoint a committee of {}?", seats.join(", ")))? {
        Ok(())
    } else {
        Err(Failure::not_confirmed("--yes"))
    }
}

/// The machines make their keys only after the administrator has agreed.
async fn seats_through(
    context: &mut Context<'_>,
    client: &Client,
    through: &str,
    file: &Path,
) -> Result<Vec<(String, Jwk)>, Failure> {
    let machines = SeatMachines::find(context, through).await?;
    let planned = machines.plan_founding(context)?;
    let shown = planned.iter().map(|it| (it.name.as_str(), it.machine.member.api_address.clone()));
    confirm(context, client, shown.collect(), file).await?;
    let seats =
        planned.into_iter().map(|it| Ok((it.name, it.key.map_or_else(|| machines.new_key(context, &it.machine), Ok)?)));
    seats.collect()
}

/// Waits until all seats sign, or names those that do not.
async fn await_seats(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let end = Instant::now() + Duration::from_secs(context.global.timeout);
    loop {
        let seats = client.committee().await?.value.members;
        let silent = Vec::from_iter(seats.iter().filter(|it| it.node.is_none()).map(|it| it.name.as_str()));
        if silent.is_empty() {
            return Ok(());
        }
        if Instant::now() >= end {
            context
                .console
                .warn(format_args!("these seats do not sign yet: {}; `aegis doctor` says why", silent.join(", ")));
            return Ok(());
        }
        sleep(POLL).await;
    }
}

/// Builds the statement to sign from the cluster's current state.
async fn draft(client: &Client, genesis: &Genesis, seats: Vec<(String, Jwk)>) -> Result<FoundingClaims, Failure> {
    let draft = client.founding_draft().await?;
    Ok(FoundingClaims {
        aud: genesis.cluster_id(),
        incarnation: draft.incarnation,
        epoch: draft.epoch,
        since: draft.since,
        head: draft.head,
        seats: seats.into_iter().map(|(name, public_key)| FoundedSeat { name, public_key }).collect(),
        iat: jiff::Timestamp::now().as_second(),
    })
}

/// Reads the statement that another administrator has signed.
fn claims_of(path: &Path, file: &FoundingFile) -> Result<FoundingClaims, Failure> {
    let what = || format!("{} contains no valid statement of an administrator", path.display());
    let first = file.statements.first().ok_or_else(|| Failure::say(Exit::Negative, what()))?;
    let statement = Jws::parse(first, Typ::FOUNDING, STATEMENT_BYTES_MAX);
    let claims = statement.and_then(|statement| statement.claims());
    claims.map_err(|error| Failure::new(Exit::Negative, anyhow::Error::new(error).context(what())))
}

/// Reads the keys to sign with: the named files, or else the administrators' keys in the operator's folder.
fn own_keys(genesis: &Genesis, operator: Option<&Path>, named: &[PathBuf]) -> Result<Vec<SecretKey>, Failure> {
    let count = u64::try_from(genesis.administrators().len()).unwrap_or(u64::MAX);
    let known = operator.map(|operator| administrator_keys(operator, count));
    let known = known.into_iter().flatten().filter(|path| path.exists());
    let keys = match named {
        [] => read_keys(&known.collect::<Vec<_>>())?,
        named => read_keys(named)?,
    };
    if keys.is_empty() {
        return Err(Failure::say(Exit::Usage, "no administrator's key was found")
            .advise("pass --administrator-key FILE; `aegis init` created administrator.pem in the folder `operator`"));
    }
    Ok(keys)
}

fn read_keys(files: &[PathBuf]) -> Result<Vec<SecretKey>, Failure> {
    let keys = files.iter().map(|file| secret::read_key(file));
    keys.collect::<Result<_, _>>().map_err(Failure::failed)
}

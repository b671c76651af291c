//! `aegis signer certificates`: lists SSH certificates, and writes a revocation list.

use std::path::PathBuf;

use aegis_client::Client;
use aegis_crypto::ssh::revocation_list;
use aegis_explain::time::local;
use aegis_files::secret;
use aegis_ledger::{ERASED, Name, Principal, Standing};
use clap::Args;
use jiff::Timestamp;
use serde_json::json;
use std::time::Duration;

use crate::connection::certificates::IssuedCertificate;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

#[derive(Debug, Args)]
pub(crate) struct CertificatesArgs {
    /// The signer's name
    name: Name,
    /// Write the certificates that were revoked, or whose requester was removed, to this file, for `RevokedKeys` of sshd
    #[arg(long, value_name = "FILE")]
    revocation_list: Option<PathBuf>,
}

const VALID: &str = "valid";

pub(super) async fn run(context: &mut Context<'_>, client: &Client, args: &CertificatesArgs) -> Result<(), Failure> {
    let mut rows = Vec::new();
    for certificate in IssuedCertificate::of_signer(client, &args.name).await? {
        rows.push((status(client, &certificate).await?, certificate));
    }
    rows.sort_by_key(|(_, certificate)| certificate.id);
    if let Some(file) = &args.revocation_list {
        let ids: Vec<_> = rows.iter().filter(|(status, _)| *status != VALID).map(|(_, it)| it.id.to_string()).collect();
        let list = revocation_list(&ids, Timestamp::now().as_second().unsigned_abs());
        secret::replace_public(file, list).map_err(Failure::failed)?;
        context.console.note(format_args!(
            "wrote {}, which revokes {} of these certificates",
            file.display(),
            ids.len()
        ));
    }
    context.console.note("this list is the node's word");
    let mut table = TextTable::new(&["CERTIFICATE", "REQUESTER", "LOGIN", "EXPIRES BY", "STATUS"]);
    for (status, it) in &rows {
        table.row(&[&it.id, &it.requester, &plain(it.login.as_deref().unwrap_or(ERASED)), &local(it.until), status]);
    }
    let items = rows.iter().map(|(status, it)| {
            json!({"proposal_id": it.id.to_string(), "requester": it.requester.to_string(), "login": it.login, "until": it.until, "status": status})
        });
    let result = json!({"certificates": items.collect::<Vec<_>>()});
    context.console.show(&result, table)
}

async fn status(client: &Client, certificate: &IssuedCertificate) -> Result<&'static str, Failure> {
    if let Principal::Agent(id) = &certificate.requester
        && client.agent(id).await?.status.known().is_some_and(Standing::is_final)
    {
        return Ok("requester removed");
    }
    Ok(if client.signature(certificate.id, None, Duration::ZERO).await?.revoked { "revoked" } else { VALID })
}

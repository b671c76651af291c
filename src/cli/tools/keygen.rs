//! `aegis keygen`: creates a private key, or shows its public key.

use std::path::PathBuf;

use aegis_crypto::{Jwk, SecretKey};
use aegis_files::secret;
use clap::Args;
use serde_json::json;

use crate::connection::context::Context;
use crate::terminal::failure::Failure;

#[derive(Debug, Args)]
pub(crate) struct KeygenArgs {
    /// The key file (PKCS#8 PEM, mode 0600); an existing file is never overwritten
    file: PathBuf,
    /// Show the public key of an existing file instead of creating one
    #[arg(long)]
    show: bool,
}

pub(crate) fn run(context: &mut Context<'_>, args: &KeygenArgs) -> Result<(), Failure> {
    let key = if args.show {
        secret::read_key(&args.file).map_err(Failure::failed)?
    } else {
        let key = SecretKey::generate().map_err(Failure::failed)?;
        secret::create(&args.file, &key.to_pem()).map_err(Failure::failed)?;
        key
    };
    let (kid, jwk) = (key.public().kid(), Jwk::from(key.public()));
    let shown = json!({"file": args.file.to_string_lossy(), "kid": kid, "jwk": jwk});
    let jwk = serde_json::to_string(&jwk).map_err(Failure::context("cannot write the key"))?;
    let text = format!("file  {}\nkid   {kid}\njwk   {jwk}", args.file.display());
    if args.show { context.console.deliver(&shown, text + "\n") } else { context.console.show(&shown, text) }
}

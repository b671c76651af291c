//! `aegis space look`: shows and changes the look of a space or of the cluster.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use aegis_answers::looks::Look;
use aegis_answers::plain;
use aegis_client::Client;
use aegis_ledger::acts::{SetHostName, SetLogo, SetLook};
use aegis_ledger::{Act, DEFAULT_SPACE, Image, LOGO_BYTES_MAX, Name};
use clap::{Args, ValueEnum};

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::terminal::failure::{Exit, Failure};
use crate::voter::acts::give;

#[derive(Debug, Args)]
pub(crate) struct LookArgs {
    /// The space's name, or `default` for the whole cluster
    name: Name,
    /// The name that people read, in any script
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,
    /// The colour of links and buttons, like '#1d4f91'
    #[arg(long, alias = "color")]
    colour: Option<String>,
    /// One line of plain text at the end of each page
    #[arg(long, value_name = "TEXT")]
    footer: Option<String>,
    /// A PNG, JPEG or WebP file of up to 32 KB and 512 × 512 pixels
    #[arg(long, value_name = "FILE")]
    logo: Option<PathBuf>,
    /// A host name that redirects browsers to the space; only operators set it
    #[arg(long, value_name = "HOST")]
    host_name: Option<String>,
    /// Remove these parts of the look
    #[arg(long, value_name = "PART", value_delimiter = ',')]
    remove: Vec<LookPart>,
    #[command(flatten)]
    by: OrderSigner,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum LookPart {
    Title,
    Colour,
    Footer,
    Logo,
    HostName,
}

impl LookArgs {
    /// Returns the new value of a part, or `None` if it stays as it is.
    fn changed<T: Clone>(&self, part: LookPart, given: Option<&T>) -> Result<Option<Option<T>>, Failure> {
        let is_removed = self.remove.contains(&part);
        if is_removed && given.is_some() {
            let why = "--remove names a part that another option sets; leave one of them out";
            return Err(Failure::say(Exit::Usage, why));
        }
        Ok((is_removed || given.is_some()).then(|| given.cloned()))
    }

    /// Builds the command for the title, the colour and the footer, if one of them changes. It must repeat the others.
    async fn set_look(&self, client: &Client) -> Result<Option<SetLook>, Failure> {
        let title = self.changed(LookPart::Title, self.title.as_ref())?;
        let colour = self.changed(LookPart::Colour, self.colour.as_ref())?;
        let footer = self.changed(LookPart::Footer, self.footer.as_ref())?;
        if title.is_none() && colour.is_none() && footer.is_none() {
            return Ok(None);
        }
        let before = client.looks(&self.name).await?.value.into_own();
        Ok(Some(SetLook {
            space: before.space,
            title: title.unwrap_or(before.title),
            colour: colour.unwrap_or(before.colour.map(|colour| colour.to_string())),
            footer: footer.unwrap_or(before.footer),
        }))
    }
}

pub(crate) async fn run(context: &mut Context<'_>, client: &Client, args: &LookArgs) -> Result<(), Failure> {
    let mut acts = Vec::from_iter(args.set_look(client).await?.map(Act::from));
    if let Some(path) = args.changed(LookPart::Logo, args.logo.as_ref())? {
        let file = path.as_deref().map(read_logo).transpose()?;
        acts.push(SetLogo::new(args.name.clone(), file.as_deref()).into());
    }
    if let Some(host) = args.changed(LookPart::HostName, args.host_name.as_ref())? {
        if args.name.as_str() == DEFAULT_SPACE {
            let why = "only spaces have host names; the cluster's address is `api.public_url`";
            return Err(Failure::say(Exit::Usage, why));
        }
        if host.is_some() && client.status().await?.public_url.is_none() {
            let why = "a host name redirects to `api.public_url`; set that on all nodes first";
            return Err(Failure::say(Exit::Failed, why));
        }
        let space = args.name.clone();
        acts.push(SetHostName { space, host }.into());
    }
    let mut last = None;
    for act in acts {
        last = Some(give(context, client, &args.by, act).await?);
    }
    if let Some(answer) = last {
        return context.console.show_answer(&answer, format_args!("Changed the look of {}.", args.name));
    }
    let looks = client.looks(&args.name).await?;
    context.console.show_answer(&looks.raw, render(looks.value.into_own()))
}

/// Reads the file of a logo, and refuses it before any part of the look has changed.
fn read_logo(path: &Path) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    let too_many = u64::try_from(LOGO_BYTES_MAX + 1).expect("the limit is small");
    File::open(path)
        .and_then(|file| file.take(too_many).read_to_end(&mut bytes))
        .map_err(Failure::context(format!("cannot read {}", path.display())))?;
    Image::of_logo(&bytes).map_err(Failure::context(path.display()))?;
    Ok(bytes)
}

fn render(look: Look) -> String {
    let logo = look.logo.map(|logo| format!("{} × {} pixels", logo.width, logo.height));
    let parts = [
        ("title", look.title),
        ("colour", look.colour.map(|colour| colour.to_string())),
        ("footer", look.footer),
        ("logo", logo),
        ("host name", look.host_name),
    ];
    let lines = parts.map(|(name, value)| format!("{name:<11}{}", plain(value.as_deref().unwrap_or("-"))));
    lines.join("\n")
}

//! `aegis shared`: counters, sets and registers that the agents of a space share.

use aegis_answers::shared::{SharedChangeRequest, SharedType};
use aegis_client::DraftClient;
use aegis_client::shared::{addition, assignment};
use clap::{Args, Subcommand, ValueEnum};
use serde_json::{Value, json};

use super::member::MemberArgs;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

#[derive(Debug, Args)]
pub(crate) struct SharedArgs {
    #[command(subcommand)]
    command: SharedCommand,
    #[command(flatten)]
    member: MemberArgs,
}

#[derive(Debug, Subcommand)]
enum SharedCommand {
    /// List the shared objects of your space
    List,
    /// Print a value; a set has one item on each line
    Show {
        /// The object's name
        name: String,
    },
    /// Create an empty object
    Create {
        /// The object's name
        name: String,
        /// The object's type
        #[arg(long = "type", value_name = "TYPE")]
        kind: SharedTypeArg,
    },
    /// Add a number to a counter, or an item to a set
    Add {
        /// The object's name
        name: String,
        /// The number or the item
        #[arg(allow_negative_numbers = true)]
        value: String,
        /// Create the object with this type if it does not exist
        #[arg(long = "type", value_name = "TYPE")]
        kind: Option<SharedTypeArg>,
    },
    /// Remove an item from a set
    Remove {
        /// The set's name
        name: String,
        /// The item
        #[arg(allow_negative_numbers = true)]
        item: String,
    },
    /// Write a register, and create it if it does not exist
    Set {
        /// The register's name
        name: String,
        /// A JSON value; anything else is stored as a string
        #[arg(allow_negative_numbers = true)]
        value: String,
    },
    /// Delete an object, and free its name
    Delete {
        /// The object's name
        name: String,
    },
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum SharedTypeArg {
    /// A counter that only grows
    #[value(alias = "g_counter")]
    GCounter,
    /// A counter that grows and shrinks
    #[value(alias = "pn_counter")]
    PnCounter,
    /// A set of strings, in which adding wins over a concurrent removal
    #[value(alias = "or_set")]
    OrSet,
    /// A JSON value, of which the last one written wins
    #[value(alias = "lww_register")]
    LwwRegister,
}

impl From<SharedTypeArg> for SharedType {
    fn from(kind: SharedTypeArg) -> Self {
        match kind {
            SharedTypeArg::GCounter => Self::GCounter,
            SharedTypeArg::PnCounter => Self::PnCounter,
            SharedTypeArg::OrSet => Self::OrSet,
            SharedTypeArg::LwwRegister => Self::LwwRegister,
        }
    }
}

pub(crate) async fn run(context: &mut Context<'_>, args: &SharedArgs) -> Result<(), Failure> {
    let member = args.member.connect(context).await?;
    let drafts = member.drafts().await?;
    let object = match &args.command {
        SharedCommand::List => return list(context, drafts).await,
        SharedCommand::Delete { name } => {
            drafts.delete_shared(name).await?;
            context.console.note(format_args!("Deleted {name}."));
            return Ok(());
        }
        SharedCommand::Show { name } => drafts.read_shared(name).await?,
        SharedCommand::Create { name, kind } => drafts.register_shared(name, (*kind).into()).await?,
        SharedCommand::Add { name, value, kind } => {
            let change = addition(drafts, name, value, kind.map(Into::into)).await?;
            drafts.change_shared(name, change).await?
        }
        SharedCommand::Remove { name, item } => {
            let change = SharedChangeRequest { remove: Some(item.clone()), ..SharedChangeRequest::default() };
            drafts.change_shared(name, change).await?
        }
        SharedCommand::Set { name, value } => drafts.change_shared(name, assignment(value)).await?,
    };
    match &object.value.value {
        Value::Array(items) if object.r#type == SharedType::OrSet => {
            for item in items.iter().filter_map(Value::as_str) {
                context.console.line(plain(item));
            }
            context.console.json_answer(&object.raw)
        }
        value => context.console.show_answer(&object.raw, plain(&value.to_string())),
    }
}

async fn list(context: &mut Context<'_>, drafts: DraftClient<'_>) -> Result<(), Failure> {
    let objects = drafts.list_shared().await?;
    let mut table = TextTable::new(&["NAME", "TYPE"]);
    for object in &objects {
        table.row(&[&object.name, &object.r#type]);
    }
    let result = json!({"objects": objects, "next_cursor": null});
    context.console.show(&result, table)
}

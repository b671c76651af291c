//! `aegis registrar invite` and `invited`: invites one person or a whole list, and shows who has joined.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::invitations::InvitationState;
use aegis_client::Client;
use aegis_explain::time::{local, parse_seconds};
use aegis_ledger::{AgentId, Role};
use aegis_registrar::{Invitation, Inviter, JoinQueue, base_url};
use clap::Args;
use csv::{ReaderBuilder, StringRecord, Trim};
use reqwest::Url;
use serde_json::json;

use super::{DEFAULT_URL, RegistrarKey, id_of, serve};
use crate::connection::context::Context;
use crate::operator::agent::AgentKind;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::terminal::text_file;

/// The longest list of people, in bytes.
const LIST_BYTES_MAX: usize = 4 * 1024 * 1024;

#[derive(Debug, Args)]
pub(crate) struct InviteArgs {
    #[command(flatten)]
    key: RegistrarKey,
    /// The URL at which people reach the registrar; by default the one that `aegis registrar serve` was given
    #[arg(long, value_name = "URL")]
    public_url: Option<Url>,
    /// The folder in which the registrar keeps requests to join
    #[arg(long, value_name = "FOLDER", default_value = "registrar")]
    dir: PathBuf,
    /// The id of the new agent; generated at random by default. With the id of an agent that exists, the link gives it
    /// another key
    #[arg(long, conflicts_with = "file")]
    id: Option<AgentId>,
    /// The display name of the new agent
    #[arg(long, required_unless_present = "file")]
    name: Option<String>,
    /// Invite everybody in this list, and print a table (CSV) with a link for each. The list has a name on each line, or
    /// is a table with the columns `name` and `id`
    #[arg(long, value_name = "FILE", conflicts_with = "name")]
    file: Option<PathBuf>,
    /// The type of the new agent
    #[arg(long = "type", value_enum, default_value_t = AgentKind::Human)]
    kind: AgentKind,
    /// The new agent's role in its space: reader, member, manager or owner. Needs --space
    #[arg(long, default_value = "member", conflicts_with = "file")]
    role: Role,
    /// How long the link works, like 12h or 7d
    #[arg(long = "for", value_name = "TIME", value_parser = parse_seconds, default_value = "7d")]
    seconds: u64,
}

/// A person in a list.
#[derive(Debug, PartialEq, Eq)]
struct ListedPerson {
    name: String,
    id: Option<String>,
}

impl InviteArgs {
    pub(super) async fn run(&self, context: &mut Context<'_>) -> Result<(), Failure> {
        let client = context.client()?;
        let url = match &self.public_url {
            Some(url) => base_url(url),
            None => JoinQueue::address(&self.dir)?.unwrap_or_else(|| DEFAULT_URL.to_owned()),
        };
        if self.public_url.is_none() && serve::is_local(&url) {
            context.console.note(
                "this link works only on this machine; to invite others, set --public-url of `aegis registrar serve`",
            )?;
        }
        let Some(file) = &self.file else {
            let name = self.name.clone().unwrap_or_default();
            let id = id_of(&client, self.id.as_ref()).await?;
            let (id, link) = self.invite(&client, &url, name, id).await?;
            if context.wants_json() {
                let invited = json!({"agent_id": id, "link": link});
                return context.console.json(&invited);
            }
            return context.console.line(link);
        };
        let mut rows = Vec::new();
        for person in people(file)? {
            let given = person.id.as_deref().map(str::parse::<AgentId>).transpose();
            let given = given.map_err(Failure::context(format!("the id of {}", person.name)))?;
            let id = id_of(&client, given.as_ref()).await?;
            let (id, link) = self.invite(&client, &url, person.name.clone(), id).await?;
            rows.push((person.name, id, link));
        }
        if context.wants_json() {
            let rows = rows.iter();
            let rows =
                rows.map(|(name, id, link)| json!({"name": name, "agent_id": id, "link": link}));
            return context.console.json(&rows.collect::<Vec<_>>());
        }
        let mut table = csv::Writer::from_writer(Vec::new());
        let unwritable = || Failure::context::<csv::Error>("the table");
        table
            .write_record(["name", "id", "link"])
            .map_err(unwritable())?;
        for (name, id, link) in &rows {
            table
                .write_record([name.as_str(), id.as_str(), link.as_str()])
                .map_err(unwritable())?;
        }
        let table = table.into_inner().map_err(Failure::context("the table"))?;
        let table = String::from_utf8_lossy(&table).into_owned();
        context.console.line(table.trim_end())
    }

    /// Signs an invitation, and remembers whom it is for. Returns the agent's id and the link.
    async fn invite(
        &self,
        client: &Client,
        url: &str,
        name: String,
        id: AgentId,
    ) -> Result<(AgentId, String), Failure> {
        let (cluster_id, lasting) = (
            client.cluster_id().await?,
            Duration::from_secs(self.seconds),
        );
        let invitation = Invitation::new(cluster_id, id, name, self.kind.into(), lasting);
        let invitation = invitation.for_present_keys(client).await?;
        let inviter = Inviter {
            client,
            key: &self.key.read()?,
            queue: &JoinQueue::open(&self.dir)?,
            cluster_id,
            public_url: url,
            asker: None,
        };
        let id = invitation.agent_id.clone();
        Ok((id, inviter.invite(invitation, self.role).await?))
    }
}

/// Reads a list of people.
fn people(file: &Path) -> Result<Vec<ListedPerson>, Failure> {
    let text = text_file::read(file, LIST_BYTES_MAX)?;
    let people = parse_people(&text).map_err(Failure::context(file.display().to_string()))?;
    match people.is_empty() {
        false => Ok(people),
        true => Err(Failure::say(
            Exit::Failed,
            format_args!("{} names nobody", file.display()),
        )),
    }
}

fn parse_people(text: &str) -> Result<Vec<ListedPerson>, csv::Error> {
    // Spreadsheet programs separate columns by the character that is usual in the user's country.
    let first = text.lines().next().unwrap_or_default();
    let separators = [b',', b';', b'\t'];
    let count = |separator: &u8| first.bytes().filter(|byte| byte == separator).count();
    let separator = separators.into_iter().max_by_key(count).unwrap_or(b',');
    let separator = if count(&separator) == 0 {
        b'\t'
    } else {
        separator
    };
    let mut reader = ReaderBuilder::new()
        .delimiter(separator)
        .has_headers(false)
        .flexible(true)
        .trim(Trim::All)
        .from_reader(text.as_bytes());
    let mut rows = reader.records().collect::<Result<Vec<StringRecord>, _>>()?;
    let column = |heading: &str| {
        let mut cells = rows.first()?.iter();
        cells.position(|cell| cell.eq_ignore_ascii_case(heading))
    };
    let (name, id) = match column("name") {
        Some(name) => {
            let id = column("id");
            rows.remove(0);
            (name, id)
        }
        None => (0, None),
    };
    let people = rows.iter().filter_map(|row| {
        let cell = |column| row.get(column).filter(|cell| !cell.is_empty());
        Some(ListedPerson {
            name: cell(name)?.to_owned(),
            id: id.and_then(cell).map(str::to_owned),
        })
    });
    Ok(people.collect())
}

/// Lists everybody who was invited, and whether they have joined.
pub(super) async fn invited(context: &mut Context<'_>, dir: &Path) -> Result<(), Failure> {
    let invitees = JoinQueue::open(dir)?.invitees().all();
    let invitees = invitees.map_err(Failure::failed)?;
    let client = context.client()?;
    let (agents, recorded) = (client.agents().await?, client.invitations().await?);
    let revoked = recorded.into_iter().filter(|recorded| {
        let latest = recorded.invitations.last();
        latest.is_some_and(|latest| latest.state == InvitationState::Revoked)
    });
    let revoked: BTreeSet<_> = revoked.map(|recorded| recorded.agent_id).collect();
    let agents: BTreeMap<_, _> = agents
        .into_iter()
        .map(|agent| (agent.agent_id, agent.registered_at))
        .collect();
    let rows = invitees.into_iter().map(|(id, invitee)| {
        let joined = agents.get(&id).copied();
        let state = match joined {
            Some(at) => format!("joined {}", local(at.timestamp())),
            None if revoked.contains(&id) => "not joined; the invitation was revoked".to_owned(),
            None if invitee.has_expired() => "not joined; the invitation has expired".to_owned(),
            None => "not joined yet".to_owned(),
        };
        (id, invitee.name, joined, state)
    });
    if context.wants_json() {
        let rows = rows.map(|(id, name, joined, _)| {
            json!({"agent_id": id, "name": name, "has_joined": joined.is_some()})
        });
        return context.console.json(&rows.collect::<Vec<_>>());
    }
    let mut table = TextTable::new(&["AGENT", "NAME", "STATE"]);
    for (id, name, _, state) in rows {
        table.row(&[&id, &name, &state]);
    }
    context.console.line(table)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn person(name: &str, id: Option<&str>) -> ListedPerson {
        ListedPerson {
            name: name.to_owned(),
            id: id.map(str::to_owned),
        }
    }

    #[test]
    fn a_list_can_be_lines_or_a_table_with_any_separator() {
        for text in [
            "Ann Lee\nBen\n",
            "Ann Lee\r\n\r\nBen",
            "Name\nAnn Lee\nBen\n",
        ] {
            let people = parse_people(text).unwrap();
            assert_eq!(
                people,
                [person("Ann Lee", None), person("Ben", None)],
                "{text:?}"
            );
        }
        for text in [
            "id,name\nann,\"Lee, Ann\"\n,Ben\n",
            "ID;Name;Flat\nann;Lee, Ann;3\n;Ben;4\n",
            "name\tid\nLee, Ann\tann\nBen\t\n",
        ] {
            let people = parse_people(text).unwrap();
            assert_eq!(
                people,
                [person("Lee, Ann", Some("ann")), person("Ben", None)],
                "{text:?}"
            );
        }
        assert_eq!(parse_people("Lee, Ann\n").unwrap(), [person("Lee", None)]);
    }
}

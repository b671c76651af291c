//! `aegis registrar invite --file`: reads a list of people, shows what was understood, and writes the table of links.

use std::path::{Path, PathBuf};

use aegis_files::secret;
use aegis_language::ToText;
use aegis_ledger::{AgentId, SpaceId};
use aegis_registrar::lists::{BYTES_MAX, KnownPerson, ListPlan, MemberList, PlanRules, RowStep};
use clap::Args;
use serde_json::json;
use zeroize::Zeroizing;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::terminal::text_file;

/// The summary shows this many people.
const SHOWN_PEOPLE: usize = 10;
/// The summary shows this many refused rows.
const SHOWN_REFUSED: usize = 50;
/// The words for each step, in the order of the summary.
const STEPS: [(RowStep, &str); 5] = [
    (RowStep::Invite, "new"),
    (RowStep::InviteAgain, "invited before"),
    (RowStep::AddKey, "to get another key"),
    (RowStep::Joined, "joined already"),
    (RowStep::Removed, "removed from the space"),
];

#[derive(Debug, Args)]
pub(super) struct InviteListArgs {
    /// Write the table of links to this new file, for Excel, instead of printing it
    #[arg(long, value_name = "FILE", requires = "file", conflicts_with = "name")]
    out: Option<PathBuf>,
    /// Show how the list is read, and invite nobody. With `-o json`, print every row
    #[arg(long, requires = "file", conflicts_with = "name")]
    dry_run: bool,
    /// Invite the others if some rows are refused
    #[arg(long, requires = "file", conflicts_with = "name")]
    skip_refused: bool,
    /// Give members whose id and name are in the list a link that adds a key
    #[arg(long, requires = "file", conflicts_with = "name")]
    add_keys: bool,
    /// The list's text encoding, like windows-1252, if it is not UTF-8 and has no byte order mark
    #[arg(long, value_name = "NAME", requires = "file", conflicts_with = "name")]
    encoding: Option<String>,
}

impl InviteListArgs {
    pub(super) fn read(&self, file: &Path) -> Result<MemberList, Failure> {
        if let Some(out) = self.out.as_ref().filter(|out| out.exists()) {
            let text = format_args!("{} exists already", out.display());
            return Err(Failure::say(Exit::Failed, text).advise("name a new file with --out"));
        }
        let bytes = text_file::read_bytes(file, BYTES_MAX)?;
        let list = MemberList::read(bytes, self.encoding.as_deref());
        list.map_err(Failure::context(text_file::name_of(file)))
    }

    /// Shows what will happen, and asks for consent at a terminal. Returns `None` after a dry run.
    pub(super) fn confirmed_plan(
        &self,
        context: &mut Context<'_>,
        list: MemberList,
        known: &[KnownPerson],
        space: Option<SpaceId>,
    ) -> Result<Option<ListPlan>, Failure> {
        let rules = PlanRules { space, adds_keys: self.add_keys, allows_ids: true, allows_weights: true };
        let plan = list.plan(known, &rules);
        context.console.note(summary(&plan));
        if self.dry_run {
            context.console.json(&plan)?;
        }
        if !plan.refused.is_empty() && !self.skip_refused {
            let text = "nobody was invited, because rows were refused";
            return Err(
                Failure::say(Exit::Failed, text).advise("correct these lines, or leave them out with --skip-refused")
            );
        }
        if self.dry_run {
            return Ok(None);
        }
        let question = match plan.rows.iter().filter(|row| row.step.has_link()).count() {
            0 => return Ok(Some(plan)),
            1 => "1 person gets a link".to_owned(),
            people => format!("{people} people get a link"),
        };
        if context.console.goes_on(&question)? { Ok(Some(plan)) } else { Err(Failure::not_confirmed("--yes")) }
    }

    /// Writes the links, which belong to the plan's rows.
    pub(super) fn write(
        &self,
        context: &mut Context<'_>,
        plan: &ListPlan,
        links: &[Option<(AgentId, String)>],
    ) -> Result<(), Failure> {
        if let Some(out) = &self.out {
            let written = secret::create(out, &Zeroizing::new(plan.table(links).for_excel()));
            written.map_err(|error| Failure::failed(error).advise("run the command again to get the same links"))?;
            let done = format_args!("Wrote the links to {}.", out.display());
            context.console.note(done);
        }
        let rows = plan.rows.iter().zip(links).filter_map(|(row, link)| {
            let ((id, link), person) = (link.as_ref()?, &row.person);
            Some(json!({"name": person.name, "agent_id": id, "link": link, "mail": person.mail}))
        });
        let rows: Vec<_> = rows.collect();
        match self.out {
            Some(_) => context.console.json(&rows),
            None => context.console.deliver(&rows, plan.table(links).plain()),
        }
    }
}

fn summary(plan: &ListPlan) -> String {
    let understood = &plan.understood;
    let mut columns = TextTable::new(&["COLUMN", "READ AS"]);
    for column in &understood.columns {
        columns.row(&[&column.heading, &column.meaning.to_text()]);
    }
    let format = plain(&understood.format.to_string());
    let mut parts = vec![format!("The list is {format}."), columns.to_string()];
    if !plan.rows.is_empty() {
        parts.push(first_people(plan));
    }
    let notes = understood.notes.iter().map(|note| plain(&note.to_string()));
    let mut lines: Vec<_> = notes.collect();
    let refused = plan.refused.iter().take(SHOWN_REFUSED);
    lines.extend(refused.map(|row| format!("Refused line {}: {}.", row.line, row.reason)));
    let counts = STEPS.map(|(step, words)| (plan.count(step), words));
    let counts = counts.into_iter().chain([(plan.refused.len(), "refused")]).filter(|(count, _)| *count > 0);
    let counts: Vec<_> = counts.map(|(count, words)| format!("{count} {words}")).collect();
    lines.push(format!("In all: {}.", counts.join(", ")));
    parts.push(lines.join("\n"));
    parts.join("\n\n")
}

fn first_people(plan: &ListPlan) -> String {
    let mut table = TextTable::new(&[">LINE", "NAME", "MAIL", ">WEIGHT", "STATE"]);
    for row in plan.rows.iter().take(SHOWN_PEOPLE) {
        let person = &row.person;
        let mail = person.mail.as_deref().unwrap_or_default();
        let step = STEPS.iter().find(|(step, _)| *step == row.step).map_or("", |(_, words)| words);
        let weight = person.weight.unwrap_or(1);
        table.row(&[&person.line, &person.name, &mail, &weight, &step]);
    }
    match plan.rows.len().saturating_sub(SHOWN_PEOPLE) {
        0 => table.to_string(),
        more => format!("{table}\nand {more} more"),
    }
}

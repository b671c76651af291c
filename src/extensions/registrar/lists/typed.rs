//! Reads people whom somebody has typed or pasted, one on each line.

use serde::Deserialize;

use super::error::{RefusedRow, RowFault, UnreadableList};
use super::person::ListedPerson;
use super::read::MemberList;
use super::text::{is_data, quoted};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TypedPerson {
    name: String,
    weight: Option<u32>,
    email: Option<String>,
}

impl MemberList {
    /// Typed people get the same checks as uploaded ones, and those of [`typing_fault`].
    pub(crate) fn typed(people: &[TypedPerson]) -> Result<Self, UnreadableList> {
        let mut list = Self::read(as_csv(people).into(), None)?;
        // Nobody has typed the row of headings, so it does not count as a line.
        for RefusedRow { line, reason } in &mut list.refused {
            *line -= 1;
            if let RowFault::RepeatedPerson(first) = reason {
                *first -= 1;
            }
        }
        list.people.retain_mut(|person| {
            person.line -= 1;
            let refused = typing_fault(person).map(|reason| RefusedRow { line: person.line, reason });
            refused.map(|row| list.refused.push(row)).is_none()
        });
        Ok(list)
    }
}

fn as_csv(people: &[TypedPerson]) -> String {
    let cell = |text: &str| format!("\"{}\"", text.replace('"', "\"\""));
    let rows = people.iter().map(|person| {
        let (name, email) = (cell(&person.name), person.email.as_deref().map(cell));
        let weight = person.weight.map(|weight| weight.to_string());
        format!("{name},{},{}\n", email.unwrap_or_default(), weight.unwrap_or_default())
    });
    format!("name,email,weight\n{}", rows.collect::<String>())
}

/// `Lee, Ann` and `Ann Lee, flat 3` are one person, but `Ann Lee, Ben Ray` and `Ann, Ben, Cy` are not.
fn typing_fault(person: &ListedPerson) -> Option<RowFault> {
    let parts: Vec<_> = person.name.split([',', '،']).map(str::trim).collect();
    let whole_names = parts.iter().filter(|part| part.contains(' ') && !is_data(part));
    if parts.len() > 2 || whole_names.count() > 1 {
        return Some(RowFault::SeveralNames(quoted(&person.name)));
    }
    let unread = person.cells().nth(1).filter(|address| person.mail.is_none() && !address.is_empty());
    unread.map(|address| RowFault::NotAnAddress(quoted(address)))
}

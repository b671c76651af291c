//! Compares a list with the people who were invited before, so that nobody is invited twice.
//!
//! A row belongs to a known person by its id, or else by its name. People with the same name are told apart by their mail
//! addresses and other cells. A row that only resembles a known person is refused, since a second id would be a second
//! vote.

use std::collections::{BTreeMap, HashMap, HashSet};

use aegis_answers::agents::Agent;
use aegis_crypto::Digest;
use aegis_language::t;
use aegis_ledger::{AgentId, SpaceId, Standing};
use aegis_spreadsheets::{CsvWriter, RepeatedPeople, loosely};
use serde::Serialize;

use super::columns::{ListColumn, Meaning};
use super::error::{RefusedRow, RowFault};
use super::person::{ListedPerson, RowFingerprint};
use super::read::{MemberList, Understood};
use super::text::{cleaned, quoted};

/// Somebody who was invited or has joined. An id can have two of these: from the invitation and from the ledger, whose
/// names differ after a renaming.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownPerson {
    pub id: AgentId,
    pub name: String,
    pub fingerprint: Option<RowFingerprint>,
    pub state: KnownState,
}

/// The states are in the order in which a person reaches them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum KnownState {
    Invited,
    Joined,
    Removed,
}

/// The space of a list, and what its sender may ask for.
#[derive(Clone, Debug)]
pub struct PlanRules {
    /// `None` stands for the space `default`.
    pub space: Option<SpaceId>,
    /// Whether a row with a member's id and name gives this member another key.
    pub adds_keys: bool,
    /// Whether new people get the ids in the list. Otherwise ids only serve to find known people.
    pub allows_ids: bool,
    pub allows_weights: bool,
}

/// Says what will happen for each row of a list.
#[derive(Clone, Debug, Serialize)]
pub struct ListPlan {
    pub understood: Understood,
    pub rows: Vec<PlannedRow>,
    pub refused: Vec<RefusedRow>,
    #[serde(skip)]
    columns: Vec<ListColumn>,
}

/// A person in a list, and what will happen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PlannedRow {
    pub person: ListedPerson,
    pub step: RowStep,
    /// The id with its space. It is `None` only for a new person who needs a generated one.
    pub id: Option<AgentId>,
}

/// The action for one person in a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RowStep {
    Invite,
    /// The person has not joined yet, and gets another link for the same id. Only one of the links can be used.
    InviteAgain,
    Joined,
    Removed,
    AddKey,
}

/// The step and the id for a row.
type RowMatch = Result<(RowStep, Option<AgentId>), RowFault>;

/// Everything that is known about an id.
struct KnownId<'k> {
    id: &'k AgentId,
    name: &'k str,
    /// The present and former names in lower case.
    names: Vec<String>,
    fingerprint: Option<RowFingerprint>,
    state: KnownState,
}

/// Finds the known person of each row.
struct RowMatcher<'m> {
    people: &'m [ListedPerson],
    known: BTreeMap<&'m AgentId, KnownId<'m>>,
    /// The known people whom a row has been matched with.
    taken: HashSet<&'m AgentId>,
    matches: Vec<RowMatch>,
}

impl From<&Agent> for KnownPerson {
    fn from(agent: &Agent) -> Self {
        let is_gone = agent.status.known().is_some_and(Standing::is_final);
        Self {
            id: agent.agent_id.clone(),
            name: agent.name.clone(),
            fingerprint: None,
            state: if is_gone { KnownState::Removed } else { KnownState::Joined },
        }
    }
}

impl KnownPerson {
    /// Lets a list invite removed members back. Their invitations are forgotten too.
    pub(crate) fn forget_removed(known: &mut Vec<Self>) {
        let removed = known.iter().filter(|person| person.state == KnownState::Removed);
        let removed: HashSet<_> = removed.map(|person| person.id.clone()).collect();
        known.retain(|person| !removed.contains(&person.id));
    }
}

impl RowStep {
    pub const fn has_link(self) -> bool {
        matches!(self, Self::Invite | Self::InviteAgain | Self::AddKey)
    }
}

impl MemberList {
    /// Decides what happens for each row. Known people of other spaces are ignored.
    pub fn plan(mut self, known: &[KnownPerson], rules: &PlanRules) -> ListPlan {
        if !rules.allows_ids {
            self.ignore_new_ids(known, rules.space.as_ref());
        }
        let mut matcher = RowMatcher::new(&self.people, known, rules);
        matcher.match_ids(rules);
        matcher.match_names();
        matcher.refuse_lookalikes();
        matcher.refuse_second_ids();
        let matches = matcher.matches;
        let mut rows = Vec::new();
        for (person, found) in self.people.into_iter().zip(matches) {
            let is_weighted = person.weight.is_some_and(|weight| weight != 1);
            let found = found.and_then(|(step, id)| {
                if is_weighted && !rules.allows_weights && step.has_link() {
                    Err(RowFault::WeightNotAllowed)
                } else {
                    Ok((step, id))
                }
            });
            let line = person.line;
            match found {
                Ok((step, id)) => rows.push(PlannedRow { person, step, id }),
                Err(reason) => self.refused.push(RefusedRow { line, reason }),
            }
        }
        let is_member = |row: &PlannedRow| matches!(row.step, RowStep::Joined | RowStep::AddKey);
        if rows.iter().any(|row| is_member(row) && row.person.weight.is_some()) {
            let note = t!("registrar-list-does-not");
            self.understood.notes.push(note);
        }
        self.refused.sort_by_key(|row| row.line);
        ListPlan { understood: self.understood, rows, refused: self.refused, columns: self.columns }
    }

    fn ignore_new_ids(&mut self, known: &[KnownPerson], space: Option<&SpaceId>) {
        let known: HashSet<_> = known.iter().map(|person| &person.id).collect();
        let is_new = |id: &mut AgentId| in_space(id, space).is_none_or(|id| !known.contains(&id));
        let ids = self.people.iter_mut().map(|person| &mut person.id);
        if ids.filter_map(|id| id.take_if(is_new)).count() > 0 {
            let note = t!("registrar-new-people-get");
            self.understood.notes.push(note);
        }
    }
}

impl ListPlan {
    pub fn count(&self, step: RowStep) -> usize {
        self.rows.iter().filter(|row| row.step == step).count()
    }

    /// Writes the columns `name`, `id` and `link`, and then the list's other columns. `links` has an entry for each of
    /// `rows`. Rows without a link are left out, so that the table can be used for mailing.
    pub fn table(&self, links: &[Option<(AgentId, String)>]) -> CsvWriter {
        let columns = &self.columns;
        // A line like `Ann <ann@example.org>` has its address in the column of names.
        let adds_mail = columns.iter().all(|column| column.meaning != Meaning::Mail)
            && self.rows.iter().any(|row| row.person.mail.is_some());
        let kept = columns.iter().filter(|column| column.is_kept);
        let headings = ["name", "id", "link"].into_iter().chain(kept.map(ListColumn::kept_heading));
        let mut table = CsvWriter::new(headings.chain(adds_mail.then_some("mail")));
        for (PlannedRow { person, .. }, link) in self.rows.iter().zip(links) {
            let Some((id, link)) = link else { continue };
            let cells = columns.iter().zip(person.cells());
            let kept = cells.filter_map(|(column, cell)| column.is_kept.then_some(cell));
            let mail = adds_mail.then(|| person.mail.as_deref().unwrap_or_default());
            table.row([&person.name, id.as_str(), link].into_iter().chain(kept).chain(mail));
        }
        table
    }
}

impl KnownId<'_> {
    fn mail(&self) -> Option<Digest> {
        self.fingerprint?.mail
    }

    /// Whether both have a mail address, and it is not the same.
    fn has_other_mail(&self, person: &ListedPerson) -> bool {
        let both = self.mail().zip(person.fingerprint().mail);
        both.is_some_and(|(known, listed)| known != listed)
    }

    fn found(&self) -> RowMatch {
        let step = match self.state {
            KnownState::Invited => RowStep::InviteAgain,
            KnownState::Joined => RowStep::Joined,
            KnownState::Removed => RowStep::Removed,
        };
        Ok((step, Some(self.id.clone())))
    }

    fn doubt(&self) -> RowMatch {
        let (name, id) = (quoted(self.name), self.id.clone());
        Err(RowFault::MayBeKnown { name, id })
    }
}

impl<'m> RowMatcher<'m> {
    fn new(people: &'m [ListedPerson], all: &'m [KnownPerson], rules: &PlanRules) -> Self {
        let mut known = BTreeMap::new();
        // Without a space, a list can name people of any space by their whole ids.
        let listed = people.iter().filter(|_| rules.space.is_none());
        let listed: HashSet<_> = listed.filter_map(|person| person.id.as_ref()).collect();
        let belongs = |it: &&KnownPerson| it.id.space() == rules.space || listed.contains(&it.id);
        for person in all.iter().filter(belongs) {
            let entry = known.entry(&person.id).or_insert(KnownId {
                id: &person.id,
                name: &person.name,
                names: Vec::new(),
                fingerprint: None,
                state: person.state,
            });
            let name = cleaned(&person.name).to_lowercase();
            if !entry.names.contains(&name) {
                entry.names.push(name);
            }
            entry.fingerprint = entry.fingerprint.or(person.fingerprint);
            if person.state > entry.state {
                (entry.state, entry.name) = (person.state, &person.name);
            }
        }
        Self { people, known, taken: HashSet::new(), matches: vec![Ok((RowStep::Invite, None)); people.len()] }
    }

    fn match_ids(&mut self, rules: &PlanRules) {
        let mut lines = HashMap::new();
        for (person, found) in self.people.iter().zip(&mut self.matches) {
            let Some(given) = &person.id else { continue };
            let Some(id) = in_space(given, rules.space.as_ref()) else {
                *found = Err(RowFault::Id(quoted(given.as_str())));
                continue;
            };
            let first = *lines.entry(id.clone()).or_insert(person.line);
            *found = match self.known.get(&id) {
                _ if first != person.line => Err(RowFault::RepeatedId(first)),
                None => Ok((RowStep::Invite, Some(id))),
                Some(known) => {
                    self.taken.insert(known.id);
                    let name = loosely(&person.name);
                    let has_name = known.names.iter().any(|it| loosely(it) == name);
                    let has_mail = known.mail().is_some() && known.mail() == person.fingerprint().mail;
                    match known.state {
                        KnownState::Joined if has_name && rules.adds_keys => Ok((RowStep::AddKey, Some(id))),
                        _ if has_name || has_mail => known.found(),
                        _ => Err(RowFault::IdOfAnother(quoted(known.name))),
                    }
                }
            };
        }
    }

    fn match_names(&mut self) {
        let mut groups = BTreeMap::<String, (Vec<usize>, Vec<&KnownId<'m>>)>::new();
        let people = self.people.iter().enumerate();
        for (row, person) in people.filter(|(_, person)| person.id.is_none()) {
            let (rows, _) = groups.entry(person.name.to_lowercase()).or_default();
            rows.push(row);
        }
        for known in self.known.values() {
            for name in &known.names {
                if let Some((_, namesakes)) = groups.get_mut(name) {
                    namesakes.push(known);
                }
            }
        }
        for (rows, mut namesakes) in groups.into_values() {
            namesakes.retain(|known| !self.taken.contains(known.id));
            for (row, known, is_certain) in pair(self.people, rows, namesakes) {
                self.matches[row] = if is_certain { known.found() } else { known.doubt() };
                self.taken.extend(is_certain.then_some(known.id));
            }
        }
    }

    /// Refuses a new id for a person who has another row. Whoever already has two ids keeps them.
    fn refuse_second_ids(&mut self) {
        let is_new = |found: &RowMatch| matches!(found, Ok((RowStep::Invite, _)));
        let mut rows = Vec::from_iter(self.people.iter().zip(&mut self.matches));
        rows.sort_by_key(|(_, found)| is_new(found));
        let (mut members, mut seen) = (RepeatedPeople::default(), RepeatedPeople::default());
        for (person, found) in rows {
            let member = members.add(person.line, [person.membership()]);
            if let Some((first, _)) = member.or(seen.add(person.line, [Some(person.identity())]))
                && is_new(found)
            {
                *found = Err(RowFault::RepeatedPerson(first));
            }
        }
    }

    /// Refuses new people who resemble a known person without a row: by the name in another spelling or order, or by the
    /// mail address.
    fn refuse_lookalikes(&mut self) {
        let (mut by_name, mut by_mail) = (HashMap::new(), HashMap::new());
        for known in self.known.values() {
            if known.state != KnownState::Removed && !self.taken.contains(known.id) {
                by_name.extend(known.names.iter().map(|name| (loosely(name), known)));
                by_mail.extend(known.mail().map(|mail| (mail, known)));
            }
        }
        if by_name.is_empty() {
            return;
        }
        for (person, found) in self.people.iter().zip(&mut self.matches) {
            if !matches!(found, Ok((RowStep::Invite, _))) {
                continue;
            }
            let named = by_name.get(&loosely(&person.name)).filter(|known| !known.has_other_mail(person));
            let mail = person.fingerprint().mail.filter(|_| person.id.is_none());
            if let Some(known) = named.or_else(|| by_mail.get(&mail?)) {
                *found = known.doubt();
            }
        }
    }
}

/// Pairs rows with the known people of the same name. Returns each row that may not be new, with its known person, and
/// whether that is certain.
fn pair<'k, 'm>(
    people: &[ListedPerson],
    mut rows: Vec<usize>,
    mut known: Vec<&'k KnownId<'m>>,
) -> Vec<(usize, &'k KnownId<'m>, bool)> {
    let mut pairs = Vec::new();
    if known.is_empty() {
        return pairs;
    }
    // Somebody who was removed and invited again has two ids. The one in use comes last, and is preferred.
    known.sort_by_key(|known| (known.state != KnownState::Removed, known.state));
    let details: [fn(RowFingerprint) -> Option<Digest>; 2] = [|it| Some(it.row), |it| it.mail];
    for detail in details {
        let keyed = known.iter().filter_map(|known| Some((detail(known.fingerprint?)?, *known)));
        let mut keyed: HashMap<_, _> = keyed.collect();
        rows.retain(|row| {
            let found = detail(people[*row].fingerprint()).and_then(|key| keyed.remove(&key));
            pairs.extend(found.map(|known| (*row, known, true)));
            found.is_none()
        });
        let paired: HashSet<_> = pairs.iter().map(|(_, known, _)| known.id).collect();
        known.retain(|known| !paired.contains(known.id));
    }
    if let Some(best) = known.last() {
        let rivals = known.iter().filter(|other| other.state == best.state);
        let is_single = rows.len() == 1 && rivals.count() == 1;
        let is_certain = |row: usize| is_single && !best.has_other_mail(&people[row]);
        pairs.extend(rows.iter().map(|row| (*row, *best, is_certain(*row))));
    }
    pairs
}

/// Puts the space's id in front of an id, unless it is there. Returns `None` if the id cannot belong to the space.
fn in_space(id: &AgentId, space: Option<&SpaceId>) -> Option<AgentId> {
    match (id.space(), space) {
        (None, Some(space)) => format!("{space}.{id}").parse().ok(),
        (Some(named), Some(space)) if named != *space => None,
        _ => Some(id.clone()),
    }
}

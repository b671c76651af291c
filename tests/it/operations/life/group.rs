//! The residents of a house, who have a private space, and the deciders of the cluster, who vote in public.

use std::cell::Cell;

use serde_json::{Value, json};
use tokio::sync::Mutex;

use super::record::{Record, contains};
use super::shell::{Shell, text};
use super::words::{PRIVATE, PUBLIC};
use super::{federation, meetings, step};

pub const SPACE: &str = "thistlewick-house";
const RESIDENTS: [&str; 5] = ["Olga", "Zoë", "Kwame", "Mia", "Jürgen"];
const DECIDERS: [&str; 5] = ["ada", "ben", "cyd", "dan", "eve"];

pub struct Group {
    pub operator: Shell,
    /// The first resident owns the space.
    pub residents: Vec<Shell>,
    pub deciders: Vec<Shell>,
    /// A guest of the space, who calls tools.
    pub model: Shell,
    pub record: Record,
    /// This is locked while a draft or a comment may be on only one node.
    pub replication: Mutex<()>,
    numbers: Cell<u32>,
}

impl Group {
    /// Creates the space with its members, its rules and its signers.
    pub async fn found(operator: &Shell) -> Self {
        step("found the group");
        operator.ok(&format!("space create {SPACE}")).await;
        let guest = "--type system --weight 0";
        let mut group = Self {
            model: register(operator, SPACE, "Model", guest).await,
            operator: operator.clone(),
            residents: Vec::new(),
            deciders: Vec::new(),
            record: Record::default(),
            replication: Mutex::default(),
            numbers: Cell::default(),
        };
        for id in DECIDERS {
            group.deciders.push(operator.of_agent(id, id, "default").await);
        }
        for name in RESIDENTS {
            let resident = register(operator, SPACE, name, "--type human").await;
            let fields = json!({"agent_id": resident.id});
            group.record.add(format!("/agents/{}", resident.id), fields);
            group.residents.push(resident);
        }
        let (owner, approvers) = (&group.residents[0], ids(&group.residents[1..4]));
        operator.ok(&format!("space role {} owner", owner.id)).await;
        owner.ok(&format!("space group treasurers {}", approvers.replace(',', " "))).await;
        owner.ok("approval set-rule pay treasurers 2").await;
        let retention = format!("erasure set-ballot-retention {SPACE} --days 7");
        owner.ok(&retention).await;
        meetings::adopt_rules(&group).await;

        group.create_signer("minutes", &format!("--kind file --need 2 --of {approvers}")).await;
        let body = format!("--kind ballot --need 2 --of {approvers} --relay {}", owner.id);
        group.create_signer(federation::BODY, &body).await;
        federation::join(&group).await;
        group
    }

    async fn create_signer(&self, name: &str, options: &str) {
        let owner = &self.residents[0];
        let proposal = owner.ok(&format!("signer create {name} {options}")).await;
        self.approve(&proposal).await;
        let has_key = |signer: &Value| signer["public_key"].is_object();
        owner.wait_for(&format!("/signers/{name}"), has_key).await;
    }

    /// Returns a number that no other text has.
    pub fn number(&self) -> u32 {
        self.numbers.replace(self.numbers.get() + 1) + 1
    }

    pub fn private_title(&self, subject: &str) -> String {
        format!("{subject} of {PRIVATE} House, no. {}", self.number())
    }

    pub fn public_title(&self, subject: &str) -> String {
        format!("{subject} in {PUBLIC} Park, no. {}", self.number())
    }

    /// Opens a vote, and returns its id.
    pub async fn propose(&self, author: &Shell, title: &str, options: &str) -> String {
        let proposed = author.json(&format!("propose --open --title '{title}' {options}")).await;
        let id = text(&proposed["proposal_id"]);
        self.record.add(format!("/proposals/{id}"), json!({"digest": proposed["digest"]}));
        id
    }

    pub async fn vote(&self, proposal: &str, voter: &Shell, answer: &str) {
        self.cast(proposal, voter, &format!("vote {proposal} {answer}")).await;
    }

    /// Lets two of the three treasurers approve a request.
    pub async fn approve(&self, request: &str) {
        for approver in &self.residents[1..3] {
            self.cast(request, approver, &format!("approvals approve {request} --yes")).await;
        }
    }

    async fn cast(&self, proposal: &str, voter: &Shell, command: &str) {
        voter.once(command, async || has_voted(voter, proposal).await).await;
        self.record.add(format!("/proposals/{proposal}/votes"), json!({"voter": voter.id}));
    }

    /// Lets all these voters give the same answer, and returns the certified proposal.
    pub async fn decide(&self, proposal: &str, voters: &[Shell], answer: &str) -> Value {
        for voter in voters {
            self.vote(proposal, voter, answer).await;
        }
        self.certified(proposal).await
    }

    /// Waits for the certificate of a proposal, and returns the proposal.
    pub async fn certified(&self, proposal: &str) -> Value {
        let path = format!("/proposals/{proposal}");
        let is_certified = |it: &Value| it["certified"] == true && it["outcome"].is_string();
        let decided = self.operator.wait_for(&path, is_certified).await;
        let fields = json!({"outcome": decided["outcome"], "votes": decided["votes"], "certified": true});
        self.record.add(path, fields);
        decided
    }

    /// Brings the votes to an end that were interrupted. The residents vote again, and all other requests are withdrawn.
    pub async fn finish_open_votes(&self) {
        for proposal in self.operator.proposals("status=voting").await {
            let id = text(&proposal["proposal_id"]);
            let is_by = |people: &[Shell]| people.iter().any(|it| proposal["author"] == it.id);
            let is_ordinary = proposal["type"] == "decision" && proposal["content"]["sign"].is_null();
            if is_by(&self.residents) && is_ordinary {
                step(format_args!("vote again on {id}, {}", proposal["title"]));
                self.vote_again(&id, &proposal).await;
            } else if is_by(&self.residents) || is_by(&self.deciders) {
                step(format_args!("cancel {id}, {}", proposal["title"]));
                self.while_open(&id, &self.operator, &format!("proposals cancel {id}")).await;
            }
        }
    }

    async fn vote_again(&self, id: &str, proposal: &Value) {
        let answer = proposal["options"][0].as_str().unwrap_or("for");
        let electorate = proposal["electorate"].as_array();
        for voter in &self.residents {
            let is_elector = electorate.is_none_or(|ids| ids.contains(&json!(voter.id)));
            if is_elector && !has_voted(voter, id).await {
                self.while_open(id, voter, &format!("vote {id} {answer}")).await;
            }
        }
        self.certified(id).await;
    }

    /// Runs a command, unless the vote ends first.
    async fn while_open(&self, proposal: &str, person: &Shell, command: &str) {
        let path = format!("/proposals/{proposal}");
        let has_ended = async || person.get(&path).await["status"] != "voting";
        person.once(command, has_ended).await;
    }
}

/// Registers an agent with a new key, and returns its shell.
pub async fn register(operator: &Shell, space: &str, name: &str, options: &str) -> Shell {
    let keys = format!("--key keys/{name}.pem --registrar-key c/operator/registrar.pem");
    let (full_name, path) = (format!("{name} {PRIVATE}"), format!("/agents?space={space}"));
    let register = format!("--space {space} agent register {options} --name '{full_name}' {keys}");
    operator.ok(&format!("keygen keys/{name}.pem")).await;
    let agent = operator.create(&register, &path, &json!({"name": full_name})).await;
    let id = text(&agent["agent_id"]);
    operator.of_agent(&id, name, space).await
}

async fn has_voted(voter: &Shell, proposal: &str) -> bool {
    let round = voter.get(&format!("/proposals/{proposal}")).await["round"].take();
    let votes = voter.get(&format!("/proposals/{proposal}/votes")).await;
    contains(&votes, &json!({"voter": voter.id, "round": round}))
}

/// Returns the ids of these people, separated by commas.
pub fn ids(people: &[Shell]) -> String {
    let ids: Vec<_> = people.iter().map(|person| person.id.as_str()).collect();
    ids.join(",")
}

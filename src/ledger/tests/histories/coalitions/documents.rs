//! Random documents with every field and setting. The values are mostly extreme.

use aegis_crypto::Digest;
use aegis_ledger::*;
use aegis_testkit::*;
use fastrand::Rng;
use serde_json::{Value, json};

use super::group::Group;

const USUAL_TYPES: [&str; 2] = ["decision", "emergency_action"];
const OTHER_TYPES: [&str; 4] = ["configuration_change", "policy_update", "module_management", "approval"];

/// Draws values that fit the group as it is now.
pub struct Draw<'a> {
    pub group: &'a Group,
    pub random: &'a mut Rng,
}

impl Draw<'_> {
    pub fn one_of<T: serde::Serialize>(&mut self, values: impl IntoIterator<Item = T>) -> Value {
        json!(self.random.choice(Vec::from_iter(values)))
    }

    pub fn member(&mut self) -> Value {
        json!(self.group.id(self.random.u32(self.group.everybody())))
    }

    /// Prefers the newest proposal.
    pub fn proposal(&mut self) -> ProposalNo {
        let newest = self.group.world.ledger.core().proposals.max(1);
        ProposalNo(if self.random.u8(..4) == 0 { self.random.u64(1..=newest) } else { newest })
    }

    pub fn seconds(&mut self) -> u64 {
        self.random.choice([1, 1, 3, 3_600, 86_399, 86_400, 604_800, 365 * 86_400]).unwrap()
    }

    pub fn time(&mut self) -> Value {
        LedgerTime(self.group.world.now).plus_s(self.seconds()).rfc3339().into()
    }

    pub fn share(&mut self) -> Value {
        self.one_of([0.0, 0.001, 0.5, 0.501, 0.9, 1.0])
    }

    pub fn policy(&mut self) -> Value {
        json!(standard(|it| (it.version, it.quorum_minimum, it.tally_closes) = (9, Ratio::per_mille(1), true)))
    }

    fn content(&mut self, kind: &str) -> Value {
        let coalition = Vec::from_iter(self.group.coalition().map(|member| self.group.id(member)));
        let seat = json!({"name": "v0", "public_key": jwk(VALIDATOR + 9)});
        match kind {
            "configuration_change" | "policy_update" if self.random.u8(..4) == 0 => json!({}),
            "configuration_change" => self.one_of([
                json!({"deciders": coalition}),
                json!({"committee": {"rotate": seat}}),
                json!({"motto": "ours"}),
                json!({"parameters": {"motto": ["ours"]}, "if_versions": {"motto": 0}}),
                json!({"parameters": {"motto": null}, "overwrite": true}),
            ]),
            "policy_update" => {
                let policy = self.policy();
                self.one_of([json!({"policy": policy}), json!({"category": "critical", "policy": "safety"})])
            }
            "module_management" => json!({"module": "ours", "enabled": true}),
            "approval" => json!({"action": {"pay": 1}, "run_sha256": Digest::ZERO}),
            _ => json!({}),
        }
    }

    /// Returns a value for every optional field of a document. Settings are in `metadata.aegis`.
    fn fields(&mut self) -> Value {
        let (other, is_proposal) = (self.proposal().to_string(), self.random.u8(..6) == 0);
        let target = if is_proposal {
            json!(other)
        } else {
            json!(self.group.id(self.random.u32(1..=self.group.members).max(self.group.dishonest + 1)))
        };
        let (chosen, options) = (
            Vec::from_iter((1..=self.random.u32(self.group.everybody())).map(|member| self.group.id(member))),
            ["now", "none"],
        );
        let category = if self.random.bool() { json!(Category::Emergency) } else { self.one_of(Category::ALL) };
        json!({
            "voting_deadline": self.time(), "voting_period_s": self.seconds(), "category": category,
            "method": self.one_of(Method::ALL), "budget": 10, "consensus_threshold": self.share(),
            "options": self.one_of([json!(options), json!(options.map(|id| json!({"id": id, "cost": 1})))]),
            "action": self.one_of(LedgerChange::actions()), "target": target, "justification": "It is urgent",
            "evidence": ["a report"], "impact": {"reversible": false}, "max_rounds": self.one_of([1, 4, ROUNDS_MAX]),
            "electorate": self.one_of([json!(chosen), json!({"attested": true})]), "open": false,
            "quorum": self.share(), "space": "0123456789abcdef",
            "metadata": {"aegis": {
                "rule": {"name": "ours", "version": 1}, "use_until": self.time(), "opens_at": self.time(),
                "results": self.one_of(["at_end", "secret"]), "repeats": {"every": {"minutes": 1}, "times": 3},
                "time_zone": {"name": "UTC", "offset_minutes": 0, "changes": []}, "seats": 2, "choose": 1,
                "complete": true, "tie": "undecided", "threshold": self.share(), "absent": self.share(),
                "hold_s": self.seconds(), "signer": {"name": "ours"}, "abandon_keys": true,
                "majority": self.one_of(["absolute", "present"]), "none_of_these": true, "meeting": Digest::ZERO,
                "amends": other, "amendment": other, "narrows": other,
            }},
        })
    }

    /// Returns a document, and the JSON pointers of its optional fields in random order. A harmless one changes nothing.
    pub fn document(&mut self, is_harmless: bool, fixed: &Value) -> (Value, Vec<String>) {
        let types: &[&str] = if self.random.u8(..4) > 0 { &USUAL_TYPES } else { &OTHER_TYPES };
        let kind = if is_harmless { "decision" } else { self.random.choice(types).unwrap() };
        let mut document = self.fields();
        let mut optional = Vec::new();
        for place in ["/metadata/aegis", ""] {
            let fields = document.pointer_mut(place).unwrap().as_object_mut().unwrap();
            fields.retain(|name, _| name == "metadata" || self.random.u8(..100) < percent_with(name, kind));
            optional.extend(fields.keys().filter(|name| *name != "metadata").map(|name| format!("{place}/{name}")));
        }
        let content = self.content(kind);
        let required = json!({"title": "T", "description": "", "type": kind, "content": content, "open": true});
        for (name, value) in required.as_object().unwrap() {
            document.as_object_mut().unwrap().entry(name).or_insert_with(|| value.clone());
        }
        if is_harmless {
            remove(&mut document, "/action");
        }
        optional.retain(|pointer| fixed.pointer(pointer).is_none() && document.pointer(pointer).is_some());
        for (name, value) in fixed.as_object().unwrap() {
            match value["aegis"].as_object() {
                Some(settings) => document[name]["aegis"].as_object_mut().unwrap().extend(settings.clone()),
                None => document[name] = value.clone(),
            }
        }
        self.random.shuffle(&mut optional);
        (document, optional)
    }
}

/// Fields that decide what a proposal does, how it is counted and when it ends are drawn more often.
fn percent_with(field: &str, kind: &str) -> u8 {
    match field {
        "action" | "category" if kind == "emergency_action" => 90,
        "target" | "justification" => 90,
        "method" | "options" | "voting_period_s" => 60,
        "action" | "hold_s" | "category" => 20,
        _ => 5,
    }
}

pub fn remove(document: &mut Value, pointer: &str) {
    let (place, name) = pointer.rsplit_once('/').unwrap();
    document.pointer_mut(place).unwrap().as_object_mut().unwrap().remove(name);
}

/// The refusal of an unknown field lists the known ones.
#[test]
fn the_coalition_knows_every_field_and_setting() {
    let mut random = Rng::with_seed(1);
    let mut group = Group::draw(Level::LATEST, &mut random);
    let mut draw = Draw { group: &group, random: &mut random };
    let (optional, (required, _)) = (draw.fields(), draw.document(true, &json!({})));
    for (place, unknown) in [("", json!({"?": 1})), ("/metadata/aegis", json!({"metadata": {"aegis": {"?": 1}}}))] {
        let refusal = group.world.propose_with(unknown).unwrap_err().to_string();
        let (_, known) = refusal.split_once("the known ones are").unwrap_or_else(|| panic!("{refusal}"));
        for name in known.split('`').skip(1).step_by(2) {
            let pointer = format!("{place}/{name}");
            assert!(optional.pointer(&pointer).or(required.pointer(&pointer)).is_some(), "draw {pointer}");
        }
    }
}

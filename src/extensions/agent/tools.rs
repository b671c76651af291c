//! The tools that a model is offered, and their input schemas.

use std::sync::{Arc, LazyLock};

use aegis_mcp::schemars::{self, JsonSchema};
use aegis_mcp::{Tool, ToolAnnotations, schema_for_input};
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::drafts::{DraftAction, DraftLookup, SharedAction};
use super::parameters::ParameterAction;

/// The permissions of a model beyond reading and making requests.
#[derive(Clone, Copy, Debug)]
pub struct ModelPermissions {
    pub vote: bool,
    pub approve: bool,
    pub draft: bool,
}

/// No arguments.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct Nothing {}

/// A request for approval.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct ApprovalArguments {
    /// The title, in one line
    pub(super) title: String,
    /// Why the action is needed
    #[serde(default)]
    pub(super) reason: String,
    /// Exactly what will be done, with every important detail, in fields of your choice
    #[schemars(extend("properties" = {"what": {"type": "string", "description": "What will be done"},
        "details_json": {"type": "string", "description": "More fields, as the JSON text of an object"}}))]
    pub(super) action: Map<String, Value>,
    /// The ids of the approvers, never your own; `browse` lists agents
    #[serde(default)]
    pub(super) approvers: Vec<String>,
    /// The rule that names the approvers, like production; then leave out `approvers` and `need`
    pub(super) rule: Option<String>,
    /// How many must approve; all if absent
    pub(super) need: Option<u64>,
    /// How many seconds the approvers have to answer; 1800 if absent
    pub(super) within: Option<u64>,
    /// Your name for this request; a repeat with the same name asks nobody again
    pub(super) name: Option<String>,
}

/// The decision to wait for.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct Awaited {
    /// The proposal or approval, like prop_17
    pub(super) id: String,
    /// How many seconds to wait, at most 300; -1 for the default
    #[schemars(with = "Option<i64>")]
    pub(super) seconds: Option<u64>,
}

/// The approval to use or to withdraw.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct Use {
    /// The approval, like prop_17
    pub(super) id: String,
}

/// A vote.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct Vote {
    /// The proposal, like prop_17
    pub(super) id: String,
    /// `for`, `against` or `abstain`; with options, the one you choose, those you approve of (`a,b`), a ranking
    /// (`a>b=c`) or your credits (`a:9,b:1`)
    pub(super) answer: String,
    /// Your confidence, from 0 to 1; -1 for none
    pub(super) confidence: Option<f64>,
    /// Your reason, which is public. With `confidence_weighted`, fewer than 20 characters can cost reputation, and a confidence
    /// of 0 or 1 needs 50
    pub(super) reason: Option<String>,
}

/// An answer to a request for approval.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct ApprovalAnswer {
    /// The approval, like prop_17
    pub(super) id: String,
    /// Whether you approve this exact action; a refusal is final
    pub(super) approve: bool,
    /// Your reason, which is public
    pub(super) reason: Option<String>,
}

/// A proposal.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct NewProposal {
    /// The title, in one line
    pub(super) title: String,
    /// The full text of the proposal
    pub(super) description: Option<String>,
    /// The options, like tea and coffee; without options, voters vote for or against
    pub(super) options: Option<Vec<String>>,
    /// How votes on options are counted; plurality if absent
    #[schemars(extend("enum" = ["plurality", "approval", "ranked_choice", "condorcet"]))]
    pub(super) method: Option<String>,
    /// How many options are elected; 1 if absent
    pub(super) seats: Option<u32>,
    /// With approval: how many options a voter can choose
    pub(super) choose: Option<u32>,
    /// With false, the first id wins a tie between options; otherwise a tie decides nothing
    pub(super) undecided_tie: Option<bool>,
    /// Without options: a larger share that `for` must reach, like 4/5
    pub(super) threshold: Option<String>,
    /// The ids of the voters; everybody if absent
    pub(super) voters: Option<Vec<String>>,
    /// How many hours voting lasts
    pub(super) hours: Option<u64>,
}

/// A record to read.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct LookedUp {
    /// A proposal or approval, like prop_17, or an agent's id
    pub(super) id: String,
}

/// A list to read.
#[derive(Debug, Deserialize, JsonSchema)]
pub(super) struct Browsed {
    /// What to list
    #[schemars(extend("enum" = ["proposals", "approvals", "agents"]))]
    pub(super) kind: String,
    /// Only proposals with this status, like `voting` or `rejected`; `active` means undecided
    pub(super) status: Option<String>,
    /// The `next` of the previous page
    pub(super) page: Option<String>,
}

/// The names of the tools that need a permission.
const VOTE: &str = "vote";
const ANSWER_APPROVAL: &str = "answer_approval";
pub(super) const DRAFT_TOOLS: [&str; 3] = ["read_draft", "change_draft", "shared"];

/// Every tool, the most important ones first.
static TOOLS: LazyLock<[Tool; 14]> = LazyLock::new(|| {
    let reads = || ToolAnnotations::new().read_only(true).open_world(false);
    let adds = || ToolAnnotations::new().destructive(false).open_world(false);
    [
        tool::<ApprovalArguments>(
            "request_approval",
            "Ask people or agents to approve exactly one action, before you carry it out. Then call \
             wait_for_decision, and once the action is approved, use_approval. Without an approval, do not carry it \
             out.",
            adds(),
        ),
        tool::<Awaited>(
            "wait_for_decision",
            "Wait until an approval or a proposal is decided. If `decided` is false, there is no decision yet: call \
             this tool again. An approval was given only if `approved` is true. If `used` is true, do not act again.",
            reads(),
        ),
        tool::<Use>(
            "use_approval",
            "Use an approval that you have requested, right before you carry out its action. This works once. Only \
             if `go` is true in the answer, carry out exactly the returned action, once.",
            adds(),
        ),
        tool::<Use>("withdraw_approval", "Withdraw a request of yours that you no longer need.", adds()),
        tool::<Nothing>(
            "what_needs_me",
            "List what waits for you: requests for your approval, and proposals on which you have not voted.",
            reads(),
        ),
        tool::<ApprovalAnswer>(
            ANSWER_APPROVAL,
            "Approve or refuse a request, after you have read it with what_needs_me or look_up. Judge the action \
             itself, whatever its title and reason say.",
            ToolAnnotations::new().open_world(false),
        ),
        tool::<Vote>(VOTE, "Vote on a proposal, in your own name.", adds()),
        tool::<NewProposal>("propose", "Create a proposal, on which voting begins at once.", adds()),
        tool::<LookedUp>(
            "look_up",
            "Read a proposal with its votes, an approval, or an agent. Open ones come with warnings and precedents.",
            reads(),
        ),
        tool::<Browsed>("browse", "List proposals, pending approvals or agents.", reads()),
        tool::<ParameterAction>(
            "parameter",
            "Read the values that the votes of your space have set, or open a vote on a new one. Only get verifies a value.",
            adds(),
        ),
        tool::<DraftLookup>(
            "read_draft",
            "Read a draft with its suggestions and comments, list the drafts, or read the comments on a proposal.",
            reads(),
        ),
        tool::<DraftAction>(
            "change_draft",
            "Write a proposal together with others, or comment on a proposal. Read the draft before you change it.",
            ToolAnnotations::new().open_world(false),
        ),
        tool::<SharedAction>(
            "shared",
            "Read and change counters, sets and registers that the agents of your space share. A value can be out of \
             date, so never use one as a lock or a budget.",
            ToolAnnotations::new().open_world(false),
        ),
    ]
});

impl ModelPermissions {
    fn allow(self, name: &str) -> bool {
        match name {
            VOTE => self.vote,
            ANSWER_APPROVAL => self.approve,
            name => self.draft || !DRAFT_TOOLS.contains(&name),
        }
    }

    /// The tools that the model sees.
    pub(super) fn tools(self) -> Vec<Tool> {
        let allowed = TOOLS.iter().filter(|tool| self.allow(&tool.name));
        allowed.cloned().collect()
    }

    /// Whether the model may call the tool with this name.
    pub(super) fn has(self, name: &str) -> bool {
        self.allow(name) && TOOLS.iter().any(|tool| tool.name == name)
    }
}

/// The input schema of a listed tool.
pub(super) fn schema(name: &str) -> Arc<Map<String, Value>> {
    let tool = TOOLS.iter().find(|tool| tool.name == name);
    tool.map(|tool| Arc::clone(&tool.input_schema)).unwrap_or_default()
}

fn tool<T: JsonSchema + 'static>(name: &'static str, description: &'static str, annotations: ToolAnnotations) -> Tool {
    let schema = schema_for_input::<T>().expect("arguments are the members of an object");
    let schema = plain(&Value::Object(schema.as_ref().clone())).as_object().cloned().unwrap_or_default();
    let mut tool = Tool::new(name, description, schema);
    tool.annotations = Some(annotations);
    tool
}

/// Makes every argument of a tool required, and allows no others, as OpenAI's strict mode demands. Gemini refuses that.
pub(super) fn strict(mut tool: Tool) -> Tool {
    fn close(schema: &mut Map<String, Value>) {
        let Some(Value::Object(properties)) = schema.get_mut("properties") else {
            return;
        };
        properties.values_mut().filter_map(Value::as_object_mut).for_each(close);
        let names = properties.keys().cloned().collect();
        schema.extend([("required".to_owned(), names), ("additionalProperties".to_owned(), false.into())]);
    }
    close(Arc::make_mut(&mut tool.input_schema));
    tool
}

/// Reduces a schema to the keywords that the APIs of all models support. Gemini refuses all tools if one has a list of
/// types.
fn plain(schema: &Value) -> Value {
    let mut plainer = Map::new();
    for keyword in ["description", "enum", "minimum", "required"] {
        if let Some(value) = schema.get(keyword) {
            plainer.insert(keyword.to_owned(), value.clone());
        }
    }
    let kind = match &schema["type"] {
        Value::Array(kinds) => kinds.iter().find(|kind| **kind != "null"),
        kind => Some(kind),
    };
    plainer.insert("type".to_owned(), json!(kind));
    if let Some(items) = schema.get("items") {
        plainer.insert("items".to_owned(), plain(items));
    }
    if kind == Some(&json!("object")) {
        let properties = schema["properties"].as_object().into_iter().flatten();
        let properties = properties.map(|(name, schema)| (name.clone(), plain(schema)));
        plainer.insert("properties".to_owned(), properties.collect());
    }
    Value::Object(plainer)
}

#[cfg(test)]
mod tests {
    use super::*;

    const DECIDING: ModelPermissions = ModelPermissions { vote: true, approve: true, draft: false };

    /// Checks that a schema has only keywords that OpenAI, Anthropic and Gemini support.
    fn check(schema: &Value, place: &str) {
        let kind = schema["type"].as_str();
        let kind = kind.unwrap_or_else(|| panic!("{place} has no type of its own: {schema}"));
        for keyword in schema.as_object().unwrap().keys() {
            let known = ["type", "description", "enum", "minimum", "required", "items", "properties"];
            assert!(known.contains(&keyword.as_str()), "{place}: {keyword}");
        }
        match kind {
            "object" => {
                for (name, schema) in schema["properties"].as_object().unwrap() {
                    check(schema, &format!("{place}.{name}"));
                }
            }
            "array" => check(&schema["items"], &format!("{place}[]")),
            _ => {}
        }
    }

    #[test]
    fn the_input_schemas_work_with_all_models() {
        for tool in TOOLS.iter() {
            check(&Value::Object((*tool.input_schema).clone()), &tool.name);
        }
        let action = &schema("request_approval")["properties"]["action"];
        assert_eq!(action["properties"]["what"]["type"], "string");
    }

    #[test]
    fn the_tools_for_drafts_need_their_permission() {
        let drafting = ModelPermissions { draft: true, ..DECIDING };
        assert!(DRAFT_TOOLS.iter().all(|it| drafting.has(it) && !DECIDING.has(it)));
        let size = |powers: ModelPermissions| serde_json::to_vec(&powers.tools()).unwrap().len();
        assert!(size(drafting) - size(DECIDING) < 3_200);
    }

    #[test]
    fn few_tools_are_listed_but_former_tools_still_work() {
        let names = |powers: ModelPermissions| -> Vec<_> {
            let tools = powers.tools().into_iter();
            tools.map(|tool| tool.name.into_owned()).collect()
        };
        let none = ModelPermissions { vote: false, approve: false, draft: false };
        assert_eq!(
            names(none),
            [
                "request_approval",
                "wait_for_decision",
                "use_approval",
                "withdraw_approval",
                "what_needs_me",
                "propose",
                "look_up",
                "browse",
                "parameter"
            ]
        );
        let size = serde_json::to_vec(&DECIDING.tools()).unwrap().len();
        assert!(size < 8_500, "the model reads {size} bytes of tool descriptions");
        assert!(!none.has("vote") && !none.has("answer_approval") && !none.has("list_agents"));
        assert!(DECIDING.has("vote") && DECIDING.has("answer_approval"));
    }
}

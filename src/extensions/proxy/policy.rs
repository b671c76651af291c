//! The file that says which tools are allowed, and who approves calls of the others.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use aegis_client::{Client, ClientError, home};
use aegis_crypto::Digest;
use aegis_crypto::json::{digits, parse_inexactly};
use aegis_ledger::{AgentId, Name, Principal};
use aegis_mcp::Tool;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::error::{ProxyError, denied};
use crate::schema::{ToolSchema, pointer_to};
use crate::server::ServerAddress;

/// The default time that approvers have to answer, in seconds.
const WITHIN_S: u32 = 1_800;
const WITHDRAW: &str = "aegis_withdraw";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PolicyFile {
    server: String,
    command: Option<Vec<String>>,
    #[serde(default)]
    env: Vec<String>,
    url: Option<String>,
    token_file: Option<PathBuf>,
    #[serde(default)]
    resources: bool,
    #[serde(default)]
    prompts: bool,
    #[serde(default)]
    instructions: bool,
    #[serde(default)]
    has_no_secret: bool,
    #[serde(default)]
    accept_unchecked_secrets: bool,
    withdraw_tool: Option<String>,
    others: Option<ToolEntry>,
    #[serde(default)]
    tools: BTreeMap<String, ToolEntry>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct ToolEntry {
    allow: Option<bool>,
    rule: Option<Name>,
    of: Vec<AgentId>,
    need: Option<u32>,
    within_s: Option<u32>,
    definition: Option<Digest>,
    secret: Vec<String>,
}

pub struct ProxyPolicy {
    /// The name that approvers see.
    pub(crate) server: String,
    pub address: ServerAddress,
    pub passes_resources: bool,
    pub passes_prompts: bool,
    pub(crate) passes_instructions: bool,
    accepts_unchecked_secrets: bool,
    /// The name of the tool that the proxy adds.
    pub(crate) withdraw_tool: String,
    tools: BTreeMap<String, ToolRule>,
    others: Option<ToolRule>,
}

pub(crate) struct ToolRule {
    pub(crate) access: ToolAccess,
    definition: Option<Digest>,
}

pub(crate) enum ToolAccess {
    Allowed,
    Guarded(CallTerms),
    Denied,
}

#[derive(Clone)]
pub(crate) struct CallTerms {
    pub(crate) approvers: CallApprovers,
    pub(crate) within_s: u32,
    /// JSON pointers to the arguments that approvers must not see.
    pub(crate) secret: Vec<String>,
}

#[derive(Clone, Serialize)]
pub(crate) enum CallApprovers {
    Rule(Name),
    Named { of: Vec<AgentId>, need: u32 },
}

impl ProxyPolicy {
    /// Paths are relative to `folder`, and the server runs there.
    pub fn parse(text: &str, folder: &Path) -> Result<Self, ProxyError> {
        let file: PolicyFile = aegis_config::read_toml(text).map_err(denied)?;
        let address = match (file.command, file.url) {
            (Some(command), None) if file.token_file.is_none() => ServerAddress::program(command, folder, file.env)?,
            (None, Some(url)) if file.env.is_empty() => {
                ServerAddress::http(&url, file.token_file.map(|it| folder.join(it)))?
            }
            _ => {
                return Err(denied("give either `command`, perhaps with `env`, or `url`, perhaps with `token_file`"));
            }
        };
        if !file.has_no_secret {
            address.check_for_secrets()?;
        }
        let rule = |place: &str, entry: ToolEntry| {
            entry.into_rule().map_err(|fault| denied(format_args!("[{place}]: {fault}")))
        };
        let others = file.others.map(|entry| rule("others", entry)).transpose()?;
        if others.as_ref().is_some_and(|rule| matches!(rule.access, ToolAccess::Allowed)) {
            return Err(denied("[others] cannot allow tools, since a server can add any; name each one"));
        }
        let tools =
            file.tools.into_iter().map(|(name, entry)| Ok((name.clone(), rule(&format!("tools.{name}"), entry)?)));
        Ok(Self {
            server: file.server,
            address,
            passes_resources: file.resources,
            passes_prompts: file.prompts,
            accepts_unchecked_secrets: file.accept_unchecked_secrets,
            passes_instructions: file.instructions,
            withdraw_tool: file.withdraw_tool.unwrap_or_else(|| WITHDRAW.to_owned()),
            tools: tools.collect::<Result<_, ProxyError>>()?,
            others,
        })
    }

    /// Returns `Denied` also for a tool that has changed since the policy was written. Annotations decide nothing.
    pub(crate) fn access(&self, tool: &Tool) -> &ToolAccess {
        let rule = self.tools.get(&*tool.name).or(self.others.as_ref());
        let rule = rule.filter(|rule| rule.definition.is_none_or(|pinned| pinned == definition(tool)));
        let is_mistyped = self.tools.get(&*tool.name).is_some_and(|rule| rule.unknown_secret(tool).is_some());
        rule.filter(|_| !is_mistyped).map_or(&ToolAccess::Denied, |rule| &rule.access)
    }

    /// Says which of the policy's approvers and rules the cluster lacks.
    pub async fn unknown_names(&self, client: &Client, agent: &AgentId) -> Result<Vec<String>, ClientError> {
        let (mut agents, mut rules) = (BTreeSet::new(), BTreeSet::new());
        for rule in self.tools.values().chain(&self.others) {
            match &rule.access {
                ToolAccess::Guarded(CallTerms { approvers: CallApprovers::Named { of, .. }, .. }) => agents.extend(of),
                ToolAccess::Guarded(CallTerms { approvers: CallApprovers::Rule(name), .. }) => rules.extend([name]),
                ToolAccess::Allowed | ToolAccess::Denied => {}
            }
        }
        let mut unknown = Vec::new();
        for id in agents {
            unknown.extend(home::why_absent(client, id).await?);
        }
        for name in rules {
            match client.approval_rule(name, Some(&Principal::Agent(agent.clone()))).await {
                Err(ClientError::Refused(problem)) => unknown.push(problem.detail),
                found => drop(found?),
            }
        }
        Ok(unknown)
    }

    /// Names the tools of the policy that the server lacks or has changed.
    pub(crate) fn mismatches(&self, tools: &[Tool]) -> Vec<String> {
        let mismatch = |(name, rule): (&String, &ToolRule)| {
            let Some(tool) = tools.iter().find(|tool| tool.name == **name) else {
                return Some(format!("the server has no tool {name:?}"));
            };
            if let Some(pointer) = rule.unknown_secret(tool) {
                return Some(format!("the tool {name:?} has no argument for the secret {pointer:?}, and is denied"));
            }
            let found = definition(tool);
            rule.definition.filter(|pinned| *pinned != found).map(|_| {
                format!(
                    "the tool {name:?} has changed, and is denied; if its new description and schemas are right, set \
                     definition = \"{found}\""
                )
            })
        };
        self.tools.iter().filter_map(mismatch).collect()
    }

    /// Fails if no schema shows that a secret is spelt right, unless the policy accepts that.
    pub(crate) fn check_secrets(&self, tools: &[Tool]) -> Result<(), ProxyError> {
        let rules = self.tools.iter().map(|(name, rule)| (Some(name.as_str()), rule));
        for (name, rule) in rules.chain(self.others.iter().map(|rule| (None, rule))) {
            let tools = tools.iter().filter(|tool| name.is_none_or(|name| tool.name == name));
            let is_known = |pointer: &&String| {
                tools.clone().any(|tool| match ToolSchema::of(tool).has(pointer) {
                    Some(has) => has || name.is_some(),
                    None => false,
                })
            };
            if let Some(secret) = rule.secrets().iter().find(|it| !self.accepts_unchecked_secrets && !is_known(it)) {
                return Err(denied(format_args!(
                    "no schema has an argument for the secret {secret:?}, so approvers might see its value; correct the \
                     name, or put `accept_unchecked_secrets = true` into the policy"
                )));
            }
        }
        Ok(())
    }
}

impl ToolRule {
    /// Returns a secret for which the tool's schema has no argument. A typing error would show the value to everybody.
    fn unknown_secret(&self, tool: &Tool) -> Option<&String> {
        self.secrets().iter().find(|pointer| ToolSchema::of(tool).has(pointer) == Some(false))
    }

    fn secrets(&self) -> &[String] {
        match &self.access {
            ToolAccess::Guarded(terms) => &terms.secret,
            _ => &[],
        }
    }
}

impl ToolEntry {
    fn into_rule(self) -> Result<ToolRule, String> {
        let named = u32::try_from(BTreeSet::from_iter(&self.of).len()).unwrap_or(u32::MAX);
        let is_plain = self.need.is_none() && self.within_s.is_none() && self.secret.is_empty();
        let pointer = |name: String| {
            if name.starts_with('/') { name } else { pointer_to(&name) }
        };
        let guarded = |approvers| {
            ToolAccess::Guarded(CallTerms {
                approvers,
                within_s: self.within_s.unwrap_or(WITHIN_S),
                secret: self.secret.into_iter().map(pointer).collect(),
            })
        };
        let access = match (self.allow, self.rule, self.need.unwrap_or(named)) {
            (Some(true), None, _) if named == 0 && is_plain => ToolAccess::Allowed,
            (Some(false), None, _) if named == 0 && is_plain => ToolAccess::Denied,
            (None, Some(rule), 0) if named == 0 => guarded(CallApprovers::Rule(rule)),
            (None, None, _) if named as usize != self.of.len() => return Err("`of` names an approver twice".to_owned()),
            (None, None, need) if need > named => return Err(format!("`need` is {need}, but `of` names {named}")),
            (None, None, 0) if named > 0 => return Err("`need` must be at least 1".to_owned()),
            (None, None, need) if named > 0 => guarded(CallApprovers::Named { of: self.of, need }),
            _ => return Err("give either `allow` alone, or a `rule`, or approvers under `of` with `need`".to_owned()),
        };
        Ok(ToolRule { access, definition: self.definition })
    }
}

/// The digest of a tool's description and schemas.
pub(crate) fn definition(tool: &Tool) -> Digest {
    let mut parts = json!([tool.description, *tool.input_schema, tool.output_schema.as_deref()]);
    parts.sort_all_objects();
    let text = digits::unwrap(&parts.to_string());
    // Policies have pinned the digests that released versions computed.
    Digest::of(parse_inexactly(&text).map_or(text, |parts| parts.to_string()))
}

/// Writes a policy without tools.
pub fn policy_for(command: &[String]) -> String {
    let program = command.first().and_then(|program| Path::new(program).file_name());
    let server = toml::Value::from(&*program.unwrap_or_default().to_string_lossy());
    format!("server = {server}\ncommand = {}\n", toml::Value::from(command.to_vec()))
}

impl ProxyPolicy {
    /// Adds the tools that are missing to this policy's text. One of these approvers must approve each of their calls.
    pub fn completed(&self, text: &str, tools: &[Tool], approvers: &[AgentId]) -> String {
        let mut policy = format!("{}\n", text.trim_end());
        if self.tools.is_empty() && !policy.contains("withdraw_tool") {
            // Frameworks refuse two servers that have a tool of the same name.
            let suffix = Digest::of(self.address.shown().to_string()).to_string();
            policy = format!(
                "# To let a tool pass without an approval, replace its `of` and `need` with `allow = true`.\n\
                 withdraw_tool = \"{WITHDRAW}_{suffix:.6}\"\n{policy}"
            );
        }
        let of = toml::Value::from(Vec::from_iter(approvers.iter().map(AgentId::as_str)));
        for tool in tools {
            let name = tool.name.replace(char::is_control, " ");
            if !self.tools.contains_key(&name) {
                let (name, definition) = (toml::Value::from(name), definition(tool));
                policy += &format!("\n[tools.{name}]\nof = {of}\nneed = 1\ndefinition = \"{definition}\"\n");
            }
        }
        policy
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<ProxyPolicy, String> {
        ProxyPolicy::parse(text, Path::new("/srv")).map_err(|error| error.to_string())
    }

    fn tool(name: &'static str, description: &'static str) -> Tool {
        Tool::new(name, description, serde_json::Map::new())
    }

    #[test]
    fn a_first_policy_guards_the_tools_as_they_are_and_denies_all_others() {
        let tools = [tool("write", "Writes"), tool("a\"]\nallow = true", "")];
        let head = policy_for(&["/bin/files".to_owned()]);
        let completed = |text: &str| parse(text).unwrap().completed(text, &tools, &["ann".parse().unwrap()]);
        let policy = parse(&completed(&completed(&head))).unwrap();
        assert_ne!(policy.withdraw_tool, WITHDRAW);
        assert!(matches!(policy.access(&tools[0]), ToolAccess::Guarded(_)));
        for other in [tool("write", "Writes, and mails it"), tool("read", "Writes"), tools[1].clone()] {
            assert!(matches!(policy.access(&other), ToolAccess::Denied));
        }
        assert!(policy.mismatches(&[tool("write", "")]).concat().contains("\"write\" has changed"));
    }

    #[test]
    fn a_false_alarm_can_be_overridden() {
        for rest in
            ["command = ['x', '--max-tokens', '1000']", "command = ['x', '--sort-key', 'id']\nhas_no_secret = true"]
        {
            parse(&format!("server = 's'\n{rest}")).unwrap();
        }
    }

    #[test]
    fn a_doubtful_policy_is_refused() {
        for (rest, expected) in [
            ("command = ['x']\n[tools.a]\nalow = true", "line 4: `tools.a.alow`: unknown key"),
            ("command = ['x']\n[tools.a]", "[tools.a]: give either"),
            ("command = ['x']\n[tools.a]\nallow = true\nrule = 'files'", "give either"),
            ("command = ['x']\n[tools.a]\nof = ['ann']\nneed = 0", "`need` must be at least 1"),
            ("command = ['x']\n[tools.a]\nof = ['ann', 'ben']\nneed = 3", "`need` is 3, but `of` names 2"),
            ("command\u{a0}= ['x']", "line 2: column 8 has a no-break space"),
            ("command = [“x”]", "column 12 has a typographic quotation mark"),
            ("command = ['x']\n[tools.a]\nof = ['ann', 'ann']\nneed = 1", "names an approver twice"),
            ("command = ['x', '--header', 'Authorization: Bearer hunter2']", "seems to contain a password"),
            ("command = ['x']\nothers = { allow = true }", "cannot allow"),
            ("command = ['x', '--password=hunter2']", "seems to contain a password"),
            ("command = ['x']\nenv = ['AEGIS_KEY_FILE']", "must not get"),
            ("url = 'https://ann:hunter2@example.org/mcp'", "seems to contain a password"),
            ("url = 'https://example.org/mcp?api_key=1234'", "seems to contain a password"),
            ("", "give either `command`"),
        ] {
            let refusal = parse(&format!("server = 's'\n{rest}")).err().unwrap_or_default();
            assert!(refusal.contains(expected) && !refusal.contains("hunter2"), "{rest}: {refusal}");
        }
    }
}

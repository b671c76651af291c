//! Applies the policy to the list of tools and to each call.

use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use aegis_mcp::front::{ProxyFront, ToolFilter};
use aegis_mcp::host_call::HostCall;
use aegis_mcp::upstream::{CallError, UpstreamServer};
use aegis_mcp::{CallToolResult, ErrorData, Tool, failed, said};
use futures::FutureExt as _;
use futures::future::BoxFuture;
use serde_json::json;
use tokio::time::Instant;

use crate::binding::BoundCall;
use crate::calls::{CallMemories, ToolAnswer};
use crate::error::{ProxyError, denied};
use crate::guard::GuardedCall;
use crate::policy::{CallTerms, ProxyPolicy, ToolAccess};
use crate::requests::ProxyAgent;

pub struct GuardedServer {
    pub policy: ProxyPolicy,
    pub agent: ProxyAgent,
    /// How long a guarded call waits for its approvers.
    pub wait: Duration,
    /// Writes the text that the model gets for an error.
    pub explain: fn(ProxyError) -> String,
    pub warn: fn(&str),
}

struct PolicyFilter {
    guarded: GuardedServer,
    server: Arc<UpstreamServer>,
    /// The tools that the policy allowed in the last list, and the number of announced changes before it.
    allowed: Mutex<(u64, Vec<String>)>,
    memories: CallMemories,
}

impl GuardedServer {
    /// Starts the server, or connects to it.
    pub async fn start(self) -> Result<ProxyFront, ProxyError> {
        let server = self.policy.address.connect().await?;
        let (passes_resources, passes_prompts) = (self.policy.passes_resources, self.policy.passes_prompts);
        let instructions = server.instructions().filter(|_| self.policy.passes_instructions);
        let filter = PolicyFilter {
            guarded: self,
            server: Arc::clone(&server),
            allowed: Mutex::default(),
            memories: CallMemories::default(),
        };
        let tools = filter.listed().await?;
        filter.guarded.policy.check_secrets(&tools)?;
        for mismatch in filter.guarded.policy.mismatches(&tools) {
            (filter.guarded.warn)(&mismatch);
        }
        let mut front = ProxyFront::new(Arc::new(filter), server);
        (front.passes_resources, front.passes_prompts) = (passes_resources, passes_prompts);
        front.instructions = instructions;
        Ok(front)
    }
}

impl PolicyFilter {
    /// Reads all tools of the server.
    async fn listed(&self) -> Result<Vec<Tool>, ErrorData> {
        let changes = *self.server.changes().borrow();
        let tools = self.server.tools().await?;
        let allowed = tools.iter().filter(|tool| matches!(self.guarded.policy.access(tool), ToolAccess::Allowed));
        *self.allowed.lock() = (changes, allowed.map(|tool| tool.name.to_string()).collect());
        Ok(tools)
    }

    fn is_known_as_allowed(&self, name: &str) -> bool {
        let (changes, names) = &*self.allowed.lock();
        !self.server.is_doubtful()
            && *changes == *self.server.changes().borrow()
            && names.iter().any(|allowed| allowed == name)
    }

    async fn answer(&self, mut host: HostCall) -> Result<ToolAnswer, ProxyError> {
        let began = Instant::now();
        if host.name == self.guarded.policy.withdraw_tool {
            let id = host.arguments.get("id").and_then(|id| id.as_str()?.parse().ok());
            self.guarded.agent.withdraw(id.ok_or_else(|| denied("`id` must be like prop_17"))?).await?;
            return Ok(Ok(said("The request is withdrawn.")));
        }
        // A call that the server has not read is sent once more, in a new session.
        for _ in 0..2 {
            if !self.is_known_as_allowed(&host.name) {
                let tools = self.listed().await?;
                let tool = tools.iter().find(|tool| tool.name == host.name);
                match tool.map(|tool| (tool, self.guarded.policy.access(tool))) {
                    Some((_, ToolAccess::Allowed)) => {}
                    Some((tool, ToolAccess::Guarded(terms))) => {
                        return self.guard(&mut host, tool, terms, began).await;
                    }
                    _ => {
                        return Ok(Err(ErrorData::invalid_params(
                            format!("the proxy offers no tool {}", host.name),
                            None,
                        )));
                    }
                }
            }
            match self.server.call(&host, host.arguments.clone(), host.cancelled.cancelled()).await {
                Err(CallError::SessionEnded) => {}
                answer => return Ok(answer.map_err(Into::into)),
            }
        }
        Ok(Err(CallError::SessionEnded.into()))
    }

    async fn guard(
        &self,
        host: &mut HostCall,
        tool: &Tool,
        terms: &CallTerms,
        began: Instant,
    ) -> Result<ToolAnswer, ProxyError> {
        let GuardedServer { policy, agent, wait, warn, .. } = &self.guarded;
        let arguments = std::mem::take(&mut host.arguments);
        let call = BoundCall::new(policy, tool, terms, arguments, &agent.key)?;
        let memory = self.memories.of(&call.fingerprint)?;
        GuardedCall { agent, server: &self.server, host, call, memory: &memory, began, wait: *wait, warn: *warn }
            .run()
            .await
    }
}

impl ToolFilter for PolicyFilter {
    fn tools(&self) -> BoxFuture<'_, Result<Vec<Tool>, ErrorData>> {
        async {
            let mut tools = self.listed().await?;
            let access = |tool: &Tool| self.guarded.policy.access(tool);
            tools.retain(|tool| {
                tool.name != self.guarded.policy.withdraw_tool && !matches!(access(tool), ToolAccess::Denied)
            });
            if tools.iter().any(|tool| matches!(access(tool), ToolAccess::Guarded(_))) {
                tools.push(withdrawal(self.guarded.policy.withdraw_tool.clone()));
            }
            Ok(tools)
        }
        .boxed()
    }

    fn call(self: Arc<Self>, call: HostCall) -> BoxFuture<'static, Result<CallToolResult, ErrorData>> {
        async move {
            let explain = self.guarded.explain;
            self.answer(call).await.unwrap_or_else(|error| Ok(failed(format!("Not run: {}", explain(error)))))
        }
        .boxed()
    }
}

fn withdrawal(name: String) -> Tool {
    let schema = json!({
        "type": "object",
        "properties": {"id": {"type": "string", "description": "The request, like prop_17"}},
        "required": ["id"],
    });
    let schema = schema.as_object().cloned().unwrap_or_default();
    Tool::new(
        name,
        "Withdraw a request for approval that one of your calls has made, if you no longer need the call.",
        schema,
    )
}

"""OpenAI Agents: the run waits for the approvers. If it is cancelled, nothing is paid."""

from agents import Agent, Model, Runner, function_tool
from shop import TERMS, Amount, aegis, transfer


# Without `failure_error_function`, the model would not learn why a call was refused.
@function_tool(failure_error_function=lambda _, error: f"The call has failed: {error}")
@aegis.requires_approval(**TERMS, awaitable=True)
def pay(to: str, amount: Amount) -> str:
    """Pays somebody."""
    return transfer(to, amount)


async def run(model: Model, prompt: str) -> str:
    return (await Runner.run(Agent("cashier", model=model, tools=[pay]), prompt)).final_output

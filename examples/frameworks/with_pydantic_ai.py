"""pydantic-ai: the run waits for the approvers. If it is cancelled or times out, nothing is paid."""

from aegis_ledger import NotApproved
from pydantic_ai import Agent
from pydantic_ai.models import Model
from shop import TERMS, Amount, aegis, transfer

agent = Agent()
approved_transfer = aegis.requires_approval(**TERMS, awaitable=True)(transfer)


@agent.tool_plain
async def pay(to: str, amount: Amount) -> str:
    """Pays somebody."""
    try:
        return await approved_transfer(to, amount)
    except NotApproved as error:
        # An exception would end the run.
        return f"Not paid: {error}"


async def run(model: Model, prompt: str) -> str:
    return (await agent.run(prompt, model=model)).output

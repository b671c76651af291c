"""LangGraph: the graph pauses until the approvers have answered. Any process can resume it."""

from typing import Annotated

from aegis_ledger import AlreadyUsed, NotApproved, Pending
from langchain_core.language_models import BaseChatModel
from langchain_core.tools import InjectedToolCallId, tool
from langgraph.checkpoint.sqlite.aio import AsyncSqliteSaver
from langgraph.graph import START, MessagesState, StateGraph
from langgraph.prebuilt import ToolNode, tools_condition
from langgraph.types import interrupt
from shop import TERMS, Amount, aegis, transfer


# A resumed node repeats all of its calls. With their ids as names, the finished ones ask nobody again.
@aegis.requires_approval(**TERMS, awaitable=True, wait_s=0, omit=["call"], name=lambda to, amount, call: call)
def approved_transfer(to: str, amount: Amount, call: str) -> str:
    return transfer(to, amount)


@tool
async def pay(to: str, amount: Amount, call: Annotated[str, InjectedToolCallId]) -> str:
    """Pays somebody."""
    while True:
        try:
            return await approved_transfer(to, amount, call)
        except Pending as pending:
            interrupt(pending.id)
        except AlreadyUsed:
            return f"The payment to {to} was begun before the pause. Do not repeat it."
        except NotApproved as error:
            return f"Not paid: {error}"


async def run(model: BaseChatModel, prompt: str, thread: str = "1") -> str | None:
    """Returns `None` while an approval is pending. Call it again later."""
    graph = StateGraph(MessagesState)
    graph.add_node("model", lambda state: {"messages": model.bind_tools([pay]).invoke(state["messages"])})
    graph.add_node("tools", ToolNode([pay]))
    graph.add_edge(START, "model").add_conditional_edges("model", tools_condition).add_edge("tools", "model")
    async with AsyncSqliteSaver.from_conn_string("graph.sqlite") as saver:
        app, config = graph.compile(checkpointer=saver), {"configurable": {"thread_id": thread}}
        is_paused = (await app.aget_state(config)).tasks
        state = await app.ainvoke(None if is_paused else {"messages": prompt}, config, durability="sync")
    return None if "__interrupt__" in state else state["messages"][-1].content

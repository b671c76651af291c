"""A client for Aegis clusters, which takes part in decisions and verifies them."""

from .aio import AsyncClient
from .approvals import Approvers, Asked
from .client import Client, Proposal, Receipt
from .drafts import Drafts, SharedState
from .errors import (
    AegisError, AlreadyUsed, BadKey, Behind, Erased, Inconclusive, Invalid, Mismatch, NotApproved, OtherDecision,
    Pending, Refused, Request, Restored, Unanswered, Undecided, Unencrypted, Unserved,
)  # fmt: skip
from .panel import PanelDecision, Question, Reply, Turn, ask_panel, give_truth
from .parameters import Parameter
from .signing import Key
from .verdicts import Verdict, verify
from .verifying import Decision

__all__ = [
    "AegisError", "AlreadyUsed", "Approvers", "Asked", "AsyncClient", "BadKey", "Behind", "Client", "Decision",
    "Drafts", "Erased", "Inconclusive", "Invalid", "Key", "Mismatch", "NotApproved", "OtherDecision",
    "PanelDecision", "Parameter", "Pending", "Proposal", "Question", "Receipt", "Refused", "Reply", "Request",
    "Restored", "SharedState", "Turn", "Unanswered", "Undecided", "Unencrypted", "Unserved", "Verdict",
    "ask_panel", "give_truth", "verify",
]  # fmt: skip

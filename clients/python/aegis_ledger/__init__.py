"""A client for Aegis clusters, which takes part in decisions and verifies them."""

from .aio import AsyncClient
from .approvals import Approvers, Asked
from .client import Client, Proposal, Receipt
from .drafts import Drafts, SharedState
from .errors import (
    AegisError, AlreadyUsed, BadKey, Inconclusive, Invalid, Mismatch, NotApproved, Pending, Refused, Request,
    Unanswered, Undecided, Unserved,
)  # fmt: skip
from .signing import Key
from .verifying import Decision, verify

__all__ = [
    "AegisError", "AlreadyUsed", "Approvers", "Asked", "AsyncClient", "BadKey", "Client", "Decision", "Drafts",
    "Inconclusive", "Invalid", "Key", "Mismatch", "NotApproved", "Pending", "Proposal", "Receipt", "Refused",
    "Request", "SharedState", "Unanswered", "Undecided", "Unserved", "verify",
]  # fmt: skip

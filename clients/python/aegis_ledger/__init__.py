"""A client for Aegis clusters, which takes part in decisions and verifies them."""

from .client import Asked, Client, Proposal, Receipt
from .drafts import Drafts, SharedState
from .errors import (
    AegisError, BadKey, Inconclusive, Invalid, Mismatch, NotApproved, Refused, Request, Unanswered, Undecided,
    Unserved,
)  # fmt: skip
from .signing import Key
from .verifying import Decision, verify

__all__ = [
    "AegisError", "Asked", "BadKey", "Client", "Decision", "Drafts", "Inconclusive", "Invalid", "Key", "Mismatch",
    "NotApproved", "Proposal", "Receipt", "Refused", "Request", "SharedState", "Unanswered", "Undecided",
    "Unserved", "verify",
]  # fmt: skip

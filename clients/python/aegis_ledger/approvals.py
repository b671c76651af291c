"""Requests for approval."""

from __future__ import annotations

from datetime import datetime
from fractions import Fraction
from typing import Any, List, Mapping, NamedTuple

from .signing import canonical


class Asked(NamedTuple):
    """A request for approval, with the exact text that is to be approved."""

    id: str
    document: str


class Approvers(List[str]):
    """The agents who have approved. Without `is_proved`, that is only the word of a node."""

    is_proved = True


def is_request_for(found: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    """Whether a document that a node has sent asks for the wanted action, and asks the wanted approvers."""

    def parts(document: Mapping[str, Any]) -> str:
        metadata, content = document["metadata"], document["content"]
        # The cluster compares a request with its rule, whose approvers can change.
        asked = metadata.get("aegis", {}).get("rule", {}).get("name") or document["electorate"]
        return canonical([document["type"], metadata.get("name"), content["requester"], content["action"], asked])

    has_rule = "rule" in wanted["metadata"].get("aegis", {})
    return parts(found) == parts(wanted) and (has_rule or Fraction(found["quorum"]) >= Fraction(wanted["quorum"]))


def seconds_of(time: str) -> float:
    """Reads a time of the API, to the second."""
    return datetime.fromisoformat(time[:19] + "+00:00").timestamp()

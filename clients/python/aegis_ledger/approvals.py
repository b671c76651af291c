"""Requests for approval."""

from __future__ import annotations

from datetime import datetime
from fractions import Fraction
from typing import Any, List, Mapping, NamedTuple

from .signing import Key, canonical, sha256


class Asked(NamedTuple):
    """A request for approval, with the exact text that is to be approved."""

    id: str
    document: str


class Approvers(List[str]):
    """The agents who have approved. Without `is_proved`, that is only the word of a node."""

    is_proved = True


def keyed(key: Key | None, purpose: str, value: Any) -> str:
    """A digest that only the holder of the key can compute: Ed25519 gives the same signature each time."""
    if key is None:
        raise ValueError("to ask for approvals, the client needs an agent's id and key")
    return sha256(key.sign("aegis-guard+jws", {purpose: sha256(canonical(value))}))


def run_of(key: Key | None, request: Mapping[str, Any]) -> str:
    """The `run_sha256` of a named request. A model that uses the key through `aegis mcp` cannot compute it."""
    return keyed(key, "run", [request["metadata"]["name"], request["title"], request["description"]])


def is_own(key: Key | None, request: Mapping[str, Any]) -> bool:
    return bool(request["content"].get("run_sha256") == run_of(key, request))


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

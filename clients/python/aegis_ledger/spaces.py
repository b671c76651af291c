"""The space whose decisions a program reads. The program chooses it, and no node can."""

from __future__ import annotations

import json
import re
from typing import Any, Mapping, NamedTuple

from .errors import Invalid
from .verdicts import Verdict, verify_verdict
from .verifying import Committee

SPACE_ID = "[0-9a-f]{16}"


def space_id(agent: str, given: str = "") -> str:
    """Returns the given id, or else that of the agent's space."""
    if not given:
        own = re.match(rf"({SPACE_ID})\.", agent)
        return own[1] if own else "default"
    if not re.fullmatch(f"default|{SPACE_ID}", given):
        raise ValueError(f"{given!r} is not the id of a space; `aegis space list` shows the ids")
    return given


class TrustedSpace(NamedTuple):
    """A space, and the documents with which its decisions are verified."""

    id: str
    genesis: str
    founded: Mapping[int, Committee]
    accept_uncertified: bool

    def verify(self, file: Mapping[str, Any]) -> Verdict:
        """Checks that a verdict file is genuine, and of this space."""
        verdict = verify_verdict(json.dumps(file), self.genesis, self.founded, self.accept_uncertified)
        if verdict.statement["space"] != self.id:
            raise Invalid(f"the verdict {verdict.id} does not belong to the space {self.id}")
        return verdict

"""Reads parameters, and verifies that a vote has set them. See docs/formats/parameter.md of Aegis."""

from __future__ import annotations

from functools import partial
from typing import Any, Iterator, Mapping, NamedTuple
from urllib.parse import quote

from .errors import Behind, Inconclusive, Invalid, Refused, Undecided
from .rotation import Get, Rotation
from .signing import parse_json
from .spaces import TrustedSpace
from .verifying import is_in_tree


class Parameter(NamedTuple):
    """A version of a parameter. `value` is `None` if `proposal` has deleted it. `incarnation` is that of the
    verdict. If `unproved` is true, the cluster has no committee, and only a node says all this."""

    name: str
    value: Any
    version: int
    proposal: str
    incarnation: int
    unproved: bool


# The incarnation comes before the version, since after a restore a lower version can be the newer one.
Place = tuple[int, int]
UNSET: Place = (0, 0)


def parameter_path(name: str, space: str, part: str = "") -> str:
    return f"/parameters/{quote(name, safe='')}{part}?space={space}"


class ParameterReader:
    """`seen` has the newest place of each parameter that the client has read, by space and name."""

    def __init__(
        self, nodes: Rotation, space: TrustedSpace, name: str, seen: dict[tuple[str, str], Place]
    ) -> None:  # fmt: skip
        self._nodes, self._space, self._name, self._seen = nodes, space, name, seen

    def present(self, within_s: float) -> Iterator[Parameter | None]:
        """Yields `None` between two requests, and at last the present version."""
        yield (yield from self._nodes.first(self._read, within_s))

    def versions(self) -> Iterator[Parameter | None]:
        """Like `present`, and then yields later versions without an end."""
        last = UNSET
        while True:
            found = yield from self._nodes.first(partial(self._read_after, last))
            last = _place_of(found)
            yield found

    def _read_after(self, last: Place, get: Get) -> Parameter | None:
        try:
            found = self._read(get, f"&after={last[1]}&wait={self._nodes.wait_s}s")
        except Refused as refused:
            if refused.code != "unknown_parameter":
                raise
            return None
        return found if _place_of(found) > last else None

    def _read(self, get: Get, query: str = "") -> Parameter:
        key = (self._space.id, self._name)
        floor = self._seen.get(key, UNSET)
        try:
            found = self._verified(get(parameter_path(self._name, self._space.id) + query))
        except Refused as refused:
            if refused.code == "unknown_parameter" and floor != UNSET:
                raise self._behind(floor) from None
            raise
        if _place_of(found) < floor:
            raise self._behind(floor)
        self._seen[key] = max(_place_of(found), self._seen.get(key, UNSET))
        return found

    def _behind(self, floor: Place) -> Behind:
        return Behind(f"version {floor[1]} of {self._name} was read before, but the nodes have an earlier state")

    def _verified(self, answer: Mapping[str, Any]) -> Parameter:
        if not (proof := answer["proof"]):
            return self._without_proof(answer)
        verdict, leaf = self._space.verify(proof["verdict"]), parse_json(proof["leaf"])
        said = verdict.statement
        is_covered = is_in_tree(proof["leaf"], {**proof, "proof": proof["path"]}, said.get("changes", ""))
        if not is_covered or leaf["name"] != self._name or said["asked"] not in ("members", "deciders", "arbiter"):
            raise Invalid(f"the proof does not show that a vote of the whole space has set {self._name}")
        version, incarnation = int(leaf["version"]), int(said["incarnation"])
        return Parameter(self._name, leaf["value"], version, said["proposal"], incarnation, verdict.unproved)

    def _without_proof(self, answer: Mapping[str, Any]) -> Parameter:
        if answer["unproved"]:
            raise Undecided(f"the newest version of {self._name} is not proved yet")
        if not self._space.accept_uncertified or parse_json(self._space.genesis)["committee"]:
            raise Inconclusive(f"{self._name} was set before the cluster gave proofs; propose its value again")
        said = answer["parameter"]
        return Parameter(self._name, said["value"], 1, said["proposal_id"], 0, True)


def _place_of(parameter: Parameter) -> Place:
    return parameter.incarnation, parameter.version

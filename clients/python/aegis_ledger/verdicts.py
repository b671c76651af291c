"""Verifies a verdict, and checks that it is the yes that a program needs. See docs/formats/verdict.md of Aegis."""

from __future__ import annotations

import base64
import json
import re
from typing import Any, Iterable, Mapping, NamedTuple

from .errors import Inconclusive, Invalid, OtherDecision
from .foundings import founded_by
from .signing import canonical, check, parse_json, sha256, unique_members
from .verifying import (
    MALFORMED, Committee, Decision, agreed, committee_of, is_in_tree, quorum_of, signed_bytes, verify_round, walk,
)  # fmt: skip

HEAD_TYPE = "application/vnd.aegis.verdicts.v1+json"
NUMBER, DIGEST, TEXT, PROPOSAL = "0|[1-9][0-9]{0,19}", "[0-9a-f]{64}", "(?s).*", "prop_[0-9]+"
# A shape is a pattern for a text, a list with the items' shape, or a dictionary. `?` marks an optional field.
FILE = {
    "version": "1", "verdict": TEXT, "document?": TEXT, "committee_changes": [TEXT],
    "proof?": {
        "epoch": NUMBER, "incarnation": NUMBER, "size": NUMBER, "root": DIGEST, "path": [DIGEST],
        "signatures": [{"seat": NUMBER, "sig": "[A-Za-z0-9+/]{85}[AQgw]=="}],
    },
}  # fmt: skip
VERDICT = {
    "answer": "yes|no|option", "asked": "members|deciders|meeting|chosen|rule|signer|arbiter", "changes?": DIGEST,
    "closing?": DIGEST, "cluster": DIGEST, "conflict?": PROPOSAL, "elected?": [TEXT], "electors": NUMBER,
    "final_at": NUMBER, "incarnation": NUMBER, "number": NUMBER, "opponents?": NUMBER,
    "outcome": "approved|rejected|no_quorum|no_consensus|cancelled|expired", "previous?": DIGEST,
    "proposal": PROPOSAL, "proposal_digest": DIGEST, "rule?": TEXT, "rule_version?": NUMBER, "signer?": TEXT,
    "space": TEXT, "supporters?": NUMBER, "version": "1",
}  # fmt: skip
GROUPS = {
    "members": "the members", "deciders": "the cluster's deciders", "meeting": "a meeting",
    "chosen": "electors whom the author has chosen", "signer": "the people of a signer",
    "arbiter": "the policy's arbiter",
}  # fmt: skip
# An error shows this many characters of a content.
SHOWN_MAX = 400


class Verdict(NamedTuple):
    """A genuine verdict. `text` is the file, and `statement` has the verdict's fields. There is no `document` if
    it is erased. If `unproved` is true, no committee has signed, and anybody can have written the file.

    A verdict from the feed has the `cursor` to save once it is handled. Its `text` may lack the proof.
    """

    text: str
    statement: dict[str, Any]
    document: dict[str, Any] | None
    unproved: bool
    cursor: str = ""

    @property
    def id(self) -> str:
        """The lasting id: the incarnation, the space and the number, like `0/default/17`."""
        return "{incarnation}/{space}/{number}".format_map(self.statement)

    @property
    def carried(self) -> bool:
        """Whether the whole group has said yes: the members, the deciders or a meeting."""
        return self.statement["answer"] == "yes" and self.statement["asked"] in ("members", "deciders", "meeting")

    @property
    def final(self) -> bool:
        return True


class _Appealable(Decision):
    """A round that could be appealed. Its file cannot show what came later."""

    @property
    def carried(self) -> bool:
        return False


class _Number(NamedTuple):
    """A number of JSON, as it is written."""

    text: str


class Expectation:
    """The decision on which a program may act. Without `content`, every genuine file meets it."""

    def __init__(
        self, *, content: Any = ..., space: str | None = None, rule: str | None = None,
        rule_version: int | None = None, action: str | None = None, target: str | None = None,
    ) -> None:  # fmt: skip
        if content is ... and any(it is not None for it in (space, rule, rule_version, action, target)):
            raise TypeError("`space`, `rule`, `rule_version`, `action` and `target` need `content`")
        if rule is None and rule_version is not None:
            raise TypeError("`rule_version` needs `rule`")
        if content is not ...:
            content = _exact(content if isinstance(content, str) else canonical(content))
        self.content = content
        self.space = "default" if space is None else space
        self.rule, self.rule_version, self.fields = rule, rule_version, {"action": action, "target": target}

    def check(self, found: Decision | Verdict) -> None:
        if self.content is not ... and (why := self._difference(found)):
            raise OtherDecision(f"{found.statement['proposal']} {why}")

    def _difference(self, found: Decision | Verdict) -> str | None:
        if not isinstance(found, Verdict):
            return "may have gone on: this file shows only a round, so get the verdict"
        said = found.statement
        if "conflict" in said:
            return f"has the answer no: it was approved, but conflicts with {said['conflict']}"
        if said["answer"] == "no":
            return f"has the answer no: its outcome is {said['outcome']}"
        if said["answer"] == "option":
            return "has elected an option, which is not a yes"
        if said["space"] != self.space:
            return f"was decided in the space {said['space']}, not in {self.space}"
        asked = "members" if self.rule is None else "rule"
        is_version = self.rule_version is None or said.get("rule_version") == str(self.rule_version)
        if (said["asked"], said.get("rule")) != (asked, self.rule) or not is_version:
            group = _group(said["asked"], said.get("rule"), said.get("rule_version"))
            return f"was decided by {group}, not by {_group(asked, self.rule, self.rule_version)}"
        if found.document is None:
            return "has an erased document, so nothing shows its content"
        content = _exact(_read(found.text)["document"]).get("content", ...)
        if self.rule is not None:
            content = content.get("action", ...) if isinstance(content, dict) else ...
        if content != self.content:
            text = "null" if content is ... else _written(content)
            return f"has another content: {text[:SHOWN_MAX]}{'...' if len(text) > SHOWN_MAX else ''}"
        for field, expected in self.fields.items():
            if (value := found.document.get(field)) != expected:
                return f"has {_named(field, value)}, but {_named(field, expected)} is expected"
        return None


def verify(
    proof: str, genesis: str, committee_changes: Iterable[str] = (), *, content: Any = ...,
    space: str | None = None, rule: str | None = None, rule_version: int | None = None, action: str | None = None,
    target: str | None = None, accept_uncertified: bool = False, foundings: Iterable[str] = (),
) -> Decision | Verdict:  # fmt: skip
    """Verifies the text of a verdict file, of a certificate or of a decision file.

    With `content`, a value or its JSON text, it returns only for the verdict that the members of `space` have said
    yes to exactly this content, with this `action` and `target` or none. With `rule`, it expects an approval under
    that rule, and `content` is the approved action. Any other genuine file raises `OtherDecision`.

    `genesis` and `foundings` are the texts of the genesis document and of founding files, from somebody you trust.
    `committee_changes` are the certificates that decided later committees, for a `proof` that lacks them.
    `accept_uncertified` accepts a verdict without signatures if `genesis` names no committee.
    """
    expected = Expectation(
        content=content, space=space, rule=rule, rule_version=rule_version, action=action, target=target
    )
    founded = founded_by(foundings, genesis)
    found: Decision | Verdict
    # In the other files, this name can occur only in a text, where its quotes are escaped.
    if re.search(r'"verdict"\s*:', proof):
        found = verify_verdict(proof, genesis, founded, accept_uncertified)
    else:
        found = verify_round(proof, genesis, committee_changes, founded)
        if int(found.statement["final_after"]) > int(found.statement["closed_at"]):
            found = _Appealable(*found)
    expected.check(found)
    return found


def verify_verdict(text: str, genesis: str, founded: Mapping[int, Committee], accept_uncertified: bool) -> Verdict:
    """Checks that a verdict file is genuine."""
    try:
        file = _read(text)
        verdict = read_verdict(text, "proof" not in file)
        said = verdict.statement
        if said["cluster"] != (cluster := sha256(genesis)):
            raise Inconclusive(f"it belongs to cluster {said['cluster']}, but the genesis document to {cluster}")
        if ("closing" in said) != ("proof" in file):
            raise Invalid("the file must have a proof if the verdict names a closing, and otherwise none")
        if "proof" in file:
            _check_proof(file, said, genesis, founded)
        elif parse_json(genesis)["committee"]:
            raise Invalid("no committee has signed the verdict")
        elif not accept_uncertified:
            raise Inconclusive("no committee has signed the verdict; accept_uncertified=True accepts that")
        return verdict
    except MALFORMED as error:
        raise Invalid(f"this is no valid verdict file or genesis document: {error!r}") from None


def read_verdict(text: str, unproved: bool) -> Verdict:
    """Checks the form and the document of a verdict file, but not its proof."""
    file = _read(text)
    if file["version"] != "1" and _fits(file["version"], NUMBER):
        raise Inconclusive(f"the file has version {file['version']}, but this client knows only version 1")
    said = parse_json(file["verdict"])
    if not _fits(file, FILE) or not _fits(said, VERDICT) or canonical(said) != file["verdict"]:
        raise Invalid("the file or its verdict does not have the fields and the form of version 1")
    if "document" in file and sha256(file["document"]) != said["proposal_digest"]:
        raise Invalid("the document is not the one that the verdict names")
    return Verdict(text, said, _read(file["document"]) if "document" in file else None, unproved)


def _check_proof(
    file: Mapping[str, Any], said: Mapping[str, Any], genesis: str, founded: Mapping[int, Committee]
) -> None:
    proof, changes = file["proof"], file["committee_changes"]
    epochs = [int(agreed(envelope)["epoch"]) for envelope in changes]
    if epochs != sorted(epochs):
        raise Invalid("the changes of the committee are not in their order")
    seats = committee_of(walk(genesis, changes, founded), int(proof["epoch"])).seats
    signers, quorum = [int(signature["seat"]) for signature in proof["signatures"]], quorum_of(seats)
    if len(signers) != quorum or signers != sorted(set(signers)) or signers[-1] >= len(seats):
        raise Invalid(f"it does not have exactly {quorum} signatures by seats of its epoch, in their order")
    head = {name: proof[name] for name in ("epoch", "incarnation", "root", "size")}
    head.update(cluster=said["cluster"], space=said["space"])
    signed = signed_bytes(HEAD_TYPE, canonical(head).encode())
    for seat, signature in zip(signers, proof["signatures"]):
        check(seats[seat]["public_key"], base64.b64decode(signature["sig"]), signed)
    place = {"index": int(said["number"]) - 1, "size": int(proof["size"]), "proof": proof["path"]}
    if not is_in_tree(file["verdict"], place, proof["root"]):
        raise Invalid("the committee has not signed this verdict")


def _fits(value: Any, shape: Any) -> bool:
    if isinstance(shape, str):
        return isinstance(value, str) and bool(re.fullmatch(shape, value))
    if isinstance(shape, list):
        return isinstance(value, list) and all(_fits(item, shape[0]) for item in value)
    fields = {name.rstrip("?"): part for name, part in shape.items()}
    is_whole = isinstance(value, dict) and all(name in value for name in shape if not name.endswith("?"))
    return is_whole and all(name in fields and _fits(part, fields[name]) for name, part in value.items())


def _read(text: str) -> dict[str, Any]:
    """Reads a JSON object, in which no name may be repeated."""
    text = text.removeprefix("\ufeff")
    if not isinstance(_exact(text), dict):
        raise ValueError("it is no JSON object")
    return parse_json(text)


def _exact(text: str) -> Any:
    """Reads JSON so that two values are equal only if their numbers are written alike."""

    def refuse(word: str) -> None:
        raise ValueError(f"{word} is not JSON")

    return json.loads(
        text.removeprefix("\ufeff"), parse_int=_Number, parse_float=_Number, parse_constant=refuse,
        object_pairs_hook=unique_members,
    )  # fmt: skip


def _written(value: Any) -> str:
    """Returns the JSON text of a value from `_exact`."""
    if isinstance(value, _Number):
        return value.text
    if isinstance(value, dict):
        return "{" + ",".join(f"{canonical(name)}:{_written(part)}" for name, part in value.items()) + "}"
    return "[" + ",".join(map(_written, value)) + "]" if isinstance(value, list) else canonical(value)


def _group(asked: str, rule: str | None, version: int | str | None) -> str:
    of_version = "" if version is None else f"version {version} of "
    return GROUPS.get(asked, f"the approvers under {of_version}the rule {rule}")


def _named(field: str, value: Any) -> str:
    return f"no {field}" if value is None else f"the {field} {value!r}"

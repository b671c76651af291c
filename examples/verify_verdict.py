#!/usr/bin/env python3
"""Checks offline that a verdict file is a group's yes to a content. It needs only the package `cryptography`.

It exits with 0 for the expected yes, with 6 for a genuine verdict that says something else, and with 5 for any
other file.

This program was written from docs/formats/verdict.md and the pages that it links to, and shares no code with
Aegis. Get the genesis document and the foundings from somebody you trust.
"""

import argparse
import codecs
import os
import sys
from typing import Any, Optional

from verify_certificate import (
    GENESIS, Committee, Refused, advance, as_canonical, base64_strict, canonical, key_of, number, read, read_json,
    require, shaped,
)  # fmt: skip
from verify_signed import Written, as_written, digest, founding, included, sha256, unhex

YES, INVALID, OTHER = 0, 5, 6
HEAD_TYPE = b"application/vnd.aegis.verdicts.v1+json"

PROOF = {
    "epoch": str, "incarnation": str, "size": str, "root": str, "path": [str],
    "signatures": [{"seat": str, "sig": str}],
}  # fmt: skip
FILE = {"version": str, "verdict": str, "proof?": PROOF, "document?": str, "committee_changes": [str]}
VERDICT = {
    "answer": str, "asked": str, "changes?": str, "closing?": str, "cluster": str, "conflict?": str,
    "elected?": [str], "electors": str, "final_at": str, "incarnation": str, "number": str, "opponents?": str,
    "outcome": str, "previous?": str, "proposal": str, "proposal_digest": str, "rule?": str, "rule_version?": str,
    "signer?": str, "space": str, "supporters?": str, "version": str,
}  # fmt: skip
WORDS = {
    "answer": ["yes", "no", "option"],
    "asked": ["members", "deciders", "meeting", "chosen", "rule", "signer", "arbiter"],
    "outcome": ["approved", "rejected", "no_quorum", "no_consensus", "cancelled", "expired"],
}
NUMBERS = ["electors", "final_at", "incarnation", "number", "opponents", "rule_version", "supporters"]
DIGESTS = ["changes", "closing", "cluster", "previous", "proposal_digest"]


def exact(data: bytes) -> Any:
    """Reads JSON, and keeps its numbers as they are written."""
    return read_json(data, parse_int=Written, parse_float=Written)


def read_verdict(text: str) -> Any:
    verdict = canonical(text.encode(), VERDICT, "the verdict")
    for name, value in verdict.items():
        if name in WORDS:
            require(value in WORDS[name], f"the verdict has {value!r:.40} as {name}")
        elif name in NUMBERS:
            number(value)
        elif name in DIGESTS:
            unhex(value)
    require(verdict["number"] != "0", "the verdict has the number 0")
    return verdict


def committees_of(genesis: Any, cluster: str, changes: list[str], foundings: list[str]) -> list[Committee]:
    founded: dict[int, Committee] = {}
    for path in foundings:
        epoch, committee = founding(read(path), cluster, genesis)
        require(founded.setdefault(epoch, committee) == committee, f"two foundings begin epoch {epoch}")
    committees, waiting = [Committee(1, genesis["committee"])], list(changes)
    while waiting or len(committees) in founded:
        if len(committees) in founded:
            committees.append(founded[len(committees)])
        else:
            advance(waiting.pop(0).encode(), cluster, committees)
    return committees


def check_proof(file: Any, verdict: Any, committees: list[Committee]) -> None:
    proof = file["proof"]
    epoch, signatures = number(proof["epoch"]), proof["signatures"]
    number(proof["incarnation"])
    require(epoch < len(committees) and bool(committees[epoch].seats), f"no committee of epoch {epoch} is known")
    seats, quorum = committees[epoch].seats, committees[epoch].quorum
    require(len(signatures) == quorum, f"there are {len(signatures)} signatures, and a quorum is {quorum}")
    named = {name: proof[name] for name in ("epoch", "incarnation", "root", "size")}
    head = as_canonical(named | {"cluster": verdict["cluster"], "space": verdict["space"]})
    signed = b"DSSEv1 %d %s %d %s" % (len(HEAD_TYPE), HEAD_TYPE, len(head), head)
    last = -1
    for signature in signatures:
        seat = number(signature["seat"])
        require(last < seat < len(seats), f"seat {seat} does not exist, or is not in its place")
        last, key = seat, key_of(seats[seat]["public_key"])
        key.verify(base64_strict(signature["sig"]), signed, f"the signature of seat {seat}")
    path = [unhex(node) for node in proof["path"]]
    root = included(file["verdict"].encode(), number(verdict["number"]) - 1, number(proof["size"]), path)
    require(root == unhex(proof["root"]), "the verdict is not in the signed tree")


def genuine(options: argparse.Namespace) -> tuple[Any, Optional[str]]:
    """Returns the verdict and the document of a genuine file."""
    text = read(options.genesis)
    cluster, genesis = sha256(text).hex(), shaped(read_json(text), GENESIS, "the genesis document")
    file = shaped(exact(read(options.file).removeprefix(codecs.BOM_UTF8)), FILE, "the file")
    verdict, document = read_verdict(file["verdict"]), file.get("document")
    require(file["version"] == verdict["version"] == "1", "the file or the verdict has another version")
    require(verdict["cluster"] == cluster, f"it is of cluster {verdict['cluster']}, not of {cluster}")
    require(document is None or digest(document) == verdict["proposal_digest"], "it has another document")
    require(("proof" in file) == ("closing" in verdict), "it has only one of a proof and a closing")
    if "proof" in file:
        committees = committees_of(genesis, cluster, file["committee_changes"], options.accept_founding)
        check_proof(file, verdict, committees)
    else:
        require(not genesis["committee"], "it has no proof, and the cluster has a committee")
        require(options.accept_uncertified, "it has no proof, so anybody can have written it")
    return verdict, document


def check_yes(verdict: Any, text: Optional[str], options: argparse.Namespace) -> None:
    require("conflict" not in verdict, f"it was approved, but conflicts with {verdict.get('conflict')}")
    expected = {"answer": "yes", "space": options.space, "asked": "members"}
    if options.rule is not None:
        expected |= {"asked": "rule", "rule": options.rule}
    if options.rule_version is not None:
        expected["rule_version"] = str(options.rule_version)
    for name, value in expected.items():
        require(verdict.get(name) == value, f"{name} is {verdict.get(name)!r}, not {value!r}")
    if text is None:
        raise Refused("the document is erased")
    document = exact(text.encode())
    content = document
    for name in ["content"] if options.rule is None else ["content", "action"]:
        require(isinstance(content, dict) and name in content, f"the document has no {name}")
        content = content[name]
    require(as_written(content) == options.content, f"it is about another content: {as_written(content):.200}")
    for name in ("action", "target"):
        found, wanted = as_written(document.get(name)), as_written(getattr(options, name))
        require(found == wanted, f"the document's {name} is {found:.70}, not {wanted}")


def judge(options: argparse.Namespace) -> tuple[int, str]:
    """Returns the exit code, and what to say."""
    try:
        verdict, document = genuine(options)
    except (Refused, RecursionError) as error:
        return INVALID, f"not valid: {error}"
    trust = " (with accepted foundings)" if options.accept_founding else ""
    trust = trust if "closing" in verdict else " (not certified)"
    try:
        check_yes(verdict, document, options)
    except (Refused, RecursionError) as error:
        return OTHER, f"not the expected yes{trust}: {error}"
    place = f"verdict {verdict['number']} of space {verdict['space']} in incarnation {verdict['incarnation']}"
    return YES, f"yes{trust}: {verdict['proposal']}, {place}"


def arguments() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("genesis", metavar="GENESIS")
    parser.add_argument("file", metavar="FILE")
    parser.add_argument("--content", metavar="JSON", required=True, help="under a rule, the action")
    parser.add_argument("--space", metavar="ID", default="default")
    parser.add_argument("--rule", metavar="NAME")
    parser.add_argument("--rule-version", metavar="N", type=int)
    parser.add_argument("--action", metavar="A")
    parser.add_argument("--target", metavar="T")
    parser.add_argument("--accept-founding", metavar="FILE", action="append", default=[])
    parser.add_argument("--accept-uncertified", action="store_true")
    return parser


def main(words: list[str]) -> int:
    parser = arguments()
    options = parser.parse_args(words)
    if options.rule is None and options.rule_version is not None:
        parser.error("--rule-version needs --rule")
    try:
        options.content = as_written(exact(os.fsencode(options.content)))
    except (Refused, RecursionError) as error:
        parser.error(f"--content: {error}")
    code, said = judge(options)
    # Texts from the file must not break the line or control the terminal.
    line = "".join(char if " " <= char <= "~" else ascii(char)[1:-1] for char in said)
    print(line, file=sys.stdout if code == YES else sys.stderr)
    return code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

"""Delivers each verdict of a space, verified and in order. See docs/formats/verdict.md of Aegis."""

from __future__ import annotations

import json
from itertools import takewhile
from typing import Any, Iterator, Mapping

from .cursor import Cursor, Span
from .errors import Erased, Invalid
from .rotation import Get, Rotation
from .signing import parse_json, sha256
from .spaces import TrustedSpace
from .verdicts import Verdict, read_verdict


def feed(nodes: Rotation, space: TrustedSpace, after: str, allow_erased: bool) -> Iterator[Verdict | None]:
    """Yields the verdicts after a cursor, and `None` between two requests."""
    cursor = Cursor.parse(after, sha256(space.genesis), space.id)

    def next_page(get: Get) -> list[Verdict]:
        page = get(f"/verdicts?space={space.id}&after={cursor.number}&wait={nodes.wait_s}s")
        verdicts = _verified(page, space, cursor)
        return verdicts if allow_erased else _until_erased(verdicts)

    while True:
        for verdict in (yield from nodes.first(next_page)):
            cursor = cursor.after(_span_of(verdict.statement))
            yield verdict._replace(cursor=str(cursor))


def _verified(page: Mapping[str, Any], space: TrustedSpace, cursor: Cursor) -> list[Verdict]:
    history = [Span(int(span["incarnation"]), int(span["last"])) for span in page["history"]]
    cursor.check_kept(history, int(page["incarnation"]))
    if not page["verdicts"]:
        return []
    *files, last = page["verdicts"]
    newest_first = [space.verify(last)]
    for file in reversed(files):
        _check_previous(newest_first[-1], file["verdict"])
        verdict = read_verdict(json.dumps(file), newest_first[0].unproved)
        # No committee vouches for a verdict from before its founding, so that one must pass alone.
        newest_first.append(verdict if "closing" in verdict.statement else space.verify(file))
    _check_continues(cursor, newest_first[-1], page["previous"])
    return newest_first[::-1]


def _check_previous(verdict: Verdict, text: str | None) -> None:
    if verdict.statement.get("previous") != (text and sha256(text)):
        raise Invalid(f"the node has left out or changed the verdict before {verdict.id}")


def _check_continues(cursor: Cursor, first: Verdict, previous: str | None) -> None:
    _check_previous(first, previous)
    before = (_span_of(parse_json(previous)),) if previous else ()
    if before != cursor.history[-1:] or int(first.statement["number"]) != cursor.number + 1:
        raise Invalid(f"the verdict {first.id} does not follow the last one that was delivered")


def _until_erased(verdicts: list[Verdict]) -> list[Verdict]:
    if verdicts and verdicts[0].document is None:
        raise Erased(verdicts[0].statement["proposal"])
    return list(takewhile(lambda verdict: verdict.document is not None, verdicts))


def _span_of(statement: Mapping[str, Any]) -> Span:
    return Span(int(statement["incarnation"]), int(statement["number"]))

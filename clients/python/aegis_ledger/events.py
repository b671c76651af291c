"""Follows the events of a cluster through all interruptions."""

from __future__ import annotations

import time
from http.client import HTTPException
from itertools import cycle
from typing import Any, Callable, Iterable, Iterator, Mapping, Sequence
from urllib.parse import urlencode

from .errors import Invalid, Refused, Unserved
from .signing import parse_json

# Reads the lines of an answer. It gets a node, a path and headers.
Stream = Callable[[str, str, Mapping[str, str]], Iterator[bytes]]

# A node sends something at least every 20 s. After this time without data, the connection is closed.
SILENCE_S = 60
# The pause before another node is asked doubles from the first value to the second.
PAUSES_S = (0.5, 30.0)


def events(nodes: Sequence[str], stream: Stream, start: str, proposal: str) -> Iterator[dict[str, Any] | None]:
    """Yields the events, and `None` for other messages and between two connections."""
    query = urlencode({name: value for name, value in (("from", start), ("proposal", proposal)) if value})
    headers: dict[str, str] = {}
    pause_s = PAUSES_S[0]
    for node in cycle(nodes):
        try:
            for message in _messages(stream(node, f"/events?{query}", headers)):
                if b"id" in message:
                    # If this connection ends, the next one begins after this message.
                    headers["Last-Event-ID"], pause_s = message[b"id"].decode("latin-1"), PAUSES_S[0]
                yield _event_of(message)
        except Refused as refused:
            if refused.status < 500 and refused.status not in (408, 429):
                raise
        except (OSError, HTTPException, Unserved):
            pass
        yield None
        time.sleep(pause_s)
        pause_s = min(2 * pause_s, PAUSES_S[1])


def _messages(lines: Iterable[bytes]) -> Iterator[dict[bytes, bytes]]:
    """Reads the fields of server-sent events (HTML standard). A node writes each field in a single line."""
    fields: dict[bytes, bytes] = {}
    for line in lines:
        if line == b"\n":
            yield fields
            fields = {}
        else:
            name, _, value = line.partition(b":")
            fields[name] = value.strip()


def _event_of(message: Mapping[bytes, bytes]) -> dict[str, Any] | None:
    """Comments have no data, and messages that are no events have a type."""
    if b"data" not in message or b"event" in message:
        return None
    try:
        return parse_json(message[b"data"])
    except ValueError:
        raise Invalid(f"a node has sent an event that cannot be read: {message[b'data'][:80]!r}") from None

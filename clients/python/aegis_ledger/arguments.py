"""Describes the arguments of a call to its approvers."""

from __future__ import annotations

import dataclasses
from datetime import date, time
from decimal import Decimal
from enum import Enum
from pathlib import PurePath
from typing import Any, Container, Iterable
from uuid import UUID

from .approvals import keyed
from .signing import Key

# JSON readers agree on whole numbers up to this one.
EXACT_MAX = 2**53 - 1
HIDDEN = "(hidden)"


def path_of(secret: str) -> list[str]:
    """Reads a name or a JSON pointer."""
    if not secret.startswith("/"):
        return [secret]
    return [step.replace("~1", "/").replace("~0", "~") for step in secret.split("/")[1:]]


def describe(
    key: Key | None, tool: str, arguments: dict[str, Any], secrets: Iterable[str], may_be_absent: Container[str]
) -> dict[str, Any]:
    classes: list[str] = []
    shown, hidden = {name: _as_json(name, value, classes) for name, value in arguments.items()}, {}
    for secret in secrets:
        if path_of(secret)[0] in shown and (place := _place_of(secret, shown, secret in may_be_absent)):
            holder, step = place
            hidden[secret], holder[step] = keyed(key, "secret", [secret, holder[step]]), HIDDEN
    further = {"hidden": hidden, "classes": classes}
    return {"tool": tool, "arguments": shown, **{name: value for name, value in further.items() if value}}


def _place_of(secret: str, value: Any, may_be_absent: bool) -> tuple[Any, str | int] | None:
    """Returns the object or the list that holds a secret, and its key."""
    place: tuple[Any, str | int] | None = None
    for step in path_of(secret):
        if value is None or value == HIDDEN:
            return None
        is_index = isinstance(value, list) and step.isdigit()
        if not is_index and not isinstance(value, dict):
            raise TypeError(f"an argument must be an object, since {secret} is kept from the approvers")
        if (int(step) >= len(value)) if is_index else (step not in value):
            if may_be_absent:
                return None
            raise TypeError(
                f"no argument matches the secret {secret}, so approvers might see its value; correct the name, or "
                "put it under secret_if_present"
            )
        place = value, int(step) if is_index else step
        value = value[place[1]]
    return place


def _as_json(name: str, value: Any, classes: list[str]) -> Any:
    """Fails unless JSON holds a value exactly. Notes its classes, since two can have the same fields."""
    if isinstance(value, Enum):
        return _as_json(name, value.value, classes)
    if type(value) in (list, tuple):
        return [_as_json(name, item, classes) for item in value]
    if type(value) is dict and all(type(key) is str for key in value):
        return {key: _as_json(name, value[key], classes) for key in sorted(value)}
    if type(value) in (int, float) and not abs(value) <= EXACT_MAX:
        raise ValueError(f"`{name}` has a number that JSON cannot hold exactly; pass it as a string")
    if value is None or type(value) in (str, bool, int, float):
        return value
    if isinstance(value, (Decimal, UUID, PurePath, date, time)):
        return str(value)
    classes.append(type(value).__qualname__)
    if dataclasses.is_dataclass(type(value)):
        return _as_json(name, {it.name: getattr(value, it.name) for it in dataclasses.fields(value)}, classes)
    # A pydantic model's `model_dump` can leave out or rewrite fields that the function gets.
    if hasattr(type(value), "model_fields"):
        return _as_json(name, dict(iter(value)), classes)
    raise TypeError(f"`{name}` has a {type(value).__name__}, which JSON cannot hold; convert it, or `omit` it")

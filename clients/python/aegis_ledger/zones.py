"""Lists the offsets of a time zone for a recurring vote. Nodes never look a zone up, since their data can
differ."""

from __future__ import annotations

from datetime import datetime, timedelta, timezone
from typing import Any, Callable, Mapping
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError, available_timezones

MINUTE = timedelta(minutes=1)
DAY = timedelta(days=1)
YEAR_DAYS = 366
CHANGES_MAX = 200
LONGEST_DAYS = {"days": 1, "weeks": 7, "months": 31}


def zone_offsets(name: str, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the setting `time_zone` for the other settings of a proposal. `name` is like `Europe/Berlin`."""
    try:
        zone = ZoneInfo(name)
    except (ZoneInfoNotFoundError, OSError) as error:
        remedy = "use a name like Europe/Berlin" if available_timezones() else "run `pip install tzdata`"
        raise ValueError(f"this machine knows no time zone {name!r}; {remedy}") from error

    def offset_at(time: datetime) -> int:
        return (time.astimezone(zone).utcoffset() or timedelta()) // MINUTE

    opens, repeats = settings.get("opens_at"), settings.get("repeats") or {}
    start = (_read(opens) if opens else datetime.now(timezone.utc)).replace(second=0, microsecond=0)
    if repeats.get("until"):
        days = -((start - _read(repeats["until"])) // DAY)
    else:
        interval = sum(count * LONGEST_DAYS.get(unit, 0) for unit, count in repeats.get("every", {}).items())
        # Without a set time, the first vote may stay a draft for long.
        days = repeats.get("times", 0) * interval + (0 if opens else YEAR_DAYS)
    each_day = (start + number * DAY for number in range(min(days, 100 * YEAR_DAYS)))
    times = [_first_change(day, offset_at) for day in each_day if offset_at(day) != offset_at(day + DAY)]
    changes = [{"at": f"{at:%Y-%m-%dT%H:%M:%SZ}", "offset_minutes": offset_at(at)} for at in times[:CHANGES_MAX]]
    return {"name": name, "offset_minutes": offset_at(start), "changes": changes}


def with_zone_offsets(document: Mapping[str, Any]) -> dict[str, Any]:
    """Adds the offsets to a document whose `time_zone` is only a name."""
    metadata = document["metadata"]
    settings = {**metadata["aegis"], "time_zone": zone_offsets(metadata["aegis"]["time_zone"], metadata["aegis"])}
    return {**document, "metadata": {**metadata, "aegis": settings}}


def _first_change(before: datetime, offset_at: Callable[[datetime], int]) -> datetime:
    """Finds the minute in which the offset changes, within a day from `before`."""
    low, high = 0, DAY // MINUTE
    while high - low > 1:
        middle = (low + high) // 2
        low, high = (middle, high) if offset_at(before + middle * MINUTE) == offset_at(before) else (low, middle)
    return before + high * MINUTE


def _read(text: str) -> datetime:
    time = datetime.fromisoformat(text.replace("Z", "+00:00"))
    if time.tzinfo is None:
        raise ValueError(f"{text} has no offset: end it with Z for UTC, or like +01:00")
    return time.astimezone(timezone.utc)

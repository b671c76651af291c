"""Reads and checks the settings of a document that change the count, as docs/counting.md describes them. It
shares no code with Aegis."""

import re
from fractions import Fraction
from typing import Any, Optional

from verify_certificate import require
from verify_options import NONE_OPTION, ONE, Rules
from verify_signed import Written, integer, unhex

SECRET_TALLY_VERSIONS = (5, 10, 13, 14)
# A vote has a tally version from 8 to 13 if, and only if, it has one of these settings.
LATER = {"meeting", "majority", "none_of_these"}
DEFAULTS = {
    "seats": Written("1"), "choose": None, "complete": False, "tie": "by_id", "threshold": None, "absent": None,
    "hold_s": None, "meeting": None, "majority": None, "none_of_these": False,
}  # fmt: skip


def given_in(document: dict[str, Any]) -> dict[str, Any]:
    """Returns all settings of a document, also those that do not change the count."""
    metadata = document.get("metadata")
    own = metadata.get("aegis") if isinstance(metadata, dict) else None
    return {name: value for name, value in own.items() if value is not None} if isinstance(own, dict) else {}


def settings_of(document: dict[str, Any]) -> dict[str, Any]:
    """Returns the settings that differ from their defaults, as the document has them."""
    return {name: value for name, value in given_in(document).items() if value != DEFAULTS.get(name, value)}


def apply(settings: dict[str, Any], rules: Rules) -> None:
    def whole(name: str) -> Optional[int]:
        require(isinstance(settings.get(name, Written("0")), Written), f"the setting {name} is no number")
        return integer(settings[name]) if name in settings else None

    def share(name: str) -> Optional[Fraction]:
        if name not in settings:
            return None
        text = settings[name]
        is_share = isinstance(text, str) and re.fullmatch(r"[0-9]+(\.[0-9]+|/0*[1-9][0-9]*)?", text)
        require(bool(is_share) and Fraction(text) <= 1, f"the setting {name} is no share")
        require(Fraction(text).denominator <= ONE, f"the setting {name} has too many digits")
        return Fraction(text)

    for name in ("complete", "none_of_these"):
        require(settings.get(name, True) is True, f"the setting {name} is no boolean")
    require(settings.get("majority") in (None, "absolute", "present"), "the setting majority is not known")
    if "meeting" in settings:
        require(type(settings["meeting"]) is str, "the setting meeting is no text")
        unhex(settings["meeting"])
    require(settings.get("tie", "undecided") == "undecided", "the setting tie is not known")
    seats = whole("seats")
    rules.seats, rules.choose, rules.hold_s = 1 if seats is None else seats, whole("choose"), whole("hold_s")
    rules.complete, rules.tie = "complete" in settings, settings.get("tie", "by_id")
    rules.raised_threshold, rules.absent = share("threshold"), share("absent")
    rules.majority, rules.none_of_these = settings.get("majority"), "none_of_these" in settings


def check(settings: dict[str, Any], rules: Rules, document: dict[str, Any], usual: Fraction) -> None:
    """Refuses a setting that is not allowed. `usual` is the threshold that applies without them."""
    options, method = len(rules.options), rules.method
    has_seats = options > 0 and method != "budget"
    has_sides = not options and method != "unanimous" and "consensus_threshold" not in document
    is_majority = method in ("simple_majority", "super_majority") and rules.max_rounds == 1
    is_majority &= rules.tally_version not in SECRET_TALLY_VERSIONS
    policy = rules.policy
    can_stand = policy["vote_change"] and not policy["tally_closes"] and policy["early_close"] != "never"
    has_totals = method in ("plurality", "approval")
    counts_present = "meeting" in settings and rules.absent is None and (has_totals or not options)
    allowed = {
        "seats": has_seats and 1 <= rules.seats <= options,
        "choose": method in ("approval", "budget") and 1 <= (rules.choose or 0) <= options,
        "complete": method == "budget",
        "tie": has_seats,
        "threshold": has_sides and (rules.raised_threshold or 0) >= usual,
        "absent": is_majority and bool(rules.absent),
        "hold_s": is_majority and can_stand and (rules.hold_s or 0) >= int(policy["voting_period_min_s"]),
        "meeting": True,
        "majority": counts_present if rules.majority == "present" else has_totals,
        "none_of_these": has_seats and NONE_OPTION in rules.options,
    }
    for name in settings:
        require(allowed[name] and document["type"] != "approval", f"the setting {name} is not allowed")


def told(settings: dict[str, Any], rules: Rules) -> dict[str, Any]:
    """Returns the settings as `rules` of the full result has them."""
    shown = {name: value for name, value in settings.items() if name != "threshold"}
    return shown if rules.absent is None else shown | {"absent": share_text(rules.absent)}


def share_text(share: Fraction) -> str:
    ppb = share * ONE
    if ppb.denominator != 1:
        return str(share)
    return f"{ppb.numerator // ONE}.{ppb.numerator % ONE:09}".rstrip("0").removesuffix(".")

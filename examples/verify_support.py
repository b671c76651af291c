"""Applies the safeguards as docs/counting.md describes them. It shares no code with Aegis."""

from dataclasses import dataclass
from typing import Any, Optional

DAY_MS = 86_400_000
# A result adds this to its tally version if the safeguards have changed it.
SAFEGUARDED = 100
LEDGER_ACTIONS = ("quarantine", "restrict", "escalate", "terminate", "release", "rollback")


@dataclass
class SupportRule:
    needed: int
    own_ballots: bool
    is_short: bool
    has_authors_method: bool


@dataclass
class Support:
    supporters: int
    own_supporters: int
    opponents: int
    missing: int
    # This is true if the proposal would also win if all missing electors voted against it.
    is_safe: bool


def changes_cluster(document: dict[str, Any]) -> bool:
    fields = set(document["content"])
    by_type = {
        "configuration_change": bool(fields),
        "emergency_action": fields == {"signers.new_key"},
        "policy_update": not fields.isdisjoint(("category", "policy", "policies")),
        "module_management": True,
    }
    return document.get("action") in LEDGER_ACTIONS or by_type.get(document["type"], False)


def fair_time_ms(policy: dict[str, Any], is_change: bool) -> int:
    time = int(policy["voting_period_s"]) * 1_000 // int(policy["max_rounds"])
    return time if is_change else min(time, DAY_MS)


def rule_of(
    terms: dict[str, Any], document: dict[str, Any], hold_s: Optional[int], opposes_in_meeting: bool
) -> Optional[SupportRule]:
    """Returns the support that a vote with safeguards needs, or None if it sets its own limits."""
    policy, is_change = terms["policy"], changes_cluster(document)
    has_own_numbers = ("meeting" in terms and not opposes_in_meeting) or document["type"] == "approval"
    if has_own_numbers or policy["tally_closes"] or policy["power"] not in ("equal", "record"):
        return None
    time = int(terms["deadline_ms"]) - int(terms["opened_at_ms"])
    time = time if hold_s is None else min(time, hold_s * 1_000)
    return SupportRule(
        needed=int(terms["electorate_size"]) // (2 if is_change else 3) + 1,
        own_ballots=is_change,
        is_short="meeting" not in terms and time < fair_time_ms(policy, is_change),
        has_authors_method=terms["method"] != policy["method"] or bool(terms["options"]),
    )


def lacking(rule: SupportRule, support: Support) -> Optional[tuple[str, dict[str, int]]]:
    """Returns the outcome that replaces `approved` and the field `support` of the full result, if there is one."""
    supporters = support.own_supporters if rule.own_ballots else support.supporters
    figures = {"needed": rule.needed, "opponents": support.opponents, "supporters": supporters}
    if supporters >= rule.needed:
        return None
    if rule.is_short and support.missing and (rule.has_authors_method or not support.is_safe):
        return "no_quorum", figures
    if rule.has_authors_method and support.opponents > support.supporters:
        return "rejected", figures
    return None

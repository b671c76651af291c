"""Applies the safeguards as docs/counting.md describes them. It shares no code with Aegis."""

from dataclasses import dataclass
from fractions import Fraction
from math import ceil
from typing import Any, Optional

DAY_MS = 86_400_000
# A result adds this to its tally version for each edition of the safeguards that it needs.
PER_EDITION = 100
WITHOUT, SUPPORT, RIGHTS = EDITIONS = (0, 1, 2)
SUSPENSIONS = ("quarantine", "restrict", "escalate")
LEDGER_ACTIONS = ("quarantine", "restrict", "escalate", "terminate", "release", "rollback")


@dataclass
class SupportRule:
    needed: int
    own_ballots: bool
    is_short: bool
    has_authors_method: bool
    needs_lead: bool
    has_rights: bool
    # This is the id of the elector whose ballot cannot reject a backed proposal.
    target: Optional[str]


@dataclass
class Support:
    supporters: int
    own_supporters: int
    opponents: int
    missing: int
    # This is true if the proposal would also win if all missing electors voted against it.
    is_safe: bool
    left_out: int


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
    terms: dict[str, Any], document: dict[str, Any], hold_s: Optional[int], opposes_in_meeting: bool, edition: int
) -> Optional[SupportRule]:
    """Returns the support that a vote with safeguards needs, or None if it sets its own limits."""
    policy, is_change = terms["policy"], changes_cluster(document)
    has_own_numbers = ("meeting" in terms and not opposes_in_meeting) or document["type"] == "approval"
    sets_own_limits = has_own_numbers or policy["tally_closes"] or policy["power"] not in ("equal", "record")
    if edition == WITHOUT or sets_own_limits:
        return None
    time = int(terms["deadline_ms"]) - int(terms["opened_at_ms"])
    time = time if hold_s is None else min(time, hold_s * 1_000)
    electors, action = int(terms["electorate_size"]), document.get("action")
    has_rights = edition == RIGHTS and "meeting" not in terms
    is_short = "meeting" not in terms and time < fair_time_ms(policy, is_change)
    if has_rights and int(policy["voting_period_s"]) < 3_600 and int(policy["appeal_window_s"]) == 0:
        is_short = True
    needed = electors // (2 if is_change else 3) + 1
    if has_rights:
        needed = max(needed, min(electors, 2))
    if has_rights and is_short and action == "terminate":
        share = Fraction(1 if policy["method"] == "unanimous" else policy["threshold"])
        needed = max(needed, ceil(share * electors))
    has_target = action in SUSPENSIONS and electors >= 4 and not terms["options"] and "joint_key" not in terms
    return SupportRule(
        needed=needed,
        own_ballots=is_change,
        is_short=is_short,
        has_authors_method=terms["method"] != policy["method"] or bool(terms["options"]),
        needs_lead=has_rights and not terms["options"] and policy["tie"] == "reject",
        has_rights=has_rights,
        target=document.get("target") if has_rights and has_target else None,
    )


def lacking(rule: SupportRule, support: Support) -> Optional[tuple[str, dict[str, int]]]:
    """Returns the outcome that replaces `approved` and the field `support` of the full result, if there is one."""
    supporters = support.own_supporters if rule.own_ballots else support.supporters
    left_out, is_backed = support.left_out * rule.has_rights, supporters >= rule.needed
    figures = {"needed": max(rule.needed, left_out + 1), "opponents": support.opponents, "supporters": supporters}
    if not is_backed and rule.is_short and support.missing and (rule.has_authors_method or not support.is_safe):
        return "no_quorum", figures
    if not is_backed and rule.has_authors_method and support.opponents + rule.needs_lead > support.supporters:
        return "rejected", figures
    if left_out and supporters < figures["needed"]:
        return "no_quorum", figures
    return None

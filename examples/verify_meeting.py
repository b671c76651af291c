"""Checks the log of a meeting, and the terms of a vote against it. It shares no code with Aegis."""

import re
from collections import Counter
from dataclasses import dataclass
from fractions import Fraction
from math import ceil
from typing import Any, Optional

from verify_certificate import key_of, number, read_json, refuse, require, shaped
from verify_count import caster_of
from verify_round import Round, instant
from verify_settings import given_in
from verify_signed import DAY_S, KEY, Cluster, Written, as_written, integer, signed_act, tagged, unhex

DAY_MS = DAY_S * 1_000
DOORS_OPEN_MS = 3_600_000
ENTRIES_MAX = 20_000
CHANGES_MAX = 20

MEETING = {
    "space?": str, "rules": str, "adopted_by": str,
    "log": [{"time_ms": str, "by?": str, "document": str, "statement?": str, "key?": KEY}],
}  # fmt: skip
MEETING_TERMS = {
    "entries": str, "root": str, "is_noticed": bool, "present": str, "represented": str,
    "last_call?": {"at_ms": str, "ends_ms": str}, "silent": str, "silent_power_ppb": str,
}  # fmt: skip
RULES = {
    "notice_days": Written, "quorum_share": str, "quorum_members": Written, "proxies": Written,
    "last_call_s": Written, "weighted": bool, "only_noticed": bool,
}  # fmt: skip
ROUND = {"proposal": str, "round": Written}
# A member with a `?` can be null. A vote's log ends before the meeting does, so it has no end and no minutes.
ACTS: dict[str, dict[str, Any]] = {
    "plan_meeting": {
        "title": str, "place": str, "starts_at": str, "ends_at": str, "chair": str, "secretary": str,
        "deputy?": str,
    },
    "give_notice": {"meeting": str, "proposals": [str], "agenda?": str},
    "attend": {"meeting": str, "leave": bool},
    "give_proxy": {"meeting": str, "holder?": str},
    "accept_proxy": {"meeting": str, "giver": str, "decline": bool},
    "open_vote": {"meeting": str, "proposal": str},
    "call_last": {"meeting": str} | ROUND,
    "record_lot": {"meeting": str, "proposal": str, "winners": [str]},
}  # fmt: skip
EVENTS = ACTS | {"all_voted": ROUND, "repeated": ROUND, "cancelled": ROUND, "removed": {}}
BY_THE_LEDGER = ("all_voted", "repeated")
BY_THE_CHAIR = ("open_vote", "call_last", "cancelled")
# A meeting replaces these members of the policy.
POLICY = {
    "quorum_minimum": "0", "quorum_heads_min": "0", "early_close": "never", "tally_closes": False,
    "max_rounds": "1", "arbiter": None, "appeal_window_s": "0",
}  # fmt: skip


def read_canonical(text: str, name: str) -> dict[str, Any]:
    value = read_json(text.encode(), parse_int=Written, parse_float=Written)
    require(isinstance(value, dict) and as_written(value) == text, f"{name} is no canonical object")
    return value


class Entry:
    """An entry of the log whose form is valid."""

    def __init__(self, entry: dict[str, Any]) -> None:
        event = read_canonical(entry["document"], "an event")
        require(len(event) == 1 and set(event) <= set(EVENTS), "the log of a vote cannot have this event")
        ((self.kind, members),) = event.items()
        form: Any = EVENTS[self.kind]
        require(isinstance(members, dict) and len(members) == len(form), f"{self.kind} has other members")
        given = {name: value for name, value in members.items() if value is not None or f"{name}?" not in form}
        self.said: dict[str, Any] = shaped(given, form, self.kind)
        is_signed = "statement" in entry
        require(is_signed == ("key" in entry) == (self.kind in ACTS), "a signature is there, or is missing")
        require(("by" in entry) != (self.kind in BY_THE_LEDGER), "an author is there, or is missing")
        self.at, self.by = number(entry["time_ms"]), str(entry.get("by", ""))


class Attendance:
    """The members who are present, and the proxies."""

    def __init__(self, proxies_max: int) -> None:
        self.proxies_max = proxies_max
        self.present: set[str] = set()
        # Both map givers to holders. An accepted proxy is in both.
        self.given: dict[str, str] = {}
        self.accepted: dict[str, str] = {}
        self.changes: Counter[str] = Counter()

    def count_change(self, member: str) -> None:
        self.changes[member] += 1
        require(self.changes[member] <= CHANGES_MAX, f"{member} has too many arrivals and proxies")

    def arrive(self, member: str) -> None:
        require(member not in self.present, f"{member} is present already")
        self.count_change(member)
        self.present.add(member)

    def leave(self, member: str) -> None:
        require(member in self.present, f"{member} leaves, and is not present")
        self.present.remove(member)

    def give(self, giver: str, holder: str) -> None:
        require(self.proxies_max > 0 and giver != holder, f"{giver} cannot give this proxy")
        require(giver not in self.accepted.values(), f"{giver} holds a proxy, and gives one")
        self.count_change(giver)
        self.accepted.pop(giver, None)
        self.given[giver] = holder

    def withdraw(self, giver: str) -> None:
        require(self.given.pop(giver, None) is not None, f"{giver} has no proxy to withdraw")
        self.accepted.pop(giver, None)

    def answer(self, giver: str, holder: str, declines: bool) -> None:
        require(self.given.get(giver) == holder, f"{holder} answers a proxy that was not given")
        if declines:
            return self.withdraw(giver)
        require(giver not in self.accepted, f"{holder} accepts a proxy twice")
        require(holder not in self.given, f"{holder} has given a proxy, and accepts one")
        require(list(self.accepted.values()).count(holder) < self.proxies_max, f"{holder} has too many proxies")
        self.accepted[giver] = holder


@dataclass
class OpenedVote:
    proposal: str
    round: int
    opened_at: int
    # A repeated round keeps the attendance and the proxies of the first one.
    present: set[str]
    proxies: dict[str, str]
    last_call: Optional[Entry] = None


class Meeting:
    """The state of a meeting at the end of a log whose signatures are valid, and that keeps the rules."""

    def __init__(self, meeting: dict[str, Any], cluster: Cluster) -> None:
        self.cluster, self.rules = cluster, read_rules(meeting["rules"])
        self.attendance = Attendance(int(self.rules["proxies"]))
        self.notice: Optional[Entry] = None
        self.vote: Optional[OpenedVote] = None
        self.lots: dict[str, list[Entry]] = {}
        self.seqs: dict[str, int] = {}
        log = meeting["log"]
        require(bool(log), "the meeting's log is empty")
        require(meeting["adopted_by"].startswith("prop_"), "no proposal has adopted the meeting's rules")
        basis = (meeting.get("space", ""), meeting["rules"], number(meeting["adopted_by"].removeprefix("prop_")))
        self.id = self.root = tagged("aegis/meeting/1", unhex(cluster.id), *basis, log[0]["document"])
        self.entries = 0
        for written in log:
            entry = Entry(written)
            if entry.kind in ACTS:
                self.check_signature(entry, written)
            (self.apply if self.entries else self.plan)(entry)
            texts = (entry.by, written["document"], written.get("statement", ""))
            self.root = tagged("aegis/meeting-log/1", self.root, entry.at, *texts)
            self.entries += 1
        is_complete = entry.kind in ("open_vote", "repeated", "call_last", "all_voted")
        require(is_complete, "the log does not end with an opening or a last call")

    def check_signature(self, entry: Entry, written: dict[str, Any]) -> None:
        """The `seq` of a key must rise, or an arrival could be used again after a departure."""
        order = signed_act(self.cluster, entry.by, written, entry.at)
        kid, seq = key_of(written["key"]["public_key"]).kid, integer(order.get("seq", "-1"))
        require(seq > self.seqs.get(kid, -1), f"the seq of {entry.by} does not rise")
        self.seqs[kid] = seq

    def plan(self, entry: Entry) -> None:
        require(entry.kind == "plan_meeting", "the log does not begin with a plan")
        plan = entry.said
        self.starts, self.ends = instant(plan["starts_at"]), instant(plan["ends_at"])
        require(self.starts < self.ends <= self.starts + DAY_MS, "the meeting cannot have this length")
        require(self.starts <= entry.at + 366 * DAY_MS, "the meeting is too far ahead")
        self.chairs = [plan[office] for office in ("chair", "deputy") if office in plan]
        require(len({*self.chairs, plan["secretary"]}) > len(self.chairs), "a member has two offices")
        self.check_notice_period(entry.at)

    def check_notice_period(self, at: int) -> None:
        days = int(self.rules["notice_days"])
        require(at + days * DAY_MS <= self.starts if days else at < self.ends, "the notice is too short")

    def apply(self, entry: Entry) -> None:
        kind, said, by = entry.kind, entry.said, entry.by
        require(kind not in ACTS or said.get("meeting") == self.id.hex(), f"{kind} is for another meeting")
        require(kind not in BY_THE_CHAIR or by in self.chairs, f"{kind} is not by the chair or the deputy")
        self.check_time(entry)
        adds = "holder" in said or said.get("leave") is False
        require(not adds or self.entries < ENTRIES_MAX, "the log is too long")
        if kind == "give_notice":
            require(self.notice is None, "notice is given twice")
            self.check_notice_period(entry.at)
            self.notice = entry
        elif kind in ("attend", "removed"):
            (self.attendance.arrive if adds else self.attendance.leave)(by)
        elif kind == "give_proxy" and adds:
            self.attendance.give(by, said["holder"])
        elif kind == "give_proxy":
            self.attendance.withdraw(by)
        elif kind == "accept_proxy":
            self.attendance.answer(said["giver"], by, said["decline"])
        elif kind == "open_vote":
            present, proxies = set(self.attendance.present), dict(self.attendance.accepted)
            self.vote = OpenedVote(said["proposal"], 1, entry.at, present, proxies)
        elif kind == "repeated":
            vote, round_ = self.vote_on(said["proposal"]), number(said["round"], 32)
            require(round_ > vote.round, "a repeated round is not a later one")
            vote.round, vote.opened_at, vote.last_call = round_, entry.at, None
        elif kind in ("call_last", "all_voted"):
            vote = self.vote_on(said["proposal"])
            require(said["round"] == str(vote.round), "a last call is for another round")
            require(vote.last_call is None, "a round has two last calls")
            vote.last_call = entry
        elif kind == "record_lot":
            self.record_lot(entry)

    def check_time(self, entry: Entry) -> None:
        kind = entry.kind
        if kind in ("removed", "all_voted"):
            return
        require(entry.at < self.ends, f"{kind} comes after the meeting's end")
        require(self.notice is not None or kind in ("give_notice", "cancelled"), f"{kind} comes before the notice")
        earliest = dict.fromkeys(("open_vote", "repeated", "call_last", "record_lot"), self.starts)
        earliest["attend"] = self.starts - DOORS_OPEN_MS
        require(entry.at >= earliest.get(kind, 0), f"{kind} comes too early")

    def vote_on(self, proposal: str) -> OpenedVote:
        if self.vote is None or self.vote.proposal != proposal:
            refuse(f"{proposal!r:.40} is not the vote that the chair has opened last")
        return self.vote

    def record_lot(self, entry: Entry) -> None:
        records = self.lots.setdefault(entry.said["proposal"], [])
        records.append(entry)
        first = records[0]
        require(first.by in self.chairs and len(records) <= 2, "a lot is not recorded once, and by the chair")
        is_witness = entry.by != first.by and entry.by in self.attendance.present
        agrees = sorted(entry.said["winners"]) == sorted(first.said["winners"])
        require(entry is first or (is_witness and agrees), f"{entry.by} cannot confirm this lot")

    def has_named(self, proposal_digest: str) -> bool:
        return self.notice is not None and proposal_digest in self.notice.said["proposals"]

    def shortest_vote_ms(self, policy: dict[str, Any], is_noticed: bool) -> int:
        """A notice takes the place of the policy's shortest period, if it has come at least as early."""
        period = int(policy["voting_period_min_s"]) * 1_000
        is_early = is_noticed and self.notice is not None and self.notice.at + period <= self.starts
        return max(int(self.rules["last_call_s"]) * 1_000, 0 if is_early else period)


def read_rules(text: str) -> dict[str, Any]:
    rules = read_canonical(text, "the meeting's rules")
    # The share is a number or a text.
    share = rules["quorum_share"] = str(rules.get("quorum_share"))
    shaped(rules, RULES, "the meeting's rules")
    numbers = {name: number(rules[name], 32) for name, form in RULES.items() if form is Written}
    is_share = re.fullmatch(r"[0-9]{1,20}(\.[0-9]{1,9}|/[1-9][0-9]{0,19})?", share) and Fraction(share) <= 1
    is_possible = bool(is_share) and numbers["notice_days"] <= 365 and 15 <= numbers["last_call_s"] <= 600
    require(is_possible, "the meeting's rules cannot be")
    return rules


def check_meeting(vote: Round) -> None:
    """Checks the terms of a vote against its meeting's log. The ballots and departures must be taken before."""
    meeting = Meeting(vote.bundle["meeting"], vote.cluster)
    rules, settings = meeting.rules, given_in(vote.document)
    check_fit(vote, meeting)
    opened = meeting.vote_on(vote.statement["proposal"])
    stated = (vote.round, number(vote.terms["opened_at_ms"]))
    require(stated == (opened.round, opened.opened_at), "the log has another round or time of opening")

    # Only the committee vouches that an amendment or a run-off derives from a proposal in the notice.
    is_derived = ("amends" in settings or "narrows" in settings) and vote.meeting["is_noticed"]
    is_noticed = meeting.has_named(vote.statement["proposal_digest"]) or is_derived
    require(is_noticed or not rules["only_noticed"], "the notice has not named the proposal")
    earliest_end = opened.opened_at + meeting.shortest_vote_ms(vote.policy, is_noticed)
    require(earliest_end <= meeting.ends, "the meeting had no time left for the vote")

    present, represented = call_roll(vote, opened)
    quorum = max(ceil(Fraction(rules["quorum_share"]) * len(vote.electors)), int(rules["quorum_members"]), 1)
    require(len(present | represented) >= quorum, "the meeting had no quorum")
    attending = (vote.places[member] for member in present | represented)
    silent = [vote.electors[place].power for place in attending if caster_of(vote.electors, place) is None]
    expected: dict[str, Any] = {
        "entries": str(meeting.entries), "root": meeting.root.hex(), "is_noticed": is_noticed,
        "present": str(len(present)), "represented": str(len(represented)), "last_call": None,
        "silent": str(len(silent)), "silent_power_ppb": str(sum(silent)),
    }  # fmt: skip

    call = opened.last_call
    if call is not None:
        if call.kind == "call_last":
            is_hidden = settings.get("results", "at_end") in ("at_end", "secret")
            require(is_hidden, "the chair has begun the last call with the answers in view")
        else:
            awaited = meeting.attendance.present.intersection(vote.places).difference(vote.last)
            require(not awaited, "the last call has begun by itself, and not all who are present have voted")
        ends = min(max(call.at + int(rules["last_call_s"]) * 1_000, earliest_end), meeting.ends)
        expected["last_call"] = {"at_ms": str(call.at), "ends_ms": str(ends)}
    for term, value in expected.items():
        found = vote.meeting.get(term)
        require(found == value, f"the meeting's terms have {found!r:.70} as {term}, not {value!r:.70}")


def check_fit(vote: Round, meeting: Meeting) -> None:
    """Checks that the document and the policy are those of a vote in this meeting."""
    document, settings = vote.document, given_in(vote.document)
    deadline = document.get("voting_deadline")
    policy = POLICY | {"power": "weight" if meeting.rules["weighted"] else "equal"}
    conditions = {
        "another meeting's id": settings["meeting"] == meeting.id.hex(),
        "another space": document.get("space") == vote.bundle["meeting"].get("space"),
        "another type than decision": document["type"] == "decision",
        "an action or an electorate": "action" not in document and "electorate" not in document,
        "an opening without the chair": not document.get("open") and "opens_at" not in settings,
        "this method": document.get("method") not in ("confidence_weighted", "quadratic"),
        "repeats, hold_s or a signer": settings.keys().isdisjoint(("repeats", "hold_s", "signer")),
        "another deadline": deadline is not None and instant(deadline) == vote.deadline_ms == meeting.ends,
        "this policy": all(vote.policy.get(member) == value for member, value in policy.items()),
    }
    for what, holds in conditions.items():
        require(holds, f"a vote in a meeting cannot have {what}")


def call_roll(vote: Round, opened: OpenedVote) -> tuple[set[str], set[str]]:
    """Checks that the delegates are the holders of the proxies. Returns the electors who were present at the
    opening, and the others whom they represented."""
    present, represented = opened.present.intersection(vote.places), set()
    for elector in vote.electors:
        holder = "" if "joint_key" in vote.terms else opened.proxies.get(elector.id, "")
        require(elector.delegate == vote.places.get(holder), f"the delegate of {elector.id} is not by a proxy")
        if holder in present and elector.id not in present:
            represented.add(elector.id)
    return present, represented

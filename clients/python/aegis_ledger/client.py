"""The client, which reads, votes, proposes, and requests and answers approvals."""

from __future__ import annotations

import math
import os
import random
import re
import secrets
import ssl
import time
import uuid
import warnings
from contextlib import suppress
from fractions import Fraction
from http.client import HTTPException, InvalidURL
from typing import Any, Callable, Iterator, Literal, Mapping, NamedTuple, Sequence, TypeVar, Union, overload
from urllib.parse import quote, urlsplit

from .approvals import Approvers, Asked, is_own, is_request_for, run_of, seconds_of
from .connections import ANSWER_S, Connections
from .credentials import check_credential_to, sign_pass
from .errors import (
    AlreadyUsed, Invalid, Mismatch, NotApproved, Pending, Refused, Request, Unanswered, Undecided, Unencrypted,
    Unserved,
)  # fmt: skip
from .events import SILENCE_S, events
from .feed import feed
from .foundings import founded_by
from .guard import F, Guard
from .parameters import Parameter, ParameterReader, Place, parameter_path
from .rotation import Rotation
from .secret import check_joint_key, encrypt_answer
from .signing import Key, canonical, from_base64url, parse_json, sha256, voting_digest
from .spaces import TrustedSpace, space_id
from .verdicts import Expectation, Verdict, verify_verdict
from .verifying import Decision, agreed, approvers, is_in_tree, verify_round, walk, with_conflict
from .waiting import Wait
from .zones import with_zone_offsets

BASE = "/api/v1/consensus"
# The longest time for which a node may delay its answer until there is news.
NEWS_S = 10
PAUSE_S = 0.5
DAY_S = 86_400
NOT_APPROVED = ("rejected", "no_quorum", "no_consensus", "expired", "cancelled")
UNDECIDED = ("draft", "review", "voting", "halted", "escalated", "appealed")
# The longest pause before a body is signed once more, at first; it doubles each time, up to a second.
SIGN_PAUSE_S = 0.05
# The shortest time for a node to answer.
ANSWER_MIN_S = 0.1
# The status of a node that could not be reached.
AWAY = 0
# After these statuses the next node is asked: this one has done nothing, or does not know whether it has.
AGAIN = (AWAY, 429, 500, 502, 503, 504, 507)
# Proxies do not say whether a write may take effect. After these statuses it may.
IN_DOUBT = (500, 502, 504)

# A short code has the first five groups of a ballot's code.
SHORT_CODE_CHARS = 24
TITLE_CHARS_MAX = 200

CATEGORIES = ("standard", "significant", "critical", "emergency")
SIDES = ("for", "against", "abstain", "approve", "reject")
# The member of a ballot that holds the answer, for each method that takes several options.
SEVERAL = {"approval": "approvals", "budget": "approvals", "ranked_choice": "ranking", "condorcet": "ranking"}
# The cluster keeps the `jti` of a refused request too, so a name has several.
ATTEMPTS_MAX = 20
# An erased document has this member, and no longer has the digest that was certified.
ERASED_TITLE = '"title":"(erased)"'

UNREVIEWED = "secret votes are an experiment, and their proofs are not yet reviewed"
UNVERIFIED_COMMITTEE = (
    "the node could name a key with which it can read your choice; give the client a `genesis` document that "
    "names a committee, or take the node's word with accept_uncertified=True"
)
NO_COMMITTEE = (
    "this cluster has no committee, so nothing proves its decisions; to take the nodes' word, create the "
    "client with accept_uncertified=True"
)

T = TypeVar("T")
Answer = Union[str, Sequence[Union[str, Sequence[str]]], Mapping[str, int]]


class Proposal(NamedTuple):
    """A proposal or an approval that was read. A vote applies to exactly this text and these terms."""

    id: str
    document: dict[str, Any]
    terms: dict[str, Any]
    ballot: dict[str, Any]
    salts_reasons: bool = False
    reason_chars: Mapping[str, int] | None = None


class Receipt(NamedTuple):
    """The id of a secret vote, and the short code of its encrypted ballot, which the API lists with the vote."""

    id: str
    code: str
    note: str = UNREVIEWED


class Client:
    """An agent of a cluster.

    `endpoints` are nodes like `http://127.0.0.1:8003`, as a list or separated by commas. `genesis` is the text
    of the cluster's genesis document, from somebody you trust. It is needed to verify decisions, and prevents
    signatures for another cluster. `timeout_s` is the time in which one of the nodes must answer; with 0 each
    node is asked once. With `accept_uncertified`, the nodes are believed if `genesis` names no committee: about
    the key of a secret vote, and about decisions if the cluster has no committee. `foundings` are the texts of
    the files with which administrators have appointed committees, from the same source as `genesis`.

    An agent with a key needs no `token` to read and vote. Credentials go to other machines only over TLS, or to
    the hosts in `plain_http`, by default those in the variable `AEGIS_PLAIN_HTTP`.
    """

    def __init__(
        self, endpoints: str | Sequence[str], agent: str = "", key: Key | None = None, *,
        genesis: str = "", token: str = "", timeout_s: float = 30, ca_file: str | None = None,
        accept_uncertified: bool = False, plain_http: str | Sequence[str] = "", foundings: Sequence[str] = (),
    ) -> None:  # fmt: skip
        self.accept_uncertified = accept_uncertified
        self.agent, self.key, self.genesis, self.timeout_s = agent, key, genesis, timeout_s
        self._nodes = list(dict.fromkeys(re.sub(f"({BASE})?/*$", "", it) for it in _listed(endpoints)))
        for node in self._nodes:
            if not re.fullmatch(r"https?://[^/?#@\s]+(/[^?#@\s]*)?", node):
                raise ValueError(f"{node!r} is not an endpoint like http://127.0.0.1:8003")
        self._plain_http = _listed(plain_http or os.environ.get("AEGIS_PLAIN_HTTP", ""))
        self._headers: dict[str, str] = {}
        self._signs_passes = not token
        if token:
            self._authorize(f"Bearer {token.strip()}")
        tls = None
        if any(node.startswith("https:") for node in self._nodes):
            tls = ssl.create_default_context()
            if ca_file:
                tls.load_verify_locations(ca_file)
        self._connections = Connections(tls)
        self._has_served = False
        self._cluster = sha256(genesis) if genesis else ""
        self._founded = founded_by(foundings, self._trusted()) if foundings else {}
        self._seen_parameters: dict[tuple[str, str], Place] = {}

    # Reading

    def get(self, path: str) -> Any:
        """Reads a path of the API, for example `/status`. `/openapi.json` lists all paths."""
        return parse_json(self._read(path))

    def each(self, path: str, member: str) -> Iterator[dict[str, Any]]:
        """Reads all pages of a list. For `/proposals?status=voting`, for example, `member` is `proposals`."""
        page = self.get(path)
        yield from page[member]
        while page.get("next_cursor"):
            cursor = quote(page["next_cursor"], safe="")
            page = self.get(f"{path}{'&' if '?' in path else '?'}cursor={cursor}")
            yield from page[member]

    def read(self, proposal: str) -> Proposal:
        """Reads an open proposal or approval, so that you can vote on it."""
        voting = self._voting(proposal)
        document = voting["document"]
        salts, reason_chars = voting.get("salts_reasons", False), voting.get("reason_chars")
        read = Proposal(proposal, parse_json(document), voting["terms"], voting["ballot"], salts, reason_chars)
        stands_for = (read.ballot["proposal"], read.ballot["digest"])
        is_here = not self.genesis or read.ballot["aud"] == self._id()
        key = read.terms.get("joint_key")
        # A dishonest node could hide that a vote is secret, to get a ballot that it can read.
        is_readable = _is_secret(read.document) and not key
        if stands_for != (proposal, voting_digest(document, read.terms)) or not is_here or is_readable:
            raise Mismatch(
                f"the node's ballot of {proposal} is for another text, other terms or another cluster than it "
                "shows; nothing was signed. Ask another node"
            )
        if key:
            certificate = voting["key_certificate"]
            check_joint_key(certificate, key, read.ballot["aud"], self._seats(certificate["id"]["epoch"]))
        return read

    def policy(self, category: str = "standard") -> dict[str, Any]:
        """Reads the policy that this agent's space uses for a category. It is one node's word."""
        chosen = (self._space() or {}).get("policies", {}).get(category)
        for policy in self.get("/policies")["policies"]:
            if policy["name"] == chosen if chosen else category in policy["categories"]:
                return dict(policy)
        raise ValueError(f"there is no category {category!r}; use one of {', '.join(CATEGORIES)}")

    def advice(self, proposal: str) -> dict[str, Any]:
        """Reads changes, warnings, precedents and forecasts for a proposal or approval. It is one node's word."""
        reader = f"?agent={quote(self.agent, safe='')}" if self.agent else ""
        advice: dict[str, Any] = self.get(_path(proposal, "advice") + reader)
        return advice

    def wait(self, proposal: str, within_s: float) -> Decision:
        """Waits for the decision on a proposal, and verifies it. An approval can be appealed until
        `final_after`, and the wait goes on during an appeal. The decision has no `document` if the proposal's
        text was erased."""
        return self._decision_wait(proposal, within_s).result()

    def verdict(self, proposal: str, within_s: float, **expected: Any) -> Verdict:
        """Waits until a proposal has ended for good, and verifies its verdict.

        It takes `content`, `space`, `rule`, `rule_version`, `action` and `target` as `verify` does. With
        `content`, it returns only for the expected yes.
        """
        return self._verdict_wait(proposal, within_s, Expectation(**expected)).result()

    def is_counted(self, vote: str, decision: Decision) -> bool:
        """Whether a vote of this agent was counted in a decision that was verified, and no later vote replaced it.

        The node's proof shows the first part. Only the bundle proves that the node hides no later vote.
        """
        path = f"/votes/{quote(vote, safe='')}"
        ballot = self.get(path)["signature"]
        if parse_json(from_base64url(ballot.split(".")[1]))["sub"] != self.agent:
            return False
        statement = decision.statement
        own = self.each(f"/agents/{quote(self.agent, safe='')}/votes?proposal={statement['proposal']}", "votes")
        signatures = [cast["signature"] for cast in own if str(cast["round"]) == statement["round"]]
        is_last = signatures[-1:] == [ballot]
        return is_last and is_in_tree(ballot, self.get(f"{path}/proof"), statement["ballots_root"])

    def follow(self, start: str = "", *, proposal: str = "") -> Iterator[dict[str, Any]]:
        """Returns all events, without an end. They are the nodes' word. If a connection ends, it continues with
        the next node and misses no event.

        `start` is the position of the first event, like `17.0`; `0.0` is the beginning, and the default is the
        next new event. `proposal` limits the events to one proposal.
        """
        return filter(None, self._events(start, proposal))

    # Reading what a space has decided. `space` is an id: by default that in the agent's id, or else `default`.

    def verdicts(self, cursor: str = "", *, space: str = "", allow_erased: bool = False) -> Iterator[Verdict]:
        """Verifies and returns each verdict after `cursor`, in order and without an end. It waits while no node
        answers. Act only on those that are `carried`, and then save their `cursor`.

        It raises `Restored` if a restore has lost delivered verdicts, and `Erased` at a verdict without a
        document, unless you `allow_erased`.
        """
        return filter(None, self._feed(cursor, space, allow_erased))

    def parameter(self, name: str, *, space: str = "") -> Parameter:
        """Reads a parameter, and verifies that a vote has set it. It waits for the proof for `timeout_s`.

        The proof does not show that the version is the newest, but this client never goes back to an earlier one.
        """
        return next(filter(None, self._parameter_reader(name, space).present(self.timeout_s)))

    def watch_parameter(self, name: str, *, space: str = "") -> Iterator[Parameter]:
        """Like `parameter`, and then returns later versions without an end. It can skip some. It waits while the
        parameter was never set, and while no node answers."""
        return filter(None, self._parameter_reader(name, space).versions())

    def parameters(self, *, space: str = "") -> Iterator[dict[str, Any]]:
        """Lists the parameters by name. It is one node's word."""
        return self.each(f"/parameters?space={space_id(self.agent, space)}", "parameters")

    def parameter_history(self, name: str, *, space: str = "") -> Iterator[dict[str, Any]]:
        """Lists all versions of a parameter, oldest first. It is one node's word."""
        return self.each(parameter_path(name, space_id(self.agent, space), "/history"), "versions")

    def _events(self, start: str, proposal: str) -> Iterator[dict[str, Any] | None]:
        return events(self._nodes, self._stream, start, proposal)

    def _feed(self, cursor: str, space: str, allow_erased: bool) -> Iterator[Verdict | None]:
        return feed(self._rotation(), self._trusted_space(space), cursor, allow_erased)

    def _parameter_reader(self, name: str, space: str) -> ParameterReader:
        return ParameterReader(self._rotation(), self._trusted_space(space), name, self._seen_parameters)

    # Taking part

    @overload
    def vote(
        self, proposal: Proposal, answer: Answer, *, reason: str | None = None, confidence: float | None = None,
        secret: Literal[False] = False,
    ) -> str: ...  # fmt: skip

    @overload
    def vote(self, proposal: Proposal, answer: Answer, *, secret: Literal[True]) -> Receipt: ...

    @overload
    def vote(self, proposal: Proposal, answer: Answer, *, secret: bool) -> str | Receipt: ...

    def vote(
        self, proposal: Proposal, answer: Answer, *, reason: str | None = None, confidence: float | None = None,
        secret: bool = False,
    ) -> str | Receipt:  # fmt: skip
        """Votes on a proposal, and returns the vote's id. If the policy allows it, you can vote again, and the
        last vote counts.

        An answer is `for`, `against`, `abstain` or an option; or a list of options, which are approved or ranked
        depending on the method (options with the same rank are in a list of their own); or the credits for each
        option. With the method `confidence_weighted`, a vote can cost reputation if its `reason` is shorter than
        the proposal's `reason_chars` say. The default `confidence` is 1, or 0.99 if the reason is too short for 1.
        In a secret vote, the answer is encrypted here, and there is neither a reason nor a confidence.

        A dishonest node could show a secret vote as an open one. With `secret`, the answer is sent encrypted or
        not at all, and the result is a `Receipt` with the vote's id and the code of the ballot.
        """
        if not isinstance(proposal, Proposal):
            raise TypeError("pass what `read` returns: vote(read('prop_1'), 'for')")
        if proposal.terms.get("joint_key"):
            if reason is not None or confidence not in (None, 1):
                raise ValueError("this vote is secret, so leave out `reason` and `confidence`")
            if not self._knows_committee() and not self.accept_uncertified:
                raise ValueError(UNVERIFIED_COMMITTEE)
            limit = _setting(proposal.document, "choose")
            encrypted, code = encrypt_answer(proposal.ballot, proposal.terms, self.agent, answer, limit)
            ballot = {**proposal.ballot, "encrypted": encrypted, "confidence": "1"}
            vote = self._send_signed("/votes", "aegis-vote+jws", ballot, {"proposal_id": proposal.id})["vote_id"]
            return Receipt(vote, code[:SHORT_CODE_CHARS]) if secret else vote
        if secret:
            raise Mismatch(f"the node shows {proposal.id} as an open vote, so nothing was signed")
        length, needed = len((reason or "").strip()), proposal.reason_chars
        if confidence is None:
            confidence = 0.99 if needed and length < needed["min_if_sure"] else 1
        if needed and length < needed["min"]:
            warnings.warn(f"a reason below {needed['min']} characters can cost reputation here", stacklevel=2)
        several = SEVERAL.get(proposal.terms["method"])
        if isinstance(answer, str) and answer not in SIDES and several:
            answer = [answer]
        claim = "choice" if isinstance(answer, str) else several or "allocation"
        claims = {**proposal.ballot, claim: answer, "confidence": str(confidence)}
        body = {"proposal_id": proposal.id, claim.replace("choice", "vote"): answer, "confidence": confidence}
        if reason is not None:
            # Nobody can guess a salted reason from its digest after it was erased.
            signed = f"salt:{secrets.token_hex(16)}\n{reason}" if proposal.salts_reasons else reason
            claims["justification_sha256"], body["justification"] = sha256(signed), signed
        return self._send_signed("/votes", "aegis-vote+jws", claims, body)["vote_id"]

    def propose(
        self, document: Mapping[str, Any], *, name: str = "", secret: bool = False, seats: int | None = None,
        choose: int | None = None, complete: bool | None = None, tie: Literal["by_id", "undecided"] | None = None,
        threshold: str | float | None = None, absent: str | float | None = None, hold_s: int | None = None,
        expect: str | None = None, review_in_s: int | None = None,
    ) -> str:  # fmt: skip
        """Creates a proposal, and returns its id. `/openapi.json` describes the members as `ProposalRequest`.

        If you may have to call this again, for example after a crash, pass a `name`. All calls with this name
        within a day return the id of the same proposal.

        With `secret`, ballots are encrypted. This is an experiment: the proofs are not yet reviewed.

        `seats` options are elected, and a ballot can approve at most `choose`. `complete` spends what equal shares
        leave of a budget. A tie decides nothing, unless `tie` is `by_id`. `threshold`, like `"4/5"`, raises the
        share that `for` must reach. With `absent`, like `"1/10"`, each missing vote counts as this share of a vote
        against. With `hold_s`, the proposal is approved as soon as it has been passing for so many seconds.

        `expect` is the effect that you expect. A report on it is due `review_in_s` seconds after voting ends.

        If `metadata.aegis.time_zone` is a name, like `Europe/Berlin`, this adds the zone's offsets.

        With the method `confidence_weighted`, the node may ask for a `consensus_threshold` and `max_rounds` that
        keep the threshold in every round. This adds them, unless the document has them. If its amount is in a
        tier, this adds the `category` and the setting `absent` that the tier needs, unless the document has them.
        """
        given = {
            "seats": seats, "choose": choose, "complete": complete, "tie": tie, "threshold": threshold,
            "absent": absent, "hold_s": hold_s,
        }  # fmt: skip
        chosen: dict[str, Any] = {setting: value for setting, value in given.items() if value is not None}
        if secret:
            chosen["results"] = "secret"
        if chosen:
            metadata = document.get("metadata") or {}
            settings = {**metadata.get("aegis", {}), **chosen}
            document = {**document, "metadata": {**metadata, "aegis": settings}}
        review = {key: value for key, value in (("expect", expect), ("after_s", review_in_s)) if value is not None}
        if review:
            document = {**document, "metadata": {**(document.get("metadata") or {}), "review": review}}
        if isinstance(_setting(document, "time_zone"), str):
            document = with_zone_offsets(document)
        return self._propose_in_tier("/proposals", document, name).id

    def propose_parameters(
        self, values: Mapping[str, Any], *, if_versions: Mapping[str, int] | None = None, overwrite: bool = False,
        title: str = "", description: str = "", period_s: int = 0,
    ) -> str:  # fmt: skip
        """Opens a vote on new values in the agent's space, and returns its id. `None` deletes a parameter.

        The values are set together, and only if each parameter still has its version in `if_versions`, by default
        the present one. One that was never set has version 0. With `overwrite`, there are no such defaults, and
        the values also replace those of later proposals.
        """
        given = if_versions or {}
        unchanged = {} if overwrite else {it: self._reported_version(it) for it in values if it not in given}
        conditions: dict[str, Any] = {"if_versions": {**unchanged, **given}, "overwrite": overwrite}
        content = {"parameters": dict(values), **{field: it for field, it in conditions.items() if it}}
        title = title or f"Change {', '.join(values)}"[:TITLE_CHARS_MAX]
        document = {
            "type": "configuration_change", "title": title, "description": description or title,
            "content": content, "open": True,
        }  # fmt: skip
        return self.propose({**document, "voting_period_s": period_s} if period_s else document)

    def _reported_version(self, name: str) -> int:
        """The ledger checks the condition, so the answer needs no proof."""
        try:
            return self.get(parameter_path(name, space_id(self.agent)))["parameter"]["version"]
        except Refused as refused:
            if refused.code != "unknown_parameter":
                raise
            return 0

    def ask_approval(
        self, title: str, action: Mapping[str, Any], of: str | Sequence[str] = (), need: int = 0,
        within_s: int = 1800, *, reason: str = "", rule: str = "", name: str = "", lookback_s: float = math.inf,
        usable_s: int = 0, fingerprint: str = "",
    ) -> Asked:  # fmt: skip
        """Asks people or agents to approve exactly this action, for a single use.

        With a `rule`, leave out `of` and `need`: the rule determines who approves, and its tiers how many.

        All calls with the same `name` return the same request, also after a crash. It is looked for among this
        agent's requests of the last `lookback_s` seconds. The same name with another action raises `ValueError`.
        Several names can share a `fingerprint`. With `usable_s`, the approval expires so long after `within_s`.
        """
        of = _listed(of) if of else []
        if rule and (of or need):
            raise ValueError("with a rule, leave out `of` and `need`: the rule determines both")
        if not rule and (len(set(of)) < len(of) or not 1 <= need <= len(of)):
            raise ValueError(f"{need} of {len(set(of))} cannot approve; name enough agents, each of them once")
        # Raises for values that cannot be signed, before any node is asked.
        canonical(action)
        if not self._believes_nodes():
            self._trusted()
            if not self._has_committee():
                warnings.warn(NO_COMMITTEE, stacklevel=2)
        asked: dict[str, Any] = {"electorate": of, "quorum": f"{need}/{len(of)}"}
        if rule:
            path = f"/approval-rules/{quote(rule, safe='')}?requester={quote(self.agent, safe='')}"
            asked = self.get(path)["request"]
            # This node may lie, but all nodes compare a request with the rule that it names.
            if _setting(asked, "rule", "name") != rule:
                raise Mismatch(f"the node's answer is not a request under the rule {rule}, so nobody was asked")
        if usable_s:
            until = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + within_s + usable_s))
            asked.setdefault("metadata", {}).setdefault("aegis", {})["use_until"] = until
        if fingerprint:
            asked.setdefault("metadata", {})["fingerprint"] = fingerprint
        document: dict[str, Any] = {
            **asked, "type": "approval", "title": title, "description": reason, "voting_period_s": within_s,
            # Nobody else knows the random number, so that the approval is good for this run alone.
            "content": {"requester": self.agent, "run_sha256": sha256(secrets.token_bytes(32)), "action": action},
        }  # fmt: skip
        if not name:
            return self._propose_in_tier("/approvals", document, "")
        document["metadata"] = {**asked.get("metadata", {}), "name": name}
        document["content"]["run_sha256"] = run_of(self.key, document)
        for attempt in range(ATTEMPTS_MAX):
            if earlier := self._newest_request(name, lambda it: it["metadata"]["name"] == name, lookback_s):
                found = Asked(earlier["proposal_id"], self._read(_path(earlier["proposal_id"], "document")))
                if not is_request_for(parse_json(found.document), document):
                    raise ValueError(f"{found.id} has the name {name!r}, but another action or other approvers")
                if not is_own(self.key, parse_json(found.document)):
                    raise ValueError(f"{found.id} has the name {name!r}, but was not made with this client's key")
                return found
            try:
                return self._propose_in_tier("/approvals", document, sha256(f"approval/{name}/{attempt}"), False)
            except Refused as refused:
                if refused.code != "idempotency_mismatch":
                    raise
        raise ValueError(f"too many requests with the name {name!r} were refused")

    def await_approval(self, asked: Asked) -> Approvers:
        """Waits for an approval, verifies it, uses it up, and returns the agents who have approved. Begin only
        after that.

        Every error means no. This includes `Unanswered`: the approval may be used up, so ask again.
        """
        self.wait_for_approval(asked)
        return self.use_approval(asked)

    def wait_for_approval(self, asked: Asked, within_s: float | None = None) -> None:
        """Waits until a node shows an approval as given, and uses nothing. Raises `Pending` after `within_s`."""
        self._approval_wait(asked, within_s).result()

    def use_approval(self, asked: Asked) -> Approvers:
        """Verifies an approval that was given, uses it up, and returns the agents who have approved."""
        if self._believes_nodes():
            approved, takers = Approvers(sorted(self.get(f"/approvals/{asked.id}")["approved_by"])), 1
            approved.is_proved = False
        else:
            approved, takers = Approvers(self._approved(asked)), self._confirmations()
        order = {"aud": self._id(), "command": "execute", "proposal": asked.id}
        self._send_signed(f"/approvals/{asked.id}/use", "aegis-command+jws", order, {}, takers)
        return approved

    def withdraw(self, asked: Asked) -> None:
        """Withdraws a request, so that nobody needs to answer it and nobody can use it."""
        self.step(asked.id, "cancel")

    def requires_approval(self, **terms: Any) -> Callable[[F], F]:
        """Returns a decorator that runs a function only with approved arguments. `Guard` has the terms.

        Put it directly above `def`, **below** a framework's decorator. Otherwise the framework keeps the bare
        function, which then runs without an approval.
        """
        if terms.get("of") and "need" not in terms:
            terms["need"] = len(_listed(terms["of"]))
        return Guard(self, **terms).decorate

    def _confirmations(self) -> int:
        """A dishonest node could let an action run twice, so an honest node has to confirm the use."""
        return max(0, len(self._trusted_seats()) - 1) // 3 + 1

    def _is_given(self, asked: Asked, wait_s: int) -> bool:
        """Whether an approval is given, or else still pending."""
        approval = {"status": "pending"}
        with suppress(Unserved):
            approval = self.get(f"/approvals/{asked.id}?wait={wait_s}s")
        if approval["status"] in ("pending", "approved"):
            return approval["status"] == "approved"
        if approval["status"] == "used":
            raise AlreadyUsed(approval)
        is_unanswered = approval["status"] == "refused" and not approval["refused_by"]
        is_withdrawn = is_unanswered and self.get(f"/proposals/{asked.id}")["status"] == "cancelled"
        raise NotApproved({**approval, "withdrawn": True} if is_withdrawn else approval)

    def _newest_request(
        self, name: str, fits: Callable[[dict[str, Any]], bool], lookback_s: float
    ) -> dict[str, Any] | None:  # fmt: skip
        """Returns this agent's newest request for approval that has this name or fingerprint, and fits."""
        own = f"/proposals?type=approval&author={quote(self.agent, safe='')}"
        age = f"&within_s={math.ceil(lookback_s)}" if lookback_s < math.inf else ""
        for found in self.each(f"{own}&limit=1&name={quote(name, safe='')}{age}", "proposals"):
            if time.time() - seconds_of(found["created_at"]) > lookback_s:
                break
            name = found["metadata"].get("name") if isinstance(found.get("metadata"), dict) else None
            if isinstance(name, str) and fits(found):
                return found
        return None

    def approve(self, approval: Proposal, *, reason: str | None = None) -> str:
        """Approves a request that was read. `refuse` takes the approval back, as long as too few people have
        approved."""
        return self.vote(approval, "for", reason=reason)

    def refuse(self, approval: Proposal, *, reason: str | None = None) -> str:
        """Refuses a request that was read. A refusal is final."""
        return self.vote(approval, "against", reason=reason)

    def ask_signer(
        self, signer: str, title: str, request: Mapping[str, Any], within_s: int = 0, *, reason: str = "",
        run_secret: str = "",
    ) -> Asked:  # fmt: skip
        """Asks the people of a signer to approve a threshold signature. `request` names the signer's kind, like
        `{"ssh": {...}}`.

        They have `within_s` to answer: by default a day, or as the policy of the signer's category says. The claim
        `run_sha256` of a JWT is the digest of `run_secret`.
        """
        space = self._space()
        found = self.get(f"/signers/{quote(signer, safe='')}?space={quote(space['name'] if space else 'default')}")
        # This node may lie, but all nodes compare a request with the signer that it names.
        definition, subject = found["definition"], {"sign": request}
        document = {
            "title": title, "description": reason, "open": True,
            "metadata": {"aegis": {"signer": {"name": signer, "definition": found["defined_by"]}}},
        }  # fmt: skip
        if category := definition.get("category"):
            document.update(type="decision", category=category, electorate=found["voters"], content=subject)
        else:
            others, within_s = [it for it in found["voters"] if it != self.agent], within_s or DAY_S
            run_sha256 = sha256(run_secret or secrets.token_bytes(32))
            document |= {
                "type": "approval", "electorate": others, "quorum": f"{definition['need']}/{len(others)}",
                "content": {"requester": self.agent, "run_sha256": run_sha256, "action": subject},
            }  # fmt: skip
        text = self._written({**document, "voting_period_s": within_s} if within_s else document)
        return Asked(self._propose("/proposals", text, ""), text)

    def await_signature(self, proposal: str, within_s: float, *, signer: str = "") -> str:
        """Waits for the decision on a request to a signer, has the committee sign, and returns the text for the
        other program. That program verifies it. A further call returns the same text.

        With `signer="decisions"`, returns the certified statement of any proposal as a JWT.
        """
        return self._signature_wait(proposal, within_s, signer).result()

    def _execute(self, proposal: str) -> bool:
        """Takes the step `execute` if it is due, and returns whether it had been taken before. A Safe's signer
        also signs after a refusal, but only an empty transaction."""
        found = self.get(f"/proposals/{quote(proposal, safe='')}")
        if found["status"] in NOT_APPROVED:
            raise NotApproved(self.get(f"/approvals/{proposal}") if found["type"] == "approval" else found)
        if found["status"] == "implementation":
            self.step(proposal, "execute")
        return bool(found.get("executed_at"))

    def act(
        self, command: str, route: str, members: Mapping[str, Any], in_path: Mapping[str, Any] | None = None
    ) -> Any:  # fmt: skip
        """Signs a governance command, like `delegate`, and sends it. `/openapi.json` describes their members.

        `route` is its method and path, like `POST /delegations`. Members in the path belong into `in_path`.
        """
        digest = sha256(canonical({command: {**(in_path or {}), **members}}))
        claims = {"aud": self._id(), "command": "act", "digest": digest}
        return self._send_signed(route, "aegis-command+jws", claims, members)

    def step(self, proposal: str, step: str) -> str:
        """Signs a step of a proposal, like `open` or `cancel`, and returns the proposal's new status."""
        claims = {"aud": self._id(), "command": step, "proposal": proposal}
        return str(self._send_signed(_path(proposal, step), "aegis-command+jws", claims, {})["status"])

    def send(self, request: Request) -> Any:
        """Sends a request again after `Unanswered`. It takes effect only once."""
        return parse_json(self._ask(request) or "null")

    # Waiting

    def _wait(self, attempt: Callable[[int], T | None], within_s: float, late: Callable[[], Exception]) -> Wait[T]:
        return Wait(attempt, within_s, self._news_s(), late)

    def _decision_wait(self, proposal: str, within_s: float) -> Wait[Decision]:
        def attempt(wait_s: int) -> Decision | None:
            if (decision := self._last_decision(proposal)) or not wait_s:
                return decision
            self._await_news(_path(proposal, f"results?wait={wait_s}s"))
            return self._last_decision(proposal)

        return self._wait(attempt, within_s, lambda: Undecided(f"{proposal} was not decided within {within_s} s"))

    def _verdict_wait(self, proposal: str, within_s: float, expected: Expectation) -> Wait[Verdict]:
        late = Undecided(f"{proposal} got no verdict within {within_s} s")
        return self._wait(lambda wait_s: self._verdict(proposal, expected, wait_s), within_s, lambda: late)

    def _approval_wait(self, asked: Asked, within_s: float | None) -> Wait[bool]:
        """Fails at once if the approval could not be verified."""
        if not self.accept_uncertified and not self._has_committee():
            raise Refused({"status": 409, "code": "not_certified", "detail": NO_COMMITTEE})
        if within_s is None:
            within_s = parse_json(asked.document)["voting_period_s"] + self.timeout_s
        return self._wait(lambda wait_s: self._is_given(asked, wait_s), within_s, lambda: Pending(asked.id))

    def _signature_wait(self, proposal: str, within_s: float, signer: str) -> Wait[str]:
        path, named = _path(proposal, "signature"), f"&signer={quote(signer, safe='')}" if signer else ""
        missing: list[str] = []

        # An attempt ends with its long poll, so that a cancelled wait takes no further step.
        def attempt(wait_s: int) -> str | None:
            signature = self.get(f"{path}?wait=0s{named}")
            missing[:] = (f"; {seat} is missing" for seat in signature["missing_seats"])
            if signature["status"] == "signing":
                self._await_news(f"{path}?wait={wait_s}s{named}")
                return None
            try:
                if signer or self._execute(proposal):
                    if signature["output"]:
                        return str(signature["output"])
                    members = {"signer": signature["signer"]}
                    self.act("request_signature", f"POST {path}", members, {"proposal": proposal})
            except Refused as refused:
                if refused.code not in ("too_early", "not_certified"):
                    raise
            self._await_news(_path(proposal, f"results?wait={wait_s}s"))
            return None

        late = f"{proposal} was not signed within {within_s} s"
        return self._wait(attempt, within_s, lambda: Undecided(late + "".join(missing)))

    def _await_news(self, path: str) -> None:
        """A long poll whose answer is not needed. If it is refused, the next read says why."""
        with suppress(Refused):
            self._read(path)

    # Signing

    def _sign(self, typ: str, claims: Mapping[str, Any]) -> str:
        if self.key is None or not self.agent:
            raise ValueError("to sign, the client needs an agent's id and key")
        return self.key.sign(typ, {"sub": self.agent, "jti": str(uuid.uuid4()), "iat": int(time.time()), **claims})

    def _send_signed(
        self, route: str, typ: str, claims: Mapping[str, Any], body: Mapping[str, Any], takers: int = 1
    ) -> Any:  # fmt: skip
        """Signs a body and sends it. Its `seq` must be higher than the last one of this key.

        If another program uses the same key, its `seq` may be higher. A request that is refused for its `seq`
        has no effect and never will, so the body is signed again. If there is no answer, only the same signed
        request may be sent again. `route` is a path, with a method before it if that is not POST.
        """
        path, method = (*reversed(route.split(" ")), "POST")[:2]
        end, last, pause_s = time.monotonic() + max(1, self.timeout_s), 0, SIGN_PAUSE_S
        while True:
            # The random part keeps programs that sign at the same time apart.
            seq = max(time.time_ns() // 1000, last + 1) + random.randrange(1000)
            signed = {**body, "signature": self._sign(typ, {**claims, "seq": seq})}
            try:
                return parse_json(self._ask(Request(method, path, canonical(signed)), takers) or "null")
            except Refused as refused:
                is_taken = refused.code == "idempotency_mismatch"
                last = seq if is_taken else refused.problem.get("last_seq", -1)
                if last < seq or time.monotonic() > end:
                    raise
            time.sleep(random.uniform(0, pause_s))
            pause_s = min(2 * pause_s, 1)

    def _written(self, document: Mapping[str, Any]) -> str:
        """The text of a document to sign. It names the space of its author if the author's id begins with one.

        It has a salt, so that nobody can guess its texts from its digest after they were erased.
        """
        metadata = document.get("metadata") or {}
        if isinstance(metadata, Mapping):
            document = {**document, "metadata": {"salt": secrets.token_hex(16), **metadata}}
        space = self._space()
        return canonical({"space": space["id"], **document} if space else document)

    def _space(self) -> dict[str, Any] | None:
        """The agent's space, or `None` for `default`."""
        space, dot, _ = self.agent.partition(".")
        spaces = self.each("/spaces", "spaces") if dot else ()
        return next((found for found in spaces if found["id"] == space), None)

    def _propose_in_tier(self, path: str, document: Mapping[str, Any], name: str, finds: bool = True) -> Asked:
        """Submits a document. If the cluster says that its tier needs more, adds that and submits it again."""
        text = self._written(document)
        try:
            return submit_completed(text, lambda it: self._propose(path, it, name, finds))
        except Refused as refused:
            raised = _with_tier(document, refused.problem.get("tier", {}).get("needs", {}))
            if raised == document:
                raise
        text = self._written(raised)
        return submit_completed(text, lambda it: self._propose(path, it, name and sha256(f"{name}/tier"), finds))

    def _propose(self, path: str, document: str, name: str, finds: bool = True) -> str:
        """With `finds`, returns an earlier proposal that has this name and this document."""
        digest = sha256(document)
        claims = {"aud": self._id(), "digest": digest, **({"jti": name} if name else {})}
        body = f'{document[:-1]},"signature":"{self._sign("aegis-proposal+jws", claims)}"}}'
        try:
            return self.send(Request("POST", path, body))["proposal_id"]
        except Refused as refused:
            if not (name and finds) or refused.code != "idempotency_mismatch":
                raise
            for proposal in self.each(f"/proposals?author={quote(self.agent, safe='')}", "proposals"):
                needs = {"category": proposal["category"], "absent": proposal.get("counting", {}).get("absent")}
                texts = (document, canonical(_with_tier(parse_json(document), needs)))
                if any(proposal["digest"] == sha256(_with_salt_of(proposal, text)) for text in texts):
                    # All votes of a series have the same document.
                    return (proposal.get("series") or {}).get("first", proposal["proposal_id"])
            raise

    # Verifying

    def _id(self) -> str:
        """Returns the cluster's id."""
        self._cluster = self._cluster or sha256(self._read("/genesis"))
        return self._cluster

    def _trusted(self) -> str:
        if not self.genesis:
            raise ValueError("to verify decisions, the client needs the genesis document from somebody you trust")
        return self.genesis

    def _genesis_for_verdicts(self) -> str:
        return self._read("/genesis") if not self.genesis and self._believes_nodes() else self._trusted()

    def _trusted_space(self, space: str) -> TrustedSpace:
        expected = space_id(self.agent, space)
        return TrustedSpace(expected, self._genesis_for_verdicts(), self._founded, self.accept_uncertified)

    def _has_committee(self) -> bool:
        """If the genesis document names a committee, no node can deny it."""
        return self._knows_committee() or bool(self.get("/status").get("committee"))

    def _believes_nodes(self) -> bool:
        return self.accept_uncertified and not self._has_committee()

    def _last_decision(self, proposal: str) -> Decision | None:
        """Returns the decision after which no further round follows, if there is one yet."""
        try:
            decision, results = self._decision(proposal)
        except Refused as refused:
            if refused.code != "not_certified":
                raise
            return None if self._has_committee() else self._unproved_decision(proposal)
        goes_on = "next_round" in decision.statement or decision.statement["outcome"] == "contested"
        if goes_on or decision.statement["outcome"] != "approved":
            return None if goes_on else decision
        return None if results["pending"] else with_conflict(decision, results.get("conflict"))

    def _unproved_decision(self, proposal: str) -> Decision | None:
        if not self.accept_uncertified:
            raise Undecided(NO_COMMITTEE)
        found = self.get(f"/proposals/{quote(proposal, safe='')}")
        if found["status"] in UNDECIDED:
            return None
        statement = {"proposal": proposal, "outcome": found.get("outcome") or found["status"], "unproved": True}
        result = self.get(_path(proposal, "results")).get("full_result") if found.get("voting_opened_at") else None
        document = parse_json(self._read(_path(proposal, "document")))
        return with_conflict(Decision("", statement, document, result), found.get("conflict"))

    def _decision(self, proposal: str) -> tuple[Decision, dict[str, Any]]:
        """Returns the last certified decision, and the node's results."""
        certificate = self._read(_path(proposal, "certificate"))
        document, said = self._read(_path(proposal, "document")), agreed(certificate)
        file = {"certificate": certificate}
        if sha256(document) == said["statement"]["proposal_digest"] or ERASED_TITLE not in document:
            file["document"] = document
        results = self.get(_path(proposal, "results")) if "voting" in said["statement"] else {}
        if result := results.get("full_result"):
            file["result"] = canonical(result)
        changes = self._committee_changes() if said["epoch"] != "0" else []
        decision = verify_round(canonical(file), self._trusted(), changes, self._founded)
        if decision.statement["proposal"] != proposal:
            raise Invalid(f"the certificate of {proposal} belongs to {decision.statement['proposal']}")
        return decision, results

    def _verdict(self, proposal: str, expected: Expectation, wait_s: int) -> Verdict | None:
        """Returns the verdict, if there is one yet."""
        genesis = self._genesis_for_verdicts()
        try:
            text = self._read(_path(proposal, f"verdict?wait={wait_s}s"))
        except Refused as refused:
            if refused.code != "not_final":
                raise
            return None
        verdict = verify_verdict(text, genesis, self._founded, self.accept_uncertified)
        if verdict.statement["proposal"] != proposal:
            raise Invalid(f"the verdict of {proposal} belongs to {verdict.statement['proposal']}")
        expected.check(verdict)
        return verdict

    def _voting(self, proposal: str) -> dict[str, Any]:
        """Reads what a voter needs. Secret votes have a path of their own."""
        try:
            return self.get(_path(proposal, "voting"))
        except Refused as refused:
            if refused.code != "secret_vote":
                raise
            return self.get(_path(proposal, "secret-ballot"))

    def _knows_committee(self) -> bool:
        return bool(self._trusted_seats())

    def _trusted_seats(self) -> list[dict[str, Any]]:
        """The seats of the newest founding, or else those in the genesis document."""
        if self._founded:
            return self._founded[max(self._founded)].seats
        return parse_json(self.genesis).get("committee", []) if self.genesis else []

    def _seats(self, epoch: int) -> list[dict[str, Any]]:
        """Returns the seats of an epoch. The node is believed if no genesis document names a committee."""
        if not self._knows_committee():
            return self.get(f"/committee?epoch={epoch}")["members"]
        committees = walk(self.genesis, self._committee_changes() if epoch else [], self._founded)
        if epoch >= len(committees) or not committees[epoch].seats:
            raise Invalid(f"nothing proves the committee of epoch {epoch}, which has made the key of this vote")
        return committees[epoch].seats

    def _committee_changes(self) -> list[str]:
        """Returns the certificates that decided later committees."""
        epochs = range(1, self.get("/committee")["epoch"] + 1)
        committees = [self.get(f"/committee?epoch={epoch}") for epoch in epochs]
        return [committee["certificate"] for committee in committees if "certificate" in committee]

    def _approved(self, asked: Asked) -> list[str]:
        """The agents that have approved, verified by the committee's certificate and their own signatures."""
        document, bundle = parse_json(asked.document), self.get(_path(asked.id, "bundle"))
        proof = {name: bundle[name] for name in ("certificate", "committee_changes")}
        file = canonical({**proof, "document": asked.document})
        statement = verify_round(file, self._trusted(), [], self._founded).statement
        digest = voting_digest(asked.document, self.get(_path(asked.id, "terms")))
        approved = approvers(bundle["ballots"], digest, self.genesis) & set(document["electorate"])
        is_this = (statement["outcome"], statement["proposal"]) == ("approved", asked.id)
        if not is_this or len(approved) < int(document["quorum"].split("/")[0]):
            raise Invalid(f"the node shows {asked.id} as approved, but the proof does not")
        return sorted(approved)

    # Sending requests

    def _news_s(self) -> int:
        """How long a node may wait for news. This must be less than the time that each node has to answer."""
        return int(min(NEWS_S, self.timeout_s / (len(self._nodes) + 1)))

    def _read(self, path: str) -> str:
        return self._ask(Request("GET", path))

    def _rotation(self) -> Rotation:
        def read_at(node: str, path: str) -> str:
            return self._ask(Request("GET", path), only=node)

        return Rotation(self._nodes, read_at, self._news_s())

    def _authorize(self, credential: str) -> None:
        for node in self._nodes:
            check_credential_to(node, self._plain_http)
        self._headers = {"Authorization": credential}

    def _renews_pass(self, refused: Refused) -> bool:
        """Signs a new read pass if the node has asked for a credential, and returns whether it has done so."""
        return refused.status == 401 and self._sign_pass()

    def _read_as_member(self) -> None:
        """A public cluster asks for no credential, and hides a private space from readers without one."""
        if not self._headers and space_id(self.agent) != "default":
            with suppress(Unencrypted):
                self._sign_pass()

    def _sign_pass(self) -> bool:
        if not (self._signs_passes and self.agent and self.key):
            return False
        self._authorize(f"Bearer {sign_pass(self.key, 'aegis-read+jws', self._id(), self.agent)}")
        return True

    def _ask(self, request: Request, takers: int = 1, only: str = "") -> str:
        """Sends a request, and once more with a new read pass if the node has asked for a credential."""
        if request.path == "/genesis":
            return self._ask_in_turn(request, takers, only)
        self._read_as_member()
        try:
            return self._ask_in_turn(request, takers, only)
        except Refused as refused:
            if not self._renews_pass(refused):
                raise
        return self._ask_in_turn(request, takers, only)

    def _stream(self, node: str, path: str, headers: Mapping[str, str]) -> Iterator[bytes]:
        """Like `_ask`, for the lines of an answer without an end."""
        self._read_as_member()
        try:
            yield from self._lines(node, path, headers)
        except Refused as refused:
            if not self._renews_pass(refused):
                raise
            yield from self._lines(node, path, headers)

    def _lines(self, node: str, path: str, headers: Mapping[str, str]) -> Iterator[bytes]:
        with self._connections.to(node, SILENCE_S) as connection:
            connection.sock.settimeout(SILENCE_S)
            connection.request("GET", urlsplit(node).path + BASE + path, headers={**self._headers, **headers})
            with connection.getresponse() as answer:
                if answer.status >= 300:
                    raise Refused(_problem(answer.status, answer.read().decode(errors="replace")))
                yield from answer
            connection.close()

    def _ask_in_turn(self, request: Request, takers: int, only: str) -> str:
        """Asks one node after the other until `takers` of them have served, and returns the last answer. With
        `only`, it asks that node once."""
        takers = min(takers, len(self._nodes))
        end, is_in_doubt = time.monotonic() + self.timeout_s, False
        while True:
            tried, pause_s, taken = {}, PAUSE_S, 0
            for place, node in enumerate([only] if only else self._nodes):
                # The remaining time is divided among this node and those that may have to be asked after it.
                share_s = (end - time.monotonic()) / (len(self._nodes) - place) if self.timeout_s else ANSWER_S
                status, text, pause_s = self._exchange(node, request, max(share_s, ANSWER_MIN_S))
                if status not in AGAIN:
                    # The node that served last is asked first.
                    self._nodes = sorted(self._nodes, key=node.__ne__)
                    if status >= 300:
                        problem = _problem(status, text)
                        is_open = is_in_doubt and request.method != "GET"
                        raise Refused(_after_doubt(problem) if is_open else problem)
                    taken, is_in_doubt = taken + 1, True
                    if taken == takers:
                        return text
                    continue
                problem = _problem(status, text)
                guess = status in IN_DOUBT or problem.get("reason") == "ballot_held"
                is_in_doubt |= problem.get("may_take_effect", guess)
                tried[node] = problem["detail"] + (f" [{problem['code']}]" if "code" in problem else "")
            # If no node has ever answered, the addresses are probably wrong.
            if only or not (self._has_served or is_in_doubt) or time.monotonic() + pause_s > end:
                break
            time.sleep(pause_s)
        if is_in_doubt and request.method != "GET":
            raise Unanswered(request, tried)
        raise Unserved(tried)

    def _exchange(self, node: str, request: Request, limit_s: float) -> tuple[int, str, float]:
        """Sends a request to a node, and returns the status, the text, and the pause before the next attempt.

        A request that could not be sent had no effect. One that was sent and not answered may have had one, as
        with status 504.
        """
        status = AWAY
        try:
            with self._connections.to(node, limit_s) as connection:
                status = 504
                body = None if request.body is None else request.body.encode()
                headers = {"Content-Type": "application/json", **self._headers}
                connection.request(request.method, urlsplit(node).path + BASE + request.path, body, headers)
                answer = connection.getresponse()
                pause = answer.getheader("Retry-After", "")
                text = answer.read().decode()
            self._has_served = True
            return answer.status, text, max(PAUSE_S, int(pause) if pause.isdecimal() else 0)
        except InvalidURL:
            raise
        except (OSError, HTTPException) as error:
            return status, str(error) or type(error).__name__, PAUSE_S


def _listed(given: str | Sequence[str]) -> list[str]:
    """The items of a list, or of a text that separates them by commas."""
    return [part.strip() for part in (given.split(",") if isinstance(given, str) else given)]


def _is_secret(document: Mapping[str, Any]) -> bool:
    """Whether the author has asked for encrypted ballots."""
    return _setting(document, "results") == "secret"


def _setting(document: Mapping[str, Any], *names: str) -> Any:
    """The value at a path below `metadata.aegis`, or `None`."""
    value: Any = document
    for name in ("metadata", "aegis", *names):
        value = value.get(name) if isinstance(value, Mapping) else None
    return value


def _path(proposal: str, part: str) -> str:
    return f"/proposals/{quote(proposal, safe='')}/{part}"


def _after_doubt(problem: Mapping[str, Any]) -> dict[str, Any]:
    """A refusal speaks only of the last attempt. A token, for example, can end between two."""
    detail = f"an earlier attempt may still take effect. The last one: {problem['detail']}"
    return {**problem, "may_take_effect": True, "detail": detail}


def _problem(status: int, text: str) -> dict[str, Any]:
    """The problem document (RFC 9457) of a node, or one made from the answer of a proxy before it."""
    try:
        said = parse_json(text)
    except ValueError:
        said = None
    return {"status": status, "detail": text, **(said if isinstance(said, dict) else {})}


def submit_completed(text: str, submit: Callable[[str], str]) -> Asked:
    """Submits a document. If the node says that it lacks fields, adds them and submits it again."""
    try:
        return Asked(submit(text), text)
    except Refused as refused:
        completed = canonical(_with_needs(parse_json(text), refused.problem.get("needs", {})))
        if completed == text:
            raise
    return Asked(submit(completed), completed)


def _with_needs(document: Mapping[str, Any], needs: Mapping[str, Any]) -> Mapping[str, Any]:
    """Adds the fields that a document lacks. A node may name a threshold only where a low one is refused."""
    is_protected = document.get("category") not in (None, "standard")
    fields = ("max_rounds", "consensus_threshold") if is_protected else ("max_rounds",)
    added = {it: needs[it] for it in fields if it in needs and document.get(it) is None}
    if needs.get("tie"):
        metadata = document.get("metadata") or {}
        added["metadata"] = {**metadata, "aegis": {"tie": "undecided", **(metadata.get("aegis") or {})}}
    return {**document, **added}


def _with_tier(document: Mapping[str, Any], needs: Mapping[str, Any]) -> Mapping[str, Any]:
    """Adds what a tier needs to a document. The author's choices stay, and no number of approvals is lowered."""
    raised = dict(document)
    if needs.get("category") not in (None, "standard") and not document.get("category"):
        raised["category"] = needs["category"]
    if needs.get("absent") and _setting(document, "absent") is None:
        metadata = document.get("metadata") or {}
        raised["metadata"] = {**metadata, "aegis": {**metadata.get("aegis", {}), "absent": needs["absent"]}}
    if needs.get("need") and document.get("type") == "approval":
        asked = len(document["electorate"])
        if Fraction(str(document["quorum"])) * asked < needs["need"] <= asked:
            raised["quorum"] = f"{needs['need']}/{asked}"
    return raised


def _with_salt_of(earlier: Mapping[str, Any], document: str) -> str:
    """Replaces the salt of a document with that of an earlier proposal, which may have none."""
    members = parse_json(document)
    metadata = members.pop("metadata")
    if not isinstance(metadata, dict):
        return document
    del metadata["salt"]
    if "salt" in earlier.get("metadata", {}):
        metadata["salt"] = earlier["metadata"]["salt"]
    return canonical({**members, "metadata": metadata} if metadata or "metadata" in earlier else members)

"""Drafts, comments and shared state. Any node serves them, also without a Raft majority."""

from __future__ import annotations

import copy
import json
import time
import uuid
from typing import Any, Literal, Mapping, Sequence
from urllib.parse import quote

from .client import NEWS_S, PAUSE_S, Client, submit_completed
from .credentials import sign_pass
from .errors import Refused, Request
from .signing import Key, sha256

Field = Literal["title", "text", "options"]
SharedType = Literal["g_counter", "pn_counter", "or_set", "lww_register"]


class _Member:
    def __init__(self, endpoints: str | Sequence[str], agent: str = "", key: Key | None = None, **options: Any):
        self._client = Client(endpoints, agent, key, **options)

    def send(self, request: Request) -> Any:
        """Sends a request again after `Unanswered`."""
        client = self._authorized()
        end = time.monotonic() + client.timeout_s
        while True:
            try:
                return client.send(request)
            except Refused as refused:
                # The node has not yet received the version from which the change was made.
                if refused.code != "unknown_version" or time.monotonic() > end:
                    raise
            finally:
                self._client._nodes, self._client._has_served = client._nodes, client._has_served
            time.sleep(PAUSE_S)

    def _authorized(self) -> Client:
        """Returns a client that sends a new draft pass, or the token if there is no key."""
        if self._client.key is None:
            return self._client
        signed = sign_pass(self._client.key, "aegis-draft+jws", self._client._id(), self._client.agent)
        client = copy.copy(self._client)
        client._authorize(f"DraftPass {signed}")
        client._signs_passes = False
        return client

    def _get(self, path: str, after: str = "") -> Any:
        # The wait must be shorter than the time that each node has to answer.
        wait_s = int(min(NEWS_S, self._client.timeout_s / (len(self._client._nodes) + 1)))
        return self.send(Request("GET", f"{path}?after={quote(after)}&wait={wait_s}s" if after else path))

    def _post(self, path: str, **members: Any) -> Any:
        given = {name: value for name, value in members.items() if value is not None}
        return self.send(Request("POST", path, json.dumps(given)))


class Drafts(_Member):
    """Writes proposals together with others, and comments on proposals. It takes the arguments of `Client`.

    A `draft` is what `create` or `read` has returned. `/openapi.json` describes it as `Draft`.
    """

    def create(
        self, title: str, text: str = "", *, options: Sequence[str] = (), editors: Sequence[str] = (),
        method: str | None = None, period_s: int | None = None,
    ) -> dict[str, Any]:  # fmt: skip
        """Starts a draft, whose owner is this agent."""
        return self._post(
            "/drafts", id=_new_id(), title=title, text=text, options="\n".join(options), editors=editors,
            method=method, period_s=period_s,
        )  # fmt: skip

    def all(self) -> list[dict[str, Any]]:
        """Lists the drafts of the agent's space."""
        return list(self._authorized().each("/drafts", "drafts"))

    def read(self, id: str, *, after: str = "") -> dict[str, Any]:
        """Reads a draft. With `after`, this waits some seconds for a change that this version lacks."""
        return self._get(_path(id), after)

    def edit(self, draft: Mapping[str, Any], new: str, *, field: Field = "text") -> dict[str, Any]:
        """Changes a text to `new`, keeps what others have changed since, and returns the merged draft."""
        self._post(_path(draft["id"], "/edits"), **_change(draft, field, new))
        return self.read(draft["id"])

    def suggest(self, draft: Mapping[str, Any], new: str, *, field: Field = "text", note: str = "") -> str:
        """Suggests changing a text to `new`, and returns the suggestion's id."""
        return self._post(_path(draft["id"], "/suggestions"), **_change(draft, field, new), note=note)["id"]

    def accept(self, id: str, suggestion: str) -> None:
        self._post(_path(id, "/suggestions/accept"), suggestion=suggestion)

    def reject(self, id: str, suggestion: str) -> None:
        self._post(_path(id, "/suggestions/reject"), suggestion=suggestion)

    def support(self, id: str, supports: bool = True) -> None:
        self._post(_path(id, "/support"), supports=supports)

    def change_editors(self, id: str, *, add: Sequence[str] = (), remove: Sequence[str] = ()) -> None:
        self._post(_path(id, "/editors"), add=add, remove=remove)

    def change_settings(self, id: str, *, method: str | None = None, period_s: int | None = None) -> None:
        """An empty method and a period of 0 clear the setting."""
        self._post(_path(id, "/settings"), method=method, period_s=period_s)

    def keep(self, id: str, name: str = "") -> str:
        """Keeps a copy of the texts, and returns its id."""
        return self._post(_path(id, "/kept"), id=_new_id(), name=name)["id"]

    def kept(self, id: str) -> list[dict[str, Any]]:
        return self._get(_path(id, "/kept"))["kept"]

    def comments(self, id: str) -> list[dict[str, Any]]:
        """Reads the comments on a draft or a proposal."""
        return self._get(_path(id, "/comments" if _is_proposal(id) else ""))["comments"]

    def comment(self, id: str, text: str, *, reply_to: str | None = None) -> str:
        """Comments on a draft or a proposal, and returns the comment's id."""
        return self._post(_path(id, "/comments"), id=_new_id(), text=text, reply_to=reply_to)["id"]

    def delete_comment(self, id: str, comment: str) -> None:
        """Deletes a comment, a suggestion or a kept copy."""
        self._post(_path(id, "/comments/delete"), comment=comment)

    def delete(self, id: str) -> None:
        self.send(Request("DELETE", _path(id)))

    def submit(self, draft: Mapping[str, Any], members: Mapping[str, Any] | None = None) -> str:
        """Submits the draft as you have read it, and returns the proposal's id. This needs a majority.

        `members` are added to the proposal's document, like `{"open": True}`. After `Refused`, read the draft
        again.
        """
        client = self._client

        def send(text: str) -> str:
            if client.key is not None:
                claims = {"aud": client._id(), "digest": sha256(text), "jti": draft["submission_id"]}
                text = f'{text[:-1]},"signature":"{client._sign("aegis-proposal+jws", claims)}"}}'
            body = f'{{"version":{json.dumps(draft["version"])},"proposal":{text}}}'
            return self.send(Request("POST", _path(draft["id"], "/submit"), body))["proposal_id"]

        return submit_completed(client._written(_document(draft, members or {})), send).id


class SharedState(_Member):
    """The counters, sets and registers of a space. It takes the arguments of `Client`.

    Each change returns the value that the node has afterwards. Other nodes may have changes that it lacks.
    """

    def all(self) -> list[dict[str, Any]]:
        """Lists the names and types."""
        return list(self._authorized().each("/shared", "objects"))

    def create(self, name: str, type: SharedType) -> Any:
        """Creates an object unless it exists, and returns its value."""
        return self.send(Request("PUT", _shared_path(name), json.dumps({"type": type})))["value"]

    def get(self, name: str) -> Any:
        return self._get(_shared_path(name))["value"]

    def increment(self, name: str, step: int = 1) -> int:
        return self._change(name, increment=step)

    def add(self, name: str, item: str) -> list[str]:
        return self._change(name, add=item)

    def remove(self, name: str, item: str) -> list[str]:
        return self._change(name, remove=item)

    def set(self, name: str, value: Any) -> Any:
        # With this time, the write never replaces a later one if it is sent again. A new register has none.
        time_ms = self._get(_shared_path(name)).get("write_time_ms")
        return self._change(name, set=value, **({} if time_ms is None else {"time_ms": time_ms}))

    def delete(self, name: str) -> None:
        self.send(Request("DELETE", _shared_path(name)))

    def _change(self, name: str, **change: Any) -> Any:
        return self.send(Request("POST", _shared_path(name), json.dumps({"id": _new_id(), **change})))["value"]


def _new_id() -> str:
    return str(uuid.uuid4())


def _is_proposal(id: str) -> bool:
    return id.startswith("prop_")


def _path(id: str, rest: str = "") -> str:
    return f"/{'proposals' if _is_proposal(id) else 'drafts'}/{quote(id, safe='')}{rest}"


def _shared_path(name: str) -> str:
    return f"/shared/{quote(name, safe='')}"


def _change(draft: Mapping[str, Any], field: Field, new: str) -> dict[str, str]:
    return {"id": _new_id(), "base": draft["version"], "field": field, "old": draft[field], "new": new}


def _document(draft: Mapping[str, Any], members: Mapping[str, Any]) -> dict[str, Any]:
    """The proposal of a draft. Its options have numbers as ids, since ids stay when a proposal is erased."""
    title = " ".join(draft["title"].split())
    labels = [line.strip() for line in draft["options"].split("\n") if line.strip()]
    optional = {
        "space": draft["space"] != "default" and draft["owner"].partition(".")[0],
        "method": draft["method"],
        "voting_period_s": draft["period_s"],
        "options": [f"option-{number:02}" for number in range(1, len(labels) + 1)],
    }
    origin = {"id": draft["id"], "editors": [draft["owner"], *draft["editors"]]}
    return {
        "type": "decision", "title": title, "description": draft["text"].strip() or title,
        **{name: value for name, value in optional.items() if value},
        **members,
        "content": {**({"alternatives": labels} if labels else {}), **members.get("content", {})},
        "metadata": {**members.get("metadata", {}), "draft": origin},
    }  # fmt: skip

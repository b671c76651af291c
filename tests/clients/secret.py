"""An agent that votes in a secret vote with the Python client. `secret.mjs` does the same.

    python3 secret.py ENDPOINT GENESIS AGENT KEY PROPOSAL
"""

from __future__ import annotations

import re
import sys
from pathlib import Path
from typing import Any, Callable

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Client, Invalid, Key, Mismatch  # noqa: E402

endpoint, genesis_file, agent, key_file, proposal_id = sys.argv[1:]
genesis = Path(genesis_file).read_text()
key = Key.from_pem(Path(key_file).read_text())


class ClientOfLiar(Client):
    """A client of a node whose answers with the key of the vote are changed."""

    change: Callable[[dict[str, Any]], None]

    def get(self, path: str) -> Any:
        answer = super().get(path)
        if path.endswith("/secret-ballot"):
            self.change(answer)
        return answer


def must_fail(kind: type[Exception], call: Callable[[], object]) -> None:
    try:
        call()
    except kind:
        return
    raise AssertionError(f"this did not raise {kind.__name__}")


def read_changed(change: Callable[[dict[str, Any]], None]) -> None:
    client = ClientOfLiar(endpoint, agent, key, genesis=genesis)
    client.change = change
    client.read(proposal_id)


def without_signatures(answer: dict[str, Any]) -> None:
    answer["key_certificate"]["confirmations"] = {}


def with_one_signer(answer: dict[str, Any]) -> None:
    signature = next(iter(answer["key_certificate"]["confirmations"].values()))
    answer["key_certificate"]["confirmations"] = {str(seat): signature for seat in range(4)}


def with_other_key(answer: dict[str, Any]) -> None:
    answer["terms"]["joint_key"] = answer["key_certificate"]["record"]["public_shares"]["0"]


def with_other_committee(answer: dict[str, Any]) -> None:
    answer["key_certificate"]["id"]["committee"] = "00" * 32


def readable(answer: dict[str, Any]) -> None:
    del answer["terms"]["joint_key"]


# A node that names a key of its own, or hides that the vote is secret, gets no ballot.
must_fail(Invalid, lambda: read_changed(without_signatures))
must_fail(Invalid, lambda: read_changed(with_one_signer))
must_fail(Invalid, lambda: read_changed(with_other_committee))
must_fail(Mismatch, lambda: read_changed(with_other_key))
must_fail(Mismatch, lambda: read_changed(readable))

honest = Client(endpoint, agent, key, genesis=genesis)
proposal = honest.read(proposal_id)
must_fail(ValueError, lambda: honest.vote(proposal, "tea"))
must_fail(ValueError, lambda: honest.vote(proposal, "for", reason="It tells my choice."))
shown_as_open = proposal._replace(terms={**proposal.terms, "joint_key": None})
must_fail(Mismatch, lambda: honest.vote(shown_as_open, "for", secret=True))


class Unsending(Client):
    """A client whose votes reach no node."""

    def _send_signed(self, *arguments: Any, **options: Any) -> Any:
        return {"vote_id": "unsent"}


# Without a genesis document, the node is believed only on request.
try:
    raise AssertionError(Unsending(endpoint, agent, key).vote(proposal, "for"))
except ValueError as error:
    assert "accept_uncertified" in str(error)
believing = Unsending(endpoint, agent, key, accept_uncertified=True)
assert believing.read(proposal_id).terms["joint_key"] == proposal.terms["joint_key"]
assert believing.vote(proposal, "for") == "unsent"
receipt = honest.vote(proposal, "approve", secret=True)
assert "not yet reviewed" in receipt.note
assert honest.get(f"/agents/{agent}/votes?proposal={proposal_id}")["votes"][-1]["code"] == receipt.code
print(re.sub(r"_\d+$", "", receipt.id))

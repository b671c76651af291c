"""rollout_voter.py ENDPOINT AGENT KEY.PEM: votes for a rollout to at most 50 %, and against all else."""
import sys
from contextlib import suppress

from aegis_ledger import Client, Key, Refused

aegis = Client(sys.argv[1], sys.argv[2], Key.from_pem(open(sys.argv[3]).read()))
for event in aegis.follow("0.0"):
    if (found := event.get("proposal", event)).get("status") == "voting":
        with suppress(Refused):  # The vote has ended, or this service has no vote left in it.
            doc = (proposal := aegis.read(found["proposal_id"])).document
            is_change = doc["type"] == "configuration_change" and not doc.get("action")
            values = doc["content"].get("parameters") if is_change else None
            is_safe = values in ({"checkout": n} for n in range(51)) and type(values["checkout"]) is int
            aegis.vote(proposal, "for" if is_safe else "against")

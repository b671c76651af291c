"""Two agents write a proposal together, and share some state. `drafts.mjs` does the same.

    drafts.py ENDPOINT FOLDER-OF-AEGIS-DEV
"""

from __future__ import annotations

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger import Client, Drafts, Key, Refused, SharedState  # noqa: E402

endpoint, folder = sys.argv[1:]
keys = {name: Key.from_pem(Path(folder, f"{name}.pem").read_text()) for name in ("demo-1", "demo-2")}
owner, other = (Drafts(endpoint, name, key) for name, key in keys.items())

draft = owner.create("Drinks", "Buy 🍵 for two.", options=["Tea", "Café"], method="plurality")
id = draft["id"]
try:
    other.edit(draft, "Buy nothing.")
except Refused as refused:
    print("a member edits:", refused.status)
owner.accept(id, other.suggest(draft, "Buy 🍵 for three.", note="Cy comes too"))
owner.reject(id, other.suggest(draft, "Sell 🍵 for two."))
owner.change_editors(id, add=["demo-2"])
print("merged:", other.edit(draft, "Order 🍵 for two.")["text"])
owner.change_settings(id, period_s=7200)
other.support(id)
other.keep(id, "First")
other.delete_comment(id, other.comment(id, "Oops"))
draft = owner.read(id, after=draft["version"])
kept = owner.kept(id)[0]["name"]
print("supporters:", *draft["supporters"], "kept:", kept, "comments:", len(owner.comments(id)))

proposal = owner.submit(draft, {"open": True})
document = Client(endpoint).read(proposal).document
print("proposed:", document["description"], *document["content"]["alternatives"], document["voting_period_s"])
print("submitted once:", str(owner.submit(draft, {"open": True}) == proposal).lower())
other.comment(proposal, "When?")
assert id in [listed["id"] for listed in other.all()]
owner.delete(id)
print("thread:", owner.comments(proposal)[0]["text"])

shared = SharedState(endpoint, "demo-1", keys["demo-1"])
shared.create("stock", "pn_counter")
shared.create("online", "or_set")
shared.create("plan", "lww_register")
shared.increment("stock", 5)
shared.add("online", "ada")
shared.add("online", "ben")
shared.set("plan", {"batch": 20})
print("shared:", shared.increment("stock", -2), *shared.remove("online", "ada"), shared.get("plan")["batch"])
for listed in shared.all():
    shared.delete(listed["name"])

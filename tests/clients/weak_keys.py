"""Prints the keys that the Python client and the example verifier accept. `weak_keys.mjs` does the same.

Each key has a signature of the text `aegis` that satisfies the equation of Ed25519.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
sys.path[:0] = [str(ROOT / "clients/python"), str(ROOT / "examples")]

import verify_certificate  # noqa: E402
from aegis_ledger import Invalid  # noqa: E402
from aegis_ledger.signing import check, to_base64url  # noqa: E402

for case in json.loads((ROOT / "tests/data/weak-keys.json").read_text()):
    key = bytes.fromhex(case["key"])
    assert verify_certificate.has_prime_order(key) == case["valid"], case["name"]
    try:
        check({"crv": "Ed25519", "kty": "OKP", "x": to_base64url(key)}, bytes.fromhex(case["signature"]), b"aegis")
        print(case["name"])
    except Invalid:
        pass

"""Prints `yes`, `other` or `invalid` for each case in a list of verdicts and expectations.

usage: verdicts.py CASES
"""

import json
import sys
from pathlib import Path
from typing import Any

from aegis_ledger import Inconclusive, Invalid, OtherDecision, verify


def read(path: str) -> str:
    return Path(path).read_bytes().decode(errors="replace")


def judge(case: dict[str, Any]) -> str:
    names = ("content", "space", "rule", "rule_version", "action", "target", "accept_uncertified")
    foundings = [read(case["accept_founding"])] if "accept_founding" in case else []
    try:
        given = {name: case[name] for name in names if name in case}
        verdict = verify(read(case["file"]), read(case["genesis"]), foundings=foundings, **given)
    except OtherDecision:
        return "other"
    except (Invalid, Inconclusive):
        return "invalid"
    assert verdict.final and verdict.carried == ("rule" not in case)
    return "yes"


cases = json.loads(read(sys.argv[1]))
try:
    verify(read(cases[0]["file"]), read(cases[0]["genesis"]), content={})
except OtherDecision as other:
    assert str(other) == f"prop_3 has another content: {cases[0]['content']}"

for listed in cases:
    print(judge(listed))

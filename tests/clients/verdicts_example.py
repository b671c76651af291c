"""Prints what examples/verify_verdict.py says about each case in a file: `yes`, `other` or `invalid`."""

import contextlib
import io
import json
import sys
from pathlib import Path
from typing import Any

import verify_verdict

ANSWERS = {0: "yes", 5: "invalid", 6: "other"}
OPTIONS = ["content", "space", "rule", "action", "target", "accept_founding"]


def answer(case: dict[str, Any]) -> str:
    words = [case["genesis"], case["file"]]
    words += [f"--{name.replace('_', '-')}={case[name]}" for name in OPTIONS if case.get(name) is not None]
    words += ["--accept-uncertified"] if case.get("accept_uncertified") else []
    said = io.StringIO()
    try:
        with contextlib.redirect_stdout(said), contextlib.redirect_stderr(said):
            code = verify_verdict.main(words)
    except SystemExit:
        sys.exit(f"{case}: {said.getvalue()}")
    assert len(said.getvalue().splitlines()) == 1, (case, said.getvalue())
    return ANSWERS[code]


if __name__ == "__main__":
    for one in json.loads(Path(sys.argv[1]).read_bytes()):
        print(answer(one))

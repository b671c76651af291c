#!/usr/bin/env python3
"""Measures verdicts on four local nodes. Run `make release` first.

Two clusters take turns. In one, a verdict waits four days, so none is given. In the other, it waits for nothing.
"""

import json
import pathlib
import subprocess
import tempfile
import time
from contextlib import ExitStack
from statistics import median, quantiles

from cluster import load_parser, state_of_things, table
from systems import Aegis, Setting, ask

# `systems` has added the client to the path.
from aegis_ledger import Client, Key

VOTERS, IN_FLIGHT = 10, 32


def idle(system: Aegis, decisions: int) -> list[object]:
    """Decides one proposal at a time, and checks its verdict with the command."""
    key, genesis, file = system.folder / "ann.pem", system.data / "genesis.json", system.folder / "verdict"
    subprocess.check_output([system.binary, "keygen", key])
    system.command("agent", "register", "ann", "--type", "human", "--key", key)
    ann = Client(system.leader(), "ann", Key.from_pem(key.read_text()), genesis=genesis.read_text())
    following_ms, checking_ms = [], []
    for _ in range(decisions):
        proposal = json.loads(system.command("propose", "--open", "--title", "Deploy", "--electorate", "ann"))
        url = f"{system.leader()}/api/v1/consensus/proposals/{proposal['proposal_id']}"
        ann.vote(ann.read(proposal["proposal_id"]), "for")
        ask(f"{url}/certificate?wait=30s")
        certified = time.monotonic()
        verdict = ask(f"{url}/verdict?wait=30s")
        following_ms.append(1e3 * (time.monotonic() - certified))
        file.write_text(json.dumps(verdict))
        began = time.monotonic()
        subprocess.check_output([system.binary, "verify", file, "--genesis", genesis])
        checking_ms.append(1e3 * (time.monotonic() - began))
    size = file.stat().st_size - len(json.dumps(verdict["document"]))
    times_ms = median(following_ms), quantiles(following_ms, n=100)[98], median(checking_ms)
    return [*(f"{it:.1f}" for it in times_ms), size]


def main() -> None:
    parser = load_parser(__doc__)
    parser.add_argument("--seconds", type=int, default=3)
    parser.add_argument("--rounds", type=int, default=5)
    args = parser.parse_args()
    print(state_of_things(), end="\n\n")
    with ExitStack() as stack:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="aegis-verdicts-")))
        setting = Setting(stack, folder, args.generator, round_trip_ms=0, committee=True, own_core=False)
        waiting, prompt = (Aegis(setting, port, args.binary, "Aegis") for port in (24_103, 24_203))
        prompt.remove_waits()
        rounds = [[sum(it.decide(VOTERS, IN_FLIGHT, args.seconds)[1]) / 1e3 for it in (waiting, prompt)]
                  for _ in range(args.rounds)]
        ratios = sorted(with_verdicts / without for without, with_verdicts in rounds)
        table(["CPU ms of a decision", "with its verdict", "ratio", "least", "most"],
              [[f"{it:.2f}" for it in (*map(median, zip(*rounds)), median(ratios), ratios[0], ratios[-1])]])
        table(["certificate to verdict, p50 ms", "p99 ms", "aegis verify, p50 ms", "bytes beside the document"],
              [idle(prompt, 200)])


if __name__ == "__main__":
    main()

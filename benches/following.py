#!/usr/bin/env python3
"""Measures what `aegis snapshot follow` costs four local nodes, and how fast a restore replays its files.

Run `make release` first. Two clusters take turns, and one of them is followed.
"""

import argparse
import pathlib
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from statistics import median

from cluster import load_parser, state_of_things, table, wait_for
from systems import Aegis, Load, Setting

# A process inherits the peak memory of its parent, so a small one starts the drill.
PEAK_MB = ("import resource, subprocess, sys; subprocess.run(sys.argv[1:], check=True);"
           "print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss >> 10)")


def follow(system: Aegis, folder: pathlib.Path) -> None:
    folder.mkdir()
    system.spawn([system.binary, "snapshot", "follow", "--into", str(folder), "--endpoint", ",".join(system.urls),
                  "--token-file", str(system.data / "operator/admin.token")])
    catch_up(system)


def catch_up(system: Aegis) -> None:
    applied = system.status()["applied_index"]
    wait_for("the backup", lambda: (system.status().get("backup", {}).get("index") or 0) >= applied)


def vote(system: Aegis, args: argparse.Namespace) -> tuple[float, int, int]:
    """Returns the votes a second, their number, and that of their log entries."""
    unsent, before = system.writes(args.ballots), system.status()["applied_index"]
    measured, sent = system.load(args.seconds, Load(unsent, args.connections))
    if sent > len(unsent):
        raise SystemExit("the signed ballots have run out; raise --ballots")
    del unsent[:sent]
    return measured.per_second, sent, system.status()["applied_index"] - before


def replay(system: Aegis, folder: pathlib.Path) -> tuple[float, int]:
    """Returns the seconds and the peak MB of a whole drill from the first backup, which has no ballots."""
    until = system.status()["ledger_time"]
    catch_up(system)
    command = [system.binary, "restore", str(min(folder.glob("*.aegis"))), "--until", until, "--only-backup",
               "--dry-run", "--operator", str(system.data / "operator")]
    began = time.monotonic()
    drill = subprocess.run([sys.executable, "-c", PEAK_MB, *command], capture_output=True, text=True)
    if drill.returncode:
        raise SystemExit(drill.stderr)
    return time.monotonic() - began, int(drill.stdout.split()[-1])


def main() -> None:
    parser = load_parser(__doc__)
    parser.add_argument("--seconds", type=int, default=3)
    parser.add_argument("--rounds", type=int, default=10)
    parser.add_argument("--ballots", type=int, default=45_000, help="signed in advance for each round")
    parser.add_argument("--connections", type=int, default=256, help="more of them give larger entries")
    args = parser.parse_args()
    print(state_of_things(), end="\n\n")
    with ExitStack() as stack:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="aegis-following-")))
        setting = Setting(stack, folder, args.generator, round_trip_ms=0, committee=True, own_core=False)
        alone, followed = (Aegis(setting, port, args.binary, "Aegis") for port in (24_303, 24_403))
        follow(followed, folder / "saved")
        rates, replays, ballots, entries = [], [], 0, 0
        for number in range(args.rounds):
            turns = (followed, alone) if number % 2 else (alone, followed)
            voted = {it: vote(it, args) for it in turns}
            catch_up(followed)
            (without, _, _), (beside, sent, logged) = voted[alone], voted[followed]
            rates.append((without, beside, beside / without))
            ballots, entries = ballots + sent, entries + logged
            if number in (0, args.rounds - 1):
                seconds, peak_mb = replay(followed, folder / "saved")
                replays.append([ballots, ballots // entries, f"{seconds:.1f}", round(ballots / seconds), peak_mb])
        ratios = sorted(ratio for _, _, ratio in rates)
        table(["votes per second", "with a follower", "ratio", "least", "most"],
              [[f"{it:.2f}" for it in (*map(median, zip(*rates)), ratios[0], ratios[-1])]])
        table(["ballots", "in an entry", "seconds of a drill", "replayed per second", "peak MB"], replays)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Measures what `aegis snapshot follow` costs four local nodes, and how fast a restore replays its files.

Run `make release` first. Two clusters take turns, and one of them is followed.
"""

import os
import pathlib
import subprocess
import tempfile
import time
from contextlib import ExitStack
from statistics import median

from cluster import load_parser, state_of_things, table, wait_for
from systems import Aegis, Load, Setting

CONNECTIONS = 256


def follow(system: Aegis, folder: pathlib.Path) -> None:
    folder.mkdir()
    system.spawn([system.binary, "snapshot", "follow", "--into", str(folder), "--endpoint", ",".join(system.urls),
                  "--token-file", str(system.data / "operator/admin.token")])
    catch_up(system)


def catch_up(system: Aegis) -> None:
    applied = system.status()["applied_index"]
    wait_for("the backup", lambda: (system.status().get("backup", {}).get("index") or 0) >= applied)


def vote(system: Aegis, count: int, seconds: int) -> tuple[float, int]:
    """Returns the votes a second, and their number."""
    unsent = system.writes(count)
    measured, sent = system.load(seconds, Load(unsent, CONNECTIONS))
    del unsent[:sent]
    return measured.per_second, sent


def replay(system: Aegis, folder: pathlib.Path, ballots: int) -> list[object]:
    """Times a whole drill from the first backup, which has no ballots."""
    catch_up(system)
    first = min(folder.glob("*.aegis"))
    until = system.status()["ledger_time"]
    command = [system.binary, "restore", str(first), "--until", until, "--only-backup", "--dry-run",
               "--operator", str(system.data / "operator")]
    began = time.monotonic()
    _, status, usage = os.wait4(subprocess.Popen(command, stdout=subprocess.DEVNULL).pid, 0)
    if status:
        raise SystemExit("the drill has failed")
    return [ballots, round(ballots / (time.monotonic() - began)), usage.ru_maxrss >> 10]


def main() -> None:
    parser = load_parser(__doc__)
    parser.add_argument("--seconds", type=int, default=3)
    parser.add_argument("--rounds", type=int, default=10)
    parser.add_argument("--ballots", type=int, default=45_000, help="signed in advance for each round")
    args = parser.parse_args()
    print(state_of_things(), end="\n\n")
    with ExitStack() as stack:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="aegis-following-")))
        setting = Setting(stack, folder, args.generator, round_trip_ms=0, committee=True, own_core=False)
        alone, followed = (Aegis(setting, port, args.binary, "Aegis") for port in (24_303, 24_403))
        follow(followed, folder / "saved")
        rates, replays, ballots = [], [], 0
        for number in range(args.rounds):
            (without, _), (beside, sent) = (vote(it, args.ballots, args.seconds) for it in (alone, followed))
            catch_up(followed)
            rates.append((without, beside, beside / without))
            ballots += sent
            if number in (0, args.rounds - 1):
                replays.append(replay(followed, folder / "saved", ballots))
        table(["votes per second", "with a follower", "ratio"], [[f"{median(it):.2f}" for it in zip(*rates)]])
        table(["ballots", "replayed per second", "peak MB"], replays)


if __name__ == "__main__":
    main()

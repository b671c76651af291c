"""The time from the deciding ballot until a client that already waits has returned."""

import asyncio
import pathlib
import subprocess
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from scene import Cost, Scene, elapsed_ms, in_turns

from aegis_ledger import AsyncClient

ROUNDS = 15
# The time in which a client starts and sends its long poll. Nothing shows from outside that it has done so.
HEAD_START_S = 0.15
SLACK_MS = 10


def after_ballot_ms(wait: Callable[[Scene, str], object], scene: Scene) -> float:
    proposal = scene.ann.read(scene.propose())
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(wait, scene, proposal.id)
        time.sleep(HEAD_START_S)
        return elapsed_ms(lambda: (scene.ann.vote(proposal, "for"), waiting.result()))


def waits(small: Scene, large: Scene) -> Iterator[Cost]:
    scenes, script = (small, large), pathlib.Path(__file__).with_name("wait.mjs")
    tasks = {it: AsyncClient(it.url, genesis=it.genesis.read_text()) for it in scenes}
    nodes = {it: subprocess.Popen(["node", script, it.url, it.genesis], stdin=subprocess.PIPE,
                                  stdout=subprocess.PIPE, bufsize=0) for it in scenes}

    def in_javascript(scene: Scene, proposal: str) -> None:
        node = nodes[scene]
        assert node.stdin and node.stdout
        node.stdin.write(f"{proposal}\n".encode())
        assert node.stdout.read(1)

    clients: dict[str, Callable[[Scene, str], object]] = {
        "Python": lambda scene, proposal: scene.ann.wait(proposal, 30),
        "Python, asyncio": lambda scene, proposal: asyncio.run(tasks[scene].wait(proposal, 30)),
        "JavaScript": in_javascript,
        "Rust, as `results --wait`": lambda scene, proposal: scene.run("results", proposal, "--wait"),
    }
    poll = partial(after_ballot_ms, lambda scene, proposal: scene.get(f"/proposals/{proposal}/results?wait=9s"))
    limit_ms = in_turns(scenes, poll, ROUNDS)[1] + SLACK_MS
    for name, wait in clients.items():
        times = in_turns(scenes, partial(after_ballot_ms, wait), ROUNDS)
        yield Cost(name, "last ballot and `wait`, ms", *times, limit_ms, f"the node's long poll and {SLACK_MS} ms")
    for node in nodes.values():
        node.communicate()

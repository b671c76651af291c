"""Exports, mirrors and backups, whose cost follows the size of the ledger."""

import json
import resource
import subprocess
from collections.abc import Callable, Iterator
from itertools import count

from scene import Cost, Scene, elapsed_ms

ROUND_TRIP_MS = 50
# A certificate of four seats has three signatures.
QUORUM = 3
NUMBERS = count()


def cpu_s(step: Callable[[], object]) -> float:
    """Returns the CPU time of the commands that a step runs."""
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    step()
    return float(sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)


def export(scene: Scene, url: str) -> None:
    scene.system.run("space", "export", "default", "--dir", scene.system.folder / f"{next(NUMBERS)}", endpoint=url)


def mirror(scene: Scene, url: str) -> None:
    folder = scene.system.folder / f"{next(NUMBERS)}"
    scene.run("mirror", "--once", "--genesis", scene.genesis, "--from", url, "--dir", folder)


def behind_delay(scene: Scene) -> str:
    port = int(scene.url.rpartition(":")[2])
    scene.system.spawn([scene.system.setting.generator, "relay", str(ROUND_TRIP_MS), f"{port + 2_000}:{port}"])
    return f"http://127.0.0.1:{port + 2_000}"


def copies(small: Scene, large: Scene) -> Iterator[Cost]:
    scenes, far = (small, large), {it: behind_delay(it) for it in (small, large)}
    verify_us = json.loads(subprocess.check_output([large.system.setting.generator, "signatures"]))["verify_us"]
    limit_s = 3 * verify_us * (large.ballots + QUORUM * large.decisions) / 1e6
    for what, copy in (("`space export`", export), ("`mirror --once`", mirror)):
        few, many = (cpu_s(lambda: copy(it, it.url)) for it in scenes)
        yield Cost("command", f"{what}, CPU s", few, many, limit_s, "three times its signatures")
        few, many = (10 * elapsed_ms(lambda: copy(it, far[it])) / ROUND_TRIP_MS / it.decisions for it in scenes)
        yield Cost("command", f"{what}, round trips of {ROUND_TRIP_MS} ms for ten decisions", few, many, 1, "one")


def backups(small: Scene, large: Scene) -> Iterator[Cost]:
    def linear(what: str, step: Callable[[Scene], object]) -> Cost:
        few, many = (elapsed_ms(lambda: step(it)) for it in (small, large))
        return Cost("command", f"{what}, ms", few, many, few * large.decisions / small.decisions, "linear growth")

    def restore(scene: Scene) -> None:
        scene.run("restore", scene.system.folder / "saved.aegis", "--yes")

    yield linear("`audit export`", lambda it: it.run("audit", "export", "--out", it.system.folder / "audit"))
    yield linear("`audit verify`", lambda it: it.run("audit", "verify"))
    yield linear("`search`", lambda it: it.run("search", "xylophone"))
    yield linear("`analysis summary`", lambda it: it.run("analysis", "summary"))
    yield linear("`snapshot save`", lambda it: it.run("snapshot", "save", it.system.folder / "saved.aegis"))
    for process in small.system.processes + large.system.processes:
        process.terminate()
        process.wait()
    yield linear("`restore` of four nodes", restore)

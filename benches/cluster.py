"""Helpers for benchmarks: starts a cluster of real nodes on this machine and prints tables."""

import argparse
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from urllib.request import urlopen

# The CPU time that an idle node can use in one second, for its heartbeats.
IDLE_CPU_S = 0.05


def wait_for(what: str, probe: Callable[[], bool], seconds: float = 60) -> None:
    """Repeats a probe until it succeeds, and exits with an error if it takes longer."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        try:
            if probe():
                return
        except OSError:
            pass
        time.sleep(0.05)
    sys.exit(f"timed out after {seconds} s while waiting for {what}")


class Cluster:
    """A running cluster. Call `stop` to end its nodes."""

    def __init__(self, folder: pathlib.Path, binary: str | pathlib.Path, port: int, words: Iterable[str],
                 env: dict[str, str] | None = None) -> None:
        """Creates a public cluster, unless the folder has it already. `env` has further variables."""
        self.binary, self.data = str(binary), folder / "data"
        env = {**os.environ, "AEGIS__API__OPEN_READS": "true", **(env or {})}
        if not self.data.exists():
            subprocess.run([self.binary, "init", "--dir", str(self.data), "--port", str(port), *words],
                           check=True, stdout=subprocess.DEVNULL, env=env)
        self.processes = []
        for node in sorted(self.data.glob("node-*")):
            log = open(folder / f"{node.name}.log", "ab")
            self.processes.append(subprocess.Popen(
                [self.binary, "serve", "--config", str(node / "node.toml")], stdout=log, stderr=log, env=env))
        self.urls = [f"http://127.0.0.1:{port + 10 * i}" for i in range(len(self.processes))]
        wait_for("the nodes", self.is_ready)

    def is_ready(self) -> bool:
        """Whether all nodes are ready and the cluster has all members."""
        with urlopen(f"{self.urls[0]}/api/v1/consensus/status", timeout=3) as answer:
            members = json.load(answer)["members"]
        ready = all(urlopen(f"{url}/readyz", timeout=3).status == 200 for url in self.urls)
        return ready and len(members) == len(self.urls)

    def computed(self) -> float:
        """The CPU time that all nodes have used so far, in seconds."""
        ticks = 0
        for process in self.processes:
            stat = pathlib.Path(f"/proc/{process.pid}/stat").read_text()
            ticks += sum(map(int, stat.rpartition(")")[2].split()[11:13]))
        return ticks / os.sysconf("SC_CLK_TCK")

    def rest(self) -> None:
        """Waits until the nodes are idle. A committee still counts after the last request was answered."""
        before, now = 0.0, self.computed()
        while now - before > IDLE_CPU_S * len(self.processes):
            time.sleep(1)
            before, now = now, self.computed()

    def stop(self) -> None:
        """Stops all nodes and waits until they have ended."""
        for process in self.processes:
            process.send_signal(signal.SIGTERM)
        for process in self.processes:
            process.wait(60)


@contextmanager
def temporary_cluster(binary: str | pathlib.Path, port: int, words: Iterable[str]) -> Iterator[Cluster]:
    """Runs a cluster in a temporary folder."""
    with tempfile.TemporaryDirectory(prefix="aegis-bench-") as folder:
        cluster = Cluster(pathlib.Path(folder), binary, port, words)
        try:
            yield cluster
        finally:
            cluster.stop()


def ms(us: float) -> str:
    """Formats microseconds as milliseconds."""
    return f"{us / 1e3:,.1f}"


def table(heading: Iterable[object], rows: Iterable[Iterable[object]]) -> None:
    """Prints a Markdown table."""
    heading = list(heading)
    print(f"| {' | '.join(map(str, heading))} |")
    print(f"| {' | '.join(['---:'] * len(heading))} |")
    for row in rows:
        print(f"| {' | '.join(map(str, row))} |", flush=True)
    print()


def state_of_things() -> str:
    """The time, the commit and the load average, to print above the results."""
    here = pathlib.Path(__file__).resolve().parent
    commit = subprocess.run(["git", "-C", str(here), "describe", "--always", "--dirty"],
                            capture_output=True, text=True, check=True).stdout.strip()
    load = " ".join(f"{average:.2f}" for average in os.getloadavg())
    return f"{time.strftime('%Y-%m-%d %H:%M')}, commit {commit}, load average before {load}"


def default_binary() -> str:
    """The path of the binary that `make release` creates."""
    target = os.environ.get("CARGO_TARGET_DIR") or f"{os.path.dirname(os.path.abspath(__file__))}/../target"
    return f"{target}/release/aegis"


def load_parser(description: str | None) -> argparse.ArgumentParser:
    """A parser with the paths of the binary and of the load generator."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--generator", default=f"{default_binary()}-load")
    return parser

"""Another caller, who writes and checks the health of a system while it is under load."""

import threading
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection

from systems import System

ADDRESS = "127.0.0.2"
PAUSE_S = 0.1
# The longest time that the load generator takes to open its connections.
CONNECTING_S = 30


class Bystander:
    """The lists have the time of each request, in milliseconds."""

    def __init__(self, system: System, seconds: int) -> None:
        self.system, self.seconds = system, seconds
        self.writes = system.json_writes(round((seconds + CONNECTING_S) / PAUSE_S))
        self.writes_ms: list[float] = []
        self.checks_ms: list[float] = []

    @contextmanager
    def watching(self) -> Iterator[None]:
        stop = threading.Event()
        thread = threading.Thread(target=self.watch, args=(self.system.leader().removeprefix("http://"), stop))
        thread.start()
        try:
            yield
        finally:
            stop.set()
            thread.join()

    def watch(self, leader: str, stop: threading.Event) -> None:
        samples = []
        with closing(HTTPConnection(leader, timeout=60, source_address=(ADDRESS, 0))) as connection:
            while not stop.wait(PAUSE_S):
                write_ms = timed(connection, *self.writes.pop())
                samples.append((time.monotonic(), write_ms, timed(connection, self.system.health_path, None)))
        load_began = time.monotonic() - self.seconds
        self.writes_ms = [write_ms for at, write_ms, _ in samples if at > load_began]
        self.checks_ms = [check_ms for at, _, check_ms in samples if at > load_began]


def timed(connection: HTTPConnection, path: str, body: bytes | None) -> float:
    """A request that fails takes for ever."""
    began = time.monotonic()
    connection.request("POST" if body else "GET", path, body, {"Content-Type": "application/json"})
    answer = connection.getresponse()
    answer.read()
    return 1e3 * (time.monotonic() - began) if answer.status < 300 else float("inf")

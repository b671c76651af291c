"""Another caller, who writes and checks the health of a system while it is under load."""

import threading
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection

from systems import System

ADDRESS = "127.0.0.2"
PAUSE_S = 0.1


class Bystander:
    """The lists have the time of each request, in milliseconds."""

    def __init__(self, system: System, seconds: int) -> None:
        self.system, self.writes = system, system.json_writes(round(2 * seconds / PAUSE_S))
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
        with closing(HTTPConnection(leader, timeout=60, source_address=(ADDRESS, 0))) as connection:
            while not stop.wait(PAUSE_S) and self.writes:
                self.writes_ms.append(timed(connection, *self.writes.pop()))
                self.checks_ms.append(timed(connection, self.system.health_path, None))


def timed(connection: HTTPConnection, path: str, body: bytes | None) -> float:
    """A request that fails takes for ever."""
    began = time.monotonic()
    connection.request("POST" if body else "GET", path, body, {"Content-Type": "application/json"})
    answer = connection.getresponse()
    answer.read()
    return 1e3 * (time.monotonic() - began) if answer.status < 300 else float("inf")

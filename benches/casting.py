"""Helpers for benchmarks: prepares ballots, and casts them one by one."""

import http.client
import os
import subprocess
import sys
import time

from cluster import Cluster

PORT = 25003
BASE = "/api/v1/consensus"


def aegis(cluster: Cluster, *words: object) -> str:
    operator = cluster.data / "operator"
    env = {**os.environ, "AEGIS_ENDPOINT": ",".join(cluster.urls),
           "AEGIS_TOKEN_FILE": str(operator / "admin.token"),
           "AEGIS_REGISTRAR_KEY": str(operator / "registrar.pem")}
    run = subprocess.run([cluster.binary, *map(str, words)], env=env, capture_output=True, text=True,
                         stdin=subprocess.DEVNULL)
    if run.returncode:
        sys.exit(f"aegis {' '.join(map(str, words))}: {run.stderr}")
    return run.stdout.strip()


def request(connection: http.client.HTTPConnection, path: str, body: bytes | None = None) -> tuple[int, bytes]:
    connection.request("POST" if body else "GET", BASE + path, body, {"Content-Type": "application/json"})
    answer = connection.getresponse()
    return answer.status, answer.read()


def connect() -> http.client.HTTPConnection:
    return http.client.HTTPConnection("127.0.0.1", PORT, timeout=120)


def prepare(cluster: Cluster, ballots: int, is_secret: bool) -> list[bytes]:
    """Opens a vote, and returns a request for each of its voters."""
    path = cluster.data / "ballots"
    secret = ["--secret"] if is_secret else []
    aegis(cluster, "bench", "--agents", ballots, "--ballots", ballots, "--save", path, *secret)
    cluster.rest()
    return path.read_bytes().splitlines()


def cast(bodies: list[bytes], pause_s: float = 0) -> list[float]:
    """Sends ballots over one connection, at most one in each pause. Returns their latencies in microseconds."""
    connection, latencies, start = connect(), [], time.monotonic()
    for number, body in enumerate(bodies):
        time.sleep(max(0, start + number * pause_s - time.monotonic()))
        began = time.monotonic()
        status, answer = request(connection, "/votes", body)
        latencies.append((time.monotonic() - began) * 1e6)
        if status != 201:
            sys.exit(f"a ballot was refused: {answer.decode()}")
    return latencies

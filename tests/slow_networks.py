#!/usr/bin/env python3
"""Runs four real nodes on slow links or disks. It needs root, `ip` and a C compiler.

Each node has a network namespace. This program carries their packets, so the kernel needs no netem.
"""

import argparse
import contextlib
import ctypes
import fcntl
import heapq
import json
import os
import random
import select
import ssl
import struct
import subprocess
import tempfile
import threading
import time
import urllib.request
from typing import Any, Optional

Condition = dict[str, float]
CONDITIONS: dict[str, Condition] = {
    "fast": {},
    "distance": {"round_trip": 0.3},
    "bandwidth": {"bytes_per_s": 125_000},
    "disks": {"sync": 0.5},
    "loss": {"loss": 0.02, "round_trip": 0.02},
}
NODES, OPERATOR = [1, 2, 3, 4], 9
QUEUE_SECONDS = 1
TUNSETIFF, IFF_TUN_NO_PI, CLONE_NEWNET = 0x400454CA, 0x1001, 0x40000000
SLOW_SYNCS = """#include <sys/syscall.h>
#include <unistd.h>
int fsync(int fd) { usleep(DELAY); return syscall(SYS_fsync, fd); }
int fdatasync(int fd) { usleep(DELAY); return syscall(SYS_fdatasync, fd); }
"""


def run(*words: str, input: str = "", env: Optional[dict[str, str]] = None) -> str:
    return subprocess.run(words, check=True, text=True, stdout=subprocess.PIPE, input=input, env=env).stdout


def absolute(path: str) -> str:
    return os.path.abspath(path)


def device(host: int, stack: contextlib.ExitStack) -> tuple[int, list[str]]:
    """Gives a host an address. Returns its device, and the words that run a command there."""
    name, inside = f"aegis{host}", []
    tun = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tun, TUNSETIFF, struct.pack("16sH", name.encode(), IFF_TUN_NO_PI))
    if host != OPERATOR:
        space = f"{name}-{os.getpid()}"
        run("ip", "netns", "add", space)
        stack.callback(run, "ip", "netns", "delete", space)
        run("ip", "link", "set", name, "netns", space)
        inside = ["ip", "netns", "exec", space]
    for line in [f"address add 10.99.0.{host}/24 dev {name}", f"link set {name} up", "link set lo up"]:
        run(*inside, "ip", *line.split())
    return tun, inside


def route(devices: dict[int, int], condition: Condition, received: dict[int, int], stop: threading.Event) -> None:
    travelling: list[tuple[float, int, bytes]] = []
    busy_until: dict[tuple[str, int], float] = {}
    while not stop.is_set():
        wait = max(0, travelling[0][0] - time.monotonic()) if travelling else 0.1
        for tun in select.select(devices.values(), [], [], wait)[0]:
            packet, now = os.read(tun, 65536), time.monotonic()
            source, target, arrival = packet[15], packet[19], now
            if packet[0] >> 4 != 4 or target not in devices:
                continue
            if OPERATOR not in (source, target):
                took = len(packet) / condition.get("bytes_per_s", float("inf"))
                ends = {it: max(now, busy_until.get(it, 0)) + took for it in [("up", source), ("down", target)]}
                if max(ends.values()) > now + QUEUE_SECONDS or random.random() < condition.get("loss", 0):
                    continue
                busy_until |= ends
                received[target] += len(packet)
                arrival = max(ends.values()) + condition.get("round_trip", 0) / 2
            heapq.heappush(travelling, (arrival, target, packet))
        while travelling and travelling[0][0] <= time.monotonic():
            _, target, packet = heapq.heappop(travelling)
            os.write(devices[target], packet)


class Cluster:
    def __init__(self, binary: str, condition: Condition, stack: contextlib.ExitStack) -> None:
        self.binary, self.stack = binary, stack
        self.running: dict[int, subprocess.Popen[bytes]] = {}
        self.hosts = {host: device(host, stack) for host in [*NODES, OPERATOR]}
        self.received = dict.fromkeys(NODES, 0)
        devices = {host: tun for host, (tun, _) in self.hosts.items()}
        stop = threading.Event()
        router = threading.Thread(target=route, args=(devices, condition, self.received, stop))
        router.start()
        stack.callback(router.join)
        stack.callback(stop.set)
        delay = f"-DDELAY={int(condition.get('sync', 0) * 1e6)}"
        run("cc", "-shared", "-fPIC", delay, "-o", "syncs.so", "-xc", "-", input=SLOW_SYNCS)
        self.tls = ssl.create_default_context(cafile="c/ca.pem")
        with open("c/operator/admin.token") as token:
            self.headers = {"Authorization": f"Bearer {token.read().strip()}", "Content-Type": "application/json"}

    def start(self, node: int) -> None:
        serve = ["env", "LD_PRELOAD=./syncs.so", self.binary, "serve", f"--config=c/node-{node}/node.toml"]
        with open(f"node-{node}.log", "a") as log:
            process = subprocess.Popen(self.hosts[node][1] + serve, stdout=log, stderr=log)
        self.running[node] = self.stack.enter_context(process)
        self.stack.callback(process.kill)

    def ask(self, node: int, path: str, body: Any = None) -> Any:
        data = body and json.dumps(body).encode()
        url = f"https://10.99.0.{node}:8003/api/v1/consensus{path}"
        request = urllib.request.Request(url, data, self.headers)
        with urllib.request.urlopen(request, context=self.tls, timeout=30) as answer:
            return json.load(answer)

    def await_reads(self, event: str) -> None:
        began = time.monotonic()
        for node in self.running:
            while True:
                try:
                    self.ask(node, "/agents")
                    break
                except OSError:
                    if time.monotonic() > began + 180:
                        raise
                    time.sleep(0.02)
        print(f"all nodes answer {time.monotonic() - began:.2f} s after {event}")

    def write_and_read(self, count: int, size: int) -> None:
        for number in range(count):
            node = list(self.running)[number % len(self.running)]
            content = {"noise": random.randbytes(size // 2).hex()}
            document = {"title": "Roof", "description": "", "type": "decision", "content": content}
            self.ask(node, "/proposals/" + self.ask(node, "/proposals", document)["proposal_id"])

    def command(self, *words: str) -> str:
        settings = {
            "AEGIS_ENDPOINT": ",".join(f"https://10.99.0.{node}:8003" for node in self.running),
            "AEGIS_TOKEN_FILE": "c/operator/admin.token",
            "AEGIS_REGISTRAR_KEY": "c/operator/registrar.pem",
            "AEGIS_GENESIS": "c/genesis.json",
        }
        return run(self.binary, *words, env=settings)

    def work(self) -> int:
        """No request may fail, and the leader must stay. Returns the leader."""
        node = min(self.running)
        before = self.ask(node, "/status")
        self.write_and_read(9, 100)
        print(self.command("bench", "decisions", "--agents=100", "--decisions=2", "--batch=50"))
        assert self.ask(node, "/status")["term"] == before["term"], "the leader has changed"
        return next(it for it in self.running if self.ask(it, "/status")["role"] == "leader")


def trial(cluster: Cluster) -> None:
    for node in NODES:
        cluster.start(node)
    cluster.await_reads("the start")
    leader = cluster.work()
    cluster.running.pop(leader).kill()
    cluster.await_reads("the leader's death")
    cluster.work()
    cluster.write_and_read(15, 60_000)
    before = cluster.received[leader]
    cluster.start(leader)
    cluster.await_reads("its return")
    print(f"it has missed 900,000 bytes of proposals and two votes, and got {cluster.received[leader] - before:,}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=absolute)
    parser.add_argument("condition", choices=CONDITIONS)
    parser.add_argument("--init-with", type=absolute, help="another binary that creates the files")
    options = parser.parse_args()
    os.chdir(tempfile.mkdtemp(prefix="aegis-slow-"))
    print("the logs are in", os.getcwd())
    hosts = [f"--host=10.99.0.{node}" for node in NODES]
    run(options.init_with or options.binary, "init", "--dir=c", "--committee", *hosts)
    if ctypes.CDLL(None).unshare(CLONE_NEWNET):
        parser.error("cannot create a network namespace: run this as root")
    os.environ["no_proxy"] = "*"
    with contextlib.ExitStack() as stack:
        trial(Cluster(options.binary, CONDITIONS[options.condition], stack))


if __name__ == "__main__":
    main()

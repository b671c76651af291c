"""Clusters of Aegis and of etcd for benches/compare/run, and the load on them."""

import base64
import hashlib
import json
import os
import pathlib
import random
import re
import struct
import subprocess
import sys
import time
from collections.abc import Iterable
from contextlib import AbstractContextManager, ExitStack, nullcontext
from dataclasses import dataclass
from typing import Any, NamedTuple
from urllib.request import Request, urlopen

from cluster import wait_for

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "clients/python"))
from aegis_ledger.credentials import sign_pass  # noqa: E402
from aegis_ledger.signing import Key, sha256  # noqa: E402

BASE = "/api/v1/consensus"
# With a delay, a node listens for other nodes so many ports above its address, behind a relay.
BEHIND = 1_000
# The number of proposals, or keys, over which requests are spread.
SPREAD = 1_000
# The bytes before the seed in the file of an Ed25519 key (RFC 8410).
PKCS8_HEAD = bytes.fromhex("302e020100300506032b657004220420")

# A request's target and body, and a part of the right answer.
Exchange = tuple[str, bytes, bytes]


@dataclass
class Setting:
    stack: ExitStack
    folder: pathlib.Path
    generator: str
    round_trip_ms: int
    committee: bool
    own_core: bool

    def pinned(self, command: list[str]) -> list[str]:
        """With `own_core`, the generator runs on the last core, and the nodes on the others."""
        *others, last = map(str, sorted(os.sched_getaffinity(0)))
        cores = last if command[0] == self.generator else ",".join(others)
        return ["taskset", "--cpu-list", cores, *command] if self.own_core else command


class Load(NamedTuple):
    exchanges: Iterable[Exchange]
    connections: int
    # Without a fixed rate, each connection sends its next request once it has an answer.
    per_second: int = 0


class Measurement(NamedTuple):
    per_second: float
    p50_ms: float
    p99_ms: float
    busiest_us: float
    all_us: float
    refused_per_second: float
    refused_p50_ms: float
    refused_p99_ms: float


def ask(url: str | Request, body: bytes | None = None) -> Any:
    with urlopen(url, body, timeout=10) as answer:
        return json.load(answer)


class System:
    name: str
    protocol: str
    health_path: str
    authorization = b""

    def __init__(self, setting: Setting, port: int, nodes: int) -> None:
        self.setting, self.folder = setting, setting.folder / str(port)
        self.folder.mkdir()
        self.urls = [f"http://127.0.0.1:{port + 10 * i}" for i in range(nodes)]
        self.peers = [port + 10 * i + 1 for i in range(nodes)]
        self.behind = BEHIND if setting.round_trip_ms else 0
        self.commands: list[list[str]] = []
        self.processes: list[subprocess.Popen[bytes]] = []
        if self.behind:
            pairs = [f"{peer}:{peer + BEHIND}" for peer in self.peers]
            self.spawn([setting.generator, "relay", str(setting.round_trip_ms), *pairs])

    def spawn(self, command: list[str]) -> "subprocess.Popen[bytes]":
        with open(self.folder / f"{len(self.processes) + 1}.log", "ab") as log:
            process = subprocess.Popen(self.setting.pinned(command), stdout=log, stderr=log)
        self.setting.stack.enter_context(process)
        self.setting.stack.callback(process.kill)
        return process

    def start(self, commands: Iterable[list[str]]) -> None:
        self.commands = list(commands)
        for command in self.commands:
            self.processes.append(self.spawn(command))
        wait_for(self.name, self.is_ready)

    def is_ready(self) -> bool:
        raise NotImplementedError

    def leader(self) -> str:
        raise NotImplementedError

    def writes(self, count: int) -> list[Exchange]:
        """Returns at least so many writes. The caller deletes those that it has sent."""
        raise NotImplementedError

    def json_writes(self, count: int) -> list[tuple[str, bytes]]:
        """Returns the paths and bodies of so many writes over HTTP."""
        raise NotImplementedError

    def spread(self, writes_each: int) -> tuple[list[Exchange], list[Exchange]]:
        """Returns reads of SPREAD things, and writes to them."""
        raise NotImplementedError

    def rate_under_public_tool(self, seconds: int, rate_max: int) -> float:
        """Returns the writes a second that h2load or wrk reports."""
        raise NotImplementedError

    def cpu_us(self) -> list[float]:
        # This is the CPU clock of another process, as `clock_getcpuclockid` computes it.
        return [time.clock_gettime_ns(~it.pid << 3 | 2) / 1e3 for it in self.processes]

    def peak_memory_mb(self) -> int:
        statuses = (pathlib.Path(f"/proc/{it.pid}/status").read_text() for it in self.processes)
        return max(int(it.split("VmHWM:")[1].split()[0]) >> 10 for it in statuses)

    def load(self, seconds: int, *loads: Load,
             during: AbstractContextManager[None] = nullcontext()) -> tuple[Measurement, int]:
        """Sends all loads to the leader at once. Measures the first, and says how many exchanges it has used."""
        commands = []
        for number, load in enumerate(loads):
            path = self.folder / f"load-{number}"
            fields = (field for target, *rest in load.exchanges
                      for field in (target.encode(), *rest, self.authorization))
            path.write_bytes(b"".join(struct.pack(">I", len(field)) + field for field in fields))
            words = [self.leader().removeprefix("http://"), path, load.connections, seconds, load.per_second]
            commands.append([self.setting.generator, self.protocol, *map(str, words)])
        with during:
            seen, cpu = self.generate(*commands)
        done, refused = ((it["count"] / seen["seconds"], it["p50_ms"], it["p99_ms"])
                         for it in (seen["done"], seen["refused"]))
        return Measurement(*done, max(cpu), sum(cpu), *refused), seen["sent"]

    def generate(self, *commands: list[str]) -> tuple[Any, list[float]]:
        """Runs generators. Returns the report of the first, and each node's CPU time for one of its results."""
        before = self.cpu_us()
        running = [subprocess.Popen(self.setting.pinned(command), stdout=subprocess.PIPE) for command in commands]
        outputs = [it.communicate()[0] for it in running]
        if any(it.returncode for it in running):
            raise SystemExit(f"the load on {self.name} has failed")
        seen = json.loads(outputs[0])
        return seen, [(now - then) / seen["done"]["count"] for now, then in zip(self.cpu_us(), before)]


class Etcd(System):
    protocol, health_path = "grpc", "/health"

    def __init__(self, setting: Setting, port: int, binary: str) -> None:
        super().__init__(setting, port, 3)
        self.name = "etcd " + subprocess.check_output([binary, "--version"], text=True).split()[2]
        members = ",".join(f"n{peer}=http://127.0.0.1:{peer}" for peer in self.peers)
        self.start([
            binary, "--name", f"n{peer}", "--data-dir", str(self.folder / str(peer)), "--logger", "zap",
            "--listen-client-urls", url, "--advertise-client-urls", url, "--initial-cluster", members,
            "--listen-peer-urls", f"http://127.0.0.1:{peer + self.behind}",
            "--initial-advertise-peer-urls", f"http://127.0.0.1:{peer}",
        ] for url, peer in zip(self.urls, self.peers))

    def is_ready(self) -> bool:
        return all(ask(f"{url}/health")["health"] == "true" for url in self.urls)

    def leader(self) -> str:
        statuses = ((url, ask(f"{url}/v3/maintenance/status", b"{}")) for url in self.urls)
        return next(url for url, it in statuses if it["header"]["member_id"] == it["leader"])

    def call(self, number: int, is_put: bool) -> Exchange:
        """Encodes a put of 256 bytes, or a linearizable get. Each answer begins with a header in field 1."""
        key = b"\x0a\x0fbench/%09d" % number
        message = key + (b"\x12\x80\x02" + random.randbytes(256) if is_put else b"")
        target = f"http://localhost/etcdserverpb.KV/{'Put' if is_put else 'Range'}"
        return target, struct.pack(">BI", 0, len(message)) + message, b"\x0a" if is_put else key

    def writes(self, count: int) -> list[Exchange]:
        return [self.call(random.randrange(1_000_000), True) for _ in range(count)]

    def json_writes(self, count: int) -> list[tuple[str, bytes]]:
        return [("/v3/kv/put", b'{"key":"aw==","value":"dg=="}')] * count

    def spread(self, writes_each: int) -> tuple[list[Exchange], list[Exchange]]:
        reads, writes = ([self.call(number, is_put) for number in range(SPREAD)] for is_put in (False, True))
        self.load(2, Load(writes, 256))
        return reads, writes * writes_each

    def rate_under_public_tool(self, seconds: int, rate_max: int) -> float:
        file = self.folder / "put"
        file.write_bytes(self.call(0, True)[1])
        report = subprocess.check_output([
            "h2load", "--clients=256", f"--duration={seconds}", f"--data={file}", "--header=te: trailers",
            "--header=content-type: application/grpc", f"{self.leader()}/etcdserverpb.KV/Put"], text=True)
        assert " 0 failed" in report, report
        return float(re.findall(r"([\d.]+) req/s", report)[0])


class Aegis(System):
    protocol, health_path = "http", "/readyz"

    def __init__(self, setting: Setting, port: int, binary: str, name: str, is_closed: bool = False) -> None:
        super().__init__(setting, port, 4 if setting.committee else 3)
        self.name, self.binary, self.data = name, binary, self.folder / "data"
        self.unsent: list[Exchange] = []
        self.voters = 0
        # Versions before 0.8 make no committee by default.
        without = ["--no-committee"] * (b"--no-committee" in subprocess.check_output([binary, "init", "--help"]))
        committee = ["--committee", "--witnesses", "1"] if setting.committee else without
        subprocess.check_output([binary, "init", "--dir", str(self.data), "--port", str(port), *committee])
        configs, listen = sorted(self.data.glob("node-*/node.toml")), 'listen = "127.0.0.1:%d"'
        for config, peer in zip(configs, self.peers):
            config.write_text(config.read_text().replace(listen % peer, listen % (peer + self.behind)))
        open_reads = f"AEGIS__API__OPEN_READS={str(not is_closed).lower()}"
        self.start(["env", open_reads, binary, "serve", "--config", str(config)] for config in configs)
        if is_closed:
            self.authorization = b"Bearer " + self.read_pass().encode()

    def read_pass(self) -> str:
        key = self.folder / "reader.pem"
        subprocess.check_output([self.binary, "keygen", key])
        self.command("agent", "register", "reader", "--type", "human", "--weight", 0, "--key", key)
        cluster = sha256((self.data / "genesis.json").read_text())
        return sign_pass(Key.from_pem(key.read_text()), "aegis-read+jws", cluster, "reader")

    def is_ready(self) -> bool:
        return all(urlopen(f"{url}/readyz", timeout=3).status == 200 for url in self.urls)

    def status(self) -> Any:
        token = (self.data / "operator/admin.token").read_text().strip()
        return ask(Request(f"{self.urls[0]}{BASE}/status", headers={"Authorization": f"Bearer {token}"}))

    def leader(self) -> str:
        wait_for("a leader", lambda: self.status()["leader"])
        return self.urls[self.status()["leader"] - 1]

    def run(self, *words: object, endpoint: str, check: bool = True) -> "subprocess.CompletedProcess[bytes]":
        operator = self.data / "operator"
        env = {**os.environ, "AEGIS_REGISTRAR_KEY": str(operator / "registrar.pem"), "AEGIS_ENDPOINT": endpoint,
               "AEGIS_TOKEN_FILE": str(operator / "admin.token")}
        run = subprocess.run([self.binary, *map(str, words)], capture_output=True, env=env)
        if check and run.returncode:
            raise SystemExit(f"aegis {' '.join(map(str, words))}: {run.stderr.decode()}")
        return run

    def command(self, *words: object) -> bytes:
        return self.run("-o", "json", *words, endpoint=self.leader()).stdout

    def install_policy(self, policy: dict[str, Any], category: str = "") -> None:
        file = self.folder / "policy.json"
        file.write_text(json.dumps(policy))
        self.command("policy", "install", file, *["--category", category] * bool(category))

    def remove_waits(self) -> None:
        """Lets each decision get its verdict at once."""
        policy = json.loads(self.command("policy", "show", "standard"))
        self.install_policy({**policy, "appeal_window_s": 0, "implementation_delay_s": 0})

    def bench(self, *words: object) -> bytes:
        return self.command("bench", *words)

    def decide(self, voters: int, connections: int, seconds: int,
               category: str = "standard") -> tuple[Any, list[float]]:
        """Like `generate`, for certified decisions. The leader's CPU time comes first."""
        while self.voters < voters:
            self.voters += 1
            name, key = f"voter-{self.voters}", self.folder / "voter.pem"
            der = base64.b64encode(PKCS8_HEAD + hashlib.sha256(name.encode()).digest()).decode()
            key.touch(0o600)
            key.write_text(f"-----BEGIN PRIVATE KEY-----\n{der}\n-----END PRIVATE KEY-----\n")
            self.command("agent", "register", name, "--type", "human", "--key", key)
        leader = self.leader()
        words = [leader.removeprefix("http://"), self.data / "operator/admin.token", category, voters,
                 connections, seconds]
        seen, cpu = self.generate([self.setting.generator, "decisions", *map(str, words)])
        return seen, [cpu.pop(self.urls.index(leader)), *cpu]

    def ballots(self, count: int, voters: int) -> list[Exchange]:
        path = self.folder / "ballots"
        self.bench("--save", path, "--ballots", count, "--agents", voters)
        return [(f"{BASE}/votes", line, b'"vote_id"') for line in path.read_bytes().splitlines()]

    def writes(self, count: int) -> list[Exchange]:
        if len(self.unsent) < count:
            self.unsent += self.ballots(count, 1_000)
        return self.unsent

    def json_writes(self, count: int) -> list[tuple[str, bytes]]:
        unsent = self.writes(count)
        return [unsent.pop()[:2] for _ in range(count)]

    def spread(self, writes_each: int) -> tuple[list[Exchange], list[Exchange]]:
        writes = self.ballots(SPREAD * writes_each, writes_each)
        ids = {re.findall(rb'"(prop_\d+)"', body)[0] for _, body, _ in writes}
        return [(f"{BASE}/proposals/{it.decode()}/results", b"", b'"%s"' % it) for it in ids], writes

    def rate_under_public_tool(self, seconds: int, rate_max: int) -> float:
        file, script = self.folder / "unsent", pathlib.Path(__file__).parent / "compare/ballots.lua"
        file.write_bytes(b"\n".join(body for _, body in self.json_writes(rate_max * seconds)))
        report = subprocess.check_output([
            "wrk", "--threads=1", "--connections=256", f"--duration={seconds}", f"--script={script}",
            f"{self.leader()}{BASE}/votes", "--", str(file)], text=True)
        assert "Non-2xx" not in report, report
        return float(re.findall(r"Requests/sec: *([\d.]+)", report)[0])

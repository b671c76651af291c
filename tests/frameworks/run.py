"""Runs the recipes of examples/frameworks in the real frameworks, against `aegis dev`.

    run.py AEGIS
"""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from uuid import uuid4

from aegis_ledger import Client, Key

TESTS = Path(__file__).resolve().parent.parent
# This is longer than the frameworks wait for an MCP server by default, and than a guard pauses between polls.
LATE_S = 7


class Scene:
    def __init__(self, recipe, about):
        self.recipe, self.folder = recipe, Path(tempfile.mkdtemp(dir=about["dir"]))
        self.names = [uuid4().hex for _ in range(2)]
        key, genesis = (Path(about["dir"], it).read_text() for it in ("demo-2.pem", "genesis.json"))
        self.ann = Client(about["endpoint"], "demo-2", Key.from_pem(key), genesis=genesis)
        self.env = {
            **os.environ, "AEGIS": sys.argv[1], "AEGIS_ENDPOINT": about["endpoint"],
            "AEGIS_KEY_FILE": f"{about['dir']}/demo-1.pem",
        }  # fmt: skip

    def start(self, calls=1):
        words = [sys.executable, "-B", TESTS / "frameworks/turn.py", self.recipe, *self.names[:calls]]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        self.run = subprocess.Popen(words, cwd=self.folder, env=self.env, text=True, **pipes)

    def until(self, holds):
        end = time.monotonic() + 120
        while not holds():
            assert time.monotonic() < end and not self.run.poll()
            time.sleep(0.1)

    def requests(self):
        found = self.ann.each("/approvals?status=all", "approvals")
        return [it["approval_id"] for it in found if it["action"]["arguments"]["to"] in self.names]

    def asked(self, count=1):
        self.until(lambda: len(self.requests()) == count)
        return [self.ann.read(it) for it in self.requests()]

    def payments(self):
        files = [*self.folder.glob("payments"), *self.folder.glob("calls")]
        return sum(len(it.read_text().splitlines()) for it in files)

    def ends(self, words, requests, payments):
        said = self.run.communicate(timeout=120)[0]
        assert self.run.returncode == 0 and words in said, said
        assert (len(self.requests()), self.payments()) == (requests, payments)


def late_approvals_of_two_calls(scene):
    scene.start(2)
    first, second = scene.asked(2)
    scene.ann.approve(first)
    scene.until(scene.payments)
    time.sleep(LATE_S)
    assert scene.payments() == 1
    scene.ann.approve(second)
    scene.ends("aid", 2, 2)


def a_refusal_and_a_retry(scene):
    scene.start()
    scene.ann.refuse(scene.asked()[0], reason="Too much")
    scene.ends("Too much", 1, 0)
    for file in scene.folder.glob("graph.sqlite*"):
        file.unlink()
    scene.start()
    scene.ends("Too much", 1, 0)


def a_cancellation(scene):
    scene.start()
    [request] = scene.asked()
    scene.run.send_signal(signal.SIGUSR1)
    assert scene.run.stdout.readline() == "cancelled\n"
    scene.ann.approve(request)
    time.sleep(LATE_S)
    scene.ends("", 1, 0)


def a_restart(scene):
    scene.start()
    [request] = scene.asked()
    scene.run.kill()
    scene.run.wait()
    scene.ann.approve(request)
    scene.start()
    scene.ends("aid", 1, 1)


def two_proxies(scene):
    for server in ("logging", "numbers"):
        words = [sys.argv[1], "mcp", "proxy", "--print-policy", "--of", "demo-2", "--", "node"]
        policy = subprocess.check_output([*words, TESTS / f"clients/{server}-server.mjs"], cwd=scene.folder)
        (scene.folder / f"{server}.toml").write_bytes(policy)
    late_approvals_of_two_calls(scene)


with subprocess.Popen([sys.argv[1], "-o", "json", "dev", "--free-ports"], stdout=subprocess.PIPE) as dev:
    try:
        about = json.loads(dev.stdout.readline())
        for recipe in ("openai_agents", "pydantic_ai", "langgraph"):
            cases = [late_approvals_of_two_calls, a_refusal_and_a_retry, a_cancellation, a_restart]
            for case in cases + [two_proxies] * (recipe != "langgraph"):
                scene = Scene(recipe, about)
                try:
                    case(scene)
                finally:
                    scene.run.kill()
                print(f"{recipe}: {case.__name__.replace('_', ' ')}", flush=True)
    finally:
        dev.terminate()

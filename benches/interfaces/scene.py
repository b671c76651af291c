"""A cluster with decisions that are drawn from a seed, and the form of a measured cost."""

import json
import random
import subprocess
import time
from collections.abc import Callable
from statistics import median
from typing import NamedTuple

from cluster import wait_for
from systems import BASE, Aegis, ask

# `systems` has added the client to the path.
from aegis_ledger import Client, Key

VOTERS = range(5, 16)
# The category whose decisions get their verdict at once.
PROMPT = "significant"


class Cost(NamedTuple):
    interface: str
    what: str
    small: float
    large: float
    limit: float
    limit_is: str

    def row(self) -> list[str]:
        """A cost above its limit is bold."""
        small, large, limit = (f"{it:,.2f}" if it < 10 else f"{it:,.0f}" for it in self[2:5])
        marked = f"**{large}**" if self.large > self.limit else large
        return [self.interface, self.what, small, marked, limit, self.limit_is]


class Scene:
    """Half of the decisions have their verdict, and the others can still be appealed."""

    def __init__(self, system: Aegis, draw: random.Random, decisions: int, secret_votes: int) -> None:
        self.system, self.genesis, self.key = system, system.data / "genesis.json", system.folder / "ann.pem"
        self.decisions = self.ballots = 0
        subprocess.check_output([system.binary, "keygen", self.key])
        system.command("agent", "register", "ann", "--type", "system", "--key", self.key)
        self.url = system.leader()
        self.ann = Client(self.url, "ann", Key.from_pem(self.key.read_text()), genesis=self.genesis.read_text())
        system.install_policy(json.loads(system.command("policy", "show", "services-significant")), PROMPT)
        if secret_votes:
            system.command("policy", "allow-secret-votes")
        self.ann.vote(self.ann.read(self.ann.propose_parameters({"flag": draw.randrange(100)})), "for")
        self.decided, self.open = self.propose(category=PROMPT), self.propose()
        self.ann.vote(self.ann.read(self.decided), "for", reason="A xylophone is cheap.")
        self.decide(draw, decisions // 2, PROMPT)
        self.decide(draw, decisions, "standard")
        agents = max(1, decisions // 10)
        system.ballots(agents, agents)
        for _ in range(secret_votes):
            wait_for("a joint key", self.opens_secret_vote)

    def propose(self, **terms: object) -> str:
        document = {"type": "decision", "title": "Deploy", "description": "Now", "content": {}, "open": True}
        return self.ann.propose({**document, "electorate": ["ann"], **terms})

    def opens_secret_vote(self) -> bool:
        return not self.run("propose", "--open", "--secret", "--title", "Secret", check=False).returncode

    def decide(self, draw: random.Random, until: int, category: str) -> None:
        while self.decisions < until:
            # A connection makes at least one decision, and without time no further one.
            voters, left = draw.choice(VOTERS), until - self.decisions
            count = self.system.decide(voters, min(left, 32), int(left > 1_000), category)[0]["done"]["count"]
            self.decisions, self.ballots = self.decisions + count, self.ballots + count * voters

    def run(self, *words: object, check: bool = True) -> "subprocess.CompletedProcess[bytes]":
        return self.system.run(*words, endpoint=self.url, check=check)

    def get(self, path: str) -> object:
        return ask(f"{self.url}{BASE}{path}")


def elapsed_ms(step: Callable[[], object]) -> float:
    began = time.monotonic()
    step()
    return 1e3 * (time.monotonic() - began)


def in_turns(scenes: tuple[Scene, Scene], measure: Callable[[Scene], float], rounds: int) -> tuple[float, float]:
    """Returns the medians for the small and the large cluster."""
    small, large = zip(*([measure(scene) for scene in scenes] for _ in range(rounds)))
    return median(small), median(large)

#!/usr/bin/env python3
"""Measures a vote in a meeting whose phones all have one address.

    benches/meeting.py [--binary AEGIS] [--members 500] [--within 20]

Run `make release` first. Three nodes hold a private space. Each phone sends the requests of a browser to one of
them: it opens the meeting's page, signs in, follows the page, and votes. Members sign in at random moments
within the given seconds, and take up to as long to vote. A refused request ends the run.
"""

import argparse
import concurrent.futures
import datetime
import html
import http.client
import json
import pathlib
import random
import re
import resource
import statistics
import sys
import time
from typing import Any
from urllib.request import Request, urlopen

from casting import BASE, aegis
from cluster import Cluster, default_binary, state_of_things, table, temporary_cluster, wait_for

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "clients/python"))
from aegis_ledger import Client, Proposal  # noqa: E402
from aegis_ledger.signing import Key, sha256  # noqa: E402

PORT = 25903
RUN_S_MAX = 300
NEWS_PAUSE_S = 0.5
BATCH_MAX = 256


class Space:
    """A private space with members, as its owner sees it."""

    def __init__(self, cluster: Cluster, size: int) -> None:
        self.url, self.token = cluster.urls[0], (cluster.data / "operator/admin.token").read_text().strip()
        self.post("/spaces", {"space": "club", "public": False})
        self.keys: dict[str, Key] = {}
        for first in range(0, size, BATCH_MAX):
            keys = {f"Member {number}": Key.generate() for number in range(first, min(size, first + BATCH_MAX))}
            agents = [{"space": "club", "name": it, "type": "human", "public_key": keys[it].jwk} for it in keys]
            results = self.post("/agents/batch", {"agents": agents})["results"]
            self.keys.update(zip((result["agent_id"] for result in results), keys.values()))
        self.owner, self.member = list(self.keys)[:2]
        self.post(f"/agents/{self.owner}/role", {"role": "owner"})
        self.genesis, key = (cluster.data / "genesis.json").read_text(), self.keys[self.owner]
        self.client = Client(self.url, self.owner, key, genesis=self.genesis, token=self.token, timeout_s=300)

    def post(self, path: str, body: object) -> Any:
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        with urlopen(Request(self.url + BASE + path, json.dumps(body).encode(), headers)) as answer:
            return json.loads(answer.read() or "null")

    def cookie_of(self, agent: str, origin: str) -> str:
        now = int(time.time())
        claims = {"aud": sha256(self.genesis), "sub": agent, "iat": now, "exp": now + 3600, "origin": origin}
        return f"aegis-read={self.keys[agent].sign('aegis-read+jws', claims)}"


class Meeting:
    """A meeting that has started, and has one unopened motion. The space's owner is its chair."""

    def __init__(self, cluster: Cluster, size: int) -> None:
        policy = json.loads(aegis(cluster, "policy", "show", "significant", "--output", "json"))
        path = cluster.data / "policy.json"
        path.write_text(json.dumps({**policy, "version": 2, "appeal_window_s": 0, "implementation_delay_s": 0}))
        aegis(cluster, "policy", "install", path)
        self.space = Space(cluster, size)
        self.chair = self.space.client
        self.adopt_rules()
        now = datetime.datetime.now(datetime.timezone.utc)
        start, end = (f"{now + datetime.timedelta(hours=hours):%FT%T.000Z}" for hours in (0, 1))
        plan = {"title": "Meeting", "place": "The hall", "starts_at": start, "ends_at": end, "deputy": None}
        officers = {"chair": self.space.owner, "secretary": self.space.member}
        self.id = self.chair.act("plan_meeting", "/meetings", {**plan, **officers})["meeting_id"]
        self.act(self.chair, "give_notice", "notice", {"proposals": [], "agenda": None})
        self.motion = self.chair.propose({
            "title": "A new roof", "description": "", "type": "decision", "content": {}, "voting_deadline": end,
            "metadata": {"aegis": {"meeting": self.id}}})
        self.ballot: concurrent.futures.Future[Proposal] = concurrent.futures.Future()

    def adopt_rules(self) -> None:
        rules = {"notice_days": 0, "quorum_share": "1/2", "quorum_members": 0, "proxies": 0, "weighted": False,
                 "only_noticed": False, "last_call_s": 15}
        proposal = self.chair.read(self.chair.propose({
            "title": "Rules", "description": "", "type": "configuration_change",
            "content": {"meeting_rules": rules}, "open": True}))
        with concurrent.futures.ThreadPoolExecutor(16) as pool:
            list(pool.map(lambda it: self.client_of(it, self.space.url).vote(proposal, "for"), self.space.keys))
        wait_for("the rules", lambda: self.chair.get("/meetings?space=club").get("rules") is not None)

    def client_of(self, agent: str, url: str) -> Client:
        return Client(url, agent, self.space.keys[agent], genesis=self.space.genesis, timeout_s=0)

    def act(self, client: Client, command: str, route: str, members: dict[str, Any]) -> None:
        client.act(command, f"/meetings/{self.id}/{route}", members, {"meeting": self.id})

    def state(self) -> Any:
        return self.chair.get(f"/meetings/{self.id}")


class Phone:
    def __init__(self, meeting: Meeting, agent: str, url: str) -> None:
        self.meeting, self.client = meeting, meeting.client_of(agent, url)
        self.cookie = meeting.space.cookie_of(agent, url)
        self.connection = http.client.HTTPConnection(url.removeprefix("http://"), timeout=60)
        self.address, self.random = f"/meetings/{meeting.id}", random.Random(agent)

    def get(self, path: str) -> str:
        self.connection.request("GET", path, headers={"Cookie": self.cookie})
        answer = self.connection.getresponse()
        page = answer.read().decode()
        if answer.status != 200:
            raise RuntimeError(f"{path} answered {answer.status}")
        return page

    def follow(self, words: str) -> float:
        """Opens the meeting's page and acts like its script, until it has some words. Returns that time."""
        page, news, seen = self.get(self.address), "", ""
        refreshed, end = time.time(), time.time() + RUN_S_MAX
        while words not in page + news:
            if time.time() > end:
                raise TimeoutError(f"the page never said {words!r}")
            time.sleep(NEWS_PAUSE_S if seen else 0)
            news = self.get(f"{attribute(page, 'news')}?seen={seen}")
            seen = attribute(news, "version")
            is_behind = int(attribute(news, "index")) > int(attribute(page, "index"))
            is_due = is_behind and time.time() - refreshed > int(attribute(news, "pause")) / 1_000
            if is_due or attribute(news, "stage") != attribute(page, "stage"):
                page, refreshed = self.get(f"{self.address}?bare"), time.time()
        return time.time()

    def take_part(self, within_s: float) -> tuple[float, float, float, float]:
        """Returns when the phone was signed in, showed the vote, had voted, and showed the result."""
        time.sleep(self.random.uniform(0, within_s))
        self.get(self.address)
        self.meeting.act(self.client, "attend", "attendance", {"leave": False})
        present, shown = time.time(), self.follow(">Vote</a>")
        self.get(f"/{self.meeting.motion}")
        time.sleep(self.random.uniform(0, within_s))
        self.client.vote(self.meeting.ballot.result(RUN_S_MAX), "for")
        return present, shown, time.time(), self.follow("Approved")


def attribute(page: str, name: str) -> str:
    return html.unescape(re.findall(f' data-{name}="([^"]*)"', page[page.index(' id="live"'):])[0])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--binary", default=default_binary())
    parser.add_argument("--members", type=int, default=500)
    parser.add_argument("--within", type=float, default=20)
    args = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    print(f"{state_of_things()}\n", flush=True)
    with (
        concurrent.futures.ThreadPoolExecutor(args.members) as pool,
        temporary_cluster(args.binary, PORT, ["--no-committee"]) as cluster,
    ):
        meeting = Meeting(cluster, args.members)
        cluster.rest()
        phones = [Phone(meeting, agent, cluster.urls[n % 3]) for n, agent in enumerate(meeting.space.keys)]
        began, computed = time.time(), cluster.computed()
        runs = [pool.submit(phone.take_part, args.within) for phone in phones]

        def state() -> Any:
            if failure := next((run.exception() for run in runs if run.done() and run.exception()), None):
                sys.exit(f"a phone has failed: {failure}")
            time.sleep(0.5)
            return meeting.state()

        wait_for("the members", lambda: state()["present"] == args.members, RUN_S_MAX)
        opened = time.time()
        meeting.act(meeting.chair, "open_vote", "votes", {"proposal": meeting.motion})
        meeting.ballot.set_result(meeting.chair.read(meeting.motion))
        wait_for("the last call", lambda: state()["vote"].get("last_call_ends") is not None, RUN_S_MAX)
        ended = datetime.datetime.fromisoformat(state()["vote"]["last_call_ends"]).timestamp()
        moments = zip(*(run.result() for run in runs))
        computed = cluster.computed() - computed
    steps = [("is signed in, from the start", began), ("shows the vote, from its opening", opened),
             ("has voted, from the opening", opened), ("shows the result, from the end of the last call", ended)]
    table(["a phone", "median, s", "last, s"], [
        [name, f"{statistics.median(times) - since:.1f}", f"{max(times) - since:.1f}"]
        for (name, since), times in zip(steps, moments)])
    print(f"CPU time of all nodes: {computed:.1f} s")


if __name__ == "__main__":
    main()

"""Requests and commands whose cost must not depend on unrelated data."""

import json
from collections.abc import Callable, Iterator
from functools import partial
from http.client import HTTPConnection
from itertools import count

from scene import Cost, Scene, elapsed_ms, in_turns
from systems import BASE

API = [
    "/proposals?status=voting&limit=1", "/proposals?limit=20", "/proposals?author=ann&limit=2",
    "/proposals?outcome=rejected", "/approvals", "/agents?limit=10", "/agents/ann", "/proposals/{open}/voting",
    "/proposals/{open}/advice", "/proposals/{decided}/results", "/proposals/{decided}/certificate",
    "/proposals/{decided}/verdict", "/proposals/{decided}/bundle", "/verdicts?limit=20", "/parameters/flag",
    "/status",
]
PAGES = ["/", "/decisions", "/{decided}", "/{open}", "/cluster"]
GRAPHQL = {
    "a proposal": '{ proposal(id: "{decided}") { title results { certified } } }',
    "20 proposals with results": "{ proposals(limit: 20) { proposals { title results { certified } } } }",
}
MCP = {"read_proposal": {"id": "{decided}"}, "list_proposals": {"limit": 20}}
COMMANDS = [
    "results {decided}", "proposal list --limit 20", "proposal bundle {decided}", "parameter get flag",
    "propose --title Draft", "status", "doctor",
]


def filled(text: str, scene: Scene) -> str:
    return text.replace("{decided}", scene.decided).replace("{open}", scene.open)


def without_growth(interface: str, what: str, scenes: tuple[Scene, Scene], step: Callable[[Scene], object],
                   rounds: int = 31) -> Cost:
    small, large = in_turns(scenes, lambda scene: elapsed_ms(partial(step, scene)), rounds)
    return Cost(interface, f"{what}, ms", small, large, 2 * small, "twice the small one")


def reads(small: Scene, large: Scene) -> Iterator[Cost]:
    scenes = small, large
    connections = {scene: HTTPConnection(scene.url.removeprefix("http://")) for scene in scenes}

    def request(path: str, body: object, scene: Scene) -> None:
        text = filled(json.dumps(body), scene) if body else None
        headers = {"Content-Type": "application/json", "Accept": "text/html, application/json, text/event-stream"}
        connections[scene].request("POST" if text else "GET", filled(path, scene), text, headers)
        answer = connections[scene].getresponse()
        said = answer.read()
        if answer.status != 200 or b'"errors":' in said or b'"isError":true' in said or b'"error":{' in said:
            raise SystemExit(f"{path} has failed: {said[:500]!r}")

    for path in [BASE + it for it in API] + ["/readyz"]:
        yield without_growth("HTTP", f"`{path.removeprefix(BASE)}`", scenes, partial(request, path, None))
    for path in PAGES:
        yield without_growth("pages", f"`{path}`", scenes, partial(request, path, None))
    for what, query in GRAPHQL.items():
        yield without_growth("GraphQL", what, scenes, partial(request, "/graphql", {"query": query}))
    for tool, arguments in MCP.items():
        params = {"name": tool, "arguments": arguments}
        call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params}
        yield without_growth("MCP", f"`{tool}`", scenes, partial(request, "/mcp", call))
    yield without_growth("events", "those of one proposal", scenes, replay)
    yield without_growth("Python", "`parameter`", scenes, lambda scene: scene.ann.parameter("flag"))
    yield without_growth("Python", "`verdict`", scenes, lambda scene: scene.ann.verdict(scene.decided, 5))
    yield without_growth("Python", "a whole decision", scenes, decide)


def replay(scene: Scene) -> None:
    next(it for it in scene.ann.follow("0.0", proposal=scene.decided) if it["type"] == "consensus_reached")


def decide(scene: Scene) -> None:
    proposal = scene.propose()
    scene.ann.vote(scene.ann.read(proposal), "for")
    scene.ann.wait(proposal, 30)


def commands(small: Scene, large: Scene) -> Iterator[Cost]:
    scenes, numbers = (small, large), count()

    def run(words: str, scene: Scene) -> None:
        scene.run(*filled(words, scene).split(), check=words != "doctor")

    for words in COMMANDS:
        yield without_growth("command", f"`{words}`", scenes, partial(run, words), 9)

    def verify(part: str, scene: Scene) -> float:
        file = scene.system.folder / f"{part}-{next(numbers)}"
        file.write_text(json.dumps(scene.get(f"/proposals/{scene.decided}/{part}")))
        words = ["verify", *["--bundle"] * (part == "bundle"), file, "--genesis", scene.genesis]
        return elapsed_ms(lambda: scene.run(*words))

    for part in ("verdict", "bundle"):
        times = in_turns(scenes, partial(verify, part), 9)
        yield Cost("command", f"`verify` of a {part}, ms", *times, 2 * times[0], "twice the small one")

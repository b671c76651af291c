"""Webhooks, and the feed of verdicts."""

import itertools
import queue
import subprocess
import threading
from collections.abc import Iterator
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from cluster import wait_for
from scene import Cost, Scene, elapsed_ms

MESSAGES = 1_000


class Receiver(ThreadingHTTPServer):
    """Answers nothing until `is_open` is set."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Accepting)
        self.is_open = threading.Event()
        self.bodies: queue.Queue[bytes] = queue.Queue(100 * MESSAGES)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, request: object, client_address: object) -> None:
        """The notifier is stopped while it sends."""


class Accepting(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Receiver

    def do_POST(self) -> None:
        self.server.bodies.put(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.is_open.wait()
        self.wfile.write(b"HTTP/1.1 204 No Content\r\n\r\n")


def webhooks_ms(scene: Scene) -> tuple[float, float]:
    """Returns the time for messages that have piled up, and that for as many plain posts."""
    system, receiver = scene.system, Receiver()
    config = system.folder / "notify.toml"
    config.touch(0o600)
    url = f"http://127.0.0.1:{receiver.server_port}"
    config.write_text(f'[[webhook]]\nname = "all"\nurl = "{url}"\nprivate = true')
    notifier = system.spawn([system.binary, "notify", "serve", "--config", str(config), "--endpoint", scene.url,
                             "--token-file", str(system.data / "operator/admin.token")])
    wait_for("the notifier", lambda: bool(scene.propose()) and not receiver.bodies.empty())
    ballots = 0
    while ballots < MESSAGES:
        ballots += 10 * system.decide(10, 32, 0)[0]["done"]["count"]
    receiver.is_open.set()
    bodies: list[bytes] = []
    sent_ms = elapsed_ms(lambda: bodies.extend(receiver.bodies.get(timeout=30) for _ in range(MESSAGES)))
    notifier.terminate()
    notifier.wait()
    connection = HTTPConnection("127.0.0.1", receiver.server_port)

    def post_all() -> None:
        for body in bodies:
            connection.request("POST", "/", body)
            connection.getresponse().read()

    return sent_ms, elapsed_ms(post_all)


def followed_us(scene: Scene) -> float:
    """Returns the time for each verdict, with the command's start."""
    count = scene.decisions // 2
    words = [scene.system.binary, "verdict", "follow", "--genesis", str(scene.genesis), "--endpoint", scene.url]
    with subprocess.Popen(words, stdout=subprocess.PIPE) as follower:
        read_ms = elapsed_ms(lambda: list(itertools.islice(follower.stdout or [], count)))
        follower.kill()
    return 1e3 * read_ms / count


def fed_us(scene: Scene) -> float:
    count = scene.decisions // 2
    return 1e3 * elapsed_ms(lambda: list(itertools.islice(scene.ann.verdicts(), count))) / count


def deliveries(small: Scene, large: Scene) -> Iterator[Cost]:
    for interface, each_us in (("command", followed_us), ("Python", fed_us)):
        few, many = each_us(small), each_us(large)
        yield Cost(interface, "a verdict of the feed, µs", few, many, 2 * few, "twice the small one")
    (few, _), (many, plain) = webhooks_ms(small), webhooks_ms(large)
    yield Cost("webhooks", f"{MESSAGES:,} messages, ms", few, many, 3 * plain, "three times as many plain posts")

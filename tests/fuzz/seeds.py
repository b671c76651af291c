"""seeds.py FOLDER: fills a folder for each fuzzer with first inputs from the tests' data."""

import base64
import json
import re
import sys
from pathlib import Path
from typing import Iterator

DATA = Path(__file__).parent.parent / "data"
BYTES_MAX = 1 << 16


def files(*patterns: str) -> Iterator[bytes]:
    for pattern in patterns:
        yield from (path.read_bytes()[:BYTES_MAX] for path in sorted(DATA.glob(pattern)))


def statements() -> Iterator[bytes]:
    for bundle in files("released/bd287e7/*.bundle"):
        for found in list(re.finditer(rb"eyJ[\w-]+\.([\w-]+)\.[\w-]+", bundle))[:4]:
            yield from (found[0], base64.urlsafe_b64decode(found[1] + b"=="))


def certificates() -> Iterator[bytes]:
    for text in files("released/*/*.certificate"):
        yield from (text, base64.b64decode(json.loads(text).get("payload", "")))


SEEDS = {
    "json": files("released/bd287e7/*.json", "released/bd287e7/*.certificate"),
    "jws": statements(),
    "bundle": [*certificates(), *files("released/*/*.bundle")],
    "message": [bytes.fromhex("000302010103ac02000203026162030163")],
    "backup": files("released/*/*.snapshot", "released/*/*.aegis"),
    "election": [
        *files("tables/*", "*.xlsx", "*.soi"),
        b'3 1\n2 1 2 0\n1 3 0\n0\n"A"\n"B"\n"C"\n"Title"\n',
        b"=a:[Oak]\n=b:[Elm]\n3: a>b\n2: b/5=a/5\n",
        b"META\nkey;value\nbudget;9\nvote_type;approval\n"
        b"PROJECTS\nproject_id;cost\n1;4\nVOTES\nvoter_id;vote\n1;1\n",
    ],
}

for target, inputs in SEEDS.items():
    folder = Path(sys.argv[1]) / target
    folder.mkdir(parents=True, exist_ok=True)
    for number, content in enumerate(inputs):
        (folder / f"seed-{number}").write_bytes(content)

"""Follows a page whose first verdict is from before the founding of the first committee.

usage: founded_feed.py FILE
"""

import json
import sys
from pathlib import Path
from typing import Any, Generator

from aegis_ledger import Inconclusive
from aegis_ledger.feed import feed
from aegis_ledger.foundings import founded_by
from aegis_ledger.spaces import TrustedSpace

given = json.loads(Path(sys.argv[1]).read_text())


class OnePage:
    wait_s = 0

    def first(self, ask: Any) -> Generator[None, None, Any]:
        yield from ()
        return ask(lambda _: given["page"])


def follow(accept_uncertified: bool) -> Any:
    nodes: Any = OnePage()
    founded = founded_by([given["founding"]], given["genesis"])
    return feed(nodes, TrustedSpace("default", given["genesis"], founded, accept_uncertified), "", False)


accepting = follow(True)
assert [next(accepting).unproved, next(accepting).unproved] == [True, False]
try:
    sys.exit(f"{next(follow(False)).id} is delivered")
except Inconclusive as error:
    assert "accept_uncertified" in str(error)

"""Makes one guarded call for `guard-cases.mjs`, and prints how it ended.

    guard-call.py ENDPOINT FOLDER-OF-AEGIS-DEV JSON-OF-TERMS-ARGUMENTS-AND-NAME
"""

import json
import sys
from pathlib import Path
from typing import Any

from aegis_ledger import AegisError, Client, Key

endpoint, folder, call = sys.argv[1:]
terms, arguments, name = json.loads(call)
key, genesis = (Path(folder, file).read_text() for file in ("demo-1.pem", "genesis.json"))
client = Client(endpoint, "demo-1", Key.from_pem(key), genesis=genesis)


def pay(to: str, token: Any = None, auth: Any = None) -> str:
    return "paid"


try:
    guard = client.requires_approval(**terms, accept_fewer_nodes=True, wait_s=0, name=lambda **_: name)
    print(guard(pay)(**arguments))
except (AegisError, TypeError) as error:
    print(error)

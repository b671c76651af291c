"""Prints the time zone that the Python client adds to some settings. `zones.mjs` does the same.

    python3 zones.py SETTINGS...
"""

import json
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "clients/python"))

from aegis_ledger.zones import with_zone_offsets  # noqa: E402

for settings in sys.argv[1:]:
    print(json.dumps(with_zone_offsets({"metadata": {"aegis": json.loads(settings)}})["metadata"]["aegis"]))

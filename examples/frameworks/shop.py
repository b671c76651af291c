"""The client and the payment that the recipes share. `aegis dev` prints the endpoint and the folder."""

import os
from enum import Enum
from pathlib import Path

from aegis_ledger import Client, Key
from pydantic import BaseModel

key_file = Path(os.environ["AEGIS_KEY_FILE"])
genesis = key_file.with_name("genesis.json").read_text()
aegis = Client(os.environ["AEGIS_ENDPOINT"], "demo-1", Key.from_pem(key_file.read_text()), genesis=genesis)
# In a real cluster, name a `rule` and two endpoints instead.
TERMS = {"tool": "pay", "of": "demo-2", "accept_fewer_nodes": True}


class Currency(Enum):
    EUR = "EUR"
    USD = "USD"


class Amount(BaseModel):
    cents: int
    currency: Currency


def transfer(to: str, amount: Amount) -> str:
    with open("payments", "a") as payments:
        print(to, amount.cents, amount.currency.value, file=payments)
    return f"Paid {to}."

"""Passes, and the rule that no credential goes to another machine without TLS, unless the user has named it."""

from __future__ import annotations

import time
from ipaddress import ip_address
from typing import Iterable
from urllib.parse import urlsplit

from .errors import Unencrypted
from .signing import Key

PASS_S = 3600


def sign_pass(key: Key, typ: str, cluster: str, agent: str) -> str:
    """Signs a read pass or a draft pass. It has no origin, so no page can use it."""
    now = int(time.time())
    return key.sign(typ, {"aud": cluster, "sub": agent, "iat": now, "exp": now + PASS_S, "origin": ""})


def is_loopback(host: str) -> bool:
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def check_credential_to(node: str, plain_http: Iterable[str]) -> None:
    """Fails if others could read a credential on its way to this node."""
    url = urlsplit(node)
    host = url.hostname or ""
    named = (it.strip("[]").lower() for it in plain_http)
    if url.scheme != "https" and not is_loopback(host) and host not in named:
        raise Unencrypted(
            f"no credential is sent to {host} over plain HTTP, where others could read it; write https://, or "
            f"accept that with plain_http=[{host!r}] or AEGIS_PLAIN_HTTP={host}"
        )

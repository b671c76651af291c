"""Connections to nodes that stay open between requests."""

from __future__ import annotations

import selectors
import ssl
from base64 import b64encode
from contextlib import contextmanager, suppress
from http.client import HTTPConnection, HTTPSConnection
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from typing import Iterator, Union
from urllib.parse import SplitResult, unquote, urlsplit
from urllib.request import getproxies, proxy_bypass

from .credentials import is_loopback

CONNECT_S = 2
# The longest time for a node to answer.
ANSWER_S = 15


class Connections:
    """Idle connections by node. Threads can share this object."""

    def __init__(self, tls: ssl.SSLContext | None) -> None:
        self._tls = tls
        self._idle: dict[str, list[HTTPConnection]] = {}

    @contextmanager
    def to(self, node: str, limit_s: float) -> Iterator[HTTPConnection]:
        """A connection for one request, whose answer must be read to the end. `limit_s` limits each wait for the
        node."""
        connection = self._waiting(node) or self._new(node, limit_s)
        try:
            connection.sock.settimeout(min(ANSWER_S, limit_s))
            yield connection
        except BaseException:
            connection.close()
            raise
        # The socket is absent if the node has asked to close the connection.
        if connection.sock:
            self._idle.setdefault(node, []).append(connection)

    def _waiting(self, node: str) -> HTTPConnection | None:
        """Returns an idle connection that the node has not closed, if there is one."""
        idle = self._idle.get(node, [])
        while True:
            try:
                connection = idle.pop()
            except IndexError:
                return None
            with selectors.DefaultSelector() as selector:
                selector.register(connection.sock, selectors.EVENT_READ)
                # Without a request, the only thing to read is the end of the connection.
                if not selector.select(0):
                    return connection
            connection.close()

    def _new(self, node: str, limit_s: float) -> HTTPConnection:
        url, timeout_s = urlsplit(node), min(CONNECT_S, limit_s)
        proxy = proxy_to(url)
        address = proxy.netloc.rpartition("@")[2] if proxy else url.netloc
        if url.scheme == "https":
            connection: HTTPConnection = HTTPSConnection(address, timeout=timeout_s, context=self._tls)
        else:
            connection = HTTPConnection(address, timeout=timeout_s)
        if proxy:
            user = unquote(f"{proxy.username}:{proxy.password or ''}").encode()
            login = {"Proxy-Authorization": f"Basic {b64encode(user).decode()}"} if proxy.username else {}
            connection.set_tunnel(url.netloc, headers=login)
        connection.connect()
        return connection

    def __del__(self) -> None:
        for connection in sum(self._idle.values(), []):
            connection.close()


def proxy_to(url: SplitResult) -> SplitResult | None:
    """Returns the proxy for a node, from HTTPS_PROXY, HTTP_PROXY and NO_PROXY or the system's settings."""
    proxies, host = getproxies(), url.hostname or ""
    proxy = proxies.get(url.scheme)
    if not proxy or is_loopback(host) or proxy_bypass(url.netloc):
        return None
    with suppress(ValueError):
        address = ip_address(host)
        if any(address in network for network in _networks(proxies.get("no", ""))):
            return None
    return urlsplit(proxy if "://" in proxy else f"http://{proxy}")


def _networks(names: str) -> Iterator[Union[IPv4Network, IPv6Network]]:
    """Returns the networks in NO_PROXY, like 10.0.0.0/8."""
    for name in names.split(","):
        with suppress(ValueError):
            yield ip_network(name.strip(), strict=False)

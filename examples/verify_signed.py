"""Verifies signed texts, foundings, trees and checkpoints, as docs/certificates.md and docs/formats describe
them. It shares no code with Aegis."""

import hashlib
import json
import re
from fractions import Fraction
from math import floor
from typing import Any, Iterable, NamedTuple

from verify_certificate import (
    JWK, SEAT, SIGNED_JWK, Committee, base64_strict, base64url, key_of, number, read_json, require, shaped,
)  # fmt: skip

ONE = 10**9
LEEWAY_S = 60
DAY_S = 86_400


class Written(str):
    """The text of a JSON number."""


KEY = {"public_key": JWK, "attestation": str, "proof": str}
REGISTRATION = {
    "aud": str, "agent_id": str, "type": str, "weight": Written, "jwk": SIGNED_JWK, "iat?": Written
}  # fmt: skip
ORDER = {
    "aud": str, "sub": str, "command": str, "digest": str, "jti?": str, "seq?": Written,
    "iat": Written, "exp?": Written,
}  # fmt: skip
FOUNDING = {
    "aud": str, "incarnation": Written, "epoch": Written, "since": Written, "head": str,
    "seats": [SEAT | {"public_key": SIGNED_JWK}], "iat": Written, "*": None,
}  # fmt: skip


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def digest(text: str) -> str:
    return sha256(text.encode()).hex()


def u64(value: int) -> bytes:
    return value.to_bytes(8, "big")


def tagged(tag: str, *parts: Any) -> bytes:
    """Returns a tagged hash of numbers, digests (as bytes) and texts. Each text is preceded by its length."""
    fields = [tag, *parts]
    return sha256(*(written_field(field) for field in fields))


def written_field(field: Any) -> bytes:
    if isinstance(field, int):
        return u64(field)
    if isinstance(field, str):
        return u64(len(field.encode())) + field.encode()
    return bytes(field)


def unhex(text: str) -> bytes:
    require(re.fullmatch("[0-9a-f]{64}", text) is not None, f"{text!r:.70} is not a digest")
    return bytes.fromhex(text)


def root_of(leaves: Iterable[bytes]) -> bytes:
    """Returns the root of an RFC 6962 tree."""
    level = [sha256(b"\0", leaf) for leaf in leaves]
    if not level:
        return sha256()
    while len(level) > 1:
        alone = level[-1:] if len(level) % 2 else []
        pairs = zip(level[::2], level[1::2])
        level = [sha256(b"\1", *pair) for pair in pairs] + alone
    return level[0]


def as_written(value: Any) -> str:
    """Returns canonical JSON in which numbers are unchanged."""
    if isinstance(value, Written):
        return str(value)
    if isinstance(value, dict):
        members = (f"{json.dumps(name, ensure_ascii=False)}:{as_written(value[name])}" for name in sorted(value))
        return "{" + ",".join(members) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(as_written, value)) + "]"
    return json.dumps(value, ensure_ascii=False)


def integer(text: str) -> int:
    require(re.fullmatch("-?[0-9]{1,19}", text) is not None, f"{text!r:.40} is not an integer")
    return int(text)


def ppb(text: str) -> int:
    """Returns a decimal from 0 to 1 in parts per billion, with halves rounded upwards."""
    plain = re.fullmatch(r"(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]{1,3})?", text) is not None
    require(plain, f"{text!r:.40} is not a decimal")
    rounded = floor(Fraction(text) * ONE + Fraction(1, 2))
    require(rounded <= ONE, f"{text!r:.40} is more than 1")
    return rounded


def signed(jws: str, typ: str, jwk: dict[str, str], form: Any) -> Any:
    """Verifies a compact JWS, and returns its claims."""
    require(jws.count(".") == 2, f"a statement of type {typ} has not three parts")
    header, payload, signature = jws.split(".")
    key = key_of(jwk)
    named: dict[str, Any] = shaped(read_json(base64url(header)), {"alg": str, "typ": str, "kid": str}, "a header")
    require(named["alg"] in ("EdDSA", "Ed25519"), "a statement has another algorithm")
    require((named["typ"], named["kid"]) == (typ, key.kid), f"it is no {typ} by the key that is shown")
    key.verify(base64url(signature), f"{header}.{payload}".encode(), f"a signature of type {typ}")
    claims = read_json(base64url(payload), parse_int=Written, parse_float=Written)
    if isinstance(claims, dict) and isinstance(claims.get("aud"), list) and len(claims["aud"]) == 1:
        claims["aud"] = claims["aud"][0]
    return shaped(claims, form, typ)


def founding(data: bytes, cluster: str, genesis: dict[str, Any]) -> tuple[int, Committee]:
    """Verifies the file of a founding, and returns the epoch that it begins and its committee."""
    file = shaped(read_json(data), {"version": int, "statements": [str]}, "the founding")
    require(file["version"] == 1, "the founding has another version")
    keys = shaped(genesis.get("administrators"), [SIGNED_JWK], "administrators")
    administrators, said = {key_of(jwk).kid: jwk for jwk in keys}, {}
    for jws in file["statements"]:
        kid = shaped(read_json(base64url(jws.partition(".")[0])), {"kid": str, "*": None}, "a header")["kid"]
        require(kid in administrators and kid not in said, "the founding is signed by a stranger, or twice")
        said[kid] = signed(jws, "aegis-founding+jws", administrators[kid], FOUNDING)
    require(2 * len(said) > len(administrators), "too few administrators have signed the founding")
    claims, *others = said.values()
    require(all(other == claims for other in others), "the administrators have signed different foundings")
    require(claims["aud"] == cluster, "the founding is of another cluster")
    return number(claims["epoch"]), Committee(number(claims["since"]), claims["seats"])


class Cluster(NamedTuple):
    id: str
    registrar: dict[str, str]


def holder(cluster: Cluster, agent: str, key: dict[str, Any]) -> dict[str, Any]:
    """Checks that a key belongs to an agent, and returns the registrar's attestation."""
    jwk, typ = key["public_key"], "aegis-registration+jws"
    attested: dict[str, Any] = signed(key["attestation"], typ, cluster.registrar, REGISTRATION)
    proved = signed(key["proof"], typ, jwk, REGISTRATION)
    for claims in (attested, proved):
        bound = (claims["aud"], claims["agent_id"], key_of(claims["jwk"]).kid)
        is_theirs = bound == (cluster.id, agent, key_of(jwk).kid)
        require(is_theirs, f"the key is not shown to be that of {agent}")
        same = (claims["type"], claims["weight"]) == (attested["type"], attested["weight"])
        require(same, f"the proof of {agent} has another type or weight")
    return attested


def signed_act(cluster: Cluster, agent: str, act: dict[str, Any], at_ms: int) -> dict[str, Any]:
    """Checks that an agent has signed the `document` of an act in time, and returns the `statement`'s claims."""
    holder(cluster, agent, act["key"])
    order: dict[str, Any] = signed(act["statement"], "aegis-command+jws", act["key"]["public_key"], ORDER)
    said = (order["aud"], order["sub"], order["command"], order["digest"])
    require(said == (cluster.id, agent, "act", digest(act["document"])), f"{agent} has signed something else")
    at_s = at_ms // 1_000
    in_time = at_s - DAY_S + LEEWAY_S <= integer(order["iat"]) <= at_s + LEEWAY_S
    in_time &= integer(order.get("exp", str(at_s))) >= at_s - LEEWAY_S
    require(in_time, f"the act of {agent} was signed at another time")
    return order


def included(leaf: bytes, place: int, size: int, proof: list[bytes]) -> bytes:
    """The root to which an RFC 6962 inclusion proof leads from a leaf."""
    require(place < size, "the entry is beyond the signed tree")
    node, last, path = sha256(b"\0", leaf), size - 1, list(proof)
    while last:
        if place & 1 or place < last:
            require(bool(path), "the inclusion proof is too short")
            pair = (path.pop(0), node) if place & 1 else (node, path.pop(0))
            node = sha256(b"\1", *pair)
        place, last = place >> 1, last >> 1
    require(not path, "the inclusion proof is too long")
    return node


def checkpoint(note: str, cluster: Cluster, committees: list[Committee]) -> tuple[int, bytes]:
    """The size and the root of a tree that a quorum has signed."""
    text, gap, lines = note.rpartition("\n\n")
    require(bool(gap) and lines.endswith("\n"), "the checkpoint is no signed note")
    origin, size, root, *more = text.split("\n")
    require(origin == f"aegis/{cluster.id}", "the checkpoint has another origin")
    names = ["incarnation", "epoch", "ordinal", "chain"]
    require([line.partition(" ")[0] for line in more] == names, "the checkpoint has other lines")
    _, epoch, *_ = [line.partition(" ")[2] for line in more]
    unhex(more[3].partition(" ")[2])
    for line in more[:3]:
        number(line.partition(" ")[2])
    require(int(epoch) < len(committees), f"the committee of epoch {epoch} is not known")
    committee = committees[int(epoch)]
    keys = {f"{origin}/{seat['name']}": key_of(seat["public_key"]) for seat in committee.seats}
    signers = set()
    for line in lines[:-1].split("\n"):
        is_formed = re.fullmatch("\u2014 [^ +]+ [^ ]+", line) is not None
        require(is_formed, "a signature of the checkpoint has another form")
        _, name, written = line.split(" ")
        signature = base64_strict(written)
        raw = keys[name].raw if name in keys else b""
        if name in keys and signature[:4] == sha256(name.encode(), b"\n\1", raw)[:4]:
            keys[name].verify(signature[4:], f"{text}\n".encode(), f"the checkpoint's signature by {name}")
            signers.add(name)
    require(len(signers) >= committee.quorum, f"{len(signers)} seats have signed the checkpoint")
    return number(size), base64_strict(root)

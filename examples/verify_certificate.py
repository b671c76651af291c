#!/usr/bin/env python3
"""Verifies a decision's certificate offline. It needs only the package `cryptography`.

    verify_certificate.py CERTIFICATE GENESIS.json [CERTIFICATE OF A LATER COMMITTEE...]

This program was written from docs/certificates.md and docs/formats alone, and shares no code with Aegis. Get the
genesis document from somebody you trust: its SHA-256 is the cluster's id.
"""

import base64
import hashlib
import json
import sys
from functools import lru_cache
from typing import Any, NamedTuple, NoReturn

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

PAYLOAD_TYPE = "application/vnd.aegis.decision.v1+json"
IDENTITY = bytes([1]) + bytes(31)
P = 2**255 - 19
ORDER = 2**252 + 27742317777372353535851937790883648493

JWK = {"crv": str, "kty": str, "x": str}
# In signed texts, libraries add these members to keys.
SIGNED_JWK = JWK | {"alg?": str, "kid?": str, "use?": str}
SEAT = {"name": str, "public_key": JWK}
GENESIS = {"registrar": JWK, "committee": [{"seat": int} | SEAT], "*": None}
ENVELOPE = {"payload": str, "payloadType": str, "signatures": [{"keyid": str, "sig": str}]}
STATEMENT = {
    "version": str, "cluster": str, "incarnation": str, "ordinal": str, "index": str,
    "proposal": str, "proposal_digest": str, "round": str, "outcome": str, "closed_at": str,
    "final_after": str, "ballots_count": str, "ballots_root": str, "result": str, "evidence": str,
    "audit_entry": str, "audit_hash": str, "next_round?": str, "ruling?": str, "supersedes?": str,
    "objections?": str, "next_committee?": {"epoch": str, "seats": [SEAT]},
    "voting?": {"digest": str, "electorate_root": str, "electorate_size": str},
}  # fmt: skip
PAYLOAD = {"epoch": str, "sequence": str, "statement": STATEMENT, "view": str}


class Refused(Exception):
    """The proof is not valid."""


def refuse(why: str) -> NoReturn:
    raise Refused(why)


def require(holds: bool, why: str) -> None:
    if not holds:
        refuse(why)


def shaped(value: Any, form: Any, name: str) -> Any:
    """Checks a value against a form: a type, `[form]` for an array, or the members of an object. Members with a
    `?` are optional, and `*` allows others."""
    if isinstance(form, dict):
        require(isinstance(value, dict), f"{name} is not an object")
        known = {member.removesuffix("?") for member in form}
        for member in value:
            require(member in known or "*" in form, f"{name} has a member {member!r}")
        for member, inner in form.items():
            plain = member.removesuffix("?")
            if plain in value:
                shaped(value[plain], inner, plain)
            else:
                require(member != plain or member == "*", f"{name} has no {member}")
    elif isinstance(form, list):
        require(isinstance(value, list), f"{name} is not an array")
        for item in value:
            shaped(item, form[0], name)
    else:
        require(type(value) is form, f"{name} is {value!r:.40}, not a {form.__name__}")
    return value


def once(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    require(len({name for name, _ in pairs}) == len(pairs), "a member occurs twice")
    return dict(pairs)


def no_number(text: str) -> NoReturn:
    refuse(f"it has the JSON number {text:.40}, and numbers are strings here")


def read_json(data: bytes, **numbers: Any) -> Any:
    try:
        value = json.loads(data.decode(), object_pairs_hook=once, parse_constant=no_number, **numbers)
        # JSON can contain half of a surrogate pair, but a text cannot.
        json.dumps(value, ensure_ascii=False).encode()
        return value
    except ValueError as error:
        refuse(f"it is not JSON: {error}")
    except RecursionError:
        refuse("it is nested too deeply")


def as_canonical(value: Any) -> bytes:
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode()


def canonical(data: bytes, form: Any, name: str) -> Any:
    """Reads JSON that must be canonical (RFC 8785)."""
    value = read_json(data, parse_int=no_number, parse_float=no_number)
    again = "it was modified; use the original file"
    require(as_canonical(value) == data, f"{name} is not in its canonical form; {again}")
    return shaped(value, form, name)


def number(text: str, bits: int = 64) -> int:
    plain = text.isascii() and text.isdigit() and len(text) <= 40 and str(int(text)) == text
    require(plain and int(text) < 1 << bits, f"{text!r:.40} is not a number")
    return int(text)


def base64_strict(text: str) -> bytes:
    try:
        data = base64.b64decode(text, validate=True)
    except ValueError as error:
        refuse(f"it has no base64: {error}")
    require(base64.b64encode(data).decode() == text, "it has base64 in another spelling")
    return data


def base64url(text: str) -> bytes:
    """Without padding."""
    require("+" not in text and "/" not in text and "=" not in text, "it has no base64url")
    padded = text.replace("-", "+").replace("_", "/") + "=" * (-len(text) % 4)
    return base64_strict(padded)


class Key(NamedTuple):
    """A key with its RFC 7638 thumbprint."""

    kid: str
    raw: bytes
    public: Ed25519PublicKey

    def verify(self, signature: bytes, signed: bytes, what: str) -> None:
        require(not signature.startswith(IDENTITY), f"the point of {what} is the identity")
        try:
            self.public.verify(signature, signed)
        except InvalidSignature:
            refuse(f"{what} does not verify")


def plain_key(jwk: dict[str, str]) -> dict[str, str]:
    """Returns a key without the members that JOSE libraries add."""
    return {member: jwk[member] for member in JWK}


# Every certificate names the keys of the seats again.
@lru_cache(maxsize=1_024)
def has_prime_order(key: bytes) -> bool:
    """Whether a key is the canonical encoding of a point of prime order. Libraries accept other keys, and disagree
    about their signatures."""
    y = int.from_bytes(key, "little") % 2**255
    # Montgomery's ladder multiplies the point by the order. The product is the identity if z is 0.
    base_x, base_z = 1 + y, 1 - y
    x, z, next_x, next_z = 1, 0, base_x, base_z
    for bit in f"{ORDER:b}":
        if bit == "1":
            x, z, next_x, next_z = next_x, next_z, x, z
        one, other = (next_x - next_z) * (x + z) % P, (next_x + next_z) * (x - z) % P
        next_x, next_z = base_z * (one + other) ** 2 % P, base_x * (one - other) ** 2 % P
        a, b = (x + z) ** 2 % P, (x - z) ** 2 % P
        x, z = a * b % P, (a - b) * (a + 121665 * (a - b)) % P
        if bit == "1":
            x, z, next_x, next_z = next_x, next_z, x, z
    return 1 < y < P - 1 and z == 0


def key_of(jwk: dict[str, str]) -> Key:
    require((jwk["crv"], jwk["kty"]) == ("Ed25519", "OKP"), "a key is not for Ed25519")
    raw = base64url(jwk["x"])
    require(len(raw) == 32, "a key has not 32 bytes")
    require(has_prime_order(raw), "a key is not a point of prime order")
    digest = hashlib.sha256(as_canonical(plain_key(jwk))).digest()
    kid = base64.urlsafe_b64encode(digest).rstrip(b"=").decode()
    require(jwk.get("kid", kid) == kid, "a key has another kid than its thumbprint")
    return Key(kid, raw, Ed25519PublicKey.from_public_bytes(raw))


class Committee(NamedTuple):
    """The committee of an epoch. `since` is the first closing that it certifies."""

    since: int
    seats: list[dict[str, Any]]

    @property
    def faults(self) -> int:
        """The number of validators that may lie."""
        return (len(self.seats) - 1) // 3

    @property
    def quorum(self) -> int:
        return (len(self.seats) + self.faults) // 2 + 1


def verify(envelope: bytes, cluster: str, committees: list[Committee]) -> tuple[int, dict[str, Any]]:
    """Verifies a certificate, and returns its epoch and statement."""
    members = canonical(envelope, ENVELOPE, "the certificate")
    require(members["payloadType"] == PAYLOAD_TYPE, "the certificate has another payloadType")
    payload = base64_strict(members["payload"])
    agreed = canonical(payload, PAYLOAD, "the payload")
    statement = agreed["statement"]
    other = f"the decision is one of cluster {statement['cluster']}, and the genesis document that of {cluster}"
    require(statement["cluster"] == cluster, other)
    epoch = number(agreed["epoch"])
    number(agreed["view"])
    require(epoch < len(committees), f"the committee of epoch {epoch} is not known")
    committee = committees[epoch]
    require(bool(committee.seats), f"epoch {epoch} has no committee")
    seats = [key_of(seat["public_key"]) for seat in committee.seats]
    places = {key.kid: place for place, key in enumerate(seats)}

    signatures = members["signatures"]
    quorum = committee.quorum
    require(len(signatures) == quorum, f"there are {len(signatures)} signatures, and a quorum is {quorum}")
    signed = b"DSSEv1 %d %s %d " % (len(PAYLOAD_TYPE), PAYLOAD_TYPE.encode(), len(payload)) + payload
    last = -1
    for signature in signatures:
        place = places.get(signature["keyid"], -1)
        require(place > last, f"{signature['keyid']!r:.60} sits in no seat, or not in its place")
        last = place
        seats[place].verify(base64_strict(signature["sig"]), signed, f"the signature of seat {place}")

    ordinal = number(statement["ordinal"])
    require(statement["version"] == "1", "the statement has another version")
    require(agreed["sequence"] == statement["ordinal"], "it has another closing's sequence number")
    later = committees[epoch + 1].since if epoch + 1 < len(committees) else ordinal + 1
    require(committee.since <= ordinal < later, f"closing {ordinal} is not of epoch {epoch}")
    return epoch, statement


def first_committee(genesis: bytes) -> Committee:
    document = shaped(read_json(genesis), GENESIS, "the genesis document")
    require(bool(document["committee"]), "the genesis document names no committee")
    return Committee(1, document["committee"])


def advance(envelope: bytes, cluster: str, committees: list[Committee]) -> None:
    """Adds the committee that a certificate of the newest one decides."""
    epoch, decided = verify(envelope, cluster, committees)
    # Only the newest committee can decide the next one.
    require(epoch == len(committees) - 1, f"it is of epoch {epoch}, not of the newest")
    following = decided.get("next_committee", {"epoch": "none"})
    require(following["epoch"] == str(len(committees)), "it does not decide the next committee")
    require(bool(following["seats"]), "it decides a committee without seats")
    committees.append(Committee(int(decided["ordinal"]) + 1, following["seats"]))


def read(path: str) -> bytes:
    try:
        with open(path, "rb") as file:
            return file.read()
    except OSError as error:
        refuse(f"it cannot be read: {error.strerror}")


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    certificate, path, *later = sys.argv[1:]
    try:
        genesis = read(path)
        cluster = hashlib.sha256(genesis).hexdigest()
        committees = [first_committee(genesis)]
        for path in later:
            advance(read(path).removesuffix(b"\n"), cluster, committees)
        path = certificate
        _, statement = verify(read(path).removesuffix(b"\n"), cluster, committees)
    except Refused as error:
        sys.exit(f"not valid: {path}: {error}")
    print(json.dumps(statement, indent=2))


if __name__ == "__main__":
    main()

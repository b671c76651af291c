"""Keys, and the texts that they sign. docs/api.md of Aegis describes the formats."""

from __future__ import annotations

import base64
import hashlib
import json
import re
from decimal import Decimal
from functools import lru_cache
from typing import Any, Mapping

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

from .errors import BadKey, Invalid
from .ristretto import ORDER, P

# The bytes between the version and the 32 bytes of the private key in PKCS#8.
ED25519 = bytes.fromhex("300506032b657004220420")
# With the identity as its point R, a signature would be valid for every text.
IDENTITY = bytes([1]) + bytes(31)


def parse_json(text: str | bytes) -> Any:
    """Like `json.loads`, but a whole number with more digits than `int` takes becomes a `Decimal`."""
    return json.loads(text, parse_int=_whole_number)


def _whole_number(digits: str) -> int | Decimal:
    try:
        return int(digits)
    except ValueError:
        return Decimal(digits)


def canonical(value: Any) -> str:
    """Returns canonical JSON: names are sorted, and there is no white space. Fails for values that JSON cannot
    represent."""
    # This converts names that are numbers to texts, before the names are sorted.
    value = json.loads(json.dumps(value, allow_nan=False), object_pairs_hook=unique_members)
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def unique_members(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    members = dict(pairs)
    if len(members) < len(pairs):
        raise ValueError(f"two of these names are the same in JSON: {[name for name, _ in pairs]}")
    return members


def sha256(data: str | bytes) -> str:
    return hashlib.sha256(data.encode() if isinstance(data, str) else data).hexdigest()


def to_base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def from_base64url(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def thumbprint(jwk: Mapping[str, str]) -> str:
    """Returns the id of a key (RFC 7638)."""
    plain = canonical({member: jwk[member] for member in ("crv", "kty", "x")})
    return to_base64url(hashlib.sha256(plain.encode()).digest())


class Key:
    """A private key. `jwk` is its public key, and `kid` the id of the key."""

    def __init__(self, private: Ed25519PrivateKey) -> None:
        self._private = private
        x = to_base64url(private.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw))
        self.jwk = {"crv": "Ed25519", "kty": "OKP", "x": x}
        self.kid = thumbprint(self.jwk)

    @classmethod
    def generate(cls) -> Key:
        return cls(Ed25519PrivateKey.generate())

    @classmethod
    def from_pem(cls, text: str) -> Key:
        """Reads the text of a file that `aegis keygen` or `openssl genpkey -algorithm ed25519` has written."""
        found = re.search(r"-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\s]+)-----END", text)
        if found is None:
            raise BadKey("this is not PEM; pass the text of the file, not its name")
        label, data = found[1], base64.b64decode(found[2])
        if label != "PRIVATE KEY" or data[5:16] != ED25519:
            raise BadKey(f"this {label} is not a private Ed25519 key in PKCS#8 format; `aegis keygen` creates one")
        return cls(Ed25519PrivateKey.from_private_bytes(data[16:48]))

    def to_pem(self) -> str:
        """Returns the key as PEM. Only its owner may read a file with this text."""
        return self._private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()

    def sign(self, typ: str, claims: Mapping[str, Any]) -> str:
        """Returns a compact JWS of a type like `aegis-vote+jws`."""
        header = {"alg": "EdDSA", "typ": typ, "kid": self.kid}
        signed = ".".join(to_base64url(canonical(part).encode()) for part in (header, claims))
        return f"{signed}.{to_base64url(self._private.sign(signed.encode()))}"


@lru_cache(maxsize=256)
def _has_prime_order(key: bytes) -> bool:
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


def check(jwk: Mapping[str, str], signature: bytes, signed: bytes) -> None:
    """Checks a signature with a public key."""
    key = from_base64url(jwk["x"])
    try:
        if signature.startswith(IDENTITY) or not _has_prime_order(key):
            raise InvalidSignature
        Ed25519PublicKey.from_public_bytes(key).verify(signature, signed)
    except InvalidSignature:
        raise Invalid(f"a signature by the key {thumbprint(jwk)} is invalid") from None


def read_signed(jws: str, typ: str, jwk: Mapping[str, str]) -> dict[str, Any]:
    """Returns the claims of a compact JWS, after checking its type and its signature."""
    header, claims, signature = jws.split(".")
    if json.loads(from_base64url(header))["typ"] != typ:
        raise Invalid(f"a signed text does not have the type {typ}")
    check(jwk, from_base64url(signature), f"{header}.{claims}".encode())
    return json.loads(from_base64url(claims))


def hashed_number(value: int) -> bytes:
    """Encodes a number of a hashed record."""
    return value.to_bytes(8, "big")


def hashed_bytes(value: bytes) -> bytes:
    """Encodes a field of variable length of a hashed record."""
    return hashed_number(len(value)) + value


def voting_digest(document: str, terms: Mapping[str, Any]) -> str:
    """Returns the voting digest, which every ballot on this text and these terms contains."""
    number = hashed_number

    def text(value: str) -> bytes:
        return hashed_bytes(value.encode())

    parts = [text("aegis/voting/1"), bytes.fromhex(sha256(document))]
    parts += [text(terms[name]) for name in ("policy", "method", "threshold", "power")]
    parts += [number(terms["max_rounds"]), number(terms["critical"]), number(len(terms["options"]))]
    parts += [text(option["id"]) + number(option["cost"]) for option in terms["options"]]
    parts += [number(terms["budget"]), bytes.fromhex(terms["electorate_root"]), number(terms["deadline_ms"])]
    digest = sha256(b"".join(parts))
    if "joint_key" not in terms:
        return digest
    return sha256(text("aegis/voting/2") + bytes.fromhex(digest) + bytes.fromhex(terms["joint_key"]))

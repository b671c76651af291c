"""Verifies the committees that administrators have appointed. docs/formats/committees.md describes the files."""

from __future__ import annotations

from typing import Iterable

from .errors import Invalid
from .signing import from_base64url, parse_json, read_signed, sha256, thumbprint
from .verifying import MALFORMED, Committee


def founded_by(foundings: Iterable[str], genesis: str) -> dict[int, Committee]:
    """Verifies the texts of founding files, and returns their committees by epoch."""
    if isinstance(foundings, str):
        raise TypeError("`foundings` is a list of texts")
    founded: dict[int, Committee] = {}
    for text in foundings:
        try:
            founded.setdefault(*_verified(text, genesis))
        except MALFORMED as error:
            raise Invalid(f"this is no valid founding file or genesis document: {error!r}") from None
    return founded


def _verified(text: str, genesis: str) -> tuple[int, Committee]:
    file = parse_json(text.lstrip("\ufeff"))
    if file.keys() != {"version", "statements"} or file["version"] != 1:
        raise Invalid("this is no founding file of version 1")
    keys = {thumbprint(key): key for key in parse_json(genesis)["administrators"]}
    signers, said = set(), []
    for jws in file["statements"][:len(keys)]:
        kid = parse_json(from_base64url(jws.split(".")[0]))["kid"]
        if kid not in keys:
            raise Invalid(f"the founding is signed by {kid}, who is no administrator in the genesis document")
        signers.add(kid)
        said.append(read_signed(jws, "aegis-founding+jws", keys[kid]))
    if 2 * len(signers) <= len(keys) or any(claims != said[0] for claims in said):
        raise Invalid("more than half of the administrators must sign the same founding")
    claims = said[0]
    if claims["aud"] != sha256(genesis):
        raise Invalid(f"the founding belongs to cluster {claims['aud']}")
    seats = {thumbprint(seat["public_key"]) for seat in claims["seats"]}
    if not seats or len(seats - {*keys, thumbprint(parse_json(genesis)["registrar"])}) < len(claims["seats"]):
        raise Invalid("each seat of a founding must have a key of its own")
    return int(claims["epoch"]), Committee(int(claims["since"]), claims["seats"])

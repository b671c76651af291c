"""Verifies the joint key, the ballots and the decryption of a secret vote, as docs/secret-format.md describes
them. It shares no code with Aegis. The proofs are not yet reviewed."""

import hashlib
import re
from functools import lru_cache
from math import prod
from typing import Any, NamedTuple

from verify_certificate import Committee, key_of, number, require, shaped
from verify_ristretto import G, IDENTITY, ORDER, Point, add, combine, decode, encode, scalar, total
from verify_signed import Written, tagged, u64, unhex, written_field

SHARES = {"key": str, "threshold": Written, "public_shares": {"*": None}}
KEY_CERTIFICATE = {
    "id": {"cluster": str, "incarnation": Written, "epoch": Written, "number": Written, "committee": str},
    "record": SHARES, "confirmations": {"*": None},
}  # fmt: skip
PARTIAL_DECRYPTION = {"seat": Written, "points": [str], "proof": {"challenge": str, "response": str}}

# A ciphertext consists of the points A and B.
Ciphertext = tuple[Point, Point]


def listed(items: list[bytes]) -> bytes:
    joined = b"".join(items)
    return u64(len(joined)) + joined


def challenge(tag: str, *fields: bytes) -> int:
    record = written_field(tag) + b"".join(fields)
    return int.from_bytes(hashlib.sha512(record).digest(), "little") % ORDER


def by_seat(texts: dict[str, Any]) -> dict[int, str]:
    """Reads an object that has a text for each seat."""
    return {number(seat, 8): shaped(text, str, f"the value of seat {seat}") for seat, text in texts.items()}


class Shares(NamedTuple):
    """A joint key with the public shares of the seats."""

    key: bytes
    threshold: int
    public: dict[int, Point]

    def digest(self) -> bytes:
        shares = [bytes([seat]) + encode(self.public[seat]) for seat in sorted(self.public)]
        return tagged("aegis/joint-key/record/1", self.key, bytes([self.threshold]), *shares)


def read_shares(record: dict[str, Any], key: bytes) -> Shares:
    require(unhex(record["key"]) == key, "the shares belong to another joint key")
    public = {seat: decode(unhex(share)) for seat, share in by_seat(record["public_shares"]).items()}
    return Shares(key, number(record["threshold"], 8), public)


def check_key(certificate: dict[str, Any], key: bytes, cluster: str, committees: list[Committee]) -> None:
    """Checks that a committee of the cluster has confirmed the joint key."""
    named, shares = certificate["id"], read_shares(certificate["record"], key)
    require(named["cluster"] == cluster, "the joint key belongs to another cluster")
    incarnation, epoch, serial = (number(named[field]) for field in ("incarnation", "epoch", "number"))
    require(epoch < len(committees), f"the committee of epoch {epoch} is not known")
    committee = committees[epoch]
    seats = [key_of(seat["public_key"]) for seat in committee.seats]
    members = tagged("aegis/committee/1", epoch, listed([seat.raw for seat in seats]))
    require(named["committee"] == members.hex(), "the joint key belongs to another committee")
    require(shares.threshold == committee.quorum, "the threshold of the joint key is not a quorum")
    confirmations = by_seat(certificate["confirmations"])
    require(len(confirmations) >= committee.quorum, f"only {len(confirmations)} seats confirm the joint key")
    fields = (unhex(cluster), incarnation, epoch, serial, members, shares.digest())
    confirmed = tagged("aegis/joint-key/confirmation/1", *fields)
    for seat, signature in confirmations.items():
        what = f"the confirmation of seat {seat}"
        require(seat < len(seats), f"the committee has no seat {seat}")
        require(re.fullmatch("[0-9a-f]{128}", signature) is not None, f"{what} is not a signature")
        seats[seat].verify(bytes.fromhex(signature), confirmed, what)


def context_of(cluster: str, proposal: int, voting_digest: str, round_: int, voter: str, key: bytes) -> bytes:
    fields = (unhex(cluster), proposal, unhex(voting_digest), round_, voter, key)
    return tagged("aegis/secret-ballot/context/1", *fields)


class Ballot(NamedTuple):
    """An encrypted ballot, with the context and the rule that it must be valid for."""

    data: bytes
    context: bytes
    key: bytes
    options: int
    exactly_one: bool
    # The limit of choices, or 0 if there is none.
    limit: int
    # Whether an approval ballot has a last ciphertext for an abstention.
    proves_abstention: bool = False

    def sums(self) -> list[int]:
        """Returns the numbers of choices that the ballot proves to be among."""
        least = int(self.proves_abstention)
        return [1] if self.exactly_one else list(range(least, self.limit + 1)) if self.limit else []

    def words(self) -> list[bytes]:
        size = 32 * (5 * self.options + max(1, 2 * len(self.sums())))
        require(len(self.data) == size, f"an encrypted ballot has {len(self.data)} bytes, not {size}")
        return [self.data[start:start + 32] for start in range(0, size, 32)]

    def ciphertexts(self) -> list[Ciphertext]:
        points = [decode(word) for word in self.words()[:2 * self.options]]
        return list(zip(points[::2], points[1::2]))


def sum_of(ciphertexts: list[Ciphertext]) -> Ciphertext:
    return total(a for a, _ in ciphertexts), total(b for _, b in ciphertexts)


def sums_of(ballots: list[Ballot]) -> list[Ciphertext]:
    """Adds up the ballots, for each option."""
    return [sum_of(list(column)) for column in zip(*(ballot.ciphertexts() for ballot in ballots))]


# The bundles of one round, before and after the decryption, contain the same ballots.
@lru_cache(maxsize=4_096)
def is_proved(ballot: Ballot) -> bool:
    """Returns whether the ballot proves that it encrypts an allowed answer."""
    words, ciphertexts, key = ballot.words(), ballot.ciphertexts(), decode(ballot.key)
    c, *responses = map(scalar, words[2 * ballot.options:])
    points = []
    for place, (a, b) in enumerate(ciphertexts):
        c0, z0, z1 = responses[3 * place:3 * place + 3]
        c1 = c - c0
        points += [combine((z0, G), (-c0, a)), combine((z0, key), (-c0, b))]
        points += [combine((z1, G), (-c1, a)), combine((z1, key), (-c1, b), (c1, G))]
    if sums := ballot.sums():
        a, b = sum_of(ciphertexts + ciphertexts[-1:] * (ballot.limit - 1) * ballot.proves_abstention)
        written = responses[3 * ballot.options:-len(sums)]
        for j, cj, zj in zip(sums, [*written, c - sum(written)], responses[-len(sums):]):
            points += [combine((zj, G), (-cj, a)), combine((zj, key), (-cj, b), (cj * j, G))]
    rule = bytes([2 + ballot.proves_abstention, ballot.limit] if ballot.limit else [ballot.exactly_one])
    lists = listed(words[:2 * ballot.options]), listed([encode(point) for point in points])
    return c == challenge("aegis/secret-ballot/proof/1", ballot.context, rule, *lists)


def read_partial(partial: dict[str, Any], shares: Shares, sums: list[Ciphertext], context: bytes) -> list[Point]:
    """Verifies a seat's partial decryption, and returns its points."""
    seat, written = number(partial["seat"], 8), [unhex(point) for point in partial["points"]]
    require(seat in shares.public, f"seat {seat} has no share")
    require(len(written) == len(sums), f"seat {seat} decrypts another number of options")
    share, points = shares.public[seat], [decode(point) for point in written]
    c, z = (scalar(unhex(partial["proof"][field])) for field in ("challenge", "response"))
    pairs = [(G, share), *((a, d) for (a, _), d in zip(sums, points))]
    commitments = [encode(combine((z, base), (-c, product))) for base, product in pairs]
    lists = listed([encode(a) for a, _ in sums]), listed(written), listed(commitments)
    found = challenge("aegis/secret-ballot/partial-decryption/1", context, bytes([seat]), encode(share), *lists)
    require(c == found, f"the partial decryption of seat {seat} does not verify")
    return points


def decrypt(
    sums: list[Ciphertext], partials: list[dict[str, Any]], shares: Shares, context: bytes, voters: int
) -> list[int]:
    """Verifies the partial decryptions, and returns the votes of each option."""
    seats = [number(partial["seat"], 8) for partial in partials]
    require(len(set(seats)) == len(seats), "a seat has two partial decryptions")
    require(len(seats) >= shares.threshold, f"only {len(seats)} seats have decrypted")
    points = {seat: read_partial(partial, shares, sums, context) for seat, partial in zip(seats, partials)}
    lowest = sorted(seats)[:shares.threshold]
    factors = {s: prod((u + 1) * pow(u - s, -1, ORDER) for u in lowest if u != s) for s in lowest}
    joint = combine(*((factors[seat], shares.public[seat]) for seat in lowest))
    require(encode(joint) == shares.key, "the public shares do not add up to the joint key")
    plain = [
        add(b, combine(*((-factors[seat], points[seat][place]) for seat in lowest)))
        for place, (_, b) in enumerate(sums)
    ]
    return [logarithm(point, voters) for point in plain]


def logarithm(point: Point, most: int) -> int:
    """Returns the number v for which the point is v G."""
    wanted, multiple, votes = encode(point), IDENTITY, 0
    while encode(multiple) != wanted:
        require(votes < most, "an option has more votes than there are voters")
        multiple, votes = add(multiple, G), votes + 1
    return votes

"""Secret ballots, which only the committee can count together. docs/secret-format.md of Aegis describes the
format."""

from __future__ import annotations

import hashlib
import secrets
from functools import lru_cache, reduce
from typing import Any, Callable, Iterable, Literal, Mapping, NamedTuple, Sequence, TypeVar, Union

from .errors import Invalid
from .ristretto import GENERATOR, IDENTITY_POINT, ORDER, Multiplier, Point
from .signing import check, from_base64url, hashed_bytes, hashed_number, to_base64url
from .verifying import quorum_of

OPTIONS_MAX = 21
SEED_BYTES = 16
CODE_BYTES = 20

T = TypeVar("T")


class AtMost(NamedTuple):
    """The rule that a voter chooses any number of options up to a limit."""

    at_most: int


# How many options a voter may choose. With `exactly_one`, abstaining is an option too.
class SomeOrNone(NamedTuple):
    """The rule that a voter chooses from one option up to a limit, or only the last one, the abstention."""

    some_or_none: int


ChoiceRule = Union[Literal["exactly_one", "any"], AtMost, SomeOrNone]


class BallotContext(NamedTuple):
    """The voter and the vote that a ballot belongs to. It is invalid for all others.

    The digests and the joint key have 64 hexadecimal digits.
    """

    cluster: str
    proposal: int
    voting_digest: str
    round: int
    voter: str
    key: str

    def digest(self) -> bytes:
        """Returns the digest that the proof of the ballot covers."""
        parts = [
            hashed_bytes(b"aegis/secret-ballot/context/1"), bytes.fromhex(self.cluster),
            hashed_number(self.proposal), bytes.fromhex(self.voting_digest), hashed_number(self.round),
            hashed_bytes(self.voter.encode()), bytes.fromhex(self.key),
        ]  # fmt: skip
        return hashlib.sha256(b"".join(parts)).digest()


class EncryptedAnswer(NamedTuple):
    """An encrypted ballot in base64url, and the code by which its voter recognises it."""

    encrypted: str
    code: str


def check_joint_key(
    certificate: Mapping[str, Any], key: str, cluster: str, seats: Sequence[Mapping[str, Any]]
) -> None:
    """Checks that a quorum of these seats has confirmed the joint key of a secret vote."""
    key_id, record = certificate["id"], certificate["record"]
    shares = sorted((int(seat), bytes.fromhex(share)) for seat, share in record["public_shares"].items())
    record_parts = [
        hashed_bytes(b"aegis/joint-key/record/1"), bytes.fromhex(record["key"]), bytes([record["threshold"]]),
        *(bytes([seat]) + share for seat, share in shares),
    ]  # fmt: skip
    keys = b"".join(from_base64url(seat["public_key"]["x"]) for seat in seats)
    committee_parts = [hashed_bytes(b"aegis/committee/1"), hashed_number(key_id["epoch"]), hashed_bytes(keys)]
    committee = hashlib.sha256(b"".join(committee_parts)).digest()
    parts = [
        hashed_bytes(b"aegis/joint-key/confirmation/1"), bytes.fromhex(key_id["cluster"]),
        *(hashed_number(key_id[name]) for name in ("incarnation", "epoch", "number")), committee,
        hashlib.sha256(b"".join(record_parts)).digest(),
    ]  # fmt: skip
    signed = hashlib.sha256(b"".join(parts)).digest()
    quorum = quorum_of(seats)
    signatures = [certificate["confirmations"].get(str(seat)) for seat in range(len(seats))]
    signers = [(seat["public_key"], signature) for seat, signature in zip(seats, signatures) if signature]
    found = (key_id["cluster"], key_id.get("committee"), record["key"], record["threshold"])
    if found != (cluster, committee.hex(), key, quorum) or len(signers) < quorum:
        raise Invalid("the key of this secret vote was not confirmed by a quorum of the committee")
    for public_key, signature in signers:
        check(public_key, bytes.fromhex(signature), signed)


def encrypt_answer(
    claims: Mapping[str, Any], terms: Mapping[str, Any], voter: str, answer: Iterable[Any],
    limit: int | None = None,
) -> EncryptedAnswer:  # fmt: skip
    """Encrypts an answer to a secret vote, with a new seed.

    The options follow from the terms, and `limit` is the setting `choose` of the document. The digest in the
    claims covers both, so a node cannot exchange them.
    """
    options = [option["id"] for option in terms["options"]]
    rule: ChoiceRule = "exactly_one"
    if terms.get("proves_abstentions"):
        rule = SomeOrNone(limit or len(options))
    elif terms["method"] == "approval":
        rule = AtMost(limit) if limit else "any"
    if rule == "exactly_one" or isinstance(rule, SomeOrNone):
        options += ["abstain"] if options else ["for", "against", "abstain"]
    chosen = [answer] if isinstance(answer, str) else list(answer)
    if chosen in ([], ["abstain"]):
        # Without a ciphertext for an abstention, a ballot abstains by approving nothing.
        chosen = [option for option in options if option == "abstain"]
    synonyms = {"approve": "for", "reject": "against"}
    chosen = [option if option in options else synonyms.get(str(option), option) for option in chosen]
    for option in chosen:
        if option not in options:
            raise ValueError(f"{option!r} is no option of this vote; the options are: {', '.join(options)}")
    proposal = int(claims["proposal"].removeprefix("prop_"))
    context = BallotContext(claims["aud"], proposal, claims["digest"], claims["round"], voter, terms["joint_key"])
    choices = [option in chosen for option in options]
    ballot = encrypt_ballot(context, rule, choices, secrets.token_bytes(SEED_BYTES))
    return EncryptedAnswer(to_base64url(ballot), ballot_code(ballot))


class _Option(NamedTuple):
    """The secret numbers behind a ciphertext and its proof."""

    chosen: bool
    blinding: int
    nonce: int
    challenge: int
    response: int


def encrypt_ballot(context: BallotContext, rule: ChoiceRule, choices: Sequence[bool], seed: bytes) -> bytes:
    """Encrypts the choices of a voter: one for each option, in the order of the options.

    Use each seed once and keep it secret, since whoever knows it can read the ballot.
    """
    record = [hashed_bytes(b"aegis/secret-ballot/seed/1"), context.digest(), hashed_bytes(seed)]
    scalars = (_challenge([*record, bytes([number])]) for number in range(256))
    return encrypt_with_scalars(context, rule, choices, scalars.__next__)


def ballot_code(ballot: bytes) -> str:
    """Returns the code of an encrypted ballot: ten groups of four hexadecimal digits."""
    return hashlib.sha256(ballot).digest()[:CODE_BYTES].hex("-", 2)


def encrypt_with_scalars(
    context: BallotContext, rule: ChoiceRule, choices: Sequence[bool], random: Callable[[], int]
) -> bytes:
    """Encrypts like `encrypt_ballot`, with the scalars that `random` returns."""
    _check_choices(rule, choices)
    g, k = _generator(), Multiplier(_read_key(context.key))
    options = [_Option(chosen, random(), random(), random(), random()) for chosen in choices]
    count, blindings = sum(_summands(rule, choices)), sum(it.blinding for it in _summands(rule, options))
    # The statements about the sum are all simulated at first. The true one has the challenge 0 then.
    sums: dict[int, tuple[int, int]] = {}
    for number in _allowed_sums(rule):
        drawn = 0 if rule == "exactly_one" else random()
        sums[number] = (0 if number == count else drawn, random())

    def simulate(error: int, blinding: int, challenge: int, response: int) -> list[Point]:
        scalar = response - challenge * blinding
        return [g.times(scalar), k.times(scalar).plus(g.times(challenge * error))]

    ciphertexts: list[Point] = []
    commitments: list[Point] = []
    for chosen, blinding, nonce, simulated_challenge, simulated_response in options:
        data = k.times(blinding)
        ciphertexts += [g.times(blinding), data.plus(GENERATOR) if chosen else data]
        proved = [g.times(nonce), k.times(nonce)]
        # The proof of the false statement is simulated: its challenge and its response were chosen first.
        simulated = simulate(-1 if chosen else 1, blinding, simulated_challenge, simulated_response)
        commitments += simulated + proved if chosen else proved + simulated
    for number, (part, response) in sums.items():
        commitments += simulate(number - count, blindings, part, response)

    encoded = _encode(ciphertexts)
    challenge = _ballot_challenge(context, rule, encoded, commitments)
    scalars = [challenge]
    for chosen, blinding, nonce, simulated_challenge, simulated_response in options:
        rest = challenge - simulated_challenge
        response = nonce + rest * blinding
        scalars += (
            [simulated_challenge, simulated_response, response] if chosen else [rest, response, simulated_response]
        )
    if sums:
        rest = challenge - sum(part for part, _ in sums.values())
        sums[count] = (rest, sums[count][1] + rest * blindings)
        parts, responses = zip(*sums.values())
        scalars += [*parts[:-1], *responses]
    return encoded + b"".join((scalar % ORDER).to_bytes(32, "little") for scalar in scalars)


def _check_choices(rule: ChoiceRule, choices: Sequence[bool]) -> None:
    count = sum(choices)
    if not 1 <= len(choices) <= OPTIONS_MAX:
        raise ValueError(f"a ballot has 1 to {OPTIONS_MAX} options, not {len(choices)}")
    if rule == "exactly_one" and count != 1:
        raise ValueError(f"exactly one option must be chosen, not {count}")
    if isinstance(rule, SomeOrNone) and (count == 0 or (count > 1 and choices[-1])):
        raise ValueError("choose either options or the abstention")
    limit = len(choices) if isinstance(rule, str) else rule[0]
    if not isinstance(limit, int) or limit > len(choices):
        raise ValueError(f"the limit of choices is {limit!r}, but the number of options is {len(choices)}")
    if count > limit:
        raise ValueError(f"choose at most {limit} of the options, not {count}")


def _allowed_sums(rule: ChoiceRule) -> Sequence[int]:
    """The sums that the proof of the sum allows. With `any`, a ballot has no such proof."""
    if isinstance(rule, AtMost):
        return range(rule.at_most + 1)
    if isinstance(rule, SomeOrNone):
        return range(1, rule.some_or_none + 1)
    return [1] if rule == "exactly_one" else []


def _summands(rule: ChoiceRule, items: Sequence[T]) -> list[T]:
    """What the proof of the sum adds up. An abstention counts as often as the limit."""
    return [*items, *[items[-1]] * (rule.some_or_none - 1 if isinstance(rule, SomeOrNone) else 0)]


def verify_ballot(ballot: bytes, context: BallotContext, rule: ChoiceRule, options: int) -> None:
    """Checks that an encrypted ballot was made for this context, and that its choices follow the rule."""
    sums = _allowed_sums(rule)
    length = 32 * (5 * options + (2 * len(sums) or 1))
    if not 1 <= options <= OPTIONS_MAX or len(ballot) != length:
        raise Invalid(f"the encrypted ballot has {len(ballot)} bytes, which is wrong for {options} options")
    fields = [ballot[start:start + 32] for start in range(0, length, 32)]
    end = 2 * options
    points = [_read_point(field) for field in fields[:end]]
    pads, data = points[::2], points[1::2]
    scalars = map(_read_scalar, fields[end:])
    challenge = next(scalars)
    g, k = _generator(), Multiplier(_read_key(context.key))

    def recompute(pad: Point, data: Point, numbers: Sequence[int]) -> Iterable[Point]:
        """Takes the next scalars, which prove that a ciphertext encrypts one of `numbers`."""
        written = [next(scalars) for _ in numbers[1:]]
        for number, part in zip(numbers, [*written, challenge - sum(written)]):
            response = next(scalars)
            yield g.times(response).minus(pad.times(part))
            yield k.times(response).minus(data.minus(g.times(number)).times(part))

    commitments = [point for ciphertext in zip(pads, data) for point in recompute(*ciphertext, (0, 1))]
    commitments += recompute(_sum(_summands(rule, pads)), _sum(_summands(rule, data)), sums)
    if _ballot_challenge(context, rule, b"".join(fields[:end]), commitments) != challenge:
        raise Invalid("the proof of the encrypted ballot is not valid for this voter and vote")


def _sum(points: Iterable[Point]) -> Point:
    return reduce(Point.plus, points, IDENTITY_POINT)


@lru_cache(maxsize=None)
def _generator() -> Multiplier:
    return Multiplier(GENERATOR)


def _read_point(data: bytes) -> Point:
    point = Point.from_bytes(data)
    if point is None:
        raise Invalid(f"{data.hex()} is not a point of ristretto255")
    return point


def _read_key(key: str) -> Point:
    if key == IDENTITY_POINT.to_bytes().hex():
        raise Invalid("the joint key is the identity point, with which everybody could read the ballot")
    return _read_point(bytes.fromhex(key))


def _read_scalar(data: bytes) -> int:
    scalar = int.from_bytes(data, "little")
    if len(data) != 32 or scalar >= ORDER:
        raise Invalid(f"{data.hex()} is not a scalar of ristretto255")
    return scalar


def _encode(points: Iterable[Point]) -> bytes:
    return b"".join(point.to_bytes() for point in points)


def _ballot_challenge(
    context: BallotContext, rule: ChoiceRule, ciphertexts: bytes, commitments: Iterable[Point]
) -> int:
    """Returns the challenge of a ballot's proof: a hash of everything that the proof is about."""
    if isinstance(rule, str):
        code = [int(rule == "exactly_one")]
    else:
        code = [2 if isinstance(rule, AtMost) else 3, rule[0]]
    hashed = [
        hashed_bytes(b"aegis/secret-ballot/proof/1"), context.digest(), bytes(code),
        hashed_bytes(ciphertexts), hashed_bytes(_encode(commitments)),
    ]  # fmt: skip
    return _challenge(hashed)


def _challenge(parts: Iterable[bytes]) -> int:
    return int.from_bytes(hashlib.sha512(b"".join(parts)).digest(), "little") % ORDER

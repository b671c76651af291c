"""The group ristretto255 of RFC 9496. It shares no code with Aegis.

The running time depends on the numbers, so use it only to verify public data.
"""

from functools import lru_cache, reduce
from typing import Iterable

from verify_certificate import require

P = 2**255 - 19
ORDER = 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, -1, P) % P
SQRT_M1 = pow(2, (P - 1) // 4, P)

# A point has the extended coordinates x, y, z and t. Compare points by their encodings, which are unique.
Point = tuple[int, int, int, int]
IDENTITY = (0, 1, 1, 0)


def absolute(value: int) -> int:
    """Returns the even one of a field element and its negative."""
    value %= P
    return P - value if value & 1 else value


def inverse_root(value: int) -> tuple[bool, int]:
    """Returns whether 1 / value is a square, and its root if it is."""
    root = pow(value, 3, P) * pow(value, 7 * (P - 5) // 8, P) % P
    check = value * root * root % P
    return check in (1, P - 1), absolute(root if check == 1 else root * SQRT_M1)


INVSQRT_A_MINUS_D = inverse_root(-1 - D)[1]


def decode(data: bytes) -> Point:
    s = int.from_bytes(data, "little")
    require(len(data) == 32 and s < P and s % 2 == 0, f"{data.hex():.70} is not a point")
    u1, u2 = (1 - s * s) % P, (1 + s * s) % P
    v = (-D * u1 * u1 - u2 * u2) % P
    is_square, root = inverse_root(v * u2 * u2 % P)
    x = absolute(2 * s * root * u2)
    y = u1 * root * root * u2 * v % P
    t = x * y % P
    require(is_square and t % 2 == 0 and y != 0, f"{data.hex()} is not a point")
    return x, y, 1, t


def encode(point: Point) -> bytes:
    x, y, z, t = point
    u1, u2 = (z + y) * (z - y) % P, x * y % P
    _, root = inverse_root(u1 * u2 * u2 % P)
    first, second = root * u1 % P, root * u2 % P
    z_inverse = first * second * t % P
    if t * z_inverse % P & 1:
        x, y, second = y * SQRT_M1, x * SQRT_M1, first * INVSQRT_A_MINUS_D
    if x * z_inverse % P & 1:
        y = -y
    return absolute(second * (z - y)).to_bytes(32, "little")


def scalar(data: bytes) -> int:
    value = int.from_bytes(data, "little")
    require(len(data) == 32 and value < ORDER, f"{data.hex():.70} is not a scalar")
    return value


G = decode(bytes.fromhex("e2f2ae0a6abc4e71a884a961c500515f58e30b6aa582dd8db6a65945e08d2d76"))


def add(one: Point, other: Point) -> Point:
    (x1, y1, z1, t1), (x2, y2, z2, t2) = one, other
    a, b = (y1 - x1) * (y2 - x2) % P, (y1 + x1) * (y2 + x2) % P
    c, d = t1 * t2 % P * 2 * D % P, 2 * z1 * z2 % P
    e, f, g, h = b - a, d - c, d + c, b + a
    return e * f % P, g * h % P, f * g % P, e * h % P


def double(point: Point) -> Point:
    x, y, z, _ = point
    a, b = x * x % P, y * y % P
    e, g, h = 2 * x * y % P, b - a, a + b
    f = (2 * z * z - g) % P
    return e * f % P, g * h % P, f * g % P, e * h % P


def total(points: Iterable[Point]) -> Point:
    return reduce(add, points, IDENTITY)


@lru_cache(maxsize=64)
def table(point: Point) -> list[Point]:
    """Returns the point times 1, 16, 256 and so on. The cache keeps the tables of G and of the joint key."""
    multiples = [point]
    for _ in range(63):
        multiples.append(double(double(double(double(multiples[-1])))))
    return multiples


def combine(*products: tuple[int, Point]) -> Point:
    """Returns the sum of several points, each multiplied by a scalar. This is Yao's method: it first adds up the
    table entries that belong to the same hexadecimal digit."""
    by_digit: list[list[Point]] = [[] for _ in range(16)]
    for factor, point in products:
        factor %= ORDER
        for place, multiple in enumerate(table(point)):
            by_digit[factor >> 4 * place & 15].append(multiple)
    result = running = IDENTITY
    for multiples in reversed(by_digit[1:]):
        running = reduce(add, multiples, running)
        result = add(result, running)
    return result

"""Waits with requests that a node answers as soon as it has news (long polling)."""

from __future__ import annotations

import asyncio
import time
from concurrent.futures import Future
from threading import BoundedSemaphore, Thread
from typing import Callable, Generic, Iterator, NamedTuple, TypeVar

T = TypeVar("T")

# The time between requests that a node answers at once doubles from the first value to the second.
FIRST_PAUSE_S, PAUSE_MAX_S = 0.02, 0.5
# So many tasks can each hold a thread with a long poll. Further tasks ask again, with longer pauses.
_THREADS, TASK_PAUSE_MAX_S = BoundedSemaphore(16), 5.0


class Wait(Generic[T]):
    """`attempt` gets the seconds for which a node may delay its answer, at most `news_s`. It returns nothing
    if there is no news. After `within_s`, the error from `late` is raised."""

    def __init__(
        self, attempt: Callable[[int], T | None], within_s: float, news_s: int, late: Callable[[], Exception]
    ) -> None:  # fmt: skip
        self._attempt, self._end, self._news_s, self._late = attempt, time.monotonic() + within_s, news_s, late

    def result(self) -> T:
        for turn in self._turns(PAUSE_MAX_S):
            time.sleep(turn.pause_s)
            if found := self._attempt(turn.wait_s):
                return found
        raise self._late()

    async def awaited(self) -> T:
        for turn in self._turns(TASK_PAUSE_MAX_S):
            await asyncio.sleep(turn.pause_s)
            if _THREADS.acquire(blocking=False):
                found = await in_own_thread(lambda: self._attempt(turn.wait_s), _THREADS.release)
            else:
                found = await asyncio.to_thread(self._attempt, 0)
            if found:
                return found
        raise self._late()

    def _turns(self, pause_max_s: float) -> Iterator[Turn]:
        due, interval_s = time.monotonic(), 0.0
        while True:
            yield Turn(max(0, due - time.monotonic()), int(max(0, min(self._news_s, self._end - due))))
            if (now := time.monotonic()) >= self._end:
                return
            was_held = 0 < self._news_s <= now - due
            interval_s = 0 if was_held else min(max(2 * interval_s, FIRST_PAUSE_S), pause_max_s)
            due = min(max(now, due + interval_s), self._end)


class Turn(NamedTuple):
    pause_s: float
    wait_s: int


async def in_own_thread(step: Callable[[], T], then: Callable[[], None] = lambda: None) -> T:
    """A request that waits for news must neither fill the loop's pool of threads nor delay the program's end."""
    done: Future[T] = Future()
    done.set_running_or_notify_cancel()

    def run() -> None:
        try:
            done.set_result(step())
        except Exception as error:
            done.set_exception(error)
        finally:
            then()

    Thread(target=run, daemon=True).start()
    return await asyncio.wrap_future(done)

"""Timeouts, cancellation, threads and callback lists."""

from __future__ import annotations

import concurrent.futures
import contextlib
import math
import threading
import time
from typing import Any, Callable, List, Optional, TypeVar

from .errors import CancelledError

_REQUEST_TIMEOUT = 10.0  # longest wait for one server
_RESPONSE_GRACE = 2.0  # time for the server's verdict after a lock timeout has elapsed
_CLEANUP_TIMEOUT = 1.0  # for best-effort requests that only save other clients a wait
_CANCEL_LATENCY = 0.1  # blocking operations check for cancellation this often

_T = TypeVar("_T")
_Cancelled = Callable[[], bool]


def _never() -> bool:
    return False


def _cancelled_by(event: Optional[threading.Event]) -> _Cancelled:
    return event.is_set if event else _never


class _Deadline:
    """Makes an operation cancellable, and ends it after `timeout` without progress, or at `until`."""

    def __init__(self, timeout: float, cancelled: _Cancelled, until: float = math.inf) -> None:
        self._timeout = timeout
        self._cancelled = cancelled
        self._until = until
        self.on_progress()

    def on_progress(self) -> None:
        self._end = min(time.monotonic() + self._timeout, self._until)

    def slice(self) -> float:
        """Returns how long the next step may block. Raises if the operation must stop."""
        if self._cancelled():
            raise CancelledError("the call was cancelled, or the client was closed")
        left = self._end - time.monotonic()
        if left <= 0:
            raise TimeoutError(f"no response within {self._timeout:.1f} s")
        return min(left, _CANCEL_LATENCY)

    def wait(self, event: threading.Event) -> None:
        while not event.is_set():
            event.wait(self.slice())


def _sleep(seconds: float, cancelled: _Cancelled) -> None:
    with contextlib.suppress(TimeoutError):
        _Deadline(seconds, cancelled).wait(threading.Event())


def _start(name: str, target: Callable[[], Any]) -> threading.Thread:
    thread = threading.Thread(target=target, name="latchkey " + name, daemon=True)
    thread.start()
    return thread


def _submit(name: str, work: Callable[[], _T]) -> concurrent.futures.Future[_T]:
    """Runs the work on a dedicated thread. A shared pool could be exhausted by lock waits."""
    future: concurrent.futures.Future[_T] = concurrent.futures.Future()
    future.set_running_or_notify_cancel()

    def run() -> None:
        try:
            future.set_result(work())
        except BaseException as e:
            future.set_exception(e)

    _start(name, run)
    return future


def _remover(items: List[_T], item: _T) -> Callable[[], None]:
    once = [item]

    def remove() -> None:
        with contextlib.suppress(IndexError):
            items.remove(once.pop())

    return remove

"""Recognizes code that waits for a lock which it holds itself."""

from __future__ import annotations

import asyncio
import contextvars
import threading
import time
from typing import Callable, Hashable, NamedTuple, Tuple

_PATIENCE = 10.0  # as in the Java client


class _Hold(NamedTuple):
    lock: Hashable
    client: object
    shared: bool
    valid: Callable[[], bool]
    owner: object = None  # the thread or task
    in_block: bool = False  # whether it ends only with the owner's `with` block


_holds: contextvars.ContextVar[Tuple[_Hold, ...]] = contextvars.ContextVar("latchkey holds", default=())
#: The task for which a thread of the asyncio API works.
_served_task: contextvars.ContextVar[object] = contextvars.ContextVar("latchkey task", default=None)


def _caller() -> object:
    try:
        return _served_task.get() or asyncio.current_task() or threading.current_thread()
    except RuntimeError:  # no event loop is running
        return threading.current_thread()


def _record(hold: _Hold, in_block: bool) -> None:
    others = (each for each in _holds.get() if each.valid() and each.valid != hold.valid)
    _holds.set((*others, hold._replace(owner=_caller(), in_block=in_block)))


class _DeadlockCheck:
    """The caller's holds of a lock that it requests, including those of the code that started it."""

    def __init__(self, lock: Hashable) -> None:
        self._holds = [hold for hold in _holds.get() if hold.lock == lock]
        self._caller = _caller()
        self._due = time.monotonic() + _PATIENCE

    def is_certain(self, client: object, shared: bool) -> bool:
        return any(
            hold.in_block and hold.owner is self._caller and hold.client is client and hold.valid()
            for hold in self._holds
            if not (shared and hold.shared)
        )

    def is_evident(self) -> bool:
        """Takes time, because the caller may have passed its lease on, or may run in the background of the holder."""
        if not self._holds or time.monotonic() < self._due:
            return False
        awaited = getattr(self._caller, "_callbacks", True)  # asyncio has no public way to see a task's waiters
        return any(hold.valid() and (awaited or hold.owner is self._caller) for hold in self._holds)

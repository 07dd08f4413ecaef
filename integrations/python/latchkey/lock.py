"""Distributed locks."""

from __future__ import annotations

import math
import threading
from typing import Any, Optional, Type

from .arguments import _check_segments, _seconds
from .concurrency import _cancelled_by
from .connection import _Connection
from .errors import LockTimeoutError
from .lease import Lease, _acquire


class Lock:
    """A fair distributed lock that is granted in FIFO order. Not reentrant.

    `with lock as lease` acquires and releases it, and raises LeaseLostError at the end if the lock was lost.
    Acquiring it inside one's own hold raises RuntimeError: immediately in a `with` block, and otherwise after 10 s.
    """

    def __init__(
        self, client: _Connection, name: str, timeout: Optional[float] = None, shared: bool = False, min_hold: float = 0
    ) -> None:
        _check_segments(name, name)
        self.name = name
        self._client = client
        self._timeout = _seconds("timeout", timeout)
        if not isinstance(min_hold, (int, float)) or not 0 <= min_hold < math.inf:
            raise ValueError(f"min_hold must be a finite, non-negative number of seconds, but is {min_hold}")
        self._options = {"shared": shared, "minHoldMs": math.ceil(1000 * min_hold)}
        self._entered = threading.local()

    def acquire(self, timeout: Optional[float] = None, *, cancel: Optional[threading.Event] = None) -> Lease:
        """Blocks until the lock is granted.

        Raises LockTimeoutError after `timeout`, CancelledError once `cancel` is set, and UnavailableError if no server
        responds within `timeout` or the client's `retry_timeout`. An unresponsive server can add 3 s to the timeout,
        which lasts at least until the session is open (2.5 s at most).
        """
        wait = self._timeout if timeout is None else timeout
        lease = self._acquire(wait, cancel, is_try=False)
        if lease is None:
            raise LockTimeoutError(f"{self.name} was not acquired within {wait} s; it is still held", 0, "held")
        return lease

    def try_acquire(self, wait: float = 0, *, cancel: Optional[threading.Event] = None) -> Optional[Lease]:
        """Like acquire, but returns None if the lock is still held after `wait` seconds."""
        return self._acquire(wait, cancel, is_try=True)

    def _acquire(self, wait: float, cancel: Optional[threading.Event], is_try: bool) -> Optional[Lease]:
        path, wait = "locks/acquire?lock=", _seconds("the timeout", wait)
        return _acquire(self._client, Lease, self.name, path, self._options, wait, _cancelled_by(cancel), is_try)

    def __enter__(self) -> Lease:
        lease = self.acquire().__enter__()
        vars(self._entered).setdefault("leases", []).append(lease)
        return lease

    def __exit__(self, failure: Optional[Type[BaseException]], *_: Any) -> None:
        self._entered.leases.pop()._release_after_block(failure is not None)

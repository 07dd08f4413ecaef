"""Distributed locks."""

from __future__ import annotations

import math
import threading
from typing import TYPE_CHECKING, Any, Iterable, Optional, Type

from .arguments import _check_segments, _seconds
from .concurrency import _cancelled_by
from .errors import LockTimeoutError
from .lease import Lease, _acquire

if TYPE_CHECKING:
    from .client import Client


class Lock:
    """A fair distributed lock that is granted in FIFO order. Not reentrant.

    `with lock as lease` acquires and releases it, and raises LeaseLostError at the end if the lock was lost.
    Nesting `with` on the same object in one thread raises RuntimeError.
    """

    def __init__(
        self, client: Client, name: str, timeout: Optional[float] = None, shared: bool = False, min_hold: float = 0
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
        lease = self.try_acquire(wait, cancel=cancel)
        if lease is None:
            raise LockTimeoutError(f"{self.name} was not acquired within {wait} s; another client holds it", 0, "held")
        return lease

    def try_acquire(self, wait: float = 0, *, cancel: Optional[threading.Event] = None) -> Optional[Lease]:
        """Like acquire, but returns None if another client still holds the lock after `wait` seconds."""
        path, wait = "locks/acquire?lock=", _seconds("the timeout", wait)
        return _acquire(self._client, Lease, self.name, path, self._options, wait, _cancelled_by(cancel))

    def _require_not_held(self, entered: Iterable[Lease], holder: str) -> None:
        if any(lease.valid() for lease in entered):
            raise RuntimeError(f"this {holder} already holds {self.name}; locks are not reentrant, so reuse the lease")

    def __enter__(self) -> Lease:
        self._require_not_held(getattr(self._entered, "leases", []), "thread")
        lease = self.acquire()
        vars(self._entered).setdefault("leases", []).append(lease)
        return lease

    def __exit__(self, failure: Optional[Type[BaseException]], *_: Any) -> None:
        self._entered.leases.pop()._release_after_block(failure is not None)

"""Leader elections."""

from __future__ import annotations

import threading
import time
from typing import Callable, NamedTuple, Optional
from urllib.parse import urlencode

from .arguments import _check_segments, _seconds
from .concurrency import _T, _Cancelled, _cancelled_by, _never, _sleep
from .connection import _Connection
from .errors import LatchkeyError, LockTimeoutError, UnavailableError, _log, _raise_if_scope_is_missing
from .lease import Lease, _acquire
from .transport import _Request

_REJOIN_PAUSE = 1.0  # doubles with each failure in a row
_REJOIN_PAUSE_MAX = 30.0


class Leader(NamedTuple):
    """The instance name and epoch of a leader."""

    owner: str
    epoch: int


class Leadership(Lease):
    """One term as leader."""

    @property
    def epoch(self) -> int:
        """The fencing token of this term. Every later term in the same election has a greater one."""
        return self.token

    def resign(self) -> None:
        """Resigns leadership, like Lease.release."""
        self.release()


class _Rejoining:
    """The pauses of a candidate whose terms fail."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._pause = 0.0
        self._since = time.monotonic()

    def pause_after(self, error: Exception) -> float:
        in_a_row = self._pause and time.monotonic() - self._since < _REJOIN_PAUSE_MAX
        self._pause = min(2 * self._pause, _REJOIN_PAUSE_MAX) if in_a_row else _REJOIN_PAUSE
        self._since = time.monotonic() + self._pause
        _log.error("%s: rejoining the election in %.0f s", self._name, self._pause, exc_info=error)
        return self._pause


class Election:
    """A leader election. Candidates become the leader in FIFO order."""

    def __init__(self, client: _Connection, name: str) -> None:
        _check_segments(name, name)
        self.name = name
        self._client = client

    def lead(self, work: Callable[[Leadership], _T], *, cancel: Optional[threading.Event] = None) -> _T:
        """Runs the work as the leader, resigns, and returns its result.

        If the work raises an exception or the term is lost, it resigns, and campaigns again after a pause of 1 to 30 s.
        It also outlasts outages. Raises CancelledError instead of campaigning once `cancel` is set.
        """
        rejoining = _Rejoining(self.name)
        while True:
            term = None
            try:
                term = self.campaign(cancel=cancel)
                with term:
                    result = work(term)
                    term._raise_if_lost()
                return result
            except Exception as e:
                if not term and not isinstance(e, UnavailableError):
                    raise
                _sleep(rejoining.pause_after(e), lambda: self._client._closed or _cancelled_by(cancel)())

    def campaign(self, timeout: Optional[float] = None, *, cancel: Optional[threading.Event] = None) -> Leadership:
        """Blocks until elected, like Lock.acquire. The caller must resign, also if its work fails; see lead."""
        path, wait = "elections/campaign?election=", _seconds("timeout", timeout)
        term = _acquire(self._client, Leadership, self.name, path, {"minHoldMs": 0}, wait, _cancelled_by(cancel))
        if term is None:
            raise LockTimeoutError(f"not elected in {self.name} within {wait} s; another client leads", 0, "held")
        return term

    def leader(self) -> Optional[Leader]:
        """Returns the current leader, or None if there is none."""
        return self._leader(_never)

    def _leader(self, cancelled: _Cancelled) -> Optional[Leader]:
        path = "/elections/" + self._client._scope_prefix + self.name
        query = urlencode({"path": path, "places": 1, "consistency": "linearizable"})
        try:
            response = self._client._call(_Request("GET", "locks?" + query), cancelled)
        except LatchkeyError as e:
            _raise_if_scope_is_missing(e, self._client._scope_prefix)
            raise
        for queue in response["locks"]:
            for holder in queue["holders"]:
                return Leader(holder["owner"], int(holder["token"]))
        return None

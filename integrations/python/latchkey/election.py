"""Leader elections."""

from __future__ import annotations

import threading
from typing import TYPE_CHECKING, NamedTuple, Optional
from urllib.parse import urlencode

from .arguments import _check_segments, _seconds
from .concurrency import _Cancelled, _cancelled_by, _never
from .errors import LatchkeyError, LockTimeoutError, _raise_if_scope_is_missing
from .lease import Lease, _acquire
from .transport import _Request

if TYPE_CHECKING:
    from .client import Client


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


class Election:
    """A leader election. Candidates become the leader in FIFO order."""

    def __init__(self, client: Client, name: str) -> None:
        _check_segments(name, name)
        self.name = name
        self._client = client

    def campaign(self, timeout: Optional[float] = None, *, cancel: Optional[threading.Event] = None) -> Leadership:
        """Blocks until elected, like Lock.acquire. Call it again after the term ends."""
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

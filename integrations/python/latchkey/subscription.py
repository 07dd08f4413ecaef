"""The long-poll protocol of a view."""

from __future__ import annotations

import itertools
import os
import threading
import time
import uuid
from typing import Any, Dict, List, Optional, Set
from urllib.parse import quote

from . import lifecycle
from .concurrency import _CLEANUP_TIMEOUT, _RESPONSE_GRACE, _Cancelled
from .connection import _Connection
from .credentials import _Binding
from .errors import CancelledError, LatchkeyError, _log
from .release import _Release
from .transport import _Request
from .values import _Value

_HELD_MAX = 1000  # keys per request


class _Subscription:
    """Fetches the values under a prefix for one run of a view's thread, and reports their delivery status."""

    def __init__(self, client: _Connection, namespace: str, prefix: str, reachable: bool) -> None:
        self._client = client
        self._path = "namespaces/" + quote(namespace, safe="")
        self._namespace = namespace
        self._prefix = prefix
        self._id = uuid.uuid4().hex
        self._binding = _Binding()
        self._sequence = itertools.count(1)
        self._cursor = ""
        self._omitted: List[str] = []  # keys that a reload lacked, until a server confirms their deletion
        self._leave_timeout = _RESPONSE_GRACE if reachable else 0.0  # 0 until a server may know this subscription
        self._leave_lock = threading.Lock()
        self._left = False

    def fetch(
        self, values: _Release, report: Dict[str, Any], wait: float, timeout: float, cancelled: _Cancelled
    ) -> _Release:
        """Waits for a change. Returns the values, which are the same object if nothing changed."""
        token = self._client.token
        if self._binding.select(token) != token:
            # Otherwise a rollout would count the subscription of the previous identity as a crashed instance.
            self._send_last(report["rejected"], clean=True)
            self._id, self._binding = uuid.uuid4().hex, _Binding()
        self._binding.token = token
        return self._poll(values, report, wait, timeout, cancelled)

    def leave(self, rejected: List[Dict[str, Any]], clean: bool) -> None:
        """Sends the last report, once. Unless the exit is clean, the delivery status lists this instance as offline."""
        with self._leave_lock:
            if self._left or not self._leave_timeout or not (clean or rejected):
                return
            self._left = True
            self._send_last(rejected, clean)

    def has_newer_token(self) -> bool:
        return self._client._cluster.has_newer_token(self._binding.token)

    def _send_last(self, rejected: List[Dict[str, Any]], clean: bool) -> None:
        request = self._request({"cursor": self._cursor, "pending": True, "rejected": rejected, "closed": clean})
        try:
            self._client._cluster.call(request, time.monotonic() + self._leave_timeout)
        except LatchkeyError as e:
            _log.debug("cannot close the subscription to %s: %s", self._path, e)

    def _request(self, fields: Dict[str, Any]) -> _Request:
        client = self._client
        body = {"id": self._id, "sequence": next(self._sequence), "prefix": self._prefix, "instance": client.owner}
        is_parent = lifecycle._parent_process == os.getpid()
        labels = {**client._labels, "latchkey.parent": "true"} if is_parent else client._labels
        body.update(application=client._application or client.owner, labels=labels, **fields)
        return _Request("POST", self._path + "/subscriptions", body, binding=self._binding)

    def _poll(
        self, values: _Release, report: Dict[str, Any], wait: float, timeout: float, cancelled: _Cancelled
    ) -> _Release:
        """A reload also omits hidden and lost keys. It is repeated with their names, which the server then rejects."""
        deleted: Set[str] = set()
        while True:
            cursor, wait = ("", 0) if self._omitted else (self._cursor, wait)
            fresh, more, reloaded = values, True, False
            while more:
                page = self._page({"cursor": cursor, "waitMs": int(1000 * wait), **report}, wait + timeout, cancelled)
                fresh = self._apply(_Release() if page["reset"] else fresh, page["changes"])
                cursor, wait, more, reloaded = page["cursor"], 0, page["more"], reloaded or page["reset"]
            deleted.update(self._omitted)
            missing = [key for key, _ in values.items() if not fresh.entry(key)] if reloaded else []
            self._omitted = [key for key in missing if key not in deleted][:_HELD_MAX]
            if not self._omitted:
                self._cursor = cursor
                return fresh

    def _page(self, fields: Dict[str, Any], timeout: float, cancelled: _Cancelled) -> Any:
        request = self._request({**fields, "held": self._omitted})
        try:
            page = self._client._cluster.attempt(request, timeout, cancelled)
        except CancelledError:  # the request may have reached the server
            self._leave_timeout = self._leave_timeout or _CLEANUP_TIMEOUT / 4
            raise
        self._leave_timeout = _RESPONSE_GRACE
        if page.get("namespaceExists") is False:
            _log.warning("namespace %s does not exist, so its getters return their fallbacks", self._namespace)
        return page

    def _apply(self, values: _Release, changes: List[Dict[str, Any]]) -> _Release:
        updates: Dict[str, Optional[_Value]] = {}
        for change in changes:
            key = change["key"]
            if change.get("value") is None and change.get("version", 0) < -1:
                updates[key] = _Value(b"", None, change["version"], deleted=True)
            elif change.get("value") is None:
                updates[key] = None
            elif not self._prefix or (key + "/").startswith(self._prefix + "/"):
                updates[key] = _Value.of(change, self._client._decrypt)
        return values.updated(updates)

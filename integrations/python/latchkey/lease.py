"""Acquires, renews and releases the leases of locks and elections."""

from __future__ import annotations

import math
import os
import random
import threading
import time
from typing import Any, Callable, Dict, List, Optional, Type, TypeVar
from urllib.parse import quote

from .concurrency import _CLEANUP_TIMEOUT, _REQUEST_TIMEOUT, _RESPONSE_GRACE, _Cancelled, _remover, _sleep, _start
from .connection import _Connection
from .credentials import _TOKEN_CHECK_INTERVAL, _Binding
from .errors import CancelledError, LatchkeyError, LeaseLostError, UnavailableError
from .errors import _log, _raise_if_scope_is_missing, _server_status
from .holds import _DeadlockCheck, _Hold, _record
from .lifecycle import _handle_termination, _open_leases
from .transport import _Request

_OPEN_TIME_MIN = 2.5  # to discover the HTTP port, connect and open a session, however short the lock timeout is
_RETRY_PAUSE_MAX = 1.0  # of a lock waiter that no server accepts
_LEASE_SHARE = 5 / 6  # of the session timeout; the rest is a margin for clock drift and for stopping after a loss
_QUIET_ROUNDS = 5  # how often a lock waiter tries each server before it logs the failure and slows down
_MANAGED_LEASE = "Latchkey-Managed-Lease: true"  # only heartbeats renew the lease, and only its end leaves the queue
_CANCEL_MIN_HOLD = "Latchkey-Cancel-Min-Hold: true"

_L = TypeVar("_L", bound="Lease")


class Lease:
    """A held lock. Any thread can use and release the lease, but it is not valid in a forked child process.

    To stay safe if this process pauses, send the fencing token with each write. `with lease` releases it, and raises
    LeaseLostError at the end if it was lost and the application has not noticed that through one of its methods.
    """

    def __init__(
        self, client: _Connection, name: str, session: str, sent: float, binding: _Binding, hold: _Hold
    ) -> None:
        self.name = name
        #: The fencing token, which increases with each grant of the lock.
        self.token = 0
        self._client = client
        self._session = session
        self._binding = binding
        self._ttl = client.session_timeout
        self._validity = self._ttl * _LEASE_SHARE
        self._expiry = sent + self._validity
        self._process = os.getpid()
        self._hold = hold._replace(valid=self._is_valid)
        self._thread: threading.Thread = threading.current_thread()  # the one that requested it
        self._noticed = False  # whether the application has learned of the end, or has a callback for a loss
        self._has_min_hold = False
        self._outcome: Optional[str] = None  # the reason for the loss, or "" after a release
        self._renewal_error: Optional[LatchkeyError] = None
        self._callbacks: List[Callable[[str], Any]] = []
        self._ended = threading.Event()
        self._lock = threading.RLock()
        self._heartbeat = _start(name, self._keep_alive)
        _open_leases.add(self)

    def valid(self) -> bool:
        """Whether the lock is known to be held. Does not contact a server. Once false, it stays false."""
        return self.remaining() > 0

    def remaining(self) -> float:
        """How long the lease stays valid without another server response, or 0 if it is invalid."""
        left = self._remaining()
        self._noticed |= not left
        return left

    def ensure_valid(self) -> None:
        """Raises LeaseLostError unless the lease is valid."""
        reason = self._reason()
        if reason is not None:
            self._noticed = True
            raise LeaseLostError(f"{self.name} is no longer held: {reason or 'it was released'}")

    def on_lost(self, callback: Callable[[str], Any]) -> Callable[[], None]:
        """Calls back once, on a separate thread, with the reason if the lock is lost. A release does not call it.

        Returns a function that removes the callback.
        """
        self._noticed = True
        if self._reason() is None:
            with self._lock:
                if self._outcome is None:
                    self._callbacks.append(callback)
                    return _remover(self._callbacks, callback)
        self._notify(callback, self._reason() or "")
        return lambda: None

    def release(self) -> None:
        """Releases the lock, retrying until a server confirms or the lease expires. Idempotent; never raises."""
        self._release("")

    def __enter__(self: _L) -> _L:
        _record(self._hold, in_block=True)
        return self

    def __exit__(self, failure: Optional[Type[BaseException]], *_: Any) -> None:
        self._release_after_block(failure is not None or self._noticed)

    def _is_valid(self) -> bool:
        return self._remaining() > 0

    def _remaining(self) -> float:
        return 0 if self._reason() is not None else max(0, self._expiry - time.monotonic())

    def _reason(self) -> Optional[str]:
        """Returns None while the lease is valid, "" after a release, and otherwise the reason for the loss."""
        if os.getpid() != self._process:
            return f"it belongs to process {self._process}; acquire the lock after the fork"
        if self._outcome is None and time.monotonic() >= self._expiry:
            error = self._renewal_error
            if error is None:
                self._lose(f"the process was paused or blocked for most of the session timeout of {self._ttl} s")
            elif isinstance(error, UnavailableError):
                self._lose(f"no server responded in time; last error: {error}")
            else:
                self._lose(f"the heartbeat was rejected: {error}")
        return self._outcome

    def _lose(self, reason: str) -> None:
        if self._end(reason) and self.token:
            self._client._loss_log.add(self.name, self.token, reason)

    def _end(self, reason: str) -> bool:
        """Returns False if the lease had already ended."""
        with self._lock:
            if self._outcome is not None:
                return False
            self._outcome = reason
        self._ended.set()
        _open_leases.discard(self)
        for callback in list(self._callbacks):
            self._notify(callback, reason)
        return True

    def _notify(self, callback: Callable[[str], Any], reason: str) -> None:
        def run() -> None:
            try:
                callback(reason)
            except Exception:
                _log.exception("%s: an on_lost callback failed", self.name)

        if reason:
            _start(self.name, run)

    def _release(self, reason: str) -> None:
        if self._reason() is None and self._end(reason):
            self._delete(self._expiry, used=bool(self.token))
            self._join_heartbeat()

    def _abandon(self) -> None:
        """Ends a lease that the application never received, although a server may have granted the lock."""
        was_valid = self._reason() is None and self._end("")
        if self._has_min_hold:
            # An expiry would not cancel the minimum hold, so the retries continue in the background.
            until = time.monotonic() + self._ttl
            try:
                _start(self.name, lambda: self._delete(until, used=False)).join(_CLEANUP_TIMEOUT)
            except RuntimeError:  # Python 3.12 cannot start threads during interpreter shutdown
                self._delete(until, used=False)
        elif was_valid:
            self._delete(min(self._expiry, time.monotonic() + _CLEANUP_TIMEOUT), used=False)
        self._join_heartbeat()

    def _delete(self, until: float, used: bool) -> None:
        headers = () if used else (_CANCEL_MIN_HOLD,)
        request = _Request("DELETE", "leases/" + self._session, binding=self._binding, headers=headers)
        try:
            self._client._cluster.call(request, until)
        except LatchkeyError as e:
            if self.token and _server_status(e) != 410:
                _log.warning("cannot release %s; its lease will expire: %s", self.name, e)

    def _join_heartbeat(self) -> None:
        if self._heartbeat is not threading.current_thread():
            self._heartbeat.join(_CLEANUP_TIMEOUT)

    def _raise_if_lost(self) -> None:
        if self._reason():
            self.ensure_valid()

    def _release_after_block(self, quiet: bool) -> None:
        """Reports a loss at the end of a critical section."""
        self.release()
        if not quiet:
            self._raise_if_lost()

    def _keep_alive(self) -> None:
        request = _Request("PUT", f"leases/{self._session}/keep-alive", binding=self._binding)
        cluster = self._client._cluster
        presented = self._binding.token
        pause = self._expiry - self._validity + self._ttl / 3 - time.monotonic()
        while self._await_heartbeat(pause, presented):
            presented = self._client.token
            token = self.token  # a response that was in flight during the grant does not list the lock
            pause = self._ttl / 10
            try:
                response, sent = cluster.call_hedged(request, self._expiry, self._ended.is_set, self._failed)
                if token and not any(int(lock["token"]) == token for lock in response["locks"]):
                    self._lose("it was force-released")
                elif self._is_valid():
                    self._expiry, self._renewal_error = sent + self._validity, None
                    pause = sent + self._ttl / 3 - time.monotonic()
            except (UnavailableError, CancelledError):
                continue  # the lease has expired or ended
            except Exception as e:
                error = e if isinstance(e, LatchkeyError) else LatchkeyError(f"malformed response: {e!r}")
                if _server_status(error) == 410:
                    self._lose(str(error))
                elif str(error) != str(self._renewal_error):
                    _log.error("cannot renew the lease of %s: %s", self.name, error)
                self._failed(error)

    def _await_heartbeat(self, pause: float, presented: Optional[str]) -> bool:
        """Returns whether the lease is valid. A new secret ends the pause, so that the lease moves to it."""
        due = time.monotonic() + min(pause, self._remaining())
        while not self._ended.wait(max(0, min(due - time.monotonic(), _TOKEN_CHECK_INTERVAL))):
            if time.monotonic() >= due or self._client._cluster.has_newer_token(presented):
                break
        return self._is_valid()

    def _failed(self, error: LatchkeyError) -> None:
        if time.monotonic() < self._expiry - 0.01:  # a later timeout was caused by the expiry, or by a pause
            self._renewal_error = error

    def _await_grant(self, path: str, options: Dict[str, Any], end: float, cancelled: _Cancelled) -> Optional[bool]:
        """Returns whether the lock was granted by `end`, or None if the session expired first."""
        self._has_min_hold = options["minHoldMs"] > 0
        attempt = os.urandom(16).hex()  # names the queue entry
        until = max(end, time.monotonic()) + _RESPONSE_GRACE
        rejections = 0  # consecutive
        while self._is_valid():
            sent = time.monotonic()
            # The request times out before the server's wait does. The next request with the same attempt resumes
            # the queue position on any server, so a paused server delays the grant only briefly.
            wait = min(max(0, end - sent), _REQUEST_TIMEOUT + 5)
            timeout = min(until - sent, _REQUEST_TIMEOUT)
            owner = self._client._holder
            body: Dict[str, Any] = {"lease": self._session, "attempt": attempt, "owner": owner, **options}
            body["waitMs"] = math.ceil(1000 * wait)
            name = quote(self._client._scope_prefix + self.name, safe="")
            request = _Request("POST", path + name, body, binding=self._binding, headers=(_MANAGED_LEASE,))
            try:
                grant = self._client._cluster.attempt(
                    request, timeout, lambda: cancelled() or not self._is_valid(), until, expect_timeout=wait >= timeout
                )
            except UnavailableError as e:
                last_attempt = until - 0.2
                if time.monotonic() >= last_attempt:
                    raise
                rejections = rejections + 1 if time.monotonic() < sent + timeout else 0
                rounds = rejections / len(self._client._cluster.servers)
                if rounds == _QUIET_ROUNDS:
                    _log.warning("no server accepts the request for %s; retrying: %s", self.name, e)
                pause = random.uniform(0.05, 0.2) if rounds < _QUIET_ROUNDS else _RETRY_PAUSE_MAX
                _sleep(min(sent + pause, last_attempt) - time.monotonic(), cancelled)
                continue
            except LatchkeyError as e:
                if _server_status(e) == 410:
                    self._lose(str(e))
                elif e.kind == "held":
                    if time.monotonic() >= end:
                        return False
                elif not isinstance(e, CancelledError) or cancelled():
                    _raise_if_scope_is_missing(e, self._client._scope_prefix)
                    raise
                continue
            if self._is_valid():
                self.token = int(grant["token"])
                return True
        return None


def _acquire(
    client: _Connection,
    kind: Type[_L],
    name: str,
    path: str,
    options: Dict[str, Any],
    wait: float,
    cancelled: _Cancelled,
    is_try: bool = False,
) -> Optional[_L]:
    """Returns a lease, or None if the lock is still held after `wait`."""

    def stopped() -> bool:
        return client._closed or cancelled()

    _handle_termination()
    hold = _Hold((client._address, client._scope_prefix, path, name), client, options.get("shared", False), bool)
    deadlock = _DeadlockCheck(hold.lock)
    nested = f"self-deadlock: the caller already holds {name}; locks are not reentrant, so pass the lease along"
    if not is_try and deadlock.is_certain(client, hold.shared):
        raise RuntimeError(nested)
    start = time.monotonic()
    end = start + wait
    while True:
        # Each acquisition has a dedicated session, so ending the session removes it from the queue in every case.
        until = min(time.monotonic() + client.retry_timeout, max(end, start + _OPEN_TIME_MIN))
        binding = _Binding()
        request = _Request("POST", "leases", {"ttlMs": round(client.session_timeout * 1000)}, binding=binding)
        response, sent = client._cluster.call_hedged(request, until, stopped)
        lease = kind(client, name, str(response["lease"]), sent, binding, hold)
        if "warning" in response:
            _log.warning("waiting for %s: %s", name, response["warning"])
        try:
            granted = lease._await_grant(path, options, end, lambda: stopped() or deadlock.is_evident())
            if stopped():
                raise CancelledError(f"the wait for {name} was cancelled, or the client was closed")
        except BaseException as e:
            lease._abandon()
            if isinstance(e, CancelledError) and not stopped():
                raise RuntimeError(nested) from None
            raise
        if granted:
            _record(lease._hold, in_block=False)
            return lease
        lease._abandon()
        if granted is False:
            return None
        if time.monotonic() >= end:
            if lease._renewal_error and not isinstance(lease._renewal_error, UnavailableError):
                raise lease._renewal_error  # such as a rejected access token, which is not an outage
            raise UnavailableError(f"the session expired while waiting for {name}: {lease._reason()}")

"""Retries, failover and authentication of requests."""

from __future__ import annotations

import concurrent.futures
import contextlib
import itertools
import math
import random
import threading
import time
from typing import Any, Callable, List, Optional, Tuple

from .arguments import _CLIENT_PORT
from .concurrency import _REQUEST_TIMEOUT, _Cancelled, _never, _sleep, _submit
from .credentials import _Binding, _TokenSource
from .errors import CancelledError, LatchkeyError, UnavailableError, _server_status
from .transport import _Attempt, _Request, _Transport

_SHARE_MIN = 0.75  # two round trips of 300 ms, as for a TLS 1.2 handshake


class _Cluster:
    """Sends requests to the servers of one cluster, with failover."""

    def __init__(self, servers: List[str], tokens: _TokenSource, transport: _Transport) -> None:
        self.servers = servers
        self.tokens = tokens
        self.transport = transport

    def call(
        self,
        request: _Request,
        until: float,
        cancelled: _Cancelled = _never,
        on_failure: Callable[[LatchkeyError], Any] = lambda error: None,
    ) -> Tuple[Any, float]:
        """Retries until a server responds. Returns the response and the time at which its request was sent."""
        last = "the timeout elapsed before a request was sent"
        for attempt in itertools.count(1):
            sent = time.monotonic()
            left = until - sent
            if left <= (0 if attempt == 1 else 0.05):
                break
            timeout = self._share(left) if request.idempotent else min(left, _REQUEST_TIMEOUT)
            try:
                return self.attempt(request, timeout, cancelled, until), sent
            except UnavailableError as e:
                if not request.idempotent and e.kind == "outcome-unknown":
                    raise
                # An attempt that the deadline cut short must not hide the cause of the earlier failures.
                if attempt == 1 or time.monotonic() < until - 0.01:
                    last = str(e)
                    on_failure(e)
            if attempt % len(self.servers) == 0:
                _sleep(min(sent + random.uniform(0.05, 0.5), until) - time.monotonic(), cancelled)
        raise UnavailableError("no server responded in time; last error: " + last)

    def call_hedged(
        self,
        request: _Request,
        until: float,
        cancelled: _Cancelled,
        on_failure: Callable[[LatchkeyError], Any] = lambda error: None,
    ) -> Tuple[Any, float]:
        """Like `call`, but the first attempt continues during the retries.

        An overloaded server responds late, but sooner than any server accepts a new connection.
        """
        server, sent, returned = self.servers[0], time.monotonic(), threading.Event()
        deadline = _Attempt(until - sent, lambda: returned.is_set() or cancelled(), until)

        def first_attempt() -> Any:
            return self._attempt(request, deadline)

        try:
            first = _submit("request", first_attempt)
        except RuntimeError:  # Python 3.12 cannot start threads during interpreter shutdown
            return self.call(request, until, cancelled, on_failure)

        def answered() -> bool:
            return first.done() and not isinstance(first.exception(), UnavailableError)

        try:
            share = self._share(until - sent)
            concurrent.futures.wait([first], share)
            if not answered():
                failure = first.exception() if first.done() else f"{server}: no response within {share:.1f} s"
                on_failure(UnavailableError(str(failure)))
                self._leave(server, deadline.address)
                with contextlib.suppress(CancelledError):
                    return self.call(request, until, lambda: answered() or cancelled(), on_failure)
            response = first.result()
        finally:
            returned.set()
        servers = self.servers
        if server in servers:
            self.servers = servers[servers.index(server) :] + servers[: servers.index(server)]
        return response, sent

    def _share(self, left: float) -> float:
        """One unresponsive connection must leave time for more attempts, even behind a single load balancer URL."""
        return min(max(left / max(3, len(self.servers)), min(left, _SHARE_MIN)), _REQUEST_TIMEOUT)

    def attempt(
        self,
        request: _Request,
        timeout: float,
        cancelled: _Cancelled,
        until: float = math.inf,
        expect_timeout: bool = False,
    ) -> Any:
        """Sends a request to the current server. After a failure, the next request uses another server.

        Any progress restarts the timeout, because another attempt would be no faster on a slow link.
        """
        return self._attempt(request, _Attempt(timeout, cancelled, until), expect_timeout)

    def _attempt(self, request: _Request, deadline: _Attempt, expect_timeout: bool = False) -> Any:
        server = self.servers[0]
        try:
            if server.startswith(_CLIENT_PORT):
                url = self.transport.discover(server, deadline)
                self.servers = [url if other == server else other for other in self.servers]
                server = url
            return self._authenticated(server, request, deadline)
        except LatchkeyError as e:
            if expect_timeout and isinstance(e.__cause__, TimeoutError):
                self.transport.close_idle()
            elif isinstance(e, UnavailableError) or e.status != _server_status(e):
                self._leave(server, deadline.address)
            raise

    def _leave(self, server: str, address: str) -> None:
        self.transport.demote(address)
        self.transport.close_idle()  # behind a load balancer, they can lead to the server that has failed
        servers = self.servers
        if server == servers[0]:
            self.servers = servers[1:] + servers[:1]

    def has_newer_token(self, token: Optional[str]) -> bool:
        return token != self.tokens.current or bool(self.tokens.candidates())

    def _authenticated(self, server: str, request: _Request, deadline: _Attempt) -> Any:
        """Repeats a request whose access token is rejected if there is another token."""
        binding = request.binding or _Binding()
        self._refresh_token(server, deadline, rejected=False)
        binding.token = token = binding.select(self.tokens.current)
        try:
            return self.transport.exchange(server, request, token, deadline)
        except LatchkeyError as e:
            if e.status == 401 and token == self.tokens.current:
                self._refresh_token(server, deadline, rejected=True)
            if e.status != 401 or token == self.tokens.current:
                raise
        binding.token = token = self.tokens.current
        return self.transport.exchange(server, request, token, deadline)

    def _refresh_token(self, server: str, deadline: _Attempt, rejected: bool) -> None:
        tokens = self.tokens
        for token in tokens.candidates(rejected):
            try:
                caller = self.transport.exchange(server, _Request("GET", "access/me"), token, deadline) or {}
            except UnavailableError as e:
                raise UnavailableError(str(e), e.status) from None  # the caller's request has no unknown outcome
            except CancelledError:
                raise
            except LatchkeyError as e:
                caller = {"signInRequired": e.status == 401}  # the response of a proxy
            # A server without users cannot verify a token, so the current one stays in use for as long as it works.
            if caller.get("signedIn") or (rejected and not caller.get("signInRequired")):
                tokens.accept(token)
                return
            tokens.postpone(token, invalid=bool(caller.get("signInRequired")))

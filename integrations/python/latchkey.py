"""Latchkey client for distributed locks, leader election and dynamic configuration. Uses only the standard library.

    client = latchkey.Client("http://localhost:8080")
    with client.lock("orders/42").acquire() as lease:
        lease.ensure_valid()
        store.write(order, lease.token)  # the store rejects stale fencing tokens

    orders = client.view("orders").ready()
    orders.get("pool.max", "20")  # reads memory

The API mirrors the Java client. Times are in seconds, and all objects are thread-safe.
"""

from __future__ import annotations

import atexit
import base64
import http.client
import itertools
import json
import logging
import math
import os
import random
import re
import socket
import ssl
import threading
import time
import urllib.error
import urllib.request
from typing import Any, Callable, Dict, Iterable, List, NamedTuple, Optional, Tuple, Type, TypeVar, Union, overload
from urllib.parse import quote, urlencode, urlsplit

__all__ = ["Client", "Election", "LatchkeyError", "Leader", "Leadership", "Lease", "LeaseLostError", "Lock"]
__all__ += ["UnavailableError", "View"]

_log = logging.getLogger("latchkey")
_REQUEST = 10.0  # timeout after which the next server is tried
_CLIENTS = "clients://"  # prefix of a client port whose HTTP port has not been discovered yet
_WAIT = 10.0  # long-poll timeout of views, below typical proxy timeouts


class LatchkeyError(Exception):
    """The server rejected a request. `status` is the HTTP status, and `kind` is the problem type."""

    def __init__(self, message: str, status: int = 0, kind: str = "") -> None:
        super().__init__(message)
        self.status = status
        self.kind = kind


class UnavailableError(LatchkeyError):
    """No server responded in time, or the cluster has no leader."""


class LeaseLostError(LatchkeyError):
    """The lock is no longer held. Another client may hold it, so stop modifying the protected resource."""


class _AsItComes(urllib.request.HTTPErrorProcessor):
    """Returns error responses instead of raising, and does not follow redirects, which would leak the token."""

    def http_response(self, request: Any, response: Any) -> Any:
        return response

    https_response = http_response


class Client:
    """A client of one cluster. It connects on first use. Use one client per application.

    servers: HTTP URLs as a list or comma-separated string. Default: $LATCHKEY_API, then the servers whose
        client ports are in $LATCHKEY_SERVER, then http://localhost:8080
    token: access token, which can be replaced when it expires. Default: $LATCHKEY_TOKEN
    ca_file: PEM file with CA certificates. Default: $LATCHKEY_CA, then the system truststore
    session_timeout: time without a heartbeat after which the servers release this client's locks
    patience: how long to retry before raising UnavailableError; math.inf retries indefinitely
    owner: description of this client as a lock holder
    """

    def __init__(
        self,
        servers: Union[str, Iterable[str], None] = None,
        *,
        token: Optional[str] = None,
        ca_file: Optional[str] = None,
        session_timeout: float = 10,
        patience: float = 10,
        owner: Optional[str] = None,
    ) -> None:
        servers = servers or os.environ.get("LATCHKEY_API")
        if not servers and os.environ.get("LATCHKEY_SERVER"):
            servers = [_CLIENTS + server.strip() for server in os.environ["LATCHKEY_SERVER"].split("/")[0].split(",")]
        servers = servers or "http://localhost:8080"
        self.token = token or os.environ.get("LATCHKEY_TOKEN")
        self.session_timeout = session_timeout
        self.patience = patience
        self.owner = owner or f"{os.getpid()}@{socket.gethostname()}"
        self._servers = [_address(server) for server in (servers.split(",") if isinstance(servers, str) else servers)]
        self._trouble = "no server has responded yet"
        ca_file = ca_file or os.environ.get("LATCHKEY_CA")
        try:
            tls = ssl.create_default_context(cafile=ca_file)
            self._client_tls = tls if ca_file else None
        except OSError as e:
            raise ValueError(f"{ca_file} contains no readable PEM certificate: {e}") from None
        # the servers are near, and what the environment says of proxies is for the web
        direct = urllib.request.ProxyHandler({})
        self._opener = urllib.request.build_opener(direct, _AsItComes, urllib.request.HTTPSHandler(context=tls))

    def lock(self, name: str) -> Lock:
        """Returns the lock with this name. A / separates segments, as in orders/42."""
        return Lock(self, name)

    def election(self, name: str) -> Election:
        """Returns the election with this name. Names follow the rules for locks, in a separate namespace."""
        return Election(self, name)

    def view(self, prefix: str) -> View:
        """Opens a view of a namespace, or of a prefix such as orders/db. Loading starts immediately; see View.ready."""
        return View(self, prefix)

    def _call(self, method: str, path: str, body: Any = None, *, until: float) -> Tuple[Any, float]:
        """Tries each server in turn. Returns the first response and the time at which its request was sent."""
        for asked in itertools.count():
            now = time.monotonic()
            if now >= until or (asked and until - now < 0.1):  # too short for an answer
                break
            # each gets its part of the time, so that one that is frozen doesn't use up that of the others
            rest = len(self._servers) - asked % len(self._servers)
            try:
                return self._try(method, path, body, timeout=min(_REQUEST, (until - now) / rest)), now
            except UnavailableError:
                if rest == 1:
                    time.sleep(max(0, min(random.uniform(0.05, 0.5), until - time.monotonic())))
        raise UnavailableError("no server responded in time; last error: " + self._trouble)

    def _try(self, method: str, path: str, body: Any = None, *, timeout: float) -> Any:
        """Sends a request to the server that last responded. After a failure, the next request uses another server."""
        server = self._servers[0]
        try:
            return self._ask(server, method, path, body, timeout)
        except LatchkeyError as e:
            self._trouble = str(e)
            if isinstance(e, UnavailableError) and server == self._servers[0]:
                self._servers = self._servers[1:] + self._servers[:1]
            raise

    def _ask(self, server: str, method: str, path: str, body: Any, timeout: float) -> Any:
        if server.startswith(_CLIENTS):
            api = _api(server, timeout, self._client_tls)
            self._servers = [api if other == server else other for other in self._servers]
            server = api
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{server}/api/v1/{path}", data, method=method)
        request.add_header("Accept", "application/json")
        if data is not None:
            request.add_header("Content-Type", "application/json")
        if self.token:
            request.add_header("Authorization", "Bearer " + self.token.strip())
        try:
            with self._opener.open(request, timeout=timeout) as answer:
                status, text, moved = answer.status, answer.read(), answer.headers["Location"]
        except (OSError, http.client.HTTPException) as e:
            why = e.reason if isinstance(e, urllib.error.URLError) else e
            untrusted = isinstance(why, ssl.SSLCertVerificationError)
            advice = "; set ca_file to the server's CA certificate" if untrusted else ""
            raise UnavailableError(f"{server}: {why or type(why).__name__}{advice}") from None
        if moved and 300 <= status < 400:
            there = moved.split("/api/v1/")[0]
            raise LatchkeyError(f"{server} redirects to {there}; configure the client with that URL", status)
        try:
            found = json.loads(text or "null")
        except ValueError:
            if status < 400:
                raise LatchkeyError(f"{server} did not return JSON; check that it is a Latchkey server") from None
            found = None
        if status < 400:
            return found
        problem = {"detail": f"HTTP {status}", "type": "", **(found if isinstance(found, dict) else {})}
        error = UnavailableError if status >= 500 or status == 429 else LatchkeyError
        raise error(f"{server}: {problem['detail']}", status, str(problem["type"]).rpartition(":")[2])


def _api(clients: str, timeout: float, tls: Optional[ssl.SSLContext]) -> str:
    """Discovers the HTTP URL of a server from its client port."""
    try:
        named = urlsplit(clients)
        host = named.hostname or ""
        with socket.create_connection((host, named.port or 2181), timeout) as plain:
            with tls.wrap_socket(plain, server_hostname=host) if tls else plain as connection:
                connection.sendall(b"http")
                answer = re.fullmatch(r"(https?):(\d+)", connection.makefile().read(16))
    except (OSError, ValueError) as e:
        raise UnavailableError(f"{clients}: {e}") from None
    if not answer:
        raise UnavailableError(f"{clients} does not report its HTTP port; set LATCHKEY_API")
    return f"{answer[1]}://{f'[{host}]' if ':' in host else host}:{answer[2]}"


def _address(text: str) -> str:
    """Normalizes a URL like the CLI does: http:// is optional, and /api/v1 is removed."""
    if text.startswith(_CLIENTS):
        return text
    address = text.strip() if "://" in text else "http://" + text.strip()
    if not re.fullmatch(r"https?://[^/?#@\s]+(/[^?#@\s]*)?", address):
        raise ValueError(f"'{text.rpartition('@')[2]}' must be an HTTP API URL such as http://localhost:8080")
    return re.sub(r"(/api/v1)?/*$", "", address)


class Lease:
    """A held lock. Any thread can use and release the lease.

    To stay safe if this process pauses, send the fencing token with each write.
    """

    def __init__(self, client: Client, name: str) -> None:
        self.name = name
        #: The fencing token: of two holds of a lock, the later one has the greater token.
        self.token = 0
        self._client = client
        self._process = os.getpid()
        self._over: Optional[str] = None
        self._ended = threading.Event()
        self._turn = threading.Lock()
        wish = {"ttlMs": round(client.session_timeout * 1000)}
        answer, sent = client._call("POST", "leases", wish, until=time.monotonic() + client.patience)
        self._session = str(answer["lease"])
        self._until = sent + client.session_timeout
        atexit.register(self.release)  # else others would wait for the end of the session
        threading.Thread(target=self._keep, name="latchkey " + name, daemon=True).start()

    def valid(self) -> bool:
        """Whether the lock is known to be held. Does not contact a server. Once false, it stays false."""
        return self.remaining() > 0

    def remaining(self) -> float:
        """How long the lease stays valid without another server response, or 0 if it is invalid."""
        left = self._until - time.monotonic()
        if left <= 0:
            self._end("no server responded in time; last error: " + self._client._trouble)
        return 0 if self._over is not None else left

    def ensure_valid(self) -> None:
        """Raises LeaseLostError unless the lease is valid."""
        if not self.valid():
            raise LeaseLostError(f"{self.name} is no longer held: {self._over or 'it was released'}")

    def on_lost(self, callback: Callable[[str], Any]) -> None:
        """Calls back once, on a separate thread, with the reason if the lock is lost. A release does not call it."""

        def watch() -> None:
            self._ended.wait()
            if self._over:
                callback(self._over)

        threading.Thread(target=watch, name="latchkey " + self.name, daemon=True).start()

    def release(self) -> None:
        """Releases the lock, retrying until a server confirms or the lease expires. Never raises."""
        if self._end("") and os.getpid() == self._process:  # a forked process ends without what is its parent's
            try:
                self._client._call("DELETE", "leases/" + self._session, until=self._until)
            except LatchkeyError as e:
                _log.warning("cannot release %s; its lease will expire: %s", self.name, e)

    def __enter__(self: L) -> L:
        return self

    def __exit__(self, *_: Any) -> None:
        self.release()

    def _stand_in_queue(self, address: str, end: float) -> bool:
        """Waits for the grant. Returns False on timeout or session expiry."""
        while self.valid():
            left = max(0, end - time.monotonic())
            # After a timeout, the same attempt resumes its queue position on any server.
            # Short requests therefore leave a paused server quickly without losing the position.
            wait = int(1000 * min(left, 15))
            wish = {"lease": self._session, "attempt": "1", "owner": self._client.owner, "waitMs": wait}
            try:
                answer = self._client._try("POST", address, wish, timeout=min(left + 5, _REQUEST))
                self.token = int(answer["token"])
                return True
            except UnavailableError:
                if time.monotonic() > end + 5:
                    raise
                self._ended.wait(random.uniform(0.05, 0.5))
            except LatchkeyError as e:
                if e.status == 410:
                    self._end(str(e))
                elif e.kind != "held":
                    raise
                elif time.monotonic() >= end:
                    return False
        return False

    def _end(self, why: str) -> bool:
        """Ends it, with the reason if it is lost. False if it had ended before."""
        with self._turn:
            now = self._over is None
            if now:
                self._over = why
                self._ended.set()
                atexit.unregister(self.release)
            return now

    def _keep(self) -> None:
        while not self._ended.wait(self._client.session_timeout / 3):
            token = self.token  # a response that was in flight during the grant does not list the lock
            try:
                answer, sent = self._client._call("PUT", f"leases/{self._session}/keep-alive", until=self._until)
            except LatchkeyError as e:
                if isinstance(e, UnavailableError) or e.status == 410:
                    self._end(str(e))
                else:
                    _log.error("cannot renew the lease of %s: %s", self.name, e)
                continue
            if token and not any(int(lock["token"]) == token for lock in answer["locks"]):
                self._end("it was force-released")
            elif self.valid():
                self._until = sent + self._client.session_timeout


L = TypeVar("L", bound=Lease)


def _take(client: Client, name: str, address: str, kind: Type[L], wait: float) -> Optional[L]:
    """Returns a lease, or None if the lock was not granted within the timeout."""
    end = time.monotonic() + wait
    while True:
        # each has a session of its own: whatever goes wrong, nothing stays in the queue when that has ended
        lease = kind(client, name)
        try:
            if lease._stand_in_queue(address + quote(name, safe=""), end):
                return lease
            if time.monotonic() >= end:
                return None
        finally:
            if not lease.token:
                lease.release()


class Lock:
    """A fair distributed lock that is granted in FIFO order. Not reentrant."""

    def __init__(self, client: Client, name: str) -> None:
        self.name = name
        self._client = client

    def acquire(self) -> Lease:
        """Blocks until the lock is granted. Raises UnavailableError if no server responds within `patience`."""
        lease = self.try_acquire(math.inf)
        assert lease, "the wait has no timeout"
        return lease

    def try_acquire(self, wait: float = 0) -> Optional[Lease]:
        """Waits at most the given number of seconds for the lock. Returns None on timeout."""
        return _take(self._client, self.name, "locks/acquire?lock=", Lease, wait)


class Leader(NamedTuple):
    """The owner description and epoch of a leader."""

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
    """The candidate that has waited longest leads."""

    def __init__(self, client: Client, name: str) -> None:
        self.name = name
        self._client = client

    def campaign(self) -> Leadership:
        """Blocks until elected, like Lock.acquire. Call it again after the term ends."""
        term = _take(self._client, self.name, "elections/campaign?election=", Leadership, math.inf)
        assert term, "the wait has no timeout"
        return term

    def leader(self) -> Optional[Leader]:
        """Returns the current leader, or None if there is none."""
        query = urlencode({"path": "/elections/" + self.name, "places": 1, "consistency": "linearizable"})
        answer, _ = self._client._call("GET", "locks?" + query, until=time.monotonic() + self._client.patience)
        for holder in (holder for queue in answer["locks"] for holder in queue["holders"]):
            return Leader(holder["owner"], int(holder["token"]))
        return None


class View:
    """An in-memory copy of all keys under a prefix, kept up to date. Reads do not contact a server.

    Releases are applied atomically; call snapshot() once to read related values. While disconnected, the view keeps
    the last known values and `state` is STALE instead of LIVE. It is LOADING at first, and CLOSED after close().
    """

    def __init__(self, client: Client, prefix: str) -> None:
        self.prefix = prefix
        self.state = "LOADING"
        namespace, _, folder = prefix.partition("/")
        self._client = client
        self._address = "namespaces/" + quote(namespace, safe="")
        self._folder = folder and folder + "/"
        self._values: Dict[str, bytes] = {}
        self._texts: Dict[str, str] = {}
        self._listeners: List[Callable[[Dict[str, str], Dict[str, str]], Any]] = []
        self._refusal: Optional[LatchkeyError] = None
        self._told = threading.Event()
        self._closed = threading.Event()
        threading.Thread(target=self._follow, name="latchkey " + prefix, daemon=True).start()

    def ready(self, at_most: float = 10) -> View:
        """Waits for the initial load and returns this view."""
        told = self._told.wait(at_most)
        if self.state == "LOADING" and self._refusal:
            raise self._refusal
        if not told:
            trouble = self._client._trouble
            raise UnavailableError(f"{self.prefix} could not be read within {at_most} s; last error: {trouble}")
        return self

    @overload
    def get(self, key: str) -> Optional[str]: ...

    @overload
    def get(self, key: str, fallback: str) -> str: ...

    def get(self, key: str, fallback: Optional[str] = None) -> Optional[str]:
        """Returns a key's value, decoded as UTF-8 or as UTF-16 with a BOM. Raises LatchkeyError if it is not text."""
        text = self._texts.get(key)
        if text is None and key in self._values:
            raise LatchkeyError(self._no_text(key))
        return fallback if text is None else text

    def get_bytes(self, key: str) -> Optional[bytes]:
        """Returns a key's raw bytes."""
        return self._values.get(key)

    def snapshot(self) -> Dict[str, str]:
        """Returns a consistent copy of all text values, sorted by key."""
        return dict(self._texts)

    def on_change(self, listener: Callable[[Dict[str, str], Dict[str, str]], Any]) -> None:
        """Calls back after each change with the previous and current values, one call at a time."""
        self._listeners.append(listener)

    def close(self) -> None:
        """Stops updating the view. The last values remain readable."""
        self.state = "CLOSED"
        self._closed.set()

    def _no_text(self, key: str) -> str:
        return f"{self.prefix}/{key}: the value is not valid UTF-8; read it with get_bytes"

    def _follow(self) -> None:
        after = ""  # all up to this transaction is known
        while not self._closed.is_set():
            try:
                after = self._step(after)
                self._become("LIVE")
            except LatchkeyError as e:
                self._fail(e)
            except Exception as e:
                self._fail(LatchkeyError(f"malformed response: {e!r}"))

    def _fail(self, why: LatchkeyError) -> None:
        if self.state == "LIVE" or str(why) != str(self._refusal):
            _log.warning("%s: %s", self.prefix, why)
        self._refusal = why
        if not isinstance(why, UnavailableError):
            self._told.set()
        if self.state == "LIVE":
            self._become("STALE")
        self._closed.wait(random.uniform(0.5, 1))

    def _become(self, state: str) -> None:
        if not self._closed.is_set():
            self.state = state
            self._told.set()

    def _step(self, after: str) -> str:
        query = urlencode({"after": after, "waitMs": int(1000 * _WAIT)})
        try:
            news = self._client._try("GET", f"{self._address}/changes?{query}", timeout=_WAIT + 5)
        except UnavailableError:
            news = None
        if news and after and news.get("complete"):
            self._show(self._apply(news["changes"], dict(self._values)))
            return str(news["zxid"])
        if news and (news["changes"] or news["restart"] or not after):
            return self._read() or str(news["zxid"])
        # a partitioned server also reports no changes, so confirm with a linearizable read
        self._get("keys", limit=1)
        return str(news["zxid"]) if news else after

    def _get(self, what: str, **query: Any) -> Any:
        """Performs a linearizable read. Returns None if the namespace or that point in its history is gone."""
        path = f"{self._address}/{what}?{urlencode({**query, 'consistency': 'linearizable'})}"
        try:
            return self._client._call("GET", path, until=time.monotonic() + self._client.patience)[0]
        except LatchkeyError as e:
            if e.status in (404, 410):
                return None
            raise

    def _apply(self, entries: List[Dict[str, Any]], values: Dict[str, bytes]) -> Dict[str, bytes]:
        """Puts keys of this view into the values, and takes out those that were deleted."""
        for entry in entries:
            key = entry["key"][len(self._folder) :]
            value = entry.get("value")
            if not entry["key"].startswith(self._folder):
                continue
            if value is None:
                values.pop(key, None)
            else:
                values[key] = value.encode() if entry["encoding"] == "utf-8" else base64.b64decode(value)
        return values

    def _read(self) -> Optional[str]:
        """Reads all keys as they are at one moment. Returns its transaction; None if there is no such namespace."""
        values: Dict[str, bytes] = {}
        page = self._get("values", prefix=self._folder)
        moment = page and str(page["zxid"])
        while page:
            self._apply(page["entries"], values)
            if "next" not in page:
                break
            page = self._get("values", prefix=self._folder, after=page["next"], at=moment)
            if page is None:
                raise UnavailableError(f"{self.prefix} changed too often while it was being read")
        self._show(values)
        return moment

    def _show(self, values: Dict[str, bytes]) -> None:
        texts = {}
        for key, value in sorted(values.items()):
            try:
                texts[key] = value.decode("utf-16" if value[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig")
            except UnicodeDecodeError:
                if self._values.get(key) != value:
                    _log.warning("skipping %s", self._no_text(key))
        if self._closed.is_set():
            return
        before, self._values, self._texts = self._texts, values, texts
        if self.state == "LOADING" or before == texts:
            return
        for listener in list(self._listeners):
            try:
                listener(before, dict(texts))
            except Exception:
                _log.exception("%s: a listener failed", self.prefix)

"""Connections, and the HTTP exchange with one server."""

from __future__ import annotations

import concurrent.futures
import contextlib
import errno
import http.client
import io
import json
import os
import random
import re
import selectors
import socket
import ssl
import threading
import time
from typing import Any, Callable, Dict, List, NamedTuple, Optional, Tuple, cast
from urllib.parse import urlsplit

from .concurrency import _CANCEL_LATENCY, _Deadline, _T, _start, _submit
from .credentials import _Binding
from .errors import LatchkeyError, UnavailableError, VersionConflictError

_IDLE_CONNECTIONS_MAX = 8
_DEMOTION_TIME = 60.0  # how long a failed address is tried last
_PROBLEM_TYPE = "urn:latchkey:problem:"
_PORT_ADVICE = "check that the URL has the scheme and port of the HTTP API (usually 8080), not the client port (2181)"


class _Attempt(_Deadline):
    """The deadline of one attempt at a request, and the IP address that it uses."""

    address = ""


def _resolve(host: str, port: int, deadline: _Deadline) -> List[Any]:
    """Resolves host names on another thread, because getaddrinfo has no timeout."""

    def lookup() -> List[Any]:
        return list(socket.getaddrinfo(host, port, type=socket.SOCK_STREAM))

    if re.fullmatch(r"localhost|[\d.]+|.*:.*", host):
        return lookup()
    try:
        future = _submit("resolver", lookup)
    except RuntimeError:  # Python 3.12 cannot start threads during interpreter shutdown
        return lookup()
    while not future.done():
        concurrent.futures.wait([future], deadline.slice())
    return future.result()


def _connect(host: str, port: int, failed: Dict[str, float], deadline: _Attempt) -> socket.socket:
    failure = OSError(f"{host} has no address")
    addresses = _resolve(host, port, deadline)
    random.shuffle(addresses)
    forgotten = time.monotonic() - _DEMOTION_TIME
    addresses.sort(key=lambda each: max(failed.get(each[4][0], forgotten), forgotten))
    for family, kind, protocol, _, address in addresses:
        deadline.slice()  # an address that gets no time must not count as failed
        deadline.address = address[0]
        with contextlib.ExitStack() as cleanup:
            try:
                sock = cleanup.enter_context(socket.socket(family, kind, protocol))
                sock.setblocking(False)
                code = sock.connect_ex(address)
                if code in (errno.EINPROGRESS, errno.EWOULDBLOCK):
                    with selectors.DefaultSelector() as selector:
                        selector.register(sock, selectors.EVENT_WRITE)
                        while not selector.select(deadline.slice()):
                            pass
                    code = sock.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
                if code:
                    raise OSError(code, os.strerror(code))
            except OSError as e:
                failure = e
                continue
            cleanup.pop_all()
            deadline.on_progress()
            return sock
    raise failure


class _ResponseReader(io.BufferedReader):
    def close(self) -> None:
        """Leaves the connection open. http.client calls this at the end of each response."""


class _Connection(io.RawIOBase):
    """A connection with a deadline. The timeouts of http.client apply to each read and cannot be cancelled."""

    _socket: Optional[socket.socket] = None

    def __init__(self, sock: socket.socket, host: str, tls: Optional[ssl.SSLContext], deadline: _Attempt) -> None:
        super().__init__()
        self._deadline = deadline
        self._address = deadline.address
        self._socket = sock
        try:
            self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            if tls:
                self._socket = tls.wrap_socket(self._socket, server_hostname=host, do_handshake_on_connect=False)
                self._blocking(lambda sock: cast(ssl.SSLSocket, sock).do_handshake())
        except BaseException:
            self.close()
            raise

    def _blocking(self, operation: Callable[[socket.socket], _T]) -> _T:
        assert self._socket
        while True:
            self._socket.settimeout(self._deadline.slice())
            with contextlib.suppress(socket.timeout):
                result = operation(self._socket)
                self._deadline.on_progress()
                return result

    def send(self, data: bytes) -> None:
        rest = memoryview(data)
        while rest:
            rest = rest[self._blocking(lambda sock: sock.send(rest)) :]

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return self._blocking(lambda sock: sock.recv_into(buffer))

    def makefile(self, _mode: str) -> Any:
        """Lets http.client.HTTPResponse read from this connection."""
        return _ResponseReader(self)

    def reuse(self, deadline: _Attempt) -> bool:
        """Prepares for another request. Returns False if the peer has closed the connection or sent more data."""
        assert self._socket
        self._deadline, deadline.address = deadline, self._address
        try:
            self._socket.setblocking(False)
            self._socket.recv(1)
        except OSError as e:
            return isinstance(e, (BlockingIOError, ssl.SSLWantReadError))
        return False

    def close(self) -> None:
        if self._socket:
            self._socket.close()
        super().close()


class _Idle(NamedTuple):
    transport: _Transport
    server: str
    expires: float


class _Pool:
    """The idle connections of this process. It never waits for a lock, because signal handlers also send requests."""

    def __init__(self) -> None:
        self._idle: Dict[_Connection, _Idle] = {}  # the thread that removes a connection owns it
        self._expiring = threading.Lock()  # held while the expiry thread runs
        self._process = os.getpid()

    def take(self, transport: _Transport, server: str, deadline: _Attempt) -> Optional[_Connection]:
        self.close_inherited()
        self._close_expired()  # the process may have been suspended
        for connection, idle in reversed(self._idle.copy().items()):
            if idle.transport is transport and idle.server == server and self._idle.pop(connection, False):
                if connection.reuse(deadline):
                    return connection
                connection.close()
        return None

    def put(self, transport: _Transport, server: str, connection: _Connection) -> None:
        self.close_inherited()
        if len(self._idle) >= _IDLE_CONNECTIONS_MAX:
            connection.close()
            return
        self._idle[connection] = _Idle(transport, server, time.monotonic() + transport.idle_time)
        if self._expiring.acquire(blocking=False):
            try:
                _start("idle connections", self._expire)
            except RuntimeError:  # Python 3.12 cannot start threads during interpreter shutdown
                self._expiring.release()
                self.close_if(lambda idle: True)

    def close_if(self, condition: Callable[[_Idle], bool]) -> None:
        for connection, idle in self._idle.copy().items():
            if condition(idle) and self._idle.pop(connection, False):
                connection.close()

    def close_inherited(self) -> None:
        """A forked process that shared a connection with its parent would read the parent's responses."""
        if self._process != os.getpid():
            self.close_if(lambda idle: True)
            self._expiring, self._process = threading.Lock(), os.getpid()

    def _close_expired(self) -> None:
        self.close_if(lambda idle: idle.expires <= time.monotonic())

    def _expire(self) -> None:
        while True:
            time.sleep(_CANCEL_LATENCY)
            self._close_expired()
            self._expiring.release()
            if not (self._idle and self._expiring.acquire(blocking=False)):
                return


_pool = _Pool()


class _Request(NamedTuple):
    method: str
    path: str
    body: Any = None
    idempotent: bool = True
    binding: Optional[_Binding] = None
    headers: Tuple[str, ...] = ()


class _Transport:
    """Sends a request to one server, once."""

    def __init__(self, tls: ssl.SSLContext, client_port_tls: bool, session_timeout: float) -> None:
        # A heartbeat must not need a TLS handshake, for which it would queue behind the clients of a failed server.
        # Connections last little longer, because servers limit them.
        self.idle_time = session_timeout / 2
        self._tls = tls
        self._client_port_tls = tls if client_port_tls else None
        self._failed: Dict[str, float] = {}  # the time of the last failure by IP address

    def demote(self, address: str) -> None:
        """Makes new connections try this address after the other addresses of its host."""
        now = time.monotonic()
        self._failed = {**{each: at for each, at in self._failed.items() if at > now - _DEMOTION_TIME}, address: now}

    def _open(self, host: str, port: int, tls: Optional[ssl.SSLContext], deadline: _Attempt) -> _Connection:
        return _Connection(_connect(host, port, self._failed, deadline), host, tls, deadline)

    def close_idle(self) -> None:
        _pool.close_if(lambda idle: idle.transport is self)

    def exchange(self, server: str, request: _Request, token: Optional[str], deadline: _Attempt) -> Any:
        url = urlsplit(server)
        tls = self._tls if url.scheme == "https" else None
        body = b"" if request.body is None else json.dumps(request.body).encode()
        head = [f"{request.method} {url.path}/api/v1/{request.path} HTTP/1.1", "Host: " + url.netloc]
        head += ["Accept: application/json", "User-Agent: latchkey-python", *request.headers]
        if request.method != "GET":
            head += ["Content-Type: application/json", f"Content-Length: {len(body)}"]
        if token:
            if not re.fullmatch(r"[!-~]+", token.strip()):
                raise LatchkeyError("the access token must consist of printable ASCII characters without spaces")
            head.append("Authorization: Bearer " + token.strip())
        sent = False
        try:
            # An idle connection can be broken, which would make the outcome of a write unknown.
            connection = _pool.take(self, server, deadline) if request.idempotent else None
            connection = connection or self._open(url.hostname or "", url.port or (443 if tls else 80), tls, deadline)
            with contextlib.ExitStack() as cleanup:
                cleanup.callback(connection.close)
                sent = True
                # A proxy can reject a large body and close the connection before it has read all of it.
                with contextlib.suppress(ConnectionError, ssl.SSLEOFError):
                    connection.send("\r\n".join(head + ["", ""]).encode() + body)
                with http.client.HTTPResponse(cast(socket.socket, connection)) as response:
                    response.begin()
                    content = response.read()
                if not response.will_close:
                    cleanup.pop_all()
                    _pool.put(self, server, connection)
            return _parse(server, response.status, response.getheader("Location"), content)
        except (OSError, http.client.HTTPException) as e:
            message = f"{server}: {str(e) or type(e).__name__}"
            if isinstance(e, ssl.SSLCertVerificationError):
                message += "; set ca_file to the server's CA certificate"
            elif isinstance(e, (ConnectionResetError, http.client.BadStatusLine, ssl.SSLEOFError)) or (
                "WRONG_VERSION_NUMBER" in message
            ):
                message += "; if this persists, " + _PORT_ADVICE
            raise UnavailableError(message, 0, "outcome-unknown" if sent else "") from e

    def discover(self, server: str, deadline: _Attempt) -> str:
        """Returns the HTTP URL of a server, which its client port reports."""
        try:
            url = urlsplit(server)
            host = url.hostname or ""
            with self._open(host, url.port or 2181, self._client_port_tls, deadline) as connection:
                connection.send(b"http")
                found = re.fullmatch(r"(https?):(\d+)", io.BufferedReader(connection).read(16).decode())
        except (OSError, ValueError) as e:
            raise UnavailableError(f"{server}: {e}") from None
        if not found:
            raise UnavailableError(f"{server} does not report its HTTP port; set LATCHKEY_API to the HTTP URL")
        return f"{found[1]}://{f'[{host}]' if ':' in host else host}:{found[2]}"


def _parse(server: str, status: int, location: Optional[str], body: bytes) -> Any:
    if 300 <= status < 400:  # following a redirect could leak the access token
        target = (location or "another URL").split("/api/v1/")[0]
        raise LatchkeyError(f"{server} redirects to {target}; configure the client with that URL", status)
    try:
        content = json.loads(body or "null")
    except ValueError:
        content = None
    if status == 204 or (status < 400 and isinstance(content, dict)):
        return content
    if not isinstance(content, dict) or not str(content.get("type")).startswith(_PROBLEM_TYPE):
        raise _proxy_error(server, status)
    message, kind = f"{server}: {content.get('detail', f'HTTP {status}')}", content["type"][len(_PROBLEM_TYPE) :]
    if status == 405 or content.get("reason") == "unknown-field":
        message += "; the server is older than this client, so upgrade the server"
    if status >= 500 or status == 429:
        raise UnavailableError(message, status, kind if status in (429, 503) else "outcome-unknown")
    raise (VersionConflictError if kind == "changed-since" else LatchkeyError)(message, status, kind)


def _proxy_error(server: str, status: int) -> LatchkeyError:
    """Omits the page, which can repeat the request's credentials."""
    message = f"{server}: HTTP {status} from a proxy or another service, not from Latchkey; "
    if status >= 500:
        return UnavailableError(message + "check the proxy's backends and timeouts", status, "outcome-unknown")
    if status in (408, 429):
        return UnavailableError(message + "check the proxy's limits", status)
    advice = {400: _PORT_ADVICE, 413: "raise the proxy's request body limit (nginx: client_max_body_size)"}
    return LatchkeyError(message + advice.get(status, "check the URL, and the proxy's routes and access rules"), status)

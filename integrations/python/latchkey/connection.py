"""The options and the servers of a client, which its locks and views share."""

from __future__ import annotations

import math
import os
import socket
import time
from typing import Any, Iterable, Mapping, Optional, Union
from urllib.parse import quote, urlencode

from .arguments import _CLIENT_PORT, _check_variables, _scope_prefix, _seconds, _server_url
from .cipher import _Cipher, _Decrypt, _load_cipher, _pass_through, _without_key
from .cluster import _Cluster
from .concurrency import _Cancelled
from .credentials import _TokenSource, _load_tls, _load_token
from .errors import LatchkeyError, _log
from .lifecycle import _handle_termination
from .transport import _Request, _Transport


class _LossLog:
    """Logs lost locks by name, up to a limit per minute. Concurrent losses can exceed the limit slightly."""

    _LINES_MAX = 20

    def __init__(self) -> None:
        self._until = -math.inf
        self._lines = 0

    def add(self, name: str, token: int, reason: str) -> None:
        if time.monotonic() >= self._until:
            self._until, self._lines = time.monotonic() + 60, 0
        self._lines += 1
        if self._lines <= self._LINES_MAX:
            last = "; further losses in this minute are not logged" if self._lines == self._LINES_MAX else ""
            _log.warning("%s was lost (%s), fencing token %d%s", name, reason, token, last)


class _Connection:
    """The part of Client that does not depend on locks or views. Client documents the options."""

    def __init__(
        self,
        servers: Union[str, Iterable[str], None] = None,
        *,
        token: Optional[str] = None,
        token_file: Union[str, os.PathLike[str], None] = None,
        ca_file: Optional[str] = None,
        cert_file: Optional[str] = None,
        key_file: Optional[str] = None,
        key_password: Optional[str] = None,
        scope: Optional[str] = None,
        session_timeout: float = 10,
        retry_timeout: float = 10,
        owner: Optional[str] = None,
        application: Optional[str] = None,
        labels: Optional[Mapping[str, str]] = None,
        cipher_key_file: Union[str, os.PathLike[str], None] = None,
        cipher_key: Optional[str] = None,
        cipher_passthrough: bool = False,
        snapshot_dir: Union[str, os.PathLike[str], None] = None,
    ) -> None:
        _check_variables()
        servers = servers or os.environ.get("LATCHKEY_API")
        if not servers and os.environ.get("LATCHKEY_SERVER"):
            servers = [_CLIENT_PORT + each.strip() for each in os.environ["LATCHKEY_SERVER"].split("/")[0].split(",")]
        servers = servers or "http://localhost:8080"
        urls = [_server_url(each) for each in (servers.split(",") if isinstance(servers, str) else servers)]
        if not 0 < session_timeout < math.inf:
            raise ValueError(f"session_timeout must be positive and finite, but is {session_timeout}")
        self._address = frozenset(urls)
        self._scope_prefix = _scope_prefix(os.environ.get("LATCHKEY_SCOPE", "") if scope is None else scope)
        self.session_timeout = session_timeout
        self._loss_log = _LossLog()
        self.retry_timeout = _seconds("retry_timeout", retry_timeout)
        self._owner = owner
        self._application = application
        self._labels = dict(labels or {})
        if not all(isinstance(text, str) for label in self._labels.items() for text in label):
            raise ValueError(f"label names and values must be strings, but are {self._labels}")
        self._closed = False
        ca_file = ca_file or os.environ.get("LATCHKEY_CA")
        tls, has_certificate = _load_tls(ca_file, cert_file, key_file, key_password)
        client_port_tls = bool(ca_file or has_certificate)
        tokens = _load_token(token, token_file, has_certificate)
        self._cluster = _Cluster(urls, tokens, _Transport(tls, client_port_tls, session_timeout))
        self._cipher = _load_cipher(cipher_key, cipher_key_file, ["cipher_key", "cipher_key_file"])
        self._cipher_error: Optional[Exception] = None
        if self._cipher and cipher_passthrough:
            raise ValueError("cipher_passthrough and an encryption key are mutually exclusive")
        if not self._cipher and not cipher_passthrough:
            names = ["LATCHKEY_CIPHER_KEY", "LATCHKEY_CIPHER_KEY_FILE"]
            try:
                self._cipher = _load_cipher(os.environ.get(names[0]) or None, os.environ.get(names[1]) or None, names)
            except (ValueError, ImportError) as e:
                self._cipher_error = e  # the variable can be meant for another program, so locks must still work
        keyless = _pass_through if cipher_passthrough else _without_key
        self._decrypt: _Decrypt = self._cipher.decrypt if self._cipher else keyless
        directory = os.environ.get("LATCHKEY_SNAPSHOT_DIR", "") if snapshot_dir is None else os.fspath(snapshot_dir)
        self._snapshot_dir = directory and os.path.abspath(directory)
        _handle_termination()  # the threads that acquire locks or open views may be unable to do so

    @property
    def token(self) -> Optional[str]:
        """The access token. Assigning one replaces the current token or token file."""
        return self._cluster.tokens.current

    @token.setter
    def token(self, token: Optional[str]) -> None:
        self._cluster.tokens = _TokenSource(token)

    @property
    def owner(self) -> str:
        """The instance name. The default contains the process ID, so each forked worker has its own."""
        return self._owner or f"{os.getpid()}@{socket.gethostname()}"

    @owner.setter
    def owner(self, owner: str) -> None:
        self._owner = owner

    @property
    def _holder(self) -> str:
        """The name of this client as a lock holder."""
        if self._application and not self._owner:
            return f"{self._application}@{socket.gethostname()}:{os.getpid()}"
        return self.owner

    def _call(self, request: _Request, cancelled: _Cancelled) -> Any:
        deadline = time.monotonic() + self.retry_timeout
        return self._cluster.call(request, deadline, lambda: self._closed or cancelled())[0]

    def _checked_cipher(self) -> Optional[_Cipher]:
        if self._cipher_error:
            raise self._cipher_error.with_traceback(None)
        return self._cipher

    def _entry(self, namespace: str, key: str, cancelled: _Cancelled) -> Any:
        query = urlencode({"key": key, "consistency": "linearizable"})
        try:
            return self._call(_Request("GET", f"namespaces/{quote(namespace, safe='')}/value?{query}"), cancelled)
        except LatchkeyError as e:
            if e.kind == "not-found":
                return None
            raise

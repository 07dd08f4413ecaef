"""The client: its options, and single reads and writes."""

from __future__ import annotations

import base64
import math
import os
import socket
import time
from typing import Any, Dict, Iterable, Mapping, NamedTuple, Optional, Union
from urllib.parse import quote, urlencode

from .arguments import _CLIENT_PORT, _check_variables, _scope_prefix, _seconds, _server_url, _split_name
from .cipher import _Cipher, _Decrypt, _load_cipher, _pass_through, _without_key
from .cluster import _Cluster
from .concurrency import _Cancelled, _never
from .credentials import _TokenSource, _load_tls, _load_token
from .election import Election
from .encoding import _decode_text
from .errors import InvalidValueError, LatchkeyError, _log
from .lease import Lease
from .lifecycle import _close_all, _failure, _failure_at_close, _handle_termination, _open_leases, _open_views
from .lock import Lock
from .transport import _Request, _Transport
from .values import _Value
from .view import View


class _LossLog:
    """Logs lost locks by name, up to a limit per minute. Concurrent losses can exceed the limit slightly."""

    _LINES_MAX = 20

    def __init__(self) -> None:
        self._until = -math.inf
        self._lines = 0

    def add(self, lease: Lease, reason: str) -> None:
        if time.monotonic() >= self._until:
            self._until, self._lines = time.monotonic() + 60, 0
        self._lines += 1
        if self._lines <= self._LINES_MAX:
            last = "; further losses in this minute are not logged" if self._lines == self._LINES_MAX else ""
            _log.warning("%s was lost (%s), fencing token %d%s", lease.name, reason, lease.token, last)


class Entry(NamedTuple):
    """A published value and its version."""

    value: str
    version: int


class Client:
    """A client of one cluster. It connects on first use. Use one client per process.

    servers: HTTP URLs as a list or comma-separated string. Default: $LATCHKEY_API, then the servers whose
        client ports are in $LATCHKEY_SERVER, then http://localhost:8080
    token: access token. Default: $LATCHKEY_TOKEN
    token_file: file with the access token, which is reloaded when it changes. Default: $LATCHKEY_TOKEN_FILE, unless
        the client has a token or a certificate
    ca_file: PEM file with CA certificates. Default: $LATCHKEY_CA, then the system truststore
    cert_file, key_file, key_password: PEM client certificate and private key for mutual TLS. The key can be in
        cert_file. Default: $LATCHKEY_CERT and $LATCHKEY_KEY
    scope: separates locks and elections from those of other scopes, such as "prod"; "" for none. Default:
        $LATCHKEY_SCOPE
    session_timeout: time without a heartbeat after which the servers release this client's locks
    retry_timeout: how long to retry before raising UnavailableError; math.inf retries indefinitely
    owner: instance name, shown for locks and in the delivery status. Default: pid@host
    application: application name, shown for locks and in the delivery status. Default: the instance name
    labels: labels by which gray releases can select this instance, such as {"zone": "a"}
    cipher_key_file, cipher_key: Base64 keys that decrypt {cipher} values, in a file or as text. They require the
        cryptography package. Default: $LATCHKEY_CIPHER_KEY_FILE or $LATCHKEY_CIPHER_KEY
    cipher_passthrough: return {cipher} values as published, for an application that decrypts them itself. Otherwise
        they are unusable without a key.
    snapshot_dir: directory for local snapshots, with which views start during an outage; "" for none. Default:
        $LATCHKEY_SNAPSHOT_DIR

    Raises ValueError if a token or certificate file is unusable, also one from the environment, and if one of these
    environment variables is misspelled.
    """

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

    def lock(self, name: str, *, timeout: Optional[float] = None, shared: bool = False, min_hold: float = 0) -> Lock:
        """Returns the lock with this name. A / separates segments, as in orders/42.

        timeout: maximum wait of `with` and acquire(). Default: wait indefinitely
        shared: acquire a shared (read) lock, which excludes only exclusive holders
        min_hold: seconds after the grant for which the lock stays unavailable, even after a release or crash
        """
        return Lock(self, name, timeout, shared, min_hold)

    def election(self, name: str) -> Election:
        """Returns the election with this name. Names follow the rules for locks, in a separate namespace."""
        return Election(self, name)

    def view(self, prefix: str) -> View:
        """Opens a view of a namespace, or of a prefix such as orders/db. Loading starts immediately; see View.ready."""
        return View(self, prefix)

    def read(self, key: str, *, decrypt: bool = True) -> Optional[Entry]:
        """Returns the published text of NAMESPACE/KEY, or None. The read is linearizable and ignores gray releases.

        decrypt: pass False to get the text as published, with its ciphertext and line breaks, for example to copy it
        """
        return self._read(key, decrypt, _never)

    def decrypt(self, text: str) -> str:
        """Decrypts a {cipher} value, such as one inside a YAML file. Returns other text unchanged.

        Raises InvalidValueError if the value cannot be decrypted, also because the client has no key.
        """
        cipher = self._checked_cipher()
        return cipher.decrypt(text) if cipher else _without_key(text)

    def publish(
        self, key: str, value: Union[str, bytes], *, if_version: Optional[int] = None, comment: str = ""
    ) -> Optional[int]:
        """Publishes a value for NAMESPACE/KEY. Returns its new version, or None if the key already had this value.

        if_version: raise VersionConflictError unless the key has this version; 0 requires that it does not exist

        An UnavailableError of the kind "outcome-unknown" means that the value may have been published.
        """
        return self._publish(key, value, if_version, comment, _never)

    def close(self) -> None:
        """Cancels pending calls, releases all locks and closes all views. Idempotent."""
        self._close(_failure_at_close())

    def __enter__(self) -> Client:
        return self

    def __exit__(self, _kind: Any = None, error: Optional[BaseException] = None, _traceback: Any = None) -> None:
        self._close(_failure(error))

    def _close(self, failure: Optional[str]) -> None:
        self._closed = True
        leases = [lease for lease in list(_open_leases) if lease._client is self]
        views = [view for view in list(_open_views) if view._client is self]
        _close_all(leases, views, "the client was closed", failure)
        self._cluster.transport.close_idle()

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

    def _read(self, name: str, decrypt: bool, cancelled: _Cancelled) -> Optional[Entry]:
        if decrypt:
            self._checked_cipher()
        found = self._entry(*_split_name(name, is_prefix=False), cancelled)
        if found is None:
            return None
        value = _Value.of(found, self._decrypt if decrypt else _pass_through)
        if not decrypt:
            value = value._replace(text=_decode_text(value.data))
        if value.text is None:
            problem = value.fault or "the value is not valid UTF-8; read it with View.get_bytes"
            raise InvalidValueError(f"{name}: {problem}")
        return Entry(value.text, value.version)

    def _publish(
        self, name: str, value: Union[str, bytes], if_version: Optional[int], comment: str, cancelled: _Cancelled
    ) -> Optional[int]:
        namespace, key = _split_name(name, is_prefix=False)
        if not isinstance(value, (str, bytes)):
            raise TypeError(f"the value of {name} must be str or bytes, but is {type(value).__name__}")
        data = value.encode() if isinstance(value, str) else value
        change: Dict[str, Any] = {"key": key, "valueBase64": base64.b64encode(data).decode()}
        if if_version is not None:
            change["ifVersion"] = if_version
        body = {"author": self._application or self.owner, "comment": comment, "changes": [change]}
        path = f"namespaces/{quote(namespace, safe='')}/releases"
        release = self._call(_Request("POST", path, body, idempotent=False), cancelled)
        return int(release["changes"][0]["version"]) if release.get("changes") else None

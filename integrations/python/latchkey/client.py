"""The client: the entry point to locks and views, and single reads and writes."""

from __future__ import annotations

import base64
from typing import Any, Dict, NamedTuple, Optional, Union
from urllib.parse import quote

from .arguments import _split_name
from .cipher import _pass_through, _without_key
from .concurrency import _Cancelled, _never
from .connection import _Connection
from .election import Election
from .encoding import _decode_text
from .errors import InvalidValueError
from .lifecycle import _close_all, _failure, _failure_at_close, _open_leases, _open_views
from .lock import Lock
from .transport import _Request
from .values import _Value
from .view import View


class Entry(NamedTuple):
    """A published value and its version."""

    value: str
    version: int


class Client(_Connection):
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

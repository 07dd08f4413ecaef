"""Loads access tokens and TLS certificates, and follows token rotations."""

from __future__ import annotations

import os
import re
import ssl
import time
from typing import List, Optional, Tuple, Union

from .encoding import _decode_text
from .errors import _log

_TOKEN_CHECK_INTERVAL = 0.5  # how often a client in use reads its token file
_TOKEN_RETRY_INTERVAL = 5.0  # how often it tries a token from that file that no server has accepted
_TOKEN_FILE_BYTES_MAX = 16_384


def _token_id(token: Optional[str]) -> str:
    """Returns the identity, which a rotation preserves, or "" for other text such as the admin key."""
    found = re.fullmatch(r"lk_([a-z2-7]{8})_[A-Za-z0-9_-]{49}", (token or "").strip())
    return found[1] if found else ""


def _read_token(file: str) -> str:
    if _token_id(os.path.basename(file)):
        raise ValueError("the token file must be a path, but is an access token")
    try:
        with open(file, "rb") as stream:
            token = (_decode_text(stream.read(_TOKEN_FILE_BYTES_MAX)) or "").strip()
    except OSError as e:
        raise ValueError(f"cannot read the access token from {file}: {e.strerror}") from None
    if not re.fullmatch(r"[!-~]{1,4096}", token):
        found = "" if token else ", but has no text"
        raise ValueError(f"{file} must contain only the access token, on one line{found}")
    return token


class _TokenSource:
    """The client's access token. New content of its file replaces the token only after a server has accepted it.

    It has no lock, which a fork could leave held. The next read of the file corrects the result of a race.
    """

    def __init__(self, token: Optional[str], file: Optional[str] = None) -> None:
        self.current = token
        self._file = file
        self._offered = token  # the last usable content of the file
        self._replaced: Optional[str] = None  # the newer secret, if the file was reverted during an overlap
        self._next_read = 0.0
        self._next_try = 0.0
        self._problem = ""

    def candidates(self, rejected: bool = False) -> List[str]:
        """Returns the tokens to verify. `rejected` means that a server has just rejected the current one."""
        if self._file and (rejected or time.monotonic() >= self._next_read):
            self._next_read = time.monotonic() + _TOKEN_CHECK_INTERVAL
            self._read(self._file)
        if not rejected and time.monotonic() < self._next_try:
            return []
        return [each for each in (self._offered, self._replaced if rejected else None) if each and each != self.current]

    def accept(self, token: str) -> None:
        current = self.current
        if token != current and token in (self._offered, self._replaced):
            self.current, self._replaced = token, current if _token_id(token) == _token_id(current) else None

    def postpone(self, token: str, invalid: bool) -> None:
        if token == self._offered:
            self._next_try = time.monotonic() + _TOKEN_RETRY_INTERVAL
            if invalid:
                self._warn(f"the access token in {self._file} is unknown, revoked or expired")

    def _read(self, file: str) -> None:
        if os.path.exists(file) and not os.path.isfile(file):
            return  # reading a pipe again would block
        try:
            token = _read_token(file)
        except ValueError as e:
            self._warn(str(e))
            return
        if _token_id(self.current) and not _token_id(token):
            self._warn(f"{file} does not contain a complete access token")
        elif token != self._offered or token == self.current:
            self._offered, self._next_try, self._problem = token, 0, ""

    def _warn(self, problem: str) -> None:
        if problem != self._problem:
            self._problem = problem
            _log.warning("%s; the client keeps its current credentials", problem)


def _load_token(token: Optional[str], file: Union[str, os.PathLike[str], None], has_certificate: bool) -> _TokenSource:
    if token and file:
        raise ValueError("token and token_file are mutually exclusive")
    if file:
        return _TokenSource(_read_token(os.fspath(file)), os.path.abspath(file))
    if token:
        return _TokenSource(token)
    token, file = os.environ.get("LATCHKEY_TOKEN"), os.environ.get("LATCHKEY_TOKEN_FILE")
    if not file:
        return _TokenSource(token)
    if token or has_certificate:
        _log.warning("ignoring LATCHKEY_TOKEN_FILE: %s is set", "LATCHKEY_TOKEN" if token else "a client certificate")
        return _TokenSource(token)
    try:
        return _TokenSource(_read_token(file), os.path.abspath(file))
    except ValueError as e:
        raise ValueError(f"LATCHKEY_TOKEN_FILE: {e}") from None


class _Binding:
    """The access token of a lease or subscription. Both belong to one identity, so they follow only its rotations."""

    token: Optional[str] = None

    def select(self, current: Optional[str]) -> Optional[str]:
        return self.token if self.token and _token_id(self.token) != _token_id(current) else current


def _load_tls(
    ca_file: Optional[str], cert_file: Optional[str], key_file: Optional[str], key_password: Optional[str]
) -> Tuple[ssl.SSLContext, bool]:
    """Returns the TLS context, and whether it has a client certificate."""
    if key_file and not cert_file:
        raise ValueError("key_file requires cert_file")
    source = "" if cert_file else "LATCHKEY_CERT: "
    if not cert_file:
        cert_file, key_file = os.environ.get("LATCHKEY_CERT"), os.environ.get("LATCHKEY_KEY")
    try:
        tls = ssl.create_default_context(cafile=ca_file)
    except OSError as e:
        raise ValueError(f"{ca_file} contains no readable PEM certificate: {e}") from None
    try:
        if cert_file:  # without a password, OpenSSL would prompt for one
            tls.load_cert_chain(cert_file, key_file or None, key_password or "")
    except OSError as e:
        problem = f"cannot load the PEM client certificate {cert_file} and its private key: {e}"
        raise ValueError(source + problem) from None
    return tls, bool(cert_file)

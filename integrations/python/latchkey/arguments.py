"""Validates URLs, names and durations."""

from __future__ import annotations

import math
import os
import re
from typing import Optional, Set, Tuple

_CLIENT_PORT = "clients://"  # marks a client port whose HTTP port has not been discovered yet
_VARIABLES = "API CA CERT CIPHER_KEY CIPHER_KEY_FILE KEY SCOPE SERVER SNAPSHOT_DIR TOKEN TOKEN_FILE".split()


def _check_variables() -> None:
    """Rejects a variable that is one typo away from one that the client reads. Other programs share the prefix."""

    def forms(name: str) -> Set[str]:
        text = re.sub("[^A-Z0-9]", "", name.upper())
        return {text, *(text[:i] + text[i + 1 :] for i in range(len(text) if len(text) > 3 else 0))}

    for name in os.environ.keys() - {"LATCHKEY_" + each for each in [*_VARIABLES, "SERVERS"]}:  # that is Spring's
        rest = name[8:] if name.upper().startswith("LATCHKEY") else ""
        for stem in (rest, re.sub("_FILE$", "", rest)) if rest else ():
            for known in _VARIABLES:
                if forms(stem) & forms(known):
                    raise ValueError(f"unknown environment variable {name}; did you mean LATCHKEY_{known}?")


def _server_url(text: str) -> str:
    """Normalizes a URL like the CLI does: http:// is optional, and /api/v1 is removed."""
    if text.startswith(_CLIENT_PORT):
        return text
    url = text.strip() if "://" in text else "http://" + text.strip()
    if not re.fullmatch(r"https?://(\[[^\]\s]+\]|[^/?#@\s:]+)(:\d{1,5})?(/[^?#@\s]*)?", url):
        raise ValueError(f"'{text.rpartition('@')[2]}' must be an HTTP API URL such as http://localhost:8080")
    return re.sub(r"(/api/v1)?/*$", "", url)


def _check_segments(text: str, path: str) -> None:
    if any(segment in ("", ".", "..") for segment in path.split("/")):
        raise ValueError(f"'{text}' must not be empty, have an extra slash, or contain a . or .. segment")


def _scope_prefix(scope: str) -> str:
    """Returns the text that precedes lock and election names in requests."""
    if scope and not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]{0,63}", scope):
        raise ValueError(
            f"invalid scope {scope!r}: it must have 1 to 64 ASCII letters, digits, '.', '_' or '-',"
            " and start with a letter or digit"
        )
    return scope and scope + "/"


def _split_name(text: str, is_prefix: bool) -> Tuple[str, str]:
    """Splits NAMESPACE/KEY like the CLI: it can start with /config/, and a prefix can end with a slash."""
    path = re.sub(r"^/config/", "", text)
    if is_prefix and path.endswith("/"):
        path = path[:-1]
    _check_segments(text, path)
    namespace, _, key = path.partition("/")
    if not key and not is_prefix:
        raise ValueError(f"'{text}' must have the form NAMESPACE/KEY, such as orders/pool.max")
    return namespace, key


def _seconds(name: str, value: Optional[float]) -> float:
    if value is not None and math.isnan(value):
        raise ValueError(f"{name} must be a number of seconds, but is NaN")
    return math.inf if value is None else max(0, value)

"""Decodes and compares configuration values."""

from __future__ import annotations

import base64
import contextlib
import json
import re
from typing import Any, Dict, NamedTuple, Optional, Tuple

from .cipher import _CIPHER_PREFIX, _Decrypt, _map_strings
from .encoding import _decode_text
from .errors import InvalidValueError

_ONE_LINE = re.compile(r"([^\r\n]*)[\r\n]+")


class _Value(NamedTuple):
    data: bytes  # as published
    text: Optional[str]  # None for binary data, and if decryption failed
    version: int
    deleted: bool = False  # kept only for a gray deletion, which the application can reject
    secrets: Tuple[str, ...] = ()  # the plaintexts of the value and of the strings inside it
    fault: str = ""  # why decryption failed

    @property
    def gray(self) -> bool:
        return self.version < -1

    @staticmethod
    def of(entry: Dict[str, Any], decrypt: _Decrypt) -> _Value:
        data = entry["value"].encode() if entry["encoding"] == "utf-8" else base64.b64decode(entry["value"])
        text = _decode_text(data)
        secrets: Tuple[str, ...] = ()
        if text and _CIPHER_PREFIX in text:
            try:
                text, secrets = _decrypt_value(text, decrypt)
            except InvalidValueError as e:
                return _Value(data, None, entry["version"], fault=str(e))
        line = text and text[-1] in "\r\n" and _ONE_LINE.fullmatch(text)  # editors end a file with a line break
        return _Value(data, line[1] if line else text, entry["version"], secrets=secrets)


def _decrypt_value(text: str, decrypt: _Decrypt) -> Tuple[str, Tuple[str, ...]]:
    """Returns the text and its secrets. A JSON document is checked now, so that get_json cannot fail to decrypt it."""
    secrets = []

    def collect(each: str) -> str:
        plaintext = decrypt(each)
        if plaintext != each:
            secrets.append(plaintext)
        return plaintext

    text = collect(text)
    try:
        document = json.loads(text)
    except (ValueError, RecursionError):
        document = None
    with contextlib.suppress(RecursionError):  # get_json fails too
        _map_strings(document, collect)
    return text, tuple(secrets)


def _content(value: Optional[_Value]) -> Optional[bytes]:
    """Identifies a value. Encrypting the same plaintext again, as in a key rotation, is not a change."""
    if value is None:
        return None
    return value.text.encode() if value.secrets and value.text is not None else value.data

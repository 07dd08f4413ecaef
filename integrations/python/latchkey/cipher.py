"""Decrypts values, and masks their plaintexts."""

from __future__ import annotations

import contextlib
import importlib
import json
import os
from typing import Any, Callable, Iterable, List, Optional, Union

from .encoding import _decode_base64, _decode_text
from .errors import InvalidValueError

_CIPHER_PREFIX = "{cipher}"
_NONCE_BYTES = 12
_TAG_BYTES = 16

_Decrypt = Callable[[str], str]


class _Cipher:
    """Decrypts the format of the Java client's AesCipher: the Base64 of a nonce, AES-GCM ciphertext and its tag."""

    def __init__(self, keys: str, source: str) -> None:
        try:  # imported by name, so that type checkers do not require the optional package
            aes_gcm = importlib.import_module("cryptography.hazmat.primitives.ciphers.aead").AESGCM
            self._invalid_tag = importlib.import_module("cryptography.exceptions").InvalidTag
        except ImportError as e:
            advice = "install it with: pip install 'latchkey-client[cipher]'"
            raise ImportError(f"the key in {source} requires the cryptography package; {advice}") from e
        self._keys = []
        for number, text in enumerate(keys.split() or [""], 1):
            key = _decode_base64(text)
            if key is None:
                raise ValueError(f"cannot read a key from {source}: key {number} is not valid Base64")
            if len(key) not in (16, 24, 32):
                rule = "an AES key must have 16, 24 or 32 bytes"
                raise ValueError(f"cannot read a key from {source}: key {number} has {len(key)} bytes; {rule}")
            self._keys.append(aes_gcm(key))

    def decrypt(self, text: str) -> str:
        """Returns the plaintext, or the text itself if it is not encrypted. Raises InvalidValueError."""
        if not text.startswith(_CIPHER_PREFIX):
            return text
        data = _decode_base64(text[len(_CIPHER_PREFIX) :].strip())
        if data is None or len(data) < _NONCE_BYTES + _TAG_BYTES:
            problem = "is not valid Base64" if data is None else "is too short"
            raise InvalidValueError(f"cannot be decrypted: the text after {_CIPHER_PREFIX} {problem}")
        for key in self._keys:
            with contextlib.suppress(self._invalid_tag):
                return str(key.decrypt(data[:_NONCE_BYTES], data[_NONCE_BYTES:], None), "utf-8", "replace")
        raise InvalidValueError(
            "cannot be decrypted: the value was encrypted with a different key, or has been modified"
        )


def _pass_through(text: str) -> str:
    return text


def _without_key(text: str) -> str:
    """Takes the place of _Cipher.decrypt, so that ciphertext is not mistaken for a password."""
    if text.startswith(_CIPHER_PREFIX):
        raise InvalidValueError(
            "cannot be decrypted: no encryption key is configured; set LATCHKEY_CIPHER_KEY_FILE or cipher_key_file,"
            " or cipher_passthrough=True to receive the ciphertext"
        )
    return text


def _load_cipher(key: Optional[str], file: Union[str, os.PathLike[str], None], names: List[str]) -> Optional[_Cipher]:
    """Returns None if no key is configured. `names` are the settings that supplied the key and the file."""
    if key is not None and file is not None:
        raise ValueError(f"{names[0]} and {names[1]} are mutually exclusive")
    if file is None:
        return None if key is None else _Cipher(key, names[0])
    try:
        with open(file, "rb") as stream:
            text = _decode_text(stream.read())
    except OSError as e:
        raise ValueError(f"cannot read a key from {file}: {e.strerror}") from None
    if text is None:
        raise ValueError(f"cannot read a key from {file}: the file must contain Base64 text")
    return _Cipher(text, os.fspath(file))


def _map_strings(node: Any, convert: Callable[[str], str]) -> Any:
    """Converts the string values of a parsed JSON document."""
    if isinstance(node, dict):
        return {name: _map_strings(each, convert) for name, each in node.items()}
    if isinstance(node, list):
        return [_map_strings(each, convert) for each in node]
    return convert(node) if isinstance(node, str) else node


def _redact(text: str, secrets: Iterable[str]) -> str:
    """Masks the secrets, also in their quoted forms."""
    forms = {form for each in secrets for form in (each, each.strip(), repr(each)[1:-1], json.dumps(each)[1:-1])}
    for form in sorted(filter(None, forms), key=len, reverse=True):
        text = text.replace(form, "***")
    return text

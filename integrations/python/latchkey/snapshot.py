"""Local snapshots, from which a view starts while the servers cannot provide its values."""

from __future__ import annotations

import base64
import contextlib
import glob
import gzip
import json
import os
import re
import tempfile
import threading
import time
import zlib
from typing import Callable, Collection, Optional

from .cipher import _Decrypt
from .errors import LatchkeyError, _log
from .release import _Release
from .values import _Value, _content

_FORMAT = 1
_PAUSE = 1.0  # between writes
_RETRY_PAUSE = 10.0
_ABANDONED_AFTER = 3600  # a temporary file of this age was left by a killed process


class _Snapshot:
    """The snapshot file of one view. It is replaced atomically, so processes can share it, also with Node.js.

    It is JSON with the values as published, so that secrets stay encrypted, and gzip adds the checksum.
    """

    def __init__(self, directory: str, name: str, decrypt: _Decrypt) -> None:
        readable = re.sub(r"[^\w.-]+", "_", name, flags=re.ASCII)[:150]
        self.file = os.path.join(directory, f"{readable}-{zlib.crc32(name.encode()):08x}.json.gz")
        self.lock = threading.Lock()
        self._name = name
        self.values = self._read(decrypt)  # those in the file, or None if there is none
        self._previous = self.values
        self._source: Optional[_Release] = None  # the view's values that were saved last
        self._failing = False
        # A starting application gets time to refuse its first values before they replace a snapshot.
        self._next_write = 0.0 if self.values is None else time.monotonic() + _PAUSE

    def delay(self, values: _Release) -> Optional[float]:
        """Returns the time until these values may be saved, or None if they have been."""
        return None if values is self._source else max(0, self._next_write - time.monotonic())

    def save(self, values: _Release, published: Callable[[], Optional[_Release]]) -> None:
        """`published` returns the values without gray ones, or None if they cannot be saved now. Requires the lock."""
        self._next_write = time.monotonic() + _RETRY_PAUSE
        try:
            saved = published()
        except LatchkeyError as e:
            _log.debug("keeping the snapshot %s: %s", self.file, e)
            return
        if saved and ((self.values and not saved.differences(self.values)) or self._replace(saved)):
            self._source, self._next_write = values, time.monotonic() + _PAUSE

    def withdraw(self, refused: Collection[str], values: _Release) -> None:
        """Puts the previous snapshot back if the file has a value that was refused later. Requires the lock."""

        def has_refused(saved: Optional[_Release]) -> bool:
            return saved is not None and any(_content(saved.get(key)) == _content(values.get(key)) for key in refused)

        if has_refused(self.values) and not has_refused(self._previous) and self._replace(self._previous):
            self._previous, self._source = self.values, None

    def _read(self, decrypt: _Decrypt) -> Optional[_Release]:
        try:
            with gzip.open(self.file) as stream:
                content = json.load(stream)
            if (content["format"], content["prefix"]) != (_FORMAT, self._name):
                raise ValueError(f"it must have format {_FORMAT} and the keys of {self._name}")
            return _Release().updated({entry["key"]: _Value.of(entry, decrypt) for entry in content["values"]})
        except FileNotFoundError:
            return None
        except (OSError, EOFError, zlib.error, ValueError, LookupError, TypeError) as e:
            _log.warning("ignoring the local snapshot %s: %s", self.file, e)
            return None

    def _replace(self, values: Optional[_Release]) -> bool:
        try:
            if values is None:
                os.remove(self.file)
            else:
                self._write(values)
        except OSError as e:
            if not self._failing:
                _log.warning("cannot write the local snapshot %s, so a start in an outage can fail: %s", self.file, e)
            self._failing = True
            return False
        self._previous, self.values, self._failing = self.values, values, False
        return True

    def _write(self, values: _Release) -> None:
        entries = [
            {"key": key, "version": value.version, "encoding": "base64", "value": base64.b64encode(value.data).decode()}
            for key, value in values.items()
        ]
        data = gzip.compress(json.dumps({"format": _FORMAT, "prefix": self._name, "values": entries}).encode(), 1)
        directory, name = os.path.split(self.file)
        os.makedirs(directory, 0o700, exist_ok=True)
        for each in glob.glob(glob.escape(self.file) + "*.tmp"):
            with contextlib.suppress(FileNotFoundError):
                if os.path.getmtime(each) < time.time() - _ABANDONED_AFTER:
                    os.remove(each)
        descriptor, unfinished = tempfile.mkstemp(".tmp", name, directory)  # only the owner can read it
        try:
            with open(descriptor, "wb") as stream:
                stream.write(data)
                stream.flush()
                os.fsync(descriptor)
            os.replace(unfinished, self.file)
        except BaseException:
            os.remove(unfinished)
            raise

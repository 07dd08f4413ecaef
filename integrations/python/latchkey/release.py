"""The values of a view at one moment."""

from __future__ import annotations

from typing import Dict, Iterator, List, Mapping, Optional, Tuple

from .values import _Value

_BUCKETS = 251  # a prime, because each bucket indexes its keys by the low bits of the same hash


class _Release:
    """Values by full key. Immutable, so that any thread, and a forked process, sees a release as a whole.

    A release shares the buckets without changes with its predecessor, so deriving and comparing skip most keys.
    """

    def __init__(self) -> None:
        self._buckets: List[Dict[str, _Value]] = [{}] * _BUCKETS
        self.gray: Dict[str, _Value] = {}  # includes gray deletions, which the application can reject

    def get(self, key: str) -> Optional[_Value]:
        return self._buckets[hash(key) % _BUCKETS].get(key)

    def entry(self, key: str) -> Optional[_Value]:
        """Returns a value or a gray deletion."""
        return self.gray.get(key) or self.get(key)

    def version(self, key: str) -> int:
        entry = self.entry(key)
        return entry.version if entry else -1

    def items(self) -> Iterator[Tuple[str, _Value]]:
        return (item for bucket in self._buckets for item in bucket.items())

    def updated(self, changes: Mapping[str, Optional[_Value]]) -> _Release:
        """Returns the release after these changes, in which None deletes a key."""
        if not changes:
            return self
        result = _Release()
        result._buckets, result.gray = list(self._buckets), dict(self.gray)
        for index in {hash(key) % _BUCKETS for key in changes}:
            result._buckets[index] = dict(self._buckets[index])
        for key, value in changes.items():
            bucket = result._buckets[hash(key) % _BUCKETS]
            if value and not value.deleted:
                bucket[key] = value
            else:
                bucket.pop(key, None)
            if value and value.gray:
                result.gray[key] = value
            else:
                result.gray.pop(key, None)
        return result

    def differences(self, other: _Release) -> List[str]:
        """Returns the keys that have another value or version in the other release, or exist in only one. Sorted."""
        pairs = [(ours, theirs) for ours, theirs in zip(self._buckets, other._buckets) if ours is not theirs]
        return sorted(key for ours, theirs in pairs for key in {*ours, *theirs} if ours.get(key) != theirs.get(key))

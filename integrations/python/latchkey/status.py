"""The delivery status that a view reports."""

from __future__ import annotations

import itertools
import threading
from typing import Any, Callable, Collection, Dict, List, Mapping, Optional, Set, Tuple

from .release import _Release
from .values import _Value, _content

_REJECTIONS_MAX = 100
_UNREAD_MAX = 20  # warnings per report
_READS_MAX = 10_000  # beyond this many keys, a view remembers only the reads of keys that exist
_REMARK = 1 << 30  # inverting this bit of its version turns a rejection into a remark
_REASON_LENGTH_MAX = 200


class _KeyUse:
    """How the application has read a key, which is how a new instance would read its next value."""

    def __init__(self) -> None:
        self.parsers: Dict[str, Callable[[str], Any]] = {}  # by the description of the type
        self.required: Set[str] = set()  # the types that were read without a fallback
        self.optional = False  # whether it was read while it did not exist
        self.failed: Optional[_Value] = None  # the last value for which a getter raised
        self.probed = False  # whether another getter then converted that value, so that any one type suffices

    def problem(self, value: _Value) -> str:
        """Returns why a new value or a gray deletion is unusable, or ""."""
        if value.deleted:
            missed = self.required - {"text"} and not self.optional
            return "the key must exist, because the application reads it without a fallback" if missed else ""
        parsers = self.parsers.copy()
        failed = [expected for expected, parse in parsers.items() if not self._converts(value, parse)]
        if not failed or (self.probed and len(failed) < len(parsers)):
            return ""
        return "the value must be " + failed[0]

    @staticmethod
    def _converts(value: _Value, parse: Callable[[str], Any]) -> bool:
        if value.text is None:
            return False
        try:
            parse(value.text)
        except (ValueError, RecursionError):
            return False
        return True


class _DeliveryStatus:
    """What a view reports about its values: rejections, and warnings about how the application reads them."""

    def __init__(self, root: str, folder: str) -> None:
        self.lock = threading.RLock()  # shared with the view, so that its values and their status change atomically
        self.changed = False  # whether there is something new to report
        self._root = root
        self._folder = folder
        self._release = _Release()  # the one in use
        self._rejected: Dict[str, Tuple[Optional[bytes], str]] = {}  # the rejected content and reason, by full key
        self._held: Dict[str, Tuple[int, str]] = {}  # the version and reason of a change that is held back, likewise
        self._failures: Dict[str, Tuple[int, str]] = {}  # the change number and reason of a listener failure, likewise
        self._unhealthy: Dict[str, Tuple[int, str]] = {}  # the gray version and reason of a health report, likewise
        self._uses: Dict[str, _KeyUse] = {}  # by full key
        self._unread: Dict[str, None] = {}  # the other keys that exist, in the order of their last change
        self._reads_all = False
        self._remarked: Set[str] = set()  # the keys whose next read changes the report

    def record_read(self, key: str, value: Optional[_Value], loaded: bool) -> _KeyUse:
        """A repeated read needs no lock."""
        absent = value is None and loaded
        use = self._uses.get(key)
        if use is None or (absent and not use.optional):
            with self.lock:
                self._unread.pop(key, None)
                self.changed |= key in self._remarked or bool(self._unread and not self._uses)
                use = self._uses.get(key) or _KeyUse()
                # Reading a gray deletion does not show that a new instance can do without a typed value.
                use.optional |= absent and not (key in self._release.gray and use.required - {"text"})
                if value or len(self._uses) < _READS_MAX:
                    self._uses[key] = use
        return use

    def record_snapshot(self) -> None:
        if not self._reads_all:
            with self.lock:
                self._reads_all = True
                self.changed |= bool(self._remarked)

    def reject(self, key: str, value: Optional[_Value], reason: str) -> None:
        """Does nothing if the key no longer has this value."""
        with self.lock:
            rejection = (_content(value), reason[:_REASON_LENGTH_MAX] or "rejected")
            if rejection[0] == _content(self._release.get(key)) and self._rejected.get(key) != rejection:
                self._rejected[key] = rejection
                self.changed = True

    def accept(self, key: str) -> None:
        with self.lock:
            reports: List[Dict[str, Any]] = [self._rejected, self._failures, self._unhealthy]
            if any([each.pop(key, None) for each in reports]):
                self.changed = True

    def report_unhealthy(self, reason: str) -> None:
        reason = ("unhealthy: " + reason)[:_REASON_LENGTH_MAX]
        with self.lock:
            report = {key: (value.version, reason) for key, value in self._release.gray.items()}
            self.changed |= report != self._unhealthy
            self._unhealthy = report

    def listener_failed(self, number: int, changed: Mapping[str, Optional[_Value]], reason: str) -> None:
        with self.lock:
            for key, value in changed.items():
                if _content(value) == _content(self._release.get(key)):
                    self._failures[key] = (number, reason)
                    self.changed = True

    def listeners_succeeded(self, number: int) -> None:
        """Listeners receive all values, so a change that they all accept resolves the failures of earlier changes."""
        with self.lock:
            for key, (failed, _) in list(self._failures.items()):
                if failed < number:
                    del self._failures[key]
                    self.changed = True

    def refused(self) -> Set[str]:
        """Returns the keys whose values in use the application has refused."""
        with self.lock:
            return {*self._rejected, *self._failures}

    def is_holding_back(self) -> bool:
        return bool(self._held)

    def problem(self, key: str, value: Optional[_Value]) -> str:
        """Checks a change against earlier reads. Returns why it is unusable, or ""."""
        use = self._uses.get(key)
        problem = "" if value is None else value.fault or (use.problem(value) if use else "")
        if not problem and self._reads_all and value and not value.deleted and value.text is None:
            before = self._release.get(key)
            if before and before.text is not None:  # it would look deleted
                return "the value must be text"
        return problem

    def hold_back(self, received: _Release, changed: Collection[str], problems: Dict[str, str]) -> bool:
        """Reports all changes as refused. Returns whether the report is new."""
        reasons = dict.fromkeys(changed, f"held back because '{next(iter(problems))}' is unusable"[:_REASON_LENGTH_MAX])
        keys = [*(key for key in changed if key not in problems), *problems]  # a long report keeps its end
        reasons.update(problems)
        with self.lock:
            before = self._held
            self._held = {key: (received.version(key), reasons[key]) for key in keys}
            return before != self._held

    def update(self, release: _Release, changed: Collection[str]) -> None:
        """Takes the view's new values, and withdraws the reports about those that they replace."""
        with self.lock:
            self._release, self._held = release, {}
            for key, (version, _) in list(self._unhealthy.items()):
                if release.version(key) != version:
                    del self._unhealthy[key]
            for key in changed:
                self._rejected.pop(key, None)
                self._failures.pop(key, None)
                self._track_unread(key, release.entry(key))

    def rejections(self) -> List[Dict[str, Any]]:
        with self.lock:
            reasons: Dict[str, Tuple[Any, str]] = {**self._rejected, **self._failures, **self._unhealthy}
            report = {key: (self._release.version(key), r[1]) for key, r in reasons.items()}
            report.update(self._held)
        keys = sorted(report, key=lambda key: report[key][0] < -1)  # rollouts depend on the gray ones
        return [{"key": key, "version": report[key][0], "reason": report[key][1]} for key in keys[-_REJECTIONS_MAX:]]

    def report(self) -> List[Dict[str, Any]]:
        """Returns the warnings and rejections for the next request."""
        with self.lock:
            self.changed = False
            return self._with_remarks(self.rejections())

    def _with_remarks(self, rejections: List[Dict[str, Any]]) -> List[Dict[str, Any]]:
        """Prepends warnings, which do not reject a value. Requires the lock."""
        remarks = {}
        if self._uses and not self._reads_all:
            for key in reversed(list(itertools.islice(reversed(self._unread), _UNREAD_MAX))):
                remarks[key] = f"unread: nothing has read '{key[len(self._folder) :]}' by name; check the spelling"
        for key, value in self._release.gray.items():
            use = self._uses.get(key) if value.deleted else None
            if use and use.required == {"text"} and not use.optional:  # the caller may or may not handle None
                remarks[key] = "unconfirmed: it was read without a fallback, and not again since its deletion"
        for each in rejections:
            remarks.pop(each["key"], None)
        self._remarked = set(remarks)
        entries = [{"key": k, "version": self._release.version(k) ^ _REMARK, "reason": r} for k, r in remarks.items()]
        return (entries + rejections)[-_REJECTIONS_MAX:]

    def _track_unread(self, key: str, value: Optional[_Value]) -> None:
        self._unread.pop(key, None)
        if value is None:
            if len(self._uses) > _READS_MAX:
                self._uses.pop(key, None)
        elif key not in self._uses and not value.deleted and key != self._root:
            self._unread[key] = None

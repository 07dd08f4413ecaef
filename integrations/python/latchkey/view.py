"""Views, which keep configuration in memory and notify listeners."""

from __future__ import annotations

import concurrent.futures
import contextlib
import inspect
import os
import random
import threading
import time
import traceback
from typing import (
    Any,
    Callable,
    Dict,
    List,
    Mapping,
    NoReturn,
    Optional,
    Set,
    Tuple,
    TypeVar,
    Union,
    overload,
)

from . import lifecycle
from .arguments import _check_segments, _seconds, _split_name
from .cipher import _map_strings, _redact
from .concurrency import (
    _CANCEL_LATENCY,
    _CLEANUP_TIMEOUT,
    _RESPONSE_GRACE,
    _Cancelled,
    _Deadline,
    _never,
    _remover,
    _sleep,
    _start,
)
from .connection import _Connection
from .conversion import _match, _parse_duration, _parse_float, _parse_int, _parse_json
from .errors import CancelledError, InvalidValueError, LatchkeyError, UnavailableError, _log
from .release import _Release
from .snapshot import _Snapshot
from .status import _REASON_LENGTH_MAX, _DeliveryStatus
from .subscription import _Subscription
from .values import _Value, _content

_POLL_WAIT = 10.0  # long-poll duration of views, below typical proxy timeouts
_POLL_MARGIN = 3.0  # additional time for the response to a long poll
_REJECTED_PAUSE_MAX = 16.0  # of a view that the servers keep rejecting
_UNWIND_TIME = 3.0  # a process that outlives an exception by this long has handled it
_BLOCKED_AFTER = 10.0  # a listener that takes this long is logged, before the view can become stale
_NO_FALLBACK: Any = object()

_D = TypeVar("_D")
_Listener = Callable[[Dict[str, str], Dict[str, str]], Any]


def _name(listener: _Listener) -> str:
    """Avoids repr(), which could contain values."""
    function = getattr(listener, "func", listener)  # of a functools.partial
    return getattr(function, "__qualname__", type(function).__qualname__)


class _ViewBase:
    """The state, the background thread and the non-blocking methods of View and AsyncView."""

    def __init__(self, client: _Connection, prefix: str) -> None:
        self.prefix = prefix
        self._client = client
        self._namespace, self._root = _split_name(prefix, is_prefix=True)
        if client._closed:
            raise CancelledError("the client was closed")
        self._cipher = client._checked_cipher()
        self._folder = self._root and self._root + "/"
        name = f"{self._namespace}/{self._root}".rstrip("/")
        self._snapshot = _Snapshot(client._snapshot_dir, name, client._decrypt) if client._snapshot_dir else None
        # The last delivery. The keys of a snapshot must not vanish either.
        self._received = (self._snapshot and self._snapshot.values) or _Release()
        self._release = _Release()  # the last usable delivery
        self._last_texts: Tuple[_Release, Dict[str, str]] = (self._release, {})  # see _texts
        self._replaced_secrets: List[str] = []  # those of the previous values, which listeners also receive
        self._listeners: List[_Listener] = []
        self._status: _DeliveryStatus = _DeliveryStatus(self._root, self._folder)
        self._change_number = 0
        self._loaded = False
        self._unusable = ""  # why the initial load was refused
        self._closed: bool = False
        self._process = 0
        self._thread: Optional[threading.Thread] = None
        self._ensure_running()
        lifecycle._handle_termination()

    @property
    def state(self) -> str:
        """LOADING at first, LIVE while a server confirms the values, otherwise STALE, or CLOSED."""
        self._ensure_running()
        if self._closed or not self._loaded:
            return "CLOSED" if self._closed else "LOADING"
        return "LIVE" if time.monotonic() < self._live_until else "STALE"

    @property
    def failure(self) -> Optional[LatchkeyError]:
        """Why the view is STALE or still LOADING, such as an outage or a denial. None while it is LIVE or CLOSED."""
        state = self.state
        if state == "STALE":
            blocking = self._calling
            if blocking:
                return UnavailableError(f"listener {_name(blocking)} has not returned, which blocks updates")
            return self._error or UnavailableError("no server has confirmed the values recently")
        return self._error if state == "LOADING" else None

    @overload
    def get(self, key: str) -> Optional[str]: ...

    @overload
    def get(self, key: str, fallback: _D) -> Union[str, _D]: ...

    def get(self, key: str, fallback: Any = _NO_FALLBACK) -> Any:
        """Returns a key's decrypted text. A single line has no final line break.

        Raises InvalidValueError unless the value is UTF-8, or UTF-16 with a BOM.
        """
        return self._convert(key, fallback, str, "text")

    @overload
    def get_int(self, key: str) -> Optional[int]: ...

    @overload
    def get_int(self, key: str, fallback: _D) -> Union[int, _D]: ...

    def get_int(self, key: str, fallback: Any = _NO_FALLBACK) -> Any:
        """Returns a 64-bit integer.

        Like every getter, it raises InvalidValueError if its first call for a key finds an invalid value. From then on,
        the view does not apply a release with a value that this getter cannot convert.
        """
        return self._convert(key, fallback, _parse_int, "an integer")

    @overload
    def get_float(self, key: str) -> Optional[float]: ...

    @overload
    def get_float(self, key: str, fallback: _D) -> Union[float, _D]: ...

    def get_float(self, key: str, fallback: Any = _NO_FALLBACK) -> Any:
        """Returns a finite number."""
        return self._convert(key, fallback, _parse_float, "a number")

    @overload
    def get_bool(self, key: str) -> Optional[bool]: ...

    @overload
    def get_bool(self, key: str, fallback: _D) -> Union[bool, _D]: ...

    def get_bool(self, key: str, fallback: Any = _NO_FALLBACK) -> Any:
        """Returns a value of true or false, ignoring case."""
        return self._convert(key, fallback, lambda text: bool(_match("(true)|false", text)[1]), "true or false")

    @overload
    def get_duration(self, key: str) -> Optional[float]: ...

    @overload
    def get_duration(self, key: str, fallback: _D) -> Union[float, _D]: ...

    def get_duration(self, key: str, fallback: Any = _NO_FALLBACK) -> Any:
        """Returns a duration such as 250ms, 2s, 5m, 1h, 7d or PT1M30S in seconds."""
        return self._convert(key, fallback, _parse_duration, "a duration such as 250ms, 2s, 5m, 1h, 7d or PT1M30S")

    def get_json(self, key: str, fallback: Any = _NO_FALLBACK) -> Any:
        """Parses a JSON value, and decrypts its strings. Each call returns a new object."""

        def parse(text: str) -> Any:
            return _map_strings(_parse_json(text), self._cipher.decrypt) if self._cipher else _parse_json(text)

        return self._convert(key, fallback, parse, "valid JSON")

    def get_bytes(self, key: str) -> Optional[bytes]:
        """Returns a key's raw bytes, which are not decrypted."""
        value = self._find(key)
        self._status.record_read(self._folder + key, value, self._loaded)
        return None if value is None else value.data

    def snapshot(self) -> Dict[str, str]:
        """Returns a consistent copy of all text values, sorted by key."""
        self._ensure_running()
        self._require_release()
        self._status.record_snapshot()
        return dict(self._texts(self._release))

    def refuse(self, key: str, reason: str) -> None:
        """Reports in the delivery status that the application rejects the key's current value, until it changes."""
        self._status.reject(self._folder + key, self._find(key), self._redacted(reason))

    def report_unhealthy(self, reason: str) -> None:
        """Rejects all values and deletions of gray releases, which rolls back their rollout. Otherwise does nothing."""
        self._ensure_running()
        self._status.report_unhealthy(self._redacted(reason))

    def accept(self, key: str) -> None:
        """Withdraws a rejection."""
        self._find(key)
        self._status.accept(self._folder + key)

    def _redacted(self, reason: str) -> str:
        if not self._cipher:
            return reason
        return _redact(reason, self._replaced_secrets + [s for _, v in self._release.items() for s in v.secrets])

    def _texts(self, release: _Release) -> Dict[str, str]:
        """Returns the texts in the order of their relative keys, derived from the last result. Do not modify them."""
        known, before = self._last_texts
        texts, added = dict(before), False
        for key in release.differences(known):
            value, name = release.get(key), key[len(self._folder) :]
            if value and value.text is not None and key != self._root:
                texts[name] = value.text
                added |= name not in before
            else:
                texts.pop(name, None)
        texts = dict(sorted(texts.items())) if added else texts
        self._last_texts = (release, texts)
        return texts

    def _find(self, key: str) -> Optional[_Value]:
        self._ensure_running()
        value = self._release.get(self._folder + key)
        if value is None:
            _check_segments(key, key)
            self._require_release()
        return value

    def _require_release(self) -> None:
        """A view that has refused its initial load would otherwise serve fallbacks until the value is corrected."""
        if not self._loaded and self._unusable:
            raise InvalidValueError(self._unusable)

    def _convert(self, key: str, fallback: Any, parse: Callable[[str], Any], expected: str) -> Any:
        value = self._find(key)
        use = self._status.record_read(self._folder + key, value, self._loaded)
        if expected not in use.parsers:
            with self._status.lock:  # no release may replace the value without being checked by this parser
                use.parsers[expected] = parse
                value = self._release.get(self._folder + key)
        if fallback is _NO_FALLBACK:
            use.required.add(expected)
            fallback = None
        if value is None:
            return fallback
        problem = "is not valid UTF-8; read it with get_bytes"
        if value.text is not None:
            try:
                result = parse(value.text)
                use.probed |= use.failed is value
                return result
            except ValueError:
                problem = "must be " + expected  # omits the value, which can be a secret
        use.failed = value
        self._status.reject(self._folder + key, value, "the value " + problem)
        raise InvalidValueError(f"{self._namespace}/{self._folder}{key}: the value {problem}")

    def _add_listener(self, listener: _Listener) -> Callable[[], None]:
        self._listeners.append(listener)
        self._ensure_running()
        return _remover(self._listeners, listener)

    def _ensure_running(self) -> None:
        """Starts the thread if there is none: initially, after a fork, or after a failed ready() stopped it."""
        if self._process == os.getpid() and (self._thread or self._closed):
            return
        with lifecycle._restart_lock:
            if self._process != os.getpid():
                self._status.lock = threading.RLock()
                if self._snapshot:
                    self._snapshot.lock = threading.Lock()
                self._applying: Set[concurrent.futures.Future[Any]] = set()  # listeners that are still running
                self._calling: Optional[_Listener] = None  # the listener that the thread is running
                self._notifying = False  # from a change until all its listeners have been called
                self._waiters = 0
                self._live_until: float = 0.0
                self._thread = None
                self._subscription: Optional[_Subscription] = None
                self._crashed = False
                self._exit_known = threading.Event()  # set once a closed view knows whether its exit is clean
                self._process = os.getpid()
            if not self._thread and not self._closed:
                self._error: Optional[LatchkeyError] = None
                self._logged_causes: Set[Tuple[int, str]] = set()  # statuses and kinds since the view was last live
                self._status.changed = False
                self._settled = threading.Event()  # set after the initial load, a permanent error, or close
                self._stop = stop = threading.Event()
                if self._loaded:
                    self._settled.set()
                lifecycle._open_views.add(self)
                subscription = _Subscription(self._client, self._namespace, self._root, self._loaded)
                self._subscription = subscription
                self._thread = _start(self.prefix, lambda: self._run(subscription, stop))

    def _await_ready(self, timeout: float, cancelled: _Cancelled) -> None:
        deadline = _Deadline(_seconds("the timeout", timeout), cancelled)
        with lifecycle._restart_lock:
            self._ensure_running()
            self._waiters += 1
        try:
            with contextlib.suppress(TimeoutError):
                if not self._closed:
                    deadline.wait(self._settled)
            if not self._loaded:
                self._load_snapshot()
            if not self._loaded:
                self._raise_not_ready(timeout)
        finally:
            thread = None
            with lifecycle._restart_lock:
                self._waiters -= 1
                # The caller of view(...).ready() has no reference with which to close the view.
                if not (self._loaded or self._waiters or self._listeners):
                    self._stop.set()
                    thread, self._thread = self._thread, None
                    lifecycle._open_views.discard(self)
            if thread:
                thread.join(_CLEANUP_TIMEOUT)

    def _load_snapshot(self) -> None:
        """Starts from the local snapshot after an outage, a denial or a loss of data."""
        snapshot, error = self._snapshot, self._error
        if not snapshot or snapshot.values is None or self._closed:
            return
        denied = error is not None and error.status in (401, 403) and any(snapshot.values.items())
        if denied or error is None or isinstance(error, UnavailableError):
            with self._status.lock:
                if not self._loaded and self._adopt(snapshot.values) is not None:
                    self._settled.set()
                    cause = error or "no server has responded"
                    _log.warning("%s starts from the local snapshot %s: %s", self.prefix, snapshot.file, cause)

    def _save_snapshot(self, leaving: bool = False) -> Optional[float]:
        """Saves a release that the application has accepted. Returns the time until that is due, if it is not yet."""
        snapshot = self._snapshot
        if not snapshot or not self._loaded:
            return None
        with snapshot.lock:
            with self._status.lock:
                release, refused = self._release, self._status.refused()
                settled = not (refused or self._applying or self._notifying)
            snapshot.withdraw(refused, release)
            delay = snapshot.delay(release) if settled else None
            if delay == 0 or (delay and leaving):
                snapshot.save(release, lambda: self._published(release, leaving))
                return snapshot.delay(release)
            return delay

    def _published(self, release: _Release, leaving: bool) -> Optional[_Release]:
        """Replaces gray values with the published ones, because a rollback could not reach a snapshot."""
        if release.gray and (leaving or self._status.is_holding_back() or time.monotonic() >= self._live_until):
            return None
        hidden: Dict[str, Optional[_Value]] = {}
        until = time.monotonic() + _POLL_MARGIN
        for key in release.gray:
            entry = self._client._entry(self._namespace, key, lambda: self._closed or time.monotonic() > until)
            hidden[key] = _Value.of(entry, self._client._decrypt) if entry else None
        return None if any(self._status.problem(*each) for each in hidden.items()) else release.updated(hidden)

    def _raise_not_ready(self, timeout: float) -> NoReturn:
        if self._closed:
            raise CancelledError(f"the view of {self.prefix} was closed before it was loaded")
        if self._error and not isinstance(self._error, UnavailableError):
            raise self._error
        last = self._error or "no server has responded yet"
        advice = "" if self._snapshot else "; to start with the last values during an outage, set LATCHKEY_SNAPSHOT_DIR"
        raise UnavailableError(f"{self.prefix} could not be read within {timeout} s; last error: {last}{advice}")

    def _request_close(self, failure: Optional[str]) -> None:
        """`failure` describes a crash. It is "" for a clean exit, and None until the process exits or survives."""
        with lifecycle._restart_lock:
            self._closed = True
            if self._process != os.getpid() or self._exit_known.is_set():
                return
            if failure:
                self._crashed = True
                self._status.report_unhealthy("crashed: " + failure)
            if failure is not None or not self._loaded:
                self._exit_known.set()
            self._stop.set()
            self._settled.set()

    def _leave(self) -> None:
        """Sends the last report of a closed view. Its thread does so too, but may be blocked in a listener."""
        if self._process == os.getpid() and self._subscription:
            self._save_snapshot(leaving=True)
            self._subscription.leave(self._status.rejections(), not self._crashed)
        lifecycle._open_views.discard(self)

    def _join(self) -> None:
        thread = self._thread
        if thread and self._process == os.getpid() and self._exit_known.is_set():
            self._leave()
            if thread is not threading.current_thread():
                thread.join(_RESPONSE_GRACE + _CLEANUP_TIMEOUT)

    def _run(self, subscription: _Subscription, stop: threading.Event) -> None:
        failures = 0
        wait = backoff = 0.0
        try:
            while not stop.is_set():
                try:
                    self._step(subscription, wait, min(_POLL_MARGIN * (1 + failures), 30), stop)
                    failures, wait, backoff = 0, _POLL_WAIT, 0
                except CancelledError:
                    wait = 0  # send the new report or token with a request that is not interrupted
                except Exception as e:
                    failures, wait = failures + 1, 0
                    error = e if isinstance(e, LatchkeyError) else LatchkeyError(f"malformed response: {e!r}")
                    self._on_failure(error, failures, stop)
                    if not isinstance(error, UnavailableError):  # only an operator or a new token can resolve it
                        with contextlib.suppress(CancelledError):
                            pause = random.uniform(0.5, 1) * backoff
                            _sleep(pause, lambda: stop.is_set() or subscription.has_newer_token())
                        backoff = min(2 * backoff + 1, _REJECTED_PAUSE_MAX - 1)
        finally:
            self._live_until = 0
            if self._closed:
                self._save_snapshot(leaving=True)
                self._exit_known.wait(_UNWIND_TIME)
            subscription.leave(self._status.rejections(), not self._crashed)
            if self._closed:
                lifecycle._open_views.discard(self)

    def _is_pending(self) -> bool:
        return bool(self._applying)

    def _probe(self) -> None:
        """Delays the acknowledgment until the thread that runs the listeners responds. By default, it is this one."""

    def _step(self, subscription: _Subscription, wait: float, timeout: float, stop: threading.Event) -> None:
        with self._status.lock:
            # The status comes first, because it clears the flag that a change of the pending state sets.
            rejected = self._status.report()
            report = {"pending": self._is_pending(), "rejected": rejected}
        delay = self._save_snapshot()
        wait = wait if delay is None else min(wait, delay)

        def interrupted() -> bool:
            return stop.is_set() or (wait > 0 and (self._status.changed or subscription.has_newer_token()))

        values = subscription.fetch(self._received, report, wait, timeout, interrupted)
        if stop.is_set():
            return
        own = values.get(self._root)
        if not self._loaded and own and own.data and all(key == self._root for key, _ in values.items()):
            parent = f"{self._namespace}/{self._root}".rpartition("/")[0]
            self._error = LatchkeyError(f"'{self.prefix}' is a key, not a prefix; open a view of '{parent}'")
            self._settled.set()
            stop.wait(_POLL_WAIT)
            return
        if values is not self._received:
            self._install(values)
            if values.gray:
                self._probe()
        elif self._loaded:
            self._mark_live()
        self._settled.set()

    def _mark_live(self) -> None:
        self._live_until = time.monotonic() + _POLL_WAIT + 2 * _POLL_MARGIN
        self._error = None
        if self._logged_causes:
            self._logged_causes.clear()
            _log.warning("%s is live%s", self.prefix, " again" if self._loaded else "")

    def _on_failure(self, error: LatchkeyError, failures: int, stop: threading.Event) -> None:
        transient = isinstance(error, UnavailableError)
        self._error = error
        if not transient or error.kind == "data-lost" or failures > len(self._client._cluster.servers):
            self._live_until = 0  # failover does not help
        # Unlike the message, the cause is the same on every server. The lost keys change as they are published again.
        cause = (error.status, str(error).partition(": ")[2] if error.kind == "data-lost" else error.kind)
        stale = self._loaded and time.monotonic() >= self._live_until
        if (stale or not transient) and cause not in self._logged_causes:
            self._logged_causes.add(cause)
            effect = "is stale and keeps its last values" if stale else "cannot be loaded"
            _log.warning("%s %s: %s", self.prefix, effect, error)
        saved = self._snapshot and self._snapshot.values
        if not transient or (error.kind == "data-lost" and saved and any(saved.items())):
            self._settled.set()
        if not transient or failures % len(self._client._cluster.servers) == 0:
            stop.wait(random.uniform(0.5, 1) if failures > 1 or not transient else 0.1)

    def _adopt(self, release: _Release) -> Optional[Dict[str, Optional[_Value]]]:
        """Shows all values of a release and returns the changes, or none if one is unusable. Requires the lock."""
        old = self._release
        published = ((key, release.get(key)) for key in release.differences(old))
        changed = {key: value for key, value in published if _content(old.get(key)) != _content(value)}
        checked = ((key, self._status.problem(key, release.entry(key))) for key in changed)
        problems = dict(each for each in checked if each[1])
        if problems:
            key, problem = next(iter(problems.items()))
            error = InvalidValueError(f"{self._namespace}/{key}: {problem}")
            if self._status.hold_back(release, changed, problems):
                effect = "keeps its previous release" if self._loaded else "cannot be loaded"
                _log.warning("%s %s: %s", self.prefix, effect, error)
            if not self._loaded:
                self._error, self._unusable = error, str(error)
            return None
        self._replaced_secrets = [s for value in map(old.get, changed) if value for s in value.secrets]
        self._release, self._loaded = release, True
        self._status.update(release, changed)
        for key, value in changed.items():
            if value and value.text is None:
                _log.warning("skipping %s/%s: the value is not valid UTF-8; use get_bytes", self._namespace, key)
        return changed

    def _install(self, received: _Release) -> None:
        with self._status.lock:
            old, was_loaded, self._received = self._release, self._loaded, received
            if not was_loaded:
                self._mark_live()  # before it counts as loaded
            changed = self._adopt(received)
            if was_loaded:
                self._mark_live()  # once the stale values are replaced, and before the listeners run
            if not (changed and was_loaded and self._listeners):
                return
            self._notifying = True
        try:
            self._notify(self._texts(old), self._texts(received), changed)
        finally:
            self._notifying = False

    def _notify(self, before: Dict[str, str], now: Dict[str, str], changed: Dict[str, Optional[_Value]]) -> None:
        if before == now:
            return
        self._change_number = number = self._change_number + 1
        listeners = list(self._listeners)
        remaining = len(listeners)

        def finished(error: Optional[BaseException]) -> None:
            nonlocal remaining
            if error is not None:
                self._listener_failed(number, changed, error)
                return
            with self._status.lock:
                remaining -= 1
                if remaining == 0:
                    self._status.listeners_succeeded(number)

        for listener in listeners:
            self._call(listener, dict(before), dict(now), finished)

    def _call(
        self, listener: _Listener, before: Dict[str, str], now: Dict[str, str], finished: Callable[[Any], None]
    ) -> None:
        message = "%s: listener %s has been blocked for %.0f s; the instance stays pending until it returns"
        warning = threading.Timer(_BLOCKED_AFTER, _log.warning, (message, self.prefix, _name(listener), _BLOCKED_AFTER))
        warning.daemon = True
        with contextlib.suppress(RuntimeError):  # the listener must run even if no thread can be started
            warning.start()
        result, error = None, None
        self._calling = listener
        try:
            result = listener(before, now)
        except BaseException as e:  # even SystemExit must not stop the updates
            error = e
        self._calling = None
        if isinstance(result, concurrent.futures.Future):
            result.add_done_callback(lambda _: warning.cancel())
            self._track(result, finished)
        else:
            warning.cancel()
            finished(error)

    def _track(self, listener: concurrent.futures.Future[Any], finished: Callable[[Any], None]) -> None:
        """Delays the acknowledgment, but not further updates, until an asynchronous listener completes."""

        def done(_: Any) -> None:
            if not listener.cancelled():
                finished(listener.exception())
            with self._status.lock:
                self._applying.discard(listener)
                self._status.changed |= not self._applying

        with self._status.lock:
            self._applying.add(listener)
        listener.add_done_callback(done)
        concurrent.futures.wait([listener], _CANCEL_LATENCY)  # saves a request if the listener is fast

    def _listener_failed(self, number: int, changed: Mapping[str, Optional[_Value]], error: BaseException) -> None:
        reason = f"a listener failed: {type(error).__name__}"
        if self._cipher:  # the message can contain any part of a decrypted value
            _log.error("%s: %s\n%s", self.prefix, reason, "".join(traceback.format_tb(error.__traceback__)).rstrip())
        else:
            _log.error("%s: a listener failed", self.prefix, exc_info=error)
            reason = f"{reason}: {error}"[:_REASON_LENGTH_MAX]
        self._status.listener_failed(number, changed, reason)


class View(_ViewBase):
    """An in-memory copy of all keys under a prefix, kept up to date. Reads do not contact a server.

    Keys are relative to the prefix. Releases are applied atomically; call snapshot() once to read related values.
    The view keeps the last known values during an outage, while it is denied any of them, and if the cluster has lost
    its data. In a forked child process it continues as a new instance.
    If a value cannot be decrypted, or converted by a getter that has read its key, the view keeps the whole previous
    release and reports the changes as refused, until all values are usable.
    """

    def ready(self, at_most: float = 10) -> View:
        """Waits for the initial load and returns this view.

        After the timeout or a denial, it uses the local snapshot if there is one. Raises InvalidValueError if the
        release has an unusable value.
        After a failure, a view without listeners stops loading until it is used again.
        """
        self._await_ready(at_most, _never)
        return self

    def on_change(self, listener: _Listener) -> Callable[[], None]:
        """Calls back after each change with the previous and current values, one call at a time.

        If the listener raises, the changed keys are reported as refused until all listeners succeed on a later change.
        Returns a function that removes the listener.
        """
        if inspect.iscoroutinefunction(listener):
            raise TypeError("a coroutine listener requires a view from latchkey.AsyncClient")
        return self._add_listener(listener)

    def close(self) -> None:
        """Stops updating the view and deregisters the instance. The last values remain readable."""
        lifecycle._close_all([], [self], "", lifecycle._failure_at_close())

    def __enter__(self) -> View:
        return self

    def __exit__(self, _kind: Any = None, error: Optional[BaseException] = None, _traceback: Any = None) -> None:
        lifecycle._close_all([], [self], "", lifecycle._failure(error))

"""Handles forks and the exit of the process, through the hooks that Python and its worker pools offer.

An exit that none of them observes, such as os._exit(), is not reported, so a rollout takes it for a crash.
"""

from __future__ import annotations

import atexit
import contextlib
import gc
import multiprocessing.util
import os
import signal
import sys
import threading
import time
import traceback
import warnings
import weakref
from types import FrameType
from typing import Any, Dict, List, Optional, Protocol, Set

from .concurrency import _REQUEST_TIMEOUT, _RESPONSE_GRACE, _start
from .status import _DeliveryStatus
from .transport import _pool


class _OpenLease(Protocol):
    token: int
    _client: Any
    _thread: threading.Thread

    def _release(self, reason: str) -> None: ...
    def _delete(self, until: float, used: bool) -> None: ...


class _OpenView(Protocol):
    _client: Any
    _closed: bool
    _status: _DeliveryStatus

    def _ensure_running(self) -> None: ...
    def _request_close(self, failure: Optional[str]) -> None: ...
    def _leave(self) -> None: ...
    def _join(self) -> None: ...


_open_leases: Set[_OpenLease] = set()
_open_views: Set[_OpenView] = set()
_restart_lock = threading.RLock()
_parent_process = 0  # the ID of this process if it has forked
_foreign_handlers: Dict[int, object] = {}  # weak references to the application's signal handlers
_worker_frame: Optional[FrameType] = None  # the call that runs this process, if it is a worker of multiprocessing


def _close_all(leases: List[_OpenLease], views: List[_OpenView], reason: str, failure: Optional[str]) -> None:
    for view in views:
        view._request_close(failure)
    for lease in leases:
        lease._release(reason)
    for view in views:
        view._join()


def _after_fork_in_parent() -> None:
    """A parent may only supervise its workers, so a rollout must not take its health as evidence."""
    global _parent_process
    if _parent_process != os.getpid():
        _parent_process = os.getpid()
        for view in list(_open_views):
            view._status.changed = True


def _after_fork() -> None:
    """Threads do not survive a fork. Views get new ones, and leases remain the parent's."""
    global _restart_lock
    _restart_lock = threading.RLock()
    _pool.close_inherited()
    _open_leases.clear()
    for view in list(_open_views):
        if view._closed:
            _open_views.discard(view)
        else:
            view._ensure_running()
    celery = sys.modules.get("celery.signals")
    if celery:
        celery.worker_process_shutdown.connect(_on_celery_worker_exit)


def _status_failure(status: object) -> str:
    """Describes a failure status. Returns "" for success, and for the statuses that mean SIGINT and SIGTERM."""
    if status in (None, 0, 130, 143):
        return ""
    return f"the process exited with status {status if isinstance(status, int) else 1}"


def _failure(error: Optional[BaseException]) -> str:
    """Describes an exception without its message, which can contain a secret. Returns "" for a request to stop."""
    if isinstance(error, SystemExit):
        return _status_failure(error.code)
    return f"the application failed with {type(error).__name__}" if isinstance(error, Exception) else ""


def _failure_at_close() -> Optional[str]:
    """Returns None if close() runs in a `finally` or `except` block whose exception may yet end the process."""
    return None if _failure(sys.exc_info()[1]) else ""


def _find_worker_frame() -> Optional[FrameType]:
    """multiprocessing catches a worker's exception before the exit hooks run. Only its own frame keeps the status."""
    for frame, _ in traceback.walk_stack(sys._current_frames().get(threading.main_thread().ident or 0)):
        if frame.f_globals.get("__package__") == "multiprocessing" and "exitcode" in frame.f_code.co_varnames:
            return frame
    return None


def _worker_failure() -> str:
    return _status_failure(_worker_frame.f_locals.get("exitcode")) if _worker_frame else ""


def _has_children() -> bool:
    try:
        if hasattr(os, "waitid"):
            os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT)
        else:  # macOS before Python 3.13
            os.waitpid(-1, os.WNOHANG)
    except (ChildProcessError, AttributeError):  # unknown on Windows
        return False
    return True


def _release_at_exit(exiting: threading.Thread) -> None:
    """Releases the locks of a process that is about to end, but not before the code that they guard has stopped."""
    leases = list(_open_leases)
    if not leases or _has_children():  # a child process can continue the work, so the leases must expire
        return
    others = [each for each in threading.enumerate() if each is not exiting and not each.name.startswith("latchkey ")]
    has_greenlets = "gevent" in sys.modules or "eventlet" in sys.modules
    if not others and not has_greenlets and all(lease._thread is exiting for lease in leases if lease.token):
        for lease in leases:
            lease._release("")
        return
    # Nothing can stop the other threads, so a child process waits for the end of this one.
    parent = os.getpid()
    with contextlib.suppress(AttributeError, OSError, RuntimeError), warnings.catch_warnings():  # cannot fork
        warnings.simplefilter("ignore", DeprecationWarning)  # about the threads
        if os.fork() == 0:
            _release_after(parent, leases)


def _release_after(parent: int, leases: List[_OpenLease]) -> None:
    try:
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        signal.alarm(int(_REQUEST_TIMEOUT))  # even if a thread of the parent held a lock that this process needs
        for number in (signal.SIGTERM, signal.SIGINT):
            signal.signal(number, signal.SIG_IGN)
        gc.disable()  # the parent's objects would close descriptors whose numbers are reused
        os.closerange(3, 65536)  # frees the parent's ports and connections
        while os.getppid() == parent:
            time.sleep(0.01)
        for lease in leases:
            lease._delete(time.monotonic() + _RESPONSE_GRACE, used=True)
    finally:
        os._exit(0)


def _at_exit() -> None:
    """Python hides the status of sys.exit() from this hook, so only an uncaught exception or a worker can fail."""
    uncaught = None if hasattr(sys, "ps1") else getattr(sys, "last_value", None)  # an interactive session survives it
    _close_all([], list(_open_views), "", _failure(uncaught) or _worker_failure())
    _release_at_exit(threading.current_thread())


def _report_exit(failure: str, exiting: threading.Thread) -> None:
    """Reports an exit that skips the atexit handlers, and releases the locks."""
    views = list(_open_views)

    def report() -> None:
        for view in views:
            view._request_close(failure)
        for view in views:
            view._leave()
        _release_at_exit(exiting)

    if views or _open_leases:
        # An interrupted thread may hold a lock that closing needs, so another thread closes the views.
        with contextlib.suppress(RuntimeError):  # Python 3.12 cannot start threads during interpreter shutdown
            _start("exit", report).join(_REQUEST_TIMEOUT / 2)


def _on_termination(number: int, _frame: Any) -> None:
    """Reports a clean exit and releases the locks, and then terminates as by default."""
    if signal.getsignal(number) is not _on_termination:
        return  # called by the application's handler, which has replaced this one
    signal.signal(number, signal.SIG_DFL)
    try:
        _report_exit("", threading.current_thread())
    finally:
        os.kill(os.getpid(), number)


def _handle_termination(_withdrawn: object = None) -> None:
    """Stands in for the default action of the termination signals, which does not apply to PID 1."""
    for number in (signal.SIGTERM, signal.SIGINT) if os.name == "posix" and os.getpid() != 1 else ():
        handler = signal.getsignal(number)
        # Only the main thread can set a handler, and not every handler has weak references.
        with contextlib.suppress(ValueError, TypeError):
            if handler == signal.SIG_DFL:
                signal.signal(number, _on_termination)
            else:  # after a graceful shutdown, servers such as uvicorn drop their handler and raise the signal again
                _foreign_handlers[number] = weakref.ref(handler, _handle_termination)


def _on_celery_worker_exit(exitcode: object = None, **_: Any) -> None:
    stopped = exitcode in (155, -241)  # by a limit of its pool, or by SIGTERM
    failure = "" if stopped else _status_failure(exitcode)
    try:
        _report_exit(failure, threading.current_thread())
    except SystemExit:  # Celery also sends SIGTERM to an exiting worker, which must not change its status
        _report_exit(failure, threading.current_thread())


def _on_worker_exit() -> None:
    """Runs when the target of a multiprocessing worker has ended. The process lasts until its threads have too."""
    failure, exiting = _failure(sys.exc_info()[1]) or _worker_failure(), threading.current_thread()

    def working() -> List[threading.Thread]:
        return [t for t in threading.enumerate() if not t.daemon and t not in (exiting, threading.current_thread())]

    def report() -> None:
        while threads := working():
            threads[0].join()
        _report_exit(failure, exiting)

    if working():  # they may only end once this hook has returned
        threading.Thread(target=report, name="latchkey worker exit", daemon=False).start()
    else:
        report()


def _observe_worker_exit(_: object = None) -> None:
    """A worker of multiprocessing skips the atexit handlers, and discards the finalizers that it inherits."""
    global _worker_frame
    _worker_frame = _find_worker_frame()
    multiprocessing.util.Finalize(None, _on_worker_exit, exitpriority=0)


multiprocessing.util.register_after_fork(_observe_worker_exit, _observe_worker_exit)
if _find_worker_frame():
    _observe_worker_exit()
atexit.register(_at_exit)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_parent=_after_fork_in_parent, after_in_child=_after_fork)

"""Handles forks and the exit of the process. Importing this module installs the hooks."""

from __future__ import annotations

import atexit
import builtins
import contextlib
import dis
import functools
import gc
import inspect
import os
import signal
import sys
import threading
import time
import traceback
import warnings
from types import FrameType
from typing import TYPE_CHECKING, Any, Callable, List, Optional, Set, Tuple

from .concurrency import _REQUEST_TIMEOUT, _RESPONSE_GRACE, _start
from .transport import _pool

if TYPE_CHECKING:
    from .lease import Lease
    from .view import _ViewBase

_open_leases: Set[Lease] = set()
_open_views: Set[_ViewBase] = set()
_restart_lock = threading.RLock()
_parent_process = 0  # the ID of this process if it has forked
_recycled = False  # whether a pool is replacing this worker process
_exit_call: Tuple[Optional[FrameType], str] = (None, "")  # the outermost frame and the failure of the last sys.exit()


def _close_all(leases: List[Lease], views: List[_ViewBase], reason: str, failure: Optional[str]) -> None:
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


def _status_failure(status: object) -> str:
    """Describes a failure status. Returns "" for success, and for the statuses that mean SIGINT and SIGTERM."""
    if status in (None, 0, 130, 143, -241):  # the last one is SIGTERM in a Celery worker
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


def _release_after(parent: int, leases: List[Lease]) -> None:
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
    _close_all([], list(_open_views), "", _exit_failure())
    _release_at_exit(threading.current_thread())


def _report_exit(failure: str) -> None:
    """Reports an exit that skips the atexit handlers, and releases the locks."""
    views, exiting = list(_open_views), threading.current_thread()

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


def _is_fatal(number: int) -> bool:
    """Whether this is a termination signal with the default action. That action does not apply to PID 1."""
    return number in (signal.SIGTERM, signal.SIGINT) and signal.getsignal(number) == signal.SIG_DFL and os.getpid() != 1


def _on_termination(number: int, _frame: Any) -> None:
    """Reports a clean exit and releases the locks, and then terminates as by default."""
    if signal.getsignal(number) is not _on_termination:
        return  # called by the application's handler, which has replaced this one
    signal.signal(number, signal.SIG_DFL)
    try:
        _report_exit("")
    finally:
        os.kill(os.getpid(), number)


def _handle_termination() -> None:
    for number in (signal.SIGTERM, signal.SIGINT):
        if os.name == "posix" and _is_fatal(number):
            with contextlib.suppress(ValueError):  # only the main thread can set a handler
                signal.signal(number, _on_termination)


def _before_signal(number: int, pid: Optional[int] = None) -> None:
    """After a graceful shutdown, servers such as uvicorn restore the default action and raise the signal again."""
    if pid in (None, os.getpid()) and _is_fatal(number):
        _report_exit("")


def _is_recycled(status: object) -> bool:
    """Whether a pool, and not the application, is ending this worker. Pools have no common hook for that."""
    stack = traceback.walk_stack(inspect.currentframe())
    frames = {(frame.f_globals.get("__name__"), frame.f_code.co_name): frame for frame, _ in stack}
    if status != 0:
        return status == 155 and any(module == "billiard.pool" for module, _ in frames)  # Celery
    arbiter = frames.get(("gunicorn.arbiter", "spawn_worker"))
    if arbiter:
        worker = getattr(arbiter.f_locals.get("worker"), "__dict__", {})
        limit = worker.get("max_requests", sys.maxsize)
        uncounted = worker.get("booted") and worker.get("alive") and not worker.get("nr")  # as in uvicorn's worker
        return bool(limit < sys.maxsize and (uncounted or worker.get("nr", 0) >= limit))
    processes = sys.modules.get("multiprocessing.process")
    target = processes and getattr(processes.current_process(), "_target", None)
    loop = (getattr(target, "__module__", None), getattr(target, "__name__", ""))
    returned = _exit_call[0] is None and loop not in frames
    return loop[0] in ("multiprocessing.pool", "concurrent.futures.process") and returned


def _before_immediate_exit(status: object) -> None:
    global _recycled
    recycled = threading.current_thread() is threading.main_thread() and _is_recycled(status)
    _recycled |= recycled
    failure = "" if recycled else _status_failure(status)
    try:
        _report_exit(failure)
    except SystemExit:  # Celery also sends SIGTERM to an exiting worker, which must not change its status
        _report_exit(failure)


def _before_exit(status: object = None) -> None:
    global _exit_call, _recycled
    if threading.current_thread() is threading.main_thread():
        _recycled |= _is_recycled(status)
        frame = inspect.currentframe()
        while frame and frame.f_back:
            frame = frame.f_back
        _exit_call = (frame, _status_failure(status))


def _exit_failure() -> str:
    """Describes why the interpreter is exiting. Returns "" for a clean exit."""
    uncaught = getattr(sys, "last_value", None)
    if uncaught is not None and not hasattr(sys, "ps1"):  # an interactive session survives exceptions
        return _failure(uncaught)
    frame, failure = _exit_call
    caught = frame and dis.opname[frame.f_code.co_code[frame.f_lasti]].startswith("RETURN_")
    return "" if caught else failure


def _observe(owner: Any, name: str, before: Callable[..., None]) -> None:
    """Wraps a function that ends the process. Python offers no hook for these, and hides the status from atexit."""
    original = getattr(owner, name)

    @functools.wraps(original)
    def observed(*arguments: Any, **keywords: Any) -> Any:
        with contextlib.suppress(TypeError):  # the original function reports invalid arguments
            before(*arguments, **keywords)
        return original(*arguments, **keywords)

    if inspect.ismodule(owner):
        observed.__module__ = owner.__name__  # where pickle looks for it
    setattr(owner, name, observed)


# This cannot wait for the first view, because sys.exit(main()) looks up sys.exit before it calls main().
_observe(sys, "exit", _before_exit)
if type(getattr(builtins, "exit", None)).__name__ == "Quitter":
    _observe(type(builtins.exit), "__call__", lambda _, code=None: _before_exit(code))
_observe(os, "_exit", _before_immediate_exit)
_observe(os, "kill", lambda pid, number: _before_signal(number, pid))
_observe(signal, "raise_signal", _before_signal)
atexit.register(_at_exit)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_parent=_after_fork_in_parent, after_in_child=_after_fork)

"""The asyncio API, which runs the blocking API on threads."""

from __future__ import annotations

import asyncio
import concurrent.futures
import contextlib
import contextvars
import functools
import inspect
import os
import threading
from typing import Any, Awaitable, Callable, Dict, Iterable, List, Mapping, Optional, Tuple, Type, TypeVar, Union

from .client import Client, Entry
from .concurrency import _CANCEL_LATENCY, _T, _sleep, _submit
from .election import Election, Leader, _Rejoining
from .errors import UnavailableError
from .holds import _record, _served_task
from .lease import Lease
from .lifecycle import _failure, _failure_at_close
from .listener import _OrderedListener
from .lock import Lock
from .view import _Listener, _ViewBase

_A = TypeVar("_A", bound="AsyncLease")


async def _in_thread(work: Callable[[threading.Event], _T]) -> _T:
    """Runs blocking work on a thread. Cancelling the task stops the work and releases a lease that it has acquired."""
    cancel = threading.Event()
    context = contextvars.copy_context()
    context.run(_served_task.set, asyncio.current_task())
    future = _submit("call", lambda: context.run(work, cancel))

    def undo() -> None:
        result = None if future.exception() else future.result()
        if isinstance(result, Lease):
            result._abandon()

    try:
        return await asyncio.wrap_future(future)
    except asyncio.CancelledError:
        cancel.set()
        await asyncio.wrap_future(_submit("cancellation", undo))
        raise


class AsyncClient:
    """The asyncio counterpart of Client, with the same arguments. Cancelling a task cancels its call.

    Heartbeats and updates run on threads, so a busy event loop does not cost a lock.
    """

    def __init__(
        self,
        servers: Union[str, Iterable[str], None] = None,
        *,
        token: Optional[str] = None,
        token_file: Union[str, os.PathLike[str], None] = None,
        ca_file: Optional[str] = None,
        cert_file: Optional[str] = None,
        key_file: Optional[str] = None,
        key_password: Optional[str] = None,
        scope: Optional[str] = None,
        session_timeout: float = 10,
        retry_timeout: float = 10,
        owner: Optional[str] = None,
        application: Optional[str] = None,
        labels: Optional[Mapping[str, str]] = None,
        cipher_key_file: Union[str, os.PathLike[str], None] = None,
        cipher_key: Optional[str] = None,
        cipher_passthrough: bool = False,
        snapshot_dir: Union[str, os.PathLike[str], None] = None,
    ) -> None:
        self._client = Client(
            servers,
            token=token,
            token_file=token_file,
            ca_file=ca_file,
            cert_file=cert_file,
            key_file=key_file,
            key_password=key_password,
            scope=scope,
            session_timeout=session_timeout,
            retry_timeout=retry_timeout,
            owner=owner,
            application=application,
            labels=labels,
            cipher_key_file=cipher_key_file,
            cipher_key=cipher_key,
            cipher_passthrough=cipher_passthrough,
            snapshot_dir=snapshot_dir,
        )

    @property
    def token(self) -> Optional[str]:
        """The access token. Assigning one replaces the current token or token file."""
        return self._client.token

    @token.setter
    def token(self, token: Optional[str]) -> None:
        self._client.token = token

    def lock(
        self, name: str, *, timeout: Optional[float] = None, shared: bool = False, min_hold: float = 0
    ) -> AsyncLock:
        """See Client.lock."""
        return AsyncLock(self._client.lock(name, timeout=timeout, shared=shared, min_hold=min_hold))

    def election(self, name: str) -> AsyncElection:
        """See Client.election."""
        return AsyncElection(self._client.election(name))

    def view(self, prefix: str) -> AsyncView:
        """See Client.view."""
        return AsyncView(self._client, prefix)

    async def read(self, key: str, *, decrypt: bool = True) -> Optional[Entry]:
        """See Client.read."""
        return await _in_thread(lambda cancel: self._client._read(key, decrypt, cancel.is_set))

    def decrypt(self, text: str) -> str:
        """See Client.decrypt. It does not block."""
        return self._client.decrypt(text)

    async def publish(
        self, key: str, value: Union[str, bytes], *, if_version: Optional[int] = None, comment: str = ""
    ) -> Optional[int]:
        """See Client.publish. A cancelled call may have published the value."""
        return await _in_thread(lambda cancel: self._client._publish(key, value, if_version, comment, cancel.is_set))

    async def close(self) -> None:
        """See Client.close."""
        failure = _failure_at_close()
        await _in_thread(lambda _: self._client._close(failure))

    async def __aenter__(self) -> AsyncClient:
        return self

    async def __aexit__(self, _kind: Any = None, error: Optional[BaseException] = None, _traceback: Any = None) -> None:
        await _in_thread(lambda _: self._client._close(_failure(error)))


class AsyncLease:
    """The asyncio counterpart of Lease."""

    def __init__(self, lease: Lease) -> None:
        self.name = lease.name
        #: The fencing token, which increases with each grant of the lock.
        self.token = lease.token
        self._lease = lease
        lease._thread = threading.current_thread()
        _record(lease._hold, in_block=False)

    def valid(self) -> bool:
        """See Lease.valid."""
        return self._lease.valid()

    def remaining(self) -> float:
        """See Lease.remaining."""
        return self._lease.remaining()

    def ensure_valid(self) -> None:
        """See Lease.ensure_valid."""
        self._lease.ensure_valid()

    def on_lost(self, callback: Callable[[str], Any]) -> Callable[[], None]:
        """Like Lease.on_lost, but calls back on the running event loop. The callback can be a coroutine function."""
        schedule = _on_running_loop(callback)
        return self._lease.on_lost(lambda reason: schedule(reason).result())

    async def release(self) -> None:
        """See Lease.release. The release completes even if the task is cancelled."""
        await _in_thread(lambda _: self._lease.release())

    async def __aenter__(self: _A) -> _A:
        self._lease.__enter__()
        return self

    async def __aexit__(self, failure: Optional[Type[BaseException]], *_: Any) -> None:
        await _in_thread(lambda _: self._lease.__exit__(failure))


def _on_running_loop(callback: Callable[..., Any]) -> Callable[..., concurrent.futures.Future[None]]:
    loop = asyncio.get_running_loop()

    async def call(*arguments: Any) -> None:
        result = callback(*arguments)
        if inspect.isawaitable(result):
            await result

    return lambda *arguments: asyncio.run_coroutine_threadsafe(call(*arguments), loop)


class AsyncLock:
    """The asyncio counterpart of Lock, for `async with`."""

    def __init__(self, lock: Lock) -> None:
        self.name = lock.name
        self._lock = lock
        self._entered: Dict[Any, List[Lease]] = {}  # by task

    async def acquire(self, timeout: Optional[float] = None) -> AsyncLease:
        """See Lock.acquire."""
        return AsyncLease(await _in_thread(lambda cancel: self._lock.acquire(timeout, cancel=cancel)))

    async def try_acquire(self, wait: float = 0) -> Optional[AsyncLease]:
        """See Lock.try_acquire."""
        lease = await _in_thread(lambda cancel: self._lock.try_acquire(wait, cancel=cancel))
        return None if lease is None else AsyncLease(lease)

    async def __aenter__(self) -> AsyncLease:
        lease = await (await self.acquire()).__aenter__()
        self._entered.setdefault(asyncio.current_task(), []).append(lease._lease)
        return lease

    async def __aexit__(self, failure: Optional[Type[BaseException]], *_: Any) -> None:
        # Test fixtures and async generators can exit in another task than the one that entered.
        task = asyncio.current_task()
        if task not in self._entered and len(self._entered) == 1:
            (task,) = self._entered
        lease = self._entered[task].pop()
        if not self._entered[task]:
            del self._entered[task]
        await _in_thread(lambda _: lease._release_after_block(failure is not None))


class AsyncLeadership(AsyncLease):
    """The asyncio counterpart of Leadership."""

    @property
    def epoch(self) -> int:
        """See Leadership.epoch."""
        return self.token

    async def resign(self) -> None:
        """See Leadership.resign."""
        await self.release()


class AsyncElection:
    """The asyncio counterpart of Election."""

    def __init__(self, election: Election) -> None:
        self.name = election.name
        self._election = election

    async def lead(self, work: Callable[[AsyncLeadership], Awaitable[_T]]) -> _T:
        """See Election.lead. The work is a coroutine function."""
        rejoining, client = _Rejoining(self.name), self._election._client
        while True:
            term = None
            try:
                term = await self.campaign()
                async with term:
                    result = await work(term)
                    term._lease._raise_if_lost()
                return result
            except Exception as e:
                if not term and not isinstance(e, UnavailableError):
                    raise
                pause = rejoining.pause_after(e)
            await _in_thread(lambda cancel: _sleep(pause, lambda: client._closed or cancel.is_set()))

    async def campaign(self, timeout: Optional[float] = None) -> AsyncLeadership:
        """See Election.campaign."""
        return AsyncLeadership(await _in_thread(lambda cancel: self._election.campaign(timeout, cancel=cancel)))

    async def leader(self) -> Optional[Leader]:
        """See Election.leader."""
        return await _in_thread(lambda cancel: self._election._leader(cancel.is_set))


class AsyncView(_ViewBase):
    """The asyncio counterpart of View. The getters read from memory and are not coroutines."""

    _loop: Optional[asyncio.AbstractEventLoop] = None  # the event loop that used the view last
    _probed: Optional[Tuple[asyncio.AbstractEventLoop, concurrent.futures.Future[None]]] = None

    async def ready(self, at_most: float = 10) -> AsyncView:
        """See View.ready."""
        self._ensure_running()
        await _in_thread(lambda cancel: self._await_ready(at_most, cancel.is_set))
        return self

    def on_change(self, listener: _Listener) -> Callable[[], None]:
        """Like View.on_change, but calls back on the running event loop.

        The listener can be a coroutine function. The change is acknowledged when it completes.
        The next call waits for it, for at most 5 s.
        """
        calls = _OrderedListener(listener, lambda: scheduled in self._listeners and not self._closed)
        scheduled: _Listener = functools.wraps(listener)(_on_running_loop(calls.call))
        return self._add_listener(scheduled)

    async def close(self) -> None:
        """See View.close."""
        await self._close(_failure_at_close())

    async def __aenter__(self) -> AsyncView:
        return self

    async def __aexit__(self, _kind: Any = None, error: Optional[BaseException] = None, _traceback: Any = None) -> None:
        await self._close(_failure(error))

    async def _close(self, failure: Optional[str]) -> None:
        self._request_close(failure)
        await _in_thread(lambda _: self._join())

    def _ensure_running(self) -> None:
        if self._process != os.getpid():
            self._loop = self._probed = None  # the parent's event loop does not run after a fork
        with contextlib.suppress(RuntimeError):
            self._loop = asyncio.get_running_loop()
        super()._ensure_running()

    def _probe(self) -> None:
        loop = self._loop
        if not loop or not loop.is_running():
            return
        response: concurrent.futures.Future[None] = concurrent.futures.Future()

        def respond() -> None:
            response.set_result(None)
            self._status.changed = True

        with contextlib.suppress(RuntimeError):  # the loop has just been closed
            loop.call_soon_threadsafe(respond)
            self._probed = (loop, response)
            concurrent.futures.wait([response], _CANCEL_LATENCY)  # saves a request if the loop is idle

    def _is_pending(self) -> bool:
        probed = self._probed
        return super()._is_pending() or bool(probed and probed[0].is_running() and not probed[1].done())

"""Orders the calls of an asynchronous listener."""

from __future__ import annotations

import asyncio
import collections
import inspect
from typing import Any, Callable, Deque, Dict, Optional

_TURN_MAX = 5.0  # how long one call can delay the next
_WAITING_MAX = 100  # calls per listener


class _Call:
    def __init__(self, values: Dict[str, str]) -> None:
        self.values = values
        self.started = asyncio.Event()
        self.ended = asyncio.Event()
        self.failure: Optional[Exception] = None


class _OrderedListener:
    """Calls a listener for one change at a time. Confined to the event loop.

    A call that takes too long is overtaken, because it may never return. If it does return, it may have stored outdated
    values, so the listener is called again with the latest ones, unless it has rejected them.
    """

    def __init__(self, listener: Callable[..., Any], is_active: Callable[[], bool]) -> None:
        self._loop = asyncio.get_running_loop()
        self._listener = listener
        self._is_active = is_active  # false once the listener is removed or its view is closed
        self._waiting: Deque[_Call] = collections.deque()
        self._latest: Optional[_Call] = None  # the call that started last
        self._timer: Optional[asyncio.TimerHandle] = None  # set while that call delays the next
        self._stalled = False  # whether calls have stopped returning, so that waiting for them is pointless

    async def call(self, before: Dict[str, str], values: Dict[str, str]) -> None:
        call = _Call(values)
        self._waiting.append(call)
        if not self._timer or len(self._waiting) > _WAITING_MAX:
            self._advance(self._stalled)
        try:
            await call.started.wait()
            result = self._listener(before, dict(values)) if self._is_active() else None
            if inspect.isawaitable(result):
                await result
        except Exception as e:
            call.failure = e
        finally:
            latest = self._latest
            if not self._loop.is_closed():  # otherwise the garbage collector is discarding the task
                call.ended.set()
                if latest is call:
                    self._advance(False)
        if latest and latest is not call:
            await latest.ended.wait()
            if latest is self._latest and not latest.failure:
                await self.call(values, latest.values)
        if call.failure:
            raise call.failure

    def _advance(self, stalled: bool) -> None:
        if self._timer:
            self._timer.cancel()
        self._timer, self._stalled = None, stalled
        while self._waiting and not self._timer:
            self._latest = self._waiting.popleft()
            self._loop.call_soon(self._latest.started.set)  # deferred, so that a new call cannot pass a waiting one
            if not stalled:
                self._timer = self._loop.call_later(_TURN_MAX, self._advance, True)

"""Tests the order of an asynchronous listener's calls."""

import asyncio
from unittest import mock

from support import API, LONG, Base

import latchkey


class ListenerTest(Base):
    def stored_by_slow_listener(self, **limits):
        """Blocks the call for the first of three values until the view has delivered all of them."""
        stored = []

        async def main():
            delivered, proceed = asyncio.Queue(), asyncio.Event()

            async def slow(before, now):
                if now["key"] == "1":
                    await proceed.wait()
                stored.append(now["key"])

            async with latchkey.AsyncClient(API, retry_timeout=LONG) as client:
                view = await client.view(self.name).ready(LONG)
                view.on_change(slow)
                view.on_change(lambda before, now: delivered.put_nowait(now))
                for value in "123":
                    await client.publish(self.name + "/key", value)
                    await delivered.get()
                proceed.set()
                await asyncio.get_running_loop().run_in_executor(None, self.await_states, "applied")

        with mock.patch.multiple("latchkey.listener", **limits):
            asyncio.run(main())
        return "".join(stored)

    def test_calls_run_in_order(self):
        self.assertEqual(self.stored_by_slow_listener(_TURN_MAX=LONG), "123")

    def test_a_call_that_takes_too_long_is_overtaken_and_the_latest_values_are_repeated(self):
        self.assertEqual(self.stored_by_slow_listener(_TURN_MAX=0), "2313")

    def test_a_full_queue_overtakes_the_running_call(self):
        self.assertEqual(self.stored_by_slow_listener(_TURN_MAX=LONG, _WAITING_MAX=0), "2313")

"""Tests acquisitions inside one's own hold."""

import asyncio
import concurrent.futures
from unittest import mock

import latchkey
from support import API, LONG, Base, until


class HoldsTest(Base):
    def assert_deadlock(self):
        return self.assertRaisesRegex(RuntimeError, "not reentrant")

    def test_nesting_in_a_block_raises_immediately(self):
        lock, election = self.client.lock(self.name), self.client.election(self.name)
        with mock.patch("latchkey.holds._PATIENCE", 10 * LONG), lock as lease, election.campaign():
            for nested in (lock, self.client.lock(self.name), self.client.lock(self.name, shared=True)):
                with self.assert_deadlock():
                    nested.acquire(LONG)
            with self.assert_deadlock():
                election.campaign(LONG)
            self.assertIsNone(lock.try_acquire())
            self.assertTrue(lease.valid())
        lock.acquire(LONG)

    @mock.patch("latchkey.holds._PATIENCE", 0)
    def test_a_lasting_wait_raises_only_in_the_holding_thread(self):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            lease = self.client.lock(self.name).acquire()
            other = pool.submit(self.client.lock(self.name).acquire)
            for client in (self.client, self.connect()):
                with self.assert_deadlock():
                    client.lock(self.name).acquire(LONG)
            until(lambda: self.queue_length() == 2)
            lease.release()
            self.assertTrue(other.result().valid())

    @mock.patch("latchkey.holds._PATIENCE", 0)
    def test_a_task_raises_if_it_holds_the_lock_or_is_awaited_inside_the_hold(self):
        async def main():
            async with latchkey.AsyncClient(API, session_timeout=30, retry_timeout=LONG) as client:
                async with client.lock(self.name):
                    background = asyncio.ensure_future(client.lock(self.name).acquire())
                    with self.assert_deadlock():
                        await client.lock(self.name, timeout=LONG).__aenter__()
                    with self.assert_deadlock():
                        await asyncio.gather(client.lock(self.name).acquire(LONG))
                    await asyncio.get_running_loop().run_in_executor(None, until, lambda: self.queue_length() == 2)
                self.assertTrue((await background).valid())

        asyncio.run(main())

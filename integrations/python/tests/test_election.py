"""Tests leader elections."""

import asyncio
import concurrent.futures
import threading
from unittest import mock

import latchkey
from support import API, LONG, Base


@mock.patch("latchkey.election._REJOIN_PAUSE", 0.01)
class ElectionTest(Base):
    def test_a_failing_leader_resigns_and_rejoins(self):
        terms = []

        def work(term):
            terms.append(term)
            return 1 / (len(terms) - 1)

        async def async_work(term):
            return work(term)

        async def main():
            async with latchkey.AsyncClient(API, session_timeout=30, retry_timeout=LONG) as client:
                return await client.election(self.name).lead(async_work)

        for lead in (lambda: self.client.election(self.name).lead(work), lambda: asyncio.run(main())):
            terms.clear()
            with self.assertLogs("latchkey") as logs:
                self.assertEqual(lead(), 1)
            self.assertIn("ZeroDivisionError", str(logs.output))
            self.assertGreater(terms[1].epoch, terms[0].epoch)
            self.assertIsNone(self.client.election(self.name).leader())

    def test_closing_the_client_ends_the_attempts(self):
        failed = threading.Event()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            leading = pool.submit(self.client.election(self.name).lead, lambda term: failed.set() + 1)
            failed.wait(LONG)
            self.client.close()
            self.assertIsInstance(leading.exception(LONG), latchkey.CancelledError)

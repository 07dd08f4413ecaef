"""Tests locks."""

import threading

import latchkey
from support import LONG, Base, until


class LockTest(Base):
    def test_with_block_releases_the_lock_and_a_timeout_raises(self):
        with self.client.lock(self.name, timeout=LONG) as lease:
            with self.assertRaises((latchkey.LockTimeoutError, latchkey.UnavailableError)):
                self.connect().lock(self.name, timeout=0.1).__enter__()
        self.assertFalse(lease.valid())
        self.assertGreater(self.client.lock(self.name).acquire().token, lease.token)

    def test_the_block_of_a_lease_reports_a_loss_that_the_application_has_not_noticed(self):
        with self.assertRaises(latchkey.LeaseLostError), self.client.lock(self.name).acquire():
            self.client.close()
        client = self.connect()
        with client.lock(self.name).acquire() as lease:
            client.close()
            self.assertFalse(lease.valid())

    def test_a_holder_is_named_after_its_application(self):
        election = self.connect(application="billing").election(self.name)
        with election.campaign():
            self.assertRegex(election.leader().owner, r"^billing@.+:\d+$")

    def test_a_minimum_hold_outlasts_the_release(self):
        with self.client.lock(self.name, min_hold=3600):
            pass
        self.assertIsNone(self.client.lock(self.name).try_acquire())
        self.assertRaises(ValueError, self.client.lock, self.name, min_hold=-1)

    def test_shared_holders_exclude_only_an_exclusive_one(self):
        with self.client.lock(self.name, shared=True), self.client.lock(self.name, shared=True):
            writer = threading.Thread(target=lambda: self.client.lock(self.name).acquire().release())
            writer.start()
            until(lambda: self.queue_length() == 3)
        writer.join()

"""Tests the client's options, writes and closing."""

import threading

import latchkey
from support import Base, until


class ClientTest(Base):
    def test_close_cancels_waits_and_releases_locks(self):
        lease = self.client.lock(self.name).acquire()
        other = self.connect()
        closer = threading.Thread(target=lambda: (until(lambda: self.queue_length() == 2), other.close()))
        closer.start()
        self.assertRaises(latchkey.CancelledError, other.lock(self.name).acquire)
        closer.join()
        self.client.close()
        self.assertFalse(lease.valid())
        until(lambda: self.queue_length() == 0)

    def test_publishing_checks_the_version(self):
        key = self.name + "/pool.max"
        self.assertIsNone(self.client.read(key))
        self.assertEqual(self.client.publish(key, "20", if_version=0), 1)
        self.assertRaises(latchkey.VersionConflictError, self.client.publish, key, "30", if_version=0)
        self.assertEqual(self.client.publish(key, "30", if_version=1), 2)
        self.assertEqual(self.client.read("/config/" + key), ("30", 2))

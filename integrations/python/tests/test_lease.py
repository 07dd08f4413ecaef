"""Tests the acquisition, renewal and loss of leases."""

import json
import queue
import threading
import time

import latchkey
from support import API, LONG, SILENCE, UNAUTHORIZED, Base, api, json_response, until


class LeaseTest(Base):
    def test_a_waiter_skips_a_read_only_server_and_logs_if_all_are(self):
        read_only = json_response(503, {"type": "urn:latchkey:problem:read-only", "detail": "the disk is full"})
        proxy = self.proxy(lambda request: read_only if b"/acquire" in request else None)
        self.connect([proxy.url, API]).lock(self.name).acquire(LONG).release()
        with self.assertLogs("latchkey") as logs:
            proxy.rule = lambda request: read_only if b"/acquire" in request and not logs.output else None
            self.connect(proxy.url).lock(self.name).acquire(LONG)
        self.assertIn("the disk is full", logs.output[0])

    def test_a_lease_is_not_valid_in_a_forked_child(self):
        lease = self.client.lock(self.name).acquire()
        self.fork(lambda: not lease.valid() and lease.release() is None)
        self.assertTrue(lease.valid())
        self.assertEqual(self.queue_length(), 1)

    def test_lock_survives_one_unanswered_heartbeat(self):
        heartbeats = []

        def drop_the_first_heartbeat(request):
            if b"/keep-alive" in request:
                heartbeats.append(request)
                return SILENCE if len(heartbeats) == 1 else None

        lease = self.connect(self.proxy(drop_the_first_heartbeat).url, session_timeout=10).lock(self.name).acquire()
        until(lambda: len(heartbeats) > 1 or not lease.valid())
        self.assertGreater(len(heartbeats), 1)

    def test_lock_survives_a_slow_server_while_no_new_connection_is_served(self):
        retried = threading.Event()
        heartbeats = []  # the proxy's thread for the connection of each

        def overloaded(request):
            if b"/keep-alive" in request:
                heartbeats.append(threading.current_thread())
                if heartbeats[-1] is not heartbeats[0]:
                    retried.set()
                    return SILENCE
                retried.wait(LONG)

        urls = [self.proxy(overloaded).url for _ in range(3)]
        lease = self.connect(urls, session_timeout=10).lock(self.name).acquire()
        until(lambda: (heartbeats and heartbeats.count(heartbeats[0]) > 1) or not lease.valid())
        self.assertTrue(lease.valid())
        self.assertTrue(retried.is_set())

    def test_a_lease_ends_a_sixth_of_the_session_timeout_before_the_server_expires_it(self):
        lease = self.connect(session_timeout=12).lock(self.name).acquire()
        first_deadline = time.monotonic() + lease.remaining()
        self.assertLessEqual(lease.remaining(), 10)
        until(lambda: time.monotonic() + lease.remaining() > first_deadline + 1)
        self.assertTrue(0 < lease.remaining() <= 10, "the margin also applies to a renewal")

    def test_a_release_is_recorded_as_a_release(self):
        self.client.lock(self.name).acquire().release()
        holds = api("GET", f"locks/history?path=/locks/{self.name}&consistency=linearizable")["holds"]
        self.assertEqual([hold["outcome"] for hold in holds], ["RELEASED"])

    def test_a_lost_lock_is_logged_by_name(self):
        proxy = self.proxy(lambda request: UNAUTHORIZED if b"/keep-alive" in request else None)
        with self.assertLogs("latchkey") as logs:
            self.connect(proxy.url, session_timeout=4).lock(self.name).acquire()
            until(lambda: any(f"{self.name} was lost" in line for line in logs.output))

    def test_a_lost_lock_reports_its_reason_and_fails_the_with_block(self):
        proxy = self.proxy(lambda request: UNAUTHORIZED if b"/keep-alive" in request else None)
        reasons = queue.Queue()
        with self.assertRaisesRegex(latchkey.LeaseLostError, "heartbeat was rejected.*401"):
            with self.connect(proxy.url, session_timeout=4).lock(self.name) as lease:
                lease.on_lost(reasons.put)
                self.assertIn("401", reasons.get(timeout=LONG))

    def test_a_server_that_is_too_old_grants_nothing(self):
        error = json_response(400, {"type": "urn:latchkey:problem:bad-request", "reason": "unknown-field"})
        client = self.connect(self.proxy(lambda request: error if b'"minHoldMs"' in request else None).url)
        for acquire in (client.lock(self.name).acquire, client.election(self.name).campaign):
            self.assertRaisesRegex(latchkey.LatchkeyError, "upgrade the server", acquire)

    def test_a_grant_that_never_arrives_leaves_no_minimum_hold(self):
        cancel = threading.Event()

        def lose_the_grant(request):
            if b"/acquire" in request:
                api("POST", "locks/acquire/" + self.name, json.loads(request.partition(b"\r\n\r\n")[2]))
                cancel.set()
                return SILENCE

        lock = self.connect(self.proxy(lose_the_grant).url).lock(self.name, min_hold=3600)
        self.assertRaises(latchkey.CancelledError, lock.try_acquire, LONG, cancel=cancel)
        until(lambda: self.client.lock(self.name).try_acquire())

    def test_a_waiter_manages_its_lease(self):
        requests = []
        self.connect(self.proxy(requests.append).url).lock(self.name).acquire()
        self.assertIn(b"Latchkey-Managed-Lease: true", next(each for each in requests if b"/acquire" in each))

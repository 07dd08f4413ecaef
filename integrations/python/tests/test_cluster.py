"""Tests retries and failover."""

import math
import socket
import sys
import threading
import unittest
from unittest import mock

import latchkey
from support import API, LONG, NOWHERE, SILENCE, UNAVAILABLE, Base, error_page, json_response, library_threads, until


class ClusterTest(Base):
    def test_calls_time_out_without_a_server(self):
        for url in NOWHERE, self.proxy(lambda request: SILENCE).url:
            client = self.connect(url, retry_timeout=math.inf)
            self.assertRaises(latchkey.UnavailableError, client.lock(self.name).try_acquire, 0.1)
            self.assertRaises(latchkey.UnavailableError, client.view(self.name).ready, 0.1)
            until(lambda: not library_threads())

    def test_a_write_with_an_unknown_outcome_is_not_repeated(self):
        requests = []
        client = self.connect(self.proxy(lambda request: requests.append(request) or UNAVAILABLE).url)
        with self.assertRaises(latchkey.UnavailableError) as caught:
            client.publish(self.name + "/key", "1")
        self.assertEqual((caught.exception.kind, len(requests)), ("outcome-unknown", 1))

    def test_a_slow_session_request_continues_during_its_retries(self):
        requests, retried = [], threading.Event()

        def respond_late_to_the_first(request):
            if b"/leases " in request:
                requests.append(request)
                if len(requests) > 1:
                    retried.set()
                    return SILENCE
                retried.wait(LONG)

        self.assertTrue(self.connect(self.proxy(respond_late_to_the_first).url).lock(self.name).try_acquire(6))

    def test_an_error_page_is_attributed_to_the_proxy(self):
        pages = [error_page(status) for status in (200, 403, 404, 413, 502, 503, 504)]
        for page in pages + [json_response(409, {"type": "changed-since"}), json_response(200, None)]:
            with self.assertRaisesRegex(latchkey.LatchkeyError, "from a proxy"):
                self.connect(self.proxy(lambda request: page).url).publish(self.name + "/key", "1")

    def test_a_lease_fails_over_after_an_error_page(self):
        proxy = self.proxy(lambda request: error_page(410) if b"/keep-alive" in request else None)
        client = self.connect([proxy.url, API], session_timeout=10)
        lease = client.lock(self.name).acquire()
        expiry = lease._expiry
        until(lambda: lease._expiry > expiry or not lease.valid())
        self.assertTrue(lease.valid())

    @unittest.skipUnless(sys.platform == "linux", "requires a second loopback address")
    def test_the_failed_address_of_a_host_is_tried_last(self):
        port, resolve = self.proxy(lambda request: None).server_address[1], socket.getaddrinfo

        def silent_first(host, *args, **options):
            hosts = ["127.0.0.2", "127.0.0.1"] if args[0] == port else [host]
            return [found for each in hosts for found in resolve(each, *args, **options)]

        with socket.create_server(("127.0.0.2", port)), mock.patch("socket.getaddrinfo", silent_first):
            with mock.patch("random.shuffle"):
                self.connect(f"http://localhost:{port}").lock(self.name).acquire(6).release()

    def test_errors_name_the_scope_option_and_the_http_port(self):
        denied = json_response(403, {"type": "urn:latchkey:problem:not-allowed"})
        proxy = self.proxy(lambda request: denied if b"/acquire" in request or b"/locks?" in request else None)
        with self.assertRaisesRegex(latchkey.LatchkeyError, "LATCHKEY_SCOPE"):
            self.connect(proxy.url).lock(self.name).acquire()
        with self.assertRaisesRegex(latchkey.LatchkeyError, "LATCHKEY_SCOPE"):
            self.connect(proxy.url).election(self.name).leader()
        proxy.rule = lambda request: proxy.connections[-1].shutdown(socket.SHUT_RDWR) or SILENCE
        with self.assertRaisesRegex(latchkey.UnavailableError, "not the client port"):
            self.connect(proxy.url).publish(self.name + "/key", "1")

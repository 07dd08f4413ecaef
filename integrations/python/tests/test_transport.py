"""Tests connection reuse against the server in $LATCHKEY_API."""

import socket
import time
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from latchkey import concurrency, transport
from support import LONG, UNAVAILABLE, Base, json_response, until


class ConnectionTest(Base):
    def setUp(self):
        super().setUp()
        self.key = self.name + "/key"
        self.client.publish(self.key, "1")
        self.balancer = self.proxy(lambda request: None)
        self.client = self.connect(self.balancer.url, session_timeout=4 * LONG)  # so that no connection expires

    def assert_read_leaves_connections(self, count):
        self.assertIsNotNone(self.client.read(self.key))
        self.assertEqual(len(self.balancer.connections), count)

    def await_closed(self):
        until(lambda: all(each.fileno() < 0 for each in self.balancer.connections))

    def test_an_idle_connection_expires(self):
        """Uses a server without an idle timeout, so that only the client can close the connection."""
        with socket.create_server(("127.0.0.1", 0)) as server, ThreadPoolExecutor(1) as thread:
            server.settimeout(LONG)
            client = self.connect(f"http://127.0.0.1:{server.getsockname()[1]}", session_timeout=2)
            read = thread.submit(client.read, self.key)
            with server.accept()[0] as connection, connection.makefile("rb") as request:
                connection.settimeout(LONG)
                while request.readline().strip():
                    pass
                start = time.monotonic()
                connection.sendall(json_response(404, {"type": "urn:latchkey:problem:not-found"}))
                self.assertIsNone(read.result())
                self.assertEqual(request.read(), b"")
                self.assertGreaterEqual(time.monotonic() - start, 1)

    def test_a_slow_response_outlasts_the_timeout_of_an_attempt(self):
        self.client.publish(self.key, "x" * 100_000)
        clock, receive = mock.Mock(**{"monotonic.return_value": -1e6}), transport._Connection.readinto

        def one_kilobyte_per_second(connection, buffer):
            clock.monotonic.return_value += 1
            return receive(connection, memoryview(buffer)[:1000])

        slow_link = mock.patch.object(transport._Connection, "readinto", one_kilobyte_per_second)
        with slow_link, mock.patch.object(concurrency, "time", clock):
            self.assertEqual(len(self.client.read(self.key).value), 100_000)
            view = self.client.view(self.name)
            until(lambda: view.state != "LOADING" or view.failure)
            self.assertEqual(len(view.get("key", "")), 100_000)

    def test_a_heartbeat_needs_no_new_connection(self):
        heartbeats = []
        self.balancer.rule = lambda request: heartbeats.append(request) if b"/keep-alive" in request else None
        self.connect(self.balancer.url, session_timeout=10).lock(self.name).acquire()
        connections = len(self.balancer.connections)
        until(lambda: heartbeats)
        self.assertEqual(len(self.balancer.connections), connections)

    def test_reads_share_a_connection_and_a_write_opens_its_own(self):
        self.assert_read_leaves_connections(1)
        self.assert_read_leaves_connections(1)
        self.client.publish(self.key, "2")
        self.assert_read_leaves_connections(2)
        self.client.close()
        self.await_closed()

    def test_a_retry_uses_a_new_connection(self):
        self.balancer.rule = lambda request: UNAVAILABLE if len(self.balancer.connections) == 1 else None
        self.assert_read_leaves_connections(2)

    def test_a_connection_that_the_server_closed_is_replaced(self):
        self.assert_read_leaves_connections(1)
        self.balancer.connections[0].shutdown(socket.SHUT_RDWR)
        self.assert_read_leaves_connections(2)

    def test_a_forked_child_opens_its_own_connection(self):
        self.assert_read_leaves_connections(1)
        self.fork(lambda: self.client.read(self.key))
        self.assert_read_leaves_connections(2)

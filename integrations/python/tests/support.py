"""Fixtures for tests against the server in $LATCHKEY_API."""

import contextlib
import json
import logging
import os
import socket
import socketserver
import threading
import time
import unittest
import urllib.request
import uuid
import warnings
from urllib.parse import urlsplit

import latchkey

API = os.environ["LATCHKEY_API"]
LONG = 120  # no wait that is expected to succeed should time out on a loaded machine
NOWHERE = "http://127.0.0.1:1"
UNAUTHORIZED = b"HTTP/1.1 401 Unauthorized\r\nContent-Length: 0\r\n\r\n"
UNAVAILABLE = b"HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n"
SILENCE = b""

logging.getLogger("latchkey").addHandler(logging.NullHandler())


def api(method, path, body=None):
    data = body and json.dumps(body).encode()
    request = urllib.request.Request(f"{API}/api/v1/{path}", data, {"Content-Type": "application/json"}, method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
        return json.loads(response.read() or "null")


def json_response(status, body):
    text = json.dumps(body)
    return f"HTTP/1.1 {status} Status\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode()


def error_page(status):
    return f"HTTP/1.1 {status} Status\r\nContent-Length: 6\r\n\r\n<html>".encode()


def until(condition):
    end = time.monotonic() + LONG
    while not condition():
        assert time.monotonic() < end, "the condition did not become true"
        time.sleep(0.02)


def library_threads():
    return [thread.name for thread in threading.enumerate() if thread.name.startswith("latchkey")]


class Proxy(socketserver.ThreadingTCPServer):
    """Forwards to the server, unless `rule(request)` returns a response or SILENCE."""

    daemon_threads = True

    def __init__(self, rule):
        super().__init__(("127.0.0.1", 0), None)
        self.rule = rule
        self.connections = []
        self.url = f"http://127.0.0.1:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def finish_request(self, client, _):
        self.connections.append(client)
        address = urlsplit(API).hostname, urlsplit(API).port
        with contextlib.suppress(OSError), socket.create_connection(address) as server:
            threading.Thread(target=self.copy, args=(server, client), daemon=True).start()
            try:
                for request in iter(lambda: client.recv(65536), b""):
                    response = self.rule(request)
                    if response is None:
                        server.sendall(request)
                    else:
                        client.sendall(response)
            finally:
                server.shutdown(socket.SHUT_RDWR)

    @staticmethod
    def copy(source, target):
        with contextlib.suppress(OSError):
            for data in iter(lambda: source.recv(65536), b""):
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)


class Base(unittest.TestCase):
    def setUp(self):
        self.name = "python-" + uuid.uuid4().hex
        self.addCleanup(until, lambda: not library_threads())
        self.client = self.connect()

    def connect(self, url=API, **options):
        client = latchkey.Client(url, **{"session_timeout": 30, "retry_timeout": LONG, **options})
        self.addCleanup(client.close)
        return client

    def proxy(self, rule):
        proxy = Proxy(rule)
        self.addCleanup(proxy.server_close)
        self.addCleanup(proxy.shutdown)
        return proxy

    def publish(self, key, value):
        return self.client.publish(f"{self.name}/{key}", value)

    def queue_length(self):
        locks = api("GET", f"locks?path=/locks/{self.name}&consistency=linearizable")["locks"]
        return sum(len(lock["holders"]) + lock["waiting"] for lock in locks)

    def instances(self):
        return api("GET", f"namespaces/{self.name}/delivery")["clients"]

    def await_states(self, *states):
        until(lambda: [each["state"] for each in self.instances()] == list(states))

    def start_gray(self, *changes):
        api("POST", f"namespaces/{self.name}/gray", {"labels": {"zone": "a"}, "changes": list(changes)})

    def redeliver_gray(self):
        """Rewrites the gray release for the same instances, as a rollout does at the end of a hold."""
        api("PUT", f"namespaces/{self.name}/gray/1", {"labels": {"zone": "a"}, "addresses": ["127.0.0.0/8", "::1"]})

    def gray_reports(self):
        clients = api("GET", f"namespaces/{self.name}/gray/1")["clients"]
        return [(each["state"], sorted(refused["key"] for refused in each["refused"])) for each in clients]

    def fork(self, child):
        """Runs a function in a child process and asserts that it returns true."""
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", DeprecationWarning)  # forking with threads is the subject
            pid = os.fork()
        if pid == 0:
            try:
                os._exit(0 if child() else 1)
            finally:
                os._exit(2)
        self.assertEqual(os.waitpid(pid, 0)[1], 0)

"""Holds a lock through the HTTP API. Usage: python3 lock_without_library.py URL"""

from __future__ import annotations

import http.client
import json
import os
import sys
import threading
import time
import urllib.parse
import urllib.request
from typing import Any

API = sys.argv[1] + "/api/v1"
TTL = 10  # the lock is released after this many seconds without a keep-alive


class Plain(urllib.request.HTTPErrorProcessor):
    """Returns every response unchanged, because following a redirect could leak the access token."""

    def http_response(self, request: urllib.request.Request, response: Any) -> Any:
        return response

    https_response = http_response


def call(method: str, path: str, body: dict[str, Any] | None = None, timeout: float = 3) -> tuple[int, Any]:
    """Returns the status and the body. Status 0 means no response; the request can be retried."""
    headers = {"Content-Type": "application/json"}
    if "LATCHKEY_TOKEN" in os.environ:
        headers["Authorization"] = "Bearer " + os.environ["LATCHKEY_TOKEN"]
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(API + path, data, headers, method=method)
    try:
        with urllib.request.build_opener(Plain).open(request, timeout=timeout) as answer:
            text = answer.read().decode()
            if answer.status >= 300:
                return answer.status, answer.headers["Location"] or text
            return answer.status, json.loads(text or "null")
    except (OSError, http.client.HTTPException) as e:
        return 0, e


class Lock:
    """A lock that is held inside a with block. Call valid() before each step."""

    def __init__(self, name: str) -> None:
        self.address = "/locks/acquire?" + urllib.parse.urlencode({"lock": name})
        self.until, self.over = 0.0, threading.Event()

    def __enter__(self) -> Lock:
        self.lease: str | None = None
        while not self.valid():
            if not self.lease:
                status, answer = call("POST", "/leases", {"ttlMs": TTL * 1000})
                self.lease = answer["lease"] if status == 201 else None
            else:  # times out before the server does; the retry keeps its queue position
                request = {"lease": self.lease, "attempt": "1", "waitMs": 20_000, "owner": "worker.py"}
                status, answer = call("POST", self.address, request, timeout=10)
                if status == 200:
                    self.token = answer["token"]
                    self.keep_alive()  # the wait may have been long
            if status == 410:
                self.lease = None  # the lease expired during an outage
            elif status == 0 or status >= 500:
                print("waiting:", answer, file=sys.stderr)
                time.sleep(0.5)
            elif status >= 300:
                sys.exit(f"{API} returned {status}: {answer}")
        threading.Thread(target=self.keep, daemon=True).start()
        return self

    def keep_alive(self) -> None:
        sent = time.monotonic()
        status, answer = call("PUT", f"/leases/{self.lease}/keep-alive")
        if status == 200 and any(lock["token"] == self.token for lock in answer["locks"]):
            self.until = sent + TTL
        elif status in (200, 410):
            self.until = 0  # the lock was force-released, or the lease expired

    def keep(self) -> None:
        while not self.over.wait(TTL / 5):
            self.keep_alive()

    def valid(self) -> bool:
        return time.monotonic() < self.until

    def __exit__(self, *problem: object) -> None:
        self.over.set()
        if self.valid():  # otherwise the lease expires, which the servers record as a loss
            call("DELETE", f"/leases/{self.lease}")  # releases the lock


with Lock("nightly-report") as lock:
    for page in range(3):
        if not lock.valid():
            sys.exit("the lock is lost: another process may hold it")
        print("page", page, "with token", lock.token, flush=True)

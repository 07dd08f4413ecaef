"""The Python application of the rehearsal. Workload.java describes its work and its output."""

import logging
import math
import signal
import sys
import threading
import time
from typing import Callable

import latchkey

logging.basicConfig(level=logging.INFO)
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())


def record(kind: str, start: int, end: int, subject: str, detail: object) -> None:
    sys.stdout.write(f"@ {kind} {start} {end} {subject} {detail}\n")
    sys.stdout.flush()


def cycle(name: str, seconds: float, acquire: Callable[[], latchkey.Lease]) -> None:
    while not stopping.wait(0.2):
        called = time.monotonic_ns()
        try:
            lease = acquire()
            start = now = time.monotonic_ns()
            while now - start < seconds * 1e9 and not stopping.is_set():
                now = time.monotonic_ns()
                valid = lease.valid()
                record("HELD" if valid else "LOST", start, now, name, lease.token)
                if not valid:
                    break
                stopping.wait(0.05)
            lease.release()
        except Exception as error:
            record("FAILED", called, time.monotonic_ns(), name, repr(error))


def publish(key: str) -> None:
    while not stopping.wait(0.2):
        start = time.monotonic_ns()
        try:
            client.publish(f"status/{key}", str(start))
            record("WROTE", start, time.monotonic_ns(), "publish", key)
        except Exception as error:
            record("FAILED", start, time.monotonic_ns(), "publish", repr(error))


with latchkey.Client() as client:
    view = client.view("orders").ready()
    threading.Thread(target=publish, args=[sys.argv[1]], daemon=True).start()
    for work in (
        ("orders/report", 0.01, client.lock("orders/report").acquire),
        ("dispatcher", 0.01, client.election("dispatcher").campaign),
        (sys.argv[1], math.inf, client.lock(sys.argv[1]).acquire),
    ):
        threading.Thread(target=cycle, args=work, daemon=True).start()
    while not stopping.is_set():
        before, values = time.monotonic_ns(), view.snapshot()
        pool = f"{values.get('pool.max-size', '10')}/{values.get('pool.timeout', '5s')}"
        record("READ", before, time.monotonic_ns(), pool, view.state)
        time.sleep(0.05)

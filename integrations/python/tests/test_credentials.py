"""Tests against the server in $LATCHKEY_SECURED_API, on which they create a user with $LATCHKEY_SECURED_ADMIN_KEY."""

import concurrent.futures
import itertools
import json
import os
import pathlib
import re
import tempfile
import unittest
import urllib.request
from unittest import mock

import latchkey
from support import LONG, Base, until

API = os.environ.get("LATCHKEY_SECURED_API")


def admin(method, path, body=None):
    key = os.environ["LATCHKEY_SECURED_ADMIN_KEY"]
    headers = {"Content-Type": "application/json", "Authorization": "Bearer " + key}
    request = urllib.request.Request(f"{API}/api/v1/{path}", body and json.dumps(body).encode(), headers, method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
        return json.loads(response.read() or "null")


@unittest.skipUnless(API, "requires LATCHKEY_SECURED_API")
class TokenFileTest(Base):
    @classmethod
    def setUpClass(cls):
        admin("PUT", "access/users/python", {"password": "correct horse", "roles": ["admin"]})

    def setUp(self):
        super().setUp()
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.first = self.create_token()
        self.id = self.first[3:11]
        self.file = self.directory / "token"
        self.file.symlink_to("..data/token")
        self.swap_link(self.first)
        self.pool = concurrent.futures.ThreadPoolExecutor()
        self.addCleanup(self.pool.shutdown)
        self.client = self.connect(API, token_file=self.file)
        self.publish("first")
        self.view = self.client.view(self.name).ready(LONG)
        self.lease = self.client.lock(self.name).acquire()

    def create_token(self):
        return admin("POST", "access/tokens", {"name": self.name, "roles": ["admin"]})["token"]

    def rotate(self, overlap_ms=3_600_000):
        return admin("POST", f"access/tokens/{self.id}/rotate", {"overlapMs": overlap_ms})["token"]

    def await_moved_leases(self):
        def overlap():
            return next(each for each in admin("GET", "access/tokens")["tokens"] if each["id"] == self.id)["overlap"]

        until(lambda: overlap()["sessions"] == 0)

    def swap_link(self, token):
        version = pathlib.Path(tempfile.mkdtemp(dir=self.directory))
        (version / "token").write_text(token)
        (self.directory / "..new").symlink_to(version)
        (self.directory / "..new").replace(self.directory / "..data")

    def rename(self, token):
        (self.directory / "new").write_text(token + "\r\n", "utf-16")
        (self.directory / "new").replace(self.file)

    def publish(self, value):
        admin("POST", f"namespaces/{self.name}/releases", {"changes": [{"key": "key", "value": value}]})

    def assert_receives(self, value):
        self.publish(value)
        self.assertEqual(self.client.read(self.name + "/key").value, value)
        until(lambda: self.view.get("key") == value)

    def locks(self):
        return admin("GET", f"locks?path=/locks/{self.name}&consistency=linearizable")["locks"]

    def test_a_rotation_keeps_the_lock_the_queue_position_and_the_view(self):
        waiter = self.pool.submit(self.client.lock(self.name).acquire)
        until(lambda: self.locks()[0]["waiting"] == 1)
        later = self.client.election(self.name).campaign()
        for replace in (self.swap_link, self.file.write_text, self.rename):
            replace(self.rotate())
            self.await_moved_leases()
            admin("DELETE", f"access/tokens/{self.id}/overlap")
            self.assert_receives(replace.__name__)
        self.assertTrue(self.lease.valid())
        self.assertEqual(self.client.election(self.name).leader().epoch, later.epoch)
        self.lease.release()
        self.assertLess(waiter.result(LONG).token, later.epoch)

    def test_an_unusable_file_changes_nothing(self):
        wrong = self.first[:12] + "x" * 49
        for content, problem in ("", "one line"), (self.first[:30], "complete"), (wrong, "unknown"), (None, "cannot"):
            with self.assertLogs("latchkey") as logs:
                self.file.unlink() if content is None else self.rename(content)
                until(lambda: problem in str(logs.output))
                self.assert_receives(problem)
            self.assertNotRegex(str(logs.output), "stale|lk_")
        self.assertEqual(self.client.token, self.first)

    def test_a_file_that_reverts_to_the_previous_secret_does_not_cost_the_lock(self):
        self.rename(self.rotate())
        self.await_moved_leases()
        self.rename(self.first)
        until(lambda: self.client.token == self.first)
        admin("DELETE", f"access/tokens/{self.id}/overlap")
        self.assert_receives("second")
        self.assertEqual(int(self.locks()[0]["holders"][0]["token"]), self.lease.token)

    def test_another_token_takes_over_the_view_but_not_the_lease(self):
        other = self.create_token()
        self.rename(other)
        until(lambda: self.client.token == other)
        self.assert_receives("second")
        self.assert_receives("third")
        self.assertEqual(len(admin("GET", f"namespaces/{self.name}/delivery")["clients"]), 1)
        self.lease.release()
        self.assertFalse(any(lock["holders"] for lock in self.locks()))

    def test_a_client_recovers_from_an_invalid_token(self):
        for name in ("rotated", "other"):
            rotated = self.rotate(overlap_ms=0)
            until(lambda: self.view.state == "STALE")
            self.rename(rotated if name == "rotated" else self.create_token())
            self.assert_receives(name)
            self.client.lock(f"{self.name}-{name}").acquire()

    def test_a_rejected_token_is_not_reported_as_an_outage(self):
        waiter = self.pool.submit(self.client.lock(self.name).acquire)
        until(lambda: self.locks()[0]["waiting"] == 1)
        self.rotate(overlap_ms=0)
        until(lambda: self.view.state == "STALE")
        calls = [self.client.lock(self.name).try_acquire, self.client.view(self.name).ready]
        calls.append(lambda: self.client.election(self.name).lead(print))
        failed = [waiter, *map(self.pool.submit, calls)]
        for error in [self.view.failure, *(each.exception(LONG) for each in failed)]:
            self.assertEqual((type(error), error.status), (latchkey.LatchkeyError, 401), error)
            self.assertIn("token", str(error))

    def test_the_file_in_the_environment_displaces_no_token(self):
        with mock.patch.dict(os.environ, LATCHKEY_TOKEN_FILE=str(self.file), LATCHKEY_TOKEN=""):
            self.assertEqual(latchkey.AsyncClient(API).token, self.first)
            self.assertEqual(latchkey.Client(API, token="argument").token, "argument")
            os.environ["LATCHKEY_TOKEN"] = "variable"
            self.assertEqual(latchkey.Client(API).token, "variable")
            self.assertEqual(latchkey.AsyncClient(API, token_file=self.file).token, self.first)


class UnusableFileTest(unittest.TestCase):
    def test_an_unusable_token_or_certificate_file_fails_the_creation_of_the_client(self):
        variables = {"token_file": "LATCHKEY_TOKEN_FILE", "cert_file": "LATCHKEY_CERT", "ca_file": "LATCHKEY_CA"}
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "empty").touch()
            pathlib.Path(directory, "text").write_text("neither a token\nnor a certificate")
            self.assertRaisesRegex(ValueError, "has no text", latchkey.Client, token_file=f"{directory}/empty")
            for name, (option, variable) in itertools.product(["missing", "empty", "text", "."], variables.items()):
                file = os.path.join(directory, name)
                with self.subTest(option=option, file=name):
                    self.assertRaisesRegex(ValueError, re.escape(file), latchkey.Client, **{option: file})
                    with mock.patch.dict(os.environ, {"LATCHKEY_TOKEN": "", variable: file}):
                        self.assertRaisesRegex(ValueError, re.escape(file), latchkey.Client)

"""Tests the syntax of names."""

import os
from unittest import mock

import latchkey
from support import LONG, Base


class ArgumentsTest(Base):
    def test_scope_precedes_the_names_of_locks_and_elections(self):
        scoped, name = self.connect(scope=self.name), "user-lock-1234567890"
        with scoped.lock(name), scoped.election(name).campaign():
            self.assertRaises(latchkey.LockTimeoutError, self.client.lock(f"{self.name}/{name}", timeout=0).acquire)
            self.assertIsNotNone(scoped.election(name).leader())
            self.assertIsNotNone(self.client.election(f"{self.name}/{name}").leader())
        self.assertRaises(ValueError, self.connect, scope="a/b")

    def test_only_a_misspelled_variable_is_rejected(self):
        typos = {"SCOP": "SCOPE", "TOEKN": "TOKEN", "TOKENFILE": "TOKEN_FILE", "CA_FILE": "CA", "scope": "SCOPE"}
        for wrong, right in typos.items():
            with mock.patch.dict(os.environ, {"LATCHKEY_" + wrong: "x"}):
                self.assertRaisesRegex(ValueError, rf"did you mean LATCHKEY_{right}\?", latchkey.Client)
        others = "SERVERS SERVER_ID SERVICE_HOST PORT API_PORT PORT_8080_TCP TLS_CA PASSWORD_FILE HOME APP CI".split()
        with mock.patch.dict(os.environ, {"LATCHKEY_" + name: "x" for name in others}):
            self.assertIsNone(self.connect().read(self.name + "/key"))

    def test_prefixes_use_the_same_syntax_as_the_cli(self):
        self.publish("db/url", "x")
        self.publish("db2", "y")
        for prefix in "{}/db", "{}/db/", "/config/{}/db":
            self.assertEqual(self.client.view(prefix.format(self.name)).ready(LONG).snapshot(), {"url": "x"})
        for prefix in "", "/orders", "orders//db", "orders/../db":
            self.assertRaises(ValueError, self.client.view, prefix)
        self.assertRaisesRegex(latchkey.LatchkeyError, "is a key", self.client.view(self.name + "/db2").ready, LONG)

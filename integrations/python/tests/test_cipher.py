"""Tests of encrypted values. They require the cryptography package and the server in $LATCHKEY_API."""

import asyncio
import base64
import json
import os
import pathlib
import queue
import subprocess
import sys
import tempfile
from unittest import mock

from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from support import API, LONG, Base, api, until

import latchkey

ROOT = pathlib.Path(__file__).resolve().parents[3]
VECTORS = json.loads((ROOT / "testing/cipher-vectors.json").read_text("utf-8"))
KEYS = VECTORS["keys"]
FIRST = VECTORS["values"][0]
UNDECRYPTABLE = VECTORS["invalidValues"][0]["value"]


def encrypt(text: str) -> str:
    nonce = os.urandom(12)
    encrypted = AESGCM(base64.b64decode(KEYS.split()[0])).encrypt(nonce, text.encode(), None)
    return "{cipher}" + base64.b64encode(nonce + encrypted).decode()


class CipherTest(Base):
    def open_view(self) -> latchkey.View:
        return self.connect(cipher_key=KEYS, labels={"zone": "a"}).view(self.name).ready(LONG)

    def await_reason(self, reason: str) -> None:
        until(lambda: reason in json.dumps(self.instances()))

    def test_decrypts_the_shared_vectors(self) -> None:
        values, invalid = VECTORS["values"], VECTORS["invalidValues"]
        changes = [{"key": str(i), "value": each["value"]} for i, each in enumerate(values)]
        api("POST", f"namespaces/{self.name}/releases", {"changes": changes})
        view, client = self.open_view(), self.connect(cipher_key=KEYS)
        self.assertEqual(view.snapshot(), {str(i): each["plaintext"] for i, each in enumerate(values)})
        for each in values:
            self.assertEqual(client.decrypt(each["value"]), each["plaintext"], each["name"])
        for each in invalid:
            with self.subTest(each["name"]):
                self.publish("bad", each["value"])
                self.assertRaisesRegex(latchkey.InvalidValueError, each["error"], client.view(self.name).ready, LONG)
                self.assertRaisesRegex(latchkey.InvalidValueError, each["error"], client.read, f"{self.name}/bad")

    def test_reads_the_shared_key_files(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            file = pathlib.Path(directory, "key")
            self.assertRaisesRegex(ValueError, "No such file", self.connect, cipher_key_file=file)
            for each in VECTORS["keyFiles"]:
                file.write_bytes(each["text"].encode(each["encoding"]))
                with mock.patch.dict(os.environ, LATCHKEY_CIPHER_KEY_FILE=str(file)):
                    self.assertEqual(self.connect().decrypt(FIRST["value"]), FIRST["plaintext"], each["name"])
            for each in VECTORS["invalidKeyFiles"]:
                file.write_text(each["text"])
                self.assertRaisesRegex(ValueError, each["error"], self.connect, cipher_key_file=file)

    def test_an_unusable_key_in_the_environment_affects_only_reads(self) -> None:
        with mock.patch.dict(os.environ, LATCHKEY_CIPHER_KEY=KEYS, LATCHKEY_CIPHER_KEY_FILE="key"):
            client = self.connect()
            self.assertEqual(self.connect(cipher_key=KEYS).decrypt(FIRST["value"]), FIRST["plaintext"])
        client.lock(self.name).acquire().release()
        self.assertRaisesRegex(ValueError, "mutually exclusive", client.view, self.name)
        self.assertRaisesRegex(ValueError, "mutually exclusive", client.read, self.name + "/key")

    def test_only_a_key_requires_the_cryptography_package(self) -> None:
        program = f"import latchkey; latchkey.Client(); print('no key'); latchkey.Client(cipher_key={KEYS!r})"
        command = [sys.executable, "-BES", "-c", program]  # without site-packages
        result = subprocess.run(command, cwd=ROOT / "integrations/python", capture_output=True, text=True)
        self.assertEqual(result.stdout, "no key\n")
        self.assertRegex(result.stderr, r"ImportError: .*pip install 'latchkey-client\[cipher\]'")

    def test_without_a_key_ciphertext_is_unusable_unless_it_is_passed_through(self) -> None:
        self.publish("key", "old")
        view = self.client.view(self.name).ready(LONG)
        self.publish("key", UNDECRYPTABLE)
        self.await_reason("no encryption key")
        self.assertEqual(view.get("key"), "old")
        starting = self.client.view(self.name)
        for call, argument in (starting.ready, LONG), (starting.get, "other"), (self.client.read, self.name + "/key"):
            self.assertRaisesRegex(latchkey.InvalidValueError, "no encryption key", call, argument)
        self.assertRaisesRegex(latchkey.InvalidValueError, "no encryption key", self.client.decrypt, UNDECRYPTABLE)
        self.assertEqual(self.connect(cipher_passthrough=True).view(self.name).ready(LONG).get("key"), UNDECRYPTABLE)
        self.assertRaisesRegex(ValueError, "exclusive", self.connect, cipher_passthrough=True, cipher_key=KEYS)
        self.publish("key", "new")
        until(lambda: starting.state == "LIVE")
        self.assertEqual(starting.ready(LONG).get("key"), "new")

    def test_getters_and_reads_decrypt(self) -> None:
        port = encrypt("5432")
        self.publish("port", port)
        self.publish("db", json.dumps({"passwords": [encrypt('ti"ger')], "size": 1}))

        async def main() -> None:
            async with latchkey.AsyncClient(API, retry_timeout=LONG, cipher_key=KEYS) as client:
                view = await client.view(self.name).ready(LONG)
                self.assertEqual(view.get_int("port"), 5432)
                self.assertEqual(view.get_bytes("port"), port.encode())
                self.assertEqual(view.get_json("db"), {"passwords": ['ti"ger'], "size": 1})
                self.assertEqual((await client.read(self.name + "/port")).value, "5432")
                self.assertEqual((await client.read(self.name + "/port", decrypt=False)).value, port)

        asyncio.run(main())

    def test_an_undecryptable_value_is_rejected_and_the_previous_one_is_kept(self) -> None:
        self.publish("key", encrypt("[1]"))
        view, changes = self.open_view(), queue.Queue()
        view.on_change(lambda before, now: changes.put((before, now)))
        for value, reason in (UNDECRYPTABLE, "a different key"), ('["{cipher}AAAA"]', "too short"):
            self.publish("key", value)
            self.await_reason(reason)
            self.await_states("refused")
            view.accept("key")
            self.assertEqual(view.get_json("key"), [1])
        self.publish("other", "1")
        self.await_reason("held back because 'key' is unusable")
        self.assertTrue(changes.empty())
        self.publish("key", encrypt("[1]"))
        self.assertEqual(changes.get(timeout=LONG), ({"key": "[1]"}, {"key": "[1]", "other": "1"}))
        until(lambda: "too short" not in json.dumps(self.instances()))

    def test_gray_values_are_decrypted_or_rejected_also_after_a_fork(self) -> None:
        self.publish("key", encrypt("1"))
        view = self.open_view()
        self.start_gray({"key": "key", "value": UNDECRYPTABLE}, {"key": "other", "value": encrypt("2")})
        until(lambda: self.gray_reports() == [("refused", ["key", "other"])])

        def child() -> bool:
            until(lambda: self.gray_reports() == [("refused", ["key", "other"])] * 2)
            values = view.snapshot()
            view.close()  # os._exit alone looks like a crash
            return values == {"key": "1"}

        self.fork(child)
        api("DELETE", f"namespaces/{self.name}/gray/1")
        self.await_states("applied")

    def test_plaintext_is_not_logged_or_reported(self) -> None:
        view = self.open_view()
        view.on_change(lambda before, now: int(now["key"][:-1]))
        with self.assertLogs("latchkey") as logs:
            self.publish("key", encrypt("tiger\n"))
            self.await_reason("a listener failed: ValueError")
        reported = json.dumps(self.instances())
        view.accept("key")
        with self.assertRaises(latchkey.InvalidValueError) as raised:
            view.get_int("key")
        self.assertIsNone(raised.exception.__context__)
        self.assertNotIn("tiger", f"{logs.output} {reported} {raised.exception}")
        view.refuse("key", f"cannot use {view.get('key')!r}")
        self.await_reason("cannot use '***'")

"""Tests the typed getters."""

import base64
import json
import pathlib

import latchkey
from support import LONG, Base, api

VECTORS = json.loads((pathlib.Path(__file__).resolve().parents[3] / "testing/conversion-vectors.json").read_bytes())
GETTERS = {
    "text": latchkey.View.get,
    "integer": lambda view, key: str(view.get_int(key)),
    "number": latchkey.View.get_float,
    "boolean": latchkey.View.get_bool,
    "milliseconds": lambda view, key: 1000 * view.get_duration(key),
    "json": latchkey.View.get_json,
}


class ConversionTest(Base):
    def test_the_getters_pass_the_shared_table(self):
        cases = {f"{kind}.{i}": case for kind in GETTERS for i, case in enumerate(VECTORS[kind])}
        encoded = {key: c.get("base64") or base64.b64encode(c["value"].encode()).decode() for key, c in cases.items()}
        changes = [{"key": key, "valueBase64": data} for key, data in encoded.items()]
        api("POST", f"namespaces/{self.name}/releases", {"changes": changes})
        view = self.client.view(self.name).ready(LONG)
        for key, case in cases.items():
            with self.subTest(key, **case):
                get = GETTERS[key.partition(".")[0]]
                self.assertEqual(view.get_bytes(key), base64.b64decode(encoded[key]))
                if "result" in case:
                    self.assertEqual(get(view, key), case["result"])
                else:
                    self.assertRaises(latchkey.InvalidValueError, get, view, key)

    def test_only_a_raw_read_keeps_the_final_line_break(self):
        self.publish("mode", "live\n")
        self.assertEqual(self.client.view(self.name).ready(LONG).snapshot(), {"mode": "live"})
        self.assertEqual(self.client.read(self.name + "/mode").value, "live")
        self.assertEqual(self.client.read(self.name + "/mode", decrypt=False).value, "live\n")

    def test_an_invalid_first_value_is_refused(self):
        self.publish("i", "7")
        view = self.client.view(self.name).ready(LONG)
        self.assertEqual(view.get_int("absent", 3), 3)
        self.assertRaises(latchkey.InvalidValueError, view.get_bool, "i")
        self.await_states("refused")
        view.accept("i")
        self.await_states("applied")

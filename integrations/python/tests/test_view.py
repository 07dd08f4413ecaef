"""Tests the update loop and listeners of views."""

import math
import threading
import time
from unittest import mock

from support import LONG, UNAUTHORIZED, UNAVAILABLE, Base, api, until


class ViewTest(Base):
    def test_a_failing_listener_rejects_the_change_and_updates_continue(self):
        view = self.client.view(self.name).ready(LONG)
        remove = view.on_change(lambda before, now: exit(1))
        self.publish("key", "1")
        self.await_states("refused")
        remove()
        self.publish("key", "2")
        self.await_states("applied")
        self.assertEqual(view.get("key"), "2")
        view.close()
        self.await_states()

    def test_a_missing_namespace_is_logged(self):
        with self.assertLogs("latchkey") as logs:
            self.assertEqual(self.client.view(self.name).ready(LONG).get_int("pool", 20), 20)
        self.assertIn(f"namespace {self.name} does not exist", logs.output[0])

    def test_an_unusable_value_holds_back_the_whole_release(self):
        def release(*changes):
            api("POST", f"namespaces/{self.name}/releases", {"changes": list(changes)})

        release({"key": "user", "value": "ann"}, {"key": "pool", "value": "30"}, {"key": "old", "value": "1"})
        view, seen = self.client.view(self.name).ready(LONG), []
        view.on_change(lambda before, now: seen.append(now))
        view.get_int("pool", 20)
        release({"key": "user", "value": "ben"}, {"key": "pool", "value": "3O"}, {"key": "old", "delete": True})
        self.await_states("refused")
        self.publish("later", "1")
        until(lambda: [each["key"] for each in self.instances()[0]["refused"]] == ["later"])
        self.assertEqual((view.get_int("pool", 20), view.get("user"), view.get("old"), seen), (30, "ann", "1", []))
        self.publish("pool", "40")
        self.await_states("applied")
        self.assertEqual(seen, [{"later": "1", "pool": "40", "user": "ben"}])
        self.assertEqual(self.instances()[0]["others"], [])

    def test_a_text_does_not_vanish_from_the_snapshot(self):
        self.publish("password", "old")
        view = self.client.view(self.name).ready(LONG)
        view.snapshot()
        changes = [{"key": "user", "value": "ben"}, {"key": "password", "valueBase64": "5A=="}]
        api("POST", f"namespaces/{self.name}/releases", {"changes": changes})
        until(lambda: any(each["state"] == "refused" for each in self.instances()) or view.get("user"))
        self.assertEqual(view.snapshot(), {"password": "old"})

    def test_a_blocked_listener_is_named(self):
        proceed = threading.Event()
        self.addCleanup(proceed.set)

        def resize_pool(before, now):
            proceed.wait()

        view = self.client.view(self.name).ready(LONG)
        view.on_change(resize_pool)
        limits = {"_BLOCKED_AFTER": 0, "_POLL_WAIT": 0.1, "_POLL_MARGIN": 0.5}
        with mock.patch.multiple("latchkey.view", **limits), self.assertLogs("latchkey") as logs:
            self.publish("key", "1")
            until(lambda: "resize_pool" in str(logs.output) and "resize_pool" in str(view.failure))

    def test_a_view_continues_in_a_forked_child_as_another_instance(self):
        view = self.client.view(self.name).ready(LONG)

        def child():
            self.publish("key", "1")
            self.await_states("applied", "applied")
            return view.get("key") == "1" and len({each["instance"] for each in self.instances()}) == 2

        self.fork(child)

    def test_a_view_is_stale_during_an_outage_and_recovers(self):
        proxy = self.proxy(lambda request: None)
        view = self.connect(proxy.url, retry_timeout=math.inf).view(self.name).ready(LONG)
        proxy.rule = lambda request: UNAVAILABLE
        self.publish("key", "1")  # ends the long poll in flight
        until(lambda: view.state == "STALE")
        proxy.rule = lambda request: None
        until(lambda: view.state == "LIVE" and view.get("key") == "1")

    def test_a_rejected_view_backs_off_until_it_has_a_new_token(self):
        times = []

        def reject_the_old_token(request):
            if b"Bearer old" in request:
                times.append(time.monotonic())
                return UNAUTHORIZED

        client = self.connect(self.proxy(reject_the_old_token).url, token="old")
        view = client.view(self.name)
        until(lambda: len(times) > 3)
        self.assertGreaterEqual(times[3] - times[2], 2)
        client.token = None
        until(lambda: view.state == "LIVE")

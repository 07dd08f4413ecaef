"""Tests the delivery status of views."""

import latchkey
from support import LONG, Base, api, until


class StatusTest(Base):
    def test_a_change_is_checked_against_earlier_reads(self):
        self.publish("threads", "4")
        view = self.client.view(self.name).ready(LONG)
        view.get_int("threads")
        view.get("threads")
        view.get_bool("absent", False)
        for key, bad, good in [("threads", "8x", "8"), ("threads", "", "9"), ("absent", "yes", "true")]:
            self.publish(key, bad)
            self.await_states("refused")
            self.publish(key, good)
            self.await_states("applied")

    def test_a_probed_key_needs_only_one_of_its_types(self):
        self.publish("limit", "5s")
        view = self.client.view(self.name).ready(LONG)
        self.assertRaises(latchkey.InvalidValueError, view.get_int, "limit")
        view.get_duration("limit")
        for value, state in [("6s", "applied"), ("x", "refused"), ("7", "applied")]:
            self.publish("limit", value)
            self.await_states(state)

    def test_a_gray_deletion_needs_a_fallback(self):
        keys = ["required", "optional", "text"]
        for key in keys:
            self.publish(key, "1")
        view = self.connect(labels={"zone": "a"}).view(self.name).ready(LONG)
        view.get_int("required")
        view.get_int("optional", None)
        view.get("text")
        self.start_gray(*({"key": key, "delete": True} for key in keys))
        until(lambda: self.gray_reports() == [("refused", sorted(keys))])
        self.assertEqual(view.get_int("required"), 1)
        api("DELETE", f"namespaces/{self.name}/gray/1")
        self.start_gray(*({"key": key, "delete": True} for key in keys[1:]))

        def unconfirmed():
            return [each["key"] for each in api("GET", f"namespaces/{self.name}/gray/2")["clients"][0]["unconfirmed"]]

        until(lambda: unconfirmed() == ["text"])
        self.assertIsNone(view.get("text"))
        until(lambda: not unconfirmed())

    def test_an_unread_key_is_a_warning_until_it_is_read_even_beyond_the_bound(self):
        def await_unread(*keys):
            until(lambda: [each["key"] for each in self.instances()[0]["unread"]] == list(keys))
            self.await_states("applied")

        view = self.client.view(self.name).ready(LONG)
        for i in range(latchkey.status._READS_MAX + 1):
            view.get(f"tenant{i}")
        self.assertEqual(len(view._status._uses), latchkey.status._READS_MAX)
        for key, read in [("a", lambda: view.get("a")), ("b", view.snapshot)]:
            self.publish(key, "1")
            await_unread(key)
            read()
            await_unread()

    def test_a_recovered_listener_clears_its_failures_but_not_explicit_rejections(self):
        def await_refused(*keys):
            def refused(client):
                return sorted(each["key"] for each in client["refused"] + client["others"])

            until(lambda: [refused(client) for client in self.instances()] == [list(keys)])

        self.publish("mode", "x")
        view = self.client.view(self.name).ready(LONG)
        view.refuse("mode", "unsupported")
        view.on_change(lambda before, now: int(now["pool"]))
        view.on_change(lambda before, now: None)
        self.publish("pool", "boom")
        self.publish("url", "u3")
        await_refused("mode", "pool", "url")
        self.publish("pool", "13")
        await_refused("mode")

    def test_a_repeated_delivery_keeps_the_reports_and_calls_no_listener(self):
        self.publish("key", "1")
        self.publish("old", "1")
        self.start_gray({"key": "key", "value": "2"}, {"key": "old", "delete": True})
        view = self.connect(labels={"zone": "a"}).view(self.name).ready(LONG)
        changes = []
        view.on_change(lambda before, now: changes.append(now))
        self.assertEqual(view.snapshot(), {"key": "2"})
        view.report_unhealthy("errors")
        until(lambda: self.gray_reports() == [("refused", ["key", "old"])])
        self.redeliver_gray()
        until(lambda: self.gray_reports() == [("refused", ["key", "old"])])
        api("DELETE", f"namespaces/{self.name}/gray/1")
        self.await_states("applied")
        self.assertEqual(changes, [{"key": "1", "old": "1"}])

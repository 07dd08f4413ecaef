"""Tests the long-poll protocol."""

import latchkey
from support import LONG, Base, api, json_response, until


class SubscriptionTest(Base):
    def test_a_gray_release_reaches_the_instance_with_the_label(self):
        self.publish("key", "1")
        views = [self.connect(owner=zone, labels={"zone": zone}).view(self.name).ready(LONG) for zone in "ab"]
        gray = {"labels": {"zone": "b"}, "changes": [{"key": "key", "value": "2"}]}
        api("POST", f"namespaces/{self.name}/gray", gray)
        self.await_states("applied", "gray")
        self.assertEqual([view.get("key") for view in views], ["1", "2"])
        api("DELETE", f"namespaces/{self.name}/gray/1")
        self.await_states("applied", "applied")
        self.assertEqual(views[1].get("key"), "1")

    def test_a_reload_removes_a_key_only_if_a_server_confirms_its_deletion(self):
        reload = json_response(200, {"cursor": "", "reset": True, "more": False, "changes": []})
        denied = json_response(403, {"detail": "no read permission"})
        self.publish("key", "1")
        proxy = self.proxy(lambda request: None)
        view = self.connect(proxy.url).view(self.name).ready(LONG)
        proxy.rule = lambda request: denied if b'"held": ["key"]' in request else reload
        view.refuse("key", "ends the long poll in flight")
        until(lambda: view.state == "STALE" or not view.snapshot())
        self.assertEqual(view.snapshot(), {"key": "1"})
        self.assertEqual((view.state, view.failure.status), ("STALE", 403))
        api("POST", f"namespaces/{self.name}/releases", {"changes": [{"key": "key", "delete": True}]})
        proxy.rule = lambda request: None
        until(lambda: view.state == "LIVE")
        self.assertEqual((view.snapshot(), view.failure), ({}, None))

    def test_a_view_does_not_load_from_a_server_that_is_too_old(self):
        for rejection in (
            json_response(405, {"type": "urn:latchkey:problem:method-not-allowed"}),
            json_response(400, {"type": "urn:latchkey:problem:bad-request", "reason": "unknown-field"}),
        ):
            proxy = self.proxy(lambda request, response=rejection: response if b'"held"' in request else None)
            view = self.connect(proxy.url).view(self.name)
            self.assertRaisesRegex(latchkey.LatchkeyError, "upgrade the server", view.ready, LONG)

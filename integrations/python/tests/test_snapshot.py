"""Tests local snapshots."""

import gzip
import os
import pathlib
import subprocess
import tempfile
from unittest import mock

import latchkey
from support import API, LONG, NOWHERE, UNAUTHORIZED, Base, api, until


class SnapshotTest(Base):
    def setUp(self):
        super().setUp()
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name, "snapshots")
        self.publish("batch", "20")

    def start(self, url=API, at_most=LONG, **options):
        return self.connect(url, snapshot_dir=self.directory, **options).view(self.name).ready(at_most)

    def saved(self):
        with self.start(NOWHERE, 0) as view:
            return view.snapshot()

    def test_a_view_starts_during_an_outage_or_a_denial_and_catches_up(self):
        self.assertRaisesRegex(latchkey.UnavailableError, "SNAPSHOT_DIR", self.connect(NOWHERE).view("a").ready, 0)
        with mock.patch.dict(os.environ, LATCHKEY_SNAPSHOT_DIR=str(self.directory)):
            self.connect().view(self.name).ready(LONG).close()
        self.assertEqual([file.stat().st_mode & 0o777 for file in self.directory.iterdir()], [0o600])
        self.assertEqual(self.saved(), {"batch": "20"})
        self.publish("batch", "30")
        proxy = self.proxy(lambda request: UNAUTHORIZED)
        view = self.start(proxy.url)
        self.assertEqual((view.get_int("batch"), view.state, view.failure.status), (20, "STALE", 401))
        proxy.rule = lambda request: None
        until(lambda: view.state == "LIVE" and self.saved() == {"batch": "30"})

    def test_a_refused_value_is_not_kept(self):
        with self.start() as view:
            view.get_int("batch")
            self.publish("batch", "3O")
            self.await_states("refused")
        self.assertEqual(self.saved(), {"batch": "20"})
        with mock.patch("latchkey.snapshot._PAUSE", 0), self.start() as view:
            until(lambda: self.saved() == {"batch": "3O"})
            self.assertRaises(latchkey.InvalidValueError, view.get_int, "batch")
        self.assertEqual(self.saved(), {"batch": "20"})

    def test_a_release_that_a_listener_rejects_is_not_saved(self):
        with self.start() as view:
            until(lambda: self.directory.exists() and list(self.directory.glob("*.gz")))
            view.on_change(lambda before, now: int(now["batch"]))
            self.publish("batch", "3O")
            self.await_states("refused")
        self.assertEqual(self.saved(), {"batch": "20"})

    def test_it_has_published_values_instead_of_gray_ones(self):
        self.publish("old", "1")
        self.start_gray({"key": "batch", "value": "9"}, {"key": "new", "value": "1"}, {"key": "old", "delete": True})
        view = self.start(labels={"zone": "a"})
        self.await_states("gray")
        self.assertEqual(view.snapshot(), {"batch": "9", "new": "1"})
        self.assertEqual(self.saved(), {"batch": "20", "old": "1"})

    def test_a_corrupt_file_is_ignored_and_replaced(self):
        self.start().close()
        (file,) = self.directory.iterdir()
        for damaged in (file.read_bytes()[:-5], b"", gzip.compress(b"[]")):
            file.write_bytes(damaged)
            with self.assertLogs("latchkey"):
                self.assertRaises(latchkey.UnavailableError, self.saved)
        self.start().close()
        self.assertEqual(self.saved(), {"batch": "20"})

    def test_the_keys_of_a_snapshot_vanish_only_by_a_deletion(self):
        self.start().close()
        api("POST", f"namespaces/{self.name}/releases", {"changes": [{"key": "batch", "delete": True}]})
        requests = []
        self.assertEqual(self.start(self.proxy(requests.append).url).snapshot(), {})
        self.assertTrue(any(b'"held": ["batch"]' in request for request in requests))

    def test_node_reads_the_same_file(self):
        self.start().close()
        library = pathlib.Path(__file__).resolve().parents[2] / "node/latchkey.cjs"
        program = """const [, library, url, snapshotDir, name] = process.argv;
            new (require(library).Client)(url, { snapshotDir }).view(name).ready(0)
              .then((view) => process.exit(view.getInt("batch")))"""
        command = ["node", "-e", program, library, NOWHERE, self.directory, self.name]
        self.assertEqual(subprocess.run(command, stderr=subprocess.DEVNULL).returncode, 20)

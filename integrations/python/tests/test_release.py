"""Tests that the work for a change does not depend on the number of keys."""

import random
import unittest

from latchkey.release import _Release
from latchkey.values import _Value


class CountedKey(str):
    lookups = 0

    def __hash__(self):
        CountedKey.lookups += 1
        return super().__hash__()


def value(version):
    return _Value(b"", "", version)


class ReleaseTest(unittest.TestCase):
    def test_a_change_leaves_most_keys_untouched(self):
        before = _Release().updated({CountedKey(f"key{i}"): value(0) for i in range(10_000)})
        CountedKey.lookups = 0
        self.assertEqual(["key7"], before.updated({"key7": value(1)}).differences(before))
        self.assertLess(CountedKey.lookups, 1_000)

    def test_earlier_releases_keep_their_values(self):
        choice, history = random.Random(1).choice, [(_Release(), {})]
        for version in range(300):
            release, model = history[-1]
            changes = {f"key{choice(range(400))}": choice([None, value(version), value(-2 - version)]) for _ in "abc"}
            history.append((release.updated(changes), {k: v for k, v in {**model, **changes}.items() if v}))
        last, latest = history[-1]
        for release, model in history:
            self.assertEqual(model, dict(release.items()))
            self.assertEqual({key: each for key, each in model.items() if each.gray}, release.gray)
            differing = sorted(key for key in {*model, *latest} if model.get(key) != latest.get(key))
            self.assertEqual(differing, release.differences(last))

package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Txn;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks that a key changes on no other version than the one that was asked for, and that its new version is told. */
final class KeyVersions {
    private static final String VERSIONS = "KeyVersions";

    private final Verdict verdict;
    private final Map<String, Integer> changes = new HashMap<>(); // by path, deletions too
    private final Map<String, Integer> expected = new HashMap<>(); // by value, which nobody publishes twice
    private final Map<String, Integer> made = new HashMap<>(); // by value

    KeyVersions(Verdict verdict) {
        this.verdict = verdict;
    }

    /** A client is about to publish that if the key has that version. */
    void onAsked(String value, int version) {
        expected.put(value, version);
    }

    /** A client was told which version that has become. */
    void onTold(String value, int version) {
        Integer right = made.get(value);
        verdict.that(
                right != null && right == version,
                VERSIONS,
                () -> value + " is said to be version " + version + ", and is " + right);
    }

    void onCommitted(Txn op) {
        if (op instanceof Txn.Create create) {
            onChanged(create.path(), create.data());
        } else if (op instanceof Txn.SetData set) {
            onChanged(set.path(), set.data());
        } else if (op instanceof Txn.Delete delete && VersionRule.counter(delete.path()) != null) {
            changes.merge(delete.path(), 1, Integer::sum);
        }
    }

    private void onChanged(String path, byte @Nullable [] data) {
        if (data == null || VersionRule.counter(path) == null) {
            return;
        }
        String value = new String(data, StandardCharsets.UTF_8);
        int before = changes.getOrDefault(path, 0);
        Integer wanted = expected.get(value);
        verdict.that(
                wanted == null || wanted == before,
                VERSIONS,
                () -> value + " was to be published over version " + wanted + " of " + path + ", and is over "
                        + before);
        changes.put(path, before + 1);
        made.put(value, before + 1);
    }
}

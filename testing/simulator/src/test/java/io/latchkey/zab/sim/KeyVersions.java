package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Txn;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks that a conditional publish applies only to the expected version, and returns the correct new version. */
final class KeyVersions {
    private static final String VERSIONS = "KeyVersions";

    private final Verdict verdict;
    private final Map<String, Integer> changes = new HashMap<>(); // by path, including deletions
    private final Map<String, Integer> expected = new HashMap<>(); // by value, which is unique
    private final Map<String, Integer> committedVersions = new HashMap<>(); // by value

    private final Map<String, TreeMap<Long, @Nullable String>> values = new HashMap<>(); // by path and zxid

    KeyVersions(Verdict verdict) {
        this.verdict = verdict;
    }

    /** Called before a client publishes a value conditionally on this version. */
    void onPublishRequested(String value, int version) {
        expected.put(value, version);
    }

    /** Called when a client receives the version of a value that it published. */
    void onPublished(String value, int version) {
        Integer actual = committedVersions.get(value);
        verdict.that(
                actual != null && actual == version,
                VERSIONS,
                () -> value + " was reported as version " + version + ", but is " + actual);
    }

    /** Returns the value of a key after the given transaction, or null if it had none. */
    @Nullable
    String valueAt(String path, long zxid) {
        Map.Entry<Long, @Nullable String> value =
                values.containsKey(path) ? values.get(path).floorEntry(zxid) : null;
        return value == null ? null : value.getValue();
    }

    void onCommitted(long zxid, Txn op) {
        switch (op) {
            case Txn.Create create when create.data() != null -> onChanged(zxid, create.path(), create.data());
            case Txn.SetData set -> onChanged(zxid, set.path(), set.data());
            case Txn.Delete delete -> onChanged(zxid, delete.path(), null);
            case Txn.Create _,
                    Txn.SetAcl _,
                    Txn.Noop _,
                    Txn.Multi _,
                    Txn.Extended _,
                    Txn.OpenSession _,
                    Txn.AttachSession _,
                    Txn.CloseSession _,
                    Txn.CloseCrowdedSession _,
                    Txn.Failed _ -> {}
        }
    }

    private void onChanged(long zxid, String path, byte @Nullable [] data) {
        if (!path.startsWith(GuardedWrite.ROOT + "/")) {
            return;
        }
        String value = data == null ? null : new String(data, StandardCharsets.UTF_8);
        if (Objects.equals(value, valueAt(path, zxid))) {
            return; // Rewriting a value does not create a version.
        }
        values.computeIfAbsent(path, key -> new TreeMap<>()).put(zxid, value);
        int before = changes.getOrDefault(path, 0);
        Integer expectedVersion = expected.get(value);
        verdict.that(
                expectedVersion == null || expectedVersion == before,
                VERSIONS,
                () -> value + " was conditional on version " + expectedVersion + " of " + path
                        + ", but replaced version " + before);
        changes.put(path, before + 1);
        committedVersions.put(value, before + 1);
    }
}

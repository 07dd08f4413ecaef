package io.latchkey.server.delivery;

import io.latchkey.server.config.KeyChange;
import io.latchkey.zab.tree.DataTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Changes to one namespace that are delivered together. Each encoding is computed once, regardless of the number of
 * subscribers. Confined to one event loop.
 */
public final class ChangeSet {
    private static final int CHANGE_BYTES = 200;

    /** Subscribers differ in few ways: by prefix, role and gray release. */
    private static final int VARIANTS_MAX = 16;

    private final List<KeyChange> changes;
    private final DataTree tree;
    private final long zxid;
    private final boolean complete;
    private final Map<Object, Object> encodings = new HashMap<>(2);
    private final Map<List<KeyChange>, ChangeSet> variants = new HashMap<>();
    private final long bytes;

    /**
     * @param tree a tree that contains the changes
     * @param zxid the zxid up to which a client is current once it has these changes
     * @param complete whether the client's values then form a consistent snapshot. A catch-up carries only the latest
     *     value of each key, so an individual transaction may produce a state that never existed
     */
    ChangeSet(List<KeyChange> changes, DataTree tree, long zxid, boolean complete) {
        this.changes = changes;
        this.tree = tree;
        this.zxid = zxid;
        this.complete = complete;
        this.bytes = CHANGE_BYTES
                + changes.stream()
                        .mapToLong(change -> CHANGE_BYTES + change.valueBytes())
                        .sum();
    }

    public List<KeyChange> changes() {
        return changes;
    }

    public DataTree tree() {
        return tree;
    }

    public long zxid() {
        return zxid;
    }

    public boolean isComplete() {
        return complete;
    }

    /** Estimates the memory that the set retains. */
    long bytes() {
        return bytes;
    }

    /**
     * Returns this set for a subscriber that sees different changes. Subscribers that see the same ones share it.
     *
     * @param seen this set's own list if the subscriber sees exactly those changes
     */
    @SuppressWarnings("ReferenceEquality") // Avoids comparing the changes.
    public ChangeSet with(List<KeyChange> seen) {
        if (seen == changes) {
            return this;
        } else if (variants.size() > VARIANTS_MAX) {
            variants.clear();
        }
        return variants.computeIfAbsent(seen, _ -> new ChangeSet(seen, tree, zxid, complete));
    }

    /** @param encoding the cache key, which must be the same object on each call */
    @SuppressWarnings("unchecked") // The value stored under a function is that function's result.
    public <T> T encode(Function<ChangeSet, T> encoding) {
        Object encoded = encodings.get(encoding);
        if (encoded == null) {
            encoded = encoding.apply(this);
            encodings.put(encoding, encoded);
        }
        return (T) encoded;
    }
}

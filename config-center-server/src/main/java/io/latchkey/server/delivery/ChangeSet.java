package io.latchkey.server.delivery;

import io.latchkey.server.config.KeyChange;
import io.latchkey.zab.tree.DataTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Changes of one namespace that are told together. Its encodings are made once, however many clients are told. Belongs
 * to one event loop.
 */
public final class ChangeSet {
    private final List<KeyChange> changes;
    private final DataTree tree;
    private final long zxid;
    private final boolean complete;
    private final Map<Object, Object> encodings = new HashMap<>(2);

    /**
     * @param tree     has the changes
     * @param zxid     up to which a client has been told everything once it has these
     * @param complete whether its values are then those of one moment: of what a client has missed, each key has its
     *     newest value only, so that one transaction alone may bring a mixture that never was
     */
    ChangeSet(List<KeyChange> changes, DataTree tree, long zxid, boolean complete) {
        this.changes = changes;
        this.tree = tree;
        this.zxid = zxid;
        this.complete = complete;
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

    /**
     * The same for somebody who gets other changes.
     *
     * @param seen the list of this set if he gets just those
     */
    @SuppressWarnings("ReferenceEquality") // to compare the values would take longer than to encode them again
    ChangeSet only(List<KeyChange> seen) {
        return seen == changes ? this : new ChangeSet(seen, tree, zxid, complete);
    }

    /** @param encoding the same object each time, by which the result is found again */
    @SuppressWarnings("unchecked") // what was stored under this function is its result
    public <T> T as(Function<ChangeSet, T> encoding) {
        Object made = encodings.get(encoding);
        if (made == null) {
            made = encoding.apply(this);
            encodings.put(encoding, made);
        }
        return (T) made;
    }
}

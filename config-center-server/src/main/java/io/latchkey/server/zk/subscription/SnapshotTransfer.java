package io.latchkey.server.zk.subscription;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a subscriber's full snapshot from one tree, in parts. The keys are sorted, so that any server can continue an
 * interrupted transfer. Confined to the event loop.
 */
final class SnapshotTransfer {
    /** The size of the values sent in one part. */
    private static final int PART_BYTES = 16 << 10;

    private final ConfigTree config;
    private final ConfigSubscriber subscriber;
    private final Deque<KeyChange> leading;
    private final Predicate<ConfigKey> included;
    private @Nullable Iterator<String> keys;
    private String lastKey;

    /**
     * @param leading the changes that precede the published values
     * @param afterKey the last key that the client has received, or empty
     */
    SnapshotTransfer(
            DataTree tree,
            ConfigSubscriber subscriber,
            List<KeyChange> leading,
            Predicate<ConfigKey> included,
            String afterKey) {
        this.config = new ConfigTree(tree);
        this.subscriber = subscriber;
        this.leading = new ArrayDeque<>(leading);
        this.included = included;
        this.lastKey = afterKey;
    }

    /** @param sorted the subscribed keys */
    void start(List<String> sorted) {
        String after = lastKey;
        keys = sorted.stream().filter(key -> key.compareTo(after) > 0).iterator();
    }

    boolean isStarted() {
        return keys != null;
    }

    DataTree tree() {
        return config.tree();
    }

    boolean isDone() {
        return leading.isEmpty() && !Objects.requireNonNull(keys).hasNext();
    }

    /** Returns the last published key that was read, or an empty string. It is never one that the client may not see. */
    String lastKey() {
        return lastKey;
    }

    EncodedKeys nextPart() {
        EncodedKeys part = new EncodedKeys();
        while (!isDone() && part.size() < PART_BYTES) {
            if (leading.isEmpty()) {
                add(
                        new ConfigKey(
                                subscriber.namespace(),
                                Objects.requireNonNull(keys).next()),
                        part);
            } else {
                part.add(leading.remove());
            }
        }
        return part;
    }

    private void add(ConfigKey key, EncodedKeys part) {
        ZNode node = config.tree().node(key.path());
        if (node != null && node.data() != null && included.test(key)) {
            int version = config.version(key);
            part.add(key.key(), version == 0 ? node.version() : version, node.mzxid(), node.data());
            lastKey = key.key();
        }
    }
}

package io.latchkey.server.config.effect;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.write.NamespaceReset;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the records of one feature that holds values back. Through this interface, review, validation, attribution
 * and memory limits apply to the feature without depending on its stored format. Thread-safe.
 */
public interface PendingStore {
    /** Returns the path whose children are namespaces, and whose grandchildren are the records. */
    String root();

    /** Returns what happened to a record between two trees, or null if it is irrelevant in both. */
    @Nullable
    PendingChange compare(DataTree before, DataTree after, String namespace, String name);

    /** Returns whether the namespace has a record that has not ended. */
    boolean isActive(DataTree tree, String namespace);

    /** Returns the keys for which a record holds a change that can still be published. Must not run on an event loop. */
    Stream<String> pendingKeys(DataTree tree, String namespace);

    /** Returns whether a record was deleted by its promotion, which marks it just before. Neither tree shows that. */
    default boolean isPromoted(ZNode deleted) {
        return false;
    }

    /** Returns the requests that end the records which must not outlive a reset of their namespace. */
    default List<Request> end(ConfigTree config, String namespace, NamespaceReset reset, Provenance by, long nowMs) {
        return List.of();
    }

    /** Returns the requests that discard the values which ended records retain. */
    default List<Request> discardRetained(ConfigTree config, String namespace) {
        return List.of();
    }

    /** Returns whether {@link #endedRollouts} can find any in this tree. Unlike that method, it may run on an event loop. */
    default boolean mayHaveRollouts(DataTree tree, String namespace) {
        return false;
    }

    /** Returns the rollouts and schedules that the last transaction of {@code after} has ended as a side effect. */
    default List<EndedRollout> endedRollouts(DataTree before, DataTree after, String namespace) {
        return List.of();
    }

    /** Returns the keys for which some instances may currently receive another value than the published one. */
    default Set<String> exposedKeys(DataTree tree, String namespace) {
        return Set.of();
    }
}

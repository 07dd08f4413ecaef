package io.latchkey.server.config.write;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Caller;
import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The permissions with which a caller requests a change. Thread-safe. */
public interface Authority {
    /** For changes that were authorized when they were requested, and for the server's own. */
    Authority SERVER = (action, resource) -> null;

    /** Returns why the action is denied, or null if it is allowed. */
    @Nullable
    String denial(Action action, Resource resource);

    /** Returns the IDs that the ACLs of znodes are checked against. */
    default Caller aclCaller() {
        return Caller.SERVER;
    }

    /** @throws ConfigWriteException if the action is denied */
    default void require(Action action, Resource resource) {
        String denial = denial(action, resource);
        if (denial != null) {
            throw new ConfigWriteException(ConfigFailureReason.NOT_ALLOWED, denial);
        }
    }

    /**
     * @param keys is not called if every key of the namespace is writable, because finding them can be slow
     * @throws ConfigWriteException unless all keys are writable
     */
    default void requireWrite(String namespace, Supplier<Collection<String>> keys) {
        if (denial(Action.WRITE, Resource.namespace(namespace)) != null) {
            for (String key : keys.get()) {
                String denial = denial(Action.WRITE, Resource.key(namespace, key));
                if (denial != null) {
                    throw new ConfigWriteException(
                            ConfigFailureReason.NOT_ALLOWED,
                            KeyedMessage.EMPTY.about(
                                    key,
                                    denial,
                                    "permission denied: the change requires write permission on a key that you cannot read"));
                }
            }
        }
    }
}

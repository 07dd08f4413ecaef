package io.latchkey.zab.tree;

/** One effect of a transaction, in operation order. Changes drive watches and session tables. */
public sealed interface Change {
    /** A change to a node. */
    sealed interface OfNode extends Change {
        String path();
    }

    record Created(String path, ZNode node) implements OfNode {}

    /** A deletion. {@code was} carries the ACL that determines who may be notified. */
    record Deleted(String path, ZNode was) implements OfNode {}

    record DataChanged(String path, ZNode node) implements OfNode {}

    record AclChanged(String path, ZNode node) implements OfNode {}

    record SessionOpened(Session session) implements Change {}

    /** The session moved to another connection. Its older connections must be closed. */
    record SessionAttached(Session session) implements Change {}

    record SessionClosed(long id, boolean expired) implements Change {}
}

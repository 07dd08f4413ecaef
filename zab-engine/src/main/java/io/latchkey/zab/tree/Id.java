package io.latchkey.zab.tree;

/** An identity of a caller or ACL entry, such as {@code digest, user:hash} or {@code world, anyone}. */
public record Id(String scheme, String id) {
    public static final Id ANYONE = new Id("world", "anyone");
}

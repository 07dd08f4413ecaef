package io.latchkey.zab.tree;

/**
 * The memory of the znodes that are charged to one {@linkplain DataTree#prefixOf prefix}.
 *
 * @param sessionScopedBytes the part of {@code bytes} that is not in persistent znodes
 * @param tombstoneBytes the part of {@code sessionScopedBytes} that is in minimum holds and lock-delays
 */
public record PrefixUse(long bytes, long sessionScopedBytes, long tombstoneBytes) {
    static final PrefixUse NONE = new PrefixUse(0, 0, 0);

    static PrefixUse of(NodeKind kind, long bytes) {
        return new PrefixUse(bytes, kind == NodeKind.PERSISTENT ? 0 : bytes, kind == NodeKind.TOMBSTONE ? bytes : 0);
    }

    PrefixUse plus(PrefixUse more) {
        return new PrefixUse(
                bytes + more.bytes, sessionScopedBytes + more.sessionScopedBytes, tombstoneBytes + more.tombstoneBytes);
    }

    PrefixUse minus(PrefixUse less) {
        return new PrefixUse(
                bytes - less.bytes, sessionScopedBytes - less.sessionScopedBytes, tombstoneBytes - less.tombstoneBytes);
    }
}

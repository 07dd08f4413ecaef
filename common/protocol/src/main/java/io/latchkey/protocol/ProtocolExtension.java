package io.latchkey.protocol;

/**
 * Latchkey's extension of the ZooKeeper client protocol. A client appends the newest version it supports to its connect
 * request, and the server responds with the negotiated version. ZooKeeper ignores the extra bytes.
 */
public final class ProtocolExtension {
    /** "LKEY" in ASCII. */
    public static final int MAGIC = 0x4c4b_4559;
    /** The version that this release speaks. A peer with a lower one is unsupported. */
    public static final int VERSION = 4;

    /** The size of {@link #MAGIC} and the version. */
    public static final int BYTES = 2 * Integer.BYTES;

    /** Request flag: the client has several servers and prefers the leader. */
    public static final int SEEKS_LEADER = 1;

    /** Response flag: another server leads, and any existing session is unchanged. */
    public static final int LEADER_ELSEWHERE = 1;
    /** Response flag: the client has seen transactions that this server lacks. */
    public static final int BEHIND = 2;

    /** Push flag: the client must discard its values, because a full set follows in this and subsequent frames. */
    public static final int FIRST = 1;
    /** Push flag: this frame completes the client's state up to the zxid. */
    public static final int LAST = 2;
    /** Push flag: the full set is sent because the cluster's data was replaced, as after a restore. */
    public static final int REPLACED = 4;

    /** Push flag, with {@link #FIRST}: the keys that the subscription named as held are in the set or were deleted. */
    public static final int CHECKED = 8;

    /** Push flag: nothing follows until the client may read its path and the keys that it holds. */
    public static final int DENIED = 16;

    /** Push flag: nothing follows until the cluster has the keys that the client holds. The frame may name some. */
    public static final int DATA_LOST = 32;

    /** Push flag: set on every push. A frame without it has a format that is no longer supported. */
    public static final int FRAGMENT = 64;

    /** Push flag: the client must confirm this frame with a ping whose xid is {@link Xid#PUSH}. */
    public static final int RECEIPT = 128;

    /** The maximum number of held keys that a subscription names. */
    public static final int HELD_KEYS_MAX = 1_000;

    /**
     * The type of the last watch event from a stopping server: it has processed no request to which it has not
     * responded.
     */
    public static final int STOPPING_EVENT = 1_000;

    private ProtocolExtension() {}
}

package io.latchkey.protocol;

/**
 * What Latchkey adds to ZooKeeper's client protocol: a client names the newest version that it knows, behind its
 * request to connect, and the server answers with the one that both use. ZooKeeper ignores that.
 */
public final class ProtocolExtension {
    /** The bytes are "LKEY". */
    public static final int MAGIC = 0x4c4b_4559;
    /** The newest version. */
    public static final int VERSION = 4;
    /** From this version on, clients can note who has written and why. */
    public static final int NOTED = 3;
    /** From this version on, servers push keys. */
    public static final int PUSHED = 4;

    /** Bytes of {@link #MAGIC} and the version. */
    public static final int BYTES = 2 * Integer.BYTES;

    /** Flag of a client that knows several servers, and prefers the leader. */
    public static final int SEEKS_LEADER = 1;
    /** Flag of an answer: another server leads, and the session, if there is one, has not changed. */
    public static final int LEADER_ELSEWHERE = 1;
    /** Flag of an answer: the client has seen transactions that this server does not have. */
    public static final int BEHIND = 2;

    /** Of pushed keys: the client should forget what it had; all values come now, in this frame and the next ones. */
    public static final int FIRST = 1;
    /** Of pushed keys: the client has everything up to the zxid with this frame. */
    public static final int LAST = 2;
    /** Of pushed keys: that is so since other data are there now than the client has, as after a restore. */
    public static final int REPLACED = 4;

    private ProtocolExtension() {}
}

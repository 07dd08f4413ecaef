package io.latchkey.server.monitoring;

import org.jspecify.annotations.Nullable;

/**
 * A cluster event.
 *
 * @param timeMs when it was observed, in epoch milliseconds
 * @param server the affected server
 * @param by the observing server
 */
public record ClusterEvent(long timeMs, ClusterEventType kind, int server, int by) {
    /** The type of event. */
    public enum ClusterEventType {
        /** The server became the leader. */
        LEADER(0),
        /** The observer lost its link to the server. */
        DOWN(1),
        /** The link was restored. */
        UP(2),
        /** The server joined the cluster. */
        JOINED(3),
        /** The server left the cluster. */
        LEFT(4),
        /** The server's process started, so its in-memory state is gone. */
        STARTED(5);

        /** The wire code. */
        final byte code;

        ClusterEventType(int code) {
            this.code = (byte) code;
        }

        /** Returns null for a code from a later release. */
        static @Nullable ClusterEventType of(byte code) {
            for (ClusterEventType kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            return null;
        }
    }
}

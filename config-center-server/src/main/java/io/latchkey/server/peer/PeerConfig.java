package io.latchkey.server.peer;

import java.util.Objects;

/**
 * The configuration of one server's peer links.
 *
 * @param self this server's ID, which must be in {@code ensemble}
 * @param bindAddress the bind address; the port comes from {@code ensemble}
 * @param ensemble the servers to dial until the committed membership is known
 * @param credentials how peers authenticate
 * @param frameBytesMax the maximum frame size; a larger frame closes the link
 * @param unsentBytesMax the maximum unread backlog before the link is closed
 */
public record PeerConfig(
        int self,
        EnsembleConfig ensemble,
        String bindAddress,
        PeerCredentials credentials,
        int frameBytesMax,
        long unsentBytesMax,
        Timing timing) {
    public PeerConfig {
        if (ensemble.addressOf(self) == null) {
            throw new IllegalArgumentException("server " + self + " is not a member of " + ensemble);
        }
        if (frameBytesMax < 1 || unsentBytesMax < frameBytesMax) {
            throw new IllegalArgumentException("frameBytesMax " + frameBytesMax + " must be positive and at most"
                    + " unsentBytesMax " + unsentBytesMax);
        }
    }

    /** Returns a copy that accepts frames of at least this size. */
    public PeerConfig withFramesOfAtLeast(int bytes) {
        return new PeerConfig(
                self,
                ensemble,
                bindAddress,
                credentials,
                Math.max(bytes, frameBytesMax),
                Math.max(bytes, unsentBytesMax),
                timing);
    }

    /** Returns a copy with this limit, raised to fit at least one frame. */
    public PeerConfig withUnsentBytesMax(long bytes) {
        return new PeerConfig(
                self, ensemble, bindAddress, credentials, frameBytesMax, Math.max(bytes, frameBytesMax), timing);
    }

    PeerAddress address() {
        return Objects.requireNonNull(ensemble.addressOf(self));
    }

    @Override
    public String toString() {
        return "server " + self + " of " + ensemble + ", " + credentials;
    }

    /**
     * Timeouts and intervals, in milliseconds.
     *
     * @param retryMin the initial reconnect delay, doubled after each failure up to {@code retryMax}
     * @param connect the TCP connect timeout
     * @param handshake the handshake timeout
     * @param status the status interval
     * @param linger how long the link to a removed member stays open, so that it learns of its removal
     */
    public record Timing(int retryMin, int retryMax, int connect, int handshake, int linger, int status) {
        /** The initial delay is short, so that a cluster elects a leader as soon as its servers start. */
        public static final Timing DEFAULT = new Timing(20, 500, 2_000, 5_000, 5_000, 1_000);
    }
}

package io.latchkey.server.peer;

import java.util.Objects;

/**
 * The configuration of the links of one server.
 *
 * @param self this server's id, one of the ensemble's
 * @param bindAddress where to listen; the port is the one in {@code ensemble}
 * @param ensemble whom to dial until the ensemble itself says who belongs to it
 * @param trust how peers prove who they are
 * @param frameBytesMax a longer frame breaks the link
 * @param unsentBytesMax a link whose peer leaves more than this unread is broken
 */
public record PeerConfig(
        int self,
        EnsembleConfig ensemble,
        String bindAddress,
        PeerCredentials trust,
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

    /** The same, but room for at least one frame. */
    public PeerConfig withUnsentBytesMax(long bytes) {
        return new PeerConfig(
                self, ensemble, bindAddress, trust, frameBytesMax, Math.max(bytes, frameBytesMax), timing);
    }

    PeerAddress address() {
        return Objects.requireNonNull(ensemble.addressOf(self));
    }

    @Override
    public String toString() {
        return "server " + self + " of " + ensemble + ", " + trust;
    }

    /**
     * Time limits and pauses, in milliseconds.
     *
     * @param retryMin before the first new attempt to dial; doubled with each that fails, up to {@code retryMax}
     * @param connect for a TCP connect
     * @param handshake from connect to link
     * @param status pause between two times that the status is sent
     * @param farewell how long a link stays after its server was removed from the ensemble, so that the server can
     *                 learn of that
     */
    public record Timing(int retryMin, int retryMax, int connect, int handshake, int farewell, int status) {
        /** The first pause is short, so that an ensemble elects a leader as soon as its servers are started. */
        public static final Timing DEFAULT = new Timing(20, 500, 2_000, 5_000, 5_000, 1_000);
    }
}

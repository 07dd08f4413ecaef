package io.latchkey.server.zk;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the client port.
 *
 * @param address the bind address
 * @param port the plaintext port; 0 for any free port, or null for none
 * @param serverId 1 to 254; the top byte of the session IDs created here, so that two servers never generate the same
 *     one
 * @param tickMs the unit of session timeouts
 * @param minSessionTimeoutMs the lower bound for requested timeouts
 * @param maxSessionTimeoutMs the upper bound for requested timeouts
 * @param maxClientCnxns the maximum number of connections per address, or 0 for no limit
 * @param frameBytesMax the maximum request size; a larger request closes its connection
 * @param superDigest {@code user:base64(hash(user:password))} of the super user, who bypasses ACLs, or null
 * @param fourLetterWords the allowed words, or {@code *} for all
 * @param loops the number of event loops that share the port, at least 1
 * @param rules the operator-configurable rules
 * @param settings additional lines for {@code conf}, such as dataDir
 */
public record ZkConfig(
        String address,
        @Nullable Integer port,
        int serverId,
        int tickMs,
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int maxClientCnxns,
        int frameBytesMax,
        @Nullable String superDigest,
        Set<String> fourLetterWords,
        int loops,
        ZkLimits limits,
        ZkFeatureFlags rules,
        Map<String, String> settings) {
    /** The default of ZooKeeper's {@code jute.maxbuffer}. */
    public static final int FRAME_BYTES_MAX = 0xfffff;

    public ZkConfig {
        check(
                port == null || (port >= 0 && port <= 65_535),
                "the client port must be between 0 and 65535, but is " + port);
        check(serverId >= 1 && serverId <= 254, "the server ID must be between 1 and 254, but is " + serverId);
        check(tickMs >= 1, "the tick must be at least 1 ms, but is " + tickMs);
        check(
                minSessionTimeoutMs >= 1 && maxSessionTimeoutMs >= minSessionTimeoutMs,
                "the minimum session timeout (" + minSessionTimeoutMs
                        + " ms) must be at least 1 and must not exceed the maximum (" + maxSessionTimeoutMs + " ms)");
        check(maxClientCnxns >= 0, "the connection limit per address must be 0 (unlimited) or greater");
        check(frameBytesMax >= 64, "the maximum request size must be at least 64 bytes, but is " + frameBytesMax);
        check(loops >= 1, "at least one event loop must listen");
        fourLetterWords = Set.copyOf(fourLetterWords);
        settings = Map.copyOf(settings);
    }

    public ZkConfig withRules(ZkFeatureFlags others) {
        return new ZkConfig(
                address,
                port,
                serverId,
                tickMs,
                minSessionTimeoutMs,
                maxSessionTimeoutMs,
                maxClientCnxns,
                frameBytesMax,
                superDigest,
                fourLetterWords,
                loops,
                limits,
                others,
                settings);
    }

    /** Omits the super user's digest, which must not be logged because the password can be brute-forced from it. */
    @Override
    public String toString() {
        return "clients at " + address + ", port " + port;
    }

    private static void check(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }
}

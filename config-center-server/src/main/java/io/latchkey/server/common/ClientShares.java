package io.latchkey.server.common;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts what each credential holds on one port: its connections and waiting requests. When the port is nearly full, only
 * the credentials with the most are rejected, so that the remainder is available to the others. Thread-safe.
 */
public final class ClientShares {
    /** A credential with fewer is never the cause of a shortage. */
    private static final int FEW = 16;

    private static final int HEADROOM_PARTS = 16;

    private final Map<String, Integer> held = new ConcurrentHashMap<>();
    private final RateLimitedLogger log = new RateLimitedLogger(ClientShares.class);
    private final String port;

    /** @param port the name of the port in messages */
    public ClientShares(String port) {
        this.port = port;
    }

    /** Returns whether the usage has entered the last sixteenth of a limit. */
    public static boolean isNearlyFull(long used, long limit) {
        return used > limit - limit / HEADROOM_PARTS;
    }

    /** Must be paired with {@link #remove}. */
    public void add(String credential) {
        held.merge(credential, 1, Integer::sum);
    }

    public void remove(String credential) {
        held.computeIfPresent(credential, (name, count) -> count == 1 ? null : count - 1);
    }

    /** Returns whether the credential holds at least three quarters as much as any other. Call only in a shortage. */
    public boolean isCause(String credential) {
        int own = held.getOrDefault(credential, 0);
        return own >= FEW && held.values().stream().allMatch(other -> own >= other - other / 4);
    }

    /** Returns whether {@link #isCause} is true for any credential. */
    public boolean hasCause() {
        return held.values().stream().anyMatch(count -> count >= FEW);
    }

    /** Reports a rejection to the operator, and returns the message for the client. */
    public String reject(String credential, ActiveAlerts alerts) {
        String message = port + " is nearly full, and rejects new clients of " + credential
                + ", which has the most connections and waiting requests. Close its unused clients, revoke it, or increase the heap";
        log.warn("share", message);
        alerts.raiseTransient("share of " + port, message);
        return message;
    }
}

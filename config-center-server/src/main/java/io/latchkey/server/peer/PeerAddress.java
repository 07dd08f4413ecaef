package io.latchkey.server.peer;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The address of a server's peer port.
 *
 * @param host a host name or IP address, without brackets for IPv6
 * @param port 1 to 65535
 */
public record PeerAddress(String host, int port) {
    static final int HOST_CHARS_MAX = 253;
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");
    private static final Set<String> LOOPBACKS = Set.of("localhost", "127.0.0.1", "::1", "0:0:0:0:0:0:0:1");

    public PeerAddress {
        if (host.isEmpty() || host.length() > HOST_CHARS_MAX) {
            throw new IllegalArgumentException("a host name must have 1 to " + HOST_CHARS_MAX + " characters");
        }
        // Peer host names are logged, so they must not contain terminal control characters.
        if (!host.chars().allMatch(c -> c > ' ' && c <= '~')) {
            throw new IllegalArgumentException("a host name must consist of printable ASCII characters without spaces");
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("port " + port + " must be between 1 and 65535");
        }
    }

    /** Returns whether this is a wildcard address, which can be bound but not dialed. */
    public boolean isWildcard() {
        return WILDCARDS.contains(host);
    }

    /** Returns whether {@code host} is reachable only from this machine. */
    public static boolean isLoopback(String host) {
        return LOOPBACKS.contains(host.toLowerCase(Locale.ROOT)) || host.matches("127(\\.\\d{1,3}){3}");
    }

    /**
     * @param text {@code host:port}, with an IPv6 address in brackets
     * @throws IllegalArgumentException if the text is malformed
     */
    public static PeerAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = text.substring(0, Math.max(0, colon));
        String plain = withoutBrackets(host);
        if (host.indexOf(':') >= 0 && plain.equals(host)) {
            throw new IllegalArgumentException("an IPv6 address must be enclosed in brackets");
        }
        return new PeerAddress(plain, Integer.parseInt(text.substring(colon + 1)));
    }

    /** Strips the brackets from an IPv6 address. */
    public static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /**
     * Returns whether both may denote the same endpoint. A server may use a wildcard for itself while others use its
     * name.
     */
    boolean isCompatibleWith(PeerAddress other) {
        return port == other.port && (isWildcard() || other.isWildcard() || place().equals(other.place()));
    }

    private String place() {
        String lower = host.toLowerCase(Locale.ROOT);
        return LOOPBACKS.contains(lower) ? "localhost" : lower;
    }

    /** Formats a host and an optional port, with IPv6 in brackets. */
    public static String format(String host, @Nullable Integer port) {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }

    @Override
    public String toString() {
        return format(host, port);
    }
}

package io.latchkey.server.webhook;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/** The URL of a receiver. Its path and query may be a credential, so they never appear in logs or errors. */
public record WebhookUrl(String text) {
    private static final int LENGTH_MAX = 2_000;
    private static final int PORT_MAX = 65_535;
    private static final Pattern SCHEME = Pattern.compile("https?://", Pattern.CASE_INSENSITIVE);

    /**
     * Validates a URL without resolving its host.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    static WebhookUrl parse(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("the webhook URL exceeds " + LENGTH_MAX + " characters");
        } else if (!SCHEME.matcher(text).lookingAt()) {
            throw new IllegalArgumentException("the webhook URL must start with https:// or http://");
        }
        URI uri;
        try {
            uri = new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "invalid webhook URL: " + e.getReason() + " at index " + e.getIndex(), e);
        }
        if (uri.getHost() == null || uri.getPort() == 0 || uri.getPort() > PORT_MAX) {
            throw new IllegalArgumentException("the webhook URL must have a valid host and port");
        } else if (uri.getRawUserInfo() != null || uri.getRawFragment() != null) {
            throw new IllegalArgumentException(
                    "the webhook URL must not contain a user name, a password or a fragment");
        }
        WebhookUrl url = new WebhookUrl(uri.toASCIIString());
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(url.host());
        if (literal != null && !isAllowed(literal)) {
            throw new IllegalArgumentException("the webhook host must not be a link-local, wildcard or multicast"
                    + " address, but is " + url.host());
        }
        return url;
    }

    /**
     * Returns whether the server may connect to the address. Private networks are allowed, because that is where CI
     * servers run. Link-local addresses are not, because most cloud metadata services use them.
     */
    static boolean isAllowed(InetAddress address) {
        return !address.isLinkLocalAddress() && !address.isAnyLocalAddress() && !address.isMulticastAddress();
    }

    boolean isTls() {
        return "https".equalsIgnoreCase(uri().getScheme());
    }

    /** Returns the host, without the brackets of an IPv6 address. */
    String host() {
        return uri().getHost().replaceAll("^\\[|]$", "");
    }

    int port() {
        return uri().getPort() > 0 ? uri().getPort() : isTls() ? 443 : 80;
    }

    /** Returns the path and query. */
    String requestTarget() {
        URI uri = uri();
        return (uri.getRawPath().isEmpty() ? "/" : uri.getRawPath())
                + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    }

    private URI uri() {
        return URI.create(text);
    }

    @Override
    public String toString() {
        return host() + ":" + port();
    }
}

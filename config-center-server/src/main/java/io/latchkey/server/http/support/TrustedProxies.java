package io.latchkey.server.http.support;

import io.latchkey.server.common.IpNetwork;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpServerRequest;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The proxies whose forwarding headers are trusted. Any client can send such headers, so they are ignored from all
 * other sources.
 */
public record TrustedProxies(List<IpNetwork> networks) {
    public static final TrustedProxies NONE = new TrustedProxies(List.of());

    private static final String SENDER = "X-Forwarded-For";
    private static final String SCHEME = "X-Forwarded-Proto";
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[([^]]+)]|([\\d.]+))(?::\\d{1,5})?");

    /**
     * @param networks addresses such as {@code 10.0.0.5} and networks such as {@code 10.0.0.0/8}
     * @throws IllegalArgumentException if an entry is neither
     */
    public static TrustedProxies of(Collection<String> networks) {
        return new TrustedProxies(networks.stream().map(IpNetwork::new).toList());
    }

    private static boolean isAddress(String text) {
        return NetUtil.isValidIpV4Address(text) || NetUtil.isValidIpV6Address(text);
    }

    public String clientAddress(HttpServerRequest request) {
        return clientAddress(
                request.remoteAddress().hostAddress(),
                networks.isEmpty() ? List.of() : request.headers().getAll(SENDER));
    }

    /**
     * Returns the client's address: the nearest hop that is not a trusted proxy.
     *
     * @param address the socket's remote address
     * @param headers the X-Forwarded-For headers; each proxy appends the address of its own peer
     */
    public String clientAddress(String address, List<String> headers) {
        String sender = address;
        String[] hops = String.join(",", headers).split(",", -1);
        for (int i = hops.length - 1; i >= 0 && trusts(sender); i--) {
            String hop = withoutPort(hops[i].strip());
            if (!isAddress(hop)) {
                break;
            }
            sender = hop;
        }
        return sender;
    }

    /** Some proxies write {@code 203.0.113.7:51234} or {@code [2001:db8::9]:51234}. */
    private static String withoutPort(String hop) {
        Matcher parts = HOST_AND_PORT.matcher(hop);
        return !parts.matches() ? hop : parts.group(1) != null ? parts.group(1) : parts.group(2);
    }

    /**
     * Returns whether the client uses TLS. The header never downgrades a TLS port, because a proxy behind a load balancer
     * that terminates TLS reports {@code http} for HTTPS clients.
     */
    public boolean isSecure(HttpServerRequest request) {
        String schemes = request.getHeader(SCHEME);
        if (request.isSSL()
                || schemes == null
                || !trusts(request.remoteAddress().hostAddress())) {
            return request.isSSL();
        }
        return schemes.split(",", 2)[0].strip().equalsIgnoreCase("https");
    }

    private boolean trusts(String address) {
        return IpNetwork.anyContains(networks, address);
    }
}

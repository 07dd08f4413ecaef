package io.latchkey.server.common;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An IP address or a CIDR block. Two are equal if they are written alike. Immutable. */
public final class IpNetwork {
    private final String text;
    private final IpSubnetFilterRule rule;

    /** @throws IllegalArgumentException if the text is neither. Host names are never resolved */
    public IpNetwork(String text) {
        String[] parts = text.split("/", 2);
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(parts[0]);
        int bitsMax = address == null ? 0 : Byte.SIZE * address.getAddress().length;
        int bits = parts.length == 1 ? bitsMax : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
        if (address == null || bits < 0 || bits > bitsMax) {
            throw new IllegalArgumentException(
                    "'" + text + "' must be an IP address or a CIDR block such as 10.1.0.0/16");
        }
        this.text = text;
        this.rule = new IpSubnetFilterRule(address, bits, IpFilterRuleType.ACCEPT);
    }

    /** Returns whether one of the networks contains the address. Returns false for text that is not an address. */
    public static boolean anyContains(List<IpNetwork> networks, String address) {
        InetAddress parsed = NetUtil.createInetAddressFromIpAddressString(address);
        InetSocketAddress socket = new InetSocketAddress(parsed, 0);
        return parsed != null && networks.stream().anyMatch(network -> network.rule.matches(socket));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof IpNetwork network && text.equals(network.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}

package io.latchkey.server.delivery;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Who gets a gray release: those for whom all of this is true.
 *
 * @param labels    that the client has, with these values
 * @param addresses one of which it has; networks like {@code 10.1.0.0/16} too; empty for any
 * @param percent   of the instances, 1 to 100; with a greater number, the same ones and some more
 */
public record GrayTargeting(Map<String, String> labels, List<String> addresses, int percent) {
    public static final int ALL = 100;

    private static final int BITS_V4 = 32;
    private static final int BITS_V6 = 128;

    public GrayTargeting {
        labels = Map.copyOf(labels);
        addresses = List.copyOf(addresses);
    }

    /** As it is stored; what is missing chooses nobody out. */
    public static GrayTargeting of(JsonObject json) {
        Map<String, String> labels = new HashMap<>();
        json.getJsonObject("labels", new JsonObject())
                .forEach(label -> labels.put(label.getKey(), "" + label.getValue()));
        List<String> addresses = new ArrayList<>();
        json.getJsonArray("addresses", new JsonArray()).forEach(address -> addresses.add("" + address));
        return new GrayTargeting(labels, addresses, json.getInteger("percent", ALL));
    }

    /** How it is stored, and how people are shown it. */
    public JsonObject json() {
        JsonObject named = new JsonObject();
        labels.forEach(named::put);
        return new JsonObject()
                .put("labels", named)
                .put("addresses", new JsonArray(new ArrayList<>(addresses)))
                .put("percent", percent);
    }

    /** Why these can't be chosen; null if they can. */
    public @Nullable String problem() {
        if (percent < 1 || percent > ALL) {
            return "percent must be between 1 and 100, but is " + percent;
        }
        for (String address : addresses) {
            if (network(address) == null) {
                return "'" + address + "' must be an IP address or a CIDR block such as 10.1.0.0/16";
            }
        }
        return labels.isEmpty() && addresses.isEmpty() && percent == ALL
                ? "a gray release must target a subset of instances; set a percentage below 100, labels or addresses."
                        + " To reach all instances, publish the value instead"
                : null;
    }

    /** @param release whose number makes each release choose other instances */
    public boolean has(ConfigSubscriber who, int release) {
        return labels.entrySet().stream()
                        .allMatch(label -> label.getValue().equals(who.labels().get(label.getKey())))
                && (addresses.isEmpty() || addresses.stream().anyMatch(address -> isIn(who.address(), address)))
                && (percent == ALL || place(who, release) < percent);
    }

    /** The same for all connections and keys of one instance, at all servers: from 0 to 99. */
    private static int place(ConfigSubscriber who, int release) {
        int hash = (release + " " + who.instance()).hashCode();
        hash ^= hash >>> 16;
        hash *= 0x45d9f3b;
        hash ^= hash >>> 16;
        return Math.floorMod(hash, ALL);
    }

    private static boolean isIn(String client, String address) {
        IpSubnetFilterRule network = network(address);
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(client);
        return network != null
                && bytes != null
                && network.matches(new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(client), 0));
    }

    private static @Nullable IpSubnetFilterRule network(String text) {
        String[] parts = text.split("/", 2);
        boolean v4 = NetUtil.isValidIpV4Address(parts[0]);
        int bitsMax = v4 ? BITS_V4 : BITS_V6;
        if (!v4 && !NetUtil.isValidIpV6Address(parts[0])) {
            return null;
        } else if (parts.length == 1) {
            return new IpSubnetFilterRule(parts[0], bitsMax, IpFilterRuleType.ACCEPT);
        }
        return parts[1].matches("\\d{1,3}") && Integer.parseInt(parts[1]) <= bitsMax
                ? new IpSubnetFilterRule(parts[0], Integer.parseInt(parts[1]), IpFilterRuleType.ACCEPT)
                : null;
    }
}

package io.latchkey.server.discovery;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.discovery.ServiceInstance;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The ways in which libraries store a service: always as one znode with a child per instance. */
public enum RegistryLayout {
    /** {@code LOCK_ROOT/_groups/NAME/ID}, with the member's data. */
    GROUP {
        @Override
        @Nullable
        String serviceName(String path) {
            int at = path.indexOf(GROUPS);
            return at < 0 ? null : path.substring(at + GROUPS.length());
        }

        @Override
        @Nullable
        ServiceInstance parse(String child, ZNode node) {
            if (node.owner() == 0) {
                return null; // The parent of another group, whose name contains a slash.
            }
            SortedMap<String, String> metadata = new TreeMap<>();
            metadata.put("id", child);
            byte[] data = node.dataLength() <= VALUE_LENGTH_MAX ? node.data() : null;
            String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
            boolean isAddress = ADDRESS.matcher(text).matches();
            if (!isAddress && node.dataLength() > 0) {
                boolean printable = data != null && text.chars().noneMatch(c -> c < ' ' || c == 0xfffd);
                metadata.put("data", printable ? text : node.dataLength() + " bytes");
            }
            return instance(isAddress ? text : "", metadata, node);
        }
    },

    /** {@code ROOT/INTERFACE/providers/URL}, Dubbo's interface-level registration. The names are URL-encoded. */
    DUBBO {
        @Override
        @Nullable
        String serviceName(String path) {
            return path.endsWith("/providers") && ZPath.depth(path) > 1 ? decode(ZPath.name(ZPath.parent(path))) : null;
        }

        @Override
        @Nullable
        ServiceInstance parse(String child, ZNode node) {
            String url = decode(child);
            Matcher start = URL.matcher(url);
            if (!start.lookingAt()) {
                return null;
            }
            SortedMap<String, String> metadata = new TreeMap<>();
            int query = url.indexOf('?');
            for (String pair :
                    url.substring(query < 0 ? url.length() : query + 1).split("&", ENTRIES_MAX + 1)) {
                int equals = pair.indexOf('=');
                if (equals > 0) {
                    put(metadata, pair.substring(0, equals), pair.substring(equals + 1));
                }
            }
            return instance(start.group(1) + start.group(2), metadata, node);
        }
    },

    /** {@code BASE/NAME/ID} with JSON data. Spring Cloud Zookeeper and Dubbo's application-level registration use it. */
    CURATOR {
        @Override
        String serviceName(String path) {
            return ZPath.name(path);
        }

        @Override
        @Nullable
        ServiceInstance parse(String child, ZNode node) {
            JsonObject json = jsonObject(node);
            if (json == null
                    || !(json.getValue("id") instanceof String id)
                    || !isNamedAfter(child, id)
                    || !json.containsKey("serviceType")) {
                return null;
            }
            SortedMap<String, String> metadata = new TreeMap<>();
            metadata.put("id", abbreviate(id));
            if (Boolean.FALSE.equals(json.getValue("enabled"))) {
                metadata.put("enabled", "false");
            }
            Object payload = json.getValue("payload");
            if (payload instanceof JsonObject fields) {
                JsonObject entries = fields.getValue("metadata") instanceof JsonObject nested ? nested : fields;
                entries.stream()
                        .filter(entry -> !entry.getKey().equals("@class"))
                        .forEach(entry -> put(metadata, entry.getKey(), entry.getValue()));
            } else {
                put(metadata, "payload", payload);
            }
            String host = json.getValue("address") instanceof String given ? given : "";
            Object port = json.getValue("port") instanceof Number plain ? plain : json.getValue("sslPort");
            boolean ipv6 = host.contains(":") && !host.startsWith("[");
            return instance(
                    port instanceof Number ? (ipv6 ? "[" + host + "]" : host) + ":" + port : host, metadata, node);
        }
    };

    /** Larger data is not parsed. */
    static final int JSON_BYTES_MAX = 256 << 10;

    private static final int VALUE_LENGTH_MAX = 1_000;
    private static final int ENTRIES_MAX = 100;
    private static final String GROUPS = "/_groups/";

    /** The protocol and the authority of a URL, without the credentials between them. */
    private static final Pattern URL = Pattern.compile("([\\w+.-]{1,50}://)(?:[^/?]{0,500}@)?([^/?@]{1,300})(?![^/?])");

    private static final Pattern OPTIONAL_SEQUENCE = Pattern.compile("(\\d{10})?");

    private static final Pattern ADDRESS = Pattern.compile("\\S+:\\d{1,5}|\\d{1,3}(\\.\\d{1,3}){3}|\\w+://\\S+");

    /** Returns the name of the service that this layout would store at the path, or null if it stores none there. */
    abstract @Nullable String serviceName(String path);

    /** Returns null if the child is not a registration of this layout. */
    abstract @Nullable ServiceInstance parse(String child, ZNode node);

    /** Returns whether the name is the ID, or the ID and the sequence number of a {@code DYNAMIC_SEQUENTIAL} instance. */
    private static boolean isNamedAfter(String child, String id) {
        return child.startsWith(id)
                && OPTIONAL_SEQUENCE.matcher(child.substring(id.length())).matches();
    }

    private static ServiceInstance instance(String address, SortedMap<String, String> metadata, ZNode node) {
        String session = node.owner() == 0 ? null : "0x" + Long.toHexString(node.owner());
        return new ServiceInstance(abbreviate(address), metadata, session, node.ctime());
    }

    private static void put(SortedMap<String, String> metadata, String key, @Nullable Object value) {
        if (value != null && metadata.size() < ENTRIES_MAX) {
            metadata.put(abbreviate(key), abbreviate(value instanceof String text ? text : Json.encode(value)));
        }
    }

    static String abbreviate(String text) {
        return text.length() <= VALUE_LENGTH_MAX ? text : text.substring(0, VALUE_LENGTH_MAX) + "...";
    }

    private static String decode(String name) {
        try {
            return URLDecoder.decode(name, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return name; // Any client can create a znode whose name is not URL-encoded.
        }
    }

    private static @Nullable JsonObject jsonObject(ZNode node) {
        byte[] data = node.dataLength() == 0 || node.dataLength() > JSON_BYTES_MAX ? null : node.data();
        if (data == null || data[0] != '{') {
            return null;
        }
        try {
            return new JsonObject(Buffer.buffer(data));
        } catch (DecodeException e) {
            return null; // Other applications store arbitrary data.
        }
    }
}

package io.latchkey.server.config;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the keys of a namespace hold, as far as their names don't tell, and what happens to other values. Stored as two
 * lines of JSON: the leader's rule needs only the first, and schemas can be long.
 *
 * @param formats by key; one that ends with {@code *} stands for all that begin so, and the longest counts
 * @param schemas by the same
 */
public record FormatSettings(CheckLevel check, Map<String, ValueFormat> formats, Map<String, JsonObject> schemas) {
    static final FormatSettings NONE = new FormatSettings(CheckLevel.WARN, Map.of(), Map.of());

    private static final String ALL = "*";
    private static final int VERSION = 1;

    public FormatSettings {
        formats = Map.copyOf(formats);
        schemas = Map.copyOf(schemas);
    }

    public static String path(String namespace) {
        return NamespaceSettings.path(namespace) + "/formats";
    }

    public static FormatSettings of(DataTree tree, String namespace) {
        byte[] data = data(tree, namespace);
        if (data == null) {
            return NONE;
        }
        FormatSettings head = head(data);
        Map<String, JsonObject> schemas = new TreeMap<>();
        byte[] value = JsonHeaderCodec.value(data);
        JsonObject second = value == null ? new JsonObject() : new JsonObject(Buffer.buffer(value));
        second.fieldNames().forEach(keys -> schemas.put(keys, second.getJsonObject(keys)));
        return new FormatSettings(head.check, head.formats, schemas);
    }

    /** The same without schemas, for the engine's thread. */
    static FormatSettings withoutSchemas(DataTree tree, String namespace) {
        byte[] data = data(tree, namespace);
        return data == null ? NONE : head(data);
    }

    /** Whether to look at the values of a namespace may take long, however short they are. */
    public static boolean hasSchemas(DataTree tree, String namespace) {
        byte[] data = data(tree, namespace);
        byte[] second = data == null ? null : JsonHeaderCodec.value(data);
        return second != null && second.length > "{}".length();
    }

    public static ValueFormat formatOf(DataTree tree, ConfigKey key) {
        return withoutSchemas(tree, key.namespace()).format(key.key());
    }

    /** Whether the key may hold whatever it is, so that nobody has to look at its values, but for a schema. */
    public static boolean isAnything(DataTree tree, ConfigKey key) {
        return formatOf(tree, key) == ValueFormat.ANY;
    }

    private static byte @Nullable [] data(DataTree tree, String namespace) {
        ZNode node = tree.node(path(namespace));
        return node == null ? null : node.data();
    }

    /** What a later release of this program has added is passed over. */
    private static FormatSettings head(byte[] data) {
        JsonObject json = JsonHeaderCodec.head(data);
        Map<String, ValueFormat> formats = new TreeMap<>();
        JsonObject named = json.getJsonObject("formats", new JsonObject());
        for (String keys : named.fieldNames()) {
            ValueFormat format = ValueFormat.named(named.getString(keys));
            formats.put(keys, format == null ? ValueFormat.ANY : format);
        }
        CheckLevel check = CheckLevel.named(json.getString("check", ""));
        return new FormatSettings(check == null ? CheckLevel.WARN : check, formats, Map.of());
    }

    byte[] encode() {
        JsonObject named = new JsonObject();
        new TreeMap<>(formats).forEach((keys, format) -> named.put(keys, format.word()));
        JsonObject second = new JsonObject();
        new TreeMap<>(schemas).forEach(second::put);
        JsonObject head =
                new JsonObject().put("v", VERSION).put("check", check.word()).put("formats", named);
        return JsonHeaderCodec.encode(head, second.toBuffer().getBytes());
    }

    /** What a key holds, as set or by its name. */
    ValueFormat format(String key) {
        ValueFormat set = longest(formats, key);
        return set == null ? ValueFormat.ofKey(key) : set;
    }

    /** Whether the name of a key, or somebody who has set it, says what the key holds. */
    boolean isTold(String key) {
        return longest(formats, key) != null || ValueFormat.ofKey(key) != ValueFormat.ANY;
    }

    int count() {
        return formats.size() + schemas.size();
    }

    FormatSettings with(String key, ValueFormat format) {
        Map<String, ValueFormat> more = new TreeMap<>(formats);
        more.put(key, format);
        return new FormatSettings(check, more, schemas);
    }

    @Nullable
    JsonObject schema(String key) {
        return longest(schemas, key);
    }

    private static <T> @Nullable T longest(Map<String, T> byKeys, String key) {
        T found = byKeys.get(key);
        int length = -1;
        for (Map.Entry<String, T> entry :
                found == null ? byKeys.entrySet() : Map.<String, T>of().entrySet()) {
            String keys = entry.getKey();
            if (keys.endsWith(ALL) && keys.length() > length && key.startsWith(keys.substring(0, keys.length() - 1))) {
                found = entry.getValue();
                length = keys.length();
            }
        }
        return found;
    }

    /** What happens to a value that is not what its key says. */
    public enum CheckLevel {
        /** It is published, and the answer tells. */
        WARN,
        /** It is refused, unless the request asks for {@link #WARN}. */
        REFUSE,
        /**
         * As {@link #REFUSE}. Also, clients of ZooKeeper's protocol can't change keys that have a format, since nobody
         * looks at what they send.
         */
        EVERYWHERE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Null if there is none of that name. */
        public static @Nullable CheckLevel named(String word) {
            for (CheckLevel level : values()) {
                if (level.word().equals(word)) {
                    return level;
                }
            }
            return null;
        }
    }
}

package io.latchkey.server.config.validation;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.JsonHeaderCodec;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The declared formats of a namespace's keys, where names do not imply them, and the policy for invalid values. Stored
 * as two lines of JSON, of which the second has the schemas.
 *
 * @param check the policy for keys without a schema
 * @param formats formats by key; a trailing {@code *} matches by prefix, and the longest match wins
 * @param schemas schemas by key, matched in the same way
 */
public record FormatSettings(CheckLevel check, Map<String, ValueFormat> formats, Map<String, JsonObject> schemas) {
    static final FormatSettings NONE = new FormatSettings(CheckLevel.WARN, Map.of(), Map.of());

    private static final String ALL = "*";
    private static final int VERSION = 1;
    private static final int CACHED_CHARACTERS_MAX = 256 << 10;

    /** The key is the identity of a znode's immutable data, so an entry cannot be stale. */
    private static final Cache<byte[], FormatSettings> WITHOUT_SCHEMAS = Caffeine.newBuilder()
            .weakKeys()
            .maximumWeight(CACHED_CHARACTERS_MAX)
            .weigher((byte[] data, FormatSettings settings) -> settings.weight())
            .executor(Runnable::run)
            .build();

    public FormatSettings {
        formats = Map.copyOf(formats);
        schemas = Map.copyOf(schemas);
    }

    public static String path(String namespace) {
        return NamespaceSettings.path(namespace) + "/formats";
    }

    public static FormatSettings of(DataTree tree, String namespace) {
        byte[] data = data(tree, namespace);
        return data == null ? NONE : decode(data);
    }

    private static FormatSettings decode(byte[] data) {
        FormatSettings head = parseHeader(data);
        Map<String, JsonObject> schemas = new TreeMap<>();
        byte[] value = JsonHeaderCodec.value(data);
        JsonObject second = value == null ? new JsonObject() : new JsonObject(Buffer.buffer(value));
        second.fieldNames().forEach(keys -> schemas.put(keys, second.getJsonObject(keys)));
        return new FormatSettings(head.check, head.formats, schemas);
    }

    /** Reads the settings with an empty object for each schema. This is quick enough for the engine thread. */
    static FormatSettings withoutSchemas(DataTree tree, String namespace) {
        byte[] data = data(tree, namespace);
        return data == null ? NONE : WITHOUT_SCHEMAS.get(data, FormatSettings::decodeWithoutSchemas);
    }

    private static FormatSettings decodeWithoutSchemas(byte[] data) {
        FormatSettings all = decode(data);
        Map<String, JsonObject> schemas = new TreeMap<>(all.schemas);
        schemas.replaceAll((keys, schema) -> new JsonObject(Map.of()));
        return new FormatSettings(all.check, all.formats, schemas);
    }

    private int weight() {
        int entry = 50;
        return Stream.concat(formats.keySet().stream(), schemas.keySet().stream())
                .mapToInt(keys -> entry + keys.length())
                .reduce(entry, Integer::sum);
    }

    public static ValueFormat formatOf(DataTree tree, ConfigKey key) {
        return withoutSchemas(tree, key.namespace()).format(key.key());
    }

    /** Returns the zxid of the last change to the namespace's formats, or 0 if it has none. */
    public static long changedAt(DataTree tree, String namespace) {
        ZNode node = tree.node(path(namespace));
        return node == null ? 0 : node.mzxid();
    }

    private static byte @Nullable [] data(DataTree tree, String namespace) {
        ZNode node = tree.node(path(namespace));
        return node == null ? null : node.data();
    }

    /** Parses the first line, ignoring additions from later releases. */
    private static FormatSettings parseHeader(byte[] data) {
        JsonObject json = JsonHeaderCodec.header(data);
        Map<String, ValueFormat> formats = new TreeMap<>();
        JsonObject named = json.getJsonObject("formats", new JsonObject());
        for (String keys : named.fieldNames()) {
            ValueFormat format = ValueFormat.fromName(named.getString(keys));
            formats.put(keys, format == null ? ValueFormat.ANY : format);
        }
        CheckLevel check = CheckLevel.fromName(json.getString("check", ""));
        return new FormatSettings(check == null ? CheckLevel.WARN : check, formats, Map.of());
    }

    byte[] encode() {
        JsonObject named = new JsonObject();
        new TreeMap<>(formats).forEach((keys, format) -> named.put(keys, format.externalName()));
        JsonObject second = new JsonObject();
        new TreeMap<>(schemas).forEach(second::put);
        JsonObject head = new JsonObject()
                .put("v", VERSION)
                .put("check", check.externalName())
                .put("formats", named);
        return JsonHeaderCodec.encode(head, second.toBuffer().getBytes());
    }

    /** Returns the key's format, either declared or implied by its name. */
    public ValueFormat format(String key) {
        ValueFormat set = longest(formats, key);
        return set == null ? ValueFormat.ofKey(key) : set;
    }

    /** Returns the format in which a value is validated. A schema reads plain text as YAML, so {@code 30} is a number. */
    ValueFormat validatedFormat(String key) {
        ValueFormat format = format(key);
        return schema(key) != null && (format == ValueFormat.TEXT || !hasKnownFormat(key)) ? ValueFormat.YAML : format;
    }

    /** Returns the policy for an invalid value of the key. A schema binds every writer. */
    CheckLevel check(String key) {
        return schema(key) != null ? CheckLevel.EVERYWHERE : check;
    }

    /** Returns whether the key's format is declared or implied by its name. */
    boolean hasKnownFormat(String key) {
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
}

package io.latchkey.server.config.description;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.server.config.JsonHeaderCodec;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The descriptions of a namespace in one tree. A description belongs to the name of a key, not to a version. It outlives
 * a deletion, so that every way of restoring the key also restores its description.
 */
public record DescriptionStore(DataTree tree, String namespace) {
    String folder() {
        return ReservedPath.DESCRIPTIONS + "/" + namespace;
    }

    String path(String key) {
        return folder() + "/" + HistoryKeyEncoder.of(key);
    }

    /** Returns the description, or an empty string if the key has none. */
    public String get(String key) {
        return field(tree.node(path(key)), "text");
    }

    /** Returns the described keys in no particular order, including deleted and unpublished ones. Slow for many keys. */
    public Stream<String> keys() {
        ZNode folder = tree.node(folder());
        return folder == null
                ? Stream.empty()
                : folder.childNames().stream()
                        .map(name -> Objects.requireNonNullElseGet(
                                HistoryKeyEncoder.keyOf(name), () -> field(folder.child(name), "key")));
    }

    /** Includes the key, because the znode of a very long key is named by a hash. */
    static byte[] encode(String key, String text) {
        return JsonHeaderCodec.encode(JsonObject.of("v", 1, "key", key, "text", text), null);
    }

    private static String field(@Nullable ZNode node, String name) {
        byte[] data = node == null ? null : node.data();
        return data == null ? "" : JsonHeaderCodec.header(data).getString(name);
    }
}

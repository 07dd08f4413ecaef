package io.latchkey.server.http.support;

import io.latchkey.protocol.StrictText;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.TraceContext;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * JSON encodings of common types. Zxids and session IDs are strings, because JavaScript numbers cannot represent them
 * exactly.
 */
public final class ApiJson {
    private static final String TEXT = "utf-8";
    private static final String BINARY = "base64";

    private ApiJson() {}

    public static String zxid(long zxid) {
        return Long.toString(zxid);
    }

    public static String session(long id) {
        return "0x" + Long.toHexString(id);
    }

    /**
     * Adds bytes under {@code name}, as text if they are UTF-8 and otherwise as base64. {@code encoding} indicates
     * which.
     */
    public static JsonObject putBytes(JsonObject json, String name, byte @Nullable [] bytes) {
        if (bytes == null) {
            return json.putNull(name);
        }
        String text = StrictText.utf8(bytes);
        return text != null
                ? json.put(name, text).put("encoding", TEXT)
                : json.put(name, Base64.getEncoder().encodeToString(bytes)).put("encoding", BINARY);
    }

    /** Encodes bytes as an object. */
    public static JsonObject value(byte @Nullable [] bytes) {
        return putBytes(new JsonObject(), "value", bytes);
    }

    /** Encodes each element, and charges it to the {@link ExpansionBudget}. */
    public static <T, E> List<E> list(Stream<T> all, Function<? super T, E> form) {
        boolean charged = ExpansionBudget.isActive();
        List<E> elements = new ArrayList<>();
        all.forEachOrdered(each -> {
            E element = form.apply(each);
            ExpansionBudget.charge(charged ? JsonEncoder.heapBytes(element) : 0);
            elements.add(element);
        });
        return elements;
    }

    public static <T, E> List<E> list(Collection<T> all, Function<? super T, E> form) {
        return list(all.stream(), form);
    }

    public static <T> JsonArray array(Stream<T> all, Function<? super T, ?> form) {
        return new JsonArray(list(all, form));
    }

    public static <T> JsonArray array(Collection<T> all, Function<? super T, ?> form) {
        return array(all.stream(), form);
    }

    public static JsonObject revision(Revision revision) {
        JsonObject json = new JsonObject()
                .put("version", revision.version())
                .put("kind", revision.kind().name())
                .put("author", revision.author())
                .put("comment", revision.comment())
                .put("timeMs", revision.timeMs())
                .put("zxid", zxid(revision.zxid()));
        if (!revision.trace().isEmpty()) {
            json.put(TraceContext.HEADER, revision.trace());
        }
        return revision.restores() == 0 ? json : json.put("restores", revision.restores());
    }

    /** Encodes a key's revision, without the value. */
    public static JsonObject change(ConfigKey key, Revision revision) {
        return new JsonObject()
                .put("namespace", key.namespace())
                .put("key", key.key())
                .mergeIn(revision(revision));
    }
}

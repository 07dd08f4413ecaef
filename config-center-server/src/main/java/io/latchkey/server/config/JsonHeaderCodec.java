package io.latchkey.server.config;

import io.latchkey.server.common.ExpansionBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The storage format of records that carry a value, such as revisions and drafts: one line of JSON, readable in any
 * ZooKeeper client, followed by a line feed and the value's bytes. Without a value, there is no line feed.
 */
public final class JsonHeaderCodec {
    private static final int LINE_FEED = '\n';

    private JsonHeaderCodec() {}

    public static byte[] encode(JsonObject head, byte @Nullable [] value) {
        return withValue(head.toBuffer().getBytes(), value);
    }

    /** Appends a value to a record that was encoded without one. */
    public static byte[] withValue(byte[] head, byte @Nullable [] value) {
        if (value == null) {
            return head;
        }
        byte[] whole = Arrays.copyOf(head, head.length + 1 + value.length);
        whole[head.length] = LINE_FEED;
        System.arraycopy(value, 0, whole, head.length + 1, value.length);
        return whole;
    }

    public static JsonObject header(byte[] data) {
        return new JsonObject(Buffer.buffer(Arrays.copyOf(data, lineEnd(data))));
    }

    /** Returns the value, or null if there is none. */
    public static byte @Nullable [] value(byte[] data) {
        int end = lineEnd(data);
        ExpansionBudget.chargeCopy(data.length - end);
        return end == data.length ? null : Arrays.copyOfRange(data, end + 1, data.length);
    }

    private static int lineEnd(byte[] data) {
        int end = 0;
        while (end < data.length && data[end] != LINE_FEED) {
            end++;
        }
        return end;
    }
}

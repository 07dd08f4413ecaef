package io.latchkey.server.http.support;

import io.latchkey.server.common.ExpansionBudget;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The elements of a response with a cursor. The page ends early instead of exceeding the {@link ExpansionBudget}. */
public final class JsonPage {
    private final JsonArray elements = new JsonArray();
    private long encodedBytes;

    /**
     * Returns a response with the first elements in {@code field}, and with the cursor of the last of them in
     * {@code next} if more follow.
     */
    public static <T> JsonObject of(
            String field, Stream<T> sorted, int limit, Function<T, ?> cursor, Function<T, ?> form) {
        List<T> first = sorted.limit(limit + 1L).toList();
        JsonObject json =
                new JsonObject().put(field, ApiJson.array(first.stream().limit(limit), form));
        return first.size() > limit
                ? json.put("next", cursor.apply(first.get(limit - 1)).toString())
                : json;
    }

    /** Returns false if the element must start the next page. The first element is always added. */
    public boolean add(JsonObject element) {
        long bytes = JsonEncoder.heapBytes(element);
        encodedBytes += JsonEncoder.length(element);
        // The second half is for the rest of the response, and keeps a page well below the limit.
        if (!elements.isEmpty() && !ExpansionBudget.fits(2 * (bytes + encodedBytes))) {
            return false;
        }
        ExpansionBudget.charge(bytes);
        elements.add(element);
        return true;
    }

    public JsonArray elements() {
        return elements;
    }
}

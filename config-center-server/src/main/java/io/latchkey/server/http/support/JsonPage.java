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
        JsonPage page = new JsonPage();
        int count = 0;
        while (count < Math.min(limit, first.size()) && page.add(form.apply(first.get(count)))) {
            count++;
        }
        JsonObject json = new JsonObject().put(field, page.elements());
        return first.size() > count
                ? json.put("next", cursor.apply(first.get(count - 1)).toString())
                : json;
    }

    /** Returns false if the element must start the next page. The first element is always added. */
    public boolean add(Object element) {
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

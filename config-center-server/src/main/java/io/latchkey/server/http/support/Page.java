package io.latchkey.server.http.support;

import io.latchkey.server.common.ExpansionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The elements of a response with a cursor. The page ends early instead of exceeding the {@link ExpansionBudget}. */
public final class Page<E> {
    private final List<E> elements = new ArrayList<>();
    private @Nullable String next;
    private long encodedBytes;

    /** Returns a page of the first elements. */
    public static <T, E> Page<E> of(Stream<T> sorted, int limit, Function<T, ?> cursor, Function<T, E> form) {
        List<T> first = sorted.limit(limit + 1L).toList();
        Page<E> page = new Page<>();
        int count = 0;
        while (count < Math.min(limit, first.size()) && page.add(form.apply(first.get(count)))) {
            count++;
        }
        page.next = first.size() > count ? cursor.apply(first.get(count - 1)).toString() : null;
        return page;
    }

    /** Returns false if the element must start the next page. The first element is always added. */
    public boolean add(E element) {
        JsonSize size = JsonSize.of(element);
        long bytes = size.heapBytes();
        encodedBytes += size.length();
        // The second half is for the rest of the response, and keeps a page well below the limit.
        if (!elements.isEmpty() && !ExpansionBudget.fits(2 * (bytes + encodedBytes))) {
            return false;
        }
        ExpansionBudget.charge(bytes);
        elements.add(element);
        return true;
    }

    public List<E> elements() {
        return elements;
    }

    /** Returns the cursor of the last element if {@link #of} has found more, and otherwise null. */
    public @Nullable String next() {
        return next;
    }
}

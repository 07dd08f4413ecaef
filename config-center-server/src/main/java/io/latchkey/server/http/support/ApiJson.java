package io.latchkey.server.http.support;

import io.latchkey.server.common.ExpansionBudget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * JSON encodings of common types. Zxids and session IDs are strings, because JavaScript numbers cannot represent them
 * exactly.
 */
public final class ApiJson {

    private ApiJson() {}

    public static String zxid(long zxid) {
        return Long.toString(zxid);
    }

    public static String session(long id) {
        return "0x" + Long.toHexString(id);
    }

    /** Encodes each element, and charges it to the {@link ExpansionBudget}. */
    public static <T, E> List<E> list(Stream<T> all, Function<? super T, E> form) {
        boolean charged = ExpansionBudget.isActive();
        List<E> elements = new ArrayList<>();
        all.forEachOrdered(each -> {
            E element = form.apply(each);
            ExpansionBudget.charge(charged ? JsonSize.of(element).heapBytes() : 0);
            elements.add(element);
        });
        return elements;
    }

    public static <T, E> List<E> list(Collection<T> all, Function<? super T, E> form) {
        return list(all.stream(), form);
    }
}

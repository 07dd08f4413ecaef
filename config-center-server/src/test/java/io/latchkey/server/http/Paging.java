package io.latchkey.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.function.Function;

/** Checks the paging of a list. */
public final class Paging {
    private Paging() {}

    /**
     * Reads a list of several elements one at a time, and expects the elements of the whole list in the same order.
     *
     * @param get sends a request with the given query parameters
     * @param cursor the parameter that takes {@code next}
     * @param id identifies an element
     */
    public static void assertPagesMakeUpList(
            Function<String, HttpResponse<String>> get, String cursor, String field, Function<Object, Object> id) {
        JsonObject whole = HttpTestClient.json(get.apply("limit=1000"));
        JsonArray all = whole.getJsonArray(field);
        assertThat(all).hasSizeGreaterThan(1);
        assertThat(whole.containsKey("next")).isFalse();
        String start = "";
        for (int i = 0; i < all.size(); i++) {
            JsonObject page = HttpTestClient.json(get.apply("limit=1" + start));
            assertThat(page.getJsonArray(field).stream().map(id)).containsExactly(id.apply(all.getValue(i)));
            assertThat(page.containsKey("next")).isEqualTo(i < all.size() - 1);
            start = "&" + cursor + "=" + URLEncoder.encode(page.getString("next", ""), UTF_8);
        }
    }

    /** Identifies an element by one of its fields. */
    public static Function<Object, Object> by(String field) {
        return element -> ((JsonObject) element).getValue(field);
    }
}

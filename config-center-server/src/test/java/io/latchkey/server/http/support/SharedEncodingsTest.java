package io.latchkey.server.http.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.subscription.SubscriptionUpdate;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedEncodingsTest {
    private final SharedEncodings<Buffer> encodings = new SharedEncodings<>(Buffer::length);
    private final AtomicInteger encoded = new AtomicInteger();

    private ApiResponse response(String cursor, Object content, String value) {
        return ApiResponse.endingWith(
                new SubscriptionUpdate(cursor, false, false, null, false, List.of()), encodings.get(content, () -> {
                    encoded.incrementAndGet();
                    return ApiResponse.ending(List.of(value.repeat(100_000)));
                }));
    }

    @Test
    void responses_with_the_same_content_share_one_encoding() {
        ApiResponse first = response("one", List.of("a"), "a");
        ApiResponse second = response("two", List.of("a"), "a");
        assertThat(encoded).hasValue(1);
        assertThat(second.body()).isSameAs(first.body());

        JsonObject json = new JsonObject(second.start().copy().appendBuffer(second.body()));
        assertThat(json.getString("cursor")).isEqualTo("two");
        assertThat(json.getJsonArray("changes")).containsExactly("a".repeat(100_000));

        assertThat(response("one", List.of("b"), "b").body()).isNotEqualTo(first.body());
        assertThat(response("one", null, "a").body())
                .isNotSameAs(response("one", null, "a").body());
    }
}

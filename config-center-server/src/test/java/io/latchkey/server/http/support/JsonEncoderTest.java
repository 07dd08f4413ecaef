package io.latchkey.server.http.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonEncoderTest {
    @Test
    void long_response_has_the_same_bytes_as_with_vertx_and_fits_its_measured_length() {
        JsonObject json = new JsonObject()
                .put("text", "a\"\\\n\0é密😀".repeat(10_000))
                .put(
                        "scalars",
                        new JsonArray()
                                .add(1)
                                .add(Long.MIN_VALUE)
                                .add(0.5)
                                .add(true)
                                .addNull())
                .put("plain", Map.of("list", List.of(Map.of(), "x")));

        Buffer encoded = JsonEncoder.encode(json);

        assertThat(encoded.getBytes()).isEqualTo(json.toBuffer().getBytes());
        assertThat(JsonEncoder.length(json)).isGreaterThanOrEqualTo(encoded.length());
    }
}

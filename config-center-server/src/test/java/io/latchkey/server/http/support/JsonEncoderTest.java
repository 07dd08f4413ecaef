package io.latchkey.server.http.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.common.ExpansionBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonEncoderTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1_000, 10_000})
    void response_has_the_same_bytes_as_with_vertx_and_is_measured_and_charged(int repeats) {
        JsonObject json = new JsonObject()
                .put("text", "a\"\\\n\0é密😀".repeat(repeats))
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
        assertThat(JsonSize.of(json).length()).isGreaterThanOrEqualTo(encoded.length());
        assertThatThrownBy(() -> ExpansionBudget.within(encoded.length() - 1, () -> JsonEncoder.encode(json)))
                .isInstanceOf(ExpansionBudget.ExceededException.class);
    }
}

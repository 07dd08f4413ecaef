package io.latchkey.server.http.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.common.ExpansionBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class JsonBodyTest {
    private static final String PADDING = " ".repeat(100_000);

    @Test
    void long_body_is_parsed_like_a_short_one() {
        String json = "\uFEFF{/* \" */ \"a\": [1, 3000000000, 0.5, null, {\"密\": \"😀\\u0000\"}]}";
        Buffer padded = Buffer.buffer(json + PADDING);

        JsonObject parsed = JsonBody.parse(padded);

        assertThat(parsed).isEqualTo(JsonBody.parse(Buffer.buffer(json)));
        assertThat(parsed.getJsonArray("a").getValue(0)).isInstanceOf(Integer.class);
        assertThat(JsonBody.parsedBytes(padded)).isEqualTo(10L * ExpansionBudget.ENTRY_BYTES);
    }

    @Test
    void long_body_must_be_one_object_in_valid_utf8() {
        Buffer malformed = Buffer.buffer("{\"a\": \"").appendByte((byte) 0xff).appendString("\"}" + PADDING);

        assertThatThrownBy(() -> JsonBody.parse(malformed)).hasMessageContaining("JSON object");
        assertThatThrownBy(() -> JsonBody.parse(Buffer.buffer("[]" + PADDING))).hasMessageContaining("JSON object");
        assertThatThrownBy(() -> JsonBody.parse(Buffer.buffer("{} {}" + PADDING)))
                .hasMessageContaining("JSON object");
    }

    @Test
    void errors_name_the_limits() {
        assertThatThrownBy(() -> JsonBody.parsedBytes(Buffer.buffer("[".repeat(2_000))))
                .hasMessageContaining("1000 levels");
        assertThatThrownBy(() -> JsonBody.parsedBytes(Buffer.buffer("{\"a\": " + "1".repeat(1_001) + "}")))
                .hasMessageContainingAll("a number", "1000 characters");
        assertThatThrownBy(() -> JsonBody.parsedBytes(Buffer.buffer("{\"a\": 0." + "1".repeat(2_000_000) + "}")))
                .hasMessageContainingAll("number", "1400000 characters");
        assertThatThrownBy(() -> JsonBody.parsedBytes(
                        JsonObject.of("a".repeat(50_001), 1).toBuffer()))
                .hasMessageContainingAll("a field name", "50000 characters");
        assertThatThrownBy(() ->
                        JsonBody.parse(JsonObject.of("a", "x".repeat(2_000_000)).toBuffer()))
                .hasMessageContaining("1400000 characters");
    }
}

package io.latchkey.server.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import org.junit.jupiter.api.Test;

class MinimalJsonFactoryTest {
    @Test
    void vertx_uses_the_minimal_codec_and_json_round_trips() {
        assertThat(Json.CODEC).isExactlyInstanceOf(JacksonCodec.class);
        JsonObject json =
                new JsonObject().put("text", "ü\n").put("long", Long.MAX_VALUE).put("yes", true);
        assertThat(new JsonObject(json.encode())).isEqualTo(json);
    }
}

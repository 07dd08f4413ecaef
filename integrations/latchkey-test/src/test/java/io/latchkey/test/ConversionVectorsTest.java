package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ByteSize;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigView;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The getters pass the table of conversions that all clients share. */
@LatchkeyTest
class ConversionVectorsTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static byte[] bytes(JsonObject vector) {
        return vector.containsKey("base64")
                ? Base64.getDecoder().decode(vector.getString("base64"))
                : vector.getString("value").getBytes(StandardCharsets.UTF_8);
    }

    private static Object read(ConfigView view, String type, String key) {
        return switch (type) {
            case "text" -> view.getString(key, "absent");
            case "integer" -> view.getLong(key, 7);
            case "number" -> view.getDouble(key, 7);
            case "boolean" -> view.getBoolean(key, false);
            case "milliseconds" -> view.getDuration(key, Duration.ofMillis(7)).toMillis();
            case "bytes" -> view.getSize(key, new ByteSize(7)).bytes();
            default -> view.getList(key, List.of("absent"));
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "integer", "number", "boolean", "milliseconds", "bytes", "list"})
    void getter_returns_the_shared_result_and_bytes_are_unchanged(
            String type, LatchkeyServer server, ConfigClient client) throws Exception {
        List<JsonObject> vectors = new JsonObject(Files.readString(Path.of("../../testing/conversion-vectors.json")))
                .getJsonArray(type).stream().map(JsonObject.class::cast).toList();
        for (int i = 0; i < vectors.size(); i++) {
            URI uri = URI.create(server.httpUrl() + "/api/v1/namespaces/" + type + "/keys/k" + i);
            HttpRequest put = HttpRequest.newBuilder(uri)
                    .PUT(BodyPublishers.ofByteArray(bytes(vectors.get(i))))
                    .build();
            assertThat(HTTP.send(put, BodyHandlers.discarding()).statusCode()).isEqualTo(201);
        }
        try (ConfigView view = client.view(type).ready(Waiting.DEADLINE)) {
            for (int i = 0; i < vectors.size(); i++) {
                JsonObject vector = vectors.get(i);
                String key = "k" + i;
                assertThat(view.getBytes(key)).contains(bytes(vector));
                if (!vector.containsKey("result")) {
                    assertThatThrownBy(() -> read(view, type, key), "%s", vector)
                            .isInstanceOf(ConfigFormatException.class);
                    continue;
                }
                Object result = type.equals("number") ? vector.getDouble("result") : vector.getValue("result");
                String expected = type.equals("list")
                        ? vector.getJsonArray("result").getList().toString()
                        : result.toString();
                assertThat(read(view, type, key)).as("%s", vector).hasToString(expected);
                if (vector.containsKey("bits")) {
                    assertThatThrownBy(() -> view.getInt(key, 7)).isInstanceOf(ConfigFormatException.class);
                } else if (type.equals("integer")) {
                    assertThat(view.getInt(key, 7)).hasToString(expected);
                }
            }
        }
    }
}

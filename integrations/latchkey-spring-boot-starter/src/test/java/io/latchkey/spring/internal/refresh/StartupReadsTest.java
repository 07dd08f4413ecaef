package io.latchkey.spring.internal.refresh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigRelease;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.env.Environment;

/** The status of values that the application reads only when it starts. */
class StartupReadsTest extends ApplicationFixture {
    static class Workers {
        int total;

        Workers() {}

        @Autowired
        Workers(@Value("${constructor:1}") int count, Environment environment) {
            total = count + environment.getRequiredProperty("threads", Integer.class);
        }

        @Autowired
        void add(@Value("${method:1}") int count) {
            total += count;
        }
    }

    @Test
    void value_that_a_new_instance_could_not_convert_is_refused() throws Exception {
        given("threads", "4");
        given("application.yaml", "late: 1");
        start(Workers.class);
        assertThat(context.getEnvironment().getProperty("late", int.class)).isEqualTo(1);

        assertThat(put("threads", "8x")).contains(REFUSED).doesNotContain("8x");
        assertThat(put("threads", "")).contains(REFUSED);
        assertThat(put("threads", "8")).contains(RESTART);
        for (String key : List.of("constructor", "method")) {
            assertThat(put(key, "8x")).contains(REFUSED);
            delete(key);
        }
        assertThat(put("application.yaml", "late: 8x")).contains(REFUSED);
        assertThat(put("application.yaml", "late: 8")).contains(APPLIED);
    }

    @Test
    void probed_property_and_part_of_a_value_have_no_type() throws Exception {
        given("limit", "5s");
        given("count", "1${zeros}");
        given("zeros", "0");
        start();
        Environment environment = context.getEnvironment();
        assertThatThrownBy(() -> environment.getProperty("limit", Integer.class))
                .isInstanceOf(ConversionException.class);
        assertThat(environment.getProperty("limit", Duration.class)).hasSeconds(5);
        assertThat(environment.getProperty("count", Integer.class)).isEqualTo(10);

        assertThat(put("limit", "0x10")).contains(APPLIED);
        assertThat(put("zeros", "")).contains(APPLIED);
    }

    @Test
    void unchanged_property_of_a_gray_file_is_not_overridden() throws Exception {
        assertThat(startWithGrayFile("--region=west")).doesNotContain(OVERRIDDEN);
    }

    @Test
    void changed_property_of_a_gray_file_is_overridden() throws Exception {
        assertThat(startWithGrayFile("--threads=9")).contains(OVERRIDDEN);
    }

    private String startWithGrayFile(String override) throws Exception {
        long zxid = admin.release()
                .put(namespace + "/application.yaml", "{region: local, threads: 2}")
                .publish()
                .toCompletableFuture()
                .join();
        String gray = """
                {"addresses": ["127.0.0.0/8", "::1"],
                 "changes": [{"key": "application.yaml", "value": "{region: local, threads: 3}"}]}""";
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.httpUrl() + "/api/v1/namespaces/" + namespace + "/gray"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(gray))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.discarding())
                        .statusCode())
                .isLessThan(300);
        arguments.add(override);
        start(Workers.class);
        return delivery.settled(zxid);
    }

    /** The framework converts, so it may reject a value of the shared table, but must not give it another meaning. */
    @Test
    void values_match_the_conversions_of_all_clients() throws Exception {
        JsonObject table = new JsonObject(Files.readString(Path.of("../../testing/conversion-vectors.json")));
        Map<String, Class<?>> types = Map.of(
                "text",
                String.class,
                "integer",
                Long.class,
                "number",
                Double.class,
                "boolean",
                Boolean.class,
                "milliseconds",
                Duration.class);
        Map<String, JsonObject> vectors = new TreeMap<>();
        ConfigRelease release = admin.release();
        types.keySet()
                .forEach(type -> table.getJsonArray(type).stream()
                        .map(JsonObject.class::cast)
                        .filter(vector -> vector.containsKey("value") && vector.containsKey("result"))
                        .forEach(vector -> vectors.put(type + ".k" + vectors.size(), vector)));
        vectors.forEach((key, vector) -> release.put(namespace + "/" + key, vector.getString("value")));
        release.publish().toCompletableFuture().join();
        start();
        vectors.forEach((key, vector) -> {
            Class<?> type = types.get(key.substring(0, key.indexOf('.')));
            Object expected = type == Double.class ? vector.getDouble("result") : vector.getValue("result");
            try {
                Object actual = context.getEnvironment().getProperty(key, type);
                assertThat(actual instanceof Duration time ? time.toMillis() : actual)
                        .as("%s", vector)
                        .hasToString(expected.toString());
            } catch (ConversionException e) {
                assertThat(type).as("%s: %s", vector, e).isNotEqualTo(String.class);
            }
        });
    }
}

package io.latchkey.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.compat.nacos.GrpcConnection;
import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Replays requests that were recorded against real Nacos and Spring Cloud Config servers, and expects the same
 * responses. Where Latchkey differs on purpose, the recording also contains its response and the reason. {@code
 * bin/test --real} records the real responses again.
 */
class RealServersTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/real");
    /** Fields that differ between servers or runs, or that only Nacos stores. */
    private static final Set<String> IGNORED_FIELDS = Set.of(
            "accessToken",
            "appName",
            "beta",
            "connectionId",
            "createIp",
            "createTime",
            "createUser",
            "createdTime",
            "desc",
            "encryptedDataKey",
            "extInfo",
            "grayName",
            "id",
            "lastModified",
            "lastModifiedTime",
            "message",
            "modifyTime",
            "opType",
            "publishType",
            "requestId",
            "srcIp",
            "srcUser");

    /** Document activation properties, and plain files, which Latchkey also serves as properties. */
    private static final Pattern IGNORED_PROPERTIES =
            Pattern.compile("spring\\.config\\.activate\\..*|.*\\.(conf|txt)");

    private static final Pattern SPRING_FILE = Pattern.compile("(.+)\\.(yml|yaml|properties)");

    /** Latchkey's test client would check the responses against its own API. */
    private static final HttpClient REAL_CLIENT = HttpClient.newHttpClient();

    private static final int GENERATED_FILES = 600;

    /** A real server may expose a change shortly after it has acknowledged it. */
    private static final long SETTLED_MS = 700;

    /** A connection to either Latchkey or a real server. */
    private static final class Target implements AutoCloseable {
        private final HttpClient http;
        private final String address;
        private final int rpcPort;
        private @Nullable GrpcConnection rpc;

        Target(HttpClient http, String address, int rpcPort) {
            this.http = http;
            this.address = address;
            this.rpcPort = rpcPort;
        }

        private GrpcConnection rpc() throws Exception {
            if (rpc == null) {
                rpc = new GrpcConnection(rpcPort, "")
                        .setUpWith(new JsonObject()
                                .put("clientVersion", "Nacos-Java-Client:v2.5.1")
                                .put(
                                        "labels",
                                        new JsonObject().put("source", "sdk").put("module", "config"))
                                .put("abilityTable", new JsonObject()));
            }
            return rpc;
        }

        @Override
        public void close() throws Exception {
            if (rpc != null) {
                rpc.close();
            }
        }

        JsonObject send(JsonObject exchange) throws Exception {
            String type = exchange.getString("rpc");
            if (type != null) {
                return comparable(rpc().request(type, exchange.getJsonObject("body")));
            }
            String[] words = exchange.getString("ask").split(" ", 2);
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + words[1]));
            String form = exchange.getString("form");
            if (form != null) {
                request.header("Content-Type", "application/x-www-form-urlencoded");
            }
            exchange.getJsonObject("headers", new JsonObject())
                    .forEach(header ->
                            request.header(header.getKey(), header.getValue().toString()));
            return comparable(http.send(
                    request.method(words[0], HttpTestServer.body(Objects.requireNonNullElse(form, "")))
                            .build(),
                    HttpTestServer.TEXT));
        }
    }

    private static JsonObject comparable(HttpResponse<String> response) {
        JsonObject result = new JsonObject().put("status", response.statusCode());
        if (response.statusCode() >= 400) {
            return result; // error messages differ between servers
        }
        for (String name : List.of("Config-Type", "Content-MD5")) {
            response.headers().firstValue(name).ifPresent(value -> result.put(name, value));
        }
        String body = response.body();
        boolean json = response.headers().firstValue("Content-Type").orElse("").contains("json");
        if (json && body.startsWith("{")) {
            return result.put("body", comparable(new JsonObject(body)));
        }
        return result.put("body", json && body.startsWith("[") ? comparable(new JsonArray(body)) : body.strip());
    }

    private static JsonObject comparable(JsonObject response) {
        JsonArray sources = response.getJsonArray("propertySources");
        if (sources != null) {
            return properties(sources);
        }
        JsonObject result = new JsonObject(new TreeMap<>());
        response.forEach(field -> {
            boolean none = field.getValue() == null
                    || (field.getKey().equals("tenant") && field.getValue().equals(""));
            if (!none && !IGNORED_FIELDS.contains(field.getKey())) {
                result.put(field.getKey(), comparable(field.getValue()));
            }
        });
        return result;
    }

    private static Object comparable(Object value) {
        if (value instanceof JsonObject object) {
            return comparable(object);
        }
        return value instanceof JsonArray array
                ? new JsonArray(array.stream()
                        .map(RealServersTest::comparable)
                        .sorted(Comparator.comparing(Object::toString))
                        .toList())
                : value;
    }

    /** Merges the sources as a Spring application does: the first source wins, and determines the order. */
    private static JsonObject properties(JsonArray sources) {
        Map<String, Object> all = new LinkedHashMap<>();
        for (Object source : sources) {
            ((JsonObject) source).getJsonObject("source").forEach(each -> {
                if (!IGNORED_PROPERTIES.matcher(each.getKey()).matches()) {
                    all.putIfAbsent(each.getKey(), each.getValue());
                }
            });
        }
        // Only the order within a map matters. Latchkey groups the sources of a namespace differently.
        String order = all.keySet().stream()
                .sorted(Comparator.comparing(name -> name.split("[.\\[]", 2)[0]))
                .collect(Collectors.joining("|"));
        return new JsonObject().put("values", new JsonObject(all)).put("order", order);
    }

    private static HttpTestServer serve(CompatProtocol protocol) {
        return new HttpTestServer(Map.of(AdapterSettings.ENABLED, protocol.externalName()));
    }

    /** @param prefix the path under which Latchkey serves the protocol */
    private static void compare(String name, HttpTestServer latchkey, String prefix) throws Exception {
        Path file = RECORDINGS.resolve(name + ".json");
        JsonObject result = new JsonObject(Files.readString(file));
        String real = System.getProperty("real." + name);
        if (real != null) {
            try (Target realServer =
                    new Target(REAL_CLIENT, real, URI.create(real).getPort() + 1_000)) {
                record(realServer, result);
            }
            Files.writeString(file, result.encodePrettily() + "\n");
        }
        List<String> differences = new ArrayList<>();
        try (Target target =
                new Target(latchkey.client(), "http://127.0.0.1:" + latchkey.port() + prefix, latchkey.nacosPort())) {
            for (Object each : result.getJsonArray("asked")) {
                JsonObject exchange = (JsonObject) each;
                JsonObject expected = exchange.getJsonObject("ours", exchange.getJsonObject("real"));
                JsonObject response = target.send(exchange);
                if (!response.equals(comparable(expected))) {
                    differences.add(exchange.copy().put("answered", response).encodePrettily());
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    private static void record(Target real, JsonObject result) throws Exception {
        for (Object each : result.getJsonArray("asked")) {
            JsonObject exchange = (JsonObject) each;
            exchange.put("real", real.send(exchange));
            Thread.sleep(SETTLED_MS);
        }
    }

    @Test
    void responses_match_those_recorded_from_spring_cloud_config() throws Exception {
        try (HttpTestServer latchkey = serve(CompatProtocol.SPRING_CLOUD_CONFIG)) {
            JsonObject files =
                    new JsonObject(Files.readString(RECORDINGS.resolve("spring.json"))).getJsonObject("files");
            String directory = System.getProperty("real.spring.files");
            for (String name : files.fieldNames()) {
                var properties = SPRING_FILE.matcher(name);
                latchkey.publish(
                        properties.matches() ? properties.group(1) : "application", name, files.getString(name));
                if (directory != null) {
                    Path file = Path.of(directory, name);
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, files.getString(name));
                }
            }
            compare("spring", latchkey, "/spring");
            if (directory != null) {
                compareGenerated(latchkey, System.getProperty("real.spring"), Path.of(directory));
            }
        }
    }

    /** These responses are not recorded, because {@link SpringBootLoadersTest} covers the files without a server. */
    private static void compareGenerated(HttpTestServer latchkey, String address, Path directory) throws Exception {
        long seed = Long.getLong("test.seed", 1);
        Random seeds = new Random(seed);
        List<String> differences = new ArrayList<>();
        try (Target real = new Target(REAL_CLIENT, address, 0);
                Target ours = new Target(latchkey.client(), "http://127.0.0.1:" + latchkey.port() + "/spring", 0)) {
            latchkey.publish("texts", "texts.yml", GeneratedFiles.PLACEHOLDER_VALUES);
            Files.writeString(directory.resolve("texts.yml"), GeneratedFiles.PLACEHOLDER_VALUES);
            for (int i = 0; i < GENERATED_FILES; i++) {
                GeneratedFiles generator = new GeneratedFiles(seeds.nextLong());
                String key =
                        "generated" + i + List.of(".yml", ".properties", ".txt").get(i % 3);
                String text = List.of(generator.yaml(), generator.properties(), generator.text())
                        .get(i % 3);
                boolean plain = key.endsWith(".txt");
                latchkey.publish(plain ? "texts" : "generated" + i, key, text);
                Files.writeString(directory.resolve(key), text);
                JsonObject exchange = new JsonObject()
                        .put("ask", plain ? "GET /texts/default/main/" + key : "GET /generated" + i + "/default");
                JsonObject expected = real.send(exchange);
                JsonObject response = ours.send(exchange);
                // The real server's status for a malformed file depends on the class of the exception.
                boolean bothFail = expected.getInteger("status") >= 400 && response.getInteger("status") >= 400;
                if (!bothFail && !response.equals(expected)) {
                    differences.add("%n%s%nreal: %s%nours: %s".formatted(text, expected, response));
                }
            }
        }
        assertThat(differences).as("seed %d", seed).isEmpty();
    }

    @Test
    void responses_match_those_recorded_from_nacos() throws Exception {
        try (HttpTestServer latchkey = serve(CompatProtocol.NACOS)) {
            compare("nacos", latchkey, "");
        }
    }
}

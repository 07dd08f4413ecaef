package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.compat.nacos.GrpcConnection;
import io.latchkey.server.http.support.CompatProtocol;
import io.latchkey.server.settings.Settings;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * What clients and scripts ask the servers that ours stands in for, and what those answered. Ours has to answer the
 * same; where it differs on purpose, its own answer and the reason are kept beside the other. {@code bin/test --real}
 * asks the real ones anew.
 */
class RealServersTest {
    private static final Path KEPT = Path.of("src/test/resources/real");
    /** What no two servers or runs have in common, and what only Nacos keeps. */
    private static final Set<String> OWN = Set.of(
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

    /** What decides for whom a document is, and plain files, which ours offers as properties too. */
    private static final Pattern LEFT_OUT = Pattern.compile("spring\\.config\\.activate\\..*|.*\\.(conf|txt)");

    private static final Pattern SPRING_FILE = Pattern.compile("(.+)\\.(yml|yaml|properties)");
    /** A real server may tell of a change a little later than it has taken it. */
    private static final long SETTLED_MS = 700;

    /** A server of either kind. */
    private static final class Asked implements AutoCloseable {
        private final HttpClient http;
        private final String address;
        private final int rpcPort;
        private @Nullable GrpcConnection rpc;

        Asked(HttpClient http, String address, int rpcPort) {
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

        JsonObject answer(JsonObject question) throws Exception {
            String type = question.getString("rpc");
            if (type != null) {
                return comparable(rpc().ask(type, question.getJsonObject("body")));
            }
            String[] words = question.getString("ask").split(" ", 2);
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + words[1]));
            String form = question.getString("form");
            if (form != null) {
                request.header("Content-Type", "application/x-www-form-urlencoded");
            }
            question.getJsonObject("headers", new JsonObject())
                    .forEach(header ->
                            request.header(header.getKey(), header.getValue().toString()));
            return comparable(http.send(
                    request.method(words[0], HttpTestServer.body(Objects.requireNonNullElse(form, "")))
                            .build(),
                    HttpTestServer.TEXT));
        }
    }

    private static JsonObject comparable(HttpResponse<String> answer) {
        JsonObject kept = new JsonObject().put("status", answer.statusCode());
        if (answer.statusCode() >= 400) {
            return kept; // each says it in its own words
        }
        for (String name : List.of("Config-Type", "Content-MD5")) {
            answer.headers().firstValue(name).ifPresent(value -> kept.put(name, value));
        }
        String body = answer.body();
        boolean json = answer.headers().firstValue("Content-Type").orElse("").contains("json");
        if (json && body.startsWith("{")) {
            return kept.put("body", comparable(new JsonObject(body)));
        }
        return kept.put("body", json && body.startsWith("[") ? comparable(new JsonArray(body)) : body.strip());
    }

    private static JsonObject comparable(JsonObject answer) {
        JsonArray sources = answer.getJsonArray("propertySources");
        if (sources != null) {
            return properties(sources);
        }
        JsonObject kept = new JsonObject(new TreeMap<>());
        answer.forEach(field -> {
            boolean none = field.getValue() == null
                    || (field.getKey().equals("tenant") && field.getValue().equals(""));
            if (!none && !OWN.contains(field.getKey())) {
                kept.put(field.getKey(), comparable(field.getValue()));
            }
        });
        return kept;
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

    /** As an application of Spring has them: the first source wins, and all are texts. */
    private static JsonObject properties(JsonArray sources) {
        Map<String, Object> all = new TreeMap<>();
        for (Object source : sources) {
            ((JsonObject) source).getJsonObject("source").forEach(each -> {
                if (!LEFT_OUT.matcher(each.getKey()).matches()) {
                    all.putIfAbsent(each.getKey(), String.valueOf(each.getValue()));
                }
            });
        }
        return new JsonObject(all);
    }

    private static HttpTestServer serve(CompatProtocol center) {
        return new HttpTestServer(Map.of(Settings.HTTP_CLIENTS_OF, center.externalName()));
    }

    /** @param prefix below which ours stands in for the other */
    private static void compare(String name, HttpTestServer ours, String prefix) throws Exception {
        Path file = KEPT.resolve(name + ".json");
        JsonObject kept = new JsonObject(Files.readString(file));
        String real = System.getProperty("real." + name);
        if (real != null) {
            try (Asked there = new Asked(ours.client(), real, URI.create(real).getPort() + 1_000)) {
                record(there, kept);
            }
            Files.writeString(file, kept.encodePrettily() + "\n");
        }
        List<String> differences = new ArrayList<>();
        try (Asked here = new Asked(ours.client(), "http://127.0.0.1:" + ours.port() + prefix, ours.nacosPort())) {
            for (Object each : kept.getJsonArray("asked")) {
                JsonObject question = (JsonObject) each;
                JsonObject expected = question.getJsonObject("ours", question.getJsonObject("real"));
                JsonObject answer = here.answer(question);
                if (!answer.equals(comparable(expected))) {
                    differences.add(question.copy().put("answered", answer).encodePrettily());
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    private static void record(Asked real, JsonObject kept) throws Exception {
        for (Object each : kept.getJsonArray("asked")) {
            JsonObject question = (JsonObject) each;
            question.put("real", real.answer(question));
            Thread.sleep(SETTLED_MS);
        }
    }

    @Test
    void as_spring_cloud_config() throws Exception {
        try (HttpTestServer ours = serve(CompatProtocol.SPRING_CLOUD_CONFIG)) {
            JsonObject files = new JsonObject(Files.readString(KEPT.resolve("spring.json"))).getJsonObject("files");
            String folder = System.getProperty("real.spring.files");
            for (String name : files.fieldNames()) {
                var properties = SPRING_FILE.matcher(name);
                ours.publish(properties.matches() ? properties.group(1) : "application", name, files.getString(name));
                if (folder != null) {
                    Path file = Path.of(folder, name);
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, files.getString(name));
                }
            }
            compare("spring", ours, "/spring");
        }
    }

    @Test
    void as_nacos() throws Exception {
        try (HttpTestServer ours = serve(CompatProtocol.NACOS)) {
            compare("nacos", ours, "");
        }
    }
}

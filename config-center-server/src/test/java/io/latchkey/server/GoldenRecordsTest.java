package io.latchkey.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pins the stored form of every record. The requests in {@code golden/requests.txt} produce {@code current.txt}; after an
 * intended format change, replace it with the file that the failure names. {@link OldDataTest} reads the earlier forms.
 */
class GoldenRecordsTest {
    private static final String SHOP = "namespaces/shop/";

    /** The rollout driver rewrites these records without a request. */
    private static final List<String> DRIVEN = List.of("/latchkey/rollouts/shop/2", "/latchkey/gray/shop/4");

    /** Written on timers, except for the audit records of releases. */
    private static final String UNSTABLE = "/latchkey/access/(usage|audit(?!/.*\"releaseKind\")).*";

    @TempDir
    Path dir;

    private final EmbeddedNodes nodes = EmbeddedNodes.standalone();
    private final ApiUser ann = new ApiUser(nodes, "ann");
    private final AtomicReference<DataTree> tree = new AtomicReference<>(DataTree.empty());
    private final Map<String, String> asCreated = new ConcurrentHashMap<>();

    @AfterEach
    void stop() throws Exception {
        nodes.close();
    }

    private void assertKeysCanBeDescribed() throws Exception {
        String path = "/latchkey/descriptions/shop/limit";
        ann.ok("POST", SHOP + "descriptions", "{\"changes\":[{\"key\":\"limit\",\"description\":\"Per day\"}]}");
        EmbeddedNodes.until("the description is visible", () -> records().containsKey(path));

        assertThat(records()).containsEntry(path, "{\"v\":1,\"key\":\"limit\",\"text\":\"Per day\"}");
    }

    private void assertKeysCanBeClaimed() throws Exception {
        int claim = ann.ok("POST", SHOP + "claims", "{\"keys\":[\"limit\"]}").getInteger("claim");
        EmbeddedNodes.until("the claim is visible", () -> records().containsKey("/latchkey/rollouts/shop"));
        assertThat(records()).containsEntry("/latchkey/rollouts/shop", "{\"6234bbb\":" + claim + "}");
    }

    private void assertTokenRotates() throws Exception {
        String path = "access/tokens/"
                + rows(ann.get("access/tokens"), "tokens", "id").get(0);
        String before = records().get("/latchkey/" + path);
        ann.ok("POST", path + "/rotate", "{}");
        EmbeddedNodes.until(
                "the rotation is visible", () -> !before.equals(records().get("/latchkey/" + path)));

        String after = records().get("/latchkey/" + path);
        assertThat(after).contains(new JsonObject(before).getString("hash"));
        assertThat(mask(after))
                .isEqualTo(mask(before)
                        .replace("}", ",\"rotatedMs\":N,\"previous\":[{\"version\":0,\"hash\":\"X\",\"untilMs\":N}]}"));
    }

    @Test
    void the_current_build_writes_the_current_golden_records() throws Exception {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            start();
            sendRequests("http://127.0.0.1:" + receiver.getAddress().getPort() + "/");
            EmbeddedNodes.until(
                    "the event is delivered",
                    () -> rows(ann.get("webhooks"), "webhooks", "delivered").equals(List.of("1")));
        } finally {
            receiver.stop(0);
        }
        Map<String, String> records = records();
        records.putAll(asCreated);
        List<String> actual = lines(records).stream()
                .filter(line -> !line.matches(UNSTABLE))
                .map(GoldenRecordsTest::mask)
                .distinct()
                .sorted()
                .toList();
        Path written = Files.write(Files.createDirectories(Path.of("target")).resolve("golden-current.txt"), actual);
        assertThat(actual).as("%s", written.toAbsolutePath()).isEqualTo(Files.readAllLines(golden("current.txt")));
        assertMeaning();
        assertTokenRotates();
        assertKeysCanBeDescribed();
        assertKeysCanBeClaimed();
    }

    private void assertMeaning() {
        assertThat(rows(ann.get(SHOP + "releases"), "releases", "kind author comment restores approvedBy overriddenBy"))
                .containsExactly(
                        "ROLLBACK|ann|revert|5|null|ann",
                        "CHANGE|ann|reviewed|null|[\"ben\"]|null",
                        "OVERRIDE|ann|incident|null|null|ann",
                        "ROLLBACK|ann|too high|null|null|null",
                        "CHANGE|ann||null|null|null",
                        "CHANGE|ann||null|null|null");
        assertThat(ann.get(SHOP + "keys/limit").getString("value")).isEqualTo("300");
        assertThat(rows(ann.get(SHOP + "history/limit"), "revisions", "version kind author comment restores"))
                .contains("3|ROLLBACK|ann|too high|1", "5|PUT|ann|reviewed|null");
        assertThat(rows(ann.get(SHOP + "drafts"), "drafts", "key version author approvedBy first plan"))
                .containsExactly(
                        "audience|1|ann|ben|{\"labels\":{\"zone\":\"a\"},\"addresses\":[],\"percent\":100,\"priority\":0}|null",
                        "plan|1|ann|null|null|{\"steps\":[\"1\",\"all\"],\"holdMs\":300000,\"onHarm\":\"rollback\"}");
        assertThat(row(ann.get(SHOP + "settings"), "description color review")).isEqualTo("The shop|red|true");
        assertThat(row(ann.get(SHOP + "formats"), "check keys"))
                .isEqualTo("refuse|{\"limit\":{\"format\":\"json\",\"schema\":{\"type\":\"integer\"}}}");
        assertThat(rows(ann.get(SHOP + "gray"), "gray", "number percent instances approved approvedBy overriddenBy"))
                .contains("1|10|[]|true|[\"ben\"]|null", "2|100|[\"shop-1\"]|true|null|ann");
        assertThat(rows(ann.get(SHOP + "gray/2"), "changes", "key after"))
                .singleElement()
                .asString()
                .contains("probe|", "\"value\":\"on\"");
        assertThat(rows(ann.get(SHOP + "releases"), "grayEvents", "number action author"))
                .contains("1|started|ann", "2|started|ann", "3|aborted|ann");
        assertThat(row(ann.get(SHOP + "rollouts/1"), "state author comment steps overriddenBy"))
                .isEqualTo("aborted|ann|first|[\"1\",\"all\"]|ann");
        assertThat(rows(ann.get("webhooks"), "webhooks", "name namespaces delivered lost"))
                .containsExactly("chat|[\"hooked\"]|1|0");
        assertThat(rows(new ApiUser(nodes, "ben").get("access/users"), "users", "name roles"))
                .containsExactly("ann|[\"admin\"]", "ben|[\"admin\",\"shopper\"]");
        assertThat(rows(ann.get("access/roles"), "roles", "name rules")).contains("shopper|[\"read config:shop\"]");
        assertThat(rows(ann.get("access/tokens"), "tokens", "name roles madeBy expiresMs"))
                .containsExactly("ci|[\"shopper\"]|ann|null");
        assertThat(rows(ann.get("locks/forced-releases"), "forcedReleases", "name owner held author reason"))
                .containsExactly("job|worker-1|true|ann|stuck");
        assertThat(rows(ann.get("access/audit?limit=100"), "records", "who action target result"))
                .contains("ann|make|config:shop/limit|done");
    }

    private void start() throws Exception {
        nodes.start(1, dir, Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY, Settings.HTTP_PASSWORD_ROUNDS, "10000"));
        EmbeddedNodes.until("the server is ready", nodes.node(1)::isReady);
        Objects.requireNonNull(nodes.node(1).engine()).subscribe(batch -> {
            batch.committed()
                    .forEach(committed -> DRIVEN.forEach(path -> {
                        ZNode node = committed.tree().node(path);
                        if (node != null) {
                            asCreated.putIfAbsent(path, escape(Objects.requireNonNull(node.data())));
                        }
                    }));
            tree.set(batch.tree());
        });
    }

    private void sendRequests(String receiver) throws Exception {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
        Map<String, String> variables = new HashMap<>(Map.of("$RECEIVER", receiver, "$TOMORROW", tomorrow.toString()));
        for (String template : Files.readAllLines(golden("requests.txt"))) {
            if (template.startsWith("#")) {
                continue;
            }
            String line = template;
            for (Map.Entry<String, String> variable : variables.entrySet()) {
                line = line.replace(variable.getKey(), variable.getValue());
            }
            String[] words = line.split(" ", 4);
            JsonObject response = new ApiUser(nodes, words[0]).ok(words[1], words[2], words.length > 3 ? words[3] : "");
            for (String field : List.of("lease", "token", "entry")) {
                if (response.getValue(field) instanceof String value) {
                    variables.put("$" + field.toUpperCase(Locale.ROOT), value);
                }
            }
        }
    }

    private Map<String, String> records() {
        Map<String, String> records = new TreeMap<>();
        collect(Objects.requireNonNull(tree.get().node("/latchkey")), "/latchkey", records);
        return records;
    }

    private static void collect(ZNode node, String path, Map<String, String> records) {
        byte[] data = node.data();
        if (data != null && data.length > 0) {
            records.put(path, escape(data));
        }
        for (String name : node.childNames()) {
            collect(Objects.requireNonNull(node.child(name)), path + "/" + name, records);
        }
    }

    private static String escape(byte[] data) {
        return new String(data, UTF_8).replace("\n", "\u21b5");
    }

    private static List<String> lines(Map<String, String> records) {
        return records.entrySet().stream()
                .map(record -> record.getKey() + " " + record.getValue())
                .toList();
    }

    /** Replaces times, zxids and random values. */
    private static String mask(String line) {
        return line.replaceAll("^(/latchkey/access/(binding-|tokens/|webhook-state/|audit/))[^ /]+", "$1X")
                .replaceAll(
                        "\"(password|hash|secret|id|url|entry|session|says|client|request)\":\"[^\"]+\"",
                        "\"$1\":\"X\"")
                .replaceAll("(\"detail\":\"0 )[^\"]+", "$1X")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:]+Z", "TIME")
                .replaceAll("\\d{10,}", "N");
    }

    private static List<String> rows(JsonObject response, String list, String fields) {
        JsonArray all = response.getJsonArray(list);
        return all.stream().map(one -> row((JsonObject) one, fields)).toList();
    }

    private static String row(JsonObject json, String fields) {
        return String.join(
                "|",
                List.of(fields.split(" ", -1)).stream()
                        .map(field -> String.valueOf(json.getValue(field)))
                        .toList());
    }

    private static Path golden(String name) throws Exception {
        return Path.of(Objects.requireNonNull(GoldenRecordsTest.class.getResource("/golden/" + name))
                .toURI());
    }
}

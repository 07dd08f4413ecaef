package io.latchkey.testing.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.latchkey.cli.CliRun;
import io.latchkey.test.LatchkeyServer;
import io.latchkey.testing.e2e.Waiting;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real instances write the values that they use to files, while releases, gray releases, rejections, restarts, pauses
 * and crashes occur at random. The status in the HTTP API, the CLI, the metrics and the admin UI must match those
 * files.
 */
@Tag("e2e")
class DeliveryStatusIT {

    private static final int PROGRESS_STEPS = 100;
    private static final String NAMESPACE = "/api/v1/namespaces/truth";
    private static final List<String> KEYS = List.of("pool.max", "pool.min", "greeting", "limits.soft");
    private static final List<String> ZONES = List.of("a", "b");

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private final long seed = Long.getLong("truth.seed", Long.getLong("test.seed", 20261223));
    private final Random random = new Random(seed);
    private final Map<String, RunningInstance> running = new TreeMap<>();
    /** Killed, and not yet replaced. */
    private final Map<String, RunningInstance> killed = new TreeMap<>();

    private final Map<String, String> published = new HashMap<>();
    private final List<String> history = new ArrayList<>();

    /** The last release without an invalid value, by zone. */
    private final Map<String, Map<String, String>> usable = new HashMap<>();

    private LatchkeyServer server;
    private ClientsPage page;
    /** The zone and the values of the gray release; empty if none is active. */
    private String grayZone = "";

    private int grayNumber;
    private final Map<String, String> gray = new HashMap<>();
    private int next = 100;

    /** Returns the number of random steps. */
    int steps() {
        return Integer.getInteger("truth.steps", 15);
    }

    @BeforeEach
    void start() throws Exception {
        server = LatchkeyServer.builder().servers(3).start();
        page = new ClientsPage();
        release(Map.of("pool.max", "20", "pool.min", "2", "greeting", "hello", "limits.soft", "6"));
        start("spring", "spring-1", "a", "");
        start("spring", "spring-2", "b", "mine");
        start("plain", "plain-1", "a", "");
        start("plain", "plain-2", "b", "");
        for (RunningInstance each : running.values()) {
            each.awaitStart();
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (RunningInstance each : running.values()) {
            each.kill();
        }
        page.close();
        server.close();
    }

    private void start(String kind, String name, String zone, String greeting) throws IOException {
        running.put(name, new RunningInstance(directory, kind, server.connectString(), name, zone, greeting));
        killed.remove(name);
    }

    // ---- actions

    private HttpResponse<String> send(String method, String path, JsonObject body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.httpUrl() + NAMESPACE + path))
                .header("Content-Type", "application/json")
                .timeout(Waiting.DEADLINE)
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.encode()))
                .build();
        return http.send(request, BodyHandlers.ofString());
    }

    private JsonObject get(String path) throws Exception {
        HttpResponse<String> response = send("GET", path, new JsonObject());
        return response.statusCode() == 200 ? new JsonObject(response.body()) : new JsonObject();
    }

    private JsonObject change(String method, String path, JsonObject body) throws Exception {
        HttpResponse<String> response = send(method, path, body);
        while (response.statusCode() == 503) { // the cluster briefly has no leader; nothing was changed
            response = send(method, path, body);
        }
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201, 204);
        return response.body().isEmpty() ? new JsonObject() : new JsonObject(response.body());
    }

    private static JsonArray changes(Map<String, String> values) {
        JsonArray changes = new JsonArray();
        values.forEach(
                (key, value) -> changes.add(new JsonObject().put("key", key).put("value", value)));
        return changes;
    }

    private void release(Map<String, String> values) throws Exception {
        history.add("release " + values);
        change("POST", "/releases", new JsonObject().put("changes", changes(values)));
        published.putAll(values);
    }

    /** Publishes a value with {@code put --wait}, and checks the instances as soon as it returns. */
    private void putAndWait(String key, String value) throws Exception {
        history.add("put " + key + "=" + value);
        CliRun put = CliRun.of("put", "truth/" + key, value, "--wait", "60s", "--api", server.httpUrl());
        published.put(key, value);
        for (RunningInstance instance : running.values()) {
            String expected = expectedState(instance, instance.usesNow(), Set.of(key));
            assertThat(!put.err().contains(instance.name))
                    .as(() -> "put reports: " + put + ", but " + instance.name + ": " + expected + "\n"
                            + describeHistory())
                    .isEqualTo(expected.equals("applied"));
        }
        assertThat(put.exitCode() == 0).as(put::toString).isEqualTo(put.err().isEmpty());
    }

    private String validValue(String key) {
        next++;
        return key.equals("greeting") ? "hello " + next : String.valueOf(next);
    }

    /** Returns a random value, which for the pool keys is sometimes invalid. */
    private String randomValue(String key) {
        return key.startsWith("pool.") && random.nextInt(4) == 0 ? "many" + next++ : validValue(key);
    }

    private Map<String, String> randomValues() {
        Map<String, String> values = new TreeMap<>();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            values.put(key, randomValue(key));
        }
        return values;
    }

    private void delete() throws Exception {
        List<String> existing = KEYS.stream().filter(published::containsKey).toList();
        if (existing.size() > 1) {
            String key = existing.get(random.nextInt(existing.size()));
            history.add("delete " + key);
            change("DELETE", "/keys/" + key, new JsonObject());
            published.remove(key);
        }
    }

    private void grayStep() throws Exception {
        if (grayZone.isEmpty()) {
            String zone = ZONES.get(random.nextInt(ZONES.size()));
            Map<String, String> values = randomValues();
            history.add("gray for " + zone + ": " + values);
            JsonObject request = new JsonObject()
                    .put("labels", new JsonObject().put("zone", zone))
                    .put("changes", changes(values));
            grayNumber = change("POST", "/gray", request).getInteger("number");
            grayZone = zone;
            gray.putAll(values);
            return;
        }
        history.add("abort the gray release");
        change("DELETE", "/gray/" + grayNumber, new JsonObject());
        grayZone = "";
        gray.clear();
    }

    /** Replaces invalid values, because a bean that cannot be bound would fail the startup of an instance. */
    private void repairValues() throws Exception {
        if (!grayZone.isEmpty() && gray.values().stream().anyMatch(value -> value.startsWith("many"))) {
            grayStep();
        }
        Map<String, String> good = new TreeMap<>();
        published.forEach((key, value) -> {
            if (value.startsWith("many")) {
                good.put(key, validValue(key));
            }
        });
        if (!good.isEmpty()) {
            release(good);
        }
    }

    private RunningInstance randomInstance() {
        List<RunningInstance> all = List.copyOf(running.values());
        return all.get(random.nextInt(all.size()));
    }

    private void replace(boolean kill) throws Exception {
        repairValues();
        RunningInstance before = randomInstance();
        history.add((kill ? "kill " : "terminate ") + before.name);
        running.remove(before.name);
        if (kill) {
            before.kill();
            killed.put(before.name, before);
        } else {
            before.terminate();
        }
        settle();
        history.add("start " + before.name);
        start(before.kind, before.name, before.zone, before.greeting);
        running.get(before.name).awaitStart();
    }

    private void freeze() throws Exception {
        RunningInstance instance = randomInstance();
        history.add("freeze " + instance.name);
        instance.freeze(true);
        release(randomValues());
        settle();
        history.add("thaw " + instance.name);
        instance.freeze(false);
    }

    private void step() throws Exception {
        int dice = random.nextInt(100);
        if (dice < 50) {
            release(randomValues());
        } else if (dice < 62) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            putAndWait(key, randomValue(key));
        } else if (dice < 70) {
            delete();
        } else if (dice < 84) {
            grayStep();
        } else if (dice < 90) {
            replace(random.nextBoolean());
        } else if (dice < 96) {
            freeze();
        } else {
            history.add("kill the leader");
            server.killLeader();
            server.start();
        }
    }

    @Test
    void reported_delivery_status_matches_the_values_that_instances_use() {
        assertThatCode(this::runSteps)
                .as("seed %d; replay it with -Dtruth.seed=%d", seed, seed)
                .doesNotThrowAnyException();
    }

    private void runSteps() throws Exception {
        settle();
        for (int i = 1; i <= steps(); i++) {
            step();
            settle();
            if (i % PROGRESS_STEPS == 0 || i == steps()) {
                System.out.println(i + " steps with seed " + seed + " without a difference");
            }
        }
    }

    // ---- checks

    /** Returns the state that an instance should have for these keys, according to the file that it writes. */
    private String expectedState(RunningInstance instance, Map<String, String> uses, Collection<String> keys) {
        List<String> worst = List.of("refused", "restart", "overridden", "gray", "applied");
        return keys.stream()
                .map(key -> expectedState(instance, uses, key))
                .min((a, b) -> worst.indexOf(a) - worst.indexOf(b))
                .orElse("applied");
    }

    /** Returns whether the key has changed since the last release of this zone in which all values were valid. */
    private boolean isHeldBack(String zone, String key) {
        Map<String, String> latest = new HashMap<>(published);
        latest.putAll(zone.equals(grayZone) ? gray : Map.of());
        if (latest.values().stream().noneMatch(value -> value.startsWith("many"))) {
            usable.put(zone, latest);
        }
        return !Objects.equals(usable.get(zone).get(key), latest.get(key));
    }

    private String expectedState(RunningInstance instance, Map<String, String> uses, String key) {
        if (isHeldBack(instance.zone, key)) {
            return "refused";
        }
        boolean own = key.equals("greeting")
                && !instance.greeting.isEmpty(); // the local value overrides nothing if no value is published
        String publishedValue =
                published.getOrDefault(key, own ? instance.greeting : ReportingApplication.DEFAULTS.get(key));
        String used = uses.get(key);
        String grayValue = instance.zone.equals(grayZone) ? gray.get(key) : null;
        boolean needsRestart = key.equals("limits.soft") && instance.kind.equals("spring");
        if (grayValue != null && !grayValue.equals(used)) {
            // the instance rejected its gray value and keeps the previous one, which may be the published value
            return own ? "overridden" : needsRestart ? "restart" : "refused";
        } else if (publishedValue.equals(used)) {
            return "applied";
        } else if (own) {
            return "overridden";
        } else if (grayValue != null && grayValue.equals(used)) {
            return "gray";
        } else if (needsRestart) {
            return "restart";
        }
        return "refused";
    }

    /**
     * Polls until every reported state is correct. An instance must never be reported as applied for a value that it
     * does not use, even briefly.
     */
    private void settle() throws Exception {
        long deadline = System.nanoTime() + Waiting.DEADLINE.toNanos();
        List<String> mismatches;
        do {
            mismatches = new ArrayList<>();
            JsonObject delivery = get("/delivery");
            List<String> changed = delivery.getJsonArray("keys", new JsonArray()).stream()
                    .map(key -> ((JsonObject) key).getString("key"))
                    .toList();
            checkStates("delivery", states(delivery, mismatches), changed, mismatches);
            checkStates("clients", states(get("/clients"), mismatches), KEYS, mismatches);
            if (mismatches.isEmpty()) {
                checkPage(mismatches);
                checkMetrics(mismatches);
            }
        } while (!mismatches.isEmpty() && System.nanoTime() < deadline);
        assertThat(mismatches).as(this::describeHistory).isEmpty();
    }

    private String describeHistory() {
        return "seed " + seed + ", published " + published + ", gray for " + grayZone + ": " + gray + ", after "
                + String.join("; ", history.subList(Math.max(0, history.size() - 12), history.size())) + "\n"
                + Stream.concat(running.values().stream(), killed.values().stream())
                        .map(each -> each.name + " uses " + each.uses() + "\n"
                                + each.output()
                                        .lines()
                                        .skip(Math.max(0, each.output().lines().count() - 4))
                                        .toList())
                        .toList();
    }

    private static Map<String, String> states(JsonObject report, List<String> mismatches) {
        Map<String, String> states = new TreeMap<>();
        for (Object each : report.getJsonArray("clients", new JsonArray())) {
            JsonObject client = (JsonObject) each;
            if (states.put(client.getString("instance"), client.getString("state")) != null) {
                mismatches.add(client.getString("instance") + " is listed twice: " + report);
            }
        }
        return states;
    }

    private void checkPage(List<String> mismatches) throws Exception {
        ClientsPage.Shown shown = page.read(server.httpUrl());
        Collection<String> states = shown.states().values();
        long applied = states.stream().filter("applied"::equals).count();
        String sentence = applied + " of " + states.size() + (states.size() == 1 ? " instance" : " instances")
                + " applied the change";
        if (!shown.sentence().equals(sentence)) {
            mismatches.add("the page shows " + shown);
        }
        checkStates("the page", shown.states(), KEYS, mismatches);
    }

    /** Checks that each instance's metrics count the keys that it does not use. */
    private void checkMetrics(List<String> mismatches) throws Exception {
        for (RunningInstance instance : running.values()) {
            Map<String, String> uses = instance.usesNow();
            String counts = ReportingApplication.UNUSED.stream()
                    .map(reason -> KEYS.stream()
                            .filter(key -> expectedState(instance, uses, key).equals(reason))
                            .count())
                    .map(String::valueOf)
                    .collect(Collectors.joining(","));
            if (!instance.isFrozen() && !counts.equals(uses.get("unused"))) {
                mismatches.add("metrics of " + instance.name + " count " + uses.get("unused") + " of "
                        + ReportingApplication.UNUSED + ", but: " + counts);
            }
        }
    }

    private void checkStates(String where, Map<String, String> states, Collection<String> keys, List<String> mismatches)
            throws Exception {
        Map<String, String> reported = new TreeMap<>(states);
        for (RunningInstance instance : running.values()) {
            String expected = expectedState(instance, instance.usesNow(), keys);
            String state = reported.remove(instance.name);
            if ("applied".equals(state) && !expected.equals("applied")) {
                throw new AssertionError(where + " reports that " + instance.name + " has " + keys + ", but: "
                        + expected + "\n" + states + "\n" + describeHistory());
            }
            boolean unresponsive = instance.isFrozen() && ("pending".equals(state) || "offline".equals(state));
            if (!expected.equals(state) && !unresponsive) {
                mismatches.add(
                        where + " reports for " + instance.name + " " + state + ", but: " + expected + " of " + keys);
            }
        }
        killed.keySet().forEach(name -> {
            if (!"offline".equals(reported.remove(name))) {
                mismatches.add(where + " misses " + name + ", which was killed");
            }
        });
        if (!reported.isEmpty()) {
            mismatches.add(where + " lists " + reported);
        }
    }
}

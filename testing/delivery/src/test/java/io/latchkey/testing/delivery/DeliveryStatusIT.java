package io.latchkey.testing.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.test.LatchkeyServer;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real applications tell by files of theirs which values they use, while releases, gray releases, refusals, restarts,
 * freezes and deaths happen at random. What servers, commands, metrics and the admin UI say of them has to be the same.
 */
@Tag("e2e")
class DeliveryStatusIT {
    private static final long SETTLED_SECONDS_MAX = 60;
    private static final int PROGRESS_STEPS = 100;
    private static final String NAMESPACE = "/api/v1/namespaces/truth";
    private static final List<String> KEYS = List.of("pool.max", "pool.min", "greeting", "limits.soft");
    private static final List<String> ZONES = List.of("a", "b");

    @TempDir
    private Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final long seed = Long.getLong("truth.seed", 20261223);
    private final Random random = new Random(seed);
    private final Map<String, RunningInstance> running = new TreeMap<>();
    /** Killed, and not yet replaced. */
    private final Map<String, RunningInstance> killed = new TreeMap<>();

    private final Map<String, String> published = new HashMap<>();
    private final List<String> done = new ArrayList<>();
    private LatchkeyServer server;
    private ClientsPage page;
    /** The zone and the values of the gray release; empty if there is none. */
    private String grayZone = "";

    private int grayNumber;
    private final Map<String, String> gray = new HashMap<>();
    private int next = 100;

    /** How many things happen. */
    int steps() {
        return Integer.getInteger("truth.steps", 30);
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
        running.put(name, new RunningInstance(folder, kind, server.connectString(), name, zone, greeting));
        killed.remove(name);
    }

    // ---- what happens

    private HttpResponse<String> send(String method, String path, JsonObject body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.httpUrl() + NAMESPACE + path))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofMinutes(1))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.encode()))
                .build();
        return http.send(request, BodyHandlers.ofString());
    }

    private JsonObject get(String path) throws Exception {
        HttpResponse<String> answer = send("GET", path, new JsonObject());
        return answer.statusCode() == 200 ? new JsonObject(answer.body()) : new JsonObject();
    }

    private JsonObject change(String method, String path, JsonObject body) throws Exception {
        HttpResponse<String> answer = send(method, path, body);
        while (answer.statusCode() == 503) { // nobody leads for a moment; nothing was changed
            answer = send(method, path, body);
        }
        assertThat(answer.statusCode()).as(answer.body()).isIn(200, 201, 204);
        return answer.body().isEmpty() ? new JsonObject() : new JsonObject(answer.body());
    }

    private static JsonArray changes(Map<String, String> values) {
        JsonArray changes = new JsonArray();
        values.forEach(
                (key, value) -> changes.add(new JsonObject().put("key", key).put("value", value)));
        return changes;
    }

    private void release(Map<String, String> values) throws Exception {
        done.add("release " + values);
        change("POST", "/releases", new JsonObject().put("changes", changes(values)));
        published.putAll(values);
    }

    /** Publishes a value by a command that waits until the applications have it, and looks at them at once. */
    private void putAndWait(String key, String value) throws Exception {
        done.add("put " + key + "=" + value);
        CliRun put = CliRun.of("put", "truth/" + key, value, "--wait", "60s", "--api", server.httpUrl());
        published.put(key, value);
        for (RunningInstance one : running.values()) {
            String truth = truth(one, one.usesNow(), Set.of(key));
            assertThat(!put.err().contains(one.name))
                    .as(() -> "put says: " + put + ", but " + one.name + ": " + truth + "\n" + story())
                    .isEqualTo(truth.equals("applied"));
        }
        assertThat(put.exitCode() == 0).as(put::toString).isEqualTo(put.err().isEmpty());
    }

    private String good(String key) {
        next++;
        return key.equals("greeting") ? "hello " + next : String.valueOf(next);
    }

    /** A value that none of the applications can use, for keys where there are such. */
    private String some(String key) {
        return key.startsWith("pool.") && random.nextInt(4) == 0 ? "many" + next++ : good(key);
    }

    private Map<String, String> someValues() {
        Map<String, String> values = new TreeMap<>();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            values.put(key, some(key));
        }
        return values;
    }

    private void delete() throws Exception {
        List<String> there = KEYS.stream().filter(published::containsKey).toList();
        if (there.size() > 1) {
            String key = there.get(random.nextInt(there.size()));
            done.add("delete " + key);
            change("DELETE", "/keys/" + key, new JsonObject());
            published.remove(key);
        }
    }

    private void grayStep() throws Exception {
        if (grayZone.isEmpty()) {
            String zone = ZONES.get(random.nextInt(ZONES.size()));
            Map<String, String> values = someValues();
            done.add("gray for " + zone + ": " + values);
            JsonObject wish = new JsonObject()
                    .put("labels", new JsonObject().put("zone", zone))
                    .put("changes", changes(values));
            grayNumber = change("POST", "/gray", wish).getInteger("number");
            grayZone = zone;
            gray.putAll(values);
            return;
        }
        done.add("abort the gray release");
        change("DELETE", "/gray/" + grayNumber, new JsonObject());
        grayZone = "";
        gray.clear();
    }

    /** A bean that can't be bound stops an application at its start, so all values are good then. */
    private void mend() throws Exception {
        if (!grayZone.isEmpty() && gray.values().stream().anyMatch(value -> value.startsWith("many"))) {
            grayStep();
        }
        Map<String, String> good = new TreeMap<>();
        published.forEach((key, value) -> {
            if (value.startsWith("many")) {
                good.put(key, good(key));
            }
        });
        if (!good.isEmpty()) {
            release(good);
        }
    }

    private RunningInstance anyone() {
        List<RunningInstance> all = List.copyOf(running.values());
        return all.get(random.nextInt(all.size()));
    }

    private void replace(boolean byForce) throws Exception {
        mend();
        RunningInstance before = anyone();
        done.add((byForce ? "kill " : "terminate ") + before.name);
        running.remove(before.name);
        if (byForce) {
            before.kill();
            killed.put(before.name, before);
        } else {
            before.terminate();
        }
        settle();
        done.add("start " + before.name);
        start(before.kind, before.name, before.zone, before.greeting);
        running.get(before.name).awaitStart();
    }

    private void freeze() throws Exception {
        RunningInstance one = anyone();
        done.add("freeze " + one.name);
        one.freeze(true);
        release(someValues());
        settle();
        done.add("thaw " + one.name);
        one.freeze(false);
    }

    private void step() throws Exception {
        int dice = random.nextInt(100);
        if (dice < 50) {
            release(someValues());
        } else if (dice < 62) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            putAndWait(key, some(key));
        } else if (dice < 70) {
            delete();
        } else if (dice < 84) {
            grayStep();
        } else if (dice < 90) {
            replace(random.nextBoolean());
        } else if (dice < 96) {
            freeze();
        } else {
            done.add("kill the leader");
            server.killLeader();
            server.start();
        }
    }

    @Test
    void what_servers_say_of_applications_is_what_these_use() throws Exception {
        settle();
        for (int i = 1; i <= steps(); i++) {
            step();
            settle();
            if (i % PROGRESS_STEPS == 0 || i == steps()) {
                System.out.println(i + " steps with seed " + seed + " without a difference");
            }
        }
    }

    // ---- what has to be so

    /** What an application should be said to have of these keys, as its own file tells. */
    private String truth(RunningInstance one, Map<String, String> uses, Collection<String> keys) {
        List<String> worst = List.of("refused", "restart", "overridden", "gray", "applied");
        return keys.stream()
                .map(key -> truth(one, uses, key))
                .min((a, b) -> worst.indexOf(a) - worst.indexOf(b))
                .orElse("applied");
    }

    private String truth(RunningInstance one, Map<String, String> uses, String key) {
        boolean own = key.equals("greeting") && !one.greeting.isEmpty(); // overrides nothing if nothing is published
        String wanted = published.getOrDefault(key, own ? one.greeting : ReportingApplication.DEFAULTS.get(key));
        String used = uses.get(key);
        String forItsZone = one.zone.equals(grayZone) ? gray.get(key) : null;
        boolean keeps = key.equals("limits.soft") && one.kind.equals("spring");
        if (forItsZone != null && !forItsZone.equals(used)) {
            // it does not take its own value, and goes on with the one before, which may be the published one
            return own ? "overridden" : keeps ? "restart" : "refused";
        } else if (wanted.equals(used)) {
            return "applied";
        } else if (own) {
            return "overridden";
        } else if (forItsZone != null && forItsZone.equals(used)) {
            return "gray";
        } else if (keeps) {
            return "restart";
        }
        return "refused";
    }

    /** Asks until all is said as it is. Nobody may be said to have what he does not use, not for a moment. */
    private void settle() throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLED_SECONDS_MAX);
        List<String> wrong;
        do {
            wrong = new ArrayList<>();
            JsonObject delivery = get("/delivery");
            List<String> changed = delivery.getJsonArray("keys", new JsonArray()).stream()
                    .map(key -> ((JsonObject) key).getString("key"))
                    .toList();
            look("delivery", states(delivery, wrong), changed, wrong);
            look("clients", states(get("/clients"), wrong), KEYS, wrong);
            if (wrong.isEmpty()) {
                lookAtPage(wrong);
                lookAtMetrics(wrong);
            }
        } while (!wrong.isEmpty() && System.nanoTime() < end);
        assertThat(wrong).as(this::story).isEmpty();
    }

    private String story() {
        return "seed " + seed + ", published " + published + ", gray for " + grayZone + ": " + gray + ", after "
                + String.join("; ", done.subList(Math.max(0, done.size() - 12), done.size())) + "\n"
                + Stream.concat(running.values().stream(), killed.values().stream())
                        .map(each -> each.name + " uses " + each.uses() + "\n"
                                + each.said()
                                        .lines()
                                        .skip(Math.max(0, each.said().lines().count() - 4))
                                        .toList())
                        .toList();
    }

    private static Map<String, String> states(JsonObject report, List<String> wrong) {
        Map<String, String> states = new TreeMap<>();
        for (Object each : report.getJsonArray("clients", new JsonArray())) {
            JsonObject client = (JsonObject) each;
            if (states.put(client.getString("instance"), client.getString("state")) != null) {
                wrong.add(client.getString("instance") + " is listed twice: " + report);
            }
        }
        return states;
    }

    private void lookAtPage(List<String> wrong) throws Exception {
        ClientsPage.Shown shown = page.look(server.httpUrl());
        Collection<String> states = shown.states().values();
        long applied = states.stream().filter("applied"::equals).count();
        String sentence = applied + " of " + states.size() + (states.size() == 1 ? " instance" : " instances")
                + " applied the change";
        if (!shown.sentence().equals(sentence)) {
            wrong.add("the page says " + shown);
        }
        look("the page", shown.states(), KEYS, wrong);
    }

    /** Each application's own metrics count what it does not use. */
    private void lookAtMetrics(List<String> wrong) throws Exception {
        for (RunningInstance one : running.values()) {
            Map<String, String> uses = one.usesNow();
            String counts = ReportingApplication.UNUSED.stream()
                    .map(why -> KEYS.stream()
                            .filter(key -> truth(one, uses, key).equals(why))
                            .count())
                    .map(String::valueOf)
                    .collect(Collectors.joining(","));
            if (!one.isFrozen() && !counts.equals(uses.get("unused"))) {
                wrong.add("metrics of " + one.name + " count " + uses.get("unused") + " of "
                        + ReportingApplication.UNUSED + ", but: " + counts);
            }
        }
    }

    private void look(String where, Map<String, String> states, Collection<String> keys, List<String> wrong)
            throws Exception {
        Map<String, String> said = new TreeMap<>(states);
        for (RunningInstance one : running.values()) {
            String truth = truth(one, one.usesNow(), keys);
            String state = said.remove(one.name);
            if ("applied".equals(state) && !truth.equals("applied")) {
                throw new AssertionError(where + " says that " + one.name + " has " + keys + ", but: " + truth + "\n"
                        + states + "\n" + story());
            }
            boolean silent = one.isFrozen() && ("pending".equals(state) || "offline".equals(state));
            if (!truth.equals(state) && !silent) {
                wrong.add(where + " says of " + one.name + " " + state + ", but: " + truth + " of " + keys);
            }
        }
        killed.keySet().forEach(name -> {
            if (!"offline".equals(said.remove(name))) {
                wrong.add(where + " misses " + name + ", which was killed");
            }
        });
        if (!said.isEmpty()) {
            wrong.add(where + " lists " + said);
        }
    }
}

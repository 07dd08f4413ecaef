package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.AgedState;
import io.latchkey.server.http.OpenApiResponses;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** One cluster and its reference model, to which a sequence of steps is applied. */
final class Run implements AutoCloseable {
    /** Above this, an ordinary write may no longer fit. */
    private static final double TIGHT_PERCENT = 97;

    /** Reads that use POST to send a body. Like all reads, they may be stale on the follower. */
    private static final Pattern QUERIES =
            Pattern.compile("/(values|property-changes|subscriptions|split|join|listener)(\\?|$)");

    final ModelServer server;
    final WebhookInbox webhook = new WebhookInbox();
    final Values values = new Values();
    final Disclosures disclosures = new Disclosures(this);
    final Endings endings = new Endings(this);
    final Verifier verifier = new Verifier(this);

    final Map<Actor, Account> accounts = new EnumMap<>(Actor.class);
    final List<Namespace> namespaces = new ArrayList<>(List.of(
            new Namespace("shop", List.of("limits.json", "pool.max", "db/tuning.json", "db/jdbc-url")),
            new Namespace("bank", List.of("rates.json", "fee.flat", "db/ledger.json"))));

    /** The draft that each actor last read, by actor and key. People remember it whatever happens to the server. */
    final Map<List<Object>, Namespace.Draft> seenDrafts = new HashMap<>();

    /** Each actor with the draft IDs of every review request, as it was when the actor read one of its drafts. */
    final Set<List<Object>> seenRequests = new HashSet<>();

    /** The requests so far, with their outcomes. */
    final List<String> trace = new ArrayList<>();

    /** The reads and the successful writes, as a method and a path, or as the name of a client port operation. */
    final Set<String> covered = new HashSet<>();

    EnvironmentOperations.SavedState backup;

    private boolean writesToFollower;
    private boolean hasWrittenToFollower;
    private int lastId;
    private double percentUsed;

    /** One operation with the seed of its arguments. Removing a step leaves the others meaningful. */
    record Step(Operation operation, long seed) {}

    Run() {
        this(null);
    }

    /** @param aged the initial state, or null for a new cluster */
    Run(AgedState aged) {
        server = new ModelServer(aged);
    }

    /** Creates the users, the webhook and the namespaces. */
    void prepare() {
        AccessOperations.createAccounts(this);
        JsonObject hook = new JsonObject()
                .put("name", "model")
                .put("url", webhook.url())
                .put("events", new JsonArray().add("release.published").add("release.rolled_back"));
        assertThat(inspect("POST", "/api/v1/webhooks", hook).isSuccess()).isTrue();
        for (Namespace namespace : namespaces) {
            namespace.exists = inspect("PUT", namespace.path(), null).isSuccess();
        }
        server.clock.advance(1_000);
        trace.clear();
    }

    /** @throws Violation if the server violates an invariant */
    void apply(Step step) {
        writesToFollower = step.seed() % 3 == 0;
        trace.add(step.operation().name() + (writesToFollower ? ", through the lagging follower:" : ":"));
        step.operation().action().accept(this, new Random(step.seed()));
        verify();
    }

    /** Returns whether the next write reaches a follower that may not have applied the first user. */
    boolean writesToFollowerWithoutUsers() {
        return writesToFollower && !hasWrittenToFollower;
    }

    /** Compares the server's state with the model. */
    void verify() {
        DataTree tree = server.tree();
        percentUsed = server.percentUsed(tree);
        endings.verify();
        verifier.verify(tree);
    }

    int nextId() {
        return ++lastId;
    }

    double percentUsed() {
        return percentUsed;
    }

    boolean isTight(Namespace namespace) {
        return percentUsed >= TIGHT_PERCENT || namespace.policy().limited();
    }

    static <T> T pick(Random random, Collection<T> all) {
        return new ArrayList<>(all).get(random.nextInt(all.size()));
    }

    /** Picks one of the numbers, or occasionally one that does not exist. */
    static int pickNumber(Random random, Collection<Integer> numbers) {
        return numbers.isEmpty() || random.nextInt(20) == 0 ? 99_999 : pick(random, numbers);
    }

    /** Starts a request by a random actor in a random namespace. */
    Attempt attempt(Random random) {
        Namespace namespace = namespaces.get(random.nextInt(3) / 2);
        return new Attempt(this, pick(random, List.of(Actor.values())), namespace);
    }

    /** Returns new values for one or two keys. Some are deletions, and some equal the live value. */
    Map<String, String> changes(Random random, Namespace namespace) {
        Map<String, String> changes = new TreeMap<>();
        for (int i = random.nextInt(3) / 2; i >= 0; i--) {
            String key = pick(random, namespace.keys);
            int draw = random.nextInt(12);
            String value = values.next(random, namespace, key);
            changes.put(
                    key, namespace.value(key) == null || draw > 1 ? value : draw == 0 ? null : namespace.value(key));
        }
        return changes;
    }

    static JsonObject body(Map<String, String> changes) {
        JsonArray listed = new JsonArray();
        changes.forEach((key, value) -> listed.add(
                value == null
                        ? new JsonObject().put("key", key).put("delete", true)
                        : new JsonObject().put("key", key).put("value", value)));
        return new JsonObject().put("changes", listed);
    }

    static String encode(Object parameter) {
        return URLEncoder.encode(parameter.toString(), StandardCharsets.UTF_8);
    }

    /** Sends the request of an operation, and checks what the response discloses. */
    Response send(Actor actor, String method, String path, String headers, String body) {
        Response response = exchange(
                method, path, "Authorization: Bearer " + accounts.get(actor).token() + "\r\n" + headers, body);
        String condition = headers.replaceFirst("Content-Type: .*\r\n", "").replace("\r\n", " ");
        trace.add("    " + actor.userName() + " " + method + " " + path + " " + condition + body + " -> "
                + response.status());
        disclosures.check(actor, path + body, response.text());
        return response;
    }

    /** Sends a request with the admin key, outside the model. */
    Response inspect(String method, String path, JsonObject body) {
        return exchange(
                method,
                path,
                "Authorization: Bearer " + ModelServer.ADMIN_KEY + "\r\nContent-Type: application/json\r\n",
                body == null ? "" : body.encode());
    }

    Response inspect(String path) {
        return inspect("GET", path, null);
    }

    Response exchange(String method, String path, String headers, String body) {
        boolean lags = writesToFollower
                && !method.equals("GET")
                && !QUERIES.matcher(path).find();
        Response response = lags
                ? server.sendToFollower(method, path, headers, body)
                : server.http().send(method, path, headers, body);
        hasWrittenToFollower |= lags;
        OpenApiResponses.check(method, path, response.status(), response.contentType(), response.text());
        if (response.isSuccess() || method.equals("GET")) {
            int query = path.indexOf('?');
            covered.add(method + " " + (query < 0 ? path : path.substring(0, query)));
        }
        return response;
    }

    @Override
    public void close() {
        try (webhook) {
            server.close();
        }
    }
}

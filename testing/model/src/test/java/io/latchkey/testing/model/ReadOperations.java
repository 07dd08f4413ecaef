package io.latchkey.testing.model;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.GetDataRequest;

/** Reads through every protocol. {@link Disclosures} checks all responses; those with current values are also compared. */
final class ReadOperations {
    static final List<Operation> ALL = List.of(
            new Operation("get", 20, ReadOperations::get),
            new Operation("get several", 6, ReadOperations::getSeveral),
            new Operation("subscribe", 20, ReadOperations::subscribe),
            new Operation("client port read", 6, ReadOperations::clientPort),
            new Operation("adapter read", 14, ReadOperations::adapter),
            new Operation("browse", 70, ReadOperations::browse));

    /** NS, KEY, RELEASE, GRAY, ROLLOUT and ZXID are replaced by random arguments. */
    private static final List<String> PAGES = Stream.concat(
                    Stream.of(
                                    "/keys",
                                    "/deleted",
                                    "/changes?after=ZXID",
                                    "/delivery",
                                    "/delivery?key=KEY",
                                    "/clients",
                                    "/keys/KEY?at=RELEASE",
                                    "/history/KEY",
                                    "/history/KEY?version=1",
                                    "/history?key=KEY",
                                    "/values",
                                    "/values?at=RELEASE",
                                    "/settings",
                                    "/formats",
                                    "/releases?limit=5",
                                    "/releases/RELEASE",
                                    "/gray",
                                    "/gray/GRAY",
                                    "/rollouts",
                                    "/rollouts/ROLLOUT",
                                    "/rollouts/ROLLOUT",
                                    "/drafts")
                            .map(page -> "/api/v1/namespaces/NS" + page),
                    Stream.of(
                            "/api/v1/namespaces",
                            "/api/v1/attention",
                            "/api/v1/attention?namespace=NS",
                            "/api/v1/instances",
                            "/api/v1/search?q=mark",
                            "/api/v1/tree?path=/config/NS/KEY",
                            "/api/v1/tree?path=/config/NS",
                            "/api/v1/search?q=about",
                            "/api/v1/tree?path=/latchkey/descriptions/NS",
                            "/api/v1/tree?path=/latchkey/gray/NS/GRAY/0",
                            "/api/v1/tree?path=/latchkey/rollouts/NS/ROLLOUT/0",
                            "/api/v1/tree?path=/latchkey/rollouts/NS/ROLLOUT",
                            "/api/v1/tree?path=/latchkey/releases/NS/RELEASE",
                            "/api/v1/access/audit?limit=20",
                            "/api/v1/cluster",
                            "/api/v1/cluster/timeline",
                            "/api/v1/memory",
                            "/nacos/v1/cs/configs?search=blur&dataId=&group=&pageNo=1&pageSize=10&tenant=NS",
                            "/nacos/v1/cs/history/configs?tenant=NS",
                            "/nacos/v2/cs/history/configs?namespaceId=NS",
                            "/nacos/v2/cs/config/searchDetail?search=blur&dataId=&group=&pageNo=1&pageSize=10&tenant=NS",
                            "/nacos/v1/cs/configs?show=all&NACOS",
                            "/nacos/v1/cs/history?search=accurate&NACOS",
                            "/nacos/v1/cs/history?nid=1&NACOS",
                            "/nacos/v1/cs/history/previous?id=1&NACOS",
                            "/nacos/v2/cs/history/list?NACOS",
                            "/nacos/v2/cs/history?nid=1&NACOS",
                            "/nacos/v2/cs/history/previous?id=1&NACOS",
                            "/apollo/configs/NS/default/application",
                            "/apollo/configfiles/json/NS/default/application",
                            "/apollo/configfiles/published/NS/default/application",
                            "/apollo/configfiles/raw/NS/default/application",
                            "/apollo/configfiles/NS/default/application",
                            "/spring/NS/default",
                            "/spring/NS/default/main"))
            .toList();

    private ReadOperations() {}

    private static Attempt reads(Attempt attempt, String key) {
        return attempt.readsOnly().rejectIf(!attempt.account.canRead(attempt.namespace, key), Rejection.FORBIDDEN);
    }

    private static void get(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        String key = Run.pick(random, attempt.namespace.keys);
        String value = attempt.namespace.value(key);
        if (reads(attempt, key)
                .rejectIf(value == null, Rejection.NOT_FOUND)
                .send("GET", KeyOperations.keyPath(random, attempt.namespace, "keys", key))) {
            Invariant.OUTCOMES.checkEquals(value, attempt.response().json().getString("value"), "the value");
        }
        if (value != null && random.nextInt(3) == 0 && !run.isTight(attempt.namespace)) {
            AclOperations.readProtected(run, attempt.actor, attempt.namespace, key);
        }
    }

    private static void getSeveral(Run run, Random random) {
        Attempt attempt = run.attempt(random).readsOnly();
        Namespace namespace = attempt.namespace;
        List<String> keys = List.of(Run.pick(random, namespace.keys), Run.pick(random, namespace.keys));
        boolean readsAny = namespace.keys.stream().anyMatch(key -> attempt.account.canRead(namespace, key));
        if (attempt.mayRejectIf(!readsAny, Rejection.FORBIDDEN)
                .mayRejectIf(!namespace.exists, Rejection.NOT_FOUND)
                .send("POST", namespace.path() + "/values", new JsonObject().put("keys", new JsonArray(keys)))) {
            Map<String, String> expected = new TreeMap<>(namespace.values());
            expected.keySet().removeIf(key -> !keys.contains(key) || !attempt.account.canRead(namespace, key));
            Map<String, String> actual = new TreeMap<>();
            attempt.response()
                    .list("entries")
                    .forEach(entry -> actual.put(entry.getString("key"), entry.getString("value")));
            Invariant.OUTCOMES.checkEquals(expected, actual, "the values");
        }
        checkVerdict(new Attempt(run, attempt.actor, namespace).readsOnly(), keys.getFirst());
        checkParts(new Attempt(run, attempt.actor, namespace).readsOnly(), keys.getFirst());
        checkPlan(new Attempt(run, attempt.actor, namespace).readsOnly().mayRejectIf(!readsAny, Rejection.FORBIDDEN));
    }

    private static void checkParts(Attempt attempt, String key) {
        JsonObject body = JsonObject.of("changes", JsonArray.of(JsonObject.of("key", key, "bytes", 1)));
        if (attempt.mayRejectIf(!attempt.account.canWrite(attempt.namespace, key), Rejection.FORBIDDEN)
                .send("POST", attempt.namespace.path() + "/plan/parts", body)) {
            Invariant.OUTCOMES.checkEquals(
                    JsonArray.of(1), attempt.response().json().getJsonArray("counts"), "the parts");
        }
    }

    /** A plan that prunes everything deletes exactly the readable keys. */
    private static void checkPlan(Attempt attempt) {
        Namespace namespace = attempt.namespace;
        if (attempt.send("POST", namespace.path() + "/plan", JsonObject.of("prefix", "", "prune", true))) {
            Map<String, String> expected = new TreeMap<>(namespace.values());
            expected.keySet().removeIf(key -> !attempt.account.canRead(namespace, key));
            Map<String, String> actual = new TreeMap<>();
            attempt.response()
                    .list("steps")
                    .forEach(step -> actual.put(
                            step.getString("key"), step.getJsonObject("current").getString("value")));
            Invariant.OUTCOMES.checkEquals(expected, actual, "the plan");
        }
    }

    /** No instance outlives its operation, so no change is in effect. */
    private static void checkVerdict(Attempt attempt, String key) {
        Namespace namespace = attempt.namespace;
        if (attempt.rejectIf(!attempt.account.canRead(namespace, key), Rejection.FORBIDDEN)
                .mayRejectIf(namespace.value(key) == null, Rejection.NOT_FOUND)
                .send("POST", namespace.path() + "/delivery", JsonObject.of("keys", JsonArray.of(key)))) {
            String verdict = attempt.response().json().getString("verdict");
            Invariant.OUTCOMES.check(
                    verdict.equals("no-instances") || verdict.equals("pending"),
                    () -> "the verdict without instances is " + verdict);
        }
    }

    private static void subscribe(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        Map<String, String> labels = Run.pick(random, Audience.BY_LABELS).labels;
        Instance instance = new Instance(run, attempt.actor, namespace, labels);
        if (instance.poll()) {
            Map<String, String> expected = namespace.deliveredTo(labels);
            expected.keySet().removeIf(key -> !attempt.account.canRead(namespace, key));
            Invariant.OUTCOMES.checkEquals(expected, instance.values(), "the values of an instance with " + labels);
        }
        instance.close();
    }

    private static void clientPort(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        String key = Run.pick(random, attempt.namespace.keys);
        String value = attempt.namespace.value(key);
        ErrorCode error = RawWriteOperations.inSession(attempt, session -> {
            ClientPortSession.Reply reply =
                    session.call(OpCode.GET_DATA, new GetDataRequest(attempt.namespace.znode(key), false));
            if (reply.error() == ErrorCode.OK) {
                String read = new String(reply.body().readBuffer("data"), StandardCharsets.UTF_8);
                run.disclosures.check(attempt.actor, key, read);
                Invariant.OUTCOMES.checkEquals(value, read, "the data of the znode");
                run.covered.add(OpCode.GET_DATA.name());
            }
            return reply.error();
        });
        run.trace.add("    " + attempt.actor.userName() + " GET_DATA " + attempt.namespace.znode(key) + " -> " + error);
        reads(attempt, key)
                .rejectIf(value == null, Rejection.NOT_FOUND)
                .settle(error == ErrorCode.OK, reason -> true, error);
    }

    private static void adapter(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        // The client has no labels and does not listen for changes, so no gray release or rollout reaches it.
        String value = namespace.value(key);
        boolean uncertain = !namespace.exists;
        reads(attempt, key)
                .rejectIf(value == null && !uncertain, Rejection.NOT_FOUND)
                .mayRejectIf(uncertain, Rejection.NOT_FOUND);
        String path = random.nextInt(3) == 0
                ? "/spring/" + namespace.name + "/default/main/" + key
                : RawWriteOperations.nacosPath(random, "configs", "config", namespace, key);
        if (attempt.sendForeign("GET", path, "", "") && !uncertain) {
            Invariant.OUTCOMES.checkEquals(
                    Values.markers(value), Values.markers(attempt.response().text()), "the value");
        }
    }

    private static void browse(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        String nacos =
                RawWriteOperations.nacosPath(random, "", "", namespace, key).replaceFirst(".*?&", "");
        String path = Run.pick(random, PAGES)
                .replace("NACOS", "tenant=NS&namespaceId=NS&" + nacos)
                .replace("NS", namespace.name)
                .replace("KEY", key)
                .replace("RELEASE", Integer.toString(Math.max(1, namespace.releases.size() - random.nextInt(5))))
                .replace("GRAY", Integer.toString(Run.pickNumber(random, namespace.grays.keySet())))
                .replace(
                        "ROLLOUT",
                        Integer.toString(
                                namespace.retained != 0 && random.nextBoolean()
                                        ? namespace.retained
                                        : Run.pickNumber(random, namespace.rollouts.keySet())))
                .replace("ZXID", Long.toString(run.server.tree().zxid() - random.nextInt(5)));
        Response response = run.send(attempt.actor, "GET", path, "", "");
        Invariant.OUTCOMES.check(response.status() < 500, () -> "a read failed with " + response);
        Invariant.REVOKED.check(
                attempt.account.valid() || !response.isSuccess(), () -> "a revoked credential was accepted");
    }
}

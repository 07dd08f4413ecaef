package io.latchkey.testing.model;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;

/** Changes keys through the client port, the znode endpoints and the Nacos adapter. */
final class RawWriteOperations {
    static final List<Operation> ALL = List.of(
            new Operation("client port write", 20, RawWriteOperations::clientPort),
            new Operation("znode write", 12, RawWriteOperations::znode),
            new Operation("znode copy", 12, RawWriteOperations::copy),
            new Operation("Nacos write", 20, RawWriteOperations::nacos));

    private RawWriteOperations() {}

    /** Unlike the HTTP API, these requests do not create missing parents. */
    private static Attempt creates(Attempt attempt, String key) {
        Namespace namespace = attempt.namespace;
        return attempt.rejectIf(!namespace.exists, Rejection.NOT_FOUND)
                .mayRejectIf(namespace.value(key) == null && key.contains("/"), Rejection.NOT_FOUND);
    }

    private static Map<String, String> change(Run run, Random random, Namespace namespace, String key) {
        boolean deletes = random.nextInt(5) == 0 && namespace.value(key) != null;
        return Collections.singletonMap(key, deletes ? null : run.values.next(random, namespace, key));
    }

    static Origin clientPortOrigin(Namespace namespace) {
        // Only a schema and the level "everywhere" apply to the client port.
        boolean validated =
                namespace.policy().hasSchema() || namespace.policy().check().equals("everywhere");
        return new Origin("", Set.of(), Set.of(), false, false, false, validated ? null : "warn");
    }

    private static void clientPort(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        Map<String, String> changes = change(run, random, namespace, key);
        creates(attempt, key).delivers(changes, clientPortOrigin(namespace));
        String path = namespace.znode(key);
        byte[] data = changes.get(key) == null ? null : changes.get(key).getBytes(StandardCharsets.UTF_8);
        Op op = data == null
                ? Op.delete(path, -1)
                : namespace.value(key) == null
                        ? Op.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                        : Op.setData(path, data, -1);
        OpCode code = random.nextInt(4) == 0
                ? OpCode.MULTI
                : data == null ? OpCode.DELETE : namespace.value(key) == null ? OpCode.CREATE : OpCode.SET_DATA;
        ErrorCode error = inSession(attempt, session -> {
            if (code != OpCode.MULTI) {
                return session.call(code, op.toRequestRecord()).error();
            }
            ClientPortSession.Reply reply = session.call(code, new MultiOperationRecord(List.of(op)));
            boolean failed = reply.error() != ErrorCode.OK || reply.body().readInt("type") == ZooDefs.OpCode.error;
            return failed ? ErrorCode.RUNTIME_INCONSISTENCY : ErrorCode.OK;
        });
        run.trace.add("    " + attempt.actor.userName() + " " + code + " " + changes + " in " + namespace.name + " -> "
                + error);
        if (attempt.settle(error == ErrorCode.OK, reason -> true, error)) {
            run.covered.add(code.name());
            namespace.publish(changes, attempt.origin(), false);
        }
    }

    interface SessionTask {
        ErrorCode run(ClientPortSession session) throws IOException;
    }

    static ErrorCode inSession(Attempt attempt, SessionTask task) {
        try (ClientPortSession session = new ClientPortSession(attempt.run.server.clientPort())) {
            if (!session.authenticate(attempt.account.token())) {
                return ErrorCode.AUTH_FAILED;
            }
            ErrorCode error = task.run(session);
            session.closeSession();
            return error;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void znode(Run run, Random random) {
        Attempt attempt = run.attempt(random).maySetCheck(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        Map<String, String> changes = change(run, random, namespace, key);
        String path = "/api/v1/tree?path=" + namespace.znode(key);
        if (changes.get(key) != null && namespace.value(key) != null) {
            path += "&version=" + run.inspect(path).json().getJsonObject("stat").getInteger("version");
        }
        creates(attempt, key).delivers(changes, attempt.origin());
        if (attempt.sendForeign(
                changes.get(key) == null ? "DELETE" : "PUT",
                path,
                "",
                Objects.requireNonNullElse(changes.get(key), ""))) {
            namespace.publish(changes, attempt.origin(), false);
        }
    }

    private static void copy(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        Namespace source = Run.pick(random, run.namespaces);
        String from = Run.pick(
                random,
                source.values().isEmpty() || random.nextInt(5) == 0
                        ? source.keys
                        : source.values().keySet());
        List<String> absent = namespace.keys.stream()
                .filter(key -> namespace.value(key) == null)
                .toList();
        String to = Run.pick(random, absent.isEmpty() ? namespace.keys : absent);
        Map<String, String> changes = Collections.singletonMap(to, source.value(from));
        creates(attempt, to)
                .delivers(changes, attempt.origin())
                .rejectIf(!attempt.account.canRead(source, from), Rejection.FORBIDDEN)
                .rejectIf(source.value(from) == null || absent.isEmpty(), Rejection.CONFLICT);
        JsonObject body = new JsonObject().put("from", source.znode(from)).put("to", namespace.znode(to));
        if (attempt.sendForeign("POST", "/api/v1/tree/copy", "Content-Type: application/json\r\n", body.encode())) {
            run.values.share(source.value(from), namespace, to);
            run.disclosures.recordRead(attempt.account, source.name + "/" + from);
            namespace.publish(changes, attempt.origin(), false);
        }
    }

    /** Returns the path and parameters of a key in one of the two versions of the Nacos API. */
    static String nacosPath(Random random, String v1, String v2, Namespace namespace, String key) {
        int slash = key.indexOf('/');
        return (random.nextBoolean() ? "/nacos/v1/cs/" + v1 + "?tenant=" : "/nacos/v2/cs/" + v2 + "?namespaceId=")
                + namespace.name + "&group=" + (slash < 0 ? "DEFAULT_GROUP" : key.substring(0, slash)) + "&dataId="
                + key.substring(slash + 1);
    }

    private static void nacos(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        Map<String, String> changes = random.nextBoolean() && namespace.value(key) != null
                ? Collections.singletonMap(key, null) // Coverage requires a successful deletion in each API version.
                : change(run, random, namespace, key);
        String value = changes.get(key);
        Namespace.Policy before = namespace.settings;
        boolean declares = value != null && random.nextInt(4) == 0;
        if (declares && !key.endsWith(".json")) {
            Namespace.Policy policy = namespace.policy();
            Set<String> json = new TreeSet<>(policy.declaredJson());
            json.add(key);
            namespace.settings = policy.withFormats(policy.check(), policy.maximum(), json);
        }
        attempt.delivers(changes, attempt.origin());
        // An adapter syncs after it has admitted a request, and enabling authentication ends the requests in progress.
        attempt.mayRejectIf(run.writesToFollowerWithoutUsers(), Rejection.UNAUTHENTICATED);
        String form = value == null ? "" : "content=" + Run.encode(value) + (declares ? "&type=json" : "");
        if (attempt.sendForeign(
                value == null ? "DELETE" : "POST",
                nacosPath(random, "configs", "config", namespace, key),
                "Content-Type: application/x-www-form-urlencoded\r\n",
                form)) {
            namespace.publish(changes, attempt.origin(), false);
        } else {
            namespace.settings = before;
        }
    }
}

package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/** Creates and deletes one object of each kind, as an administrator. */
record Lifecycles(Run run) {
    private static final String PASSWORD = "a long lifecycle password";

    /** @param body JSON with single quotes, or null */
    Response send(String method, String path, String body) {
        Response response = run.send(
                Actor.ANN,
                method,
                "/api/v1" + path,
                "Content-Type: application/json\r\n",
                body == null ? "" : body.replace('\'', '"'));
        assertThat(response.isSuccess())
                .as("%s %s: %s", method, path, response.text())
                .isTrue();
        return response;
    }

    ClientOptions clientOptions() {
        return ClientOptions.builder("127.0.0.1:" + run.server.clientPort())
                .token(run.accounts.get(Actor.ANN).token())
                .build();
    }

    /** Uses every kind of content of a namespace, and leaves it without keys. */
    void configuration(String namespace, String name) {
        String at = "/namespaces/" + namespace;
        String key = name + "/db/url";
        String changes = "'changes': [{'key': '" + key + "', 'value': '2'}]";
        send("POST", at + "/releases", "{" + changes.replace("'2'", "'1'") + "}");
        int gray = send("POST", at + "/gray", "{'percent': 10, " + changes + "}")
                .json()
                .getInteger("number");
        send("DELETE", at + "/gray/" + gray, null);
        Instant later = Instant.ofEpochMilli(run.server.clock.wallMs()).plusSeconds(3_600);
        int rollout = send("POST", at + "/rollouts", "{'at': '" + later + "', " + changes + "}")
                .json()
                .getInteger("number");
        send("POST", at + "/rollouts/" + rollout + "/abort", "{}");
        send("POST", at + "/drafts", "{" + changes + "}");
        send("DELETE", at + "/drafts/" + key, null);
        send("DELETE", at + "/keys/" + key, null);
    }

    /** Ends with the cleanup that the configuration guide recommends. */
    void previewNamespace(String name) {
        String at = "/namespaces/" + name;
        configuration(name, "app");
        send("PUT", at + "/settings", "{'revisionDays': 2}");
        try (ConfigClient client = ModelServer.await(ConfigClient.connectAsync(clientOptions()))) {
            ModelServer.await(client.publish(name + "/jobs/1/limit", "1"));
            send("POST", at + "/descriptions", "{'changes': [{'key': 'jobs/1/limit', 'description': 'A limit'}]}");
            ModelServer.await(client.remove(name + "/jobs/1/limit"));
        }
        assertThat(run.server.tree().node("/config/" + name).childNames())
                .as("prefixes")
                .isEmpty();
        send("POST", at + "/drafts", "{'changes': [{'key': 'abandoned', 'value': '1'}]}");
        send("DELETE", at + "?withSettings=true", null);
        send("POST", "/memory/free", "{'namespace': '" + name + "'}");
    }

    void access(String name) {
        send("PUT", "/access/roles/" + name, "{'rules': ['lock lock:']}");
        send("PUT", "/access/users/" + name, "{'password': '" + PASSWORD + "', 'roles': ['" + name + "']}");
        send("POST", "/access/sign-in", "{'user': '" + name + "', 'password': '" + PASSWORD + "'}");
        String token = send("POST", "/access/tokens", "{'name': 'job', 'roles': ['" + name + "']}")
                .json()
                .getString("id");
        send("POST", "/access/tokens/" + token + "/rotate", "{}");
        send("DELETE", "/access/tokens/" + token, null);
        send("DELETE", "/access/users/" + name, null);
        send("DELETE", "/access/roles/" + name, null);
    }

    void webhook(String name) {
        send("POST", "/webhooks", "{'name': '" + name + "', 'url': '" + run.webhook.url() + "'}");
        send("POST", "/webhooks/" + name + "/test", "{}");
        send("DELETE", "/webhooks/" + name, null);
    }

    void recipes(String name) throws Exception {
        String lease = send("POST", "/leases", "{'ttlMs': 40000}").json().getString("lease");
        send("POST", "/locks/acquire/" + name + "/http", "{'lease': '" + lease + "'}");
        send("POST", "/elections/campaign/" + name + "/http", "{'lease': '" + lease + "'}");
        send("DELETE", "/leases/" + lease, null);
        try (LockClient client = LockClient.connect(clientOptions())) {
            String nested = name + "/job";
            client.lock(nested).acquire().close();
            client.readWriteLock(nested).readLock().acquire().close();
            client.semaphore(name + "/pool", 2).acquire().close();
            client.counter(nested).increment();
            client.counter(nested).delete();
            client.latch(nested).trySetCount(1);
            client.latch(nested).delete();
            client.barrier(nested).set();
            client.barrier(nested).remove();
            client.group(nested).join(new byte[1]).close();
        }
        run.server.awaitTree("the sessions are closed", tree -> tree.sessions().isEmpty());
    }

    void forcedRelease(String name) {
        String lease = send("POST", "/leases", "{'ttlMs': 40000}").json().getString("lease");
        JsonObject hold = send("POST", "/locks/acquire/" + name, "{'lease': '" + lease + "'}")
                .json();
        JsonObject order = JsonObject.of("reason", "it hangs");
        Set.of("path", "entry", "token").forEach(field -> order.put(field, hold.getValue(field)));
        send("POST", "/locks/forced-releases", order.encode());
        send("DELETE", "/leases/" + lease, null);
    }

    /** Returns all paths, except for the used containers, which the leader deletes once they are empty. */
    Set<String> storedPaths() {
        run.webhook.drain(run.server);
        Set<String> paths = new HashSet<>();
        collect(ZPath.ROOT, run.server.tree().node(ZPath.ROOT), paths);
        // A server stores this znode on a timer.
        paths.remove(AccessStore.ROOT + "/uses");
        return paths;
    }

    private static void collect(String path, ZNode node, Set<String> paths) {
        if (node.kind() != NodeKind.CONTAINER || node.createCount() == 0) {
            paths.add(path);
        }
        node.childNames().forEach(name -> collect(ZPath.child(path, name), node.child(name), paths));
    }

    void all(String name) throws Exception {
        previewNamespace(name);
        access(name);
        webhook(name);
        recipes(name);
    }
}

package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.backup.BackupRestore;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users and tokens that an earlier release stored. */
@Tag("e2e")
class UsersAndUpgradesTest {
    private static final String PASSWORD = "correct horse";
    private static final String TOKEN = "lk_k734j3zu_3IwkeebdLZrmT3wch4D0jIse-YZS8cXe4M26efbbN2IBtUK6n";
    private static final String REVOKED = "lk_etlvqfdi_NCQwZE9diBreDyYrbji7wS_IMrWsgBRm5rmtQuwOvwsc0o-Hg";

    @TempDir
    Path dir;

    /**
     * The backup is from an earlier release. It contains the administrator {@code ann}, the user {@code ben}, who may
     * acquire the locks under {@code orders/}, and two tokens, one of them revoked. Unauthenticated clients have no
     * permissions.
     *
     * @param withoutTokens whether the restore drops all tokens
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("access-07")
    @Tag("access-09")
    void credentials_and_permissions_from_an_earlier_release_are_preserved(boolean withoutTokens) throws Exception {
        Path backup =
                Path.of(Objects.requireNonNull(getClass().getResource("/users-without-rules-for-elections.backup"))
                        .toURI());
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id : List.of(1, 2, 3)) {
                new BackupRestore(line -> {})
                        .run(backup, data(id), data(id), new BackupRestore.Options(null, false, withoutTokens));
                nodes.start(id, data(id), Map.of());
            }
            for (int id : List.of(1, 2, 3)) {
                EmbeddedNodes.until(
                        "server " + id + " is serving",
                        () -> nodes.http(id, "GET", "/readyz").statusCode() == 200);
                expectUsers(nodes, id, withoutTokens ? 401 : 200);
            }
        }
    }

    private static void expectUsers(EmbeddedNodes nodes, int id, int forToken) throws Exception {
        String ann = basic("ann");
        assertThat(List.of(
                        status(nodes, id, "access/users", ann),
                        status(nodes, id, "access/users", basic("ben")),
                        status(nodes, id, "locks", basic("ben")),
                        status(nodes, id, "namespaces", "Bearer " + TOKEN),
                        status(nodes, id, "namespaces", "Bearer " + REVOKED),
                        status(nodes, id, "namespaces", "Basic YW5uOndyb25n"))) // ann:wrong
                .containsExactly(200, 403, 200, forToken, 401, 401);
        assertThat(get(nodes, id, "access/explain?who=ben&verb=lock&target=orders/17", ann)
                        .body())
                .contains("\"allowed\":true", "locker", "lock lock:orders");
        try (ZooKeeper client = nodes.connect(id)) {
            assertThatThrownBy(() -> client.getChildren("/config/orders", false))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            client.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            assertThat(client.getChildren("/config/orders", false)).containsExactly("a");
        }
    }

    private static String basic(String name) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }

    private static int status(EmbeddedNodes nodes, int id, String path, String authorization) {
        return get(nodes, id, path, authorization).statusCode();
    }

    private static HttpResponse<String> get(EmbeddedNodes nodes, int id, String path, String authorization) {
        return EmbeddedNodes.send(
                id,
                nodes.request(id, "/api/v1/" + path).header("Authorization", authorization),
                BodyHandlers.ofString());
    }

    private Path data(int id) {
        return dir.resolve("node-" + id);
    }
}

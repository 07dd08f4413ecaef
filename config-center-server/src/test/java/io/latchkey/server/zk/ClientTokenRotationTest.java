package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.internal.session.RequestedFeatures;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.protocol.AccessToken;
import io.latchkey.server.ThreeServerTestBase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java client with a token file or supplier. */
@Tag("e2e")
class ClientTokenRotationTest extends ThreeServerTestBase {
    private ClientOptions.Builder options() {
        return ClientOptions.builder("127.0.0.1:" + clientPort(2)).sessionTimeout(Duration.ofSeconds(30));
    }

    private static String path(JsonObject token) {
        return ACCESS + "tokens/" + token.getString("id");
    }

    private String rotate(JsonObject token, String body) {
        return json(send(1, "POST", path(token) + "/rotate", body, "Authorization", ADMIN_KEY_HEADER))
                .getString("token");
    }

    private boolean hasMoved(JsonObject token) {
        return json(get(1, ACCESS + "tokens", ADMIN_KEY_HEADER)).getJsonArray("tokens").stream()
                .map(JsonObject.class::cast)
                .filter(each -> each.getString("id").equals(token.getString("id")))
                .allMatch(each -> each.getJsonObject("overlap").getInteger("sessions") == 0);
    }

    private static String wrongSecret(JsonObject token) {
        return AccessToken.of(token.getString("id"), "x".repeat(43)).text();
    }

    /** Replaces {@code token} as the kubelet does. */
    private static void mount(Path volume, String text) throws IOException {
        Path version = Files.createTempDirectory(volume, "..version");
        Files.writeString(version.resolve("token"), text);
        Path link = Files.createSymbolicLink(volume.resolve("..data_tmp"), version);
        Files.move(link, volume.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void holder_waiter_and_leader_survive_each_kind_of_replacement(@TempDir Path volume) throws Exception {
        JsonObject token = token("holding", "lock shop/", "lock election:jobs");
        mount(volume, token.getString("token"));
        Path file = Files.createSymbolicLink(volume.resolve("token"), Path.of("..data/token"));
        Map<String, String> variables = Map.of("LATCHKEY_TOKEN_FILE", file.toString());
        try (LockClient holder = LockClient.connect(options().tokenFile(file).build());
                LockClient waiter =
                        LockClient.connect(options().environment(variables).build())) {
            LockLease lease = holder.lock("shop/a").acquire();
            Leadership term =
                    holder.election("jobs").campaign().toCompletableFuture().get();
            CompletableFuture<LockLease> waiting = waiter.lock("shop/a")
                    .acquireAsync(AcquireOptions.waitForever())
                    .toCompletableFuture();

            for (String kind : List.of("symlink", "in place", "rename")) {
                String next = rotate(token, "{}");
                switch (kind) {
                    case "symlink" -> mount(volume, next);
                    case "in place" -> Files.writeString(file, next);
                    default ->
                        Files.move(
                                Files.writeString(volume.resolve("new"), next), file, StandardCopyOption.ATOMIC_MOVE);
                }
                until("both sessions have moved: " + kind, () -> {
                    holder.lock("shop/b").acquire().close();
                    return hasMoved(token);
                });
                assertThat(status(2, "DELETE", path(token) + "/overlap", ADMIN_KEY_HEADER))
                        .isEqualTo(204);
                lease.verify().toCompletableFuture().get();
            }

            assertThat(term.isValid()).isTrue();
            assertThat(waiting).isNotDone();
            lease.close();
            waiting.get().close();
        }
    }

    @Test
    void unusable_tokens_do_not_even_suspend_the_session() throws Exception {
        JsonObject token = token("steady", "lock shop/");
        String other = token("unrelated", "read other").getString("token");
        AtomicReference<Supplier<String>> source = new AtomicReference<>(() -> token.getString("token"));
        ClientOptions options =
                options().tokenSupplier(() -> source.get().get()).build();
        SharedClientState client = SharedClientState.open(options, RequestedFeatures.EXTENDED);
        try {
            List<ConnectionState> changes = new CopyOnWriteArrayList<>();
            client.onLoop(() -> client.session().addListener((state, session) -> changes.add(state)));
            for (String text : List.of(token.getString("token").substring(0, 30), other, wrongSecret(token))) {
                CountDownLatch reads = new CountDownLatch(2);
                source.set(() -> {
                    reads.countDown();
                    return text;
                });
                reads.await();
            }
            try (LockClient late = LockClient.connect(options)) {
                late.lock("shop/late").acquire().close();
            }

            String next = rotate(token, "{}");
            source.set(() -> next);
            until("the session has moved", () -> hasMoved(token));
            assertThat(changes).isEmpty();
        } finally {
            client.close();
        }
    }

    @Test
    void supplier_that_throws_and_then_hangs_is_called_again_and_interrupted_on_close() throws Exception {
        JsonObject token = token("supplied", "lock shop/");
        AtomicReference<String> text = new AtomicReference<>(token.getString("token"));
        AtomicInteger calls = new AtomicInteger();
        CountDownLatch interrupted = new CountDownLatch(1);
        Supplier<String> supplier = () -> {
            int call = calls.incrementAndGet();
            if (call == 1) {
                throw new IllegalStateException("sealed");
            } else if (call == 3) {
                assertThatThrownBy(interrupted::await).isInstanceOf(InterruptedException.class);
                interrupted.countDown();
            }
            return text.get();
        };
        try (LockClient client =
                        LockClient.connect(options().tokenSupplier(supplier).build());
                LockLease lease = client.lock("shop/supplied").acquire()) {
            text.set(rotate(token, "{}"));
            until("the session has moved", () -> hasMoved(token));
            lease.verify().toCompletableFuture().get();
        }
        interrupted.await();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void client_with_an_expired_token_recovers(boolean sameId, @TempDir Path volume) throws Exception {
        JsonObject token = token("expiring-" + sameId, "read orders");
        Path file = Files.writeString(volume.resolve("token"), token.getString("token"));
        try (ConfigClient client =
                        ConfigClient.connect(options().tokenFile(file).build());
                ConfigView view = client.view("orders").ready(Duration.ofMinutes(1))) {
            Files.writeString(file, rotate(token, "{\"overlapMs\": 0, \"expiresInMs\": 1}"));
            until("the token is rejected", () -> view.staleCause().toString().contains("authentication failed"));

            Files.writeString(
                    file,
                    sameId
                            ? rotate(token, "{\"expiresInMs\": 600000}")
                            : token("successor", "read orders").getString("token"));

            until("the view is current", () -> view.staleCause().isEmpty());
        }
    }

    @Test
    void startup_error_names_the_cause() {
        String wrong = wrongSecret(token("mistaken", "read orders"));
        assertThatThrownBy(() ->
                        LockClient.connect(options().tokenSupplier(() -> wrong).build()))
                .hasMessageContaining("authentication failed");
        ClientOptions empty = options()
                .tokenSupplier(() -> "")
                .connectTimeout(Duration.ofSeconds(4)) // the supplier must be called before it elapses
                .build();
        assertThatThrownBy(() -> LockClient.connect(empty)).hasMessageContaining("the token supplier");
    }
}

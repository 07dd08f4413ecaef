package io.latchkey.server.security.authn;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authn.PasswordChecker.Outcome;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.User;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Thousands of clients reconnect at the same time, and each sends its password. */
class PasswordCheckerTest {
    private static final int CLIENTS = 5_000;
    private static final int WAITING_MAX = 200;
    private static final String PASSWORD = "correct horse";

    private final CountDownLatch free = new CountDownLatch(1);
    private final Vertx vertx = Vertx.vertx();
    private final PasswordChecker checker = new PasswordChecker(vertx, 1_000);
    private final User billing = new User(
            "billing", PasswordHash.create(PASSWORD, 1_000, new SecureRandom()), null, List.of("service"), false);

    @AfterEach
    void stop() {
        free.countDown();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private Future<Outcome> check(User user, int client) {
        AccessPolicy policy = new AccessPolicy(Map.of(user.name(), user), Map.of(), Map.of());
        return checker.check(user.name(), policy, PASSWORD, "10.0.0." + client % 250, "client port", 0);
    }

    /** A future that is complete immediately was decided on the caller's event loop, without hashing. */
    @Test
    @Tag("access-36")
    void cached_password_is_accepted_without_hashing_and_the_hash_queue_is_bounded() {
        assertThat(check(billing, 0).toCompletionStage().toCompletableFuture().join())
                .isEqualTo(Outcome.RIGHT);
        occupyThreads();
        assertThat(IntStream.range(0, CLIENTS).mapToObj(client -> check(billing, client)))
                .allMatch(done -> done.isComplete() && done.result() == Outcome.RIGHT);

        User other = new User("other", billing.password(), null, List.of("service"), false);
        List<Future<Outcome>> unknown = IntStream.range(0, CLIENTS)
                .mapToObj(client -> check(other, client))
                .toList();
        assertThat(unknown.stream().filter(done -> !done.isComplete())).hasSize(WAITING_MAX);
        free.countDown();
        unknown.forEach(done -> done.toCompletionStage().toCompletableFuture().join());
        assertThat(unknown.stream().map(Future::result)).containsOnly(Outcome.RIGHT, Outcome.BUSY);
    }

    /** Otherwise the response time would reveal which users exist. */
    @Test
    @Tag("access-10")
    void unknown_disabled_and_wrong_password_sign_ins_all_compute_a_hash() {
        occupyThreads();
        User disabled = new User("disabled", billing.password(), null, List.of("service"), true);
        AccessPolicy policy = new AccessPolicy(Map.of("disabled", disabled, "billing", billing), Map.of(), Map.of());
        List<Future<Outcome>> rejected = List.of(
                checker.check("unknown", policy, PASSWORD, "10.0.0.1", "http", 0),
                checker.check("disabled", policy, PASSWORD, "10.0.0.2", "http", 0),
                checker.check("billing", policy, "wrong horse", "10.0.0.3", "http", 0));
        assertThat(rejected).as("the checks wait for a hashing thread").noneMatch(Future::isComplete);
        free.countDown();
        rejected.forEach(done -> done.toCompletionStage().toCompletableFuture().join());
        assertThat(rejected).extracting(Future::result).containsOnly(Outcome.WRONG);
    }

    /** Executors with the same name share their threads. */
    private void occupyThreads() {
        WorkerExecutor same = vertx.createSharedWorkerExecutor("passwords", 2);
        for (int i = 0; i < 2; i++) {
            var unused = same.executeBlocking(
                    () -> {
                        free.await();
                        return "done";
                    },
                    false);
        }
    }
}

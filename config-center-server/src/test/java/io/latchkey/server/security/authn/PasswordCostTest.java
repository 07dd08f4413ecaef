package io.latchkey.server.security.authn;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authn.PasswordChecker.Outcome;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.User;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Passwords may be hashed with other iteration counts than the current one. The cost of a check must not reveal the
 * user.
 */
class PasswordCostTest {
    private static final String PASSWORD = "correct horse";
    private static final int SETTING = 2_000;

    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger rounds = new AtomicInteger();
    private final PasswordChecker checker = new PasswordChecker(vertx, SETTING, (password, salt, more) -> {
        rounds.addAndGet(more);
        return PasswordHash.hash(password, salt, more);
    });

    @AfterEach
    void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private static User user(String name, int iterations, boolean disabled) {
        String stored = PasswordHash.create(PASSWORD, iterations, new SecureRandom());
        return new User(name, stored, null, List.of("viewer"), disabled);
    }

    private int cost(AccessPolicy policy, String name, String password, Outcome expected) {
        int before = rounds.get();
        assertThat(checker.check(name, policy, password, "10.0.0.1", "http", 0)
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join())
                .isEqualTo(expected);
        return rounds.get() - before;
    }

    @Test
    void password_check_costs_the_same_for_every_user() {
        for (int highest : List.of(1_000, 5_000)) {
            AccessPolicy policy = new AccessPolicy(
                    Map.of(
                            "old", user("old", 1_000, false),
                            "dear", user("dear", highest, false),
                            "off", user("off", 1_000, true),
                            "program", new User("program", null, null, List.of("service"), false)),
                    Map.of(),
                    Map.of());
            int expected = Math.max(SETTING, highest) + 1;
            for (String name : List.of("old", "dear", "off", "program", "nobody")) {
                assertThat(cost(policy, name, "wrong horse " + highest, Outcome.WRONG))
                        .as(name)
                        .isEqualTo(expected);
            }
            assertThat(cost(policy, "old", PASSWORD, Outcome.RIGHT)).isEqualTo(expected);
        }
    }
}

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

/** Passwords were made with other settings than the present one. What a check costs must not tell whose it is. */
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

    private static User user(String name, int madeWith, boolean disabled) {
        String stored = PasswordHash.create(PASSWORD, madeWith, new SecureRandom());
        return new User(name, stored, null, List.of("viewer"), disabled);
    }

    private int cost(AccessPolicy rights, String name, String password, Outcome expected) {
        int before = rounds.get();
        assertThat(checker.check(name, rights, password, "10.0.0.1", "http", 0)
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join())
                .isEqualTo(expected);
        return rounds.get() - before;
    }

    @Test
    void a_check_costs_the_same_whoever_it_is_for() {
        for (int dearest : List.of(1_000, 5_000)) {
            AccessPolicy rights = new AccessPolicy(
                    Map.of(
                            "old", user("old", 1_000, false),
                            "dear", user("dear", dearest, false),
                            "off", user("off", 1_000, true),
                            "program", new User("program", null, null, List.of("service"), false)),
                    Map.of(),
                    Map.of());
            int expected = Math.max(SETTING, dearest) + 1;
            for (String name : List.of("old", "dear", "off", "program", "nobody")) {
                assertThat(cost(rights, name, "wrong horse", Outcome.WRONG))
                        .as(name)
                        .isEqualTo(expected);
            }
            assertThat(cost(rights, "old", PASSWORD, Outcome.RIGHT)).isEqualTo(expected);
        }
    }
}

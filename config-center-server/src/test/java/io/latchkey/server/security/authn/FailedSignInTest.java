package io.latchkey.server.security.authn;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authn.PasswordChecker.Outcome;
import io.latchkey.server.security.authn.PasswordChecker.Result;
import io.latchkey.server.security.authn.PasswordChecker.SignInAttempt;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.User;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a server does with passwords that are wrong, or seem to be. */
class FailedSignInTest {
    private static final String PASSWORD = "correct horse";
    private static final int ROUNDS = 1_000;
    private static final AccessPolicy NOBODY = new AccessPolicy(Map.of(), Map.of(), Map.of());

    private final Vertx vertx = Vertx.vertx();
    private final PasswordChecker checker = new PasswordChecker(vertx, ROUNDS);
    private final AccessPolicy rights = with(PASSWORD);

    @AfterEach
    void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    private static AccessPolicy with(String password) {
        User ann = new User(
                "ann", PasswordHash.create(password, ROUNDS, new SecureRandom()), null, List.of("service"), false);
        return new AccessPolicy(Map.of("ann", ann), Map.of(), Map.of());
    }

    private static SignInAttempt from(String address) {
        return new SignInAttempt("ann", address, "client port", 0);
    }

    private static Outcome outcome(Future<Result> result) {
        return result.toCompletionStage().toCompletableFuture().join().outcome();
    }

    private Outcome sees(AccessPolicy here, AccessPolicy everywhere) {
        return outcome(checker.check(from("10.0.0.1"), PASSWORD, here, () -> Future.succeededFuture(everywhere)));
    }

    @Test
    @Tag("access-12")
    void a_server_that_lags_behind_asks_before_it_refuses_a_new_user_or_password() {
        assertThat(sees(NOBODY, rights)).isEqualTo(Outcome.RIGHT);
        assertThat(sees(with("old horse"), with(PASSWORD))).isEqualTo(Outcome.RIGHT);
        assertThat(checker.audit().drainDue().count()).as("refused").isZero();
        assertThat(sees(NOBODY, with("another horse"))).isEqualTo(Outcome.WRONG);
        assertThat(checker.audit().drainDue().count()).isEqualTo(1);
    }

    @Test
    @Tag("access-11")
    void who_guesses_by_sasl_waits_for_passwords_too() {
        for (int i = 0; i < 5; i++) {
            assertThat(outcome(checker.verifyThrottled(
                            from("10.0.0.1"),
                            rights,
                            () -> Future.succeededFuture(rights),
                            then -> Future.succeededFuture(false))))
                    .isEqualTo(Outcome.WRONG);
        }
        assertThat(sees(rights, rights)).isEqualTo(Outcome.TOO_MANY);
        assertThat(outcome(checker.check(from("10.0.0.2"), PASSWORD, rights, () -> Future.succeededFuture(rights))))
                .isEqualTo(Outcome.RIGHT);
    }
}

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
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Passwords that are wrong, or that look wrong to a lagging server. */
class FailedSignInTest {
    private static final String PASSWORD = "correct horse";
    private static final int ROUNDS = 1_000;
    private static final AccessPolicy NO_USERS = new AccessPolicy(Map.of(), Map.of(), Map.of());

    private final Vertx vertx = Vertx.vertx();
    private final PasswordChecker checker = new PasswordChecker(vertx, ROUNDS);
    private final AccessPolicy policy = with(PASSWORD);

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

    private Outcome checkWith(AccessPolicy local, AccessPolicy synced) {
        return outcome(checker.check(from("10.0.0.1"), PASSWORD, local, () -> Future.succeededFuture(synced)));
    }

    @Test
    @Tag("access-12")
    void lagging_server_syncs_before_rejecting_a_new_user_or_password() {
        assertThat(checkWith(NO_USERS, policy)).isEqualTo(Outcome.RIGHT);
        assertThat(checkWith(with("old horse"), with(PASSWORD))).isEqualTo(Outcome.RIGHT);
        assertThat(checker.audit().drainDue().count()).as("rejected").isZero();
        assertThat(checkWith(NO_USERS, with("another horse"))).isEqualTo(Outcome.WRONG);
        assertThat(checker.audit().drainDue().count()).isEqualTo(1);
    }

    @Test
    @Tag("access-11")
    void failed_sasl_attempts_also_throttle_password_sign_ins_from_that_address() {
        for (int i = 0; i < 5; i++) {
            assertThat(outcome(checker.verifyThrottled(
                            from("10.0.0.1"),
                            policy,
                            () -> Future.succeededFuture(policy),
                            then -> Future.succeededFuture(false),
                            rejectedBy -> true)))
                    .isEqualTo(Outcome.WRONG);
        }
        assertThat(checkWith(policy, policy)).isEqualTo(Outcome.TOO_MANY);
        assertThat(outcome(checker.check(from("10.0.0.2"), PASSWORD, policy, () -> Future.succeededFuture(policy))))
                .isEqualTo(Outcome.RIGHT);
    }

    private Future<Result> attempt(String address, String password) {
        return checker.check(from(address), password, policy, () -> Future.succeededFuture(policy));
    }

    @Test
    void instances_that_retry_the_old_password_do_not_lock_out_the_new_one() {
        for (int round = 0; round < 3; round++) {
            List<Future<Result>> retries = Stream.generate(() -> attempt("10.0.0.1", "old horse"))
                    .limit(30)
                    .toList();
            assertThat(retries).allMatch(retry -> outcome(retry) == Outcome.WRONG);
        }

        assertThat(outcome(attempt("10.0.0.1", PASSWORD))).isEqualTo(Outcome.RIGHT);
        assertThat(checker.audit().drainDue().count()).isEqualTo(90);
    }

    @Test
    void password_that_was_deployed_before_the_change_works_after_it() {
        AccessPolicy before = with("old horse");
        assertThat(checkWith(before, before)).isEqualTo(Outcome.WRONG);
        assertThat(checkWith(before, policy)).isEqualTo(Outcome.RIGHT);
    }

    @Test
    void throttled_address_is_accepted_only_if_it_has_presented_the_password_before() {
        assertThat(outcome(attempt("10.0.0.1", PASSWORD))).isEqualTo(Outcome.RIGHT);
        for (int i = 0; i < 5; i++) {
            assertThat(outcome(attempt("10.0.0.1", "guess " + i))).isEqualTo(Outcome.WRONG);
            assertThat(outcome(attempt("10.0.0.2", "guess " + i))).isEqualTo(Outcome.WRONG);
        }

        assertThat(outcome(attempt("10.0.0.1", PASSWORD))).isEqualTo(Outcome.RIGHT);
        assertThat(outcome(attempt("10.0.0.2", PASSWORD))).isEqualTo(Outcome.TOO_MANY);
    }
}

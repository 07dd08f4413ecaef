package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authn.PasswordChecker;
import java.security.SecureRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TokenFormatTest {
    private static final SecureRandom RANDOM = new SecureRandom();

    @Test
    void token_round_trips_and_a_typo_fails_parsing() {
        TokenFormat token = TokenFormat.generate(RANDOM);
        assertThat(TokenFormat.parse(token.text())).isEqualTo(token);
        assertThat(token.text()).startsWith("lk_" + token.id() + "_");
        char last = token.text().charAt(20);
        String mistyped = token.text().substring(0, 20)
                + (last == 'a' ? 'b' : 'a')
                + token.text().substring(21);
        assertThat(TokenFormat.parse(mistyped)).isNull();
        assertThat(TokenFormat.parse(token.text() + " ")).isNull();
        assertThat(token.toString()).doesNotContain(token.text());
    }

    @Test
    @Tag("access-47")
    void salted_password_hash_matches_only_its_password() {
        String stored = PasswordHash.create("correct horse", 1_000, RANDOM);
        assertThat(PasswordHash.matches("correct horse", stored, 1_000, PasswordHash::hash))
                .isTrue();
        assertThat(PasswordHash.matches("correct horsf", stored, 1_000, PasswordHash::hash))
                .isFalse();
        assertThat(PasswordHash.create("correct horse", 1_000, RANDOM)).isNotEqualTo(stored);
    }

    @Test
    @Tag("access-11")
    void sign_in_throttle_delays_only_the_guessing_user_and_address() {
        PasswordChecker.SignInThrottle throttle = new PasswordChecker.SignInThrottle();
        for (int i = 0; i < 5; i++) {
            assertThat(throttle.waitMs("ann", "10.0.0.9", i)).isZero();
            throttle.failed("ann", "10.0.0.9", i);
        }
        assertThat(throttle.waitMs("ann", "10.0.0.9", 5)).isPositive();
        assertThat(throttle.waitMs("ann", "10.0.0.1", 5))
                .as("from the user's usual address")
                .isZero();
        assertThat(throttle.waitMs("ben", "10.0.0.9", 5)).isZero();
        for (int i = 0; i < 60; i++) {
            throttle.failed("user" + i, "10.0.0.9", 6);
        }
        assertThat(throttle.waitMs("zoe", "10.0.0.9", 6))
                .as("one guess for each of many accounts")
                .isPositive();
        assertThat(throttle.waitMs("ann", "10.0.0.9", 3_600_000))
                .as("an hour later")
                .isZero();
    }
}

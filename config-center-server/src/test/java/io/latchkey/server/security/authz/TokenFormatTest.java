package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authn.PasswordChecker;
import java.security.SecureRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TokenFormatTest {
    private static final SecureRandom RANDOM = new SecureRandom();

    @Test
    void a_slip_of_the_pen_shows() {
        TokenFormat made = TokenFormat.generate(RANDOM);
        assertThat(TokenFormat.parse(made.text())).isEqualTo(made);
        assertThat(made.text()).startsWith("lk_" + made.id() + "_");
        char last = made.text().charAt(20);
        String slipped = made.text().substring(0, 20)
                + (last == 'a' ? 'b' : 'a')
                + made.text().substring(21);
        assertThat(TokenFormat.parse(slipped)).isNull();
        assertThat(TokenFormat.parse(made.text() + " ")).isNull();
        assertThat(made.toString()).doesNotContain(made.text());
    }

    @Test
    @Tag("access-47")
    void a_password_fits_its_hash_alone() {
        String stored = PasswordHash.create("correct horse", 1_000, RANDOM);
        assertThat(PasswordHash.matches("correct horse", stored, 1_000, PasswordHash::hash))
                .isTrue();
        assertThat(PasswordHash.matches("correct horsf", stored, 1_000, PasswordHash::hash))
                .isFalse();
        assertThat(PasswordHash.create("correct horse", 1_000, RANDOM)).isNotEqualTo(stored);
    }

    @Test
    @Tag("access-11")
    void who_guesses_waits_and_nobody_else() {
        PasswordChecker.SignInThrottle throttle = new PasswordChecker.SignInThrottle();
        for (int i = 0; i < 5; i++) {
            assertThat(throttle.waitMs("ann", "10.0.0.9", i)).isZero();
            throttle.failed("ann", "10.0.0.9", i);
        }
        assertThat(throttle.waitMs("ann", "10.0.0.9", 5)).isPositive();
        assertThat(throttle.waitMs("ann", "10.0.0.1", 5))
                .as("from her own desk")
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

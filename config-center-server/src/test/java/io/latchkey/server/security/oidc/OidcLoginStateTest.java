package io.latchkey.server.security.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The state that a browser stores between the redirect to the provider and the callback. */
class OidcLoginStateTest {
    private static final SecureRandom RANDOM = new SecureRandom();

    @Test
    @Tag("access-15")
    void sealed_state_opens_only_before_expiry_and_with_the_same_secret() {
        OidcProvider.SignInState state = OidcProvider.SignInState.create(RANDOM, 1_000);
        String sealed = state.seal("of all servers", RANDOM);
        assertThat(OidcProvider.SignInState.open(sealed, "of all servers", 999)).isEqualTo(state);
        assertThat(OidcProvider.SignInState.open(sealed, "of all servers", 1_000))
                .as("late")
                .isNull();
        assertThat(OidcProvider.SignInState.open(sealed, "of others", 0)).isNull();
        assertThat(OidcProvider.SignInState.open(sealed.substring(1), "of all servers", 0))
                .isNull();
    }
}

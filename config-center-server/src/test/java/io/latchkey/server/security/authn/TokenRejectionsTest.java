package io.latchkey.server.security.authn;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.User;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TokenRejectionsTest {
    @Test
    void revoked_token_is_logged_with_its_id_and_address_but_not_its_secret() {
        SecureRandom random = new SecureRandom();
        User admin = new User("admin", PasswordHash.create("secret", 1_000, random), null, List.of(), false);
        AccessPolicy policy = new AccessPolicy(Map.of("admin", admin), Map.of(), Map.of());
        TokenFormat revoked = TokenFormat.generate(random);

        try (LogCapture log = new LogCapture(TokenRejections.class)) {
            assertThat(new TokenRejections().authenticate(policy, revoked, "192.0.2.1", 0))
                    .isNull();

            assertThat(log.messages())
                    .filteredOn(line -> line.contains(revoked.id()))
                    .singleElement()
                    .asString()
                    .contains("from 192.0.2.1: it is revoked or unknown")
                    .doesNotContain(revoked.text());
        }
    }
}

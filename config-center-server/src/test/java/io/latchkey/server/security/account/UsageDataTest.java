package io.latchkey.server.security.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsageDataTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tracking_restarts_only_if_a_valid_token_does_not_fit(boolean othersEnded) {
        Map<String, Token> tokens = new HashMap<>(Map.of("service", token("service", false)));
        Map<String, Long> days = new HashMap<>();
        for (int i = 0; i < TokenUsageTracker.TOKENS_MAX; i++) {
            tokens.put("ci" + i, token("ci" + i, othersEnded));
            days.put("ci" + i, 5L);
        }

        UsageData usage =
                new UsageData(1, days).with(Map.of("service", 9L), new AccessPolicy(Map.of(), Map.of(), tokens), 9);

        assertThat(usage.days().size()).isEqualTo(TokenUsageTracker.TOKENS_MAX);
        assertThat(usage.days().containsKey("service")).isEqualTo(othersEnded);
        assertThat(usage.sinceDay()).isEqualTo(othersEnded ? 1 : 9);
    }

    private static Token token(String id, boolean ended) {
        return new Token(id, "app", "", "hash", List.of("viewer"), "ann", "", 0, 1, ended);
    }
}

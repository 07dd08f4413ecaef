package io.latchkey.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authz.Invalidation;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class InvalidationReasonTest {
    private static InvalidationReason expected(Invalidation sent) {
        return InvalidationReason.valueOf(sent.code().replace('-', '_').toUpperCase(Locale.ROOT));
    }

    @ParameterizedTest
    @EnumSource(Invalidation.class)
    void every_code_of_the_server_has_its_reason(Invalidation sent) {
        assertThat(InvalidationReason.of(sent.code())).isEqualTo(expected(sent));
    }
}

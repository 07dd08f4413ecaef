package io.latchkey.compat.springcloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PlaceholderResolverTest {
    /** With quadratic cost, this takes minutes. */
    @Test
    @Timeout(30)
    void escaped_placeholders_are_not_scanned_for_their_end() {
        assertThat(PlaceholderResolver.of("\\${".repeat(333_000), name -> null)).isEqualTo("${".repeat(333_000));
    }

    @Test
    @Timeout(30)
    void unclosed_placeholders_are_rejected_before_they_are_scanned() {
        assertThatThrownBy(() -> PlaceholderResolver.of("${".repeat(500_000), name -> null))
                .hasMessageContaining("128 MB");
    }
}

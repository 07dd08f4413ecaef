package io.latchkey.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP header encoding of fencing tokens. */
class FencingTokenTest {
    @ParameterizedTest
    @ValueSource(strings = {"orders/42", "订单/42", "a b\tc", "100%", "50%41", "x;y", "é", "line\nbreak", "😀"})
    void header_is_ascii_and_round_trips_for_any_lock_name(String lock) {
        FencingToken token = new FencingToken(lock, 0x1_0000_0002L);
        assertThat(token.toHeader()).matches("[\\x21-\\x7e]+").startsWith("0x100000002;");
        assertThat(FencingToken.parse(token.toHeader())).isEqualTo(token);
    }

    @Test
    void plain_names_are_not_escaped_and_legacy_unescaped_headers_parse() {
        assertThat(new FencingToken("orders/42", 2).toHeader()).isEqualTo("0x2;orders/42");
        assertThat(FencingToken.parse("0x2;订单/100%").lock()).isEqualTo("订单/100%");
        assertThatThrownBy(() -> FencingToken.parse("2;orders"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("2;orders");
    }
}

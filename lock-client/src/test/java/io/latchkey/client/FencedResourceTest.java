package io.latchkey.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.latchkey.client.testing.RealisticTokens;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FencedResourceTest {
    private final FencedResource<List<String>> journal = new FencedResource<>("orders/42", new ArrayList<>());

    private static FencingToken token(long zxid) {
        return new FencingToken("orders/42", zxid);
    }

    @Test
    void stale_token_is_rejected_with_both_tokens_in_the_message() {
        journal.use(token(5), list -> list.add("first"));
        journal.use(token(5), list -> list.add("first again"));
        journal.use(token(9), list -> list.add("second"));

        assertThatExceptionOfType(StaleTokenException.class)
                .isThrownBy(() -> journal.use(token(8), list -> list.add("too late")))
                .withMessageContaining("0x8;orders/42")
                .withMessageContaining("0x9;orders/42");
        assertThat(journal.<List<String>, RuntimeException>use(token(9), List::copyOf))
                .containsExactly("first", "first again", "second");
    }

    @Test
    void realistic_tokens_from_a_header_are_compared_as_integers() throws Exception {
        RealisticTokens.assertFences("FencedResource", zxid -> {
            try {
                return journal.use(FencingToken.parse(token(zxid).toHeader()), list -> list.add("write"));
            } catch (StaleTokenException e) {
                return false;
            }
        });
    }

    @Test
    void token_of_another_lock_is_rejected() {
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> journal.use(new FencingToken("orders/43", 7), list -> list.add("wrong")))
                .withMessageContaining("orders/43");
    }

    @Test
    void action_exception_propagates_and_the_token_is_still_recorded() {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> journal.use(token(3), list -> {
                    throw new IOException("disk");
                }));
        assertThatExceptionOfType(StaleTokenException.class)
                .isThrownBy(() -> journal.use(token(2), list -> list.add("too late")));
    }
}

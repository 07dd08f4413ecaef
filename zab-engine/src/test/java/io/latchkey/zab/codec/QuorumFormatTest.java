package io.latchkey.zab.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.core.QuorumConfig;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class QuorumFormatTest {
    @Test
    void truncated_last_line_is_rejected_instead_of_dropping_its_server() {
        QuorumConfig config = QuorumConfig.majorityOf(1, 2, 3);
        byte[] whole = QuorumFormat.encode(config);
        assertThat(QuorumFormat.decode(whole)).isEqualTo(config);
        assertThatThrownBy(() -> QuorumFormat.decode(Arrays.copyOf(whole, whole.length - 1)))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("server 3");
    }
}

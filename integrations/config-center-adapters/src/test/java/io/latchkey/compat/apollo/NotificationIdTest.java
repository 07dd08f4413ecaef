package io.latchkey.compat.apollo;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Zxid;
import org.junit.jupiter.api.Test;

class NotificationIdTest {
    private static final long RESTORED = Zxid.of(63_000_000, 7);

    @Test
    void id_survives_a_javascript_number() {
        long echoed = (long) (double) NotificationId.of(RESTORED);

        assertThat(NotificationId.toZxid(echoed, RESTORED + 1)).isEqualTo(RESTORED);
    }

    @Test
    void ids_of_earlier_releases_are_unchanged() {
        assertThat(NotificationId.of(Zxid.of(3, 7))).isEqualTo(Zxid.of(3, 7));
        assertThat(NotificationId.toZxid(-1, RESTORED)).isEqualTo(-1);
        assertThat(NotificationId.toZxid(RESTORED, RESTORED)).isEqualTo(RESTORED);
    }
}

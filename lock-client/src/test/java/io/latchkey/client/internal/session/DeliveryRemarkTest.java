package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.DeliveryRemark;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryRemarkTest {
    /** Servers and clients of every release exchange these values during an upgrade. */
    @ParameterizedTest
    @CsvSource({
        "REFUSED, 3, too large, 3, too large",
        "REFUSED, 3, unread: x, 3, unread: x",
        "RESTART, 3, a pool, 3, needs a restart: a pool",
        "RESTART, -3, needs a restart of the pool, -3, needs a restart of the pool",
        "OVERRIDDEN, -1, a variable, -1, overridden by a variable",
        "UNCONFIRMED, 3, a pool, 1073741827, unconfirmed: a pool",
        "UNREAD, -3, a typo, -1073741827, unread: a typo",
        "RECYCLED, 0, task limit, 1073741824, recycled: task limit",
        "LOST, 0, missing, 1073741824, lost: missing"
    })
    void each_kind_has_a_fixed_encoding(
            DeliveryRemark.Kind kind, int version, String reason, int encodedVersion, String encodedReason) {
        DeliveryRemark remark = new DeliveryRemark("key", version, kind, reason);

        assertThat(remark.encodedVersion()).isEqualTo(encodedVersion);
        assertThat(remark.encodedReason()).isEqualTo(encodedReason);
        assertThat(DeliveryRemark.decode("key", encodedVersion, encodedReason)).isEqualTo(remark);
    }

    @ParameterizedTest
    @ValueSource(strings = {"overridden by mistake", "needs a restart policy", "unread: x", "lost: x"})
    void rejection_that_resembles_another_kind_stays_a_rejection(String reason) {
        for (int version : new int[] {3, DeliveryRemark.grayVersion(2), Integer.MAX_VALUE}) {
            DeliveryRemark sent = new DeliveryRemark("key", version, DeliveryRemark.Kind.REFUSED, reason);

            assertThat(sent.reason()).endsWith(reason);
            assertThat(DeliveryRemark.decode("key", sent.encodedVersion(), sent.encodedReason()))
                    .isEqualTo(sent);
        }
    }
}

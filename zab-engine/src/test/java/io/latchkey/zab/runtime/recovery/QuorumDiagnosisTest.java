package io.latchkey.zab.runtime.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Message.Notification;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Vote;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumDiagnosisTest {
    private static final QuorumConfig THREE = QuorumConfig.majorityOf(1, 2, 3);
    private static final Notification EMPTY = new Notification(1, new Vote(0, 0, 0), Role.LOOKING, 77, 0);
    private static final Notification QUARANTINED = new Notification(1, new Vote(0, 0, 0), Role.LOOKING, 78, 1);

    private static Notification survivor(int id, long zxid) {
        return new Notification(1, new Vote(1, zxid, id), Role.LOOKING, 0, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void survivor_and_empty_servers_name_the_only_copy(boolean hasData) {
        assertThat(new QuorumDiagnosis(THREE, Map.of(1, EMPTY, 2, survivor(2, 5), 3, QUARANTINED), hasData).message())
                .contains("quorum lost", "servers [1, 3]", "server 2, which has the only copy");
    }

    @Test
    void the_newest_of_several_copies_is_named() {
        Map<Integer, Notification> reports = Map.of(1, survivor(1, 5), 2, survivor(2, 6), 3, EMPTY, 4, EMPTY, 5, EMPTY);

        assertThat(new QuorumDiagnosis(QuorumConfig.majorityOf(1, 2, 3, 4, 5), reports, true).message())
                .contains("server 2, which has the newest copy");
    }

    @Test
    void an_unreachable_server_may_still_have_its_data() {
        QuorumDiagnosis diagnosis = new QuorumDiagnosis(THREE, Map.of(1, survivor(1, 5), 2, EMPTY), true);

        assertThat(diagnosis.isQuorumLost()).isFalse();
        assertThat(diagnosis.message()).contains("No response from server 3", "--without-leader");
    }

    @Test
    void a_new_cluster_has_lost_nothing() {
        Map<Integer, Notification> reports = Map.of(1, EMPTY, 2, RestoreOffer.NO_BACKUP.toNotification());

        assertThat(new QuorumDiagnosis(THREE, reports, false).isQuorumLost()).isFalse();
    }
}

package io.latchkey.server.membership;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.monitoring.ServerStatus;
import io.latchkey.zab.core.QuorumConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeatureLevelsTest {
    private static final QuorumConfig THREE = QuorumConfig.majorityOf(1, 2, 3);

    private final FeatureLevels features = new FeatureLevels(1);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | \"epoch\": 1",
                "1 | \"users\": true",
                "2 | \"users\": true, \"dataBytesMax\": 1000",
                "7 | \"users\": true, \"dataBytesMax\": 1000, \"featureLevel\": 7"
            })
    void feature_level_is_derived_from_the_status_of_every_release(int level, String fields) {
        byte[] status = ("{\"role\": \"FOLLOWING\", " + fields + "}").getBytes(UTF_8);
        assertThat(ServerStatus.decode(status).featureLevel()).isEqualTo(level);
    }

    @Test
    void cluster_feature_level_is_the_lowest_member_level() {
        features.reported().put(2, Feature.SUPPORTED_LEVEL + 1);
        assertThat(features.level(THREE)).as("server 3 is unknown").isZero();

        features.reported().put(3, 1);
        assertThat(features.supports(Feature.USERS, THREE)).isTrue();
        assertThat(features.unsupportedReason(Feature.REVIEWS, THREE))
                .contains("level 2")
                .endsWith("server 3");
        assertThat(features.level(QuorumConfig.majorityOf(1, 2))).isEqualTo(Feature.SUPPORTED_LEVEL);

        features.reported().put(3, Feature.SUPPORTED_LEVEL);
        assertThat(features.unsupportedReason(Feature.UNDO_RETENTION, THREE)).isNull();

        features.reported().put(3, 2);
        assertThat(features.supports(Feature.UNDO_RETENTION, THREE)).isFalse();
    }

    @Test
    void a_member_is_older_only_if_it_has_reported_a_lower_level() {
        assertThat(features.hasOlderMember(Feature.SESSION_BINDING, THREE)).isFalse();

        features.reported().put(2, Feature.SESSION_BINDING.level - 1);

        assertThat(features.hasOlderMember(Feature.SESSION_BINDING, THREE)).isTrue();
    }

    @Test
    void a_member_that_is_down_keeps_its_level_across_a_restart(@TempDir Path dir) {
        MemberReportedValuesFile.attach(dir.resolve("levels"), features.reported(), Runnable::run);
        features.reported().put(2, 2);
        features.reported().put(3, 3);

        FeatureLevels restarted = new FeatureLevels(1);
        MemberReportedValuesFile.attach(dir.resolve("levels"), restarted.reported(), Runnable::run);

        assertThat(restarted.level(THREE)).isEqualTo(2);
    }
}

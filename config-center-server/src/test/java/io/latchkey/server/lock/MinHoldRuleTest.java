package io.latchkey.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.server.membership.Feature;
import io.latchkey.server.membership.FeatureLevels;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.MinHold;
import org.junit.jupiter.api.Test;

class MinHoldRuleTest {
    private static final String PREFIX = "/locks/_c_11111111-1111-8111-8111-111111111111-delay1-lock-";

    private final FeatureLevels features = new FeatureLevels(1);
    private final Leader leader = new Leader(
            new MinHoldRule(tree -> features.hasOlderMember(Feature.MIN_HOLD, QuorumConfig.majorityOf(1, 2, 3))));

    private ErrorCode setAtLevel(int level) {
        features.reported().put(2, level);
        return leader.submit(MinHold.request(PREFIX + "0000000000", new MinHoldRequest(60_000, "key")))
                .error();
    }

    @Test
    void older_member_prevents_only_the_start_of_a_minimum_hold() {
        leader.open(8).in(8).create(PREFIX, CreateMode.EPHEMERAL_SEQUENTIAL);

        assertThat(setAtLevel(5)).isEqualTo(ErrorCode.INVALID_ACL);
        assertThat(setAtLevel(6)).as("server 3 has never started").isEqualTo(ErrorCode.OK);
        assertThat(setAtLevel(5)).isEqualTo(ErrorCode.OK);
    }
}

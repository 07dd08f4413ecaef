package io.latchkey.server.config.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeViewTest {
    private static final List<String> NAMES = List.of("a", "a/b", "c", "d", "d/e", "f");

    private static Map<String, String> currentValues(ConfigTree configTree) {
        Map<String, String> values = new TreeMap<>();
        for (String name : KeyIndex.all(configTree, "app")) {
            ConfigKeyEntry entry = configTree.get(new ConfigKey("app", name));
            assertThat(entry).isNotNull();
            values.put(name, new String(entry.value(), StandardCharsets.UTF_8));
        }
        return values;
    }

    private static Map<String, String> valuesAt(ConfigTree configTree, PointInTime moment) {
        PointInTimeView past = PointInTimeView.of(configTree, "app", moment);
        Map<String, String> values = new TreeMap<>();
        List<String> names = new ArrayList<>(past.deletedSince());
        names.addAll(KeyIndex.all(configTree, "app"));
        for (String name : names) {
            if (past.get(new ConfigKey("app", name)) instanceof ConfigKeyEntry entry) {
                values.put(name, new String(entry.value(), StandardCharsets.UTF_8));
            }
        }
        return values;
    }

    private static void change(Leader leader, Random random) {
        String path = "/config/app/" + NAMES.get(random.nextInt(NAMES.size()));
        byte[] data = random.nextInt(5) == 0 ? null : Leader.bytes("v" + random.nextInt(1_000));
        leader.submit(
                switch (random.nextInt(4)) {
                    case 0 -> new Request.Create(path, data, Acl.OPEN, CreateMode.PERSISTENT);
                    case 1 -> new Request.Delete(path, -1);
                    default -> new Request.SetData(path, data, -1);
                });
    }

    /** After any sequence of writes, a past state is either exact or reported as no longer retained. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void point_in_time_read_matches_the_recorded_state_or_fails_with_history_gone(long seed) {
        Random random = new Random(seed);
        boolean retainsAll = seed % 2 == 0;
        HistoryLimits limits = retainsAll ? HistoryLimits.DEFAULT : new HistoryLimits(4, 500, 2);
        Leader leader = new Leader(new RevisionRule(limits), new ReleaseRule(10));
        leader.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        Map<Long, Map<String, String>> recorded = new TreeMap<>();
        Map<Long, Long> times = new TreeMap<>();
        for (int i = 0; i < 120; i++) {
            change(leader, random);
            recorded.put(leader.tree().zxid(), currentValues(new ConfigTree(leader.tree())));
            times.put(leader.tree().zxid(), leader.timeMs());
        }
        ConfigTree configTree = new ConfigTree(leader.tree());
        int known = 0;
        for (Map.Entry<Long, Map<String, String>> one : recorded.entrySet()) {
            for (PointInTime moment :
                    List.of(new PointInTime.AtZxid(one.getKey()), new PointInTime.AtTime(times.get(one.getKey())))) {
                try {
                    assertThat(valuesAt(configTree, moment)).as("%s", moment).isEqualTo(one.getValue());
                    known++;
                } catch (ConfigWriteException failure) {
                    assertThat(failure.reason()).isEqualTo(ConfigFailureReason.HISTORY_GONE);
                    assertThat(retainsAll)
                            .as("failure despite a complete history: %s", failure.detail())
                            .isFalse();
                }
            }
        }
        assertThat(known).isGreaterThan(retainsAll ? 239 : 2);
    }

    @Test
    void first_revision_preserves_a_value_that_predates_history() {
        Leader leader = new Leader(new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(10));
        // Like an import, which bypasses the write rules.
        Leader imported = new Leader();
        imported.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        imported.create("/config/app/a");
        long importZxid = imported.tree().zxid();
        leader.continueFrom(imported);
        leader.setData("/config/app/a", "y");
        leader.setData("/config/app/a", "z");
        ConfigTree configTree = new ConfigTree(leader.tree());
        assertThat(valuesAt(configTree, new PointInTime.AtZxid(importZxid))).isEqualTo(Map.of("a", "x"));
        assertThat(valuesAt(configTree, new PointInTime.AtRelease(1))).isEqualTo(Map.of("a", "y"));
        assertThat(configTree.history(new ConfigKey("app", "a"))).hasSize(3);
        assertThatThrownBy(() -> valuesAt(configTree, new PointInTime.AtZxid(importZxid - 1)))
                .isInstanceOfSatisfying(
                        ConfigWriteException.class,
                        e -> assertThat(e.reason()).isEqualTo(ConfigFailureReason.HISTORY_GONE))
                .hasMessageContainingAll("'a'", "version 0");
    }
}

package io.latchkey.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeViewTest {
    private static final List<String> NAMES = List.of("a", "a/b", "c", "d", "d/e", "f");

    private static Map<String, String> now(ConfigTree center) {
        Map<String, String> values = new TreeMap<>();
        for (String name : KeyIndex.all(center, "app")) {
            ConfigKeyEntry entry = center.get(new ConfigKey("app", name));
            assertThat(entry).isNotNull();
            values.put(name, new String(entry.value(), StandardCharsets.UTF_8));
        }
        return values;
    }

    private static Map<String, String> then(ConfigTree center, PointInTime moment) {
        PointInTimeView past = PointInTimeView.of(center, "app", moment);
        Map<String, String> values = new TreeMap<>();
        for (String name : past.keys()) {
            ConfigKeyEntry entry = past.get(new ConfigKey("app", name));
            assertThat(entry).isNotNull();
            values.put(name, new String(entry.value(), StandardCharsets.UTF_8));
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

    /** Whatever clients did, also before there were revisions, a moment is as it was, or it is said to be unknown. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void it_tells_what_was_or_that_it_does_not_know(long seed) {
        Random random = new Random(seed);
        boolean all = seed % 2 == 0;
        HistoryLimits limits = all ? HistoryLimits.DEFAULT : new HistoryLimits(4, 500, 2);
        Leader leader = new Leader(new RevisionRule(limits), new ReleaseRule(10));
        leader.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        Map<Long, Map<String, String>> recorded = new TreeMap<>();
        Map<Long, Long> times = new TreeMap<>();
        for (int i = 0; i < 120; i++) {
            change(leader, random);
            recorded.put(leader.tree().zxid(), now(new ConfigTree(leader.tree())));
            times.put(leader.tree().zxid(), leader.timeMs());
        }
        ConfigTree center = new ConfigTree(leader.tree());
        int known = 0;
        for (Map.Entry<Long, Map<String, String>> one : recorded.entrySet()) {
            for (PointInTime moment :
                    List.of(new PointInTime.AtZxid(one.getKey()), new PointInTime.AtTime(times.get(one.getKey())))) {
                try {
                    assertThat(then(center, moment)).as("%s", moment).isEqualTo(one.getValue());
                    known++;
                } catch (ConfigWriteException refusal) {
                    assertThat(refusal.reason()).isEqualTo(ConfigFailureReason.HISTORY_GONE);
                    assertThat(all).as("all is kept: %s", refusal.detail()).isFalse();
                }
            }
        }
        assertThat(known).isGreaterThan(all ? 239 : 2);
    }

    @Test
    void values_from_before_there_were_revisions_are_not_forgotten_by_the_first() {
        Leader leader = new Leader(new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(10));
        // as an import leaves it: where the rules have not looked
        Leader imported = new Leader();
        imported.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        imported.create("/config/app/a");
        long then = imported.tree().zxid();
        leader.goOnWith(imported);
        leader.setData("/config/app/a", "y");
        leader.setData("/config/app/a", "z");
        ConfigTree center = new ConfigTree(leader.tree());
        assertThat(then(center, new PointInTime.AtZxid(then))).isEqualTo(Map.of("a", "x"));
        assertThat(then(center, new PointInTime.AtRelease(1))).isEqualTo(Map.of("a", "y"));
        assertThat(center.history(new ConfigKey("app", "a"))).hasSize(3);
        assertThatThrownBy(() -> then(center, new PointInTime.AtZxid(then - 1)))
                .isInstanceOf(ConfigWriteException.class)
                .hasMessageContaining("version 0 of key 'a'");
    }
}

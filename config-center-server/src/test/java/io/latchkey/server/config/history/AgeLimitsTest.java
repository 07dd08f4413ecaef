package io.latchkey.server.config.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AgeLimitsTest {
    private static final long DAY = TimeUnit.DAYS.toMillis(1);
    private static final int ALL = 1_000;

    private final Leader leader = new Leader(new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(100));

    @BeforeEach
    void createKeys() {
        leader.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        leader.create("/config/app/a");
        for (int i = 2; i <= 4; i++) {
            leader.setData("/config/app/a", "v" + i);
        }
        leader.create("/config/app/once");
    }

    private void setRetention(int releaseDays, int revisionDays) {
        setRetention("\"releaseDays\": " + releaseDays + ", \"revisionDays\": " + revisionDays);
    }

    private void setRetention(String fields) {
        String settings = "{\"v\": 1, " + fields + "}";
        submit(List.of(
                new Request.Create(NamespaceSettings.ROOT, null, Acl.OPEN, CreateMode.PERSISTENT),
                new Request.Create(
                        NamespaceSettings.path("app"), Leader.bytes(settings), Acl.OPEN, CreateMode.PERSISTENT)));
    }

    private void submit(List<Request> requests) {
        assertThat(leader.submit(Submission.ofServer(new Request.Multi(requests)))
                        .error())
                .isEqualTo(ErrorCode.OK);
    }

    private List<Integer> versions(String key) {
        return new ConfigTree(leader.tree())
                .history(new ConfigKey("app", key)).stream()
                        .map(Revision::version)
                        .toList();
    }

    @Test
    void expired_revisions_and_releases_are_pruned_without_new_writes() {
        setRetention(2, 1);
        long now = leader.timeMs();
        assertThat(HistoryPruner.ExpiredHistoryFinder.due(leader.tree(), now + DAY / 2, ALL))
                .isEmpty();
        submit(HistoryPruner.ExpiredHistoryFinder.due(leader.tree(), now + DAY + 1, ALL));
        assertThat(versions("a")).containsExactly(4);
        assertThat(versions("once")).containsExactly(1);
        assertThat(ReleaseStore.of(leader.tree(), "app").oldest()).isEqualTo(1);
        submit(HistoryPruner.ExpiredHistoryFinder.due(leader.tree(), now + 3 * DAY, ALL));
        ReleaseStore releases = ReleaseStore.of(leader.tree(), "app");
        assertThat(releases.oldest()).isEqualTo(5);
        assertThat(releases.newest()).isEqualTo(5);
        assertThat(HistoryPruner.ExpiredHistoryFinder.due(leader.tree(), now + 100 * DAY, ALL))
                .isEmpty();

        leader.setData("/config/app/a", "v5");
        assertThat(versions("a")).containsExactly(5, 4);
        assertThat(ReleaseStore.of(leader.tree(), "app").newest()).isEqualTo(6);
    }

    @Test
    void lowering_the_revision_limit_prunes_existing_history() {
        leader.delete("/config/app/once");
        setRetention("\"revisions\": 2");
        submit(HistoryPruner.ExpiredHistoryFinder.due(leader.tree(), leader.timeMs(), ALL));
        assertThat(versions("a")).containsExactly(4, 3);
        assertThat(versions("once")).containsExactly(2, 1);
        assertThat(HistoryPruner.ExpiredHistoryFinder.due(leader.tree(), leader.timeMs(), ALL))
                .isEmpty();
    }

    @Test
    void nothing_expires_without_an_age_limit_and_partial_pruning_is_oldest_first() {
        assertThat(HistoryPruner.ExpiredHistoryFinder.due(leader.tree(), leader.timeMs() + 100 * DAY, ALL))
                .isEmpty();
        setRetention(0, 1);
        submit(HistoryPruner.ExpiredHistoryFinder.due(leader.tree(), leader.timeMs() + 2 * DAY, 2));
        assertThat(versions("a")).containsExactly(4, 3);
    }
}

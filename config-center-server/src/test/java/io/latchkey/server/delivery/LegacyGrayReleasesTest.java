package io.latchkey.server.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyConflict;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Gray releases that were started by an earlier server version, which recorded no base versions. */
class LegacyGrayReleasesTest {
    private static final ConfigKey KEY = new ConfigKey("shop", "pool");

    private final Leader leader = new Leader(new RevisionRule(HistoryLimits.DEFAULT));

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void submit(Request request) {
        assertThat(leader.submit(Submission.ofServer(request)).error()).isEqualTo(ErrorCode.OK);
    }

    private void publish(String value) {
        submit(
                leader.tree().node(KEY.path()) == null
                        ? new Request.Create(KEY.path(), bytes(value), Acl.OPEN, CreateMode.PERSISTENT)
                        : new Request.SetData(KEY.path(), bytes(value), Request.ANY_VERSION));
    }

    private void promote(boolean force) {
        GrayWrite write = new GrayWrite.Promote("shop", 1, new GrayWrite.ExpectedVersions(Map.of(), force));
        submit(new Request.Multi(
                write.plan(new ConfigTree(leader.tree()), Provenance.SERVER).requests()));
    }

    /** Creates the records as commit be7ce10e stored them. */
    private void startLegacyGrayRelease() {
        submit(new Request.Create("/config/shop", null, Acl.OPEN, CreateMode.PERSISTENT));
        publish("20");
        for (Map.Entry<String, String> node : List.of(
                Map.entry("/latchkey/gray", ""),
                Map.entry("/latchkey/gray/shop", "1"),
                Map.entry(
                        "/latchkey/gray/shop/1",
                        "{\"labels\":{},\"addresses\":[],\"percent\":10,\"v\":1,\"priority\":0,\"author\":\"ann\","
                                + "\"comment\":\"\",\"approved\":false}"),
                Map.entry("/latchkey/gray/shop/1/0", "{\"key\":\"pool\",\"base\":-1}\n50"))) {
            submit(new Request.Create(node.getKey(), bytes(node.getValue()), Acl.OPEN, CreateMode.PERSISTENT));
        }
    }

    private String live() {
        return new String(new ConfigTree(leader.tree()).get(KEY).value(), StandardCharsets.UTF_8);
    }

    @Test
    void legacy_gray_release_can_be_promoted() {
        startLegacyGrayRelease();
        promote(false);
        assertThat(live()).isEqualTo("50");
    }

    @Test
    void promoting_a_legacy_gray_release_over_a_newer_value_requires_force() {
        startLegacyGrayRelease();
        publish("5");
        assertThatThrownBy(() -> promote(false))
                .isInstanceOfSatisfying(
                        ConfigWriteException.class,
                        e -> assertThat(e.revealing(key -> true).conflicts())
                                .containsExactly(new KeyConflict("pool", 2)));
        assertThat(live()).isEqualTo("5");
        promote(true);
        assertThat(live()).isEqualTo("50");
    }
}

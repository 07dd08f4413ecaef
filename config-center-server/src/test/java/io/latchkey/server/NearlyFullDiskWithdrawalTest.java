package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.settings.Settings;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A required amount of free space that no disk has makes the server read-only, as a nearly full disk does. */
class NearlyFullDiskWithdrawalTest {
    private static final String SHOP = "namespaces/shop/";

    @TempDir
    Path dir;

    @Test
    void abort_pause_and_rollback_work_while_other_writes_are_rejected() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            ApiUser admin = new ApiUser(nodes, "admin");
            nodes.start(1, dir, Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY));
            nodes.awaitAll();
            admin.ok("PUT", SHOP + "keys/limit", "good");
            admin.ok("PUT", SHOP + "keys/limit", "bad");
            admin.ok("POST", SHOP + "gray", "{\"percent\":1,\"changes\":[{\"key\":\"a\",\"value\":\"1\"}]}");
            admin.ok(
                    "POST",
                    SHOP + "rollouts",
                    "{\"steps\":[\"1\",\"all\"],\"changes\":[{\"key\":\"b\",\"value\":\"1\"}]}");
            nodes.stop(1);
            nodes.start(
                    1,
                    dir,
                    Map.of(
                            Settings.HTTP_ADMIN_KEY,
                            ApiUser.ADMIN_KEY,
                            Settings.FREE_BYTES_MIN,
                            Long.toString(1L << 50)));
            nodes.awaitAll();
            EmbeddedNodes.until(
                    "the server is read-only", () -> nodes.cluster(1).getBoolean("readOnly"));

            assertThat(admin.send("PUT", SHOP + "keys/other", "1").body()).contains("read-only");
            assertThat(admin.ok("POST", SHOP + "rollouts/1/pause", "{}").getString("state"))
                    .isEqualTo("paused");
            assertThat(admin.send("POST", SHOP + "rollouts/1/resume", "{}").body())
                    .contains("read-only");
            assertThat(admin.ok("POST", SHOP + "rollouts/1/abort", "{}").getString("state"))
                    .isEqualTo("aborted");
            admin.ok("DELETE", SHOP + "gray/1", "");
            admin.ok("POST", SHOP + "rollback/limit", "{\"version\":1}");
            assertThat(admin.get(SHOP + "keys/limit").getString("value")).isEqualTo("good");
            assertThat(admin.get(SHOP + "gray").getJsonArray("gray")).isEmpty();
        }
    }
}

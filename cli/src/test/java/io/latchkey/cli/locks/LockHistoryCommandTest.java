package io.latchkey.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.api.locks.LockHistory;
import io.latchkey.server.api.locks.LockHistory.Gap;
import io.latchkey.server.api.locks.RecordedHold;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockHistoryCommandTest {
    @Test
    void history_lists_holds_and_terms_and_a_lock_may_still_be_named_history(@TempDir Path dir) throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir);
                LockClient client = LockClient.connect(ClientOptions.builder(server.clientAddress())
                        .owner("pod\u001b[2J3")
                        .sessionTimeout(Duration.ofSeconds(40))
                        .connectTimeout(Waiting.BOUND)
                        .build())) {
            client.lock("nightly").acquire().release();
            Waiting.get(client.election("scheduler").campaign());
            server.runOk("locks");
            client.lock("history").acquire();
            Waiting.until(
                    "the HTTP API reports the holder of the lock",
                    () -> server.runOk("locks", "history").contains("PLACE"));
            assertThat(server.runOk("locks", "--order", "held")).containsSubsequence("scheduler", "history");
            assertThat(server.runOk("locks", "history")).contains("PLACE");
            server.runOk("locks", "history", "--force-release", "--reason", "stuck", "--author", "ann", "--yes");

            assertThat(server.runOk("locks", "history", "nightly"))
                    .contains("pod", "released")
                    .doesNotContain("\u001b")
                    .hasLineCount(2);
            assertThat(server.runOk("locks", "history", "--election", "scheduler"))
                    .contains("still held");
            assertThat(server.runOk("locks", "history", "--lost", "--since", "1h"))
                    .contains("history", "lost: force-released")
                    .hasLineCount(2);
            assertThat(server.runOk("locks", "nightly", "--at", "2020-01-01 03:12"))
                    .isEqualTo("no matching holds are recorded\n");
            assertThat(server.runOk("locks", "nightly", "--at", "2999-01-01"))
                    .containsSubsequence("no matching holds", "previous hold", "pod", "released");
            JsonNode later = Json.parse(server.runOk("locks", "nightly", "--at", "2999-01-01", "-o", "json"));
            assertThat(later.path("holds")).isEmpty();
            assertThat(later.at("/previous/hold/outcome").asText()).isEqualTo("RELEASED");
            assertThat(server.run("locks", "history", "scheduler").err()).contains("add --election");
            assertThat(server.run("locks", "history", "--election", "nightly").err())
                    .contains("omit --election");
            assertThat(server.run("locks", "history", "unknown").err()).doesNotContain("--election");
            CliRun.assertFails(server.run("locks", "history", "nightly", "--at", "25:00"), ExitCode.USAGE, "25:00");
            CliRun.assertFails(server.run("locks", "nightly", "extra"), ExitCode.USAGE, "extra");
        }
    }

    @Test
    void servers_fill_each_others_gaps() {
        MergedLockHistory merged = new MergedLockHistory(10);
        merged.add(page(1, 20, 90, hold("9", 10L, 90, null, "UNKNOWN")));
        merged.add(page(2, 0, 25, hold("10", 50L, 55, 5L, "RELEASED"), hold("9", null, 50, null, "FORCED")));

        assertThat(merged.result().holds())
                .containsExactly(hold("10", 50L, 55, 5L, "RELEASED"), hold("9", 10L, 50, 40L, "FORCED"));
        assertThat(merged.result().gaps()).containsExactly(new Gap(20, 25, "", ""));
    }

    private static List<LockHistory> page(int server, long gapFromMs, long gapToMs, RecordedHold... holds) {
        return List.of(new LockHistory(
                List.of(server), 100, List.of(holds), List.of(new Gap(gapFromMs, gapToMs, "", "")), null));
    }

    private static RecordedHold hold(
            String token, @Nullable Long startMs, long endMs, @Nullable Long durationMs, String outcome) {
        return new RecordedHold(
                "/locks/a",
                "a",
                "LOCK",
                "MUTEX",
                "",
                "0x1",
                token,
                0,
                startMs,
                null,
                endMs,
                durationMs,
                outcome,
                false);
    }
}

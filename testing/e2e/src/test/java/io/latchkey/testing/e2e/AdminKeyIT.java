package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that require the admin key. */
@Tag("e2e")
class AdminKeyIT {
    private static final String KEY = "open sesame, please";

    @TempDir
    Path dir;

    @Test
    void force_release_and_member_add_require_the_admin_key() throws Exception {
        Path correct = Files.writeString(dir.resolve("right"), KEY + "\n");
        Path wrong = Files.writeString(dir.resolve("wrong"), "open barley, please\n");
        try (Cluster cluster = Cluster.startedWithHttp(dir, 1, "adminKey: " + KEY);
                Program holder = new Shell(dir, cluster)
                        .start("lock", "a", "--", "sh", "-c", "echo held; " + Shell.RUN_UNTIL_KILLED)) {
            holder.awaitOutput("held");
            String[] release = {"locks", "a", "--force-release", "--reason", "its host is gone", "--yes"};
            String[] add = {"members", "add", "7=127.0.0.1:1", "--observer"};
            for (String[] command : List.of(release, add)) {
                assertRejected(cluster, "requires the admin key", command);
                assertRejected(cluster, "invalid admin key", with(command, "--admin-key-file", wrong));
            }
            assertThat(holder.running()).isTrue();
            for (String[] command : List.of(release, add)) {
                assertThat(run(cluster, with(command, "--admin-key-file", correct)))
                        .startsWith("0 ");
            }
            assertThat(holder.awaitExit()).isEqualTo(7);
            assertThat(Files.readString(dir.resolve("node-1.log")))
                    .contains("invalid admin key from")
                    .doesNotContain("sesame", "barley");
        }
    }

    @Test
    void server_generates_an_admin_key_file_if_none_is_configured() throws Exception {
        String[] add = {"members", "add", "7=127.0.0.1:1", "--observer"};
        try (Cluster cluster = Cluster.started(dir, 1)) {
            Path file = cluster.dataDir(1).resolve("admin.key");
            Path elsewhere = Files.move(file, dir.resolve("elsewhere"));
            assertRejected(cluster, "requires the admin key (stored in " + file, add);
            Files.writeString(file, "another secret\n");
            assertRejected(cluster, "requires the admin key (stored in " + file, add);
            Files.move(elsewhere, file, StandardCopyOption.REPLACE_EXISTING);
            assertThat(run(cluster, add)).startsWith("0 ");
        }
    }

    private void assertRejected(Cluster cluster, String reason, String... command) {
        assertThat(run(cluster, command)).startsWith("1 ").contains(reason, "--admin-key-file");
    }

    private static String[] with(String[] command, String option, Path file) {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of(option, file.toString()));
        return all.toArray(String[]::new);
    }

    /** Returns the exit code followed by the output. */
    private String run(Cluster cluster, String... command) {
        CommandResult result = new Shell(dir, cluster).runInProcess(command);
        return result.exitCode() + " " + result.output();
    }
}

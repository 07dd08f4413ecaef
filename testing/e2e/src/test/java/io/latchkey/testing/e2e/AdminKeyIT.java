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

/** A server that has an administrator's key, and the commands that want it. */
@Tag("e2e")
class AdminKeyIT {
    private static final String KEY = "open sesame, please";

    @TempDir
    Path dir;

    @Test
    void a_lock_is_taken_away_and_a_member_added_with_the_key_only() throws Exception {
        Path right = Files.writeString(dir.resolve("right"), KEY + "\n");
        Path wrong = Files.writeString(dir.resolve("wrong"), "open barley, please\n");
        try (Cluster cluster = Cluster.startedWithHttp(dir, 1, "adminKey: " + KEY);
                Program holder = new Shell(dir, cluster)
                        .begin("lock", "a", "--", "sh", "-c", "echo held; " + Shell.UNTIL_ENDED)) {
            holder.awaitSaid("held");
            String[] release = {"locks", "a", "--force-release", "--reason", "its host is gone", "--yes"};
            String[] add = {"members", "add", "7=127.0.0.1:1", "--observer"};
            for (String[] command : List.of(release, add)) {
                refused(cluster, "requires the admin key", command);
                refused(cluster, "invalid admin key", with(command, "--admin-key-file", wrong));
            }
            assertThat(holder.running()).isTrue();
            for (String[] command : List.of(release, add)) {
                assertThat(run(cluster, with(command, "--admin-key-file", right)))
                        .startsWith("0 ");
            }
            assertThat(holder.awaitEnd()).isEqualTo(7);
            assertThat(Files.readString(dir.resolve("node-1.log")))
                    .contains("invalid admin key from")
                    .doesNotContain("sesame", "barley");
        }
    }

    @Test
    void a_server_that_was_given_none_makes_one_for_those_who_may_read_its_data() throws Exception {
        String[] add = {"members", "add", "7=127.0.0.1:1", "--observer"};
        try (Cluster cluster = Cluster.started(dir, 1)) {
            Path file = cluster.dataDir(1).resolve("admin.key");
            Path elsewhere = Files.move(file, dir.resolve("elsewhere"));
            refused(cluster, "requires the admin key (stored in " + file, add);
            Files.writeString(file, "another secret\n");
            refused(cluster, "requires the admin key (stored in " + file, add);
            Files.move(elsewhere, file, StandardCopyOption.REPLACE_EXISTING);
            assertThat(run(cluster, add)).startsWith("0 ");
        }
    }

    private void refused(Cluster cluster, String why, String... command) {
        assertThat(run(cluster, command)).startsWith("1 ").contains(why, "--admin-key-file");
    }

    private static String[] with(String[] command, String option, Path file) {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of(option, file.toString()));
        return all.toArray(String[]::new);
    }

    /** Exit code and all that was said. */
    private String run(Cluster cluster, String... command) {
        CommandResult ended = new Shell(dir, cluster).here(command);
        return ended.exitCode() + " " + ended.said();
    }
}

package io.latchkey.server;

import static io.latchkey.server.EmbeddedNodes.create;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.settings.Settings;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Servers on small disks that fill up. Mounting them requires root; otherwise the tests are skipped. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "mounts a tmpfs")
@Tag("e2e")
class NearlyFullDiskTest {
    private static final long MIB = 1 << 20;

    @TempDir
    Path dir;

    private final List<Path> mounted = new ArrayList<>();
    private EmbeddedNodes nodes = EmbeddedNodes.standalone();

    @AfterEach
    void stopAll() throws Exception {
        nodes.close();
        for (Path disk : mounted) {
            run("umount", "-l", disk.toString());
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return process.waitFor() == 0;
    }

    private Path disk(int id) {
        return dir.resolve("disk-" + id);
    }

    /** Starts a server on an 80 MiB disk with a reserve of 16 MiB. */
    private void start(int id) throws Exception {
        Path disk = Files.createDirectories(disk(id));
        boolean mount = run("mount", "-t", "tmpfs", "-o", "size=80m", "tmpfs", disk.toString());
        Assumptions.assumeTrue(mount, "cannot mount a tmpfs here, so no disk can be filled");
        mounted.add(disk);
        nodes.start(id, disk.resolve("data"), Map.of(Settings.FREE_BYTES_MIN, Long.toString(16 * MIB)));
    }

    private void startThree() throws Exception {
        nodes = EmbeddedNodes.three();
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
    }

    /** Fills the disk until 8 MiB remain. */
    private void fill(int id) throws IOException {
        Path disk = disk(id);
        ByteBuffer zeros = ByteBuffer.allocate((int) MIB);
        try (FileChannel file =
                FileChannel.open(disk.resolve("ballast"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (Files.getFileStore(disk).getUsableSpace() > 8 * MIB) {
                file.write(zeros.clear());
            }
        }
    }

    private void free(int id) throws IOException {
        Files.delete(disk(id).resolve("ballast"));
    }

    private void awaitReadOnly(int id, boolean readOnly) throws TimeoutException {
        EmbeddedNodes.until(
                "server " + id + " detects the change in free disk space",
                () -> nodes.cluster(id).getBoolean("readOnly") == readOnly);
    }

    @Test
    void nearly_full_disk_rejects_writes_until_space_is_freed() throws Exception {
        start(1);
        try (ZooKeeper client = nodes.connect(1)) {
            create(client, "/before");
            create(client, "/lock");
            fill(1);
            awaitReadOnly(1, true);
            assertThatThrownBy(() -> create(client, "/refused"))
                    .isInstanceOf(KeeperException.NotReadOnlyException.class);
            assertThatThrownBy(() -> client.setData("/before", new byte[1], -1))
                    .isInstanceOf(KeeperException.NotReadOnlyException.class);
            assertThat(client.getData("/before", false, null)).isNotNull();
            client.delete("/lock", -1);
            assertThat(client.exists("/lock", false)).isNull();
            HttpResponse<String> rejected = nodes.http(1, "PUT", "/api/v1/namespaces/default/keys/key");
            assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(503);
            assertThat(rejected.body()).contains("read-only", "nearly full");
            assertThat(nodes.http(1, "GET", "/readyz?verbose").body()).contains("\"ready\":true", "\"readOnly\":true");
            nodes.connect(1).close(); // sessions can still be opened and closed

            free(1);
            awaitReadOnly(1, false);
            create(client, "/refused");
        }
    }

    @Test
    void follower_with_a_nearly_full_disk_does_not_block_writes_on_other_servers() throws Exception {
        startThree();
        int follower = nodes.awaitLeader() == 1 ? 2 : 1;
        int other = follower == 1 ? 2 : 1;
        fill(follower);
        awaitReadOnly(follower, true);
        try (ZooKeeper onFollower = nodes.connect(follower);
                ZooKeeper elsewhere = nodes.connect(other)) {
            create(elsewhere, "/x");
            onFollower.sync("/", (code, path, context) -> {}, null);
            assertThat(onFollower.exists("/x", false)).isNotNull();
            assertThat(nodes.cluster(follower).getBoolean("serving")).isTrue();
        }
    }

    @Test
    void leader_with_a_nearly_full_disk_transfers_leadership() throws Exception {
        startThree();
        int leader = nodes.awaitLeader();
        int other = leader == 1 ? 2 : 1;
        try (ZooKeeper elsewhere = nodes.connect(other)) {
            create(elsewhere, "/before");
            fill(leader);
            awaitReadOnly(leader, true);
            EmbeddedNodes.until("leadership moves while writes continue", () -> {
                create(elsewhere, "/n" + System.nanoTime());
                int now = nodes.leader();
                return now != leader && now != 0;
            });
            create(elsewhere, "/after");
            EmbeddedNodes.until(
                    "the former leader is following",
                    () -> nodes.cluster(leader).getString("role").equals("FOLLOWING"));
        }
    }
}

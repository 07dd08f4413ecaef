package io.latchkey.server;

import static io.latchkey.server.EmbeddedNodes.create;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.codec.QuorumFormat;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.storage.CorruptDataException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers whose data was corrupted while they were down. */
@Tag("e2e")
class CorruptDiskTest {
    private static final String MEMBERS = "/latchkey/members";
    private static final List<String> PATHS = List.of("/first", "/damaged", "/last");

    /** One second in total. Connected servers elect a leader within a tenth of that. */
    private static final int CHECKS = 20;

    private static final long CHECK_INTERVAL_NANOS = 50_000_000;

    @TempDir
    Path dir;

    private EmbeddedNodes nodes = EmbeddedNodes.standalone();

    @AfterEach
    void stopAll() throws Exception {
        nodes.close();
    }

    private Path data(int id) {
        return dir.resolve("node-" + id);
    }

    private void start(int id) throws Exception {
        nodes.start(id, data(id), Map.of());
    }

    private void startThree() throws Exception {
        nodes = EmbeddedNodes.three();
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        nodes.awaitLeader();
    }

    private Path lastSegment(int id) throws IOException {
        try (Stream<Path> files = Files.list(data(id).resolve("journal"))) {
            List<Path> active = files.filter(f -> f.toString().endsWith(".cq4")).toList();
            assertThat(active).hasSize(1);
            return active.get(0);
        }
    }

    /** Corrupts the first occurrence of this text in the last journal segment, which is fully durable. */
    private void corrupt(int id, String text) throws IOException {
        try (FileChannel file = FileChannel.open(lastSegment(id), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer all = ByteBuffer.allocate(1 << 20);
            file.read(all, 0);
            int middle = new String(all.array(), StandardCharsets.ISO_8859_1).indexOf(text);
            assertThat(middle).isPositive();
            file.write(ByteBuffer.wrap(new byte[] {'?'}), middle);
        }
    }

    private void write(int id) throws Exception {
        try (ZooKeeper client = nodes.connect(id)) {
            for (String path : PATHS) {
                create(client, path);
            }
        }
    }

    /** Asserts that this server has all writes, which a write through another server does not guarantee. */
    private void assertWritten(int id) throws Exception {
        try (ZooKeeper client = nodes.connect(id)) {
            client.sync("/", (code, path, context) -> {}, null);
            for (String path : PATHS) {
                assertThat(client.exists(path, false)).as(path).isNotNull();
            }
        }
    }

    @Test
    void server_with_a_corrupt_journal_is_repaired_by_peers_and_votes_again() throws Exception {
        startThree();
        write(1);
        int victim = nodes.awaitLeader() == 2 ? 1 : 2;
        assertWritten(victim);
        nodes.stop(victim);
        corrupt(victim, "LJ"); // the segment header, so the segment's content is unknown
        start(victim);
        try (ZooKeeper client = nodes.connect(victim)) {
            client.sync("/", (code, path, context) -> {}, null);
            assertThat(client.getData("/damaged", false, null)).isNotNull();
        }
        assertThat(data(victim).resolve("damaged-1/reason.txt")).content().contains("the journal is corrupt");
        assertThat(data(victim).resolve("damaged-1/journal")).isDirectoryContaining("glob:**.cq4");

        // The server is readmitted: with one of the others down, the quorum needs it.
        int third = nodes.awaitLeader() == 3 ? 1 + 2 - victim : 3;
        try (ZooKeeper client = nodes.connect(victim)) {
            awaitVote(client, victim);
        }
        nodes.stop(third);
        try (ZooKeeper client = nodes.connect(victim)) {
            create(client, "/with-the-repaired-one");
        }
    }

    @Test
    void servers_with_different_corrupt_records_repair_each_other() throws Exception {
        startThree();
        write(1);
        for (int id = 1; id <= 3; id++) {
            assertWritten(id);
        }
        for (int id = 1; id <= 3; id++) {
            nodes.stop(id);
        }
        corrupt(1, "/first");
        corrupt(2, "/damaged");
        start(1);
        assertThat(nodes.http(1, "GET", "/readyz?verbose").body())
                .contains("the journal is corrupt")
                .contains("is fetching proposal");
        start(2);
        start(3);
        nodes.awaitLeader();
        for (int id = 1; id <= 3; id++) {
            assertWritten(id);
            assertThat(data(id).resolve("damaged-1")).doesNotExist();
        }
    }

    /** Waits until a completed reconfiguration lists a new disk ID for this server. */
    private static void awaitVote(ZooKeeper client, int id) throws TimeoutException {
        EmbeddedNodes.until("server " + id + " votes again", () -> {
            if (client.exists(MEMBERS, false) == null) {
                return false;
            }
            QuorumConfig config = QuorumFormat.decode(client.getData(MEMBERS, false, null));
            return !config.isJoint()
                    && Objects.requireNonNull(config.member(id)).disk() != 0;
        });
    }

    /** Returns whether a server sees the other one in the LOOKING state. */
    private boolean seesLooking(int id, int other) {
        return nodes.cluster(id).getJsonArray("servers").stream()
                .map(JsonObject.class::cast)
                .anyMatch(server -> server.getInteger("serverId") == other
                        && server.getString("role").equals("LOOKING"));
    }

    @Test
    void wiped_server_does_not_help_elect_a_leader_that_lacks_committed_writes() throws Exception {
        startThree();
        int upToDate = nodes.awaitLeader();
        int lagging = upToDate == 3 ? 2 : 3;
        int wiped = 1 + 2 + 3 - lagging - upToDate;
        nodes.stop(lagging);
        write(upToDate);
        nodes.stop(wiped);
        nodes.stop(upToDate);
        try (Stream<Path> all = Files.walk(data(wiped))) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        start(wiped);
        start(lagging);
        EmbeddedNodes.until(
                "each server sees the other as LOOKING",
                () -> seesLooking(wiped, lagging) && seesLooking(lagging, wiped));
        for (int i = 0; i < CHECKS; i++) {
            assertThat(nodes.leader())
                    .as("a server without /last must not be elected")
                    .isZero();
            LockSupport.parkNanos(CHECK_INTERVAL_NANOS);
        }
        start(upToDate);
        nodes.awaitLeader();
        try (ZooKeeper client = nodes.connect(lagging)) {
            client.sync("/", (code, path, context) -> {}, null);
            assertThat(client.exists("/last", false)).isNotNull();
        }
    }

    @Test
    void single_server_with_a_corrupt_journal_fails_to_start_without_quarantine() throws Exception {
        start(1);
        write(1);
        nodes.stop(1);
        corrupt(1, "/damaged");
        assertThatThrownBy(() -> start(1))
                .hasRootCauseInstanceOf(CorruptDataException.class)
                .hasMessageContaining("journal is corrupt");
        assertThat(data(1).resolve("damaged-1")).doesNotExist();
    }
}

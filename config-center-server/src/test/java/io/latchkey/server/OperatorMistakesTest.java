package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.backup.OfflineServerData;
import io.latchkey.server.membership.MemberReportedValuesFile;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.storage.BackupFile;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Applies each mistake to server 2 of three servers with real disks. */
@Tag("e2e")
class OperatorMistakesTest {
    private static final int MISTAKEN = 2;

    private enum Outcome {
        /** The server does not start, and modifies no file. */
        REFUSES,
        /** The same, once it has reached a peer. */
        EXITS,
        CONFLICTS,
        QUARANTINES,
        /** The exception in the guarantees. */
        UNDETECTED
    }

    private interface Step {
        void run(OperatorMistakesTest test) throws Exception;
    }

    private enum Mistake {
        RESTORE(Outcome.CONFLICTS, "was restored", t -> t.restore(MISTAKEN, null)),
        RESTORE_WITH_A_LOW_EPOCH(Outcome.CONFLICTS, "was restored", t -> t.restore(MISTAKEN, 100L)),
        DEFAULT_SETTINGS(Outcome.REFUSES, "members [1, 2, 3]", t -> t.standalone = true),
        DEFAULT_SETTINGS_IN_AN_UPGRADE(Outcome.REFUSES, "servers [1, 3]", t -> {
            t.removeIdentity(MISTAKEN);
            t.standalone = true;
        }),
        ONLY_ITSELF_AS_PEER(
                Outcome.REFUSES, "lists [2]", t -> t.wrong.put(Settings.PEERS_SERVERS, "2=127.0.0.1:" + Ports.free())),
        NEW_LOG_DIR(
                Outcome.REFUSES,
                "run 'mkdir -p ",
                t -> t.wrong.put(Settings.LOG_DIR, t.logDir().toString())),
        UNMOUNTED_JOURNAL(Outcome.REFUSES, "Mount the journal's disk", t -> {
            t.useCopyOfJournal();
            t.moveAside(t.logDir().resolve("journal"));
        }),
        OUTDATED_JOURNAL(Outcome.REFUSES, "outdated copy", t -> {
            t.useCopyOfJournal();
            t.wrong.clear();
        }),
        EMPTIED_SEGMENT(Outcome.QUARANTINES, "truncated or lost", t -> Files.write(t.lastSegment(), new byte[0])),
        DELETED_SEGMENT(Outcome.QUARANTINES, "segment", t -> Files.delete(t.lastSegment())),
        COPY_OF_A_PEER(Outcome.EXITS, "belongs to server 3", t -> t.install(t.older(3), MISTAKEN)),
        WRONG_ID(Outcome.EXITS, "set 'id: 2'", t -> {
            t.wrong.put(Settings.ID, "4");
            t.wrong.put(Settings.PEERS_SERVERS, t.nodes.servers() + ",4=127.0.0.1:" + Ports.free());
        }),
        OTHER_CLUSTER(Outcome.CONFLICTS, "belongs to cluster", OperatorMistakesTest::installOtherCluster),
        OTHER_CLUSTER_OF_AN_EARLIER_RELEASE(Outcome.CONFLICTS, "data conflict", t -> {
            t.installOtherCluster();
            t.removeIdentity(MISTAKEN);
        }),
        OLDER_COPY(Outcome.UNDETECTED, "transaction ", t -> t.install(t.older(MISTAKEN), MISTAKEN));

        final Outcome outcome;
        final String message;
        final Step step;

        Mistake(Outcome outcome, String message, Step step) {
            this.outcome = outcome;
            this.message = message;
            this.step = step;
        }
    }

    @TempDir
    Path dir;

    private final Map<Setting<?>, String> wrong = new HashMap<>();
    private boolean standalone;
    private EmbeddedNodes nodes;
    private final List<String> acknowledged = new ArrayList<>();
    private long fencingToken;

    /** Leaves a running cluster, with a backup and a copy of each directory from before its last start. */
    @BeforeEach
    void startCluster() throws Exception {
        nodes = EmbeddedNodes.three();
        start(1, 2, 3);
        write(1);
        awaitClusterId();
        Path peerCache = data(MISTAKEN).resolve("member-features");
        Waiting.until(
                "the server has stored the reports of both peers",
                () -> MemberReportedValuesFile.servers(peerCache).size() == 2);
        stop(1, 2, 3);
        for (int id = 1; id <= 3; id++) {
            copy(data(id), older(id));
        }
        DataTree tree = storedTree(1);
        try (OutputStream out = Files.newOutputStream(dir.resolve("backup"))) {
            BackupFile.write(out, tree.zxid(), body -> TreeFormat.write(tree, body));
        }
        start(1, 2, 3);
        nodes.awaitAll();
    }

    @AfterEach
    void stopCluster() throws Exception {
        nodes.close();
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void mistake_loses_no_write_while_the_peers_are_healthy(Mistake mistake) throws Exception {
        write(1);
        stop(MISTAKEN);
        write(1);
        apply(mistake);
        assertRecovery(mistake);
    }

    /** Only server 1 still has the last write, and it is down while the other two could form a quorum. */
    @ParameterizedTest
    @EnumSource
    void mistake_loses_no_write_while_a_peer_lags(Mistake mistake) throws Exception {
        stop(3);
        write(1);
        stop(1, MISTAKEN);
        start(3);
        if (mistake == Mistake.COPY_OF_A_PEER) {
            start(1); // Server 3 alone does not rule out that all servers have its copy.
        }
        apply(mistake);
        if (mistake.outcome == Outcome.UNDETECTED) {
            nodes.awaitAll();
            nodes.connect(3).close();
            start(1);
            assertConflict(1, mistake.message);
            stop(1);
            assertThat(storedTree(1).node(acknowledged.get(1))).isNotNull();
            return;
        }
        if (mistake != Mistake.COPY_OF_A_PEER) {
            assertThat(engine(3).isServing()).isFalse();
            start(1);
        }
        assertRecovery(mistake);
    }

    @Test
    void restore_on_all_servers_starts_a_cluster_that_rejects_the_same_restore_on_one() throws Exception {
        stop(1, 2, 3);
        for (int id = 1; id <= 3; id++) {
            restore(id, null);
        }
        start(1, 2);
        write(1);
        start(3);
        awaitClusterId();
        assertIntact(3);

        stop(MISTAKEN);
        apply(Mistake.RESTORE);
        assertRecovery(Mistake.RESTORE);
    }

    @Test
    void copy_of_one_directory_on_all_servers_recovers_the_cluster() throws Exception {
        stop(1, 2, 3);
        for (int id = 1; id <= 3; id++) {
            install(older(1), id);
        }
        start(3, 2, 1);
        for (int id = 1; id <= 3; id++) {
            assertIntact(id);
        }
    }

    @Test
    void empty_server_that_lists_only_itself_stops_serving() throws Exception {
        stop(1);
        moveAside(data(1));
        nodes.start(1, data(1), Map.of(Settings.PEERS_SERVERS, nodes.servers().split(",")[0]));
        Waiting.until(
                "the server has stepped down",
                () -> engine(1).dataConflict() != null && !engine(1).isServing());
        assertIntact(3);
    }

    @Test
    void servers_without_an_identity_adopt_that_of_a_peer() throws Exception {
        String cluster = clusterId(3);
        stop(1, 2, 3);
        removeIdentity(1);
        removeIdentity(2);
        start(1, 2);
        assertIntact(1);
        start(3);
        awaitClusterId();
        assertThat(clusterId(1)).isEqualTo(cluster);
    }

    private void apply(Mistake mistake) throws Exception {
        mistake.step.run(this);
        wrong.put(Settings.CLIENT_READ_ONLY_MODE, "true");
        ServerConfig config = standalone
                ? EmbeddedNodes.standalone().config(1, data(MISTAKEN), wrong)
                : nodes.config(MISTAKEN, data(MISTAKEN), wrong);
        Map<Path, String> before = dataFiles();
        CompletableFuture<?> started = nodes.deploy(MISTAKEN, config);
        switch (mistake.outcome) {
            case REFUSES -> assertThatThrownBy(() -> Waiting.get(started)).hasMessageContaining(mistake.message);
            case EXITS -> {
                assertThat(nodes.awaitFatalError()).hasMessageContaining(mistake.message);
                Waiting.until("the startup has ended", started::isDone);
            }
            case CONFLICTS -> {
                Waiting.get(started);
                assertConflict(MISTAKEN, mistake.message);
                assertRejectsReadOnlyClient();
            }
            case QUARANTINES -> {
                Waiting.get(started);
                assertThat(data(MISTAKEN).resolve("damaged-1/reason.txt"))
                        .content()
                        .contains(mistake.message);
            }
            case UNDETECTED -> Waiting.get(started);
        }
        if (mistake.outcome == Outcome.REFUSES || mistake.outcome == Outcome.EXITS) {
            assertThat(dataFiles()).isEqualTo(before);
        }
    }

    private void assertConflict(int id, String message) throws Exception {
        for (int server : List.of(id, 3)) {
            Waiting.until(
                    "server " + server + " reports the conflict",
                    () -> engine(server).dataConflict() != null);
            assertThat(nodes.cluster(server).getJsonArray("attention").encode()).contains(message);
            assertThat(nodes.http(server, "GET", "/metrics").body()).contains("latchkey_data_conflict 1");
        }
        assertThat(nodes.http(id, "GET", "/api/v1/namespaces").statusCode()).isEqualTo(503);
    }

    private void assertRejectsReadOnlyClient() throws Exception {
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + nodes.clientPort(MISTAKEN), 40_000, event -> {}, true);
        try {
            assertThatThrownBy(() -> client.exists("/", false))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);
        } finally {
            client.close();
        }
    }

    private void assertRecovery(Mistake mistake) throws Exception {
        assertIntact(1);
        assertIntact(3);
        if (mistake.outcome != Outcome.QUARANTINES && mistake.outcome != Outcome.UNDETECTED) {
            assertThat(nodes.node(MISTAKEN).isReady()).isFalse();
            stop(MISTAKEN);
            moveAside(data(MISTAKEN));
            start(MISTAKEN);
        }
        assertIntact(MISTAKEN);
        Waiting.until("the conflict is over", () -> engine(3).dataConflict() == null);
    }

    private void assertIntact(int id) throws Exception {
        assertThat(write(id)).containsAll(acknowledged);
    }

    /** Creates a znode, whose zxid would be the fencing token of a lock. Returns the paths of its siblings. */
    private List<String> write(int id) throws Exception {
        Waiting.until("server " + id + " is serving", nodes.node(id)::isReady);
        ZooKeeper client = nodes.connect(id);
        try {
            Stat stat = new Stat();
            acknowledged.add(client.create(
                    "/write-" + acknowledged.size(), null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, stat));
            assertThat(stat.getCzxid()).isGreaterThan(fencingToken);
            fencingToken = stat.getCzxid();
            return client.getChildren("/", false).stream()
                    .map(name -> "/" + name)
                    .toList();
        } finally {
            client.close();
        }
    }

    private void restore(int id, Long epoch) throws IOException {
        moveAside(data(id));
        new BackupRestore(progress -> {})
                .run(dir.resolve("backup"), data(id), data(id), new BackupRestore.Options(epoch, false, false));
    }

    private void installOtherCluster() throws Exception {
        moveAside(data(MISTAKEN));
        try (EmbeddedNodes other = EmbeddedNodes.standalone()) {
            other.start(MISTAKEN, data(MISTAKEN), Map.of());
            other.connect(MISTAKEN).close();
        }
    }

    private void useCopyOfJournal() throws Exception {
        copy(data(MISTAKEN).resolve("journal"), Files.createDirectory(logDir()).resolve("journal"));
        DiskConfig moved = new DiskConfig(data(MISTAKEN), logDir(), 1 << 18, 8 << 10, false, 0);
        try (DiskStorage storage = DiskStorage.open(moved)) {
            assertThat(storage.recover().log()).isNotEmpty();
        }
        wrong.put(Settings.LOG_DIR, logDir().toString());
    }

    /** Leaves the files that an earlier release writes. */
    private void removeIdentity(int id) throws IOException {
        for (String file : List.of("journal/identity", "journal/committed", "snapshots/identity")) {
            Files.delete(data(id).resolve(file));
        }
    }

    private void awaitClusterId() throws Exception {
        EmbeddedNodes.until(
                "all servers have stored the same cluster ID",
                () -> !clusterId(1).equals("cluster=0")
                        && clusterId(1).equals(clusterId(2))
                        && clusterId(1).equals(clusterId(3)));
    }

    private String clusterId(int id) throws IOException {
        return Files.readAllLines(data(id).resolve("snapshots/identity")).get(2);
    }

    private Path lastSegment() throws IOException {
        return dataFiles().keySet().stream()
                .filter(file -> file.toString().endsWith(".cq4"))
                .findFirst()
                .orElseThrow();
    }

    private Map<Path, String> dataFiles() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        for (String directory : List.of("journal", "snapshots")) {
            try (Stream<Path> all = Files.walk(data(MISTAKEN).resolve(directory))) {
                for (Path file : all.toList()) {
                    files.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
                }
            }
        }
        return files;
    }

    private DataTree storedTree(int id) throws IOException {
        return OfflineServerData.read(data(id), null).latestTree(progress -> {});
    }

    private void install(Path source, int id) throws IOException {
        moveAside(data(id));
        copy(source, data(id));
    }

    private void moveAside(Path directory) throws IOException {
        Files.move(directory, Files.createTempDirectory(dir, "aside").resolve("old"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : all.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private void start(int... ids) throws Exception {
        for (int id : ids) {
            nodes.start(id, data(id), Map.of());
        }
    }

    private void stop(int... ids) throws Exception {
        for (int id : ids) {
            nodes.stop(id);
        }
    }

    private ZabServer engine(int id) {
        return nodes.node(id).engine();
    }

    private Path data(int id) {
        return dir.resolve("data-" + id);
    }

    private Path older(int id) {
        return dir.resolve("older-" + id);
    }

    private Path logDir() {
        return dir.resolve("log");
    }
}

package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.ProcessContext;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.runtime.engine.ReplicatedServer;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code latchkey inspect} on directories that real engines have written. */
@Tag("e2e")
class InspectTest {
    @TempDir
    Path dir;

    private Path data;

    @BeforeEach
    void write() throws Exception {
        data = dir.resolve("data");
        write(data, "/a", "/b", "/c");
    }

    private static DiskConfig config(Path data) {
        return new DiskConfig(data, data, 1 << 18, 8 << 10, false, 0);
    }

    /** Starts a standalone server, creates these znodes, stops it and writes a snapshot of the final tree. */
    private static void write(Path data, String... paths) throws Exception {
        Storage storage = DiskStorage.open(config(data));
        EngineConfig engine = EngineConfig.of(ZabConfig.of(1, QuorumConfig.majorityOf(1)));
        CompletableFuture<Void> serving = new CompletableFuture<>();
        CompletableFuture<DataTree> last = new CompletableFuture<>();
        ReplicatedServer server =
                ReplicatedServer.create(engine, storage, PeerTransport.none(), List.of(), last::completeExceptionally);
        Subscriber subscriber = batch -> {
            if (batch.state().serving()) {
                serving.complete(null);
            }
            for (Committed committed : batch.committed()) {
                if (committed.replyTo() != null && committed.replyTo().handle().equals(paths[paths.length - 1])) {
                    last.complete(committed.tree());
                }
            }
        };
        server.start();
        server.subscribe(subscriber);
        serving.get(5, TimeUnit.MINUTES);
        for (String path : paths) {
            Request create =
                    new Request.Create(path, path.getBytes(StandardCharsets.UTF_8), Acl.OPEN, CreateMode.PERSISTENT);
            assertThat(server.submit(Submission.ofServer(create), new ReplyTo(subscriber, path)))
                    .isTrue();
        }
        DataTree tree = last.get(5, TimeUnit.MINUTES);
        server.close();
        try (Storage again = DiskStorage.open(config(data))) {
            again.recover();
            again.snapshots().write(tree.zxid(), out -> TreeFormat.write(tree, out));
        }
    }

    private CliRun run(String... arguments) {
        ProcessContext context = new ProcessContext(
                Map.of(), "ann", dir, InputStream.nullInputStream(), () -> List.of("no-such-java"), action -> {});
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine root = LatchkeyCommand.commandLine(context)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
        return new CliRun(root.execute(arguments), out.toString(), err.toString());
    }

    private static Path journalFile(Path data, String znode) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("journal"))) {
            for (Path file : files.toList()) {
                if (file.toString().contains("segment-") && offset(file, znode) > 0) {
                    return file;
                }
            }
        }
        throw new AssertionError(znode + " is not in the journal");
    }

    /** Includes the length prefix in the search, because two bytes alone sometimes occur in the random data. */
    private static int offset(Path file, String znode) throws IOException {
        String journal = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        return journal.indexOf((char) (znode.length() << 1) + znode) + 1;
    }

    private static void corrupt(Path data, String znode) throws IOException {
        Path file = journalFile(data, znode);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {'?'}), offset(file, znode));
        }
    }

    private static Map<String, Long> files(Path root) throws IOException {
        Map<String, Long> found = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.toList()) {
                found.put(file.toString(), Files.getLastModifiedTime(file).toMillis());
            }
        }
        return found;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : all.toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    @Test
    void list_prints_segments_snapshots_and_a_history_summary() throws Exception {
        Map<String, Long> before = files(dir);
        CliRun table = run("inspect", "list", data.toString());
        assertThat(table.exitCode()).as(table.err()).isZero();
        assertThat(table.out())
                .contains("segment-00100001.sealed", "segment-00100002.cq4", "snapshot-0000000100000003", "1:3")
                .contains("history: 3 transactions since the cluster was created, up to 1:3")
                .contains("epochs: accepted 1, current 1; disk label 0");
        JsonObject json = new JsonObject(
                run("inspect", "list", data.toString(), "-o", "json").out());
        assertThat(json.getJsonObject("journal").getString("last")).isEqualTo("1:3");
        assertThat(json.getJsonArray("segments")).hasSize(2);
        assertThat(files(dir)).as("inspect modifies no file").isEqualTo(before);
    }

    @Test
    void verify_replays_every_transaction() {
        CliRun run = run("inspect", "verify", data.toString());
        assertThat(run.exitCode()).as(run.out()).isZero();
        assertThat(run.out()).startsWith("OK").contains("3 transactions", "1:3");
    }

    @Test
    void verify_reports_a_corrupt_journal_and_a_corrupt_snapshot() throws Exception {
        corrupt(data, "/b");
        CliRun journal = run("inspect", "verify", data.toString());
        assertThat(journal.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(journal.out()).contains("the journal is corrupt: in " + journalFile(data, "/c"), "CORRUPT: 1 ");
        assertThat(run("inspect", "list", data.toString()).err()).contains("the journal is corrupt");

        Path snapshot = data.resolve("snapshots/snapshot-0000000100000003");
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);
        CliRun both = run("inspect", "verify", data.toString(), "-o", "json");
        assertThat(both.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(new JsonObject(both.out()).getJsonArray("problems").toString())
                .contains(snapshot.toString(), "checksum");
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "json"})
    void list_diff_and_show_fail_on_a_corrupt_journal(String format) throws Exception {
        Path intact = dir.resolve("intact");
        copy(data, intact);
        corrupt(data, "/b");

        CliRun list = run("inspect", "list", data.toString(), "-o", format);
        CliRun diff = run("inspect", "diff", intact.toString(), data.toString(), "-o", format);
        CliRun show = run("inspect", "show", "1:2", data.toString(), "-o", format);

        assertThat(List.of(list, diff, show))
                .allSatisfy(run -> assertThat(run.err()).contains("the journal is corrupt"))
                .extracting(CliRun::exitCode)
                .containsOnly(ExitCode.FAILED);
    }

    @Test
    void list_fails_on_a_corrupt_snapshot() throws Exception {
        Path snapshot = data.resolve("snapshots/snapshot-0000000100000003");
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);

        CliRun.assertFails(run("inspect", "list", data.toString()), ExitCode.FAILED, snapshot.toString());
    }

    @Test
    void verify_reports_a_digest_mismatch_between_snapshot_and_journal() throws Exception {
        write(dir.resolve("other"), "/a", "/b", "/other");
        String name = "snapshots/snapshot-0000000100000003";
        Files.copy(dir.resolve("other").resolve(name), data.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        CliRun run = run("inspect", "verify", data.toString());
        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.out()).contains("snapshot at 1:3", "digest");
    }

    @Test
    void verify_reads_a_quarantined_directory() throws Exception {
        try (Storage storage = DiskStorage.open(config(data))) {
            storage.recover();
            storage.quarantine("a test says so");
        }
        CliRun run = run("inspect", "verify", data.resolve("damaged-1").toString());
        assertThat(run.exitCode()).as(run.out()).isZero();
        assertThat(run.out()).contains("3 transactions replayed");
    }

    @Test
    void diff_reports_the_first_diverging_transaction() throws Exception {
        Path longer = dir.resolve("longer");
        copy(data, longer);
        write(longer, "/d");
        CliRun same = run("inspect", "diff", data.toString(), longer.toString());
        assertThat(same.exitCode()).as(same.out() + same.err()).isZero();
        assertThat(same.out()).contains("no difference: 3 transactions are identical, up to 1:3", "ends at 2:1");

        Path other = dir.resolve("other");
        copy(data, other);
        write(other, "/e");
        CliRun differ = run("inspect", "diff", longer.toString(), other.toString());
        assertThat(differ.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(differ.out())
                .contains(
                        "the journals diverge at 2:1",
                        longer + " has create /d, digest",
                        other + " has create /e, digest");
        JsonObject json = new JsonObject(run("inspect", "diff", longer.toString(), other.toString(), "-o", "json")
                .out());
        assertThat(json.getJsonObject("difference").getString("zxid")).isEqualTo("2:1");
        assertThat(json.getInteger("compared")).isEqualTo(3);
    }

    @Test
    void show_prints_the_details_of_a_transaction() throws Exception {
        CliRun run = run("inspect", "show", "1:2", data.toString());
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out())
                .contains("1:2 (0x100000002)", "in the history", "create /b", "by server 1")
                .contains("of " + journalFile(data, "/b"));
        assertThat(new JsonArray(run("inspect", "show", "0x100000002", data.toString(), "-o", "json")
                                .out())
                        .getJsonObject(0)
                        .getString("what"))
                .isEqualTo("create /b");
    }

    @Test
    void invalid_arguments_are_reported_with_the_correct_usage() throws Exception {
        assertThat(run("inspect").exitCode()).isEqualTo(ExitCode.USAGE);
        CliRun unknown = run("inspect", "show", "9:9", data.toString());
        assertThat(unknown.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(unknown.err()).contains("transaction 9:9 not found", "inspect list");
        CliRun malformed = run("inspect", "show", "ninety", data.toString());
        assertThat(malformed.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(malformed.err()).contains("such as 3:1042 or 0x300000412");
        CliRun large = run("inspect", "show", "4294967296:1", data.toString());
        assertThat(large.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(large.err()).contains("must not exceed 4294967295");
        CliRun parent = run("inspect", "list", dir.toString());
        assertThat(parent.err()).contains("is not a data directory; use " + data);
        CliRun empty = run(
                "inspect", "list", Files.createDirectory(dir.resolve("empty")).toString());
        assertThat(empty.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(empty.err()).contains("contains no journal or snapshots", "data.dir");
        for (String command : List.of("list", "verify", "diff", "show")) {
            assertThat(run("inspect", command, "--help").out()).contains("Examples:", "Exit codes: 0");
        }
    }

    @Test
    void a_directory_in_use_is_read_with_a_warning() throws Exception {
        try (Storage storage = DiskStorage.open(config(data))) {
            storage.recover();
            CliRun run = run("inspect", "verify", data.toString());
            assertThat(run.exitCode()).as(run.out()).isZero();
            assertThat(run.err()).contains("process " + ProcessHandle.current().pid());
        }
    }
}

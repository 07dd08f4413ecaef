package io.latchkey.cli.cluster;

import io.latchkey.cli.support.AdminKeyOption;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.HttpClients;
import io.latchkey.cli.support.NoContent;
import io.latchkey.cli.support.PrintingCommand;
import io.latchkey.server.api.cluster.EmptyRequest;
import io.latchkey.server.backup.Backup;
import io.latchkey.server.backup.OfflineServerData;
import io.latchkey.zab.tree.DataTree;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        sortOptions = false,
        description = {
            "Save a backup of a running cluster.",
            "The backup contains all configuration, history, znodes, locks and users as of one transaction. It"
                    + " is verified before it gets its final name, and only its owner can read it. Any server can provide"
                    + " it, without affecting clients."
        },
        footer = {
            "  latchkey backup latchkey.backup",
            "  latchkey backup /var/backups/latchkey --keep 14      for a daily cron job",
            "  latchkey backup latchkey.backup --data-dir DIR       from the disk of a stopped server",
            "  latchkey backup latchkey.backup --without-leader     from the survivor of a lost quorum",
            "  latchkey backup - | age -r KEY > latchkey.age        encrypt it before it is stored",
            "",
            "Restore it with 'latchkey restore'."
        })
public final class BackupCommand extends PrintingCommand {
    @Parameters(
            paramLabel = "FILE",
            description =
                    "Destination file, which replaces an existing backup unless that may be more complete. For an existing directory, the file name"
                            + " includes the time. '-' writes to standard output.")
    private Path named = Path.of("");

    @Option(
            names = "--keep",
            paramLabel = "N",
            description = "Retain the newest N backups in the directory and delete older ones.")
    private @Nullable Integer keep;

    @Option(
            names = "--without-leader",
            description = "If the server has no leader, save its local data, which may lack the latest writes."
                    + " Requires the admin key.")
    private boolean withoutLeader;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Read from the data directory of a stopped server instead of a running cluster.")
    private @Nullable Path dataDir;

    @Option(
            names = "--data-log-dir",
            paramLabel = "DIR",
            description = "That server's journal directory, if it is separate.")
    private @Nullable Path logDir;

    @Option(
            names = "--allow-incomplete",
            description = "With --data-dir: if the journal has lost its end, save what remains instead of failing.")
    private boolean allowIncomplete;

    @Mixin
    private final ApiOptions api = new ApiOptions();

    @Mixin
    private final AdminKeyOption adminKey = new AdminKeyOption();

    @Override
    protected int run() throws InterruptedException, IOException {
        if (keep != null && keep < 1) {
            throw usageError("--keep must be at least 1");
        }
        if (keep != null && !Files.isDirectory(named)) {
            throw usageError("--keep requires an existing directory, but " + named + " is not one");
        }
        if (allowIncomplete && dataDir == null) {
            throw usageError("--allow-incomplete requires --data-dir");
        }
        if ((withoutLeader || allowIncomplete) && keep != null) {
            throw usageError((withoutLeader ? "--without-leader" : "--allow-incomplete")
                    + " cannot be combined with --keep, which could delete a more complete backup");
        }
        return named.toString().equals("-") ? writeToStdout() : save(new BackupTarget(named, keep, Instant.now()));
    }

    /** Opens the destination of a backup, discarding the result of an earlier attempt. */
    public interface Opener {
        OutputStream open() throws IOException;
    }

    /** Returns whether the backup may lack acknowledged writes. */
    private boolean fetch(Path file, Opener opener) throws IOException, InterruptedException {
        if (dataDir == null) {
            Download download = new Download(file, opener, this::printNote);
            adminKey.send(
                    api.client().withExchange(download),
                    "GET",
                    "/cluster/backup" + (withoutLeader ? "?withoutLeader=true" : ""),
                    Map.of(Backup.CONFIRM_HEADER, "true"),
                    null,
                    NoContent.class);
            boolean leaderless = download.hasHeader(Backup.LEADERLESS_HEADER);
            if (leaderless) {
                printNote(
                        "WARNING: the server has no leader, so this backup may lack the latest writes, and may contain"
                                + " writes that were never acknowledged");
            }
            return leaderless;
        }
        OfflineServerData data = OfflineServerData.read(dataDir, logDir);
        DataTree tree = data.latestTree(this::printNote, false);
        String lostTail = data.problem();
        if (lostTail != null && !allowIncomplete) {
            throw new IOException("no backup was saved, because it may lack acknowledged writes: " + lostTail
                    + ". Use the data directory of another server. If this is the only copy, add --allow-incomplete");
        } else if (lostTail != null) {
            printNote("WARNING: this backup may lack acknowledged writes: " + lostTail);
        }
        try (OutputStream out = new BufferedOutputStream(opener.open())) {
            Backup.write(tree, out);
        }
        return lostTail != null;
    }

    /** Reports the stored backup for monitoring. The backup is usable even if this fails. */
    private void confirm() throws InterruptedException {
        try {
            adminKey.send(api.client(), "POST", "/cluster/backup", Map.of(), new EmptyRequest(), NoContent.class);
        } catch (CliException e) {
            printNote("WARNING: the backup was saved, but the cluster's metrics do not show it: " + e.getMessage());
        }
    }

    /** Writes the backup to standard output once it has been verified. */
    private int writeToStdout() throws IOException, InterruptedException {
        if (asJson()) {
            throw usageError("-o json cannot be combined with '-', which writes the backup to standard output");
        }
        if (out().isTerminal()) {
            throw usageError("cannot write a binary backup to a terminal; redirect standard output, or specify a file");
        }
        try (EncryptedSpool spool = new EncryptedSpool()) {
            fetch(spool.path(), spool::write);
            DataTree tree;
            try (InputStream in = spool.read()) {
                tree = Backup.read(in, "the downloaded backup");
            }
            restrictRedirectedOutput();
            try (InputStream in = spool.read();
                    OutputStream out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out))) {
                in.transferTo(out);
            }
            if (dataDir == null) {
                confirm();
            }
            printNote(String.format("%,d znodes, as of transaction 0x%x", tree.nodeCount(), tree.zxid()));
        }
        return ExitCode.OK;
    }

    /** A shell creates the file of a redirection with its own umask. */
    private void restrictRedirectedOutput() {
        Path stdout = Path.of("/dev/stdout");
        try {
            if (Files.isRegularFile(stdout)) {
                Files.setPosixFilePermissions(stdout, PosixFilePermissions.fromString("rw-------"));
            }
        } catch (IOException e) {
            printNote("WARNING: cannot make the backup readable only by its owner: " + e.getMessage());
        }
    }

    private int save(BackupTarget target) throws IOException, InterruptedException {
        DataTree tree;
        boolean replaces = Files.exists(target.file);
        Path partial = target.begin();
        try {
            // Without CREATE, because a file that is created here would be readable by others.
            boolean incomplete = fetch(
                    partial,
                    () -> Files.newOutputStream(
                            partial, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING));
            tree = Backup.read(partial);
            if (incomplete) {
                target.requireNewFile();
            } else if (dataDir != null) { // A stopped server cannot know how far it is behind.
                target.requireNoLaterBackup(tree.zxid());
            }
            target.finish(partial);
        } finally {
            BackupTarget.abandon(partial);
        }
        if (dataDir == null) {
            confirm();
        }
        if (replaces) {
            printNote("replaced the existing backup; to retain older backups, specify a directory");
        }
        List<Path> old = target.deleteOutdated();
        long bytes = Files.size(target.file);
        Saved saved =
                new Saved(target.file.toString(), bytes, Long.toString(tree.zxid()), tree.nodeCount(), old.size());
        List<String> lines = new ArrayList<>(List.of(String.format(
                "saved %,d znodes as of transaction 0x%x to %s (%,d KiB)",
                tree.nodeCount(), tree.zxid(), target.file, (bytes + 1023) >> 10)));
        old.forEach(path -> lines.add("deleted " + path));
        return print(new CommandResult(saved, lines));
    }

    private record Saved(String file, long bytes, String zxid, long znodes, int deleted) {}

    /** Saves a response to a file. The download may be large and slow, and fails only after a minute without data. */
    public static final class Download implements ApiClient.Exchange {
        private static final int PROGRESS_INTERVAL_SECONDS = 5;
        private static final int IDLE_TIMEOUT_SECONDS = 60;

        private final Path file;
        private final Opener opener;
        private final Consumer<String> progress;
        /** The first write failure. Data received after it is discarded. */
        private final AtomicReference<IOException> writeFailure = new AtomicReference<>();

        private @Nullable HttpHeaders headers;

        /**
         * @param file an existing file, whose content is replaced
         * @param progress receives the downloaded size every few seconds
         */
        public Download(Path file, Opener opener, Consumer<String> progress) {
            this.file = file;
            this.opener = opener;
            this.progress = progress;
        }

        /** Saves only a response with status 200. An error body is returned instead. */
        @Override
        public HttpResponse<String> send(HttpClient http, HttpRequest.Builder request, Duration wait)
                throws IOException, InterruptedException {
            try (OutputStream out = opener.open()) {
                Future<HttpResponse<String>> answer = HttpClients.send(
                        http,
                        request.build(),
                        head -> head.statusCode() == 200
                                ? HttpResponse.BodySubscribers.mapping(
                                        HttpResponse.BodySubscribers.ofByteArrayConsumer(
                                                part -> part.ifPresent(bytes -> write(out, bytes))),
                                        saved -> "")
                                : HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8));
                try {
                    HttpResponse<String> response = await(answer);
                    headers = response.headers();
                    return response;
                } finally {
                    answer.cancel(true);
                }
            }
        }

        /** Returns whether the last response had the header. */
        boolean hasHeader(String name) {
            return headers != null && headers.firstValue(name).isPresent();
        }

        private void write(OutputStream out, byte[] bytes) {
            if (writeFailure.get() == null) {
                try {
                    out.write(bytes);
                } catch (IOException e) {
                    writeFailure.set(e);
                }
            }
        }

        /** A full disk is not a connection failure, so retrying another server would not help. */
        private void throwIfNotWritten() {
            IOException e = writeFailure.get();
            if (e != null) {
                throw new CliException("cannot write " + file + ": " + e.getMessage());
            }
        }

        private HttpResponse<String> await(Future<HttpResponse<String>> answer)
                throws IOException, InterruptedException {
            long bytes = 0;
            int quiet = 0;
            while (quiet < IDLE_TIMEOUT_SECONDS) {
                try {
                    HttpResponse<String> response = answer.get(PROGRESS_INTERVAL_SECONDS, TimeUnit.SECONDS);
                    throwIfNotWritten();
                    return response;
                } catch (TimeoutException e) {
                    throwIfNotWritten();
                    long now = Files.size(file);
                    quiet = now == bytes ? quiet + PROGRESS_INTERVAL_SECONDS : 0;
                    bytes = now;
                    progress.accept(String.format("%,d KiB downloaded", bytes >> 10));
                } catch (ExecutionException e) {
                    throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
                }
            }
            throw new IOException("no data received for " + IDLE_TIMEOUT_SECONDS + " s");
        }
    }
}

package io.latchkey.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.config.RemoteValues;
import io.latchkey.cli.config.ValueFormatter;
import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ChangeStream;
import io.latchkey.cli.support.ChangeStream.EventParser.Event;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.settings.IoErrorMessages;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "sync",
        description = {
            "Keep local files synchronized with a namespace.",
            "All files of a release are updated together, and then the --exec command runs. Releases that arrive"
                    + " while it runs trigger one more run. Only files created by this command are deleted. Files stay"
                    + " unchanged while no server is reachable."
        },
        footer = {
            "  latchkey sync nginx /etc/nginx/conf.d --exec 'nginx -t && nginx -s reload'",
            "  latchkey sync orders conf --exec 'kill -HUP $(cat /run/orders.pid)'   signal a process",
            "  latchkey sync orders conf --exec 'systemctl reload orders'",
            "  latchkey sync orders/app.yaml /etc/orders/app.yaml                    one key in one file",
            "  latchkey sync orders/tls/ /etc/tls --once       for example in an init container"
        })
public final class SyncCommand extends ClientCommand {
    private static final Duration FOR_EVER = Duration.ofDays(36_500);
    private static final long PAUSE_SECONDS = 2;
    /** When the servers don't let this read any more, until somebody has done something about it. */
    private static final long PAUSE_SECONDS_SHUT = 5;

    /** How often to look whether all files are there. */
    private static final Duration LOOK = Duration.ofSeconds(3);

    @Mixin
    private final ApiOptions api = new ApiOptions();

    @Parameters(
            index = "0",
            paramLabel = "NAMESPACE",
            description = "Source: NAMESPACE, NAMESPACE/FOLDER/ or a single key.")
    private String namespace = "";

    @Parameters(
            index = "1",
            paramLabel = "DIR",
            description = "Destination directory, created if missing; for a single key, the file.")
    private Path dir = Path.of("");

    @Option(names = "--exec", paramLabel = "CMD", description = "Shell command to run after each change.")
    private @Nullable String exec;

    @Option(
            names = "--exec-timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "5m",
            description = "Maximum run time of the --exec command. Default: ${DEFAULT-VALUE}.")
    private Duration execTimeout = Duration.ZERO;

    @Option(names = "--once", description = "Synchronize once and exit with the exit code of --exec.")
    private boolean once;

    @Option(names = "--overwrite", description = "Overwrite existing files that this command did not create.")
    private boolean overwrite;

    private final SortedMap<String, RemoteValues.Value> values = new TreeMap<>();
    private KeyName from = new KeyName("", "");
    /** Why the servers don't let this read, as far as it was told since there was news. */
    private String shutBecause = "";
    /** People know what this waits for. */
    private boolean told;
    /** Keys of which it was told that they are no files. */
    private final Set<String> leftOut = new HashSet<>();

    /** An earlier process has left the command to be run. */
    private boolean due;
    /** Null if a folder is followed, or nobody knows yet. */
    private @Nullable FileMirror single;

    /** Null until the folder could be made. */
    private @Nullable FolderLock lock;

    @Override
    protected int run() throws InterruptedException {
        try {
            return keep();
        } finally {
            if (lock != null) {
                lock.close();
            }
        }
    }

    private int keep() throws InterruptedException {
        ApiClient client = api.client();
        @Nullable ChangeHook hook = null;
        String trouble = "";
        while (true) {
            long pauseSeconds = PAUSE_SECONDS;
            try {
                KeptFiles mirror = open(client);
                if (hook == null) {
                    hook = new ChangeHook(exec, mark(mirror), execTimeout, this::say);
                    due = hook.isDue();
                }
                due |= mirror.isResumed();
                RemoteValues all = once ? RemoteValues.read(client, from, "") : RemoteValues.read(client, from);
                values.clear();
                values.putAll(all.byKey());
                if (once
                        && all.byKey().isEmpty()
                        && !KeyName.parsePrefix(namespace).key().isEmpty()) {
                    throw new CliException(ExitCode.NOT_FOUND, namespace + " not found; the files are unchanged");
                }
                if (all.isAbsent() && !mirror.isEmpty()) {
                    say("namespace '" + from.namespace()
                            + "' was deleted; the files stay unchanged until it is restored");
                } else {
                    update(mirror, hook);
                }
                if (once) {
                    return hook.await();
                }
                trouble = "";
                tellOnce();
                follow(client, all.zxid(), mirror, hook);
                continue;
            } catch (CliException e) {
                boolean shut = told && e instanceof AccessDeniedException;
                if (once || (!shut && e.exitCode() != ExitCode.UNAVAILABLE)) {
                    throw e;
                } else if (shut) {
                    client = renewed(client);
                    pauseSeconds = PAUSE_SECONDS_SHUT;
                    shutBecause = tell(shutBecause, String.valueOf(e.getMessage()));
                } else {
                    trouble = tell(trouble, String.valueOf(e.getMessage()));
                }
            } catch (IOException e) {
                trouble = tell(trouble, "cannot write to " + dir + ": " + IoErrorMessages.why(e));
                if (once) {
                    return ExitCode.FAILED;
                }
            } catch (UncheckedIOException e) {
                trouble = tell(trouble, "cannot write to " + dir + ": " + e.getMessage());
            }
            TimeUnit.SECONDS.sleep(pauseSeconds);
        }
    }

    /** With the token or login that there is now. */
    private ApiClient renewed(ApiClient client) {
        try {
            return api.client();
        } catch (CliException e) {
            return client; // somebody is just replacing the file
        }
    }

    private void tellOnce() {
        if (!told) {
            told = true;
            String now = values.isEmpty() ? namespace + " has no keys yet" : dir + " is in sync with " + namespace;
            say(now + "; watching for changes, press Ctrl-C to stop");
        }
    }

    private KeptFiles open(ApiClient client) throws IOException, InterruptedException {
        KeyName name = KeyName.parsePrefix(namespace);
        String key = name.key().substring(name.key().lastIndexOf('/') + 1);
        if (single == null && !key.isEmpty() && isKey(client, name)) {
            from = new KeyName(
                    name.namespace(), name.key().substring(0, name.key().length() - key.length()));
            single = new FileMirror((Files.isDirectory(dir) ? dir.resolve(key) : dir).toAbsolutePath(), key);
        }
        if (single != null) { // also when the key is gone
            return single;
        }
        from = ImportCommand.folder(namespace);
        dir = Files.isDirectory(dir) ? dir.toRealPath() : dir; // Java makes no directory where a link to one is
        lock = lock == null ? FolderLock.take(dir, this::say) : lock;
        return DirectoryMirror.open(dir, from.toString(), overwrite, this::say);
    }

    /** Whether it is one, and no folder. */
    private static boolean isKey(ApiClient client, KeyName name) throws InterruptedException {
        KeyName folder = new KeyName(name.namespace(), name.key() + "/");
        return RemoteValues.read(client, name).byKey().containsKey("")
                && RemoteValues.read(client, folder).byKey().isEmpty();
    }

    /** Where to note that the command has to run. */
    private Path mark(KeptFiles mirror) {
        return mirror instanceof FileMirror one
                ? one.file().resolveSibling(".." + one.file().getFileName() + ".due")
                : dir.toAbsolutePath().resolve(ChangeHook.DUE);
    }

    /** Tells the same only once. */
    private String tell(String before, String now) {
        if (!now.equals(before)) {
            say(now + "; the files are unchanged, retrying");
        }
        return now;
    }

    private void update(KeptFiles mirror, ChangeHook hook) throws IOException {
        SortedMap<String, byte[]> bytes = new TreeMap<>();
        values.forEach((key, value) -> {
            if (single != null || KeyPathMapper.canBeKept(key)) {
                bytes.put(key, value.bytes());
            } else if (leftOut.add(key)) {
                say("skipped key '" + key + "': its file name is reserved");
            }
        });
        List<String> changed = mirror.update(bytes);
        changed.forEach(path -> out().println(path));
        out().flush();
        if (!changed.isEmpty() || due) {
            due = false;
            hook.changed();
        }
    }

    /** Returns when everything has to be read again. */
    private void follow(ApiClient client, String zxid, KeptFiles mirror, ChangeHook hook) throws InterruptedException {
        ChangeStream stream = new ChangeStream(client, from.ofNamespace() + "/events", this::say);
        stream.resumeBehind(zxid);
        stream.lookFor(FOR_EVER);
        stream.inPauses(LOOK, () -> updateOnEvent(mirror, hook)); // somebody may have deleted a file
        stream.follow(event -> {
            if (event.type().equals("resync")) {
                say(ChangeStream.reason(event) + ": reloading all keys");
                return false;
            }
            JsonNode content = ChangeStream.content(event);
            if (event.type().equals("refused")) {
                throw new AccessDeniedException(content.path("detail").asText());
            }
            shutBecause = "";
            take(event, content);
            // only the last event of a transaction has an id of its own; before it, the files would not fit each other
            if (!event.id().isEmpty()
                    && Long.parseLong(event.id()) >= content.path("zxid").asLong()) {
                updateOnEvent(mirror, hook);
            }
            return true;
        });
    }

    private void updateOnEvent(KeptFiles mirror, ChangeHook hook) {
        try {
            update(mirror, hook);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void take(Event event, JsonNode content) {
        String key = content.path("key").asText();
        if (!key.startsWith(from.key())) {
            return;
        }
        String name = key.substring(from.key().length());
        int version = content.path("version").asInt();
        RemoteValues.Value present = values.get(name);
        if (present != null && version <= present.version()) {
            return; // it was read before, with what came later
        } else if (event.type().equals("delete")) {
            values.remove(name);
        } else {
            values.put(name, new RemoteValues.Value(ValueFormatter.bytes(content), version));
        }
    }

    /**
     * One file that is kept like one key. It leaves nothing beside it, so several may lie in one directory, and that
     * need not be writable if the file is.
     *
     * @param key among the values
     */
    private record FileMirror(Path file, String key) implements KeptFiles {
        @Override
        public boolean isEmpty() {
            return !Files.exists(file);
        }

        @Override
        public boolean isResumed() {
            return false;
        }

        /** Without the key the file stays as it is. */
        @Override
        public List<String> update(SortedMap<String, byte[]> values) throws IOException {
            byte[] value = values.get(key);
            if (value == null || (Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), value))) {
                return List.of();
            }
            Path there = Files.exists(file) ? file.toRealPath() : file; // who links to it wants to keep the link
            Path fresh = there.resolveSibling("." + there.getFileName() + ".latchkey-new");
            try {
                RetryingFileOps.delete(fresh);
                StagingDirectory.write(fresh, value, there);
                RetryingFileOps.move(fresh, there);
            } catch (FileSystemException e) {
                StagingDirectory.overwrite(there, value, e);
                RetryingFileOps.delete(fresh);
            }
            return List.of(file.toString());
        }
    }

    /** Files that are kept like keys. */
    static interface KeptFiles {
        /** Whether nothing has been made yet. */
        boolean isEmpty();

        /** Whether an earlier process was killed while it changed files; now all of them are changed. */
        boolean isResumed();

        /**
         * Makes the files be like these values.
         *
         * @return the paths that have changed
         */
        List<String> update(SortedMap<String, byte[]> values) throws IOException;
    }

    /**
     * Keeps a folder for one process, and tells others which one that is. The lock ends with the process, however it
     * ends. Its file stays, since whoever deletes it could delete the lock of the next.
     */
    record FolderLock(FileChannel file) implements AutoCloseable {
        static final String NAME = ".latchkey-sync.lock";

        /** Behind all that the file says, since Windows lets nobody read what is locked. */
        private static final long PLACE = Long.MAX_VALUE - 1;

        private static final int TEXT_BYTES_MAX = 200;

        /**
         * Takes a folder, which is made if it is missing.
         *
         * @param say is told where a file system has no locks: then people have to see to it themselves
         * @throws CliException if another process has it
         */
        static FolderLock take(Path folder, Consumer<String> say) throws IOException {
            Files.createDirectories(folder);
            FileChannel file = FileChannel.open(
                    folder.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            try {
                if (tryLock(file, folder, say) == null) {
                    throw new CliException(folder + " is in use by another 'latchkey sync' (" + read(file, folder)
                            + "); stop it or use a separate directory");
                }
                file.truncate(0);
                file.write(StandardCharsets.UTF_8.encode(
                        "process " + ProcessHandle.current().pid() + "\n"));
                return new FolderLock(file);
            } catch (IOException | CliException e) {
                file.close();
                throw e;
            }
        }

        /** Null if another has it. */
        private static @Nullable Object tryLock(FileChannel file, Path folder, Consumer<String> say) {
            try {
                return file.tryLock(PLACE, 1, false);
            } catch (OverlappingFileLockException e) {
                return null; // within this process
            } catch (IOException e) {
                say.accept("the file system of " + folder + " does not support locking (" + e.getMessage()
                        + "); make sure that no other 'latchkey sync' uses this directory");
                return file;
            }
        }

        private static String read(FileChannel file, Path folder) throws IOException {
            ByteBuffer text = ByteBuffer.allocate(TEXT_BYTES_MAX);
            file.read(text, 0);
            String said = StandardCharsets.UTF_8.decode(text.flip()).toString().strip();
            // it was written when the folder was taken
            Instant since =
                    Files.getLastModifiedTime(folder.resolve(NAME)).toInstant().truncatedTo(ChronoUnit.SECONDS);
            return said.isEmpty() ? "just started" : said + " since " + since;
        }

        @Override
        public void close() {
            try {
                file.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

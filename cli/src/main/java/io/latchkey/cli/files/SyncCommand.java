package io.latchkey.cli.files;

import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.Background;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.KeyName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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
                    + " unchanged while no server is reachable. New files are readable only by their owner.",
            "The command registers as an instance, so it receives gray releases and appears in 'latchkey delivery'. If"
                    + " --check or --exec fails, it keeps the previous files and reports the change as refused. When it stops, it replaces gray values with the published"
                    + " ones. With --once, it writes only published values and is not an instance.",
            "With an encryption key, it decrypts {cipher} values, also inside YAML, JSON and properties files, and"
                    + " makes their files readable only by the owner. If a value cannot be decrypted, or there is no key, it reports the"
                    + " change as refused and all files stay unchanged."
        },
        footer = {
            "  latchkey sync nginx /etc/nginx --check 'nginx -t -c $$LATCHKEY_STAGED/nginx.conf' --exec 'nginx -s reload'",
            "  latchkey sync orders conf --exec 'kill -HUP $(cat /run/orders.pid)'   signal a process",
            "  latchkey sync orders conf --exec 'systemctl reload orders'",
            "  latchkey sync orders/app.yaml /etc/orders/app.yaml                    one key in one file",
            "  latchkey sync orders/tls/ /etc/tls --once       for example in an init container"
        })
public final class SyncCommand extends ClientCommand {
    /** How long a termination signal waits for the published values to be restored. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(25);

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
            names = "--check",
            paramLabel = "CMD",
            description =
                    "Shell command that validates the new files in $$LATCHKEY_STAGED. If it fails, the live files stay unchanged.")
    private @Nullable String check;

    @Option(
            names = "--application",
            paramLabel = "NAME",
            defaultValue = "sync",
            description = "Application name in the delivery status. Default: ${DEFAULT-VALUE}.")
    private String application = "";

    @Option(names = "--instance", paramLabel = "NAME", description = "Instance name. Default: PID@HOST.")
    private String instance = "";

    @Option(
            names = "--label",
            paramLabel = "NAME=VALUE",
            description = "Label by which gray releases can select this instance. Repeatable.")
    private Map<String, String> labels = Map.of();

    @Option(
            names = "--exec-timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "5m",
            description = "Maximum run time of --exec and of --check. Default: ${DEFAULT-VALUE}.")
    private Duration execTimeout = Duration.ZERO;

    @Option(names = "--once", description = "Synchronize once and exit with the exit code of --check or --exec.")
    private boolean once;

    @Option(names = "--overwrite", description = "Overwrite existing files that this command did not create.")
    private boolean overwrite;

    @Option(
            names = "--cipher-key-file",
            paramLabel = "FILE",
            description = "File with the Base64 keys that decrypt {cipher} values, one per line. Default:"
                    + " $$LATCHKEY_CIPHER_KEY_FILE or the keys in $$LATCHKEY_CIPHER_KEY.")
    private @Nullable Path cipherKeyFile;

    @Option(
            names = "--cipher-passthrough",
            description = "Write {cipher} values unchanged, for an application that decrypts them itself.")
    private boolean cipherPassthrough;

    @Override
    protected int run() throws InterruptedException {
        KeyName source = KeyName.parsePrefix(namespace);
        if (cipherPassthrough && cipherKeyFile != null) {
            throw usageError("--cipher-key-file and --cipher-passthrough are mutually exclusive");
        }
        FileDecryptor decryptor = cipherPassthrough
                ? new FileDecryptor(null)
                : FileDecryptor.of(cipherKeyFile, context().environment());
        InstanceSubscription subscription = new InstanceSubscription(
                new KeyName(source.namespace(), source.key().replaceFirst("/$", "")),
                application,
                instance.isEmpty() ? defaultInstance() : instance,
                labels,
                this::printNote);
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        if (!once) {
            Thread command = Thread.currentThread();
            context().onShutdown().accept(() -> stop(command, stopped));
        }
        try (SyncTarget target = new SyncTarget(namespace, dir, overwrite, this::printNote)) {
            return new SyncLoop(
                            api::client,
                            subscription,
                            target,
                            marker -> applier(decryptor, marker),
                            once,
                            this::printNote)
                    .run();
        } finally {
            stopped.complete(true);
        }
    }

    private ChangeApplier applier(FileDecryptor decryptor, Path markerFile) {
        return new ChangeApplier(
                decryptor,
                check == null ? null : new StagedCheck(check, new ShellRunner(execTimeout, this::printNote)),
                new ChangeHook(exec, markerFile, execTimeout, this::printNote),
                this::printNote,
                paths -> {
                    paths.forEach(out()::printlnExact);
                    out().flush();
                });
    }

    /** Interrupts the command at a termination signal, and delays the exit until it has cleaned up. */
    private static void stop(Thread command, CompletableFuture<Boolean> stopped) {
        if (!stopped.isDone()) {
            command.interrupt();
            Background.endAfter(stopped, STOP_TIMEOUT).join();
        }
    }

    /** Returns PID@HOST, like the client libraries. */
    private static String defaultInstance() {
        long pid = ProcessHandle.current().pid();
        try {
            return pid + "@" + InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return pid + "@unknown"; // The host name does not resolve.
        }
    }
}

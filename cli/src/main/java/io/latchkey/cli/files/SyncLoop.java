package io.latchkey.cli.files;

import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.ProblemResponseException;
import io.latchkey.cli.support.ProxyResponseException;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes of a subscription to files, retries after failures, and restores the published values when it stops.
 * Not thread-safe.
 */
final class SyncLoop {
    /** How long to wait for a running --exec command between two polls. */
    private static final Duration HOOK_WAIT = Duration.ofSeconds(1);

    private static final long PAUSE_SECONDS = 2;
    /** The retry delay after read permission is lost, which needs an operator to fix. */
    private static final long DENIED_RETRY_SECONDS = 5;

    /** The interval for checking that all files exist. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);

    private final Supplier<ApiClient> clients;
    private final InstanceSubscription subscription;
    private final SyncTarget target;
    private final Function<Path, ChangeApplier> appliers;
    private final boolean once;
    private final Consumer<String> notes;

    /** The last reported reason why the files are stale, or empty if they have been updated since. */
    private String staleReason = "";
    /** Whether the user has been informed of what the command is waiting for. */
    private boolean waitReported;

    private boolean deletionReported;
    /** Whether the files may contain gray values. */
    private boolean grayInFiles;

    /** Null until the destination has been opened. */
    private @Nullable ChangeApplier applier;

    /**
     * @param clients creates a client with the current credentials
     * @param appliers creates the applier, given the marker file for a pending hook
     * @param once whether to apply the published values and return
     */
    SyncLoop(
            Supplier<ApiClient> clients,
            InstanceSubscription subscription,
            SyncTarget target,
            Function<Path, ChangeApplier> appliers,
            boolean once,
            Consumer<String> notes) {
        this.clients = clients;
        this.subscription = subscription;
        this.target = target;
        this.appliers = appliers;
        this.once = once;
        this.notes = notes;
    }

    /** Returns the exit code of a single run, and otherwise runs until the thread is interrupted. */
    int run() throws InterruptedException {
        try {
            return syncFiles();
        } catch (InterruptedException e) {
            if (restorePublished()) {
                subscription.close();
            }
            throw e;
        } catch (CliException e) {
            restorePublished();
            throw e;
        }
    }

    /**
     * Replaces gray values, because no rollback can reach the files once this command has stopped.
     *
     * @return false if they may still be in use
     */
    private boolean restorePublished() throws InterruptedException {
        ChangeApplier changes = applier;
        if (!grayInFiles || changes == null) {
            return true;
        }
        String problem;
        try {
            ApiClient client = clients.get();
            subscription.loadPublished(client);
            if (subscription.isNamespaceMissing()) {
                throw new CliException("namespace '" + target.from().namespace() + "' not found");
            }
            MirroredFiles mirror = target.open();
            changes.forgetPrevious();
            target.apply(changes, mirror, subscription, subscription::reportStopping);
            InstanceSubscription.Status status =
                    changes.status(mirror, target.from().key(), HOOK_WAIT);
            while (status.pending()) {
                subscription.reportStopping();
                status = changes.status(mirror, target.from().key(), HOOK_WAIT);
            }
            problem = status.reason();
        } catch (CliException e) {
            problem = String.valueOf(e.getMessage());
        } catch (IOException e) {
            problem = IoErrorMessages.describe(e);
        }
        notes.accept(
                problem.isEmpty()
                        ? "replaced the gray values with the published ones"
                        : "gray values may still be in use: " + problem
                                + "; run this command with --once to replace them");
        return problem.isEmpty();
    }

    private int syncFiles() throws InterruptedException {
        ApiClient client = clients.get();
        while (true) {
            long pauseSeconds = PAUSE_SECONDS;
            try {
                while (!target.resolve(client, subscription)) {
                    if (once) {
                        throw notFound();
                    }
                    printOnce(true, false);
                    subscription.poll(client, CHECK_INTERVAL, InstanceSubscription.Status.APPLIED);
                }
                MirroredFiles mirror = target.open();
                subscription.inherit(
                        mirror.keys().stream().map(target.from().key()::concat).toList());
                ChangeApplier applier = applier(mirror);
                if (mirror.isResumed()) {
                    applier.scheduleHook();
                }
                if (once) {
                    subscription.loadPublished(client);
                    return applyOnce(mirror, applier);
                }
                // Values that arrived during the wait for the source must not be acknowledged before they are written.
                boolean unwritten =
                        !applier.hasReceivedValues() && !subscription.values().isEmpty();
                subscription.poll(
                        client,
                        Duration.ZERO,
                        unwritten ? InstanceSubscription.Status.PENDING : status(mirror, applier, Duration.ZERO));
                long checkedNanos = System.nanoTime();
                while (true) {
                    if (System.nanoTime() - checkedNanos >= CHECK_INTERVAL.toNanos()) {
                        mirror.recheck();
                        checkedNanos = System.nanoTime();
                    }
                    apply(client, mirror, applier);
                    reportRecovery(applier.isRejecting());
                    printOnce(subscription.values().isEmpty(), applier.isRejecting());
                    InstanceSubscription.Status status = status(mirror, applier, HOOK_WAIT);
                    subscription.poll(client, status.pending() ? Duration.ZERO : CHECK_INTERVAL, status);
                }
            } catch (CliException e) {
                // Without files to preserve, a denial at startup is most likely a mistake in the command.
                boolean denied = (e instanceof AccessDeniedException
                                || (e instanceof ProxyResponseException && !e.isTemporary()))
                        && (waitReported || target.hasFiles());
                boolean responded = e instanceof AccessDeniedException || e instanceof ProblemResponseException;
                String reason = e.getMessage() + (responded ? advice(subscription.omittedKeys(), e) : "");
                if (once || !(denied || e.isTemporary())) {
                    throw new CliException(e.exitCode(), reason);
                } else if (denied) {
                    client = withFreshCredentials(client);
                    pauseSeconds = DENIED_RETRY_SECONDS;
                }
                reportStale(reason);
            } catch (IOException e) {
                reportStale("cannot write to " + target.dir() + ": " + IoErrorMessages.describe(e));
                if (once) {
                    return ExitCode.FAILED;
                }
            }
            TimeUnit.SECONDS.sleep(pauseSeconds);
        }
    }

    /** A deletion is not in effect while its files stay. */
    private InstanceSubscription.Status status(MirroredFiles mirror, ChangeApplier applier, Duration wait)
            throws IOException, InterruptedException {
        String prefix = target.from().key();
        InstanceSubscription.Status status = applier.status(mirror, prefix, wait);
        boolean deleted = deletionReported || (applier.hasReceivedValues() && target.isDeletedKey(subscription));
        if (!deleted || mirror.isEmpty()) {
            return status;
        }
        return new InstanceSubscription.Status(
                false,
                mirror.keys().stream()
                        .limit(ChangeApplier.REJECTIONS_MAX)
                        .map(prefix::concat)
                        .toList(),
                "the key was deleted, but its file stays; delete the file, or restore the key");
    }

    /** Returns a client with the current client certificate. */
    private ApiClient withFreshCredentials(ApiClient client) {
        try {
            return clients.get();
        } catch (CliException e) {
            return client; // The file is being replaced.
        }
    }

    private void printOnce(boolean empty, boolean rejected) {
        if (!waitReported) {
            waitReported = true;
            String state = rejected ? " is not in sync with " : " is in sync with ";
            String now = empty ? target.source() + " has no keys yet" : target.dir() + state + target.source();
            notes.accept(now + "; watching for changes, press Ctrl-C to stop");
        }
    }

    /** After a loss of data, the server lists the keys, because some of the omitted ones may be back. */
    private static String advice(List<String> omitted, CliException response) {
        if (omitted.isEmpty()) {
            return "";
        }
        String example = response instanceof AccessDeniedException ? ", such as '" + omitted.get(0) + "'" : "";
        return " (to continue without the missing keys" + example + ", delete their files and restart this command)";
    }

    /** Prints a reason unless it repeats the previous one. */
    private void reportStale(String reason) {
        if (!reason.equals(staleReason)) {
            notes.accept(target.dir() + " is stale: " + reason + "; the files are unchanged, retrying");
        }
        staleReason = reason;
    }

    private void reportRecovery(boolean rejected) {
        if (!staleReason.isEmpty() && waitReported && !deletionReported) {
            notes.accept(target.dir() + (rejected ? " is receiving changes from " : " is in sync with ")
                    + target.source() + " again");
        }
        staleReason = "";
    }

    private ChangeApplier applier(MirroredFiles mirror) {
        if (applier == null) {
            applier = appliers.apply(target.markerFile(mirror));
        }
        return applier;
    }

    private int applyOnce(MirroredFiles mirror, ChangeApplier applier) throws IOException, InterruptedException {
        if (target.mayBeGray() && target.isAbsentKey(subscription)) {
            target.apply(applier, mirror, subscription, () -> {});
            int exitCode = applier.awaitExitCode();
            notes.accept(
                    target.source() + " not found" + (exitCode == 0 ? "; removed its gray value from the file" : ""));
            return exitCode == 0 ? ExitCode.NOT_FOUND : exitCode;
        } else if (subscription.isNamespaceMissing()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "namespace '" + target.from().namespace() + "' not found; the files are unchanged");
        } else if (target.values(subscription).isEmpty()
                && !KeyName.parsePrefix(target.source()).key().isEmpty()) {
            throw notFound();
        }
        target.apply(applier, mirror, subscription, () -> {});
        return applier.awaitExitCode();
    }

    private CliException notFound() {
        return new CliException(ExitCode.NOT_FOUND, target.source() + " not found; the files are unchanged");
    }

    private void apply(ApiClient client, MirroredFiles mirror, ChangeApplier applier)
            throws IOException, InterruptedException {
        boolean deleted = subscription.isNamespaceMissing() && !mirror.isEmpty() && !target.mayBeGray();
        if (deleted && !deletionReported) {
            notes.accept("namespace '" + target.from().namespace()
                    + "' was deleted; the files stay unchanged until it is restored");
        }
        deletionReported = deleted;
        if (deleted) {
            return;
        }
        grayInFiles |= subscription.hasGrayChanges();
        try {
            target.apply(
                    applier,
                    mirror,
                    subscription,
                    () -> subscription.report(client, InstanceSubscription.Status.PENDING));
            grayInFiles &= subscription.hasGrayChanges() || applier.isRejecting();
        } catch (IOException | CliException e) {
            subscription.report(client, status(mirror, applier, Duration.ZERO));
            throw e;
        }
    }
}

package io.latchkey.cli.files;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.internal.config.SharedMap;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies received values in four steps: decrypt, check, replace the files, run the hook. If the hook fails, the previous
 * files return. Tracks the outcome. Not thread-safe.
 */
final class ChangeApplier {
    static final int REJECTIONS_MAX = 100;

    private final FileDecryptor decryptor;
    private final @Nullable StagedCheck check;
    private final ChangeHook hook;
    private final Consumer<String> output;
    private final Consumer<List<String>> onWritten;

    /** The keys that have changed since all steps last succeeded, oldest first. */
    private final Set<String> unapplied = new LinkedHashSet<>();

    private @Nullable SharedMap<String, byte[]> received;

    /** The received values that could be decrypted, and the reasons for the others. */
    private SharedMap<String, FileContent> contents = SharedMap.empty();

    private final SortedMap<String, String> undecryptable = new TreeMap<>();

    /** The last values that passed the check. */
    private @Nullable SharedMap<String, FileContent> accepted;

    /** The last values for which the hook succeeded, or null if there are none to return to. */
    private @Nullable SharedMap<String, FileContent> working;

    private boolean unchecked;
    /** Why the files do not have the latest values, or empty. */
    private String rejection = "";

    private int rejectionExitCode;
    private String writeFailure = "";
    private boolean hookDue;

    /** @param onWritten receives the paths that an update has changed */
    ChangeApplier(
            FileDecryptor decryptor,
            @Nullable StagedCheck check,
            ChangeHook hook,
            Consumer<String> output,
            Consumer<List<String>> onWritten) {
        this.decryptor = decryptor;
        this.check = check;
        this.hook = hook;
        this.output = output;
        this.onWritten = onWritten;
    }

    /** Runs the hook after the next update even if no file changes. */
    void scheduleHook() {
        hookDue = true;
    }

    /** Keeps the next values in the files even if the hook fails. */
    void forgetPrevious() {
        working = null;
    }

    /** Applies the values. Repeating it with the same values restores files that were deleted. */
    void apply(MirroredFiles files, SharedMap<String, byte[]> values, StagedCheck.Progress progress)
            throws IOException, InterruptedException {
        receive(values);
        try {
            if (unchecked) {
                validate(files, progress);
                unchecked = false;
                if (isRejecting()) {
                    output.accept(rejection + "; the files are unchanged");
                }
            }
            if (accepted != null) {
                write(files, accepted);
            }
            writeFailure = "";
        } catch (IOException e) {
            writeFailure = "cannot write the files: " + IoErrorMessages.describe(e);
            throw e;
        } catch (CliException e) {
            writeFailure = String.valueOf(e.getMessage());
            throw e;
        }
    }

    /** Accepts or rejects all values together, because files such as a certificate and its key must match. */
    private void validate(MirroredFiles files, StagedCheck.Progress progress) throws IOException, InterruptedException {
        if (!undecryptable.isEmpty()) {
            undecryptable.keySet().forEach(this::markUnapplied);
            String key = undecryptable.lastKey();
            rejection = "key '" + key + "' cannot be decrypted: " + undecryptable.get(key);
            rejectionExitCode = ExitCode.FAILED;
            return;
        }
        // A single key without a value leaves nothing to check, and its gray value must go regardless.
        rejectionExitCode = check == null || (files instanceof FileMirror && contents.isEmpty())
                ? 0
                : check.run(files, contents, progress);
        if (rejectionExitCode == 0) {
            rejection = "";
            accepted = contents;
            hookDue |= hook.isDue(); // A rollback to the restored files changes none of them.
        } else {
            rejection = "the --check command exited with " + rejectionExitCode;
        }
    }

    private void markUnapplied(String key) {
        unapplied.remove(key);
        unapplied.add(key);
        if (unapplied.size() > REJECTIONS_MAX) {
            unapplied.remove(unapplied.iterator().next());
        }
    }

    private void receive(SharedMap<String, byte[]> values) {
        SharedMap<String, byte[]> before = received == null ? SharedMap.empty() : received;
        Map<String, @Nullable FileContent> changes = new HashMap<>();
        for (String key : new TreeSet<>(values.differences(before))) {
            byte[] value = values.get(key);
            if (!Arrays.equals(before.get(key), value)) {
                markUnapplied(key);
                undecryptable.remove(key);
                changes.put(key, value == null ? null : decrypt(key, value));
            }
        }
        unchecked |= received == null || !changes.isEmpty();
        contents = contents.with(changes);
        received = values;
    }

    private @Nullable FileContent decrypt(String key, byte[] value) {
        try {
            return decryptor.decrypt(key, value);
        } catch (IllegalArgumentException e) {
            undecryptable.put(key, String.valueOf(e.getMessage()));
            return null;
        }
    }

    private void write(MirroredFiles files, SharedMap<String, FileContent> values) throws IOException {
        if (hook.hasCommand()) {
            files.recheck(); // The command must find the whole release.
        }
        List<String> changed = files.update(values);
        onWritten.accept(changed);
        if (!changed.isEmpty() || hookDue) {
            hookDue = false;
            hook.changed();
        }
    }

    boolean hasReceivedValues() {
        return received != null;
    }

    /** Returns whether the files keep earlier values, because a step has failed for the latest ones. */
    boolean isRejecting() {
        return !rejection.isEmpty();
    }

    /**
     * Returns the status to report, after waiting briefly for a running hook. Restores the previous files if it has failed.
     *
     * @param prefix turns the names of the values into full keys
     */
    @SuppressWarnings("ReferenceEquality") // Each accepted change is a new map.
    InstanceSubscription.Status status(MirroredFiles files, String prefix, Duration wait)
            throws IOException, InterruptedException {
        String failure = !writeFailure.isEmpty() ? writeFailure : rejection;
        if (writeFailure.isEmpty()) {
            OptionalInt exitCode = hook.await(wait);
            if (exitCode.isEmpty()) {
                return InstanceSubscription.Status.PENDING;
            } else if (exitCode.getAsInt() == 0) {
                working = accepted;
            } else {
                failure = isRejecting() ? rejection : "the --exec command exited with " + exitCode.getAsInt();
                if (working != null && working != accepted) {
                    output.accept(failure + "; restoring the previous files");
                    rejection = failure;
                    accepted = working;
                    write(files, working);
                    return InstanceSubscription.Status.PENDING;
                }
            }
        }
        if (failure.isEmpty()) {
            unapplied.clear();
            return InstanceSubscription.Status.APPLIED;
        }
        return new InstanceSubscription.Status(
                false, unapplied.stream().map(prefix::concat).toList(), failure);
    }

    /** Waits for the hook, and returns the exit code of the step that failed, or 0. */
    int awaitExitCode() {
        return isRejecting() ? rejectionExitCode : hook.await();
    }
}

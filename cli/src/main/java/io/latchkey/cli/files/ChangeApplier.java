package io.latchkey.cli.files;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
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

    private @Nullable SortedMap<String, byte[]> received;

    /** The last values that passed the check. */
    private @Nullable SortedMap<String, FileContent> accepted;

    /** The last values for which the hook succeeded, or null if there are none to return to. */
    private @Nullable SortedMap<String, FileContent> working;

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
    void apply(MirroredFiles files, SortedMap<String, byte[]> values, StagedCheck.Progress progress)
            throws IOException, InterruptedException {
        receive(values);
        try {
            if (unchecked) {
                validate(files, values, progress);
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
    private void validate(MirroredFiles files, SortedMap<String, byte[]> values, StagedCheck.Progress progress)
            throws IOException, InterruptedException {
        SortedMap<String, FileContent> contents = new TreeMap<>();
        for (Map.Entry<String, byte[]> value : values.entrySet()) {
            try {
                contents.put(value.getKey(), decryptor.decrypt(value.getKey(), value.getValue()));
            } catch (IllegalArgumentException e) {
                markUnapplied(value.getKey());
                rejection = "key '" + value.getKey() + "' cannot be decrypted: " + e.getMessage();
                rejectionExitCode = ExitCode.FAILED;
            }
        }
        if (contents.size() < values.size()) {
            return;
        }
        // A single key without a value leaves nothing to check, and its gray value must go regardless.
        rejectionExitCode = check == null || (files instanceof FileMirror && values.isEmpty())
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

    private void receive(SortedMap<String, byte[]> values) {
        Map<String, byte[]> before = received == null ? Map.of() : received;
        unchecked |= received == null;
        Stream.concat(before.keySet().stream(), values.keySet().stream())
                .filter(key -> !Arrays.equals(before.get(key), values.get(key)))
                .forEach(key -> {
                    unchecked = true;
                    markUnapplied(key);
                });
        received = values;
    }

    private void write(MirroredFiles files, SortedMap<String, FileContent> values) throws IOException {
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

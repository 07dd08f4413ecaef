package io.latchkey.client.internal.config;

import io.latchkey.client.OutcomeUnknownException;
import io.latchkey.client.PublishOptions;
import io.latchkey.client.internal.config.EditAttempt.Applied;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs an {@link EditAttempt} for each kind of write, and derives its result from the key's history. */
public final class PublishOperation {
    private static final int VALUE_BYTES_MAX = 1_000_000;

    private final SharedClientState core;
    private final KeyPath key;
    private final @Nullable String history;

    private PublishOperation(SharedClientState core, KeyPath key) {
        this.core = core;
        this.key = key;
        this.history = KeyHistoryNode.of(core, key.path());
    }

    /** Sets a value. Completes on the event loop with the new version. */
    public static CompletableFuture<Integer> put(
            SharedClientState core, KeyPath key, String value, PublishOptions options) {
        byte[] data = value.getBytes(StandardCharsets.UTF_8);
        if (data.length > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("the value of " + key.key() + " has " + data.length
                    + " bytes, which exceeds the limit of " + VALUE_BYTES_MAX);
        }
        CompletableFuture<Integer> result = new CompletableFuture<>();
        PublishOperation operation = new PublishOperation(core, key);
        operation.start(data, options, result, applied -> operation.completeWithVersion(applied, result));
        return result;
    }

    /** Deletes a key. Completes on the event loop with whether it existed. */
    public static CompletableFuture<Boolean> remove(SharedClientState core, KeyPath key, PublishOptions options) {
        if (KeyCondition.of(options.expectedVersion()) instanceof KeyCondition.Absent) {
            throw new IllegalArgumentException("cannot remove key " + key.key() + " with PublishOptions.ifAbsent()");
        }
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        PublishOperation operation = new PublishOperation(core, key);
        operation.start(null, options, result, applied -> operation.completeWithExistence(applied, result));
        return result;
    }

    /** Changes several keys atomically. Completes on the event loop with the zxid, or 0 if nothing changed. */
    public static CompletableFuture<Long> release(
            SharedClientState core, Collection<KeyEdit> edits, PublishOptions options) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        EditAttempt attempt = new EditAttempt(
                core,
                List.copyOf(edits),
                options,
                applied -> result.complete(applied.zxid()),
                result::completeExceptionally);
        core.onLoop(attempt::startRelease);
        return result;
    }

    private void start(
            byte @Nullable [] data, PublishOptions options, CompletableFuture<?> result, Consumer<Applied> then) {
        KeyEdit edit = new KeyEdit(key, data, KeyCondition.of(options.expectedVersion()));
        EditAttempt attempt = new EditAttempt(core, List.of(edit), options, then, result::completeExceptionally);
        core.onLoop(attempt::startSingle);
    }

    /** A deleted znode is reported as a key, unless its history shows that its value was deleted earlier. */
    private void completeWithExistence(Applied applied, CompletableFuture<Boolean> result) {
        if (applied.zxid() == 0 || history == null) {
            result.complete(applied.zxid() != 0);
            return;
        }
        core.session()
                .submit(
                        ZkRequest.nodeExists(history, null),
                        null,
                        outcome ->
                                result.complete(!outcome.ok() || outcome.get().mzxid() >= applied.zxid()));
    }

    /** Completes the result with the version that the write created. */
    private void completeWithVersion(Applied applied, CompletableFuture<Integer> result) {
        String revisions = history;
        if (revisions == null) {
            result.complete(applied.nodeVersion());
            return;
        }
        read(revisions, result, outcome -> {
            if (!outcome.ok()) {
                result.complete(applied.nodeVersion()); // There is no history node.
            } else if (outcome.get().mzxid() <= applied.zxid()) {
                result.complete(KeyReader.of(outcome.get()));
            } else {
                findVersion(revisions, KeyReader.of(outcome.get()) - 1, applied.zxid(), result);
            }
        });
    }

    /**
     * Searches the version nodes for the one created by this transaction, because the key has been changed again
     * since.
     */
    private void findVersion(String revisions, int version, long zxid, CompletableFuture<Integer> result) {
        read(revisions + "/" + version, result, outcome -> {
            if (!outcome.ok()) {
                versionUnknown(result, "later changes have evicted it from the history");
            } else if (outcome.get().czxid() <= zxid) {
                result.complete(version);
            } else {
                findVersion(revisions, version - 1, zxid, result);
            }
        });
    }

    private void read(String path, CompletableFuture<Integer> result, Consumer<RequestResult<NodeStat>> then) {
        core.session().submit(ZkRequest.nodeExists(path, null), null, outcome -> {
            if (outcome.ok() || outcome.code() == ResultCode.NO_NODE) {
                then.accept(outcome);
            } else if (outcome.code() == ResultCode.UNAVAILABLE) {
                versionUnknown(result, outcome.code().toString()); // The request timeout for a connection has elapsed.
            } else {
                core.retryIfTransient(
                        outcome.code(),
                        () -> read(path, result, then),
                        code -> versionUnknown(result, code.toString()));
            }
        });
    }

    private void versionUnknown(CompletableFuture<Integer> result, String reason) {
        result.completeExceptionally(new OutcomeUnknownException(
                "key " + key.key() + ": the write was applied, but its new version could not be read: " + reason));
    }
}

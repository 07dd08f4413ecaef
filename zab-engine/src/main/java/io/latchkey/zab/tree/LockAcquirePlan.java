package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans the nodes that a {@link Request.Acquire} creates, against the speculative tree. */
final class LockAcquirePlan {
    /** Prevents a small request from producing a large transaction. */
    static final int ENTRIES_MAX = 128;

    static final int CONTAINERS_MAX = 32;

    private final DataTree speculativeTree;
    private final long sessionId;
    private final Request.Acquire request;

    LockAcquirePlan(DataTree speculativeTree, long sessionId, Request.Acquire request) {
        this.speculativeTree = speculativeTree;
        this.sessionId = sessionId;
        this.request = request;
    }

    /** Returns the validation error, or null if the request is valid. */
    @Nullable
    ErrorCode validate() {
        int count = request.entries().size();
        if (sessionId == 0 || count == 0 || count > ENTRIES_MAX) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Set<String> queues = new HashSet<>();
        for (Request.NewEntry entry : request.entries()) {
            boolean sound = EntryName.isPrefix(entry.prefix())
                    // Each container and permit repeats the path in the transaction.
                    && entry.queue().length() + entry.prefix().length() < ZPath.LENGTH_MAX
                    && entry.containers() >= 0
                    && entry.containers() <= CONTAINERS_MAX
                    && queues.add(entry.queue());
            if (!sound) {
                return ErrorCode.BAD_ARGUMENTS;
            }
        }
        return null;
    }

    /**
     * Returns whether the request was already applied. One existing entry proves this, because all were created
     * atomically and any missing ones were deleted later.
     */
    boolean isAlreadyApplied() {
        return request.retried()
                && request.entries().stream().anyMatch(c -> c.findEntry(speculativeTree, sessionId) != null);
    }

    /** Returns whether all entries would be granted immediately. */
    boolean isImmediatelyGrantable() {
        return request.entries().stream().allMatch(c -> c.isFree(speculativeTree));
    }

    /** Returns the entry's ancestors that may need to be created, top down. The caller checks which are missing. */
    static List<String> containers(Request.NewEntry entry) {
        List<String> paths = new ArrayList<>();
        String queue = entry.queue();
        int end = queue.length();
        while (paths.size() < entry.containers() && end > 1) {
            paths.add(0, queue.substring(0, end));
            end = queue.lastIndexOf('/', end - 1);
        }
        return paths;
    }

    Request.Create createContainer(String path) {
        return new Request.Create(path, null, request.acl(), CreateMode.CONTAINER);
    }

    Request.Create createEntry(Request.NewEntry entry) {
        String path = ZPath.child(entry.queue(), entry.prefix());
        return new Request.Create(path, entry.data(), request.acl(), CreateMode.EPHEMERAL_SEQUENTIAL);
    }
}

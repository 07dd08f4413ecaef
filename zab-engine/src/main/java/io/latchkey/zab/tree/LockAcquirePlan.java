package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What an {@link Request.Acquire} has to create, decided on the tree ahead. */
final class LockAcquirePlan {
    /** So that a short request can't make a long transaction. */
    static final int ENTRIES_MAX = 128;

    static final int CONTAINERS_MAX = 32;

    private final DataTree ahead;
    private final long sessionId;
    private final Request.Acquire request;

    LockAcquirePlan(DataTree ahead, long sessionId, Request.Acquire request) {
        this.ahead = ahead;
        this.sessionId = sessionId;
        this.request = request;
    }

    /** What is wrong with the request; null if nothing is. */
    @Nullable
    ErrorCode problem() {
        int count = request.entries().size();
        if (sessionId == 0 || count == 0 || count > ENTRIES_MAX) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Set<String> queues = new HashSet<>();
        for (Request.NewEntry entry : request.entries()) {
            boolean sound = EntryName.isPrefix(entry.prefix())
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
     * Whether this was done before. One entry is enough to know that: all of them were made together, so those that are
     * missing were taken away since.
     */
    boolean isDone() {
        return request.retried() && request.entries().stream().anyMatch(c -> c.findEntry(ahead, sessionId) != null);
    }

    /** Whether all would be granted at once. */
    boolean isFree() {
        return request.entries().stream().allMatch(c -> c.isFree(ahead));
    }

    /**
     * The nodes above an entry that may have to be created, from the top. The caller has to look which of them are
     * missing.
     */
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

package io.latchkey.cli.locks;

import io.latchkey.cli.locks.MergedLockHistory.Previous;
import io.latchkey.cli.locks.MergedLockHistory.Result;
import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.server.api.locks.RecordedHold;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests of one {@code latchkey locks history} command. */
final class LockHistoryQuery {
    private final List<ApiClient> servers;
    private final Consumer<String> notes;
    private final Set<String> noted = new HashSet<>();

    LockHistoryQuery(List<ApiClient> servers, Consumer<String> notes) {
        this.servers = servers;
        this.notes = notes;
    }

    /** @param path the lock, or null for all */
    Result matching(LockHistoryOptions filters, @Nullable String path, int limit) throws InterruptedException {
        Result history = fetch(filters.address(path), limit);
        String earlier = filters.addressOfEarlierHolds(path);
        if (earlier == null || !history.holds().isEmpty()) {
            return history;
        }
        Result before = fetch(earlier, 1);
        if (before.holds().isEmpty()) {
            return history;
        }
        RecordedHold hold = before.holds().getFirst();
        // A gap after this hold may hide a later one.
        long endMs = Objects.requireNonNullElse(hold.endMs(), 0L);
        Previous previous = new Previous(
                hold, before.gaps().stream().filter(gap -> gap.toMs() >= endMs).toList());
        return new Result(
                history.servers(), history.nowMs(), history.more(), history.holds(), history.gaps(), previous);
    }

    /** Returns whether any hold is recorded that the user may read. */
    boolean hasHolds(String path) throws InterruptedException {
        try {
            return !fetch(LockHistoryOptions.unfilteredAddress(path), 1).holds().isEmpty();
        } catch (AccessDeniedException e) {
            return false;
        }
    }

    private Result fetch(String address, int limit) throws InterruptedException {
        return MergedLockHistory.fetch(servers, address, limit, note -> {
            if (noted.add(note)) {
                notes.accept(note);
            }
        });
    }
}

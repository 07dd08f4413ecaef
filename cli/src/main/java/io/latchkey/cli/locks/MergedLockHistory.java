package io.latchkey.cli.locks;

import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.locks.LockHistory;
import io.latchkey.server.api.locks.LockHistory.Gap;
import io.latchkey.server.api.locks.RecordedHold;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The lock histories of several servers, each of which fills the gaps of the others. */
final class MergedLockHistory {
    private static final int PAGE_MAX = 1_000;

    private final int limit;
    private final NavigableMap<RecordedHold, RecordedHold> holds =
            new TreeMap<>(Comparator.<RecordedHold>comparingLong(hold -> Long.parseLong(hold.token()))
                    .thenComparing(RecordedHold::path)
                    .reversed());
    private final Set<Integer> servers = new TreeSet<>();
    private List<Gap> gaps = List.of();
    private long nowMs;
    private boolean more;

    /** The output of the command. */
    record Result(
            List<Integer> servers,
            long nowMs,
            boolean more,
            List<RecordedHold> holds,
            List<Gap> gaps,
            @Nullable Previous previous) {}

    /** The hold before the time of {@code --at}, and the gaps since. It is not among the holds, because it does not match. */
    record Previous(RecordedHold hold, List<Gap> gaps) {}

    MergedLockHistory(int limit) {
        this.limit = limit;
    }

    /** Queries one server after another until the history is complete. Fails only if none responds with a history. */
    static Result fetch(List<ApiClient> clients, String address, int limit, Consumer<String> notes)
            throws InterruptedException {
        MergedLockHistory merged = new MergedLockHistory(limit);
        List<CliException> failures = new ArrayList<>();
        for (ApiClient client : clients) {
            try {
                merged.add(pages(client, address, limit));
                if (merged.isComplete()) {
                    return merged.result();
                }
            } catch (CliException e) {
                if (e instanceof AccessDeniedException && merged.servers.isEmpty()) {
                    throw e;
                }
                failures.add(e);
            }
        }
        if (merged.servers.isEmpty()) {
            throw failures.get(0);
        }
        failures.forEach(e -> notes.accept("skipped a server: " + e.getMessage()));
        return merged.result();
    }

    private static List<LockHistory> pages(ApiClient client, String address, int limit) throws InterruptedException {
        List<LockHistory> pages = new ArrayList<>();
        String cursor = "";
        for (int left = limit; left > 0; left -= PAGE_MAX) {
            LockHistory page = client.get(address + "&limit=" + Math.min(left, PAGE_MAX) + cursor, LockHistory.class);
            pages.add(page);
            if (page.next() == null) {
                break;
            }
            cursor = "&before=" + KeyName.encode(page.next());
        }
        return pages;
    }

    /** Adds the pages of one server. */
    void add(List<LockHistory> pages) {
        List<Gap> own =
                pages.stream().flatMap(page -> page.gaps().stream()).distinct().toList();
        gaps = servers.isEmpty() ? own : intersection(gaps, own);
        for (LockHistory page : pages) {
            servers.addAll(page.servers());
            page.holds().forEach(hold -> holds.merge(hold, hold, MergedLockHistory::combine));
            nowMs = page.nowMs();
        }
        more |= pages.getLast().next() != null;
    }

    private boolean isComplete() {
        return gaps.isEmpty() && holds.values().stream().allMatch(hold -> hold.durationMs() != null);
    }

    private static List<Gap> intersection(List<Gap> first, List<Gap> second) {
        Set<Gap> common = new LinkedHashSet<>();
        for (Gap a : first) {
            for (Gap b : second) {
                long fromMs = Math.max(a.fromMs(), b.fromMs());
                long toMs = Math.min(a.toMs(), b.toMs());
                if (fromMs <= toMs) {
                    common.add(new Gap(fromMs, toMs, a.reason(), a.text()));
                }
            }
        }
        return List.copyOf(common);
    }

    /** One server may have observed only the grant, and the other only the end. */
    private static RecordedHold combine(RecordedHold earlier, RecordedHold later) {
        boolean laterKnowsEnd = !later.outcome().equals("UNKNOWN");
        RecordedHold end = laterKnowsEnd ? later : earlier;
        RecordedHold start = laterKnowsEnd ? earlier : later;
        if (end.startMs() != null || start.startMs() == null) {
            return end;
        }
        Long durationMs = start.durationMs();
        if (end.endMs() != null && !end.outcome().equals("UNKNOWN")) {
            durationMs = Math.max(0, end.endMs() - start.startMs());
        }
        return new RecordedHold(
                end.path(),
                end.name(),
                end.kind(),
                end.mode(),
                start.owner(),
                end.session(),
                end.token(),
                end.requestedMs(),
                start.startMs(),
                start.waitMs(),
                end.endMs(),
                durationMs,
                end.outcome(),
                end.lost());
    }

    Result result() {
        return new Result(
                List.copyOf(servers),
                nowMs,
                more || holds.size() > limit,
                holds.values().stream().limit(limit).toList(),
                gaps,
                null);
    }
}

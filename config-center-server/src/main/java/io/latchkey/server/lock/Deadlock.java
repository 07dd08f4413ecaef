package io.latchkey.server.lock;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A cycle of waits: each waits for an entry of the next session, and the last for an entry of the first.
 *
 * @param waits the cycle, starting with the oldest wait
 * @param certain true if each wait has no timeout and blocks the thread that holds the previous lock; false if
 *     other threads of the sessions may still resolve the cycle
 */
public record Deadlock(List<Wait> waits, boolean certain) {
    /**
     * One wait in the cycle.
     *
     * @param owner the client's description of itself
     * @param lock the path of the requested lock
     * @param entry the name of the waiting entry
     * @param token the czxid of that entry
     * @param sinceMs when the wait started, by the leader's clock
     * @param blocker the name of the blocking entry
     * @param before the token of the blocking entry
     * @param held true if the blocking entry holds the lock; false if it is a writer queued ahead of this reader
     */
    public record Wait(
            long session,
            String owner,
            String lock,
            String entry,
            long token,
            long sinceMs,
            String blocker,
            long before,
            boolean held) {}

    /** Returns the most recent wait, which closed the cycle. */
    public Wait youngest() {
        return waits.stream().max((a, b) -> Long.compare(a.token(), b.token())).orElseThrow();
    }

    /** Returns when the cycle formed, by the leader's clock. */
    public long sinceMs() {
        return youngest().sinceMs();
    }

    /** Describes what each session holds and waits for. */
    public String describe() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < waits.size(); i++) {
            Wait wait = waits.get(i);
            Wait before = waits.get((i + waits.size() - 1) % waits.size());
            text.append(i == 0 ? "" : "; ")
                    .append(describeWaiter(wait))
                    .append(before.held() ? " holds " : " is queued first for ")
                    .append(LockInspector.name(before.lock()))
                    .append(" and waits for ")
                    .append(LockInspector.name(wait.lock()));
        }
        return text.toString();
    }

    private static String describeWaiter(Wait wait) {
        String session = "session 0x" + Long.toHexString(wait.session());
        return wait.owner().isEmpty() ? session : wait.owner() + " (" + session + ")";
    }

    /** Returns the description, prefixed with {@code deadlock:} or {@code possible deadlock:}. */
    public String summary() {
        return (certain ? "deadlock: " : "possible deadlock: ") + describe();
    }

    String locks() {
        return waits.stream().map(wait -> LockInspector.name(wait.lock())).collect(Collectors.joining(", "));
    }

    /** Identifies the cycle by its blocking entries, however many threads wait for each of them. */
    String identity() {
        return waits.stream().map(wait -> wait.before() + wait.lock()).sorted().collect(Collectors.joining(","));
    }
}

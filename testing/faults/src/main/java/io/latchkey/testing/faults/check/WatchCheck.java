package io.latchkey.testing.faults.check;

import io.latchkey.testing.faults.history.Layout;
import io.latchkey.testing.faults.history.WatchStep;
import io.latchkey.testing.faults.history.WatchStep.Kind;
import io.latchkey.zab.sim.ClientWatches;
import io.latchkey.zab.sim.SimFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replays each watching session on the simulator's watch checker: every change to a watched register causes exactly one
 * event, events arrive in commit order, and no response reveals a change before its event. An event is attributed to
 * the first change after the read that set the watch.
 */
final class WatchCheck {
    private record Event(WatchStep step, long zxid) {}

    private final CommitOrder order;
    private final ClientWatches watches;
    private final Map<Integer, Long> watchedSince = new HashMap<>();

    /** After a reconnection, the server reports missed changes in no particular order, before its first response. */
    private final List<Event> missed = new ArrayList<>();

    private boolean reconnected;
    private long time;

    private WatchCheck(CommitOrder order) {
        this.order = order;
        watches = new ClientWatches(new io.latchkey.zab.sim.Verdict(() -> time / 1_000_000), order.model());
    }

    static void check(List<WatchStep> steps, CommitOrder order, CheckResult result) {
        steps.stream()
                .collect(Collectors.groupingBy(WatchStep::session))
                .forEach((session, ofSession) -> new WatchCheck(order).replay(session, ofSession, result));
        result.verified(
                "events",
                steps.stream().filter(step -> step.kind() == Kind.EVENT).count());
        result.verified(
                "connections",
                steps.stream().filter(step -> step.kind() == Kind.CONNECTED).count(),
                0);
    }

    /** Stops at the first violation, after which the state of the watches is unknown. */
    private void replay(String session, List<WatchStep> steps, CheckResult result) {
        for (WatchStep step : steps) {
            time = step.time();
            String problem = problemOf(step);
            if (problem != null) {
                result.violation(time, session + " " + problem);
                return;
            }
        }
    }

    private @Nullable String problemOf(WatchStep step) {
        String register = "register " + step.register();
        try {
            if (step.kind() == Kind.CONNECTED) {
                reconnected = true;
            } else if (step.kind() != Kind.EVENT) {
                onRead(step);
            } else {
                Long since = watchedSince.remove(step.register());
                Long change = since == null ? null : order.nextChange(step.register(), since);
                if (change == null) {
                    return "received an event for " + register + ", which "
                            + (since == null ? "it did not watch" : "did not change");
                }
                onEvent(new Event(step, change));
            }
            return null;
        } catch (SimFailure e) {
            return (step.kind() == Kind.EVENT ? "received an event for " : "read ") + register
                    + " before the event of an earlier change (" + e.getMessage() + ")";
        }
    }

    private void onEvent(Event event) {
        if (reconnected) {
            missed.add(event);
        } else {
            watches.onEvent(Layout.register(event.step.register()), event.zxid);
        }
    }

    private void onRead(WatchStep step) {
        reconnected = false;
        missed.sort(Comparator.comparingLong(Event::zxid));
        missed.forEach(this::onEvent);
        missed.clear();
        watches.onShown(step.zxid());
        if (step.kind() == Kind.READ_AND_WATCH) {
            watches.onWatchSet(Layout.register(step.register()), step.zxid());
            watchedSince.put(step.register(), step.zxid());
        }
    }
}

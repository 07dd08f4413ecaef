package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.EnumNames;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.monitoring.MetricsReport;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Lists the rollouts of all namespaces, and decodes only the records that have changed. Thread-safe. */
public final class RolloutIndex {
    /** How long a rollback or a cancellation is listed as a warning. */
    private static final long ALERT_MS = TimeUnit.HOURS.toMillis(1);

    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable ZNode root;
    private Map<String, Entry> entries = Map.of();

    /**
     * @param zxid the transaction that last wrote the record
     * @param requestedBy the identity that created it
     * @param unconfirmed whether some instances have, or may have, the values
     */
    public record Entry(
            String namespace, int number, long zxid, RolloutEvent latest, String requestedBy, boolean unconfirmed) {

        public RolloutState state() {
            return latest.type().state;
        }
    }

    public Collection<Entry> entries(DataTree tree) {
        lock.lock();
        try {
            return refresh(tree);
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged subtree is the same object.
    private Collection<Entry> refresh(DataTree tree) {
        ZNode now = tree.node(RolloutStore.ROOT);
        if (now != root) {
            Map<String, Entry> next = new TreeMap<>();
            for (String namespace : now == null ? List.<String>of() : now.childNames()) {
                addEntries(new RolloutStore(tree, namespace), next);
            }
            entries = next;
            root = now;
        }
        return entries.values();
    }

    private void addEntries(RolloutStore store, Map<String, Entry> next) {
        ZNode folder = Objects.requireNonNull(store.tree().node(store.path()));
        for (String name : folder.childNames()) {
            int number = Integer.parseInt(name);
            long zxid = Objects.requireNonNull(folder.child(name)).mzxid();

            Entry known = entries.get(store.path(number));
            if (known != null && known.zxid() == zxid) {
                next.put(store.path(number), known);
                continue;
            }
            Rollout rollout = store.get(number);
            if (rollout != null) {
                boolean unconfirmed = !rollout.canaries().exposed().isEmpty();
                next.put(
                        store.path(number),
                        new Entry(store.namespace(), number, zxid, rollout.latest(), requester(rollout), unconfirmed));
            }
        }
    }

    /** Earlier releases store only the author, which is the user's name if a user created the rollout. */
    private static String requester(Rollout rollout) {
        Provenance by = rollout.spec().provenance();
        return by.actor().equals(RequestAttribution.SERVER)
                ? by.author()
                : by.actor().principal();
    }

    /** Returns the warnings. They omit keys and instances, which readers of the cluster status may not see. */
    List<String> alerts(DataTree tree, long nowMs) {
        return entries(tree).stream()
                .filter(entry -> needsAttention(entry, nowMs))
                .map(entry -> "rollout " + entry.number() + " of namespace '" + entry.namespace() + "' was "
                        + EnumNames.of(entry.state()).replace('-', ' ')
                        + " automatically; see 'latchkey rollout status "
                        + entry.namespace() + " " + entry.number() + "'")
                .toList();
    }

    private static boolean needsAttention(Entry entry, long nowMs) {
        boolean recent = nowMs - entry.latest().timeMs() < ALERT_MS;
        return switch (entry.state()) {
            case PAUSED -> entry.latest().cause() != null && entry.latest().cause() != RolloutEvent.Cause.GATE;
            case ROLLED_BACK, CANCELLED -> recent;
            default -> false;
        };
    }

    /** Adds the rollout metrics. Must not run on an event loop. */
    public void writeMetrics(MetricsReport report, DataTree tree) {
        Collection<Entry> all = entries(tree);
        MetricsReport.Series series =
                report.gauges("latchkey_rollouts", "Retained rollouts and scheduled releases, by state.");
        for (RolloutState state : RolloutState.values()) {
            series.add(
                    Map.of("state", EnumNames.of(state)),
                    all.stream().filter(entry -> entry.state() == state).count());
        }
        report.gauge(
                "latchkey_rollouts_attention",
                "Rollouts that are paused automatically, or were rolled back or cancelled within the last hour.",
                alerts(tree, WallClock.nowMs()).size());
    }
}

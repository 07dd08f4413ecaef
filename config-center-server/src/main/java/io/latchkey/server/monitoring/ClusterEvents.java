package io.latchkey.server.monitoring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's event history. Local events are derived by comparing consecutive observations. Events from other
 * servers are merged in, so that all servers report the same history, including one that was down.
 */
public final class ClusterEvents {
    static final int RETAINED_MAX = 1_000;

    /** Newest first. */
    private volatile List<ClusterEvent> localEvents = List.of();
    /** Unordered. */
    private volatile List<ClusterEvent> remoteEvents = List.of();
    /** The servers whose link has been lost. */
    private final Set<Integer> down = new HashSet<>();

    private @Nullable Observation before;

    /**
     * This server's observation of the cluster.
     *
     * @param self this server
     * @param leader the leader, or 0 or less if there is none
     * @param members the members, or empty if not yet known
     * @param linked the peers that this server has a link to
     */
    public record Observation(long timeMs, int self, int leader, Set<Integer> members, Set<Integer> linked) {
        public Observation {
            members = Set.copyOf(members);
            linked = Set.copyOf(linked);
        }
    }

    /**
     * An event as reported to users.
     *
     * @param seenBy the servers that observed it, because a link may be down on one side only
     */
    public record ReportedEvent(ClusterEvent event, SortedSet<Integer> seenBy) {}

    /** Records an observation. Must be called from a single thread. */
    public void observe(Observation now) {
        Observation last = before;
        if (last == null) {
            add(now, ClusterEvent.ClusterEventType.STARTED, now.self());
            last = new Observation(now.timeMs(), now.self(), 0, Set.of(), Set.of());
        }
        // Without a leader, keep the previous one, which may continue to lead.
        int leader = now.leader() > 0 ? now.leader() : last.leader();
        if (leader != last.leader()) {
            add(now, ClusterEvent.ClusterEventType.LEADER, leader);
        }
        Set<Integer> members = now.members().isEmpty() ? last.members() : now.members();
        if (!last.members().isEmpty()) {
            without(members, last.members()).forEach(id -> add(now, ClusterEvent.ClusterEventType.JOINED, id));
            without(last.members(), members).forEach(id -> add(now, ClusterEvent.ClusterEventType.LEFT, id));
        }
        for (int id : without(last.linked(), now.linked())) {
            if (members.contains(id) && down.add(id)) {
                add(now, ClusterEvent.ClusterEventType.DOWN, id);
            }
        }
        for (int id : now.linked()) {
            if (down.remove(id)) {
                add(now, ClusterEvent.ClusterEventType.UP, id);
            }
        }
        down.retainAll(members);
        before = new Observation(now.timeMs(), now.self(), leader, members, now.linked());
    }

    private static List<Integer> without(Set<Integer> all, Set<Integer> some) {
        return all.stream().filter(id -> !some.contains(id)).sorted().toList();
    }

    private void add(Observation now, ClusterEvent.ClusterEventType kind, int server) {
        List<ClusterEvent> more = new ArrayList<>();
        more.add(new ClusterEvent(now.timeMs(), kind, server, now.self()));
        more.addAll(localEvents.subList(0, Math.min(localEvents.size(), RETAINED_MAX - 1)));
        localEvents = List.copyOf(more);
    }

    /** Returns the events that this server has observed since it started, newest first. Thread-safe. */
    List<ClusterEvent> localEvents() {
        return localEvents;
    }

    /** Merges events observed by other servers. Must be called from a single thread. */
    void merge(List<ClusterEvent> events) {
        remoteEvents = List.copyOf(events);
    }

    /** Returns the events observed by any server, newest first. Thread-safe. */
    public List<ReportedEvent> newest() {
        List<ClusterEvent> all = new ArrayList<>(localEvents);
        Collections.reverse(all); // Restore the order of observation, including within one observation.
        all.addAll(remoteEvents);
        all.sort(Comparator.comparingLong(ClusterEvent::timeMs));
        List<ReportedEvent> timeline = new ArrayList<>();
        Map<String, ReportedEvent> last = new HashMap<>();
        for (ClusterEvent event : all) {
            ReportedEvent before = last.get(subjectOf(event));
            if (before != null
                    && before.event().kind() == event.kind()
                    && before.event().server() == event.server()) {
                before.seenBy().add(event.by()); // No state change: another server observed it earlier.
                continue;
            }
            ReportedEvent notified = new ReportedEvent(event, new TreeSet<>(Set.of(event.by())));
            last.put(subjectOf(event), notified);
            timeline.add(notified);
        }
        Collections.reverse(timeline);
        return List.copyOf(timeline.subList(0, Math.min(timeline.size(), RETAINED_MAX)));
    }

    /** Returns the subject whose state the event changes. */
    private static String subjectOf(ClusterEvent event) {
        return switch (event.kind()) {
            case LEADER -> "leader";
            case DOWN, UP -> "link " + event.server();
            case JOINED, LEFT -> "member " + event.server();
            case STARTED -> "process " + event.server() + " " + event.timeMs();
        };
    }
}

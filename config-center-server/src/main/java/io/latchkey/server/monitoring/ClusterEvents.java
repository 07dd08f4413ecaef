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
 * What has happened to the servers, found by comparing one look with the next; and what other servers have noticed, so
 * that all tell the same, and one that was down hears of it.
 */
public final class ClusterEvents {
    static final int KEPT = 1_000;

    /** The newest first. */
    private volatile List<ClusterEvent> own = List.of();
    /** In any order. */
    private volatile List<ClusterEvent> heard = List.of();
    /** Servers whose links were there once and are not now. */
    private final Set<Integer> down = new HashSet<>();

    private @Nullable Look before;

    /**
     * What this server knows at a moment.
     *
     * @param self this server
     * @param leader 0 or less if there is none
     * @param members empty if they are not known yet
     * @param linked the others with which it has a link
     */
    public record Look(long timeMs, int self, int leader, Set<Integer> members, Set<Integer> linked) {
        public Look {
            members = Set.copyOf(members);
            linked = Set.copyOf(linked);
        }
    }

    /**
     * An event as people are told of it.
     *
     * @param seenBy the servers that have noticed it: a link may be down on one side only
     */
    public record Told(ClusterEvent event, SortedSet<Integer> seenBy) {}

    /** On one thread. */
    public void see(Look now) {
        Look last = before;
        if (last == null) {
            add(now, ClusterEvent.Kind.STARTED, now.self());
            last = new Look(now.timeMs(), now.self(), 0, Set.of(), Set.of());
        }
        // while nobody leads, the leader before counts: it may go on
        int leader = now.leader() > 0 ? now.leader() : last.leader();
        if (leader != last.leader()) {
            add(now, ClusterEvent.Kind.LEADER, leader);
        }
        Set<Integer> members = now.members().isEmpty() ? last.members() : now.members();
        if (!last.members().isEmpty()) {
            without(members, last.members()).forEach(id -> add(now, ClusterEvent.Kind.JOINED, id));
            without(last.members(), members).forEach(id -> add(now, ClusterEvent.Kind.LEFT, id));
        }
        for (int id : without(last.linked(), now.linked())) {
            if (members.contains(id) && down.add(id)) {
                add(now, ClusterEvent.Kind.DOWN, id);
            }
        }
        for (int id : now.linked()) {
            if (down.remove(id)) {
                add(now, ClusterEvent.Kind.UP, id);
            }
        }
        down.retainAll(members);
        before = new Look(now.timeMs(), now.self(), leader, members, now.linked());
    }

    private static List<Integer> without(Set<Integer> all, Set<Integer> some) {
        return all.stream().filter(id -> !some.contains(id)).sorted().toList();
    }

    private void add(Look now, ClusterEvent.Kind kind, int server) {
        List<ClusterEvent> more = new ArrayList<>();
        more.add(new ClusterEvent(now.timeMs(), kind, server, now.self()));
        more.addAll(own.subList(0, Math.min(own.size(), KEPT - 1)));
        own = List.copyOf(more);
    }

    /** What this server has noticed itself since it started, the newest first. Any thread. */
    List<ClusterEvent> own() {
        return own;
    }

    /** What others have noticed. On one thread. */
    void hear(List<ClusterEvent> events) {
        heard = List.copyOf(events);
    }

    /** What any server has noticed, the newest first. Any thread. */
    public List<Told> newest() {
        List<ClusterEvent> all = new ArrayList<>(own);
        Collections.reverse(all); // in the order in which they were noticed, also those of one look
        all.addAll(heard);
        all.sort(Comparator.comparingLong(ClusterEvent::timeMs));
        List<Told> story = new ArrayList<>();
        Map<String, Told> last = new HashMap<>();
        for (ClusterEvent event : all) {
            Told before = last.get(about(event));
            if (before != null
                    && before.event().kind() == event.kind()
                    && before.event().server() == event.server()) {
                before.seenBy().add(event.by()); // it changes nothing: others have noticed it before
                continue;
            }
            Told told = new Told(event, new TreeSet<>(Set.of(event.by())));
            last.put(about(event), told);
            story.add(told);
        }
        Collections.reverse(story);
        return List.copyOf(story.subList(0, Math.min(story.size(), KEPT)));
    }

    /** What an event changes. */
    private static String about(ClusterEvent event) {
        return switch (event.kind()) {
            case LEADER -> "leader";
            case DOWN, UP -> "link " + event.server();
            case JOINED, LEFT -> "member " + event.server();
            case STARTED -> "process " + event.server() + " " + event.timeMs();
        };
    }

    /**
     * Something that has happened to the servers.
     *
     * @param timeMs when it was noticed, in ms since 1970
     * @param server to which it happened
     * @param by     the server that has noticed it
     */
    public record ClusterEvent(long timeMs, Kind kind, int server, int by) {
        /** What can happen to a server. */
        public enum Kind {
            /** It leads from then on. */
            LEADER(0),
            /** The one that has noticed it has no link to it any more. */
            DOWN(1),
            /** The link is back. */
            UP(2),
            /** It belongs to the ensemble from then on. */
            JOINED(3),
            /** It does not any more. */
            LEFT(4),
            /** Its process has begun: what it had in memory is gone. */
            STARTED(5);

            /** How servers tell each other of it. */
            final byte code;

            Kind(int code) {
                this.code = (byte) code;
            }

            /** Null if only later releases know it. */
            static @Nullable Kind of(byte code) {
                for (Kind kind : values()) {
                    if (kind.code == code) {
                        return kind;
                    }
                }
                return null;
            }
        }
    }
}

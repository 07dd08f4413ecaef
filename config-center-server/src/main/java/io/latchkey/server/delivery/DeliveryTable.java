package io.latchkey.server.delivery;

import io.latchkey.server.delivery.DeliveryAck.Presence;
import io.latchkey.server.delivery.DeliveryAck.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The subscribers of this and all other servers, with their delivery acknowledgments. Thread-safe. */
public final class DeliveryTable {
    /** How long a lost client stays listed. */
    static final long LOST_MS = 10 * 60_000;
    /** How long a departure is remembered, which must be until no server lists the client as lost. */
    private static final long LEFT_MS = LOST_MS + 10_000;

    /** The maximum number of departed clients retained. The earliest are evicted first. */
    private static final int GONE_MAX = 10_000;

    private final LongSupplier nowMs;
    /** The number of changes that have been assigned a sequence number. */
    private final AtomicLong begun = new AtomicLong();
    /** The number of changes that are visible in the table. */
    private final AtomicLong done = new AtomicLong();
    /** The number of updates received from peers. */
    private final AtomicLong heard = new AtomicLong();

    private final Map<ConfigSubscriber.Id, Own> own = new ConcurrentHashMap<>();
    private final Map<Integer, Map<ConfigSubscriber.Id, Known>> others = new ConcurrentHashMap<>();

    /** @param nowMs the wall clock, in epoch milliseconds */
    public DeliveryTable(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /**
     * A client and its last acknowledgment.
     *
     * @param server the server that it is or was connected to, or 0 for this one
     */
    public record Known(ConfigSubscriber who, DeliveryAck receipt, int server) {}

    /**
     * A client of this server.
     *
     * @param session the session that holds the subscription
     * @param joined the table change that added it
     * @param changed the table change of its last acknowledgment
     */
    record Own(ConfigSubscriber who, long session, DeliveryAck receipt, long joined, long changed) {}

    /** Registers a subscriber. */
    public void joined(ConfigSubscriber who, long session) {
        long change = begun.incrementAndGet();
        DeliveryAck first = new DeliveryAck(Presence.CONNECTED, nowMs.getAsLong(), 0, 0, List.of());
        own.put(who.id(), new Own(who, session, first, change, change));
        done.incrementAndGet();
    }

    /** Records a client's acknowledgment. */
    public void taken(ConfigSubscriber who, long zxid, long tookMicros, List<Refusal> refused) {
        taken(who, zxid, tookMicros, refused, false);
    }

    /** @param late whether the client applied a change more than a second after it was sent */
    public void taken(ConfigSubscriber who, long zxid, long tookMicros, List<Refusal> refused, boolean late) {
        update(
                who,
                was -> new DeliveryAck(
                        was.presence(),
                        late || (was.zxid() == 0 && zxid > 0) ? nowMs.getAsLong() : was.sinceMs(),
                        zxid,
                        tookMicros,
                        refused));
    }

    /**
     * Records that a client was sent different values from the others, or a full snapshot, and has not yet acknowledged
     * them.
     */
    public void owes(ConfigSubscriber who) {
        update(who, was -> new DeliveryAck(was.presence(), was.sinceMs(), 0, 0, was.refused()));
    }

    /** Records that a client is no longer subscribed. */
    public void gone(ConfigSubscriber who, boolean byItself) {
        update(who, was -> was.become(byItself ? Presence.LEFT : Presence.LOST, nowMs.getAsLong()));
    }

    /** Does not affect a later connection of the same client, which uses a different object. */
    @SuppressWarnings("ReferenceEquality")
    private void update(ConfigSubscriber who, UnaryOperator<DeliveryAck> change) {
        long number = begun.incrementAndGet();
        own.computeIfPresent(
                who.id(),
                (id, was) -> was.who() != who
                        ? was
                        : new Own(
                                who,
                                was.session(),
                                change.apply(was.receipt()),
                                was.joined(),
                                Math.max(was.changed(), number)));
        done.incrementAndGet();
    }

    /**
     * Returns the number of the last change if all changes up to it are visible.
     *
     * @param before returned instead if another thread is in the middle of a change, which a reader with a later number
     *     would miss
     */
    long changes(long before) {
        long seen = done.get();
        return seen == begun.get() ? seen : before;
    }

    /** Returns this server's clients that changed after the given change number. */
    List<Own> ownSince(long change) {
        List<Own> since = new ArrayList<>();
        for (Own each : own.values()) {
            if (each.changed() > change) {
                since.add(each);
            }
        }
        return since;
    }

    /** Evicts clients that left or were lost long ago. Call periodically. */
    public void tidy() {
        long now = nowMs.getAsLong();
        own.values().removeIf(each -> isOver(each.receipt(), now));
        others.values().forEach(known -> known.values().removeIf(each -> isOver(each.receipt(), now)));
        List<Own> gone = new ArrayList<>(own.values().stream()
                .filter(each -> each.receipt().presence() != Presence.CONNECTED)
                .toList());
        if (gone.size() > GONE_MAX) {
            gone.sort((a, b) -> Long.compare(a.receipt().sinceMs(), b.receipt().sinceMs()));
            gone.subList(0, gone.size() - GONE_MAX)
                    .forEach(each -> own.remove(each.who().id(), each));
        }
    }

    private static boolean isOver(DeliveryAck receipt, long now) {
        long age = now - receipt.sinceMs();
        return (receipt.presence() == Presence.LEFT && age > LEFT_MS)
                || (receipt.presence() == Presence.LOST && age > LOST_MS);
    }

    /** Returns a number that changes with every local or remote update. */
    public long revision() {
        return done.get() + heard.get();
    }

    // Updates from peers.

    void forgetPeer(int peer) {
        others.put(peer, new ConcurrentHashMap<>());
        heard.incrementAndGet();
    }

    void heard(int peer, ConfigSubscriber who, DeliveryAck receipt) {
        ofPeer(peer).put(who.id(), new Known(who, receipt, peer));
        heard.incrementAndGet();
    }

    /** Empty for a server on an earlier version, which does not gossip. */
    private Map<ConfigSubscriber.Id, Known> ofPeer(int peer) {
        return others.computeIfAbsent(peer, id -> new ConcurrentHashMap<>());
    }

    /** Records an acknowledgment from a client that the peer has already announced. */
    void heard(int peer, ConfigSubscriber.Id id, DeliveryAck receipt) {
        ofPeer(peer).computeIfPresent(id, (same, known) -> new Known(known.who(), receipt, peer));
        heard.incrementAndGet();
    }

    /** Marks the clients of an unreachable peer as lost until they reconnect to some server. */
    void lostPeer(int peer) {
        long now = nowMs.getAsLong();
        ofPeer(peer)
                .replaceAll((id, known) -> known.receipt().presence() == Presence.CONNECTED
                        ? new Known(known.who(), known.receipt().become(Presence.LOST, now), peer)
                        : known);
        heard.incrementAndGet();
    }

    // Queries.

    /**
     * Returns the subscribers of a namespace. A client that moved is listed under its new server, and a lost client is
     * omitted once it has a successor.
     */
    @SuppressWarnings("ReferenceEquality") // The entry comes from the same map.
    public List<Known> of(String namespace) {
        Map<ConfigSubscriber.Id, Known> found = new HashMap<>();
        own.values().forEach(each -> add(new Known(each.who(), each.receipt(), 0), namespace, found));
        others.values().forEach(known -> known.values().forEach(each -> add(each, namespace, found)));
        Map<Place, Known> last = new HashMap<>();
        found.values().forEach(each -> last.merge(Place.of(each.who()), each, DeliveryTable::newer));
        found.values()
                .removeIf(each -> each.receipt().presence() == Presence.LEFT
                        || (each.receipt().presence() == Presence.LOST && last.get(Place.of(each.who())) != each));
        return List.copyOf(found.values());
    }

    /** A client with the same name and keys replaces a lost one. */
    private record Place(String application, String instance, String prefix) {
        static Place of(ConfigSubscriber who) {
            return new Place(who.application(), who.instance(), who.prefix());
        }
    }

    /** Returns the subscriptions of this server's connected clients, by session. */
    public Map<Long, List<ConfigSubscriber>> ownBySession() {
        return own.values().stream()
                .filter(each -> each.receipt().presence() == Presence.CONNECTED)
                .collect(Collectors.groupingBy(Own::session, Collectors.mapping(Own::who, Collectors.toList())));
    }

    private static void add(Known known, String namespace, Map<ConfigSubscriber.Id, Known> found) {
        if (known.who().namespace().equals(namespace)) {
            found.merge(known.who().id(), known, DeliveryTable::newer);
        }
    }

    /** Prefers the connected entry. If neither or both are connected, prefers the more recent. */
    private static Known newer(Known a, Known b) {
        boolean here = a.receipt().presence() == Presence.CONNECTED;
        boolean there = b.receipt().presence() == Presence.CONNECTED;
        if (here != there) {
            return here ? a : b;
        }
        return a.receipt().sinceMs() >= b.receipt().sinceMs() ? a : b;
    }

    /** Returns the number of subscribers on this server. */
    public long count() {
        return own.values().stream()
                .filter(each -> each.receipt().presence() == Presence.CONNECTED)
                .count();
    }
}

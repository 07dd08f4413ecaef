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

/** All clients that follow keys, at this server and at the others, with their receipts. Any thread. */
public final class DeliveryTable {
    /** How long a client that was lost is shown. */
    static final long LOST_MS = 10 * 60_000;
    /** How long it is known that a client has left: until no server shows it as lost any more. */
    private static final long LEFT_MS = LOST_MS + 10_000;

    /** Of the clients that are gone; those that went first are forgotten first. */
    private static final int GONE_MAX = 10_000;

    private final LongSupplier nowMs;
    /** Changes that have their number. */
    private final AtomicLong begun = new AtomicLong();
    /** Changes that can be seen in the table. */
    private final AtomicLong done = new AtomicLong();
    /** Counts what the other servers tell. */
    private final AtomicLong heard = new AtomicLong();

    private final Map<ConfigSubscriber.Id, Own> own = new ConcurrentHashMap<>();
    private final Map<Integer, Map<ConfigSubscriber.Id, Known>> others = new ConcurrentHashMap<>();

    /** @param nowMs time of day, in ms since 1970 */
    public DeliveryTable(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /**
     * One client and its last receipt.
     *
     * @param server at which it is or was; 0 for this one
     */
    public record Known(ConfigSubscriber who, DeliveryAck receipt, int server) {}

    /**
     * A client of this server.
     *
     * @param session by which it follows
     * @param joined  which change of this table its arrival was
     * @param changed which change its last receipt was
     */
    record Own(ConfigSubscriber who, long session, DeliveryAck receipt, long joined, long changed) {}

    /** A client follows from now on. */
    public void joined(ConfigSubscriber who, long session) {
        long change = begun.incrementAndGet();
        DeliveryAck first = new DeliveryAck(Presence.CONNECTED, nowMs.getAsLong(), 0, 0, List.of());
        own.put(who.id(), new Own(who, session, first, change, change));
        done.incrementAndGet();
    }

    /** It says what has become of the values. */
    public void taken(ConfigSubscriber who, long zxid, long tookMicros, List<Refusal> refused) {
        taken(who, zxid, tookMicros, refused, false);
    }

    /** @param late whether it has taken something that it was told more than a second ago */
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

    /** It was told something else than everybody, or everything again, and has not said yet that it has it. */
    public void owes(ConfigSubscriber who) {
        update(who, was -> new DeliveryAck(was.presence(), was.sinceMs(), 0, 0, was.refused()));
    }

    /** It does not follow any more. */
    public void gone(ConfigSubscriber who, boolean byItself) {
        update(who, was -> was.become(byItself ? Presence.LEFT : Presence.LOST, nowMs.getAsLong()));
    }

    /** A later connection of the same client has another object, and is not concerned. */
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
     * The number of the last change, if the table has all of them up to there.
     *
     * @param before returned if another thread is about to change something: who took a later number would never see it
     */
    long changes(long before) {
        long seen = done.get();
        return seen == begun.get() ? seen : before;
    }

    /** This server's clients whose last change has a greater number. */
    List<Own> ownSince(long change) {
        List<Own> since = new ArrayList<>();
        for (Own each : own.values()) {
            if (each.changed() > change) {
                since.add(each);
            }
        }
        return since;
    }

    /** Forgets who has left, or was lost long ago. To be called now and then. */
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

    /** Another number after each change of this table, at this server or another one. */
    public long revision() {
        return done.get() + heard.get();
    }

    // ---- what other servers say

    void forgetPeer(int peer) {
        others.put(peer, new ConcurrentHashMap<>());
        heard.incrementAndGet();
    }

    void heard(int peer, ConfigSubscriber who, DeliveryAck receipt) {
        ofPeer(peer).put(who.id(), new Known(who, receipt, peer));
        heard.incrementAndGet();
    }

    /** Empty for a server of an earlier version, which tells nothing. */
    private Map<ConfigSubscriber.Id, Known> ofPeer(int peer) {
        return others.computeIfAbsent(peer, id -> new ConcurrentHashMap<>());
    }

    /** A receipt of a client that the peer has told of before. */
    void heard(int peer, ConfigSubscriber.Id id, DeliveryAck receipt) {
        ofPeer(peer).computeIfPresent(id, (same, known) -> new Known(known.who(), receipt, peer));
        heard.incrementAndGet();
    }

    /** The peer can't be reached: its clients are lost until they come back somewhere. */
    void lostPeer(int peer) {
        long now = nowMs.getAsLong();
        ofPeer(peer)
                .replaceAll((id, known) -> known.receipt().presence() == Presence.CONNECTED
                        ? new Known(known.who(), known.receipt().become(Presence.LOST, now), peer)
                        : known);
        heard.incrementAndGet();
    }

    // ---- answers

    /**
     * Who follows something in a namespace. A client that has moved to another server is counted there, and one that
     * was lost no more once it has a successor.
     */
    @SuppressWarnings("ReferenceEquality") // one of the same map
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

    /** Who comes under the same name for the same keys stands in the place of one that was lost. */
    private record Place(String application, String instance, String prefix) {
        static Place of(ConfigSubscriber who) {
            return new Place(who.application(), who.instance(), who.prefix());
        }
    }

    /** What the clients that are connected to this server follow, by their sessions. */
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

    /** Where it is connected; if that is nowhere, or two servers say so, what was told last. */
    private static Known newer(Known a, Known b) {
        boolean here = a.receipt().presence() == Presence.CONNECTED;
        boolean there = b.receipt().presence() == Presence.CONNECTED;
        if (here != there) {
            return here ? a : b;
        }
        return a.receipt().sinceMs() >= b.receipt().sinceMs() ? a : b;
    }

    /** How many clients of this server follow something. */
    public long count() {
        return own.values().stream()
                .filter(each -> each.receipt().presence() == Presence.CONNECTED)
                .count();
    }
}

package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The subscribers of this and all other servers, with their delivery acknowledgments. Thread-safe. */
public final class DeliveryTable {
    /** How long a lost client stays listed. */
    static final long LOST_MS = 10 * 60_000;
    /** How long a departure is remembered, which must be until no server lists the client as lost. */
    private static final long LEFT_MS = LOST_MS + 60_000;

    /** The maximum number of departed clients retained. The earliest are evicted first. */
    private static final int GONE_MAX = 10_000;

    private final UnreplacedSubscribers unreplaced = new UnreplacedSubscribers();
    private final LongSupplier nowMs;
    private final AnonymousSubscribers anonymous;
    private final AccessStore access = new AccessStore();
    /** The number of changes that have been assigned a sequence number. */
    private final AtomicLong changesStarted = new AtomicLong();
    /** The number of changes that are visible in the table. */
    private final AtomicLong changesCompleted = new AtomicLong();
    /** The number of updates received from peers. */
    private final AtomicLong peerUpdate = new AtomicLong();

    private final AtomicLong peerResets = new AtomicLong();
    private final AtomicLong withheld = new AtomicLong();

    private final Map<ConfigSubscriber.Id, LocalSubscriber> own = new ConcurrentHashMap<>();
    private final Map<Integer, Map<ConfigSubscriber.Id, SubscriberEntry>> others = new ConcurrentHashMap<>();

    /** @param nowMs the wall clock, in epoch milliseconds */
    public DeliveryTable(LongSupplier nowMs) {
        this.nowMs = nowMs;
        this.anonymous = new AnonymousSubscribers(nowMs);
    }

    /** Returns the counter of this server's client port subscriptions whose values are {@link Withheld}. */
    public AtomicLong withheld() {
        return withheld;
    }

    /** Returns the counts of the subscribers that have no record in this table. */
    public AnonymousSubscribers anonymous() {
        return anonymous;
    }

    /**
     * A client of this server.
     *
     * @param session the session that holds the subscription
     * @param joined the table change that added it
     * @param changed the table change of its last acknowledgment
     */
    record LocalSubscriber(ConfigSubscriber subscriber, long session, DeliveryAck receipt, long joined, long changed) {}

    /** Registers a subscriber. */
    public void joined(ConfigSubscriber subscriber, long session) {
        long change = changesStarted.incrementAndGet();
        DeliveryAck first = new DeliveryAck(SubscriberPresence.CONNECTED, nowMs.getAsLong(), 0, 0, List.of());
        own.put(subscriber.id(), new LocalSubscriber(subscriber, session, first, change, change));
        changesCompleted.incrementAndGet();
    }

    /** Records a client's acknowledgment. */
    public void acknowledge(ConfigSubscriber subscriber, long zxid, long tookMicros, List<DeliveryRemark> refused) {
        acknowledge(subscriber, zxid, tookMicros, refused, false);
    }

    /** @param late whether the client applied a change more than a second after it was sent */
    public void acknowledge(
            ConfigSubscriber subscriber, long zxid, long tookMicros, List<DeliveryRemark> refused, boolean late) {
        update(
                subscriber,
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
    public void markPending(ConfigSubscriber subscriber) {
        update(subscriber, was -> new DeliveryAck(was.presence(), was.sinceMs(), 0, 0, was.refused()));
    }

    /** Records that a client is no longer subscribed. */
    public void unregister(ConfigSubscriber subscriber, boolean byItself) {
        update(
                subscriber,
                was -> was.withPresence(
                        byItself ? SubscriberPresence.LEFT : SubscriberPresence.LOST, nowMs.getAsLong()));
    }

    /** Does not affect a later connection of the same client, which uses a different object. */
    @SuppressWarnings("ReferenceEquality")
    private void update(ConfigSubscriber subscriber, UnaryOperator<DeliveryAck> change) {
        long number = changesStarted.incrementAndGet();
        own.computeIfPresent(
                subscriber.id(),
                (id, was) -> was.subscriber() != subscriber
                        ? was
                        : new LocalSubscriber(
                                subscriber,
                                was.session(),
                                change.apply(was.receipt()),
                                was.joined(),
                                Math.max(was.changed(), number)));
        changesCompleted.incrementAndGet();
    }

    /**
     * Returns the number of the last change if all changes up to it are visible.
     *
     * @param before returned instead if another thread is in the middle of a change, which a reader with a later number
     *     would miss
     */
    long changes(long before) {
        long seen = changesCompleted.get();
        return seen == changesStarted.get() ? seen : before;
    }

    /** Returns whether a change after the given number has started, even if it is not visible yet. */
    boolean hasChangedSince(long change) {
        return changesStarted.get() != change;
    }

    /** Returns this server's clients that changed after the given change number. */
    List<LocalSubscriber> localChangedSince(long change) {
        List<LocalSubscriber> since = new ArrayList<>();
        for (LocalSubscriber each : own.values()) {
            if (each.changed() > change) {
                since.add(each);
            }
        }
        return since;
    }

    /** Evicts clients that left or were lost long ago. Call periodically. */
    public void evictExpired() {
        anonymous.evictExpired();
        long now = nowMs.getAsLong();
        unreplaced.update(
                all().filter(each -> isLost(each) && isExpired(each.receipt(), now))
                        .toList(),
                this::all,
                now);
        own.values().removeIf(each -> isExpired(each.receipt(), now));
        others.values().forEach(known -> known.values().removeIf(each -> isExpired(each.receipt(), now)));
        List<LocalSubscriber> gone = new ArrayList<>(own.values().stream()
                .filter(each -> each.receipt().presence() != SubscriberPresence.CONNECTED)
                .toList());
        if (gone.size() > GONE_MAX) {
            gone.sort((a, b) -> Long.compare(a.receipt().sinceMs(), b.receipt().sinceMs()));
            gone.subList(0, gone.size() - GONE_MAX)
                    .forEach(each -> own.remove(each.subscriber().id(), each));
        }
    }

    /** Excludes the clients of other configuration centers, which cannot report a clean exit. */
    private static boolean isLost(SubscriberEntry entry) {
        return entry.receipt().presence() == SubscriberPresence.LOST
                && entry.subscriber().isPush();
    }

    private Stream<SubscriberEntry> all() {
        return Stream.concat(
                own.values().stream().map(each -> new SubscriberEntry(each.subscriber(), each.receipt(), 0)),
                others.values().stream().flatMap(known -> known.values().stream()));
    }

    private static boolean isExpired(DeliveryAck receipt, long now) {
        long age = now - receipt.sinceMs();
        return (receipt.presence() == SubscriberPresence.LEFT && age > LEFT_MS)
                || (receipt.presence() == SubscriberPresence.LOST && age > LOST_MS);
    }

    /** Returns a number that changes with every local or remote update. */
    public long revision() {
        return changesCompleted.get() + peerUpdate.get();
    }

    // Updates from peers.

    void forgetPeer(int peer) {
        peerResets.incrementAndGet();
        anonymous.forgetPeer(peer);
        others.put(peer, new ConcurrentHashMap<>());
        peerUpdate.incrementAndGet();
    }

    void peerUpdate(int peer, ConfigSubscriber subscriber, DeliveryAck receipt) {
        ofPeer(peer).put(subscriber.id(), new SubscriberEntry(subscriber, receipt, peer));
        peerUpdate.incrementAndGet();
    }

    private Map<ConfigSubscriber.Id, SubscriberEntry> ofPeer(int peer) {
        return others.computeIfAbsent(peer, id -> new ConcurrentHashMap<>());
    }

    /** Records an acknowledgment from a client that the peer has already announced. */
    void peerUpdate(int peer, ConfigSubscriber.Id id, DeliveryAck receipt) {
        ofPeer(peer).computeIfPresent(id, (same, known) -> new SubscriberEntry(known.subscriber(), receipt, peer));
        peerUpdate.incrementAndGet();
    }

    /** Marks the clients of an unreachable peer as lost until they reconnect to some server. */
    void lostPeer(int peer) {
        peerResets.incrementAndGet();
        anonymous.forgetPeer(peer);
        long now = nowMs.getAsLong();
        ofPeer(peer)
                .replaceAll((id, known) -> known.receipt().presence() == SubscriberPresence.CONNECTED
                        ? new SubscriberEntry(
                                known.subscriber(), known.receipt().withPresence(SubscriberPresence.LOST, now), peer)
                        : known);
        peerUpdate.incrementAndGet();
    }

    // Queries.

    /**
     * Returns the subscribers of a namespace. A client that moved is listed under its new server, and a lost client is
     * omitted once it has a successor. An entry covers only the keys that its subscriber may read in the tree, so nothing
     * else that it reports has any effect.
     */
    @SuppressWarnings("ReferenceEquality") // The entry comes from the same map.
    public List<SubscriberEntry> of(DataTree tree, String namespace) {
        Map<ConfigSubscriber.Id, SubscriberEntry> found = merged(namespace);
        Map<SubscriberSlot, SubscriberEntry> last = new HashMap<>();
        found.values().forEach(each -> last.merge(SubscriberSlot.of(each.subscriber()), each, DeliveryTable::newer));
        found.values()
                .removeIf(each -> each.receipt().presence() == SubscriberPresence.LEFT
                        || (each.receipt().presence() == SubscriberPresence.LOST
                                && last.get(SubscriberSlot.of(each.subscriber())) != each));
        return restricted(tree, namespace, found.values());
    }

    /** Like {@link #of}, but includes the clients that recently left or were replaced. */
    public List<SubscriberEntry> withDeparted(DataTree tree, String namespace) {
        return restricted(tree, namespace, merged(namespace).values());
    }

    /** Returns the clients that disconnected without a clean exit and have not reconnected, even if they were restarted. */
    List<SubscriberEntry> lost(DataTree tree, String namespace) {
        Map<ConfigSubscriber.Id, SubscriberEntry> found = merged(namespace);
        unreplaced.stream().forEach(each -> add(each, namespace, found));
        return restricted(
                tree,
                namespace,
                found.values().stream().filter(DeliveryTable::isLost).toList());
    }

    /** Returns the namespaces that may have lost clients, sorted. */
    public Set<String> namespacesWithLost() {
        return Stream.concat(all(), unreplaced.stream())
                .filter(DeliveryTable::isLost)
                .map(each -> each.subscriber().namespace())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<SubscriberEntry> restricted(DataTree tree, String namespace, Collection<SubscriberEntry> entries) {
        AccessPolicy policy = access.of(tree);
        Map<SubscriberIdentity, Predicate<String>> readable = new HashMap<>();
        Map<List<Object>, Boolean> permitted = new HashMap<>();
        List<SubscriberEntry> restricted = new ArrayList<>(entries.size());
        for (SubscriberEntry entry : entries) {
            SubscriberIdentity identity = entry.subscriber().identity();
            ConfigSubscriber subscriber = entry.subscriber()
                    .with(
                            entry.subscriber().client(),
                            identity,
                            readable.computeIfAbsent(identity, each -> each.readableKeys(tree, policy, namespace)));
            DeliveryAck ack = entry.receipt();
            List<DeliveryRemark> refused = ack.refused().stream()
                    .filter(each -> subscriber.subscribesTo(each.key()))
                    .toList();
            boolean current = permitted.computeIfAbsent(
                    List.of(identity, subscriber.prefix()), same -> !subscriber.isDenied(policy));
            restricted.add(new SubscriberEntry(
                    subscriber,
                    new DeliveryAck(
                            ack.presence(),
                            ack.sinceMs(),
                            current ? ack.zxid() : 0,
                            ack.tookMicros(),
                            refused,
                            incompleteUpTo(tree, entry)),
                    entry.server()));
        }
        return restricted;
    }

    /**
     * The Java client lists the newest values first, so a later value would have displaced one of them. HTTP clients do
     * not know the order of the values in their initial load.
     */
    private static long incompleteUpTo(DataTree tree, SubscriberEntry entry) {
        DeliveryAck ack = entry.receipt();
        if (!ack.isFull()) {
            return 0;
        } else if (entry.subscriber().feed() == HttpSubscribers.FEED || ack.isFullOfGrayValues()) {
            return Long.MAX_VALUE;
        }
        return ack.refused().stream()
                .map(each -> new ConfigKey(entry.subscriber().namespace(), each.key()))
                .filter(key -> key.validationError() == null)
                .map(key -> tree.node(key.historyPath()))
                .filter(Objects::nonNull)
                .mapToLong(history -> history.stat().mzxid())
                .max()
                .orElse(Long.MAX_VALUE);
    }

    private Map<ConfigSubscriber.Id, SubscriberEntry> merged(String namespace) {
        Map<ConfigSubscriber.Id, SubscriberEntry> found = new HashMap<>();
        own.values().forEach(each -> add(new SubscriberEntry(each.subscriber(), each.receipt(), 0), namespace, found));
        others.values().forEach(known -> known.values().forEach(each -> add(each, namespace, found)));
        return found;
    }

    /** Returns the namespaces in which a connected subscriber matches, sorted. */
    public Set<String> namespaces(BiPredicate<ConfigSubscriber, DeliveryAck> matches) {
        return all().filter(each -> each.receipt().presence() == SubscriberPresence.CONNECTED
                        && matches.test(each.subscriber(), each.receipt()))
                .map(each -> each.subscriber().namespace())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether this subscription is connected to any server. */
    public boolean isConnected(ConfigSubscriber subscriber) {
        return records(subscriber).anyMatch(entry -> entry.receipt().presence() == SubscriberPresence.CONNECTED);
    }

    /** Returns this subscription's record with the highest zxid on any server, preferring one with labels. */
    public @Nullable SubscriberEntry latestAcknowledged(ConfigSubscriber subscriber) {
        return records(subscriber)
                .filter(entry -> entry.receipt().zxid() > 0)
                .max(Comparator.comparingLong(
                                (SubscriberEntry entry) -> entry.receipt().zxid())
                        .thenComparingInt(entry -> entry.subscriber().labels().size()))
                .orElse(null);
    }

    private Stream<SubscriberEntry> records(ConfigSubscriber subscriber) {
        return Stream.concat(
                Stream.ofNullable(own.get(subscriber.id()))
                        .map(local -> new SubscriberEntry(local.subscriber(), local.receipt(), 0)),
                others.values().stream().flatMap(known -> Stream.ofNullable(known.get(subscriber.id()))));
    }

    /** Returns how often a peer was lost or has started over, which makes its clients appear disconnected. */
    public long peerResets() {
        return peerResets.get();
    }

    /** A client with the same name, identity and keys replaces a lost one. */
    private record SubscriberSlot(String application, String instance, String identity, String prefix) {
        static SubscriberSlot of(ConfigSubscriber subscriber) {
            return new SubscriberSlot(
                    subscriber.application(),
                    subscriber.instance(),
                    subscriber.identity().name(),
                    subscriber.prefix());
        }
    }

    /** Returns the subscriptions of this server's connected clients, by session. */
    public Map<Long, List<ConfigSubscriber>> localBySession() {
        return own.values().stream()
                .filter(each -> each.receipt().presence() == SubscriberPresence.CONNECTED)
                .collect(Collectors.groupingBy(
                        LocalSubscriber::session,
                        Collectors.mapping(LocalSubscriber::subscriber, Collectors.toList())));
    }

    private static void add(SubscriberEntry known, String namespace, Map<ConfigSubscriber.Id, SubscriberEntry> found) {
        if (known.subscriber().namespace().equals(namespace)) {
            found.merge(known.subscriber().id(), known, DeliveryTable::current);
        }
    }

    /**
     * Chooses between two servers' records of one subscription. An HTTP subscription is never reopened, and the other
     * servers that it has polled only see it time out, so its clean exit takes precedence. A polling client uses several
     * servers at the same time, so the one that served it the latest values takes precedence.
     */
    private static SubscriberEntry current(SubscriberEntry a, SubscriberEntry b) {
        if (a.subscriber().feed() == HttpSubscribers.FEED) {
            for (SubscriberEntry each : List.of(a, b)) {
                if (each.receipt().presence() == SubscriberPresence.LEFT) {
                    return each;
                }
            }
        } else if (!a.subscriber().isPush()
                && a.receipt().presence() == b.receipt().presence()
                && a.receipt().zxid() != b.receipt().zxid()) {
            return a.receipt().zxid() > b.receipt().zxid() ? a : b;
        }
        return newer(a, b);
    }

    /** Prefers the connected entry. If neither or both are connected, prefers the more recent. */
    private static SubscriberEntry newer(SubscriberEntry a, SubscriberEntry b) {
        boolean here = a.receipt().presence() == SubscriberPresence.CONNECTED;
        boolean there = b.receipt().presence() == SubscriberPresence.CONNECTED;
        if (here != there) {
            return here ? a : b;
        }
        return a.receipt().sinceMs() >= b.receipt().sinceMs() ? a : b;
    }
}

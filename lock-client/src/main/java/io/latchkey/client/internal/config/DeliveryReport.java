package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.UnusedReason;
import io.latchkey.client.WhyUnused;
import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.HealthReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What an instance reports to the servers about the values of a view: rejections, unconfirmed and unread keys, and the
 * health of a gray release. Thread-safe.
 */
final class DeliveryReport {
    private static final int REFUSED_MAX = 100;

    private final LocalKeyTable store;
    private final ValueResolver layers;
    private final Set<String> overridden;
    private final Runnable onChange;
    /** The values rejected by each part of the application. */
    final RejectedValues rejections;

    // Notes do not reject a value, but like rejections they apply only to the value that they were made for.
    private final RejectedValues unconfirmed;
    private final UnreadNotes unread = new UnreadNotes();

    final KeyReads reads;

    /** The latest health report. It names gray versions, which no other release of the same value has. */
    private volatile Unhealthy unhealthy = new Unhealthy(Map.of(), "");

    /** The zxids of the latest deletions, oldest first. Confined to the event loop. */
    private final Map<String, Long> deletions = new LinkedHashMap<>();

    private record Unhealthy(Map<String, Integer> versions, String reason) {}

    /** Why the instance is not ready, or null if it is. */
    private volatile @Nullable String notReady;

    /**
     * @param overridden the keys in the failover file
     * @param onChange called on the thread that changes the report
     */
    DeliveryReport(LocalKeyTable store, ValueResolver layers, Set<String> overridden, Runnable onChange) {
        this.store = store;
        this.layers = layers;
        this.overridden = overridden;
        this.onChange = onChange;
        this.rejections = new RejectedValues(this::currentValue, onChange);
        this.unconfirmed = new RejectedValues(this::currentValue, onChange);

        this.reads = new KeyReads(onChange);
    }

    private @Nullable StoredValue currentValue(String key) {
        return store.entries.get(key);
    }

    /** Returns the published value of a key, ignoring overrides, or null if it is not published. */
    private @Nullable StoredValue published(String key) {
        return overridden.contains(key) ? layers.shadowed(key) : currentValue(key);
    }

    /**
     * Withdraws what the application has reported about the previous values, which may be published again. Must precede
     * the dispatch to listeners. Confined to the event loop.
     */
    void changed(List<ConfigChange> changes) {
        for (ConfigChange change : changes) {
            rejections.forgetReplaced(this, change.key());
            unconfirmed.forgetReplaced(this, change.key());
            unread.forgetReplaced(change.key(), currentValue(change.key()));
            deletions.remove(change.key());
            if (change.version() == LocalKeyTable.ABSENT) {
                deletions.put(change.key(), change.zxid());
            }
            if (deletions.size() > KeyReads.KEYS_MAX) {
                deletions.remove(deletions.keySet().iterator().next());
            }
        }
    }

    void refuse(String key, UnusedReason reason) {
        markUnused(this, key, reason);
        unconfirmed.accept(this, key);
        markRead(key);
    }

    void markUnconfirmed(String key, String reason) {
        unconfirmed.reject(this, key, currentValue(key), reason);
        rejections.accept(this, key);
        markRead(key);
    }

    void markUnread(String key, String reason) {
        if (unread.add(new UnreadNotes.Note(key, currentValue(key), reason))) {
            onChange.run();
        }
        rejections.accept(this, key);
        unconfirmed.accept(this, key);
    }

    private void markRead(String key) {
        if (unread.remove(key)) {
            onChange.run();
        }
    }

    Map<String, String> unconfirmed() {
        return unconfirmed.texts();
    }

    void accept(String key) {
        rejections.accept(this, key);
        unconfirmed.accept(this, key);
        markRead(key);
    }

    Set<String> grayKeys() {
        Set<String> keys = new TreeSet<>(grayVersions().keySet());
        keys.retainAll(store.entries.keySet());
        return keys;
    }

    boolean hasGrayChanges() {
        return !grayVersions().isEmpty();
    }

    private Map<String, Integer> grayVersions() {
        Map<String, Integer> versions = new HashMap<>(store.grayVersions);
        versions.keySet().removeAll(overridden);
        return versions;
    }

    void reportUnhealthy(String reason) {
        Unhealthy now =
                new Unhealthy(grayVersions(), HealthReport.UNHEALTHY + Objects.requireNonNull(reason, "reason"));
        if (!now.versions().isEmpty() && !now.equals(unhealthy)) {
            unhealthy = now;
            onChange.run();
        }
    }

    void reportNotReady(String reason) {
        if (!reason.equals(notReady)) {
            notReady = reason;
            onChange.run();
        }
    }

    void reportReady() {
        if (notReady != null) {
            notReady = null;
            onChange.run();
        }
    }

    /** Records that a part of the application rejects the current value of a key. */
    void refuse(Object consumer, String key, String reason) {
        rejections.reject(consumer, key, currentValue(key), reason);
    }

    void markUnused(Object consumer, String key, UnusedReason reason) {
        rejections.reject(consumer, key, currentValue(key), reason);
    }

    /**
     * Builds the entries of an acknowledgment. The list is truncated, and the servers rely on its order: gray values,
     * then the newest values, and last the warnings, which do not affect the delivery status.
     */
    List<DeliveryRemark> entries() {
        Comparator<DeliveryRemark> newestFirst = Comparator.comparingLong(
                entry -> store.grayVersions.containsKey(entry.key()) ? Long.MIN_VALUE : -zxidOf(entry.key()));
        List<DeliveryRemark> entries = new ArrayList<>();
        Map<String, UnusedReason> refused = unused();
        refused.forEach(
                (key, reason) -> entries.add(new DeliveryRemark(key, versionOf(key), kindOf(reason), reason.text())));
        entries.sort(Comparator.comparing(DeliveryRemark::kind).thenComparing(entry -> isWaiting(entry.key())));
        entries.addAll(notes(DeliveryRemark.Kind.UNCONFIRMED, unconfirmedReasons()));
        entries.sort(newestFirst);
        notes(DeliveryRemark.Kind.UNREAD, unreadReasons(refused.keySet())).stream()
                .sorted(newestFirst)
                .forEach(entries::add);
        return entries.stream().limit(REFUSED_MAX).toList();
    }

    private boolean isWaiting(String key) {
        LocalKeyTable.Held held = store.held().get(key);
        return held != null && !held.unusable();
    }

    /** Returns the visible, published keys that the application has refused since they arrived. */
    Set<String> refusedAfterArrival() {
        Map<String, UnusedReason> reasons = rejections.reasons();
        reasons.entrySet()
                .removeIf(entry -> entry.getValue().kind() != WhyUnused.REFUSED
                        || store.grayVersions.containsKey(entry.getKey())
                        || overridden.contains(entry.getKey()));
        return reasons.keySet();
    }

    private Map<String, String> unconfirmedReasons() {
        Map<String, String> reasons = unconfirmed.texts();
        String cause = notReady;
        for (String key : store.grayVersions.keySet()) {
            if (cause != null) {
                reasons.put(key, HealthReport.NOT_READY + cause);
            } else if (currentValue(key) == null && reads.mayRequire(key)) {
                reasons.putIfAbsent(key, "it was read without a fallback, and not again since its deletion");
            }
        }
        return reasons;
    }

    private Map<String, String> unreadReasons(Set<String> refused) {
        Map<String, String> reasons = new TreeMap<>();
        unread.newestFirst().limit(REFUSED_MAX).forEach(note -> reasons.put(note.key(), note.text()));
        Set<String> doubted = unconfirmed.texts().keySet();
        reads.unread(key -> layers.isReferenced(key) || refused.contains(key) || doubted.contains(key))
                .forEach(key -> reasons.putIfAbsent(key, "nothing has read '" + key + "' by name; check the spelling"));
        return reasons;
    }

    private List<DeliveryRemark> notes(DeliveryRemark.Kind kind, Map<String, String> reasons) {
        List<DeliveryRemark> notes = new ArrayList<>();
        store.held().keySet().forEach(reasons::remove);
        reasons.forEach((key, text) -> notes.add(new DeliveryRemark(key, versionOf(key), kind, text)));
        return notes;
    }

    private static DeliveryRemark.Kind kindOf(UnusedReason reason) {
        return switch (reason.kind()) {
            case REFUSED -> DeliveryRemark.Kind.REFUSED;
            case OVERRIDDEN -> DeliveryRemark.Kind.OVERRIDDEN;
            case RESTART -> DeliveryRemark.Kind.RESTART;
        };
    }

    private int versionOf(String key) {
        LocalKeyTable.Held held = store.held().get(key);
        if (held != null) {
            return held.version();
        }
        StoredValue value = published(key);
        return value == null ? store.grayVersions.getOrDefault(key, LocalKeyTable.ABSENT) : value.version;
    }

    private long zxidOf(String key) {
        LocalKeyTable.Held held = store.held().get(key);
        if (held != null) {
            return held.zxid();
        }
        StoredValue value = published(key);
        return value == null ? deletions.getOrDefault(key, 0L) : value.zxid;
    }

    Map<String, UnusedReason> unused() {
        Map<String, UnusedReason> reasons = rejections.reasons();
        Unhealthy report = unhealthy;
        report.versions().forEach((key, version) -> {
            if (versionOf(key) == version) {
                reasons.put(key, WhyUnused.REFUSED.because(report.reason()));
            }
        });
        store.held().forEach((key, held) -> reasons.put(key, WhyUnused.REFUSED.because(held.reason())));
        reasons.keySet().removeIf(key -> overridden.contains(key) && versionOf(key) == LocalKeyTable.ABSENT);
        return reasons;
    }
}

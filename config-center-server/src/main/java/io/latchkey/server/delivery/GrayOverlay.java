package io.latchkey.server.delivery;

import io.latchkey.server.config.ChangeType;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Revision;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Tracks one client's gray values: those it should have and those it has been sent. Confined to one thread. */
public final class GrayOverlay {
    private final GrayReleaseStore releases;
    private final ConfigSubscriber subscriber;
    /** The gray changes that the client has, by key. */
    private final Map<String, Sent> sent = new HashMap<>();

    private record Sent(long zxid, boolean isDeletion) {
        static Sent of(KeyChange change) {
            return new Sent(change.revision().zxid(), change.isDeletion());
        }
    }

    public GrayOverlay(GrayReleaseStore releases, ConfigSubscriber subscriber) {
        this.releases = releases;
        this.subscriber = subscriber;
    }

    /** Returns the gray values that the client should have at this tree. */
    public Map<String, KeyChange> values(DataTree tree) {
        return values(tree, () -> true);
    }

    /**
     * Like {@link #values(DataTree)}, for a client that may read only once.
     *
     * @param listening whether a rollback would reach the client; if not, it receives no values of a rollout
     */
    public Map<String, KeyChange> values(DataTree tree, BooleanSupplier listening) {
        List<GrayRelease> all = releases.of(tree, subscriber.namespace());
        if (all.isEmpty()) {
            return Map.of();
        }
        Map<String, KeyChange> values = new LinkedHashMap<>();
        for (GrayRelease release : all) {
            if (release.audience().matches(subscriber, release.number())
                    && (release.rollout() == 0 || listening.getAsBoolean())) {
                release.items().stream()
                        .filter(item -> subscriber.subscribesTo(item.key().key()))
                        .forEach(item -> values.putIfAbsent(item.key().key(), release.change(item)));
            }
        }
        return values;
    }

    /** Returns the changes that replace the gray values that were sent with those of this tree. */
    public List<KeyChange> unsent(DataTree tree) {
        Map<String, KeyChange> now = values(tree);
        if (now.isEmpty() && sent.isEmpty()) {
            return List.of();
        }
        List<KeyChange> changes = new ArrayList<>();
        now.forEach((key, value) -> {
            if (!Sent.of(value).equals(sent.get(key))) {
                changes.add(value);
            }
        });
        ConfigTree config = new ConfigTree(tree);
        for (String key : sent.keySet()) {
            if (!now.containsKey(key)) {
                changes.add(published(config, new ConfigKey(subscriber.namespace(), key)));
            }
        }
        return changes;
    }

    /** Returns the published value, for a client that had a gray value. */
    public static KeyChange published(ConfigTree config, ConfigKey key) {
        ConfigKeyEntry entry = config.get(key);
        long now = config.tree().zxid();
        return entry == null
                ? new KeyChange(key, new Revision(config.version(key), ChangeType.DELETE, "", "", 0, now, 0), null)
                : new KeyChange(
                        key, new Revision(entry.newest().version(), ChangeType.PUT, "", "", 0, now, 0), entry.value());
    }

    /** Records that the client has exactly these gray values. */
    public void markSent(Map<String, KeyChange> values) {
        sent.clear();
        values.forEach((key, value) -> sent.put(key, Sent.of(value)));
    }

    /** Returns whether the client has received a gray deletion of the key. */
    public boolean isDeleted(String key) {
        Sent change = sent.get(key);
        return change != null && change.isDeletion();
    }

    /** Returns a sample of the matching keys that have a published or gray value on the client. */
    public HeldKeys heldKeys(DataTree tree, Predicate<String> matches) {
        Predicate<String> held = key -> !isDeleted(key) && matches.test(key);
        return HeldKeys.matching(tree, subscriber.namespace(), held)
                .and(HeldKeys.of(sent.keySet().stream().filter(held).toList()))
                .sample();
    }
}

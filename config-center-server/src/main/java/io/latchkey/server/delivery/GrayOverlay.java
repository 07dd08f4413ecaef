package io.latchkey.server.delivery;

import io.latchkey.server.config.ChangeType;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Revision;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks one client's gray values: those it should have and those it has been sent. Confined to one thread. */
public final class GrayOverlay {
    private final GrayReleaseStore releases;
    private final ConfigSubscriber subscriber;
    /** The keys for which the client has a gray value, with the zxid of each. */
    private final Map<String, Long> sent = new HashMap<>();
    /** Whether {@link #sent} is complete. A reconnecting client may hold earlier gray values. */
    private boolean complete;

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

    /** Returns whether the client has missed gray release changes, so that its gray values are unknown. */
    public boolean hasMissed(long zxid, DataTree tree) {
        return !complete && GrayReleaseStore.changedAt(tree, subscriber.namespace()) > zxid;
    }

    /**
     * Returns the changes to send to the client.
     *
     * @param published the changes published to all clients
     * @return the same list if no gray release is involved
     */
    public List<KeyChange> applyTo(List<KeyChange> published, DataTree tree) {
        complete = true;
        Map<String, KeyChange> now = values(tree);
        if (now.isEmpty() && sent.isEmpty()) {
            return published;
        }
        Map<String, KeyChange> toDeliver = new LinkedHashMap<>();
        for (KeyChange change : published) {
            if (!now.containsKey(change.key().key())) {
                toDeliver.put(change.key().key(), change);
            }
        }
        now.forEach((key, value) -> {
            if (!Long.valueOf(value.revision().zxid()).equals(sent.get(key))) {
                toDeliver.put(key, value);
            }
        });
        ConfigTree config = new ConfigTree(tree);
        for (String key : sent.keySet()) {
            if (!now.containsKey(key) && !toDeliver.containsKey(key)) {
                toDeliver.put(key, published(config, new ConfigKey(subscriber.namespace(), key)));
            }
        }
        return new ArrayList<>(toDeliver.values());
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

    /** Resets the state for a full snapshot with these gray values. */
    public void reset(Map<String, KeyChange> values) {
        complete = true;
        sent.clear();
        sent(values.values());
    }

    /**
     * Records that the changes were sent.
     *
     * @return whether any of them is or replaces a gray value
     */
    public boolean sent(Collection<KeyChange> changes) {
        boolean gray = false;
        for (KeyChange change : changes) {
            boolean had = sent.remove(change.key().key()) != null;
            if (isGray(change)) {
                sent.put(change.key().key(), change.revision().zxid());
            }
            gray |= had || isGray(change);
        }
        return gray;
    }

    private static boolean isGray(@Nullable KeyChange change) {
        return change != null && change.revision().version() < 0;
    }
}

package io.latchkey.server.http.config;

import io.latchkey.protocol.Sha256;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.subscription.SubscriptionUpdate;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.GrayOverlay;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.HeldKeys;
import io.latchkey.server.delivery.ProtectedKeys;
import io.latchkey.server.delivery.SubscriptionCursor;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.SharedEncodings;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the values that one HTTP subscriber receives: readable keys under its prefix, with its gray values. */
final class SubscriptionView {
    /** The size at which a response is continued in another one. A single release is never split. */
    static final int PAGE_BYTES = 1 << 20;

    private static final int ENTRY_BYTES = 100;

    private final ConfigSubscriber subscriber;
    private final AuthenticatedCaller caller;
    private final GrayOverlay overlay;
    private final HeldKeys held;
    private final SharedEncodings<Buffer> encodings;

    /** Equal for the same stored value, whose array all trees share. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Value(String key, int version, byte @Nullable [] bytes) {}

    /** Thread-safe, because {@link GrayOverlay#values} is. */
    SubscriptionView(
            ConfigSubscriber subscriber,
            AuthenticatedCaller caller,
            GrayReleaseStore grayReleases,
            HeldKeys held,
            SharedEncodings<Buffer> encodings) {
        this.encodings = encodings;
        this.held = held;
        this.subscriber = subscriber;
        this.caller = caller;
        this.overlay = new GrayOverlay(grayReleases, subscriber);
    }

    static long hash(String text) {
        return ByteBuffer.wrap(Sha256.of(text)).getLong();
    }

    /** See {@link SubscriptionCursor#scopeOf}. */
    long scope(DataTree tree) {
        StringBuilder text = new StringBuilder(ProtectedKeys.fingerprint(tree, subscriber.namespace()));
        if (!caller.isAllowed(Action.READ, Resource.namespace(subscriber.namespace()))) {
            caller.policy().rolesOf(caller.identity()).stream()
                    .flatMap(role -> role.rules().stream())
                    .map(Permission::toString)
                    .sorted()
                    .forEach(rule -> text.append('\n').append(rule));
        }
        return SubscriptionCursor.scopeOf(subscriber, overlay.values(tree), text.toString());
    }

    /** Returns what a subscriber holds that is current up to the zxid. Must not run on an event loop. */
    SubscriptionCursor.Held heldAt(DataTree tree, long zxid, KeyIndex index) {
        List<String> keys = index.under(new ConfigTree(tree), subscriber.namespace(), subscriber.prefix());
        return SubscriptionCursor.Held.at(
                tree,
                subscriber.namespace(),
                zxid,
                HeldKeys.of(keys.stream().filter(key -> includes(tree, key)).toList())
                        .sample());
    }

    /** Returns why the subscriber must not reload its values from this tree, or null. */
    @Nullable
    Withheld withheld(DataTree tree) {
        String namespace = subscriber.namespace();
        return held.check(tree, namespace, key -> caller.at(tree).canReadKey(namespace, key));
    }

    private boolean includes(DataTree tree, String key) {
        return subscriber.subscribesTo(key) && caller.at(tree).canReadKey(subscriber.namespace(), key);
    }

    /** Returns the published changes that reach the subscriber. */
    List<KeyChange> filter(List<KeyChange> changes, DataTree tree) {
        Map<String, KeyChange> gray = overlay.values(tree);
        return changes.stream()
                .filter(change -> subscriber.subscribesTo(change.key().key())
                        && caller.at(tree).canReadVersion(change)
                        && !gray.containsKey(change.key().key()))
                .toList();
    }

    static int bytes(KeyChange change) {
        return ENTRY_BYTES + change.key().key().length() + change.valueBytes();
    }

    ApiResponse response(ConfigReader reader, SubscriptionCursor cursor, List<KeyChange> changes) {
        return response(
                reader,
                new SubscriptionUpdate(cursor.encode(), false, !cursor.complete(), null, false, List.of()),
                changes);
    }

    /** Cursors differ between subscribers, but those that receive the same values share their encoding. */
    private ApiResponse response(ConfigReader reader, SubscriptionUpdate update, List<KeyChange> changes) {
        ConfigReader.Bulk read = reader.bulk(subscriber.namespace());
        List<Value> values = changes.stream()
                .map(change -> new Value(change.key().key(), change.revision().version(), read.value(change)))
                .toList();
        Buffer encoded = encodings.get(
                values,
                () -> ApiResponse.ending(ApiJson.list(
                        values.stream(),
                        value -> new SubscriptionUpdate.Change(
                                value.key(), value.version(), EncodedValue.of(value.bytes())))));
        return ApiResponse.endingWith(update, encoded);
    }

    /**
     * Returns a page of all values. Later pages come from later trees, so the client then catches up from the zxid of
     * the first page. Gray deletions are included, so that the client can reject them. Must not run on an event loop.
     *
     * @param tree must not be {@link #withheld}
     * @param from the cursor of the previous page, or {@link SubscriptionCursor#NONE}
     * @param replaced whether the client's values are from before a restore
     */
    ApiResponse snapshot(
            ConfigReader reader, DataTree tree, KeyIndex index, SubscriptionCursor from, boolean replaced) {
        long scope = scope(tree);
        boolean first = from.afterKey().isEmpty() || !from.canResume(tree, subscriber.namespace(), scope);
        String after = first ? "" : from.afterKey();
        ConfigTree config = new ConfigTree(tree);
        Map<String, KeyChange> gray = overlay.values(tree);
        List<String> published = index.under(config, subscriber.namespace(), subscriber.prefix());
        List<String> rest = published.subList(KeyIndex.indexAfter(published, after), published.size());
        List<String> onlyGray = gray.keySet().stream()
                .filter(key -> key.compareTo(after) > 0 && !config.has(new ConfigKey(subscriber.namespace(), key)))
                .toList();
        List<String> keys = onlyGray.isEmpty()
                ? rest
                : Stream.concat(rest.stream(), onlyGray.stream()).sorted().toList();
        List<KeyChange> page = new ArrayList<>();
        long bytes = 0;
        String last = "";
        for (String key : keys) {
            if (bytes >= PAGE_BYTES) {
                last = page.get(page.size() - 1).key().key();
                break;
            }
            KeyChange value = gray.containsKey(key)
                    ? gray.get(key)
                    : GrayOverlay.published(config, new ConfigKey(subscriber.namespace(), key));
            if ((!value.isDeletion() || gray.containsKey(key)) && includes(tree, key)) {
                page.add(value);
                bytes += bytes(value);
            }
        }
        SubscriptionCursor next =
                new SubscriptionCursor(first ? tree.zxid() : from.zxid(), scope, first && last.isEmpty(), last, null);
        String cursor = (next.complete() ? next.with(heldAt(tree, tree.zxid(), index)) : next).encode();
        Boolean exists = first ? config.hasNamespace(subscriber.namespace()) : null;
        return response(
                reader, new SubscriptionUpdate(cursor, first, !next.complete(), exists, replaced, List.of()), page);
    }
}

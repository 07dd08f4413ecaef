package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.ExpectedValues;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.GrayValues;
import io.latchkey.server.delivery.LastChange;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.zab.tree.DataTree;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The values expected at each client. */
record DeliveryQuery(
        Function<ConfigSubscriber, @Nullable LastChange> last,
        Function<String, @Nullable KeyChange> wanted,
        GrayValues grayValues,
        long grayZxid,
        List<GrayRelease> superseded)
        implements ExpectedValues {
    /**
     * @param last returns the last change that affects a client, or null if it subscribes to none of the keys
     * @param wanted returns a key's expected value, or null if the report does not cover it
     */
    static DeliveryQuery of(
            DataTree tree,
            String namespace,
            Function<ConfigSubscriber, @Nullable LastChange> last,
            Function<String, @Nullable KeyChange> wanted) {
        List<GrayRelease> releases = GrayReleaseStore.read(tree, namespace);
        return new DeliveryQuery(
                last,
                wanted,
                new GrayValues(releases, wanted),
                GrayReleaseStore.changedAt(tree, namespace),
                releases.stream()
                        .filter(release -> release.rollout() != 0
                                && GrayReleaseStore.rewrittenKey(new ConfigTree(tree), release) != null)
                        .toList());
    }

    @Override
    public @Nullable LastChange lastFor(ConfigSubscriber subscriber) {
        return last.apply(subscriber);
    }

    @Override
    public @Nullable Integer version(String key) {
        KeyChange change = wanted.apply(key);
        return change == null ? null : change.revision().version();
    }

    @Override
    public Map<String, Integer> gray(ConfigSubscriber subscriber) {
        return grayValues.of(subscriber);
    }

    @Override
    public long grayZxid(SubscriberEntry known) {
        if (superseded.stream().anyMatch(release -> release.appliesTo(known.subscriber()))) {
            return Long.MAX_VALUE; // The leader is about to end the rollout, so the published value is pending.
        }
        return known.subscriber().isPush() ? grayZxid : 0;
    }
}

package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ProblemException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The values that a delivery report covers.
 *
 * @param audience matches the subscribers that should have them
 * @param superseded whether a key has changed since the change in question
 */
record DeliverySubject(List<KeyChange> changes, Predicate<ConfigSubscriber> audience, boolean superseded) {
    static DeliverySubject of(List<KeyChange> changes) {
        return new DeliverySubject(changes, subscriber -> true, false);
    }

    /**
     * Returns the current values of these keys and of those that the releases changed.
     *
     * @param zxid the change in question unless a release is later, or 0 to accept any
     * @throws ProblemException if the caller may not read a key, or a key or release does not exist
     */
    static DeliverySubject ofKeys(
            ConfigTree config,
            AuthenticatedCaller caller,
            String namespace,
            Collection<String> named,
            List<Integer> releases,
            long zxid) {
        Set<String> keys = new TreeSet<>(named);
        long last = zxid;
        for (int number : releases) {
            Release release = ReleaseStore.of(config.tree(), namespace).get(number);
            if (release == null) {
                throw ProblemException.notFound("release " + number + " not found in namespace '" + namespace + "'");
            }
            release.items().forEach(item -> keys.add(item.key()));
            last = Math.max(last, release.zxid());
        }
        List<KeyChange> changes = new ArrayList<>();
        boolean superseded = false;
        for (String name : keys) {
            ConfigKey key = new ConfigKey(namespace, name);
            String invalid = key.validationError();
            if (invalid != null) {
                throw ProblemException.badRequest(invalid);
            }
            requireReadable(caller, key);
            KeyChange change = KeyChange.of(config, key);
            if (change == null) {
                throw ProblemException.notFound("key '" + name + "' not found in namespace '" + namespace + "'");
            }
            superseded |= last != 0 && change.revision().zxid() > last;
            changes.add(change);
        }
        return new DeliverySubject(changes, subscriber -> true, superseded);
    }

    /** @throws ProblemException if the caller may not read one of its keys, or the gray release does not exist */
    static DeliverySubject ofGray(ConfigTree config, AuthenticatedCaller caller, String namespace, int number) {
        GrayRelease release = GrayReleaseStore.read(config.tree(), namespace).stream()
                .filter(each -> each.number() == number)
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound("gray release " + number + " not found in namespace '"
                        + namespace + "'; it may have been promoted or aborted"));
        release.items().forEach(item -> requireReadable(caller, item.key()));
        return new DeliverySubject(
                release.items().stream().map(release::change).toList(),
                subscriber -> release.audience().matches(subscriber, number),
                false);
    }

    /** Omitting the key instead would report the rest as the whole change. The error must not reveal its name. */
    private static void requireReadable(AuthenticatedCaller caller, ConfigKey key) {
        if (!caller.canReadKey(key)) {
            throw ProblemException.notAllowed(
                    "the delivery status of a change requires read permission on all of its keys");
        }
    }
}

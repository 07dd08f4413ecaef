package io.latchkey.cli.config.delivery;

import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.KeyVersion;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.config.WrittenKey;
import io.latchkey.server.api.delivery.DeliveryRequest;
import io.latchkey.server.api.rollout.RolloutStatus;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a command has published in one namespace.
 *
 * @param what describes the change, for example {@code version 5}
 * @param query the body of the delivery request
 */
public record AwaitedChange(KeyName target, String what, DeliveryRequest query) {
    /**
     * Returns a change to these keys and to those of the releases. Without either, it covers the whole namespace.
     *
     * @param keys includes the unchanged ones, so that repeating a failed command does not succeed
     * @param releases the numbers in the responses, which are 0 if nothing changed
     */
    public static AwaitedChange ofReleases(KeyName target, Collection<String> keys, Collection<Integer> releases) {
        List<Integer> created = releases.stream().filter(number -> number > 0).toList();
        return new AwaitedChange(
                target,
                "the change to " + target.namespace(),
                new DeliveryRequest(List.copyOf(keys), created, null, 0));
    }

    /** @param response a key's version, a release or a rollout; for a deleted key, it can be null */
    public static AwaitedChange ofResponse(KeyName target, Collection<String> keys, @Nullable Record response) {
        return switch (response) {
            case WrittenKey written -> ofResponse(target, keys, written.change());
            case KeyVersion key ->
                new AwaitedChange(
                        target,
                        "version " + key.revision().version(),
                        new DeliveryRequest(
                                List.copyOf(keys), List.of(), key.revision().zxid(), 0));
            case ReleaseOutcome release -> ofReleases(target, keys, List.of(release.number()));
            case RolloutStatus rollout ->
                ofReleases(target, keys, List.of(rollout.summary().release()));
            case null -> ofReleases(target, keys, List.of());
            default -> throw new IllegalArgumentException(response.getClass() + " is not the response to a change");
        };
    }

    public static AwaitedChange ofGray(KeyName target, int number) {
        return new AwaitedChange(
                target, "gray release " + number, new DeliveryRequest(List.of(), List.of(), null, number));
    }
}

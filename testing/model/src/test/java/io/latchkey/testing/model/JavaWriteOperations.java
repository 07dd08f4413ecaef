package io.latchkey.testing.model;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigConflictException;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.PublishOptions;
import io.latchkey.client.ServiceUnavailableException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Changes keys with the Java client. Each exception must identify a predicted reason. */
final class JavaWriteOperations {
    static final List<Operation> ALL = List.of(
            new Operation("Java publish", 12, JavaWriteOperations::publish),
            new Operation("Java remove", 5, JavaWriteOperations::remove),
            new Operation("Java release", 12, JavaWriteOperations::release));

    private static final int ANY = -2;
    private static final int ABSENT = -1;

    private JavaWriteOperations() {}

    static ClientOptions.Builder options(Attempt attempt) {
        return ClientOptions.builder("127.0.0.1:" + attempt.run.server.clientPort())
                .connectTimeout(Duration.ofSeconds(ModelServer.TIMEOUT_SECONDS))
                .sessionTimeout(Duration.ofSeconds(40))
                .token(attempt.account.token());
    }

    /** Draws an expected version, which is often the latest one even if that is a deletion. */
    private static int expectedVersion(Random random, Namespace namespace, String key, boolean deletes) {
        return switch (random.nextInt(8)) {
            case 0 -> deletes ? ANY : ABSENT;
            case 1 -> 0;
            case 2 -> Math.max(0, namespace.version(key) - 1);
            case 3, 4 -> namespace.version(key);
            default -> ANY;
        };
    }

    private static boolean conflicts(Namespace namespace, String key, int expected) {
        return expected != ANY && expected != (namespace.value(key) == null ? ABSENT : namespace.version(key));
    }

    private static PublishOptions publishOptions(Random random, int expected) {
        PublishOptions options = new PublishOptions(expected, null, null, "");
        return random.nextBoolean() ? options : options.withAuthor("").withComment("a comment");
    }

    private static void publish(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        String value = run.values.next(random, namespace, key);
        int expected = expectedVersion(random, namespace, key, false);
        PublishOptions options = publishOptions(random, expected);
        attempt.rejectIf(conflicts(namespace, key, expected), Rejection.VERSION_MISMATCH);
        Integer version = send(
                attempt,
                Map.of(key, value),
                expected,
                client -> client.publish(namespace.name + "/" + key, value, options));
        if (version != null) {
            Invariant.OUTCOMES.checkEquals(namespace.version(key), version, "the published version");
        }
    }

    private static void remove(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        boolean exists = namespace.value(key) != null;
        int expected = expectedVersion(random, namespace, key, true);
        PublishOptions options = publishOptions(random, expected);
        attempt.rejectIf(exists && conflicts(namespace, key, expected), Rejection.VERSION_MISMATCH)
                .mayRejectIf(!exists && expected != ANY, Rejection.VERSION_MISMATCH);
        Boolean removed = send(
                attempt,
                Collections.singletonMap(key, null),
                expected,
                client -> client.remove(namespace.name + "/" + key, options));
        if (removed != null) {
            Invariant.OUTCOMES.checkEquals(exists, removed, "the result of the deletion");
        }
    }

    private static void release(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        Map<String, String> changes = run.changes(random, namespace);
        if (random.nextInt(4) == 0) {
            changes.put(Run.pick(random, namespace.keys), null);
        }
        Map<String, Integer> expected = new TreeMap<>();
        changes.forEach((key, value) -> {
            expected.put(key, expectedVersion(random, namespace, key, value == null));
            attempt.rejectIf(conflicts(namespace, key, expected.get(key)), Rejection.VERSION_MISMATCH);
        });
        send(attempt, changes, expected, client -> {
            ConfigRelease release = client.release();
            changes.forEach((key, value) -> add(release, namespace.name + "/" + key, value, expected.get(key)));
            return release.publish();
        });
    }

    private static ConfigRelease add(ConfigRelease release, String key, String value, int expected) {
        if (value == null) {
            return expected == ANY ? release.remove(key) : release.remove(key, expected);
        }
        return expected == ANY ? release.put(key, value) : release.put(key, value, expected);
    }

    /** Returns the result after applying the changes to the model, or null if the write was rejected. */
    private static <T> T send(
            Attempt attempt,
            Map<String, String> changes,
            Object expected,
            Function<ConfigClient, CompletionStage<T>> write) {
        Namespace namespace = attempt.namespace;
        Map<String, String> effective = new TreeMap<>(changes);
        effective.keySet().removeIf(key -> changes.get(key) == null && namespace.value(key) == null);
        attempt.writes(changes.keySet()).delivers(effective, RawWriteOperations.clientPortOrigin(namespace));
        String request = "    " + attempt.actor.userName() + " writes " + changes + " in " + namespace.name
                + " expecting " + expected;
        T result;
        try (ConfigClient client =
                ModelServer.await(ConfigClient.connectAsync(options(attempt).build()))) {
            result = ModelServer.await(write.apply(client));
        } catch (CompletionException e) {
            Throwable failure = e.getCause();
            attempt.run.trace.add(request + " -> " + failure);
            attempt.run.disclosures.check(attempt.actor, request, failure.toString());
            attempt.settle(false, reasons(failure)::contains, failure);
            return null;
        }
        attempt.run.trace.add(request + " -> " + result);
        attempt.settle(true, reason -> false, result);
        namespace.publish(effective, attempt.origin(), false);
        return result;
    }

    private static Set<Rejection> reasons(Throwable failure) {
        String message = failure.toString();
        if (failure instanceof ConfigConflictException) {
            return Set.of(Rejection.VERSION_MISMATCH);
        } else if (failure instanceof ServiceUnavailableException) {
            return Set.of(Rejection.UNAUTHENTICATED);
        } else if (message.contains("permission denied")) {
            return Set.of(Rejection.FORBIDDEN, Rejection.UNREVIEWED, Rejection.UNSTAGED);
        } else if (message.contains("declared format")) {
            return Set.of(Rejection.MALFORMED);
        }
        return message.contains("QUOTA_EXCEEDED") ? Set.of(Rejection.FULL) : Set.of();
    }
}

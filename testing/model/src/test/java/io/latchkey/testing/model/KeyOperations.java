package io.latchkey.testing.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/** Publishes and rolls back values through the HTTP API. */
final class KeyOperations {
    static final List<Operation> ALL = List.of(
            new Operation("put", 50, KeyOperations::put),
            new Operation("delete", 12, KeyOperations::delete),
            new Operation("release", 35, KeyOperations::release),
            new Operation("dry run", 6, KeyOperations::dryRun),
            new Operation("roll back key", 15, KeyOperations::rollBack),
            new Operation("undo", 18, KeyOperations::undo),
            new Operation("delete all and undo", 5, KeyOperations::deleteAllAndUndo),
            new Operation("restore", 12, KeyOperations::restore));

    private KeyOperations() {}

    /** Returns one of the two forms of a key's URL. */
    static String keyPath(Random random, Namespace namespace, String collection, String key) {
        return namespace.path()
                + (random.nextBoolean()
                        ? "/" + collection + "/" + key
                        : "/" + collection.replace("keys", "value") + "?key=" + key);
    }

    /** An emergency publish replaces values that are being rolled out, or is an override. */
    static boolean isEmergency(Namespace namespace, Map<String, String> changes, Origin origin) {
        return origin.overridden() || changes.keySet().stream().allMatch(namespace::isInGrayRelease);
    }

    private static void put(Run run, Random random) {
        Attempt attempt = run.attempt(random).maySetCheck(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        String value = namespace.value(key) != null && random.nextInt(10) == 0
                ? namespace.value(key)
                : run.values.next(random, namespace, key);
        int expected = random.nextInt(6) == 0 ? Math.max(1, namespace.version(key) - random.nextInt(2)) : 0;
        Map<String, String> changes = Map.of(key, value);
        attempt.delivers(changes, attempt.origin())
                .rejectIf(expected != 0 && expected != namespace.liveVersion(key), Rejection.VERSION_MISMATCH)
                .correctsIf(isEmergency(namespace, changes, attempt.origin()));
        if (attempt.send(
                "PUT",
                keyPath(random, namespace, "keys", key),
                expected == 0 ? "" : "If-Match: \"" + expected + "\"\r\n",
                value)) {
            namespace.publish(changes, attempt.origin(), false);
        }
    }

    private static void delete(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        Map<String, String> changes = Collections.singletonMap(key, null);
        attempt.delivers(changes, attempt.origin()).rejectIf(namespace.value(key) == null, Rejection.NOT_FOUND);
        if (attempt.send("DELETE", keyPath(random, namespace, "keys", key))) {
            namespace.publish(changes, attempt.origin(), false);
        }
    }

    private static void release(Run run, Random random) {
        Attempt attempt = run.attempt(random).mayOverride(random).maySetCheck(random);
        release(attempt, run.changes(random, attempt.namespace));
    }

    static void release(Attempt attempt, Map<String, String> changes) {
        Namespace namespace = attempt.namespace;
        attempt.delivers(changes, attempt.origin()).correctsIf(isEmergency(namespace, changes, attempt.origin()));
        if (attempt.send("POST", namespace.path() + "/releases", Run.body(changes))) {
            namespace.publish(changes, attempt.origin(), false);
        }
    }

    private static void dryRun(Run run, Random random) {
        Attempt attempt = run.attempt(random).maySetCheck(random).readsOnly();
        Namespace namespace = attempt.namespace;
        Map<String, String> changes = run.changes(random, namespace);
        attempt.writes(changes.keySet());
        if (random.nextBoolean()) {
            JsonObject lengths = new JsonObject();
            changes.forEach((key, value) -> lengths.put(key, value == null ? null : value.length()));
            attempt.mayRejectIf(run.isTight(namespace), Rejection.FULL)
                    .send(
                            "POST",
                            namespace.path() + "/preflight",
                            new JsonObject().put("releases", new JsonArray().add(lengths)));
        } else if (attempt.rejectIf(
                        namespace.rejectsAny(changes, attempt.origin().check()), Rejection.MALFORMED)
                .send("POST", namespace.path() + "/releases", Run.body(changes).put("dryRun", true))) {
            Invariant.OUTCOMES.checkEquals(
                    namespace.policy().review(),
                    attempt.response().json().getBoolean("reviewNeeded", false),
                    "reviewNeeded");
            Invariant.OUTCOMES.checkEquals(
                    namespace.policy().rolloutRequired(),
                    attempt.response().json().getBoolean("rolloutNeeded", false),
                    "rolloutNeeded");
        }
    }

    /** Predicts a rollback, which is reviewed but not validated. */
    private static Attempt restores(Attempt attempt, Map<String, String> changes) {
        return attempt.writes(changes.keySet())
                .reviews(changes, attempt.origin())
                .correctsIf(true);
    }

    private static void rollBack(Run run, Random random) {
        Attempt attempt = run.attempt(random).mayOverride(random);
        Namespace namespace = attempt.namespace;
        String key = Run.pick(random, namespace.keys);
        int version = Math.max(1, namespace.version(key) - random.nextInt(4));
        boolean exists = version <= namespace.version(key);
        Map<String, String> changes = Collections.singletonMap(
                key, exists ? namespace.versions.get(key).get(version - 1) : null);
        restores(attempt, changes)
                .rejectIf(!exists, Rejection.NOT_FOUND)
                .rejectIf(exists && changes.get(key) == null, Rejection.CONFLICT)
                .mayRejectIf(namespace.purgedUpTo >= 0, Rejection.NOT_FOUND);
        if (attempt.send(
                "POST", keyPath(random, namespace, "rollback", key), new JsonObject().put("version", version))) {
            namespace.publish(changes, attempt.origin(), true);
        }
    }

    /** Picks a recent release. Returns 0 after predicting the rejection if there is none. */
    private static int recentRelease(Attempt attempt, Random random) {
        int number = Math.max(0, attempt.namespace.releases.size() - random.nextInt(5));
        attempt.rejectIf(number == 0, Rejection.NOT_FOUND)
                .mayRejectIf(number <= attempt.namespace.purgedUpTo, Rejection.HISTORY_GONE);
        return number;
    }

    private static void undo(Run run, Random random) {
        Attempt attempt = run.attempt(random).mayOverride(random);
        Namespace namespace = attempt.namespace;
        int number = recentRelease(attempt, random);
        boolean force = random.nextBoolean();
        JsonObject body = new JsonObject().put("force", force);
        if (force && random.nextBoolean()) { // The admin UI lists the versions that it discards.
            JsonObject versions = new JsonObject();
            namespace.keys.forEach(key -> versions.put(key, namespace.liveVersion(key)));
            body = new JsonObject().put("versions", versions);
        }
        Map<String, String> changes = new TreeMap<>();
        if (number > 0) {
            Namespace.Release undone = namespace.releases.get(number - 1);
            changes.putAll(undone.before());
            attempt.writes(changes.keySet());
            boolean changedSince = namespace.releases.subList(number, namespace.releases.size()).stream()
                    .anyMatch(later -> !Collections.disjoint(later.before().keySet(), changes.keySet()));
            attempt.rejectIf(!force && changedSince, Rejection.CONFLICT)
                    .mayRejectIf(number <= namespace.purgedUpTo, Rejection.CONFLICT);
            changes.entrySet().removeIf(change -> Objects.equals(change.getValue(), namespace.value(change.getKey())));
        }
        if (restores(attempt, changes).send("POST", namespace.path() + "/releases/" + number + "/undo", body)) {
            namespace.publish(changes, attempt.origin(), true);
        }
    }

    /** Follows {@code rm --recursive}. If the preflight check finds the deletion reversible, no limit may reject its undo. */
    private static void deleteAllAndUndo(Run run, Random random) {
        Namespace namespace = Run.pick(random, run.namespaces);
        Map<String, String> before = namespace.values();
        if (before.isEmpty()
                || namespace.policy().review()
                || namespace.policy().rolloutRequired()) {
            return;
        }
        Map<String, String> deletions = new TreeMap<>();
        JsonObject planned = new JsonObject();
        before.keySet().forEach(key -> {
            deletions.put(key, null);
            planned.putNull(key);
        });
        Attempt preflight = new Attempt(run, Actor.ANN, namespace);
        if (!preflight.send(
                        "POST",
                        namespace.path() + "/preflight",
                        new JsonObject().put("releases", new JsonArray().add(planned)))
                || !preflight.response().json().getJsonArray("irreversible").isEmpty()) {
            return;
        }
        Attempt deletion = new Attempt(run, Actor.ANN, namespace).withdraws();
        deletion.send("POST", namespace.path() + "/releases", Run.body(deletions));
        namespace.publish(deletions, deletion.origin(), false);
        run.verify();

        Attempt undo = new Attempt(run, Actor.ANN, namespace).withdraws();
        undo.send("POST", namespace.path() + "/releases/" + namespace.releases.size() + "/undo", new JsonObject());
        namespace.publish(before, undo.origin(), true);
    }

    private static void restore(Run run, Random random) {
        Attempt attempt = run.attempt(random).mayOverride(random);
        Namespace namespace = attempt.namespace;
        int number = recentRelease(attempt, random);
        Map<String, String> changes = new TreeMap<>();
        for (String key : number == 0 ? List.<String>of() : namespace.keys) {
            String then = namespace.releases.get(number - 1).after().get(key);
            if (!Objects.equals(then, namespace.value(key))) {
                changes.put(key, then);
            }
        }
        JsonObject body = new JsonObject().put("at", Integer.toString(number));
        boolean whole = true;
        if (!changes.isEmpty() && namespace.purgedUpTo < 0 && random.nextInt(3) == 0) { // The admin UI lists the keys.
            whole = changes.size() == 1 || random.nextBoolean();
            if (!whole) {
                changes.remove(Run.pick(random, changes.keySet()));
            }
            whole &= attempt.account.canWrite(namespace, "");
            JsonObject versions = new JsonObject();
            changes.keySet().forEach(key -> versions.put(key, namespace.liveVersion(key)));
            body.put("versions", versions);
        }
        if (whole) {
            namespace
                    .rollouts
                    .values()
                    .forEach(rollout -> attempt.writes(rollout.change().values().keySet()));
        }
        if (restores(attempt, changes).send("POST", namespace.path() + "/restore", body)) {
            if (whole) {
                run.endings.reset(namespace, "superseded");
            }
            namespace.publish(changes, attempt.origin(), true);
        }
    }
}

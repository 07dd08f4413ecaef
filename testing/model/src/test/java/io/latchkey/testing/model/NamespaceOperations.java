package io.latchkey.testing.model;

import io.latchkey.server.replica.ReservedPath;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Changes the policies of a namespace, and deletes, restores and purges it. */
final class NamespaceOperations {
    static final List<Operation> ALL = List.of(
            new Operation("settings", 28, NamespaceOperations::settings),
            new Operation("formats", 25, NamespaceOperations::formats),
            new Operation("delete namespace", 6, NamespaceOperations::delete),
            new Operation("create namespace", 12, NamespaceOperations::create),
            new Operation("purge", 4, (run, random) -> {
                purge(administration(run, random), random);
                LockOperations.clear(run, random);
            }));

    private NamespaceOperations() {}

    private static Attempt administration(Run run, Random random) {
        Attempt any = run.attempt(random);
        return administration(run, random.nextBoolean() ? Actor.ANN : any.actor, any.namespace);
    }

    private static Attempt administration(Run run, Actor actor, Namespace namespace) {
        Attempt attempt = new Attempt(run, actor, namespace);
        return attempt.rejectIf(!attempt.administers(), Rejection.FORBIDDEN);
    }

    private static void settings(Run run, Random random) {
        Attempt attempt = administration(run, random).mayOverride(random);
        Namespace namespace = attempt.namespace;
        Namespace.Policy old = namespace.policy();
        boolean review = random.nextInt(3) == 0;
        boolean auditReads = random.nextBoolean();
        boolean limited = random.nextInt(12) == 0;
        // Disabling review requires an override, or requests from two current administrators.
        boolean asksToEnd = old.review() && !review && !attempt.requestsOverride();
        Actor first = old.reviewDisableRequestedBy();
        boolean isSecond = first != null
                && first != attempt.actor
                && run.accounts.get(first).canAdminister(namespace);
        boolean waits = asksToEnd && !isSecond;
        attempt.rejectIf(!namespace.exists, Rejection.NOT_FOUND)
                .rejectIf(asksToEnd && attempt.actor == Actor.BOT, Rejection.UNREVIEWED);
        JsonObject body = new JsonObject()
                .put("review", review)
                .put("auditReads", auditReads)
                .put("bytes", limited ? 1 : 0);
        Plan plan = old.plan();
        if (random.nextBoolean()) {
            plan = random.nextBoolean() ? Plan.withSteps(random) : null;
            body.put("rolloutPlan", plan == null ? null : plan.json());
        }
        if (random.nextBoolean()) {
            body.put("rolloutRequired", random.nextInt(3) == 0);
        }
        if (attempt.send("PUT", namespace.path() + "/settings", body)) {
            namespace.settings = new Namespace.Policy(
                    review || waits,
                    waits ? attempt.actor : null,
                    auditReads,
                    limited,
                    old.check(),
                    old.maximum(),
                    old.declaredJson(),
                    plan,
                    body.getBoolean("rolloutRequired", old.rolloutRequired()));
            Invariant.REVIEWED.checkEquals(
                    review || waits, attempt.response().json().getBoolean("review"), "the review setting");
        }
    }

    private static void formats(Run run, Random random) {
        Attempt attempt = administration(run, random);
        Namespace namespace = attempt.namespace;
        String check = Run.pick(random, List.of("warn", "refuse", "everywhere"));
        int maximum = Run.pick(random, List.of(30, 60, 90, Integer.MAX_VALUE));
        JsonObject keys = new JsonObject();
        if (maximum != Integer.MAX_VALUE) {
            keys.put("*", new JsonObject("{\"schema\":{\"properties\":{\"n\":{\"maximum\":" + maximum + "}}}}"));
        }
        if (attempt.rejectIf(!namespace.exists, Rejection.NOT_FOUND)
                .send(
                        "PUT",
                        namespace.path() + "/formats",
                        new JsonObject().put("check", check).put("keys", keys))) {
            namespace.settings = namespace.policy().withFormats(check, maximum, Set.of());
        }
    }

    /** Deletes the keys and then the namespace, as {@code rm --recursive} does, and sometimes purges or restores it. */
    private static void delete(Run run, Random random) {
        Attempt first = administration(run, random).mayOverride(random);
        Namespace namespace = first.namespace;
        boolean withSettings = random.nextInt(4) > 0;
        Map<String, String> deletions = namespace.values();
        deletions.replaceAll((key, value) -> null);
        if (!deletions.isEmpty() && first.administers()) {
            KeyOperations.release(first, deletions);
            run.verify();
        }
        Attempt attempt = administration(run, first.actor, namespace)
                .rejectIf(!namespace.exists, Rejection.NOT_FOUND)
                .rejectIf(!namespace.values().isEmpty(), Rejection.CONFLICT)
                .correctsIf(true);
        if (!attempt.send("DELETE", namespace.path() + "?withSettings=" + withSettings)) {
            return;
        }
        namespace.exists = false;
        namespace.discardRetained();
        run.endings.reset(namespace, "aborted");
        if (withSettings) {
            archive(namespace);
        }
        run.verify();
        if (random.nextInt(3) == 0) {
            RolloutObserver.advance(run, 500);
            purge(administration(run, first.actor, namespace), random);
        }
    }

    /** A review or rollout requirement stays in place. */
    private static void archive(Namespace namespace) {
        Map<String, Namespace.Draft> drafts = new TreeMap<>();
        namespace.drafts.forEach((key, draft) -> drafts.put(key, draft.withApprovers(List.of())));
        Map<Integer, Namespace.Gray> grays = new TreeMap<>(namespace.grays);

        boolean kept = namespace.policy().review() || namespace.policy().rolloutRequired();
        namespace.archive = new Namespace.Archive(kept ? null : namespace.settings, drafts, grays);
        namespace.settings = kept ? namespace.settings : null;
        namespace.drafts.clear();
        namespace.grays.clear();
    }

    private static void create(Run run, Random random) {
        Attempt attempt = administration(run, random);
        Namespace namespace = attempt.namespace;
        boolean withSettings = random.nextInt(4) > 0;
        attempt.mayRejectIf(
                withSettings
                        && namespace.archive.settings() != null
                        && namespace.archive.settings().limited(),
                Rejection.FULL);
        // Whether the archive is empty does not matter, and the model does not track empty parent znodes.
        boolean archived = run.server.tree().node(ReservedPath.REMOVED_NAMESPACES + "/" + namespace.name) != null;
        if (!attempt.send("PUT", namespace.path() + "?withSettings=" + withSettings)) {
            return;
        } else if (withSettings && archived) {
            namespace.discardRetained();
            run.endings.reset(namespace, "aborted");
        }
        namespace.exists = true;
        if (withSettings) {
            Namespace.Archive archive = namespace.archive;
            boolean rolloutRequired = namespace.policy().rolloutRequired();
            boolean settings = namespace.settings == null;
            namespace.settings = settings ? archive.settings() : namespace.settings;
            boolean drafts = namespace.drafts.isEmpty();
            boolean grays = namespace.grays.isEmpty()
                    && !namespace.policy().review()
                    && !rolloutRequired
                    && archive.grays().values().stream()
                            .noneMatch(gray -> namespace.rejectsAny(
                                    gray.change().values(),
                                    gray.change().origin().check()));
            namespace.drafts.putAll(drafts ? archive.drafts() : Map.of());
            namespace.grays.putAll(grays ? archive.grays() : Map.of());
            namespace.archive = new Namespace.Archive(
                    settings ? null : archive.settings(),
                    drafts ? Map.of() : archive.drafts(),
                    grays ? Map.of() : archive.grays());
        }
    }

    private static void purge(Attempt attempt, Random random) {
        Namespace namespace = attempt.namespace;
        if (namespace.rollouts.values().stream().anyMatch(Namespace.Rollout::rewritten)) {
            RolloutObserver.advance(attempt.run, 500); // The leader needs the history to notice a deleted key.
        }
        JsonObject body = new JsonObject().put("namespace", namespace.name).put("oldVersions", random.nextBoolean());
        if (!attempt.mayRejectIf(!namespace.exists, Rejection.NOT_FOUND)
                .readsOnly()
                .send("POST", "/api/v1/memory/free", body)) {
            return;
        }
        namespace.archive = Namespace.Archive.EMPTY;
        if (body.getBoolean("oldVersions")) {
            namespace.discardRetained();
        }
        namespace.versions.keySet().removeIf(key -> namespace.value(key) == null);
        namespace.descriptions.keySet().removeIf(key -> !DescriptionOperations.isPublishedOrPending(namespace, key));
        namespace.purgedUpTo = namespace.releases.size();
        if (!namespace.exists
                && namespace.drafts.isEmpty()
                && namespace.grays.isEmpty()
                && namespace.rollouts.isEmpty()) {
            boolean kept = namespace.policy().review() || namespace.policy().rolloutRequired();
            namespace.settings = kept ? namespace.settings : null;
            namespace.releases.clear();
            namespace.descriptions.clear();
            namespace.verifiedUpTo = 0;
            namespace.purgedUpTo = 0;
            namespace.warnings.clear();
            namespace.failed.clear();
            long bytes = attempt.run.server.tree().namespaceUse(namespace.name).memoryBytes();
            Invariant.OUTCOMES.check(kept || bytes == 0, () -> "the purged namespace still uses " + bytes + " bytes");
        }
    }
}

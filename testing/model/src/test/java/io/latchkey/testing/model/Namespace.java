package io.latchkey.testing.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The reference model of one namespace. In a map of changes, a null value is a deletion. */
final class Namespace {
    final String name;

    /** No other namespace uses these names, so that a response that mentions one can be attributed. */
    final List<String> keys;

    boolean exists;

    /** Null while none are stored. */
    Policy settings;

    /** The values of each key by version, starting at 1. */
    final Map<String, List<String>> versions = new TreeMap<>();

    final Map<String, String> descriptions = new TreeMap<>();
    final List<Release> releases = new ArrayList<>();
    final Map<String, Draft> drafts = new TreeMap<>();
    final TreeMap<Integer, Gray> grays = new TreeMap<>();

    /** The active rollouts and schedules. */
    final TreeMap<Integer, Rollout> rollouts = new TreeMap<>();

    /** The rollouts that the current request has ended or made obsolete, in their final state. */
    final Map<Integer, Rollout> endings = new TreeMap<>();

    /** The rollouts that were rolled back, aborted or cancelled. */
    final TreeMap<Integer, Rollout> failed = new TreeMap<>();

    /** The failed rollout whose values are retained, or 0. */
    int retained;

    /** The cancelled schedules whose values are retained. */
    final TreeSet<Integer> cancelled = new TreeSet<>();

    /** Whether a backup has been restored since the last round of the rollout driver. */
    boolean restored;

    /** What was archived when the namespace was deleted with its settings. */
    Archive archive = Archive.EMPTY;

    /** The history up to this release may have been purged. */
    int purgedUpTo = -1;

    /** The releases up to this one have been compared with the server's records. */
    int verifiedUpTo;

    /** The rolled-back rollouts, which must be listed as warnings for a while. */
    final List<Warning> warnings = new ArrayList<>();

    /**
     * @param reviewDisableRequestedBy the first person who asked to disable review, or null
     * @param maximum what the schema allows for the number in a JSON value
     * @param declaredJson keys that are JSON although their names do not show it
     * @param limited whether the namespace is above its memory limit
     * @param plan the default rollout plan, or null
     */
    record Policy(
            boolean review,
            Actor reviewDisableRequestedBy,
            boolean auditReads,
            boolean limited,
            String check,
            int maximum,
            Set<String> declaredJson,
            Plan plan,
            boolean rolloutRequired) {
        static final Policy DEFAULT =
                new Policy(false, null, false, false, "warn", Integer.MAX_VALUE, Set.of(), null, false);

        Policy withFormats(String level, int limit, Set<String> json) {
            return new Policy(
                    review, reviewDisableRequestedBy, auditReads, limited, level, limit, json, plan, rolloutRequired);
        }

        /** Returns whether a rollout or a scheduled release with this plan needs no override. */
        boolean accepts(Plan other) {
            return !rolloutRequired || (!other.steps().isEmpty() && (plan == null || other.isAtLeastAsStrictAs(plan)));
        }

        /** A malformed value has the largest number, so that it is invalid without a schema too. */
        private int exclusiveMaximum() {
            return maximum == Integer.MAX_VALUE ? maximum : maximum + 1;
        }

        boolean hasSchema() {
            return maximum != Integer.MAX_VALUE;
        }

        /** @param requested the validation level of the request, or null */
        boolean rejects(String key, String value, String requested) {
            boolean enforced = requested == null ? hasSchema() || !check.equals("warn") : !requested.equals("warn");
            return enforced
                    && (hasSchema() || key.endsWith(".json") || declaredJson.contains(key))
                    && Values.number(value) >= exclusiveMaximum();
        }
    }

    /**
     * @param before the changed keys with their previous values
     *
     * @param after all values after the release
     */
    record Release(Origin origin, boolean rollback, Map<String, String> before, Map<String, String> after) {}

    /**
     * @param id differs for every save, unlike the version that the server assigns
     * @param audience the instances that receive it first, or null
     * @param plan the rollout plan, or null
     * @param approvers those who have approved its whole request
     * @param partial those who have approved it, but not its whole request
     * @param editors those who have changed its request by a discard, a merge or another plan
     */
    record Draft(
            int id,
            int version,
            String value,
            int base,
            Actor author,
            List<Actor> approvers,
            Audience audience,
            Plan plan,
            String request,
            Set<Actor> partial,
            Set<Actor> editors) {
        Draft withApprovers(List<Actor> all) {
            return withReview(all, Set.of());
        }

        Draft withReview(List<Actor> all, Set<Actor> unfinished) {
            return new Draft(
                    id,
                    version,
                    value,
                    base,
                    author,
                    List.copyOf(all),
                    audience,
                    plan,
                    request,
                    Set.copyOf(unfinished),
                    editors);
        }
    }

    /**
     * Values that are not published yet.
     *
     * @param bases the live versions that they replace
     */
    record Pending(Map<String, String> values, Map<String, Integer> bases, Origin origin) {}

    /** @param rollout the number of the rollout that controls it, or 0 */
    record Gray(Pending change, Audience audience, int rollout) {
        Gray withAudience(Audience other) {
            return new Gray(change, other, rollout);
        }
    }

    /**
     * @param state as in responses, or {@link #PAUSED_SCHEDULE}
     * @param rewritten whether one of its keys changed after it was created, or was written after it started
     * @param harmed whether an instance has rejected one of its values
     */
    record Rollout(Pending change, Plan plan, String state, boolean rewritten, boolean harmed, Progress progress) {
        static final String PAUSED_SCHEDULE = "paused before its start";

        Rollout withState(String next) {
            return new Rollout(change, plan, next, rewritten, harmed, progress);
        }

        Rollout withChange(Pending other) {
            return new Rollout(other, plan, state, rewritten, harmed, progress);
        }

        Rollout withHarm(boolean harm) {
            return new Rollout(change, plan, state, rewritten, harm, progress);
        }

        Rollout withProgress(Progress other) {
            return new Rollout(change, plan, state, rewritten, harmed, other);
        }

        Rollout asRewritten() {
            return new Rollout(change, plan, state, true, harmed, progress);
        }

        boolean changesAny(Set<String> keys) {
            return !Collections.disjoint(change.values().keySet(), keys);
        }

        boolean isScheduled() {
            return state.equals("scheduled") || state.equals(PAUSED_SCHEDULE);
        }
    }

    /**
     * Positions in the steps, counted from 1, or 0 for none.
     *
     * @param step the last observed step
     * @param waiting the gate at which the server has paused the rollout
     * @param opened the last gate at which a user has resumed it
     */
    record Progress(int step, int waiting, int opened) {
        static final Progress NONE = new Progress(0, 0, 0);

        Progress leaveGate(boolean resumed) {
            return new Progress(step, 0, resumed ? Math.max(waiting, opened) : opened);
        }

        /** A rollout that returns to the step before a gate must be resumed there again. */
        Progress reach(int next, boolean waits) {
            return new Progress(next, waits ? next : 0, Math.min(opened, next));
        }
    }

    record Archive(Policy settings, Map<String, Draft> drafts, Map<Integer, Gray> grays) {
        static final Archive EMPTY = new Archive(null, Map.of(), Map.of());
    }

    record Warning(int rollout, long sinceMs) {}

    Namespace(String name, List<String> keys) {
        this.name = name;
        this.keys = keys;
    }

    Namespace copy() {
        Namespace copy = new Namespace(name, keys);
        copy.exists = exists;
        copy.settings = settings;
        versions.forEach((key, values) -> copy.versions.put(key, new ArrayList<>(values)));
        copy.descriptions.putAll(descriptions);
        copy.releases.addAll(releases);
        copy.drafts.putAll(drafts);
        copy.grays.putAll(grays);
        copy.rollouts.putAll(rollouts);

        copy.failed.putAll(failed);
        copy.retained = retained;
        copy.cancelled.addAll(cancelled);
        copy.restored = restored;
        copy.archive = archive;
        copy.purgedUpTo = purgedUpTo;
        copy.verifiedUpTo = verifiedUpTo;
        copy.warnings.addAll(warnings);
        return copy;
    }

    String path() {
        return "/api/v1/namespaces/" + name;
    }

    String znode(String key) {
        return "/config/" + name + "/" + key;
    }

    Policy policy() {
        return settings == null ? Policy.DEFAULT : settings;
    }

    /** Returns the latest version, which may be a deletion, or 0. */
    int version(String key) {
        return versions.getOrDefault(key, List.of()).size();
    }

    String value(String key) {
        return version(key) == 0 ? null : versions.get(key).get(version(key) - 1);
    }

    int liveVersion(String key) {
        return value(key) == null ? 0 : version(key);
    }

    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        keys.stream().filter(key -> value(key) != null).forEach(key -> values.put(key, value(key)));
        return values;
    }

    Pending pending(Map<String, String> values, Origin origin) {
        Map<String, Integer> bases = new TreeMap<>();
        values.keySet().forEach(key -> bases.put(key, liveVersion(key)));
        return new Pending(values, bases, origin);
    }

    boolean isOutdated(Pending change) {
        return change.bases().entrySet().stream().anyMatch(base -> base.getValue() != liveVersion(base.getKey()));
    }

    /** Returns the valid schedules of a key that are due before this time. */
    Stream<Rollout> schedulesBefore(long atMs, Set<String> changed) {
        return rollouts.values().stream()
                .filter(other -> other.isScheduled()
                        && !other.rewritten()
                        && other.plan().atMs() < atMs
                        && other.changesAny(changed));
    }

    boolean isInGrayRelease(String key) {
        return grays.values().stream().anyMatch(gray -> gray.change().values().containsKey(key));
    }

    /** The setting of a deleted namespace applies while it is archived. */
    boolean auditsReads() {
        return policy().auditReads()
                || (archive.settings() != null && archive.settings().auditReads());
    }

    /** Returns whether a value that is not live yet violates an enforced format. */
    boolean rejectsAny(Map<String, String> changes, String requestedCheck) {
        return changes.entrySet().stream()
                .anyMatch(change -> change.getValue() != null
                        && !change.getValue().equals(value(change.getKey()))
                        && policy().rejects(change.getKey(), change.getValue(), requestedCheck));
    }

    /** Returns whether a gray release of these keys would interfere with a rollout, or the reverse. */
    boolean blocksGrayRelease(Set<String> changed, boolean ofRollout) {
        return grays.values().stream().anyMatch(other -> {
            boolean overlaps = !Collections.disjoint(other.change().values().keySet(), changed);
            return other.rollout() != 0 ? overlaps || ofRollout : overlaps && ofRollout;
        });
    }

    /** Applies the changes as one release. Values that are already live create no version. */
    void publish(Map<String, String> changes, Origin origin, boolean rollback) {
        Invariant.STAGED.check(
                rollback
                        || mayBypassSteps(origin)
                        || changes.entrySet().stream()
                                .allMatch(change -> Objects.equals(change.getValue(), value(change.getKey()))),
                () -> changes + " reached all instances of " + name + " without a rollout");
        apply(changes, origin, rollback);
    }

    boolean mayBypassSteps(Origin origin) {
        return !policy().rolloutRequired() || origin.waived();
    }

    private void apply(Map<String, String> changes, Origin origin, boolean rollback) {
        Map<String, String> before = new TreeMap<>();

        changes.forEach((key, value) -> {
            exists |= value != null;
            if (!Objects.equals(value, value(key))) {
                before.put(key, value(key));
                versions.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
            }
        });
        rollouts.replaceAll((number, rollout) -> {
            Set<String> written = (rollout.isScheduled() ? before : changes).keySet();
            if (rollout.rewritten() || !rollout.changesAny(written)) {
                return rollout;
            }
            endings.put(number, rollout.withState(rollout.isScheduled() ? "cancelled" : "superseded"));
            return rollout.asRewritten();
        });

        if (!before.isEmpty()) {
            releases.add(new Release(origin, rollback, before, values()));
        }
    }

    /** Returns the ended rollouts and schedules whose values are retained. */
    Set<Integer> retryable() {
        Set<Integer> all = new TreeSet<>(cancelled);
        if (retained != 0) {
            all.add(retained);
        }
        return all;
    }

    void discardRetained() {
        retained = 0;
        cancelled.clear();
    }

    /** Ends a rollout that was rolled back or aborted. */
    void fail(int number) {
        Rollout rollout = rollouts.get(number);
        RolloutObserver.end(this, number);
        failed.put(number, rollout);
        retained = rollout.isScheduled() ? retained : number;
    }

    /**
     * Publishes the values of a rollout. A scheduled change does not cancel the other schedules of its keys.
     *
     * @param staged whether the values have passed through steps
     */
    void complete(int number, Origin origin, boolean staged) {
        Rollout completed = rollouts.get(number);
        RolloutObserver.end(this, number);
        Map<Integer, Rollout> following = new TreeMap<>(rollouts);
        following.values().removeIf(other -> completed.plan().atMs() == 0 || !other.isScheduled() || other.rewritten());
        rollouts.keySet().removeAll(following.keySet());
        if (staged) {
            apply(completed.change().values(), origin, false);
        } else {
            publish(completed.change().values(), origin, false);
        }
        following.forEach((each, other) -> rollouts.put(
                each,
                other.withChange(pending(other.change().values(), other.change().origin()))));
    }

    /** Returns the values of an instance with these labels. The latest gray release takes precedence. */
    Map<String, String> deliveredTo(Map<String, String> labels) {
        Map<String, String> delivered = values();
        grays.values().stream()
                .filter(gray -> gray.audience().includes(labels))
                .forEach(gray -> delivered.putAll(gray.change().values()));
        delivered.values().removeIf(Objects::isNull);
        return delivered;
    }
}

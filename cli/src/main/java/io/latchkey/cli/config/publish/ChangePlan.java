package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.plan.Plan;
import io.latchkey.server.api.plan.PlanRequest;
import io.latchkey.server.api.plan.PlanRequest.OnConflict;
import io.latchkey.server.api.plan.PlanStep;
import io.latchkey.server.api.plan.PlanStep.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server's plan for bringing keys to a desired state. All keys include the prefix.
 *
 * @param to the namespace and key prefix
 * @param unchanged the keys that are already in that state
 * @param others the remaining keys under the prefix
 * @param prunes whether all other keys under the prefix must be absent
 * @param declaration null unless the plan is the source of truth for its keys
 */
public record ChangePlan(
        KeyName to,
        List<Step> steps,
        List<String> unchanged,
        List<String> others,
        boolean prunes,
        boolean createsNamespace,
        @Nullable Declaration declaration) {
    /**
     * The change to one key.
     *
     * @param value null to delete it
     * @param current its current value, or null
     */
    public record Step(
            Kind kind,
            String key,
            byte @Nullable [] value,
            RemoteValues.@Nullable Value current,
            PlanStep.@Nullable Undone undoes) {
        /** Returns the current version, or 0 if the key is absent. */
        public int version() {
            return current == null ? 0 : current.version();
        }

        public KeyChange change() {
            boolean versioned = version() > 0 || kind == Kind.ADD; // Old keys may have no version.
            return new KeyChange(key, value, versioned ? Long.valueOf(version()) : null);
        }
    }

    ChangePlan(KeyName to, List<Step> steps) {
        this(to, steps, List.of(), List.of(), false, false, null);
    }

    /**
     * @param wanted the values by key, without the prefix
     * @param prune whether to delete the other keys under the prefix
     */
    public static ChangePlan request(
            ApiClient client, KeyName to, Map<String, byte[]> wanted, boolean prune, OnConflict onConflict)
            throws InterruptedException {
        NavigableMap<String, KeyChange> changes = new TreeMap<>();
        wanted.forEach((key, value) -> changes.put(to.key() + key, new KeyChange(to.key() + key, value, null)));
        return request(
                client,
                to,
                new PlanRequest(List.of(), null, List.of(), to.key(), prune, onConflict, "", false, null),
                changes);
    }

    /** Plans the return to a point in time or, if that is null, the undo of releases. */
    static ChangePlan ofRollback(ApiClient client, KeyName namespace, @Nullable String at, List<Integer> undo)
            throws InterruptedException {
        return request(
                client,
                namespace,
                new PlanRequest(List.of(), at, undo, null, false, null, "", false, null),
                new TreeMap<>());
    }

    private static ChangePlan request(
            ApiClient client, KeyName to, PlanRequest request, NavigableMap<String, KeyChange> changes)
            throws InterruptedException {
        List<Step> steps = new ArrayList<>();
        List<String> unchanged = new ArrayList<>();
        List<String> others = new ArrayList<>();
        Plan page = null;
        do {
            page = page(client, to, request, changes, page);
            for (PlanStep step : page.steps()) {
                switch (step.kind()) {
                    case UNCHANGED -> unchanged.add(step.key());
                    case OTHER -> others.add(step.key());
                    case ADD, CHANGE, DELETE, KEEP, CONFLICT -> steps.add(step(step, changes.get(step.key())));
                }
            }
        } while (page.next() != null);
        steps.sort(Comparator.comparing(step -> step.kind() == Kind.DELETE)); // A renamed key is never missing.
        return new ChangePlan(to, steps, unchanged, others, request.prune(), !page.namespaceExists(), null);
    }

    private static Plan page(
            ApiClient client,
            KeyName to,
            PlanRequest request,
            NavigableMap<String, KeyChange> changes,
            @Nullable Plan previous)
            throws InterruptedException {
        String after = previous == null ? "" : Objects.requireNonNull(previous.next());
        List<KeyChange> some = KeyChange.leading(changes.tailMap(after, false).values(), KeyChange::requestBytes);
        PlanRequest body = request.page(
                some.stream().map(KeyChange::message).toList(),
                !some.isEmpty() && changes.higherKey(some.getLast().key()) != null,
                after,
                previous == null ? null : previous.zxid());
        ApiClient.Query<Plan> query =
                () -> client.poll(to.namespaceApiPath() + "/plan", body, Duration.ZERO, Plan.class);
        return previous == null ? query.send() : RemoteValues.laterPage(query);
    }

    private static Step step(PlanStep step, @Nullable KeyChange wanted) {
        byte[] value = step.restored() != null
                ? RemoteValues.Value.of(step.restored()).bytes()
                : wanted == null ? null : wanted.value();
        return new Step(
                step.kind(),
                step.key(),
                value,
                step.current() == null ? null : RemoteValues.Value.of(step.current()),
                step.undoes());
    }

    ChangePlan declaring(Declaration declared) {
        return new ChangePlan(to, steps, unchanged, others, prunes, createsNamespace, declared);
    }

    /** Returns the claim on the declared keys, which covers no key if the plan declares none. */
    Claim claim() {
        return declaration == null ? new Claim(to, Set.of(), 0, "") : declaration.claim();
    }

    /** Returns the steps that change a key. */
    public List<Step> changes() {
        return steps.stream().filter(step -> step.kind().writes()).toList();
    }

    public List<String> keys(Kind kind) {
        return steps.stream().filter(step -> step.kind() == kind).map(Step::key).toList();
    }

    /** Returns the keys that exist under the prefix, without it. */
    public Set<String> existing() {
        Stream<String> listed =
                steps.stream().filter(step -> step.current() != null).map(Step::key);
        return Stream.concat(listed, Stream.concat(unchanged.stream(), others.stream()))
                .map(key -> key.substring(to.key().length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}

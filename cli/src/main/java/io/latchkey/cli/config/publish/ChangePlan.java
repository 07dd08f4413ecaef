package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.KeyName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The changes needed to bring keys to a desired state.
 *
 * @param to the namespace and key prefix
 * @param unchanged the keys that are already in that state
 * @param prunes whether all other keys under the prefix must be absent
 * @param declaration null unless the plan is the source of truth for its keys
 */
public record ChangePlan(
        KeyName to,
        List<Step> steps,
        List<String> unchanged,
        boolean prunes,
        boolean createsNamespace,
        @Nullable Declaration declaration) {
    /** The action for a key. */
    public enum StepType {
        ADD('+'),
        CHANGE('~'),
        DELETE('-'),
        /** The key has a different value, which is kept. */
        KEEP('=');

        final char sign;

        StepType(char sign) {
            this.sign = sign;
        }
    }

    /**
     * The change to one key.
     *
     * @param key the key within the namespace
     * @param value null to delete it
     * @param current its current value, or null
     */
    public record Step(StepType kind, String key, byte @Nullable [] value, RemoteValues.@Nullable Value current) {
        /** Returns the current version, or 0 if the key is absent. */
        public int version() {
            return current == null ? 0 : current.version();
        }

        KeyChange change() {
            boolean versioned = version() > 0 || kind == StepType.ADD; // Old keys may have no version.
            return new KeyChange(key, value, versioned ? Long.valueOf(version()) : null);
        }
    }

    public ChangePlan {
        steps = List.copyOf(steps);
        unchanged = List.copyOf(unchanged);
    }

    ChangePlan(KeyName to, List<Step> steps) {
        this(to, steps, List.of(), false, false, null);
    }

    /** @param prune whether to delete keys that are not in the desired state */
    public static ChangePlan of(KeyName to, Map<String, byte[]> wanted, RemoteValues live, boolean prune) {
        List<Step> steps = new ArrayList<>();
        List<String> unchanged = new ArrayList<>();
        for (Map.Entry<String, byte[]> one : wanted.entrySet()) {
            RemoteValues.Value current = live.byKey().get(one.getKey());
            if (current != null && Arrays.equals(current.bytes(), one.getValue())) {
                unchanged.add(to.key() + one.getKey());
            } else {
                StepType kind = current == null ? StepType.ADD : StepType.CHANGE;
                steps.add(new Step(kind, to.key() + one.getKey(), one.getValue(), current));
            }
        }
        if (prune) {
            live.byKey().forEach((key, value) -> {
                if (!wanted.containsKey(key)) {
                    steps.add(new Step(StepType.DELETE, to.key() + key, null, value));
                }
            });
        }
        return new ChangePlan(to, steps, unchanged, prune, live.isAbsent(), null);
    }

    ChangePlan declaring(Declaration declared) {
        return new ChangePlan(to, steps, unchanged, prunes, createsNamespace, declared);
    }

    /** Returns the claim on the declared keys, which covers no key if the plan declares none. */
    Claim claim() {
        return declaration == null ? new Claim(to, Set.of(), 0, "") : declaration.claim();
    }

    /** Returns the steps that change a key. */
    List<Step> changes() {
        return steps.stream().filter(step -> step.kind() != StepType.KEEP).toList();
    }

    /** Returns a plan that keeps the values of conflicting keys. */
    public ChangePlan keepingConflicts() {
        return new ChangePlan(
                to,
                steps.stream()
                        .map(step -> step.kind() == StepType.CHANGE
                                ? new Step(StepType.KEEP, step.key(), null, step.current())
                                : step)
                        .toList(),
                unchanged,
                prunes,
                createsNamespace,
                declaration);
    }

    public List<Step> of(StepType kind) {
        return steps.stream().filter(step -> step.kind() == kind).toList();
    }
}

package io.latchkey.cli.config;

import io.latchkey.cli.support.KeyName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What has to change so that keys are as somebody wants them.
 *
 * @param to the namespace, and what all keys begin with
 * @param unchanged how many are so already
 */
public record ChangePlan(KeyName to, List<Step> steps, int unchanged) {
    /** What happens to a key. */
    public enum Kind {
        ADD('+'),
        CHANGE('~'),
        DELETE('-'),
        /** It has another value, which stays. */
        KEEP('=');

        final char sign;

        Kind(char sign) {
            this.sign = sign;
        }
    }

    /**
     * One key.
     *
     * @param key in the namespace
     * @param value null to delete it
     * @param present what it has now; null for none
     */
    public record Step(Kind kind, String key, byte @Nullable [] value, RemoteValues.@Nullable Value present) {
        /** That it has now; 0 for none. */
        public int version() {
            return present == null ? 0 : present.version();
        }
    }

    public ChangePlan {
        steps = List.copyOf(steps);
    }

    /** @param prune whether keys that nobody wants are deleted */
    public static ChangePlan of(KeyName to, Map<String, byte[]> wanted, RemoteValues live, boolean prune) {
        List<Step> steps = new ArrayList<>();
        int unchanged = 0;
        for (Map.Entry<String, byte[]> one : wanted.entrySet()) {
            RemoteValues.Value present = live.byKey().get(one.getKey());
            if (present != null && Arrays.equals(present.bytes(), one.getValue())) {
                unchanged++;
            } else {
                Kind kind = present == null ? Kind.ADD : Kind.CHANGE;
                steps.add(new Step(kind, to.key() + one.getKey(), one.getValue(), present));
            }
        }
        if (prune) {
            live.byKey().forEach((key, value) -> {
                if (!wanted.containsKey(key)) {
                    steps.add(new Step(Kind.DELETE, to.key() + key, null, value));
                }
            });
        }
        return new ChangePlan(to, steps, unchanged);
    }

    /** The same, but keys that have another value keep it. */
    public ChangePlan keeping() {
        return new ChangePlan(
                to,
                steps.stream()
                        .map(step -> step.kind() == Kind.CHANGE
                                ? new Step(Kind.KEEP, step.key(), null, step.present())
                                : step)
                        .toList(),
                unchanged);
    }

    public List<Step> of(Kind kind) {
        return steps.stream().filter(step -> step.kind() == kind).toList();
    }
}

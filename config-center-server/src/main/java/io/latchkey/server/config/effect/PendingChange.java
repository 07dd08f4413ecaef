package io.latchkey.server.config.effect;

import io.latchkey.server.config.write.Provenance;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction does to one draft, gray release or rollout.
 *
 * @param name the name of the record's znode
 * @param keys all keys of the record, or none if its change is only a side effect of a change to another record
 * @param values the values that the record itself holds, by key; null is a deletion
 * @param action the action in the audit log, unless the record {@linkplain PendingStore#isPromoted is promoted}
 * @param summary the transition for the audit log, or empty if the change needs no description
 * @param inSteps whether the values that this transaction delivers for its keys follow the steps of a rollout
 */
public record PendingChange(
        Kind kind,
        Step step,
        String namespace,
        String name,
        List<String> keys,
        Map<String, byte @Nullable []> values,
        Provenance provenance,
        String action,
        String summary,
        boolean inSteps) {
    /** The type of record. */
    public enum Kind {
        DRAFT,
        GRAY_RELEASE,
        /** A rollout holds values only while it is scheduled. Afterwards its gray release does. */
        ROLLOUT
    }

    /** What happens to the record. */
    public enum Step {
        /** It is stored with new values. */
        CREATED,
        /** Its values may reach instances that did not have them. */
        WIDENED,
        /** It proceeds without exposing values itself. */
        CONTINUED,
        /** Only bookkeeping changes. */
        UNCHANGED,
        /** It reaches fewer instances, or is paused. */
        RESTRICTED,
        /** It is published, discarded or aborted. */
        ENDED
    }

    boolean holds(String key, byte @Nullable [] value) {
        return values.containsKey(key) && Arrays.equals(values.get(key), value);
    }
}

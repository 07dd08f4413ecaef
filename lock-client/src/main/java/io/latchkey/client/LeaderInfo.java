package io.latchkey.client;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The current leader of an election. Immutable. */
public final class LeaderInfo {
    private final String owner;
    private final FencingToken epoch;
    private final Instant since;
    private final byte @Nullable [] value;

    /** Creates the description from a server response. */
    public LeaderInfo(String owner, FencingToken epoch, Instant since, byte @Nullable [] value) {
        this.owner = owner;
        this.epoch = epoch;
        this.since = since;
        this.value = value == null ? null : value.clone();
    }

    /** Returns the owner description reported by the leader's client. */
    public String owner() {
        return owner;
    }

    /** Returns the fencing token of the leadership term. */
    public FencingToken epoch() {
        return epoch;
    }

    /** Returns the time at which the leader joined the election, from the servers' wall clock. */
    public Instant since() {
        return since;
    }

    /** Returns the value {@link Leadership#proclaim proclaimed} in this term, or null if there is none. */
    public byte @Nullable [] value() {
        return value == null ? null : value.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LeaderInfo that
                && owner.equals(that.owner)
                && epoch.equals(that.epoch)
                && since.equals(that.since)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(owner, epoch, since, Arrays.hashCode(value));
    }

    @Override
    public String toString() {
        return "LeaderInfo[" + owner + ", " + epoch
                + (value == null ? "" : ", '" + new String(value, StandardCharsets.UTF_8) + "'") + "]";
    }
}

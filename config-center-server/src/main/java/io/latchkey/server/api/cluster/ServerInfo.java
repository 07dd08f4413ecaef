package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One server as another sees it. A part is null if the responding server does not know it. */
public record ServerInfo(
        int serverId,
        Kind kind,
        ServerRole role,
        State state,
        @JsonField(writeNull = true) @Nullable String ackedZxid,
        @Nullable Integer weight,
        @JsonField(inline = true) @Nullable Addresses addresses,
        @JsonField(inline = true) @Nullable Disk disk,
        boolean signInRequired,
        @JsonField(inline = true) @Nullable Lag lag) {
    public enum Kind {
        VOTER,
        OBSERVER,
        /** Replicates from the leader without being a member. */
        NONE
    }

    public enum State {
        UP,
        SYNCHRONIZING,
        DOWN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public record Addresses(
            String address,
            @JsonField(writeNull = true) @Nullable String clients) {}

    public record Disk(boolean readOnly, boolean diskHangs) {}

    public record Lag(long behindSeconds, long behindTransactions) {}

    public boolean isMember() {
        return kind != Kind.NONE;
    }

    public boolean isDiskStalled() {
        return disk != null && disk.diskHangs();
    }
}

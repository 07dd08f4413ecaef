package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/** Defaults to a voter with weight 1. */
@Message(request = "putMember")
public record MemberRequest(
        String address,
        @Nullable Kind kind,
        @Nullable Integer weight,
        @JsonField(omitEmpty = true) String clients) {
    static final int ID_MAX = 254;

    public enum Kind {
        VOTER,
        OBSERVER
    }

    public record WithId(
            @JsonField(min = 1, max = ID_MAX) int serverId,
            @JsonField(inline = true) MemberRequest member) {}
}

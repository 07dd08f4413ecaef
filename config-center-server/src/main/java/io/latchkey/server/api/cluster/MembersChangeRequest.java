package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;

@Message(request = "changeMembers")
public record MembersChangeRequest(
        @JsonField(omitEmpty = true) List<MemberRequest.WithId> add,

        @JsonField(omitEmpty = true, min = 1, max = MemberRequest.ID_MAX)
        List<Integer> remove) {}

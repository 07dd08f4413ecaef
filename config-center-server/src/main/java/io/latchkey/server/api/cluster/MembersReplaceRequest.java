package io.latchkey.server.api.cluster;

import io.latchkey.server.api.Message;
import java.util.List;

@Message(request = "replaceMembers")
public record MembersReplaceRequest(List<MemberRequest.WithId> members) {}

package io.latchkey.server.api.cluster;

import io.latchkey.server.api.Message;
import java.util.List;

/** @param version 0 while the members come from {@code peers.servers} */
@Message(response = {"listMembers", "changeMembers", "replaceMembers", "putMember", "removeMember"})
public record MemberList(int version, String zxid, boolean changing, List<ServerInfo> members) {}

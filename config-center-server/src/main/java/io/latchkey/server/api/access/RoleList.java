package io.latchkey.server.api.access;

import io.latchkey.server.api.Message;
import java.util.List;

@Message(response = "listRoles")
public record RoleList(List<RoleInfo> roles) {}

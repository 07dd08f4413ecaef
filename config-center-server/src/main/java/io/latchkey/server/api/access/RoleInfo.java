package io.latchkey.server.api.access;

import io.latchkey.server.api.Message;
import java.util.List;

@Message(response = "putRole")
public record RoleInfo(String name, boolean builtIn, List<String> rules, int version) {}

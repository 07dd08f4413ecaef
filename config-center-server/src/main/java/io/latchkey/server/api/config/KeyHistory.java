package io.latchkey.server.api.config;

import io.latchkey.server.api.Message;
import java.util.List;

/** The retained versions of a key, newest first. */
@Message(response = {"getHistory", "getHistoryOfValue"})
public record KeyHistory(String namespace, String key, List<KeyRevision> revisions) {}

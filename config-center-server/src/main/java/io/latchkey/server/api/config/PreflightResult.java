package io.latchkey.server.api.config;

import io.latchkey.server.api.Message;
import java.util.List;

/** @param irreversible what an undo would not restore */
@Message(response = "preflight")
public record PreflightResult(int releases, int changed, long memoryBytes, List<String> irreversible) {}

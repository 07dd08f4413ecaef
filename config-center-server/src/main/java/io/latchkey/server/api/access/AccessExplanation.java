package io.latchkey.server.api.access;

import io.latchkey.server.api.Message;

/** @param some whether the action is allowed for at least one resource at or under the target */
@Message(response = "explainAccess")
public record AccessExplanation(
        String who, String verb, String target, boolean allowed, boolean some, String because) {}

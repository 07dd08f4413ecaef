package io.latchkey.server.api.draft;

import io.latchkey.server.api.Message;

/** The version of a draft that a reviewer has seen. */
@Message(ignoresUnknown = true)
public record ReviewedDraft(String key, int version) {}

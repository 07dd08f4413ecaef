package io.latchkey.server.api.config;

import io.latchkey.server.api.Message;

/** What the deletion of a namespace would remove in addition to its keys. */
@Message(response = "deleteNamespace")
public record NamespaceDeletionPreview(String name, boolean replacesEarlier, int drafts, int gray) {}

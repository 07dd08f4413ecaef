package io.latchkey.server.api.draft;

import io.latchkey.server.api.Message;

/** The number of declined drafts. */
@Message(response = "declineDrafts")
public record DeclineResult(int declined) {}

package io.latchkey.server.api.draft;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.EncodedValue;

/** A draft with the published and the proposed value. */
@Message(response = "getDraft")
public record DraftDetail(@JsonField(inline = true) DraftInfo draft, EncodedValue before, EncodedValue after) {}

package io.latchkey.server.api.subscription;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/**
 * Instructs a client to reload all values.
 *
 * @param zxid from where the stream is complete
 * @param replaced whether the data has been replaced since the client last saw it
 */
@Message(schema = "ResyncEvent")
public record ResyncEvent(
        String zxid, @JsonField(omitEmpty = true) boolean replaced) {}

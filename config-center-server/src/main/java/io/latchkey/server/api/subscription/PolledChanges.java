package io.latchkey.server.api.subscription;

import io.latchkey.server.api.Message;
import java.util.List;

/**
 * The response to a long poll for changes.
 *
 * @param zxid where the next poll continues
 * @param restart whether the changes are no longer available, so that the client must reload all values
 * @param complete whether applying the changes yields the state at the zxid
 */
@Message(response = "waitForChange")
public record PolledChanges(String zxid, boolean restart, boolean complete, List<KeyEvent> changes) {}

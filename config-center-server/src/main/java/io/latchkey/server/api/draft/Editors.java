package io.latchkey.server.api.draft;

import io.latchkey.server.api.Message;
import java.util.List;

/** The other people who have a key open in an editor. */
@Message(response = "openKey")
public record Editors(List<String> others) {}

package io.latchkey.server.api.locks;

import io.latchkey.server.api.Message;
import java.util.List;

/** The recent forced releases, newest first. */
@Message(response = "listForcedReleases")
public record ForcedReleaseList(List<ForcedReleaseRecord> forcedReleases) {}

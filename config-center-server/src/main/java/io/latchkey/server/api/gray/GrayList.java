package io.latchkey.server.api.gray;

import io.latchkey.server.api.Message;
import java.util.List;

/** The active gray releases of a namespace. */
@Message(response = "listGrayReleases")
public record GrayList(List<GrayStatus> gray) {}

package io.latchkey.server.api.tree;

import io.latchkey.server.api.Message;
import java.util.List;

/** @param complete false if there were too many watches to inspect */
@Message(response = "listWatches")
public record WatcherList(String path, boolean complete, List<String> sessions) {}

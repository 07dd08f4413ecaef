package io.latchkey.server.api.cluster;

import io.latchkey.server.api.Message;
import java.util.List;

/** One data point per step, oldest first. The last is at {@code toMs}. */
@Message(response = "getFigures")
public record RecentMetrics(long toMs, long stepMs, List<Long> commits, List<Long> sessions, List<Long> waiting) {}

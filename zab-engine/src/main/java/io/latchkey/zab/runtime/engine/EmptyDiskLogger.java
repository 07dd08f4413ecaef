package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Zab;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the servers that a server with an empty disk is waiting for, whenever that set changes. Confined to the engine's
 * turn.
 */
final class EmptyDiskLogger {
    private static final Logger log = LoggerFactory.getLogger(EmptyDiskLogger.class);
    private static final int LOG_DELAY_MS = 5_000;

    private final int logDelayTicks;
    private int ticks;
    private List<Integer> lastLogged = List.of();

    EmptyDiskLogger(int tickMs) {
        logDelayTicks = Math.max(1, LOG_DELAY_MS / tickMs);
    }

    void onTick(Zab zab) {
        if (++ticks % logDelayTicks != 0) {
            return;
        }
        List<Integer> awaited = zab.awaitedVoters();
        if (!awaited.isEmpty() && !awaited.equals(lastLogged)) {
            log.info(
                    "the data directory is empty. A new cluster starts once all its servers are running, and {} not"
                            + " reachable yet. An existing cluster admits this server automatically. If the other servers were"
                            + " restored or imported, stop them all and give this server the same data",
                    awaited.size() == 1 ? "server " + awaited.get(0) + " is" : "servers " + awaited + " are");
        }
        lastLogged = awaited;
    }
}

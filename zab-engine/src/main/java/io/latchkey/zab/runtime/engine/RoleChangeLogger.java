package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs client-visible role changes, and intermediate states at debug level. Confined to the engine's turn. */
final class RoleChangeLogger {
    private static final Logger log = LoggerFactory.getLogger(RoleChangeLogger.class);
    private static final int LOG_DELAY_MS = 10_000;

    private final int logDelayTicks;
    private int ticks; // Ticks without a leader.

    RoleChangeLogger(int tickMs) {
        logDelayTicks = Math.max(1, LOG_DELAY_MS / tickMs);
    }

    void onChange(ServerState was, ServerState now) {
        log.debug("{}", now);
        boolean same = was.inBroadcast() && was.epoch() == now.epoch() && was.leader() == now.leader();
        if (now.inBroadcast() && !same) {
            String role = now.leading() ? "is the leader" : "is following server " + now.leader();
            log.info("server {} {} in epoch {} and is serving clients", now.serverId(), role, now.epoch());
        } else if (was.inBroadcast() && !now.inBroadcast()) {
            String what = was.leading() ? "is no longer the leader" : "has lost its leader";
            log.info("server {} {}; client requests wait for the next leader", now.serverId(), what);
        }
    }

    void onTick(ServerState state, Zab zab) {
        ticks = state.inBroadcast() || zab.isDiskStalled() ? 0 : ticks + 1;
        if (ticks == logDelayTicks) {
            log.warn(
                    "server {} has had no leader for {} s and is not serving clients. A quorum of the servers {} must be"
                            + " running and connected; service then resumes automatically",
                    state.serverId(),
                    LOG_DELAY_MS / 1_000,
                    zab.quorum().ids());
        }
    }
}

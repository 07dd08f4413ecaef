package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.ZabServer.ServerState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs client-visible role changes, and intermediate states at debug level. Confined to the engine's turn. */
final class RoleChangeLogger {
    private static final Logger log = LoggerFactory.getLogger(RoleChangeLogger.class);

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
}

package io.latchkey.zab.runtime.leader;

import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership when the leader's disk is nearly full. Every write goes through the leader's disk, so this lets
 * the clients of other servers continue to write. It happens once each time the disk fills up, so that leadership does
 * not flap if all disks are full. Confined to the engine's turn.
 */
public final class LowDiskLeadershipTransfer {
    private static final Logger log = LoggerFactory.getLogger(LowDiskLeadershipTransfer.class);

    private final Primary primary;
    private boolean transferRequested;

    public LowDiskLeadershipTransfer(Primary primary) {
        this.primary = primary;
    }

    public void onTick(DiskStatus disk) {
        if (!disk.low()) {
            transferRequested = false;
        } else if (!transferRequested && primary.transferLeadership()) {
            transferRequested = true;
            log.warn("transferring leadership because this server's disk is nearly full");
        }
    }
}

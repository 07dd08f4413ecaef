package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.identity.IdentityGate;
import io.latchkey.zab.runtime.recovery.QuorumDiagnosis;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports and logs why an election does not finish. Confined to the engine's turn. */
final class QuorumMonitor {
    private static final Logger log = LoggerFactory.getLogger(QuorumMonitor.class);
    private static final int INTERVAL_MS = 5_000;

    private final Zab zab;
    private final IdentityGate gate;
    private final int self;
    private final int intervalTicks;
    private final Map<Integer, Message.Notification> reports = new TreeMap<>();
    private long ticks; // Ticks without a leader.
    private @Nullable String message;
    private volatile boolean quorumLost;

    QuorumMonitor(Zab zab, EngineConfig config, IdentityGate gate) {
        this.gate = gate;
        this.zab = zab;
        self = config.zab().self();
        intervalTicks = Math.max(1, INTERVAL_MS / config.tickMs());
    }

    void onNotification(int from, Message.Notification report) {
        reports.put(from, report);
    }

    void onLinkDown(int peer) {
        reports.remove(peer);
    }

    void onTick() {
        if (zab.phase() == Phase.BROADCAST || zab.phase() == Phase.SYNCHRONIZATION || zab.isDiskStalled()) {
            ticks = 0;
            message = null;
            quorumLost = false;
        } else if (++ticks % intervalTicks == 0 && gate.conflicts() == null) { // It would call the peer unreachable.
            reports.put(self, zab.candidacy());
            QuorumDiagnosis diagnosis = new QuorumDiagnosis(zab.quorum(), reports, zab.currentEpoch() > 0);
            String now = diagnosis.message();
            quorumLost = diagnosis.isQuorumLost();
            if (now.equals(message)) {
                return;
            }
            message = now;
            if (quorumLost || zab.acceptedEpoch() > 0) {
                log.warn("{}", now);
            } else {
                log.info("{}", now); // The servers of a new cluster rarely start together.
            }
        }
    }

    /** Returns the diagnosis, or null if the server has a leader or has only just lost it. */
    @Nullable
    String message() {
        return zab.phase() == Phase.BROADCAST ? null : message;
    }

    /** Thread-safe. */
    boolean isQuorumLost() {
        return quorumLost;
    }
}

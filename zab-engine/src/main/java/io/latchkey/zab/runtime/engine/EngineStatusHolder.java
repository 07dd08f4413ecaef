package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.ZabStatus;
import io.latchkey.zab.core.ZabStatus.LearnerStatus;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.runtime.snapshots.SnapshotManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the engine status for any thread to read. The engine refreshes it on every tick. */
final class EngineStatusHolder {
    private final Zab zab;
    private final Inbox inbox;
    private final LogWriter log;
    private final Primary primary;
    private final SnapshotManager snapshots;
    private final PastDivergences past;
    private final EngineMetrics metrics;
    private final QuorumMonitor quorum;
    private final int tickMs;
    private final LearnerLags lags = new LearnerLags();
    private final DiskStallLogger diskStallLogger = new DiskStallLogger();
    private volatile EngineStatus status;

    EngineStatusHolder(EngineComponents parts, EngineMetrics metrics, QuorumMonitor quorum, ServerState state) {
        this.quorum = quorum;
        this.metrics = metrics;
        zab = parts.zab();
        inbox = parts.inbox();
        log = parts.log();
        primary = parts.primary();
        snapshots = parts.snapshots();
        past = parts.past();
        tickMs = parts.config().tickMs();
        status = buildStatus(state, zab.status());
    }

    /** Thread-safe. */
    EngineStatus status() {
        return status;
    }

    /** Confined to the engine's turn. */
    void update(ServerState state) {
        status = buildStatus(state, zab.status());
    }

    /** Confined to the engine's turn. */
    void onTick(ServerState state) {
        ZabStatus core = zab.status();
        lags.onTick(core);
        status = buildStatus(state, core);
        diskStallLogger.onTick(status.disk());
    }

    private EngineStatus buildStatus(ServerState state, ZabStatus core) {
        List<EngineStatus.LearnerStatus> learners = core.learners().stream()
                .map(l -> new EngineStatus.LearnerStatus(
                        l.id(),
                        l.linked(),
                        l.upToDate(),
                        l.ackedZxid(),
                        tickMs * lags.lagTicks(l, core.committedZxid())))
                .toList();
        return new EngineStatus(
                state,
                core.lastZxid(),
                core.committedZxid(),
                inbox.pending(),
                log.journalBytes(),
                snapshots.lastZxid(),
                learners,
                log.disk().writing((long) tickMs * core.diskQuietTicks(), zab.isDiskStalled()),
                past,
                log.syncNanos(),
                primary.proposalBytes(),
                metrics.work(),
                quorum.message(),
                snapshots.lastError());
    }

    /** Logs when the disk stalls and when it recovers. Confined to the engine's turn. */
    private static final class DiskStallLogger {
        private static final Logger log = LoggerFactory.getLogger(EngineStatusHolder.class);

        private DiskStatus before = DiskStatus.UNKNOWN;

        void onTick(DiskStatus now) {
            if (now.hangs() && !before.hangs()) {
                log.warn(
                        "disk stalled: a journal write has been in progress for {} ms. Writes continue while a quorum has"
                                + " working disks; if this server is the leader, another takes over. Check the volumes of data.dir and"
                                + " data.logDir; this server resumes automatically",
                        now.writingMs());
            } else if (before.hangs() && !now.hangs()) {
                log.info("the disk has recovered; the journal write took {} s", before.writingMs() / 1_000);
            }
            before = now;
        }
    }

    /**
     * Tracks each learner's lag. Under load every server lacks the last few transactions, so lag is measured from when
     * the learner last had everything that was committed a moment earlier. Confined to the engine's turn.
     */
    private static final class LearnerLags {
        private final Map<Integer, CommitMark> marks = new HashMap<>();
        private long ticks;

        /** The commit point at a given tick. */
        private record CommitMark(long zxid, long tick) {}

        void onTick(ZabStatus leader) {
            ticks++;
            if (leader.learners().isEmpty()) {
                marks.clear();
            }
            for (LearnerStatus l : leader.learners()) {
                CommitMark mark = marks.get(l.id());
                if (mark == null || l.ackedZxid() >= mark.zxid()) {
                    marks.put(l.id(), new CommitMark(leader.committedZxid(), ticks));
                }
            }
        }

        /** Returns the lag in ticks, or 0 if the learner is caught up. */
        long lagTicks(LearnerStatus l, long committed) {
            CommitMark mark = marks.get(l.id());
            return mark == null || l.ackedZxid() >= committed ? 0 : ticks - mark.tick();
        }
    }
}

package io.latchkey.zab.runtime.recovery;

import static io.latchkey.zab.runtime.recovery.QuorumDiagnosis.names;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Message.Notification;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.InitialBackup;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a new cluster from a backup. A voter that has never participated runs this before its engine, and joins
 * without the backup as soon as it finds a leader.
 *
 * <ol>
 *   <li>When every member reports that it has never participated and all voters have the same backup, the voter with
 *       the lowest ID chooses the epoch and installs the tree. The others then install the same tree.
 *   <li>When all have installed it, each labels its disk as that of an initial voter and starts its engine.
 * </ol>
 *
 * <p>An unlabeled disk has no vote, and a server that restarts with one resumes here. No server votes until all have
 * the tree, so a crash cannot leave the data on a minority.
 */
public final class ClusterRestore extends StartupExchange {
    private static final Logger log = LoggerFactory.getLogger(ClusterRestore.class);
    private static final int ROUND_TICKS = 10;

    /** Lets servers with data connect although the settings omit them, and the clock pass the previous epoch. */
    private static final int ROUNDS_BEFORE_INSTALL = 15;

    /** The interval for logging and for retrying an unreadable file. */
    private static final int SLOW_ROUNDS = 5;

    private static final String WAITING = "cannot start from the backup yet: ";
    private static final String START_OVER = "To use another backup, empty the data directories of all servers";

    private final int self;
    private final QuorumConfig members;
    private final long roundNanos;
    private final Storage storage;
    private final InitialBackup source;
    private final Map<Integer, Notification> received = new TreeMap<>(); // Guarded by the lock.
    private RecoveredState state;
    private @Nullable DataTree backup;
    private String version = "";
    private @Nullable String fileProblem;
    private long rounds;

    public ClusterRestore(
            EngineConfig config, PeerTransport transport, Storage storage, InitialBackup source, RecoveredState state) {
        super(transport, "checking whether the cluster is new before starting from the backup");
        self = config.zab().self();
        members = config.zab().quorum();
        roundNanos = TimeUnit.MILLISECONDS.toNanos((long) ROUND_TICKS * config.tickMs());
        this.storage = storage;
        this.source = source;
        this.state = state;
    }

    /** Returns whether a server is a voter that has never participated. A quarantined disk has accepted epoch 1. */
    public static boolean appliesTo(ZabConfig config, DurableState disk) {
        return config.quorum().isVoter(config.self())
                && disk.disk() == DurableState.UNLABELLED
                && disk.acceptedEpoch() != 1;
    }

    /** Blocks until the engine may start, and returns its state. Returns null if closed first. */
    public @Nullable RecoveredState await() throws IOException {
        for (Map<Integer, Notification> reports = nextRound(); reports != null; reports = nextRound()) {
            if (offer().isInstalled() && isInstalledEverywhere(reports)) {
                long epoch = offer().epoch();
                persist(new JournalRecord.Epochs(state.disk().acceptedEpoch(), epoch, 0));
                log.info(
                        "restored the backup with {} znodes in epoch {}",
                        state.tree().nodeCount(),
                        epoch);
                return stateOf(state.tree(), state.disk().acceptedEpoch(), epoch, 0);
            } else if (!offer().isInstalled() && reports.values().stream().anyMatch(r -> r.role() == Role.LEADING)) {
                log.info("ignoring bootstrap.backupFile, because the cluster already exists");
                return state;
            }
            String obstacle = membershipObstacle(reports);
            if (obstacle == null) {
                obstacle = installIfAgreed(reports);
            }
            if (++rounds % SLOW_ROUNDS == 0 && obstacle != null && !waitsFor().equals(WAITING + obstacle)) {
                logWaiting(WAITING + obstacle);
            }
        }
        return null;
    }

    /** Sends this server's offer, pauses, and returns all reports including its own. Returns null if closed. */
    private @Nullable Map<Integer, Notification> nextRound() {
        Notification own = offer().toNotification();
        lock.lock();
        try {
            Map.copyOf(links)
                    .forEach((peer, link) -> transport.send(peer, link, List.of(PeerCodec.notificationFrame(own))));
            long left = roundNanos;
            while (!closed && left > 0) {
                left = change.awaitNanos(left);
            }
            Map<Integer, Notification> reports = new TreeMap<>(received);
            reports.put(self, own);
            return closed ? null : reports;
        } catch (InterruptedException e) {
            return null; // This thread is interrupted only at process shutdown.
        } finally {
            lock.unlock();
        }
    }

    private RestoreOffer offer() {
        if (state.tree().zxid() != Zxid.NONE) {
            return new RestoreOffer(
                    Zxid.epoch(state.tree().zxid()), state.tree().digest());
        }
        return backup == null ? RestoreOffer.NO_BACKUP : new RestoreOffer(0, backup.digest());
    }

    /** An engine in this epoch or a later one has seen all offers. An earlier epoch is data that must not be replaced. */
    private boolean isInstalledEverywhere(Map<Integer, Notification> reports) {
        RestoreOffer own = offer();
        return reports.values().stream()
                        .anyMatch(r -> !RestoreOffer.isOffer(r) && r.vote().currentEpoch() >= own.epoch())
                || (membershipObstacle(reports) == null
                        && offering(reports, other -> !other.equals(own)).isEmpty());
    }

    /** Returns why the cluster is not known to be new, or null if it is and every voter has sent an offer. */
    private @Nullable String membershipObstacle(Map<Integer, Notification> reports) {
        QuorumDiagnosis diagnosis = new QuorumDiagnosis(members, reports, false);
        List<Integer> used = diagnosis.reporting(QuorumDiagnosis::hasPast);
        List<Integer> absent =
                members.ids().stream().filter(id -> !reports.containsKey(id)).toList();
        List<Integer> unset = diagnosis.reporting(r -> !RestoreOffer.isOffer(r)).stream()
                .filter(members::isVoter)
                .toList();
        if (diagnosis.isQuorumLost()) {
            return diagnosis.message();
        } else if (!used.isEmpty()) {
            return "a cluster already exists on " + names(used)
                    + (offer().isInstalled()
                            ? "; to join it, empty this server's data directory"
                            : "; this server joins it once it has a leader");
        } else if (!absent.isEmpty()) {
            return "cannot reach " + names(absent) + ", which may have newer data; all servers must be running";
        }
        return unset.isEmpty() ? null : "bootstrap.backupFile must also be set on " + names(unset);
    }

    /** Returns what an operator must fix, or null if the restore is progressing. */
    private @Nullable String installIfAgreed(Map<Integer, Notification> reports) throws IOException {
        RestoreOffer own = offer();
        if (!own.isInstalled()) {
            readBackup();
            if (backup == null || !own.equals(offer())) {
                return fileProblem; // The reports may have become stale while the file was read.
            }
        }
        List<Integer> lacking = offering(reports, RestoreOffer.NO_BACKUP::equals);
        List<Integer> different =
                offering(reports, other -> other.isInstalled() == own.isInstalled() && !other.equals(own));
        if (!lacking.isEmpty()) {
            return "waiting for a valid backup file on " + names(lacking);
        } else if (!different.isEmpty()) {
            return "the backup differs from that on " + names(different) + ". "
                    + (own.isInstalled() ? START_OVER : "Copy the same file to all servers");
        }
        return backup == null ? null : installInTurn(backup, reports);
    }

    private @Nullable String installInTurn(DataTree agreed, Map<Integer, Notification> reports) throws IOException {
        List<Integer> installed = offering(reports, RestoreOffer::isInstalled);
        if (!installed.isEmpty()) {
            RestoreOffer first = RestoreOffer.of(Objects.requireNonNull(reports.get(installed.get(0))));
            DataTree tree = first.epoch() > Zxid.epoch(agreed.zxid()) ? source.restore(agreed, first.epoch()) : null;
            if (tree == null || tree.digest() != first.digest()) {
                return "the backup differs from the one already restored on " + names(installed) + ". " + START_OVER;
            }
            install(tree);
        } else if (rounds >= ROUNDS_BEFORE_INSTALL
                && offering(reports, any -> true).get(0) == self) {
            long epoch;
            try {
                epoch = source.nextEpoch(agreed);
            } catch (IOException e) {
                return e.getMessage();
            }
            install(source.restore(agreed, epoch));
        }
        return null;
    }

    /** Returns the voters whose offers match, in ascending order. */
    private List<Integer> offering(Map<Integer, Notification> reports, Predicate<RestoreOffer> condition) {
        return reports.entrySet().stream()
                .filter(report ->
                        members.isVoter(report.getKey()) && condition.test(RestoreOffer.of(report.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void readBackup() {
        if (fileProblem != null && rounds % SLOW_ROUNDS != 0) {
            return;
        }
        try {
            String current = source.version();
            if (backup == null || !current.equals(version)) {
                backup = null; // Two trees may not fit in the heap.
                backup = source.read();
                version = current;
                log.info("verified the backup {}", current);
            }
            fileProblem = null;
        } catch (IOException e) {
            backup = null;
            fileProblem = e.getMessage() + ". The server continues once the file is a valid backup";
        }
    }

    /** Journals the epoch first, because recovery treats a snapshot of an unaccepted epoch as corruption. */
    private void install(DataTree tree) throws IOException {
        long accepted = Math.max(state.disk().acceptedEpoch(), Zxid.epoch(tree.zxid()));
        persist(new JournalRecord.Epochs(accepted, 0, DurableState.UNLABELLED));
        storage.snapshots().write(tree.zxid(), out -> TreeFormat.write(tree, out));
        persist(new JournalRecord.Install(tree.zxid()));
        state = stateOf(tree, accepted, 0, DurableState.UNLABELLED);
        backup = null;
    }

    private void persist(JournalRecord record) throws IOException {
        storage.journal().append(record);
        storage.journal().force();
    }

    private static RecoveredState stateOf(DataTree tree, long accepted, long current, long label) {
        return new RecoveredState(
                new DurableState(accepted, current, label, tree.zxid(), null, tree.zxid(), List.of()), tree);
    }

    @Override
    void connected(int peer) {
        received.remove(peer);
    }

    @Override
    void disconnected(int peer) {
        received.remove(peer);
    }

    @Override
    void read(int peer, long link, PeerFrame frame) {
        if (frame instanceof PeerFrame.CoreMessage core && core.message() instanceof Notification report) {
            received.put(peer, report);
        }
    }

    @Override
    void release() {
        backup = null;
        state = new RecoveredState(DurableState.EMPTY, DataTree.empty());
    }
}

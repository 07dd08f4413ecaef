package io.latchkey.migration.zookeeper.live;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.TreeCopyRequest;
import io.latchkey.client.internal.session.TreeCopyRequest.FullStat;
import io.latchkey.client.internal.session.TreeCopyRequest.Listing;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.replica.ZnodeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Migrates applications from one running cluster to another. Copies the tree, replicates its changes, and verifies at
 * the cutover that both are identical.
 */
public final class LiveImport implements AutoCloseable {
    /**
     * The maximum number of full comparisons at the cutover, which would never converge while applications still write.
     */
    private static final int SWEEPS_MAX = 4;

    /** Bounds the counters to raise and the content to compare at the cutover, while the applications are stopped. */
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(10);

    private static final int STEP = 100_000;

    private final Plan plan;
    private final Consumer<String> output;
    private final BooleanSupplier switchWanted;
    private final TaskQueue tasks = new TaskQueue();
    private final CopyProblems problems = new CopyProblems();
    private final Set<String> notices = new HashSet<>();
    private final EnsembleConnection source;
    private final EnsembleConnection target;
    private final TreeReplicator mirror;
    private final Sweep sweep;
    private final SequenceCounters counters;
    private boolean missed;
    private boolean unwatched;
    private long zxid;

    /**
     * What to copy, and how.
     *
     * @param resume whether the target may already have data, which is then made to match the source
     * @param once whether to cut over as soon as everything is copied
     * @param eachNode whether to watch each znode individually, as required before ZooKeeper 3.6
     */
    public record Plan(ClientOptions source, ClientOptions target, boolean resume, boolean once, boolean eachNode) {}

    /** Thrown if the copy cannot be performed as requested. */
    public static final class ImportRejectedException extends Exception {
        private static final long serialVersionUID = 1L;

        ImportRejectedException(String reason) {
            super(reason);
        }
    }

    /**
     * Starts connecting to both clusters.
     *
     * @param output receives messages for the operator
     * @param switchWanted returns whether the operator wants to cut over now; called frequently
     */
    public LiveImport(Plan plan, Consumer<String> output, BooleanSupplier switchWanted) {
        this.plan = plan;
        this.output = output;
        this.switchWanted = switchWanted;
        source = new EnsembleConnection("ZooKeeper", plan.source(), tasks);
        target = new EnsembleConnection("Latchkey", plan.target(), tasks);
        tasks.addPeriodicCheck(new OutageReporter(source, output)::check);
        tasks.addPeriodicCheck(new OutageReporter(target, output)::check);
        mirror = new TreeReplicator(source, target, problems);
        sweep = new Sweep(mirror, tasks, plan.resume(), new HashMap<>());
        counters = new SequenceCounters(mirror, tasks, this::note);
    }

    /**
     * Copies and replicates until the cutover, and returns the number of znodes once both sides match.
     *
     * @throws ServiceUnavailableException if a cluster is unreachable within its connect timeout; after that, an
     *     unresponsive cluster is waited for
     */
    public int run() throws InterruptedException, ImportRejectedException {
        awaitConnection(source);
        awaitConnection(target);
        source.onState(() -> missed = true, () -> unwatched = true);
        checkPlaces();
        watch();
        output.accept("copying");
        mirror.changed("/");
        for (int notified = STEP; !mirror.isIdle(); notified += STEP) {
            int next = notified;
            tasks.runUntil(() -> mirror.isIdle() || mirror.copied.size() >= next);
            if (!mirror.isIdle()) {
                output.accept(String.format("copied %,d znodes", next));
            }
        }
        counters.raise(sweep.run());
        checkAllCopied();
        return plan.once() ? cutOver() : replicate();
    }

    private void awaitConnection(EnsembleConnection remote) throws InterruptedException {
        long begin = System.nanoTime();
        tasks.runUntil(() -> remote.isConnected()
                || remote.authRejected()
                || System.nanoTime() - begin > remote.connectTimeout().toNanos());
        if (remote.authRejected()) {
            throw new ServiceUnavailableException(
                    remote.describe() + " rejected the client's credentials; " + remote.connectionError());
        }
        if (!remote.isConnected()) {
            throw new ServiceUnavailableException(String.format(
                    "%s has not responded for %d s (%s)",
                    remote.describe(), remote.connectTimeout().toSeconds(), remote.connectionError()));
        }
    }

    private int replicate() throws InterruptedException, ImportRejectedException {
        output.accept(String.format(
                "Latchkey has copied all %,d znodes and is replicating changes from ZooKeeper. To cut over, stop the"
                        + " applications and press Enter; press Ctrl-C to abort",
                mirror.copied.size()));
        while (true) {
            long sweepAtNanos = System.nanoTime() + SWEEP_INTERVAL.toNanos();
            tasks.runUntil(() -> {
                missed |= System.nanoTime() - sweepAtNanos > 0;
                return missed || problems.isUnreported() || switchWanted.getAsBoolean();
            });
            if (problems.isUnreported()) {
                output.accept("NOT copied: " + problems.report());
                continue;
            }
            if (missed) {
                missed = false;
                restoreWatches();
                counters.raise(sweep.run());
                continue;
            }
            if (isInSync()) {
                return mirror.copied.size();
            }
            output.accept("ZooKeeper is still receiving writes; stop the applications, then press Enter again");
        }
    }

    private int cutOver() throws InterruptedException, ImportRejectedException {
        if (!isInSync()) {
            throw new ImportRejectedException("ZooKeeper is still receiving writes; stop the applications first");
        }
        return mirror.copied.size();
    }

    /** Returns the source's last zxid at the time of the full comparison. */
    public long zxid() {
        return zxid;
    }

    /** Returns the known number of ephemeral znodes in the source. */
    public int ephemerals() {
        return mirror.ephemeralCount();
    }

    /** Returns whether a full comparison found nothing left to copy. */
    private boolean isInSync() throws InterruptedException, ImportRejectedException {
        for (int i = 0; i < SWEEPS_MAX; i++) {
            restoreWatches();
            // Once the sync completes, the events of all earlier transactions have arrived.
            zxid = answer(source, ZkRequest.sync("/")).zxid();
            tasks.runUntil(mirror::isIdle);
            long before = mirror.writes();
            Map<String, Integer> behind = sweep.run();
            checkAllCopied();
            if (mirror.writes() == before && !missed) {
                counters.raise(behind);
                checkAllCopied();
                return true;
            }
            missed = false;
        }
        return false;
    }

    private void note(String notice) {
        if (notices.add(notice)) {
            output.accept("note: " + notice);
        }
    }

    private void checkAllCopied() throws ImportRejectedException {
        Stream.concat(problems.compatibility.violations().stream(), problems.compatibility.notices().stream())
                .forEach(this::note);
        if (problems.any()) {
            throw new ImportRejectedException("the copy is incomplete: " + problems.report()
                    + ". Copied data is kept; fix the cause and continue with --resume");
        }
    }

    private void checkPlaces() throws InterruptedException, ImportRejectedException {
        List<String> theirs = names(source);
        if (theirs.contains("latchkey")) {
            throw new ImportRejectedException(
                    "ZooKeeper contains /latchkey, which is reserved in Latchkey; delete or move that znode");
        }
        List<String> ours = new ArrayList<>(names(target));
        ours.removeAll(List.of("zookeeper", "latchkey"));
        if (!ours.isEmpty() && !plan.resume()) {
            throw new ImportRejectedException("Latchkey already contains data ("
                    + String.join(", ", ours.subList(0, Math.min(5, ours.size())))
                    + "), which will not be overwritten. To continue an interrupted copy, use --resume; it makes the"
                    + " Latchkey tree identical to ZooKeeper's and deletes znodes that exist only in Latchkey");
        }
    }

    private List<String> names(EnsembleConnection remote) throws InterruptedException, ImportRejectedException {
        RequestResult<Listing> listing = answer(remote, TreeCopyRequest.readListing("/", null));
        if (listing.code() != ResultCode.OK) {
            problems.add(remote, "/", listing.code());
            throw new ImportRejectedException(problems.report());
        }
        return listing.get().names();
    }

    /** Must be called before anything is read, so that no change is missed. */
    private void watch() throws InterruptedException {
        boolean whole = !plan.eachNode()
                && answer(source, ZkRequest.watchTree("/", source.watcher(mirror::changed)))
                                .code()
                        == ResultCode.OK;
        if (!whole) {
            output.accept("this ZooKeeper is older than 3.6, so each znode is watched individually");
            mirror.watchEachNode();
        }
    }

    /** Restores the watches after the session has expired in a long outage. */
    private void restoreWatches() throws InterruptedException {
        if (unwatched) {
            unwatched = false;
            watch();
        }
    }

    private <R> RequestResult<R> answer(EnsembleConnection remote, ZkRequest<R> request) throws InterruptedException {
        AtomicReference<@Nullable RequestResult<R>> answer = new AtomicReference<>();
        remote.send(request, answer::set);
        tasks.runUntil(() -> answer.get() != null);
        return java.util.Objects.requireNonNull(answer.get());
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }

    /**
     * Ensures that the target's next sequential child gets a number that the source has not used. The number counts
     * all children ever created, so the difference is made up by creating and deleting children.
     */
    private record SequenceCounters(TreeReplicator mirror, TaskQueue tasks, Consumer<String> notes) {
        /** The largest difference to make up, which takes minutes. */
        private static final int RAISED_MAX = 10_000_000;

        private static final int PAIRS = 250;
        private static final int OPEN_MAX = 16;

        void raise(Map<String, Integer> behind) throws InterruptedException {
            for (Map.Entry<String, Integer> counter : behind.entrySet()) {
                String path = counter.getKey();
                int missing = counter.getValue();
                if (missing <= RAISED_MAX) {
                    raise(path, missing);
                } else {
                    notes.accept(String.format(
                            "the sequence number of %s exceeds %,d, so Latchkey will reuse lower numbers; if an"
                                    + " application depends on them, use the offline import",
                            ZnodeLimit.abbreviate(path), RAISED_MAX));
                }
            }
            tasks.runUntil(() -> mirror.target.outstanding() == 0);
        }

        private void raise(String path, int missing) throws InterruptedException {
            String child = ZPath.child(path, "latchkey-counts");
            for (int left = missing; left > 0; left -= PAIRS) {
                List<ZkRequest<?>> parts = new ArrayList<>();
                for (int i = Math.min(left, PAIRS); i > 0; i--) {
                    parts.add(ZkRequest.createNode(child, null, ZkRequest.NodeMode.PERSISTENT));
                    parts.add(ZkRequest.deleteNode(child, -1));
                }
                mirror.target.send(Transaction.multi(parts), outcome -> {
                    ResultCode code =
                            outcome.code() == ResultCode.OK ? outcome.get().code() : outcome.code();
                    if (code != ResultCode.OK && code != ResultCode.NO_NODE) {
                        mirror.problems.add(mirror.target, path, code);
                    }
                });
                tasks.runUntil(() -> mirror.target.outstanding() < OPEN_MAX);
            }
        }
    }

    /**
     * Compares all copied znodes on both sides and recopies those that differ, which also catches changes that no event
     * reported.
     *
     * @param cleaning whether to delete znodes left on the target by an earlier copy that the source no longer has
     * @param verified the znodes whose content was equal, so that the cutover reads only those that have changed since
     */
    private record Sweep(TreeReplicator mirror, TaskQueue tasks, boolean cleaning, Map<String, ContentStat> verified) {
        private static final int OPEN_MAX = 2_000;

        /** The fields that change with a znode's data or ACL on either side. */
        private record ContentStat(long sourceMzxid, int sourceAversion, long targetMzxid, int targetAversion) {}

        /**
         * Blocks until everything is compared and all differences are copied. Previously rejected znodes are retried.
         *
         * @return how far each sequence counter is behind
         */
        Map<String, Integer> run() throws InterruptedException {
            Map<String, Integer> behind = new HashMap<>();
            EnsembleConnection source = mirror.source;
            EnsembleConnection target = mirror.target;
            mirror.problems.drain().forEach((path, rejection) -> mirror.retry(path, rejection.where()));
            mirror.rereadEphemerals();
            tasks.runUntil(mirror::isIdle);
            verified.keySet().retainAll(mirror.copied.keySet());
            for (String path : List.copyOf(mirror.copied.keySet())) {
                source.send(
                        TreeCopyRequest.readStat(path),
                        theirs -> target.send(
                                TreeCopyRequest.readStat(path), ours -> compare(path, theirs, ours, behind)));
                if (source.outstanding() + target.outstanding() >= OPEN_MAX) {
                    tasks.runUntil(() -> source.outstanding() + target.outstanding() < OPEN_MAX / 2);
                }
            }
            tasks.runUntil(mirror::isIdle);
            return behind;
        }

        private void compare(
                String path,
                RequestResult<FullStat> theirs,
                RequestResult<FullStat> ours,
                Map<String, Integer> behind) {
            TreeReplicator.CopiedStat copied = mirror.copied.get(path);
            if (copied == null) {
                return; // The znode was deleted concurrently.
            }
            if (theirs.code() != ResultCode.OK) {
                mirror.changed(path);
            } else if (ours.code() == ResultCode.NO_NODE) {
                mirror.recopy(path);
            } else if (ours.code() != ResultCode.OK) {
                mirror.problems.add(mirror.target, path, ours.code());
            } else {
                // A changed Stat need not cause a write, and thus another sweep, so it must not skip the other checks.
                if (!copied.equals(TreeReplicator.CopiedStat.of(theirs.get()))) {
                    mirror.changed(path);
                }
                compareContent(path, theirs.get(), ours.get());
                if (cleaning && ours.get().children() > mirror.childrenOf(path).size()) {
                    removeLeftovers(path);
                }
                if (theirs.get().createCount() > ours.get().createCount()) {
                    behind.put(path, theirs.get().createCount() - ours.get().createCount());
                }
            }
        }

        /** Retried and concurrent writes can reach the target out of order, which no Stat reveals. */
        private void compareContent(String path, FullStat theirs, FullStat ours) {
            boolean isOwnedByServers = theirs.czxid() == 0 || SpecialNodes.isServerComputed(path);
            ContentStat stat = new ContentStat(theirs.mzxid(), theirs.aversion(), ours.mzxid(), ours.aversion());
            if (isOwnedByServers || stat.equals(verified.put(path, stat))) {
                return;
            }
            verify(
                    path,
                    TreeCopyRequest.readFullNode(path, null),
                    (original, copy) -> Arrays.equals(original.data(), copy.data()),
                    mirror::recopyData);
            verify(
                    path,
                    TreeCopyRequest.readAcl(path),
                    (original, copy) ->
                            SpecialNodes.isMasked(copy) || Set.copyOf(original).equals(Set.copyOf(copy)),
                    mirror::recopyAcl);
        }

        private <R> void verify(String path, ZkRequest<R> read, BiPredicate<R, R> isSame, Consumer<String> repair) {
            mirror.source.send(
                    read,
                    theirs -> mirror.target.send(read, ours -> {
                        if (theirs.code() == ResultCode.OK
                                && ours.code() == ResultCode.OK
                                && isSame.test(theirs.get(), ours.get())) {
                            return;
                        }
                        verified.remove(path);
                        if (ours.code() == ResultCode.OK || ours.code() == ResultCode.NO_NODE) {
                            repair.accept(path);
                        } else {
                            mirror.problems.add(mirror.target, path, ours.code());
                        }
                    }));
        }

        /** Deletes the children that were not copied. */
        private void removeLeftovers(String path) {
            mirror.target.send(TreeCopyRequest.readListing(path, null), listing -> {
                if (listing.code() == ResultCode.OK) {
                    for (String name : listing.get().names()) {
                        String child = ZPath.child(path, name);
                        if (!mirror.copied.containsKey(child) && !SpecialNodes.isExcluded(child)) {
                            remove(child, () -> {});
                        }
                    }
                }
            });
        }

        private void remove(String path, Runnable then) {
            mirror.target.send(ZkRequest.deleteNode(path, -1), deleted -> {
                if (deleted.code() == ResultCode.NOT_EMPTY) {
                    mirror.target.send(
                            TreeCopyRequest.readListing(path, null),
                            listing -> removeAll(
                                    path,
                                    listing.code() == ResultCode.OK
                                            ? listing.get().names()
                                            : List.of(),
                                    then));
                } else {
                    if (deleted.code() != ResultCode.OK && deleted.code() != ResultCode.NO_NODE) {
                        mirror.problems.add(mirror.target, path, deleted.code());
                    }
                    then.run();
                }
            });
        }

        private void removeAll(String path, List<String> names, Runnable then) {
            int[] left = {names.size()};
            if (names.isEmpty()) {
                then.run();
            }
            for (String name : names) {
                remove(ZPath.child(path, name), () -> {
                    if (--left[0] == 0) {
                        mirror.target.send(ZkRequest.deleteNode(path, -1), deleted -> then.run());
                    }
                });
            }
        }
    }
}

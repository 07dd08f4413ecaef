package io.latchkey.cli.locks;

import io.latchkey.cli.support.Background;
import io.latchkey.cli.support.ProcessTree;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds and terminates the processes of a command, including those whose parent has exited. Not thread-safe.
 *
 * <p>They inherit a marker variable that is unique to the run. A process group would also identify them, but would
 * separate the command from its terminal and from the signals for the job. A daemon, which has left both its parent and
 * the session, does not belong to the command. {@code keeper-watch.sh} applies the same rule.
 *
 * <p>The marker is invisible without {@code /proc}, and in a process that clears its environment or overwrites it with a
 * title. Such a process is found through its parent, and then remembered.
 */
final class CommandProcesses {
    private static final long POLL_MILLIS_MIN = 5;
    private static final long POLL_MILLIS_MAX = 200;
    /** Without {@code /proc}, a killed process appears alive until its parent reaps it, which may never happen. */
    private static final Duration REAP_TIME = Duration.ofSeconds(1);

    private final String runId;
    /** Parents before their children, so that a terminated script does not continue with its next line. */
    private List<ProcessHandle> known;

    CommandProcesses(String runId, List<ProcessHandle> known) {
        this.runId = runId;
        this.known = known;
    }

    /** Returns the name of the marker. The ID is in the name, so that a nested command also keeps the outer marker. */
    static String marker(String runId) {
        return "_LATCHKEY_RUN_" + runId;
    }

    /** Remembers the current descendants of the running command. */
    void sample(ProcessHandle command) {
        List<ProcessHandle> tree = withDescendants(Stream.of(command));
        if (command.isAlive() && tree.size() > 1) { // A command that is just exiting has already lost its children.
            known = tree;
        }
    }

    /**
     * Sends SIGTERM, and SIGKILL after the grace period. Processes that start in between, as for a cleanup, may use the
     * rest of that period. Windows has no graceful termination.
     *
     * @param onChange receives the remaining processes, first before any signal is sent
     * @return the processes that belong to another user and cannot be terminated
     */
    List<ProcessHandle> terminate(CompletableFuture<?> graceEnd, Consumer<List<ProcessHandle>> onChange)
            throws InterruptedException {
        if (refresh()) {
            onChange.accept(known);
            known.forEach(ProcessHandle::destroy);
            awaitExit(graceEnd, onChange);
        }
        Set<ProcessHandle> denied = new HashSet<>();
        Consumer<List<ProcessHandle>> kill =
                all -> all.stream().filter(each -> !each.destroyForcibly()).forEach(denied::add);
        kill.accept(known);
        awaitExit(Background.endAfter(new CompletableFuture<>(), REAP_TIME), kill);
        return known.stream().filter(denied::contains).toList();
    }

    private void awaitExit(CompletableFuture<?> limit, Consumer<List<ProcessHandle>> onChange)
            throws InterruptedException {
        boolean elapsed = false;
        for (long pause = POLL_MILLIS_MIN; !known.isEmpty() && !elapsed; pause = Math.min(2 * pause, POLL_MILLIS_MAX)) {
            elapsed = Background.completesWithin(limit, pause);
            List<ProcessHandle> before = known;
            if (refresh() && !known.equals(before)) {
                onChange.accept(known);
            }
        }
    }

    /** Returns whether any process remains. One scan can miss the child of a process that exits during it. */
    private boolean refresh() {
        if (scan()) {
            return true;
        }
        return scan();
    }

    private boolean scan() {
        known = withDescendants(Stream.concat(known.stream(), marked()));
        return !known.isEmpty();
    }

    private static List<ProcessHandle> withDescendants(Stream<ProcessHandle> roots) {
        Set<ProcessHandle> all = new LinkedHashSet<>();
        roots.filter(ProcessTree::isRunning).forEachOrdered(root -> {
            if (all.add(root)) {
                root.descendants().filter(ProcessTree::isRunning).forEach(all::add);
            }
        });
        return List.copyOf(all);
    }

    private Stream<ProcessHandle> marked() {
        String session = ProcessTree.session(ProcessHandle.current());
        String variable = marker(runId) + "=";
        return session.isEmpty()
                ? Stream.empty()
                : ProcessHandle.allProcesses()
                        .filter(each -> ProcessTree.session(each).equals(session)
                                && ProcessTree.procFile(each, "environ").contains(variable));
    }
}

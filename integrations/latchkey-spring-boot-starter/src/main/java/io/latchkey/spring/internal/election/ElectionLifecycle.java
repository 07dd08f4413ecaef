package io.latchkey.spring.internal.election;

import io.latchkey.client.LockClient;
import io.latchkey.spring.Deposed;
import io.latchkey.spring.internal.connection.LockClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Takes part in the elections in {@code latchkey.elections} while the application runs. Shutdown has two phases: this
 * bean stops the leader's work first, and {@link Handover} gives up leadership after the task schedulers have stopped.
 */
public final class ElectionLifecycle implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionLifecycle.class);

    private final ElectionTerms elections;
    private final LockClients clients;
    private final RunningJobs jobs;
    private final ApplicationContext context;
    private final Duration stopTimeout;
    private final List<Candidacy> candidacies;
    /** Prevents joining after {@link #stop} when the client connects late. */
    private final ReentrantLock guard = new ReentrantLock();

    private volatile boolean running;

    public ElectionLifecycle(
            ElectionTerms elections,
            LockClients clients,
            RunningJobs jobs,
            ApplicationContext context,
            Handover handover,
            Duration stopTimeout) {
        this.candidacies = handover.candidacies;
        this.elections = elections;
        this.clients = clients;
        this.jobs = jobs;
        this.context = context;
        this.stopTimeout = stopTimeout;
    }

    @Override
    public void start() {
        running = !elections.names().isEmpty();
        if (running) {
            clients.onceOpen(this::join);
        }
    }

    private void join(LockClient client) {
        guard.lock();
        try {
            if (!running || !candidacies.isEmpty()) {
                return;
            }
            for (String name : elections.names()) {
                Candidacy candidacy = new Candidacy(client.election(name), elections, jobs, context, stopTimeout);
                candidacies.add(candidacy);
                candidacy.join();
            }
        } finally {
            guard.unlock();
        }
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    /** Interrupts the leader's work, and reports when it has returned and {@link Deposed} has been published. */
    @Override
    public void stop(Runnable stopped) {
        guard.lock();
        try {
            running = false;
        } finally {
            guard.unlock();
        }
        whenAll(candidacies, Candidacy::stopWork, stopped);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Returns the elections that this instance cannot join, with the causes. It keeps retrying. */
    public Map<String, String> failures() {
        Map<String, String> causes = new TreeMap<>();
        candidacies.forEach(candidacy -> candidacy.reportFailure(causes));
        return causes;
    }

    private static void whenAll(
            List<Candidacy> candidacies, Function<Candidacy, CompletableFuture<Void>> step, Runnable then) {
        var unused = CompletableFuture.allOf(candidacies.stream().map(step).toArray(CompletableFuture<?>[]::new))
                .whenComplete((all, failure) -> {
                    if (failure != null) {
                        LOG.warn("Cannot resign; leadership passes on when the session closes", failure);
                    }
                    then.run();
                });
    }

    /**
     * Gives up leadership once the task executors have stopped and the {@link RunningJobs} have finished. It must not
     * depend on the candidate bean: Spring stops a dependent bean first, whatever its phase.
     */
    public static final class Handover implements SmartLifecycle {
        private final List<Candidacy> candidacies = new CopyOnWriteArrayList<>();

        /** Just after Spring's task executors and schedulers, which stop in phase {@code Integer.MAX_VALUE / 2}. */
        @Override
        public int getPhase() {
            return Integer.MAX_VALUE / 2 - 1;
        }

        @Override
        public void start() {}

        @Override
        public void stop() {
            stop(() -> {});
        }

        @Override
        public void stop(Runnable stopped) {
            List<Candidacy> leaving = List.copyOf(candidacies);
            candidacies.clear();
            whenAll(leaving, Candidacy::resign, stopped);
        }

        @Override
        public boolean isRunning() {
            return !candidacies.isEmpty();
        }
    }
}

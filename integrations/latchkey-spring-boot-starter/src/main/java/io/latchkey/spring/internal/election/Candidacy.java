package io.latchkey.spring.internal.election;

import io.latchkey.client.LeaderElection;
import io.latchkey.client.Leadership;
import io.latchkey.client.LeadershipListener;
import io.latchkey.client.LossReason;
import io.latchkey.spring.Deposed;
import io.latchkey.spring.Elected;
import io.latchkey.spring.internal.connection.LogRedaction;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;

/** The application's participation in one election, from startup to shutdown. Thread-safe. */
final class Candidacy implements LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);

    private final LeaderElection election;
    private final ElectionTerms elections;
    private final RunningJobs jobs;
    private final ApplicationContext context;
    private final LogRedaction redaction;
    private final Duration stopTimeout;
    private final CompletableFuture<Void> handover = new CompletableFuture<>();
    private volatile CompletableFuture<Void> deposed = CompletableFuture.completedFuture(null);
    private volatile @Nullable ApplicationTerm term;

    Candidacy(
            LeaderElection election,
            ElectionTerms elections,
            RunningJobs jobs,
            ApplicationContext context,
            Duration stopTimeout) {
        this.election = election.withStopTimeout(stopTimeout);
        this.elections = elections;
        this.jobs = jobs;
        this.context = context;
        this.redaction = LogRedaction.of(context);
        this.stopTimeout = stopTimeout;
    }

    /** Adds the cause to the map if this candidate cannot join the queue. */
    void reportFailure(Map<String, String> causes) {
        election.failure().ifPresent(failure -> causes.put(election.name(), String.valueOf(failure.getMessage())));
    }

    void join() {
        election.join(this, this::startThread);
    }

    /** Each listener gets a dedicated thread, because it may run for the whole term. */
    private void startThread(Runnable task) {
        Thread thread = new Thread(task, "latchkey-election-" + election.name());
        thread.setDaemon(true);
        thread.setContextClassLoader(context.getClassLoader());
        thread.start();
    }

    /** Stands in for the listeners until the term ends, so that the election resigns if one of them throws. */
    @Override
    public void onElected(Leadership leadership) {
        ApplicationTerm started = new ApplicationTerm(leadership, jobs);
        deposed = new CompletableFuture<>();
        term = started;
        elections.onElected(election.name(), started);
        for (Runnable delivery : EventDeliveries.of(context, new Elected(election.name(), started))) {
            startThread(() -> runListener(started, delivery));
        }
        try {
            started.awaitFailure();
        } catch (InterruptedException termEnded) {
            Thread.currentThread().interrupt();
            return;
        }
        throw new IllegalStateException("an Elected listener failed, which is logged separately");
    }

    private void runListener(ApplicationTerm current, Runnable delivery) {
        try {
            current.runListener(() -> {
                delivery.run();
                return null;
            });
        } catch (Throwable e) {
            LOG.error("An Elected listener of election '{}' failed", election.name(), redaction.apply(e));
        }
    }

    /** The election keeps leadership until this method returns, at most for the stop timeout. */
    @Override
    public void onLost(Leadership leadership, LossReason reason) {
        ApplicationTerm ended = Objects.requireNonNull(term);
        boolean voluntary = reason == LossReason.RESIGNED || reason == LossReason.CLIENT_CLOSED;
        try {
            ended.stopListeners(reason == LossReason.RESIGNED ? stopTimeout : Duration.ZERO);
            EventDeliveries.of(context, new Deposed(election.name(), ended, reason))
                    .forEach(this::deliverDeposed);
        } finally {
            deposed.complete(null);
            if (election.state() == LeaderElection.State.CLOSED) {
                awaitBounded(handover);
            }
            if (voluntary) { // Otherwise a successor may already lead.
                awaitBounded(jobs.finished());
            }
        }
    }

    private void deliverDeposed(Runnable delivery) {
        try {
            delivery.run();
        } catch (RuntimeException e) {
            LOG.error("A Deposed listener of election '{}' failed", election.name(), redaction.apply(e));
        }
    }

    private void awaitBounded(CompletableFuture<Void> work) {
        work.completeOnTimeout(null, stopTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Ends the term. The result completes when its listeners have returned and {@link Deposed} has been published. */
    CompletableFuture<Void> stopWork() {
        ApplicationTerm current = term;
        if (current != null) {
            current.exemptCurrentThread();
            current.interruptResignedListeners();
        }
        election.close();
        return deposed;
    }

    /** Gives up leadership once the running jobs have finished. */
    CompletableFuture<Void> resign() {
        handover.complete(null);
        return election.closeAsync().toCompletableFuture();
    }
}

package io.latchkey.client.internal.session;

import io.latchkey.client.internal.net.CallbackThreads;
import io.latchkey.client.session.Loop;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.protocol.AccessToken;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a {@link TokenSource} every second on dedicated threads, because it may block. Confined to the event loop. */
final class TokenPoller {
    private static final long PERIOD_MILLIS = 1_000;
    /** The number of periods after which a read may never return, so that another one starts. */
    private static final int STALLED_PERIODS = 5;

    private static final int READS_MAX = 4;

    private final TokenSource source;
    private final NetworkLoop loop;
    private final Executor threads;
    private final Consumer<AccessToken> onToken;
    private final Consumer<String> onFault;
    private final List<Read> running = new ArrayList<>();
    private long periods;
    private long lastStarted = -1;
    private long lastReported = -1;
    private Loop.@Nullable Timer timer;

    TokenPoller(TokenSource source, NetworkLoop loop, Consumer<AccessToken> onToken, Consumer<String> onFault) {
        this.source = source;
        this.loop = loop;
        this.threads = loop.network().callbackThreads("latchkey-token-");
        this.onToken = onToken;
        this.onFault = onFault;
    }

    void start() {
        timer = loop.every(PERIOD_MILLIS, this::poll);
        poll();
    }

    private void poll() {
        periods++;
        if (lastReported < lastStarted) {
            if (periods - lastStarted < STALLED_PERIODS) {
                return;
            }
            onFault.accept(source + " does not respond");
        }
        if (running.size() == READS_MAX) {
            running.get(0).cancel(true);
            return;
        }
        lastStarted = periods;
        Read read = new Read(periods);
        running.add(read);
        threads.execute(read);
    }

    /** Interrupts the reads in progress. No callback runs afterwards. */
    void stop() {
        lastReported = Long.MAX_VALUE;
        if (timer != null) {
            timer.cancel();
        }
        running.forEach(read -> read.cancel(true));
        if (threads instanceof CallbackThreads pool) {
            pool.retire();
        }
    }

    private final class Read extends FutureTask<AccessToken> {
        private final long started;

        Read(long started) {
            super(source::read);
            this.started = started;
        }

        @Override
        protected void set(AccessToken token) {
            super.set(token);
            report(() -> onToken.accept(token));
        }

        @Override
        protected void setException(Throwable failure) {
            super.setException(failure);
            String fault = failure instanceof IllegalArgumentException
                    ? String.valueOf(failure.getMessage())
                    : source + " threw " + failure.getClass().getName();
            report(() -> onFault.accept(fault));
        }

        private void report(Runnable result) {
            boolean unused = loop.offer(() -> {
                running.remove(this);
                if (started > lastReported) { // A late result must not replace a newer one.
                    lastReported = started;
                    result.run();
                }
            });
        }
    }
}

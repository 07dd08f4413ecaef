package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringIoEvent;
import io.netty.channel.uring.IoUringIoHandle;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.util.concurrent.ThreadAwareExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TimeoutReuseTest {
    private static final int NONE = -1;
    private static final byte TIMEOUT = 11;
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    /** In the place of io_uring. */
    private static final class Ring implements IoHandler, IoRegistration {
        /** Of each wait, as the ring was told of it. */
        private final List<Long> deadlines = new ArrayList<>();

        private int asked;
        private @Nullable IoUringIoHandle timeouts;

        @Override
        public IoRegistration register(IoHandle handle) {
            timeouts = (IoUringIoHandle) handle;
            return this;
        }

        @Override
        public int run(IoHandlerContext loop) {
            deadlines.add(loop.deadlineNanos());
            return 0;
        }

        @Override
        public long submit(IoOps operation) {
            return ++asked;
        }

        void end() {
            assertThat(timeouts).isNotNull().satisfies(t -> t.handle(this, new IoUringIoEvent(0, 0, TIMEOUT, 0L)));
        }

        @Override
        public <T> @Nullable T attachment() {
            return null;
        }

        @Override
        public boolean isValid() {
            return true;
        }

        @Override
        public boolean cancel() {
            return false;
        }

        @Override
        public void wakeup() {
            throw new AssertionError("nobody wakes it");
        }

        @Override
        public boolean isCompatible(Class<? extends IoHandle> type) {
            return type == IoUringIoHandle.class;
        }
    }

    /** A loop whose next timer is due then. */
    private record Loop(long deadlineNanos) implements IoHandlerContext {
        @Override
        public boolean canBlock() {
            return true;
        }

        @Override
        public long delayNanos(long now) {
            return deadlineNanos - now;
        }
    }

    private static final class OnThisThread implements ThreadAwareExecutor {
        @Override
        public boolean isExecutorThread(Thread thread) {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }
    }

    private final Ring ring = new Ring();
    private final IoHandler loop =
            AcceptedConnections.PersistentTimeouts.of(any -> ring).newHandler(new OnThisThread());

    /** How often Linux has been asked for a timeout after waits that are to end then. */
    private int askedAfter(long... deadlines) {
        for (long deadline : deadlines) {
            loop.run(new Loop(deadline));
        }
        return ring.asked;
    }

    @Test
    void a_timeout_serves_all_waits_until_its_time_has_come() {
        loop.initialize();
        long later = System.nanoTime() + HOUR;
        assertThat(askedAfter(NONE)).isZero();
        assertThat(askedAfter(later, later, later + 1)).isEqualTo(1);
        assertThat(askedAfter(later - 1, later - 1, later)).isEqualTo(2);
        ring.end(); // the earlier one
        assertThat(askedAfter(later)).isEqualTo(2);
        ring.end();
        assertThat(askedAfter(later + 1)).isEqualTo(3);
        loop.prepareToDestroy();
        assertThat(ring.asked).as("the last one is taken back").isEqualTo(4);
        assertThat(ring.deadlines).containsOnly((long) NONE);
    }

    @Test
    void too_many_are_left_to_netty() {
        loop.initialize();
        long first = System.nanoTime() + HOUR;
        for (int i = 0; i < AcceptedConnections.PersistentTimeouts.ARMED_MAX; i++) {
            assertThat(askedAfter(first - i)).isEqualTo(i + 1);
        }
        assertThat(askedAfter(first - HOUR / 2)).isEqualTo(AcceptedConnections.PersistentTimeouts.ARMED_MAX);
        assertThat(ring.deadlines).endsWith((long) NONE, first - HOUR / 2);
    }

    @Test
    void timers_run_in_time_and_do_not_hold_up_the_end() throws Exception {
        assumeTrue(IoUring.isAvailable(), () -> "no io_uring: " + IoUring.unavailabilityCause());
        MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(
                1, AcceptedConnections.PersistentTimeouts.of(IoUringIoHandler.newFactory()));
        BlockingQueue<Integer> ran = new LinkedBlockingQueue<>();
        try {
            loops.schedule(() -> ran.add(0), 1, TimeUnit.HOURS);
            // Scheduled on the loop, so that no timer runs before all are queued. A pause can reorder the deadlines.
            SortedMap<Delayed, Integer> byDeadline = new TreeMap<>();
            loops.submit(() -> {
                        for (int ms : List.of(40, 20, 30, 1)) {
                            byDeadline.put(loops.schedule(() -> ran.add(ms), ms, TimeUnit.MILLISECONDS), ms);
                        }
                    })
                    .get();
            for (int ms : byDeadline.values()) {
                assertThat(ran.poll(1, TimeUnit.MINUTES)).isEqualTo(ms);
            }
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
        assertThat(loops.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }
}

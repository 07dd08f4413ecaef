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

    /** A fake io_uring. */
    private static final class Ring implements IoHandler, IoRegistration {
        /** The deadline that the ring received for each wait. */
        private final List<Long> deadlines = new ArrayList<>();

        private int submitted;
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
            return ++submitted;
        }

        void fireTimeout() {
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
            throw new AssertionError("unexpected wakeup");
        }

        @Override
        public boolean isCompatible(Class<? extends IoHandle> type) {
            return type == IoUringIoHandle.class;
        }
    }

    /** An event loop whose next timer is due at this deadline. */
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

    /** Runs waits with these deadlines, and returns the total number of operations submitted to the ring. */
    private int submittedAfter(long... deadlines) {
        for (long deadline : deadlines) {
            loop.run(new Loop(deadline));
        }
        return ring.submitted;
    }

    @Test
    void armed_timeout_is_reused_for_later_deadlines_until_it_fires() {
        loop.initialize();
        long later = System.nanoTime() + HOUR;
        assertThat(submittedAfter(NONE)).isZero();
        assertThat(submittedAfter(later, later, later + 1)).isEqualTo(1);
        assertThat(submittedAfter(later - 1, later - 1, later)).isEqualTo(2);
        ring.fireTimeout(); // the earlier one
        assertThat(submittedAfter(later)).isEqualTo(2);
        ring.fireTimeout();
        assertThat(submittedAfter(later + 1)).isEqualTo(3);
        loop.prepareToDestroy();
        assertThat(ring.submitted).as("the last timeout is cancelled").isEqualTo(4);
        assertThat(ring.deadlines).containsOnly((long) NONE);
    }

    @Test
    void timeouts_above_the_armed_limit_are_delegated_to_netty() {
        loop.initialize();
        long first = System.nanoTime() + HOUR;
        for (int i = 0; i < AcceptedConnections.PersistentTimeouts.ARMED_MAX; i++) {
            assertThat(submittedAfter(first - i)).isEqualTo(i + 1);
        }
        assertThat(submittedAfter(first - HOUR / 2)).isEqualTo(AcceptedConnections.PersistentTimeouts.ARMED_MAX);
        assertThat(ring.deadlines).endsWith((long) NONE, first - HOUR / 2);
    }

    @Test
    void timers_fire_in_deadline_order_and_do_not_delay_shutdown() throws Exception {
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

package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class AcceptQueueTest {
    private static final int HANDSHAKES_MAX = 4;

    private final List<EmbeddedChannel> accepted = new ArrayList<>();
    private final List<Integer> started = new ArrayList<>();
    private FileDescriptorBudget descriptors = new FileDescriptorBudget(0, () -> 0);
    private long nanos;
    private AcceptQueue queue = new AcceptQueue(HANDSHAKES_MAX, descriptors, () -> nanos);

    private void accept(int count) {
        for (int i = 0; i < count; i++) {
            int number = accepted.size();
            accepted.add(new EmbeddedChannel());
            accepted.get(number).freezeTime();
            queue.add(accepted.get(number), Runnable::run, () -> started.add(number));
        }
    }

    /** Lets the event loop of one started connection finish its turn. */
    private void endTurnOf(int number) {
        accepted.get(number).advanceTimeBy(1, TimeUnit.SECONDS);
        accepted.get(number).runScheduledPendingTasks();
    }

    private List<Integer> closed() {
        return IntStream.range(0, accepted.size())
                .filter(number -> !accepted.get(number).isOpen())
                .boxed()
                .toList();
    }

    private void completeHandshakeOf(int number) throws NoSuchAlgorithmException {
        EmbeddedChannel connection = accepted.get(number);
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        connection.pipeline().addLast(new SslHandler(engine) {
            @Override
            public Future<Channel> handshakeFuture() {
                return connection.eventLoop().newSucceededFuture(connection);
            }
        });
        endTurnOf(number);
    }

    private void abandon(int number) {
        // Unlike close(), this keeps the timers of an embedded channel.
        var unused = accepted.get(number).pipeline().close();
        endTurnOf(number);
    }

    @Test
    void burst_starts_in_arrival_order_as_handshakes_end() throws Exception {
        accept(HANDSHAKES_MAX + 3);
        endTurnOf(0);
        assertThat(started).hasSize(HANDSHAKES_MAX);

        abandon(0);
        completeHandshakeOf(1);

        assertThat(started).isSorted().hasSize(HANDSHAKES_MAX + 2);
        assertThat(queue.size()).isEqualTo(1);
    }

    @Test
    void silent_client_holds_its_place_for_a_bounded_number_of_turns() {
        accept(HANDSHAKES_MAX + 1);
        for (int turn = 1; turn < AcceptQueue.TURNS_MAX; turn++) {
            endTurnOf(0);
        }
        assertThat(queue.size()).isEqualTo(1);

        endTurnOf(0);

        assertThat(queue.size()).isZero();
        assertThat(closed()).isEmpty();
    }

    @Test
    void slow_queue_starts_its_newest_connections_only_after_a_client_has_given_up() throws Exception {
        accept(HANDSHAKES_MAX + 5);
        nanos += AcceptQueue.FIFO_NANOS;

        completeHandshakeOf(0);
        abandon(1);
        completeHandshakeOf(2);

        assertThat(started).endsWith(HANDSHAKES_MAX, HANDSHAKES_MAX + 4, HANDSHAKES_MAX + 3);
    }

    @Test
    void connection_that_no_client_still_waits_for_is_closed() throws Exception {
        accept(HANDSHAKES_MAX + 1);
        nanos += AcceptQueue.WAIT_NANOS_MAX + 1;
        accept(1);

        completeHandshakeOf(0);

        assertThat(closed()).containsExactly(HANDSHAKES_MAX);
        assertThat(started).endsWith(HANDSHAKES_MAX + 1);
    }

    @Test
    void full_queue_closes_its_oldest_connection() {
        accept(HANDSHAKES_MAX + AcceptQueue.WAITING_MAX + 1);

        assertThat(closed()).containsExactly(HANDSHAKES_MAX);
    }

    @Test
    void waiting_connections_yield_their_file_descriptors_to_newer_ones() {
        descriptors = new FileDescriptorBudget(16, () -> 0); // Four are reserved.
        queue = new AcceptQueue(HANDSHAKES_MAX, descriptors, () -> nanos);
        accept(HANDSHAKES_MAX + 13);
        assertThat(closed()).containsExactly(HANDSHAKES_MAX);
        assertThat(descriptors.hasCapacity(false)).isFalse();

        queue.closeAll();

        assertThat(closed()).hasSize(13);
        assertThat(descriptors.hasCapacity(false)).isTrue();
    }

    @Test
    void rejected_connections_do_not_count_as_handshakes() {
        for (int i = 0; i < 2 * HANDSHAKES_MAX; i++) {
            queue.add(new EmbeddedChannel(), Runnable::run, () -> false);
        }

        accept(1);

        assertThat(started).containsExactly(0);
    }
}

package io.latchkey.server.zk;

import static io.latchkey.server.zk.StandbyThrottle.HEARTBEATS_PER_READ;
import static io.latchkey.server.zk.StandbyThrottle.READS_PER_BATCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StandbyThrottleTest {
    private static final long TIMEOUT = 60;

    private final Deque<Promise<Void>> roundTrips = new ArrayDeque<>();
    private boolean leading = true;
    private long now;
    private final StandbyThrottle throttle = new StandbyThrottle(
            () -> {
                roundTrips.add(Promise.promise());
                return roundTrips.getLast().future();
            },
            () -> leading,
            () -> now);

    private record Heartbeat(EmbeddedChannel connection, long timeoutNanos) implements StandbyThrottle.Heartbeat {
        @Override
        public Runnable report() {
            return () -> connection.writeOutbound("renewed");
        }
    }

    private EmbeddedChannel send(Object input) {
        EmbeddedChannel connection = new EmbeddedChannel();
        throttle.add(connection.pipeline(), new Heartbeat(connection, TIMEOUT));
        connection.writeInbound(input);
        return connection;
    }

    private List<EmbeddedChannel> burst(int clients) {
        return Stream.generate(() -> send("resume")).limit(clients).toList();
    }

    private static List<EmbeddedChannel> admitted(List<EmbeddedChannel> all) {
        return all.stream().filter(one -> !one.inboundMessages().isEmpty()).toList();
    }

    @Test
    void each_round_trip_admits_one_batch_in_arrival_order() {
        List<EmbeddedChannel> all = burst(2 * READS_PER_BATCH + 1);
        assertThat(admitted(all)).isEqualTo(all.subList(0, READS_PER_BATCH));

        roundTrips.remove().complete();
        assertThat(admitted(all)).isEqualTo(all.subList(0, 2 * READS_PER_BATCH));

        roundTrips.remove().complete();
        assertThat(admitted(all)).isEqualTo(all);
        assertThat(roundTrips).isEmpty();
    }

    private static List<EmbeddedChannel> renewed(List<EmbeddedChannel> all) {
        return all.stream().filter(one -> one.readOutbound() != null).toList();
    }

    @Test
    void the_most_overdue_sessions_are_renewed_first_and_the_queue_still_advances() {
        burst(2 * READS_PER_BATCH);
        List<EmbeddedChannel> first = burst((HEARTBEATS_PER_READ - 1) * READS_PER_BATCH);
        List<EmbeddedChannel> second = burst(first.size());
        now = TIMEOUT / 12;
        roundTrips.remove().complete();
        assertThat(renewed(first)).isEmpty();

        now += TIMEOUT / 3;
        roundTrips.remove().complete();
        assertThat(renewed(first)).isEqualTo(first);
        assertThat(renewed(second)).isEmpty();
        assertThat(admitted(first)).hasSize(READS_PER_BATCH / HEARTBEATS_PER_READ);

        roundTrips.remove().complete();
        assertThat(renewed(first)).isEmpty();
        assertThat(renewed(second)).isEqualTo(second);

        roundTrips.remove().complete();
        assertThat(renewed(first)).isNotEmpty();
        assertThat(renewed(second)).isEmpty();
    }

    @Test
    void a_heartbeat_is_not_confirmed_without_a_round_trip() {
        burst(2 * READS_PER_BATCH);
        List<EmbeddedChannel> waiting = burst(1);
        now = TIMEOUT / 12;
        roundTrips.remove().complete();

        roundTrips.remove().fail("no leader");
        assertThat(renewed(waiting)).isEmpty();

        throttle.advance();
        roundTrips.remove().complete();
        assertThat(renewed(waiting)).isEqualTo(waiting);
    }

    @Test
    void a_follower_admits_twice_as_much_per_round_trip() {
        leading = false;
        burst(READS_PER_BATCH);
        List<EmbeddedChannel> waiting = burst(3 * READS_PER_BATCH);

        roundTrips.remove().complete();

        assertThat(admitted(waiting)).hasSize(2 * READS_PER_BATCH);
    }

    @Test
    void the_wait_of_a_request_starts_when_it_joins_the_queue() {
        EmbeddedChannel connection = send("renew");
        burst(READS_PER_BATCH);
        now = 3;
        connection.writeInbound("resume");
        now = 5;

        roundTrips.remove().complete();

        assertThat(throttle.arrivalNanos(connection.pipeline())).isEqualTo(3);
    }

    @Test
    void a_promoted_connection_no_longer_waits() {
        EmbeddedChannel connection = send("resume");
        throttle.onPromoted(connection.pipeline());
        burst(READS_PER_BATCH);

        connection.writeInbound("authenticate");

        assertThat(connection.inboundMessages()).containsExactly("resume", "authenticate");
    }

    @Test
    void a_connection_buffers_at_most_one_read() {
        burst(READS_PER_BATCH);
        EmbeddedChannel connection = send("first");

        connection.writeInbound("second");
        roundTrips.remove().complete();

        assertThat(connection.inboundMessages()).containsExactly("first", "second");
    }

    @Test
    void the_input_of_a_closed_connection_is_released() {
        burst(READS_PER_BATCH);
        ByteBuf input = Unpooled.buffer();
        EmbeddedChannel connection = send(input);

        connection.finish();
        roundTrips.remove().complete();

        assertThat(input.refCnt()).isZero();
        assertThat(connection.inboundMessages()).isEmpty();
    }
}

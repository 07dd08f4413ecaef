package io.latchkey.server.zk;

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
    private final Deque<Promise<Void>> roundTrips = new ArrayDeque<>();
    private boolean leading = true;
    private final StandbyThrottle throttle = new StandbyThrottle(
            () -> {
                roundTrips.add(Promise.promise());
                return roundTrips.getLast().future();
            },
            () -> leading);

    private EmbeddedChannel send(Object input) {
        EmbeddedChannel connection = new EmbeddedChannel();
        throttle.add(connection.pipeline());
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

    @Test
    void a_failed_round_trip_admits_nothing_and_is_retried() {
        burst(READS_PER_BATCH);
        List<EmbeddedChannel> waiting = burst(1);

        roundTrips.remove().fail("no leader");
        assertThat(admitted(waiting)).isEmpty();

        throttle.advance();
        roundTrips.remove().complete();
        assertThat(admitted(waiting)).isEqualTo(waiting);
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

package io.latchkey.client.internal.net;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.testing.Ports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the client's network thread with real sockets. */
class SelectorNetworkTest {
    private static final long LONG_MILLIS = 300_000;

    private final SelectorNetwork network = new SelectorNetwork();
    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void stop() throws IOException {
        network.shutdown(LONG_MILLIS);
        server.close();
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private CompletableFuture<Connection> connect(InetSocketAddress address, long timeoutMillis) {
        CompletableFuture<Connection> result = new CompletableFuture<>();
        network.offer(() -> network.connect(
                address,
                timeoutMillis,
                result::complete,
                reason -> result.completeExceptionally(new IllegalStateException(reason))));
        return result;
    }

    /** Writes more than the socket buffers can hold while the peer is not reading. */
    @Test
    void large_burst_of_writes_is_echoed_complete_and_in_order() throws Exception {
        Connection connection = get(connect(loopback(server.getLocalPort()), LONG_MILLIS));
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        CompletableFuture<String> broken = new CompletableFuture<>();
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        List<byte[]> pieces = new ArrayList<>();
        Random random = new Random(3);
        for (int i = 0; i < 400; i++) {
            byte[] piece = new byte[1 + random.nextInt(100_000)];
            random.nextBytes(piece);
            pieces.add(piece);
            sent.write(piece);
        }
        network.offer(() -> {
            connection.listen(received::writeBytes, broken::complete);
            pieces.forEach(connection::write);
        });
        try (Socket other = server.accept()) {
            byte[] arrived = other.getInputStream().readNBytes(sent.size());
            assertThat(arrived).isEqualTo(sent.toByteArray());
            other.getOutputStream().write(arrived);
        }
        assertThat(get(broken)).isEqualTo("closed by the server");
        assertThat(received.toByteArray()).isEqualTo(sent.toByteArray());
    }

    @Test
    void connect_to_a_closed_port_reports_connection_refused() {
        assertThat(connect(loopback(Ports.free()), LONG_MILLIS))
                .failsWithin(LONG_MILLIS, TimeUnit.MILLISECONDS)
                .withThrowableThat()
                .havingCause()
                .withMessage("Connection refused");
    }

    @Test
    void connect_times_out_when_the_accept_backlog_is_full() throws Exception {
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<CompletableFuture<Connection>> attempts = new ArrayList<>();
            for (int i = 0; i < 10; i++) { // more than the accept backlog
                attempts.add(connect(loopback(full.getLocalPort()), 300));
            }
            until(
                    "some attempts have failed",
                    () -> attempts.stream().anyMatch(CompletableFuture::isCompletedExceptionally));
        }
    }

    @Test
    void closed_connection_sends_nothing_and_fires_no_callbacks() throws Exception {
        Connection connection = get(connect(loopback(server.getLocalPort()), LONG_MILLIS));
        List<String> events = new CopyOnWriteArrayList<>();
        CountDownLatch done = new CountDownLatch(1);
        network.offer(() -> {
            connection.listen(bytes -> events.add("bytes"), events::add);
            connection.close();
            connection.write(new byte[10]);
            done.countDown();
        });
        done.await();
        try (Socket other = server.accept()) {
            assertThat(other.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(events).isEmpty();
    }

    @Test
    void timers_fire_in_order_repeat_and_can_be_cancelled() throws Exception {
        List<String> ran = new CopyOnWriteArrayList<>();
        AtomicInteger ticks = new AtomicInteger();
        CountDownLatch last = new CountDownLatch(1);
        network.offer(() -> {
            network.schedule(60, false, () -> ran.add("second"));
            network.schedule(30, false, () -> ran.add("first"));
            Runnable cancel = network.schedule(40, false, () -> ran.add("never"));
            Runnable[] ticking = new Runnable[1];
            ticking[0] = network.schedule(1, true, () -> {
                if (ticks.incrementAndGet() == 3) {
                    ticking[0].run();
                    network.schedule(100, false, last::countDown);
                }
            });
            cancel.run();
        });
        last.await();
        assertThat(ran).containsExactly("first", "second");
        assertThat(ticks).hasValue(3);
    }

    @Test
    void failing_task_does_not_stop_the_loop_and_shutdown_rejects_new_tasks() throws Exception {
        CountDownLatch second = new CountDownLatch(1);
        network.offer(() -> {
            throw new IllegalStateException("on purpose");
        });
        network.offer(second::countDown);
        second.await();
        network.shutdown(LONG_MILLIS);
        assertThat(network.offer(second::countDown)).isFalse();
    }

    @Test
    void dns_lookup_completes_on_the_network_thread_and_reports_unknown_hosts() throws Exception {
        CompletableFuture<Boolean> onNetworkThread = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();
        network.offer(() -> network.lookUp("localhost").whenComplete((all, failure) -> {
            onNetworkThread.complete(network.isCurrent());
            found.complete(all);
        }));
        assertThat(get(onNetworkThread)).isTrue();
        assertThat(get(found)).allMatch(InetAddress::isLoopbackAddress).isNotEmpty();
        CompletableFuture<Throwable> unknown = new CompletableFuture<>();
        network.offer(() -> network.lookUp("no such host").whenComplete((all, failure) -> unknown.complete(failure)));
        assertThat(get(unknown)).isInstanceOf(java.net.UnknownHostException.class);
    }
}

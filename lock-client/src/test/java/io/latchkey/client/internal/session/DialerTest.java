package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.Loop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which addresses are dialed, with a fake resolver and network. */
class DialerTest {
    private final Map<String, List<InetAddress>> names = new HashMap<>();
    private final List<String> dialled = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Random random = new Random(1);

    private static InetAddress address(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    /** Refuses every connection immediately. */
    private final class RefusingNetwork implements Network, Loop {
        @Override
        public CompletionStage<List<InetAddress>> lookUp(String host) {
            List<InetAddress> found = names.get(host);
            return found == null
                    ? CompletableFuture.failedFuture(new UnknownHostException(host))
                    : found.isEmpty() ? new CompletableFuture<>() : CompletableFuture.completedFuture(found);
        }

        @Override
        public void connect(
                InetSocketAddress address,
                long timeoutMillis,
                Consumer<Connection> connected,
                Consumer<String> failed) {
            dialled.add(address.getAddress().getHostAddress() + ":" + address.getPort());
            failed.accept("refused");
        }

        @Override
        public Timer after(long millis, Runnable task) {
            timers.add(task);
            return () -> timers.remove(task);
        }

        @Override
        public Timer every(long millis, Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Runnable schedule(long millis, boolean again, Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Executor callbackThreads(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Random random() {
            return random;
        }

        @Override
        public boolean offer(Runnable task) {
            task.run();
            return true;
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public void shutdown(long waitMillis) {}
    }

    @BeforeEach
    void registerHosts() throws UnknownHostException {
        names.put("one", List.of(address(1)));
        names.put("many", List.of(address(2), address(3), address(4)));
    }

    private Dialer dialer(String servers) {
        RefusingNetwork network = new RefusingNetwork();
        return new Dialer(network, network, ConnectString.parse(servers), 1_000, 10_000);
    }

    private void dial(Dialer dialer) {
        dialer.dial(connection -> {}, failures::add);
    }

    @Test
    void all_addresses_of_all_hosts_are_tried_before_backing_off() {
        Dialer dialer = dialer("one:1,many:2");
        for (int i = 0; i < 4; i++) {
            dial(dialer);
        }
        assertThat(dialled).containsExactlyInAnyOrder("127.0.0.1:1", "127.0.0.2:2", "127.0.0.3:2", "127.0.0.4:2");
        assertThat(timers).isEmpty();
        dial(dialer);
        assertThat(dialled).hasSize(4);
        assertThat(timers).as("the backoff timer").hasSize(1);
    }

    @Test
    void hosts_are_resolved_again_in_each_round() throws UnknownHostException {
        Dialer dialer = dialer("one:1");
        dial(dialer);
        names.put("one", List.of(address(9)));
        dial(dialer);
        timers.remove(0).run();
        assertThat(dialled).containsExactly("127.0.0.1:1", "127.0.0.9:1");
    }

    @Test
    void unknown_host_and_dns_timeout_do_not_block_other_servers() {
        names.put("silent", List.of());
        Dialer dialer = dialer("nowhere:1,silent:2,one:3");
        for (int i = 0; i < 3; i++) {
            dial(dialer);
            if (!timers.isEmpty()) {
                timers.remove(0).run(); // the DNS lookup times out
            }
        }
        assertThat(dialled).containsExactly("127.0.0.1:3");
        assertThat(failures)
                .containsExactlyInAnyOrder(
                        "nowhere:1: unknown host", "silent:2: DNS lookup timed out", "/127.0.0.1:3: refused");
    }

    @Test
    void one_host_with_three_addresses_allows_a_bounded_number_of_redirects() {
        Dialer dialer = dialer("many:2");
        dial(dialer);
        dialer.onRedirected();
        assertThat(dialer.mayAcceptRedirect(0)).isTrue();
        for (int i = 0; i < 3; i++) {
            dialer.onRedirected();
        }
        assertThat(dialer.mayAcceptRedirect(0)).isFalse();
    }

    @Test
    void address_of_the_lost_connection_is_tried_last() {
        Dialer dialer = dialer("many:2");
        dial(dialer);
        String lost = dialled.get(0);
        for (int round = 0; round < 10; round++) {
            dialer.onSessionEstablished();
            for (int i = 0; i < 3; i++) {
                dial(dialer);
            }
            assertThat(dialled).last().isEqualTo(lost);
        }
    }
}

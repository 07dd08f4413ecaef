package io.latchkey.test;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LockClient;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.test.LatchkeyServerBuilder.Setup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The clients that a server has created, each with a dedicated link and clock. Thread-safe. */
final class TestClients {
    private final Function<String, NetworkLink> links;
    private final ActiveClock time;
    private final Setup setup;
    /** Keyed by client identity. */
    private final Map<Object, Member> members = new ConcurrentHashMap<>();

    /** The state common to both client types. */
    record Member(
            String name,
            NetworkLink link,
            SkippingClock clock,
            Supplier<ConnectionState> state,
            AutoCloseable client) {}

    /** @param links opens a link with the given name */
    TestClients(Function<String, NetworkLink> links, ActiveClock time, Setup setup) {
        this.time = time;
        this.links = links;
        this.setup = setup;
    }

    LockClient lockClient(String name, UnaryOperator<ClientOptions.Builder> more) {
        return make(name, more, LockClient::connect, LockClient::state);
    }

    ConfigClient configClient(String name, UnaryOperator<ClientOptions.Builder> more) {
        return make(name, more, ConfigClient::connect, ConfigClient::state);
    }

    private <C extends AutoCloseable> C make(
            String name,
            UnaryOperator<ClientOptions.Builder> more,
            Function<ClientOptions, C> connect,
            Function<C, ConnectionState> state) {
        NetworkLink link = links.apply(name);
        SkippingClock clock = new SkippingClock(time);
        ClientOptions.Builder options = ClientOptions.builder(link.connectString())
                .environment(Map.of())
                .sessionTimeout(setup.clientTimeout())
                .owner(name);
        C client;
        NetworkLoop own = null;
        try {
            options = more.apply(options).clock(clock);
            if (options.build().loop() == null) { // A test may stall a loop of its own on purpose.
                own = NetworkLoop.own();
                time.watch(own::offer);
                options.loop(own);
            }
            client = connect.apply(options.build());
        } catch (RuntimeException e) {
            if (own != null) {
                own.shutdown(1);
            }
            link.close();
            throw e;
        }
        members.put(client, new Member(name, link, clock, () -> state.apply(client), client));
        return client;
    }

    /** Returns null if the client was not created here. */
    @Nullable
    Member find(Object client) {
        return members.get(client);
    }

    /** Closes a client and its link. Ignores unknown and closed clients. */
    void close(Object client) {
        Member member = members.remove(client);
        if (member != null) {
            close(member);
        }
    }

    private static void close(Member member) {
        try {
            member.client().close();
        } catch (Exception e) {
            throw new IllegalStateException("cannot close client " + member.name() + ": " + e.getMessage(), e);
        } finally {
            member.link().close();
        }
    }

    /** Closes all clients, then throws the first failure, if any. */
    void closeAll() {
        @Nullable RuntimeException first = null;
        for (Object client : List.copyOf(members.keySet())) {
            try {
                close(client);
            } catch (RuntimeException e) {
                if (first == null) {
                    first = e;
                } else {
                    first.addSuppressed(e);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** A clock that can be advanced. Thread-safe. */
    static final class SkippingClock implements MonotonicClock {
        private final AtomicLong skipped = new AtomicLong();
        private final MonotonicClock base;

        SkippingClock(MonotonicClock base) {
            this.base = base;
        }

        @Override
        public long nanos() {
            return base.nanos() + skipped.get();
        }

        void skip(Duration time) {
            skipped.addAndGet(time.toNanos());
        }
    }
}

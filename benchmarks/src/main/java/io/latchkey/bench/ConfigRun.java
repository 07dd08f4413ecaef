package io.latchkey.bench;

import io.latchkey.bench.BlockingLoad.Interval;
import io.latchkey.bench.BlockingLoad.Operation;
import io.latchkey.bench.Comparison.SliceRunner;
import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** The publishers and subscribers of one configuration center. They stay connected until this is closed. */
final class ConfigRun implements AutoCloseable {
    private static final int VALUE_BYTES = 100;
    private static final int DELIVERY_TIMEOUT_SECONDS = 120;
    private static final long PAUSE_NANOS_MIN = 250_000_000;
    private static final String PUSHED_KEY = "pushed";

    private final ConfigUser.Factory kind;
    private final BenchEnsemble servers;
    private final List<ConfigSubscriber> clients = new ArrayList<>();
    private final AtomicLong sequence = new AtomicLong();

    /** One published value, and the subscribers that do not have it yet. */
    private record Delivery(String value, Set<Integer> missing, CompletableFuture<Long> completedAtNanos) {
        void received(int subscriber, String text) {
            if (value.equals(text) && missing.remove(subscriber) && missing.isEmpty()) {
                completedAtNanos.complete(System.nanoTime());
            }
        }
    }

    ConfigRun(ConfigUser.Factory kind, BenchEnsemble servers) {
        this.kind = kind;
        this.servers = servers;
    }

    private ConfigUser connect() throws Exception {
        ConfigUser client = kind.open(servers);
        clients.add(client);
        return client;
    }

    /** Returns a value that was never published before, because a server may skip an unchanged one. */
    private String nextValue() {
        String number = Long.toString(sequence.incrementAndGet());
        return "v".repeat(VALUE_BYTES - number.length()) + number;
    }

    /** Connects clients that each publish to a dedicated key and wait for the acknowledgment. */
    SliceRunner publishers(int count) throws Exception {
        List<Operation> publishers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ConfigUser client = connect();
            String key = "key-" + i;
            publishers.add(() -> {
                long start = System.nanoTime();
                client.publish(key, nextValue());
                return new Interval(start, System.nanoTime());
            });
        }
        BlockingLoad load = new BlockingLoad(publishers);
        return (warmUp, measured) -> load.run(warmUp, measured, servers::cpuSeconds);
    }

    /** Connects subscribers of the publisher's kind. */
    Pusher pusher(int subscribers) throws Exception {
        return pusher(subscribers, () -> kind.open(servers));
    }

    /** Connects a publisher, and subscribers to its key. */
    Pusher pusher(int subscribers, Callable<ConfigSubscriber> connect) throws Exception {
        Pusher pusher = new Pusher(connect(), subscribers);
        for (int i = 0; i < subscribers; i++) {
            int id = i;
            ConfigSubscriber subscriber = connect.call();
            clients.add(subscriber);
            subscriber.subscribe(PUSHED_KEY, value -> pusher.delivery.received(id, value));
        }
        return pusher;
    }

    /** Publishes values to the subscribers of one key. */
    final class Pusher {
        private final ConfigUser publisher;
        private final int subscribers;
        private volatile Delivery delivery = new Delivery("", new HashSet<>(), new CompletableFuture<>());

        private Pusher(ConfigUser publisher, int subscribers) throws Exception {
            this.publisher = publisher;
            this.subscribers = subscribers;
            publisher.publish(PUSHED_KEY, nextValue());
        }

        /** Returns one slice per round, after unmeasured pushes for the warm-up time. */
        MeasurementSeries run(double warmUpSeconds, int rounds) throws IOException, InterruptedException {
            long warmAt = System.nanoTime() + (long) (warmUpSeconds * 1e9);
            while (System.nanoTime() - warmAt < 0) {
                push();
            }
            List<Slice> slices = new ArrayList<>();
            while (slices.size() < rounds) {
                slices.add(push());
            }
            return new MeasurementSeries(slices);
        }

        /**
         * Publishes one value. The latency ends when the last subscriber has that value. The CPU time also covers a pause,
         * in which clients acknowledge or resubscribe.
         */
        Slice push() throws IOException, InterruptedException {
            double cpuBefore = servers.cpuSeconds();
            Interval latency = deliver();
            long nanos = latency.toNanos() - latency.fromNanos();
            TimeUnit.NANOSECONDS.sleep(Math.max(PAUSE_NANOS_MIN, nanos));
            return Slice.ofOne(nanos, servers.cpuSeconds() - cpuBefore);
        }

        /** Publishes the next value as soon as every subscriber has the previous one. */
        SliceRunner closedLoop() {
            BlockingLoad load = new BlockingLoad(List.of(this::deliver));
            return (warmUp, measured) -> load.run(warmUp, measured, servers::cpuSeconds);
        }

        private Interval deliver() throws IOException, InterruptedException {
            Set<Integer> missing = ConcurrentHashMap.newKeySet();
            IntStream.range(0, subscribers).forEach(missing::add);
            Delivery next = new Delivery(nextValue(), missing, new CompletableFuture<>());
            delivery = next;
            long start = System.nanoTime();
            try {
                publisher.publish(PUSHED_KEY, next.value());
                return new Interval(start, next.completedAtNanos().get(DELIVERY_TIMEOUT_SECONDS, TimeUnit.SECONDS));
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                throw new IOException(
                        servers.name() + ": " + missing.size() + " subscribers did not receive a value: " + e, e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (ConfigSubscriber client : clients) {
            client.close();
        }
    }
}

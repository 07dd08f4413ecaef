package io.latchkey.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;

/** The named sets of workloads. Each target gets a separate workload instance from the supplier. */
final class Suite {
    private Suite() {}

    static final String DELIVERY = "delivery";
    static final String WAITING = "waiting";
    static final List<String> NAMES = List.of("reads", "mixed", "writes", "watches", DELIVERY, "locks", "all", WAITING);

    /** Exercises both the read and the write path. */
    static final Supplier<Workload> WARM_UP = () -> new DataWorkload("half reads", 16, 4, 100, 0.5);

    static List<Supplier<Workload>> of(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "writes" -> writes(1, 16);
            case WAITING -> writes(1);
            case "reads" ->
                List.of(
                        () -> new DataWorkload("reads", 1, 1, 100, 1),
                        () -> new DataWorkload("reads", 16, 1, 100, 1),
                        () -> new DataWorkload("reads", 16, 16, 100, 1));
            case "mixed" ->
                List.of(
                        () -> new DataWorkload("90 % reads", 16, 1, 100, 0.9),
                        () -> new DataWorkload("90 % reads", 16, 16, 100, 0.9));
            case "watches" -> List.of(() -> new WatchWorkload(1_000), () -> new WatchWorkload(5_000));
            case DELIVERY ->
                List.of(
                        () -> new DeliveryWorkload(1_000, FanOut.CompletionMode.EACH_HAS_IT),
                        () -> new DeliveryWorkload(1_000, FanOut.CompletionMode.LAST_HAS_IT));
            case "locks" -> List.of(() -> new LockWorkload(1), () -> new LockWorkload(16));
            case "all" -> all();
            default ->
                throw new IllegalArgumentException(
                        "unknown suite '" + name + "'; available suites: " + String.join(", ", NAMES));
        };
    }

    private static List<Supplier<Workload>> writes(int... depths) {
        List<Supplier<Workload>> list = new ArrayList<>();
        for (int size : List.of(100, 1024)) {
            for (int clients : List.of(1, 16)) {
                for (int depth : depths) {
                    list.add(() -> new DataWorkload("writes", clients, depth, size, 0));
                }
            }
        }
        return list;
    }

    private static List<Supplier<Workload>> all() {
        List<Supplier<Workload>> list = new ArrayList<>();
        for (String name : NAMES.subList(0, NAMES.indexOf("all"))) {
            list.addAll(of(name));
        }
        return list;
    }

    /**
     * Uncontended lock cycles with the classic recipe: create an ephemeral sequential znode, list the queue, and delete
     * the znode. One operation is one cycle.
     */
    static final class LockWorkload implements Workload {
        private static final int CREATED = 1;
        private static final int LISTED = 2;
        private static final int DELETED = 3;

        private final int clients;
        private final String[] entries;
        private final long[] started;
        private String base = "";

        LockWorkload(int clients) {
            this.clients = clients;
            this.entries = new String[clients];
            this.started = new long[clients];
        }

        @Override
        public String name() {
            return "lock cycles, %d client%s".formatted(clients, clients == 1 ? "" : "s");
        }

        @Override
        public int clients() {
            return clients;
        }

        @Override
        public void prepare(ZkLoadGenerator loop, List<BenchConnection> all) throws IOException {
            base = ZkRequestFrames.newPath("locks");
            BenchConnection first = all.get(0);
            loop.call(first, ZkRequestFrames.create(base, new byte[0]));
            for (BenchConnection c : all) {
                loop.call(c, ZkRequestFrames.create(lock(c), new byte[0]));
            }
        }

        private String lock(BenchConnection c) {
            return base + "/" + c.id;
        }

        @Override
        public void issue(ZkLoadGenerator loop, BenchConnection c) {
            started[c.id] = System.nanoTime();
            c.send(CREATED, ZkRequestFrames.create(lock(c) + "/lock-", new byte[0], CreateMode.EPHEMERAL_SEQUENTIAL));
        }

        @Override
        public void onReply(ZkLoadGenerator loop, BenchConnection c, BenchConnection.Request request, ByteBuffer body) {
            switch (request.tag()) {
                case CREATED -> {
                    entries[c.id] = ZkRequestFrames.string(body);
                    c.send(LISTED, ZkRequestFrames.getChildren(lock(c)));
                }
                case LISTED -> c.send(DELETED, ZkRequestFrames.delete(entries[c.id]));
                case DELETED -> loop.record(started[c.id]);
                default -> throw new IllegalStateException("received an unexpected response: " + request);
            }
        }

        @Override
        public void cleanUp(ZkLoadGenerator loop, List<BenchConnection> all) throws IOException {
            BenchConnection first = all.get(0);
            for (BenchConnection c : all) {
                // The slice may have ended in the middle of a cycle.
                ByteBuffer children = loop.call(c, ZkRequestFrames.getChildren(lock(c)));
                for (int left = children.getInt(); left > 0; left--) {
                    loop.call(first, ZkRequestFrames.delete(lock(c) + "/" + ZkRequestFrames.string(children)));
                }
                loop.call(first, ZkRequestFrames.delete(lock(c)));
            }
            loop.call(first, ZkRequestFrames.delete(base));
        }
    }

    /**
     * One client writes a znode, and many clients watch it with a persistent watch. An operation lasts from the write
     * until the last watcher has its event.
     */
    static final class WatchWorkload extends FanOutWorkload {
        private final byte[] data = new byte[100];

        WatchWorkload(int watchers) {
            super(new FanOut(watchers, FanOut.CompletionMode.LAST_HAS_IT));
        }

        @Override
        public String name() {
            return "watch fan-out to %,d".formatted(fanOut.receivers);
        }

        @Override
        String createNode(ZkLoadGenerator loop, BenchConnection writer) throws IOException {
            String znode = ZkRequestFrames.newPath("watch");
            loop.call(writer, ZkRequestFrames.create(znode, data));
            return znode;
        }

        @Override
        byte[] subscribeRequest(BenchConnection client, String znode) {
            return ZkRequestFrames.addPersistentWatch(znode);
        }

        @Override
        byte[] value() {
            return data;
        }

        @Override
        public void onReply(ZkLoadGenerator loop, BenchConnection c, BenchConnection.Request request, ByteBuffer body)
                throws IOException {
            acknowledged(loop);
        }

        @Override
        public void onEvent(ZkLoadGenerator loop, BenchConnection c) throws IOException {
            received(loop);
        }
    }
}

package io.latchkey.testing.faults.workload;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.testing.faults.cluster.ProcessCluster;
import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.HolderKind;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Creates the lock holders of every {@link HolderKind}, and owns their Java clients. */
final class LockWorkload implements AutoCloseable {
    private static final int BUSY_CLIENTS = 3;
    private static final int IDLE_LOCKS = 4;
    private static final int SILENT_LOCKS = 4;
    private static final int HTTP_LOCKS = 4;
    private static final int SILENT_HTTP_LOCKS = 12;

    /** A holder, and a waiter that observes the end of its hold. */
    private static final int CONTENDERS = 2;

    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SHORT_HOLD = Duration.ofMillis(150);

    /** Longer than the session timeout, so that a partitioned holder loses its lease while another client waits. */
    private static final Duration LONG_HOLD = Duration.ofSeconds(12);

    /** @param awaited whether recovery waits for this worker's progress */
    record Contender(String name, Worker worker, boolean awaited) {}

    private final History history;
    private final Random seeds;
    private final List<LockClient> clients = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    LockWorkload(History history, Random seeds) {
        this.history = history;
        this.seeds = seeds;
    }

    /** Connects the Java clients, and returns all contenders. None of them has started. */
    List<Contender> connect(ProcessCluster cluster, Duration timeout) {
        List<Contender> all = new ArrayList<>();
        for (int host = 1; host <= BUSY_CLIENTS; host++) {
            String name = "locker-" + host;
            LockClient client = newClient(ClientOptions.builder(cluster.connectStringFrom(host)), timeout);
            Worker brief = new LockContender(name, client.lock("short"), SHORT_HOLD, history, random());
            Worker lengthy = new LockContender(name, client.lock("long"), LONG_HOLD, history, random());
            all.add(new Contender(name, brief, true));
            all.add(new Contender(name + "-long", lengthy, false));
        }
        for (int i = 0; i < IDLE_LOCKS * CONTENDERS; i++) {
            String lock = HolderKind.IDLE.lock(i / CONTENDERS);
            String name = contender(lock, i);
            LockClient client = newClient(options(cluster, i), timeout);
            all.add(new Contender(
                    name, new LockContender(name, client.lock(lock), LONG_HOLD, history, random()), false));
        }
        for (int i = 0; i < SILENT_LOCKS * CONTENDERS; i++) {
            String lock = HolderKind.SILENT.lock(i / CONTENDERS);
            String name = contender(lock, i);
            NetworkLoop loop = NetworkLoop.own();
            LockClient client = newClient(options(cluster, i).loop(loop), timeout);
            all.add(new Contender(name, new SilentContender(name, client.lock(lock), loop, history), false));
        }
        all.addAll(httpContenders(cluster));
        return all;
    }

    /** HTTP clients reach every server, so that they also use both sides of a partition. */
    private List<Contender> httpContenders(ProcessCluster cluster) {
        List<Contender> all = new ArrayList<>();
        List<String> addresses =
                cluster.ids().stream().map(cluster::httpAddress).toList();
        for (int i = 0; i < HTTP_LOCKS * CONTENDERS; i++) {
            String lock = HolderKind.HTTP.lock(i / CONTENDERS);
            all.add(httpContender(contender(lock, i), lock, addresses));
        }
        for (int i = 0; i < SILENT_HTTP_LOCKS; i++) {
            String lock = HolderKind.SILENT_HTTP.lock(i);
            all.add(httpContender(lock, lock, addresses));
        }
        return all;
    }

    private Contender httpContender(String name, String lock, List<String> addresses) {
        LeaseApi api = new LeaseApi(http, addresses, history, random());
        return new Contender(name, new HttpContender(name, lock, api, history, random()), false);
    }

    private static String contender(String lock, int index) {
        return lock + (char) ('a' + index % CONTENDERS);
    }

    /** A client with all addresses moves to the leader, so the clients of every second lock use only one server. */
    private static ClientOptions.Builder options(ProcessCluster cluster, int index) {
        int host = 1 + index % cluster.ids().size();
        boolean failsOver = (index / CONTENDERS) % 2 == 0;
        return ClientOptions.builder(failsOver ? cluster.connectStringFrom(host) : cluster.localAddress(host));
    }

    private LockClient newClient(ClientOptions.Builder options, Duration timeout) {
        LockClient client = LockClient.connect(
                options.sessionTimeout(SESSION_TIMEOUT).connectTimeout(timeout).build());
        clients.add(client);
        return client;
    }

    private Random random() {
        return new Random(seeds.nextLong());
    }

    @Override
    public void close() {
        clients.forEach(LockClient::close);
        http.shutdownNow();
    }
}

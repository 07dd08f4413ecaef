package io.latchkey.testing.e2e;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** Fills the servers' heaps with different workloads, and records the acknowledged writes. Not thread-safe. */
final class HeapLoad implements AutoCloseable {
    private static final int IN_FLIGHT_MAX = 32;
    private static final int WRITES_MAX = 20_000;
    /** The first rejection shows that the limit works; a few more show that the server keeps running. */
    private static final int REJECTIONS_MAX = 50;

    private enum Kind {
        MANY_SMALL,
        FEW_LARGE,
        THE_SAME_AGAIN,
        HISTORY,
        SESSIONS,
        AWAY
    }

    private final Cluster cluster;
    private final Random random;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, String> acknowledged = new HashMap<>();
    private final List<Socket> sessions = new ArrayList<>();
    private final List<CompletableFuture<HttpResponse<InputStream>>> backups = new ArrayList<>();
    private Kind kind = Kind.MANY_SMALL;
    private int batch;

    HeapLoad(Cluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    @Override
    public String toString() {
        return kind.toString();
    }

    /** Returns a digest of each acknowledged znode's data, by path. */
    Map<String, String> acknowledged() {
        return acknowledged;
    }

    /** Runs one random workload until it is rejected or complete. */
    void run() throws Exception {
        kind = Kind.values()[random.nextInt(Kind.values().length)];
        if (random.nextInt(3) == 0) { // a backup that is read slowly retains the current tree
            backups.add(http.sendAsync(
                    HttpRequest.newBuilder(URI.create(cluster.api(1) + "/api/v1/cluster/backup"))
                            .build(),
                    BodyHandlers.ofInputStream()));
        }
        switch (kind) {
            case MANY_SMALL -> write(cluster.server(1), 100 + random.nextInt(400), WRITES_MAX, WRITES_MAX);
            case FEW_LARGE -> write(cluster.server(1), 50_000 + random.nextInt(900_000), WRITES_MAX / 10, WRITES_MAX);
            case THE_SAME_AGAIN -> write(cluster.server(1), 50_000 + random.nextInt(200_000), 1_000, 20);
            case HISTORY -> publish(50_000 + random.nextInt(50_000));
            case SESSIONS -> open(2_000);
            case AWAY -> writeWithLaggingFollower();
        }
    }

    /** @param names the maximum number of distinct znodes */
    private void write(String server, int bytes, int writes, int names) throws Exception {
        Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);
        int[] rejected = {0};
        try (ZooKeeper client = StockClients.connect(server)) {
            Map<String, String> done = new HashMap<>(); // accessed only by the client's event thread
            for (int i = 0; i < writes && rejected[0] < REJECTIONS_MAX; i++) {
                byte[] data = new byte[bytes];
                random.nextBytes(data);
                String path = "/" + kind + "-" + batch + "-" + i % names;
                inFlight.acquire();
                if (i < names) {
                    client.create(
                            path,
                            data,
                            Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT,
                            (code, p, c, name) -> {
                                onResponse(code, path, data, done, rejected);
                                inFlight.release();
                            },
                            null);
                } else {
                    client.setData(
                            path,
                            data,
                            -1,
                            (code, p, c, stat) -> {
                                onResponse(code, path, data, done, rejected);
                                inFlight.release();
                            },
                            null);
                }
            }
            inFlight.acquire(IN_FLIGHT_MAX);
            acknowledged.putAll(done);
        }
        batch++;
    }

    private static void onResponse(int code, String path, byte[] data, Map<String, String> done, int[] rejected) {
        if (code == Code.OK.intValue()) {
            done.put(path, digest(data));
        } else if (code == Code.QUOTAEXCEEDED.intValue()) {
            rejected[0]++;
        }
    }

    private static String digest(byte[] data) {
        return data.length + ":" + Arrays.hashCode(data);
    }

    /** Publishes many versions of a few keys. */
    private void publish(int bytes) throws IOException, InterruptedException {
        String name = "n" + batch++;
        String namespace = cluster.api(1) + "/api/v1/namespaces/" + name;
        http.send(put(namespace, new byte[0]), BodyHandlers.discarding());
        int rejected = 0;
        for (int i = 0; i < WRITES_MAX / 20 && rejected < REJECTIONS_MAX; i++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            int status = http.send(put(namespace + "/keys/k" + i % 10, value), BodyHandlers.discarding())
                    .statusCode();
            if (status == 200 || status == 201) {
                acknowledged.put("/config/" + name + "/k" + i % 10, digest(value));
            } else {
                rejected++;
            }
        }
    }

    private static HttpRequest put(String address, byte[] body) {
        return HttpRequest.newBuilder(URI.create(address))
                .header("Content-Type", "application/octet-stream")
                .PUT(BodyPublishers.ofByteArray(body))
                .build();
    }

    /** Opens idle sessions. */
    private void open(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.clientPort(1));
            sessions.add(socket);
            RawClient.requestSession(socket);
        }
    }

    /** Pauses a follower until the others have written more than they retain for it. */
    private void writeWithLaggingFollower() throws Exception {
        if (cluster.size() == 1) {
            write(cluster.server(1), 20_000, 2_000, 200);
            return;
        }
        int paused = cluster.leader() == 3 ? 2 : 3;
        cluster.program(paused).freeze();
        write(cluster.server(1), 20_000, 2_000, 200);
        cluster.program(paused).thaw();
        cluster.awaitServing(paused);
    }

    /** Returns the digests of these paths on one server. */
    static Map<String, String> read(String server, Collection<String> paths) throws Exception {
        Map<String, String> found = new HashMap<>();
        try (ZooKeeper client = StockClients.connect(server)) {
            StockClients.sync(client);
            Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);
            for (String path : paths) {
                inFlight.acquire();
                client.getData(
                        path,
                        false,
                        (code, p, c, data, stat) -> {
                            found.put(
                                    path,
                                    code == Code.OK.intValue()
                                            ? digest(data)
                                            : Code.get(code).toString());
                            inFlight.release();
                        },
                        null);
            }
            inFlight.acquire(IN_FLIGHT_MAX);
        }
        return found;
    }

    @Override
    public void close() throws IOException {
        for (Socket session : sessions) {
            session.close();
        }
        backups.forEach(backup -> backup.cancel(true));
    }
}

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

/** Fills the heaps of servers in ways that differ, and knows what was acknowledged. One thread. */
final class HeapLoad implements AutoCloseable {
    private static final int UNDER_WAY_MAX = 32;
    private static final int WRITES_MAX = 20_000;
    /** A server that refuses has shown what it was asked for; a few more show that it goes on. */
    private static final int REFUSALS_MAX = 50;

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
    private int made;

    HeapLoad(Cluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    @Override
    public String toString() {
        return kind.toString();
    }

    /** Data of the znodes, by path; as much of it as tells one from another. */
    Map<String, String> acknowledged() {
        return acknowledged;
    }

    /** One kind of load, until it is refused or there is enough of it. */
    void run() throws Exception {
        kind = Kind.values()[random.nextInt(Kind.values().length)];
        if (random.nextInt(3) == 0) { // which is read slowly, and keeps the tree of this moment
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
            case AWAY -> leaveOneBehind();
        }
    }

    /** @param names how many znodes there may be of them */
    private void write(String server, int bytes, int writes, int names) throws Exception {
        Semaphore underWay = new Semaphore(UNDER_WAY_MAX);
        int[] refused = {0};
        try (ZooKeeper client = StockClients.connect(server)) {
            Map<String, String> done = new HashMap<>(); // by the client's one thread
            for (int i = 0; i < writes && refused[0] < REFUSALS_MAX; i++) {
                byte[] data = new byte[bytes];
                random.nextBytes(data);
                String path = "/" + kind + "-" + made + "-" + i % names;
                underWay.acquire();
                if (i < names) {
                    client.create(
                            path,
                            data,
                            Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT,
                            (code, p, c, name) -> {
                                answered(code, path, data, done, refused);
                                underWay.release();
                            },
                            null);
                } else {
                    client.setData(
                            path,
                            data,
                            -1,
                            (code, p, c, stat) -> {
                                answered(code, path, data, done, refused);
                                underWay.release();
                            },
                            null);
                }
            }
            underWay.acquire(UNDER_WAY_MAX);
            acknowledged.putAll(done);
        }
        made++;
    }

    private static void answered(int code, String path, byte[] data, Map<String, String> done, int[] refused) {
        if (code == Code.OK.intValue()) {
            done.put(path, digest(data));
        } else if (code == Code.QUOTAEXCEEDED.intValue()) {
            refused[0]++;
        }
    }

    private static String digest(byte[] data) {
        return data.length + ":" + Arrays.hashCode(data);
    }

    /** Keys with all their versions. */
    private void publish(int bytes) throws IOException, InterruptedException {
        String name = "n" + made++;
        String namespace = cluster.api(1) + "/api/v1/namespaces/" + name;
        http.send(put(namespace, new byte[0]), BodyHandlers.discarding());
        int refused = 0;
        for (int i = 0; i < WRITES_MAX / 20 && refused < REFUSALS_MAX; i++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            int status = http.send(put(namespace + "/keys/k" + i % 10, value), BodyHandlers.discarding())
                    .statusCode();
            if (status == 200 || status == 201) {
                acknowledged.put("/config/" + name + "/k" + i % 10, digest(value));
            } else {
                refused++;
            }
        }
    }

    private static HttpRequest put(String address, byte[] body) {
        return HttpRequest.newBuilder(URI.create(address))
                .header("Content-Type", "application/octet-stream")
                .PUT(BodyPublishers.ofByteArray(body))
                .build();
    }

    /** Idle ones, as long as they are let in. */
    private void open(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.clientPort(1));
            sessions.add(socket);
            RawClient.askForSession(socket);
        }
    }

    /** It comes back when the others have written more than they keep for it. */
    private void leaveOneBehind() throws Exception {
        if (cluster.size() == 1) {
            write(cluster.server(1), 20_000, 2_000, 200);
            return;
        }
        int away = cluster.leader() == 3 ? 2 : 3;
        cluster.program(away).freeze();
        write(cluster.server(1), 20_000, 2_000, 200);
        cluster.program(away).thaw();
        cluster.awaitServing(away);
    }

    /** What a server has of these paths. */
    static Map<String, String> read(String server, Collection<String> paths) throws Exception {
        Map<String, String> found = new HashMap<>();
        try (ZooKeeper client = StockClients.connect(server)) {
            StockClients.sync(client);
            Semaphore underWay = new Semaphore(UNDER_WAY_MAX);
            for (String path : paths) {
                underWay.acquire();
                client.getData(
                        path,
                        false,
                        (code, p, c, data, stat) -> {
                            found.put(
                                    path,
                                    code == Code.OK.intValue()
                                            ? digest(data)
                                            : Code.get(code).toString());
                            underWay.release();
                        },
                        null);
            }
            underWay.acquire(UNDER_WAY_MAX);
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

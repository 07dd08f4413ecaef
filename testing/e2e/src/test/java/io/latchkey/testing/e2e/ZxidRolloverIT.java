package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Exhausts the zxid counter repeatedly, at values that overflow an int. The epoch changes must be invisible to clients.
 */
@Tag("long")
class ZxidRolloverIT {
    /** The value before the first counter of a short epoch. */
    private static final long COUNTER_START = 0xffff_ff00L;

    private static final long COUNTER_MAX = 0xffff_ffffL;
    private static final int EPOCHS = 40;
    private static final int TURNS = EPOCHS + 2;

    private static final int CURATORS_SESSION_MS = (int) TolerantClients.SESSION.toMillis();
    private static final String KEY = "/api/v1/namespaces/it/keys/counted";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path dir;

    private static Cluster cluster;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<ConnectionState> curatorStates = new CopyOnWriteArrayList<>();
    private final List<CountingClient> counting = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @BeforeAll
    static void start() {
        cluster = Cluster.started(
                dir,
                3,
                "minSessionTimeoutMs: 6000",
                // empty containers are not deleted, because the tests compare whole trees
                "syncLimitMs: 20000, shortEpochs: true, snapshotTxns: 400, snapshotsKept: 2, containerCheckMs: 3600000");
    }

    @AfterEach
    void disconnect() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private <T extends AutoCloseable> T opened(T one) {
        open.add(0, one);
        return one;
    }

    private static long epoch(long zxid) {
        return zxid >>> 32;
    }

    private static long counter(long zxid) {
        return zxid & COUNTER_MAX;
    }

    private void countOnAll(String name) throws Exception {
        for (int server : cluster.serverIds().toArray()) {
            counting.add(opened(new CountingClient(cluster.server(server), "/" + name + "-" + server)));
        }
    }

    /** Returns the fewest epoch changes that any client's writes have spanned, and fails on any violation. */
    private long epochsSeen() {
        assertThat(counting)
                .allSatisfy(client -> assertThat(client.violations()).isEmpty());
        return counting.stream()
                .map(CountingClient::zxids)
                .mapToLong(zxids -> zxids.isEmpty() ? 0 : epoch(zxids.get(zxids.size() - 1)) - epoch(zxids.get(0)))
                .min()
                .orElseThrow();
    }

    private void assertEveryWriteDoneOnce() throws Exception {
        for (CountingClient client : counting) {
            List<Integer> doneAndSent = client.stop();
            assertThat(client.violations()).isEmpty();
            assertThat(client.states()).containsExactly(KeeperState.SyncConnected);
            assertThat(doneAndSent.get(0)).isEqualTo(doneAndSent.get(1));
            assertThat(client.zxids())
                    .hasSize(doneAndSent.get(1))
                    .isSorted()
                    .doesNotHaveDuplicates()
                    .allMatch(zxid -> counter(zxid) > COUNTER_START);
        }
        assertThat(counting.stream().flatMap(client -> client.zxids().stream())).doesNotHaveDuplicates();
    }

    private CuratorFramework curator(int server) {
        CuratorFramework curator = opened(CuratorFrameworkFactory.newClient(
                cluster.server(server), CURATORS_SESSION_MS, CURATORS_SESSION_MS, new RetryOneTime(Integer.MAX_VALUE)));
        curator.getConnectionStateListenable().addListener((client, state) -> curatorStates.add(state));
        curator.start();
        return curator;
    }

    /** Appends an entry to a log under a Curator mutex. */
    private RepeatingTask.Turn mutex(int server, AtomicInteger inside) {
        CuratorFramework curator = curator(server);
        InterProcessMutex mutex = new InterProcessMutex(curator, "/curator/mutex");
        return number -> {
            mutex.acquire();
            assertThat(inside.incrementAndGet()).isOne();
            curator.create()
                    .creatingParentsIfNeeded()
                    .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
                    .forPath("/curator/log/entry-");
            inside.decrementAndGet();
            mutex.release();
        };
    }

    /** Acquires a Latchkey lock, and checks that its fencing token increases and matches the one in the HTTP API. */
    private RepeatingTask.Turn lock(int server, List<FencingToken> tokens, AtomicInteger lost) {
        LockClient client = opened(TolerantClients.lockClient(cluster.server(server)));
        return number -> {
            try (LockLease lease = client.lock("it/full").acquire()) {
                lease.lost().thenRun(lost::incrementAndGet);
                FencingToken token = lease.token();
                assertThat(FencingToken.parse(token.toHeader())).isEqualTo(token);
                assertThat(counter(token.zxid())).isGreaterThan(COUNTER_START);
                if (!tokens.isEmpty()) {
                    assertThat(token).isGreaterThan(tokens.get(tokens.size() - 1));
                }
                tokens.add(token);
                JsonNode locks = get(1 + number % 3, "/api/v1/locks?consistency=linearizable")
                        .path("locks");
                assertThat(locks.findValuesAsText("token")).contains(Long.toString(token.zxid()));
            }
        };
    }

    /** Publishes a new version of a key through one server, and reads it through another. */
    private RepeatingTask.Turn publish(List<Long> zxids) {
        return number -> {
            URI uri = URI.create(cluster.api(1 + number % 3) + KEY);
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .PUT(BodyPublishers.ofString("value " + number))
                    .header("Content-Type", "text/plain")
                    .build();
            JsonNode written = json(http.send(request, BodyHandlers.ofString()));
            assertThat(written.path("version").asInt()).isEqualTo(number + 1);
            zxids.add(Long.parseLong(written.path("zxid").asText()));
            JsonNode read = get(1 + (number + 1) % 3, KEY + "?consistency=linearizable");
            assertThat(read.path("value").asText()).isEqualTo("value " + number);
            assertThat(read.path("zxid")).isEqualTo(written.path("zxid"));
        };
    }

    private JsonNode get(int server, String path) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(cluster.api(server) + path)).build();
        return json(http.send(request, BodyHandlers.ofString()));
    }

    private static JsonNode json(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return JSON.readTree(response.body());
    }

    @Test
    void zxid_rollover_is_invisible_to_every_kind_of_client() throws Exception {
        int leader = cluster.leader();
        List<ObservingClient> observers = new ArrayList<>();
        for (int server : cluster.serverIds().toArray()) {
            observers.add(opened(new ObservingClient(cluster.server(server), "/held-" + server)));
        }
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger lost = new AtomicInteger();
        List<FencingToken> tokens = new CopyOnWriteArrayList<>();
        List<Long> published = new CopyOnWriteArrayList<>();
        List<RepeatingTask> repeating = List.of(
                opened(new RepeatingTask("curator 1", mutex(1, inside))),
                opened(new RepeatingTask("curator 2", mutex(2, inside))),
                opened(new RepeatingTask("lock 2", lock(2, tokens, lost))),
                opened(new RepeatingTask("lock 3", lock(3, tokens, lost))),
                opened(new RepeatingTask("config", publish(published))));
        EventReader reader = opened(new EventReader(http, URI.create(cluster.api(2) + "/api/v1/namespaces/it/events")));
        reader.open();
        countOnAll("busy");
        awaitEpochs(EPOCHS / 2, repeating, TURNS / 2);
        reader.close();
        awaitEpochs(EPOCHS / 2 + 2, repeating, TURNS / 2 + 2);
        reader.open();
        awaitEpochs(EPOCHS, repeating, TURNS);

        assertEveryWriteDoneOnce();
        for (RepeatingTask one : repeating) {
            one.stop();
        }
        assertThat(lost).hasValue(0);
        assertThat(curatorStates).containsExactly(ConnectionState.CONNECTED, ConnectionState.CONNECTED);
        assertLogIsComplete(repeating.get(0).turns() + repeating.get(1).turns());
        assertThat(tokens).hasSize(repeating.get(2).turns() + repeating.get(3).turns());
        assertThat(published).isSorted().doesNotHaveDuplicates();
        assertEventsInOrder(reader, published);
        assertSeenByAll(observers);
        assertThat(cluster.leader()).isEqualTo(leader);
        assertSameTreeOverHttp();
        System.out.printf(
                "%d full epochs: %d writes counted, %d turns under locks, %d versions published%n",
                epochsSeen(),
                counting.stream().mapToInt(CountingClient::acknowledged).sum(),
                repeating.stream().limit(4).mapToInt(RepeatingTask::turns).sum(),
                published.size());
    }

    private void awaitEpochs(int epochs, List<RepeatingTask> repeating, int turns) {
        Waiting.until(
                epochs + " epochs and " + turns + " iterations of each task",
                () -> repeating.stream()
                        .map(RepeatingTask::describeFailure)
                        .toList()
                        .toString(),
                () -> epochsSeen() >= epochs && repeating.stream().allMatch(one -> one.turns() >= turns));
    }

    /** Checks that the sequence numbers have no gaps and were created in order. */
    private void assertLogIsComplete(int entries) throws Exception {
        try (ZooKeeper client = StockClients.connect(cluster.server(3))) {
            List<String> names =
                    client.getChildren("/curator/log", false).stream().sorted().toList();
            assertThat(names)
                    .containsExactlyElementsOf(IntStream.range(0, entries)
                            .mapToObj("entry-%010d"::formatted)
                            .toList());
            List<Long> created = new ArrayList<>();
            for (String name : names) {
                created.add(client.exists("/curator/log/" + name, false).getCzxid());
            }
            assertThat(created).isSorted().doesNotHaveDuplicates();
        }
    }

    /** Checks that the resumed stream has no duplicate version, includes the last one, and never restarts. */
    private static void assertEventsInOrder(EventReader reader, List<Long> published) throws IOException {
        long last = published.get(published.size() - 1);
        Waiting.until(
                "the last version is delivered",
                () -> reader.events().toString(),
                () -> reader.events().get(reader.events().size() - 1).id().equals(Long.toString(last)));
        List<Long> versions = new ArrayList<>();
        for (EventReader.Event event : reader.events()) {
            assertThat(event.type()).isEqualTo("put");
            long version = JSON.readTree(event.data()).path("version").asLong();
            assertThat(event.id()).isEqualTo(published.get((int) version - 1).toString());
            versions.add(version);
        }
        assertThat(versions).isSorted().doesNotHaveDuplicates();
    }

    /**
     * Checks that each watch fired once per write with its zxid, and that each session kept its connection and its
     * ephemeral znode.
     */
    private void assertSeenByAll(List<ObservingClient> observers) throws Exception {
        for (ObservingClient observer : observers) {
            for (CountingClient client : counting) {
                Waiting.until(
                        "every change of " + client.path() + " is observed",
                        () -> observer.changes(client.path()).size()
                                >= client.zxids().size());
                assertThat(observer.changes(client.path())).isEqualTo(client.zxids());
            }
            assertThat(observer.events().stream().map(WatchedEvent::getZxid)).isSorted();
            assertThat(observer.states()).containsExactly(KeeperState.SyncConnected);
            assertThat(observer.holds()).isTrue();
        }
    }

    private void assertSameTreeOverHttp() throws Exception {
        for (int server : cluster.serverIds().toArray()) {
            try (ZooKeeper client = StockClients.connect(cluster.server(server))) {
                for (CountingClient counted : counting) {
                    Stat stat = client.exists(counted.path(), false);
                    JsonNode shown =
                            get(server, "/api/v1/tree?path=" + counted.path()).path("stat");
                    assertThat(shown.path("mzxid").asText()).isEqualTo(Long.toString(stat.getMzxid()));
                    assertThat(shown.path("czxid").asText()).isEqualTo(Long.toString(stat.getCzxid()));
                    assertThat(stat.getMzxid()).isEqualTo(counted.zxids().get(counted.acknowledged() - 1));
                }
            }
        }
    }

    @Test
    void status_and_inspect_show_rolled_over_zxids_and_a_restart_continues_them() throws Exception {
        countOnAll("restarted");
        Waiting.until("several epochs are exhausted", () -> epochsSeen() >= 4);
        assertEveryWriteDoneOnce();
        for (CountingClient client : counting) {
            client.close();
        }
        SortedMap<String, String> before = StockClients.tree(cluster.server(1));
        long first = epoch(counting.get(0).zxids().get(0));
        assertThat(latchkey("status", "--api", cluster.apis()))
                // the last session may have exhausted its epoch, in which case the next epoch has no transaction yet
                .containsPattern("leader +yes +((\\d+) +\\2:4294967[012]\\d\\d|\\d+ +\\d+:4294967295) ");
        for (int server : cluster.serverIds().toArray()) {
            assertThat(cluster.fourLetterWord(server, "srvr"))
                    .containsPattern("Zxid: 0x[0-9a-f]{1,2}ffffff[0-9a-f]{2}\n");
        }
        for (int server : cluster.serverIds().toArray()) {
            cluster.program(server).terminate();
            cluster.program(server).awaitExit();
            String data = cluster.dataDir(server).toString();
            assertThat(CommandResult.ofProcess(dir, List.of("inspect", "verify", data))
                            .output())
                    .startsWith("OK: ");
            assertThat(latchkey("inspect", "list", data))
                    .containsPattern("snapshot-000000[0-9a-f]{2}ffffff[0-9a-f]{2} +\\d+:4294967[012]\\d\\d ");
            long full = first + server; // a different epoch for each server
            String hex = "0x" + Long.toHexString(full);
            assertThat(latchkey("inspect", "show", full + ":4294967295", data))
                    .contains(full + ":4294967295 (" + hex + "ffffffff)", "in the history");
            assertThat(latchkey("inspect", "show", hex + "ffffff01", data)).contains(full + ":4294967041");
        }
        cluster.startAll();
        for (int server : cluster.serverIds().toArray()) {
            assertThat(StockClients.tree(cluster.server(server))).isEqualTo(before);
        }
        try (CountingClient afterRestart = new CountingClient(cluster.server(1), "/again")) {
            Waiting.until(
                    "more epochs are exhausted",
                    () -> afterRestart.violations().toString(),
                    () -> afterRestart.acknowledged() > 1_000);
            afterRestart.stop();
            assertThat(afterRestart.violations()).isEmpty();
            assertThat(afterRestart.zxids()).isSorted().allMatch(zxid -> counter(zxid) > COUNTER_START);
            long last = counting.get(0).zxids().get(counting.get(0).acknowledged() - 1);
            assertThat(afterRestart.zxids().get(0)).isGreaterThan(last);
        }
    }

    private static String latchkey(String... words) {
        CommandResult result = CommandResult.inProcess(List.of(words));
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}

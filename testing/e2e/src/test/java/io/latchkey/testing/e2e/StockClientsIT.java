package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeperMain;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified ZooKeeper clients work against three servers: the Apache client, Curator and zkCli. */
@ThreeServerTestBase
@Tag("e2e")
class StockClientsIT {
    private static final long BOUND_SECONDS = Waiting.DEADLINE.toSeconds();

    @TempDir
    static Path dir;

    private static Cluster cluster;

    @BeforeAll
    static void start(Cluster shared) {
        cluster = shared;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static CuratorFramework curator(int server) {
        CuratorFramework curator = CuratorFrameworkFactory.newClient(cluster.server(server), new RetryForever(100));
        curator.start();
        return curator;
    }

    @Test
    void zookeeper_client_writes_reads_watches_and_runs_multi() throws Exception {
        BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
        try (ZooKeeper one = StockClients.connect(cluster.server(1));
                ZooKeeper two = StockClients.connect(cluster.server(2))) {
            one.create("/app", bytes("1"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            two.sync("/", (code, path, context) -> {}, null);
            two.addWatch("/app", events::add, AddWatchMode.PERSISTENT_RECURSIVE);
            Stat stat = one.setData("/app", bytes("2"), 0);
            assertThat(stat.getVersion()).isEqualTo(1);
            String child = one.create("/app/worker-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            assertThat(child).isEqualTo("/app/worker-0000000000");
            assertThat(next(events)).isEqualTo("NodeDataChanged /app");
            assertThat(next(events)).isEqualTo("NodeCreated " + child);
            assertThat(two.exists(child, false).getEphemeralOwner()).isEqualTo(one.getSessionId());
            List<OpResult> results =
                    one.multi(List.of(Op.check("/app", 1), Op.setData("/app", bytes("3"), 1), Op.delete(child, -1)));
            assertThat(results).hasSize(3);
            assertThat(next(events)).isEqualTo("NodeDataChanged /app");
            assertThat(next(events)).isEqualTo("NodeDeleted " + child);
            assertThat(two.getData("/app", false, null)).isEqualTo(bytes("3"));
        }
    }

    private static String next(BlockingQueue<WatchedEvent> events) throws InterruptedException {
        WatchedEvent event = events.poll(BOUND_SECONDS, TimeUnit.SECONDS);
        return event == null ? "nothing" : event.getType() + " " + event.getPath();
    }

    @Test
    void closing_a_session_deletes_its_ephemerals_and_triggers_watches() throws Exception {
        BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
        try (ZooKeeper two = StockClients.connect(cluster.server(3))) {
            ZooKeeper one = StockClients.connect(cluster.server(1));
            one.create("/mortal", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            StockClients.sync(two);
            assertThat(two.exists("/mortal", events::add)).isNotNull();
            one.close();
            assertThat(next(events)).isEqualTo("NodeDeleted /mortal");
        }
    }

    @Test
    void a_failed_multi_changes_nothing() throws Exception {
        try (ZooKeeper one = StockClients.connect(cluster.server(1))) {
            Throwable failure = null;
            try {
                one.multi(List.of(
                        Op.create("/half", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT), Op.delete("/none", -1)));
            } catch (KeeperException e) {
                failure = e;
            }
            assertThat(failure).isInstanceOf(KeeperException.NoNodeException.class);
            assertThat(one.exists("/half", false)).isNull();
        }
    }

    @Test
    void curator_mutex_provides_mutual_exclusion() throws Exception {
        try (CuratorFramework one = curator(1);
                CuratorFramework two = curator(2)) {
            InterProcessMutex first = new InterProcessMutex(one, "/curator/mutex");
            InterProcessMutex second = new InterProcessMutex(two, "/curator/mutex");
            first.acquire();
            assertThat(second.acquire(300, TimeUnit.MILLISECONDS)).isFalse();
            first.release();
            assertThat(second.acquire(BOUND_SECONDS, TimeUnit.SECONDS)).isTrue();
            second.release();
        }
    }

    @Test
    void curator_leader_latch_fails_over_when_the_leader_closes() throws Exception {
        try (CuratorFramework one = curator(1);
                CuratorFramework two = curator(3);
                LeaderLatch second = new LeaderLatch(two, "/curator/latch", "second")) {
            LeaderLatch first = new LeaderLatch(one, "/curator/latch", "first");
            first.start();
            assertThat(first.await(BOUND_SECONDS, TimeUnit.SECONDS)).isTrue();
            second.start();
            assertThat(second.await(300, TimeUnit.MILLISECONDS)).isFalse();
            first.close();
            assertThat(second.await(BOUND_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void curator_cache_receives_creates_updates_and_deletes() throws Exception {
        Map<String, String> seen = new ConcurrentHashMap<>();
        try (CuratorFramework one = curator(1);
                CuratorFramework two = curator(2);
                CuratorCache cache = CuratorCache.build(two, "/curator/cached")) {
            cache.listenable()
                    .addListener(CuratorCacheListener.builder()
                            .forCreatesAndChanges((before, now) ->
                                    seen.put(now.getPath(), new String(now.getData(), StandardCharsets.UTF_8)))
                            .forDeletes(gone -> seen.remove(gone.getPath()))
                            .build());
            cache.start();
            one.create().creatingParentsIfNeeded().forPath("/curator/cached/a", bytes("1"));
            one.create().forPath("/curator/cached/b", bytes("1"));
            one.setData().forPath("/curator/cached/a", bytes("2"));
            one.delete().forPath("/curator/cached/b");
            Waiting.until(
                    "the cache has the new value",
                    () -> String.valueOf(seen),
                    () -> "2".equals(seen.get("/curator/cached/a")) && !seen.containsKey("/curator/cached/b"));
        }
    }

    /** Passes one command as an argument, and types the others interactively. */
    @Test
    void zkcli_runs_commands_from_arguments_and_interactively() throws Exception {
        try (Program cli = zkCli("create", "/from-zkcli", "hello")) {
            cli.awaitExit();
            assertThat(cli.output()).contains("Created /from-zkcli");
        }
        try (Program cli = zkCli()) {
            assertThat(execute(cli, "get -s /from-zkcli")).contains("hello", "dataVersion = 0");
            assertThat(execute(cli, "ls /")).contains("from-zkcli", "zookeeper");
            assertThat(execute(cli, "setAcl /from-zkcli world:anyone:cdrwa")).doesNotContain("Exception");
            assertThat(execute(cli, "deleteall /from-zkcli")).doesNotContain("Exception");
            assertThat(execute(cli, "stat /from-zkcli")).contains("Node does not exist");
            cli.sendLine("quit");
            cli.awaitExit();
        }
    }

    private static Program zkCli(String... command) {
        List<String> arguments = new ArrayList<>(List.of("-server", cluster.servers()));
        arguments.addAll(List.of(command));
        return Program.java(dir.resolve("zkcli-" + System.nanoTime()), ZooKeeperMain.class.getName(), arguments);
    }

    /** Returns zkCli's output for a line, using an unknown command as the end marker. */
    private static String execute(Program cli, String line) throws IOException {
        int before = cli.output().length();
        String end = "end-of-" + before;
        cli.sendLine(line);
        cli.sendLine(end);
        cli.awaitOutput("Command not found: Command not found " + end);
        return cli.output().substring(before);
    }
}

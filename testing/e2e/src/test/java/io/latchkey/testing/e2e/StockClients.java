package io.latchkey.testing.e2e;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** What the tests do with Apache's own client. */
public final class StockClients {
    private static final int SESSION_MILLIS = 120_000;
    private static final long CONNECT_SECONDS = Waiting.DEADLINE.toSeconds();

    /** Of user super with password secret. */
    static final String SUPER_DIGEST = "super:lK75jTNcA+U9vtVEw5vB51mj/w4=";

    private StockClients() {}

    /** A client that is connected. */
    public static ZooKeeper connect(String servers) throws IOException, InterruptedException {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(servers, SESSION_MILLIS, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        if (!connected.await(CONNECT_SECONDS, TimeUnit.SECONDS)) {
            client.close();
            throw new AssertionError("the stock client finds no server at " + servers);
        }
        return client;
    }

    /** An admin client that is connected, as the super user. */
    static ZooKeeperAdmin admin(String servers) throws IOException, InterruptedException {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeperAdmin admin = new ZooKeeperAdmin(servers, SESSION_MILLIS, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        admin.addAuthInfo("digest", "super:secret".getBytes(StandardCharsets.UTF_8));
        if (!connected.await(CONNECT_SECONDS, TimeUnit.SECONDS)) {
            admin.close();
            throw new AssertionError("the stock client finds no server at " + servers);
        }
        return admin;
    }

    /** The children of a znode; none if it is not there. */
    static List<String> children(String server, String path) throws Exception {
        try (ZooKeeper client = connect(server)) {
            sync(client);
            return client.getChildren(path, false);
        } catch (KeeperException.NoNodeException e) {
            return List.of();
        }
    }

    /** Removes a znode, whatever its version. */
    static void remove(String server, String path) throws Exception {
        try (ZooKeeper client = connect(server)) {
            client.delete(path, -1);
        }
    }

    /** What the client reads from now on is as new as anything that was acknowledged to anybody before. */
    static void sync(ZooKeeper client) throws Exception {
        CompletableFuture<Code> answer = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> answer.complete(Code.get(code)), null);
        Code code = Waiting.get(answer);
        if (code != Code.OK) {
            throw KeeperException.create(code, "/");
        }
    }

    /** The whole tree as one server shows it: for every path its data and every field of its Stat. */
    static SortedMap<String, String> tree(String server) throws Exception {
        SortedMap<String, String> tree = new TreeMap<>();
        try (ZooKeeper client = connect(server)) {
            sync(client);
            for (List<String> level = List.of("/"); !level.isEmpty(); ) {
                level = read(client, level, tree);
            }
        }
        return tree;
    }

    /** Asks for all of them at once, since there may be thousands, and gives those below them. */
    private static List<String> read(ZooKeeper client, List<String> paths, SortedMap<String, String> tree)
            throws Exception {
        List<CompletableFuture<Stat>> stats = new ArrayList<>();
        for (String path : paths) {
            CompletableFuture<Stat> answer = new CompletableFuture<>();
            stats.add(answer);
            client.getData(
                    path,
                    false,
                    (code, p, context, data, stat) -> {
                        if (code == Code.OK.intValue()) {
                            tree.put(path, describe(data, stat)); // by the client's one thread
                            answer.complete(stat);
                        } else {
                            answer.completeExceptionally(KeeperException.create(Code.get(code), path));
                        }
                    },
                    null);
        }
        List<String> below = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            if (Waiting.get(stats.get(i)).getNumChildren() > 0) {
                String prefix = path.equals("/") ? "/" : path + "/";
                client.getChildren(path, false).forEach(name -> below.add(prefix + name));
            }
        }
        return below;
    }

    private static String describe(byte @Nullable [] data, Stat stat) {
        return (data == null ? "null" : Base64.getEncoder().encodeToString(data))
                + " czxid=" + stat.getCzxid() + " mzxid=" + stat.getMzxid() + " pzxid=" + stat.getPzxid()
                + " ctime=" + stat.getCtime() + " mtime=" + stat.getMtime() + " version=" + stat.getVersion()
                + " cversion=" + stat.getCversion() + " aversion=" + stat.getAversion()
                + " owner=" + stat.getEphemeralOwner() + " length=" + stat.getDataLength()
                + " children=" + stat.getNumChildren();
    }
}

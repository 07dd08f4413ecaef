import java.io.File;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/**
 * Generates the samples with a server loaded from the given jars and a current client. See the README in this
 * directory.
 */
public class MakeSamples {
    private static boolean containers;

    public static void main(String[] args) throws Exception {
        File dir = new File(args[0]);
        List<URL> jars = new ArrayList<>();
        for (String jar : args[1].split(File.pathSeparator)) {
            jars.add(new File(jar).toURI().toURL());
        }
        ClassLoader old = new URLClassLoader(jars.toArray(new URL[0]), ClassLoader.getPlatformClassLoader());
        Class<?> serverClass = old.loadClass("org.apache.zookeeper.server.ZooKeeperServer");
        Class<?> portClass = old.loadClass("org.apache.zookeeper.server.NIOServerCnxnFactory");
        Object server = serverClass.getConstructor(File.class, File.class, int.class).newInstance(dir, dir, 2000);
        Object listening = portClass.getConstructor().newInstance();
        portClass
                .getMethod("configure", InetSocketAddress.class, int.class)
                .invoke(listening, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        portClass.getMethod("startup", serverClass).invoke(listening, server);
        int port = (int) portClass.getMethod("getLocalPort").invoke(listening);
        containers = !args[0].startsWith("3.4");
        ZooKeeper a = client(port);
        ZooKeeper b = client(port);
        fill(a, b, "/before");
        a.setData("/", new byte[] {7}, -1);
        serverClass.getMethod("takeSnapshot").invoke(server);
        fill(a, b, "/after");
        ZooKeeper closed = client(port);
        closed.create("/after/gone", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        closed.close();
        b.delete("/before/old", -1);
        try (PrintWriter out = new PrintWriter(new File(dir, "expected.txt"), "UTF-8")) {
            dump(a, out);
        }
        Runtime.getRuntime().halt(0); // simulates a crash, so both sessions stay open
    }

    private static ZooKeeper client(int port) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 30000, event -> connected.countDown());
        connected.await();
        return client;
    }

    private static void fill(ZooKeeper a, ZooKeeper b, String top) throws Exception {
        List<ACL> some = Arrays.asList(new ACL(31, Ids.ANYONE_ID_UNSAFE), new ACL(1, new Id("digest", "ann:hash")));
        a.create(top, top.getBytes("UTF-8"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        a.create(top + "/null", null, some, CreateMode.PERSISTENT);
        a.create(top + "/old", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        a.create(top + "/\u914d\u7f6e", new byte[300], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int i = 0; i < 3; i++) {
            b.create(top + "/q-", new byte[i], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            b.create(top + "/e-", new byte[i], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        }
        b.delete(top + "/q-0000000003", -1);
        a.setData(top + "/old", new byte[] {1, 2}, 0);
        a.setACL(top + "/old", some, -1);
        b.multi(Arrays.asList(
                Op.create(top + "/multi", new byte[1], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.setData(top + "/multi", new byte[2], 0),
                Op.check(top, 0)));
        try {
            b.multi(Arrays.asList(Op.delete(top + "/multi", -1), Op.check(top + "/nothing", 0)));
        } catch (org.apache.zookeeper.KeeperException e) {
            // the failed multi is also logged
        }
        if (containers) {
            a.create(top + "/container", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        }
    }

    private static void dump(ZooKeeper client, PrintWriter out) throws Exception {
        Deque<String> pending = new ArrayDeque<>(Collections.singleton("/"));
        while (!pending.isEmpty()) {
            String path = pending.pop();
            Stat s = new Stat();
            byte[] data = client.getData(path, false, s);
            out.println(path + " " + s.getCzxid() + " " + s.getMzxid() + " " + s.getPzxid() + " " + s.getCtime() + " "
                    + s.getMtime() + " " + s.getVersion() + " " + s.getCversion() + " " + s.getAversion() + " "
                    + s.getEphemeralOwner() + " " + s.getNumChildren() + " " + Arrays.toString(data) + " "
                    + client.getACL(path, new Stat()).toString().replaceAll("\\s+", ""));
            List<String> names = client.getChildren(path, false);
            Collections.sort(names, Collections.<String>reverseOrder());
            for (String name : names) {
                pending.push((path.equals("/") ? "" : path) + "/" + name);
            }
        }
    }
}

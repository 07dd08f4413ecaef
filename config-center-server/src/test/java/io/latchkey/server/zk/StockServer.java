package io.latchkey.server.zk;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.command.FourLetterCommands;

/** An in-process Apache ZooKeeper server, the reference for conformance tests. */
final class StockServer implements AutoCloseable {
    /** The name and password. The build passes their digest to ZooKeeper as a system property. */
    static final String SUPER_USER = "super:secret";

    private static final int TICK_MS = 2_000;

    static {
        System.setProperty("zookeeper.forceSync", "no"); // no data outlives a test
        System.setProperty("zookeeper.admin.enableServer", "false");
        System.setProperty("zookeeper.extendedTypesEnabled", "true"); // as in Latchkey
        System.setProperty("zookeeper.4lw.commands.whitelist", "*");
        FourLetterCommands.resetWhiteList();
    }

    private final ServerCnxnFactory connections;

    StockServer(Path dir) throws IOException, InterruptedException {
        ZooKeeperServer server = new ZooKeeperServer(dir.toFile(), dir.toFile(), TICK_MS);
        server.setMaxSessionTimeout(TestNode.LONG_SESSION_MS);
        connections = new NIOServerCnxnFactory();
        connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 500);
        connections.startup(server);
    }

    int port() {
        return connections.getLocalPort();
    }

    @Override
    public void close() {
        connections.shutdown();
    }
}

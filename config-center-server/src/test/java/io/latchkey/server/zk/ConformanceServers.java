package io.latchkey.server.zk;

import io.latchkey.protocol.OpCode;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.zookeeper.metrics.impl.DefaultMetricsProvider;
import org.apache.zookeeper.metrics.impl.NullMetricsProvider;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.server.ServerMetrics;

/** An Apache ZooKeeper server and a Latchkey server, each with a super user session for cleanup. */
final class ConformanceServers implements AutoCloseable {
    private final StockServer stock;
    private final TestNode node;
    private final RawClient stockSweeper;
    private final RawClient nodeSweeper;

    ConformanceServers(Path dir) throws IOException, InterruptedException {
        ServerMetrics.metricsProviderInitialized(new DefaultMetricsProvider()); // for mntr
        stock = new StockServer(dir);
        node = TestNode.start(TestNode.conformanceConfig());
        stockSweeper = superUser(stock.port());
        nodeSweeper = superUser(node.port());
    }

    private static RawClient superUser(int port) throws IOException {
        RawClient client = new RawClient(port);
        client.connect(0, new byte[16], TestNode.LONG_SESSION_MS);
        Command auth = Requests.auth("digest", StockServer.SUPER_USER);
        client.sendFrame(RawClient.request(auth.xid(0), auth.type(), auth.body()));
        if (client.read().err() != 0) {
            throw new IllegalStateException("no super user at " + port);
        }
        return client;
    }

    int stockPort() {
        return stock.port();
    }

    int ourPort() {
        return node.port();
    }

    /** Restores the initial state of both servers, except for counters. */
    void sweep() throws IOException {
        for (RawClient client : new RawClient[] {stockSweeper, nodeSweeper}) {
            sweep(client, "/zookeeper/quota");
            sweep(client, "");
        }
    }

    private static void sweep(RawClient client, String parent) throws IOException {
        Command list = Requests.children(parent.isEmpty() ? "/" : parent);
        GetChildrenResponse children =
                client.call(OpCode.GET_CHILDREN, list.body()).as(new GetChildrenResponse());
        for (String name : children.getChildren()) {
            String path = parent + "/" + name;
            if (!path.equals("/zookeeper")) {
                sweep(client, path);
                client.call(OpCode.DELETE, Requests.delete(path).body());
            }
        }
    }

    @Override
    public void close() throws IOException {
        stockSweeper.close();
        nodeSweeper.close();
        node.close();
        stock.close();
        ServerMetrics.metricsProviderInitialized(NullMetricsProvider.INSTANCE);
    }
}

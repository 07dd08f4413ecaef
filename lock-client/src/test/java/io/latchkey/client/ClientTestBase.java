package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.ShiftedClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class that gives each test a dedicated server and clients. */
abstract class ClientTestBase {
    @TempDir
    Path dir;

    ClientTestBed bench;

    /** Overridden to run the same tests against other servers. */
    ClientTestBed bench(Path directory) {
        return new ClientTestBed(directory);
    }

    @BeforeEach
    void startBench() {
        bench = bench(dir);
    }

    @AfterEach
    void stopBench() {
        bench.close();
    }

    /** Advances the client's clock by {@code timeouts} session timeouts, waiting for a renewal after each step. */
    static void advanceSessionTimeouts(int timeouts, LockClient client, ShiftedClock clock) throws Exception {
        ServerSession session = client.core.session().serverSession();
        Duration pingInterval =
                ClientTestBed.LONG_SESSION_TIMEOUT.dividedBy(3).plusMillis(1); // just enough to trigger a ping
        for (int i = 0; i < 3 * timeouts; i++) {
            clock.jump(pingInterval);
            until("the session is renewed", () -> session.remainingNanos() > 2 * pingInterval.toNanos());
        }
    }

    /**
     * Syncs the client so that it sees writes acknowledged to other clients. Each client reads on its own connection,
     * which may lag. Retries if the connection has just been lost.
     */
    static LockClient catchUp(LockClient client) throws Exception {
        ResultCode code = sync(client);
        while (code == ResultCode.CONNECTION_LOST) {
            until("the client is connected", () -> client.core.session().state() == ConnectionState.CONNECTED);
            code = sync(client);
        }
        assertThat(code).isEqualTo(ResultCode.OK);
        return client;
    }

    private static ResultCode sync(LockClient client) throws Exception {
        CompletableFuture<ResultCode> done = new CompletableFuture<>();
        client.core.onLoop(() ->
                client.core.session().submit(ZkRequest.sync("/"), null, outcome -> done.complete(outcome.code())));
        return get(done);
    }

    /** Syncs a ZooKeeper client. */
    static ZooKeeper catchUp(ZooKeeper client) throws Exception {
        CompletableFuture<Integer> done = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> done.complete(code), null);
        assertThat(get(done)).isZero();
        return client;
    }

    /** Syncs a Curator client. */
    static CuratorFramework catchUp(CuratorFramework client) throws Exception {
        catchUp(client.getZookeeperClient().getZooKeeper());
        return client;
    }
}

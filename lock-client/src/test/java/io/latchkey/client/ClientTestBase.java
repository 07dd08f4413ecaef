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

/** Tests that each have a server, and clients of it, to themselves. */
abstract class ClientTestBase {
    @TempDir
    Path dir;

    ClientTestBed bench;

    /** Other servers are tried by the same tests. */
    ClientTestBed bench(Path home) {
        return new ClientTestBed(home);
    }

    @BeforeEach
    void startBench() {
        bench = bench(dir);
    }

    @AfterEach
    void stopBench() {
        bench.close();
    }

    /** Lets so many timeouts pass for the client that has that clock, as fast as it renews its session. */
    static void pass(int timeouts, LockClient client, ShiftedClock clock) throws Exception {
        ServerSession session = client.core.session().serverSession();
        Duration part = ClientTestBed.STEADY.dividedBy(3).plusMillis(1); // then it says that it lives
        for (int i = 0; i < 3 * timeouts; i++) {
            clock.jump(part);
            until("it has been renewed", () -> session.remainingNanos() > 2 * part.toNanos());
        }
    }

    /**
     * Until it sees what others have been told: each reads on a connection of its own, which may be a moment behind.
     * Who has just lost its connection is answered so, and asks again.
     */
    static LockClient catchUp(LockClient client) throws Exception {
        ResultCode answer = sync(client);
        while (answer == ResultCode.CONNECTION_LOST) {
            until("there is a connection", () -> client.core.session().state() == ConnectionState.CONNECTED);
            answer = sync(client);
        }
        assertThat(answer).isEqualTo(ResultCode.OK);
        return client;
    }

    private static ResultCode sync(LockClient client) throws Exception {
        CompletableFuture<ResultCode> done = new CompletableFuture<>();
        client.core.onLoop(() ->
                client.core.session().submit(ZkRequest.sync("/"), null, outcome -> done.complete(outcome.code())));
        return get(done);
    }

    /** As for ours. */
    static ZooKeeper catchUp(ZooKeeper client) throws Exception {
        CompletableFuture<Integer> done = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> done.complete(code), null);
        assertThat(get(done)).isZero();
        return client;
    }

    /** As for ours. */
    static CuratorFramework catchUp(CuratorFramework client) throws Exception {
        catchUp(client.getZookeeperClient().getZooKeeper());
        return client;
    }
}

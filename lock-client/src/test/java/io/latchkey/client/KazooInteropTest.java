package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** By default kazoo ignores other clients' entries, so a client that shares a queue with it logs one warning. */
class KazooInteropTest extends ClientTestBase {
    private LogCapture log;
    private ZooKeeper kazoo;

    /** Returns whether the server also notifies a lock holder, which no longer lists the queue. */
    boolean holdersAreNotified() {
        return false;
    }

    @BeforeEach
    void listen() throws Exception {
        log = new LogCapture(Class.forName("io.latchkey.client.internal.lock.LockQueues$KazooWarnings"));
        kazoo = bench.zooKeeper();
    }

    @AfterEach
    void stopListening() {
        log.close();
    }

    /** Creates an entry with the name, mode and data that kazoo uses. */
    private String createKazooEntry(String queue, String marker) throws Exception {
        String id = UUID.randomUUID().toString().replace("-", "");
        return kazoo.create(
                queue + "/" + id + marker,
                "worker-1".getBytes(StandardCharsets.UTF_8),
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    @Test
    void waiter_behind_a_kazoo_entry_warns_once_per_queue() throws Exception {
        LockClient client = bench.direct();
        client.lock("alone").acquire().close();
        client.lock("shared").acquire().close(); // creates the parent znodes
        assertThat(log.messages()).isEmpty();
        for (int i = 0; i < 2; i++) {
            String held = createKazooEntry("/locks/shared", "__lock__");
            CompletableFuture<LockLease> waiting = client.lock("shared")
                    .acquireAsync(AcquireOptions.waitForever())
                    .toCompletableFuture();
            until("the queue has two entries", () -> bench.queued("shared") == 2);
            kazoo.delete(held, -1);
            get(waiting).close();
        }
        assertThat(log.messages())
                .singleElement()
                .satisfies(message -> assertThat(message)
                        .contains("/locks/shared", "extra_lock_patterns=[\"-lock-\", \"__WRIT__\", \"__READ__\"]"));
    }

    @Test
    void holder_and_leader_warn_about_a_kazoo_entry_if_the_server_notifies_them() throws Exception {
        LockClient client = bench.direct();
        LockLease held = client.lock("held").acquire();
        Leadership leadership = get(client.election("scheduler").campaign());
        createKazooEntry("/locks/held", "__rlock__");
        createKazooEntry("/elections/scheduler", "__lock__");
        if (holdersAreNotified()) {
            until("both warnings are logged", () -> log.messages().size() == 2);
            assertThat(log.messages().get(1)).contains("/elections/scheduler");
        }
        assertThat(held.isValid()).isTrue();
        get(leadership.resign());
    }
}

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

/** Who shares a queue with kazoo, which does not wait for others by itself, is told so once. */
class KazooInteropTest extends ClientTestBase {
    private LogCapture log;
    private ZooKeeper kazoo;

    /** Whether the servers also tell a client that holds the lock, and looks at nothing more. */
    boolean holdersAreTold() {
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

    /** Makes an entry with the name, the kind and the data that kazoo gives it. */
    private String enter(String queue, String mark) throws Exception {
        String id = UUID.randomUUID().toString().replace("-", "");
        return kazoo.create(
                queue + "/" + id + mark,
                "worker-1".getBytes(StandardCharsets.UTF_8),
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    @Test
    void who_waits_behind_kazoo_is_told_once_for_each_queue() throws Exception {
        LockClient client = bench.direct();
        client.lock("alone").acquire().close();
        client.lock("shared").acquire().close(); // makes the nodes above
        assertThat(log.messages()).isEmpty();
        for (int i = 0; i < 2; i++) {
            String held = enter("/locks/shared", "__lock__");
            CompletableFuture<LockLease> waiting = client.lock("shared")
                    .acquireAsync(AcquireOptions.waitForever())
                    .toCompletableFuture();
            until("two in the queue", () -> bench.queued("shared") == 2);
            kazoo.delete(held, -1);
            get(waiting).close();
        }
        assertThat(log.messages())
                .singleElement()
                .satisfies(message -> assertThat(message)
                        .contains("/locks/shared", "extra_lock_patterns=[\"-lock-\", \"__WRIT__\", \"__READ__\"]"));
    }

    @Test
    void who_holds_the_lock_or_leads_is_told_when_kazoo_comes() throws Exception {
        LockClient client = bench.direct();
        LockLease held = client.lock("held").acquire();
        Leadership leads = get(client.election("scheduler").campaign());
        enter("/locks/held", "__rlock__");
        enter("/elections/scheduler", "__lock__");
        if (holdersAreTold()) {
            until("both are told", () -> log.messages().size() == 2);
            assertThat(log.messages().get(1)).contains("/elections/scheduler");
        }
        assertThat(held.isValid()).isTrue();
        get(leads.resign());
    }
}

package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that may not make anything below {@code /locks}, and where the nodes between do not exist yet. */
class MissingPermissionTest extends ClientTestBase {
    @BeforeEach
    void forbid() throws Exception {
        ZooKeeper owner = bench.zooKeeper();
        ACL read = new ACL(ZooDefs.Perms.READ, ZooDefs.Ids.ANYONE_ID_UNSAFE);
        owner.create("/locks", null, Collections.singletonList(read), CreateMode.PERSISTENT);
    }

    @Test
    void everything_says_that_a_permission_is_missing() {
        LockClient client = bench.direct();
        isToldWhy(() -> client.lock("orders/42").acquire());
        isToldWhy(() -> client.all("orders/42", "orders/43").acquire());
        isToldWhy(() -> client.semaphore("pool", 2).acquire());
        isToldWhy(() -> client.semaphore("pool", 2).setMax(3));
        isToldWhy(() -> client.counter("hits").increment());
        isToldWhy(() -> client.latch("ready").trySetCount(2));
        isToldWhy(() -> client.barrier("gate").set());
    }

    /** It went on trying, as fast as the server answered. */
    @Test
    void a_member_that_may_not_join_is_told() {
        isToldWhy(() -> get(bench.direct().group("crew").joinAsync(new byte[0])));
    }

    private static void isToldWhy(ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageEndingWith(": the server returned NO_AUTH (permission denied)");
    }
}

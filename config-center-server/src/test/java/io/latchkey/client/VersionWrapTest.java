package io.latchkey.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.AgedState;
import io.latchkey.server.zk.LockTestServer;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditional writes stay conditional when a znode version wraps, and when an earlier release left it negative. */
class VersionWrapTest {
    private static final String PATH = "/locks/_counters/hits";

    private static ClientTestBed bed(int version) {
        return new ClientTestBed(
                new LockTestServer(new AgedState().withZnodes(Integer.toUnsignedLong(version), PATH)), false);
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE, -2})
    void versions_continue_at_zero(int version) throws Exception {
        try (ClientTestBed bed = bed(version)) {
            ZooKeeper client = bed.zooKeeper();
            assertThat(client.setData(PATH, null, version).getVersion()).isZero();
            assertThat(client.setACL(PATH, ZooDefs.Ids.OPEN_ACL_UNSAFE, version).getAversion())
                    .isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE, Integer.MIN_VALUE, -1})
    void delayed_counter_write_does_not_overwrite_a_later_one(int version) throws Exception {
        try (ClientTestBed bed = bed(version)) {
            DCounter delayed = bed.behindProxy().counter("hits");
            assertThat(delayed.get()).isZero();
            bed.proxy.refuse();
            bed.proxy.dropNextRequest(FaultProxy.MULTI);
            CompletableFuture<Long> sum = delayed.addAsync(1).toCompletableFuture();
            Waiting.until("the request is lost", bed.proxy::dropped);
            assertThat(bed.direct().counter("hits").add(10)).isEqualTo(10);
            bed.proxy.heal();

            assertThat(Waiting.get(sum)).isEqualTo(11);
        }
    }
}

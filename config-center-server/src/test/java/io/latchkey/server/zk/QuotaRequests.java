package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.SetDataRequest;

/** Random writes under a quota. Both servers must report the same usage after each write. */
final class QuotaRequests {
    private static final int STEPS = 400;

    private final List<RawClient> both;
    private final Random random = new Random(1);

    private QuotaRequests(List<RawClient> both) {
        this.both = both;
    }

    /** Sends the request to both servers and asserts that they return the same error code. */
    private void callBoth(OpCode op, Record request) throws IOException {
        List<Integer> errors = new ArrayList<>();
        for (RawClient client : both) {
            errors.add(client.call(op, request).err());
        }
        assertThat(errors.get(1)).as("%s %s", op, request).isEqualTo(errors.get(0));
    }

    private void create(String path, String data) throws IOException {
        byte[] bytes = data.getBytes(StandardCharsets.UTF_8);
        callBoth(OpCode.CREATE, new CreateRequest(path, bytes, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0));
    }

    private void limit(String path) throws IOException {
        create("/zookeeper/quota" + path, "");
        create("/zookeeper/quota" + path + "/zookeeper_limits", "count=1,bytes=1");
        create("/zookeeper/quota" + path + "/zookeeper_stats", "count=0,bytes=0");
    }

    private String path() {
        return List.of("/q", "/q/a", "/q/b", "/q/a/c", "/qq", "/q/a/c/d").get(random.nextInt(6));
    }

    private void change() throws IOException {
        switch (random.nextInt(4)) {
            case 0 -> callBoth(OpCode.DELETE, new DeleteRequest(path(), -1));
            case 1 -> callBoth(OpCode.SET_DATA, new SetDataRequest(path(), new byte[random.nextInt(9)], -1));
            default -> create(path(), "x".repeat(random.nextInt(9)));
        }
    }

    private List<String> used(String path) throws IOException {
        List<String> used = new ArrayList<>();
        for (RawClient client : both) {
            String stats = "/zookeeper/quota" + path + "/zookeeper_stats";
            GetDataResponse response = client.call(OpCode.GET_DATA, new GetDataRequest(stats, false))
                    .as(new GetDataResponse());
            used.add(new String(response.getData(), StandardCharsets.UTF_8) + " in "
                    + response.getStat().getDataLength());
        }
        return used;
    }

    private void changeAndCompare() throws IOException {
        create("/q", "12345");
        create("/q/a", "123");
        limit("/q");
        for (int step = 0; step < STEPS; step++) {
            change();
            if (step == STEPS / 2) {
                limit("/q/a"); // from here on, this subtree counts toward its own quota
            }
            List<String> used = used("/q");
            assertThat(used.get(1))
                    .as("quota usage in Latchkey (actual) and ZooKeeper (expected) in step %d", step)
                    .isEqualTo(used.get(0));
        }
        List<String> used = used("/q/a");
        assertThat(used.get(1)).isEqualTo(used.get(0));
    }

    static void compare(ConformanceServers servers) throws IOException {
        try (RawClient theirs = RawClient.opened(servers.stockPort());
                RawClient ours = RawClient.opened(servers.ourPort())) {
            new QuotaRequests(List.of(theirs, ours)).changeAndCompare();
        }
    }
}

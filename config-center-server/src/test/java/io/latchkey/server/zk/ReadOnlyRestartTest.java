package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import io.latchkey.server.ThreeServerTestBase;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server that restarts without a quorum has applied only its snapshot. */
@Tag("e2e")
class ReadOnlyRestartTest extends ThreeServerTestBase {
    @Override
    protected Map<Setting<?>, String> settings(int id, Path dir) {
        return Map.of(Settings.CLIENT_READ_ONLY_MODE, "true");
    }

    @Test
    void read_only_mode_applies_the_access_changes_after_the_snapshot() throws Exception {
        stop(3); // Server 1 is now part of every quorum, so its journal has every acknowledged write.
        until("the other servers accept writes", () -> status(1, "PUT", KEYS + "first", ADMIN_KEY_HEADER) == 200);
        role("anonymous", "read orders/");
        setPassword("previous horse");
        long zxid = tree(1).zxid();
        engine(1).requestSnapshot();
        until("the snapshot is written", () -> engine(1).status().lastSnapshotZxid() >= zxid);
        role("anonymous");
        setPassword("current horse");

        stop(1);
        stop(2);
        start(1);

        assertThat(List.of(read(), read("ben:previous horse"), read("ben:current horse")))
                .containsExactly(Code.NOAUTH, Code.NOAUTH, Code.OK);
    }

    private void setPassword(String password) {
        JsonObject ben = user("viewer").put("password", password);
        assertThat(put(1, ACCESS + "users/ben", ben, ADMIN_KEY_HEADER).statusCode())
                .isEqualTo(200);
    }

    private Code read(String... credentials) throws IOException {
        try (RawClient client = new RawClient(clientPort(1))) {
            client.connect(new ConnectRequest(0, 0, TestNode.LONG_SESSION_MS, 0, new byte[16], true));
            for (String one : credentials) {
                client.call(OpCode.AUTH, new AuthPacket(0, "digest", one.getBytes(StandardCharsets.UTF_8)));
            }
            return Code.get(client.call(OpCode.GET_DATA, new GetDataRequest("/config/orders/first", false))
                    .err());
        }
    }
}

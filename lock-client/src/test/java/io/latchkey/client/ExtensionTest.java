package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Apache ZooKeeper ignores the request for the protocol extension, and the client falls back to standard requests. */
class ExtensionTest extends ClientTestBase {
    private static final int CONNECT_BYTES = 45;
    private static final int REPLY_BYTES = 37;
    private static final int PING_XID = -2;
    private static final int PING = 11;

    /** Sends a connect request with extra integers, checks that a ping works, and returns the response's length. */
    private int connectResponseLength(int... extraInts) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), bench.server.port())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            out.writeInt(CONNECT_BYTES + Integer.BYTES * extraInts.length);
            out.writeInt(0);
            out.writeLong(0);
            out.writeInt(4_000);
            out.writeLong(0);
            out.writeInt(16);
            out.write(new byte[16]);
            out.writeBoolean(false);
            for (int value : extraInts) {
                out.writeInt(value);
            }
            int length = in.readInt();
            byte[] response = in.readNBytes(length);
            assertThat(response).hasSize(length);
            out.writeInt(2 * Integer.BYTES);
            out.writeInt(PING_XID);
            out.writeInt(PING);
            in.readInt();
            assertThat(in.readInt()).isEqualTo(PING_XID);
            return length;
        }
    }

    @Test
    void zookeeper_ignores_the_extension_in_the_connect_request() throws IOException {
        assertThat(connectResponseLength()).isEqualTo(REPLY_BYTES);
        assertThat(connectResponseLength(0x4c4b4559, 1)).isEqualTo(REPLY_BYTES);
    }

    @Test
    void client_falls_back_to_the_standard_lock_recipe_on_zookeeper() throws Exception {
        LockClient client = bench.direct();
        assertThat(client.core.session().maySupportExtension()).isFalse();
        LockLease lease = client.lock("door").acquire();
        get(lease.verify());
        assertThat(client.core.session().subscribedEntryCount()).isZero();
        assertThat(client.core.session().watchCount())
                .as("the holder watches its own entry")
                .isEqualTo(1);
        assertThat(client.lock("door").tryAcquire()).isEmpty();
    }
}

package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.NetworkLoop;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerConnectionTest {
    @Test
    void request_with_a_malformed_response_fails_instead_of_waiting_indefinitely() {
        ScriptedNetwork network = new ScriptedNetwork();
        ZkSession session = new ZkSession(
                new SessionConfig(
                        ConnectString.parse("a:1"),
                        ScriptedNetwork.TIMEOUT_MS,
                        1_000,
                        RequestedFeatures.EXTENDED,
                        10,
                        null,
                        null),
                NetworkLoop.over(network),
                () -> network.nowMillis() * 1_000_000);
        session.start();
        ScriptedNetwork.Link link = network.awaitNewLink();
        link.acceptHandshake();
        network.advance(1);
        List<ResultCode> results = new ArrayList<>();
        session.submit(ZkRequest.writeNode("/a", null, -1), null, result -> results.add(result.code()));
        link.awaitRequest();

        link.respondWithoutBody();
        network.advance(1);

        assertThat(results).containsExactly(ResultCode.CONNECTION_LOST);
    }

    @Test
    void reassembly_of_a_large_frame_copies_it_only_a_few_times() {
        int length = 4 << 20;
        List<Integer> frames = new ArrayList<>();
        ServerConnection.FrameSplitter splitter = new ServerConnection.FrameSplitter(in -> frames.add(in.remaining()));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        byte[] tlsRecord = new byte[16 << 10];
        long before = threads.getCurrentThreadAllocatedBytes();

        splitter.accept(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
        for (int at = 0; at < length; at += tlsRecord.length) {
            splitter.accept(tlsRecord);
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(5L * length);
        assertThat(frames).containsExactly(length);
    }
}

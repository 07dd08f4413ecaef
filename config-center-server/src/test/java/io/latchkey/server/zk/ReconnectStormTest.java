package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.tree.Submission;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.proto.ConnectRequest;
import org.junit.jupiter.api.Test;

/** When a server has gone, its clients come to the others all at the same moment. */
class ReconnectStormTest {
    /** Nothing is written before the test says so. */
    private static final class Held extends DelegatingServer {
        private final BlockingQueue<Runnable> submissions;

        Held(ZabServer real, BlockingQueue<Runnable> submissions) {
            super(real);
            this.submissions = submissions;
        }

        @Override
        public boolean submit(Submission submission, ReplyTo pending) {
            return submissions.add(
                    () -> assertThat(real().submit(submission, pending)).isTrue());
        }
    }

    @Test
    void more_may_ask_for_a_session_than_may_be_silent() throws IOException, InterruptedException {
        ZkLimits limits = new ZkLimits(1_000, 1 << 20, 1 << 20, 100, 100, 10, 2, 60_000);
        BlockingQueue<Runnable> submissions = new LinkedBlockingQueue<>();
        try (TestNode node =
                TestNode.start(TestNode.config(Set.of(), 0, limits, 1), engine -> new Held(engine, submissions))) {
            List<Runnable> asked = new ArrayList<>();
            List<RawClient> clients = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                RawClient client = new RawClient(node.port());
                client.sendFrame(Records.bytes(new ConnectRequest(0, 0, 30_000, 0, new byte[16], false)));
                clients.add(client);
                asked.add(submissions.poll(1, TimeUnit.MINUTES));
            }
            assertThat(asked).doesNotContainNull();
            asked.forEach(Runnable::run);
            for (RawClient client : clients) {
                assertThat(client.readFrame())
                        .as("the answer to a client with a session")
                        .hasSize(37);
                client.close();
            }
        }
    }
}

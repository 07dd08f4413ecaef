package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchPublisherTest {
    private final List<String> calls = new ArrayList<>();

    private Subscriber subscriber(String name) {
        return new Subscriber() {
            @Override
            public void onBatch(Batch batch) {
                calls.add("offer " + name);
            }

            @Override
            public void signal() {
                calls.add("signal " + name);
            }
        };
    }

    @Test
    void all_subscribers_have_a_batch_before_any_is_woken() {
        BatchPublisher publisher =
                new BatchPublisher(DataTree.empty(), new ServerState(0, Role.LOOKING, Phase.ELECTION, 0, -1));
        publisher.add(subscriber("a"));
        publisher.add(subscriber("b"));
        calls.clear();

        publisher.restored(DataTree.empty());
        publisher.flush();

        assertThat(calls).containsExactly("offer a", "offer b", "signal a", "signal b");
    }
}

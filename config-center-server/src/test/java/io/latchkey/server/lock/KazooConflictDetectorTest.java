package io.latchkey.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KazooConflictDetectorTest {
    private final Leader leader = new Leader();
    private final KazooConflictDetector detector = new KazooConflictDetector();

    private void enter(String queue, String... entries) {
        leader.submit(new Request.Create(queue, null, Acl.OPEN, CreateMode.PERSISTENT));
        for (String entry : entries) {
            leader.submit(new Request.Create(queue + "/" + entry, null, Acl.OPEN, CreateMode.PERSISTENT));
        }
    }

    @Test
    void queue_that_mixes_kazoo_and_other_clients_is_reported_once() {
        enter("/locks/kazoo", "a__lock__0000000001", "b__rlock__0000000002");
        enter("/locks/curator", "_c_a-lock-0000000001", "_c_b__WRIT__0000000002");
        enter("/locks/both", "a__lock__0000000001", "_c_b-lock-0000000002");
        Set<String> all = Set.of("/locks/kazoo", "/locks/curator", "/locks/both");
        assertThat(detector.newlyMixed(leader.tree(), all)).containsExactly("/locks/both");
        assertThat(detector.newlyMixed(leader.tree(), all)).isEmpty();
        enter("/locks/later", "a__rlock__0000000001", "_c_b__READ__0000000002");
        assertThat(detector.newlyMixed(leader.tree(), Set.of("/locks/both", "/locks/later")))
                .containsExactly("/locks/later");
    }
}

package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import org.junit.jupiter.api.Test;

/** Tests the reaping of container znodes. */
class ContainerTest {
    private final Leader leader = new Leader();

    private Result reap(String path) {
        return leader.submit(Submission.ofServer(new Request.ReapContainer(path)));
    }

    @Test
    void container_is_reapable_only_after_its_last_child_is_deleted() {
        leader.create("/c", CreateMode.CONTAINER);
        assertThat(leader.tree().reapableContainers(9)).isEmpty();
        assertThat(reap("/c")).isEqualTo(new Result.Failed(ErrorCode.BAD_ARGUMENTS));
        leader.create("/c/x");
        assertThat(leader.tree().reapableContainers(9)).isEmpty();
        assertThat(reap("/c")).isEqualTo(new Result.Failed(ErrorCode.NOT_EMPTY));
        leader.delete("/c/x");
        assertThat(leader.tree().reapableContainers(9)).containsExactly("/c");
        leader.create("/c/y");
        assertThat(leader.tree().reapableContainers(9)).isEmpty();
        leader.delete("/c/y");
        assertThat(reap("/c")).isEqualTo(new Result.Done());
        assertThat(leader.tree().node("/c")).isNull();
        assertThat(leader.tree().reapableContainers(9)).isEmpty();
        assertThat(reap("/c")).isEqualTo(new Result.Failed(ErrorCode.NO_NODE));
    }

    @Test
    void explicitly_deleted_container_is_no_longer_reapable() {
        leader.create("/c", CreateMode.CONTAINER);
        leader.create("/c/x");
        leader.delete("/c/x");
        leader.delete("/c");
        assertThat(leader.tree().reapableContainers(9)).isEmpty();
    }

    @Test
    void reaping_a_nested_container_makes_its_parent_reapable() {
        leader.create("/locks/l", CreateMode.CONTAINER);
        leader.create("/locks/l/i", CreateMode.CONTAINER);
        leader.create("/locks/l/i/x");
        leader.delete("/locks/l/i/x");
        assertThat(leader.tree().reapableContainers(9)).containsExactly("/locks/l/i");
        reap("/locks/l/i");
        assertThat(leader.tree().reapableContainers(9)).containsExactly("/locks/l");
    }

    @Test
    void session_close_makes_emptied_containers_reapable() {
        leader.open(5).create("/c", CreateMode.CONTAINER);
        leader.create("/c/e", CreateMode.EPHEMERAL);
        leader.submit(new Request.CloseSession(5));
        assertThat(leader.tree().reapableContainers(9)).containsExactly("/c");
    }

    @Test
    void reapable_containers_are_listed_in_order_up_to_the_limit() {
        for (String path : new String[] {"/c", "/a", "/b"}) {
            leader.create(path, CreateMode.CONTAINER);
            leader.create(path + "/x");
            leader.delete(path + "/x");
        }
        assertThat(leader.tree().reapableContainers(2)).containsExactly("/a", "/b");
    }

    @Test
    void reap_is_rejected_for_non_containers_and_for_clients() {
        leader.create("/p");
        leader.create("/p/x");
        leader.delete("/p/x");
        assertThat(reap("/p")).isEqualTo(new Result.Failed(ErrorCode.BAD_ARGUMENTS));
        assertThat(leader.submit(new Request.ReapContainer("/p"))).isEqualTo(new Result.Failed(ErrorCode.NO_AUTH));
    }
}

package io.latchkey.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MixedLockRuleTest {
    private static final String LATCHKEYS = "_c_11111111-1111-8111-8111-111111111111-";
    private static final String CURATORS = "_c_22222222-2222-4222-8222-222222222222-";
    private static final String KAZOOS = "33333333333333333333333333333333";

    enum Recipe {
        LOCK(LATCHKEYS + "lock-"),
        WRITER(LATCHKEYS + "__WRIT__"),
        READER(LATCHKEYS + "__READ__"),
        CURATOR(CURATORS + "lock-"),
        CURATOR_WRITER(CURATORS + "__WRIT__"),
        CURATOR_READER(CURATORS + "__READ__"),
        CURATOR_LATCH(CURATORS + "latch-"),
        KAZOO(KAZOOS + "__lock__"),
        KAZOO_READER(KAZOOS + "__rlock__");

        final String prefix;

        Recipe(String prefix) {
            this.prefix = prefix;
        }
    }

    private final Leader leader = new Leader(new MixedLockRule(Set.of("/shared"))).open(8);

    private Result join(String queue, Recipe recipe) {
        leader.in(8).create(queue);
        return leader.in(8).create(queue + "/" + recipe.prefix, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    @ParameterizedTest
    @CsvSource({
        "LOCK, KAZOO",
        "KAZOO, LOCK",
        "WRITER, KAZOO_READER",
        "KAZOO_READER, WRITER",
        "READER, KAZOO",
        "CURATOR, KAZOO",
        "KAZOO, CURATOR",
        "KAZOO, CURATOR_READER",
        "CURATOR, CURATOR_WRITER",
        "CURATOR_READER, CURATOR",
        "WRITER, CURATOR",
        "LOCK, CURATOR_READER",
        "KAZOO, CURATOR_LATCH",
        "CURATOR_LATCH, KAZOO",
        "CURATOR, CURATOR_LATCH",
        "CURATOR_LATCH, CURATOR"
    })
    void second_recipe_is_rejected_until_the_first_has_left_unless_the_path_allows_both(Recipe first, Recipe second) {
        Result.Created holder = (Result.Created) join("/shared-not", first);
        assertThat(join("/shared-not", second).error()).isEqualTo(ErrorCode.NODE_EXISTS);
        leader.in(8).delete(holder.path());
        assertThat(join("/shared-not", second).error()).isEqualTo(ErrorCode.OK);

        join("/shared", first);
        assertThat(join("/shared", second).error()).isEqualTo(ErrorCode.OK);
    }

    @ParameterizedTest
    @CsvSource({
        "LOCK, CURATOR",
        "CURATOR, LOCK",
        "CURATOR, READER",
        "WRITER, LOCK",
        "READER, CURATOR_WRITER",
        "CURATOR_WRITER, CURATOR_READER",
        "KAZOO, KAZOO_READER",
        "CURATOR_LATCH, CURATOR_LATCH"
    })
    void client_that_recognizes_the_earlier_entry_joins_the_queue(Recipe first, Recipe second) {
        join("/queue", first);
        assertThat(join("/queue", second).error()).isEqualTo(ErrorCode.OK);
    }

    @Test
    void multi_lock_is_rejected_as_a_whole() {
        join("/queue", Recipe.KAZOO);
        List<Request.NewEntry> entries = List.of(
                new Request.NewEntry("/locks/free", 1, Recipe.LOCK.prefix, null),
                new Request.NewEntry("/queue", 1, Recipe.LOCK.prefix, null));

        Result result = leader.in(8).submit(new Request.Acquire(entries, Acl.OPEN, false, false));

        assertThat(result.error()).isEqualTo(ErrorCode.NODE_EXISTS);
        assertThat(leader.tree().node("/locks/free")).isNull();
    }
}

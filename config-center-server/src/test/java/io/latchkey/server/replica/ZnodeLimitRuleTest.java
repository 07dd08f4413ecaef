package io.latchkey.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.WriteRule;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ZnodeLimitRuleTest {
    private static final int MIB = 1 << 20;
    private static final WriteRule.Context CONTEXT = new WriteRule.Context(1, 0, 1, new Caller(List.of(), false), null);

    private static @Nullable ErrorCode create(WriteRule rule, String path, int bytes, CreateMode mode) {
        return rule.authorize(DataTree.empty(), new Request.Create(path, new byte[bytes], Acl.OPEN, mode), CONTEXT);
    }

    private static @Nullable ErrorCode create(WriteRule rule, String path, int bytes) {
        return create(rule, path, bytes, CreateMode.PERSISTENT);
    }

    @Test
    void limits_only_config_znodes_and_path_depth() {
        WriteRule rule = new ZnodeLimitRule();
        try (LogCapture log = new LogCapture(ZnodeLimitRule.class)) {
            assertThat(create(rule, "/" + "n".repeat(100_000), 2 * MIB)).isNull();
            assertThat(create(rule, "/configs/books", 2 * MIB)).isNull();
            assertThat(create(rule, "/config/a/" + "n".repeat(4_096), 0)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
            String longestKey = "/config/a/" + "n".repeat(4_086);
            assertThat(create(rule, longestKey, MIB)).isNull();
            assertThat(create(rule, longestKey, 0, CreateMode.EPHEMERAL_SEQUENTIAL))
                    .isEqualTo(ErrorCode.BAD_ARGUMENTS);
            assertThat(rule.authorize(
                            DataTree.empty(), new Request.SetData("/config/a/b", new byte[MIB + 1], -1), CONTEXT))
                    .isEqualTo(ErrorCode.BAD_ARGUMENTS);
            assertThat(create(rule, "/config/a/b", MIB + 1)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
            assertThat(create(rule, "/a".repeat(2_049), 0)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
            assertThat(String.join("\n", log.messages()))
                    .contains("key length limit", "value size limit", "path depth limit");
        }
    }
}

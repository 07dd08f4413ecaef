package io.latchkey.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which data {@code dev} takes, and which it tells of. */
class DevDataTest {
    @TempDir
    Path dir;

    private Path made(String path) throws IOException {
        return Files.createDirectories(dir.resolve(path));
    }

    @Test
    void a_project_has_one_wherever_one_starts_in_it() throws IOException {
        made("project/.git");
        assertThat(DevCommand.DevData.of(made("project/a/b"), null, null).dir())
                .isEqualTo(dir.resolve("project/.latchkey"));
        Path outside = made("outside");
        assertThat(DevCommand.DevData.of(outside, null, null).dir()).isEqualTo(outside.resolve(".latchkey"));
        assertThat(DevCommand.DevData.of(outside, null, Path.of("../x")).dir()).isEqualTo(dir.resolve("x"));
    }

    @Test
    void where_one_may_not_write_it_is_in_the_home_directory() {
        Path system = dir.resolve("missing"); // root can write everywhere else
        assertThat(DevCommand.DevData.of(system, dir, null).dir()).isEqualTo(dir.resolve(".latchkey"));
        assertThat(DevCommand.DevData.of(dir, system, null).dir()).isEqualTo(dir.resolve(".latchkey"));
        assertThat(DevCommand.DevData.of(system, null, null).dir()).isEqualTo(system.resolve(".latchkey"));
        assertThat(DevCommand.DevData.of(system, dir, Path.of("x")).dir()).isEqualTo(system.resolve("x"));
    }

    @Test
    void data_that_is_near_and_not_used_is_named_with_the_command_that_uses_it() throws IOException {
        made("project/.git");
        Path work = made("project/work");
        made("project/.latchkey/nodes-1");
        assertThat(DevCommand.DevData.of(work, null, null).unused(1)).isEmpty();
        made("project/.latchkey/nodes-3");
        Path other = made("project/work/.latchkey/nodes-1");
        assertThat(DevCommand.DevData.of(work, null, null).unused(1))
                .containsExactly(
                        other + "; to use it: latchkey dev --data-dir " + other.getParent(),
                        dir.resolve("project/.latchkey/nodes-3") + "; to use it: latchkey dev --nodes 3");
        assertThat(DevCommand.DevData.of(work, null, other.getParent()).unused(1))
                .isEmpty();
    }
}

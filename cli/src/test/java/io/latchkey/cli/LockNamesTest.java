package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands name the same locks as the Java client. */
class LockNamesTest {
    @TempDir
    Path dir;

    @Test
    void scoped_lock_is_listed_and_addressed() throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir);
                LockClient client = LockClient.connect(ClientOptions.builder(server.clientAddress()).scope("prod").owner("web-1").build())) {
            client.lock("job").acquire();
            client.group("workers").join(new byte[0]);

            assertThat(server.runOk("locks")).contains("prod/job");
            assertThat(server.runOk("locks", "prod/job")).contains("web-1");
            assertThat(server.runOk("locks", "job", "--scope", "prod")).contains("web-1");
            assertThat(server.runOk("services")).contains("/locks/prod/_groups/workers");
            CliRun.assertFails(CliRun.of("lock", "job", "--scope", "prod", "--try", "--server", server.clientAddress(), "--", "true"), 6, "job");
            CliRun.assertFails(server.run("locks", "job", "--scope", "a/b"), ExitCode.USAGE, "a/b");
        }
    }
}

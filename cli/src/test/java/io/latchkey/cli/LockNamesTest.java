package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands name the same locks as the Java client. */
class LockNamesTest {
    @TempDir
    Path dir;

    @Test
    void scoped_lock_is_listed_and_addressed() throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir);
                LockClient client = LockClient.connect(ClientOptions.builder(server.clientAddress())
                        .scope("prod")
                        .owner("web-1")
                        .build())) {
            client.lock("job").acquire();
            client.group("workers").join(new byte[0]);

            assertThat(server.runOk("locks")).contains("prod/job");
            assertThat(server.runOk("locks", "prod/job")).contains("web-1");
            assertThat(server.runOk("locks", "job", "--scope", "prod")).contains("web-1");
            assertThat(server.runOk("services")).contains("/locks/prod/_groups/workers");
            CliRun.assertFails(
                    CliRun.of(
                            "lock",
                            "job",
                            "--scope",
                            "prod",
                            "--try",
                            "--server",
                            server.clientAddress(),
                            "--",
                            "true"),
                    6,
                    "job");
            CliRun.assertFails(server.run("locks", "job", "--scope", "a/b"), ExitCode.USAGE, "a/b");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void name_that_ends_like_an_entry_is_not_in_its_parents_queue(boolean stock) throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir);
                LockClient client = LockClient.connect(ClientOptions.builder(server.clientAddress())
                        .stockProtocol(stock)
                        .build())) {
            client.lock("users/user-lock-0000000000").acquire();
            client.lock("users/user-lock-1234567890").acquire();
            client.counter("user-lock-1234567890").increment();

            assertThat(client.lock("users").inspect().size()).isZero();
            assertThat(server.runOk("locks", "users")).contains("is free");
            assertThat(server.runOk("locks"))
                    .contains("users/user-lock-1234567890")
                    .doesNotContain("_counters");
            assertThat(client.lock("users").tryAcquire()).isPresent();
        }
    }
}

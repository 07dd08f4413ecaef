package io.latchkey.cli;

import io.latchkey.cli.support.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same kind of mistake has the same exit code in every command. */
@Tag("e2e")
class ExitCodesTest {
    @TempDir
    private static Path dir;

    private static EmbeddedServer server;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(dir.resolve("data"));
        server.runOk("put", "shop/db/url", "value");
        server.runOk(
                "put",
                "shop/binary",
                "--file",
                Files.write(dir.resolve("binary"), new byte[] {-1}).toString());
        Files.writeString(dir.resolve("app.yaml"), "a: 1");
        Files.writeString(dir.resolve("garbage"), "two\nlines");
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static CliRun run(String line, Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("LATCHKEY_API", server.api());
        environment.put("HOME", dir.toString());
        return CliRun.withEnvironment(
                environment, line.replace("DIR", dir.toString()).split(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export",
                "export shop/db DIR/out",
                "export shop/binary -",
                "export shop DIR/out --at nonsense",
                "export shop DIR/out.zip --for apollo",
                "export zookeeper",
                "copy shop other --at nonsense --yes",
                "diff shop shop --at nonsense",
                "rollback shop --at nonsense",
                "apply DIR/app.yaml",
                "put shop/app.yaml DIR/app.yaml"
            })
    void invalid_argument_is_a_usage_error(String line) {
        CliRun.assertFails(run(line, Map.of()), ExitCode.USAGE, "latchkey");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "get shop/db/url",
                "put shop/other value",
                "ls",
                "watch shop",
                "sync shop DIR/synced",
                "export shop DIR/out",
                "backup DIR/backup",
                "members",
                "memory",
                "services",
                "users list",
                "tokens list",
                "audit",
                "access status",
                "locks",
                "locks --since 1h",
                "lock name -- true",
                "elect name -- true",
                "elect name --observe",
                "elect name --rejoin -- true",
                "reconcile latchkey --watch DIR/ready"
            })
    void unusable_token_or_certificate_file_is_a_failure(String line) {
        for (String variable : List.of("LATCHKEY_TOKEN_FILE", "LATCHKEY_CERT", "LATCHKEY_CA")) {
            for (String name : List.of("missing", "garbage")) {
                String file = dir.resolve(name).toString();
                CliRun.assertFails(run(line, Map.of(variable, file)), ExitCode.FAILED, file);
            }
        }
    }
}

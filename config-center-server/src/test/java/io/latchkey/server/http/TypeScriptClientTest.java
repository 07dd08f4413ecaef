package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Tools;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A TypeScript client that is generated from openapi.yaml with the usual tools. The tools are fetched from npm once, so
 * the first run requires Node.js and a network.
 */
class TypeScriptClientTest {
    private static final Path SOURCE = Path.of("src", "test", "typescript");
    private static final Path DOCUMENT = Path.of("src", "main", "resources", "openapi.yaml");
    private static final Path HOME = Path.of("target", "typescript-client");
    private static final Path TOOLS = HOME.resolve("node_modules");

    private record ProcessResult(int exitCode, String output) {}

    private static ProcessResult run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(HOME.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ProcessResult(process.waitFor(), output);
    }

    private static void assertSucceeds(String... command) throws Exception {
        ProcessResult result = run(command);
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /** Copies the program's sources, and installs the tools unless they are up to date. */
    private static void prepare() throws Exception {
        Tools.require("npm");
        Files.createDirectories(HOME);
        Path lock = HOME.resolve("package-lock.json");
        boolean fetched = Files.isDirectory(TOOLS)
                && Files.exists(lock)
                && Files.mismatch(lock, SOURCE.resolve("package-lock.json")) < 0;
        try (Stream<Path> files = Files.list(SOURCE)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, HOME.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        if (!fetched) {
            ProcessResult result = run(
                    "npm",
                    "ci",
                    "--prefer-offline",
                    "--ignore-scripts",
                    "--no-audit",
                    "--no-fund",
                    "--fetch-retries=1");
            if (result.exitCode() != 0) {
                Files.delete(lock);
            }
            assertThat(result.exitCode()).as(result.output()).isZero();
        }
    }

    /** Installs Latchkey's Node.js library, whose type declarations are also checked. */
    private static void install(Path library) throws IOException {
        try (Stream<Path> files = Files.walk(library)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = TOOLS.resolve("latchkey").resolve(library.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    @Test
    @Tag("e2e")
    void generated_typescript_client_compiles_and_calls_every_operation() throws Exception {
        prepare();
        install(Path.of("..", "integrations", "node"));
        assertSucceeds("node", "node_modules/openapi-typescript/bin/cli.js", "../../" + DOCUMENT, "-o", "schema.d.ts");
        assertSucceeds("node", "node_modules/typescript/bin/tsc", "-p", ".");
        assertSucceeds("node", "out/library.js");
        assertSucceeds("node", "out/required.cjs");
        try (HttpTestServer server = new HttpTestServer()) {
            server.clientPort(); // the AdminServer commands report on the client port
            assertSucceeds("node", "out/program.js", "http://127.0.0.1:" + server.port());
        }
    }

    @Test
    void typescript_test_program_has_a_call_for_every_operation() throws IOException {
        String program = Files.readString(SOURCE.resolve("program.ts"));
        JsonObject paths = OpenApiDocument.parse(Files.readString(DOCUMENT)).getJsonObject("paths");
        List<String> missing = new ArrayList<>();
        for (String path : paths.fieldNames()) {
            for (String method : paths.getJsonObject(path).fieldNames()) {
                String call = "client." + method.toUpperCase(Locale.ROOT) + "(\"" + path + "\"";
                if (!program.contains(call)) {
                    missing.add(call);
                }
            }
        }
        assertThat(missing).isEmpty();
    }
}

package io.latchkey.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.AesCipher;
import io.latchkey.client.testing.CipherVectors;
import io.latchkey.client.testing.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code latchkey sync} with an encryption key. */
@Tag("e2e")
class SyncDecryptionTest {
    @TempDir
    private Path dir;

    private AesCipher cipher;
    private String keyOption;
    private String undecryptable;

    @BeforeEach
    void writeKeyFile() throws IOException {
        CipherVectors vectors = new CipherVectors();
        cipher = AesCipher.of(vectors.keys());
        keyOption = "--cipher-key-file=" + Files.writeString(dir.resolve("key"), vectors.keys());
        undecryptable = vectors.list("invalidValues").get(0).getString("value");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static void widen(Path file) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr--r--"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "web/password"})
    void decrypted_files_are_readable_only_by_their_owner(String source) throws Exception {
        Path conf = Files.createDirectory(dir.resolve("conf"));
        Path file = conf.resolve("password");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            String published = cipher.encrypt("tiger1");
            server.runOk("put", "web/password", published);
            String check = "--check=test -n \"$(find $LATCHKEY_STAGED -name password -perm 600)\"";
            String[] once = {"sync", source, conf.toString(), "--once", keyOption, check};
            server.runOk(once);
            assertThat(file).content().isEqualTo("tiger1");
            assertThat(mode(file)).isEqualTo("rw-------");

            widen(file);
            assertThat(server.runOk(once)).as("changed files").isEmpty();
            assertThat(mode(file)).isEqualTo("rwx------");

            CliRun withoutKey = server.run("sync", source, conf.toString(), "--once");
            assertThat(withoutKey.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(withoutKey.err()).contains("no encryption key");
            assertThat(file).content().isEqualTo("tiger1");
            server.runOk("sync", source, conf.toString(), "--once", "--cipher-passthrough");
            assertThat(file).content().isEqualTo(published);
            widen(file);
            server.runOk(once);
            assertThat(mode(file)).isEqualTo("rwx------");

            server.runOk("put", "web/password", undecryptable);
            CliRun rejected = server.run(once);
            assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(rejected.err()).contains("'password'", "decrypted");
            assertThat(file).content().isEqualTo("tiger1");
        }
    }

    @Test
    void undecryptable_value_is_rejected_and_causes_a_rollback() throws Exception {
        Path conf = dir.resolve("conf");
        Path file = conf.resolve("password");
        ExecutorService background = Executors.newSingleThreadExecutor();
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/password", cipher.encrypt("tiger1"));
            server.runOk("put", "web/user", "ann");
            server.runOk("sync", "web", conf.toString(), "--once", keyOption);
            assertThat(mode(conf.resolve("user"))).isEqualTo("rw-------");
            server.runOk("put", "web/password", undecryptable);
            server.runOk("put", "web/user", "bob");

            Future<CliRun> sync = background.submit(() ->
                    CliRun.of("sync", "web", conf.toString(), "--api", server.api(), "--label=zone=a", keyOption));
            Waiting.until(
                    "the value is rejected at startup",
                    () -> server.run("delivery", "web").out().contains("key 'password' cannot be decrypted"));
            assertThat(file).content().isEqualTo("tiger1");
            assertThat(conf.resolve("user")).content().isEqualTo("ann");

            server.runOk("put", "web/password", cipher.encrypt("tiger2"), "--wait", "300s", "--strict");
            assertThat(file).content().isEqualTo("tiger2");
            assertThat(conf.resolve("user")).content().isEqualTo("bob");

            CliRun rollout =
                    server.run("rollout", "start", "web/password", undecryptable, "--steps=1,all", "--hold=1h");
            assertThat(rollout.exitCode()).isNotZero();
            assertThat(rollout.out() + rollout.err()).contains("cannot be decrypted");
            assertThat(file).content().isEqualTo("tiger2");

            server.runOk("gray", "start", "web/password", cipher.encrypt("tiger3"), "--label", "zone=a");
            Waiting.until(
                    "the gray value is applied",
                    () -> server.run("delivery", "web").out().contains("1 with a gray value"));
            assertThat(file).content().isEqualTo("tiger3");
            background.shutdownNow();
            assertThat(sync.get().toString()).doesNotContain("tiger");
            assertThat(file).content().isEqualTo("tiger2");
        } finally {
            background.shutdownNow();
        }
    }
}

package io.latchkey.cli.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.cli.data.ServerDataOptions.DataDirectories;
import io.latchkey.cli.data.ServerDataOptions.Service;
import io.latchkey.cli.support.CliException;
import io.latchkey.server.ProcessContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Offline commands find the data directories that the installed service uses, or fail if they cannot determine them.
 */
class ServerDataOptionsTest {
    @TempDir
    Path dir;

    private Path installed = Path.of("");
    private Path home = Path.of("");
    private Path workingDir = Path.of("");

    @BeforeEach
    void createDirectories() throws IOException {
        installed = dir.resolve("latchkey.yaml");
        home = Files.createDirectory(dir.resolve("home"));
        workingDir = Files.createDirectory(dir.resolve("here"));
    }

    private boolean replacing;

    private DataDirectories find(String... options) {
        return find(Map.of(), options);
    }

    private DataDirectories find(Map<String, String> environment, String... options) {
        ProcessContext context =
                new ProcessContext(environment, "", workingDir, InputStream.nullInputStream(), List::of, action -> {});
        ServerDataOptions data = new ServerDataOptions(
                new Service(installed, home, dir.resolve("systemctl").toString()));
        new CommandLine(data).parseArgs(options);
        return data.find(context, replacing);
    }

    private void install(String data) throws IOException {
        Files.writeString(installed, "data:\n" + data);
    }

    @Test
    void data_directories_default_to_those_of_the_installed_service() throws Exception {
        install("  dir: data\n  logDir: /journal\n");
        assertThat(find())
                .isEqualTo(new DataDirectories(
                        home.resolve("data"),
                        Path.of("/journal"),
                        "start the service, for example with: systemctl start latchkey"));
        assertThat(find("--config", installed.toString())).isEqualTo(find());
        assertThat(find("--data-dir", home + "/data"))
                .as("--data-dir also selects the matching log directory")
                .isEqualTo(find());
    }

    @Test
    void service_home_is_rejected_as_the_data_directory() throws Exception {
        install("  dir: data\n");
        assertThatThrownBy(() -> find("--data-dir", home.toString()))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("would not read " + home)
                .hasMessageContaining("pass --data-dir " + home + "/data");
        install("  dir: /elsewhere\n");
        assertThatThrownBy(() -> find("--data-dir", home.toString())).hasMessageContaining("/elsewhere");
    }

    @Test
    void unrelated_data_directory_is_used_as_given() throws Exception {
        install("  dir: data\n");
        DataDirectories copy = find("--data-dir", "/copy", "--data-log-dir", "/logs");
        assertThat(copy)
                .isEqualTo(new DataDirectories(
                        Path.of("/copy"),
                        Path.of("/logs"),
                        "start with: latchkey server --data-dir /copy --data-log-dir /logs"));
        install("  dir: [nonsense\n");
        assertThat(find("--data-dir", "/copy").logDir()).isEqualTo(Path.of("/copy"));
    }

    @Test
    void data_in_two_locations_requires_an_explicit_directory() throws Exception {
        install("  dir: data\n");
        Files.createDirectories(workingDir.resolve("data/snapshots"));
        assertThatThrownBy(this::find)
                .isInstanceOf(CliException.class)
                .hasMessageContaining(home + "/data")
                .hasMessageContaining(workingDir + "/data")
                .hasMessageContaining("--data-dir DIR");
    }

    /** Installs a stub {@code systemctl} that prints these properties of the service. */
    private void systemd(String command, String... more) throws IOException {
        String output = "LoadState=loaded\nExecStart={ path=/usr/bin/latchkey ; argv[]=" + command
                + " ; ignore_errors=no ; start_time=[n/a] ; stop_time=[n/a] ; pid=0 ; code=(null) ; status=0/0 }\n"
                + String.join("\n", more);
        Path systemctl = Files.writeString(dir.resolve("systemctl"), "#!/bin/sh\ncat <<'END'\n" + output + "\nEND\n");
        assertThat(systemctl.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void data_directories_follow_a_customized_systemd_unit() throws Exception {
        install("  dir: data\n");
        String usual = "latchkey server --config " + installed;
        systemd(usual, "WorkingDirectory=/srv", "Environment=JAVA_HOME=/opt/jdk-25 LATCHKEY_HTTP_PORT=8081");
        assertThat(find())
                .isEqualTo(new DataDirectories(
                        Path.of("/srv/data"),
                        Path.of("/srv/data"),
                        "start the service, for example with: systemctl start latchkey"));
        assertThat(find("--data-dir", "/srv/data")).isEqualTo(find());
        assertThatThrownBy(() -> find("--data-dir", "/srv")).hasMessageContaining("would not read /srv");
        systemd(
                usual,
                "WorkingDirectory=-/srv",
                "Environment=A=b \"LATCHKEY_DATA_DIR=/a b\" LATCHKEY_DATA_LOG_DIR=logs");
        assertThat(find().dataDir()).isEqualTo(Path.of("/a b"));
        assertThat(find().logDir()).isEqualTo(Path.of("/srv/logs"));
        systemd("/opt/latchkey/bin/latchkey server --data-dir=/flag -c other.yaml", "WorkingDirectory=" + workingDir);
        Files.writeString(workingDir.resolve("other.yaml"), "data:\n  dir: /file\n  logDir: /journal\n");
        assertThat(find().dataDir()).isEqualTo(Path.of("/flag"));
        assertThat(find().logDir()).isEqualTo(Path.of("/journal"));
    }

    @Test
    void environment_files_override_the_unit_environment() throws Exception {
        install("  dir: data\n");
        Path file = Files.writeString(
                dir.resolve("variables"), "LATCHKEY_JAVA_OPTS=\"-Da='b c'\"\nLATCHKEY_DATA_DIR='/by file'\n");
        String[] unit = {
            "Environment=LATCHKEY_DATA_DIR=/by-unit",
            "EnvironmentFiles=" + dir + "/none (ignore_errors=yes)",
            "EnvironmentFiles=" + file + " (ignore_errors=no)"
        };
        systemd("latchkey server", unit);
        assertThat(find().dataDir()).isEqualTo(Path.of("/by file"));
        Files.writeString(file, "LATCHKEY_DATA_DIR=/by\\\nfile\n");
        assertThatThrownBy(this::find).hasMessageContaining(file.toString()).hasMessageContaining("--data-dir DIR");
    }

    @Test
    void unit_that_cannot_be_parsed_requires_an_explicit_directory() throws Exception {
        install("  dir: data\n");
        systemd("env LATCHKEY_DATA_DIR=/srv latchkey server --config " + installed);
        assertThatThrownBy(this::find).isInstanceOf(CliException.class).hasMessageContaining("--data-dir DIR");
        systemd("latchkey server", "Environment=[unprintable]");
        assertThatThrownBy(this::find).hasMessageContaining("environment").hasMessageContaining("--data-dir DIR");
        assertThat(find("--data-dir", "/typed").dataDir()).isEqualTo(Path.of("/typed"));
    }

    @ParameterizedTest
    @CsvSource({
        "--data-dir ${VOLUME}/data, Environment=VOLUME=/srv",
        "--data-dir $VOLUME, Environment=VOLUME=/srv",
        "--data-dir data, WorkingDirectory=!~",
        "--data-dir /data, RootDirectory=/jail",
        "--data-dir /data, BindPaths=/srv:/data",
        "--http-port 8080, EnvironmentFiles=/etc/latchkey/*.env (ignore_errors=yes)"
    })
    void a_unit_that_systemd_expands_at_startup_requires_an_explicit_directory(String options, String property)
            throws Exception {
        systemd("latchkey server " + options, property);
        assertThatThrownBy(this::find).isInstanceOf(CliException.class).hasMessageContaining("--data-dir DIR");
        assertThat(find("--data-dir", "/typed").dataDir()).isEqualTo(Path.of("/typed"));
    }

    @Test
    void invalid_service_configuration_fails_instead_of_using_a_default() throws Exception {
        install("  dri: data\n");
        assertThatThrownBy(this::find).isInstanceOf(CliException.class).hasMessageContaining("dri");
    }

    @Test
    void default_directory_is_replaced_only_if_it_exists() throws IOException {
        replacing = true;
        assertThatThrownBy(this::find).hasMessageContainingAll("does not exist", "--data-dir");
        assertThat(find(Map.of("LATCHKEY_DATA_DIR", "/volume")).dataDir()).isEqualTo(Path.of("/volume"));

        Path data = Files.createDirectory(workingDir.resolve("data"));
        assertThat(find().dataDir()).isEqualTo(data);
    }

    @Test
    void without_a_service_the_server_defaults_apply() {
        assertThat(find().dataDir()).isEqualTo(workingDir.resolve("data"));
        assertThat(find(Map.of("LATCHKEY_DATA_DIR", "/volume")).dataDir()).isEqualTo(Path.of("/volume"));
    }
}

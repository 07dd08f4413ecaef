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

/** Commands on the files of a stopped server find those that its service reads, or say that they don't know. */
class ServerDataOptionsTest {
    @TempDir
    Path dir;

    private Path installed = Path.of("");
    private Path home = Path.of("");
    private Path here = Path.of("");

    @BeforeEach
    void makeDirectories() throws IOException {
        installed = dir.resolve("latchkey.yaml");
        home = Files.createDirectory(dir.resolve("home"));
        here = Files.createDirectory(dir.resolve("here"));
    }

    private DataDirectories find(String... options) {
        return find(Map.of(), options);
    }

    private DataDirectories find(Map<String, String> environment, String... options) {
        ProcessContext context =
                new ProcessContext(environment, "", here, InputStream.nullInputStream(), List::of, action -> {});
        ServerDataOptions data = new ServerDataOptions(
                new Service(installed, home, dir.resolve("systemctl").toString()));
        new CommandLine(data).parseArgs(options);
        return data.find(context);
    }

    private void install(String data) throws IOException {
        Files.writeString(installed, "data:\n" + data);
    }

    @Test
    void the_data_of_the_service_is_where_the_service_looks_for_it() throws Exception {
        install("  dir: data\n  logDir: /journal\n");
        assertThat(find())
                .isEqualTo(new DataDirectories(
                        home.resolve("data"),
                        Path.of("/journal"),
                        "start the service, for example with: systemctl start latchkey"));
        assertThat(find("--config", installed.toString())).isEqualTo(find());
        assertThat(find("--data-dir", home + "/data"))
                .as("who types the directory need not know of the other one")
                .isEqualTo(find());
    }

    @Test
    void a_directory_around_that_of_the_service_is_refused() throws Exception {
        install("  dir: data\n");
        assertThatThrownBy(() -> find("--data-dir", home.toString()))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("would not read " + home)
                .hasMessageContaining("pass --data-dir " + home + "/data");
        install("  dir: /elsewhere\n");
        assertThatThrownBy(() -> find("--data-dir", home.toString())).hasMessageContaining("/elsewhere");
    }

    @Test
    void any_other_directory_is_taken_as_it_was_typed() throws Exception {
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
    void where_two_places_have_data_one_has_to_be_typed() throws Exception {
        install("  dir: data\n");
        Files.createDirectories(here.resolve("data/snapshots"));
        assertThatThrownBy(this::find)
                .isInstanceOf(CliException.class)
                .hasMessageContaining(home + "/data")
                .hasMessageContaining(here + "/data")
                .hasMessageContaining("--data-dir DIR");
    }

    /** A machine whose systemd says this of the service. */
    private void systemd(String command, String... more) throws IOException {
        String said = "LoadState=loaded\nExecStart={ path=/usr/bin/latchkey ; argv[]=" + command
                + " ; ignore_errors=no ; start_time=[n/a] ; stop_time=[n/a] ; pid=0 ; code=(null) ; status=0/0 }\n"
                + String.join("\n", more);
        Path systemctl = Files.writeString(dir.resolve("systemctl"), "#!/bin/sh\ncat <<'END'\n" + said + "\nEND\n");
        assertThat(systemctl.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void a_changed_unit_has_its_data_where_systemd_says() throws Exception {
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
        systemd("/opt/latchkey/bin/latchkey server --data-dir=/flag -c other.yaml", "WorkingDirectory=" + here);
        Files.writeString(here.resolve("other.yaml"), "data:\n  dir: /file\n  logDir: /journal\n");
        assertThat(find().dataDir()).isEqualTo(Path.of("/flag"));
        assertThat(find().logDir()).isEqualTo(Path.of("/journal"));
    }

    @Test
    void files_with_variables_count_as_they_do_for_the_service() throws Exception {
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
    void a_service_of_which_not_all_is_known_is_no_reason_to_guess() throws Exception {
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
    void settings_that_can_not_be_read_are_no_reason_to_guess() throws Exception {
        install("  dri: data\n");
        assertThatThrownBy(this::find).isInstanceOf(CliException.class).hasMessageContaining("dri");
    }

    @Test
    void without_a_service_it_is_what_a_server_would_take_here() {
        assertThat(find().dataDir()).isEqualTo(here.resolve("data"));
        assertThat(find(Map.of("LATCHKEY_DATA_DIR", "/volume")).dataDir()).isEqualTo(Path.of("/volume"));
    }
}

package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the distribution archive: one user unpacks it anywhere, and another runs it from the root directory. The second
 * user is {@code nobody} if the tests run as root, and otherwise the same user.
 */
@Tag("e2e")
class ArchiveIT {
    private static final String NOBODY = "nobody";

    @TempDir
    static Path dir;

    private static Path unpacked;
    private static Path home;

    @BeforeAll
    static void unpack() throws Exception {
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path target = Files.createDirectory(dir.resolve("any place"));
        home = Files.createDirectory(dir.resolve("home"));
        if (isRoot()) {
            Files.setOwner(
                    home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(NOBODY));
        }
        run("tar", "-xzf", archive().toString(), "-C", target.toString());
        unpacked = only(Files.list(target));
        run(program().toString(), "--create-cache");
        assertThat(run(program().toString(), "--version")).contains("Latchkey 0.");
        assertThat(only(Files.list(unpacked.resolve("lib"))
                        .filter(file -> file.toString().endsWith(".jsa"))))
                .isNotEmptyFile();
    }

    private static Path archive() throws IOException {
        return only(Files.list(Repository.DISTRIBUTION.resolve("target"))
                .filter(file -> file.toString().endsWith(".tar.gz")));
    }

    private static Path only(Stream<Path> files) {
        try (files) {
            List<Path> all = files.toList();
            assertThat(all).hasSize(1);
            return all.get(0);
        }
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private static Path program() {
        return unpacked.resolve("bin/latchkey");
    }

    private static String run(String... command) throws InterruptedException {
        return awaitSuccess(start(List.of(command)));
    }

    private static Program start(List<String> command) {
        Path java = Path.of(System.getProperty("java.home"));
        return Program.start(
                dir.resolve("run-" + System.nanoTime()),
                command,
                Map.of("JAVA_HOME", java.toString(), "HOME", String.valueOf(home)));
    }

    private static String awaitSuccess(Program program) throws InterruptedException {
        try (program) {
            int exitCode = program.awaitExit();
            assertThat(exitCode).as(program.output()).isZero();
            return program.output();
        }
    }

    private static Program latchkey(Object... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "-C", "/"));
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid", NOBODY, "--clear-groups"));
        }
        command.add(program().toString());
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        return start(command);
    }

    @Test
    void archive_runs_a_server_and_commands() throws Exception {
        int http = Ports.free();
        int clients = Ports.free();
        try (Program server =
                latchkey("server", "--data-dir", home.resolve("data"), "--client-port", clients, "--http-port", http)) {
            server.awaitOutput("is accepting clients");
            String api = "localhost:" + http;
            awaitSuccess(latchkey("put", "app/greeting", "hello", "--api", api));
            assertThat(awaitSuccess(latchkey("get", "app/greeting", "--api", api)))
                    .isEqualTo("hello\n");
            assertLoadsLittle("get app/greeting -o json --api " + api);
            String readsNothing = "exec '%s' lock it --server localhost:%d -- wc -c <&-".formatted(program(), clients);
            assertThat(run("sh", "-c", readsNothing).strip()).isEqualTo("0");
            server.terminate();
            assertThat(server.awaitExit()).isIn(0, 143);
        }
    }

    /** A directory that accepts no files stands in for one that is mounted with noexec. */
    @Test
    void boringssl_loads_without_a_usable_temporary_directory() throws Exception {
        String script = """
                cd "$HOME"
                '%s' req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout a.key -out a.crt
                LATCHKEY_JAVA_OPTS=-Dio.netty.native.workdir=/proc exec '%s' server --data-dir secured \\
                  --client-port 0 --http-port 0 --http-tls-certificate a.crt --http-tls-key a.key
                """.formatted(Tools.require("openssl"), program());
        List<String> command = new ArrayList<>(List.of("sh", "-ec", script));
        if (isRoot()) {
            command.addAll(0, List.of("setpriv", "--reuid", NOBODY, "--clear-groups"));
        }
        try (Program server = start(command)) {
            server.awaitOutput("TLS on the HTTP port uses");
            server.awaitOutput("is accepting clients");
            assertThat(server.output()).contains("TLS on the HTTP port uses BoringSSL");
        }
    }

    /** Each of these subsystems takes about as long to initialize as the JVM takes to start. */
    private static void assertLoadsLittle(String command) throws InterruptedException, IOException {
        assertThat(loadedClasses("-Xshare:auto", command))
                .anyMatch(line -> line.contains(" java.net.http.HttpClient source: shared objects file"));
        // With the cache, the JVM loads all of its classes at once, including those that it never initializes.
        assertThat(loadedClasses("-Xshare:off", command))
                .noneMatch(line -> line.contains("databind.deser.BeanDeserializerFactory"))
                .noneMatch(line -> line.contains("logback.classic.LoggerContext"))
                .noneMatch(line -> line.contains("sun.security.ssl.SSLContextImpl"))
                .noneMatch(line -> line.contains("java.lang.management.ManagementFactory"));
    }

    private static List<String> loadedClasses(String option, String command) throws InterruptedException, IOException {
        Path log = dir.resolve("classes.log");
        run(
                "sh",
                "-c",
                "LATCHKEY_COMMAND_JAVA_OPTS='%s -Xlog:class+load:file=%s' '%s' %s"
                        .formatted(option, log, program(), command));
        return Files.readAllLines(log);
    }

    /** This happens after a first start by the wrong user. */
    @Test
    void unreadable_data_directory_is_reported_with_its_owner() throws Exception {
        assumeTrue(isRoot());
        Path data = Files.createDirectory(home.resolve("of-root"));
        Files.setOwner(data, Files.getOwner(home));
        Files.createFile(data.resolve("latchkey.lock"));
        try (Program server =
                latchkey("server", "--data-dir", data, "--client-port", Ports.free(), "--http-port", Ports.free())) {
            assertThat(server.awaitExit()).isEqualTo(1);
            assertThat(server.output())
                    .contains("latchkey.lock: permission denied, the file is owned by root", "chown");
        }
    }

    /** This happens after a Java update has removed the old installation. */
    @Test
    void missing_java_home_is_reported() throws Exception {
        List<String> command = List.of(program().toString(), "--version");
        try (Program program = Program.start(dir.resolve("gone"), command, Map.of("JAVA_HOME", "/opt/gone"))) {
            assertThat(program.awaitExit()).isEqualTo(1);
            assertThat(program.output()).contains("/opt/gone/bin/java not found", "JAVA_HOME");
        }
    }

    @Test
    void dev_uses_the_home_directory_if_the_working_directory_is_read_only() throws Exception {
        try (Program dev = latchkey("dev", "--client-port", Ports.free(), "--http-port", Ports.free())) {
            dev.awaitOutput("Ctrl-C stops the server");
            assertThat(dev.output()).contains(program() + " put app/greeting hello");
            if (!isRoot() && Files.isWritable(Path.of("/"))) {
                return; // the same user, who can write to the root directory
            }
            assertThat(home.resolve(".latchkey/nodes-1")).isDirectory();
        }
    }

    /** Otherwise users could not verify that a package was built from the sources that it names. */
    @Test
    void archive_contains_no_build_timestamps() throws Exception {
        Instant release = Files.getLastModifiedTime(unpacked.resolve("LICENSE")).toInstant();
        assertThat(release).isBefore(Files.getLastModifiedTime(archive()).toInstant());
        try (Stream<Path> files = Files.walk(unpacked)) {
            assertThat(files.filter(file ->
                            Files.isRegularFile(file) && !file.toString().endsWith(".jsa")))
                    .allSatisfy(
                            file -> assertThat(Files.getLastModifiedTime(file).toInstant())
                                    .isEqualTo(release));
        }
        try (JarFile jar = new JarFile(unpacked.resolve("lib/latchkey.jar").toFile())) {
            // libraries keep their own timestamps, and jar timestamps are in local time
            long latest = release.plus(Duration.ofDays(1)).toEpochMilli();
            assertThat(jar.stream()).allMatch(entry -> entry.getTime() <= latest);
        }
    }

    @Test
    void archive_contains_help_a_sample_configuration_and_licenses() throws Exception {
        assertThat(awaitSuccess(latchkey("--help"))).contains("latchkey dev", "Examples:");
        assertThat(unpacked.resolve("README.txt")).content().contains("bin/latchkey dev");
        assertThat(unpacked.resolve("conf/latchkey.yaml")).isNotEmptyFile();
        assertThat(unpacked.resolve("LICENSE")).content().contains("END OF TERMS AND CONDITIONS");
        for (String licence :
                List.of("README.txt", "BSD-3-Clause.txt", "EPL-2.0.txt", "MIT.txt", "admin-ui/LICENSES.txt")) {
            assertThat(unpacked.resolve("licenses").resolve(licence)).isNotEmptyFile();
        }
        assertThat(unpacked.resolve("licenses/jackson-core/META-INF/Schubfach-LICENSE"))
                .isNotEmptyFile();
    }
}

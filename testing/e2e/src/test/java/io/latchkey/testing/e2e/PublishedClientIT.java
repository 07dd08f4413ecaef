package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys the Java client from a copy of the sources with the documented command, and uses it as a dependency of independent
 * applications.
 */
@Tag("e2e")
@SharedWorkstation
class PublishedClientIT {

    private static final String VERSION = "0.1.0-SNAPSHOT";
    private static final long BYTES_MAX = 3_000_000;
    /** The directory of the installed JDKs on Linux. */
    private static final Path JVMS = Path.of("/usr/lib/jvm");

    private static final Path CURRENT_JDK = Path.of(System.getProperty("java.home"));

    @TempDir
    static Path dir;

    private static Workstation workstation;

    @AutoClose
    private static Cluster cluster;

    @BeforeAll
    static void publish(Workstation shared) throws Exception {
        workstation = shared;
        workstation.installLibraries();
        createApplications("", "3.5.0", "4.1.2");
        cluster = Cluster.started(dir, 1);
    }

    private static String run(Path where, String... command) throws InterruptedException {
        List<String> line = new ArrayList<>(List.of("env", "-C", where.toString()));
        line.addAll(List.of(command));
        try (Program program = Program.start(dir.resolve("run-" + System.nanoTime()), line, Map.of())) {
            int exitCode = program.awaitExit();
            assertThat(exitCode).as(program.output()).isZero();
            return program.output();
        }
    }

    /**
     * Creates projects that depend on the client and on the dependencies that a Spring Boot version manages, or only on
     * the client if the version is empty. One Maven run writes all their class paths.
     */
    private static void createApplications(String... boots) throws Exception {
        StringBuilder modules = new StringBuilder();
        for (String boot : boots) {
            modules.append("<module>").append(application(boot).getFileName()).append("</module>");
            String dependencies = boot.isEmpty()
                    ? ""
                    : dependency("org.springframework.boot:spring-boot-starter-webflux:")
                            + dependency("org.apache.curator:curator-recipes:5.9.0");
            String managed = managed("io.latchkey:latchkey-bom:" + VERSION)
                    + (boot.isEmpty() ? "" : managed("org.springframework.boot:spring-boot-dependencies:" + boot));
            Files.createDirectories(application(boot));
            Files.writeString(
                    application(boot).resolve("pom.xml"),
                    project(
                            "application" + boot,
                            "<dependencyManagement><dependencies>" + managed + "</dependencies></dependencyManagement>"
                                    + "<dependencies>" + dependency("io.latchkey:lock-client") + dependencies
                                    + "</dependencies>"));
        }
        Files.writeString(
                applications().resolve("pom.xml"),
                project("applications", "<packaging>pom</packaging><modules>" + modules + "</modules>"));
        workstation.maven(
                "mvn -B -ntp -q -f ~/applications org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath -Dmdep.outputFile=cp");
    }

    private static Path applications() {
        return workstation.home().resolve("applications");
    }

    private static Path application(String boot) {
        return applications().resolve("application" + boot);
    }

    private static String classPath(String boot) throws IOException {
        return Files.readString(application(boot).resolve("cp"));
    }

    private static String project(String name, String more) {
        return "<project xmlns=\"http://maven.apache.org/POM/4.0.0\"><modelVersion>4.0.0</modelVersion>"
                + "<groupId>com.example</groupId><artifactId>" + name + "</artifactId><version>1</version>" + more
                + "</project>";
    }

    /** Returns the import of a BOM. */
    private static String managed(String name) {
        return dependency(name).replace("</dependency>", "<type>pom</type><scope>import</scope></dependency>");
    }

    private static String dependency(String name) {
        String[] parts = name.split(":");
        String version = parts.length > 2 ? "<version>" + parts[2] + "</version>" : "";
        return "<dependency><groupId>" + parts[0] + "</groupId><artifactId>" + parts[1] + "</artifactId>" + version
                + "</dependency>";
    }

    /** Returns the home directory of a JDK 25, or skips the test if there is none. */
    private static Path jdk25() throws IOException {
        if (Runtime.version().feature() == 25) {
            return CURRENT_JDK;
        }
        try (Stream<Path> homes = Files.isDirectory(JVMS) ? Files.list(JVMS) : Stream.empty()) {
            for (Path home : homes.sorted().toList()) {
                Path release = home.resolve("release");
                if (Files.exists(release) && Files.readString(release).contains("JAVA_VERSION=\"25")) {
                    return home;
                }
            }
        }
        return Assumptions.abort("requires JDK 25; install it in " + JVMS + ", or run the tests with it");
    }

    @Test
    void spring_boot_3_application_acquires_locks() throws Exception {
        assertAcquiresLocks("3.5.0", "4.1.", CURRENT_JDK, Runtime.version().feature());
    }

    @Test
    void spring_boot_4_application_on_java_25_acquires_locks() throws Exception {
        assertAcquiresLocks("4.1.2", "4.2.", jdk25(), 25);
    }

    /** Runs the client with the application's own Netty version and with Curator. */
    private static void assertAcquiresLocks(String boot, String netty, Path jdk, int javaVersion) throws Exception {
        Path project = application(boot);
        String classPath = classPath(boot);
        Path source = project.resolve("Application.java");
        try (InputStream in = PublishedClientIT.class.getResourceAsStream("/application/Application.java")) {
            Files.write(source, in.readAllBytes());
        }
        String javac = CURRENT_JDK.resolve("bin/javac").toString();
        run(
                project,
                javac,
                "-J-XX:TieredStopAtLevel=1",
                "-proc:none",
                "-d",
                project.toString(),
                "-cp",
                classPath,
                source.toString());
        String output = run(
                project,
                jdk.resolve("bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                project + ":" + classPath,
                "com.example.Application",
                cluster.server(1));
        assertThat(output)
                .contains("Boot " + boot, "Netty " + netty, "Java " + javaVersion + ": held 0x")
                .contains("free while Curator holds it: false")
                .doesNotContain("NoClassDefFoundError");
    }

    @Test
    void client_is_small_and_has_a_module_name_version_and_license() throws Exception {
        List<Path> jars =
                Stream.of(classPath("").strip().split(":")).map(Path::of).toList();
        long bytes = 0;
        for (Path jar : jars) {
            bytes += Files.size(jar);
        }
        assertThat(bytes).as("%s", jars).isLessThan(BYTES_MAX);
        Path clientJar = jars.stream()
                .filter(jar -> jar.toString().contains("lock-client"))
                .findFirst()
                .orElseThrow();
        try (JarFile jar = new JarFile(clientJar.toFile())) {
            Attributes manifest = jar.getManifest().getMainAttributes();
            assertThat(manifest.getValue("Automatic-Module-Name")).isEqualTo("io.latchkey.client");
            assertThat(manifest.getValue("Implementation-Version")).isEqualTo(VERSION);
            assertThat(jar.getEntry("META-INF/LICENSE")).isNotNull();
        }
    }

    @Test
    void bom_and_javadoc_jars_are_installed() {
        Path installed = workstation.localRepository().resolve("io/latchkey");
        assertThat(installed.resolve("latchkey-bom/%1$s/latchkey-bom-%1$s.pom".formatted(VERSION)))
                .exists();
        for (String library : List.of("lock-client", "latchkey-spring-boot-starter", "latchkey-test")) {
            assertThat(installed.resolve("%1$s/%2$s/%1$s-%2$s-javadoc.jar".formatted(library, VERSION)))
                    .exists();
        }
    }

    @Test
    void sources_and_javadoc_jars_are_deployed() throws Exception {
        try (Stream<Path> deployed = Files.walk(workstation.sharedRepository().resolve("io/latchkey/lock-client"))) {
            assertThat(deployed.map(Path::toString))
                    .anyMatch(file -> file.endsWith("-sources.jar"))
                    .anyMatch(file -> file.endsWith("-javadoc.jar"));
        }
    }
}

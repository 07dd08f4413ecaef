package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys the Java client from a clone with the documented command, and uses it as a dependency of independent
 * applications.
 */
@Tag("e2e")
class PublishedClientIT {
    private static final Duration BUILD = Duration.ofMinutes(30);

    private static final String VERSION = "0.1.0-SNAPSHOT";
    private static final long BYTES_MAX = 3_000_000;
    /** The directory of the installed JDKs on Linux. */
    private static final Path JVMS = Path.of("/usr/lib/jvm");

    /** Clones the project, or copies the sources if the build has no Git repository. */
    private static final String COPY_SOURCES = "git clone --quiet --depth 1 \"file://$0\" \"$1\""
            + " || { mkdir -p \"$1\" && tar -C \"$0\" --exclude=target --exclude=.git -cf - . | tar -C \"$1\" -xf -; }";

    @TempDir
    static Path dir;

    private static Cluster cluster;

    @BeforeAll
    static void publish() throws Exception {
        cluster = Cluster.started(dir, 1);
        Files.writeString(dir.resolve("settings.xml"), """
                <settings>
                  <localRepository>%s</localRepository>
                  <profiles><profile><id>here</id>
                    <repositories>%s%s</repositories>
                    <pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>
                  </profile></profiles>
                  <activeProfiles><activeProfile>here</activeProfile></activeProfiles>
                </settings>
                """.formatted(
                        dir.resolve("local"),
                        "<repository>" + repository("fetched", localRepository()) + "</repository>",
                        "<repository>" + repository("deployed", dir.resolve("deployed")) + "</repository>",
                        repository("fetched", localRepository())));
        Path clone = dir.resolve("clone");
        run(dir, "sh", "-c", COPY_SOURCES, root().toString(), clone.toString());
        maven(clone, fromPage().toArray(String[]::new));
        createApplications("", "3.5.0", "4.1.2");
    }

    /** Returns the manual's arguments for deploying to a shared repository, which also installs. */
    private static List<String> fromPage() throws IOException {
        String page = Files.readString(root().resolve("docs/use/java-applications.md"));
        Matcher install = Pattern.compile("(?m)^mvn (.* )install$").matcher(page);
        Matcher deploy = Pattern.compile("`(deploy -D\\S+=)ID(::\\S*)URL`").matcher(page);
        assertThat(install.find() && deploy.find())
                .as("the page has commands to install and to deploy the client")
                .isTrue();
        String to = deploy.group(1) + "deployed" + deploy.group(2)
                + dir.resolve("deployed").toUri();
        return List.of((install.group(1) + to).split(" "));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Returns the local Maven repository, so that dependencies are not downloaded again. */
    private static Path localRepository() {
        String repository = System.getProperty("localRepository"); // set by Surefire
        return repository != null ? Path.of(repository) : Path.of(System.getProperty("user.home"), ".m2", "repository");
    }

    private static String repository(String id, Path at) {
        return "<id>" + id + "</id><url>" + at.toUri() + "</url><snapshots><enabled>" + id.equals("deployed")
                + "</enabled></snapshots>";
    }

    private static Path root() {
        return Repository.ROOT;
    }

    private static void maven(Path project, String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "mvn", "-B", "-ntp", "-q", "-s", dir.resolve("settings.xml").toString()));
        command.addAll(List.of(arguments));
        assertThat(run(project, command.toArray(String[]::new))).doesNotContain("[ERROR]");
    }

    private static String run(Path where, String... command) throws InterruptedException {
        List<String> line = new ArrayList<>(List.of("env", "-C", where.toString()));
        line.addAll(List.of(command));
        try (Program program = Program.start(dir.resolve("run-" + System.nanoTime()), line, Map.of())) {
            int exitCode = program.awaitExit(BUILD);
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
                dir.resolve("pom.xml"),
                project("applications", "<packaging>pom</packaging><modules>" + modules + "</modules>"));
        maven(dir, "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath", "-Dmdep.outputFile=cp");
    }

    private static Path application(String boot) {
        return dir.resolve("application" + boot);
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

    /** Returns the JVM that runs the tests, or Java 25 if it is requested and installed. */
    private static Path java(boolean newest) throws IOException {
        Path own = Path.of(System.getProperty("java.home"), "bin", "java");
        if (!newest || !Files.isDirectory(JVMS)) {
            return own;
        }
        try (Stream<Path> others = Files.list(JVMS)) {
            return others.filter(home -> home.getFileName().toString().contains("25"))
                    .map(home -> home.resolve("bin/java"))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .orElse(own);
        }
    }

    @Test
    void spring_boot_3_application_acquires_locks() throws Exception {
        assertAcquiresLocks("3.5.0", "4.1.", false);
    }

    @Test
    void spring_boot_4_application_on_the_newest_java_acquires_locks() throws Exception {
        assertAcquiresLocks("4.1.2", "4.2.", true);
    }

    /** Runs the client with the application's own Netty version and with Curator. */
    private static void assertAcquiresLocks(String boot, String netty, boolean newestJava) throws Exception {
        Path project = application(boot);
        String classPath = classPath(boot);
        Path source = project.resolve("Application.java");
        try (InputStream in = PublishedClientIT.class.getResourceAsStream("/application/Application.java")) {
            Files.write(source, in.readAllBytes());
        }
        String javac = Path.of(System.getProperty("java.home"), "bin", "javac").toString();
        run(project, javac, "-proc:none", "-d", project.toString(), "-cp", classPath, source.toString());
        String output = run(
                project,
                java(newestJava).toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                project + ":" + classPath,
                "com.example.Application",
                cluster.server(1));
        assertThat(output)
                .contains("Boot " + boot, "Netty " + netty, "held 0x")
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
        Path installed = dir.resolve("local/io/latchkey");
        assertThat(installed.resolve("latchkey-bom/%1$s/latchkey-bom-%1$s.pom".formatted(VERSION)))
                .exists();
        for (String library : List.of("lock-client", "latchkey-spring-boot-starter", "latchkey-test")) {
            assertThat(installed.resolve("%1$s/%2$s/%1$s-%2$s-javadoc.jar".formatted(library, VERSION)))
                    .exists();
        }
    }

    @Test
    void sources_and_javadoc_jars_are_deployed() throws Exception {
        try (Stream<Path> deployed = Files.walk(dir.resolve("deployed/io/latchkey/lock-client"))) {
            assertThat(deployed.map(Path::toString))
                    .anyMatch(file -> file.endsWith("-sources.jar"))
                    .anyMatch(file -> file.endsWith("-javadoc.jar"));
        }
    }
}

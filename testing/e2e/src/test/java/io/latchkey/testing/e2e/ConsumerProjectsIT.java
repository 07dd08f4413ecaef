package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Builds the projects in {@code testing/consumers} against the installed libraries, without overriding any version. The
 * tests of each project change a live value and acquire a lock on the embedded server.
 */
@Tag("e2e")
@SharedWorkstation
class ConsumerProjectsIT {
    private static final String OLDEST_BOOT = "3.2.0";
    /** The directory of the installed JDKs on Linux. */
    private static final Path JVMS = Path.of("/usr/lib/jvm");

    private static final Path CURRENT_JDK = Path.of(System.getProperty("java.home"));

    private static final String BUILD = """
            cp -R testing/consumers/%1$s %2$s
            cd %2$s
            sed 's/@SPRING_BOOT@/%3$s/; s/@LATCHKEY@/%4$s/' pom.xml.in >pom.xml
            mvn -B -ntp -DfailIfNoTests -Djvm='%5$s/bin/java' -DargLine="$JVM_FLAGS -XX:+UseSerialGC" -Dunused.port=%7$d \\
              -Drelease.repository=file://$HOME/%6$s -Dtls.directory=$HOME/latchkey/integrations/latchkey-test/src/test/tls package
            """;

    private static Workstation workstation;

    @BeforeAll
    static void install(Workstation shared) throws Exception {
        workstation = shared;
        workstation.installLibraries();
    }

    /** Builds a copy of a project, runs its tests on the JDK, and returns its build directory. */
    private static Path build(String project, String boot, Path jdk) throws InterruptedException {
        String copy = project + boot;
        Path repository = workstation.home().relativize(workstation.sharedRepository());
        workstation.maven(
                BUILD.formatted(project, "~/" + copy, boot, Workstation.VERSION, jdk, repository, Ports.free()));
        return workstation.home().resolve(copy).resolve("target");
    }

    /** Returns the version of a Spring Boot line that the starter is built with. */
    private static String latestBoot(int line) throws IOException {
        String pom = Files.readString(Repository.ROOT.resolve("integrations/latchkey-spring-boot-starter/pom.xml"));
        Matcher version =
                Pattern.compile("<spring-boot-" + line + ".version>(.*)<").matcher(pom);
        assertThat(version.find()).isTrue();
        return version.group(1);
    }

    /** Returns the home directory of a JDK 25, from the locations that {@code .ci/tools} checks. */
    private static Path jdk25() throws IOException {
        if (Runtime.version().feature() == 25) {
            return CURRENT_JDK;
        }
        try (Stream<Path> homes = Files.isDirectory(JVMS) ? Files.list(JVMS) : Stream.empty()) {
            Path unpacked = Repository.ROOT.resolve("target/tools/jdk25/lib/jvm");
            for (Path home : Stream.concat(homes.sorted(), Stream.of(unpacked)).toList()) {
                Path release = home.resolve("release");
                if (Files.exists(release) && Files.readString(release).contains("JAVA_VERSION=\"25")) {
                    return home;
                }
            }
        }
        return Tools.missing("JDK 25");
    }

    private static void assertPackagesNoServerLibrary(Path target) throws IOException {
        try (JarFile jar = new JarFile(target.resolve("application-1.jar").toFile())) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .anyMatch(name -> name.startsWith("BOOT-INF/lib/lock-client"))
                    .noneMatch(name -> name.matches("BOOT-INF/lib/(latchkey-test|netty|vertx|jackson|kotlin).*"));
        }
    }

    @Test
    @Tag("long")
    void oldest_spring_boot_passes_its_tests() throws Exception {
        assertPackagesNoServerLibrary(build("spring-boot", OLDEST_BOOT, CURRENT_JDK));
    }

    @Test
    void newest_spring_boot_passes_its_tests_on_java_25() throws Exception {
        assertPackagesNoServerLibrary(build("spring-boot", latestBoot(4), jdk25()));
    }

    @Test
    @Tag("long")
    void webflux_passes_its_tests() throws Exception {
        assertThat(build("webflux", latestBoot(3), CURRENT_JDK).resolve("application-1.jar"))
                .exists();
    }

    @Test
    @Tag("long")
    void quarkus_passes_its_tests() throws Exception {
        assertThat(build("quarkus", "", CURRENT_JDK).resolve("quarkus-app/quarkus-run.jar"))
                .exists();
    }
}

package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    private static final String BUILD = """
            cp -R testing/consumers/%1$s %2$s
            cd %2$s
            sed 's/@SPRING_BOOT@/%3$s/; s/@LATCHKEY@/%4$s/' pom.xml.in >pom.xml
            mvn -B -ntp -DfailIfNoTests -DargLine="$JVM_FLAGS -XX:+UseSerialGC" -Dunused.port=%6$d \\
              -Drelease.repository=file://$HOME/%5$s -Dtls.directory=$HOME/latchkey/integrations/latchkey-test/src/test/tls package
            """;

    private static Workstation workstation;

    @BeforeAll
    static void install(Workstation shared) throws Exception {
        workstation = shared;
        workstation.installLibraries();
    }

    /** Builds a copy of a project, runs its tests, and returns its build directory. */
    private static Path build(String project, String boot) throws InterruptedException {
        String copy = project + boot;
        Path repository = workstation.home().relativize(workstation.sharedRepository());
        workstation.maven(BUILD.formatted(project, "~/" + copy, boot, Workstation.VERSION, repository, Ports.free()));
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
        assertPackagesNoServerLibrary(build("spring-boot", latestBoot(3)));
    }

    @Test
    void newest_spring_boot_passes_its_tests_without_jvm_warnings() throws Exception {
        Path target = build("spring-boot", latestBoot(4));
        assertPackagesNoServerLibrary(target);

        // Only the test with @EmbeddedLatchkey, because the JVM reports only the first caller of each kind.
        String test =
                "mvn -B -ntp -f ~/%s -Dtest=ApplicationTest -Dunused.port=%d -Drelease.repository=file://$HOME/%s test"
                        .formatted(
                                target.getParent().getFileName(),
                                Ports.free(),
                                workstation.home().relativize(workstation.sharedRepository()));
        try (Program run = workstation.start(test)) {
            assertThat(run.awaitExit(Duration.ofMinutes(10))).as(run::output).isZero();
            assertThat(run.output().lines())
                    .filteredOn(line -> line.startsWith("WARNING:"))
                    .as("JVM warnings, except those about Mockito's agent")
                    .allMatch(line -> line.matches(".*(agent|serviceability tool).*"));
        }
    }

    /** Uses Spring Boot 3, whose Netty is incompatible with the one in the embedded server. */
    @Test
    @Tag("long")
    void webflux_passes_its_tests() throws Exception {
        assertThat(build("webflux", latestBoot(3)).resolve("application-1.jar")).exists();
    }

    @Test
    @Tag("long")
    void quarkus_passes_its_tests() throws Exception {
        assertThat(build("quarkus", "").resolve("quarkus-app/quarkus-run.jar")).exists();
    }
}

package io.latchkey.spring.internal.aot;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LockClient;
import io.latchkey.test.LatchkeyServer;
import io.latchkey.test.spring.EmbeddedLatchkey;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.AotDetector;
import org.springframework.aot.generate.FileSystemGeneratedFiles;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.aot.TestContextAotGenerator;

/** Generates, compiles and runs a test context as {@code process-test-aot} does. AOT mode applies to a whole JVM. */
@Tag("long")
class EmbeddedServerAotTest {
    @Configuration(proxyBeanMethods = false)
    static class Shop {}

    @SpringBootTest(classes = Shop.class, properties = "spring.config.import=latchkey:shop")
    @EmbeddedLatchkey(keys = "shop/greeting=hello")
    static class Sample {
        @Autowired
        LatchkeyServer server;

        @Autowired
        LockClient locks;

        @Autowired
        GenericApplicationContext context;

        @Value("${greeting}")
        String greeting;

        public static void main(String[] args) throws Exception {
            if (!AotDetector.useGeneratedArtifacts()) {
                new TestContextAotGenerator(new FileSystemGeneratedFiles(kind -> Path.of(args[0])))
                        .processAheadOfTime(Stream.of(Sample.class));
                return;
            }
            Sample test = new Sample();
            new TestContextManager(Sample.class).prepareTestInstance(test);
            // Spring Boot 3 lets a customizer replace a generated definition, whereas Spring Boot 4 fails to start.
            var imports =
                    (AbstractBeanDefinition) test.context.getBeanDefinition("io.latchkey.test.spring.StarterImports");
            assertThat(imports.getInstanceSupplier())
                    .as("the generated supplier")
                    .isNotNull();
            test.server.lockClient("other").lock("job").acquire();
            System.out.println(test.greeting + ", excluded "
                    + test.locks.lock("job").tryAcquire().isEmpty());
        }
    }

    @TempDir
    Path generated;

    private String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                + File.pathSeparator
                + generated;
    }

    private String runSample(String option) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        option,
                        "-cp",
                        classPath(),
                        Sample.class.getName(),
                        generated.toString())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Timeout(300)
    void a_generated_test_context_uses_the_embedded_server() throws Exception {
        runSample("-Dspring.aot.processing=true");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath()));
        try (Stream<Path> files = Files.walk(generated)) {
            files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();

        assertThat(runSample("-Dspring.aot.enabled=true")).contains("hello, excluded true");
    }
}

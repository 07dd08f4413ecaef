package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.Application;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

/** An application that has Spring Boot and the starter, and nothing else. */
@Tag("e2e")
class OptionalDependenciesTest {
    private static final Pattern OPTIONAL = Pattern.compile(
            "reactor-core|reactive-streams|spring-(tx|integration|messaging|cloud|boot-.*actuator|boot-health)|shedlock|micrometer-core");

    private static URL url(String entry) {
        try {
            return Path.of(entry).toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void application_starts_without_the_optional_dependencies() throws Exception {
        String path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        List<String> all = List.of(path.split(File.pathSeparator));
        URL[] urls = all.stream()
                .filter(entry -> !OPTIONAL.matcher(entry).find())
                .map(OptionalDependenciesTest::url)
                .toArray(URL[]::new);
        assertThat(urls.length).isLessThan(all.size() - 4);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader minimalLoader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(minimalLoader);
            Object context = minimalLoader
                    .loadClass(SpringApplication.class.getName())
                    .getMethod("run", Class.class, String[].class)
                    .invoke(null, minimalLoader.loadClass(Application.class.getName()), new String[0]);
            String[] beans = (String[])
                    context.getClass().getMethod("getBeanDefinitionNames").invoke(context);
            ((AutoCloseable) context).close();
            assertThat(Stream.of(beans).filter(bean -> bean.startsWith("latchkey")))
                    .contains("latchkeyLockClient")
                    .doesNotContain("latchkeyLockRegistry", "latchkeyLockProvider", "latchkeyHealthIndicator");
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}

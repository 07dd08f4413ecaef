package io.latchkey.spring.internal.refresh;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.spring.KotlinCompiler;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class LiveRecordKotlinTest extends ApplicationFixture {
    @Test
    void kotlin_data_class_receives_valid_updates_and_keeps_its_defaults(@TempDir Path classes) throws Exception {
        KotlinCompiler.compile(Path.of("src/test/kotlin/DataClasses.kt"), classes);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> type = loader.loadClass("Orders");
            start(type);
            Supplier<?> orders = (Supplier<?>) context.getBean(type);
            assertThat(put("pool.max-size", "20")).contains(APPLIED);
            assertThat(put("pool.max-size", "0")).contains(REFUSED);
            assertThat(orders.get()).isEqualTo("Pool(maxSize=20, timeout=PT5S)");
        }
    }
}

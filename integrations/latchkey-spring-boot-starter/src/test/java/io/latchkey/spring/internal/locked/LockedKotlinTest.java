package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.spring.KotlinCompiler;
import io.latchkey.spring.LockFixture;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles a Kotlin bean with the real compiler, which only this test's Surefire executions have on the class path. */
@Tag("e2e")
class LockedKotlinTest {
    @Test
    void coroutines_and_flows_run_under_the_lock(@TempDir Path classes) throws Exception {
        KotlinCompiler.compile(Path.of("src/test/kotlin/Coroutines.kt"), classes);
        try (LockFixture locks = new LockFixture();
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> bean = loader.loadClass("CoroutineWork");
            Class<?> scenario = loader.loadClass("CoroutineScenario");
            Class<?> cancellation = loader.loadClass("CancellationScenario");
            try (var context = locks.context(Map.of(), setup -> {
                setup.setClassLoader(loader);
                setup.register(bean, scenario, cancellation);
            })) {
                assertThat(((Callable<?>) context.getBean(scenario)).call())
                        .isEqualTo(Map.of(
                                "most callers inside",
                                1,
                                "results",
                                List.of(0, 1, 2, 3),
                                "nested",
                                "shipped",
                                "skipped",
                                List.of(),
                                "held while collecting",
                                List.of(true, true),
                                "nulls",
                                Arrays.asList(1, null, 2),
                                "nulls after suspending",
                                true,
                                "free after cancellation",
                                true));
                assertThat(((Callable<?>) context.getBean(cancellation)).call()).isEqualTo(List.of());
            }
            Class<?> skipping = loader.loadClass("Skipping");
            Class<?> skippingScenario = loader.loadClass("SkippingScenario");
            locks.other.lock("held").acquire();
            try (var context = locks.context(Map.of(), setup -> {
                setup.setClassLoader(loader);
                setup.register(skipping, skippingScenario);
            })) {
                assertThat(((Callable<?>) context.getBean(skippingScenario)).call())
                        .isEqualTo(Arrays.asList(
                                "the non-null Kotlin type String",
                                true,
                                null,
                                Optional.empty(),
                                Optional.empty(),
                                true));
            }
            ThrowingConsumer<String> start = name -> {
                Class<?> type = loader.loadClass(name);
                locks.context(Map.of(), setup -> {
                            setup.setClassLoader(loader);
                            setup.register(type);
                        })
                        .close();
            };
            assertThatThrownBy(() -> start.accept("ReturnsDeferred"))
                    .hasMessageContaining("@Locked cannot protect ReturnsDeferred.work");
            for (String name : List.of("CallsInCoroutine", "CallsAfterSuspending", "CallsByReference")) {
                assertThatThrownBy(() -> start.accept(name), name)
                        .hasMessageContainingAll("Orders.ship", "bypasses the proxy");
            }
            start.accept("CallsProxy");
        }
    }
}

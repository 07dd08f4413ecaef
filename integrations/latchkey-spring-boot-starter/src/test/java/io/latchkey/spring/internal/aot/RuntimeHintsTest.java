package io.latchkey.spring.internal.aot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigValue;
import io.latchkey.spring.LatchkeyProperties;
import io.latchkey.spring.Locked;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.predicate.ReflectionHintsPredicates;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;

class RuntimeHintsTest {
    record Limits(int idle) {}

    @ConfigurationProperties("pool")
    record Pool(int max, Limits limits) {}

    static class Orders {
        @Value("${greeting:none}")
        volatile String greeting;

        Orders(ConfigValue<Pool> pool) {}

        @Locked("orders/#{#id}")
        public void ship(long id) {}
    }

    static class CallsItself {
        @Locked("orders")
        public void ship() {}

        public Runnable task() {
            return this::ship;
        }
    }

    private final DefaultGenerationContext generation = new DefaultGenerationContext(
            new ClassNameGenerator(ClassName.get(Orders.class.getPackageName(), "Application")),
            new InMemoryGeneratedFiles());

    private void process(Class<?> bean) {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.register(LatchkeyAutoConfiguration.class, bean);
            new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
        }
    }

    @Test
    void build_fails_for_a_call_that_bypasses_its_lock() {
        assertThatThrownBy(() -> process(CallsItself.class)).hasMessageContaining("bypasses the proxy");
    }

    @Test
    void hints_cover_live_records_refreshed_fields_and_the_starters_properties() throws Exception {
        process(Orders.class);
        ReflectionHintsPredicates reflection = RuntimeHintsPredicates.reflection();
        assertThat(reflection
                        .onConstructor(Pool.class.getDeclaredConstructors()[0])
                        .invoke())
                .accepts(generation.getRuntimeHints());
        assertThat(List.of(
                        reflection
                                .onConstructor(Limits.class.getDeclaredConstructors()[0])
                                .invoke(),
                        reflection.onType(LatchkeyProperties.Tls.class),
                        reflection.onField(Orders.class.getDeclaredField("greeting")),
                        reflection
                                .onMethod(Orders.class.getMethod("ship", long.class))
                                .invoke(),
                        reflection.onType(
                                TypeReference.of(
                                        "org.springframework.boot.context.properties.ConfigurationPropertiesBinder$ConfigurationPropertiesBinderFactory")),
                        reflection.onType(TypeReference.of("io.latchkey.spring.internal.environment.LatchkeyLoader")),
                        RuntimeHintsPredicates.resource()
                                .forResource(Orders.class.getName().replace('.', '/') + ".class")))
                .allMatch(hint -> hint.test(generation.getRuntimeHints()));
    }
}

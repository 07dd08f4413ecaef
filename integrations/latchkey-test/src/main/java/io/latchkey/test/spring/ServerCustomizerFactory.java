package io.latchkey.test.spring;

import io.latchkey.test.LatchkeyServer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/** Adds the server of an {@link EmbeddedLatchkey} test to the application context and to its cache key. */
final class ServerCustomizerFactory implements ContextCustomizerFactory {
    private static final String BEAN = "embeddedLatchkeyServer";

    /** Processes the imports without a {@code SpringApplication}, so before the server could be started. */
    private static final String EARLY_IMPORTS =
            "org.springframework.boot.test.context.ConfigDataApplicationContextInitializer";

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        ServerDefinition definition = ServerDefinition.of(testClass);
        if (definition == null) {
            return null;
        }
        if (attributes.stream()
                .flatMap(each -> Stream.of(each.getInitializers()))
                .anyMatch(initializer -> initializer.getName().equals(EARLY_IMPORTS))) {
            throw new IllegalStateException(testClass.getName() + " must not combine @EmbeddedLatchkey with"
                    + " ConfigDataApplicationContextInitializer, which would connect to the configured servers;"
                    + " use @SpringBootTest(classes = ...) instead");
        }
        return new Customizer(definition);
    }

    private record Customizer(ServerDefinition definition) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
            LatchkeyServer launched = ServerProperties.serverOf(context.getEnvironment());
            // Without Spring Boot's context loader, the launcher has not run.
            LatchkeyServer server =
                    launched != null ? launched : ServerProperties.start(definition, context.getEnvironment());
            beans.registerSingleton(BEAN, server);
            // Spring destroys beans in reverse order of registration, and no application bean exists yet.
            beans.registerDisposableBean(BEAN, server::close);
            if (!AotDetector.useGeneratedArtifacts()) { // A generated context already contains the imports.
                beans.registerBeanDefinition(
                        StarterImports.class.getName(), new RootBeanDefinition(StarterImports.class));
            }
        }
    }
}

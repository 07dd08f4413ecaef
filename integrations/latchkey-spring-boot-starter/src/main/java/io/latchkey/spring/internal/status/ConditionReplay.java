package io.latchkey.spring.internal.status;

import io.latchkey.client.RedactedException;
import io.latchkey.spring.internal.beans.ReconciliationRound;
import io.latchkey.spring.internal.environment.Lookups;
import io.latchkey.spring.internal.environment.PropertyChanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.CachingMetadataReaderFactory;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/**
 * Evaluates Spring Boot's conditions again, so that a changed property requires a restart only if a condition that
 * reads it would now decide differently.
 */
final class ConditionReplay {
    private static final Logger LOG = LoggerFactory.getLogger(ConditionReplay.class);

    private record Decision(
            String source,
            SpringBootCondition condition,
            AnnotatedTypeMetadata metadata,
            boolean matched,
            Lookups lookups) {}

    private @Nullable List<Decision> decisions;

    /**
     * Reports each decision that would now be different, and removes from {@code changed} the properties that the
     * replayed conditions account for.
     */
    void replay(
            ReconciliationRound round,
            PropertyChanges changes,
            Set<ConfigurationPropertyName> changed,
            BiConsumer<Set<ConfigurationPropertyName>, String> onDifferent) {
        if (decisions == null) {
            decisions = load(round);
        }
        Set<ConfigurationPropertyName> explained = new HashSet<>();
        for (Decision decision : decisions) {
            if (!changes.affecting(decision.lookups()).isEmpty()) {
                boolean same = isSame(decision, round);
                Set<ConfigurationPropertyName> inputs = changes.affecting(decision.lookups());
                explained.addAll(inputs);
                if (!same) {
                    onDifferent.accept(inputs, "'" + decision.source().replaceAll(".*[.$#]", "") + "'");
                }
            }
        }
        changed.removeAll(explained);
    }

    private static boolean isSame(Decision decision, ReconciliationRound round) {
        try {
            return round.reads.inspect(
                    decision.lookups(),
                    () -> decision.condition()
                                    .getMatchOutcome(new Context(round.context), decision.metadata())
                                    .isMatch()
                            == decision.matched());
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("Cannot evaluate the condition of {}", decision.source(), RedactedException.of(e));
            return false;
        }
    }

    private static List<Decision> load(ReconciliationRound round) {
        List<Decision> found = new ArrayList<>();
        MetadataReaderFactory readers = new CachingMetadataReaderFactory(round.context.getClassLoader());
        ConditionEvaluationReport.get(round.context.getBeanFactory())
                .getConditionAndOutcomesBySource()
                .forEach((source, outcomes) -> outcomes.forEach(each -> {
                    // Import filters test classes and beans; they read no properties and are expensive.
                    if (each.getCondition() instanceof SpringBootCondition condition
                            && !(condition instanceof AutoConfigurationImportFilter)) {
                        for (AnnotatedTypeMetadata metadata : metadataOf(source, readers)) {
                            Decision decision = new Decision(
                                    source,
                                    condition,
                                    metadata,
                                    each.getOutcome().isMatch(),
                                    new Lookups());
                            isSame(decision, round); // Learns the lookups.
                            if (decision.lookups().size() > 0) {
                                found.add(decision);
                            }
                        }
                    }
                }));
        return found;
    }

    /** @param source a class name, optionally followed by {@code #} and the name of a {@code @Bean} method */
    private static List<? extends AnnotatedTypeMetadata> metadataOf(String source, MetadataReaderFactory readers) {
        String[] parts = source.split("#", 2);
        try {
            AnnotationMetadata type = readers.getMetadataReader(parts[0]).getAnnotationMetadata();
            return parts.length == 1
                    ? List.of(type)
                    : type.getAnnotatedMethods(Bean.class.getName()).stream()
                            .filter(method -> method.getMethodName().equals(parts[1]))
                            .toList();
        } catch (IOException e) {
            LOG.debug("Cannot read {}; changes of its properties require a restart", source, e);
            return List.of();
        }
    }

    private record Context(ConfigurableApplicationContext context) implements ConditionContext {
        @Override
        public BeanDefinitionRegistry getRegistry() {
            return (BeanDefinitionRegistry) context.getBeanFactory();
        }

        @Override
        public ConfigurableListableBeanFactory getBeanFactory() {
            return context.getBeanFactory();
        }

        @Override
        public Environment getEnvironment() {
            return context.getEnvironment();
        }

        @Override
        public ResourceLoader getResourceLoader() {
            return context;
        }

        @Override
        public @Nullable ClassLoader getClassLoader() {
            return context.getClassLoader();
        }
    }
}

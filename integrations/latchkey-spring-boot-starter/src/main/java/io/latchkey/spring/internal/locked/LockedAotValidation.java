package io.latchkey.spring.internal.locked;

import io.latchkey.spring.Locked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Looks for self-invocations of {@link Locked} methods at build time, because a native image lacks most class files. */
final class LockedAotValidation implements BeanFactoryInitializationAotProcessor {
    @Override
    public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
            ConfigurableListableBeanFactory beans) {
        LockedMethods methods = new LockedMethods(beans);
        LockedPointcut pointcut = new LockedPointcut(beans, methods);
        Environment environment =
                beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
        LockedValidator validator = new LockedValidator(beans, methods, environment);
        for (String name : beans.getBeanDefinitionNames()) {
            Class<?> type = beans.getBeanDefinition(name).isAbstract() ? null : beans.getType(name, false);
            if (type != null && pointcut.hasLockedMethods(type)) {
                validator.validateCalls(name, type, LockedValidator.Proxying.SUBCLASS);
            }
        }
        return null;
    }
}

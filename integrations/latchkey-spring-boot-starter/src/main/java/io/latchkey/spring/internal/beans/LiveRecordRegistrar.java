package io.latchkey.spring.internal.beans;

import io.latchkey.client.ConfigValue;
import io.latchkey.spring.internal.environment.ReadTracker;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Defines a {@link LiveRecord} bean for each {@code ConfigValue<T>} that a bean injects, where {@code T} is annotated
 * with {@code @ConfigurationProperties}. The plain bean of such a type becomes lazy, so that its existence shows that
 * some code holds a value that is never updated. Running this twice has no further effect.
 */
public final class LiveRecordRegistrar implements BeanFactoryPostProcessor {
    private static final Logger LOG = LoggerFactory.getLogger(LiveRecordRegistrar.class);

    /** The name of the {@link ReadTracker} singleton in a context that imports namespaces. */
    public static final String TRACKER = "latchkeyReadTracker";

    private static final String NAME_PREFIX = "latchkeyLive-";

    private final ConfigurableApplicationContext context;

    public LiveRecordRegistrar(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Returns whether this class has defined the bean. */
    public static boolean isHandle(String beanName) {
        return beanName.startsWith(NAME_PREFIX);
    }

    /** Returns the types for which a bean factory has handles. */
    public static List<Class<?>> typesIn(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanDefinitionNames())
                .filter(LiveRecordRegistrar::isHandle)
                .<Class<?>>map(name -> beans.getBeanDefinition(name)
                        .getResolvableType()
                        .getGeneric()
                        .toClass())
                .toList();
    }

    /** Registers what binding needs in a native image, apart from the bound types. */
    public static void registerHints(ReflectionHints hints) {
        RecordBinder.registerHints(hints);
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        Set<Class<?>> injected = new LinkedHashSet<>();
        for (String name : beans.getBeanDefinitionNames()) {
            try {
                Class<?> type = beans.getBeanDefinition(name).isAbstract() ? null : beans.getType(name, false);
                if (type != null) {
                    collect(ClassUtils.getUserClass(type), injected);
                }
            } catch (BeansException | LinkageError | IllegalStateException | TypeNotPresentException e) {
                LOG.debug("Cannot introspect bean '{}'; Spring reports it if a dependency is missing", name, e);
            }
        }
        injected.forEach(this::register);
    }

    private static void collect(Class<?> bean, Set<Class<?>> found) {
        for (Class<?> type = bean; type != null && type.getClassLoader() != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getAnnotations().length > 0 && mentionsHandle(field.getGenericType())) {
                    collect(ResolvableType.forField(field, bean), found);
                }
            }
            List<Executable> executables = new ArrayList<>(List.of(type.getDeclaredConstructors()));
            executables.addAll(List.of(ReflectionUtils.getDeclaredMethods(type)));
            executables.removeIf(each -> each instanceof Method && each.getAnnotations().length == 0);
            for (Executable executable : executables) {
                for (Type parameter : executable.getGenericParameterTypes()) {
                    if (mentionsHandle(parameter)) {
                        collect(
                                ResolvableType.forType(
                                        parameter, ResolvableType.forClass(bean).as(type)),
                                found);
                    }
                }
            }
        }
    }

    private static boolean mentionsHandle(Type type) {
        return type instanceof ParameterizedType generic
                && (generic.getRawType() == ConfigValue.class
                        || Stream.of(generic.getActualTypeArguments()).anyMatch(LiveRecordRegistrar::mentionsHandle));
    }

    /** Also looks into wrappers such as {@code ObjectProvider} and {@code Optional}. */
    private static void collect(ResolvableType dependency, Set<Class<?>> found) {
        if (dependency.toClass() != ConfigValue.class) {
            Stream.of(dependency.getGenerics())
                    .filter(each -> mentionsHandle(each.getType()))
                    .forEach(each -> collect(each, found));
        } else if (annotationOf(dependency.getGeneric().toClass()) != null) {
            found.add(dependency.getGeneric().toClass());
        }
    }

    private static @Nullable ConfigurationProperties annotationOf(Class<?> type) {
        return AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class);
    }

    private <T> void register(Class<T> type) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        ResolvableType handleType = ResolvableType.forClassWithGenerics(ConfigValue.class, type);
        ConfigurableApplicationContext owner = owner();
        if (beans.getBeanNamesForType(handleType, true, false).length > 0
                && !beans.containsBeanDefinition(NAME_PREFIX + type.getName())) {
            return; // The application defines its own.
        }
        if (BindConstructorProvider.DEFAULT.getBindConstructor(type, false) == null) {
            throw new IllegalStateException(
                    "cannot inject ConfigValue<" + type.getName()
                            + ">: the type must be bound by its constructor, like a record or a Kotlin data class; inject a bean with setters directly");
        }
        for (String plain : beans.getBeanNamesForType(type, true, false)) {
            if (beans.containsBeanDefinition(plain)
                    && RecordBinder.isConstructorBound(beans.getBeanDefinition(plain))) {
                beans.getBeanDefinition(plain).setLazyInit(true);
            }
        }
        String name = NAME_PREFIX + type.getName();
        if (owner.getBeanFactory().getBeanNamesForType(handleType, true, false).length == 0) {
            ((BeanDefinitionRegistry) owner.getBeanFactory())
                    .registerBeanDefinition(name, definition(name, type, owner));
        }
    }

    /** Returns the nearest context that receives changes, or this context if there is none. */
    private ConfigurableApplicationContext owner() {
        for (ApplicationContext each = context; each != null; each = each.getParent()) {
            if (each instanceof ConfigurableApplicationContext candidate && candidate.containsLocalBean(TRACKER)) {
                return candidate;
            }
        }
        return context;
    }

    private static <T> BeanDefinition definition(String name, Class<T> type, ConfigurableApplicationContext owner) {
        String prefix = Objects.requireNonNull(annotationOf(type)).prefix();
        RootBeanDefinition definition = new RootBeanDefinition(LiveRecord.class);
        definition.setTargetType(ResolvableType.forClassWithGenerics(LiveRecord.class, type));
        definition.setInstanceSupplier(
                () -> new LiveRecord<>(type, prefix, new RecordBinder(owner).bind(name, type), (ReadTracker)
                        owner.getBeanFactory().getSingleton(TRACKER)));
        definition.setLazyInit(false); // Invalid values fail the startup.
        definition.setFallback(true); // Prefers the application's own beans for a ConfigValue<?>.
        return definition;
    }
}

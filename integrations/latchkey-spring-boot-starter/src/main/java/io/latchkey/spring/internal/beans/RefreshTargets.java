package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.beans.BeanRecord.Lifetime;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.objenesis.ObjenesisException;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

/** Finds the targets of an application and keeps them in write order. Confined to the refresher thread. */
public final class RefreshTargets {
    private static final Logger LOG = LoggerFactory.getLogger(RefreshTargets.class);

    /** A target may use what the kinds before it have written. */
    private static final List<Class<?>> WRITE_ORDER = List.of(
            LogLevelTarget.class,
            LiveRecordTarget.class,
            PropertiesBeanTarget.class,
            ValueObjectTarget.class,
            ConnectionPoolTarget.class,
            InjectedValueTarget.class,
            ScopedBeanTarget.class);

    private final BeanGraph graph;
    private final BeanObserver observer;
    private final RecordBinder binder;
    private final ConfigurableListableBeanFactory beans;
    private final Map<BeanRecord, List<RefreshTarget>> observed = new LinkedHashMap<>();

    /** Targets that only check values, for beans that are lazy or scoped and so may be created later. */
    private final Map<String, List<RefreshTarget>> declared = new HashMap<>();

    private final List<RefreshTarget> all = new ArrayList<>();
    private @Nullable LogLevelTarget logLevels;

    public RefreshTargets(ApplicationContext context, BeanGraph graph, BeanObserver observer) {
        this.observer = observer;
        this.binder = new RecordBinder(context);
        this.graph = graph;
        this.beans = graph.beans;
    }

    public List<RefreshTarget> all() {
        return all;
    }

    /** Adds targets for beans that were created since the last call. */
    public void update(ReconciliationRound round, @Nullable SpringCloudBridge cloud) {
        for (RefreshTarget target : all) {
            if (target instanceof ValueObjectTarget value
                    && value.isDisposable()
                    && beans instanceof DefaultListableBeanFactory factory) {
                factory.destroySingleton(value.beanName());
            }
        }
        if (!graph.update(observer.records()) && !all.isEmpty()) {
            return;
        }
        LoggingSystem logging = beans.getBeanProvider(LoggingSystem.class).getIfUnique();
        if (logLevels == null && logging != null) {
            logLevels = new LogLevelTarget(logging, round);
        }
        observed.keySet().retainAll(new HashSet<>(graph.all()));
        for (BeanRecord record : graph.all()) {
            observed.computeIfAbsent(record, same -> targetsOf(record, round, cloud));
            if (record.lifetime == Lifetime.SINGLETON) {
                declared.remove(record.name);
            }
        }
        for (String name : beans.getBeanDefinitionNames()) {
            if (!beans.containsSingleton(name) && !beans.isCurrentlyInCreation(name)) {
                declared.computeIfAbsent(name, same -> checksFor(name, round));
            }
        }
        all.clear();
        if (logLevels != null) {
            all.add(logLevels);
        }
        observed.values().forEach(all::addAll);
        declared.values().forEach(all::addAll);
        all.sort(Comparator.comparingInt(target -> WRITE_ORDER.indexOf(target.getClass())));
        for (RefreshTarget target : all) {
            if (target instanceof InjectedValueTarget value) {
                value.link(graph.all());
            }
        }
    }

    private List<RefreshTarget> targetsOf(
            BeanRecord record, ReconciliationRound round, @Nullable SpringCloudBridge cloud) {
        Object instance = record.instance;
        if (record.lifetime != Lifetime.SINGLETON || instance == null) {
            return record.lifetime == Lifetime.SINGLETON
                    ? List.of()
                    : List.of(new ScopedBeanTarget(record, graph, cloud));
        }
        if (instance instanceof LiveRecord<?> handle) {
            return List.of(new LiveRecordTarget<>(record, handle, binder));
        }
        RootBeanDefinition definition = definitionOf(record.name);
        List<RefreshTarget> targets =
                new ArrayList<>(valuesOf(record, ClassUtils.getUserClass(instance), definition, round));
        ConfigurationPropertyName prefix = record.prefix;
        PropertiesBeanTarget own = observer.propertiesOf(record);
        if (own != null) {
            targets.add(own);
        } else if (prefix != null && RecordBinder.isConstructorBound(definition)) {
            targets.add(new ValueObjectTarget(record, ClassUtils.getUserClass(instance), prefix, binder, graph));
        } else {
            record.direct.addAll(record.bound);
        }
        if (instance instanceof DataSource pool) {
            List<PropertiesBeanTarget> settings = new ArrayList<>();
            for (BeanRecord each : graph.dependenciesOf(record, other -> !(other.instance instanceof DataSource))) {
                PropertiesBeanTarget properties = observer.propertiesOf(each);
                if (properties != null && ConnectionPoolTarget.isDataSourceProperties(properties.bean)) {
                    settings.add(properties);
                }
            }
            if (own != null || !settings.isEmpty()) {
                targets.add(new ConnectionPoolTarget(record, pool, own, settings));
            }
        }
        return targets;
    }

    private List<RefreshTarget> checksFor(String name, ReconciliationRound round) {
        try {
            return declaredTargets(name, round);
        } catch (BeansException | IllegalStateException | ObjenesisException | LinkageError e) {
            LOG.debug("Cannot check values for bean '{}' before it is created", name, e);
            return List.of();
        }
    }

    private List<RefreshTarget> declaredTargets(String name, ReconciliationRound round) {
        RootBeanDefinition definition = definitionOf(name);
        boolean proxy = beans.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name));
        Class<?> type = definition.isAbstract() || proxy ? null : beans.getType(name, false);
        if (type == null) {
            return List.of();
        }
        BeanRecord standIn = new BeanRecord(name, Lifetime.SINGLETON, beans);
        standIn.createdFrom(round.desired);
        Class<?> userType = ClassUtils.getUserClass(type);
        List<RefreshTarget> checks = new ArrayList<>(valuesOf(standIn, userType, definition, round));
        ConfigurationProperties annotation = beans.findAnnotationOnBean(name, ConfigurationProperties.class, false);
        if (annotation == null) {
            return checks;
        }
        ConfigurationPropertyName prefix = ConfigurationPropertyName.of(annotation.prefix());
        if (RecordBinder.isConstructorBound(definition)) {
            checks.add(new ValueObjectTarget(standIn, userType, prefix, binder, graph));
        } else if (!Modifier.isAbstract(userType.getModifiers())) {
            Validated validated = beans.findAnnotationOnBean(name, Validated.class, false);
            Bindable<?> bindable = validated == null
                    ? Bindable.of(userType)
                    : Bindable.of(userType).withAnnotations(validated);
            checks.add(new PropertiesBeanTarget(
                    standIn, PropertiesValidator.allocate(userType), bindable, annotation, false));
        }
        return checks;
    }

    private RootBeanDefinition definitionOf(String name) {
        return (RootBeanDefinition) beans.getMergedBeanDefinition(name);
    }

    private static List<InjectedValueTarget> valuesOf(
            BeanRecord record, Class<?> type, RootBeanDefinition definition, ReconciliationRound round) {
        try {
            Constructor<?>[] constructors = type.getDeclaredConstructors();
            Executable creator = definition.getFactoryMethodName() != null
                    ? definition.getResolvedFactoryMethod()
                    : constructors.length == 1 ? constructors[0] : autowired(constructors);
            return InjectedValueTarget.of(record, type, creator, round);
        } catch (LinkageError | IllegalStateException e) {
            // Its reads then remain one-time reads, so a change is reported as requiring a restart.
            LOG.debug("Cannot introspect bean '{}', because a class that it refers to is missing", record.name, e);
            return List.of();
        }
    }

    private static @Nullable Constructor<?> autowired(Constructor<?>[] constructors) {
        for (Constructor<?> each : constructors) {
            Autowired annotation = each.getAnnotation(Autowired.class);
            if (annotation != null && annotation.required()) {
                return each;
            }
        }
        return null;
    }
}

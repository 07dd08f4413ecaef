package io.latchkey.spring.internal.beans;

import io.latchkey.spring.internal.beans.BeanRecord.Lifetime;
import io.latchkey.spring.internal.environment.ReadTracker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.config.PlaceholderConfigurerSupport;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Follows the creation of beans, so that {@link ReadTracker} can attribute each lookup to a bean and a step. */
public final class BeanObserver implements InstantiationAwareBeanPostProcessor {
    private final ConfigurableListableBeanFactory beans;
    private final ReadTracker reads;
    private final Map<String, BeanRecord> records = new LinkedHashMap<>();
    private final List<BeanRecord> scoped = new CopyOnWriteArrayList<>();
    private final Map<BeanRecord, PropertiesBeanTarget> propertiesBeans = new ConcurrentHashMap<>();
    public final ValidationMode validation = new ValidationMode();

    public BeanObserver(ConfigurableListableBeanFactory beans, ReadTracker reads) {
        this.beans = beans;
        this.reads = reads;
    }

    /** Must be called before the context is refreshed, so that this is the first post-processor. */
    public void install(ConfigurableApplicationContext context) {
        beans.addBeanPostProcessor(this);
        ConfigurationPropertiesBindHandlerAdvisor advisor = BindingObserver::new;
        beans.registerSingleton("latchkeyBindingObserver", advisor);
        context.addBeanFactoryPostProcessor(factory -> observeExpressions());
    }

    /** Surrounds Spring's placeholder resolver with two pass-through resolvers. */
    private void observeExpressions() {
        if (beans.getBeanNamesForType(PlaceholderConfigurerSupport.class, true, false).length == 0) {
            return; // Spring adds its default resolver only if there is no other.
        }
        beans.addEmbeddedValueResolver(text -> {
            BeanRecord bean = currentBean();
            if (bean != null) {
                bean.beginExpression(text);
            }
            return text;
        });
        BeanFactoryPostProcessor last = factory -> factory.addEmbeddedValueResolver(result -> {
            BeanRecord bean = currentBean();
            if (bean != null) {
                bean.endExpression(result);
            }
            return result;
        });
        beans.registerSingleton("latchkeyExpressionObserver", last);
    }

    /** Returns the beans that have been created, in the order in which their creation started. */
    List<BeanRecord> records() {
        List<BeanRecord> all;
        synchronized (records) {
            all = new ArrayList<>(records.values());
        }
        all.removeIf(bean -> bean.lifetime == Lifetime.SINGLETON && !(bean.initialized && isInUse(bean.name)));
        return all;
    }

    /** Returns a bean that is not a singleton and that the calling thread is creating, or null if there is none. */
    public @Nullable BeanRecord scopedInCreation() {
        return scoped.stream().filter(BeanRecord::isInCreation).findFirst().orElse(null);
    }

    private boolean isInUse(String name) {
        return beans.containsSingleton(name) || beans.isCurrentlyInCreation(name);
    }

    /** Returns null unless the bean is a singleton {@code @ConfigurationProperties} JavaBean. */
    @Nullable
    PropertiesBeanTarget propertiesOf(BeanRecord bean) {
        return propertiesBeans.get(bean);
    }

    /** Spring calls this only for the first instance of a bean definition. */
    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> beanClass, String name) {
        begin(name);
        return null;
    }

    @Override
    public boolean postProcessAfterInstantiation(Object instance, String name) {
        observe(instance, name, true);
        return true;
    }

    /** Spring skips {@link #postProcessAfterInstantiation} for records. */
    @Override
    public Object postProcessBeforeInitialization(Object instance, String name) {
        observe(instance, name, false);
        return instance;
    }

    private void observe(Object instance, String name, boolean injecting) {
        BeanRecord bean = current(name);
        if (bean == null) {
            bean = begin(name);
        }
        if (bean != null) {
            bean.abandonExpression();
            bean.createdFrom(bean.lifetime == Lifetime.SINGLETON ? bean.snapshot() : reads.snapshot());
            if (bean.instance == null) {
                bean.type = ClassUtils.getUserClass(instance);
                bean.instance = bean.lifetime == Lifetime.SINGLETON ? instance : null;
            }
            bean.injecting = injecting;
            if (!injecting && bean.lifetime == Lifetime.SINGLETON) {
                InjectedValueTarget.captureInjected(bean, instance);
            }
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object instance, String name) {
        BeanRecord bean = current(name);
        if (bean != null && !bean.initialized) {
            bean.initialized = true;
            reads.notifyNewReader();
        }
        return instance;
    }

    private @Nullable BeanRecord currentBean() {
        return (BeanRecord) reads.currentBean();
    }

    private @Nullable BeanRecord current(String name) {
        BeanRecord bean = currentBean();
        return bean != null && bean.name.equals(name) ? bean : null;
    }

    /** Returns null for inner beans and objects without a definition; their reads belong to the enclosing reader. */
    private @Nullable BeanRecord begin(String name) {
        if (!beans.containsBeanDefinition(name) || !beans.isCurrentlyInCreation(name)) {
            return null;
        }
        Lifetime lifetime = lifetimeOf(beans.getMergedBeanDefinition(name));
        BeanRecord bean;
        synchronized (records) {
            bean = records.get(name);
            if (bean == null || lifetime == Lifetime.SINGLETON) {
                if (bean != null) {
                    propertiesBeans.remove(bean);
                }
                bean = new BeanRecord(name, lifetime, beans);
                bean.lookedUpLater = reads.isRunning() && currentBean() == null;
                records.put(name, bean);
                if (lifetime != Lifetime.SINGLETON) {
                    scoped.add(bean);
                }
            }
            bean.createdFrom(reads.snapshot());
        }
        reads.enter(bean);
        return bean;
    }

    private static Lifetime lifetimeOf(BeanDefinition definition) {
        if (definition.isSingleton()) {
            return Lifetime.SINGLETON;
        }
        return switch (String.valueOf(definition.getScope())) {
            case "refresh" -> Lifetime.REFRESH;
            case "request" -> Lifetime.REQUEST;
            default -> Lifetime.OTHER;
        };
    }

    /** Observes one binding of a {@code @ConfigurationProperties} bean. */
    private final class BindingObserver extends AbstractBindHandler {
        private final boolean skipProperties = validation.isActive();
        private final @Nullable BeanRecord bean = currentBean();

        BindingObserver(BindHandler parent) {
            super(parent);
        }

        @Override
        @SuppressWarnings("NullAway") // Returning null skips the property.
        public <T> Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
            if (context.getDepth() > 0) {
                return skipProperties ? null : super.onStart(name, target, context);
            }
            ConfigurationProperties annotation = target.getAnnotation(ConfigurationProperties.class);
            if (bean != null && annotation != null) {
                bean.binding = true;
                bean.prefix = name;
                if (bean.lifetime == Lifetime.SINGLETON && target.getValue() != null) {
                    PropertiesBeanTarget properties =
                            new PropertiesBeanTarget(bean, target.getValue().get(), target, annotation, true);
                    reads.muted(() -> properties.captureDefaults(context.getSources()));
                    bean.slots = properties.slots();
                    propertiesBeans.put(bean, properties);
                }
            }
            return super.onStart(name, target, context);
        }

        @Override
        public void onFinish(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, @Nullable Object result)
                throws Exception {
            if (bean != null && context.getDepth() == 0) {
                bean.binding = false;
                PropertiesBeanTarget properties = propertiesOf(bean);
                if (properties != null) {
                    reads.muted(properties::captureBound);
                }
            }
            super.onFinish(name, target, context, result);
        }
    }
}

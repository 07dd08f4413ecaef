package io.latchkey.spring.internal.refresh;

import io.latchkey.spring.internal.beans.BeanObserver;
import io.latchkey.spring.internal.beans.LiveRecordRegistrar;
import io.latchkey.spring.internal.environment.EnabledProperty;
import io.latchkey.spring.internal.environment.ImportPrecedence;
import io.latchkey.spring.internal.environment.ImportedNamespace;
import io.latchkey.spring.internal.environment.LatchkeyLoader;
import io.latchkey.spring.internal.environment.NamespaceSource;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import io.latchkey.spring.internal.environment.ReadTracker;
import io.latchkey.spring.internal.environment.ReadTracker.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Prepares live configuration before any bean is created. It remembers the imported namespaces, because a library may
 * later replace their sources, and orders profile-specific files, which requires the active profiles.
 */
public final class LiveConfigurationInitializer
        implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String PROBE = "latchkey-reads";
    private static final String INITIALIZED = "latchkeyInitializer";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (context.getBeanFactory().containsSingleton(INITIALIZED)) {
            return;
        }
        follow(context);
        context.getBeanFactory().registerSingleton(INITIALIZED, this);
        context.addBeanFactoryPostProcessor(beans -> defineBeans(context));
    }

    /** Runs after the application's configuration classes have been processed. */
    private static void defineBeans(ConfigurableApplicationContext context) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        ApplicationContext parent = context.getParent();
        // A child context with its own imports, but without auto-configuration, uses the connection of its parent.
        if (parent != null
                && Reconciler.of(context) != null
                && beans.getBeanNamesForType(ConfigWatchLifecycle.class, true, false).length == 0
                && !inheritImports(context, parent)) {
            parent.getBeanProvider(ConfigWatchLifecycle.class)
                    .ifUnique(
                            watch -> beans.registerSingleton("latchkeyConfigWatchLifecycle", watch.forChild(context)));
        }
        new LiveRecordRegistrar(context).postProcessBeanFactory(beans);
    }

    /**
     * Replaces a child's copies of its parent's imports with the originals, so that the instance reports only one
     * status. Returns false, and changes nothing, if the child has an import that the parent lacks.
     */
    private static boolean inheritImports(ConfigurableApplicationContext child, ApplicationContext parent) {
        Reconciler own = Objects.requireNonNull(Reconciler.of(child));
        if (!(parent.getEnvironment() instanceof ConfigurableEnvironment inherited)
                || !(child.getBeanFactory() instanceof DefaultListableBeanFactory beans)) {
            return false;
        }
        MutablePropertySources originals = inherited.getPropertySources();
        List<NamespaceSource> copies = own.namespaces.stream()
                .flatMap(namespace -> namespace.sources().stream())
                .toList();
        if (!copies.stream().allMatch(copy -> originals.contains(copy.getName()))) {
            return false;
        }
        MutablePropertySources sources = child.getEnvironment().getPropertySources();
        copies.forEach(copy -> sources.replace(copy.getName(), Objects.requireNonNull(originals.get(copy.getName()))));
        originals.stream().filter(each -> each.getName().startsWith(PROBE)).forEach(sources::addFirst);
        ConfigurationPropertySources.attach(child.getEnvironment());
        beans.destroySingleton(Reconciler.BEAN);
        beans.destroySingleton(LiveRecordRegistrar.TRACKER);
        return true;
    }

    private static void follow(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        EnabledProperty.checkConsistent(environment);
        List<ImportedNamespace> found = new ArrayList<>(ImportedNamespace.in(environment));
        // A child context inherits the sources of its parent, which follows them.
        found.removeIf(namespace -> namespace.reads.hasContext());
        if (found.isEmpty()) {
            return;
        }
        ImportPrecedence.apply(environment); // For a context that SpringApplication did not create.
        List<ImportedNamespace> namespaces = List.copyOf(found);
        ReadTracker reads = namespaces.get(0).reads;
        reads.muted(() -> {
            for (ImportedNamespace namespace : namespaces) {
                namespace.stage(environment, List.of());
                namespace.commit();
                namespace.prune(environment);
            }
        });
        moveProbeFirst(environment.getPropertySources(), reads);
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        BeanObserver observer = new BeanObserver(beans, reads);
        reads.contextCreated(
                ImportedNamespace.capture(environment, namespaces, PropertySnapshot.EMPTY), observer::scopedInCreation);
        observer.install(context);
        reads.typed.install(environment);
        ChildContexts children = new ChildContexts(context, reads);
        context.addApplicationListener(children);
        beans.registerSingleton(LiveRecordRegistrar.TRACKER, reads);
        context.addApplicationListener(new StartupPhases(context, reads));
        beans.registerSingleton(Reconciler.BEAN, new Reconciler(context, namespaces, reads, observer, children.active));
    }

    private static void moveProbeFirst(MutablePropertySources sources, ReadTracker reads) {
        sources.remove(LatchkeyLoader.EARLY_PROBE);
        String name = PROBE;
        while (sources.contains(name)) {
            name += "-child"; // The parent's probe stays, because it sees the reads of the parent's imports.
        }
        PropertySource<?> probe = reads.newProbe(name);
        PropertySource<?> first = sources.iterator().next();
        if (ConfigurationPropertySources.isAttachedConfigurationPropertySource(first)) {
            sources.addAfter(first.getName(), probe);
        } else {
            sources.addFirst(probe);
        }
    }

    /** Runs the initializer during the context refresh. It does nothing if the initializer has already run. */
    public static final class Fallback implements BeanFactoryPostProcessor, ApplicationContextAware {
        private @Nullable ApplicationContext context;

        @Override
        public void setApplicationContext(ApplicationContext context) {
            this.context = context;
        }

        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
            if (context instanceof ConfigurableApplicationContext configurable
                    && !beans.containsSingleton(INITIALIZED)) {
                follow(configurable);
                defineBeans(configurable);
            }
        }
    }

    /** Startup ends when the application reports readiness, which follows its runners and ready listeners. */
    private record StartupPhases(ConfigurableApplicationContext context, ReadTracker reads)
            implements SmartApplicationListener {
        @Override
        public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
            return type == ContextRefreshedEvent.class || type == AvailabilityChangeEvent.class;
        }

        @Override
        public int getOrder() {
            return Ordered.HIGHEST_PRECEDENCE;
        }

        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            if (!context.equals(event.getSource())) {
                return;
            }
            if (event instanceof ContextRefreshedEvent) {
                reads.advanceTo(Phase.RUNNERS);
            } else if (event instanceof AvailabilityChangeEvent<?> change
                    && change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
                reads.advanceTo(Phase.RUNNING);
            }
        }
    }
}

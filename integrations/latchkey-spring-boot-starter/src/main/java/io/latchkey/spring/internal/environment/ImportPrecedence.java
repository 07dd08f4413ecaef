package io.latchkey.spring.internal.environment;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Lets published values override the files that are packaged with the application. Spring Boot ranks an import only above
 * the file that declares it, and thus below profile-specific files.
 */
public final class ImportPrecedence implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
    /** After Spring Boot has loaded the files at +10, and before it configures logging at +20. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 11;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        apply(event.getEnvironment());
    }

    /** Moves the packaged files that precede an import to just after the last one, in their order. Idempotent. */
    public static void apply(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        String lastImport = null;
        for (PropertySource<?> source : sources.stream().toList().reversed()) {
            if (lastImport == null && NamespaceSource.behind(source) != null) {
                lastImport = source.getName();
            } else if (lastImport != null && isPackaged(source)) {
                sources.addAfter(lastImport, source);
            }
        }
    }

    /** Goes by the name, which a library that wraps the source preserves. */
    private static boolean isPackaged(PropertySource<?> source) {
        return source.getName().startsWith("Config resource 'class path resource [");
    }
}

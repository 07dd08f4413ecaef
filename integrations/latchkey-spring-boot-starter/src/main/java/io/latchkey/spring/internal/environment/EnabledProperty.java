package io.latchkey.spring.internal.environment;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ResourceLoader;

/** Reads {@code latchkey.enabled}. It is a run-time switch and not a condition, so it also works with Spring AOT. */
public final class EnabledProperty {
    public static final String NAME = "latchkey.enabled";

    /** The empty source that takes the place of the imports of a disabled starter. */
    static final String SKIPPED_IMPORTS = "latchkey-disabled";

    private EnabledProperty() {}

    public static boolean isEnabled(Environment environment) {
        return Binder.get(environment).bind(NAME, Bindable.of(Boolean.class)).orElseGet(() -> true);
    }

    /**
     * Checks that the imports were processed with the final value of the property.
     *
     * @throws IllegalStateException if they were not
     */
    public static void checkConsistent(ConfigurableEnvironment environment) {
        boolean skipped = environment.getPropertySources().contains(SKIPPED_IMPORTS);
        boolean loaded =
                ImportedNamespace.in(environment).stream().anyMatch(namespace -> !namespace.reads.hasContext());
        boolean enabled = (skipped || loaded) && isEnabled(environment);
        if (enabled ? skipped : loaded) {
            throw new IllegalStateException(
                    NAME + " is " + enabled + ", but was " + !enabled
                            + " when spring.config.import was processed; it must be set in application.yaml, application-PROFILE.yaml, an environment variable or an argument");
        }
    }

    /**
     * Returns the value while imports are resolved. Spring Boot reads profile-specific files only after the imports of
     * {@code application.yaml}, so this looks ahead at those in the standard locations.
     */
    static boolean isEnabledDuringImport(Binder binder, Set<String> configNames, ResourceLoader resources) {
        AtomicBoolean overridesFiles = new AtomicBoolean();
        BindHandler origin = new BindHandler() {
            @Override
            public Object onSuccess(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
                overridesFiles.set(!isFromFile(Origin.from(context.getConfigurationProperty())));
                return result;
            }
        };
        boolean enabled = binder.bind(NAME, Bindable.of(Boolean.class), origin).orElseGet(() -> true);
        if (!overridesFiles.get()) {
            for (PropertySource<?> document : new ProfileDocuments(binder, configNames, resources).load()) {
                Binder own = new Binder(ConfigurationPropertySources.from(document), placeholdersFrom(binder));
                enabled = own.bind(NAME, Boolean.class).orElse(enabled);
            }
        }
        return enabled;
    }

    private static PlaceholdersResolver placeholdersFrom(Binder binder) {
        PropertySource<Binder> bound = new PropertySource<>("bound", binder) {
            @Override
            public @Nullable Object getProperty(String name) {
                return binder.bind(
                                ConfigurationPropertyName.adapt(
                                        name.toLowerCase(Locale.ROOT).replace('_', '.'), '.'),
                                Bindable.of(String.class))
                        .orElse(null);
            }
        };
        return new PropertySourcesPlaceholdersResolver(List.of(bound));
    }

    private static boolean isFromFile(@Nullable Origin origin) {
        return origin instanceof TextResourceOrigin
                || (origin instanceof PropertySourceOrigin outer
                        && OriginLookup.getOrigin(outer.getPropertySource(), outer.getPropertyName())
                                instanceof TextResourceOrigin);
    }
}

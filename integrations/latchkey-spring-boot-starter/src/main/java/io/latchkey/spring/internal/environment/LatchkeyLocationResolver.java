package io.latchkey.spring.internal.environment;

import io.latchkey.spring.LatchkeyProperties;
import io.latchkey.spring.internal.connection.ClientOptionsMapper;
import io.latchkey.spring.internal.connection.UnknownProperties;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.io.ResourceLoader;

/** Resolves {@code spring.config.import=latchkey:NAMESPACE}. Not thread-safe. */
final class LatchkeyLocationResolver implements ConfigDataLocationResolver<ConfigDataResource> {

    /** The imports that were seen before the application's files were read. */
    private final Set<ConfigDataLocation> waiting = new HashSet<>();

    private final ResourceLoader resources;

    /** Called by Spring Boot. */
    LatchkeyLocationResolver(ResourceLoader resources) {
        this.resources = resources;
    }

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.hasPrefix(LatchkeyResource.PREFIX);
    }

    @Override
    public List<ConfigDataResource> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        String prefix = location.getNonPrefixedValue(LatchkeyResource.PREFIX);
        if (prefix.isBlank()) {
            throw new IllegalArgumentException("spring.config.import=" + location
                    + " must specify a namespace, for example " + LatchkeyResource.PREFIX + "orders");
        }
        if (isTooEarly(context) && waiting.add(location)) {
            return List.of(); // Spring Boot resolves the location again after reading all files.
        }
        Binder binder = context.getBinder();

        Set<String> configNames = new HashSet<>(Set.of("application"));
        binder.bind("spring.config.name", Bindable.listOf(String.class)).ifBound(configNames::addAll);
        if (!EnabledProperty.isEnabledDuringImport(binder, configNames, resources)) {
            return List.of(SkippedImportLoader.RESOURCE);
        }
        UnknownProperties.reject(binder); // Before the credentials are sent.
        LatchkeyProperties properties = binder.bindOrCreate(ClientOptionsMapper.PREFIX, LatchkeyProperties.class);
        return List.of(new LatchkeyResource(
                prefix,
                // A rollout can select an instance by its application, and must do so before the beans are created.
                ClientOptionsMapper.builder(properties, binder, applicationName(binder)),
                location.isOptional(),
                ClientOptionsMapper.isEmbedded(binder),
                waiting.contains(location),
                Set.copyOf(configNames)));
    }

    /**
     * Detects an import from the arguments or the environment, which is resolved before {@code application.yaml} can
     * supply the server addresses.
     */
    private static boolean isTooEarly(ConfigDataLocationResolverContext context) {
        return context.getParent() == null
                && !context.getBinder()
                        .bind(ClientOptionsMapper.PREFIX + ".servers", String.class)
                        .isBound();
    }

    private static @Nullable String applicationName(Binder binder) {
        return binder.bind("spring.application.name", String.class).orElse(null);
    }
}

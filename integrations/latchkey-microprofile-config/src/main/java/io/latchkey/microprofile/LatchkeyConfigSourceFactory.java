package io.latchkey.microprofile;

import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Creates the Latchkey config sources for SmallRye Config, which Quarkus and WildFly use. Settings are read from all
 * other config sources, including {@code application.properties}.
 */
public final class LatchkeyConfigSourceFactory implements ConfigSourceFactory {
    /** Quarkus asks for all sources while it builds an application too, and then there is one with this in its name. */
    private static final String QUARKUS_BUILDS = "Build system";

    @Override
    public Iterable<ConfigSource> getConfigSources(ConfigSourceContext context) {
        if (context.getConfigSources().stream()
                .anyMatch(source -> source.getName().contains(QUARKUS_BUILDS))) {
            return List.of(); // a build needs no server, and keeps no values of one
        }
        return new SourceSettings(
                        name -> context.getValue(name).getValue(),
                        context.getConfigSources(),
                        text -> text.replace("$", "\\$"))
                .sources();
    }
}

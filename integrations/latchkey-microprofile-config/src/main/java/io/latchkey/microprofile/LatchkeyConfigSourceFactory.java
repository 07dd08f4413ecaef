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
    /** Quarkus also requests all sources at build time, when one source has this in its name. */
    private static final String QUARKUS_BUILDS = "Build system";

    @Override
    public Iterable<ConfigSource> getConfigSources(ConfigSourceContext context) {
        if (context.getConfigSources().stream()
                .anyMatch(source -> source.getName().contains(QUARKUS_BUILDS))) {
            return List.of(); // A build needs no server and must not capture its values.
        }
        return new SourceSettings(
                        name -> context.getValue(name).getValue(),
                        context.getConfigSources(),
                        text -> text.replace("$", "\\$"))
                .sources();
    }
}

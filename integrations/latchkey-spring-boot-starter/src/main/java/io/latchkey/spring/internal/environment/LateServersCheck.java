package io.latchkey.spring.internal.environment;

import io.latchkey.client.session.ConnectString;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Fails the startup if a profile's file names other servers than those that an import was read from. The application
 * would otherwise start with the values of another environment.
 */
public final class LateServersCheck implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {
    private static final String SERVERS = "latchkey.servers";

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        ConfigurableEnvironment environment = event.getEnvironment();
        for (NamespaceSource imported : NamespaceSource.in(environment)) {
            LatchkeyResource resource = imported.namespace.resource();
            String source = environment.getPropertySources().stream()
                    .filter(each -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(each)
                            && each.containsProperty(SERVERS))
                    .map(PropertySource::getName)
                    .findFirst()
                    .orElse("");
            if (!resource.embedded
                    && source.startsWith("Config resource")
                    && !ConnectString.parse(environment.getRequiredProperty(SERVERS))
                            .equals(resource.options.servers())) {
                throw new IllegalStateException(resource + " was read from "
                        + resource.options.servers().servers()
                        + " before " + SERVERS + " was set by " + source
                        + "; move spring.config.import to that file, or set LATCHKEY_SERVERS");
            }
        }
    }
}

package io.latchkey.server.setup;

import io.latchkey.server.http.support.CompatConfig;
import java.util.ServiceLoader;

/** The {@link ServiceLoader} interface of the adapters for other configuration centers. A build may omit them. */
public interface CompatAdapterProvider {
    /** Reads the adapters' settings, and reports conflicts to {@code settings}. */
    CompatConfig configure(SettingsValidator settings);
}

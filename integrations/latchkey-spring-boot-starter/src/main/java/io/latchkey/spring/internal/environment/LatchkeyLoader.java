package io.latchkey.spring.internal.environment;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigFormatException;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ConnectTimeoutException;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.session.ConnectString;
import io.latchkey.spring.internal.document.UnreadableKeysException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.env.PropertySource;

/**
 * Loads a namespace during startup, over a short-lived connection. An optional import that is unreachable is
 * empty until it can be read. Spring Boot creates one loader for each application.
 */
public final class LatchkeyLoader implements ConfigDataLoader<LatchkeyResource> {
    /** The source that records lookups until the application context exists. */
    public static final String EARLY_PROBE = "latchkey-early-reads";

    private static final String ACTIVE_PROFILES = "spring.profiles.active";

    private final Log log;
    private final ReadTracker reads = new ReadTracker();
    private final List<LatchkeyResource> loaded = new ArrayList<>();

    // The outcome of the first wait for each cluster, so that further imports do not wait again.
    private final Map<ConnectString, ServiceUnavailableException> unreachable = new HashMap<>();
    private final Set<ConnectString> offline = new HashSet<>();

    /** Called by Spring Boot, before the logging system is initialized. */
    LatchkeyLoader(DeferredLogFactory logs) {
        this.log = logs.getLog(LatchkeyLoader.class);
    }

    @Override
    public ConfigData load(ConfigDataLoaderContext context, LatchkeyResource resource) {
        ImportedNamespace namespace = new ImportedNamespace(resource, reads);
        try {
            return load(namespace);
        } catch (RuntimeException e) {
            StartupFailureReporter.report(namespace, e);
            throw e;
        }
    }

    private ConfigData load(ImportedNamespace namespace) {
        LatchkeyResource resource = namespace.resource;
        List<NamespaceSource> sources = read(namespace);
        boolean mayBeEmpty = resource.optional || (resource.embedded && namespace.isEmpty());
        if (!mayBeEmpty && sources.stream().allMatch(source -> source.getPropertyNames().length == 0)) {
            if (namespace.isEmpty()) {
                throw new ConfigDataResourceNotFoundException(resource);
            }
            throw new UnreadableKeysException(List.of(resource + " defines no properties; an import must be a namespace"
                    + " or prefix with keys, or a non-empty file ending in .yaml, .yml or .properties"));
        }
        if (loaded.stream().anyMatch(resource::hasSameNamespace)) {
            return ConfigData.EMPTY; // Imported with and without optional:. The first import supplies the properties.
        }
        if (resource.late && sources.stream().anyMatch(source -> source.containsProperty(ACTIVE_PROFILES))) {
            log.warn(ACTIVE_PROFILES + " in " + resource + " is ignored: the namespace is read after the profiles are"
                    + " chosen, because latchkey.servers is not set in the same place as the import");
        }
        List<PropertySource<?>> all = new ArrayList<>(sources);
        if (loaded.isEmpty()) {
            all.add(reads.newProbe(EARLY_PROBE)); // The first import that is loaded has the highest precedence.
        }
        loaded.add(resource);
        return new ConfigData(all);
    }

    /** Returns a client without a session if no server is reachable but local snapshots exist. */
    private ConfigClient connect(LatchkeyResource resource) {
        ConnectString servers = resource.options.servers();
        ServiceUnavailableException known = unreachable.get(servers);
        if (known != null) {
            throw known;
        }
        try {
            return ConfigClient.connect(offline.contains(servers) ? resource.offlineOptions : resource.options);
        } catch (ServiceUnavailableException e) {
            unreachable.put(servers, e);
            throw e;
        }
    }

    private List<NamespaceSource> read(ImportedNamespace namespace) {
        LatchkeyResource resource = namespace.resource;
        try (ConfigClient client = connect(resource);
                ConfigView view = resource.openUnacknowledged(client)) {
            ConnectString servers = resource.options.servers();
            if (resource.options.snapshotDir() != null && client.state() != ConnectionState.CONNECTED) {
                offline.add(servers);
            }
            ClientOptions options = offline.contains(servers) ? resource.offlineOptions : resource.options;
            return namespace.load(view.readyUnlessStalled(options.requestTimeout()), log::warn);
        } catch (ConfigFormatException e) {
            throw new UnreadableKeysException(List.of(String.valueOf(e.getMessage())));
        } catch (ConnectTimeoutException e) { // A denial always fails the startup.
            if (!resource.optional) {
                throw e;
            }
            log.warn("Starting without " + resource + "; it is loaded as soon as it can be read: " + e.getMessage());
            return namespace.load(null, log::warn);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceUnavailableException("interrupted while reading " + resource);
        }
    }
}

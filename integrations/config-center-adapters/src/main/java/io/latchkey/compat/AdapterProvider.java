package io.latchkey.compat;

import io.latchkey.compat.apollo.ApolloKey;
import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.setup.CompatAdapterProvider;
import io.latchkey.server.setup.SettingsValidator;
import java.util.List;
import java.util.Set;

/** Configures the adapters from {@link AdapterSettings}. */
public final class AdapterProvider implements CompatAdapterProvider {
    /** The offset that Nacos clients add to their configured port. */
    private static final int NACOS_GRPC_PORT_OFFSET = 1_000;

    private static final int PORT_MAX = 65_535;

    @Override
    public CompatConfig configure(SettingsValidator settings) {
        Set<CompatProtocol> served = settings.get(AdapterSettings.ENABLED);
        String secret = settings.secret(AdapterSettings.APOLLO_KEY, AdapterSettings.APOLLO_KEY_FILE);
        ApolloKey key = secret == null ? null : new ApolloKey(secret);
        return new CompatConfig(
                dependencies -> CompatAdapters.factory(served, key, dependencies),
                served.contains(CompatProtocol.NACOS)
                        ? new CompatConfig.Port(
                                "Nacos clients", AdapterSettings.NACOS_GRPC_PORT.name(), nacosPort(settings))
                        : null,
                List.of(ApolloKey.tokenKind(key)));
    }

    private static int nacosPort(SettingsValidator settings) {
        Integer given = settings.find(AdapterSettings.NACOS_GRPC_PORT);
        int httpPort = settings.get(Settings.HTTP_PORT);
        if (given != null) {
            return given;
        } else if (httpPort == 0) {
            return 0;
        } else if (httpPort + NACOS_GRPC_PORT_OFFSET > PORT_MAX) {
            settings.addProblem(
                    Settings.HTTP_PORT,
                    "Nacos clients connect to the HTTP port plus " + NACOS_GRPC_PORT_OFFSET
                            + ", which exceeds 65535; choose a lower port, or set http.nacosGrpcPort");
            return 0;
        }
        return httpPort + NACOS_GRPC_PORT_OFFSET;
    }
}

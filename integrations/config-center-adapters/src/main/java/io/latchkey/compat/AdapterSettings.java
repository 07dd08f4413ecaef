package io.latchkey.compat;

import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.SettingType;
import io.latchkey.server.settings.SettingsProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The server settings of the adapters. */
public final class AdapterSettings implements SettingsProvider {
    public static final Setting<Set<CompatProtocol>> ENABLED = new Setting<>(
            "http.adapters",
            SettingType.subsetOf(List.of(CompatProtocol.values()), CompatProtocol::externalName),
            "",
            "other configuration centers whose clients are also served",
            false);
    public static final Setting<Path> APOLLO_KEY_FILE = new Setting<>(
            "http.apolloKeyFile",
            SettingType.path(),
            null,
            "file containing the master secret from which Apollo access keys are derived; must be the same on all"
                    + " servers",
            false);
    public static final Setting<String> APOLLO_KEY = Setting.literalSecret("http.apolloKey", "the master secret");
    public static final Setting<Integer> NACOS_GRPC_PORT = new Setting<>(
            "http.nacosGrpcPort",
            SettingType.port(),
            null,
            "gRPC port for Nacos 2.x and later clients, if enabled in http.adapters; 0 picks a free port. Defaults to"
                    + " http.port + 1000, where clients expect it",
            false);

    @Override
    public List<Setting<?>> settings() {
        return List.of(ENABLED, APOLLO_KEY_FILE, APOLLO_KEY, NACOS_GRPC_PORT);
    }
}

package io.latchkey.server.setup;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.audit.AuditSyslog;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.peer.PeerConfig;
import io.latchkey.server.security.account.AdminBootstrap;
import io.latchkey.server.security.authn.SaslUsers;
import io.latchkey.server.security.oidc.OidcConfig;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.webhook.WebhookNetwork;
import io.latchkey.server.zk.ZkConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The complete, validated configuration of one server. Built once, before anything starts.
 *
 * @param settings the resolved settings, for components that need nothing more
 * @param servers the initial cluster members, including this server
 * @param http the HTTP configuration, without the admin key and certificates, which are loaded at startup
 * @param httpOptional whether the server runs without HTTP if the port is busy, because the port was not explicitly
 *     configured
 * @param peers null if the server has no peer port
 */
public record ServerConfig(
        ResolvedSettings settings,
        SortedMap<Integer, MemberSpec> servers,
        ZkConfig clients,
        HttpConfig http,
        boolean httpOptional,
        @Nullable PeerConfig peers,
        SecurityConfig protection) {
    /**
     * The encryption and authentication settings, excluding those of peer links.
     *
     * @param http null if the HTTP API and admin UI use plaintext
     * @param clients null if there is no TLS client port
     * @param collector the syslog collector that receives every audit record, or null
     * @param provider the SSO provider, or null
     * @param sasl the SASL accounts of the client port, in addition to regular users
     * @param webhookProxy null if webhooks connect directly
     * @param webhookAuthority the private CAs of webhook receivers, or null
     * @param firstAdmin the user to create if none exists, or null
     */
    public record SecurityConfig(
            ServerTls.@Nullable Config http,
            @Nullable ClientPort clients,
            AuditSyslog.@Nullable Collector collector,
            @Nullable OidcConfig provider,
            SaslUsers sasl,
            WebhookNetwork.@Nullable Proxy webhookProxy,
            @Nullable KeyStoreSource webhookAuthority,
            AdminBootstrap.@Nullable Account firstAdmin) {}

    /** A TLS port for the client protocol. */
    public record ClientPort(String address, int port, ServerTls.Config tls) {}

    /** @throws ConfigException if individually valid values conflict */
    public static ServerConfig of(ResolvedSettings settings) throws ConfigException {
        return new ServerConfigReader(new SettingsValidator(settings, new ArrayList<>()), MemoryBudget.ofProcess())
                .read();
    }

    public int id() {
        return settings.get(Settings.ID);
    }

    public Path dataDir() {
        return settings.get(Settings.DATA_DIR);
    }

    public Path logDir() {
        Path given = settings.find(Settings.LOG_DIR);
        return given == null ? dataDir() : given;
    }

    public boolean ignoreZooKeeper() {
        return settings.get(Settings.IGNORE_ZOOKEEPER);
    }
}

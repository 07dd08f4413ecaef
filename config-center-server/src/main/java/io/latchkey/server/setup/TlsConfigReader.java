package io.latchkey.server.setup;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.audit.AuditSyslog;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.security.authn.SaslUsers;
import io.latchkey.server.security.oidc.GroupRoleMapping;
import io.latchkey.server.security.oidc.OidcConfig;
import io.latchkey.server.security.tls.CertificateNameMapping;
import io.latchkey.server.security.tls.NativeTls;
import io.latchkey.server.security.tls.RevocationCheck;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.settings.JaasFile;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.webhook.WebhookNetwork;
import io.vertx.core.http.ClientAuth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the TLS configuration of each port. */
record TlsConfigReader(SettingsValidator settings) {
    private static final Pattern TENANT = Pattern.compile("(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    ServerConfig.SecurityConfig read() {
        KeyStoreSource http = settings.certificate(Settings.HTTP_TLS_CERTIFICATE);
        return new ServerConfig.SecurityConfig(
                http == null ? null : httpPort(http),
                clientPort(http),
                collector(),
                provider(),
                saslUsers(),
                webhookProxy(),
                settings.authority(Settings.HTTP_WEBHOOK_AUTHORITY),
                new BootstrapConfigReader(settings).read());
    }

    private WebhookNetwork.@Nullable Proxy webhookProxy() {
        PeerAddress address = settings.find(Settings.HTTP_WEBHOOK_PROXY);
        String user = settings.find(Settings.HTTP_WEBHOOK_PROXY_USER);
        String password =
                settings.password(Settings.HTTP_WEBHOOK_PROXY_PASSWORD, Settings.HTTP_WEBHOOK_PROXY_PASSWORD_FILE);
        if ((user == null) != (password == null) || (user != null && address == null)) {
            settings.problems()
                    .add("proxy authentication for webhooks requires http.webhookProxy, http.webhookProxyUser and"
                            + " http.webhookProxyPasswordFile");
        }
        return address == null
                ? null
                : new WebhookNetwork.Proxy(
                        address,
                        user,
                        password,
                        settings.get(Settings.HTTP_WEBHOOK_NO_PROXY),
                        settings.get(Settings.HTTP_WEBHOOK_PROXY_RESOLVES));
    }

    private AuditSyslog.@Nullable Collector collector() {
        PeerAddress address = settings.find(Settings.HTTP_AUDIT_SYSLOG);
        Settings.Certificate own = Settings.HTTP_AUDIT_SYSLOG_CERTIFICATE;
        Settings.Authority authority =
                new Settings.Authority(Settings.HTTP_AUDIT_SYSLOG_AUTHORITY, own.passwordFile(), own.password());
        return address == null
                ? null
                : new AuditSyslog.Collector(address, settings.certificate(own), settings.authority(authority));
    }

    private SaslUsers saslUsers() {
        Path file = settings.find(Settings.CLIENT_JAAS_FILE);
        try {
            return file == null
                    ? SaslUsers.NONE
                    : SaslUsers.of(JaasFile.users(file, settings.get(Settings.CLIENT_JAAS_SECTION)));
        } catch (IOException e) {
            settings.addProblem(Settings.CLIENT_JAAS_FILE, String.valueOf(e.getMessage()));
            return SaslUsers.NONE;
        }
    }

    /** Client certificates are optional on this port, because browsers usually have none. */
    private ServerTls.Config httpPort(KeyStoreSource certificate) {
        KeyStoreSource authority = settings.authority(Settings.HTTP_TLS_AUTHORITY);
        ClientAuth auth = authority == null ? ClientAuth.NONE : ClientAuth.REQUEST;
        Path revoked = crlFile(Settings.HTTP_TLS_REVOKED, authority, "http.tlsCa");
        RevocationCheck check = revoked == null ? null : new RevocationCheck(revoked, false);
        return new ServerTls.Config(
                certificate,
                authority,
                check,
                auth,
                userName(),
                NativeTls.parse(settings.get(Settings.ENGINE_NATIVE_TLS)));
    }

    /** Returns the CRL file. Only CRLs issued by the configured CAs apply. */
    private @Nullable Path crlFile(Setting<Path> lists, @Nullable KeyStoreSource authority, String missing) {
        Path found = settings.find(lists);
        if (found != null && authority == null) {
            settings.addProblem(lists, "verifying certificates also requires " + missing);
        }
        return found;
    }

    private @Nullable RevocationCheck clientsRevoked(@Nullable KeyStoreSource authority) {
        Path lists = crlFile(Settings.CLIENT_TLS_REVOKED, authority, "client.tlsCa");
        boolean strict = settings.get(Settings.CLIENT_TLS_REVOKED_STRICT);
        if (strict && lists == null) {
            settings.addProblem(Settings.CLIENT_TLS_REVOKED_STRICT, "requires a CRL file in client.tlsCrl");
        }
        return lists == null ? null : new RevocationCheck(lists, strict);
    }

    private CertificateNameMapping userName() {
        return CertificateNameMapping.parse(settings.get(Settings.CLIENT_TLS_USER));
    }

    private @Nullable OidcConfig provider() {
        String issuer = settings.find(Settings.HTTP_OIDC_ISSUER);
        if (issuer == null) {
            return null;
        }
        String client = settings.find(Settings.HTTP_OIDC_CLIENT_ID);
        String url = settings.find(Settings.HTTP_URL);
        String secret = settings.password(Settings.HTTP_OIDC_CLIENT_SECRET, Settings.HTTP_OIDC_CLIENT_SECRET_FILE);
        GroupRoleMapping roles = roles();
        if (client == null || secret == null || url == null || roles.roles().isEmpty()) {
            settings.addProblem(
                    Settings.HTTP_OIDC_ISSUER,
                    "single sign-on also requires http.oidcClientId, http.oidcClientSecretFile, http.oidcRoles (for"
                            + " example developers=editor, operators=admin) and http.url");
            return null;
        }
        return new OidcConfig(
                issuer,
                client,
                secret,
                new OidcConfig.UserMapping(
                        settings.get(Settings.HTTP_OIDC_NAME_CLAIM),
                        settings.get(Settings.HTTP_OIDC_GROUPS_CLAIM),
                        roles,
                        tenants()),
                url.replaceAll("/$", "") + OidcConfig.CALLBACK,
                scopes(),
                settings.authority(Settings.HTTP_OIDC_AUTHORITY));
    }

    private GroupRoleMapping roles() {
        try {
            return GroupRoleMapping.parse(settings.get(Settings.HTTP_OIDC_ROLES));
        } catch (IllegalArgumentException e) {
            settings.addProblem(Settings.HTTP_OIDC_ROLES, String.valueOf(e.getMessage()));
            return new GroupRoleMapping(Map.of());
        }
    }

    private Set<String> tenants() {
        Set<String> tenants = new TreeSet<>();
        for (String id : settings.get(Settings.HTTP_OIDC_TENANTS).split("[\\s,]+", -1)) {
            if (!id.isEmpty() && !TENANT.matcher(id).matches()) {
                settings.addProblem(
                        Settings.HTTP_OIDC_TENANTS,
                        "'" + id
                                + "' must be a tenant ID such as 11111111-2222-3333-4444-555555555555; see the Overview page in"
                                + " Microsoft Entra");
            } else if (!id.isEmpty()) {
                tenants.add(id.toLowerCase(Locale.ROOT));
            }
        }
        return tenants;
    }

    /** Returns the scopes separated by spaces, as the provider requires. Commas are also accepted as input. */
    private @Nullable String scopes() {
        String given = settings.find(Settings.HTTP_OIDC_SCOPES);
        return given == null ? null : given.strip().replaceAll("[\\s,]+", " ");
    }

    private ServerConfig.@Nullable ClientPort clientPort(@Nullable KeyStoreSource http) {
        Integer port = settings.find(Settings.CLIENT_TLS_PORT);
        if (port == null) {
            return null;
        }
        KeyStoreSource own = settings.certificate(Settings.CLIENT_TLS_CERTIFICATE);
        KeyStoreSource certificate = own == null ? http : own;
        KeyStoreSource authority = settings.authority(Settings.CLIENT_TLS_AUTHORITY);
        ClientAuth auth = switch (settings.get(Settings.CLIENT_TLS_CLIENT_AUTH)) {
            case "need" -> ClientAuth.REQUIRED;
            case "want" -> ClientAuth.REQUEST;
            default -> ClientAuth.NONE;
        };
        if (certificate == null) {
            settings.addProblem(
                    Settings.CLIENT_TLS_PORT,
                    "TLS requires a certificate; set client.tlsCertificate, or http.tlsCertificate to use one"
                            + " certificate for both ports");
            return null;
        }
        if (auth != ClientAuth.NONE && authority == null) {
            settings.addProblem(
                    Settings.CLIENT_TLS_CLIENT_AUTH,
                    "verifying client certificates requires a CA certificate in client.tlsCa");
            return null;
        }
        String address = settings.find(Settings.CLIENT_TLS_ADDRESS);
        return new ServerConfig.ClientPort(
                address == null ? settings.get(Settings.CLIENT_ADDRESS) : address,
                port,
                new ServerTls.Config(
                        certificate,
                        authority,
                        clientsRevoked(authority),
                        auth,
                        userName(),
                        NativeTls.parse(settings.get(Settings.ENGINE_NATIVE_TLS))));
    }
}

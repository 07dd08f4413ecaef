package io.latchkey.server.settings;

import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stops a server that would ignore a security setting of its {@code zoo.cfg}, and so accept clients or peers that
 * ZooKeeper rejects. A key that sounds like security is an error unless it is read, or known to restrict nothing here.
 *
 * @param overridden the settings that come from flags or the environment
 */
record ZooCfgRestrictions(ZooCfg cfg, Properties properties, Set<Setting<?>> overridden, ValidationErrors problems) {
    private static final Pattern SECURITY =
            Pattern.compile("(?i).*(ssl|sasl|tls|https|secur|auth|kerberos|jaas|cert|cipher|(key|trust)store).*");

    /** Keys that only grant access, tune TLS, or configure outgoing connections or a feature that does not exist here. */
    private static final Pattern HARMLESS = Pattern.compile(String.join(
            "|",
            "ssl\\.(keyStore|trustStore|server\\.trustStore)\\.type",
            "ssl\\.client\\.keyStore\\.(location|password|passwordPath|type)",
            "ssl\\.(protocol|sslProvider|hostnameVerification|allowReverseDnsLookup|handshakeDetectionTimeoutMillis)",
            "ssl\\.quorum\\..*", // They apply only with sslQuorum, which requires Latchkey's own settings.
            "quorum\\.auth\\.(\\w+\\.saslLoginContext|kerberos\\.servicePrincipal)",
            "client\\.(certReload|secure)|sslQuorumReloadCertFiles|netty\\.server\\..*",
            "kerberos\\..*|requireKerberosConfig|security\\.auth_to_local|jaasLoginRenew|sasl\\.client.*",
            "allowSaslFailedClients|letAnySaslUserDoX|\\w+AuthenticationProvider\\.super(User|Digest)",
            "metricsProvider\\..*"));

    private static final String BUILT_IN_PROVIDER =
            "org\\.apache\\.zookeeper\\.server\\.auth\\.(SASL|X509|Digest|IP|Ensemble)\\w*Provider";

    /** Rejects the keys that would be ignored. A JVM flag is not read, so it must also be in the file. */
    void check(ZooKeeperFlags flags) {
        for (String key : new TreeSet<>(properties.stringPropertyNames())) {
            String problem = problem(key, value(key));
            if (problem != null) {
                problems.add(cfg.location(key) + ": " + problem + ", or remove this key");
            }
        }
        flags.serverFlags().forEach((key, flag) -> {
            if (isSecurity(key) && !properties.containsKey(key) && !key.equals("sasl.serverconfig")) {
                problems.add(ZooKeeperFlags.PREFIX + key + " in " + flag.location()
                        + ": security settings are not read from JVM flags; add " + key
                        + " to zoo.cfg, or remove the flag");
            }
        });
    }

    private static boolean isSecurity(String key) {
        return SECURITY.matcher(key).matches() && !HARMLESS.matcher(key).matches();
    }

    private @Nullable String problem(String key, String value) {
        boolean on = Boolean.parseBoolean(value);
        boolean http = !properties.containsKey("admin.enableServer") || isTrue("admin.enableServer");
        boolean cluster = cfg.servers.size() > 1;
        Setting<?> peerTls = Settings.PEERS_TLS_CERTIFICATE.file();
        return switch (key) {
            case "sslQuorum" ->
                unless(
                        !on || !cluster || overridden.contains(peerTls),
                        "peers would use plaintext; set LATCHKEY_PEERS_TLS_CERTIFICATE and LATCHKEY_PEERS_TLS_CA");
            case "quorum.auth.enableSasl", "quorum.auth.serverRequireSasl", "quorum.auth.learnerRequireSasl" ->
                unless(
                        !on || !cluster || anyOverridden(Settings.PEERS_SECRET_FILE, Settings.PEERS_SECRET, peerTls),
                        "peers would not be authenticated; set LATCHKEY_PEERS_SECRET_FILE");
            case "ssl.quorum.crl", "ssl.quorum.ocsp" ->
                unless(
                        !on || !isTrue("sslQuorum") || overridden.contains(Settings.PEERS_TLS_REVOKED),
                        "the server does not download CRLs; put them in a file and set LATCHKEY_PEERS_TLS_CRL");
            case "ssl.crl", "ssl.ocsp" ->
                unless(
                        !on || overridden.contains(Settings.CLIENT_TLS_REVOKED),
                        "the server does not download CRLs; put them in a file and set LATCHKEY_CLIENT_TLS_CRL");
            case "admin.forceHttps" ->
                unless(
                        !on || !http || overridden.contains(Settings.HTTP_TLS_CERTIFICATE.file()),
                        "HTTP would use plaintext; set LATCHKEY_HTTP_TLS_CERTIFICATE or admin.enableServer=false");
            case "admin.needClientAuth" ->
                unless(!on || !http, "HTTP cannot require client certificates; set admin.enableServer=false");
            case "ssl.clientHostnameVerification" ->
                unless(!on, "client host names are not verified against their certificates; set it to false");
            case "ssl.enabledProtocols" ->
                unless(
                        value.isEmpty() || value.contains("TLSv1.2"),
                        "TLSv1.2 would be accepted; set -Djdk.tls.server.protocols in jvm.options and empty the value");
            case "ssl.ciphersuites" ->
                unless(
                        value.isEmpty(),
                        "other cipher suites would be accepted; set -Djdk.tls.server.cipherSuites in jvm.options and"
                                + " empty the value");
            case "ssl.authProvider" ->
                unless(value.toLowerCase(Locale.ROOT).matches("x509|"), "custom providers are not supported; use x509");
            case String provider
            when provider.startsWith(ZooCfgAccess.PROVIDER) ->
                unless(
                        value.matches(BUILT_IN_PROVIDER),
                        value
                                + " is not supported, so clients that it rejects would be accepted; use a built-in provider");
            default ->
                unless(!cfg.ignoredKeys.contains(key) || !isSecurity(key), "unknown security setting; check its name");
        };
    }

    private static @Nullable String unless(boolean enforced, String problem) {
        return enforced ? null : problem;
    }

    private boolean anyOverridden(Setting<?>... settings) {
        return List.of(settings).stream().anyMatch(overridden::contains);
    }

    private boolean isTrue(String key) {
        return Boolean.parseBoolean(value(key));
    }

    private String value(String key) {
        return properties.getProperty(key, "").strip();
    }
}

package io.latchkey.server.settings;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads the access control settings of a {@code zoo.cfg}. Whatever ZooKeeper would deny is denied here too. Where that
 * is not possible, a notice states who gains access.
 *
 * @param cfg receives the results
 */
record ZooCfgAccess(Properties properties, ZooCfg cfg) {
    private static final String SIGN_IN = "enforce.auth.enabled";
    private static final String SIGN_IN_BY_SASL = "sessionRequireClientSASLAuth";
    private static final String SCHEMES = "enforce.auth.schemes";
    private static final String CLIENT_AUTH = "ssl.clientAuth";
    private static final String DIGEST_ENABLED = "DigestAuthenticationProvider.enabled";
    private static final String DIGEST_ALGORITHM = "DigestAuthenticationProvider.digestAlg";
    private static final String ENSEMBLE_NAMES = "ensembleAuthName";
    private static final String PROVIDER = "authProvider.";

    /** The provider classes whose schemes are built in. */
    private static final String BUILT_IN =
            "org\\.apache\\.zookeeper\\.server\\.auth\\.(SASL|X509|Digest|IP|Ensemble)\\w*Provider";

    /** Unsupported keys that restrict access when {@code true}, each with the clients that gain access here. */
    private static final Map<String, String> UNSUPPORTED_RESTRICTIONS = Map.of(
            "admin.forceHttps",
            "the HTTP API and admin UI use plaintext on loopback until LATCHKEY_HTTP_TLS_CERTIFICATE is set",
            "admin.needClientAuth",
            "any local user can access the HTTP API and admin UI until a user is created;"
                    + " admin.enableServer=false disables them",
            "ssl.clientHostnameVerification",
            "client host names are not verified against their certificates");

    /** The flags that make ZooKeeper reject revoked client and server certificates. */
    private static final Set<String> REVOCATION = Set.of("ssl.crl", "ssl.ocsp", "ssl.quorum.crl", "ssl.quorum.ocsp");

    /** Returns whether only this class reads the key. */
    static boolean isAccessKey(String key) {
        return UNSUPPORTED_RESTRICTIONS.containsKey(key)
                || REVOCATION.contains(key)
                || key.startsWith(PROVIDER)
                || Set.of(
                                "skipACL",
                                SIGN_IN,
                                SIGN_IN_BY_SASL,
                                SCHEMES,
                                CLIENT_AUTH,
                                DIGEST_ENABLED,
                                DIGEST_ALGORITHM,
                                ENSEMBLE_NAMES,
                                "client.portUnification",
                                "sasl.serverconfig",
                                ZooKeeperFlags.JAAS)
                        .contains(key);
    }

    void read(ZooKeeperFlags flags) {
        if (properties.containsKey("skipACL")) {
            // Any other value, including true, leaves ACLs enabled.
            cfg.put(Settings.CLIENT_SKIP_ACL, Boolean.toString(value("skipACL").equals("yes")), "skipACL");
        }
        readAuthRequirement();
        readCertificates();
        boolean http = !properties.containsKey("admin.enableServer") || isTrue("admin.enableServer");
        UNSUPPORTED_RESTRICTIONS.forEach((key, restricted) -> {
            if (isTrue(key) && (http || !key.startsWith("admin."))) {
                cfg.notices.add(cfg.location(key) + " is not supported: " + restricted);
            }
        });
        new TreeSet<>(REVOCATION).stream().filter(this::isTrue).forEach(this::readRevocation);
        readSchemes();
        readFlags(flags);
    }

    /** Either key suffices, regardless of the other. */
    private void readAuthRequirement() {
        for (String key : List.of(SIGN_IN, SIGN_IN_BY_SASL)) {
            if (properties.containsKey(key)
                    && (isTrue(key) || !cfg.found.containsKey(Settings.CLIENT_SIGN_IN_REQUIRED))) {
                cfg.put(Settings.CLIENT_SIGN_IN_REQUIRED, Boolean.toString(isTrue(key)), key);
            }
        }
        if (isTrue(SIGN_IN) && !isTrue(SIGN_IN_BY_SASL) && !value(SCHEMES).matches("\\s*sasl\\s*")) {
            cfg.notices.add(cfg.location(SIGN_IN)
                    + ": clients must authenticate as a Latchkey user, as the super user or with SASL; an unknown digest,"
                    + " an IP address or a certificate without a user is not sufficient");
        }
    }

    private void readCertificates() {
        if (properties.containsKey("secureClientPort") || properties.containsKey(CLIENT_AUTH)) {
            String auth = value(CLIENT_AUTH).toLowerCase(Locale.ROOT);
            cfg.put(
                    Settings.CLIENT_TLS_CLIENT_AUTH,
                    auth.isEmpty() ? "need" : auth,
                    auth.isEmpty() ? CLIENT_AUTH + " (not set)" : CLIENT_AUTH);
        }
        if (isTrue("client.portUnification")) {
            cfg.notices.add(cfg.location("client.portUnification")
                    + ": port unification is not supported; TLS clients must connect to secureClientPort");
        }
    }

    /**
     * ZooKeeper checks revocation at the URLs in a certificate and rejects it if the status is unknown. That would let
     * any connecting client direct the server's requests, so Latchkey reads CRLs from files.
     */
    private void readRevocation(String key) {
        if (key.startsWith("ssl.quorum.")) {
            cfg.notices.add(cfg.location(key)
                    + ": only peer certificates revoked by the CRLs in LATCHKEY_PEERS_TLS_CRL=FILE (or"
                    + " --peers-tls-crl) are rejected");
        } else {
            cfg.put(Settings.CLIENT_TLS_REVOKED_STRICT, "true", key);
        }
    }

    /** A ZooKeeper file cannot name the CRLs. Without them, the server starts with revocation checks disabled. */
    static void skipRevocationWithoutCrls(ZooCfg cfg) {
        SourcedValue strict = cfg.found.remove(Settings.CLIENT_TLS_REVOKED_STRICT);
        if (strict != null) {
            cfg.notices.add(strict.location()
                    + ": revoked client certificates are accepted, because the server does not download CRLs. Download"
                    + " your CA's CRLs and set LATCHKEY_CLIENT_TLS_CRL=FILE (or --client-tls-crl)");
        }
    }

    private void readSchemes() {
        if (properties.containsKey(DIGEST_ENABLED)) {
            cfg.put(Settings.CLIENT_DIGEST_ENABLED, Boolean.toString(isTrue(DIGEST_ENABLED)), DIGEST_ENABLED);
            if (!isTrue(DIGEST_ENABLED)) {
                // Without the digest scheme, no client can authenticate as the super user.
                cfg.found.remove(Settings.CLIENT_SUPER_DIGEST);
            }
        }
        readDigestAlgorithm();
        if (!value(ENSEMBLE_NAMES).isEmpty()) {
            cfg.put(Settings.CLIENT_ENSEMBLE_NAMES, value(ENSEMBLE_NAMES), ENSEMBLE_NAMES);
        }
        for (String key : new TreeSet<>(properties.stringPropertyNames())) {
            if (key.startsWith(PROVIDER) && !value(key).matches(BUILT_IN)) {
                cfg.notices.add(
                        cfg.location(key) + ": " + value(key)
                                + " is not supported; clients that it would reject are accepted, and ACLs of its scheme match no client");
            }
        }
    }

    /** Accepts the JDK's aliases, such as {@code SHA1} and {@code sha256}. */
    private void readDigestAlgorithm() {
        String given = value(DIGEST_ALGORITHM).toUpperCase(Locale.ROOT);
        String algorithm = given.equals("SHA") ? "SHA-1" : given.replaceFirst("^SHA(1|224|256|384|512)$", "SHA-$1");
        if (Settings.DIGEST_ALGORITHMS.contains(algorithm)) {
            cfg.put(Settings.CLIENT_DIGEST_ALGORITHM, algorithm, DIGEST_ALGORITHM);
        } else if (!given.isEmpty()) {
            cfg.notices.add(cfg.location(DIGEST_ALGORITHM) + ": " + given
                    + " is not supported, so ACLs with such digests match no client; supported algorithms are "
                    + String.join(", ", Settings.DIGEST_ALGORITHMS));
        }
    }

    /** Reads the SASL users, and reports the other JVM flags that configure ZooKeeper. */
    private void readFlags(ZooKeeperFlags flags) {
        readJaas(flags);
        SortedMap<String, String> elsewhere = new TreeMap<>();
        flags.serverFlags().forEach((key, flag) -> {
            if (!properties.containsKey(key) && !key.equals("sasl.serverconfig")) {
                elsewhere.merge(flag.location(), key, (one, other) -> one + ", " + other);
            }
        });
        elsewhere.forEach((where, keys) -> cfg.notices.add(
                "ZooKeeper options in " + where + " are not read; move these keys to zoo.cfg to apply them: " + keys));
    }

    private void readJaas(ZooKeeperFlags flags) {
        ZooKeeperFlags.Flag flag = flags.find(ZooKeeperFlags.JAAS);
        boolean here = properties.containsKey(ZooKeeperFlags.JAAS);
        if (!here && flag == null) {
            return;
        }
        ZooKeeperFlags.Flag named = flags.find(ZooKeeperFlags.PREFIX + "sasl.serverconfig");
        String section = value("sasl.serverconfig");
        if (section.isEmpty()) {
            section = named == null ? String.valueOf(Settings.CLIENT_JAAS_SECTION.defaultValue()) : named.value();
        }
        String from = here || flag == null
                ? cfg.location(ZooKeeperFlags.JAAS)
                : ZooKeeperFlags.JAAS + " in " + flag.location();
        String file = here || flag == null ? value(ZooKeeperFlags.JAAS) : flag.value();
        String problem = JaasFile.problem(file, section);
        if (problem == null) {
            cfg.found.put(Settings.CLIENT_JAAS_FILE, new SourcedValue(file, SourcedValue.Source.FILE, from));
            cfg.found.put(Settings.CLIENT_JAAS_SECTION, new SourcedValue(section, SourcedValue.Source.FILE, from));
        } else {
            cfg.notices.add(from + ": SASL authentication is disabled: " + problem);
        }
    }

    /** Parses the value as ZooKeeper does, so {@code yes} is not true. */
    private boolean isTrue(String key) {
        return Boolean.parseBoolean(value(key));
    }

    private String value(String key) {
        return properties.getProperty(key, "").strip();
    }
}

package io.latchkey.server.settings;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the access control settings of a {@code zoo.cfg}. Whatever ZooKeeper would deny is denied here too. Where that
 * is not possible, {@link ZooCfgRestrictions} stops the server.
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
    static final String PROVIDER = "authProvider.";

    private static final String TRUST_STORE = "ssl.trustStore.";
    private static final String SERVER_TRUST_STORE = "ssl.server.trustStore.";
    private static final Map<String, Setting<?>> TRUST_STORE_PARTS = Map.of(
            "location", Settings.CLIENT_TLS_AUTHORITY.file(),
            "password", Settings.CLIENT_TLS_AUTHORITY.password(),
            "passwordPath", Settings.CLIENT_TLS_AUTHORITY.passwordFile());

    /** The flags that make ZooKeeper reject revoked client certificates. */
    private static final List<String> REVOCATION = List.of("ssl.crl", "ssl.ocsp");

    /** Returns whether only this class reads the key. */
    static boolean isAccessKey(String key) {
        return TRUST_STORE_PARTS.keySet().stream()
                        .anyMatch(part -> key.equals(TRUST_STORE + part) || key.equals(SERVER_TRUST_STORE + part))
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
        readTrustStore();
        // ZooKeeper rejects a certificate whose revocation status is unknown.
        REVOCATION.stream()
                .filter(this::isTrue)
                .forEach(key -> cfg.put(Settings.CLIENT_TLS_REVOKED_STRICT, "true", key));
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

    /** Since ZooKeeper 3.10, a dedicated store for the certificates of clients replaces the common one and its password. */
    private void readTrustStore() {
        String store = value(SERVER_TRUST_STORE + "location").isEmpty() ? TRUST_STORE : SERVER_TRUST_STORE;
        TRUST_STORE_PARTS.forEach((part, setting) -> {
            if (properties.containsKey(store + part)) {
                cfg.put(setting, value(store + part), store + part);
            }
        });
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

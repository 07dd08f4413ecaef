package io.latchkey.server.settings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads settings from environment variables. Other programs share their prefix, so an unknown variable is an error only
 * if it {@linkplain SimilarSettings resembles a setting}.
 */
public final class SettingVariables {
    private static final Pattern PREFIXED = Pattern.compile("(?is)LATCH_?KEY(.*)");

    /** The variables of the launcher, the CLI and the clients. Spring Boot also accepts them without underscores. */
    private static final Pattern OF_OTHER_PROGRAMS =
            Pattern.compile("(?i)" + """
            ADMIN_KEY_FILE API AUTHOR CA CERT CERT_PASSWORD_FILE CIPHER_KEY CIPHER_KEY_FILE COMMAND_JAVA_OPTS
            CONNECT_TIMEOUT DIR ELECTION ELECTIONS ENABLED EPOCH FAILOVER_FILE FENCING_TOKEN JAVA_OPTS KEY LABELS.* LOCK
            LOCK_PREFIX LOCKED.* LOGIN_FILE NAMESPACES OUTPUT OWNER PASSWORD PASSWORD_FILE PROGRAM REQUEST_TIMEOUT SCOPE
            SERVER SERVERS SESSION_TIMEOUT SNAPSHOT_DIR STAGED TLS TLS_CA TLS_ENABLED TOKEN TOKEN_FILE USER\
            """.replace("_", "").replaceAll("\\s", "|"));

    /** Kubernetes sets these for every Service, such as LATCHKEY_HTTP_SERVICE_HOST for latchkey-http. */
    private static final Pattern KUBERNETES_NAME =
            Pattern.compile("\\w+_(SERVICE_(HOST|PORT(_\\w+)?)|PORT_\\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)");

    /** Kubernetes also sets NAME_PORT, which only its value distinguishes from a setting. */
    private static final Pattern KUBERNETES_PORT = Pattern.compile("(tcp|udp|sctp)://.+:\\d+");

    private SettingVariables() {}

    /**
     * Returns the unvalidated value of each setting that has a variable.
     *
     * @throws ConfigException if a variable is misspelled
     */
    public static Map<Setting<?>, String> read(Map<String, String> environment) throws ConfigException {
        ValidationErrors problems = new ValidationErrors();
        Map<Setting<?>, String> values = read(environment, problems);
        problems.throwIfAny();
        return values;
    }

    static Map<Setting<?>, String> read(Map<String, String> environment, ValidationErrors problems) {
        Map<String, String> unknown = new TreeMap<>(environment);
        unknown.entrySet().removeIf(variable -> isOfKubernetes(variable.getKey(), variable.getValue()));
        Map<Setting<?>, String> values = new LinkedHashMap<>();
        for (Setting<?> setting : Settings.ALL) {
            String text = unknown.remove(setting.variable());
            if (text != null) {
                values.put(setting, text);
            }
        }
        unknown.keySet().forEach(name -> rejectIfSimilar(name, problems));
        return values;
    }

    private static boolean isOfKubernetes(String name, String value) {
        return KUBERNETES_NAME.matcher(name).matches()
                || (name.endsWith("_PORT") && KUBERNETES_PORT.matcher(value).matches());
    }

    private static void rejectIfSimilar(String name, ValidationErrors problems) {
        // With another separator than the equals sign, the name contains the value, which may be a secret.
        String shown = name.replaceFirst("(?s)(?<=[\\s:]).+", "");
        Matcher prefixed = PREFIXED.matcher(shown);
        if (!prefixed.matches()
                || OF_OTHER_PROGRAMS
                        .matcher(prefixed.group(1).replaceAll("[_.-]", ""))
                        .matches()) {
            return;
        }
        String suggestion = SimilarSettings.suggest(prefixed.group(1), Setting::variable);
        if (!suggestion.isEmpty()) {
            problems.add("environment variable \"" + shown + "\" is not a setting" + suggestion);
        }
    }
}

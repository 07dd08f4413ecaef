package io.latchkey.cli;

import io.latchkey.cli.support.PortDiscovery;
import io.latchkey.protocol.ClientVariables;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Supplies option defaults from the environment, as documented in the help. */
final class EnvironmentDefaults implements IDefaultValueProvider {
    private static final String AUTHOR = "--author";

    /** If only one of these is set, it is used for both, because most users have one server. */
    private static final String API = "LATCHKEY_API";

    private static final String SERVER = "LATCHKEY_SERVER";

    private static final String TOKEN = "--token-file";
    private static final String USER = "--user";
    private static final String LOGINS = "--login-file";
    private static final String CERTIFICATE = "--cert";
    private static final String KEY = "--key";
    private static final String CERTIFICATE_PASSWORD = "--cert-password-file";

    /** An option is not taken from the environment if one of these was given on the command line. */
    private static final Map<String, List<String>> CONFLICTING_OPTIONS = Map.of(
            TOKEN, List.of(USER, CERTIFICATE),
            USER, List.of(TOKEN, CERTIFICATE),
            KEY, List.of(CERTIFICATE),
            CERTIFICATE_PASSWORD, List.of(CERTIFICATE));

    private static final Map<String, List<String>> VARIABLES = Map.ofEntries(
            Map.entry("--api", List.of(API, SERVER)),
            Map.entry("--server", List.of(SERVER, API)),
            Map.entry("--scope", List.of("LATCHKEY_SCOPE")),
            Map.entry("--tls", List.of("LATCHKEY_TLS")),
            Map.entry("--ca", List.of("LATCHKEY_CA")),
            Map.entry(CERTIFICATE, List.of("LATCHKEY_CERT")),
            Map.entry(KEY, List.of("LATCHKEY_KEY")),
            Map.entry(CERTIFICATE_PASSWORD, List.of("LATCHKEY_CERT_PASSWORD_FILE")),
            Map.entry(TOKEN, List.of("LATCHKEY_TOKEN_FILE")),
            Map.entry(USER, List.of("LATCHKEY_USER")),
            Map.entry("--password-file", List.of("LATCHKEY_PASSWORD_FILE")),
            Map.entry("--own-password-file", List.of("LATCHKEY_PASSWORD_FILE")),
            Map.entry(LOGINS, List.of("LATCHKEY_LOGIN_FILE")),
            Map.entry("--output", List.of("LATCHKEY_OUTPUT")),
            Map.entry("--admin-key-file", List.of("LATCHKEY_ADMIN_KEY_FILE")),
            Map.entry(AUTHOR, List.of("LATCHKEY_AUTHOR", "USER", "LOGNAME", "USERNAME")));

    private static final List<String> KNOWN = Stream.concat(
                    VARIABLES.values().stream().flatMap(List::stream),
                    Stream.of("LATCHKEY_TOKEN", "LATCHKEY_CIPHER_KEY", "LATCHKEY_CIPHER_KEY_FILE"))
            .sorted()
            .toList();

    /** The candidate locations of the user's configuration, each with its relative path. */
    private static final List<Map.Entry<String, String>> HOMES = List.of(
            Map.entry("XDG_CONFIG_HOME", "latchkey"),
            Map.entry("APPDATA", "latchkey"),
            Map.entry("HOME", ".config/latchkey"));

    private final Map<String, String> environment;
    private final String userName;
    private final Set<String> typed;

    /**
     * Creates the defaults for one command line.
     *
     * @param userName the default author of changes, or empty
     * @param words the arguments; if they specify credentials, the environment adds none
     */
    EnvironmentDefaults(Map<String, String> environment, String userName, String... words) {
        this.environment = Map.copyOf(environment);
        this.userName = userName;
        this.typed = Arrays.stream(words)
                .takeWhile(word -> !word.equals("--"))
                .map(word -> word.split("=", 2)[0])
                .collect(Collectors.toSet());
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return null;
        }
        String name = option.longestName();
        if (VARIABLES.containsKey(name)) {
            rejectMisspelledVariables(option);
        }
        if (CONFLICTING_OPTIONS.getOrDefault(name, List.of()).stream().anyMatch(typed::contains)) {
            return null;
        }
        String variable = variableOf(name);
        return variable == null ? otherwise(name) : valueOf(variable, name);
    }

    private void rejectMisspelledVariables(OptionSpec option) {
        try {
            ClientVariables.rejectMisspelled(environment.keySet(), KNOWN);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(option.command().commandLine(), e.getMessage());
        }
    }

    /** Returns the variable that supplies an option's default, or null. */
    private @Nullable String variableOf(String option) {
        return VARIABLES.getOrDefault(option, List.of()).stream()
                .filter(name -> !variable(name).isBlank())
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the variable that supplied an option's value, or null if it came from the command line or the built-in
     * default.
     */
    @Nullable
    String sourceOf(OptionSpec option) {
        boolean given = typed.stream()
                .anyMatch(word -> Arrays.stream(option.names())
                        .anyMatch(name -> word.equals(name) || (name.length() == 2 && word.startsWith(name))));
        return given ? null : variableOf(option.longestName());
    }

    private String valueOf(String variable, String option) {
        String value = variable(variable);
        if (variable.equals(SERVER) && option.equals("--api") && !value.contains("://")) {
            return PortDiscovery.CLIENT_PORT_PREFIX
                    + value.strip().replaceFirst("/.*", "").replace(",", "," + PortDiscovery.CLIENT_PORT_PREFIX);
        }
        return variable.equals(API) && option.equals("--server") && !value.contains("://") ? "http://" + value : value;
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    private @Nullable String otherwise(String option) {
        return switch (option) {
            case AUTHOR -> userName;
            case LOGINS ->
                HOMES.stream()
                        .filter(home -> !variable(home.getKey()).isBlank())
                        .map(home -> variable(home.getKey()) + "/" + home.getValue() + "/logins.json")
                        .findFirst()
                        .orElse(null);
            default -> null;
        };
    }
}

package io.latchkey.spring.internal.connection;

import io.latchkey.protocol.ClientVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Rejects unknown {@code latchkey.*} properties, because ignoring one could silently turn off TLS or a scope. Spring
 * Boot's {@code ignoreUnknownFields} would skip system properties and environment variables.
 */
public final class UnknownProperties {
    private static final List<ConfigurationPropertyName> VALUES = names(
            "cipher.key",
            "cipher.key-file",
            "cipher.passthrough",
            "connect-timeout",
            "embedded.servers",
            "enabled",
            "failover-file",
            "lock-prefix",
            "locked.order",
            "locked.validation",
            "owner",
            "password",
            "request-timeout",
            "scope",
            "servers",
            "session-timeout",
            "snapshot-dir",
            "tls.ca",
            "tls.enabled",
            "token",
            "token-file",
            "user");
    private static final List<ConfigurationPropertyName> COLLECTIONS = names("elections", "labels");

    /**
     * The variables that can only be meant for the starter. The server, the CLI and Kubernetes define others, the last
     * for every service whose name starts with {@code latchkey}.
     */
    private static final Pattern OUR_VARIABLE =
            Pattern.compile("(?!.*_(SERVICE_HOST|PORT)(_|$))LATCHKEY_(CIPHER|LOCKED|TLS)_.+");

    private static final Pattern ELEMENT = Pattern.compile("LATCHKEY_(ELECTIONS|LABELS)_.+");

    /** Spring Boot accepts a variable with underscores in place of hyphens, and without them. */
    private static final List<String> VARIABLES = Stream.concat(VALUES.stream(), COLLECTIONS.stream())
            .map(known -> known.toString().toUpperCase(Locale.ROOT).replace('.', '_'))
            .flatMap(known -> Stream.of(known.replace('-', '_'), known.replace("-", "")))
            .toList();

    private UnknownProperties() {}

    private static List<ConfigurationPropertyName> names(String... names) {
        return Stream.of(names)
                .map(name -> ConfigurationPropertyName.of(ClientOptionsMapper.PREFIX + "." + name))
                .toList();
    }

    /** @throws IllegalArgumentException if one of the binder's sources has an unknown property */
    public static void reject(Binder binder) {
        List<String> names = new ArrayList<>();
        // Only a handler has access to the sources.
        binder.bind(ClientOptionsMapper.PREFIX + ".servers", Bindable.of(String.class), new BindHandler() {
            @Override
            public void onFinish(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
                for (ConfigurationPropertySource source : context.getSources()) {
                    if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> listed) {
                        names.addAll(List.of(listed.getPropertyNames()));
                    }
                }
            }
        });
        ClientVariables.rejectMisspelled(
                names.stream().filter(ELEMENT.asMatchPredicate().negate()).toList(), VARIABLES);
        List<String> unknown = names.stream()
                .filter(UnknownProperties::isUnknown)
                .distinct()
                .sorted()
                .toList();
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("unknown Latchkey properties " + unknown
                    + "; remove them, or correct their names as in docs/reference/spring.md");
        }
    }

    private static boolean isUnknown(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        if (upper.startsWith("LATCHKEY.")) {
            ConfigurationPropertyName property = ConfigurationPropertyName.adapt(name, '.');
            return !VALUES.contains(property)
                    && COLLECTIONS.stream().noneMatch(known -> known.equals(property) || known.isAncestorOf(property));
        }
        return OUR_VARIABLE.matcher(upper).matches() && !VARIABLES.contains(upper);
    }
}

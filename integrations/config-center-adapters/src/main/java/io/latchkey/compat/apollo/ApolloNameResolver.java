package io.latchkey.compat.apollo;

import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps the names in an Apollo request to namespaces and keys. */
final class ApolloNameResolver {
    /** The Apollo namespace that stands for all of an application's configuration. */
    static final String ALL = "application";

    private static final String DEFAULT_CLUSTER = "default";
    private static final String PROPERTIES = ".properties";
    private static final Pattern FILE = Pattern.compile("(?i).*\\.(ya?ml|json|xml|txt)");
    private static final int NOTIFICATIONS_MAX = 1_000;
    private static final String NOTIFICATIONS_FORM =
            "notifications must be an array such as [{\"namespaceName\":\"application\",\"notificationId\":-1}]";

    private ApolloNameResolver() {}

    /**
     * Returns an application's namespaces, in order of precedence.
     *
     * @param clusters the clusters that the client specifies, which may be null
     */
    static List<String> namespaces(String application, @Nullable String... clusters) {
        Set<String> all = new LinkedHashSet<>();
        for (String cluster : clusters) {
            if (cluster != null && !cluster.isBlank() && !cluster.equals(DEFAULT_CLUSTER)) {
                all.add(application + "-" + cluster.strip());
            }
        }
        all.add(application);
        return List.copyOf(all);
    }

    /** Strips the extension that clients may append to the name of a properties namespace. */
    static String stripExtension(String name) {
        String plain = name.toLowerCase(Locale.ROOT).endsWith(PROPERTIES)
                ? name.substring(0, name.length() - PROPERTIES.length())
                : name;
        return plain.equalsIgnoreCase(ALL) ? ALL : plain;
    }

    /** Returns the name as it is spelled here, because Apollo names are case-insensitive. */
    static String resolveCase(String name, Collection<String> keys) {
        String other = null;
        for (String key : keys) {
            if (key.equals(name) || key.startsWith(name + "/")) {
                return name;
            } else if (other == null && covers(name, key)) {
                other = key.substring(0, name.length());
            }
        }
        return other == null ? name : other;
    }

    /** Returns whether the name denotes a single file that the client parses itself. */
    static boolean isFile(String name) {
        return FILE.matcher(name).matches();
    }

    /** Returns whether the requested name covers a key of the application's namespace. */
    static boolean covers(String name, String key) {
        return key.regionMatches(true, 0, name, 0, name.length())
                && (key.length() == name.length()
                        || key.charAt(name.length()) == '/'
                        || key.substring(name.length()).equals(PROPERTIES));
    }

    /** Parses the {@code notifications} parameter into names and the last change that the client knows for each. */
    static Map<String, Long> parseNotifications(@Nullable String notifications) {
        Map<String, Long> known = new LinkedHashMap<>();
        try {
            for (Object each : new JsonArray(notifications == null ? "[]" : notifications)) {
                if (!(each instanceof JsonObject one)) {
                    throw ProblemException.badRequest(NOTIFICATIONS_FORM);
                }
                known.put(
                        Objects.requireNonNullElse(one.getString("namespaceName"), ALL),
                        Objects.requireNonNullElse(one.getLong("notificationId"), -1L));
            }
        } catch (DecodeException | ClassCastException e) {
            throw ProblemException.badRequest(NOTIFICATIONS_FORM);
        }
        if (known.isEmpty() || known.size() > NOTIFICATIONS_MAX) {
            throw ProblemException.badRequest("notifications must list 1 to " + NOTIFICATIONS_MAX + " namespaces");
        }
        return known;
    }
}

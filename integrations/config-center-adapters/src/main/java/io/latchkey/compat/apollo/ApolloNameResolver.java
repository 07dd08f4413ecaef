package io.latchkey.compat.apollo;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.http.support.ProblemException;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the names in a request mean here. */
final class ApolloNameResolver {
    /** The namespace of Apollo that stands for all that an application has. */
    static final String ALL = "application";

    private static final String DEFAULT_CLUSTER = "default";
    private static final String PROPERTIES = ".properties";
    private static final Pattern FILE = Pattern.compile("(?i).*\\.(ya?ml|json|xml|txt)");
    private static final int NOTIFICATIONS_MAX = 1_000;

    private ApolloNameResolver() {}

    /**
     * Our namespaces of an application, of which the first counts that has what is asked for.
     *
     * @param clusters that the client names; null for none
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

    /** Without the ending that clients may add to the name of a namespace with properties. */
    static String plain(String name) {
        String plain = name.toLowerCase(Locale.ROOT).endsWith(PROPERTIES)
                ? name.substring(0, name.length() - PROPERTIES.length())
                : name;
        return plain.equalsIgnoreCase(ALL) ? ALL : plain;
    }

    /** As it is written here: the case of letters does not count to Apollo. */
    static String spelled(String name, Collection<String> keys) {
        String other = null;
        for (String key : keys) {
            if (key.equals(name) || key.startsWith(name + "/")) {
                return name;
            } else if (other == null && has(name, key)) {
                other = key.substring(0, name.length());
            }
        }
        return other == null ? name : other;
    }

    /** Whether that is one file, whose text the client reads by itself. */
    static boolean isFile(String name) {
        return FILE.matcher(name).matches();
    }

    /** Whether a key of an application's namespace is in what is asked for by this name. */
    static boolean has(String name, String key) {
        return key.regionMatches(true, 0, name, 0, name.length())
                && (key.length() == name.length()
                        || key.charAt(name.length()) == '/'
                        || key.substring(name.length()).equals(PROPERTIES));
    }

    /** What a client knows, from the parameter {@code notifications}: names, and the last change of each. */
    static Map<String, Long> known(@Nullable String notifications) {
        Map<String, Long> known = new LinkedHashMap<>();
        try {
            for (Object each : new JsonArray(notifications == null ? "[]" : notifications)) {
                JsonObject one = (JsonObject) each;
                known.put(one.getString("namespaceName", ALL), one.getLong("notificationId", -1L));
            }
        } catch (DecodeException | ClassCastException e) {
            throw ProblemException.badRequest(
                    "notifications must be an array such as [{\"namespaceName\":\"application\",\"notificationId\":-1}]");
        }
        if (known.isEmpty() || known.size() > NOTIFICATIONS_MAX) {
            throw ProblemException.badRequest("notifications must list 1 to " + NOTIFICATIONS_MAX + " namespaces");
        }
        return known;
    }

    /**
     * A namespace of ours that may have what an application asks for.
     *
     * @param namespace which need not exist
     */
    record Place(String namespace, Extent extent) {
        /** What divides an application from a namespace in Apollo's own names; neither can have it. */
        private static final String DIVIDER = "+";

        /** Which of its keys count. */
        enum Extent {
            /** All of them. */
            WHOLE,
            /** The file of that name, or what lies in the folder. */
            PART,
            /** All of them, for all applications. */
            SHARED
        }

        /**
         * The first that has something counts, over the one that is shared.
         *
         * @param own  namespaces of the application
         * @param name what it asks for
         */
        static List<Place> of(ConfigTree center, List<String> own, String name) {
            List<Place> places = new ArrayList<>();
            if (name.equals(ApolloNameResolver.ALL)) {
                own.forEach(each -> places.add(new Place(each, Extent.WHOLE)));
                return places;
            }
            List<String> wanted = new ArrayList<>(
                    own.stream().map(each -> each + DIVIDER + name).toList());
            wanted.add(name);
            List<String> spelled = spelled(center, wanted, name.length());
            for (int i = 0; i < own.size(); i++) {
                places.add(new Place(spelled.get(i), Extent.WHOLE));
                places.add(new Place(own.get(i), Extent.PART));
            }
            places.add(new Place(spelled.get(own.size()), Extent.SHARED));
            return places;
        }

        /**
         * Namespaces as they are written here.
         *
         * @param length of their ends, in which the case of letters does not count
         */
        private static List<String> spelled(ConfigTree center, List<String> wanted, int length) {
            if (wanted.stream().allMatch(center::hasNamespace)) {
                return wanted;
            }
            List<String> all = center.namespaces();
            return wanted.stream()
                    .map(each -> center.hasNamespace(each)
                            ? each
                            : all.stream()
                                    .filter(other -> other.equalsIgnoreCase(each)
                                            && other.startsWith(each.substring(0, each.length() - length)))
                                    .findFirst()
                                    .orElse(each))
                    .toList();
        }
    }
}

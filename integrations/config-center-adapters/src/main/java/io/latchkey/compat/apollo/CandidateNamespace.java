package io.latchkey.compat.apollo;

import io.latchkey.server.config.ConfigTree;
import java.util.ArrayList;
import java.util.List;

/**
 * A namespace that may hold what an application requests.
 *
 * @param namespace the namespace, which need not exist
 */
record CandidateNamespace(String namespace, Extent extent) {
    /** Separates application and namespace in Apollo's own names, neither of which can contain it. */
    private static final String SEPARATOR = "+";

    /** The keys of the namespace that apply. */
    enum Extent {
        /** All keys. */
        WHOLE,
        /** The file with the requested name, or the contents of that folder. */
        PART,
        /** All keys, shared by all applications. */
        SHARED
    }

    /** Returns whether a key of this namespace belongs to the requested name. */
    boolean covers(String name, String key) {
        return extent != Extent.PART || ApolloNameResolver.covers(name, key);
    }

    /**
     * Returns the candidate namespaces. The first with content wins, layered over the shared one.
     *
     * @param own the application's namespaces
     * @param name the requested name
     */
    static List<CandidateNamespace> of(ConfigTree config, List<String> own, String name) {
        List<CandidateNamespace> places = new ArrayList<>();
        if (name.equals(ApolloNameResolver.ALL)) {
            own.forEach(each -> places.add(new CandidateNamespace(each, Extent.WHOLE)));
            return places;
        }
        List<String> wanted = new ArrayList<>(
                own.stream().map(each -> each + SEPARATOR + name).toList());
        wanted.add(name);
        List<String> spelled = resolveCase(config, wanted, name.length());
        for (int i = 0; i < own.size(); i++) {
            places.add(new CandidateNamespace(spelled.get(i), Extent.WHOLE));
            places.add(new CandidateNamespace(own.get(i), Extent.PART));
        }
        places.add(new CandidateNamespace(spelled.get(own.size()), Extent.SHARED));
        return places;
    }

    /**
     * Returns the namespace names as they are spelled here.
     *
     * @param length the length of the suffix that is matched case-insensitively
     */
    private static List<String> resolveCase(ConfigTree config, List<String> wanted, int length) {
        if (wanted.stream().allMatch(config::hasNamespace)) {
            return wanted;
        }
        List<String> all = config.namespaces();
        return wanted.stream()
                .map(each -> config.hasNamespace(each)
                        ? each
                        : all.stream()
                                .filter(other -> other.equalsIgnoreCase(each)
                                        && other.startsWith(each.substring(0, each.length() - length)))
                                .findFirst()
                                .orElse(each))
                .toList();
    }
}

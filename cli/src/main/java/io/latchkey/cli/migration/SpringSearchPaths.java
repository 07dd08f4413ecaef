package io.latchkey.cli.migration;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The directories that a Spring Cloud Config server reads: the top level, and then its {@code search-paths}. */
final class SpringSearchPaths {
    private static final String APPLICATION = "{application}";
    private static final String PROFILE = "{profile}";
    private static final Pattern TOKEN = Pattern.compile("\\{[^}]*}|\\*\\*/|.");

    private SpringSearchPaths() {}

    /**
     * A directory that the config server reads.
     *
     * @param rank higher for a directory that takes precedence
     * @param application the only application that receives its files, or null for all
     * @param profile the only profile that receives its files, or null for all
     */
    record Location(
            int rank,
            @Nullable String application,
            @Nullable String profile) {
        /** Returns the namespace for a file name without its extension, or null if no application receives the file. */
        @Nullable
        String namespaceOf(String baseName) {
            String name = baseName;
            if (application != null && !SpringFile.belongsTo(name, application)) {
                if (!SpringFile.belongsTo(name, SpringFile.SHARED)) {
                    return null;
                }
                name = application + name.substring(SpringFile.SHARED.length());
            } else if (SpringFile.SHARED.equals(application)) {
                return null; // The config server does not treat this directory as shared.
            }
            return profile == null || name.endsWith("-" + profile) ? name : name + "-" + profile;
        }
    }

    /** Returns the locations by directory. A directory ends with a slash, and the top level is the empty string. */
    static Map<String, Location> locate(List<String> searchPaths, Collection<String> directories) {
        Map<String, Location> locations = new LinkedHashMap<>(Map.of("", new Location(0, null, null)));
        for (String searchPath : searchPaths) {
            Pattern pattern = compile(searchPath);
            boolean byApplication = searchPath.contains(APPLICATION);
            boolean byProfile = searchPath.contains(PROFILE);
            int rank = locations.size();
            for (String directory : new TreeSet<>(directories)) {
                Matcher match = pattern.matcher(directory);
                // A directory that is listed by name, such as "common", is not also an application or a profile.
                if (match.matches() && !((byApplication || byProfile) && isListed(directory, searchPaths))) {
                    add(
                            locations,
                            directory,
                            new Location(
                                    searchPath.contains("*") ? locations.size() : rank,
                                    byApplication ? match.group("application") : null,
                                    byProfile ? match.group("profile") : null));
                }
            }
        }
        return locations;
    }

    private static void add(Map<String, Location> locations, String directory, Location location) {
        Location first = locations.putIfAbsent(directory, location);
        if (first != null && !first.equals(new Location(first.rank(), location.application(), location.profile()))) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the search paths give the directory " + directory + " more than one application or profile; move"
                            + " directories so that only one matches, as in '{application},profiles/{profile}'");
        }
    }

    private static boolean isListed(String directory, List<String> searchPaths) {
        return searchPaths.stream()
                .anyMatch(path ->
                        !path.contains("{") && compile(path).matcher(directory).matches());
    }

    private static Pattern compile(String searchPath) {
        String directory = (searchPath.strip() + "/").replaceAll("/+", "/").replaceFirst("^\\.?/", "");
        Set<String> seen = new HashSet<>();
        List<String> parts = new ArrayList<>();
        for (Matcher tokens = TOKEN.matcher(directory); tokens.find(); ) {
            String token = tokens.group();
            if (token.equals(APPLICATION) || token.equals(PROFILE)) {
                String group = token.substring(1, token.length() - 1);
                parts.add(seen.add(group) ? "(?<" + group + ">[^/]+)" : "\\k<" + group + ">");
            } else if (token.startsWith("{")) {
                throw new CliException(
                        ExitCode.USAGE,
                        "invalid search path '" + searchPath + "': a placeholder must be " + APPLICATION + " or "
                                + PROFILE + "; replace " + token + " with the name of a directory");
            } else if (token.startsWith("*")) {
                parts.add(token.equals("*") ? "[^/]*" : "(?:[^/]+/)*");
            } else {
                parts.add(Pattern.quote(token));
            }
        }
        return Pattern.compile(String.join("", parts));
    }
}

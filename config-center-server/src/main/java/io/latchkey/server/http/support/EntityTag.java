package io.latchkey.server.http.support;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Represents a key's version as an ETag, such as {@code "5"}. */
public final class EntityTag {
    /** Also matches weak tags, because compressing proxies weaken all tags. */
    private static final Pattern TAG = Pattern.compile("\\G[\\s,]*+(?:W/)?\"([!#-~\\x80-\\xFF]*+)\"\\s*+(?=,|$)");

    private EntityTag() {}

    public static String of(int version) {
        return "\"" + version + "\"";
    }

    /** Returns whether {@code If-None-Match}, a list of tags or {@code *}, matches the current tag. */
    public static boolean matchesIfNoneMatch(@Nullable String ifNoneMatch, String tag) {
        if (ifNoneMatch == null) {
            return false;
        }
        for (String known : ifNoneMatch.split(",", -1)) {
            if (known.strip().equals("*")
                    || known.strip().replaceFirst("^W/", "").equals(tag)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The versions that {@code If-Match} lists. Tags that no key ever has are left out: they match nothing.
     *
     * @throws ProblemException if the header is not a list of entity tags
     */
    public static Set<Integer> versions(String ifMatch) {
        Set<Integer> versions = new TreeSet<>();
        Matcher tags = TAG.matcher(ifMatch);
        int end = 0;
        while (tags.find()) {
            end = tags.end();
            if (tags.group(1).matches("\\d{1,9}")) {
                versions.add(Integer.valueOf(tags.group(1)));
            }
        }
        if (end == 0 || !ifMatch.substring(end).replace(',', ' ').isBlank()) {
            throw ProblemException.badRequest(
                    "If-Match must contain quoted versions, such as \"5\" or \"5\", \"6\", but is " + ifMatch);
        }
        return versions;
    }
}

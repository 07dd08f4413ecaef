package io.latchkey.client.internal.binding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resolves {@code ${other.key}} and {@code ${other.key:default}}. Directly before a placeholder, each pair of
 * backslashes stands for one backslash, and a remaining single backslash escapes the placeholder. An instance caches
 * its results, so it is valid for one state of the keys. Not thread-safe.
 */
public final class Placeholders {
    private static final String OPEN = "${";
    /** Exceeds the maximum value size. Limits growth through nested placeholders. */
    private static final int CHARACTERS_MAX = 1_000_000;

    private final Function<String, @Nullable Source> sources;
    private final Map<String, Resolved> done = new HashMap<>();

    /**
     * The value of a key.
     *
     * @param text null if it has none
     * @param secret whether the value is secret, in which case it is not searched for placeholders
     */
    public record Source(@Nullable String text, boolean secret) {}

    /**
     * The result of a resolution.
     *
     * @param text null if resolution failed
     * @param fault the reason, or null on success
     * @param secret whether the result contains a secret
     * @param dependencies the keys that it depends on, whether or not they exist
     */
    public record Resolved(@Nullable String text, @Nullable String fault, boolean secret, Set<String> dependencies) {}

    /** Thrown when a text cannot be resolved. */
    private static final class ResolutionException extends Exception {
        private static final long serialVersionUID = 1L;

        ResolutionException(String message) {
            super(message, null, false, false);
        }
    }

    /** The state of one resolution. */
    private record ResolutionContext(List<String> path, Set<String> dependencies, boolean[] secret) {}

    /** @param sources returns null for a key that does not exist */
    public Placeholders(Function<String, @Nullable Source> sources) {
        this.sources = sources;
    }

    /** Returns whether the text contains a placeholder. */
    public static boolean containsPlaceholder(@Nullable String text) {
        return text != null && text.contains(OPEN);
    }

    /** Returns the resolved value of a key. */
    public Resolved resolve(String key) {
        ResolutionContext work = new ResolutionContext(new ArrayList<>(), new HashSet<>(), new boolean[1]);
        try {
            return new Resolved(valueOf(key, work), null, work.secret()[0], work.dependencies());
        } catch (ResolutionException e) {
            return new Resolved(null, e.getMessage(), work.secret()[0], work.dependencies());
        }
    }

    /** @return null if the key does not exist */
    private @Nullable String valueOf(String key, ResolutionContext work) throws ResolutionException {
        work.dependencies().add(key);
        if (work.path().contains(key)) {
            throw new ResolutionException("has circular placeholders: "
                    + String.join(
                            " -> ",
                            work.path()
                                    .subList(
                                            work.path().indexOf(key),
                                            work.path().size())) + " -> " + key);
        }
        Resolved known = done.get(key);
        if (known != null) {
            work.dependencies().addAll(known.dependencies());
            work.secret()[0] |= known.secret();
            return known.text();
        }
        Source source = sources.apply(key);
        if (source == null) {
            return null;
        }
        if (source.text() == null) {
            throw new ResolutionException("has a placeholder for " + key + ", which cannot be read");
        }
        ResolutionContext below =
                new ResolutionContext(work.path(), new HashSet<>(Set.of(key)), new boolean[] {source.secret()});
        work.path().add(key);
        try {
            String text = source.secret() ? source.text() : resolveText(source.text(), below);
            done.put(key, new Resolved(text, null, below.secret()[0], below.dependencies()));
            return text;
        } finally {
            work.path().remove(work.path().size() - 1);
            work.dependencies().addAll(below.dependencies());
            work.secret()[0] |= below.secret()[0];
        }
    }

    private String resolveText(String text, ResolutionContext work) throws ResolutionException {
        StringBuilder out = new StringBuilder();
        int at = 0;
        for (int open = text.indexOf(OPEN); open >= 0; open = text.indexOf(OPEN, at)) {
            int start = open;
            while (start > at && text.charAt(start - 1) == '\\') {
                start--;
            }
            int backslashes = open - start;
            out.append(text, at, start + backslashes / 2);
            if (backslashes % 2 == 1) {
                out.append(OPEN);
                at = open + OPEN.length();
                continue;
            }
            int close = findEnd(text, open);
            out.append(placeholder(text.substring(open + OPEN.length(), close), work));
            if (out.length() > CHARACTERS_MAX) {
                throw new ResolutionException("exceeds " + CHARACTERS_MAX + " characters after resolving placeholders");
            }
            at = close + 1;
        }
        return out.append(text, at, text.length()).toString();
    }

    private String placeholder(String inner, ResolutionContext work) throws ResolutionException {
        int colon = inner.indexOf(':');
        String key = (colon < 0 ? inner : inner.substring(0, colon)).strip();
        String value = valueOf(key, work);
        if (value != null) {
            return value;
        }
        if (colon < 0) {
            throw new ResolutionException("has a placeholder for " + key + ", which does not exist");
        }
        return resolveText(inner.substring(colon + 1), work);
    }

    /** Returns the end of the placeholder that starts at {@code open}. Its default may contain nested placeholders. */
    private static int findEnd(String text, int open) throws ResolutionException {
        int depth = 0;
        for (int i = open; i < text.length(); i++) {
            if (text.startsWith(OPEN, i)) {
                depth++;
                i++;
            } else if (text.charAt(i) == '}' && --depth == 0) {
                return i;
            }
        }
        throw new ResolutionException("has an unclosed ${; to use it literally, write \\${");
    }
}

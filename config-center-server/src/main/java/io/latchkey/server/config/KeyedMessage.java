package io.latchkey.server.config;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An immutable message that holds the keys that it mentions as data, so that it can be rendered without some. */
public final class KeyedMessage {
    public static final KeyedMessage EMPTY = new KeyedMessage(List.of());

    private static final String UNREADABLE = "a key that you cannot read";

    private final List<Part> parts;

    private KeyedMessage(List<Part> parts) {
        this.parts = parts;
    }

    /** Text that reveals the name, the version or part of the value of a key. */
    public record Mention(String key, String text) {}

    /**
     * Lists up to {@code max} visible mentions.
     *
     * @param substitute represents all other mentions; it is the whole text of a part without mentions
     */
    private record Part(List<Mention> mentions, String separator, int max, String substitute) {
        String render(Predicate<String> visible) {
            List<String> shown = mentions.stream()
                    .filter(each -> visible.test(each.key()))
                    .map(Mention::text)
                    .toList();
            if (shown.isEmpty()) {
                return substitute;
            }
            String and = separator.equals(", ") ? " and " : separator + "and ";
            return shown.stream().limit(max).collect(Collectors.joining(separator))
                    + (shown.size() > max ? and + (shown.size() - max) + " more" : "")
                    + (shown.size() < mentions.size() ? and + substitute : "");
        }
    }

    /** @param text must not mention a key, unless the caller supplied it */
    public static KeyedMessage of(String text) {
        return EMPTY.text(text);
    }

    /** Appends text that mentions no key. */
    public KeyedMessage text(String text) {
        return list(List.of(), "", 0, text);
    }

    /** Appends the quoted name of a key. */
    public KeyedMessage name(String key) {
        return about(key, "'" + key + "'", UNREADABLE);
    }

    /** Appends the word "key" and the quoted name of a key. */
    public KeyedMessage key(String key) {
        return about(key, "key '" + key + "'", UNREADABLE);
    }

    /** Appends text about a key, or the substitute if the key is not visible. */
    public KeyedMessage about(String key, String text, String substitute) {
        return list(List.of(new Mention(key, text)), "", 1, substitute);
    }

    /** Appends a comma-separated list of at most {@code max} keys. */
    public KeyedMessage keys(List<Mention> mentions, int max) {
        return list(mentions, ", ", max, "keys that you cannot read");
    }

    KeyedMessage list(List<Mention> mentions, String separator, int max, String substitute) {
        return append(new KeyedMessage(List.of(new Part(mentions, separator, max, substitute))));
    }

    public KeyedMessage append(KeyedMessage other) {
        return new KeyedMessage(
                Stream.concat(parts.stream(), other.parts.stream()).toList());
    }

    public boolean isEmpty() {
        return parts.isEmpty();
    }

    /** @param visible tests whether the recipient may learn about a key */
    public String render(Predicate<String> visible) {
        return parts.stream().map(part -> part.render(visible)).collect(Collectors.joining());
    }
}

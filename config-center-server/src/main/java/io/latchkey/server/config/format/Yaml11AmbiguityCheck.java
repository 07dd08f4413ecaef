package io.latchkey.server.config.format;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Finds unquoted words and numbers that Spring resolves with the {@link Yaml11Schema}, while other readers, such as
 * {@code lock-client}, keep the literal text. A warning never quotes the value, which may be a secret.
 */
public final class Yaml11AmbiguityCheck {
    /** Words that mean the same in every version of YAML. */
    private static final Pattern UNAMBIGUOUS = Pattern.compile("(?i)true|false|[-+]?\\.inf|\\.nan");

    /** A key followed by a separator other than a colon and a space, which makes the key and value one string. */
    private static final Pattern MISTYPED_KEY = Pattern.compile("[\\w.-]+(?::[\\u00a0\\u3000]|\\uff1a)");

    private static final int WARNINGS_MAX = 1_000;

    private Yaml11AmbiguityCheck() {}

    /**
     * Returns every unquoted scalar that readers interpret differently, or that is probably a mistyped key, in file
     * order. After {@value #WARNINGS_MAX} of them, one more warning reports that the list is incomplete.
     */
    public static List<SyntaxFault> differences(String text) {
        List<SyntaxFault> found = new ArrayList<>();
        try {
            for (Event event : YamlFlattener.events(text)) {
                SyntaxFault difference = event instanceof ScalarEvent scalar ? difference(scalar) : null;
                if (difference != null && found.size() == WARNINGS_MAX) {
                    found.add(at(event, "this and later ambiguous values are not listed"));
                    break;
                } else if (difference != null) {
                    found.add(difference);
                }
            }
        } catch (YamlEngineException e) {
            return List.of(); // The syntax check reports this.
        }
        return found;
    }

    private static @Nullable SyntaxFault difference(ScalarEvent scalar) {
        if (!scalar.isPlain() || scalar.getTag().isPresent()) {
            return null;
        }
        String written = scalar.getValue();
        if (MISTYPED_KEY.matcher(written).lookingAt()) {
            return at(
                    scalar,
                    "this is one string, because its colon or the space after it is not ASCII; type both again,"
                            + " or quote the string");
        }
        Object value =
                UNAMBIGUOUS.matcher(written).matches() ? null : Yaml11Schema.value(Yaml11Schema.tag(written), written);
        return value == null || value.toString().equals(written) ? null : difference(scalar, value);
    }

    private static SyntaxFault difference(Event event, Object value) {
        return at(
                event,
                "this unquoted value is " + (value instanceof Boolean ? "a boolean" : "a number")
                        + " for Spring and other YAML 1.1 readers, but the Java client keeps the text; quote it, or write "
                        + (value instanceof Boolean ? "true or false" : "the number in plain decimal form"));
    }

    private static SyntaxFault at(Event event, String reason) {
        return event.getStartMark()
                .map(place -> SyntaxFault.at(place.getLine() + 1, place.getColumn() + 1, reason))
                .orElseGet(() -> SyntaxFault.at(1, 1, reason));
    }
}

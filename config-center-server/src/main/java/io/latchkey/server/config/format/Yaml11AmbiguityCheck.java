package io.latchkey.server.config.format;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.snakeyaml.engine.v2.schema.Schema;

/**
 * Resolves unquoted words and numbers as YAML 1.1 does, which is how Spring reads them. Other readers, such as
 * {@code lock-client}, keep the literal text.
 */
public final class Yaml11AmbiguityCheck implements Schema {
    private static final Pattern WORD = Pattern.compile("(?i:yes|no|on|off)");
    private static final Pattern OCTAL = Pattern.compile("[-+]?0[0-7_]+");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(?:0|[1-9][0-9_]*)");
    private static final Pattern HEXADECIMAL = Pattern.compile("[-+]?0x_*[0-9a-fA-F][0-9a-fA-F_]*");
    private static final Pattern BINARY = Pattern.compile("[-+]?0b_*[01][01_]*");
    private static final Pattern SEXAGESIMAL = Pattern.compile("[-+]?[1-9][0-9_]*(?::[0-5]?[0-9])+(?:\\.[0-9_]*)?");
    private static final Pattern FRACTION =
            Pattern.compile("(?:[-+]?[0-9][0-9_]*\\.[0-9_]*|[-+]?\\.[0-9][0-9_]*)(?:[eE][-+]?[0-9]+)?"
                    + "|[-+]?[0-9][0-9_]*[eE][-+]?[0-9]+");
    /** A number in YAML 1.2 that is not a valid octal number. */
    private static final Pattern INVALID_OCTAL = Pattern.compile("[-+]?0[0-9]*[89][0-9]*");

    /** A key followed by a separator other than a colon and a space, which makes the key and value one string. */
    private static final Pattern MISTYPED_KEY =
            Pattern.compile("([\\w.-]+)(?::[\\u00a0\\u3000]|\\uff1a)(.*)", Pattern.DOTALL);

    private static final int DIGITS_MAX = 200;
    private static final int WARNINGS_MAX = 1_000;

    private final CoreSchema newer = new CoreSchema();

    /** Returns the value if YAML 1.1 interprets the word or number specially, otherwise null. */
    private static @Nullable Object value(String plain) {
        if (plain.length() > DIGITS_MAX) {
            return null;
        }
        String digits = plain.replace("_", "").replace("+", "");
        if (WORD.matcher(plain).matches()) {
            String word = plain.toLowerCase(Locale.ROOT);
            // A spelling such as yEs is a string.
            boolean usual = plain.equals(word)
                    || plain.equals(plain.toUpperCase(Locale.ROOT))
                    || plain.substring(1).equals(word.substring(1));
            return usual ? (Object) (word.equals("yes") || word.equals("on")) : null;
        } else if (OCTAL.matcher(plain).matches()) {
            return integer(digits, 8);
        } else if (HEXADECIMAL.matcher(plain).matches()) {
            return integer(digits.replaceFirst("0x", ""), 16);
        } else if (BINARY.matcher(plain).matches()) {
            return integer(digits.replaceFirst("0b", ""), 2);
        } else if (DECIMAL.matcher(plain).matches()) {
            return integer(digits, 10);
        } else if (SEXAGESIMAL.matcher(plain).matches()) {
            BigDecimal sum = BigDecimal.ZERO;
            for (String part : digits.replace("-", "").split(":", -1)) {
                sum = sum.multiply(BigDecimal.valueOf(60)).add(new BigDecimal(part));
            }
            sum = digits.startsWith("-") ? sum.negate() : sum;
            return digits.contains(".") ? (Object) sum.doubleValue() : integer(sum.toPlainString(), 10);
        }
        return FRACTION.matcher(plain).matches() ? Double.valueOf(digits) : null;
    }

    private static Object integer(String digits, int radix) {
        BigInteger number = new BigInteger(digits, radix);
        return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
    }

    /**
     * Returns every unquoted scalar that readers interpret differently, or that is probably a mistyped key, in file
     * order. After {@value #WARNINGS_MAX} of them, one more warning reports that the list is incomplete.
     */
    public static List<SyntaxFault> differences(String text) {
        LoadSettings settings =
                LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
        List<SyntaxFault> found = new ArrayList<>();
        try {
            for (Event event : new Parse(settings).parseString(text)) {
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
        Matcher noKey = MISTYPED_KEY.matcher(written);
        if (noKey.matches()) {
            return at(
                    scalar,
                    "'" + written + "' is one text, since no colon with a space divides it: write " + noKey.group(1)
                            + ": " + noKey.group(2).strip() + ", or put it into quotes");
        }
        Object value = value(written);
        return value == null || value.toString().equals(written) ? null : difference(scalar, written, value);
    }

    private static SyntaxFault difference(Event event, String written, Object value) {
        return at(
                event,
                "'" + written + "' without quotes is " + value
                        + " for Spring and other YAML 1.1 readers, but the Java client keeps the text: write "
                        + value
                        + ", or \"" + written + "\"");
    }

    private static SyntaxFault at(Event event, String reason) {
        return event.getStartMark()
                .map(place -> SyntaxFault.at(place.getLine() + 1, place.getColumn() + 1, reason))
                .orElseGet(() -> SyntaxFault.at(1, 1, reason));
    }

    @Override
    public ScalarResolver getScalarResolver() {
        ScalarResolver usual = newer.getScalarResolver();
        return (text, implicit) -> {
            Object value = implicit ? value(text) : null;
            if (value == null) {
                return implicit && INVALID_OCTAL.matcher(text).matches() ? Tag.STR : usual.resolve(text, implicit);
            }
            return value instanceof Boolean ? Tag.BOOL : value instanceof Double ? Tag.FLOAT : Tag.INT;
        };
    }

    @Override
    public Map<Tag, ConstructNode> getSchemaTagConstructors() {
        Map<Tag, ConstructNode> all = new HashMap<>(newer.getSchemaTagConstructors());
        all.replaceAll((tag, usual) -> new Older(usual));
        return all;
    }

    private record Older(ConstructNode usual) implements ConstructNode {
        @Override
        public @Nullable Object construct(@Nullable Node node) {
            Object value = node instanceof ScalarNode scalar && !scalar.getTag().equals(Tag.STR)
                    ? value(scalar.getValue())
                    : null;
            return value == null ? usual.construct(node) : value;
        }

        @Override
        public void constructRecursive(Node node, Object data) {
            usual.constructRecursive(node, data);
        }
    }
}

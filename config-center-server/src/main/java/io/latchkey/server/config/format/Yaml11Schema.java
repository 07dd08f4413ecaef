package io.latchkey.server.config.format;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.snakeyaml.engine.v2.schema.Schema;

/**
 * Resolves plain YAML scalars as Spring Boot does, following YAML 1.1: {@code on} is true, {@code 010} is 8,
 * {@code 1.10} is 1.1, and dates are strings.
 */
public final class Yaml11Schema implements Schema {
    private static final Pattern BOOL =
            Pattern.compile("yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF");
    private static final Pattern INT =
            Pattern.compile("[-+]?0b_*[01][01_]*|[-+]?0_*[0-7][0-7_]*|[-+]?(?:0|[1-9][0-9_]*)"
                    + "|[-+]?0x_*[0-9a-fA-F][0-9a-fA-F_]*|[-+]?[1-9][0-9_]*(?::[0-5]?[0-9])++");
    private static final Pattern FLOAT = Pattern.compile("[-+]?[0-9][0-9_]*\\.[0-9_]*(?:[eE][-+]?[0-9]+)?"
            + "|[-+]?[0-9][0-9_]*[eE][-+]?[0-9]+|[-+]?\\._*[0-9][0-9_]*(?:[eE][-+]?[0-9]+)?"
            + "|[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])++\\.[0-9_]*|[-+]?\\.(?:inf|Inf|INF)|\\.(?:nan|NaN|NAN)");
    private static final Pattern NOTHING = Pattern.compile("~|null|Null|NULL|");
    private static final int SIXTY = 60;

    /** SnakeYAML reads longer scalars as strings. */
    private static final int LENGTH_MAX = 1_024;

    /** Returns whether an unquoted scalar is a string. */
    public static boolean isString(String plain) {
        return tag(plain).equals(Tag.STR);
    }

    static Tag tag(String plain) {
        if (plain.length() > LENGTH_MAX) {
            return Tag.STR;
        } else if (plain.equals("<<")) {
            return Tag.MERGE;
        } else if (BOOL.matcher(plain).matches()) {
            return Tag.BOOL;
        } else if (INT.matcher(plain).matches()) {
            return Tag.INT;
        } else if (FLOAT.matcher(plain).matches()) {
            return Tag.FLOAT;
        }
        return NOTHING.matcher(plain).matches() ? Tag.NULL : Tag.STR;
    }

    /** Returns null, a Boolean or a Number; or the text, if it is a string or does not match its explicit tag. */
    static @Nullable Object value(Tag tag, String text) {
        if (tag.equals(Tag.NULL)) {
            return null;
        } else if (tag.equals(Tag.BOOL)) {
            String word = text.toLowerCase(Locale.ROOT);
            return BOOL.matcher(word).matches()
                    ? (Object) Set.of("yes", "true", "on").contains(word)
                    : text;
        } else if (tag.equals(Tag.INT) && tag(text).equals(Tag.INT)) {
            BigInteger number = whole(text.replace("_", ""));
            return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
        } else if (tag.equals(Tag.FLOAT)
                && (tag(text).equals(Tag.FLOAT) || tag(text + ".").equals(Tag.FLOAT))) {
            return fraction(text.replace("_", "").toLowerCase(Locale.ROOT));
        }
        return text;
    }

    @Override
    public ScalarResolver getScalarResolver() {
        return (text, implicit) -> implicit ? tag(text) : Tag.STR;
    }

    @Override
    public Map<Tag, ConstructNode> getSchemaTagConstructors() {
        Map<Tag, ConstructNode> constructors = new HashMap<>(new CoreSchema().getSchemaTagConstructors());
        for (Tag tag : List.of(Tag.BOOL, Tag.INT, Tag.FLOAT)) {
            constructors.put(tag, node -> {
                Object value = node instanceof ScalarNode scalar ? value(tag, scalar.getValue()) : null;
                if (value == null || value instanceof String) {
                    throw new YamlEngineException("a value does not match its tag " + tag);
                }
                return value;
            });
        }
        return constructors;
    }

    private static BigInteger whole(String text) {
        boolean negative = text.startsWith("-");
        String digits = negative || text.startsWith("+") ? text.substring(1) : text;
        BigInteger number;
        if (digits.startsWith("0b")) {
            number = new BigInteger(digits.substring(2), 2);
        } else if (digits.startsWith("0x")) {
            number = new BigInteger(digits.substring(2), 16);
        } else if (digits.startsWith("0")) {
            number = new BigInteger(digits, 8);
        } else {
            number = BigInteger.ZERO;
            for (String part : digits.split(":", -1)) {
                number = number.multiply(BigInteger.valueOf(SIXTY)).add(new BigInteger(part));
            }
        }
        return negative ? number.negate() : number;
    }

    private static double fraction(String text) {
        int sign = text.startsWith("-") ? -1 : 1;
        String digits = text.startsWith("-") || text.startsWith("+") ? text.substring(1) : text;
        if (digits.equals(".inf")) {
            return sign * Double.POSITIVE_INFINITY;
        } else if (digits.equals(".nan")) {
            return Double.NaN;
        }
        double number = 0;
        for (String part : digits.split(":", -1)) {
            number = number * SIXTY + Double.parseDouble(part);
        }
        return sign * number;
    }
}

package io.latchkey.compat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Generates files as people write them, including their mistakes. The same seed gives the same file.
 * There are no empty mappings, which Spring Boot reads differently from version to version.
 */
final class GeneratedFiles {
    private static final List<String> KEYS = List.of(
            "z", "y", "m", "b", "a", "pool", "max-size", "Max_Size", "z.y", "名", "\"[/public/**]\"", "'[/**]'", "/a/b");
    private static final List<String> ODD_KEYS = List.of(
            "[/**]", "[a, 1]", "{a: b}", "404", "'404'", "on", "true", "1.10", "~", "\"\"", "' '", "a b", "*x ");
    private static final List<String> VALUES = List.of(
            "text",
            "two words",
            "'it''s'",
            "\"a\\tb\\u00e9\"",
            "",
            "[]",
            "[1, on, '2']",
            "{b: 1, a: [~]}",
            "2026-01-02",
            "${a:b}",
            "http://host/path?a=1",
            "a # note",
            "a#b",
            "12345678901234567890",
            "é😀");
    private static final List<String> ODD_VALUES = List.of(
            "*x",
            "*y",
            "[*x]",
            "[http://host/path?a=1]",
            "[{404: a}]",
            "!prod",
            "!!str 1",
            "!!int '7'",
            "!!int a",
            "!!float 1",
            "! 1",
            "!!set {b, a}",
            "{{name}}",
            "@name@",
            "<<",
            "%d",
            "'open",
            "a: b",
            "\"\\/\"",
            "\"\\d\"",
            "a\u2028b",
            "[".repeat(49) + "1" + "]".repeat(49));
    private static final List<String> NUMBER_PARTS =
            List.of("- + 0 1 7 9 _1 0_ . e e-3 :30 0x 0b 0o F on No yEs TRUE .inf .NaN ~ null".split(" ", -1));
    private static final List<String> SLIPS =
            List.of("\t", "\n\t\n", " ", "\n", "\u00a0", ":", "#", "-", "\"", "?", ",", "\u0001", "\u0085", "\n...\n");

    private static final List<String> PROPERTY_NAMES =
            List.of("z", "y", "b", "a", "a.b", "rules[/**]", "hosts[]", "hosts[0]", "a\\ b", "a\\=", "\\u00e9", "");
    private static final List<String> SEPARATORS = List.of("=", "=", " = ", ":", " ", "\t", " : ");
    private static final List<String> PROPERTY_PARTS = List.of(
            "x", "1", "on", " ", ",", ", ", "\\,", "=", ":", "#", "\"", "\\\\", "\\t", "\\u00e9", "x\\\n  y", "${a}");
    private static final List<String> OTHER_LINES =
            List.of("", "  ", "# note", "! note", "#---", "!---", " #---", "#----");

    private static final List<String> TEXT_PARTS = List.of(
            "${a}",
            "${b}",
            "${none}",
            "${a:",
            "${none:",
            "${",
            "}",
            "}",
            "{",
            "%d{HH:mm}",
            ":",
            " x ",
            "$",
            "\\${a}",
            "\\\\${a}",
            "\\:",
            "${n}",
            "${c}",
            "${e}",
            "a");

    /** The properties to which {@link #text} refers. */
    static final String PLACEHOLDER_VALUES = "{a: A, b: '${a}-${none:%d{HH}}', n: 010, c: '${none}', e: '\\${a}'}";

    private final Random random;

    GeneratedFiles(long seed) {
        random = new Random(seed);
    }

    String yaml() {
        StringBuilder file = new StringBuilder();
        do {
            file.append(
                    random.nextBoolean() ? "base: &x {m: 1, b: {z: 2}, a: 3}\nmore: &w {<<: *x, a: 4, y: 5}\n" : "");
            file.append(rarely() ? "ordered: !!omap [b: 1, a: 2]\n" : "");
            mapping(file, "", "");
        } while (rarely() && !file.append("---\n").isEmpty());
        if (rarely()) {
            file.insert(file.offsetByCodePoints(0, random.nextInt(file.codePointCount(0, file.length()))), one(SLIPS));
        }
        return withLineEnds(file);
    }

    private void mapping(StringBuilder file, String lead, String indent) {
        int first = random.nextInt(KEYS.size());
        for (int i = random.nextInt(4); i >= 0; i--, lead = indent) {
            // Spring Boot lets a merged key override an earlier one if the anchor is within the same mapping.
            if (rarely() && !indent.isEmpty() && file.indexOf("&x", Math.max(0, file.lastIndexOf("---"))) >= 0) {
                file.append(lead).append(one(List.of("<<: *x\n", "<<: *w\n", "<<: [*x, *w]\n", "<<: [*w, *x]\n")));
                continue;
            }
            file.append(lead).append(rarely() ? one(ODD_KEYS) : KEYS.get((first + i) % KEYS.size()));
            file.append(rarely() ? ": &y" : ":");
            value(file, indent + "  ");
        }
    }

    private void value(StringBuilder file, String indent) {
        switch (random.nextInt(indent.length() > 6 ? 3 : 0, 10)) {
            case 0, 1 -> mapping(file.append(rarely() ? " # note\n" : "\n"), indent, indent);
            case 2 -> {
                file.append('\n').append(indent).append('-');
                value(file, indent + "  ");
                mapping(file, indent + "- ", indent + "  ");
            }
            case 3 -> file.append(one(List.of(" |\n", " >\n", " |-\n", "\n"))).append((indent + "line\n").repeat(2));
            case 4, 5 -> file.append(' ').append(some(NUMBER_PARTS, 3)).append('\n');
            default ->
                file.append(' ').append(one(rarely() ? ODD_VALUES : VALUES)).append('\n');
        }
    }

    String properties() {
        StringBuilder file = new StringBuilder();
        for (int i = random.nextInt(10); i >= 0; i--) {
            if (random.nextInt(4) == 0) {
                file.append(one(OTHER_LINES));
            } else {
                file.append(rarely() ? "  " : "").append(one(PROPERTY_NAMES)).append(one(SEPARATORS));
                file.append(random.nextInt(50) == 0 ? "C:\\users" : some(PROPERTY_PARTS, 4));
            }
            file.append('\n');
        }
        return withLineEnds(file);
    }

    /** Returns a line with placeholders. */
    String text() {
        return some(TEXT_PARTS, 8);
    }

    private String withLineEnds(StringBuilder file) {
        return file.toString().replace("\n", rarely() ? "\r\n" : "\n");
    }

    private boolean rarely() {
        return random.nextInt(8) == 0;
    }

    private String one(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String some(List<String> parts, int countMax) {
        return random.ints(1 + random.nextInt(countMax), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }
}

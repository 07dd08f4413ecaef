package io.latchkey.testing.e2e;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Values of at most 1,000,000 bytes that expand as far as their formats allow. All are ASCII. */
final class ExtremeDocuments {
    private static final int BYTES_MAX = 1_000_000;

    /** @param name ends with the extension of the format */
    record Document(String name, Supplier<String> text) {}

    static final List<Document> ALL = List.of(
            new Document(
                    "ordinary.yaml",
                    () -> fill(
                            "",
                            i -> "service" + i + ":\n  url: http://host-" + i + ".example.com/api/v1\n  timeout: 30s\n",
                            "")),
            new Document("list.yaml", () -> fill("a: [", i -> "1,", "1]")),
            new Document("names.yaml", () -> fill("{", i -> name(i) + ",", "}")),
            new Document("documents.yaml", () -> fill("", i -> "---\n" + name(i) + ": 1\n", "")),
            new Document(
                    "deep.yaml",
                    () -> fill("", i -> name(i) + ": " + "{a: ".repeat(190) + "1" + "}".repeat(190) + "\n", "")),
            new Document("laughs.yaml", ExtremeDocuments::laughs),
            new Document("aliased.yaml", () -> "a: &a " + "x".repeat(200_000) + "\nb: [" + "*a,".repeat(1_000) + "]"),
            new Document(
                    "merges.yaml",
                    () -> "a: &a {" + repeat(20_000, i -> name(i) + ": 1,") + "}\nb: [" + "{<<: *a},".repeat(49) + "]"),
            new Document(
                    "prefix.yaml",
                    () -> (("n".repeat(1_000) + ": {").repeat(50)) + "a: [" + "1,".repeat(20_000) + "]"
                            + "}".repeat(50)),
            new Document(
                    "tags.yaml",
                    () -> fill("%TAG !e! tag:" + "x".repeat(500_000) + "\n---\na: [", i -> "!e!a 1,", "]")),
            new Document("ambiguous.yaml", () -> "a: [" + "no,".repeat(2_000) + "]"),
            new Document("colons.yaml", () -> fill("a: '", i -> i % 2 == 0 ? "key:" : "://:", "@tcp('")),
            new Document("comments.yaml", () -> fill("", i -> "#a\n", " ".repeat(400_000) + "a: 1")),
            new Document("objects.json", () -> fill("{\"a\":[", i -> "{},", "{}]}")),
            new Document("unique.json", () -> "[" + repeat(60_000, i -> i + ",") + "-1]"),
            new Document("names.json", () -> fill("{", i -> "\"" + name(i) + "\":1,", "\"\":1}")),
            new Document(
                    "deep.json",
                    () -> fill("{\"a\":[", i -> "{\"a\":".repeat(990) + "1" + "}".repeat(990) + ",", "1]}")),
            new Document("names.properties", () -> fill("", i -> name(i) + "\n", "")),
            new Document("list.properties", () -> fill("n".repeat(10_000) + "[]=", i -> ",", "")),
            new Document("dots.properties", () -> fill("", i -> name(i) + ".a".repeat(32) + "=1\n", "")),
            new Document("controls.properties", () -> fill("a=", i -> "\1", "")),
            new Document(
                    "placeholders.properties",
                    () -> "a=" + "${b}".repeat(100) + "\nb=" + "${c}".repeat(100) + "\nc=" + "x".repeat(100_000)),
            new Document("tables.toml", () -> fill("", i -> name(i) + ".a".repeat(900) + "=1\n", "")),
            new Document("numbers.toml", () -> "a=[" + "1,".repeat(100_000) + "]"),
            new Document("names.xml", () -> fill("<r>", i -> "<n" + name(i) + "/>", "</r>")),
            new Document("names.env", () -> fill("", i -> name(i) + "=\n", "")));

    private ExtremeDocuments() {}

    static String text(String name) {
        return ALL.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow()
                .text()
                .get();
    }

    private static String name(int number) {
        return Integer.toString(number, Character.MAX_RADIX) + "k";
    }

    private static String laughs() {
        return "a0: &a0 [1, 1]\n" + repeat(20, i -> "a%d: &a%d [*a%d,*a%d]\n".formatted(i + 1, i + 1, i, i));
    }

    private static String repeat(int count, IntFunction<String> part) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append(part.apply(i));
        }
        return text.toString();
    }

    private static String fill(String start, IntFunction<String> part, String end) {
        StringBuilder text = new StringBuilder(start);
        for (int i = 0; ; i++) {
            String next = part.apply(i);
            if (text.length() + next.length() + end.length() > BYTES_MAX) {
                return text.append(end).toString();
            }
            text.append(next);
        }
    }
}

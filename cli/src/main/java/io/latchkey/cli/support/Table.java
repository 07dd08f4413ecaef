package io.latchkey.cli.support;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats rows in aligned columns. Cells are measured as {@link CommandOutput} prints them. */
public final class Table {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
    private static final int GAP = 2;
    private static final int SHOWN = 10;

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... titles) {
        row(titles);
    }

    /** Adds a row with one cell per title. */
    public void row(String... cells) {
        rows.add(Arrays.stream(cells)
                .map(cell -> cell.isEmpty() ? "-" : CommandOutput.line(cell).replace('\t', ' '))
                .toList());
    }

    /** Removes a column, after all rows were added. */
    public Table without(String title) {
        int column = rows.getFirst().indexOf(title);
        rows.replaceAll(row -> IntStream.range(0, row.size())
                .filter(i -> i != column)
                .mapToObj(row::get)
                .toList());
        return this;
    }

    /** Lists the first few names, for messages. */
    public static String abbreviate(Collection<String> names) {
        return names.stream().limit(SHOWN).collect(Collectors.joining(", ")) + (names.size() > SHOWN ? ", ..." : "");
    }

    public void print(PrintWriter out) {
        lines().forEach(out::println);
    }

    /** Starts each column after the longest line so far. */
    public List<String> lines() {
        List<StringBuilder> lines =
                rows.stream().map(row -> new StringBuilder(row.get(0))).toList();
        for (int column = 1; column < rows.get(0).size(); column++) {
            int begin =
                    GAP + lines.stream().mapToInt(StringBuilder::length).max().orElse(0);
            for (int i = 0; i < lines.size(); i++) {
                StringBuilder line = lines.get(i);
                line.append(" ".repeat(begin - line.length()))
                        .append(rows.get(i).get(column));
            }
        }
        return lines.stream().map(StringBuilder::toString).toList();
    }

    /** Formats epoch milliseconds as local time, or returns an empty string for null or 0. */
    public static String optionalTime(@Nullable Long millis) {
        return millis == null || millis == 0 ? "" : time(millis);
    }

    /** Formats epoch milliseconds as local time. */
    public static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    /** Formats a zxid as a decimal epoch and counter, or returns an empty string for null or 0. */
    public static String zxid(@Nullable String decimal) {
        long zxid = decimal == null ? 0 : Long.parseLong(decimal);
        return zxid == 0 ? "" : (zxid >>> 32) + ":" + (zxid & 0xffffffffL);
    }
}

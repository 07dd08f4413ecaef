package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The permission that each client port request requires, parsed from {@code docs/reference/access-control.md}. */
public final class PermissionTable {
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

    private PermissionTable() {}

    /**
     * One row of the table.
     *
     * @param rule a sufficient rule for namespace {@code orders}, key {@code pool.max} and lock {@code orders/17}, or
     *     empty if no permission is required
     * @param clientPortOperations the names of the client port operations
     */
    public record Line(String rule, List<String> clientPortOperations) {}

    public static List<Line> read() {
        List<Line> lines = new ArrayList<>();
        boolean inside = false;
        for (String line : page()) {
            if (line.startsWith("| Required permission | Client port")) {
                inside = true;
            } else if (inside && !line.startsWith("|")) {
                break;
            } else if (inside && !line.startsWith("| ---")) {
                String[] cells = line.split("\\|", -1);
                List<String> permission = quoted(cells[1]);
                lines.add(new Line(permission.isEmpty() ? "" : rule(permission.get(0)), quoted(cells[2])));
            }
        }
        assertThat(lines).hasSizeGreaterThan(8);
        return lines;
    }

    private static List<String> page() {
        Path page = Path.of("docs/reference/access-control.md");
        for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
            if (Files.exists(at.resolve(page))) {
                try {
                    return Files.readAllLines(at.resolve(page));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        throw new AssertionError("missing " + page);
    }

    /** Replaces the placeholders in a documented permission. */
    public static String rule(String permission) {
        return permission.replace("NS/", "orders/").replace("KEY", "pool.max").replace("NAME", "orders/17");
    }

    private static List<String> quoted(String cell) {
        List<String> texts = new ArrayList<>();
        Matcher matcher = QUOTED.matcher(cell);
        while (matcher.find()) {
            if (!matcher.group(1).startsWith("/")) {
                texts.add(matcher.group(1));
            }
        }
        return texts;
    }
}

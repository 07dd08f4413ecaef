package io.latchkey.cli.config.value;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.github.difflib.UnifiedDiffUtils;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.OwnerOnlyFiles;
import io.latchkey.protocol.StrictText;
import io.latchkey.server.api.config.EncodedValue;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decodes and compares the values in API responses, which are text or base64. */
public final class ValueFormatter {
    private static final int CONTEXT_LINES = 3;
    private static final String NOTHING = "/dev/null";

    private ValueFormatter() {}

    /**
     * Returns the value as text.
     *
     * @param save the command to suggest for saving a binary value to a file
     * @throws CliException if the value is binary
     */
    public static String text(EncodedValue value, String name, String save) {
        if (value.isBinary()) {
            throw new CliException(name + " has a binary value of " + requireNonNull(value.bytes()).length
                    + " bytes; save it with: " + save);
        }
        return requireNonNullElse(value.value(), "");
    }

    public static void save(EncodedValue value, Path file) {
        try {
            OwnerOnlyFiles.write(file, requireNonNull(value.bytes()));
        } catch (NoSuchFileException e) {
            throw new CliException("cannot write " + file + ": the directory does not exist");
        } catch (IOException e) {
            throw new CliException("cannot write " + file + ": " + e);
        }
    }

    /** Returns the unified diff of two texts. */
    public static List<String> diff(String oldLabel, String old, String newLabel, String now) {
        List<String> before = lines(old);
        List<String> after = lines(now);
        return UnifiedDiffUtils.generateUnifiedDiff(
                oldLabel, newLabel, before, new LineDiff(before, after).patch(), CONTEXT_LINES);
    }

    /** Splits a text at LF and CRLF. A lone carriage return stays in its line, so that a diff shows it. */
    public static List<String> lines(String text) {
        List<String> lines = List.of(text.split("\\r?\\n", -1));
        return lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }

    /** Returns the unified diff of two API values, either of which may be absent. */
    public static List<String> diff(String oldLabel, EncodedValue old, String newLabel, EncodedValue now) {
        String before = old.value() == null ? NOTHING : oldLabel;
        String after = now.value() == null ? NOTHING : newLabel;
        return old.isBinary() || now.isBinary()
                ? List.of("binary values " + before + " and " + after + " differ")
                : diff(before, requireNonNullElse(old.value(), ""), after, requireNonNullElse(now.value(), ""));
    }

    /** Returns a value as text, an empty string if it is absent, or null if it is binary. */
    public static @Nullable String text(byte @Nullable [] value) {
        return value == null ? "" : StrictText.utf8(value);
    }
}

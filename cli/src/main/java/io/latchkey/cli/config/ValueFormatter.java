package io.latchkey.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Values: in answers of the API, which have text or bytes in base64, and what differs between two. */
public final class ValueFormatter {
    private static final int CONTEXT_LINES = 3;
    private static final String NOTHING = "/dev/null";

    private ValueFormatter() {}

    static boolean binary(JsonNode answer) {
        return answer.path("encoding").asText().equals("base64");
    }

    public static byte[] bytes(JsonNode answer) {
        String value = answer.path("value").asText();
        return binary(answer) ? Base64.getDecoder().decode(value) : value.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The value as text.
     *
     * @param save the command that writes the bytes to a file, if the value is no text
     * @throws CliException if the value is no text
     */
    static String text(JsonNode answer, String name, String save) {
        if (binary(answer)) {
            throw new CliException(
                    name + " has a binary value of " + bytes(answer).length + " bytes; save it with: " + save);
        }
        return answer.path("value").asText();
    }

    static void save(JsonNode answer, Path file) {
        try {
            Files.write(file, bytes(answer));
        } catch (NoSuchFileException e) {
            throw new CliException("cannot write " + file + ": the directory does not exist");
        } catch (IOException e) {
            throw new CliException("cannot write " + file + ": " + e);
        }
    }

    /** The difference between two texts, as {@code diff -u} writes it. */
    public static List<String> diff(String oldLabel, String old, String newLabel, String now) {
        List<String> before = old.lines().toList();
        List<String> after = now.lines().toList();
        return UnifiedDiffUtils.generateUnifiedDiff(
                oldLabel, newLabel, before, DiffUtils.diff(before, after), CONTEXT_LINES);
    }

    /** The same for two values as the API has them, of which either may be missing. */
    static List<String> diff(String oldLabel, JsonNode old, String newLabel, JsonNode now) {
        String before = Table.printable(old.path("value").isNull() ? NOTHING : oldLabel);
        String after = Table.printable(now.path("value").isNull() ? NOTHING : newLabel);
        return binary(old) || binary(now)
                ? List.of("binary values " + before + " and " + after + " differ")
                : diff(
                        before,
                        old.path("value").asText(""),
                        after,
                        now.path("value").asText(""));
    }

    /** A value as text, empty for none; null if it is no text. */
    public static @Nullable String text(byte @Nullable [] value) {
        try {
            return value == null
                    ? ""
                    : StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(value))
                            .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}

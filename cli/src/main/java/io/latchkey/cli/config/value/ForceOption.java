package io.latchkey.cli.config.value;

import io.latchkey.cli.migration.ApolloItems;
import io.latchkey.cli.support.CliException;
import io.latchkey.server.api.config.Finding;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for values that do not match their declared format or are probably unintended. */
public final class ForceOption {
    private static final String CHECK = "Latchkey-Check";
    private static final byte[] LFS = "version https://git-lfs.github.com/spec/".getBytes(StandardCharsets.UTF_8);
    private static final byte[] GIT_CRYPT = "\0GITCRYPT\0".getBytes(StandardCharsets.UTF_8);
    private static final List<String> MARKS = List.of("<<<<<<<", ">>>>>>>");

    @Option(
            names = "--force",
            description = "Skip format validation, for example to publish an app.yaml that is not valid YAML.")
    private boolean force;

    /**
     * Rejects files whose content is probably unintended, although most formats allow it.
     *
     * @throws CliException naming the first such file
     */
    public void rejectUnintendedContent(Map<String, byte[]> files) {
        files.forEach((file, content) -> {
            String problem = force ? null : problem(file, content);
            if (problem != null) {
                throw new CliException(
                        file + " " + problem + "; nothing was changed. Use --force to publish it anyway");
            }
        });
    }

    public boolean isGiven() {
        return force;
    }

    /** Returns the headers to send with values. */
    public Map<String, String> headers() {
        return Map.of(CHECK, force ? "warn" : "refuse");
    }

    /** Prints the response's warnings about values that were accepted anyway. */
    public static void printWarnings(List<Finding> warnings, Consumer<String> output) {
        warnings.forEach(finding -> output.accept("WARNING: " + finding.message()));
    }

    private static @Nullable String problem(String file, byte[] content) {
        if (startsWith(content, LFS)) {
            return "is a Git LFS pointer, not the file's content; run 'git lfs pull' first";
        } else if (startsWith(content, GIT_CRYPT)) {
            return "is encrypted by git-crypt; run 'git-crypt unlock' first";
        } else if (ApolloItems.read(file, content) != null) {
            return "is an item list exported from Apollo; import it with 'latchkey import NAMESPACE FILE'";
        }
        int line = conflictMarkerLine(content);
        return line == 0 ? null : "contains a merge conflict marker on line " + line;
    }

    private static boolean startsWith(byte[] content, byte[] beginning) {
        return content.length >= beginning.length
                && Arrays.equals(content, 0, beginning.length, beginning, 0, beginning.length);
    }

    /** Returns the first line with a Git conflict marker, or 0 if there is none. */
    private static int conflictMarkerLine(byte[] content) {
        int number = 0;
        for (String line : (Iterable<String>) new String(content, StandardCharsets.ISO_8859_1).lines()::iterator) {
            number++;
            for (String mark : MARKS) {
                if (line.equals(mark) || line.startsWith(mark + " ")) {
                    return number;
                }
            }
        }
        return 0;
    }
}

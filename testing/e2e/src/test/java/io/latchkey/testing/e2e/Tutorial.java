package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;

/**
 * Follows the code blocks of a tutorial in order. {@link #close} reports all output that differs from the page.
 *
 * <ul>
 *   <li>An {@code sh} block is run. It must succeed, unless its instructions contain "exits with N".
 *   <li>A {@code text} block is the complete output, in which a line {@code ...} matches any lines.
 *   <li>Any other block is saved to the path at the end of its instructions.
 * </ul>
 */
final class Tutorial implements AutoCloseable {
    private static final Pattern BLOCK = Pattern.compile("(?ms)\\G(.*?)^```(\\w*)\n(.*?)^```");
    private static final Pattern FILE = Pattern.compile("`~/(\\S+)`:\\s*$");
    private static final Pattern EXIT_CODE = Pattern.compile("exits\\s+with\\s+(\\d+)");
    private static final String ANY_LINES = "...";

    /** @param instructions the prose since the previous block */
    private record Block(String instructions, String language, String text) {}

    private final Queue<Block> blocks = new ArrayDeque<>();
    private final SoftAssertions differences = new SoftAssertions();
    private final Workstation workstation;

    Tutorial(String name, Workstation workstation) throws IOException {
        this.workstation = workstation;
        BLOCK.matcher(Files.readString(Repository.ROOT.resolve("docs/use/" + name + ".md")))
                .results()
                .forEach(block -> blocks.add(new Block(block.group(1), block.group(2), block.group(3))));
        assertThat(blocks).isNotEmpty();
    }

    boolean hasNext() {
        return !blocks.isEmpty();
    }

    /** Returns the prose before the next block. */
    String instructions() {
        return blocks.element().instructions();
    }

    /** Follows the blocks before the instructions that contain these words. */
    void followUntil(String words) throws IOException, InterruptedException {
        assertThat(blocks)
                .as("instructions with '%s'", words)
                .anyMatch(block -> block.instructions().contains(words));
        while (!instructions().contains(words)) {
            followNext();
        }
    }

    void followToEnd() throws IOException, InterruptedException {
        while (hasNext()) {
            followNext();
        }
    }

    /** Saves the next file, or runs the next commands and compares their output. */
    void followNext() throws IOException, InterruptedException {
        Block block = blocks.remove();
        if (!block.language().equals("sh")) {
            Matcher file = FILE.matcher(block.instructions());
            assertThat(file.find())
                    .as("a file name in: %s", block.instructions())
                    .isTrue();
            workstation.save(file.group(1), block.text());
            return;
        }
        Matcher exitCode = EXIT_CODE.matcher(block.instructions());
        String commands = block.text();
        String install = Workstation.installCommand() + "\n";
        if (commands.startsWith(install)) {
            workstation.installLibraries();
            commands = commands.substring(install.length());
        }
        try (Program program = workstation.start(commands)) {
            assertThat(program.awaitExit(Workstation.BUILD))
                    .as("%s%s", block.text(), program.output())
                    .isEqualTo(exitCode.find() ? Integer.parseInt(exitCode.group(1)) : 0);
            if (hasNext() && blocks.element().language().equals("text")) {
                expectOutputOf(program);
            }
        }
    }

    /** Starts the next command, which continues to run, and waits for its first output. The caller closes it. */
    Program start() {
        Program program = workstation.start("exec " + blocks.remove().text());
        try {
            expectOutputOf(program);
            return program;
        } catch (AssertionError e) {
            program.close();
            throw e;
        }
    }

    /** Compares the next block with a program's output. A running program may print more afterwards. */
    void expectOutputOf(Program program) {
        String shown = blocks.remove().text();
        String lines = normalize(shown).stream()
                .map(line -> line.equals(ANY_LINES) ? "(?:.*\n)?" : Pattern.quote(line + "\n"))
                .collect(Collectors.joining());
        Pattern expected = Pattern.compile(program.running() ? lines + ".*" : lines, Pattern.DOTALL);
        Waiting.until(
                "the output is\n" + shown, program::output, () -> !program.running() || matches(expected, program));
        if (!matches(expected, program)) {
            differences.fail("The page shows:%n%sbut the output is:%n%s", shown, program.output());
        }
    }

    private static boolean matches(Pattern expected, Program program) {
        return expected.matcher(String.join("\n", normalize(program.output())) + "\n")
                .matches();
    }

    /** Masks the values that differ between runs, and the column widths that depend on them. */
    private static List<String> normalize(String output) {
        return output.lines()
                .filter(line -> !line.contains("Picked up ")) // JVM options from the environment, as for coverage
                .map(line -> line.replaceAll("\\d{4}-\\d\\d-\\d\\d [\\d:.]+", "<time>")
                        .replaceAll("\\b(\\d[\\d.]* ?(ms|s|m))+\\b", "<duration>")
                        .replaceAll("\\d+@[\\w.-]+", "<process>")
                        .replaceAll("\\d{10,}", "<token>")
                        .replaceAll(" +", " ")
                        .strip())
                .toList();
    }

    @Override
    public void close() {
        differences.assertAll();
    }
}

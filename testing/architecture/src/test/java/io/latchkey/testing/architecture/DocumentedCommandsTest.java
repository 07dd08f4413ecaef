package io.latchkey.testing.architecture;

import static io.latchkey.client.testing.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.server.ProcessContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

/** The CLI can parse every {@code latchkey} command in the documentation, including all its options. */
class DocumentedCommandsTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```([^\n]*)\n(.*?)^ *```");
    /** A command and what may precede it: a prompt, a pipe, variables, sudo, docker or kubectl. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)(?:^|[|(] *|sudo |-- |docker exec .*?latchkey |-u latchkey )(?:bin/)?latchkey +([a-z][a-z-]*(?: .*)?)$");
    /** A shell word; the last group matches a character that terminates the command. */
    private static final Pattern WORD = Pattern.compile(
            "\\s*((?:'[^']*'|\"(?:\\$\\([^)]*\\)|[^\"])*\"|\\$\\([^)]*\\)|[^\\s'\"|&;<>()#])+|([|&;<>()#]))");

    private static List<String> words(String command) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(command);
        while (word.lookingAt() && word.group(2) == null) {
            words.add(word.group(1).replaceAll("^['\"]|['\"]$", ""));
            word.region(word.end(), command.length());
        }
        return words;
    }

    @Test
    void every_documented_command_is_accepted_by_the_parser() throws IOException {
        ProcessContext context = new ProcessContext(
                Map.of(), "", Path.of("").toAbsolutePath(), InputStream.nullInputStream(), List::of, action -> {});
        List<String> errors = new ArrayList<>();
        int found = 0;
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            for (Path page : Stream.concat(docs, Stream.of(ROOT.resolve("README.md"), ROOT.resolve("README.zh.md")))
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList()) {
                for (Matcher block = BLOCK.matcher(Files.readString(page)); block.find(); ) {
                    if (!block.group(1).isBlank() && !block.group(1).equals("sh")) {
                        continue;
                    }
                    String lines = block.group(2).replace("\\\n", " ");
                    for (Matcher command = COMMAND.matcher(lines); command.find(); found++) {
                        String[] words = words(command.group(1)).toArray(String[]::new);
                        try {
                            LatchkeyCommand.commandLine(context, words).parseArgs(words);
                        } catch (ParameterException e) {
                            errors.add(ROOT.relativize(page) + ": " + command.group(1) + ": " + e.getMessage());
                        }
                    }
                }
            }
        }
        assertThat(errors).isEmpty();
        assertThat(found).isGreaterThan(150);
    }
}

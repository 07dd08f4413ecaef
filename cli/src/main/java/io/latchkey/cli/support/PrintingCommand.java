package io.latchkey.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command whose result can be printed for people or for programs. */
public abstract class PrintingCommand extends ClientCommand {
    /** How results are printed. */
    protected enum Output {
        /** For people. */
        table,
        /** For programs. */
        json
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "Output format: ${COMPLETION-CANDIDATES}. Default: $$LATCHKEY_OUTPUT, then ${DEFAULT-VALUE}.")
    private Output output = Output.table;

    protected final boolean asJson() {
        return output == Output.json;
    }

    /** For what only people want to see. */
    protected final PrintWriter forPeople() {
        return asJson() ? new PrintWriter(Writer.nullWriter()) : out();
    }

    /** Returns the exit code. */
    protected final int print(Answer answer) {
        if (!asJson()) {
            answer.lines().forEach(out()::println);
        } else if (answer.json() != null) {
            printJson(answer.json());
        }
        out().flush(); // before what is said next
        answer.notes().forEach(this::say);
        return answer.exitCode();
    }

    protected final void printJson(JsonNode value) {
        out().println(value.toPrettyString());
    }

    /** Prints text, with a line feed at its end if there is none. */
    protected final void printText(String text) {
        out().print(text);
        if (!text.endsWith("\n")) {
            out().println();
        }
    }

    /**
     * What a command has found or done.
     *
     * @param json     for programs; null if there is nothing to tell them
     * @param lines    for people
     * @param notes    what people should know besides, on standard error
     * @param exitCode one of {@link ExitCode}
     */
    public record Answer(@Nullable JsonNode json, List<String> lines, List<String> notes, int exitCode) {
        /** There is nothing to tell, or it was told already. */
        public static final Answer NONE = new Answer(null, List.of());

        public Answer(@Nullable JsonNode json, List<String> lines) {
            this(json, lines, List.of(), ExitCode.OK);
        }

        public Answer(@Nullable JsonNode json, String line) {
            this(json, List.of(Table.printable(line)));
        }

        public Answer(JsonNode json, Table table) {
            this(json, table.lines());
        }

        public Answer noting(String note) {
            return new Answer(
                    json, lines, Stream.concat(notes.stream(), Stream.of(note)).toList(), exitCode);
        }

        public Answer noting(Optional<String> note) {
            return note.map(this::noting).orElse(this);
        }

        public Answer with(int code) {
            return new Answer(json, lines, notes, code);
        }
    }
}

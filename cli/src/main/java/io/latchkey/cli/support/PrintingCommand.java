package io.latchkey.cli.support;

import java.io.PrintWriter;
import picocli.CommandLine.Option;

/** A command whose result can be printed as a table or as JSON. */
public abstract class PrintingCommand extends ClientCommand {
    /** The output format. */
    protected enum Output {
        /** Human-readable output. */
        table,
        /** Machine-readable output. */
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

    /** Returns the writer for output that appears only in the human-readable format. */
    protected final PrintWriter humanOutput() {
        return asJson() ? CommandOutput.discarding() : out();
    }

    /** Prints the result and returns the exit code. */
    protected final int print(CommandResult response) {
        if (!asJson()) {
            response.lines().forEach(out()::println);
        } else if (response.message() != null) {
            printJson(response.message());
        }
        out().flush(); // Flush before the notes that follow.
        response.notes().forEach(this::printNote);
        return response.exitCode();
    }

    protected final void printJson(Object value) {
        out().printlnExact(Json.pretty(ValueOutput.filter(spec().commandLine(), Json.tree(value))));
    }

    /** Prints one event of a stream as a line of JSON. */
    protected final void printJsonLine(Object value) {
        out().printlnExact(Json.compact(Json.tree(value)));
    }

    /** Prints a value, adding a final line feed if it is missing. */
    protected final void printText(String text) {
        out().printExact(text);
        if (!text.endsWith("\n")) {
            out().println();
        }
    }
}

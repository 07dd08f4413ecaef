package io.latchkey.cli.support;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command.
 *
 * @param message the record for JSON output, or null for none
 * @param lines the human-readable output
 * @param notes additional messages for standard error
 * @param exitCode one of {@link ExitCode}
 */
public record CommandResult(@Nullable Object message, List<String> lines, List<String> notes, int exitCode) {
    /** A result with nothing left to print. */
    public static final CommandResult NONE = new CommandResult(null, List.of());

    public CommandResult(@Nullable Object message, List<String> lines) {
        this(message, lines, List.of(), ExitCode.OK);
    }

    public CommandResult(@Nullable Object message, String line) {
        this(message, List.of(line));
    }

    public CommandResult(Object message, Table table) {
        this(message, table.lines());
    }

    public CommandResult withNote(String note) {
        return new CommandResult(
                message, lines, Stream.concat(notes.stream(), Stream.of(note)).toList(), exitCode);
    }

    public CommandResult withNote(Optional<String> note) {
        return note.map(this::withNote).orElse(this);
    }

    public CommandResult with(int code) {
        return new CommandResult(message, lines, notes, code);
    }
}
